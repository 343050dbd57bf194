//! Photos that look alike.

use kinfolio_library::alike::Group;
use kinfolio_library::catalog::FileHash;
use serde::{Deserialize, Serialize};

use super::photo::PhotoCard;

/// Selects the groups.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct AlikeParams {
    /// Number of groups to skip.
    pub skip: Option<u32>,
    /// Groups per page, 1 to 500; 50 by default.
    #[cfg_attr(feature = "openapi", param(minimum = 1, maximum = 500))]
    pub limit: Option<u32>,
    /// `false`: each file counts by itself, so that a RAW file and its JPEG can be a group.
    pub group: Option<bool>,
    /// `true`: archived photos take part.
    pub archived: Option<bool>,
}

/// Groups of photos that look alike.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AlikeBody {
    /// Number of groups on all pages. It can be too high until the last page, because groups of different documents are
    /// noticed only when their page is read.
    pub total: u64,
    /// The groups on this page, largest first.
    pub groups: Vec<GroupBody>,
}

/// Photos that look alike.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct GroupBody {
    /// At least two photos, best first: the camera's own file, most pixels, largest file, highest rating, earliest
    /// capture time.
    pub photos: Vec<PhotoCard>,
    /// The ids of those that are proposed to stay: the best, each that may be the camera's own file of its picture, and
    /// each that a person has rated, edited, chosen or restored.
    pub keep: Vec<String>,
}

impl From<&Group> for GroupBody {
    fn from(group: &Group) -> Self {
        Self {
            photos: group.photos.iter().map(PhotoCard::from).collect(),
            keep: group.keep.iter().map(FileHash::to_string).collect(),
        }
    }
}

/// The photo to keep, and those to merge into it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct KeepBody {
    /// The photo to keep.
    #[cfg_attr(feature = "openapi", schema(value_type = String))]
    pub keep: FileHash,
    /// The photos to move to the trash.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub others: Vec<FileHash>,
    /// `false`: only these files are meant, without those that belong to them, such as the video of a Live Photo.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<bool>,
}
