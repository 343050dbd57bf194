//! The edits that a restore adds when a part of the ledger is lost in the backup. The lost blocks are the *gap*, and
//! the readable blocks after them are *behind* the gap.
//!
//! The lost blocks may have hidden a photo, so originals without a record come back hidden. Photos that were purged
//! behind the gap are hidden, and purged again later. The tokens, links and settings from behind the gap wait until a
//! person resumes access (`access.rs`).
//!
//! The restored device is no member before its first change, so it cannot write edits of its own. It adds these edits
//! as pending copies by [`RESTORE_AUTHOR`], like adopted edits.

use std::collections::BTreeSet;
use std::path::Path;

use bytes::Bytes;
use kinfolio_backup_branches::joining::{RESTORE_AUTHOR, empty_copy, ledger_has};
use kinfolio_catalog::{FileHash, LibraryEdit, RulesVersion, SettingsChange, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::tasks::power;
use kinfolio_core::tasks::worker::{self, Errors, Next, Worker};
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};
use kinfolio_environment::random;
use kinfolio_messages::Message;
use kinfolio_node::{Batch, EditId, EditRange, Incarnation, MEMBERS_MAX, Node};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::Backup;

/// What is left to do after a restore with a gap, in `after-gap.json`.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Remaining {
    /// The edits, in hexadecimal, that bring back the links, tokens and settings from behind the gap.
    access: Vec<String>,
    /// The photos that were purged behind the gap. An adopted copy cannot purge, so [`RepeatingPurges`] does that.
    purges: BTreeSet<FileHash>,
}

fn file(root: &Path) -> StateFile<Remaining> {
    StateFile::json(root.join("after-gap.json"))
}

fn read_remaining(root: &Path) -> Remaining {
    file(root).read_cache().unwrap_or_default()
}

/// Where an edit of the restore is ordered among the other edits.
#[derive(Clone, Copy)]
pub(super) enum EditOrder {
    /// Before all adopted edits, because they may refer to the photo that it adds.
    First = 1,
    /// After the restored blocks, and so after the purges in them.
    AfterChain,
    /// After all adopted edits.
    Last,
}

/// The id of the first edit in a batch of the restore. The order is the incarnation's counter, so the values must stay.
fn first_edit(order: EditOrder, nonce: u64) -> EditId {
    let counter = order as u64;
    EditId {
        device: RESTORE_AUTHOR,
        incarnation: Incarnation { counter, nonce },
        seq: 0,
    }
}

/// Adds `edits` to the ledger as a pending copy. `view` shows the pending edits that they may have to follow.
pub(super) async fn add(
    node: &Node,
    view: &View,
    order: EditOrder,
    edits: Vec<Bytes>,
) -> Result<()> {
    let first = first_edit(order, u64::from_le_bytes(random()));
    let (base, mut seen) = match order {
        EditOrder::First => (0, Vec::new()),
        EditOrder::AfterChain => (node.tip().height, Vec::new()),
        EditOrder::Last => (node.tip().height, view.last_pending_edits()?),
    };
    seen.retain(|edit| edit.device != RESTORE_AUTHOR);
    seen.truncate(MEMBERS_MAX - 1);
    seen.push(first);
    let copy = Batch::unsigned_copy(first, base, seen, edits);
    node.adopt(vec![copy]).await.map_err(LibraryError::Submit)?;
    Ok(())
}

/// Gives the restored ledger of an older version its first edit with today's rules, before all its pending edits.
/// Without it, the epoch would lower the feature level to 1, and a title that a lost PC had pending would be skipped.
pub async fn add_first_edit(node: &Node, view: &View) -> Result<()> {
    if view.snapshot().member_versions()?.are_all_edits_older() {
        // The id is always the same, so the node takes this edit only once.
        let first = first_edit(EditOrder::First, RulesVersion::TODAY.0.into());
        let copy = Batch::unsigned_copy(first, 0, vec![first], vec![LibraryEdit::Nothing.encode()]);
        node.adopt(vec![copy]).await.map_err(LibraryError::Submit)?;
    }
    Ok(())
}

