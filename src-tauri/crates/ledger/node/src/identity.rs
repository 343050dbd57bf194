//! The small files in the library's identity folder. They hold what a device must know even if its ledger is lost or
//! rebuilt:
//!
//! - Its key, which is created once and readable only by its owner, and the household's recovery key.
//! - The founding block and the last known members, with which a device whose ledger is gone still finds its household.
//! - The last known height of the ledger, which shows that a ledger was cut off.
//! - Empty marker files for steps that must be finished after a restart, such as asking for a vote.
//!
//! This module only reads and writes the files. Its callers decide what follows from them.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;
use std::sync::Arc;

use ed25519_dalek::SigningKey;
use kinfolio_chain::config::{NAME_BYTES_MAX, device_id};
use kinfolio_chain::wire::{Reader, Writer};
use kinfolio_chain::{
    Block, ChainState, Configuration, DeviceId, Height, KeyError, Member, RecoveryKey, Role,
};
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_consensus::Micros;
use kinfolio_environment::random;

use crate::IDENTITY_FOLDER;
use crate::engine::Heard;
use crate::error::{NodeError, io};

/// The device's private key, in hexadecimal.
const FILE: &str = "device.key";

/// A copy of the first block.
const FOUNDING_FILE: &str = "household.block";

/// The household's recovery key, which all its devices have.
const RECOVERY_FILE: &str = "recovery.key";

/// Exists while this device was restored from the backup and is not a member yet.
const RESTORED_FILE: &str = "restored";

/// Exists from when the ledger was rebuilt with another history until all data derived from it was rebuilt, too.
const NEW_HISTORY_FILE: &str = "parted";

/// Exists from when the ledger was rebuilt because the others had different blocks, until the edits of the dropped
/// blocks are submitted again.
const OUTVOTED_FILE: &str = "outvoted";

/// The last known height of the ledger.
const LAST_HEIGHT_FILE: &str = "ledger.reached";

/// The last known members.
const MEMBERS_FILE: &str = "household.members";

/// Exists while this device is to get a vote and has none yet.
const CANDIDATE_FILE: &str = "stands-for-vote";

/// The height of the household's ledger when this device joined.
const JOINED_AT_FILE: &str = "joined-at";

/// When each other member was last heard from. A line has its id, its silence in seconds, and the time in milliseconds
/// since 1970.
const HEARD_FILE: &str = "last-heard";

/// Exists once this device has learned from others that it was removed.
const REMOVED_FILE: &str = "removed-from-household";

/// Saves the household's recovery key durably, readable only by the owner.
pub(crate) fn save_recovery_key(root: &Path, key: &RecoveryKey) -> Result<(), NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(RECOVERY_FILE);
    write_durably(&path, format!("{}\n", key.to_text()))
}

/// The recovery key of the household of the device in `root`, as it is saved there.
///
/// # Errors
/// If there is none, or it belongs to another household.
pub fn recovery_key(root: &Path) -> Result<RecoveryKey, NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(RECOVERY_FILE);
    let wrong = |why: String| NodeError::RecoveryKey {
        path: path.clone(),
        why,
    };
    let text = std::fs::read_to_string(&path).map_err(|error| wrong(error.to_string()))?;
    let key: RecoveryKey = text
        .parse()
        .map_err(|error: KeyError| wrong(error.to_string()))?;
    let founding = founding(root)?;
    let state =
        ChainState::found(&founding).map_err(|refusal| NodeError::Unfit { height: 0, refusal })?;
    // The saved key is right if it is the founding key, or has replaced that key.
    if key.earlier(state.recovery_key()).is_some() {
        Ok(key)
    } else {
        Err(wrong("it belongs to another household".to_owned()))
    }
}

/// Creates the member that represents the household's backup as a voter. The name is shortened to the limit. The id is
/// new, and the private half of the key is not kept, because the backup signs nothing.
pub fn new_bucket(name: &str) -> Member {
    let key = SigningKey::from_bytes(&random()).verifying_key();
    let end = name.floor_char_boundary(NAME_BYTES_MAX);
    Member::new(name[..end].to_owned(), key, Role::Bucket)
}

/// Creates the device's key and saves it durably. Fails if there is a key already.
pub(crate) fn create(root: &Path) -> Result<SigningKey, NodeError> {
    let folder = root.join(IDENTITY_FOLDER);
    std::fs::create_dir_all(&folder).map_err(io("could not create", &folder))?;
    let path = folder.join(FILE);
    if path.exists() {
        return Err(io("could not create", &path)(
            ErrorKind::AlreadyExists.into(),
        ));
    }
    let key = SigningKey::from_bytes(&random());
    write_durably(&path, format!("{}\n", hex::encode(key.to_bytes())))?;
    Ok(key)
}

