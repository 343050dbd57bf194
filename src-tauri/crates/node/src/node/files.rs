//! Files of other devices. They use their own connections, which are made when a
//! file is first requested, and closed when they are no longer used: an open one is checked every second.

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use ed25519_dalek::SigningKey;
use futures_util::stream::BoxStream;
use kinfolio_chain::DeviceId;
use kinfolio_transport::{FetchError, FileClient, FileRef, Identity, Inspected, OpenedFile};
use parking_lot::Mutex;

use super::Node;
use crate::error::NodeError;

/// A connection is closed this long after its last request. Transfers that have begun go on.
const UNUSED_MAX: Duration = Duration::from_secs(10);

/// The connections for files.
#[derive(Debug)]
pub(crate) struct FileLinks {
    identity: Identity,
    /// Each with the time of its last request.
    up: Mutex<BTreeMap<DeviceId, (FileClient, Instant)>>,
}

impl FileLinks {
    pub(super) fn new(key: &SigningKey) -> Result<Arc<Self>, NodeError> {
        Ok(Arc::new(Self {
            identity: Identity::new(key)?,
            up: Mutex::default(),
        }))
    }
}

async fn close_when_unused(links: Weak<FileLinks>, device: DeviceId) {
    let time_left = || {
        let links = links.upgrade()?;
        let mut up = links.up.lock();
        let left = UNUSED_MAX.checked_sub(up.get(&device)?.1.elapsed());
        if left.is_none() {
            up.remove(&device);
        }
        left
    };
    while let Some(left) = time_left() {
        tokio::time::sleep(left).await;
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

    /// Asks another device to hash these files, at most [`INSPECTED_MAX`](crate::INSPECTED_MAX)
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
        let kept = links.up.lock().get_mut(&from).map(|(client, used)| {
            *used = Instant::now();
            client.clone()
        });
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
        links
            .up
            .lock()
            .insert(from, (client.clone(), Instant::now()));
        tokio::spawn(close_when_unused(Arc::downgrade(links), from));
        call(client).await
    }
}
