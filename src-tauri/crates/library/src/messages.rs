//! Texts for people, which the UI translates.

pub use kinfolio_ingest::messages as of_imports;
pub use kinfolio_messages::{Message, MessageText, united};

/// The messages of all crates.
pub fn of_all_crates() -> impl Iterator<Item = MessageText> {
    let below = [
        kinfolio_search::messages::ALL,
        kinfolio_photos::pipeline::messages::ALL,
        kinfolio_photos::messages::ALL,
        kinfolio_core::messages::ALL,
        kinfolio_ingest::messages::ALL,
    ];
    below.into_iter().flatten().copied()
}
