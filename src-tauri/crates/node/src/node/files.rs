//! Originals and previews of other devices. They use their own connections, which are made when a
//! file is first requested, and kept while they work.

use std::collections::BTreeMap;
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use futures_util::stream::BoxStream;
use kinfolio_chain::DeviceId;
use kinfolio_transport::{FetchError, FileClient, FileRef, Identity, Inspected, OpenedFile};
use parking_lot::Mutex;

use super::Node;
use crate::error::NodeError;

/// The connections for files.
#[derive(Debug)]
pub(crate) struct FileLinks {
    identity: Identity,
    up: Mutex<BTreeMap<DeviceId, FileClient>>,
}

impl FileLinks {
    pub(super) fn new(key: &SigningKey) -> Result<Arc<Self>, NodeError> {
        Ok(Arc::new(Self {
            identity: Identity::new(key)?,
            up: Mutex::default(),
        }))
    }
}

impl Node {
    /// Replaces the token that programs need to add entries over the network, if they may.
    pub fn set_entry_token(&self, text: &str) {
        if let Some(token) = &self.entry_token {
            token.replace(text);
        }
    }

    /// Opens a file of another device at `offset`, in bytes. The content is not checked here.
    ///
    /// # Errors
    /// If the device cannot be reached, or does not have the file. Reading the pieces may still
    /// fail.
    pub async fn fetch(
        &self,
        from: DeviceId,
        file: FileRef,
        offset: u64,
    ) -> Result<OpenedFile, FetchError> {
        let call = |client: FileClient| async move { client.fetch(file, offset).await };
        self.through(from, call).await
    }

    /// Asks another device to hash these originals, at most [`INSPECTED_MAX`](crate::INSPECTED_MAX)
    /// of them, and to report for each whether its copy is intact.
    ///
    /// # Errors
    /// If the device cannot be reached or does not answer. The stream of answers may still fail.
    pub async fn inspect(
        &self,
        from: DeviceId,
        ids: &[[u8; 32]],
    ) -> Result<BoxStream<'static, Result<Inspected, FetchError>>, FetchError> {
        let call = |client: FileClient| async move { client.inspect(ids).await };
        self.through(from, call).await
    }

    /// Calls another device over a connection for files.
    async fn through<T, F>(
        &self,
        from: DeviceId,
        call: impl Fn(FileClient) -> F,
    ) -> Result<T, FetchError>
    where
        F: Future<Output = Result<T, FetchError>>,
    {
        let Some(links) = &self.file_links else {
            return Err(FetchError::Unreachable(Vec::new()));
        };
        // A connection that broke since its last use is made again once.
        let kept = links.up.lock().get(&from).cloned();
        if let Some(client) = kept {
            match call(client).await {
                Err(FetchError::Broken(_)) => drop(links.up.lock().remove(&from)),
                answered => return answered,
            }
        }
        let contacts = self.published.contacts();
        let contact = contacts.into_iter().find(|one| one.device == from);
        let addresses = contact.map(|one| one.addresses).unwrap_or_default();
        let client = FileClient::connect(&links.identity, from, &addresses).await?;
        links.up.lock().insert(from, client.clone());
        call(client).await
    }
}
