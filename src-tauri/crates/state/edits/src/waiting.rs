//! Edits of another branch that wait, because they would show a hidden photo. `core/outsiders.rs` decides which.
//!
//! Up to format 5, edits also waited if a link would show more. A migration applies those.

use bytes::Bytes;
use kinfolio_chain::DeviceId;
use kinfolio_common::hex_id;

hex_id!(
    /// The random id of a held change.
    WaitingId, 8, "the id of a held change"
);

/// An edit that is recorded, and not applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingChange {
    /// Its id.
    pub id: WaitingId,
    /// The device that has held it. Only that one applies it in the migration, or each PC would.
    pub holder: DeviceId,
    /// The albums whose links would have shown more, up to format 5.
    pub albums: Vec<String>,
    /// Whether it would show a hidden photo. Only a person applies it then.
    pub unhides: bool,
    /// Whether it is from another branch of the ledger.
    pub is_adopted: bool,
    /// The payload that waits.
    pub edit: Bytes,
}
