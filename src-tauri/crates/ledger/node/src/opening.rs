//! Opens a library's folder and creates the engine from its log and its identity files. `Node` calls this when it
//! starts, and the event loop after a failure.
//!
//! This is also where a ledger is checked for lost votes before it can vote: it may be damaged, shorter than it was, or
//! in a folder that was copied or put back.

use std::path::Path;
use std::sync::Arc;

use kinfolio_chain::store::disk::DiskStore;
use kinfolio_chain::store::{LogEnd, MissingVotes, Store};

use crate::LEDGER_FOLDER;
use crate::engine::{Clock, Counts, Engine, VotingStatus};
use crate::error::NodeError;
use crate::folder_marks::{DurableMark, FolderMarks, FolderState, members_file};
use crate::heal::{self, LedgerFault};
use crate::identity;

/// Opens the ledger in `root` as a new incarnation of its device.
///
/// A damaged ledger is repaired first if that is possible: by cutting off an end that held nothing acknowledged, or, if
/// this device `has_network`, by rebuilding it so that peers can send what is missing. `marks_folder` is the folder
/// outside the library where the durable end of the ledger is saved.
pub(crate) fn open_or_heal(
    root: &Path,
    marks_folder: Option<&Path>,
    clock: Clock,
    has_network: bool,
) -> Result<Engine<DiskStore>, NodeError> {
    if has_network {
        heal::finish(root)?;
    }
    let error = match open(root, clock) {
        Err(error) => error,
        opened => return opened,
    };
    let Some(fault) = LedgerFault::of(&error).filter(|_| identity::exists(root)) else {
        return Err(error);
    };
    let durable_end = marks_folder.zip(identity::device(root));
    let durable_end = durable_end.map_or(LogEnd::default(), |(marks_folder, me)| {
        DurableMark::read(marks_folder, me)
    });
    let is_repaired = heal::cut_hole(root, fault, durable_end)?
        || (has_network && heal::heal(root, fault, durable_end)?);
    if !is_repaired {
        return Err(error);
    }
    let mut engine = open(root, clock)?;
    engine.count_on(Counts {
        healed: 1,
        ..Counts::default()
    });
    Ok(engine)
}

/// Opens the ledger in `root` as a new incarnation of its device.
pub(crate) fn open(root: &Path, clock: Clock) -> Result<Engine<DiskStore>, NodeError> {
    let folder = root.join(LEDGER_FOLDER);
    let missing = || NodeError::NoLedger {
        path: root.to_path_buf(),
    };
    if !folder.is_dir() {
        return Err(missing());
    }
    let key = identity::load(root)?;
    let (store, mut recovered) = DiskStore::open(&folder)?;
    let Some(state) = &recovered.state else {
        return Err(missing());
    };
    let height = state.height();
    // A log that was cut between two records looks intact. Only the saved height shows that votes are missing.
    let reached = identity::last_height(root).filter(|reached| *reached > height);
    if let Some(reached) = reached
        && recovered.missing_votes == MissingVotes::Nothing
    {
        tracing::error!(
            height,
            reached,
            "the end of the ledger is missing: it was cut off, or the ledger was restored from a backup"
        );
        recovered.missing_votes = MissingVotes::Unknown;
    }
    let nonce = u64::from_le_bytes(kinfolio_environment::random());
    let members = identity::members(root);
    let mut engine = Engine::open(clock, key, nonce, store, recovered, &members)?;
    if let Some(founding) = engine.store().block(0)? {
        identity::save_founding(root, &founding)?;
    }
    if *engine.standing() == VotingStatus::Healing {
        engine.use_orphaned_blocks(clock, heal::orphaned_blocks(root))?;
    } else if members != *engine.trusted_devices()
        && engine
            .trusted_devices()
            .member(engine.me().device)
            .is_some()
    {
        // A removed device keeps the last list that has it, because its name and role are read from there.
        identity::save_members(root, engine.trusted_devices())?;
    }
    engine.load_last_heard(identity::last_heard(root));
    if identity::was_removed(root) {
        engine.be_removed();
    }
    if identity::was_marked_candidate(root) {
        engine.mark_candidate();
    }
    Ok(engine)
}

/// Makes sure that a folder that was copied or put back does not vote before the peers have reported their heights.
/// Then marks this folder as the one that runs now.
///
/// If only a short command opens such a folder (`keeps_running` is false), the marks are left unchanged: the command
/// may run as another user, who has no marks for it. If the marks cannot be saved, that is an error only if
/// `is_required` is set.
pub(crate) fn check_folder_state(
    root: &Path,
    folder: &Path,
    engine: &mut Engine<DiskStore>,
    keeps_running: bool,
    is_required: bool,
) -> Result<(), NodeError> {
    let device = engine.me().device;
    let (folder_marks, folder_state) = FolderMarks::check(root, folder, device)?;
    let end = engine.store().opened_at();
    let members_path = members_file(folder, device);
    if folder_state == FolderState::Other || DurableMark::read(folder, device).is_beyond(end) {
        tracing::error!(
            library = %root.display(),
            "the library's folder is not the one that ran here last: it was restored from a backup, copied or \
            moved. This device votes again once it has reached more than half of the other voters. If there are \
            no others, recover the household on this device. If the original folder is still in use, \
            remove one of the two"
        );
        if !keeps_running {
            engine.suspend_votes();
            return Ok(());
        }
        engine.forget_votes()?;
        engine.trust(&identity::read_members(&members_path));
        identity::save_members(root, engine.trusted_devices())?;
    }
    match folder_marks
        .mark()
        .and_then(|()| identity::write_members(&members_path, engine.trusted_devices()))
        .and_then(|()| DurableMark::begin(folder, device, end))
    {
        Ok(durable_mark) => engine.store().tell(Arc::new(durable_mark)),
        Err(error) if is_required => {
            return Err(NodeError::NoRecord {
                folder: folder.to_path_buf(),
                source: Box::new(error),
            });
        }
        // Then only the peers can detect that this device went back in time.
        Err(error) => {
            tracing::warn!(%error, "cannot save the marks that detect a restored or copied folder");
        }
    }
    Ok(())
}
