//! Webhooks: tells other programs which photos have changed, signed as Standard Webhooks specifies.
//!
//! A webhook is one of the household's secrets. The device on which it was created calls it, and records in its device
//! store how far it has come. Every change is delivered at least once, in order.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::http::{StatusCode, header};
use base64::prelude::{BASE64_STANDARD, Engine};
use futures_util::future::BoxFuture;
use hmac::{Hmac, Mac};
use kinfolio_api_types::Problem;
use kinfolio_api_types::access::{NewWebhook, WebhookBody, WebhookCreated};
use kinfolio_api_types::event::ChangesBody;
use kinfolio_environment::PerProcess;
use kinfolio_environment::random;
use kinfolio_library::access::webhooks::{self, Webhook};
use kinfolio_library::{Library, LibraryError, change_feed, secrets};
use kinfolio_monitoring::metrics::WEBHOOKS_FAILING;
use kinfolio_monitoring::outgoing;
use parking_lot::Mutex;
use serde_json::json;
use sha2::Sha256;
use tokio::time::Instant;
use url::{Host, Url};

/// People choose the lines about HTTP with `KINFOLIO_LOG=kinfolio_http`.
const LOG_TARGET: &str = "kinfolio_http::webhooks";

const WEBHOOKS_MAX: usize = 20;
const NAME_CHARS_MAX: usize = 60;
const URL_BYTES_MAX: usize = 2000;
/// About this many photos are in one call.
const PAGE: usize = 500;
/// How often new changes are looked for, and the first pause after a failed call.
const INTERVAL: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(600);
/// While calls follow each other without a pause, the progress is saved this often. Each save waits for the disk.
const SAVE_INTERVAL: Duration = Duration::from_secs(10);

/// The state of the webhooks that this process calls, by their ids.
static STATES: PerProcess<Mutex<BTreeMap<String, State>>> = PerProcess::new(Mutex::default);

#[derive(Clone, Default)]
struct State {
    height: u64,
    failures: u32,
    /// Why the last call failed, and when to try again.
    trouble: Option<(String, Instant)>,
}

fn all(library: &Library) -> BTreeMap<String, Webhook> {
    webhooks::all(library.access())
}

fn describe(name: String, webhook: &Webhook) -> WebhookBody {
    let state = STATES.lock().get(&webhook.id).cloned();
    WebhookBody {
        name,
        origin: Url::parse(&webhook.url)
            .map(|url| url.origin().ascii_serialization())
            .unwrap_or_default(),
        device: webhook.device.clone(),
        height: state.as_ref().map(|state| state.height),
        trouble: state.and_then(|state| Some(state.trouble?.0)),
    }
}

/// The household's webhooks, with the state of those that this process calls.
pub fn list(library: &Library) -> Vec<WebhookBody> {
    all(library)
        .into_iter()
        .map(|(name, webhook)| describe(name, &webhook))
        .collect()
}

/// Adds a webhook, which this device calls for all later changes.
pub async fn create(library: &Library, new: NewWebhook) -> Result<WebhookCreated, Problem> {
    let is_plain = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_');
    if !(1..=NAME_CHARS_MAX).contains(&new.name.chars().count()) || !new.name.chars().all(is_plain)
    {
        let detail = format!(
            "a webhook needs a name of 1 to {NAME_CHARS_MAX} letters, digits, - and _: choose another"
        );
        return Err(Problem::bad_request("bad_webhook", detail));
    }
    if !is_allowed(&new.url) {
        let detail = "a webhook needs an address that begins with http:// or https:// and is not link-local: correct it";
        return Err(Problem::bad_request("bad_webhook", detail));
    }
    let known = all(library);
    if known.contains_key(&new.name) {
        let detail = format!(
            "there is already a webhook with the name {:?}: remove it first",
            new.name
        );
        return Err(Problem::new(StatusCode::CONFLICT, "webhook_exists", detail));
    }
    if known.len() >= WEBHOOKS_MAX {
        let what = "webhooks";
        let max = WEBHOOKS_MAX;
        return Err(LibraryError::TooMany { what, max }.into());
    }
    let webhook = Webhook {
        id: hex::encode(random::<8>()),
        url: new.url,
        key: Webhook::new_key(),
        device: library.core().device().to_string(),
        height: library.core().projection().height(),
    };
    webhooks::set(library.access(), &new.name, Some(&webhook)).await?;
    Ok(WebhookCreated {
        secret: webhook.secret(),
        details: describe(new.name, &webhook),
    })
}

/// Removes a webhook, whichever device calls it.
pub async fn remove(library: &Library, name: &str) -> Result<(), Problem> {
    if !all(library).contains_key(name) {
        let detail =
            format!("there is no webhook with the name {name:?}: `kinfolio webhooks` lists them");
        return Err(Problem::not_found("webhook_unknown", detail));
    }
    Ok(webhooks::set(library.access(), name, None).await?)
}

/// Clouds answer with their credentials at link-local addresses.
fn is_allowed(url: &str) -> bool {
    let Some(url) = Url::parse(url).ok().filter(|_| url.len() <= URL_BYTES_MAX) else {
        return false;
    };
    let is_link_local = match url.host() {
        Some(Host::Ipv4(address)) => address.is_link_local(),
        Some(Host::Ipv6(address)) => match address.to_canonical() {
            IpAddr::V4(address) => address.is_link_local(),
            IpAddr::V6(address) => address.is_unicast_link_local(),
        },
        Some(Host::Domain(_)) | None => false,
    };
    matches!(url.scheme(), "http" | "https") && !is_link_local
}

