//! Texts for people, which the UI translates.

pub mod of_devices;

pub use kinfolio_ingest::messages as of_imports;
pub use kinfolio_messages::{Message, MessageText, Trouble, united};

kinfolio_messages::messages! {
    SMART_ALBUM_ABOUT_HOME = "a smart album cannot ask for trips or home, because Kinfolio learns from your photos where you live, and that can change: name a place or a time instead";
    BAD_PHONE_ADDRESS = "{variable} is not valid: write it like {example}";
    CANNOT_LISTEN = "cannot listen on {address} ({error}): close the program that uses it, or set {variable}";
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
        of_devices::ALL,
        ALL,
    ];
    below.into_iter().flatten().copied()
}

#[cfg(test)]
mod tests {
    /// A text is the key of its translation.
    #[test]
    fn no_text_is_listed_twice() {
        let mut seen = std::collections::BTreeSet::new();
        for text in super::of_all_crates() {
            assert!(seen.insert(text.0), "{text:?}");
        }
    }
}
