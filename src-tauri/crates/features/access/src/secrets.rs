//! The household's secrets: the hash of its password, the key of its certificates, and webhooks.
//!
//! The ledger is copied to backups and never forgets, so they stay out of it. Each device keeps them in a file, and
//! fetches the files of the other members over TLS. Of two values with one name, the later one stays. The ledger only
//! records that something has changed.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{TryStreamExt, stream};
use kinfolio_catalog::{FeatureLevel, SettingsChange};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::household::peers::FileKind;
use kinfolio_core::household::settings::settings;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::record_settings;
use kinfolio_environment::{now_ms, random};
use kinfolio_node::Node;
use kinfolio_node::{DeviceId, OpenedFile, Role};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use crate::Access;

/// The hash of the household's password.
pub(crate) const PASSWORD: &str = "password";

/// The names of the root certificates begin with this.
pub const CERTIFICATES: &str = "root-certificate/";

/// Part of what signs the sessions on every device, so a new value ends all of them. It is written after a theft,
/// and divides the other secrets into earlier and later ones, whatever the clocks say.
pub const SESSIONS: &str = "sessions";

/// The time of a secret whose value is lost. Any other value replaces it.
const UNKNOWN_MS: i64 = i64::MIN;

/// Maximum size of another device's secrets.
const BYTES_MAX: usize = 4 << 20;

/// Time limit for fetching them.
const TIMEOUT: Duration = Duration::from_secs(10);

/// How often they are fetched if nothing is known to have changed.
const INTERVAL: Duration = Duration::from_secs(600);

/// The same while the ledger cannot say so. A revoked token depends on it.
const INTERVAL_WITHOUT_QUORUM: Duration = Duration::from_millis(700);

/// A secret. It has no `Debug`, so that it cannot be logged.
#[derive(Clone)]
pub struct Secret {
    /// Its text.
    pub value: String,
    /// When it was written, in Unix milliseconds. Later than the value that it replaced, whatever the clock says.
    pub written_ms: i64,
}

/// Ordered so that the greater one stays.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Entry {
    written_ms: i64,
    /// `None` if it was removed. A damaged file that lacks the field must not be read so.
    #[serde(deserialize_with = "Option::deserialize")]
    value: Option<String>,
}

type Entries = BTreeMap<String, Entry>;

/// This device's copy.
pub struct Secrets {
    file: StateFile<Entries>,
    entries: Mutex<Entries>,
    /// Locked while the file is written.
    writing: Mutex<()>,
    changes: watch::Sender<()>,
}

impl Secrets {
    /// If the file is lost or damaged, the other devices have its content. It may have had a password. So no password
    /// is right until one of them tells, or a person sets or removes it.
    pub fn read(path: PathBuf) -> Result<Self> {
        let file = StateFile::json(path);
        let entries = match file.read() {
            Err(error @ LibraryError::DamagedFile { .. }) => {
                tracing::warn!(%error, "no password is accepted: start another PC, or run `kinfolio password set`");
                let unknown = Entry {
                    written_ms: UNKNOWN_MS,
                    value: Some(String::new()),
                };
                Entries::from([(PASSWORD.to_owned(), unknown)])
            }
            read => read?.unwrap_or_default(),
        };
        Ok(Self {
            file,
            entries: Mutex::new(entries),
            writing: Mutex::new(()),
            changes: watch::Sender::new(()),
        })
    }

    /// What other members fetch.
    pub fn serve(&self) -> OpenedFile {
        let mut entries = self.entries.lock().clone();
        entries.retain(|_, entry| entry.written_ms != UNKNOWN_MS);
        let bytes = Bytes::from(encode(&entries));
        OpenedFile {
            size: bytes.len() as u64,
            pieces: Box::pin(stream::iter([Ok(bytes)])),
        }
    }

    /// Blocks until the change is on disk.
    fn change(&self, change: impl FnOnce(&mut Entries)) -> Result<()> {
        let _writing = self.writing.lock();
        let mut entries = self.entries.lock().clone();
        change(&mut entries);
        if entries != *self.entries.lock() {
            self.file.write(&entries)?;
            *self.entries.lock() = entries;
            self.changes.send_replace(());
        }
        Ok(())
    }
}

fn encode(entries: &Entries) -> Vec<u8> {
    serde_json::to_vec(entries).unwrap_or_default()
}

fn merge(entries: &mut Entries, others: Entries) {
    for (name, other) in others {
        if entries.get(&name).is_none_or(|own| *own < other) {
            entries.insert(name, other);
        }
    }
}

/// Whether this device has lost its secrets, and nobody has told it the password since.
pub fn is_password_unknown(access: &Access) -> bool {
    get(access, PASSWORD).is_some_and(|secret| secret.written_ms == UNKNOWN_MS)
}

/// Tells when the secrets on this device change.
pub fn watch(access: &Access) -> watch::Receiver<()> {
    access.secrets.changes.subscribe()
}

/// The secret with this name.
pub fn get(access: &Access, name: &str) -> Option<Secret> {
    let Entry { written_ms, value } = access.secrets.entries.lock().get(name)?.clone();
    value.map(|value| Secret { value, written_ms })
}

