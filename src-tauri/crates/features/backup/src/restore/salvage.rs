//! Adds to a restored chain everything else that the backup has: other branches, what lies behind a gap, pending
//! edits, and originals without a record.

use std::collections::BTreeMap;
use std::path::Path;

use kinfolio_backup_branches::Entries;
use kinfolio_backup_branches::joining::{Adopter, Others, Own, WaitReason};
use kinfolio_backup_store::{BackupStore, OriginalId};
use kinfolio_catalog::{Catalog, FileHash, HistoryEvent, ImportId, LibraryEdit, PhotoChange, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::gate::Gate;
use kinfolio_core::writing::held;
use kinfolio_core::writing::purge_conflict::{taken_out_of_trash, without_details};
use kinfolio_environment::random;
use kinfolio_environment::threads::block_in_place;
use kinfolio_messages::Message;
use kinfolio_node::{Height, Node, Positions};

use super::backup_choice;
use super::gap::{self, Turn};
use super::unrecorded::{self, Unrecorded};
use crate::bundles::{left_out_of_restore, take_for_restore};
use crate::messages::{self, about_device};

/// Pending batches that are applied at a time.
const BATCHES_AT_ONCE: usize = 64;

/// What people are told.
#[derive(Default)]
pub(super) struct Rest {
    /// What is missing, or waits for a person.
    pub(super) left_out: Vec<Message>,
    /// The height after the last block that the restored branch has in the backup.
    pub(super) end: Height,
}

/// The new library and where it comes from.
pub(super) struct Source<'a> {
    pub(super) root: &'a Path,
    pub(super) node: &'a Node,
    pub(super) catalog: &'a Catalog,
    pub(super) store: &'a BackupStore,
    pub(super) own: Own<'a>,
}

