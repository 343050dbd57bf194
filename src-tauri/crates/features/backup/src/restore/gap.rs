//! What a restore does about a gap in the backup. A gap can contain a hiding, a purge or a revocation. So links and
//! tokens are revoked until a person confirms them, and originals without a record come back hidden.
//!
//! The restored device is no member before its first change. It therefore carries these edits as pending copies, like
//! the adopted ones.

use std::collections::BTreeSet;
use std::path::Path;

use bytes::Bytes;
use kinfolio_backup_branches::joining::{RESTORE, empty_copy, has};
use kinfolio_catalog::album::AlbumSetting;
use kinfolio_catalog::{FileHash, LibraryEdit, PhotoChange, SettingsChange, View};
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

/// What is left to do after a restore with a gap.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Left {
    /// The edits, in hexadecimal, that bring back links, tokens and the settings from behind the gap.
    access: Vec<String>,
    /// The photos that were purged behind the gap. A copy cannot do that.
    purges: BTreeSet<FileHash>,
}

fn file(root: &Path) -> StateFile<Left> {
    StateFile::json(root.join("after-gap.json"))
}

fn left(root: &Path) -> Left {
    file(root).read_cache().unwrap_or_default()
}

/// Where an edit of the restore goes among its others.
#[derive(Clone, Copy)]
pub(super) enum Turn {
    /// Before all adopted edits, which may name what it adds.
    First = 1,
    /// After the purges in the chain.
    AfterChain,
    /// After all adopted edits.
    Last,
}

fn first_edit(turn: Turn, nonce: u64) -> EditId {
    let counter = turn as u64;
    EditId {
        device: RESTORE,
        incarnation: Incarnation { counter, nonce },
        seq: 0,
    }
}

/// Adds edits of the restore to the pending ones that `view` shows.
pub(super) async fn add(node: &Node, view: &View, turn: Turn, edits: Vec<Bytes>) -> Result<()> {
    let first = first_edit(turn, u64::from_le_bytes(random()));
    let (base, mut seen) = match turn {
        Turn::First => (0, Vec::new()),
        Turn::AfterChain => (node.tip().height, Vec::new()),
        Turn::Last => (node.tip().height, view.last_pending_edits()?),
    };
    seen.retain(|edit| edit.device != RESTORE);
    seen.truncate(MEMBERS_MAX - 1);
    seen.push(first);
    let copy = Batch::unsigned_copy(first, base, seen, edits);
    node.adopt(vec![copy]).await.map_err(LibraryError::Submit)?;
    Ok(())
}

