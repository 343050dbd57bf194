//! For a device that does not keep all originals: downloads those that its placement asks for, and
//! deletes the others.
//!
//! An original is deleted only if another copy is known. Two devices that delete at the same time
//! must not rely on each other, so this takes two steps. First the device writes to the ledger that
//! it drops the original. Each such entry is judged at its place in the chain. It has no effect if
//! no other member and no backup is known to hold the original (`catalog/replay/originals.rs`). If
//! several devices drop the last copies at once, the first one in the chain's order succeeds; the
//! next one does not, and still counts as a holder. Then the device waits until everything it has
//! written is decided and replayed, and deletes the originals that it no longer counts as a holder
//! of. Nobody relies on those copies.
//!
//! The ledger's data about other copies may be out of date. So before the device announces a drop,
//! and again before it deletes the file, it checks that another copy is good right now (`confirm`).
//!
//! A task that records originals as held, or deletes them, holds `Library::copies_lock` while it
//! does so. Otherwise it could record a file that is deleted a moment later.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::StreamExt;
use kinfolio_catalog::{CopyLocations, Cursor, FileHash, Placement};
use kinfolio_core::error::Result;
use kinfolio_core::household::settings::placement;
use kinfolio_core::stores::Stores;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::CommitState;
use kinfolio_environment::now_ms;
use kinfolio_node::DeviceId;
use tokio::time::{Instant, sleep};

use crate::Replication;
use crate::attempt::{Came, held_back, note_missing, original, several_at_once};
use crate::confirm::Confirmed;
use crate::recheck::is_whole;
use crate::records::{changed_since, record};

/// Time between full checks. Photos stop being recent as time passes.
const LOOK_AT_ALL_EVERY: Duration = Duration::from_secs(3600);

/// Minimum time between two rounds. During an import much changes, and none of this is urgent.
const PAUSE: Duration = Duration::from_secs(1);

/// Pause while an original cannot be deleted yet: it is being read, or this device's last entries
/// are not decided. Neither sends a notification.
const HINDERED_PAUSE: Duration = Duration::from_secs(3);

const DAY_MS: i64 = 24 * 3600 * 1000;

/// Keeps the originals that the placement asks for, until it asks for all of them.
#[derive(Default)]
pub(crate) struct KeptOriginals {
    placement: Option<Placement>,
    /// How far the catalogue was checked.
    seen: Cursor,
    /// When the last full check began.
    looked_at_all: Option<Instant>,
    /// To download.
    missing: BTreeSet<FileHash>,
    /// Here and to be kept, but not in the ledger yet.
    unreported: BTreeSet<FileHash>,
    /// Like `unreported`, but not hashed yet: the file may be damaged.
    found: BTreeSet<FileHash>,
    /// Here, but no longer to be kept.
    surplus: BTreeSet<FileHash>,
    /// Which of the surplus originals have another good copy.
    confirmed: Confirmed,
    /// Whether some of them cannot be deleted now, for a reason that passes by itself.
    hindered: bool,
    /// The members of the household in the last round.
    members: BTreeSet<DeviceId>,
}

impl Worker<Replication> for KeptOriginals {
    const WORK: Work = Work::Transfer;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("cannot update which originals are kept here");
    // A backup disk that was just connected may hold originals that can be deleted here.
    const TRIGGERS: &'static [Trigger] =
        &[Trigger::Catalogue, Trigger::Household, Trigger::BackupDisk];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let placement = placement(replication);
        if placement == Placement::All {
            return Ok(Next::Done);
        }
        let looked_at = self.looked_at_all;
        let is_due = looked_at.is_none_or(|at| at.elapsed() > LOOK_AT_ALL_EVERY);
        // An original that was only downloaded for viewing may be the last copy once a device is removed.
        let members = replication.node().status().members;
        let members: BTreeSet<_> = members.iter().map(|member| member.id).collect();
        let has_lost_one = !self.members.is_subset(&members);
        if is_due || has_lost_one || self.placement != Some(placement) {
            *self = Self {
                placement: Some(placement),
                ..Self::default()
            };
        }
        self.members = members;
        self.update(replication, placement).await?;
        sleep(PAUSE).await;
        let pause = if self.hindered {
            HINDERED_PAUSE
        } else {
            Self::PAUSES.1
        };
        let next = self.confirmed.pause();
        Ok(Next::Within(next.map_or(pause, |next| next.min(pause))))
    }
}