/// Saves the current members of the household.
pub(crate) fn save_members(root: &Path, members: &Configuration) -> Result<(), NodeError> {
    write_members(&root.join(IDENTITY_FOLDER).join(MEMBERS_FILE), members)
}

/// The last saved members of the household. Empty if they cannot be read.
pub(crate) fn members(root: &Path) -> Configuration {
    read_members(&root.join(IDENTITY_FOLDER).join(MEMBERS_FILE))
}

/// Writes a list of members into the file at `path`.
pub(crate) fn write_members(path: &Path, members: &Configuration) -> Result<(), NodeError> {
    let mut bytes = Writer::new();
    members.encode(&mut bytes);
    files::replace(path, &bytes.finish()).map_err(io("could not write", path))
}

/// Reads a file that `write_members` wrote. The list is empty if the file is missing or damaged.
pub(crate) fn read_members(path: &Path) -> Configuration {
    let bytes = std::fs::read(path).unwrap_or_default();
    Configuration::decode(&mut Reader::new(bytes.into())).unwrap_or_default()
}

/// Saves the height of the ledger. If a crash loses this, the previous height remains.
pub(crate) fn save_last_height(root: &Path, height: Height) -> Result<(), NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(LAST_HEIGHT_FILE);
    files::replace(&path, format!("{height}\n").as_bytes()).map_err(io("could not write", &path))
}

/// The device id of a library folder. `None` if its key cannot be read.
pub fn device(root: &Path) -> Option<DeviceId> {
    let key = load(root).ok()?;
    Some(device_id(&key.verifying_key()))
}

/// The last known height of the ledger of the device in `root`.
pub fn last_height(root: &Path) -> Option<Height> {
    let path = root.join(IDENTITY_FOLDER).join(LAST_HEIGHT_FILE);
    std::fs::read_to_string(path).ok()?.trim().parse().ok()
}

/// Saves durably that this device was restored and does not belong to the household yet.
pub(crate) fn mark_restored(root: &Path) -> Result<(), NodeError> {
    mark(root, RESTORED_FILE)
}

/// Saves that this device belongs to the household now.
pub(crate) fn clear_restored(root: &Path) -> Result<(), NodeError> {
    unmark(root, RESTORED_FILE)
}

/// Whether this device was restored and does not belong to the household yet.
pub(crate) fn is_restored(root: &Path) -> bool {
    root.join(IDENTITY_FOLDER).join(RESTORED_FILE).exists()
}

/// Saves durably that this device is to get a vote as soon as it has caught up.
pub(crate) fn mark_candidate(root: &Path) -> Result<(), NodeError> {
    mark(root, CANDIDATE_FILE)
}

/// Saves durably that the others have removed this device.
pub(crate) fn save_removed(root: &Path) -> Result<(), NodeError> {
    mark(root, REMOVED_FILE)
}

/// Whether the others are known to have removed this device.
pub(crate) fn was_removed(root: &Path) -> bool {
    root.join(IDENTITY_FOLDER).join(REMOVED_FILE).exists()
}

/// Creates an empty marker file.
fn mark(root: &Path, file: &str) -> Result<(), NodeError> {
    write_durably(&root.join(IDENTITY_FOLDER).join(file), "")
}

/// Saves durably that the ledger was rebuilt with another history.
pub(crate) fn mark_new_history(root: &Path) -> Result<(), NodeError> {
    mark(root, NEW_HISTORY_FILE)
}

/// Saves durably that the edits of dropped blocks must be submitted again.
pub(crate) fn mark_outvoted(root: &Path) -> Result<(), NodeError> {
    mark(root, OUTVOTED_FILE)
}

/// Whether edits of dropped blocks must be submitted again.
pub(crate) fn was_outvoted(root: &Path) -> bool {
    root.join(IDENTITY_FOLDER).join(OUTVOTED_FILE).exists()
}

/// Saves that the edits of dropped blocks were submitted again.
pub(crate) fn clear_outvoted(root: &Path) -> Result<(), NodeError> {
    unmark(root, OUTVOTED_FILE)
}

/// Whether the ledger was rebuilt with another history, and the data derived from it was not rebuilt yet.
pub(crate) fn has_new_history(root: &Path) -> bool {
    root.join(IDENTITY_FOLDER).join(NEW_HISTORY_FILE).exists()
}

/// Saves that the data derived from the ledger was rebuilt.
pub(crate) fn clear_new_history(root: &Path) -> Result<(), NodeError> {
    unmark(root, NEW_HISTORY_FILE)
}

/// Whether this device is to get a vote as soon as it has caught up.
pub(crate) fn was_marked_candidate(root: &Path) -> bool {
    root.join(IDENTITY_FOLDER).join(CANDIDATE_FILE).exists()
}

