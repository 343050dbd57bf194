//! Originals that are not on this device, and that the backup lacks or has under another name. They are copied from an
//! earlier backup or an earlier generation. If another PC has stored them in this folder under another path, they are
//! only checked. So are those that were missing once, because the right disk may be back.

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
use kinfolio_core::services::ByteStream;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use tokio::time::{Instant, sleep};

use crate::metered::transfer_to;
use crate::original_check::{open_at, original_id};
use crate::work::Work;
use crate::{Backup, messages, origin, storing};

/// Photos looked up in one step.
const LOOK_MAX: usize = 256;

/// The pause after a look at the awaited originals is this many times as long as the look took.
const REST_PER_LOOK: u32 = 20;
const REST_MAX: Duration = Duration::from_secs(30);

/// Originals that are neither here nor in the backup, each with the number of other addresses that had it. Another
/// PC may still store one under its own path, and the catalogue does not list that as a change.
type Awaited = BTreeMap<FileHash, usize>;

#[derive(Default)]
pub(crate) struct Moving {
    /// The opening of the backup.
    opening: Option<u64>,
    seen: Cursor,
    awaited: Awaited,
    /// Originals that no device has and that could not be copied, and the backups that have them.
    stranded: (BTreeSet<FileHash>, BTreeSet<String>),
}

/// An original that may be in a backup.
struct Candidate {
    id: FileHash,
    size: u64,
    generation: Height,
    /// The other addresses at which it was stored.
    addresses: Vec<String>,
    is_on_a_device: bool,
    /// Whether another version can take its place. It is copied if possible, but its loss is no trouble.
    is_needless: bool,
}

impl Worker<Backup> for Moving {
    const WORK: power::Work = power::Work::InternetTransfer;
    const ASKS_POWER_ITSELF: bool = true;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Backup> = Errors::Log("cannot copy originals from an earlier backup");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalogue, Trigger::BackupDisk];
    const COLLECT: Duration = Duration::from_secs(2);
    const PAUSES: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(30));

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        // Other work reports what is wrong with the backup.
        let store = backup.connection().open().await.and_then(Result::ok);
        let Some(store) = store.filter(|store| store.is_marked() && backup.may_record()) else {
            return Ok(Next::Change);
        };
        if !backup.power().allows(transfer_to(&store)) {
            return Ok(Next::Change);
        }
        if self.opening != Some(store.opening()) {
            *self = Self {
                opening: Some(store.opening()),
                ..Self::default()
            };
        }
        // One of them shows whether it is worth trying all again.
        let count = self.stranded.0.len();
        self.copy(
            backup,
            &store,
            self.stranded.0.first().copied().into_iter().collect(),
        )
        .await?;
        if self.stranded.0.len() < count {
            (self.seen, self.stranded) = Default::default();
        }
        loop {
            let seen = self.seen;
            let (ids, upto) = backup
                .read(move |view| Ok(view.changes(seen, LOOK_MAX)?))
                .await?;
            self.copy(backup, &store, ids).await?;
            if std::mem::replace(&mut self.seen, upto) == upto {
                break;
            }
        }
        for ids in self.changed_records(backup, &store).await?.chunks(LOOK_MAX) {
            self.copy(backup, &store, ids.to_vec()).await?;
        }
        let (count @ 1.., Some(earlier)) = (self.stranded.0.len(), self.stranded.1.first()) else {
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
    /// The awaited originals whose records have changed.
    async fn changed_records(&self, backup: &Backup, store: &BackupStore) -> Result<Vec<FileHash>> {
        if self.awaited.is_empty() {
            return Ok(Vec::new());
        }
        let awaited = self.awaited.clone();
        let name = store.to_string();
        let look = backup.read(move |view| {
            let began = Instant::now();
            let mut changed = Vec::new();
            for (id, addresses) in awaited {
                let stored = view.stored(&id)?;
                if stored.iter().any(|(one, _)| *one == name)
                    || other_addresses(stored, &name).len() != addresses
                {
                    changed.push(id);
                }
            }
            Ok((changed, began.elapsed()))
        });
        let (changed, took) = look.await?;
        sleep(REST_MAX.min(took * REST_PER_LOOK)).await;
        Ok(changed)
    }

    async fn copy(
        &mut self,
        backup: &Backup,
        store: &BackupStore,
        ids: Vec<FileHash>,
    ) -> Result<()> {
        let mut stored = Vec::new();
        let mut stranded = Vec::new();
        let (candidates, awaited) = absent(backup, store.to_string(), ids.clone()).await?;
        for one in candidates {
            let _permit = backup.power().wait_for(transfer_to(store)).await;
            let object = original_id(one.id, one.generation);
            let mut is_there = (store.is_folder() || !one.is_on_a_device)
                && store.verify_original(object, one.size).await.is_ok();
            if !is_there
                && let Some(bytes) = fetch_elsewhere(backup, store, one.id, one.size, 0).await?
            {
                match store.put_original(object, one.size, bytes).await {
                    Err(error) if error.is_about_all() => return Err(store_error(error)),
                    put => is_there = put.is_ok(),
                }
            }
            if is_there {
                stored.push((one.generation, one.id));
            } else if !one.is_on_a_device && !one.is_needless && !one.addresses.is_empty() {
                stranded.push(one.id);
                self.stranded.1.extend(one.addresses);
            }
        }
        storing::record_stored(backup, store, stored).await?;
        for id in &ids {
            self.stranded.0.remove(id);
            self.awaited.remove(id);
        }
        self.awaited.extend(awaited);
        self.stranded.0.extend(stranded);
        Ok(())
    }
}

