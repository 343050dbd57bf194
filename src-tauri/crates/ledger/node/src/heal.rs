//! Rebuilds a ledger that cannot be used as it is: it is damaged, its blocks differ from the majority's, or it has
//! blocks above the fork of a branch that this device now follows. `opening` and the event loop call this.
//!
//! The new ledger has the usable part of the old one, and the peers then send the missing blocks. For example, after a
//! bad sector in block 500 of 900, the new ledger ends at block 499. The old ledger is never deleted, because it may
//! have the only copy of some edits. It is kept beside the new one, as `ledger.damaged-1`, `ledger.forked-1` or
//! `ledger.parted-1`.
//!
//! The new ledger replaces the old one completely or not at all. Interrupted steps are repeated or finished when the
//! ledger is next opened.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use kinfolio_chain::batch::Branch;
use kinfolio_chain::config::device_id;
use kinfolio_chain::store::files::{Files, SystemFiles};
use kinfolio_chain::store::salvage::{self, OrphanedBlocks, Salvage};
use kinfolio_chain::store::unsynced_tail::UnsyncedTail;
use kinfolio_chain::store::{LogEnd, MissingVotes, StoreError, disk};
use kinfolio_chain::{Batch, ChainState, Height, Role, Summary};
use kinfolio_common::files;

use crate::error::{NodeError, io};
use crate::{LEDGER_FOLDER, identity};

/// The folder of the new ledger, until it replaces the old one.
const DRAFT: &str = "ledger.healed";

/// A marker file in a kept damaged ledger, whose history this device has left since. The orphaned blocks of that ledger
/// must not be used, because they would lead back to that history.
const ABANDONED: &str = "abandoned";

/// What is wrong with a ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LedgerFault {
    /// The ledger cannot be read.
    Damaged,
    /// The ledger's blocks differ from those of most voters on the same branch.
    Forked,
    /// The household continues on another branch after this height.
    Diverged(Height),
}

impl LedgerFault {
    /// The fault behind an error, if the other devices can help.
    pub(crate) fn of(error: &NodeError) -> Option<Self> {
        match error {
            NodeError::Store(StoreError::Damaged { .. } | StoreError::MissingSegment { .. })
            | NodeError::NoLedger { .. } => Some(Self::Damaged),
            NodeError::Forked { .. } => Some(Self::Forked),
            NodeError::GoBack { fork, .. } => Some(Self::Diverged(*fork)),
            _ => None,
        }
    }

    /// The word in the name of the folder in which the old ledger is kept.
    fn name(self) -> &'static str {
        match self {
            Self::Damaged => "damaged",
            Self::Forked => "forked",
            Self::Diverged(_) => "parted",
        }
    }
}

/// Finishes a repair that was interrupted after the old ledger was moved away.
pub(crate) fn finish(root: &Path) -> Result<(), NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    let draft = root.join(DRAFT);
    if !ledger.exists() && draft.exists() {
        install_draft(root, &draft)?;
    }
    Ok(())
}

/// Makes the programs that know only an earlier format of the ledger refuse the library in `root`, which must not be
/// open. That includes the new ledger of a repair which such a program has not finished.
///
/// # Errors
/// A newer version has written the ledger, or the file system fails.
pub fn raise_ledger_version(root: &Path) -> Result<(), NodeError> {
    for folder in [LEDGER_FOLDER, DRAFT] {
        disk::raise_version(&root.join(folder))?;
    }
    Ok(())
}

/// Cuts off the end of a ledger in which a power cut left a hole, if nothing there was acknowledged and no other device
/// votes. Returns whether it did. The damaged file is kept.
///
/// If other devices vote, the hole may have held a vote that they rely on, so `heal` has to rebuild the ledger instead.
///
/// # Errors
/// If the file system fails.
pub(crate) fn cut_hole(
    root: &Path,
    fault: LedgerFault,
    durable_end: LogEnd,
) -> Result<bool, NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    if fault != LedgerFault::Damaged || !ledger.is_dir() {
        return Ok(false);
    }
    let files: Arc<dyn Files> = Arc::new(SystemFiles);
    let Some(unsynced_tail) = UnsyncedTail::of(&*files, &ledger, durable_end)? else {
        return Ok(false);
    };
    let me = device_id(&identity::load(root)?.verifying_key());
    let state = Salvage::of(&*files, &ledger)?.state;
    let is_alone = |state: &ChainState| {
        let members = state.configuration().members();
        let mut voters = members.filter(|member| member.role == Role::Voter);
        voters.all(|member| member.id == me)
    };
    if !state.as_ref().is_some_and(is_alone) {
        return Ok(false);
    }
    let kept = unused_kept_folder(root, fault);
    unsynced_tail.cut(&files, &kept)?;
    identity::sync_folder(root)?;
    tracing::warn!(
        bytes = unsynced_tail.bytes(),
        kept = %kept.display(),
        "a power cut damaged the end of the ledger. That end was cut off; it held no confirmed changes, and the \
        damaged file is kept"
    );
    Ok(true)
}