impl KeptOriginals {
    async fn update(&mut self, replication: &Replication, placement: Placement) -> Result<()> {
        self.look(replication, placement).await?;
        self.fetch(replication).await?;
        self.hash(replication).await?;
        self.confirm(replication).await?;
        let _held = replication.state.copies_lock.lock().await;
        self.tell(replication).await?;
        let announced = self.release(replication).await?;
        if announced {
            // Drops that the ledger has accepted can be deleted right away.
            self.release(replication).await?;
        }
        Ok(())
    }

    /// Picks up what has changed since the last round.
    async fn look(&mut self, replication: &Replication, placement: Placement) -> Result<()> {
        self.looked_at_all.get_or_insert_with(Instant::now);
        loop {
            let (changed, seen) = changed_since(replication, self.seen).await?;
            for (id, copy_locations) in changed {
                self.missing.remove(&id);
                self.unreported.remove(&id);
                self.found.remove(&id);
                self.surplus.remove(&id);
                self.confirmed.forget(&id);
                let here = is_here(replication.stores(), &id);
                let is_elsewhere = copy_locations.in_place || copy_locations.is_needless;
                if copy_locations.purged || is_elsewhere && !here {
                    continue;
                }
                let wanted = wants(placement, &copy_locations, now_ms());
                match (wanted, here) {
                    (true, false) => drop(self.missing.insert(id)),
                    (true, true) if !copy_locations.held => drop(self.found.insert(id)),
                    // A pending photo comes again with its block.
                    (false, true) if copy_locations.added_ms.is_some() => {
                        self.surplus.insert(id);
                    }
                    _ => {}
                }
            }
            if self.seen == seen {
                return Ok(());
            }
            self.seen = seen;
        }
    }

    async fn fetch(&mut self, replication: &Replication) -> Result<()> {
        let mut wanted: Vec<_> = self.missing.iter().copied().collect();
        if !wanted.is_empty() {
            let held_back = held_back(replication).await?;
            wanted.retain(|id| !held_back.contains(id));
        }
        note_missing(replication, wanted.clone()).await?;
        let fetched = wanted
            .into_iter()
            .map(|id| async move { (id, original(replication, id).await) });
        let mut fetched = several_at_once(replication.node(), fetched);
        while let Some((id, done)) = fetched.next().await {
            if let Came::Here = done? {
                self.missing.remove(&id);
                self.unreported.insert(id);
            }
        }
        note_missing(replication, self.missing.iter().copied().collect()).await
    }

    /// Hashes the files found here.
    async fn hash(&mut self, replication: &Replication) -> Result<()> {
        for id in std::mem::take(&mut self.found) {
            match replication.find_photo(id).await? {
                Some(photo) if is_whole(replication, &photo).await? => {
                    self.unreported.insert(id);
                }
                Some(_) => replication.copies().suspects.here(id),
                None => {}
            }
        }
        Ok(())
    }

    /// Has other copies of the surplus originals checked. Originals without another known copy
    /// stay, and the ledger records that they are here.
    async fn confirm(&mut self, replication: &Replication) -> Result<()> {
        self.confirmed.look_around(replication);
        let due = self.surplus.iter().copied();
        let due: Vec<_> = due.filter(|id| self.confirmed.is_due(id)).collect();
        if due.is_empty() || replication.node().status().pending > 0 {
            return Ok(());
        }
        replication
            .projection()
            .wait_until_shown(replication.node().tip().height)
            .await?;
        let mut ask = Vec::new();
        let mut unheld = Vec::new();
        for (id, copy_locations) in copy_locations(replication, due).await? {
            // One that is in use stays anyway. But if it is the last copy, the ledger must learn of it.
            let has_copy = copy_locations.held || copy_locations.held_elsewhere;
            if copy_locations.purged || has_copy && replication.state.recently_used.holds(&id) {
                continue;
            }
            match (copy_locations.held_elsewhere, copy_locations.held) {
                (true, held) => {
                    ask.push(id);
                    unheld.extend((!held).then_some(id));
                }
                (false, true) => self.confirmed.put_off(id),
                (false, false) => {
                    self.confirmed.put_off(id);
                    self.found.insert(id);
                }
            }
        }
        self.confirmed.ask(replication, ask).await?;
        // The ledger allowed this device to drop these, but they are still needed.
        unheld.retain(|id| !self.confirmed.holds(id));
        self.found.extend(unheld);
        self.hash(replication).await
    }

    /// Records in the ledger what has arrived.
    async fn tell(&mut self, replication: &Replication) -> Result<()> {
        let unreported = self.unreported.iter().copied();
        let held: Vec<_> = unreported
            .filter(|id| is_here(replication.stores(), id))
            .collect();
        record(replication, &held, &[]).await?;
        self.unreported.clear();
        Ok(())
    }

