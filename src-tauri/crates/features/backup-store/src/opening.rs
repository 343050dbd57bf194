//! Builds the `ObjectStore` for an address: a `FolderStore`, or a client for Azure or S3 with its credentials, timeouts
//! and retries. `BackupStore::open` calls this module. No request is sent, so wrong credentials show only later.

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

/// Default timeouts, which `AZURE_*` or `AWS_*` can override. A store that does not answer is reported within half a
/// minute, but a slow connection gets enough time.
const DEFAULT_TIMEOUTS: [(ClientConfigKey, &str); 3] = [
    (ClientConfigKey::ConnectTimeout, "5 seconds"),
    // This timeout restarts with each received piece. `connection.rs` gives an upload more time, by its length.
    (ClientConfigKey::ReadTimeout, "2 minutes"),
    // A long video is read back in one request.
    (ClientConfigKey::Timeout, "7 days"),
];

/// How often a request is repeated after a temporary error, within [`RETRY_TIME_MAX`].
const RETRIES_MAX: usize = 3;
const RETRY_TIME_MAX: Duration = Duration::from_secs(20);

/// A store, and its cloud unless it is a folder.
type Opened = (Arc<dyn ObjectStore>, Option<Arc<Cloud>>);

/// Opens the store behind an address with the settings in `variables`. Sends no request.
pub(crate) fn open(address: &Address, variables: &Variables) -> Result<Opened, BackupStoreError> {
    let bad_setup = |reason: String| BackupStoreError::BadSetup {
        backup: address.to_string(),
        reason,
    };
    // Unlike the error of a request, the error of a builder contains no secret, so its text can be shown.
    let builder_error = |error: object_store::Error| match error {
        object_store::Error::Generic { source, .. } => bad_setup(source.to_string()),
        other => bad_setup(other.to_string()),
    };
    let settings_error = |error| match error {
        SetupError::Wrong(reason) => bad_setup(reason),
        SetupError::NoCredentials(how) => BackupStoreError::NoCredentials {
            backup: address.to_string(),
            how,
        },
    };
    match &address.storage {
        Storage::Folder(folder) => {
            // Windows would look for a path of Linux on the current drive.
            if !folder.is_absolute() || !block_in_place(|| folder.is_dir()) {
                return Err(BackupStoreError::NoSuchBucket {
                    backup: address.to_string(),
                });
            }
            Ok((
                Arc::new(FolderStore::open(folder).map_err(builder_error)?),
                None,
            ))
        }
        Storage::Azure(container) => {
            install_tls_provider();
            let mut builder = MicrosoftAzureBuilder::new();
            for (key, value) in DEFAULT_TIMEOUTS {
                builder = builder.with_config(AzureConfigKey::Client(key), value);
            }
            let builder = credentials::azure(builder, variables).map_err(settings_error)?;
            let get = |key| builder.get_config_value(&key);
            // `object_store` prefers an account key, so a SAS token matters only without one.
            let token =
                get(AzureConfigKey::SasKey).filter(|_| get(AzureConfigKey::AccessKey).is_none());
            let can_sign = token.is_none() && !is_on(get(AzureConfigKey::SkipSignature).as_deref());
            let connector = Connector::new(token.as_deref().and_then(token_end));
            let store = builder
                .with_http_connector(connector.clone())
                .with_container_name(container)
                .with_retry(retry_config())
                .build()
                .map_err(builder_error)?;
            Ok(finish_cloud_store(
                address, store, connector, None, can_sign,
            ))
        }
        Storage::S3(bucket) => {
            install_tls_provider();
            let mut builder = AmazonS3Builder::new();
            for (key, value) in DEFAULT_TIMEOUTS {
                builder = builder.with_config(AmazonS3ConfigKey::Client(key), value);
            }
            let builder = credentials::aws(builder, variables).map_err(settings_error)?;
            let unsigned = builder.get_config_value(&AmazonS3ConfigKey::SkipSignature);
            let connector = Connector::new(None);
            let store = builder
                .with_http_connector(connector.clone())
                .with_bucket_name(bucket)
                .with_retry(retry_config())
                .build()
                .map_err(builder_error)?;
            // To sign without credentials, `object_store` would ask a metadata address for some.
            let can_sign = !is_on(unsigned.as_deref());
            let client = connector.client().filter(|_| can_sign);
            let uploads = client.map(|client| Uploads {
                store: store.clone(),
                client,
                prefix: address.prefix.clone(),
            });
            Ok(finish_cloud_store(
                address, store, connector, uploads, can_sign,
            ))
        }
    }
}

/// Confines a cloud's store to the address's prefix, and collects the parts of its [`Cloud`].
fn finish_cloud_store(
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

fn retry_config() -> RetryConfig {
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

/// Installs the TLS provider that the other crates use, unless the process has already installed one.
fn install_tls_provider() {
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
