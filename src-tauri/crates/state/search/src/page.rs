//! Pages of search results: their photos, their order, and where the next page starts.

mod collect;

use kinfolio_catalog::FileHash;

use crate::cursor::{Cursor, CursorError};
use crate::documents::Documents;
use crate::filter::Filter;
use crate::marks::numbering::Facets;
use crate::query::Sort;
use collect::Pass;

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