    /// Deletes the originals that nobody relies on any more, and announces the next drops. Returns
    /// whether those are in the ledger.
    async fn release(&mut self, replication: &Replication) -> Result<bool> {
        // This device's last entries may not be decided yet.
        self.hindered = !self.surplus.is_empty() && replication.node().status().pending > 0;
        if self.surplus.is_empty() || self.hindered {
            return Ok(false);
        }
        replication
            .projection()
            .wait_until_shown(replication.node().tip().height)
            .await?;
        let ids = self.surplus.iter().copied();
        let ids: Vec<_> = ids.filter(|id| self.confirmed.holds(id)).collect();
        let standing = self.confirmed.standing(replication, &ids).await?;
        let mut dropped = Vec::new();
        for (id, copy_locations) in copy_locations(replication, ids).await? {
            if !copy_locations.held_elsewhere || !standing.contains(&id) {
                self.confirmed.forget(&id);
                self.confirmed.put_off(id);
                if !copy_locations.held {
                    self.found.insert(id);
                }
                continue;
            }
            if replication.state.recently_used.holds(&id) {
                self.hindered = true;
                continue;
            }
            if copy_locations.held {
                dropped.push(id);
            } else {
                self.delete(replication, id).await?;
            }
        }
        if dropped.is_empty() {
            return Ok(false);
        }
        tracing::info!(
            count = dropped.len(),
            "originals with copies elsewhere are dropped here"
        );
        Ok(record(replication, &[], &dropped).await? == CommitState::Committed)
    }

    async fn delete(&mut self, replication: &Replication, id: FileHash) -> Result<()> {
        if !replication.stores().claims.take(id) {
            self.hindered = true;
            return Ok(());
        }
        // A reader notes its request before it takes the claim, and then relies on the file.
        if replication.state.recently_used.holds(&id) {
            replication.stores().claims.release([id]);
            self.hindered = true;
            return Ok(());
        }
        let here = replication.clone();
        let deleted = replication.tasks().blocking(move || {
            let removed = here.stores().originals.remove(&id);
            removed.map_err(|error| here.original_error(error))
        });
        let deleted = deleted.await;
        replication.stores().claims.release([id]);
        self.surplus.remove(&id);
        self.confirmed.forget(&id);
        deleted
    }
}

async fn copy_locations(
    replication: &Replication,
    ids: Vec<FileHash>,
) -> Result<Vec<(FileHash, CopyLocations)>> {
    let here = replication.device();
    let found =
        replication.read(move |catalog| Ok(catalog.snapshot().copy_locations(&ids, here)?));
    found.await
}

fn is_here(stores: &Stores, id: &FileHash) -> bool {
    stores.originals.holds(id)
}

/// Whether a device with this placement keeps the original.
fn wants(placement: Placement, photo: &CopyLocations, now_ms: i64) -> bool {
    match placement {
        Placement::All => true,
        Placement::OnDemand => false,
        Placement::Recent { days } => {
            let since_ms = now_ms.saturating_sub(i64::from(days) * DAY_MS);
            photo.favorite
                || photo.taken_at.wall_ms >= since_ms
                || photo.added_ms.is_none_or(|added_ms| added_ms >= since_ms)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn favourites_and_recently_taken_or_added_photos_are_kept() {
        let now_ms = 1_000 * DAY_MS;
        let check = |favorite, taken_days, added_days, expect: (bool, bool)| {
            let mut taken_at: kinfolio_catalog::WallTime =
                "2019-07-12T10:00:00-00:00".parse().unwrap();
            taken_at.wall_ms = now_ms - taken_days * DAY_MS;
            let photo = CopyLocations {
                favorite,
                taken_at,
                added_ms: Some(now_ms - added_days * DAY_MS),
                purged: false,
                held: true,
                held_elsewhere: true,
                in_place: false,
                is_needless: false,
            };
            let recent = wants(Placement::Recent { days: 90 }, &photo, now_ms);
            let on_demand = wants(Placement::OnDemand, &photo, now_ms);
            assert_eq!((recent, on_demand), expect, "{taken_days} {added_days}");
            assert!(wants(Placement::All, &photo, now_ms));
        };
        check(false, 91, 91, (false, false));
        check(true, 900, 900, (true, false));
        check(false, 90, 900, (true, false));
        check(false, 900, 89, (true, false));
    }
}
