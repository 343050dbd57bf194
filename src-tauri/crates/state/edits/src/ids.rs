//! Ids: files are identified by their content, imports and actions by random numbers.
//!
//! An id is the same on every device, because the file is. This module does not access files.

use kinfolio_chain::DeviceId;
use kinfolio_common::hex_id;
pub use kinfolio_metadata::FileHash;

hex_id!(
    /// The id of an import, shared by all photos that it added.
    #[derive(Default)]
    ImportId, 8, "an import id"
);
hex_id!(
    /// The random id of an action, shared by all edits of one user action.
    ActionId, 8, "an action id"
);

/// An action's id, with its device.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ActionName {
    /// The device that performed the action.
    pub device: DeviceId,
    /// The id among that device's actions.
    pub action: ActionId,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn serde_is_compact_in_binary_formats() {
        let bytes = postcard::to_stdvec(&FileHash([7; 32])).unwrap();
        assert_eq!(bytes, [7; 32]);
        assert_eq!(
            postcard::from_bytes::<FileHash>(&bytes).unwrap(),
            FileHash([7; 32])
        );
    }
}
