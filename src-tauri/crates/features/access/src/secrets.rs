//! The household's secrets, such as the hash of its password, the key of its certificates, and its webhooks. They are a
//! map from names to texts, which all devices share.
//!
//! The ledger is copied to backups and never forgets. If the secrets were in the ledger, a person who found an old
//! backup disk would have the certificate's key. So each device keeps them in a file, and the worker `Fetching` merges
//! the files of the other members into it over TLS. The ledger only records that something has changed.
//!
//! Of two values with one name, the one that was written later wins. A removed secret stays as an entry without a
//! value. Otherwise a PC that was off would bring the old value back.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{TryStreamExt, stream};
use kinfolio_catalog::SettingsChange;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::household::peers::FileKind;
use kinfolio_core::household::settings::settings;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::record_settings;
use kinfolio_environment::{now_ms, random};
use kinfolio_node::Node;
use kinfolio_node::{DeviceId, OpenedFile, Role};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use crate::Access;

/// The name of the secret with the hash of the household's password.
pub(crate) const PASSWORD: &str = "password";

/// The names of the root certificates begin with this.
pub const CERTIFICATES: &str = "root-certificate/";

/// The name of a secret that is written when a theft is reported. Its value goes into the signature of sessions on
/// every device, so a new value ends all of them. Its time also divides the other secrets into those from before and
/// after the theft, whatever the clocks say (see [`is_before_theft`]).
pub const SESSIONS: &str = "sessions";

/// The time of the placeholder for a password that was lost with the file. Any real entry is later and replaces it.
const UNKNOWN_MS: i64 = i64::MIN;

/// Maximum size of another device's secrets.
const BYTES_MAX: usize = 4 << 20;

/// The time limit for fetching one device's secrets.
const TIMEOUT: Duration = Duration::from_secs(10);

/// How often the secrets are fetched if nothing is known to have changed.
const INTERVAL: Duration = Duration::from_secs(600);

/// How often they are fetched while there is no majority, and so no block can announce a change. The revocation of a
/// token then travels as a secret (`tokens.rs`), and must arrive quickly.
const INTERVAL_WITHOUT_QUORUM: Duration = Duration::from_millis(700);

/// A secret. It has no `Debug`, so that it cannot be logged.
#[derive(Clone)]
pub struct Secret {
    /// The secret's text.
    pub value: String,
    /// When the secret was written, in Unix milliseconds. This is later than the time of the value that it replaced,
    /// even if the clock is behind.
    pub written_ms: i64,
}

/// A stored value. Of two entries the greater one wins, so the order of the fields matters: the time decides, and the
/// value breaks a tie in the same way on every device.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Entry {
    written_ms: i64,
    /// `None` if the secret was removed. `deserialize_with` makes the field mandatory, so that a damaged file which
    /// lacks it is not read as a removal.
    #[serde(deserialize_with = "Option::deserialize")]
    value: Option<String>,
}

type Entries = BTreeMap<String, Entry>;

/// This device's copy of the household's secrets.
pub struct Secrets {
    file: StateFile<Entries>,
    entries: Mutex<Entries>,
    /// Is locked during a whole change, so that changes cannot overwrite each other while readers go on.
    writing: Mutex<()>,
    changes: watch::Sender<()>,
}

impl Secrets {
    /// Reads this device's file. A damaged file may have held a password, and starting without one would unlock the
    /// hidden photos. So the password becomes a placeholder that nothing matches, until another device sends its
    /// secrets or a person sets or removes the password.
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

    /// The secrets as the file that other members fetch. The placeholder for a lost password is left out.
    pub fn serve(&self) -> OpenedFile {
        let mut entries = self.entries.lock().clone();
        entries.retain(|_, entry| entry.written_ms != UNKNOWN_MS);
        let bytes = Bytes::from(encode(&entries));
        OpenedFile {
            size: bytes.len() as u64,
            pieces: Box::pin(stream::iter([Ok(bytes)])),
        }
    }

