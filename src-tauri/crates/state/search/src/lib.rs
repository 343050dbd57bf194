//! Search: an index that is updated from the catalogue, and its query language.
//!
//! The index can be deleted at any time and is then rebuilt from the catalogue. This crate depends on photo records,
//! but not on blocks, files, previews or the network.

pub mod alike;
pub mod arrivals;
mod as_typed;
pub mod calendar;
mod cameras;
mod compile;
mod cursor;
mod doc_set;
mod documents;
mod filter;
mod fold;
mod folder_years;
mod forms;
mod geo;
pub mod homes;
pub mod index;
pub mod journey;
mod known_words;
mod label_parts;
pub mod map;
mod marks;
mod names;
mod own;
pub mod page;
mod parts;
mod periods;
mod place_names;
mod place_terms;
pub mod query;
mod rows;
mod schema;
pub mod spots;
mod time_order;
mod typed_word;
mod vocabulary;
mod whereabouts;
mod words;

pub use alike::Alike;
pub use as_typed::{is_same_name, name_key};
pub use cursor::CursorError;
pub use fold::fold as folded;
pub use index::{Index, IndexError};
pub use known_words::Alternative;
pub use label_parts::resembles;
pub use map::Cluster;
pub use marks::numbering::Facets;
pub use names::Named;
pub use page::Page;
pub use periods::Periods;
pub use place_terms::{PlaceNode, of_trip as place_of_trip};
pub use query::{
    Asked, Meaning, Pattern, Phrase, Query, QueryError, Recognised, Searchable, Sort, TypedName,
    Understood, messages,
};
