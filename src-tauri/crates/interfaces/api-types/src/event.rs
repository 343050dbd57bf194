//! Events as JSON, in the same form for SSE and the desktop window.

use kinfolio_library::change_feed::Changes;
use kinfolio_library::{CoreEvent, Event, Library, withheld};
use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};

use crate::export::ExportJob;
use crate::import::ImportJob;

/// `block`: the catalogue has reached a block.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BlockEvent {
    /// Its height.
    pub height: u64,
    /// The chain's tip.
    pub tip: String,
}

/// `photos`: photos were added or changed.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct PhotosEvent {
    /// The chain height that includes the change.
    pub height: u64,
    /// Ids of these photos; `null` if there are too many to list, or if one is hidden.
    pub ids: Option<Vec<String>>,
}

/// The photos that have changed after a height.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ChangesBody {
    /// Their ids, each once, in the order of their last change.
    pub ids: Vec<String>,
    /// The height up to which the list is complete. Continue with it as `since`.
    pub height: u64,
    /// Whether there are blocks after that height.
    pub more: bool,
    /// Whether the list begins at the start, because this device's ledger is shorter than `since`.
    pub restarted: bool,
}

impl From<&Changes> for ChangesBody {
    fn from(changes: &Changes) -> Self {
        Self {
            ids: changes.ids.iter().map(ToString::to_string).collect(),
            height: changes.height,
            more: changes.more,
            restarted: changes.restarted,
        }
    }
}

/// `devices`: a device connected or disconnected, or the household's members changed.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DevicesEvent {
    /// Number of members.
    pub members: usize,
    /// Number of reachable members, including this device.
    pub reachable: usize,
    /// Whether these are enough to agree on a block.
    pub quorum: bool,
}

/// `stale`: a status that the caller has read is out of date.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct StaleEvent {
    /// The route to read again. Absent if the client has to read all of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub route: Option<StatusRoute>,
}

/// A route whose changes `stale` events report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum StatusRoute {
    /// The status of this device.
    #[serde(rename = "/api/v1/ledger")]
    Ledger,
    /// The household's settings.
    #[serde(rename = "/api/v1/household")]
    Household,
    /// The invitations of this device.
    #[serde(rename = "/api/v1/invitations")]
    Invitations,
    /// The watched folders.
    #[serde(rename = "/api/v1/watched")]
    Watched,
    /// The folders in place.
    #[serde(rename = "/api/v1/in-place")]
    InPlace,
    /// The folders that are kept up to date.
    #[serde(rename = "/api/v1/exports/folders")]
    Updated,
    /// The links, and their uploads to a cloud.
    #[serde(rename = "/api/v1/links")]
    Links,
    /// What plays on TVs.
    #[serde(rename = "/api/v1/tv-shows")]
    TvShows,
    /// The calling phone, and the addresses for it.
    #[serde(rename = "/api/v1/phone")]
    Phone,
}

impl StaleEvent {
    /// Its name and its JSON.
    pub fn named(&self) -> (&'static str, serde_json::Value) {
        ("stale", serde_json::to_value(self).unwrap_or_default())
    }
}

impl StatusRoute {
    /// The route with this path, if it is one of them.
    pub fn of_path(path: &str) -> Option<Self> {
        Self::deserialize(StrDeserializer::<Error>::new(path)).ok()
    }
}

/// An event's name and its JSON, for an admin or for somebody else.
pub fn named(
    event: &Event,
    library: &Library,
    is_admin: bool,
) -> (&'static str, serde_json::Value) {
    let view = library.core().view();
    let (name, value) = match event {
        Event::Core(CoreEvent::Block { height, tip }) => {
            let body = BlockEvent {
                height: *height,
                tip: tip.to_string(),
            };
            ("block", serde_json::to_value(body))
        }
        Event::Core(CoreEvent::Photos { height, ids }) => {
            let ids = ids
                .as_ref()
                .filter(|ids| matches!(withheld::is_among(&view, ids.iter().copied()), Ok(false)))
                .map(|ids| ids.iter().map(ToString::to_string).collect());
            (
                "photos",
                serde_json::to_value(PhotosEvent {
                    height: *height,
                    ids,
                }),
            )
        }
        Event::Core(CoreEvent::Devices {
            members,
            reachable,
            quorum,
        }) => {
            let body = DevicesEvent {
                members: *members,
                reachable: *reachable,
                quorum: *quorum,
            };
            ("devices", serde_json::to_value(body))
        }
        Event::Import(job) => (
            "import",
            serde_json::to_value(ImportJob::shown_to(job, &view, is_admin)),
        ),
        Event::Core(CoreEvent::Changing) => ("changing", Ok(serde_json::json!({}))),
        Event::Recognition => ("recognition", Ok(serde_json::json!({}))),
        Event::Export(job) => ("export", serde_json::to_value(ExportJob::from(&**job))),
    };
    (name, value.unwrap_or_default())
}
