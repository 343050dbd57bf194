//! The last step of a restore: adds everything in the backup that the restored chain does not contain. That is the work
//! of other branches, the blocks behind a *gap* (a lost part of the ledger), the pending edits, and originals without a
//! record.
//!
//! A bad file must cost at most what only that file contains. If the block that added a photo is lost, the original is
//! still in the backup, so it comes back as a hidden photo. `gap.rs` writes such edits.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kinfolio_backup_branches::Entries;
use kinfolio_backup_branches::joining::{Adopter, OtherBranches, OwnChain, WaitReason};
use kinfolio_backup_store::{BackupStore, OriginalId};
use kinfolio_catalog::{Catalog, FileHash, HistoryEvent, ImportId, LibraryEdit, PhotoChange, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::outsiders::Guard;
use kinfolio_core::writing::purge_conflict::{taken_out_of_trash, without_details};
use kinfolio_core::writing::{submit, waiting};
use kinfolio_environment::random;
use kinfolio_environment::threads::block_in_place;
use kinfolio_messages::Message;
use kinfolio_node::{Height, Node, Positions};

use super::gap::{self, EditOrder};
use super::unrecorded::{self, Unrecorded};
use super::{access, backup_choice};
use crate::bundles::{left_out_of_restore, take_for_restore};
use crate::messages::{self, about_device};

/// Pending batches that are applied at a time.
const BATCHES_AT_ONCE: usize = 64;

/// The result of salvaging.
#[derive(Default)]
pub(super) struct Salvaged {
    /// Messages about what is missing, or waits for a person.
    pub(super) left_out: Vec<Message>,
    /// The height after the last block that the restored branch has in the backup.
    pub(super) end: Height,
}

/// The new library, and the backup that it is restored from.
pub(super) struct Source<'a> {
    pub(super) root: &'a Path,
    pub(super) node: &'a Node,
    pub(super) catalog: &'a Catalog,
    pub(super) store: &'a BackupStore,
    pub(super) own: OwnChain<'a>,
}

