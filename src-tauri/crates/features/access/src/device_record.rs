//! The file with what only this device knows about access: when each token was last used, and which sessions have ended
//! early.
//!
//! A session is a signed text that the device does not store. So signing out has to be recorded, or a copied cookie
//! would work until it expires. If the file is damaged, those records are gone, and all sessions are ended to be safe.

use std::collections::BTreeMap;
use std::path::PathBuf;

use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_environment::{now_ms, random};
use parking_lot::{Mutex, MutexGuard};
use serde::{Deserialize, Serialize};

/// The file and its content in memory. A change takes effect at once, and [`DeviceRecord::save`] makes it durable.
pub(crate) struct DeviceRecord {
    file: StateFile<Content>,
    content: Mutex<Content>,
    /// Is locked during a save, so that an older copy of the content cannot overwrite a newer one.
    writing: Mutex<()>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Content {
    /// When each token was last used, in Unix milliseconds, by its hash in hex.
    pub(crate) used_ms: BTreeMap<String, i64>,
    /// A random text that goes into the signature of every session. Replacing it ends all sessions.
    pub(crate) generation: String,
    /// The ids of the sessions that were ended early, each with the Unix milliseconds at which it would have expired.
    pub(crate) signed_out: BTreeMap<String, i64>,
}

impl Content {
    /// Invalidates the signatures of all sessions, so single sessions need not be remembered any more.
    pub(crate) fn end_all_sessions(&mut self) {
        self.generation = hex::encode(random::<16>());
        self.signed_out.clear();
    }
}

impl DeviceRecord {
    /// Reads the file. If that fails, the record starts empty and all sessions end.
    pub(crate) fn read(path: PathBuf) -> Self {
        let file = StateFile::json(path);
        let content = file.read().map(Option::unwrap_or_default);
        let content = content.unwrap_or_else(|error| {
            tracing::warn!(%error, "all browsers are signed out");
            let mut content = Content::default();
            content.end_all_sessions();
            content
        });
        Self {
            file,
            content: Mutex::new(content),
            writing: Mutex::new(()),
        }
    }

    pub(crate) fn content(&self) -> MutexGuard<'_, Content> {
        self.content.lock()
    }

    /// Blocks until the content is on disk.
    pub(crate) fn save(&self) -> Result<()> {
        let _writing = self.writing.lock();
        let content = {
            let mut content = self.content();
            let now = now_ms();
            // An expired session is refused anyway.
            content.signed_out.retain(|_, end_ms| *end_ms > now);
            content.clone()
        };
        self.file.write(&content)
    }
}