impl Source<'_> {
    /// `stop` says where and why the chain ends early: the branch, the segment and a sentence.
    pub(super) async fn take_rest(
        &self,
        entries: Entries,
        stop: Option<((String, u64), Message)>,
    ) -> Result<Rest> {
        let root = self.root;
        let node = self.node;
        let store = self.backup;
        let mut others = Others::default();
        others.entries = entries;
        let restored = self.catalog.view()?;
        for (_, report) in restored.standings()?.reports() {
            others.findings.signers.remove(report.device);
        }
        let gate = Gate::without_index(restored.clone(), node.status().device.id);
        let mut adopter = Adopter::new(node, gate);
        others.join_all(&mut adopter, store, &self.own).await?;
        let pending = take_for_restore(node, &restored, store).await?;
        drop(restored);
        let strangers = pending.strangers();
        others
            .join_bundles(&mut adopter, store, &self.own, &strangers)
            .await?;
        let mut found = unrecorded::find(store, &self.view().await?, &others).await?;
        if !found.branches.is_empty() {
            others.entries.all.append(&mut found.branches);
            others.join_all(&mut adopter, store, &self.own).await?;
            others
                .join_bundles(&mut adopter, store, &self.own, &strangers)
                .await?;
        }
        drop(adopter);

        let gaps = others.gaps.iter();
        let gaps = gaps.map(|(at, gap)| (at.clone(), gap.in_words(&at.0, at.1)));
        let mut gaps =
            Vec::from_iter(BTreeMap::from_iter(stop.into_iter().chain(gaps)).into_values());
        gaps.extend(
            others
                .entries
                .lost
                .iter()
                .map(|file| messages::BRANCH_LIST_LOST.with("file", file.path())),
        );
        // These sentences name their files. Ledgers keep the hashes of their English texts, so those must stay.
        let mut gaps = Vec::from_iter(gaps.into_iter().map(|gap| (gap.to_string(), gap)));
        if gaps.is_empty() {
            let ends = found.segments.iter();
            gaps.extend(ends.map(|end| (end.to_string(), messages::UNLISTED_SEGMENT.into())));
        }
        let name = |device| others.findings.name(device);
        gaps.extend(left_out_of_restore(node, &pending, &name, &others.findings.waiting).await?);
        let mut left_out = gap::keep_new(node, gaps).await?;
        let view = self.view().await?;
        left_out.extend(self.add_unrecorded(&view, &others, found).await?);

        let has_gap = !left_out.is_empty();
        if has_gap {
            let findings = &mut others.findings;
            let purged = std::mem::take(&mut findings.purged);
            let later = std::mem::take(&mut findings.settings);
            if gap::close_access((root, node), &view, purged, later).await? {
                left_out.push(messages::ACCESS_PAUSED.into());
            }
        }
        let waiting = waiting(&view, &others)?;
        drop(view);
        if !self.own.parts.is_empty() {
            backup_choice::keep(root, node, store, has_gap).await?;
        }
        left_out.extend(waiting);
        let mut update = self.catalog.update()?;
        update.drop_pending()?;
        update.commit()?;
        let last = self.own.parts.last().map(|part| part.line);
        let end = others.ends().find(|(line, ..)| Some(*line) == last);
        Ok(Rest {
            left_out,
            end: end.map_or(0, |(_, _, end)| end),
        })
    }

    /// What the library would show now.
    async fn view(&self) -> Result<View> {
        let waiting = self.node.waiting(Positions::new()).await;
        let waiting = waiting.map_err(LibraryError::Submit)?;
        let here = self.node.status().device.id;
        block_in_place(|| {
            let mut update = self.catalog.update()?;
            update.drop_pending()?;
            for stored in waiting.batches.chunks(BATCHES_AT_ONCE) {
                let batches: Result<Vec<_>, _> = stored.iter().map(|one| one.read()).collect();
                let unreadable = |error| LibraryError::Node(self.node.unreadable_batch(error));
                update.pending(here, &batches.map_err(unreadable)?)?;
            }
            update.commit()?;
            Ok(self.catalog.view()?)
        })
    }

    /// Downloads the originals that the records do not lead to, and adds those that are unknown. Returns what people
    /// must know.
    async fn add_unrecorded(
        &self,
        view: &View,
        others: &Others,
        found: Unrecorded,
    ) -> Result<Vec<Message>> {
        let import = ImportId(random());
        let mut added = 0;
        let mut sentences = Vec::new();
        let mut taken = None;
        for (object, size) in found.originals {
            let id = FileHash(object.sha256());
            let findings = &others.findings;
            let is_known = view.contains(&id)?;
            let is_purged = is_known && !view.contains_unpurged(&id)?;
            let is_kept = is_purged && is_kept_elsewhere(view, &id)?;
            let is_back = is_purged && !is_kept && is_after_purge(view, object)?;
            if is_purged && !is_kept && !is_back
                || taken == Some(id)
                || findings.purged.contains(&id)
                || findings.waiting_photos.contains(&id)
            {
                continue;
            }
            if !unrecorded::download(self.root, self.backup, (object, size)).await? {
                let sentence = messages::UNRECORDED_DAMAGED.with("id", id);
                sentences.extend((!is_known).then_some(sentence));
                continue;
            }
            taken = Some(id);
            let (edits, turn) = match view.added(&id)? {
                Some(photo) if is_purged => {
                    let mut edits = vec![LibraryEdit::PhotoAdded(Box::new(without_details(photo)))];
                    if is_back {
                        added += 1;
                        let change = PhotoChange {
                            hidden: Some(true),
                            ..PhotoChange::default()
                        };
                        let photos = vec![id];
                        edits.push(LibraryEdit::Change { photos, change });
                    }
                    (edits, Turn::AfterChain)
                }
                _ if is_known => continue,
                _ => {
                    added += 1;
                    let record = || unrecorded::record(self.root, view, import, (id, size));
                    (vec![block_in_place(record)?], Turn::First)
                }
            };
            let edits = edits.iter().map(LibraryEdit::encode).collect();
            gap::add(self.node, view, turn, edits).await?;
        }
        match added {
            0 => {}
            1 => sentences.push(messages::ONE_UNRECORDED.into()),
            _ => sentences.push(messages::UNRECORDED.with("count", added)),
        }
        Ok(sentences)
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

/// A sentence for each device whose work waits for a person. A branch with a replaced key is told among the branches.
fn waiting(view: &View, others: &Others) -> Result<Vec<Message>> {
    let removed = others.findings.waiting.values();
    let removed = removed.filter(|one| one.reason == WaitReason::Removed);
    let removed = removed.map(|one| about_device(messages::LEFT_BY_REMOVED, &one.name));
    let held = held::list(view)?
        .into_iter()
        .filter(|one| one.change.is_adopted);
    let held =
        held.map(|one| about_device(messages::COULD_SHOW_MORE, &others.findings.name(one.author)));
    let mut all = Vec::from_iter(removed.chain(held));
    all.sort_by_key(Message::to_string);
    all.dedup();
    let advise = |what| messages::WAITING.with_part("what", what);
    Ok(all.into_iter().map(advise).collect())
}
