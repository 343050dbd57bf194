//! What a backup's cloud does that people should know.

use kinfolio_library::backup::{Remark, RemarkKind};
use serde::{Deserialize, Serialize};

use super::moment;

/// Something that the cloud does, and what to do about it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RemarkBody {
    /// What it is about.
    pub kind: RemarkKindBody,
    /// The same in English.
    pub text: String,
    /// With `token_expires`: when that happens.
    #[serde(default)]
    pub expires_at: Option<String>,
}

/// What a remark is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum RemarkKindBody {
    /// It keeps deleted files as earlier versions, so purged photos stay there.
    KeepsVersions,
    /// It refuses to delete, so purged photos stay there. Only in a test: the status has it as `trouble`.
    RefusesDeletion,
    /// It does not let this device abort unfinished uploads, whose parts are charged for.
    KeepsUnfinishedUploads,
    /// This device's SAS token has an end.
    TokenExpires,
}

impl From<Remark> for RemarkBody {
    fn from(remark: Remark) -> Self {
        let (kind, expires_ms) = match remark.kind {
            RemarkKind::KeepsVersions => (RemarkKindBody::KeepsVersions, None),
            RemarkKind::RefusesDeletion => (RemarkKindBody::RefusesDeletion, None),
            RemarkKind::KeepsUnfinishedUploads => (RemarkKindBody::KeepsUnfinishedUploads, None),
            RemarkKind::TokenExpires { at_ms } => (RemarkKindBody::TokenExpires, Some(at_ms)),
        };
        Self {
            kind,
            text: remark.text,
            expires_at: expires_ms.map(moment),
        }
    }
}
