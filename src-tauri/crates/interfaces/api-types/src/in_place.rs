//! The folders whose photos are left in place, and the answers about those that are missing.

use kinfolio_library::catalog::FolderState;
use kinfolio_library::import::path_text;
use kinfolio_library::in_place::{Chosen, Folder, GettingBack, Question};
use serde::{Deserialize, Serialize};

use super::moment;
use crate::said::{self, SaidBody};

/// The folders in place of all devices.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FoldersInPlace {
    /// Those with a question come first.
    pub folders: Vec<FolderInPlace>,
}

/// A folder whose files a device reads where they are.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FolderInPlace {
    /// Its id. It stays when the folder moves.
    pub id: String,
    /// The name with which the folders of its photos begin. It is empty for a whole disk, and for single files.
    pub name: String,
    /// Where it was last found on its device. It is empty if that is unknown.
    pub path: String,
    /// The serial number or UUID of its disk, or the server and name of its share; `null` if the system tells none.
    pub disk: Option<String>,
    /// The id of its device.
    pub device: String,
    /// The name of that device; `null` once it is removed.
    pub device_name: Option<String>,
    /// Whether a person can answer for it on this device. Otherwise it is described as its device has last recorded it.
    pub answered_here: bool,
    /// What has become of it.
    pub state: FolderStateName,
    /// Why a person has to say where it is now; `null` if nobody has to.
    pub question: Option<FolderQuestion>,
    /// Whether new photos in it are added.
    pub followed: bool,
    /// When it was last seen; `null` if that is unknown.
    pub seen_at: Option<String>,
    /// The number of its files.
    pub files: u64,
    /// How many of them the question is about.
    pub missing: u64,
    /// Their length in bytes.
    pub missing_bytes: u64,
    /// The folder inside it that they were all in. Absent if there is none, or the whole folder is gone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub missing_in: Option<String>,
    /// A folder that may be the answer.
    pub suggestion: Option<String>,
    /// How many files are still to be written there from the backup.
    pub to_get_back: u64,
    /// How many of its files the library has as copies too, while a backup on another disk has them.
    pub spare_copies: u64,
    /// Their length in bytes.
    pub spare_bytes: u64,
    /// Whether those copies are being deleted.
    pub freeing: bool,
    /// How many were deleted since that was last asked for.
    pub freed: u64,
    /// Why files could not be written, or copies not be deleted.
    pub trouble: Option<String>,
    /// The message of `trouble` for translation, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_said: Option<SaidBody>,
    /// The stable code of `trouble`, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_code: Option<String>,
}

/// What has become of a folder in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum FolderStateName {
    /// It can be read.
    Here,
    /// Its disk is not connected, or does not answer.
    Away,
    /// It, or a large part of it, is not where it should be.
    Missing,
    /// A person has said that it will not come back.
    GivenUp,
}

/// Why a person has to say where a folder is now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum FolderQuestion {
    /// Its disk is connected, and the folder is not on it.
    FolderGone,
    /// The folder is there, and many of its files are not.
    FilesGone,
    /// Its files have moved to `suggestion`, which is not followed unless a person chooses it.
    FilesMoved,
    /// The system refuses to list it.
    Unreadable,
    /// Another connected disk has the same serial number, and the same folder at `suggestion`.
    TwoDisks,
    /// It is away, and another disk has a copy that lacks some of its files or has other photos too.
    CopyFound,
    /// It was not seen for 90 days.
    Overdue,
    /// Its device was lost or removed.
    DeviceGone,
}

/// Where a folder is now.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FolderChoice {
    /// Its absolute path, or that of a folder above it.
    pub path: String,
    /// Take it even if it has less than half of the files.
    #[serde(default)]
    pub anyway: bool,
}

/// What a chosen folder has.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FolderChosen {
    /// The files that were found. The question stays for the others.
    pub found: u64,
    /// The files that were looked for.
    pub sought: u64,
}

/// Where the files of a lost folder are to be written.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FolderDestination {
    /// The absolute path of an existing folder. A new one with the old name is made in it.
    pub path: String,
}

/// The folder into which files are being written.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FolderComing {
    /// Its id.
    pub id: String,
    /// Its path.
    pub path: String,
    /// The files that are written there.
    pub files: u64,
    /// The other files. Hidden and trashed photos stay in the library, and some photos may have no copy.
    pub left_out: u64,
}

/// Why a folder is given up.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FolderGivenUp {
    /// Whether a person has deleted its files. Then `GET /api/v1/deleted-files` lists their photos.
    #[serde(default)]
    pub deleted: bool,
}

impl From<Folder> for FolderInPlace {
    fn from(folder: Folder) -> Self {
        let Folder {
            record,
            device: (device, device_name),
            progress,
            ..
        } = folder;
        Self {
            id: record.id.to_string(),
            name: record.name,
            path: record.path,
            disk: record.disk,
            device: device.to_string(),
            device_name,
            answered_here: folder.is_answered_here,
            state: match record.state {
                FolderState::Here => FolderStateName::Here,
                FolderState::Away => FolderStateName::Away,
                FolderState::Missing => FolderStateName::Missing,
                FolderState::GivenUp => FolderStateName::GivenUp,
            },
            question: folder.question.map(Into::into),
            followed: record.following.is_some(),
            seen_at: (record.seen_ms > 0).then(|| moment(record.seen_ms)),
            files: record.files,
            missing: folder.missing,
            missing_bytes: folder.missing_bytes,
            missing_in: folder
                .missing_in
                .map(|path| path.to_string_lossy().into_owned()),
            suggestion: folder.suggestion.as_deref().map(path_text::write),
            to_get_back: folder.wanted,
            spare_copies: folder.spare_copies,
            spare_bytes: folder.spare_bytes,
            freeing: progress.is_freeing,
            freed: progress.freed,
            trouble: progress.trouble.as_ref().map(ToString::to_string),
            trouble_said: progress.trouble.as_ref().and_then(said::message_of),
            trouble_code: progress.trouble.as_ref().and_then(said::code_of),
        }
    }
}

impl From<Question> for FolderQuestion {
    fn from(question: Question) -> Self {
        match question {
            Question::FolderGone => Self::FolderGone,
            Question::FilesGone => Self::FilesGone,
            Question::FilesMoved => Self::FilesMoved,
            Question::Unreadable => Self::Unreadable,
            Question::TwoDisks => Self::TwoDisks,
            Question::CopyFound => Self::CopyFound,
            Question::Overdue => Self::Overdue,
            Question::DeviceGone => Self::DeviceGone,
        }
    }
}

impl From<Chosen> for FolderChosen {
    fn from(Chosen { found, sought }: Chosen) -> Self {
        Self {
            found: found as u64,
            sought: sought as u64,
        }
    }
}

impl From<GettingBack> for FolderComing {
    fn from(coming: GettingBack) -> Self {
        Self {
            id: coming.folder.to_string(),
            path: path_text::write(&coming.path),
            files: coming.files,
            left_out: coming.left_out,
        }
    }
}
