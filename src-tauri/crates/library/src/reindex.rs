//! Deletes the catalogue and the search index, and rebuilds them from the ledger.

use std::path::Path;
use std::pin::pin;
use std::time::Duration;

use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::files::lock;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::projection::rebuilding::{self, Rebuilding, Reporter};
use tokio::time::timeout;

use crate::Library;

const REPORT_EVERY: Duration = Duration::from_millis(500);

/// The result of a rebuild.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reindexed {
    /// The hash of the catalogue's state before. `None` if it could not be read.
    pub before: Option<[u8; 32]>,
    /// The hash after. It differs if edits that were pending on this device entered the ledger in
    /// the meantime.
    pub after: [u8; 32],
    /// Number of photos, including the trash.
    pub photos: u64,
}

/// Deletes everything that is derived from the ledger of the library in `root`, and rebuilds it. No
/// process may have the library open. If this is interrupted, the next start continues.
///
/// # Errors
/// [`LibraryError::InUse`]; there is no library; or the disk cannot be written.
pub async fn reindex(root: &Path, reporter: &Reporter) -> Result<Reindexed> {
    // A damaged catalogue is rebuilt when it is opened. Then there is nothing to compare with.
    let before = match Library::open_reporting(root, None, reporter).await {
        Ok(library) => {
            let before = state(&library).await;
            library.close().await;
            before.ok().map(|(hash, _)| hash)
        }
        Err(LibraryError::Catalog(_) | LibraryError::Index(_)) => None,
        Err(error) => return Err(error),
    };
    let layout = Layout::new(root);
    {
        let _lock = lock(&layout)?;
        for folder in [layout.catalog(), layout.index()] {
            ignore_missing(files::remove_dir_all(&folder)).doing("delete", &folder)?;
        }
    }
    let library = Library::open_reporting(root, None, reporter).await?;
    let made = async {
        let mut indexed = pin!(library.core().projection().wait_until_indexed());
        while timeout(REPORT_EVERY, &mut indexed)
            .await
            .ok()
            .transpose()?
            .is_none()
        {
            reporter.send_replace(
                rebuilding::index_progress(library.core())
                    .await?
                    .map(Rebuilding::Index),
            );
        }
        reporter.send_replace(None);
        state(&library).await
    };
    let made = made.await;
    library.close().await;
    let (after, photos) = made?;
    Ok(Reindexed {
        before,
        after,
        photos,
    })
}

/// The hash of the catalogue's state, and the number of photos.
async fn state(library: &Library) -> Result<([u8; 32], u64)> {
    let here = library.clone();
    let hashed = library.core().tasks().blocking(move || {
        let snapshot = here.core().projection().catalog.snapshot()?;
        Ok(snapshot.state_hash()?)
    });
    let photos = library.core().read(|catalog| Ok(catalog.count()?)).await?;
    Ok((hashed.await?, photos))
}
