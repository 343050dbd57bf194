//! Watched folders, files that were deleted from folders in place, and cards that are plugged in.

use std::collections::BTreeMap;

use kinfolio_library::watched::{Folder, Status};
use serde::{Deserialize, Serialize};

use super::moment;
use crate::import::Rejected;
use crate::said::{self, SaidBody};

/// The folders that this device watches.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct WatchedFolders {
    /// In the order in which they were added.
    pub folders: Vec<WatchedFolder>,
}

/// A watched folder.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct WatchedFolder {
    /// Its absolute path.
    pub path: String,
    /// Tags for its photos.
    pub tags: Vec<String>,
    /// Albums for its photos.
    pub albums: Vec<String>,
    /// Whether its files stay in place instead of being copied.
    #[serde(default)]
    pub in_place: bool,
    /// Whether a running program watches it now.
    pub active: bool,
    /// Whether it is not there. Watching continues when it is back.
    pub missing: bool,
    /// Files that are not imported yet, for example because they still grow.
    pub waiting: u64,
    /// Photos added since that program started.
    pub added: u64,
    /// When the last of them was added.
    pub added_at: Option<String>,
    /// Why files could not be imported. They are tried again.
    pub trouble: Option<String>,
    /// The message of `trouble` for translation, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_said: Option<SaidBody>,
    /// The stable code of `trouble`, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_code: Option<String>,
    /// The first thousand of those files.
    #[serde(default)]
    pub rejected: Vec<Rejected>,
    /// Number of files that are left out on purpose. A folder that is not entered counts once.
    #[serde(default)]
    pub left_out_count: u64,
    /// The first thousand of those, each with the reason.
    #[serde(default)]
    pub left_out: Vec<Rejected>,
}

/// A folder to watch.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewWatched {
    /// Its absolute path.
    pub path: String,
    /// Tags for its photos.
    #[serde(default)]
    pub tags: Vec<String>,
    /// Albums for its photos.
    #[serde(default)]
    pub albums: Vec<String>,
    /// Whether its files stay in place instead of being copied.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub in_place: bool,
}

/// The photos whose files in place somebody has deleted, and that nobody was asked about yet.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DeletedFiles {
    /// Their ids.
    pub ids: Vec<String>,
}

/// What becomes of photos whose files in place were deleted.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct DeletedFilesAnswer {
    /// The photos that the answer is about. Those that are not in the list any more are passed over.
    pub ids: Vec<String>,
    /// Whether they go to the trash. Otherwise they stay.
    pub trash: bool,
}

/// The cards and cameras that are plugged in.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Cards {
    /// The paths of their `DCIM` folders.
    pub cards: Vec<String>,
    /// For each of these paths, the folders beside it in which the camera keeps videos. Import them too.
    pub video_folders: BTreeMap<String, Vec<String>>,
}

impl From<(Folder, Option<Status>)> for WatchedFolder {
    fn from(
        (
            Folder {
                path,
                tags,
                albums,
                in_place,
                ..
            },
            status,
        ): (Folder, Option<Status>),
    ) -> Self {
        let active = status.is_some();
        let status = status.unwrap_or_default();
        Self {
            path: path.display().to_string(),
            tags,
            albums,
            in_place,
            active,
            missing: status.is_missing,
            waiting: status.waiting as u64,
            added: status.added,
            added_at: status.added_ms.map(moment),
            trouble: status.trouble.as_ref().map(ToString::to_string),
            trouble_said: status.trouble.as_ref().and_then(said::message_of),
            trouble_code: status.trouble.as_ref().and_then(said::code_of),
            rejected: Rejected::first_of(&status.rejected),
            left_out_count: status.left_out.count(),
            left_out: Rejected::first_of(&status.left_out),
        }
    }
}
