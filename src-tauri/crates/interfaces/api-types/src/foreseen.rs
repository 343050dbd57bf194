//! Previews of actions that cannot be undone, or not completely.

use kinfolio_library::catalog::{ActionId, ActionKind};
use kinfolio_library::node::MemberStatus;
use kinfolio_library::{purge, undo};
use serde::{Deserialize, Serialize};

use super::change::{ChangeBody, MovedBody, UndoneWhat, action_kind};
use super::moment;

/// The effect of a purge.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PurgeForeseen {
    /// How many photos would be purged.
    pub photos: u64,
    /// The ids of their files. A purge of these ids spares the photos that somebody trashes after this preview.
    pub ids: Vec<String>,
    /// Photos whose last copy is the only one known to be good. A purge must list them in `last_copies`.
    pub last_copies: Vec<String>,
    /// Unreachable devices. Photos that were restored from the trash there in the meantime come back from that
    /// device's copy.
    pub away: Vec<AwayDevice>,
}

/// An unreachable device.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AwayDevice {
    /// Its id.
    pub id: String,
    /// Its name.
    pub name: String,
    /// When this device last had contact with it.
    pub last_seen: Option<String>,
}

/// The effect of an undo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct UndoForeseen {
    /// Pass it to `POST /undo` to undo exactly what this preview describes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, nullable = false))]
    pub action: Option<ActionId>,
    /// The kind of action that would be undone.
    pub what: UndoneWhat,
    /// With `changed`: the change that would be undone.
    pub change: Option<ChangeBody>,
    /// With `label`: the label that was created, renamed or removed, and its kind.
    pub label: Option<MovedBody>,
    /// With `changed`: whether a newer version had read the files again, and found better dates or places.
    #[serde(default)]
    pub reread: bool,
    /// When the action took place, by that device's clock.
    pub at: Option<String>,
    /// Number of photos that the action changed.
    pub photos: u64,
    /// Photos that would be restored from the trash but cannot be opened, because their originals were purged or are
    /// known to be missing everywhere.
    pub gone: u64,
    /// The names of some of them.
    pub gone_names: Vec<String>,
}

impl From<purge::Consequences> for PurgeForeseen {
    fn from(foreseen: purge::Consequences) -> Self {
        let last_copies = foreseen.last_copies.iter();
        Self {
            photos: foreseen.photos,
            ids: foreseen.files.iter().map(ToString::to_string).collect(),
            last_copies: last_copies.map(ToString::to_string).collect(),
            away: foreseen.away.into_iter().map(Into::into).collect(),
        }
    }
}

impl From<MemberStatus> for AwayDevice {
    fn from(member: MemberStatus) -> Self {
        Self {
            id: member.id.to_string(),
            name: member.name,
            last_seen: member.last_seen_ms.map(moment),
        }
    }
}

impl From<undo::Consequences> for UndoForeseen {
    fn from(foreseen: undo::Consequences) -> Self {
        let (what, change, label) = action_kind(&foreseen.action.kind);
        Self {
            action: Some(foreseen.action.name.action),
            what,
            change,
            label,
            reread: foreseen.action.kind == ActionKind::Reread,
            at: foreseen.action.written_ms.map(moment),
            photos: foreseen.action.photos,
            gone: foreseen.gone,
            gone_names: foreseen.gone_names,
        }
    }
}