/// Marks gaps as handled in the ledger, and returns the messages of those that no earlier restore of this history has
/// handled. Each gap comes with a text that identifies it.
pub(super) async fn mark_handled(
    node: &Node,
    gaps: Vec<(String, Message)>,
) -> Result<Vec<Message>> {
    // A mark is an empty edit whose id is made from the hash of the identifying text.
    let mark = |(identity, _): &(String, Message)| {
        let [a, b, c, d, e, f, g, h, ..]: [u8; 32] = Sha256::digest(identity).into();
        first_edit(
            EditOrder::First,
            u64::from_le_bytes([a, b, c, d, e, f, g, h]),
        )
    };
    let marks = Vec::from_iter(gaps.iter().map(mark));
    let known = ledger_has(node, marks.iter().copied().map(EditRange::of).collect()).await?;
    let copies = BTreeSet::from_iter(marks).into_iter();
    let adopted = node
        .adopt(copies.map(|mark| empty_copy(mark, Vec::new())).collect())
        .await;
    adopted.map_err(LibraryError::Submit)?;
    let mut messages = Vec::new();
    for ((_, message), is_known) in gaps.into_iter().zip(known) {
        if !is_known && !messages.contains(&message) {
            messages.push(message);
        }
    }
    Ok(messages)
}

/// Saves what a copy cannot do: the purges of the photos in `purged`, and the `later` changes of settings.
pub(super) fn save_remaining(
    root: &Path,
    purged: BTreeSet<FileHash>,
    later: Vec<SettingsChange>,
) -> Result<()> {
    // These settings belong to the devices and the backup of that time, so they do not come back.
    let later = later.into_iter().map(|change| SettingsChange {
        backup: None,
        backup_encrypted: None,
        placements: Default::default(),
        secrets_version: None,
        ..change
    });
    let access = later
        .filter(|change| *change != SettingsChange::default())
        .map(|change| hex::encode(LibraryEdit::Settings(change).encode()));
    file(root).write(&Remaining {
        access: access.collect(),
        purges: purged,
    })
}

/// The photos that were purged behind the gap, until [`RepeatingPurges`] has purged them again.
pub(super) fn purges(root: &Path) -> BTreeSet<FileHash> {
    read_remaining(root).purges
}

/// The edits with the links, tokens and settings from behind the gap, until [`forget_settings`].
pub(super) fn settings(root: &Path) -> Vec<Bytes> {
    let edits = read_remaining(root).access.into_iter();
    edits
        .filter_map(|edit| hex::decode(edit).ok().map(Bytes::from))
        .collect()
}

/// Notes that the ledger has the edits of [`settings`] now.
pub(super) fn forget_settings(root: &Path) -> Result<()> {
    let mut remaining = read_remaining(root);
    if std::mem::take(&mut remaining.access).is_empty() {
        return Ok(());
    }
    file(root).write(&remaining)
}

/// The worker that repeats the purges from behind the gap, after this device's first change. Like any purge, that
/// affects only photos in the trash.
pub(crate) struct RepeatingPurges;

impl Worker<Backup> for RepeatingPurges {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> = Errors::Log("cannot repeat the purges of the restored ledger");
    const TRIGGERS: &'static [worker::Trigger] = &[worker::Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let _guard = backup.state.settings_lock.lock().await;
        let root = backup.layout().root();
        let mut remaining = read_remaining(root);
        if remaining.purges.is_empty() {
            return Ok(Next::Done);
        }
        if !backup.may_record() {
            return Ok(Next::Change);
        }
        // The purge must come after the adopted edits are decided. Otherwise those would count as concurrent work, and
        // keep the photos.
        let mut pending = backup.node().watch_pending();
        let decided = pending.wait_for(|batches| *batches == 0);
        let decided = kinfolio_environment::activity::idle(decided).await;
        decided.map(drop).map_err(|_| LibraryError::Closing)?;
        let photos = Vec::from_iter(std::mem::take(&mut remaining.purges));
        for photos in photos.chunks(PHOTOS_PER_PAYLOAD).map(<[_]>::to_vec) {
            send(backup, vec![LibraryEdit::Purged { photos }.encode()]).await?;
        }
        file(root).write(&remaining)?;
        Ok(Next::Done)
    }
}
