//! Links for a week whose files are in the family's cloud.

use kinfolio_library::catalog::FileHash;
use kinfolio_library::cloud_links::{Estimate, Listed, Outcome, Upload, VIDEO_BYTES_MAX};
use kinfolio_library::links::LinkId;
use serde::{Deserialize, Serialize};

use super::moment;

/// The household's cloud for links, and the links in it.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CloudLinks {
    /// The address of the bucket for new links. Without one, no such link can be created.
    pub bucket: Option<String>,
    /// Whether that bucket was named for links. Otherwise it is the backup.
    pub named: bool,
    /// The links that may still have files in the cloud, the oldest first.
    pub links: Vec<CloudLinkBody>,
    /// The latest uploads that were started with the caller's credentials since this device was started.
    pub uploads: Vec<LinkUpload>,
}

/// A link in a cloud, without its address.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CloudLinkBody {
    /// Sixteen hex digits.
    pub id: String,
    /// The name that its album had, or empty for a selection.
    pub title: String,
    /// The current name of its album; `null` for a selection, or if the album was removed.
    #[serde(default)]
    pub album: Option<String>,
    /// How many photos it was made with, without those whose files are deleted.
    pub photos: u64,
    /// When it was created.
    pub created_at: String,
    /// When the cloud ends it.
    pub expires_at: String,
    /// Where it is in its life.
    pub state: CloudLinkState,
    /// How many of its photos were taken away, and can be seen until a device has deleted their files.
    pub photos_to_remove: u64,
}

/// Where a link in a cloud is in its life.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum CloudLinkState {
    /// Not all files are in the cloud yet.
    Uploading,
    /// It works.
    Open,
    /// It was revoked, and works until a device has deleted its files.
    Revoking,
    /// It does not work, and its files are still to be deleted.
    Ended,
}

selection_body! {
    /// What to show to other people: an album, or photos that are selected by ids or by a query.
    pub struct NewCloudLink {
        /// The album's name; either this, `ids` or `query`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub album: Option<String>,
        /// The longest edge of pictures at most, in px; the full size by default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "openapi", schema(value_type = Option<u32>, minimum = 1))]
        pub size: Option<std::num::NonZeroU32>,
    }
}

/// What a link would upload.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LinkEstimate {
    /// The number of photos and videos.
    pub photos: u64,
    /// About how many bytes.
    pub bytes: u64,
    /// How many videos are left out, because they are too large.
    pub large_videos: u64,
    /// The size of the largest video that a link takes, in bytes.
    pub video_bytes_max: u64,
}

/// The upload of a link. It runs until it has `url` or `error`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LinkUpload {
    /// The id of its link.
    pub id: String,
    /// What it uploads.
    pub estimate: LinkEstimate,
    /// The photos that are in the cloud.
    pub uploaded: u64,
    /// The photos that could not be read, or were hidden or trashed meanwhile.
    pub left_out: u64,
    /// The address to send. No device stores it.
    pub url: Option<String>,
    /// Why there is no link.
    pub error: Option<String>,
    /// The stable code of that error.
    pub error_code: Option<String>,
}

/// Names the bucket for links.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct LinkBucket {
    /// `s3://…` or `az://…`. With `null`, links go to the backup's cloud.
    pub bucket: Option<String>,
}

impl From<Listed> for CloudLinkBody {
    fn from(listed: Listed) -> Self {
        let contents = listed.link.contents;
        let progress = listed.link.progress;
        let state = match (listed.has_ended, listed.shows_too_much) {
            (true, true) => CloudLinkState::Revoking,
            (true, false) => CloudLinkState::Ended,
            (false, _) if progress.is_finished => CloudLinkState::Open,
            (false, _) => CloudLinkState::Uploading,
        };
        Self {
            id: LinkId(listed.link.id).to_string(),
            album: listed.album,
            photos: contents
                .photos
                .len()
                .saturating_sub(progress.removed_photos.len()) as u64,
            title: contents.title,
            created_at: moment(contents.created_ms),
            expires_at: moment(contents.expires_ms),
            state,
            photos_to_remove: listed.photos_to_remove as u64,
        }
    }
}

impl From<Estimate> for LinkEstimate {
    fn from(estimate: Estimate) -> Self {
        Self {
            photos: estimate.photos,
            bytes: estimate.bytes,
            large_videos: estimate.large_videos,
            video_bytes_max: VIDEO_BYTES_MAX,
        }
    }
}

impl From<Upload> for LinkUpload {
    fn from(upload: Upload) -> Self {
        let (url, error, error_code) = match upload.outcome {
            None => (None, None, None),
            Some(Outcome::Ready(url)) => (Some(url), None, None),
            Some(Outcome::Failed { code, detail }) => (None, Some(detail), Some(code.to_owned())),
        };
        Self {
            id: upload.id.to_string(),
            estimate: upload.estimate.into(),
            uploaded: upload.uploaded,
            left_out: upload.left_out,
            url,
            error,
            error_code,
        }
    }
}