/// Rebuilds the ledger of `root`, and returns whether it did. It does nothing in a household of one device, where no
/// peer could send what is missing, or if a ledger that was reported as damaged is intact.
///
/// `durable_end` is the last known durable end. If the ledger ends before it, later votes are lost.
///
/// # Errors
/// If the household is unknown, a newer version wrote the ledger, or the file system fails. The old ledger is never
/// lost by that.
pub(crate) fn heal(
    root: &Path,
    fault: LedgerFault,
    durable_end: LogEnd,
) -> Result<bool, NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    let draft = root.join(DRAFT);
    let files: Arc<dyn Files> = Arc::new(SystemFiles);
    let mut salvage = Salvage::of(&*files, &ledger)?;
    let is_newer = |corruption: &StoreError| matches!(corruption, StoreError::Newer { .. });
    if let Some(newer) = salvage.corruptions.iter().position(is_newer) {
        // The unreadable part may hold votes that only the newer version can read.
        return Err(salvage.corruptions.swap_remove(newer).into());
    }
    for corruption in &salvage.corruptions {
        tracing::error!(%corruption, "the ledger is damaged");
    }
    let is_intact = salvage.corruptions.is_empty() && salvage.state.is_some();
    if is_intact && fault == LedgerFault::Damaged {
        return Ok(false);
    }
    let founding = match &salvage.founding {
        Some(founding) => Arc::clone(founding),
        None => identity::founding(root)?,
    };
    let founded =
        ChainState::found(&founding).map_err(|refusal| NodeError::Unfit { height: 0, refusal })?;
    let readable = salvage.state.as_ref().unwrap_or(&founded).configuration();
    // The readable blocks may be from before the peers joined, so the saved members count too.
    if readable.len().max(identity::members(root).len()) < 2 {
        return Ok(false);
    }
    if durable_end.is_beyond(salvage.end) {
        salvage.missing_votes = MissingVotes::Unknown;
    }
    let salvage = match fault {
        LedgerFault::Damaged => salvage,
        LedgerFault::Forked => salvage.without_blocks(),
        LedgerFault::Diverged(fork) => {
            cut_at_fork(&identity::load(root)?, salvage, &*files, &ledger, fork)?
        }
    };
    if draft.exists() {
        files::remove_dir_all(&draft).map_err(io("could not remove", &draft))?;
    }
    salvage.rebuild(&files, &ledger, &draft, &founding)?;
    identity::sync_folder(root)?;
    // The markers are written before the ledger is replaced. Otherwise a crash could leave data that was derived from
    // the old ledger, such as the catalogue, in use with the new one.
    if let Some(fork) = salvage.fork {
        identity::save_last_height(root, fork)?;
    }
    if fault != LedgerFault::Damaged {
        identity::mark_new_history(root)?;
        if let Some(damaged) = last_kept(root, LedgerFault::Damaged) {
            let mark = damaged.join(ABANDONED);
            std::fs::write(&mark, []).map_err(io("could not create", &mark))?;
            identity::sync_folder(&damaged)?;
        }
    }
    if fault == LedgerFault::Forked {
        identity::mark_outvoted(root)?;
    }
    let kept = if ledger.exists() {
        Some(set_aside(root, &ledger, fault)?)
    } else {
        None
    };
    install_draft(root, &draft)?;
    let height = salvage.state.as_ref().map_or(0, ChainState::height);
    tracing::warn!(
        ?kept,
        height,
        missing_votes = ?salvage.missing_votes,
        "the ledger was rebuilt: the missing part is fetched from the other devices"
    );
    Ok(true)
}

