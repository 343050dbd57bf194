//! Changes that wait, because a link would show more or a hidden photo would be shown. `core/gate.rs` decides which.

use bytes::Bytes;
use kinfolio_chain::DeviceId;
use kinfolio_common::hex_id;

hex_id!(
    /// The random id of a held change.
    HeldId, 8, "the id of a held change"
);

/// An edit that is recorded, and not applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldChange {
    /// Its id.
    pub id: HeldId,
    /// The device that applies it once no link is in the way. Otherwise each PC would apply it.
    pub holder: DeviceId,
    /// The albums whose links would show more.
    pub albums: Vec<String>,
    /// Whether it would show a hidden photo. Only a person applies it then.
    pub unhides: bool,
    /// Whether it is from another branch of the ledger.
    pub is_adopted: bool,
    /// The payload that waits.
    pub edit: Bytes,
}
