//! The blocks of the chain, proofs about them, and the entries that programs add.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kinfolio_library::node::{Block, Edit, EditState, Payload, Receipt};
use serde::{Deserialize, Serialize};

use super::{State, moment};

/// What to prove.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct ProofParams {
    /// An edit id, as in its receipt.
    pub edit: Option<String>,
    /// The height of the edit's block; avoids a search for it.
    pub height: Option<u64>,
    /// The height of an older tip.
    pub from: Option<u64>,
    /// The height of the newer tip; the current tip by default.
    pub to: Option<u64>,
}

/// Which blocks to list.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct BlocksParams {
    /// The first height; 0 by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<u64>,
    /// Maximum number of blocks, 1 to 100,000; 100 by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", param(minimum = 1, maximum = 100000))]
    pub limit: Option<u32>,
}

/// The state of an entry.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct EntryBody {
    /// Whether it is in a block.
    pub state: State,
    /// The height of its block, once it is in one.
    pub height: Option<u64>,
    /// The hash of that block.
    pub hash: Option<String>,
    /// The edit's id: device, incarnation and number.
    pub edit: String,
}

impl EntryBody {
    /// The state of an acknowledged entry.
    #[must_use]
    pub fn new(receipt: &Receipt) -> Self {
        Self {
            state: match receipt.state {
                EditState::Committed => State::Committed,
                EditState::Pending => State::Pending,
            },
            height: receipt.height,
            hash: receipt.hash.map(|hash| hash.to_string()),
            edit: receipt.first.to_string(),
        }
    }
}

/// What the writer of an entry waits for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum EntryWait {
    /// Until it is in a block.
    #[default]
    Committed,
    /// Until it is durable at least on this device.
    Pending,
}

/// Options for writing an entry.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct EntryParams {
    /// `pending`: respond as soon as the entry is durable at least on this device.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", param(inline))]
    pub wait: EntryWait,
}

/// A block without its edits.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BlockBody {
    /// Its height.
    pub height: u64,
    /// SHA-256 of its header.
    pub hash: String,
    /// The hash of the previous block; zeros at height 0.
    pub prev: String,
    /// The device that proposed it.
    pub proposer: String,
    /// When it was proposed, by the proposer's clock.
    pub timestamp: String,
    /// Number of its edits.
    pub edits: u64,
}

/// A block with its edits.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct BlockDetail {
    /// Its height.
    pub height: u64,
    /// SHA-256 of its header.
    pub hash: String,
    /// The hash of the previous block; zeros at height 0.
    pub prev: String,
    /// The device that proposed it.
    pub proposer: String,
    /// When it was proposed, by the proposer's clock.
    pub timestamp: String,
    /// Its edits, in order.
    pub edits: Vec<EditBody>,
}

/// An edit in the chain.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct EditBody {
    /// The device that made it.
    pub device: String,
    /// The incarnation of the device's process.
    pub incarnation: String,
    /// Its number within that incarnation.
    pub seq: u64,
    /// `founding`, `opaque`, `membership` or `task`.
    pub kind: String,
    /// The payload: opaque payloads in base64, others as text. `null` if it is about a hidden photo, and, without the
    /// scope `admin`, if it is about tokens or links.
    pub payload: Option<String>,
}

impl BlockBody {
    /// A summary of `block`.
    pub fn new(block: &Block) -> Self {
        let header = block.header();
        Self {
            height: header.height,
            hash: block.hash().to_string(),
            prev: header.prev.to_string(),
            proposer: header.proposer.device.to_string(),
            timestamp: moment(header.timestamp_ms),
            edits: block.edit_count(),
        }
    }
}

impl BlockDetail {
    /// `block` with its edits.
    pub fn new(block: &Block) -> Self {
        let short = BlockBody::new(block);
        Self {
            height: short.height,
            hash: short.hash,
            prev: short.prev,
            proposer: short.proposer,
            timestamp: short.timestamp,
            edits: block.edits().map(|edit| EditBody::new(&edit)).collect(),
        }
    }
}

impl EditBody {
    fn new(edit: &Edit) -> Self {
        let (kind, payload) = match &edit.payload {
            Payload::Founding(founding) => ("founding", Some(founding.household.clone())),
            Payload::Opaque(bytes) => ("opaque", Some(STANDARD.encode(bytes))),
            Payload::Membership(edit) => ("membership", Some(edit.change.to_string())),
            Payload::Task(task) => ("task", Some(task.to_string())),
            Payload::Epoch(epoch) => ("epoch", Some(epoch.to_string())),
            Payload::Newer { .. } => ("newer", None),
        };
        let incarnation = edit.id.incarnation;
        Self {
            device: edit.id.device.to_string(),
            incarnation: format!("{}.{:016x}", incarnation.counter, incarnation.nonce),
            seq: edit.id.seq,
            kind: kind.to_owned(),
            payload,
        }
    }
}
