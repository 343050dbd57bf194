//! Pages of search results: their photos, their order, and where the next page starts.

mod collect;
mod cursor;
mod order;

use kinfolio_catalog::FileHash;

use crate::documents::Documents;
use crate::filter::Filter;
use crate::query::Sort;
use collect::Pass;
use cursor::Cursor;
pub use cursor::CursorError;
pub(crate) use order::TimeOrder;

/// Maximum number of photos on a page.
pub const PAGE_LIMIT_MAX: usize = 20_000;

/// A page of search results.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// Number of matching photos on all pages.
    pub total: u64,
    /// The photos on this page, in order.
    pub ids: Vec<FileHash>,
    /// The cursor of the next page; `None` on the last one.
    pub next: Option<String>,
    /// Common properties of all matches; only on the first page.
    pub facets: Option<Facets>,
}

/// Counts over all matches, limited to the most frequent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facets {
    /// Full tags, most frequent first.
    pub tags: Vec<(String, u64)>,
    /// Albums, most frequent first.
    pub albums: Vec<(String, u64)>,
    /// People, most frequent first.
    pub people: Vec<(String, u64)>,
    /// Cameras (manufacturer and model), most frequent first.
    pub cameras: Vec<(String, u64)>,
    /// Places by town, region and country, most frequent first.
    pub places: Vec<(String, u64)>,
    /// Years in local time, latest first.
    pub years: Vec<(i16, u64)>,
}

/// Runs a compiled search and returns one page of its matches.
pub(crate) fn find(
    documents: &Documents,
    filter: &Filter,
    sort: Sort,
    after: Option<Cursor>,
    limit: usize,
) -> tantivy::Result<Page> {
    let limit = limit.min(PAGE_LIMIT_MAX);
    let pass = Pass {
        documents,
        sort,
        after: after.map(|cursor| cursor.key),
        limit,
    };
    let found = pass.of(filter)?;
    let next = found.keys.last().filter(|_| found.more);
    Ok(Page {
        total: found.total,
        next: next.map(|&key| Cursor { sort, key }.encode()),
        ids: found.keys.iter().map(|key| key.id(sort)).collect(),
        facets: found.facets,
    })
}

pub(crate) fn cursor(text: &str, sort: Sort) -> Result<Cursor, CursorError> {
    Cursor::decode(text, sort)
}
