//! Folders that a device keeps up to date.

use kinfolio_library::export::updated::{Folder, Status};
use kinfolio_library::import::path_text;
use serde::{Deserialize, Serialize};

use crate::said::{self, SaidBody};

/// The folders that this device keeps up to date.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct UpdatedFolders {
    /// In the order in which they were added.
    pub folders: Vec<UpdatedFolder>,
}

/// A folder with all originals and their sidecars.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct UpdatedFolder {
    /// Its absolute path.
    pub path: String,
    /// The path of each photo in it.
    pub template: String,
    /// The photos that still have to be looked at or written; `null` until the folder is looked at.
    pub waiting: Option<u64>,
    /// Why it is not up to date.
    pub trouble: Option<String>,
    /// The message of `trouble` for translation, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_said: Option<SaidBody>,
    /// The stable code of `trouble`, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_code: Option<String>,
}

/// A folder to keep up to date.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewUpdatedFolder {
    /// Its absolute path. It is created if it is missing.
    pub path: String,
    /// As for an export; `{yyyy}/{yyyy}-{mm}/{name}` by default. With `{album}`, a photo is in each of its albums.
    #[serde(default)]
    pub template: Option<String>,
    /// Whether the answer waits until all photos are written.
    #[serde(default)]
    pub wait: bool,
}

impl From<(Option<Status>, Folder)> for UpdatedFolder {
    fn from((status, folder): (Option<Status>, Folder)) -> Self {
        let trouble = status.as_ref().and_then(|status| status.trouble.as_ref());
        Self {
            path: path_text::write(&folder.path),
            template: folder.template,
            waiting: status.as_ref().map(|status| status.waiting),
            trouble: trouble.map(ToString::to_string),
            trouble_said: trouble.and_then(said::message_of),
            trouble_code: trouble.and_then(said::code_of),
        }
    }
}