    /// Applies `change`, and blocks until the result is on disk. Readers see the result only after that.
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

/// Keeps the greater entry for each name. The result does not depend on the order in which devices meet.
fn merge(entries: &mut Entries, others: Entries) {
    for (name, other) in others {
        if entries.get(&name).is_none_or(|own| *own < other) {
            entries.insert(name, other);
        }
    }
}

/// Whether this device has lost its secrets, and has not got the password from another device or a person since.
pub fn is_password_unknown(access: &Access) -> bool {
    get(access, PASSWORD).is_some_and(|secret| secret.written_ms == UNKNOWN_MS)
}

/// A receiver that is notified whenever the secrets on this device change.
pub fn watch(access: &Access) -> watch::Receiver<()> {
    access.secrets.changes.subscribe()
}

/// The secret with this name. `None` if it was never set or was removed.
pub fn get(access: &Access, name: &str) -> Option<Secret> {
    let Entry { written_ms, value } = access.secrets.entries.lock().get(name)?.clone();
    value.map(|value| Secret { value, written_ms })
}

/// Whether this device knows of a secret with this name, even if that was removed.
pub(crate) fn was_ever_written(access: &Access, name: &str) -> bool {
    access.secrets.entries.lock().contains_key(name)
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

/// Whether a secret with this time was written before the last reported theft, so that the stolen device may know it.
pub fn is_before_theft(access: &Access, written_ms: i64) -> bool {
    get(access, SESSIONS).is_some_and(|theft| written_ms < theft.written_ms)
}

/// Writes or removes a secret, and tells the other devices to fetch it.
///
/// # Errors
/// It cannot be stored on this device.
pub async fn set(access: &Access, name: &str, value: Option<String>) -> Result<()> {
    let handle = access.clone();
    let name = name.to_owned();
    let write = move |entries: &mut Entries| {
        // The new entry must be later than the one that it replaces and than the last theft, even if this device's
        // clock is behind. The entry for a theft must be later than all entries.
        let earlier = entries
            .iter()
            .filter(|(other, _)| **other == name || *other == SESSIONS || name == SESSIONS);
        let earliest_ms = earlier
            .map(|(_, entry)| entry.written_ms.saturating_add(1))
            .max()
            .unwrap_or(0);
        let written_ms = now_ms().max(earliest_ms);
        entries.insert(name, Entry { written_ms, value });
    };
    access
        .tasks()
        .blocking(move || handle.secrets.change(write))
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

/// Records a new random `secrets_version` in the ledger, which makes the other devices fetch the secrets.
async fn announce(access: &Access) -> Result<()> {
    // Devices that join later fetch all secrets anyway.
    // `belongs` is false on a restored device, which is no member before its first edit.
    if !access.belongs() || access.node().status().members.len() < 2 {
        return Ok(());
    }
    let change = SettingsChange {
        secrets_version: Some(u64::from_be_bytes(random())),
        ..SettingsChange::default()
    };
    record_settings(access, change).await.map(drop)
}

/// Fetches the secrets of each member when it connects, and when the ledger says that they have changed.
#[derive(Default)]
pub(crate) struct Fetching {
    /// For each reachable member whose secrets were fetched: the `secrets_version` at that time, and when it was.
    fetched: BTreeMap<DeviceId, (u64, tokio::time::Instant)>,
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
            is_other_device && member.reachable
        });
        let members: Vec<DeviceId> = members.map(|member| member.id).collect();
        let interval = if status.quorum || members.is_empty() {
            INTERVAL
        } else {
            INTERVAL_WITHOUT_QUORUM
        };
        // A member without an entry is asked below.
        self.fetched.retain(|device, (fetched_version, when)| {
            members.contains(device) && *fetched_version == version && when.elapsed() < interval
        });
        let mut next = Next::Within(interval);
        for device in members {
            if self.fetched.contains_key(&device) {
                continue;
            }
            let Ok(Some(others)) =
                tokio::time::timeout(TIMEOUT, fetch(access.node(), device)).await
            else {
                next = Next::Retry;
                continue;
            };
            let handle = access.clone();
            let store = move || handle.secrets.change(|entries| merge(entries, others));
            access.tasks().blocking(store).await?;
            self.fetched
                .insert(device, (version, tokio::time::Instant::now()));
        }
        Ok(next)
    }
}

/// Downloads and parses a device's secrets. `None` after any failure.
async fn fetch(node: &Node, device: DeviceId) -> Option<Entries> {
    let kind = FileKind::Secrets;
    // A device has only one such file, so the id has no meaning.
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
