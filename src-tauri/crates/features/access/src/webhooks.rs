//! Stores the household's webhooks. Each has a key that signs its calls, so they are kept among the secrets
//! (`secrets.rs`) and not in the ledger. The crate `webhooks` makes the calls.

use std::collections::BTreeMap;

use base64::prelude::{BASE64_STANDARD, Engine};
use kinfolio_core::error::Result;
use kinfolio_environment::random;
use serde::{Deserialize, Serialize};

use crate::{Access, secrets};

/// A webhook is stored as JSON in the secret with this prefix and the webhook's name.
const SECRET_PREFIX: &str = "webhook/";

/// A URL that gets a request when photos change.
#[derive(Serialize, Deserialize)]
pub struct Webhook {
    /// A random id, under which the calling device saves how far it has reported.
    pub id: String,
    /// The URL that is called.
    pub url: String,
    /// The key that signs the calls, in base64.
    pub key: String,
    /// The id of the one device that makes the calls.
    pub device: String,
    /// The height of the ledger when the webhook was created. Only later changes are reported.
    pub height: u64,
}

impl Webhook {
    /// A random value for [`Webhook::key`].
    pub fn new_key() -> String {
        BASE64_STANDARD.encode(random::<32>())
    }

    /// The key as the receiver needs it, in the form of the specification Standard Webhooks.
    pub fn secret(&self) -> String {
        format!("whsec_{}", self.key)
    }
}

/// All webhooks by name. Entries that cannot be parsed are left out.
pub fn all(access: &Access) -> BTreeMap<String, Webhook> {
    let all = secrets::all(access, SECRET_PREFIX).into_iter();
    all.filter_map(|(name, secret)| Some((name, serde_json::from_str(&secret.value).ok()?)))
        .collect()
}

/// Writes or removes a webhook.
///
/// # Errors
/// It cannot be stored on this device.
pub async fn set(access: &Access, name: &str, webhook: Option<&Webhook>) -> Result<()> {
    let value = webhook.and_then(|webhook| serde_json::to_string(webhook).ok());
    secrets::set(access, &format!("{SECRET_PREFIX}{name}"), value).await
}

/// Gives a new key to each webhook whose key a stolen device may know.
///
/// # Errors
/// As [`set`].
pub async fn renew_stolen_keys(access: &Access) -> Result<()> {
    for (name, secret) in secrets::all(access, SECRET_PREFIX) {
        if secrets::is_before_theft(access, secret.written_ms)
            && let Ok(webhook) = serde_json::from_str(&secret.value)
        {
            let key = Webhook::new_key();
            set(access, &name, Some(&Webhook { key, ..webhook })).await?;
        }
    }
    Ok(())
}
