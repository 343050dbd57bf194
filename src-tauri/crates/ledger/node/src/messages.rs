//! Why two devices cannot sync, in words for the status. "It" is always the other device.

use kinfolio_messages::{Message, Trouble};
use kinfolio_transport::{Mismatch, Protocol};

kinfolio_messages::messages! {
    REFUSES = "device.refuses", "it refuses this device: {why}";
    OLDER = "device.older_version", "the other device runs an older version of Kinfolio: update Kinfolio there";
    NEWER = "device.newer_version", "the other device runs a newer version of Kinfolio: update Kinfolio on this device";
    OTHER_HOUSEHOLD = "device.other_household", "it belongs to household {id}";
    IS_COPY = "device.is_copy", "its library is a copy of this one. Stop one of the two, and invite that PC as a new device";
    HAS_COPY = "device.has_copy", "a copy of its library runs elsewhere. Stop one of the two, and invite that PC as a new device";
    WENT_BACK = "device.went_back", "its library is older than before: it was restored from a backup, or is a copy. It catches up before it votes again. If the original library is still in use, stop one of the two";
    OTHER_BLOCK = "device.other_block", "its block {height} is {hash}, which differs from the block of this device";
    NOT_RECOVERED = "device.not_recovered", "it did not join the recovery after block {fork}, and continues with the devices that were considered lost. To make it join, run this command on it: kinfolio devices follow {device}";
    RECOVERED = "device.recovered", "it was recovered after block {fork} and continues without the devices that still use the earlier ledger. To join it, run: kinfolio devices follow {device}";
    BOTH_RECOVERED = "device.both_recovered", "it was recovered after block {fork}, and so was this device, so there are two ledgers. Choose one, and run this command on the other device: kinfolio devices follow {device}";
}

/// Says what is wrong with a device that is refused.
pub(crate) fn about(mismatch: Mismatch) -> Message {
    match mismatch {
        Mismatch::OtherHousehold(id) => OTHER_HOUSEHOLD.with("id", id),
        Mismatch::IsCopy => IS_COPY.into(),
        Mismatch::HasCopy => HAS_COPY.into(),
        Mismatch::WentBack => WENT_BACK.into(),
        Mismatch::OtherBlock { height, hash } => {
            OTHER_BLOCK.with("height", height).with("hash", hash)
        }
    }
}

/// Says which of two devices with different protocols to update, for the one that has the protocol `here`.
pub(crate) fn about_versions(here: Protocol, there: Protocol) -> Message {
    Message::from(if there < here { OLDER } else { NEWER })
}

/// A problem that has only an English text, such as the error of a cloud.
pub(crate) fn untranslated(text: String) -> Trouble {
    Trouble {
        text,
        code: None,
        message: None,
    }
}
