//! The household's webhooks, as they are kept among its secrets. Does not know how they are called.

use std::collections::BTreeMap;

use base64::prelude::{BASE64_STANDARD, Engine};
use kinfolio_core::error::Result;
use kinfolio_environment::random;
use serde::{Deserialize, Serialize};

use crate::{Access, secrets};

const SECRETS: &str = "webhook/";

/// An address that is told of changes.
#[derive(Serialize, Deserialize)]
pub struct Webhook {
    /// Random.
    pub id: String,
    /// What is called.
    pub url: String,
    /// Signs the calls. In base64.
    pub key: String,
    /// The device that calls it.
    pub device: String,
    /// The height at which it was created.
    pub height: u64,
}

impl Webhook {
    /// A random value for [`Webhook::key`].
    pub fn new_key() -> String {
        BASE64_STANDARD.encode(random::<32>())
    }

    /// Its key in the form of Standard Webhooks.
    pub fn secret(&self) -> String {
        format!("whsec_{}", self.key)
    }
}

/// All webhooks by name.
pub fn all(access: &Access) -> BTreeMap<String, Webhook> {
    let all = secrets::all(access, SECRETS).into_iter();
    all.filter_map(|(name, secret)| Some((name, serde_json::from_str(&secret.value).ok()?)))
        .collect()
}

/// Writes or removes a webhook.
///
/// # Errors
/// It cannot be stored on this device.
pub async fn set(access: &Access, name: &str, webhook: Option<&Webhook>) -> Result<()> {
    let value = webhook.and_then(|webhook| serde_json::to_string(webhook).ok());
    secrets::set(access, &format!("{SECRETS}{name}"), value).await
}

/// Gives a new key to each webhook whose key a stolen device may know.
///
/// # Errors
/// As [`set`].
pub async fn renew_stolen_keys(access: &Access) -> Result<()> {
    for (name, secret) in secrets::all(access, SECRETS) {
        if secrets::is_before_theft(access, secret.written_ms)
            && let Ok(webhook) = serde_json::from_str(&secret.value)
        {
            let key = Webhook::new_key();
            set(access, &name, Some(&Webhook { key, ..webhook })).await?;
        }
    }
    Ok(())
}
