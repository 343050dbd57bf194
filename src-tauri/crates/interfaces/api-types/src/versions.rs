//! The versions of a photo.

use kinfolio_library::versions::{Choice, Version};
use serde::{Deserialize, Serialize};

use crate::moment;

/// The versions of a photo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Versions {
    /// The latest one is last. A photo whose file has never changed has one.
    pub versions: Vec<VersionBody>,
}

/// One version. The routes for a photo's previews and its original take its id too.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct VersionBody {
    /// The SHA-256 of its file.
    pub id: String,
    /// Whether it is the one that is shown for the photo.
    pub shown: bool,
    /// Whether it has another picture than the version before it. Otherwise only its details differ.
    pub edited: bool,
    /// When Kinfolio got it; `null` while that is pending.
    pub added_at: Option<String>,
    /// The length of its file in bytes.
    pub size: u64,
    /// Its width in pixels without adjustments; 0 if unknown.
    pub width: u32,
    /// Its height.
    pub height: u32,
    /// Whether a device or a backup has its file. If not, only its previews may be left.
    pub available: bool,
    /// Whether it can be made another photo. That needs a version with another picture.
    pub separable: bool,
}

/// A person's choice about one version.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct VersionChosen {
    /// What becomes of it.
    pub choice: VersionChoice,
}

/// What becomes of a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum VersionChoice {
    /// It is shown for its photo.
    Use,
    /// It becomes another photo, together with the versions that have its picture.
    Separate,
}

impl From<VersionChoice> for Choice {
    fn from(choice: VersionChoice) -> Self {
        match choice {
            VersionChoice::Use => Self::Use,
            VersionChoice::Separate => Self::Separate,
        }
    }
}

impl From<Version> for VersionBody {
    fn from(version: Version) -> Self {
        let file = version.file;
        Self {
            id: file.id.to_string(),
            shown: file.is_current(),
            edited: version.is_edited,
            added_at: version.added_ms.map(moment),
            size: file.size,
            width: file.metadata.width,
            height: file.metadata.height,
            available: version.is_available,
            separable: version.can_be_separated,
        }
    }
}
