//! Opens the store behind an address. It sends no request.

use std::sync::{Arc, Once};
use std::time::Duration;

use kinfolio_environment::threads::block_in_place;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey};
use object_store::azure::{AzureConfigKey, MicrosoftAzureBuilder};
use object_store::prefix::PrefixStore;
use object_store::signer::Signer;
use object_store::{BackoffConfig, ClientConfigKey, ObjectStore, RetryConfig};

use crate::address::{Address, Storage};
use crate::cloud::{Cloud, Signing, Uploads, token_end};
use crate::connection::Connector;
use crate::credentials::{self, SetupError, Variables, is_on};
use crate::error::BackupStoreError;
use crate::folder_store::FolderStore;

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

/// A store, and its cloud unless it is a folder.
type Opened = (Arc<dyn ObjectStore>, Option<Arc<Cloud>>);

/// Opens the store behind an address with the settings in `variables`. Sends no request.
pub(crate) fn open(address: &Address, variables: &Variables) -> Result<Opened, BackupStoreError> {
    let setup = |reason: String| BackupStoreError::BadSetup {
        backup: address.to_string(),
        reason,
    };
    // A builder rejects settings, and its error never contains a secret.
    let refused = |error: object_store::Error| match error {
        object_store::Error::Generic { source, .. } => setup(source.to_string()),
        other => setup(other.to_string()),
    };
    let incomplete = |error| match error {
        SetupError::Wrong(reason) => setup(reason),
        SetupError::NoCredentials(how) => BackupStoreError::NoCredentials {
            backup: address.to_string(),
            how,
        },
    };
    match &address.place {
        Storage::Folder(folder) => {
            // Windows would look for a path of Linux on the current drive.
            if !folder.is_absolute() || !block_in_place(|| folder.is_dir()) {
                return Err(BackupStoreError::NoSuchBucket {
                    backup: address.to_string(),
                });
            }
            Ok((Arc::new(FolderStore::open(folder).map_err(refused)?), None))
        }
        Storage::Azure(container) => {
            bring_tls();
            let mut builder = MicrosoftAzureBuilder::new();
            for (key, value) in CLIENT {
                builder = builder.with_config(AzureConfigKey::Client(key), value);
            }
            let builder = credentials::azure(builder, variables).map_err(incomplete)?;
            let get = |key| builder.get_config_value(&key);
            // An account's key is used instead of a token.
            let token =
                get(AzureConfigKey::SasKey).filter(|_| get(AzureConfigKey::AccessKey).is_none());
            let can_sign = token.is_none() && !is_on(get(AzureConfigKey::SkipSignature).as_deref());
            let connector = Connector::new(token.as_deref().and_then(token_end));
            let store = builder
                .with_http_connector(connector.clone())
                .with_container_name(container)
                .with_retry(retry())
                .build()
                .map_err(refused)?;
            Ok(in_cloud(address, store, connector, None, can_sign))
        }
        Storage::S3(backup) => {
            bring_tls();
            let mut builder = AmazonS3Builder::new();
            for (key, value) in CLIENT {
                builder = builder.with_config(AmazonS3ConfigKey::Client(key), value);
            }
            let builder = credentials::aws(builder, variables).map_err(incomplete)?;
            let unsigned = builder.get_config_value(&AmazonS3ConfigKey::SkipSignature);
            let connector = Connector::new(None);
            let store = builder
                .with_http_connector(connector.clone())
                .with_bucket_name(backup)
                .with_retry(retry())
                .build()
                .map_err(refused)?;
            // To sign without credentials, `object_store` would ask a metadata address for some.
            let can_sign = !is_on(unsigned.as_deref());
            let client = connector.client().filter(|_| can_sign);
            let uploads = client.map(|client| Uploads {
                store: store.clone(),
                client,
                prefix: address.prefix.clone(),
            });
            Ok(in_cloud(address, store, connector, uploads, can_sign))
        }
    }
}

fn in_cloud(
    address: &Address,
    store: impl ObjectStore + Signer + Clone,
    connector: Connector,
    uploads: Option<Uploads>,
    can_sign: bool,
) -> Opened {
    let signing = connector
        .client()
        .filter(|_| can_sign)
        .map(|client| Signing {
            signer: Arc::new(store.clone()),
            client,
            prefix: address.prefix.clone(),
        });
    let observed = connector.observed;
    let store = PrefixStore::new(store, address.prefix.clone());
    (
        Arc::new(store),
        Some(Arc::new(Cloud {
            observed,
            uploads,
            signing,
        })),
    )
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
    fn errors_for_invalid_settings_name_the_variable() {
        let check = |url: &str, variables: &[(&str, &str)], says: &str| {
            let address: Address = url.parse().unwrap();
            let variables = variables
                .iter()
                .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            let error = open(&address, &Variables::new(variables))
                .unwrap_err()
                .to_string();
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
