//! Why a request to this crate fails, with what the user needs to fix it.

use std::io;

use kinfolio_catalog::{FileHash, LabelKind};
use kinfolio_core::error::{Code, FeatureError};
use kinfolio_node::DeviceId;

/// Why a request about the household or its ledger fails.
#[derive(Debug, thiserror::Error)]
pub enum HouseholdError {
    /// The setting has no open conflict that this edit could resolve.
    #[error("this setting was already decided: check the household's settings again")]
    ConflictUnknown,
    /// The upload limit is too low.
    #[error(
        "the upload limit must be at least 0.1 Mbit/s (12500 bytes a second): choose a higher one, or pause"
    )]
    LimitTooLow,
    /// A device cannot be dialled at this address.
    #[error(
        "this is not the address of a device: write it like 192.168.1.7, 192.168.1.7:8788 or home.example.org"
    )]
    BadAddress,
    /// The household has no such device.
    #[error(
        "the household has no device with the id {device}: run `kinfolio devices` to list them"
    )]
    DeviceUnknown {
        /// Its id, as given.
        device: DeviceId,
    },
    /// The user typed the name of another household.
    #[error(
        "this household is called “{household}”: type that name to continue without the other devices"
    )]
    OtherHousehold {
        /// Its name.
        household: String,
    },
    /// Without this device there would be no voter left.
    #[error("“{name}” is the only device that votes: let another device vote first")]
    LastVoter {
        /// Its name.
        name: String,
    },
    /// The backup votes, so it cannot be replaced.
    #[error(
        "the household's backup votes, so it cannot be replaced: turn its vote off (`kinfolio household --bucket-voter off`), set the other backup, then turn the vote on again"
    )]
    BackupVotes,
    /// Without this member's vote the household would lose its quorum.
    #[error(
        "“{leaving}” is needed for a majority until more of the household's devices are online: start {names} first"
    )]
    VotersAway {
        /// The member that would stop voting.
        leaving: String,
        /// The members that cannot be reached.
        names: String,
    },
    /// The member is a backup, not a device.
    #[error("“{name}” is the household's backup: you can only change its vote or remove it")]
    BackupRole {
        /// Its name.
        name: String,
    },
    /// Another device already has this name.
    #[error("the household already has a device called “{name}”: choose another name")]
    NameTaken {
        /// Its name.
        name: String,
    },
    /// The members changed repeatedly at the same time, so this change never applied.
    #[error("other devices are changing the household's members at the same time: try again")]
    MembersChange,
    /// There is no free port to listen on.
    #[error(
        "cannot listen for the household's other devices ({0}): close other programs and try again"
    )]
    NoPort(#[source] io::Error),
    /// The ledger rejected an opaque entry.
    #[error("the entry was rejected: {reason}")]
    BadEntry {
        /// Why it was rejected.
        reason: String,
    },
    /// A majority of the voters cannot be reached.
    #[error(
        "too few of the household's devices are online: start another one and try again, or ask without `consistent`"
    )]
    NoQuorum,
}

impl FeatureError for HouseholdError {
    fn code(&self) -> Code {
        match self {
            Self::NoPort(_) => Code::Internal,
            Self::LimitTooLow => Code::BadInput("limit_too_low"),
            Self::BadAddress => Code::BadInput("bad_device_address"),
            Self::ConflictUnknown => Code::NotFound("conflict_unknown"),
            Self::DeviceUnknown { .. } => Code::NotFound("device_unknown"),
            Self::OtherHousehold { .. } => Code::BadInput("other_household"),
            Self::LastVoter { .. } => Code::Conflict("last_voter"),
            Self::BackupVotes => Code::Conflict("bucket_votes"),
            Self::VotersAway { .. } => Code::Conflict("voters_away"),
            Self::BackupRole { .. } => Code::Conflict("bucket_role"),
            Self::NameTaken { .. } => Code::Conflict("name_taken"),
            Self::MembersChange => Code::Conflict("members_change"),
            Self::BadEntry { .. } => Code::BadInput("bad_entry"),
            Self::NoQuorum => Code::Unreachable("no_quorum"),
        }
    }
}

