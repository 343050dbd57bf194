//! The worker that brings originals into the backup although this device does not have them. `storing` can upload only
//! local files.
//!
//! For example, a household changes from a disk to a cloud, and some old videos are only on the disk because no PC
//! keeps them. [`Moving`] copies them from the disk to the cloud, and warns while it cannot. In the same way it copies
//! an earlier generation of an original that was purged and added again.
//!
//! An original that may be in the backup already is only verified and recorded. Another PC may have stored it in the
//! same folder under another path, or it was missing once and the right disk is back.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::time::Duration;

use futures_util::{StreamExt, TryStreamExt};
use kinfolio_backup_branches::store_error;
use kinfolio_backup_store::{BackupStore, BackupStoreError};
use kinfolio_catalog::{Cursor, FileHash, Height};
use kinfolio_core::backup_name::address_of;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::stores::ByteStream;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use tokio::time::{Instant, sleep};

use crate::metered::transfer_kind;
use crate::original_check::{open_at, original_id};
use crate::work::Work;
use crate::{Backup, messages, origin, storing};

/// Photos looked up in one step.
const PHOTOS_PER_STEP: usize = 256;

/// After going through the awaited originals, the worker pauses this many times as long as that took, up to
/// [`REST_MAX`].
const REST_FACTOR: u32 = 20;
const REST_MAX: Duration = Duration::from_secs(30);

/// The originals that are neither on this device nor in the backup, each with the number of other addresses that have
/// it. Another PC may still store one under its own path. The catalogue does not list that as a change, so these are
/// polled.
type Awaited = BTreeMap<FileHash, usize>;

/// The worker that copies originals from an earlier backup or generation.
#[derive(Default)]
pub(crate) struct Moving {
    /// The [`BackupStore::opening`] for which the other fields are valid.
    opening: Option<u64>,
    /// How far the catalogue was searched.
    seen: Cursor,
    awaited: Awaited,
    stranded: Stranded,
}

/// The originals that no device has, and that could not be copied.
#[derive(Default)]
struct Stranded {
    originals: BTreeSet<FileHash>,
    /// The addresses of the backups that have them.
    addresses: BTreeSet<String>,
}

/// An original that this device lacks, and that this backup or another may have.
struct Candidate {
    id: FileHash,
    size: u64,
    generation: Height,
    /// The other addresses at which it was stored.
    addresses: Vec<String>,
    is_on_a_device: bool,
    /// Whether another version can take its place. Such an original is copied if possible, but its loss is not
    /// reported.
    is_needless: bool,
}

impl Worker<Backup> for Moving {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> = Errors::Log("cannot copy originals from an earlier backup");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::BackupDisk];
    const COLLECT: Duration = Duration::from_secs(2);
    const PAUSES: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(30));

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        // Other work reports what is wrong with the backup.
        let store = backup.connection().open().await.and_then(Result::ok);
        let Some(store) = store.filter(|store| store.is_marked() && backup.may_record()) else {
            return Ok(Next::Change);
        };
        if !backup.power().allows(transfer_kind(&store)) {
            return Ok(Next::Change);
        }
        if self.opening != Some(store.opening()) {
            *self = Self {
                opening: Some(store.opening()),
                ..Self::default()
            };
        }
        // One stranded original is tried. If that works, the earlier backup is back, and all originals are searched
        // again.
        let count = self.stranded.originals.len();
        let sample = Vec::from_iter(self.stranded.originals.first().copied());
        self.copy(backup, &store, sample).await?;
        if self.stranded.originals.len() < count {
            (self.seen, self.stranded) = Default::default();
        }
        loop {
            let seen = self.seen;
            let (ids, upto) = backup
                .read(move |view| Ok(view.changes(seen, PHOTOS_PER_STEP)?))
                .await?;
            self.copy(backup, &store, ids).await?;
            if std::mem::replace(&mut self.seen, upto) == upto {
                break;
            }
        }
        for ids in self
            .changed_records(backup, &store)
            .await?
            .chunks(PHOTOS_PER_STEP)
        {
            self.copy(backup, &store, ids.to_vec()).await?;
        }
        let (count @ 1.., Some(earlier)) = (
            self.stranded.originals.len(),
            self.stranded.addresses.first(),
        ) else {
            backup.connection().clear_problem(Work::Moving);
            return Ok(Next::Change);
        };
        let trouble = messages::ONLY_IN_EARLIER
            .with("earlier", earlier)
            .with("count", count)
            .with("bucket", store.local_name());
        backup.connection().report_problem(Work::Moving, trouble);
        Ok(Next::Retry)
    }
}

impl Moving {
    /// The awaited originals that have got or lost a record in some backup.
    async fn changed_records(&self, backup: &Backup, store: &BackupStore) -> Result<Vec<FileHash>> {
        if self.awaited.is_empty() {
            return Ok(Vec::new());
        }
        let awaited = self.awaited.clone();
        let name = store.to_string();
        let read = backup.read(move |view| {
            let began = Instant::now();
            let mut changed = Vec::new();
            for (id, addresses) in awaited {
                let stored = view.stored(&id)?;
                if stored.iter().any(|(holder, _)| *holder == name)
                    || other_addresses(stored, &name).len() != addresses
                {
                    changed.push(id);
                }
            }
            Ok((changed, began.elapsed()))
        });
        let (changed, took) = read.await?;
        sleep(REST_MAX.min(took * REST_FACTOR)).await;
        Ok(changed)
    }