/// Marks gaps as answered. Each has a text that identifies it, and a sentence. Returns the sentences of those that no
/// earlier restore of this history has answered.
pub(super) async fn keep_new(node: &Node, gaps: Vec<(String, Message)>) -> Result<Vec<Message>> {
    let mark = |(identity, _): &(String, Message)| {
        let [a, b, c, d, e, f, g, h, ..]: [u8; 32] = Sha256::digest(identity).into();
        first_edit(Turn::First, u64::from_le_bytes([a, b, c, d, e, f, g, h]))
    };
    let marks = Vec::from_iter(gaps.iter().map(mark));
    let known = has(node, marks.iter().copied().map(EditRange::of).collect()).await?;
    let copies = BTreeSet::from_iter(marks).into_iter();
    let adopted = node
        .adopt(copies.map(|mark| empty_copy(mark, Vec::new())).collect())
        .await;
    adopted.map_err(LibraryError::Submit)?;
    let mut sentences = Vec::new();
    for ((_, sentence), is_known) in gaps.into_iter().zip(known) {
        if !is_known && !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    Ok(sentences)
}

/// Revokes all links and tokens, and hides the photos that were `purged` behind the gap. `later` are the settings
/// from there. Returns whether there is anything to confirm.
pub(super) async fn close_access(
    (root, node): (&Path, &Node),
    view: &View,
    purged: BTreeSet<FileHash>,
    later: Vec<SettingsChange>,
) -> Result<bool> {
    let mut off = SettingsChange::default();
    let mut on = SettingsChange::default();
    for (hash, (token, _)) in view.tokens()? {
        off.tokens.insert(hash, None);
        on.tokens.insert(hash, Some(token));
    }
    for (name, album) in view.albums()? {
        for (hash, connection) in album.links {
            off.albums
                .push((name.clone(), AlbumSetting::BackupConnection(hash, None)));
            on.albums.push((
                name.clone(),
                AlbumSetting::BackupConnection(hash, Some(connection)),
            ));
        }
    }
    // These belong to the devices and the backup of that time.
    let later = later.into_iter().map(|change| SettingsChange {
        backup: None,
        backup_encrypted: None,
        placements: Default::default(),
        secrets_version: None,
        ..change
    });
    let encode = |change: SettingsChange| {
        (change != SettingsChange::default()).then(|| LibraryEdit::Settings(change).encode())
    };
    let access = [on].into_iter().chain(later).filter_map(encode);
    let access: Vec<_> = access.map(hex::encode).collect();
    let change = PhotoChange {
        hidden: Some(true),
        ..PhotoChange::default()
    };
    let photos = Vec::from_iter(purged.iter().copied());
    let hiding = kinfolio_core::writing::submit::payloads(&photos, &change, Default::default());
    let edits: Vec<_> = encode(off).into_iter().chain(hiding).collect();

    let is_paused = !access.is_empty();
    file(root).write(&Left {
        access,
        purges: purged,
    })?;
    if !edits.is_empty() {
        add(node, view, Turn::Last, edits).await?;
    }
    Ok(is_paused)
}

/// The photos that were purged behind the gap, while the restored ledger does not say so.
pub(super) fn purges(root: &Path) -> BTreeSet<FileHash> {
    left(root).purges
}

/// Whether a restore has switched links and tokens off, and nobody has confirmed them since.
pub fn is_access_paused(backup: &Backup) -> bool {
    !left(backup.layout().root()).access.is_empty()
}

/// Switches the links and tokens on again that a restore has switched off. Returns whether there were any.
///
/// # Errors
/// The ledger cannot write.
pub async fn resume_access(backup: &Backup) -> Result<bool> {
    let _alone = backup.state.choosing.lock().await;
    let root = backup.layout().root();
    let mut left = left(root);
    let edits = std::mem::take(&mut left.access).into_iter();
    let edits = Vec::from_iter(edits.filter_map(|edit| hex::decode(edit).ok().map(Bytes::from)));
    if edits.is_empty() {
        return Ok(false);
    }
    send(backup, edits).await?;
    file(root).write(&left)?;
    Ok(true)
}

/// Repeats the purges from behind the gap, once this device has made its first change. As any purge, that affects
/// only photos in the trash.
pub(crate) struct RepeatingPurges;

impl Worker<Backup> for RepeatingPurges {
    const WORK: power::Work = power::Work::Essential;
    const ERRORS: Errors<Backup> = Errors::Log("cannot repeat the purges of the restored ledger");
    const TRIGGERS: &'static [worker::Trigger] = &[worker::Trigger::Household];

    async fn round(&mut self, backup: &Backup) -> Result<Next> {
        let _alone = backup.state.choosing.lock().await;
        let root = backup.layout().root();
        let mut left = left(root);
        if left.purges.is_empty() {
            return Ok(Next::Done);
        }
        if !backup.may_record() {
            return Ok(Next::Change);
        }
        // The purge must have seen the adopted edits, or they would keep these photos.
        let mut pending = backup.node().watch_pending();
        let decided = pending.wait_for(|batches| *batches == 0);
        let decided = kinfolio_environment::activity::idle(decided).await;
        decided.map(drop).map_err(|_| LibraryError::Closing)?;
        let photos = Vec::from_iter(std::mem::take(&mut left.purges));
        for photos in photos.chunks(PHOTOS_PER_PAYLOAD).map(<[_]>::to_vec) {
            send(backup, vec![LibraryEdit::Purged { photos }.encode()]).await?;
        }
        file(root).write(&left)?;
        Ok(Next::Done)
    }
}