/// The secrets whose names begin with `prefix`, by the rest of their names.
pub fn all(access: &Access, prefix: &str) -> BTreeMap<String, Secret> {
    let entries = access.secrets.entries.lock();
    let secret = |(name, entry): (&String, &Entry)| {
        let name = name.strip_prefix(prefix)?.to_owned();
        let value = entry.value.clone()?;
        let written_ms = entry.written_ms;
        Some((name, Secret { value, written_ms }))
    };
    entries.iter().filter_map(secret).collect()
}

/// Whether a stolen device may know a secret that was written at this time.
pub fn is_before_theft(access: &Access, written_ms: i64) -> bool {
    get(access, SESSIONS).is_some_and(|theft| written_ms < theft.written_ms)
}

/// Writes or removes a secret, and tells the other devices to fetch it.
///
/// # Errors
/// It cannot be stored on this device.
pub async fn set(access: &Access, name: &str, value: Option<String>) -> Result<()> {
    let here = access.clone();
    let name = name.to_owned();
    let write = move |entries: &mut Entries| {
        let earlier = entries
            .iter()
            .filter(|(other, _)| **other == name || *other == SESSIONS || name == SESSIONS);
        let after = earlier
            .map(|(_, one)| one.written_ms.saturating_add(1))
            .max()
            .unwrap_or(0);
        let written_ms = now_ms().max(after);
        entries.insert(name, Entry { written_ms, value });
    };
    access
        .tasks()
        .blocking(move || here.secrets.change(write))
        .await?;
    if let Err(error) = announce(access).await {
        tracing::info!(%error, "the other devices get a changed secret later");
    }
    Ok(())
}

/// Removes the secrets whose names begin with `prefix`.
///
/// # Errors
/// As [`set`].
pub async fn remove_all(access: &Access, prefix: &str) -> Result<()> {
    for name in all(access, prefix).keys() {
        set(access, &format!("{prefix}{name}"), None).await?;
    }
    Ok(())
}

async fn announce(access: &Access) -> Result<()> {
    // Devices that join later fetch all secrets anyway.
    if !access.belongs() || access.node().status().members.len() < 2 {
        return Ok(());
    }
    feature_level::need(access, FeatureLevel::TOKENS).await?;
    let change = SettingsChange {
        secrets_version: Some(u64::from_be_bytes(random())),
        ..SettingsChange::default()
    };
    record_settings(access, change).await.map(drop)
}

/// Fetches the secrets of each member when it connects, and when the ledger says that they have changed.
#[derive(Default)]
pub(crate) struct Fetching {
    /// The version for which each reachable member was asked, and when.
    asked: BTreeMap<DeviceId, (u64, tokio::time::Instant)>,
}

impl Worker<Access> for Fetching {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Access> =
        Errors::Log("the household's secrets cannot be stored on this device");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    async fn round(&mut self, access: &Access) -> Result<Next> {
        let version = settings(access).secrets_version;
        let status = access.node().status();
        let members = status.members.iter().filter(|member| {
            let is_other_device = member.id != status.device.id && member.role != Role::Bucket;
            is_other_device && member.reachable && !member.first_release
        });
        let members: Vec<DeviceId> = members.map(|member| member.id).collect();
        let interval = if status.quorum || members.is_empty() {
            INTERVAL
        } else {
            INTERVAL_WITHOUT_QUORUM
        };
        self.asked.retain(|device, (known, when)| {
            members.contains(device) && *known == version && when.elapsed() < interval
        });
        let mut next = Next::Within(interval);
        for device in members {
            if self.asked.contains_key(&device) {
                continue;
            }
            let Ok(Some(others)) =
                tokio::time::timeout(TIMEOUT, fetch(access.node(), device)).await
            else {
                next = Next::Retry;
                continue;
            };
            let here = access.clone();
            let store = move || here.secrets.change(|entries| merge(entries, others));
            access.tasks().blocking(store).await?;
            self.asked
                .insert(device, (version, tokio::time::Instant::now()));
        }
        Ok(next)
    }
}

async fn fetch(node: &Node, device: DeviceId) -> Option<Entries> {
    let kind = FileKind::Secrets;
    let id = [0; 32];
    let opened = node.fetch(device, kind.file(id), 0).await;
    let mut pieces = opened.ok()?.pieces;
    let mut bytes = Vec::new();
    while let Some(piece) = pieces.try_next().await.ok()? {
        bytes.extend(piece);
        if bytes.len() > BYTES_MAX {
            return None;
        }
    }
    serde_json::from_slice(&bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn devices_end_with_the_same_secrets_in_any_order() {
        let entry = |written_ms, value: Option<&str>| {
            let value = value.map(str::to_owned);
            Entries::from([("password".to_owned(), Entry { written_ms, value })])
        };
        let written = [
            entry(1, Some("z")),
            entry(2, None),
            entry(2, Some("a")),
            entry(2, Some("b")),
        ];
        for first in 0..written.len() {
            for is_reversed in [false, true] {
                let mut order = written.to_vec();
                order.rotate_left(first);
                if is_reversed {
                    order.reverse();
                }
                let mut entries = Entries::new();
                order
                    .into_iter()
                    .for_each(|others| merge(&mut entries, others));
                assert!(entries == written[3], "{first} {is_reversed}");
            }
        }
    }
}
