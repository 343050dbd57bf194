//! Parses and prints a bucket's address.

use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;

use object_store::path::Path;
use url::Url;

use crate::error::BackupStoreError;
use crate::folder_url::{escaped, folder_at, is_of_other_system, portable};

/// Longest address in bytes. The ledger repeats it in each entry about the bucket.
const ADDRESS_BYTES_MAX: usize = 100;

/// A bucket's address: an absolute path, `file:///folder`, `az://container/prefix` or `s3://bucket/prefix`.
/// Contains no secrets: those are in the variables passed to [`crate::BackupStore::open`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    pub(crate) place: Storage,
    /// The prefix of all objects. Empty for the whole bucket.
    pub(crate) prefix: Path,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Storage {
    Folder(PathBuf),
    Azure(String),
    S3(String),
}

impl FromStr for Address {
    type Err = BackupStoreError;

    fn from_str(text: &str) -> Result<Self, BackupStoreError> {
        let bad = |reason| BackupStoreError::BadAddress { reason };
        let of_path = Url::from_file_path(text.trim());
        // Parsing it again resolves `..`.
        let url = Url::parse(of_path.as_ref().map_or(text.trim(), Url::as_str))
            .map_err(|_| bad("it is neither the whole path of a folder, nor az://… or s3://…"))?;
        if !url.username().is_empty() || url.password().is_some() {
            return Err(bad(
                "it contains a user name or a password: put those in AZURE_* or AWS_* variables",
            ));
        }
        if url.query().is_some() || url.fragment().is_some() {
            return Err(bad(
                "it contains a `?` or a `#`: put a token in AZURE_* or AWS_* variables",
            ));
        }
        if url.port().is_some() {
            return Err(bad(
                "it contains a port: put an endpoint in AZURE_* or AWS_* variables",
            ));
        }
        let host = url.host_str().unwrap_or_default().to_owned();
        // `object_store` panics on a name that does not fit into a request.
        if host.contains(['"', '`', '{', '}']) {
            return Err(bad("its name contains a quote or a brace"));
        }
        let place = match (url.scheme(), host.is_empty()) {
            ("file", false) if !cfg!(windows) => {
                return Err(bad("it needs three slashes: file:///folder"));
            }
            ("file", _) => {
                return short(Self {
                    place: Storage::Folder(folder_at(&url)),
                    prefix: Path::default(),
                });
            }
            ("az", false) => Storage::Azure(host),
            ("s3", false) => Storage::S3(host),
            ("az", true) => return Err(bad("the container is missing: az://container/prefix")),
            ("s3", true) => return Err(bad("the bucket is missing: s3://bucket/prefix")),
            _ => return Err(bad("it must be a folder, or begin with az:// or s3://")),
        };
        let prefix = Path::from_url_path(url.path())
            .map_err(|_| bad("its prefix is not a valid object name"))?;
        short(Self { place, prefix })
    }
}

/// Checks that the address is not too long for the ledger.
fn short(address: Address) -> Result<Address, BackupStoreError> {
    if address.to_string().len() > ADDRESS_BYTES_MAX {
        let reason = "it is longer than 100 bytes: choose a shorter folder or prefix";
        return Err(BackupStoreError::BadAddress { reason });
    }
    Ok(address)
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.place {
            Storage::Folder(folder) => write!(f, "file://{}", escaped(&portable(folder))),
            Storage::Azure(container) => write!(f, "az://{container}"),
            Storage::S3(backup) => write!(f, "s3://{backup}"),
        }?;
        if self.prefix.as_ref().is_empty() {
            return Ok(());
        }
        write!(f, "/{}", self.prefix)
    }
}

impl Address {
    pub(crate) fn is_azure(&self) -> bool {
        matches!(self.place, Storage::Azure(_))
    }

    /// The local folder, if the bucket is one.
    pub fn folder(&self) -> Option<&std::path::Path> {
        match &self.place {
            Storage::Folder(folder) => Some(folder),
            Storage::Azure(_) | Storage::S3(_) => None,
        }
    }

    /// Whether it is a folder of Windows on another system, or the reverse. Here that folder has another path.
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
