//! The worker for a device that keeps only some originals, such as a laptop with a small disk. It downloads the
//! originals that the device's placement asks for, and deletes the others. `downloads.rs` runs it until the placement
//! asks for all originals again.
//!
//! The last copy of an original must never be deleted. If two laptops each saw the other's copy and deleted their own
//! at the same time, the photo would be lost. So deleting takes two steps. First the device writes to the ledger that
//! it drops the original. Each such entry is judged at its place in the chain. It has no effect if no other member and
//! no backup is known to hold the original (`catalog/replay/originals.rs`). If several devices drop the last copies at
//! once, the first one in the chain's order succeeds; the next one does not, and still counts as a holder. Then the
//! device waits until everything it has written is decided and replayed, and deletes the originals that it no longer
//! counts as a holder of. Nobody relies on those copies.
//!
//! The ledger's data about other copies may be out of date. So before the device announces a drop, and again before it
//! deletes the file, it checks that another copy is good right now (`confirm`).
//!
//! A task that records originals as held, or deletes them, holds `State::copies_lock` while it does so. Otherwise it
//! could record a file that is deleted a moment later.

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
use crate::attempt::{Outcome, held_back, original, publish_missing_bytes, run_concurrently};
use crate::confirm::Confirmations;
use crate::recheck::is_whole;
use crate::records::{changed_since, record};

/// How often all photos are judged again, because photos stop being recent without any edit.
const FULL_SCAN_INTERVAL: Duration = Duration::from_secs(3600);

/// Minimum time between two rounds. During an import much changes, and none of this is urgent.
const PAUSE: Duration = Duration::from_secs(1);

/// The pause while an original cannot be deleted yet, because it is in use or this device's last edits are not decided.
/// No trigger wakes the worker when that ends.
const BLOCKED_PAUSE: Duration = Duration::from_secs(3);

const DAY_MS: i64 = 24 * 3600 * 1000;

/// Keeps the originals that the placement asks for, until it asks for all of them.
#[derive(Default)]
pub(crate) struct KeptOriginals {
    /// The placement for which the sets below were built.
    placement: Option<Placement>,
    /// How far the catalogue's changes were scanned.
    cursor: Cursor,
    /// When the last scan of all photos began.
    last_full_scan: Option<Instant>,
    /// The originals to download.
    missing: BTreeSet<FileHash>,
    /// The originals that are here and verified, and that the ledger does not list yet.
    unreported: BTreeSet<FileHash>,
    /// The originals that are here and that the ledger should list, but that may be damaged. They move to `unreported`
    /// once they are hashed.
    unverified: BTreeSet<FileHash>,
    /// The originals that are here although the placement does not ask for them.
    surplus: BTreeSet<FileHash>,
    /// Which of the surplus originals have another good copy.
    confirmations: Confirmations,
    /// Whether a surplus original cannot be deleted now, for a reason that ends by itself.
    is_blocked: bool,
    /// The members of the household in the last round.
    members: BTreeSet<DeviceId>,
}

impl Worker<Replication> for KeptOriginals {
    const WORK: Work = Work::Transfer;
    const ASKS_POWER_ITSELF: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("cannot update which originals are kept here");
    // A backup disk that was just connected may hold originals that can be deleted here.
    const TRIGGERS: &'static [Trigger] =
        &[Trigger::Catalog, Trigger::Household, Trigger::BackupDisk];

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let placement = placement(replication);
        if placement == Placement::All {
            return Ok(Next::Done);
        }
        let last_full_scan = self.last_full_scan;
        let is_due = last_full_scan.is_none_or(|at| at.elapsed() > FULL_SCAN_INTERVAL);
        // An original that was only downloaded for viewing may be the last copy once a device is removed.
        let members = replication.node().status().members;
        let members: BTreeSet<_> = members.iter().map(|member| member.id).collect();
        let has_lost_member = !self.members.is_subset(&members);
        // A new cursor makes the next scan go through all photos.
        if is_due || has_lost_member || self.placement != Some(placement) {
            *self = Self {
                placement: Some(placement),
                ..Self::default()
            };
        }
        self.members = members;
        self.update(replication, placement).await?;
        sleep(PAUSE).await;
        let pause = if self.is_blocked {
            BLOCKED_PAUSE
        } else {
            Self::PAUSES.1
        };
        let next = self.confirmations.time_until_retry();
        Ok(Next::Within(next.map_or(pause, |next| next.min(pause))))
    }
}

