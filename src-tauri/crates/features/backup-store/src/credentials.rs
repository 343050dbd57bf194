//! Collects the settings for a cloud from environment variables and the files that they name. `opening.rs` calls this
//! module, which sends no request.
//!
//! Missing credentials are an error, unless the operator sets `KINFOLIO_CLOUD_METADATA=1`. Without credentials,
//! `object_store` would ask the cloud's metadata address for some. That address is trustworthy only on a machine inside
//! the cloud. On a laptop in a hotel, anybody on the network could answer there.

mod aws;
mod azure;
mod entered;

use std::collections::BTreeMap;

pub(crate) use aws::settings as aws;
pub(crate) use azure::settings as azure;
pub use entered::Credentials;

/// The variable that, set to 1, allows requests to a cloud's metadata address.
const ALLOW_METADATA_VARIABLE: &str = "KINFOLIO_CLOUD_METADATA";

/// Why a cloud cannot be used with these variables.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum SetupError {
    /// There are no credentials. The text says how to give some.
    NoCredentials(&'static str),
    /// A setting is wrong. The text contains no secret.
    Wrong(String),
}

/// Variables of the environment. An empty one counts as not set.
pub(crate) struct Variables(BTreeMap<String, String>);

impl Variables {
    pub(crate) fn new(variables: impl IntoIterator<Item = (String, String)>) -> Self {
        let set = variables.into_iter().filter(|(_, value)| !value.is_empty());
        Self(set.collect())
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(String::as_str)
    }

    /// The variables with this prefix that `object_store` understands, each with its configuration key.
    fn config_entries<K: std::str::FromStr>(
        &self,
        prefix: &str,
    ) -> impl Iterator<Item = (K, &str)> {
        let named = self.0.iter();
        let named = named.filter(move |(name, _)| name.starts_with(prefix));
        named.filter_map(|(name, value)| Some((name.to_ascii_lowercase().parse().ok()?, &**value)))
    }

    fn allow_metadata(&self) -> bool {
        is_on(self.get(ALLOW_METADATA_VARIABLE))
    }
}

/// Whether a switch is on, in the words that `object_store` accepts.
pub(crate) fn is_on(value: Option<&str>) -> bool {
    let value = value.unwrap_or_default().to_ascii_lowercase();
    matches!(value.as_str(), "1" | "true" | "on" | "yes" | "y")
}

/// Rejects an `http://` endpoint unless the switch `allowed` is on. `cloud` is the prefix of the variable that the
/// error names.
fn check_tls(endpoint: Option<&str>, allowed: Option<&str>, cloud: &str) -> Result<(), SetupError> {
    let is_plain = endpoint.is_some_and(|endpoint| endpoint.starts_with("http://"));
    if is_plain && !is_on(allowed) {
        return Err(SetupError::Wrong(format!(
            "its endpoint uses plain http: set {cloud}_ALLOW_HTTP=true to allow that"
        )));
    }
    Ok(())
}

#[cfg(test)]
mod tests;
