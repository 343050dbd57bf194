//! Texts for people, which the UI translates.

pub use kinfolio_ingest::messages as of_imports;
pub use kinfolio_messages::{Message, MessageText, united};

kinfolio_messages::messages! {
    LINK_SHOWS_ONE_MORE = "everybody with a link to “{albums}” will see one more photo";
    LINK_SHOWS_MORE = "everybody with a link to “{albums}” will see {count} more photos";
}

/// The messages of all crates.
pub fn of_all_crates() -> impl Iterator<Item = MessageText> {
    let below = [
        kinfolio_search::messages::ALL,
        kinfolio_ingest_pipeline::messages::ALL,
        kinfolio_formats::messages::ALL,
        kinfolio_core::messages::ALL,
        kinfolio_ingest::messages::ALL,
        ALL,
    ];
    below.into_iter().flatten().copied()
}
