//! Why two devices cannot sync. The ledger has these sentences as plain text, and devices of every version send them
//! to each other that way. So they become messages only here.

use kinfolio_messages::{Message, plain_english};

kinfolio_messages::messages! {
    REFUSES = "device.refuses", "it refuses this device: {why}";
    OLDER = "device.older_version", "the other device runs an older version of Kinfolio (protocol {there} there, {here} here): update Kinfolio there";
    NEWER = "device.newer_version", "the other device runs a newer version of Kinfolio (protocol {there} there, {here} here): update Kinfolio on this device";
    OTHER_HOUSEHOLD = "device.other_household", "it belongs to household {id}";
    IS_COPY = "device.is_copy", "its library is a copy of this one. Stop one of the two, and invite that PC as a new device";
    HAS_COPY = "device.has_copy", "a copy of its library runs elsewhere. Stop one of the two, and invite that PC as a new device";
    WENT_BACK = "device.went_back", "its library is older than before: it was restored from a backup, or is a copy. It catches up before it votes again. If the original library is still in use, stop one of the two";
    OTHER_BLOCK = "device.other_block", "its block {height} is {hash}, which differs from the block of this device";
    NOT_RECOVERED = "device.not_recovered", "it did not join the recovery after block {fork}, and continues with the devices that were considered lost. To make it join, run this command on it: kinfolio devices follow {device}";
    RECOVERED = "device.recovered", "it was recovered after block {fork} and continues without the devices that still use the earlier ledger. To join it, run: kinfolio devices follow {device}";
    BOTH_RECOVERED = "device.both_recovered", "it was recovered after block {fork}, and so was this device, so there are two ledgers. Choose one, and run this command on the other device: kinfolio devices follow {device}";
}

/// The message for a member's `trouble`. `None` if this version does not know the sentence.
pub fn parse(trouble: &str) -> Option<Message> {
    plain_english::parse(trouble, ALL, ALL)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_of_a_refusal_is_a_message_if_it_is_known() {
        assert_eq!(
            parse("it refuses this device: it belongs to household ab12"),
            Some(REFUSES.with_part("why", OTHER_HOUSEHOLD.with("id", "ab12")))
        );
        assert_eq!(
            parse("it refuses this device: a new reason"),
            Some(REFUSES.with("why", "a new reason"))
        );
        assert_eq!(parse("a new reason"), None);
    }

    #[test]
    fn the_node_still_uses_these_words() {
        let source = concat!(
            include_str!("../../../ledger/node/src/engine/epoch.rs"),
            include_str!("../../../ledger/node/src/engine/receive.rs"),
        );
        let source: String = source
            .lines()
            .map(|line| line.trim().trim_end_matches('\\'))
            .collect();
        // Those about versions are put together from pieces. `tests/it/trouble.rs` provokes one.
        for text in ALL.iter().filter(|text| ![OLDER, NEWER].contains(text)) {
            for words in text.sentence.split(['{', '}']).step_by(2) {
                assert!(source.contains(words), "{words}");
            }
        }
    }
}