/// Calls this device's webhooks until the library closes.
pub fn deliver(library: Library) -> BoxFuture<'static, ()> {
    Box::pin(keep_delivering(library))
}

async fn keep_delivering(library: Library) {
    let store = library.core().layout().store();
    let progress = store.json::<BTreeMap<String, u64>>("webhooks");
    // If the progress is lost, changes are delivered again.
    let mut delivered = progress.read().ok().flatten().unwrap_or_default();
    let mut saved = delivered.clone();
    let mut saved_at = Instant::now();
    let device = library.core().device().to_string();
    let mut secrets = secrets::watch(library.access());
    let work = async {
        loop {
            let mut own = all(&library);
            own.retain(|_, webhook| webhook.device == device);
            let calls = own.iter().map(|(name, webhook)| {
                let height = delivered.get(&webhook.id).copied();
                advance(&library, name, webhook, height.unwrap_or(webhook.height))
            });
            let states: BTreeMap<_, _> = futures_util::future::join_all(calls)
                .await
                .into_iter()
                .collect();
            let heights: BTreeMap<_, _> = states
                .iter()
                .map(|(id, state)| (id.clone(), state.height))
                .collect();
            let failing = states
                .values()
                .filter(|state| state.trouble.is_some())
                .count();
            WEBHOOKS_FAILING.store(failing as u64, Ordering::Relaxed);
            *STATES.lock() = states;
            let is_idle = heights == delivered;
            delivered = heights;
            if delivered != saved && (is_idle || saved_at.elapsed() >= SAVE_INTERVAL) {
                if let Err(error) = progress.write(&delivered) {
                    tracing::warn!(target: LOG_TARGET, %error, "webhooks will be called again after a restart");
                }
                saved.clone_from(&delivered);
                saved_at = Instant::now();
            }
            if is_idle {
                // The library, and with it the sender, lives as long as this.
                let _ = if own.is_empty() {
                    Ok(secrets.changed().await)
                } else {
                    tokio::time::timeout(INTERVAL, secrets.changed()).await
                };
            }
        }
    };
    library
        .core()
        .tasks()
        .closing()
        .run_until_cancelled(work)
        .await;
}

/// Delivers the next page of changes, if there is one and it is time.
async fn advance(library: &Library, name: &str, webhook: &Webhook, height: u64) -> (String, State) {
    let mut state = STATES.lock().get(&webhook.id).cloned().unwrap_or_default();
    state.height = height;
    let is_due = state
        .trouble
        .as_ref()
        .is_none_or(|(_, next)| *next <= Instant::now());
    if is_due && height != library.core().projection().height() {
        match call(library, webhook, height).await {
            Ok(height) => {
                state = State {
                    height,
                    ..State::default()
                }
            }
            Err(trouble) => {
                if state.failures == 0 {
                    tracing::warn!(target: LOG_TARGET, name, trouble, "a webhook failed and will be called again");
                }
                let pause = INTERVAL
                    .saturating_mul(1 << state.failures.min(16))
                    .min(PAUSE_MAX);
                state.failures += 1;
                state.trouble = Some((trouble, Instant::now() + pause));
            }
        }
    }
    (webhook.id.clone(), state)
}

/// Returns the height up to which changes are delivered now.
async fn call(library: &Library, webhook: &Webhook, since: u64) -> Result<u64, String> {
    let page = change_feed::since(library.without_hidden().core(), since, PAGE)
        .await
        .map_err(|error| error.to_string())?;
    if page.ids.is_empty() {
        return Ok(page.height);
    }
    let now = kinfolio_environment::now();
    let body = json!({ "type": "photos.changed", "timestamp": now.to_string(), "data": ChangesBody::from(&page) });
    let body = body.to_string();
    let now = now.as_second();
    let id = format!("msg_{}_{since}_{}", webhook.id, page.height);
    let request = outgoing::client()?
        .post(&webhook.url)
        .header(header::CONTENT_TYPE, "application/json")
        .header(
            "webhook-signature",
            signature(&webhook.key, &format!("{id}.{now}.{body}")),
        )
        .header("webhook-id", id)
        .header("webhook-timestamp", now);
    outgoing::send(request.body(body))
        .await
        .map(|()| page.height)
}

fn signature(key: &str, content: &str) -> String {
    let mac = Hmac::<Sha256>::new_from_slice(&BASE64_STANDARD.decode(key).unwrap_or_default());
    let mac = mac
        .expect("HMAC takes keys of any length")
        .chain_update(content);
    format!("v1,{}", BASE64_STANDARD.encode(mac.finalize().into_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_web_addresses_are_called() {
        for url in [
            "https://example.org/hook?key=1",
            "http://192.168.1.9:8123/api/webhook/a",
        ] {
            assert!(is_allowed(url), "{url}");
        }
        for url in [
            "",
            "example.org",
            "file:///etc/passwd",
            "http://169.254.7.7/",
            "http://[fe80::1]/",
        ] {
            assert!(!is_allowed(url), "{url}");
        }
    }
}
