//! The settings that the tray and the notifications need. People change them in the page, which passes them on.
//!
//! They are saved here as well, because an app that starts at login may never show its page.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use kinfolio_api_types::words::Words;
use kinfolio_common::files;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

const FILE: &str = "preferences.json";

/// What a person has chosen on this computer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Preferences {
    /// The app's language. `None` until the page has told it.
    pub language: Option<String>,
    /// Whether finished imports and problems cause notifications.
    pub notices: bool,
    /// Whether photos from this day in earlier years do.
    pub day_notices: bool,
}

impl Default for Preferences {
    fn default() -> Self {
        Self {
            language: None,
            notices: true,
            day_notices: true,
        }
    }
}

impl Preferences {
    /// The texts in the app's language, or else in the system's.
    pub fn words(&self) -> Words {
        let wanted = Vec::from_iter(
            self.language
                .clone()
                .into_iter()
                .chain(sys_locale::get_locales()),
        );
        Words::new(wanted.iter().map(String::as_str))
    }
}

/// The current preferences.
#[derive(Default)]
pub struct Store {
    current: watch::Sender<Preferences>,
    file: OnceLock<PathBuf>,
}

impl Store {
    /// Reads the preferences from this folder, unless the page was faster, and saves later changes there.
    pub(super) fn keep_in(&self, folder: Option<&Path>) {
        let Some(file) = folder.map(|folder| self.file.get_or_init(|| folder.join(FILE))) else {
            return;
        };
        self.current.send_modify(|current| match current.language {
            Some(_) => save(file, current),
            None => *current = read(file),
        });
    }

    pub(super) fn watch(&self) -> watch::Receiver<Preferences> {
        self.current.subscribe()
    }

    /// Takes the preferences that the page has now. It blocks.
    pub fn set(&self, preferences: &Preferences) {
        if self.current.send_replace(preferences.clone()) != *preferences
            && let Some(file) = self.file.get()
        {
            save(file, preferences);
        }
    }
}

/// A file that is missing or damaged means the defaults.
pub(super) fn read<T: DeserializeOwned + Default>(file: &Path) -> T {
    let bytes = std::fs::read(file).unwrap_or_default();
    serde_json::from_slice(&bytes).unwrap_or_default()
}

pub(super) fn save(file: &Path, value: &impl Serialize) {
    let write = || {
        file.parent().map(std::fs::create_dir_all).transpose()?;
        files::replace(file, &serde_json::to_vec(value)?)
    };
    if let Err(error) = write() {
        tracing::warn!(%error, file = %file.display(), "the state of notifications was not saved");
    }
}
