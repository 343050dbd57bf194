//! What the tests of this crate share.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_core::folder::layout::Layout;
use kinfolio_core::lifecycle::founding::{Founding, found};
use kinfolio_core::lifecycle::opening::Locked;
use kinfolio_core::projection::rebuilding::Reporter;

use crate::{Backup, BackupConnection};

/// The backup of a new library, whose workers do not run, and an empty folder beside it.
pub(crate) async fn new_backup(folder: &Path) -> (Backup, PathBuf) {
    let layout = Layout::new(&folder.join("here"));
    let nas = folder.join("nas");
    std::fs::create_dir(&nas).unwrap();
    let household = "Test".to_owned();
    let device = "Here".to_owned();
    found(layout.root(), &Founding { household, device }).unwrap();
    let parts = Locked::open(layout.clone())
        .unwrap()
        .with_ledger(None, None, &Reporter::default())
        .unwrap();
    let connection = Arc::new(BackupConnection::new(&layout, &parts).unwrap());
    let core = parts
        .start(connection.clone(), Arc::new(drop))
        .await
        .unwrap();
    (Backup::new(core, connection), nas)
}