impl Source<'_> {
    /// Adds everything else to the ledger as pending edits. `stop` says where and why the chain ends early: the name of
    /// the branch, the number of the segment, and a message.
    pub(super) async fn salvage(
        &self,
        entries: Entries,
        stop: Option<((String, u64), Message)>,
    ) -> Result<Salvaged> {
        let root = self.root;
        let node = self.node;
        let store = self.store;
        let mut others = OtherBranches::default();
        others.entries = entries;
        let restored = self.catalog.view()?;
        for (_, report) in restored.standings()?.reports() {
            others.findings.signers.remove(report.device);
        }
        let guard = Guard::new(restored.clone(), node.status().device.id);
        let mut adopter = Adopter::new(node, guard);
        others.adopt_all(&mut adopter, store, &self.own).await?;
        let pending = take_for_restore(node, &restored, store).await?;
        drop(restored);
        let foreign_bundles = pending.foreign_bundles();
        others
            .adopt_bundles(&mut adopter, store, &self.own, &foreign_bundles)
            .await?;
        let mut found = unrecorded::find(store, &self.view().await?, &others).await?;
        // Some branches were found only by their segments, because their entries are lost.
        if !found.branches.is_empty() {
            others.entries.epochs.append(&mut found.branches);
            others.adopt_all(&mut adopter, store, &self.own).await?;
            others
                .adopt_bundles(&mut adopter, store, &self.own, &foreign_bundles)
                .await?;
        }
        drop(adopter);

        // If both know of a gap at one segment, the reader's message replaces that of `stop`. It knows where the gap
        // ends.
        let gaps = others.gaps.iter();
        let gaps = gaps.map(|(at, gap)| (at.clone(), gap.describe(&at.0, at.1)));
        let mut gaps =
            Vec::from_iter(BTreeMap::from_iter(stop.into_iter().chain(gaps)).into_values());
        gaps.extend(
            others
                .entries
                .lost
                .iter()
                .map(|file| messages::BRANCH_LIST_LOST.with("file", file.path())),
        );
        // A gap is identified by its English text, which names its file. Ledgers keep the hashes, so the texts must
        // stay.
        let mut gaps = Vec::from_iter(gaps.into_iter().map(|gap| (gap.to_string(), gap)));
        // A known gap explains stray segments. Without one, they are the only sign that something is missing.
        if gaps.is_empty() {
            let ends = found.segments.iter();
            gaps.extend(ends.map(|end| (end.to_string(), messages::UNLISTED_SEGMENT.into())));
        }
        let name = |device| others.findings.name(device);
        gaps.extend(left_out_of_restore(node, &pending, &name, &others.findings.waiting).await?);
        let mut left_out = gap::mark_handled(node, gaps).await?;
        let view = self.view().await?;
        left_out.extend(self.add_unrecorded(&view, &others, found).await?);
        let signers = &others.findings.signers;
        let hidden = pending
            .hidden_by_waiting_bundles(store, &view, signers)
            .await?;
        hide(node, &view, &hidden).await?;

        let has_gap = !left_out.is_empty();
        if has_gap {
            let findings = &mut others.findings;
            let purged = std::mem::take(&mut findings.purged);
            let later = std::mem::take(&mut findings.settings);
            hide(node, &view, &purged).await?;
            gap::save_remaining(root, purged, later)?;
        }
        let waiting = waiting_messages(&view, &others)?;
        drop(view);
        // The edits above may have hidden the only hidden photos, so this needs a new view.
        gap::add_first_edit(node, &self.view().await?).await?;
        let is_paused = access::close(root, node, &self.view().await?).await?;
        // Without a gap nothing is left out, and the status alone says that access is paused.
        if is_paused && has_gap {
            left_out.push(messages::ACCESS_PAUSED.into());
        }
        if !self.own.ranges.is_empty() {
            backup_choice::save_if_undecided(root, node, store, has_gap).await?;
        }
        left_out.extend(waiting);
        // The pending edits were applied only to look at them. The library applies them when it is opened.
        let mut update = self.catalog.update()?;
        update.drop_pending()?;
        update.commit()?;
        let last = self.own.ranges.last().map(|range| range.branch);
        let end = others.ends().find(|(branch, ..)| Some(*branch) == last);
        Ok(Salvaged {
            left_out,
            end: end.map_or(0, |(_, _, end)| end),
        })
    }

    /// Applies the ledger's pending edits to the catalogue, and returns what the library would show now.
    async fn view(&self) -> Result<View> {
        let waiting = self.node.waiting(Positions::new()).await;
        let waiting = waiting.map_err(LibraryError::Submit)?;
        let here = self.node.status().device.id;
        block_in_place(|| {
            let mut update = self.catalog.update()?;
            update.drop_pending()?;
            for stored in waiting.batches.chunks(BATCHES_AT_ONCE) {
                let batches: Result<Vec<_>, _> = stored.iter().map(|batch| batch.read()).collect();
                let unreadable = |error| LibraryError::Node(self.node.unreadable_batch(error));
                update.pending(here, &batches.map_err(unreadable)?)?;
            }
            update.commit()?;
            Ok(self.catalog.view()?)
        })
    }

    /// Downloads the originals to which no record leads, and adds the photos that are unknown or wrongly purged.
    /// Returns the messages for people.
    async fn add_unrecorded(
        &self,
        view: &View,
        others: &OtherBranches,
        found: Unrecorded,
    ) -> Result<Vec<Message>> {
        let import = ImportId(random());
        let mut added = 0;
        let mut notes = Vec::new();
        // The list is sorted, so several generations of one file follow each other. The first intact one is enough.
        let mut last_downloaded = None;
        for (object, size) in found.originals {
            let id = FileHash(object.sha256());
            let findings = &others.findings;
            let is_known = view.contains(&id)?;
            let is_purged = is_known && !view.contains_unpurged(&id)?;
            let is_kept = is_purged && is_kept_elsewhere(view, &id)?;
            let is_imported_again = is_purged && !is_kept && is_after_purge(view, object)?;
            // Skipped are leftovers of a purge, further generations, and photos of work that waits for a person.
            let is_leftover = is_purged && !is_kept && !is_imported_again;
            if is_leftover
                || last_downloaded == Some(id)
                || findings.purged.contains(&id)
                || findings.waiting_photos.contains(&id)
            {
                continue;
            }
            if !unrecorded::download(self.root, self.store, (object, size)).await? {
                let note = messages::UNRECORDED_DAMAGED.with("id", id);
                notes.extend((!is_known).then_some(note));
                continue;
            }
            last_downloaded = Some(id);
            let (edits, order) = match view.added(&id)? {
                Some(photo) if is_purged => {
                    let mut edits = vec![LibraryEdit::PhotoAdded(Box::new(without_details(photo)))];
                    // The record of the new import is lost, and a lost edit may have hidden the photo.
                    if is_imported_again {
                        added += 1;
                        let change = PhotoChange {
                            hidden: Some(true),
                            ..PhotoChange::default()
                        };
                        let photos = vec![id];
                        edits.push(LibraryEdit::Change { photos, change });
                    }
                    (edits, EditOrder::AfterChain)
                }
                // The photo has its record under another generation, so the download was all that it needed.
                _ if is_known => continue,
                _ => {
                    added += 1;
                    let record = || unrecorded::record(self.root, view, import, (id, size));
                    (vec![block_in_place(record)?], EditOrder::First)
                }
            };
            let edits = edits.iter().map(LibraryEdit::encode).collect();
            gap::add(self.node, view, order, edits).await?;
        }
        match added {
            0 => {}
            1 => notes.push(messages::ONE_UNRECORDED.into()),
            _ => notes.push(messages::UNRECORDED.with("count", added)),
        }
        Ok(notes)
    }
}

