//! The JSON types of the API, with its errors and events. The server, the command line and the window share them.
//! Domain types are converted only here.

/// Defines the body of a request that selects photos. `serde(flatten)` cannot be used with `deny_unknown_fields`.
macro_rules! selection_body {
    ($(#[$doc:meta])* pub struct $name:ident { $($fields:tt)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, Serialize, Deserialize)]
        #[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
        #[serde(deny_unknown_fields)]
        pub struct $name {
            /// Photo ids; either these or `query`.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            #[cfg_attr(feature = "openapi", schema(value_type = Option<Vec<String>>))]
            pub ids: Option<Vec<FileHash>>,
            /// A search; either this or `ids`. An empty one finds every photo that is not in the trash.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub query: Option<String>,
            /// Photos to leave out even if `query` finds them; cannot be combined with `ids`.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            #[cfg_attr(feature = "openapi", schema(value_type = Option<Vec<String>>))]
            pub except: Option<Vec<FileHash>>,
            $($fields)*
        }
    };
}

pub mod access;
pub mod adjustments;
pub mod albums;
pub mod alike;
pub mod arrivals;
pub mod backup;
pub mod blocks;
pub mod change;
pub mod check;
pub mod cloud_links;
pub mod damage;
pub mod event;
pub mod export;
pub mod faces;
pub mod foreseen;
pub mod held;
pub mod history;
pub mod household;
pub mod import;
pub mod in_place;
pub mod labels;
pub mod ledger;
pub mod links;
pub mod map;
pub mod names;
pub mod offline;
pub mod paused_access;
pub mod phones;
pub mod photo;
pub mod places;
pub mod power;
mod problem;
pub mod recognition;
pub mod record;
pub mod rehearsal;
pub mod remark;
pub mod safety;
pub mod said;
pub mod search;
pub mod tasks;
pub mod theft;
pub mod tidy;
pub mod timeline;
pub mod transfers;
pub mod tv;
pub mod updated;
pub mod versions;
pub mod watched;
pub mod whole_photos;
pub mod words;

use jiff::Timestamp;
use kinfolio_library::edit::CommitState;
use serde::{Deserialize, Serialize};

pub use problem::Problem;

/// Whether the data is already in the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// In a block.
    Committed,
    /// Durable on this device; it enters the chain once a quorum can be reached.
    Pending,
}

impl State {
    /// `Pending` if pending edits affect the data.
    pub fn of(pending: bool) -> Self {
        if pending {
            Self::Pending
        } else {
            Self::Committed
        }
    }
}

impl From<CommitState> for State {
    fn from(settled: CommitState) -> Self {
        match settled {
            CommitState::Committed => Self::Committed,
            CommitState::Pending => Self::Pending,
        }
    }
}

/// A time as RFC 3339 in UTC.
pub fn moment(ms: i64) -> String {
    Timestamp::from_millisecond(ms)
        .unwrap_or(Timestamp::UNIX_EPOCH)
        .to_string()
}

/// Converts each item of a list.
pub fn bodies<T, B: From<T>>(items: impl IntoIterator<Item = T>) -> Vec<B> {
    items.into_iter().map(B::from).collect()
}