    /// Verifies or copies those of `ids` that are neither on this device nor recorded in the backup, and records them
    /// as stored. Updates which originals are awaited and stranded.
    async fn copy(
        &mut self,
        backup: &Backup,
        store: &BackupStore,
        ids: Vec<FileHash>,
    ) -> Result<()> {
        let mut stored = Vec::new();
        let mut stranded = Vec::new();
        let (candidates, awaited) = find_absent(backup, store.to_string(), ids.clone()).await?;
        for candidate in candidates {
            let _permit = backup.power().wait_for(transfer_kind(store)).await;
            let object = original_id(candidate.id, candidate.generation);
            // Verifying downloads the file. In a cloud that is done only if no device has the original.
            let mut is_there = (store.is_folder() || !candidate.is_on_a_device)
                && store.verify_original(object, candidate.size).await.is_ok();
            if !is_there
                && let Some(bytes) =
                    fetch_elsewhere(backup, store, candidate.id, candidate.size, 0).await?
            {
                match store.put_original(object, candidate.size, bytes).await {
                    Err(error) if error.affects_whole_backup() => return Err(store_error(error)),
                    put => is_there = put.is_ok(),
                }
            }
            if is_there {
                stored.push((candidate.generation, candidate.id));
            } else if !candidate.is_on_a_device
                && !candidate.is_needless
                && !candidate.addresses.is_empty()
            {
                stranded.push(candidate.id);
                self.stranded.addresses.extend(candidate.addresses);
            }
        }
        storing::record_stored(backup, store, stored).await?;
        for id in &ids {
            self.stranded.originals.remove(id);
            self.awaited.remove(id);
        }
        self.awaited.extend(awaited);
        self.stranded.originals.extend(stranded);
        Ok(())
    }
}

/// Finds those of `ids` that are neither on this device nor recorded in the backup `name`. Returns the candidates that
/// some backup may have, and all of them as awaited.
async fn find_absent(
    backup: &Backup,
    name: String,
    ids: Vec<FileHash>,
) -> Result<(Vec<Candidate>, Awaited)> {
    let here = backup.clone();
    let holders = CopyHolders::of(backup);
    let read = backup.read(move |view| {
        let mut found = Vec::new();
        let mut awaited = Awaited::new();
        for (id, generation) in view.not_stored_with_needless(&name, &ids)? {
            // The upload queue leaves out a needless version (a replaced file that no device has to keep), even if it
            // was just downloaded on demand, so it is handled here.
            let is_needless = view.is_needless(&id)?;
            if here.stores().originals.can_read(&id) && !is_needless {
                continue;
            }
            let addresses = other_addresses(view.stored(&id)?, &name);
            awaited.insert(id, addresses.len());
            if (generation > 0 || !addresses.is_empty() || view.times_lost(&name, &id)? > 0)
                && let Some(photo) = view.photo(&id)?
            {
                let is_on_a_device = !holders.copies(view, &id)?.devices.is_empty();
                found.push(Candidate {
                    id,
                    size: photo.size,
                    generation,
                    addresses,
                    is_on_a_device,
                    is_needless,
                });
            }
        }
        Ok((found, awaited))
    });
    read.await
}

/// The addresses in the records `stored`, except for that of the backup `name`.
fn other_addresses(stored: Vec<(String, i64)>, name: &str) -> Vec<String> {
    let addresses = stored
        .into_iter()
        .map(|(other, _)| address_of(&other).to_owned());
    addresses
        .filter(|address| address != address_of(name))
        .collect()
}

/// Reads an original that `store` does not have in its current generation. `None` if no other copy can be read.
///
/// Earlier generations in `store` are tried first: a device that imported the file again without knowing of a purge has
/// stored it so. Then the other backups in the original's records are tried.
pub(crate) async fn fetch_elsewhere(
    backup: &Backup,
    store: &BackupStore,
    id: FileHash,
    size: u64,
    offset: u64,
) -> Result<Option<ByteStream>> {
    let read = backup.read(move |view| {
        // A pending edit of another device must not make this device contact a new server, so a cloud needs a decided
        // record.
        let mut stored = view.stored(&id)?;
        let agreed = view.snapshot().settings()?.backup;
        let decided = view.snapshot().stored(&id)?;
        stored.retain(|(name, _)| {
            name.starts_with("file:")
                || agreed.as_ref() == Some(name)
                || decided.iter().any(|(holder, _)| holder == name)
        });
        Ok((
            view.generation(&id)?,
            view.earlier_generations(&id)?,
            stored,
        ))
    });
    let (generation, earlier, stored) = read.await?;
    let mut sources: Vec<_> = earlier
        .into_iter()
        .map(|earlier| (store.clone(), earlier))
        .collect();
    for address in other_addresses(stored, &store.to_string()) {
        let opened = origin::open_existing(
            backup.layout().root(),
            &address,
            backup.connection().keys.seal(),
        )
        .await;
        sources.extend(opened.ok().map(|other| (other, generation)));
    }
    for (store, generation) in sources {
        match open_at(&store, original_id(id, generation), size, offset).await {
            Ok(bytes) => return Ok(Some(bytes.map_err(io::Error::other).boxed())),
            Err(BackupStoreError::Missing { .. }) => {}
            Err(error) => {
                tracing::debug!(%id, %error, "an earlier copy of an original cannot be read");
            }
        }
    }
    Ok(None)
}
