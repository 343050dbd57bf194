//! This device's credentials for clouds, and [`connect`], which creates a [`BackupStore`] with them.
//!
//! Credentials that a person has entered for an address come first, and otherwise the environment's variables are used.
//! Entered credentials are in a private file of the library, which goes to no other device and into no backup.

use std::collections::BTreeMap;
use std::path::Path;

use kinfolio_backup_branches::{as_store_error, store_error};
use kinfolio_backup_store::{Address, BackupStore, BackupStoreError};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use parking_lot::Mutex;

pub use kinfolio_backup_store::Credentials;

/// The store at `url`, with the credentials of the library in `root`. Sends no request.
pub(crate) fn connect(root: &Path, url: &str) -> Result<BackupStore> {
    let address = url.parse().map_err(store_error)?;
    connect_with(&address, saved(root, &address)?.as_ref())
}

/// The store at `address`, with `credentials` or else those of the environment. Sends no request.
pub(crate) fn connect_with(
    address: &Address,
    credentials: Option<&Credentials>,
) -> Result<BackupStore> {
    let environment = kinfolio_environment::variables()
        .into_iter()
        .filter_map(|(name, value)| Some((name.into_string().ok()?, value.into_string().ok()?)));
    let variables = match credentials {
        Some(credentials) => credentials.variables(address, environment),
        None => Ok(environment.collect()),
    };
    let opened = variables.and_then(|variables| BackupStore::open(address, variables));
    opened.map_err(store_error)
}

/// Whether the library in `root` has no credentials at all for the cloud at this address. Sends no request.
pub fn are_missing(root: &Path, url: &str) -> bool {
    let is_cloud = url
        .parse()
        .is_ok_and(|address: Address| address.folder().is_none());
    is_cloud
        && connect(root, url).is_err_and(|error| {
            matches!(
                as_store_error(&error),
                Some(BackupStoreError::NoCredentials { .. })
            )
        })
}

/// The credentials that were entered for this address.
pub(crate) fn saved(root: &Path, address: &Address) -> Result<Option<Credentials>> {
    match address.folder() {
        Some(_) => Ok(None),
        None => Ok(read(root)?.remove(&address.to_string())),
    }
}

/// Saves credentials. Those for other addresses stay, because an earlier backup may still hold originals.
pub(crate) fn save(root: &Path, address: &Address, credentials: Credentials) -> Result<()> {
    // Without the lock, one of two simultaneous calls would lose its entry.
    static WRITING: Mutex<()> = Mutex::new(());
    let _guard = WRITING.lock();
    let mut all = read(root)?;
    all.insert(address.to_string(), credentials);
    file(root).write(&all)
}

/// A damaged file counts as empty, so that the device asks for the credentials again.
fn read(root: &Path) -> Result<BTreeMap<String, Credentials>> {
    Ok(file(root).read_if_intact()?.unwrap_or_default())
}

fn file(root: &Path) -> StateFile<BTreeMap<String, Credentials>> {
    StateFile::json(Layout::new(root).backup_credentials())
}
