//! What only this device records about access: when tokens were used, and which sessions have ended.

use std::collections::BTreeMap;
use std::path::PathBuf;

use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_environment::{now_ms, random};
use parking_lot::{Mutex, MutexGuard};
use serde::{Deserialize, Serialize};

pub(crate) struct DeviceRecord {
    file: StateFile<Content>,
    content: Mutex<Content>,
    /// Locked while the file is written, so that the last one to write has the latest content.
    writing: Mutex<()>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Content {
    /// When each token was last used, in Unix milliseconds, by its hash in hex.
    pub(crate) used_ms: BTreeMap<String, i64>,
    /// Part of the key that signs sessions. Replacing it ends all of them.
    pub(crate) generation: String,
    /// Sessions that were ended early, with the time at which they would have ended.
    pub(crate) signed_out: BTreeMap<String, i64>,
}

impl Content {
    pub(crate) fn end_all_sessions(&mut self) {
        self.generation = hex::encode(random::<16>());
        self.signed_out.clear();
    }
}

impl DeviceRecord {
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
            content.signed_out.retain(|_, end_ms| *end_ms > now);
            content.clone()
        };
        self.file.write(&content)
    }
}
