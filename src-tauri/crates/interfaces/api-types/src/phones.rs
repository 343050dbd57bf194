//! Phones: what the household sees of them, and what they see.

use kinfolio_library::catalog::FileHash;
use kinfolio_library::phones::uploads::SentState;
use serde::{Deserialize, Serialize};

use super::State;
use crate::import::Rejected;
use crate::said::SaidBody;

/// The household's phones.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Phones {
    /// Whether phones may upload.
    pub allowed: bool,
    /// Why this device cannot listen for them.
    pub trouble: Option<String>,
    /// The message of `trouble` for translation, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trouble_said: Option<SaidBody>,
    /// Whether the household's certificate was made under a wrong clock, so that phones which refuse it must install it
    /// again.
    #[serde(default)]
    pub certificate_outdated: bool,
    /// Where they reach the household.
    pub addresses: Vec<PhoneAddress>,
    /// By name.
    pub phones: Vec<PhoneBody>,
    /// Number of files in this device's WebDAV inboxes that are neither in the library nor in the backup.
    #[serde(default)]
    pub left_out_count: u64,
    /// The first thousand of those, each with the reason.
    #[serde(default)]
    pub left_out: Vec<Rejected>,
}

/// An address for phones.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhoneAddress {
    /// Such as `https://192.168.1.5:8789`.
    pub url: String,
    /// The name of its device; `null` for the name that all devices answer to.
    pub device: Option<String>,
}

/// A connected phone. `DELETE /tokens/{name}` revokes it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhoneBody {
    /// The name of its token.
    pub name: String,
    /// Whether it is a family member's. Otherwise it can only send.
    #[serde(default)]
    pub family: bool,
    /// The albums with a valid link that it has made. Revoking the phone ends those.
    #[serde(default)]
    pub linked_albums: Vec<String>,
    /// How many valid links in the cloud it has made. Revoking the phone ends those too.
    #[serde(default)]
    pub cloud_links: usize,
    /// When it last uploaded to any device.
    pub uploaded_at: Option<String>,
    /// While it is pending, only this device accepts it.
    pub state: State,
}

/// A change of the household's switch.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct PhonesChange {
    /// Whether phones may upload.
    pub allowed: bool,
}

/// A phone to connect.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewPhone {
    /// What people call it.
    pub name: String,
    /// Whether it is a family member's, which also sees and changes photos. By default it can only send.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub family: bool,
}

/// What a new phone needs. It is not shown again.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhoneConnected {
    /// Its token, with the scope `phone` or `family`.
    pub token: String,
    /// Its page: by the household's name, then by the address of a device. Empty while no address is known.
    pub links: Vec<PhoneLink>,
}

/// A link to a phone's page, with its token and the addresses of all devices.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhoneLink {
    /// The link.
    pub url: String,
    /// The same as a QR code, SVG.
    pub qr: String,
}

/// What a phone knows about itself.
#[derive(Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ThisPhone {
    /// The name of its token.
    pub name: String,
    /// The name of the household.
    pub household: String,
    /// Where it reaches the household.
    pub addresses: Vec<PhoneAddress>,
    /// Its own token, if this answer sets the cookie for the app. The page needs it for other addresses and for apps.
    pub family_token: Option<String>,
}

/// Photos to ask about.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct PhotoIds {
    /// The SHA-256 of each file, hex.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub ids: Vec<FileHash>,
}

/// The answer for each id.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct KnownPhotos {
    /// Whether the household has that photo or has deleted it, so that it need not be sent.
    pub known: Vec<bool>,
}

/// The answer for each id.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SafePhotos {
    /// Whether the household has that photo outside the trash, and it is safe.
    pub safe: Vec<bool>,
    /// The same with the reason why a photo is not safe.
    pub states: Vec<SentStateBody>,
    /// Whether `GET /phone/safety` counts that photo among the uploads of this token.
    pub counted: Vec<bool>,
}

/// What has become of a file that a phone has sent.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum SentStateBody {
    /// The household has its photo in two places.
    Safe,
    /// The household has its photo, which is not safe yet.
    Waiting,
    /// Its photo is in the trash.
    Trashed,
    /// Its photo was deleted for good, so sending it again adds nothing.
    Purged,
    /// The household does not have it, or its photo is hidden.
    Unknown,
}

impl From<SentState> for SentStateBody {
    fn from(state: SentState) -> Self {
        match state {
            SentState::Safe => Self::Safe,
            SentState::Waiting => Self::Waiting,
            SentState::Trashed => Self::Trashed,
            SentState::Purged => Self::Purged,
            SentState::Unknown => Self::Unknown,
        }
    }
}

/// How safe a token's uploads are. Those in the trash are left out.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OwnSafety {
    /// How many are safe.
    pub safe: u64,
    /// How many are not safe yet.
    pub waiting: u64,
    /// The names of up to 50 of those that are not hidden.
    pub waiting_names: Vec<String>,
}

/// A page of a token's uploads.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OwnUploads {
    /// The number of all of them.
    pub total: u64,
    /// By id.
    pub uploads: Vec<OwnUpload>,
}

/// A file that a token has uploaded.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct OwnUpload {
    /// Its SHA-256, hex.
    pub id: String,
    /// Its SHA-1, hex.
    pub sha1: String,
    /// Its name in the library.
    pub name: String,
    /// Its size in bytes.
    pub size: u64,
}
