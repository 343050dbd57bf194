//! Validates the cloud credentials that a person has typed into the app, and converts them to the `AWS_*` or `AZURE_*`
//! variables that open a backup. They replace the credentials in the environment completely.

use serde::{Deserialize, Serialize};
use url::Url;

use crate::address::Address;
use crate::error::BackupStoreError;

/// Parts of the names of variables that say how to talk to a cloud, and not to which account.
const TUNING: [&str; 4] = [
    "_CHECKSUM_ALGORITHM",
    "_CONDITIONAL_PUT",
    "_PROXY_",
    "_TIMEOUT",
];

/// The sign-in details for a cloud. The type has no `Debug`, so that it cannot be logged.
#[derive(Clone, Serialize, Deserialize)]
pub struct Credentials {
    /// The access key id of S3, or the storage account of Azure.
    pub account: String,
    /// The secret access key of S3; an account key or a SAS token of Azure.
    pub secret: String,
    /// The provider's server. Empty for Amazon and Microsoft.
    pub endpoint: String,
    /// The region of S3. May be empty.
    pub region: String,
}

impl Credentials {
    /// The variables for [`crate::BackupStore::open`]. Only timeouts, proxies and similar tuning are taken from
    /// `environment`. Otherwise a session token of another account could go to this server, or this key to a server
    /// that the environment names.
    ///
    /// # Errors
    /// [`BackupStoreError::BadCredentials`].
    pub fn variables(
        &self,
        address: &Address,
        environment: impl Iterator<Item = (String, String)>,
    ) -> Result<Vec<(String, String)>, BackupStoreError> {
        let [account, secret, region] =
            [&self.account, &self.secret, &self.region].map(|text| text.trim());
        // The fields become parts of host names and headers, and `object_store` panics if they are not valid there.
        let is_name = |text: &str| {
            text.len() < 64
                && text
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
        };
        let is_key =
            |text: &str| (1..=2048).contains(&text.len()) && !text.contains(char::is_control);
        let invalid = |field| BackupStoreError::BadCredentials { field };
        if !is_key(account) || !account.is_ascii() || address.is_azure() && !is_name(account) {
            return Err(invalid("account or key id"));
        }
        if !is_key(secret) {
            return Err(invalid("secret key"));
        }
        if !is_name(region) {
            return Err(invalid("region"));
        }
        let endpoint = endpoint(self.endpoint.trim()).ok_or(invalid("server address"))?;
        let allows_http = endpoint.starts_with("http://").to_string();
        // Azure has one field for both kinds of secret. A SAS token is a query string with a signature.
        let azure_secret = if secret.contains("sig=") && secret.contains('&') {
            "AZURE_STORAGE_SAS_TOKEN"
        } else {
            "AZURE_STORAGE_ACCOUNT_KEY"
        };
        let entered: &[(&str, &str)] = if address.is_azure() {
            &[
                ("AZURE_STORAGE_ACCOUNT_NAME", account),
                (azure_secret, secret),
                ("AZURE_STORAGE_ENDPOINT", &endpoint),
                ("AZURE_ALLOW_HTTP", &allows_http),
            ]
        } else {
            &[
                ("AWS_ACCESS_KEY_ID", account),
                ("AWS_SECRET_ACCESS_KEY", secret),
                ("AWS_REGION", region),
                ("AWS_ENDPOINT", &endpoint),
                ("AWS_ALLOW_HTTP", &allows_http),
            ]
        };
        let entered = entered
            .iter()
            .map(|&(name, value)| (name.into(), value.into()));
        let tuning = environment.filter(|(name, _)| TUNING.iter().any(|part| name.contains(part)));
        Ok(tuning.chain(entered).collect())
    }
}

/// Normalises a server's address to a URL, with TLS unless `http://` was typed. An empty text stays empty. `None` if
/// the text is no HTTP URL, or has a password or a query.
fn endpoint(text: &str) -> Option<String> {
    let url = match text {
        "" => return Some(String::new()),
        _ if text.contains("://") => Url::parse(text).ok()?,
        _ => Url::parse(&format!("https://{text}")).ok()?,
    };
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._:/[]".contains(&byte);
    let is_valid = matches!(url.scheme(), "http" | "https")
        && text.len() <= 255
        && url.as_str().bytes().all(is_plain);
    is_valid.then(|| url.as_str().trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn variables(address: &str, fields: [&str; 4]) -> Result<String, BackupStoreError> {
        let [account, secret, endpoint, region] = fields.map(str::to_owned);
        let environment = [
            "AWS_SESSION_TOKEN",
            "AWS_ENDPOINT_URL_S3",
            "AWS_CONDITIONAL_PUT",
        ];
        let environment = environment
            .into_iter()
            .map(|name| (name.into(), "set".into()));
        let all = Credentials {
            account,
            secret,
            endpoint,
            region,
        }
        .variables(&address.parse()?, environment)?;
        let all: Vec<_> = all
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        Ok(all.join(" "))
    }

    #[test]
    fn the_environment_only_adds_tuning() {
        assert_eq!(
            variables("s3://b", [" id", "key\n", "s3.example.org/", "eu-1"]).unwrap(),
            "AWS_CONDITIONAL_PUT=set AWS_ACCESS_KEY_ID=id AWS_SECRET_ACCESS_KEY=key AWS_REGION=eu-1 \
            AWS_ENDPOINT=https://s3.example.org AWS_ALLOW_HTTP=false"
        );
        let azure = variables("az://b", ["us", "sv=1&sig=2", "", ""]).unwrap();
        assert!(azure.contains("SAS_TOKEN=sv=1&sig=2"), "{azure}");
    }

    #[test]
    fn an_invalid_field_is_named_without_echoing_its_value() {
        for (address, fields, named) in [
            ("s3://b", ["hunter2\nx", "key", "", ""], "key id"),
            ("az://b", ["hunter2/", "key", "", ""], "account"),
            ("s3://b", ["id", " ", "", ""], "secret"),
            ("s3://b", ["id", "key", "", "hunter2/"], "region"),
            ("s3://b", ["id", "key", "me:hunter2@host", ""], "server"),
            ("s3://b", ["id", "key", "ftp://hunter2", ""], "server"),
        ] {
            let error = variables(address, fields).unwrap_err().to_string();
            assert!(
                error.contains(named) && !error.contains("hunter2"),
                "{error}"
            );
        }
    }
}
