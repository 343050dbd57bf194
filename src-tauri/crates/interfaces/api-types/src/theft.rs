//! Removed and stolen devices.

use kinfolio_library::household::removal::Revoked;
use kinfolio_library::household::theft::{Steps, Unfinished};
use serde::{Deserialize, Serialize};

use super::State;

/// Result of removing a device.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DeviceRemoved {
    /// Whether it is in the chain.
    pub state: State,
    /// What has ended with it.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(required))]
    pub revoked: RevokedBody,
}

/// What was made on a removed device, and has ended with it.
#[derive(Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RevokedBody {
    /// The names of tokens and phones.
    pub tokens: Vec<String>,
    /// The albums of links. Only if it was stolen.
    pub links: Vec<String>,
    /// The names of webhooks. Only if it was stolen.
    pub webhooks: Vec<String>,
}

impl From<Revoked> for RevokedBody {
    fn from(revoked: Revoked) -> Self {
        Self {
            tokens: Vec::from_iter(revoked.tokens),
            links: Vec::from_iter(revoked.links),
            webhooks: Vec::from_iter(revoked.webhooks),
        }
    }
}

/// What is left to do after a device was stolen.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct TheftSteps {
    /// The stolen device's name. Null if there was no theft, or the list was closed.
    pub device: Option<String>,
    /// Its id, hex.
    pub id: Option<String>,
    /// Whether its removal is not finished. All other steps wait for that.
    pub removing: bool,
    /// What has ended with it.
    pub revoked: RevokedBody,
    /// Whether the recovery key has to be replaced.
    pub needs_key: bool,
    /// Always empty, because no step waits for an update.
    pub outdated: Vec<String>,
    /// Whether the password is still the one that the device knows.
    pub needs_password: bool,
    /// The webhooks whose receivers need the new secret.
    pub webhooks: Vec<RenewedWebhook>,
    /// The devices that were removed, but not as stolen. They can still be reported.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(required))]
    pub former: Vec<FormerDevice>,
}

/// What a stolen device can still use.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct UnfinishedTheft {
    /// The stolen device's name, while its removal waits. Null afterwards.
    pub removing: Option<String>,
    /// Whether the recovery key has to be replaced.
    pub needs_key: bool,
    /// Whether the password has to be replaced.
    pub needs_password: bool,
}

impl From<Unfinished> for UnfinishedTheft {
    fn from(theft: Unfinished) -> Self {
        Self {
            removing: theft.removing,
            needs_key: theft.needs_key,
            needs_password: theft.needs_password,
        }
    }
}

/// A device that was removed.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FormerDevice {
    /// Its id, hex.
    pub id: String,
    /// Its name.
    pub name: String,
}

/// A webhook that has a new secret.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RenewedWebhook {
    /// Its name.
    pub name: String,
    /// The key of its signatures. Only in the app's window and on `api.sock`.
    pub secret: Option<String>,
}

impl TheftSteps {
    /// Converts the steps.
    pub fn new(steps: Steps, with_secrets: bool) -> Self {
        let webhook = |(name, secret)| RenewedWebhook {
            name,
            secret: with_secrets.then_some(secret),
        };
        let former = steps.former.into_iter().map(|(id, name)| FormerDevice {
            id: id.to_string(),
            name,
        });
        Self {
            former: former.collect(),
            device: steps.device,
            id: steps.id,
            removing: steps.is_removing,
            revoked: steps.revoked.into(),
            needs_key: steps.needs_key,
            outdated: Vec::new(),
            needs_password: steps.needs_password,
            webhooks: steps.webhooks.into_iter().map(webhook).collect(),
        }
    }
}

/// The next recovery key, after a person has saved it.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct SavedKey {
    /// As `GET /api/v1/household/recovery-key/next` returned it.
    pub recovery_key: String,
}
