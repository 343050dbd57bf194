//! The methods of [`Node`] that fetch files from other devices, and limit that traffic. The transport does the work,
//! and the node does not know what is in the files.

use std::num::NonZeroU64;
use std::sync::{Arc, Weak};

use futures_util::stream::BoxStream;
use kinfolio_chain::DeviceId;
use kinfolio_transport::{
    FetchError, FileConnections, FileRef, Inspected, OpenedFile, Priority, Traffic,
};

use super::Node;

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
    /// If the device cannot be reached, or does not have the file. Reading the pieces may still fail.
    pub async fn fetch(
        &self,
        from: DeviceId,
        file: FileRef,
        offset: u64,
    ) -> Result<OpenedFile, FetchError> {
        self.fetch_with(from, file, offset, Priority::Normal).await
    }

    /// Like [`Node::fetch`], with a choice of the priority.
    ///
    /// # Errors
    /// As [`Node::fetch`], and [`FetchError::Paused`] in the background.
    pub async fn fetch_with(
        &self,
        from: DeviceId,
        file: FileRef,
        offset: u64,
        priority: Priority,
    ) -> Result<OpenedFile, FetchError> {
        if priority == Priority::Background && self.published.is_paused_with(from) {
            return Err(FetchError::Paused);
        }
        self.files()?.fetch(from, file, offset, priority).await
    }

    /// Asks another device to hash these files, at most [`INSPECTED_MAX`](crate::INSPECTED_MAX) of them, and to report
    /// for each whether its copy is intact.
    ///
    /// # Errors
    /// If the device cannot be reached or does not answer. The stream of answers may still fail.
    pub async fn inspect(
        &self,
        from: DeviceId,
        ids: &[[u8; 32]],
    ) -> Result<BoxStream<'static, Result<Inspected, FetchError>>, FetchError> {
        self.files()?.inspect(from, ids).await
    }

    /// The transfers of this device.
    pub fn traffic(&self) -> &Traffic {
        &self.published.traffic
    }

    /// Pauses or continues copying, and limits the uploads in bytes a second.
    pub fn limit_traffic(&self, paused: bool, upload_limit: Option<NonZeroU64>) {
        self.traffic()
            .change(|state| (state.paused, state.upload_limit) = (paused, upload_limit));
        self.published.notify_household_watchers();
    }

    /// The connections for files. Fails if the node exchanges no files, or is closed.
    fn files(&self) -> Result<Arc<FileConnections>, FetchError> {
        let files = self.published.files.get().and_then(Weak::upgrade);
        files.ok_or(FetchError::Unreachable(Vec::new()))
    }
}