impl KeptOriginals {
    /// One round: finds out what to keep, downloads what is missing, records it, and then drops what is surplus.
    async fn update(&mut self, replication: &Replication, placement: Placement) -> Result<()> {
        self.scan_changes(replication, placement).await?;
        self.fetch(replication).await?;
        self.hash_unverified(replication).await?;
        self.confirm(replication).await?;
        let _held = replication.state.copies_lock.lock().await;
        self.record_unreported(replication).await?;
        let announced = self.drop_surplus(replication).await?;
        if announced {
            // Drops that the ledger has accepted can be deleted right away.
            self.drop_surplus(replication).await?;
        }
        Ok(())
    }

    /// Sorts the photos that have changed since the last round into `missing`, `unverified` and `surplus`.
    async fn scan_changes(
        &mut self,
        replication: &Replication,
        placement: Placement,
    ) -> Result<()> {
        self.last_full_scan.get_or_insert_with(Instant::now);
        loop {
            let (changed, next_cursor) = changed_since(replication, self.cursor).await?;
            for (id, copy_locations) in changed {
                self.missing.remove(&id);
                self.unreported.remove(&id);
                self.unverified.remove(&id);
                self.surplus.remove(&id);
                self.confirmations.forget(&id);
                let is_stored = is_here(replication.stores(), &id);
                let is_elsewhere = copy_locations.in_place || copy_locations.is_needless;
                // `purging.rs` deletes purged originals. Files in place are not downloaded, and neither are needless
                // versions, which are replaced files that no device has any more.
                if copy_locations.purged || is_elsewhere && !is_stored {
                    continue;
                }
                let wanted = wants(placement, &copy_locations, now_ms());
                match (wanted, is_stored) {
                    (true, false) => drop(self.missing.insert(id)),
                    (true, true) if !copy_locations.held => drop(self.unverified.insert(id)),
                    // A pending photo stays for now. It appears among the changes again when its block is decided.
                    (false, true) if copy_locations.added_ms.is_some() => {
                        self.surplus.insert(id);
                    }
                    _ => {}
                }
            }
            if self.cursor == next_cursor {
                return Ok(());
            }
            self.cursor = next_cursor;
        }
    }

    /// Downloads the missing originals, except those that wait for a person to say where their folder is.
    async fn fetch(&mut self, replication: &Replication) -> Result<()> {
        let mut wanted: Vec<_> = self.missing.iter().copied().collect();
        if !wanted.is_empty() {
            let held_back = held_back(replication).await?;
            wanted.retain(|id| !held_back.contains(id));
        }
        publish_missing_bytes(replication, wanted.clone()).await?;
        let fetched = wanted
            .into_iter()
            .map(|id| async move { (id, original(replication, id).await) });
        let mut fetched = run_concurrently(replication.node(), fetched);
        while let Some((id, done)) = fetched.next().await {
            if let Outcome::Present = done? {
                self.missing.remove(&id);
                self.unreported.insert(id);
            }
        }
        publish_missing_bytes(replication, self.missing.iter().copied().collect()).await
    }