/// Why an edit is refused.
#[derive(Debug, thiserror::Error)]
pub enum EditError {
    /// Only photos in the trash can be purged.
    #[error("the photo {id} is not in the trash: move it there before you delete it permanently")]
    NotInTrash {
        /// The first such photo.
        id: FileHash,
    },
    /// Some photos have only one known copy, or none.
    #[error(
        "{count} of these photos, for example {id}, have no other good copy: copy them to another device or to a backup first, or confirm that their last copy may be deleted (`--last-copy` on the command line)"
    )]
    LastCopy {
        /// How many photos have no other copy and were not confirmed.
        count: u64,
        /// The first of them.
        id: FileHash,
    },
    /// No label has this spelling, but some have a similar one.
    #[error("there is no {list} `{label}`: did you mean `{}`?", .similar.join("` or `"))]
    LabelSimilar {
        /// The list that was searched.
        list: LabelKind,
        /// The name as given.
        label: String,
        /// The labels that resemble it.
        similar: Vec<String>,
    },
    /// The household has not defined this custom field.
    #[error("the household has no field `{name}` ({known}): define it first")]
    FieldUnknown {
        /// The name as given.
        name: String,
        /// The existing fields, as text.
        known: String,
    },
    /// A search could not tell the two fields apart.
    #[error(
        "the field `{name}` is too similar to the existing field `{alike}`, so a search could not tell them apart: choose another name"
    )]
    FieldAlike {
        /// The name as given.
        name: String,
        /// The existing field.
        alike: String,
    },
    /// No saved search has this name.
    #[error("there is no saved search called {name:?}: check its spelling")]
    SearchUnknown {
        /// The name as given.
        name: String,
    },
    /// No own place has this name.
    #[error("the household has no place called {name:?}: check its spelling")]
    PlaceUnknown {
        /// The name as given.
        name: String,
    },
    /// Another own place has this name.
    #[error(
        "the household already has a place called {name:?}: choose another name, or change that place"
    )]
    PlaceTaken {
        /// Its name.
        name: String,
    },
    /// An invalid capture time.
    #[error(
        "{given:?} is not a valid time: write it like 2019-07-12T10:20:30+02:00; the offset is optional"
    )]
    BadTime {
        /// The text as given.
        given: String,
    },
    /// A capture time is in a year in which nobody took photos.
    #[error("{year:04} is not a year of a photo: write all its four digits, as in 1974")]
    BadYear {
        /// The year.
        year: i16,
    },
    /// This device has no change that can be undone.
    #[error(
        "there is nothing to undo: this device has not changed any photos, or all its changes are already undone"
    )]
    NothingToUndo,
    /// The action that an undo names cannot be undone here.
    #[error(
        "there is nothing to undo: that action is already undone, or was not made on this device"
    )]
    ActionUnknown,
    /// A later action builds on the one that an undo names.
    #[error(
        "that change cannot be undone by itself, because its photos or its name have been used since: undo the later changes first"
    )]
    UsedSince,
    /// An undo or a redo would change photos that are hidden from the caller.
    #[error(
        "that change concerns hidden photos: open the page Hidden on a PC, and try again there"
    )]
    OfHiddenPhotos,
}

impl FeatureError for EditError {
    fn code(&self) -> Code {
        match self {
            Self::BadTime { .. } | Self::BadYear { .. } => Code::BadInput("bad_change"),
            Self::NotInTrash { .. } => Code::Conflict("not_in_trash"),
            Self::LastCopy { .. } => Code::Conflict("last_copy"),
            Self::LabelSimilar { .. } => Code::NotFound("label_unknown"),
            Self::FieldUnknown { .. } => Code::NotFound("field_unknown"),
            Self::FieldAlike { .. } => Code::Conflict("field_alike"),
            Self::SearchUnknown { .. } => Code::NotFound("search_unknown"),
            Self::PlaceUnknown { .. } => Code::NotFound("place_unknown"),
            Self::PlaceTaken { .. } => Code::Conflict("place_taken"),
            Self::UsedSince => Code::Conflict("used_since"),
            Self::OfHiddenPhotos => Code::Forbidden("of_hidden_photos"),
            Self::NothingToUndo | Self::ActionUnknown => Code::Conflict("nothing_to_undo"),
        }
    }
}
