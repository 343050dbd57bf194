//! Gives the first segment of an older backup today's format, so that an older program refuses to restore it.
//!
//! A household without a majority stores only bundles. An older program would leave those out and restore the rest,
//! and so show a photo that the updated PC has hidden. This is the one case in which an intact segment is replaced. Its
//! blocks stay the same, and so does its spare.

use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, LedgerFile};
use kinfolio_core::error::Result;
use kinfolio_node::Excerpt;

pub(super) async fn raise_format(store: &BackupStore) -> Result<()> {
    let copies = store.read_primaries(LedgerFile::Segment(None, 0)).await;
    for copy in copies.map_err(store_error)? {
        // A copy that is damaged or of a later version is left to those who read it.
        let Some(Ok(excerpt)) = copy.bytes.clone().map(Excerpt::decode) else {
            continue;
        };
        let today = excerpt.encode().into();
        if copy.bytes.as_ref() != Some(&today) {
            store.rewrite(&copy, today).await.map_err(store_error)?;
        }
    }
    Ok(())
}
