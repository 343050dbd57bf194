//! Parses a bucket's address, and opens the store behind it. It sends no request.

use std::fmt;
use std::path::PathBuf;
use std::str::FromStr;
use std::sync::{Arc, Once};
use std::time::Duration;

use kinfolio_common::platform::System;
use kinfolio_environment::threads::block_in_place;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey};
use object_store::azure::{AzureConfigKey, MicrosoftAzureBuilder};
use object_store::path::Path;
use object_store::prefix::PrefixStore;
use object_store::{BackoffConfig, ClientConfigKey, ObjectStore, RetryConfig};
use url::Url;

use crate::cloud::{Cloud, token_end};
use crate::connection::Connector;
use crate::credentials::{self, SetupError, Variables, is_on};
use crate::error::BucketError;
use crate::folder::store::FolderStore;
use crate::unfinished::Uploads;

/// Default timeouts, which `AZURE_*` or `AWS_*` can override. A store that does not answer is
/// reported within half a minute, but a slow connection gets enough time.
const CLIENT: [(ClientConfigKey, &str); 3] = [
    (ClientConfigKey::ConnectTimeout, "5 seconds"),
    // Restarts with each received piece. An upload gets more time, by its length.
    (ClientConfigKey::ReadTimeout, "2 minutes"),
    // A long video is read back in one request.
    (ClientConfigKey::Timeout, "7 days"),
];

/// Retries of a request after a temporary error.
const RETRIES_MAX: usize = 3;
const RETRY_TIME_MAX: Duration = Duration::from_secs(20);

/// Longest address in bytes. The ledger repeats it in each entry about the bucket.
const ADDRESS_BYTES_MAX: usize = 100;

/// A store, and its cloud unless it is a folder.
type Opened = (Arc<dyn ObjectStore>, Option<Arc<Cloud>>);

/// A bucket's address: an absolute path, `file:///folder`, `az://container/prefix` or `s3://bucket/prefix`.
/// Contains no secrets: those are in the variables passed to [`crate::Bucket::open`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    place: Place,
    /// The prefix of all objects. Empty for the whole bucket.
    prefix: Path,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Place {
    Folder(PathBuf),
    Azure(String),
    S3(String),
}

impl FromStr for Address {
    type Err = BucketError;

    fn from_str(text: &str) -> Result<Self, BucketError> {
        let bad = |reason| BucketError::BadAddress { reason };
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
                    place: Place::Folder(folder_at(&url)),
                    prefix: Path::default(),
                });
            }
            ("az", false) => Place::Azure(host),
            ("s3", false) => Place::S3(host),
            ("az", true) => return Err(bad("the container is missing: az://container/prefix")),
            ("s3", true) => return Err(bad("the bucket is missing: s3://bucket/prefix")),
            _ => return Err(bad("it must be a folder, or begin with az:// or s3://")),
        };
        let prefix = Path::from_url_path(url.path())
            .map_err(|_| bad("its prefix is not a valid object name"))?;
        short(Self { place, prefix })
    }
}

/// The folder of a `file:` URL. That of another system keeps its portable path.
fn folder_at(url: &Url) -> PathBuf {
    url.to_file_path().unwrap_or_else(|()| {
        let path = percent_encoding::percent_decode_str(url.path()).decode_utf8_lossy();
        System::CURRENT
            .native_path(&path)
            .unwrap_or_else(|| path.into_owned())
            .into()
    })
}

fn portable(folder: &std::path::Path) -> String {
    let path = folder.to_string_lossy();
    if folder.is_absolute() {
        System::CURRENT.portable_path(&path)
    } else {
        path.into_owned()
    }
}

/// Checks that the address is not too long for the ledger.
fn short(address: Address) -> Result<Address, BucketError> {
    if address.to_string().len() > ADDRESS_BYTES_MAX {
        let reason = "it is longer than 100 bytes: choose a shorter folder or prefix";
        return Err(BucketError::BadAddress { reason });
    }
    Ok(address)
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.place {
            Place::Folder(folder) => write!(f, "file://{}", escaped(&portable(folder))),
            Place::Azure(container) => write!(f, "az://{container}"),
            Place::S3(bucket) => write!(f, "s3://{bucket}"),
        }?;
        if self.prefix.as_ref().is_empty() {
            return Ok(());
        }
        write!(f, "/{}", self.prefix)
    }
}

/// Escapes only what a URL would read differently. The ledger knows a backup by this text, so spaces and other
/// characters must stay as released versions wrote them.
fn escaped(path: &str) -> String {
    let characters = path.char_indices().map(|(at, character)| {
        let next_two = path.as_bytes().get(at + 1..at + 3);
        let is_misread = match character {
            '%' => next_two.is_some_and(|next| next.iter().all(u8::is_ascii_hexdigit)),
            ' ' => at + 1 == path.len(),
            other => matches!(other, '#' | '?' | '\\') || other.is_ascii_control(),
        };
        if is_misread {
            format!("%{:02X}", u32::from(character))
        } else {
            character.to_string()
        }
    });
    characters.collect()
}

impl Address {
    pub(crate) fn is_azure(&self) -> bool {
        matches!(self.place, Place::Azure(_))
    }

    /// The local folder, if the bucket is one.
    pub fn folder(&self) -> Option<&std::path::Path> {
        match &self.place {
            Place::Folder(folder) => Some(folder),
            Place::Azure(_) | Place::S3(_) => None,
        }
    }