/// Saves that this device has its vote. It then no longer asks for one if a user makes it an observer.
pub(crate) fn clear_candidate(root: &Path) -> Result<(), NodeError> {
    unmark(root, CANDIDATE_FILE)
}

/// Removes a marker file if it exists.
fn unmark(root: &Path, file: &str) -> Result<(), NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(file);
    ignore_missing(files::remove_file(&path)).map_err(io("could not remove", &path))
}

/// Saves durably the height that the household's ledger had when this device joined.
pub(crate) fn save_joined_at(root: &Path, height: Height) -> Result<(), NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(JOINED_AT_FILE);
    write_durably(&path, format!("{height}\n"))
}

/// The height that the household's ledger had when the device in `root` joined. `None` for a device that has founded
/// the household, was restored or has caught up.
pub fn joined_at(root: &Path) -> Option<Height> {
    let path = root.join(IDENTITY_FOLDER).join(JOINED_AT_FILE);
    std::fs::read_to_string(path).ok()?.trim().parse().ok()
}

/// Notes that the device in `root` has reached the height of [`joined_at`].
///
/// # Errors
/// If the file cannot be removed.
pub fn forget_joined_at(root: &Path) -> Result<(), NodeError> {
    unmark(root, JOINED_AT_FILE)
}

/// Saves durably when the other members were last heard from, and how long they have been silent.
pub(crate) fn save_last_heard(
    root: &Path,
    heard: &BTreeMap<DeviceId, Heard>,
) -> Result<(), NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(HEARD_FILE);
    let line = |(device, heard): (&DeviceId, &Heard)| {
        let seconds = heard.silent / 1_000_000;
        let last = heard.last_ms.map_or("-".to_owned(), |ms| ms.to_string());
        format!("{device} {seconds} {last}\n")
    };
    write_durably(&path, heard.iter().map(line).collect::<String>())
}

/// Reads what `save_last_heard` saved. An unreadable line is ignored, so counting starts again for that device.
pub(crate) fn last_heard(root: &Path) -> BTreeMap<DeviceId, Heard> {
    let path = root.join(IDENTITY_FOLDER).join(HEARD_FILE);
    let text = std::fs::read_to_string(path).unwrap_or_default();
    let line = |line: &str| {
        let mut words = line.split(' ');
        let device: DeviceId = words.next()?.parse().ok()?;
        let seconds: Micros = words.next()?.parse().ok()?;
        let last_ms = words.next()?;
        let heard = Heard {
            silent: seconds.saturating_mul(1_000_000),
            last_ms: last_ms.parse().ok(),
        };
        Some((device, heard))
    };
    text.lines().filter_map(line).collect()
}

/// Whether `root` contains a device.
pub(crate) fn exists(root: &Path) -> bool {
    root.join(IDENTITY_FOLDER).join(FILE).exists()
}

/// Reads the device's key.
pub(crate) fn load(root: &Path) -> Result<SigningKey, NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(FILE);
    let text = std::fs::read_to_string(&path).map_err(io("could not read", &path))?;
    let mut bytes = [0; 32];
    match hex::decode_to_slice(text.trim(), &mut bytes) {
        Ok(()) => Ok(SigningKey::from_bytes(&bytes)),
        Err(error) => Err(NodeError::Identity {
            path,
            why: error.to_string(),
        }),
    }
}

/// Saves a copy of the founding block durably, unless it is saved already.
pub(crate) fn save_founding(root: &Path, block: &Block) -> Result<(), NodeError> {
    if founding(root).is_ok_and(|saved| *saved == *block) {
        return Ok(());
    }
    let path = root.join(IDENTITY_FOLDER).join(FOUNDING_FILE);
    write_durably(&path, block.encode())
}

/// The founding block of this device's household.
pub(crate) fn founding(root: &Path) -> Result<Arc<Block>, NodeError> {
    let path = root.join(IDENTITY_FOLDER).join(FOUNDING_FILE);
    let bytes = std::fs::read(&path).map_err(io("could not read", &path))?;
    match Block::decode(bytes.into()) {
        Ok(block) => Ok(Arc::new(block)),
        Err(error) => Err(NodeError::Founding {
            path,
            why: error.to_string(),
        }),
    }
}

/// Replaces a file durably.
pub(crate) fn write_durably(path: &Path, content: impl AsRef<[u8]>) -> Result<(), NodeError> {
    files::replace_durably(path, content.as_ref()).map_err(io("could not write", path))
}

/// Makes changes in the list of files in `folder` durable.
pub(crate) fn sync_folder(folder: &Path) -> Result<(), NodeError> {
    files::sync_folder(folder).map_err(io("could not sync the folder", folder))
}
