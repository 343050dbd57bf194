//! Maps each [`LibraryError`] to a [`Code`], from which the API takes its HTTP status and the command its exit code.
//!
//! Programs compare the names of the codes, such as `photo_unknown`, so a released name must not change.

use kinfolio_catalog::{ChangeError, SettingsError};
use kinfolio_node::{JoinError, JoinRefused, NodeError, SubmitError};
use kinfolio_search::IndexError;
use kinfolio_stores::OriginalError;

use super::LibraryError;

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
            Self::PhotoUnknown { .. } => Code::NotFound("photo_unknown"),
            Self::Purged { .. } => Code::NotFound("purged"),
            Self::OriginalMissing { away, .. } if away.is_empty() => {
                Code::NotFound("original_missing")
            }
            Self::OriginalMissing { .. } | Self::NotFetched { .. } => {
                Code::Unreachable("original_unreachable")
            }
            Self::NoPreview { .. } => Code::NotFound("no_preview"),
            Self::NotALibrary { .. } => Code::NotFound("not_a_library"),
            Self::AlreadyExists { .. } => Code::Conflict("already_exists"),
            Self::NotEmpty { .. } => Code::Conflict("not_empty"),
            Self::RestoreUnfinished { .. } => Code::Conflict("restore_unfinished"),
            Self::InUse { .. } => Code::Conflict("in_use"),
            Self::BadSettings { .. } => Code::BadInput("bad_settings"),
            Self::TokenTooShort { .. } => Code::BadInput("token_too_short"),
            Self::BadName { .. } => Code::BadInput("bad_name"),
            Self::BadChange(ChangeError::Nothing) => Code::BadInput("empty_change"),
            Self::BadChange(_) => Code::BadInput("bad_change"),
            Self::BadLabel(_) => Code::BadInput("bad_label"),
            Self::LabelUnknown { .. } => Code::NotFound("label_unknown"),
            Self::TooMany { .. } => Code::Conflict("too_many"),
            Self::BadSetting(SettingsError::Birthday) => Code::BadInput("bad_birthday"),
            Self::BadSetting(SettingsError::Nothing) => Code::BadInput("empty_change"),
            Self::BadSetting(_) => Code::BadInput("bad_setting"),
            Self::BadInvitation(_) => Code::BadInput("bad_invitation"),
            Self::Submit(SubmitError::Removed { .. }) => Code::Conflict("device_removed"),
            Self::Submit(SubmitError::Superseded) => Code::Conflict("device_superseded"),
            Self::Node(NodeError::NoInvitation { .. }) => Code::NotFound("invitation_unknown"),
            Self::Node(NodeError::NotInviting) => Code::NotFound("nearby_gone"),
            Self::Node(NodeError::InvitationUsed { .. } | NodeError::AlreadyJoining { .. }) => {
                Code::Conflict("invitation_used")
            }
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

            Self::BadQuery(_) => Code::BadInput("bad_query"),
            Self::Index(IndexError::Cursor(_)) => Code::BadInput("bad_cursor"),
            Self::UploadBroken { .. } => Code::BadInput("upload_broken"),
            Self::Original(OriginalError::Empty { .. }) => Code::BadInput("empty_file"),
            Self::Catalog(error) if error.is_disk_full() => Code::DiskFull,
            Self::Index(error) if error.is_disk_full() => Code::DiskFull,
            Self::DiskFull { .. }
            | Self::LedgerFull { .. }
            | Self::NotRecorded { .. }
            | Self::BehindFull { .. } => Code::DiskFull,
            Self::CatchingUp => Code::Unreachable("catching_up"),
            Self::Closing => Code::Unavailable,
            Self::Node(NodeError::OtherRecoveryKey { .. }) => Code::Conflict("wrong_key"),
            Self::Feature(error) => error.code(),
            Self::Behind { .. }
            | Self::Node(_)
            | Self::Submit(_)
            | Self::Catalog(_)
            | Self::Index(_)
            | Self::Original(_)
            | Self::Preview(_)
            | Self::DamagedFile { .. }
            | Self::Io { .. } => Code::Internal,
        }
    }
}