    /// Whether it is a folder of Windows on another system, or the reverse. Here that folder has another path.
    pub fn is_of_other_system(&self) -> bool {
        self.folder()
            .is_some_and(|folder| System::CURRENT.native_path(&portable(folder)).is_none())
    }

    /// Opens the store behind this address with the settings in `variables`. Sends no request.
    pub(crate) fn open(
        &self,
        variables: impl IntoIterator<Item = (String, String)>,
    ) -> Result<Opened, BucketError> {
        let setup = |reason: String| BucketError::BadSetup {
            bucket: self.to_string(),
            reason,
        };
        // A builder rejects settings, and its error never contains a secret.
        let refused = |error: object_store::Error| match error {
            object_store::Error::Generic { source, .. } => setup(source.to_string()),
            other => setup(other.to_string()),
        };
        let incomplete = |error| match error {
            SetupError::Wrong(reason) => setup(reason),
            SetupError::NoCredentials(how) => BucketError::NoCredentials {
                bucket: self.to_string(),
                how,
            },
        };
        let variables = Variables::new(variables);
        match &self.place {
            Place::Folder(folder) => {
                // Windows would look for a path of Linux on the current drive.
                if !folder.is_absolute() || !block_in_place(|| folder.is_dir()) {
                    return Err(BucketError::NoSuchBucket {
                        bucket: self.to_string(),
                    });
                }
                Ok((Arc::new(FolderStore::open(folder).map_err(refused)?), None))
            }
            Place::Azure(container) => {
                bring_tls();
                let mut builder = MicrosoftAzureBuilder::new();
                for (key, value) in CLIENT {
                    builder = builder.with_config(AzureConfigKey::Client(key), value);
                }
                let builder = credentials::azure(builder, &variables).map_err(incomplete)?;
                let get = |key| builder.get_config_value(&key);
                // An account's key is used instead of a token.
                let token = get(AzureConfigKey::SasKey)
                    .filter(|_| get(AzureConfigKey::AccessKey).is_none());
                let connector = Connector::new(token.as_deref().and_then(token_end));
                let store = builder
                    .with_http_connector(connector.clone())
                    .with_container_name(container)
                    .with_retry(retry())
                    .build()
                    .map_err(refused)?;
                Ok(self.in_cloud(store, connector, None))
            }
            Place::S3(bucket) => {
                bring_tls();
                let mut builder = AmazonS3Builder::new();
                for (key, value) in CLIENT {
                    builder = builder.with_config(AmazonS3ConfigKey::Client(key), value);
                }
                let builder = credentials::aws(builder, &variables).map_err(incomplete)?;
                let unsigned = builder.get_config_value(&AmazonS3ConfigKey::SkipSignature);
                let connector = Connector::new(None);
                let store = builder
                    .with_http_connector(connector.clone())
                    .with_bucket_name(bucket)
                    .with_retry(retry())
                    .build()
                    .map_err(refused)?;
                // To sign without credentials, `object_store` would ask a metadata address for some.
                let client = connector.client().filter(|_| !is_on(unsigned.as_deref()));
                let uploads = client.map(|client| Uploads {
                    store: store.clone(),
                    client,
                    prefix: self.prefix.clone(),
                });
                Ok(self.in_cloud(store, connector, uploads))
            }
        }
    }

    fn in_cloud(
        &self,
        store: impl ObjectStore,
        connector: Connector,
        uploads: Option<Uploads>,
    ) -> Opened {
        let observed = connector.observed;
        let store = PrefixStore::new(store, self.prefix.clone());
        (Arc::new(store), Some(Arc::new(Cloud { observed, uploads })))
    }
}

fn retry() -> RetryConfig {
    RetryConfig {
        backoff: BackoffConfig {
            init_backoff: Duration::from_millis(100),
            max_backoff: Duration::from_secs(4),
            base: 3.0,
        },
        max_retries: RETRIES_MAX,
        retry_timeout: RETRY_TIME_MAX,
    }
}

/// Installs the TLS provider that the other crates use, unless the process has already installed
/// one.
fn bring_tls() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        let _ = rustls::crypto::ring::default_provider().install_default();
    });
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

    #[test]
    fn errors_for_invalid_settings_name_the_variable() {
        let check = |url: &str, variables: &[(&str, &str)], says: &str| {
            let address: Address = url.parse().unwrap();
            let variables = variables
                .iter()
                .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            let error = address.open(variables).unwrap_err().to_string();
            assert!(error.contains(says) && error.contains(url), "{error}");
            assert!(!error.contains("hunter2"), "{error}");
        };
        check("az://photos", &[], "has no credentials");
        let plain = [
            ("AZURE_STORAGE_ACCOUNT_NAME", "us"),
            ("AZURE_STORAGE_ACCOUNT_KEY", "aHVudGVyMg=="),
            ("AZURE_STORAGE_ENDPOINT", "http://localhost:1/us"),
        ];
        check("az://photos", &plain, "AZURE_ALLOW_HTTP=true");
        check(
            "s3://photos",
            &[("AWS_ENDPOINT", "http://localhost:1")],
            "AWS_ALLOW_HTTP=true",
        );
        check("file:///no/such/folder", &[], "is not mounted");
    }
}
