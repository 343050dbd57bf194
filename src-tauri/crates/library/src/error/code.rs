//! Error codes for programs.

use kinfolio_bucket::BucketError;
use kinfolio_catalog::{ChangeError, SettingsError};
use kinfolio_node::{JoinError, JoinRefused, NodeError, SubmitError};
use kinfolio_photos::OriginalError;
use kinfolio_photos::ffmpeg::FfmpegError;
use kinfolio_search::IndexError;

use super::LibraryError;
use crate::edit::parts::PartsError;
use crate::folder_access::FolderError;
use crate::restore::RestoreError;

/// The kind of error: a small, stable set for the API and for exit codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    /// The requested item does not exist.
    NotFound(&'static str),
    /// The input is invalid.
    BadInput(&'static str),
    /// The current state does not allow the request.
    Conflict(&'static str),
    /// The caller may not do this.
    Forbidden(&'static str),
    /// The input is too large.
    TooLarge(&'static str),
    /// The disk is full.
    DiskFull,
    /// Temporarily not possible: the library is closing.
    Unavailable,
    /// Temporarily not possible: other devices are needed.
    Unreachable(&'static str),
    /// An internal error.
    Internal,
}

impl Code {
    /// The stable name.
    pub fn name(self) -> &'static str {
        match self {
            Self::NotFound(name)
            | Self::BadInput(name)
            | Self::Conflict(name)
            | Self::Forbidden(name)
            | Self::TooLarge(name)
            | Self::Unreachable(name) => name,
            Self::DiskFull => "disk_full",
            Self::Unavailable => "closing",
            Self::Internal => "internal",
        }
    }
}

impl LibraryError {
    /// The kind of error with its stable name.
    pub fn code(&self) -> Code {
        match self {
            Self::ConflictUnknown => Code::NotFound("conflict_unknown"),
            Self::OutdatedDevices => Code::Conflict("outdated_devices"),
            Self::PhotoUnknown { .. } => Code::NotFound("photo_unknown"),
            Self::Purged { .. } => Code::NotFound("purged"),
            Self::NotInTrash { .. } => Code::Conflict("not_in_trash"),
            Self::LastCopy { .. } => Code::Conflict("last_copy"),
            Self::OriginalMissing { away, .. } if away.is_empty() => {
                Code::NotFound("original_missing")
            }
            Self::OriginalMissing { .. } | Self::NotFetched { .. } => {
                Code::Unreachable("original_unreachable")
            }
            Self::OriginalDamaged { .. } => Code::Unreachable("original_damaged"),
            Self::NoPreview { .. } => Code::NotFound("no_preview"),
            Self::NotConverted(error) => match **error {
                FfmpegError::Missing => Code::Conflict("ffmpeg_missing"),
                FfmpegError::Failed { .. } => Code::Conflict("ffmpeg_failed"),
                FfmpegError::Damaged => Code::Conflict("video_damaged"),
                FfmpegError::Stalled { .. } => Code::Conflict("ffmpeg_stalled"),
                FfmpegError::Store(_) => Code::Internal,
            },
            Self::ImportUnknown { .. } => Code::NotFound("import_unknown"),
            Self::NotALibrary { .. } => Code::NotFound("not_a_library"),
            Self::AlreadyExists { .. } => Code::Conflict("already_exists"),
            Self::NotEmpty { .. } => Code::Conflict("not_empty"),
            Self::Folder(FolderError::OpenToOthers { .. }) => Code::Conflict("open_to_others"),
            Self::Folder(FolderError::Forbidden { .. }) => Code::Conflict("of_other_account"),
            Self::Folder(FolderError::FileSystem { .. }) => Code::Conflict("file_system"),
            Self::RestoreUnfinished { .. } => Code::Conflict("restore_unfinished"),
            Self::InUse { .. } => Code::Conflict("in_use"),
            Self::BadSettings { .. } => Code::BadInput("bad_settings"),
            Self::TokenTooShort { .. } => Code::BadInput("token_too_short"),
            Self::BadEntry { .. } => Code::BadInput("bad_entry"),
            Self::NothingToUndo => Code::Conflict("nothing_to_undo"),
            Self::NoQuorum => Code::Unreachable("no_quorum"),
            Self::BadName { .. } => Code::BadInput("bad_name"),
            Self::NothingToImport => Code::BadInput("nothing_to_import"),
            Self::BadChange(ChangeError::Nothing) => Code::BadInput("empty_change"),
            Self::BadChange(_) | Self::BadTime { .. } => Code::BadInput("bad_change"),
            Self::BadLabel(_) => Code::BadInput("bad_label"),
            Self::LabelUnknown { .. } => Code::NotFound("label_unknown"),
            Self::FieldUnknown { .. } => Code::NotFound("field_unknown"),
            Self::FieldAlike { .. } => Code::Conflict("field_alike"),
            Self::SearchUnknown { .. } => Code::NotFound("search_unknown"),
            Self::TooMany { .. } => Code::Conflict("too_many"),
            Self::BadSetting(SettingsError::Birthday) => Code::BadInput("bad_birthday"),
            Self::BadSetting(SettingsError::Nothing) => Code::BadInput("empty_change"),
            Self::BadSetting(_) | Self::BadBucket(_) => Code::BadInput("bad_setting"),
            Self::DeviceUnknown { .. } => Code::NotFound("device_unknown"),
            Self::OtherHousehold { .. } => Code::BadInput("other_household"),
            Self::LastVoter { .. } => Code::Conflict("last_voter"),
            Self::MembersChange => Code::Conflict("members_change"),
            Self::NoBucket => Code::Conflict("no_bucket"),
            Self::BucketVotes => Code::Conflict("bucket_votes"),
            Self::OtherBucketVotes { .. } => Code::Conflict("other_bucket_votes"),
            Self::VotersAway { .. } => Code::Conflict("voters_away"),
            Self::BucketRole { .. } => Code::Conflict("bucket_role"),
            Self::Vote { .. } => Code::Unreachable("bucket"),
            Self::BadInvitation(_) => Code::BadInput("bad_invitation"),
            Self::Submit(SubmitError::Removed { .. }) => Code::Conflict("device_removed"),
            Self::Submit(SubmitError::Superseded) => Code::Conflict("device_superseded"),
            Self::NameTaken { .. } => Code::Conflict("name_taken"),
            Self::Node(NodeError::NoInvitation { .. }) => Code::NotFound("invitation_unknown"),
            Self::Node(NodeError::InvitationUsed { .. }) => Code::Conflict("invitation_used"),
            Self::Node(NodeError::NoJoinRequest { .. }) => Code::Conflict("nobody_asks"),
            Self::Node(NodeError::OtherCheckWords { .. }) => Code::Conflict("other_check_words"),
            Self::Node(NodeError::Join(JoinError::Refused(JoinRefused::NameTaken(_)))) => {
                Code::Conflict("name_taken")
            }
            Self::Node(NodeError::NotListening) => Code::Conflict("not_listening"),
            Self::Node(NodeError::Invitations { .. }) => Code::Conflict("too_many_invitations"),
            Self::Node(NodeError::Join(JoinError::Refused(JoinRefused::NotNow(_)))) => {
                Code::Unreachable("no_quorum")
            }
            Self::Node(NodeError::Join(JoinError::Refused(JoinRefused::Declined(_)))) => {
                Code::Conflict("joining_declined")
            }
            Self::Node(NodeError::Join(JoinError::Refused(_))) => {
                Code::Conflict("invitation_refused")
            }
            Self::Node(NodeError::Join(_)) => Code::Unreachable("inviter_unreachable"),
            Self::Submit(SubmitError::HasQuorum) => Code::Conflict("quorum"),
            Self::Submit(SubmitError::Restored(_)) => Code::Conflict("restored_elsewhere"),
            Self::Submit(SubmitError::Recovering) => Code::Conflict("recovering"),
            Self::Submit(SubmitError::Alone) => Code::Conflict("not_listening"),
            Self::Submit(SubmitError::NoMember { .. }) => Code::NotFound("device_unknown"),
            Self::TooManyPhotos { .. } => Code::BadInput("too_many_photos"),

            Self::Parts(PartsError::Stopped { .. }) => Code::Conflict("partly_changed"),
            Self::BadQuery(_) => Code::BadInput("bad_query"),
            Self::Index(IndexError::Cursor(_)) => Code::BadInput("bad_cursor"),
            Self::UploadBroken { .. } => Code::BadInput("upload_broken"),
            Self::Blob(OriginalError::Empty { .. }) => Code::BadInput("empty_file"),
            Self::UploadTooLarge { .. } => Code::TooLarge("upload_too_large"),
            Self::Catalog(error) if error.is_disk_full() => Code::DiskFull,
            Self::Index(error) if error.is_disk_full() => Code::DiskFull,
            Self::DiskFull { .. }
            | Self::LedgerFull { .. }
            | Self::NotRecorded { .. }
            | Self::BehindFull { .. } => Code::DiskFull,
            Self::Closing => Code::Unavailable,
            Self::Export(error) => error.code(),
            Self::Recognition(error) => error.code(),
            Self::Bucket(error) => bucket_code(error),
            Self::Restore(RestoreError::NoLedger { .. }) => Code::NotFound("no_ledger"),
            Self::Node(NodeError::OtherRecoveryKey { .. }) => Code::Conflict("wrong_key"),
            Self::Disk(_) => Code::Unreachable("backup_disk"),
            Self::Segment(_) | Self::Restore(_) => Code::Unreachable("bucket"),
            Self::NoPort(_)
            | Self::Behind { .. }
            | Self::FalseCheckpoint { .. }
            | Self::Checkpoint(_)
            | Self::Node(_)
            | Self::Submit(_)
            | Self::Catalog(_)
            | Self::Index(_)
            | Self::Blob(_)
            | Self::Thumb(_)
            | Self::Import(_)
            | Self::Task(_)
            | Self::Io { .. } => Code::Internal,
        }
    }
}

/// The code for bucket errors that the user has to fix.
fn bucket_code(error: &BucketError) -> Code {
    match error {
        BucketError::BadAddress { .. } => Code::BadInput("bucket_address"),
        BucketError::BadCredentials { .. } => Code::BadInput("bad_credentials"),
        BucketError::Encrypted { .. } | BucketError::WrongKey { .. } => Code::Conflict("wrong_key"),
        BucketError::NotEncrypted { .. } => Code::Conflict("bucket_plain"),
        BucketError::NotPlain { .. } => Code::Conflict("bucket_encrypted"),
        BucketError::NoSuchBucket { .. } => Code::Unreachable("bucket_missing"),
        BucketError::Unreachable { .. } => Code::Unreachable("bucket_unreachable"),
        BucketError::NoCredentials { .. } => Code::Unreachable("bucket_no_credentials"),
        BucketError::WrongRegion { .. } => Code::Unreachable("bucket_region"),
        BucketError::ClockSkew { .. } => Code::Unreachable("bucket_clock"),
        BucketError::DeleteDenied { .. } => Code::Unreachable("bucket_delete_denied"),
        BucketError::Archived { .. } => Code::Unreachable("bucket_archived"),
        BucketError::Locked { .. } => Code::Unreachable("bucket_locked"),
        BucketError::LockNeedsChecksum { .. } => Code::Unreachable("bucket_checksum"),
        BucketError::BadSetup { .. }
        | BucketError::Credentials { .. }
        | BucketError::Denied { .. } => Code::Unreachable("bucket_credentials"),
        _ => Code::Unreachable("bucket"),
    }
}
