//! Files that belong together, and what a list shows about them.

use kinfolio_library::catalog::{FileHash, Kind, Part, PhotoFile, Role};
use kinfolio_library::whole_photos::WholePhoto;
use serde::{Deserialize, Serialize};

/// Selects between files and whole photos.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct GroupParams {
    /// `true`: files that belong together count as one, such as a Live Photo and its video, or a RAW file and its JPEG.
    #[serde(default)]
    pub group: bool,
}

/// What a photo has besides its picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum Badge {
    /// A short video in another file.
    Live,
    /// A short video in its own file.
    Motion,
    /// A camera RAW file.
    Raw,
    /// The photo or video as it was before another program edited it.
    Edited,
    /// Only files for other programs: the edits of an iPhone, or a camera's small copies.
    Extras,
}

/// What a file is to the photo or video that it belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum FileRole {
    /// The photo as it was edited on the phone.
    Edited,
    /// The photo.
    Photo,
    /// A camera RAW file.
    Raw,
    /// A video.
    Video,
    /// A small copy of a video, for its camera.
    Companion,
    /// Notes of another program.
    Notes,
    /// Any other file.
    File,
}

impl From<Role> for FileRole {
    fn from(role: Role) -> Self {
        match role {
            Role::Edited => Self::Edited,
            Role::Photo => Self::Photo,
            Role::Raw => Self::Raw,
            Role::Video => Self::Video,
            Role::Companion => Self::Companion,
            Role::Notes => Self::Notes,
            Role::File => Self::File,
        }
    }
}

/// A file that belongs to a photo or video in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PartBody {
    /// The file's id, with which all routes for photos work.
    pub id: String,
    /// What it is.
    pub role: FileRole,
}

/// Another file of the same photo or video.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OtherFile {
    /// The file's id, with which all routes for photos work.
    pub id: String,
    /// Its name when it was imported.
    pub name: String,
    /// Size in bytes.
    pub size: u64,
    /// What it is, if it belongs to this photo or video. Absent if this one belongs to it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub role: Option<FileRole>,
}

impl OtherFile {
    /// Converts the other files of a photo.
    pub fn all(whole_photo: &WholePhoto) -> Vec<Self> {
        let role = |id| {
            let part = whole_photo.parts.iter().find(|part| part.id == id);
            part.map(|part| part.role.into())
        };
        let file = |photo: &PhotoFile| Self {
            id: photo.id.to_string(),
            name: photo.name.clone(),
            size: photo.size,
            role: role(photo.id),
        };
        whole_photo.others.iter().map(file).collect()
    }
}

/// What a list shows about the files of a photo.
pub(crate) struct WholePhotoFacts {
    pub(crate) badges: Vec<Badge>,
    pub(crate) motion: Option<String>,
    pub(crate) files: Vec<PartBody>,
}

impl WholePhotoFacts {
    pub(crate) fn new(id: FileHash, kind: Kind, has_motion: bool, parts: &[Part]) -> Self {
        let is_video = kind == Kind::Video;
        let video = parts
            .iter()
            .find(|part| part.role == Role::Video && !is_video);
        let has = |role| parts.iter().any(|part| part.role == role);
        let moving = match (has_motion, video) {
            (true, _) => Some((Badge::Motion, id)),
            (false, Some(video)) => Some((Badge::Live, video.id)),
            (false, None) => None,
        };
        let mut badges = Vec::from_iter(moving.map(|(badge, _)| badge));
        badges.extend(has(Role::Raw).then_some(Badge::Raw));
        badges
            .extend(has(if is_video { Role::Video } else { Role::Photo }).then_some(Badge::Edited));
        if badges.is_empty() && !parts.is_empty() {
            badges.push(Badge::Extras);
        }
        let files = parts.iter().map(|part| PartBody {
            id: part.id.to_string(),
            role: part.role.into(),
        });
        Self {
            badges,
            motion: moving.map(|(_, id)| id.to_string()),
            files: files.collect(),
        }
    }
}