/// Whether another branch has kept a photo that is purged here: somebody worked on it without knowing of the purge, or
/// took it out of the trash afterwards.
fn is_kept_elsewhere(view: &View, id: &FileHash) -> Result<bool> {
    Ok(taken_out_of_trash(view, id)?.is_some() || view.is_purge_contested(id)?)
}

/// Whether an original of a purged photo was stored after the purge. Its file was imported again then.
fn is_after_purge(view: &View, object: OriginalId) -> Result<bool> {
    let mut history = view.history(&FileHash(object.sha256()))?.into_iter().rev();
    let purge = history.find(|entry| entry.what == HistoryEvent::Purged);
    Ok(purge
        .and_then(|purge| purge.height)
        .is_some_and(|height| object.generation() >= height))
}

/// Hides those of these files that the restored library has.
async fn hide(node: &Node, view: &View, files: &BTreeSet<FileHash>) -> Result<()> {
    let mut photos = Vec::new();
    for id in files {
        if view.contains_unpurged(id)? {
            photos.push(*id);
        }
    }
    if photos.is_empty() {
        return Ok(());
    }
    let change = PhotoChange {
        hidden: Some(true),
        ..PhotoChange::default()
    };
    let edits = submit::payloads(&photos, &change, Default::default()).collect();
    gap::add(node, view, EditOrder::Last, edits).await
}

/// A message for each device whose work waits for a person. A branch with a replaced key is not among them, because
/// `Restored::others` describes it.
fn waiting_messages(view: &View, others: &OtherBranches) -> Result<Vec<Message>> {
    let removed = others.findings.waiting.values();
    let removed = removed.filter(|work| work.reason == WaitReason::Removed);
    let removed = removed.map(|work| about_device(messages::LEFT_BY_REMOVED, &work.name));
    let held = waiting::list(view)?
        .into_iter()
        .filter(|held| held.change.is_adopted);
    let held = held.map(|held| {
        about_device(
            messages::COULD_SHOW_MORE,
            &others.findings.name(held.author),
        )
    });
    let mut all = Vec::from_iter(removed.chain(held));
    all.sort_by_key(Message::to_string);
    all.dedup();
    let advise = |what| messages::WAITING.with_part("what", what);
    Ok(all.into_iter().map(advise).collect())
}
