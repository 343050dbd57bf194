//! Lists the photos that have changed since a height of the ledger, page by page. A program that follows the library
//! passes the height of its last page to get the next page.

use kinfolio_catalog::FileHash;

use crate::Core;
use crate::error::Result;

/// A page of changes. Pending edits are not included: they have no height yet.
#[derive(Clone, Debug)]
pub struct Changes {
    /// The photos, each once, in the order of their last change.
    pub ids: Vec<FileHash>,
    /// The height up to which the list is complete.
    pub height: u64,
    /// Whether there are blocks after that height.
    pub more: bool,
    /// Whether the list begins at the start, because the ledger has no such height.
    pub restarted: bool,
}

/// The photos whose last change is after `since`. The page ends with a whole block, so it can have more than `limit`.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn since(core: &Core, since: u64, limit: usize) -> Result<Changes> {
    let page = core.read(move |view| {
        let newest = view.height().unwrap_or(0);
        let restarted = since > newest;
        let since = if restarted { 0 } else { since };
        let (ids, height) = view.snapshot().changed_since(Some(since), limit)?;
        let height = height.unwrap_or(0);
        let more = height < newest;
        Ok(Changes {
            ids: view.shown_among(ids)?,
            height,
            more,
            restarted,
        })
    });
    page.await
}
