//! The household's settings.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::str::FromStr;

use kinfolio_library::catalog::SettingsError;
use kinfolio_library::household::{Device, Placement, Settings, SettingsChange, Span};
use kinfolio_library::node::{DeviceId, Role};
use serde::{Deserialize, Serialize};
use url::Url;

use super::SettingConflictBody;
use crate::Problem;
use crate::change::present;

/// Replaces a duration.
const NEVER: &str = "never";

/// The household's settings, the same on all devices.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HouseholdBody {
    /// The household's name.
    pub household: String,
    /// The bucket's address, `file:///…`, `az://…` or `s3://…`; `null` if there is none. A device whose environment
    /// specifies another bucket uses that one.
    pub bucket: Option<String>,
    /// Whether files in the bucket are to be encrypted.
    pub bucket_encrypted: bool,
    /// Whether the bucket has a vote. With it, each of two devices can confirm changes while the other is away.
    pub bucket_voter: bool,
    /// How often each device checks its files for damage, for example `30d`.
    pub scrub_every: String,
    /// How long a device can be offline before it stops counting towards the quorum, for example `30d`, or `never`.
    pub prune_after: String,
    /// Where the family lives, as an IANA time zone such as `Europe/Berlin`; `null` if it is not set. It applies to
    /// dates in UTC if neither the place nor the time zone of the importing device is known.
    #[serde(default)]
    pub time_zone: Option<String>,
    /// Where visitors from outside reach a device, such as `https://photos.example.org`; `null` if they cannot.
    #[serde(default)]
    pub public_address: Option<String>,
    /// Which originals each device keeps.
    pub placements: Vec<PlacementBody>,
    /// Settings and saved searches that two devices changed without knowing of each other's change.
    #[serde(default)]
    pub conflicts: Vec<SettingConflictBody>,
}

/// Which originals a device keeps.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PlacementBody {
    /// The device's id.
    pub device: String,
    /// The device's name.
    pub name: String,
    /// `all`, `recent:DAYS` (favourites, and photos taken or added within that many days) or `on-demand`.
    pub placement: String,
}

/// A change of the household's settings; absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct HouseholdChange {
    /// The bucket's address without secrets, or the absolute path of a folder; `null` removes the bucket.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub bucket: Option<Option<String>>,
    /// Whether files in the bucket are to be encrypted. Without it, a new backup is, and an existing one
    /// stays as it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bucket_encrypted: Option<bool>,
    /// Whether the bucket has a vote. This needs a store with compare-and-swap, such as Azure Blob Storage or S3.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bucket_voter: Option<bool>,
    /// With `true`: starts a new backup on the disk that is now connected at the bucket's folder and has no backup of
    /// this household. It is used in rotation with the other disks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub add_disk: Option<bool>,
    /// As `add_disk`, but the connected disk replaces this one of `bucket.disks`, whose copies no longer count. `old`
    /// means the only other disk. The connected disk may have a backup of this household already.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replace_disk: Option<String>,
    /// With `true`: this device stores the new versions that `bucket.new_versions` counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub back_up_versions: Option<bool>,
    /// For example `30d` or `12h`; at least an hour.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scrub_every: Option<String>,
    /// For example `30d`, at least a day, or `never`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prune_after: Option<String>,
    /// An IANA time zone such as `Europe/Berlin`; `null` removes it.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub time_zone: Option<Option<String>>,
    /// Where visitors from outside reach a device, such as `https://photos.example.org`; `null` removes it.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "present")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>))]
    pub public_address: Option<Option<String>>,
    /// By device id: `all`, `recent`, `recent:DAYS` or `on-demand`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub placements: BTreeMap<String, String>,
}

impl HouseholdBody {
    /// Converts the settings.
    pub fn new(
        household: String,
        settings: &Settings,
        devices: &[Device],
        conflicts: Vec<SettingConflictBody>,
    ) -> Self {
        let placement = |device: &Device| PlacementBody {
            device: device.member.id.to_string(),
            name: device.member.name.clone(),
            placement: device.placement.to_string(),
        };
        let is_bucket = |device: &&Device| device.member.role == Role::Bucket;
        let keepers = devices.iter().filter(|device| !is_bucket(device));
        Self {
            household,
            bucket: settings.backup.clone(),
            bucket_voter: devices.iter().any(|device| is_bucket(&device)),
            bucket_encrypted: settings.backup_encrypted,
            scrub_every: settings.scrub_every.to_string(),
            prune_after: settings
                .prune_after
                .map_or(NEVER.to_owned(), |after| after.to_string()),
            time_zone: settings.time_zone.clone(),
            public_address: settings.public_address.clone(),
            placements: keepers.map(placement).collect(),
            conflicts,
        }
    }
}

impl TryFrom<HouseholdChange> for SettingsChange {
    type Error = Problem;

    fn try_from(body: HouseholdChange) -> Result<Self, Problem> {
        let placements = body.placements.iter();
        let placements = placements
            .map(|(device, placement)| Ok((value::<DeviceId>(device)?, placed(placement)?)));
        Ok(Self {
            backup: body.bucket,
            backup_encrypted: body.bucket_encrypted,
            scrub_every: body.scrub_every.as_deref().map(value).transpose()?,
            prune_after: body.prune_after.as_deref().map(prune_after).transpose()?,
            time_zone: body.time_zone,
            public_address: body
                .public_address
                .map(|given| given.as_deref().map(origin).transpose())
                .transpose()?,
            placements: placements.collect::<Result<_, Problem>>()?,
            ..Self::default()
        })
    }
}

/// Links need TLS, unless they never leave the machine.
fn origin(address: &str) -> Result<String, Problem> {
    let address = address.trim();
    let url = if address.contains("://") {
        Url::parse(address)
    } else {
        Url::parse(&format!("https://{address}"))
    };
    let is_public = |url: &Url| {
        url.scheme() == "https" && url.host_str().is_some_and(|host| host.contains(['.', ':']))
    };
    let is_local = |url: &Url| {
        url.scheme() == "http" && matches!(url.host_str(), Some("localhost" | "127.0.0.1"))
    };
    let url = url
        .ok()
        .filter(|url| url.path() == "/" && (is_public(url) || is_local(url)));
    url.map(|url| url.origin().ascii_serialization())
        .ok_or_else(|| {
            Problem::bad_request("bad_public_address", SettingsError::Address.to_string())
        })
}

fn prune_after(text: &str) -> Result<Option<Span>, Problem> {
    match text {
        NEVER => Ok(None),
        text => value(text).map(Some),
    }
}

/// Parses which originals to keep.
pub fn placed(text: &str) -> Result<Placement, Problem> {
    value(text)
}

fn value<T: FromStr<Err: Display>>(text: &str) -> Result<T, Problem> {
    text.parse()
        .map_err(|error: T::Err| Problem::bad_request("bad_setting", error.to_string()))
}