    /// Hashes the `unverified` originals. Intact ones become `unreported`, and damaged ones are reported as suspect.
    async fn hash_unverified(&mut self, replication: &Replication) -> Result<()> {
        for id in std::mem::take(&mut self.unverified) {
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

    /// Asks other holders to confirm their copies of the surplus originals. An original without another good copy
    /// stays, and is queued to be recorded as held if the ledger does not list it here.
    async fn confirm(&mut self, replication: &Replication) -> Result<()> {
        self.confirmations.refresh_reachable(replication);
        let due = self.surplus.iter().copied();
        let due: Vec<_> = due.filter(|id| self.confirmations.is_due(id)).collect();
        // The records of who holds what are reliable only once this device's own edits are decided and replayed.
        if due.is_empty() || replication.node().status().pending > 0 {
            return Ok(());
        }
        replication
            .projection()
            .wait_until_shown(replication.node().tip().height)
            .await?;
        let mut ask = Vec::new();
        let mut unlisted = Vec::new();
        for (id, copy_locations) in copy_locations(replication, due).await? {
            // A recently used original stays anyway, so nobody is asked. But if the ledger lists no copy at all, it
            // must learn of this one.
            let has_copy = copy_locations.held || copy_locations.held_elsewhere;
            if copy_locations.purged || has_copy && replication.state.recently_used.contains(&id) {
                continue;
            }
            match (copy_locations.held_elsewhere, copy_locations.held) {
                (true, held) => {
                    ask.push(id);
                    unlisted.extend((!held).then_some(id));
                }
                (false, true) => self.confirmations.postpone(id),
                (false, false) => {
                    self.confirmations.postpone(id);
                    self.unverified.insert(id);
                }
            }
        }
        self.confirmations.ask(replication, ask).await?;
        // The ledger does not list these originals here, for example because it has accepted their drop. No other copy
        // was confirmed, so they must be recorded as held again.
        unlisted.retain(|id| !self.confirmations.is_confirmed(id));
        self.unverified.extend(unlisted);
        self.hash_unverified(replication).await
    }

    /// Records the `unreported` originals as held. The caller holds `copies_lock`.
    async fn record_unreported(&mut self, replication: &Replication) -> Result<()> {
        let unreported = self.unreported.iter().copied();
        let held: Vec<_> = unreported
            .filter(|id| is_here(replication.stores(), id))
            .collect();
        record(replication, &held, &[]).await?;
        self.unreported.clear();
        Ok(())
    }

    /// Takes the next step for each surplus original with a confirmed copy: announces its drop, or deletes it if the
    /// ledger no longer lists it here. Returns whether new drops were announced and decided. The caller holds
    /// `copies_lock`.
    async fn drop_surplus(&mut self, replication: &Replication) -> Result<bool> {
        // A pending edit of this device may record one of these originals as held again.
        self.is_blocked = !self.surplus.is_empty() && replication.node().status().pending > 0;
        if self.surplus.is_empty() || self.is_blocked {
            return Ok(false);
        }
        replication
            .projection()
            .wait_until_shown(replication.node().tip().height)
            .await?;
        let ids = self.surplus.iter().copied();
        let ids: Vec<_> = ids
            .filter(|id| self.confirmations.is_confirmed(id))
            .collect();
        let still_recorded = self.confirmations.still_recorded(replication, &ids).await?;
        let mut dropped = Vec::new();
        for (id, copy_locations) in copy_locations(replication, ids).await? {
            // The confirmed holder no longer counts, perhaps because it has dropped its copy at the same time.
            if !copy_locations.held_elsewhere || !still_recorded.contains(&id) {
                self.confirmations.forget(&id);
                self.confirmations.postpone(id);
                if !copy_locations.held {
                    self.unverified.insert(id);
                }
                continue;
            }
            if replication.state.recently_used.contains(&id) {
                self.is_blocked = true;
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

    /// Deletes the file of an original on which nobody relies any more, unless it is in use.
    async fn delete(&mut self, replication: &Replication, id: FileHash) -> Result<()> {
        if !replication.stores().claims.take(id) {
            self.is_blocked = true;
            return Ok(());
        }
        // A reader notes its request before it takes the claim, and then relies on the file.
        if replication.state.recently_used.contains(&id) {
            replication.stores().claims.release([id]);
            self.is_blocked = true;
            return Ok(());
        }
        let handle = replication.clone();
        let deleted = replication.tasks().blocking(move || {
            let removed = handle.stores().originals.remove(&id);
            removed.map_err(|error| handle.original_error(error))
        });
        let deleted = deleted.await;
        replication.stores().claims.release([id]);
        self.surplus.remove(&id);
        self.confirmations.forget(&id);
        deleted
    }
}

/// Who holds these originals according to decided edits only. A pending drop may still be refused.
async fn copy_locations(
    replication: &Replication,
    ids: Vec<FileHash>,
) -> Result<Vec<(FileHash, CopyLocations)>> {
    let this_device = replication.device();
    let found = replication
        .read(move |catalog| Ok(catalog.snapshot().copy_locations(&ids, this_device)?));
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
