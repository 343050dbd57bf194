//! Opens a library's folder and creates the engine.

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

/// Opens the ledger in `root` as a new incarnation of its device. A damaged ledger is first rebuilt
/// from its readable parts, if other devices can send what is missing (`meets`), or if nothing is
/// missing. `folder` is where the durable end of the ledger is saved.
pub(crate) fn open_or_heal(
    root: &Path,
    folder: Option<&Path>,
    clock: Clock,
    meets: bool,
) -> Result<Engine<DiskStore>, NodeError> {
    if meets {
        heal::finish(root)?;
    }
    let error = match open(root, clock) {
        Err(error) => error,
        opened => return opened,
    };
    let Some(fault) = LedgerFault::of(&error).filter(|_| identity::exists(root)) else {
        return Err(error);
    };
    let durable_mark = folder.zip(identity::device(root));
    let durable_mark = durable_mark.map_or(LogEnd::default(), |(folder, me)| {
        DurableMark::read(folder, me)
    });
    if !(heal::cut_hole(root, fault, durable_mark)?
        || meets && heal::heal(root, fault, durable_mark)?)
    {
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
        identity::save_members(root, engine.trusted_devices())?;
    }
    engine.set_shown_height(identity::shown_height(root));
    engine.load_last_heard(identity::last_heard(root));
    if identity::was_removed(root) {
        engine.be_removed();
    }
    if identity::was_marked_candidate(root) {
        engine.mark_candidate();
    }
    Ok(engine)
}

/// Makes sure that a restored or copied folder does not vote before the others have reported their
/// heights, and marks this folder as the one that runs now. If such a folder is only read by a
/// short command (`stays` is false), the marks are left unchanged: the command may run as another
/// user who has no marks for it. If the marks cannot be saved, that is an error only if they are
/// required.
pub(crate) fn check_folder_state(
    root: &Path,
    folder: &Path,
    engine: &mut Engine<DiskStore>,
    stays: bool,
    is_required: bool,
) -> Result<(), NodeError> {
    let device = engine.me().device;
    let (folder_marks, past) = FolderMarks::look(root, folder, device)?;
    let end = engine.store().opened_at();
    let members = members_file(folder, device);
    if past == FolderState::Other || DurableMark::read(folder, device).is_beyond(end) {
        tracing::error!(
            library = %root.display(),
            "the library's folder is not the one that ran here last: it was restored from a backup, copied or \
            moved. This device votes again once it has reached more than half of the other voters. If there are \
            no others, recover the household on this device. If the original folder is still in use, \
            remove one of the two"
        );
        if !stays {
            engine.suspend_votes();
            return Ok(());
        }
        engine.forget_votes()?;
        engine.trust(&identity::read_members(&members));
        identity::save_members(root, engine.trusted_devices())?;
    }
    match folder_marks
        .mark()
        .and_then(|()| identity::write_members(&members, engine.trusted_devices()))
        .and_then(|()| DurableMark::begin(folder, device, end))
    {
        Ok(durable_mark) => engine.store().tell(Arc::new(durable_mark)),
        Err(error) if is_required => {
            return Err(NodeError::NoRecord {
                folder: folder.to_path_buf(),
                source: Box::new(error),
            });
        }
        // Then only the other devices can detect that this one went back in time.
        Err(error) => {
            tracing::warn!(%error, "cannot save the marks that detect a restored or copied folder");
        }
    }
    Ok(())
}
