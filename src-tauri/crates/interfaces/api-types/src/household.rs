//! The household's devices and invitations.

use jiff::Timestamp;
use kinfolio_library::node::{
    Admission, Invitation, InvitationState as Stands, InvitationStatus, Joined, Progress, Role,
};
use serde::{Deserialize, Serialize};

use super::State;
use super::ledger::role;

mod conflicts;
mod settings;

pub use conflicts::{SettingChoice, SettingConflictBody, SettingValue};
pub use settings::placed;
pub use settings::{HouseholdBody, HouseholdChange, PlacementBody};

/// Options of an invitation.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct InvitationBody {
    /// Validity in minutes, 1 to 10,080; 10 by default.
    #[cfg_attr(feature = "openapi", schema(minimum = 1, maximum = 10080))]
    pub for_minutes: Option<u32>,
    /// Whether the new device joins without a vote.
    pub observer: bool,
    /// Whether the new device must wait until a user here has compared the check words.
    pub confirm: bool,
    /// Whether devices in this network can find this one and ask to join without the text of the invitation, three
    /// times at most. Such a device always waits until a user here has compared the check words.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub nearby: bool,
}

/// The device to admit.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct LetIn {
    /// The check words that the user compared.
    pub check_words: String,
}

/// An invitation for one device.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct InvitationMade {
    /// The invitation's id, which is not secret.
    pub id: String,
    /// The invitation itself, `kinfolio1…`: anyone who has it can join, once.
    pub invitation: String,
    /// The invitation as a QR code in an SVG image.
    pub qr: String,
    /// The role of the new device: `voter` or `observer`.
    pub role: String,
    /// When it expires.
    pub expires_at: String,
    /// Whether this device had no network, so that the invitation works only on this machine.
    #[serde(default)]
    pub no_network: bool,
}

/// An invitation that this device created, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct InvitationListed {
    /// The invitation's id.
    pub id: String,
    /// The role of the new device.
    pub role: String,
    /// Whether the new device must wait until a user here has compared the check words.
    pub confirm: bool,
    /// Whether devices in this network can still ask for it.
    #[serde(default)]
    pub nearby: bool,
    /// When it expires.
    pub expires_at: String,
    /// Its state.
    pub state: InvitationState,
    /// The id of the device that used it.
    pub device: Option<String>,
    /// The name of that device.
    pub name: Option<String>,
    /// Words that the new device shows too. If they match, nobody has intercepted the connection.
    pub check_words: Option<String>,
}

/// The state of an invitation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum InvitationState {
    /// It can be used.
    Open,
    /// It has expired.
    Expired,
    /// A device has used it and waits until a user here has compared the check words.
    Asking,
    /// A device has used it and is joining.
    Joining,
    /// A device has joined with it.
    Joined,
}

/// A change of a device; absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields, default)]
pub struct DeviceChange {
    /// The new name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The new role.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<RoleBody>,
    /// Which originals it keeps: `all`, `recent` or `recent:DAYS` (favourites, and photos taken or added within that
    /// many days, 90 by default) or `on-demand`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub placement: Option<String>,
    /// Where the responding device looks for it first: an IP address or a DNS name, with a port unless that is 8788.
    /// An empty text removes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
}

/// A device's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum RoleBody {
    /// It accepts blocks and counts towards the quorum.
    Voter,
    /// It reads and writes without a vote.
    Observer,
}

/// Result of a change of the household.
#[derive(Clone, Debug, Serialize, Deserialize, derive_more::From)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[from(kinfolio_library::edit::CommitState)]
pub struct HouseholdChanged {
    /// Whether it is in the chain.
    pub state: State,
}

/// Continues without the devices that are permanently lost.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct RecoverBody {
    /// The household's name, if the user typed it as confirmation.
    pub household: Option<String>,
}

/// The new epoch.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RecoveredBody {
    /// Its id, hex.
    pub epoch: String,
    /// The height of its first block.
    pub height: u64,
}

/// The household's recovery key: anyone who has it and the bucket can read everything.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RecoveryKeyBody {
    /// The key itself, `kinfolio-key1…`.
    pub recovery_key: String,
    /// The key as a QR code in an SVG image.
    pub qr: String,
}

/// Where to write the recovery key.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct RecoveryKeyFile {
    /// The file's path on this machine; an existing file is replaced.
    pub path: String,
    /// Writes the next key instead of the current one.
    pub next: Option<bool>,
}

/// The household that a device joined.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct JoinedBody {
    /// The household's name.
    pub household: String,
    /// The name of this device.
    pub device: String,
    /// The name of the device that sent the invitation.
    pub inviter: String,
    /// Words that the inviting device shows too.
    pub check_words: String,
    /// Whether a user compared them before this device was admitted.
    pub compared: bool,
    /// The role of this device once it has caught up.
    pub role: String,
}

impl From<RoleBody> for Role {
    fn from(body: RoleBody) -> Self {
        match body {
            RoleBody::Voter => Self::Voter,
            RoleBody::Observer => Self::Observer,
        }
    }
}

impl InvitationMade {
    /// Converts a new invitation and its QR code.
    pub fn new(invitation: &Invitation, qr: String, no_network: bool) -> Self {
        Self {
            no_network,
            id: invitation.id().to_string(),
            invitation: invitation.to_string(),
            qr,
            role: role(invitation.role).to_owned(),
            expires_at: seconds(invitation.expires_s),
        }
    }
}

impl InvitationListed {
    /// Converts an invitation's status.
    pub fn new(status: InvitationStatus) -> Self {
        let mut listed = Self {
            id: status.id.to_string(),
            role: role(status.role).to_owned(),
            confirm: status.admission == Admission::Confirmed,
            nearby: status.is_open_nearby,
            expires_at: seconds(status.expires_s),
            state: InvitationState::Open,
            device: None,
            name: None,
            check_words: None,
        };
        match status.state {
            Stands::Open => {}
            Stands::Expired => listed.state = InvitationState::Expired,
            Stands::Used {
                device,
                name,
                check_words,
                progress,
            } => {
                listed.state = match progress {
                    Progress::Asking => InvitationState::Asking,
                    Progress::Joining => InvitationState::Joining,
                    Progress::Joined => InvitationState::Joined,
                };
                listed.device = Some(device.to_string());
                listed.name = Some(name);
                listed.check_words = Some(check_words);
            }
        }
        listed
    }
}

impl JoinedBody {
    /// The result of joining as `device`.
    #[must_use]
    pub fn new(joined: Joined, device: &str) -> Self {
        let becomes = if joined.votes {
            Role::Voter
        } else {
            Role::Observer
        };
        Self {
            household: joined.household,
            device: device.to_owned(),
            inviter: joined.inviter,
            check_words: joined.check_words,
            compared: joined.compared,
            role: role(becomes).to_owned(),
        }
    }
}

/// A time in whole seconds as RFC 3339 in UTC.
fn seconds(seconds: u32) -> String {
    Timestamp::from_second(seconds.into())
        .unwrap_or(Timestamp::UNIX_EPOCH)
        .to_string()
}