/// Removes the blocks above `fork` from a salvaged ledger, and turns their edits into pending ones that are valid on
/// the common branch.
///
/// Edits that were signed for the common branch, or an earlier one, stay as they are. Of those that were signed for the
/// branch that this device leaves:
///
/// - Its own edits are signed again, with a base of at most `fork`, because their author had seen no more of the common
///   branch.
/// - Edits that it has carried are adopted.
/// - Other edits remain only in the old ledger.
///
/// # Errors
/// If an existing file cannot be read at all.
pub fn cut_at_fork(
    key: &SigningKey,
    salvage: Salvage,
    files: &dyn Files,
    ledger: &Path,
    fork: Height,
) -> Result<Salvage, StoreError> {
    let me = device_id(&key.verifying_key());
    let mut salvage = salvage.cut_at_fork(files, ledger, fork)?;
    let Some(state) = &salvage.state else {
        return Ok(salvage);
    };
    // The common branch is the last one that started below the fork.
    let common = state.branches().iter().enumerate();
    let mut common = common.filter(|(number, start)| *number == 0 || start.fork < fork);
    let Some((number, start)) = common.next_back() else {
        return Ok(salvage);
    };
    let branch = Branch {
        household: state.branch().household,
        epoch: start.epoch,
        number: u32::try_from(number).unwrap_or(u32::MAX),
    };
    let edits = std::mem::take(&mut salvage.pending).into_iter();
    let (shared, abandoned): (Vec<_>, Vec<_>) =
        edits.partition(|batch| batch.branch <= branch.number);
    let (own, mut others): (Vec<_>, Vec<_>) = abandoned
        .into_iter()
        .partition(|batch| batch.author.device == me);
    // Edits of this device may build on batches that it has carried, whether or not those were decided since. So the
    // batches that its notes name are adopted, and so are copies.
    let seen: BTreeSet<_> = own
        .iter()
        .filter_map(Batch::note)
        .flat_map(|note| note.seen)
        .collect();
    let was_carried = |batch: &mut Batch| {
        let summary = Summary::of(batch);
        let first = summary.range.first();
        summary.is_copy
            || seen
                .range(first..)
                .next()
                .is_some_and(|last| last.device == first.device)
    };
    let mut carried: Vec<_> = others.extract_if(.., was_carried).collect();
    carried.extend(
        salvage
            .carried
            .extract_if(.., |batch| batch.branch > branch.number),
    );
    if !others.is_empty() {
        let edits: usize = others.iter().map(|batch| batch.payloads.len()).sum();
        tracing::warn!(
            edits,
            "edits that other devices signed for the abandoned branch remain only in the old ledger, which is kept"
        );
    }
    let signed_again = own.into_iter().map(|batch| {
        let base = batch.base.min(fork);
        Batch::sign(
            key,
            branch,
            batch.author,
            batch.first_seq,
            base,
            batch.payloads,
        )
    });
    let adopted = carried
        .iter()
        .map(|batch| batch.adopt(key, branch, batch.base.min(fork)));
    salvage.pending = shared
        .into_iter()
        .chain(signed_again)
        .chain(adopted)
        .collect();
    Ok(salvage)
}

/// The batches in the last ledger that was kept as `Forked`, except those that `chain` has.
pub(crate) fn outvoted(root: &Path, chain: &ChainState) -> Result<Vec<Batch>, StoreError> {
    match last_kept(root, LedgerFault::Forked) {
        Some(last) => salvage::missing_from(chain, &SystemFiles, &last),
        None => Ok(Vec::new()),
    }
}

/// The blocks after the first corruption in the damaged ledger that was last moved away.
pub(crate) fn orphaned_blocks(root: &Path) -> OrphanedBlocks {
    let last = last_kept(root, LedgerFault::Damaged);
    let Some(last) = last.filter(|last| !last.join(ABANDONED).exists()) else {
        return OrphanedBlocks::default();
    };
    OrphanedBlocks::of(&SystemFiles, &last).unwrap_or_else(|error| {
        // The peers have all of those blocks, too.
        tracing::warn!(%error, "nothing can be recovered from the damaged ledger");
        OrphanedBlocks::default()
    })
}

/// The folder of the `n`th ledger that was kept because of `fault`, counted from 1.
fn kept_folder(root: &Path, fault: LedgerFault, n: u32) -> PathBuf {
    root.join(format!("{LEDGER_FOLDER}.{}-{n}", fault.name()))
}

/// The folder of the last ledger that was kept because of `fault`.
fn last_kept(root: &Path, fault: LedgerFault) -> Option<PathBuf> {
    let all = (1..).map(|n| kept_folder(root, fault, n));
    all.take_while(|path| path.exists()).last()
}

/// The first unused folder for a ledger that is kept because of `fault`.
fn unused_kept_folder(root: &Path, fault: LedgerFault) -> PathBuf {
    let mut n = 1;
    while kept_folder(root, fault, n).exists() {
        n += 1;
    }
    kept_folder(root, fault, n)
}

/// Moves the old ledger away durably. Returns its new folder.
fn set_aside(root: &Path, ledger: &Path, fault: LedgerFault) -> Result<PathBuf, NodeError> {
    let kept = unused_kept_folder(root, fault);
    files::rename(ledger, &kept).map_err(io("could not move away", ledger))?;
    identity::sync_folder(root)?;
    Ok(kept)
}

/// Renames the rebuilt ledger to the ledger's folder, durably.
fn install_draft(root: &Path, draft: &Path) -> Result<(), NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    files::rename(draft, &ledger).map_err(io("could not create", &ledger))?;
    identity::sync_folder(root)
}
