//! Opens the folder in a cloud that holds the files of a link. `library/cloud_links.rs` writes them, so that visitors
//! can see an album while all PCs are off. The module is in this crate because it uses the credentials of the backup.

use kinfolio_backup_store::Address;
use kinfolio_core::error::Result;
use kinfolio_core::known_backup::KnownBackup;

pub use kinfolio_backup_branches::store_error;
pub use kinfolio_backup_store::{BackupStoreError, LinkFolder, Obstacle};

use crate::{Backup, credentials};

/// The address of the backup, if that is in a cloud.
pub fn cloud_of_backup(backup: &Backup) -> Option<String> {
    let address = backup.connection().address()?;
    cloud_address(&address).ok()
}

/// Brings the address of a cloud into its normal form.
///
/// # Errors
/// The text is no such address.
pub fn cloud_address(text: &str) -> Result<String> {
    let address: Address = text.parse().map_err(store_error)?;
    match address.folder() {
        Some(_) => Err(store_error(NO_CLOUD)),
        None => Ok(address.to_string()),
    }
}

const NO_CLOUD: BackupStoreError = BackupStoreError::BadAddress {
    reason: "links need a cloud, so it must begin with az:// or s3://",
};

/// The folder of the link with the id `id`, which expires at the Unix time `expires_ms`. Sends no request.
///
/// # Errors
/// The address is not that of a cloud, or this device has no credentials for it.
pub fn open(backup: &Backup, address: &str, id: &[u8], expires_ms: i64) -> Result<LinkFolder> {
    let store = credentials::connect(backup.layout().root(), &cloud_address(address)?)?;
    let folder = store.link_folder(id, expires_ms / 1000);
    folder.ok_or_else(|| store_error(NO_CLOUD))
}
