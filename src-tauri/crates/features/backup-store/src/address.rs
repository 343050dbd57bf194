//! Parses and prints the address of a backup, such as `/media/backup` or `s3://bucket/prefix`.
//!
//! The printed address is recorded in the ledger and shown in errors. So parsing rejects URLs with a password or a
//! query, which could hold a secret, and prints a path and its `file:` URL as the same text.

use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

use object_store::path::Path;
use url::Url;

use crate::error::BackupStoreError;
use crate::folder_url::{escaped, folder_at, is_of_other_system, portable};

/// The longest address in bytes. The ledger repeats the address in each entry about the backup.
const ADDRESS_BYTES_MAX: usize = 100;

/// A backup's address: an absolute path, `file:///folder`, `az://container/prefix` or `s3://bucket/prefix`. It contains
/// no secrets. Those are in the variables that are passed to [`crate::BackupStore::open`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    pub(crate) storage: Storage,
    /// The prefix of all objects. It is empty for a folder, and for a backup at the top of a bucket or container.
    pub(crate) prefix: Path,
}

/// The kind of storage that an address points to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Storage {
    Folder(PathBuf),
    /// A container, by its name.
    Azure(String),
    /// A bucket, by its name.
    S3(String),
}

impl FromStr for Address {
    type Err = BackupStoreError;

    fn from_str(text: &str) -> Result<Self, BackupStoreError> {
        let invalid = |reason| BackupStoreError::BadAddress { reason };
        let file_url = Url::from_file_path(text.trim());
        // An absolute path has become a `file:` URL. Parsing that URL again resolves `..`.
        let url = Url::parse(file_url.as_ref().map_or(text.trim(), Url::as_str)).map_err(|_| {
            invalid("it is neither the whole path of a folder, nor az://… or s3://…")
        })?;
        if !url.username().is_empty() || url.password().is_some() {
            return Err(invalid(
                "it contains a user name or a password: put those in AZURE_* or AWS_* variables",
            ));
        }
        if url.query().is_some() || url.fragment().is_some() {
            return Err(invalid(
                "it contains a `?` or a `#`: put a token in AZURE_* or AWS_* variables",
            ));
        }
        if url.port().is_some() {
            return Err(invalid(
                "it contains a port: put an endpoint in AZURE_* or AWS_* variables",
            ));
        }
        let host = url.host_str().unwrap_or_default().to_owned();
        // `object_store` panics on a name that does not fit into a request.
        if host.contains(['"', '`', '{', '}']) {
            return Err(invalid("its name contains a quote or a brace"));
        }
        let storage = match (url.scheme(), host.is_empty()) {
            // `file://nas/photos` is a network share on Windows. Elsewhere it is a typo for `file:///nas/photos`.
            ("file", false) if !cfg!(windows) => {
                return Err(invalid("it needs three slashes: file:///folder"));
            }
            ("file", _) => {
                return check_length(Self {
                    storage: Storage::Folder(folder_at(&url)),
                    prefix: Path::default(),
                });
            }
            ("az", false) => Storage::Azure(host),
            ("s3", false) => Storage::S3(host),
            ("az", true) => return Err(invalid("the container is missing: az://container/prefix")),
            ("s3", true) => return Err(invalid("the bucket is missing: s3://bucket/prefix")),
            _ => return Err(invalid("it must be a folder, or begin with az:// or s3://")),
        };
        let prefix = Path::from_url_path(url.path())
            .map_err(|_| invalid("its prefix is not a valid object name"))?;
        check_length(Self { storage, prefix })
    }
}

/// Returns the address if its printed form has at most [`ADDRESS_BYTES_MAX`] bytes.
fn check_length(address: Address) -> Result<Address, BackupStoreError> {
    if address.to_string().len() > ADDRESS_BYTES_MAX {
        let reason = "it is longer than 100 bytes: choose a shorter folder or prefix";
        return Err(BackupStoreError::BadAddress { reason });
    }
    Ok(address)
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.storage {
            Storage::Folder(folder) => write!(f, "file://{}", escaped(&portable(folder))),
            Storage::Azure(container) => write!(f, "az://{container}"),
            Storage::S3(bucket) => write!(f, "s3://{bucket}"),
        }?;
        if self.prefix.as_ref().is_empty() {
            return Ok(());
        }
        write!(f, "/{}", self.prefix)
    }
}

impl Address {
    pub(crate) fn is_azure(&self) -> bool {
        matches!(self.storage, Storage::Azure(_))
    }

    /// The local folder, or `None` for a cloud.
    pub fn folder(&self) -> Option<&std::path::Path> {
        match &self.storage {
            Storage::Folder(folder) => Some(folder),
            Storage::Azure(_) | Storage::S3(_) => None,
        }
    }

    /// Whether this is a Windows path while this device runs another system, or the reverse. The same disk then has
    /// another path on this device.
    pub fn is_of_other_system(&self) -> bool {
        self.folder().is_some_and(is_of_other_system)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_read_and_print() {
        let check = |text: &str, expect: Result<&str, &str>| {
            let got = text.parse::<Address>();
            match (got, expect) {
                (Ok(address), Ok(shown)) => {
                    assert_eq!(address.to_string(), shown, "{text}");
                    assert_eq!(shown.parse::<Address>().unwrap(), address);
                }
                (Err(error), Err(says)) => {
                    let error = error.to_string();
                    assert!(error.contains(says), "{text}: {error}");
                    assert!(!error.contains("hunter2"), "{error}");
                }
                (got, _) => assert!(expect.is_err() == got.is_err(), "{text}: {got:?}"),
            }
        };
        check("file:///mnt/nas/photos", Ok("file:///mnt/nas/photos"));
        check("az://photos", Ok("az://photos"));
        check("az://photos/", Ok("az://photos"));
        check("s3://photos/our/home/", Ok("s3://photos/our/home"));
        for same in [
            "file:///E:/My Backup",
            "file:///E:/",
            "file:///UNC/nas/photos/a",
            "file:///mnt/Ü%5C%23",
        ] {
            check(same, Ok(same));
        }
        check("s3:///prefix", Err("bucket is missing"));
        check("az://", Err("container is missing"));
        check("https://a.blob.core.windows.net/c", Err("or begin with"));
        if cfg!(windows) {
            check(r"E:\usb\..\Über #2\", Ok("file:///E:/Über %232"));
            check(r"\\?\E:\Backup", Ok("file:///E:/Backup"));
            check(r"\\nas\photos\a", Ok("file:///UNC/nas/photos/a"));
            check("file://nas/photos", Ok("file:///UNC/nas/photos"));
        } else {
            check("file://mnt/nas", Err("three slashes"));
            check("/mnt/usb/../nas/", Ok("file:///mnt/nas"));
            check("/mnt/Über 100% Fotos", Ok("file:///mnt/Über 100% Fotos"));
            check("/mnt/#2?/%41\\", Ok("file:///mnt/%232%3F/%2541%5C"));
        }
        check("mnt/nas", Err("whole path"));
        check("az://me:hunter2@photos/x", Err("password"));
        check(&format!("s3://photos/{}", "x".repeat(90)), Err("100 bytes"));
        check("az://photos?sig=hunter2", Err("`?`"));
        check("s3://photos:9000/x", Err("port"));
    }
}
