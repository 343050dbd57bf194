//! The library's own messages, and the list of all crates' messages with their ids.

pub use kinfolio_ingest::messages as of_imports;
pub use kinfolio_messages::{Message, MessageText, Trouble, united};

kinfolio_messages::messages! {
    SMART_ALBUM_ABOUT_HOME = "library.smart_album_about_home", "a smart album cannot ask for trips or home, because Kinfolio learns from your photos where you live, and that can change: name a place or a time instead";
    REMARKS_ON_HIDDEN = "import.remarks_on_hidden", "some warnings are about hidden photos, so they are not listed here: these photos are on the page Hidden";
    BAD_PHONE_ADDRESS = "phone.bad_address", "{variable} is not valid: write it like {example}";
    CANNOT_LISTEN = "phone.cannot_listen", "cannot listen on {address} ({error}): close the program that uses it, or set {variable}";
}

/// The messages of all crates.
pub fn of_all_crates() -> impl Iterator<Item = MessageText> {
    let below = [
        kinfolio_search::messages::ALL,
        kinfolio_ingest_pipeline::messages::ALL,
        kinfolio_formats::messages::ALL,
        kinfolio_core::messages::ALL,
        kinfolio_ingest::messages::ALL,
        kinfolio_backup::messages::ALL,
        kinfolio_backup::messages::of_branches::ALL,
        kinfolio_export::messages::ALL,
        kinfolio_node::messages::ALL,
        ALL,
    ];
    below.into_iter().flatten().copied()
}

/// The id of a message. It is looked up, because a message from a ledger or a file has only its sentence.
///
/// `None` if this version does not know the sentence, as when a newer device has imported the photo.
pub fn id_of(message: &Message) -> Option<&'static str> {
    let text = of_all_crates().find(|text| message.is(*text))?;
    Some(text.id)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn no_id_and_no_sentence_is_listed_twice() {
        let mut seen = BTreeSet::new();
        for text in of_all_crates() {
            assert!(seen.insert(text.id), "{text:?}");
            assert!(seen.insert(text.sentence), "{text:?}");
        }
    }

    #[test]
    fn a_stored_message_gets_its_id_unless_it_is_unknown() {
        let stored = |sentence: &str| Message::quoted(sentence.to_owned(), []);
        assert_eq!(id_of(&stored("it is empty (0 bytes)")), Some("file.empty"));
        assert_eq!(id_of(&stored("a sentence of a later version")), None);
    }
}
