//! What each fuzz target does with its input. `scripts/fuzz` runs them.

use kinfolio_catalog::LibraryEdit;
use kinfolio_chain::store::Record;
use kinfolio_chain::store::record::{HEAD_BYTES, TAIL_BYTES};
use kinfolio_search::Query;

pub use kinfolio_formats::fuzzing::{containers, tiff, xmp};
pub use kinfolio_ingest_pipeline::fuzzing::takeout;

/// A query, as programs send it and as people type it. An error points into the text.
pub fn queries(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let today = jiff::civil::date(2024, 2, 29);
    for parsed in [Query::parse(&text), Query::typed(&text, today)] {
        match parsed {
            Ok(query) => drop(query.own_fields()),
            Err(error) => assert!(error.at <= text.chars().count(), "{error}"),
        }
    }
}

/// An edit of the library, or the kind and body of a record in the ledger. What is read can be written and read again.
pub fn records(bytes: &[u8]) {
    if let Ok(edit) = LibraryEdit::decode(bytes) {
        LibraryEdit::decode(&edit.encode()).expect("a written edit can be read");
    }
    if let Some((&kind, body)) = bytes.split_first()
        && let Ok(record) = Record::decode(kind, &body.to_vec().into())
    {
        let frame = record.frame();
        let body = frame[HEAD_BYTES..frame.len() - TAIL_BYTES].to_vec();
        assert_eq!(Record::decode(kind, &body.into()).ok(), Some(record));
    }
}
