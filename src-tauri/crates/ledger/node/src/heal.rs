//! Rebuilds a damaged ledger from its readable parts, so that the other devices can send what is
//! missing. The damaged one is kept beside it.
//!
//! The new ledger replaces the old one completely or not at all. Interrupted steps are repeated or
//! finished when the ledger is next opened.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use kinfolio_chain::batch::Branch;
use kinfolio_chain::config::device_id;
use kinfolio_chain::store::files::{Files, SystemFiles};
use kinfolio_chain::store::salvage::{self, OrphanedBlocks, Salvage};
use kinfolio_chain::store::unsynced_tail::UnsyncedTail;
use kinfolio_chain::store::{LogEnd, MissingVotes, StoreError};
use kinfolio_chain::{Batch, ChainState, Height, Role, Summary};
use kinfolio_common::files;

use crate::error::{NodeError, io};
use crate::{LEDGER_FOLDER, identity};

/// The new ledger, until it replaces the old one.
const DRAFT: &str = "ledger.healed";

/// A file in a damaged ledger whose history this device has left since. Its blocks would lead back there.
const ABANDONED: &str = "abandoned";

/// What is wrong with a ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LedgerFault {
    /// It cannot be read.
    Damaged,
    /// Its blocks differ from those of the household.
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
        take_place(root, &draft)?;
    }
    Ok(())
}

/// If this device decides alone: cuts off the end of a ledger in which a power cut left a gap, if
/// nothing there was acknowledged. Returns whether it did. The damaged file is kept.
///
/// # Errors
/// If the file system fails.
pub(crate) fn cut_hole(
    root: &Path,
    fault: LedgerFault,
    durable_mark: LogEnd,
) -> Result<bool, NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    if fault != LedgerFault::Damaged || !ledger.is_dir() {
        return Ok(false);
    }
    let files: Arc<dyn Files> = Arc::new(SystemFiles);
    let Some(unsynced_tail) = UnsyncedTail::of(&*files, &ledger, durable_mark)? else {
        return Ok(false);
    };
    let me = device_id(&identity::load(root)?.verifying_key());
    let state = Salvage::of(&*files, &ledger)?.state;
    let is_alone = |state: &ChainState| {
        let members = state.configuration().members();
        let mut voters = members.filter(|one| one.role == Role::Voter);
        voters.all(|one| one.id == me)
    };
    if !state.as_ref().is_some_and(is_alone) {
        return Ok(false);
    }
    let kept = free_place(root, fault);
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

/// Rebuilds the ledger of `root`, if other devices could send what is missing. In a household of
/// one device it does nothing and returns `false`. `durable_mark` is the last known durable end: if the
/// ledger ends before it, the votes after that end are lost.
///
/// # Errors
/// If the household is unknown, or the file system fails. Then nothing is changed.
pub(crate) fn heal(
    root: &Path,
    fault: LedgerFault,
    durable_mark: LogEnd,
) -> Result<bool, NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    let draft = root.join(DRAFT);
    let files: Arc<dyn Files> = Arc::new(SystemFiles);
    let mut salvage = Salvage::of(&*files, &ledger)?;
    let is_newer = |corruption: &StoreError| matches!(corruption, StoreError::Newer { .. });
    if let Some(newer) = salvage.corruptions.iter().position(is_newer) {
        // It may hold votes that only the newer version can read.
        return Err(salvage.corruptions.swap_remove(newer).into());
    }
    for corruption in &salvage.corruptions {
        tracing::error!(%corruption, "the ledger is damaged");
    }
    let sound = salvage.corruptions.is_empty() && salvage.state.is_some();
    if sound && fault == LedgerFault::Damaged {
        return Ok(false);
    }
    let founding = match &salvage.founding {
        Some(founding) => Arc::clone(founding),
        None => identity::founding(root)?,
    };
    let founded =
        ChainState::found(&founding).map_err(|refusal| NodeError::Unfit { height: 0, refusal })?;
    let readable = salvage.state.as_ref().unwrap_or(&founded).configuration();
    if readable.len().max(identity::members(root).len()) < 2 {
        return Ok(false);
    }
    if durable_mark.is_beyond(salvage.end) {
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
    // Must happen before the ledger is replaced, because data derived from the old ledger must not
    // outlive it.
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
    take_place(root, &draft)?;
    let height = salvage.state.as_ref().map_or(0, ChainState::height);
    tracing::warn!(
        ?kept,
        height,
        missing_votes = ?salvage.missing_votes,
        "the ledger was rebuilt: the missing part is fetched from the other devices"
    );
    Ok(true)
}

/// The ledger without its blocks above `fork`. Edits that its own device signed for the branch that
/// it leaves are signed again for the common branch, as of the fork, because their author had seen
/// no more of that branch.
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
    let shared = state.branches().iter().enumerate();
    let mut shared = shared.filter(|(number, begun)| *number == 0 || begun.fork < fork);
    let Some((number, begun)) = shared.next_back() else {
        return Ok(salvage);
    };
    let branch = Branch {
        household: state.branch().household,
        epoch: begun.epoch,
        number: u32::try_from(number).unwrap_or(u32::MAX),
    };
    let edits = std::mem::take(&mut salvage.pending).into_iter();
    let (shared, left): (Vec<_>, Vec<_>) = edits.partition(|batch| batch.branch <= branch.number);
    let (own, mut others): (Vec<_>, Vec<_>) = left
        .into_iter()
        .partition(|batch| batch.author.device == me);
    // Edits of this device may build on what it has carried, whether or not that was decided since. So that is adopted.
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
    let again = own.into_iter().map(|batch| {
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
    salvage.pending = shared.into_iter().chain(again).chain(adopted).collect();
    Ok(salvage)
}

/// The edits in the blocks of the ledger that was last outvoted, except those in `chain`.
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
        // The others have all of it, too.
        tracing::warn!(%error, "nothing can be recovered from the damaged ledger");
        OrphanedBlocks::default()
    })
}

fn kept(root: &Path, fault: LedgerFault, n: u32) -> PathBuf {
    root.join(format!("{LEDGER_FOLDER}.{}-{n}", fault.name()))
}

fn last_kept(root: &Path, fault: LedgerFault) -> Option<PathBuf> {
    let all = (1..).map(|n| kept(root, fault, n));
    all.take_while(|path| path.exists()).last()
}

fn free_place(root: &Path, fault: LedgerFault) -> PathBuf {
    let mut n = 1;
    while kept(root, fault, n).exists() {
        n += 1;
    }
    kept(root, fault, n)
}

fn set_aside(root: &Path, ledger: &Path, fault: LedgerFault) -> Result<PathBuf, NodeError> {
    let kept = free_place(root, fault);
    files::rename(ledger, &kept).map_err(io("could not move away", ledger))?;
    identity::sync_folder(root)?;
    Ok(kept)
}

fn take_place(root: &Path, draft: &Path) -> Result<(), NodeError> {
    let ledger = root.join(LEDGER_FOLDER);
    files::rename(draft, &ledger).map_err(io("could not create", &ledger))?;
    identity::sync_folder(root)
}
