//! Links to albums, and what their visitors get.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kinfolio_library::links::{Listed, Shown};
use serde::{Deserialize, Serialize};

use super::cloud_links::CloudLinks;
use super::photo::{PhotoKind, TakenPrecision};
use super::{State, moment};

/// The household's links.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Links {
    /// Where visitors from outside reach a device. Without one, no link can be created.
    pub public_address: Option<String>,
    /// By album, including expired ones.
    pub links: Vec<LinkBody>,
    /// The links whose files are in a cloud.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub cloud: CloudLinks,
}

/// A link to an album, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LinkBody {
    /// Sixteen hex digits.
    pub id: String,
    /// The album's name.
    pub album: String,
    /// When it was created.
    pub created_at: String,
    /// When it stops working.
    pub expires_at: String,
    /// Whether that time has come.
    pub expired: bool,
    /// Whether visitors have to enter a password.
    pub has_password: bool,
    /// Whether visitors may add photos.
    pub uploads: bool,
    /// Whether visitors may download originals, which can contain places and names.
    pub originals: bool,
}

/// A link to create.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewLinkBody {
    /// The album's name.
    pub album: String,
    /// How long it works, such as `30d` or `12h`.
    pub expires: String,
    /// What visitors have to enter, 8 to 200 characters.
    #[serde(default)]
    pub password: Option<String>,
    /// Whether visitors may add photos.
    #[serde(default)]
    pub uploads: bool,
    /// Whether visitors may download originals. Otherwise they get copies without place and people.
    #[serde(default)]
    pub originals: bool,
}

/// A new link.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct LinkCreated {
    /// The address to send. It is not shown again.
    pub url: String,
    /// The link.
    pub link: LinkBody,
    /// While it is pending, only this device accepts it.
    pub state: State,
}

/// A link that a visitor opens.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewVisit {
    /// The part of its address after `#`.
    pub secret: String,
    /// Its password, if it has one.
    #[serde(default)]
    pub password: Option<String>,
}

/// What a visitor has opened.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct VisitBody {
    /// The link.
    pub link: LinkBody,
    /// The largest file that a guest can add, in bytes.
    pub upload_bytes_max: u64,
}

/// Who else sees a photo.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhotoSharing {
    /// The albums whose links through a PC show it now.
    pub albums: Vec<String>,
}

/// A page of a shared album.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SharedPage {
    /// In the album's order.
    pub photos: Vec<SharedPhoto>,
    /// The value of `from` for the next page, if there is one.
    pub next: Option<String>,
}

/// All that a visitor learns about a photo.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SharedPhoto {
    /// Its id.
    pub id: String,
    /// The kind of file.
    pub kind: PhotoKind,
    /// Width as displayed, px; 0 if unknown.
    pub width: u32,
    /// Height as displayed, px; 0 if unknown.
    pub height: u32,
    /// The camera's local time, RFC 3339.
    pub taken_at: String,
    /// Which part of that is known.
    pub taken_precision: TakenPrecision,
    /// Its caption.
    pub caption: String,
    /// A tiny placeholder image, base64; empty if there is none.
    pub thumbhash: String,
}

impl From<&Listed> for LinkBody {
    fn from(listed: &Listed) -> Self {
        Self {
            id: listed.id().to_string(),
            album: listed.album.clone(),
            created_at: moment(listed.link.created_ms),
            expires_at: moment(listed.link.expires_ms),
            expired: listed.is_expired(),
            has_password: listed.link.password_hash.is_some(),
            uploads: listed.link.uploads,
            originals: listed.link.originals,
        }
    }
}

impl VisitBody {
    /// Visitors get the published `title`, and not the album's current name.
    pub fn new(listed: &Listed, title: String) -> Self {
        Self {
            link: LinkBody {
                album: title,
                ..listed.into()
            },
            upload_bytes_max: kinfolio_common::limits::GUEST_FILE_BYTES_MAX,
        }
    }
}

impl From<Shown> for SharedPhoto {
    fn from(Shown { id, photo, .. }: Shown) -> Self {
        let (width, height) = photo.shown_size();
        Self {
            id: id.to_string(),
            kind: photo.metadata.kind.into(),
            width,
            height,
            taken_at: photo.taken_at.to_string(),
            taken_precision: photo.taken_at.precision.into(),
            // It shows what a crop has removed.
            thumbhash: if photo.adjustments.is_none() {
                STANDARD.encode(&photo.metadata.thumbhash)
            } else {
                String::new()
            },
            caption: photo.caption,
        }
    }
}