/// Of the originals that are neither here nor in the backup, those that a backup may have, and all of them.
async fn absent(
    backup: &Backup,
    name: String,
    ids: Vec<FileHash>,
) -> Result<(Vec<Candidate>, Awaited)> {
    let here = backup.clone();
    let places = CopyHolders::of(backup);
    let look = backup.read(move |view| {
        let mut found = Vec::new();
        let mut awaited = Awaited::new();
        for (id, generation) in view.not_stored_with_needless(&name, &ids)? {
            // The upload queue leaves out a needless version, even if it was just downloaded on demand.
            let is_needless = view.is_needless(&id)?;
            if here.stores().originals.can_read(&id) && !is_needless {
                continue;
            }
            let addresses = other_addresses(view.stored(&id)?, &name);
            awaited.insert(id, addresses.len());
            if (generation > 0 || !addresses.is_empty() || view.times_lost(&name, &id)? > 0)
                && let Some(photo) = view.photo(&id)?
            {
                let is_on_a_device = !places.copies(view, &id)?.devices.is_empty();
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
    look.await
}

fn other_addresses(stored: Vec<(String, i64)>, name: &str) -> Vec<String> {
    let addresses = stored
        .into_iter()
        .map(|(other, _)| address_of(&other).to_owned());
    addresses
        .filter(|address| address != address_of(name))
        .collect()
}

/// Reads an original that `store` does not have under its name. A device that imported it again without knowing of a
/// purge has stored it as an earlier generation. Or it is in an earlier backup.
pub(crate) async fn fetch_elsewhere(
    backup: &Backup,
    store: &BackupStore,
    id: FileHash,
    size: u64,
    offset: u64,
) -> Result<Option<ByteStream>> {
    let look = backup.read(move |view| {
        // A pending edit of another device must not make this one contact a new server.
        let mut stored = view.stored(&id)?;
        let agreed = view.snapshot().settings()?.backup;
        let decided = view.snapshot().stored(&id)?;
        stored.retain(|(name, _)| {
            name.starts_with("file:")
                || agreed.as_ref() == Some(name)
                || decided.iter().any(|(one, _)| one == name)
        });
        Ok((
            view.generation(&id)?,
            view.earlier_generations(&id)?,
            stored,
        ))
    });
    let (generation, earlier, stored) = look.await?;
    let mut places: Vec<_> = earlier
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
        places.extend(opened.ok().map(|other| (other, generation)));
    }
    for (store, generation) in places {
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
