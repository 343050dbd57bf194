//! Turns a folder into a library, either for the first device of a new household ([`found`]) or for a device that joins
//! a household ([`Joining`]). A restore uses the same steps.
//!
//! A folder counts as a library once it has `library.toml`, so that file is written last. If the PC crashes while it
//! joins, the folder has the marker `joining` instead. The next attempt can then delete the leftovers without any risk
//! of deleting a real library or a person's files.

use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_common::files::{self, FileLock};
use kinfolio_common::platform;
use kinfolio_node::{
    Contact, Founder, IDENTITY_FOLDER, Invitation, JoinError, JoinRefused, Joined, Newcomer,
    NodeError, is_legible,
};
use kinfolio_stores::OriginalStore;

use crate::error::{IoContext, LibraryError, Result, node_error, original_error};
use crate::folder::device_settings::DeviceSettings;
use crate::folder::files::{lock, write_durably};
use crate::folder::layout::Layout;
use crate::folder::permissions::{LINK_CHECK, check_file_system};
use crate::folder::token::Token;
use crate::household::peers::FileKind;

/// Longest name of a household or a device, in characters.
const NAME_CHARS_MAX: usize = 100;

/// The data for a new household.
#[derive(Clone, Debug)]
pub struct Founding {
    /// The household's name.
    pub household: String,
    /// This device's name.
    pub device: String,
}

/// Creates a library in `root`: a new household with this device as its first member. Creates the
/// folder if it is missing. Otherwise it must be empty, except for what a failed attempt to join
/// left behind.
///
/// # Errors
/// The folder is not empty, a name is not allowed, or the disk cannot be written.
pub fn found(root: &Path, founding: &Founding) -> Result<()> {
    check_name("a household", &founding.household)?;
    check_name("a device", &founding.device)?;
    let layout = Layout::new(root);
    let _lock = if is_joining(&layout) {
        reset_unfinished(&layout, &[])?
    } else {
        prepare(&layout, &[])?
    };
    let founder = Founder {
        household: founding.household.clone(),
        device: founding.device.clone(),
    };
    founder
        .found(root)
        .map_err(|error| node_error(root, error))?;
    create_folders(&layout)?;
    // This comes last, because it is what makes the folder a library.
    let text = DeviceSettings::template(&founding.household, &founding.device);
    write_durably(&layout.settings(), text.as_bytes())
}

/// An attempt to join a household. Its folder stays locked until the attempt ends.
#[derive(Debug)]
pub struct Joining {
    folder: JoiningFolder,
    newcomer: Newcomer,
}

/// The locked folder of an attempt to join, with what is needed to roll the attempt back.
#[derive(Debug)]
struct JoiningFolder {
    layout: Layout,
    device: String,
    /// Whether the folder existed before. If joining fails, it is left as it was.
    was_there: bool,
    /// Whether the folder had a device key from an earlier attempt.
    had_key: bool,
    _lock: FileLock,
}

impl Joining {
    /// Prepares the folder `root` for another device, called `device`, of the household that
    /// created this invitation. An interrupted attempt continues when it is repeated with the same
    /// invitation.
    ///
    /// # Errors
    /// Same as [`found`].
    pub fn begin(root: &Path, invitation: &Invitation, device: &str) -> Result<Self> {
        let folder = JoiningFolder::new(root, device)?;
        let newcomer =
            Newcomer::prepare(root, invitation, device).map_err(|error| node_error(root, error))?;
        Ok(Self { folder, newcomer })
    }

    /// As [`Joining::begin`], but with an `inviter` that was found on the local network instead of an invitation.
    ///
    /// # Errors
    /// Same as [`found`], or that device does not invite any more.
    pub async fn meet(root: &Path, inviter: Contact, device: &str) -> Result<Self> {
        let folder = JoiningFolder::new(root, device)?;
        match Newcomer::meet(root, inviter, device).await {
            Ok(newcomer) => Ok(Self { folder, newcomer }),
            Err(error) => folder.roll_back().and(Err(node_error(root, error))),
        }
    }

    /// This device's side of the pairing. It has the check words, which are known before the request to join is sent.
    /// The inviting device shows the same words.
    pub fn newcomer(&self) -> &Newcomer {
        &self.newcomer
    }

    /// Asks to join, and creates the library. The device that created the invitation must be
    /// reachable. If a user has to accept this device there, this waits until they do. Returns
    /// `None` if it was `stopped` before that.
    ///
    /// # Errors
    /// The household rejects this device, or the disk cannot be written.
    pub async fn finish(self, stopped: impl Future<Output = ()>) -> Result<Option<Joined>> {
        self.finish_when(std::future::ready(()), stopped).await
    }

    /// As [`Joining::finish`], but also waits until a user on this device has `confirmed` the check words.
    ///
    /// # Errors
    /// Same as [`Joining::finish`].
    pub async fn finish_when(
        self,
        confirmed: impl Future<Output = ()>,
        stopped: impl Future<Output = ()>,
    ) -> Result<Option<Joined>> {
        let layout = &self.folder.layout;
        let joined = tokio::select! {
            joined = self.newcomer.join_when(confirmed) => joined,
            () = stopped => {
                self.folder.roll_back()?;
                return Ok(None);
            }
        };
        if let Err(NodeError::Join(error)) = &joined
            && is_final(error)
        {
            self.folder.roll_back()?;
        }
        let joined = joined.map_err(|error| node_error(layout.root(), error))?;
        create_folders(layout)?;
        // The marker gets the settings and is then renamed, so one atomic step removes it and makes the folder a
        // library.
        let text = DeviceSettings::template(&joined.household, &self.folder.device);
        let mark = layout.joining();
        write_durably(&mark, text.as_bytes())?;
        make_library(layout, &mark)?;
        let blocks = FileKind::Blocks.file([0; 32]);
        if let Err(error) = self.newcomer.download_ledger(blocks).await {
            tracing::warn!(%error, "the household's photos will appear once this device meets another one");
        }
        Ok(Some(joined))
    }
}

impl JoiningFolder {
    fn new(root: &Path, device: &str) -> Result<Self> {
        check_name("a device", device)?;
        let layout = Layout::new(root);
        let joining = layout.joining();
        let was_there = root.exists();
        let had_key = root.join(IDENTITY_FOLDER).exists();
        let lock = if is_joining(&layout) {
            // Keep the key of the interrupted attempt, because the household may have admitted that key already.
            reset_unfinished(&layout, &[joining.clone(), root.join(IDENTITY_FOLDER)])?
        } else {
            prepare(&layout, &[IDENTITY_FOLDER])?
        };
        write_durably(&joining, b"")?;
        Ok(Self {
            layout,
            device: device.to_owned(),
            was_there,
            had_key,
            _lock: lock,
        })
    }

    /// Restores the folder to its state before the attempt. A folder that already had a key is not touched, because
    /// that key may belong to a member.
    fn roll_back(&self) -> Result<()> {
        if self.had_key {
            Ok(())
        } else {
            roll_back(&self.layout, self.was_there)
        }
    }
}

/// Whether an attempt to join began in this folder and did not finish.
fn is_joining(layout: &Layout) -> bool {
    layout.joining().exists() && !layout.settings().exists()
}

/// Whether the attempt has certainly not made this device a member, so that its folder can be rolled back. After a
/// broken connection or a refusal for now, the key is kept for the next attempt.
fn is_final(error: &JoinError) -> bool {
    match error {
        JoinError::Unreachable(_) => true,
        JoinError::Refused(refused) => !matches!(refused, JoinRefused::NotNow(_)),
        JoinError::Broken(_) | JoinError::Answer(_) => false,
    }
}

/// Restores the folder to its state before a failed attempt to join.
fn roll_back(layout: &Layout, was_there: bool) -> Result<()> {
    let root = layout.root();
    let failed = |path: &Path, source| LibraryError::io("remove", path, source);
    let identity = root.join(IDENTITY_FOLDER);
    files::remove_dir_all(&identity).map_err(|source| failed(&identity, source))?;
    for path in [layout.joining(), layout.lock()] {
        files::remove_file(&path).map_err(|source| failed(&path, source))?;
    }
    if was_there {
        Ok(())
    } else {
        fs::remove_dir(root).map_err(|source| failed(root, source))
    }
}

/// Renames the marker of the unfinished setup, which holds the settings, to the file that makes the
/// folder a library.
pub fn make_library(layout: &Layout, mark: &Path) -> Result<()> {
    let settings = layout.settings();
    files::rename(mark, &settings)
        .and_then(|()| platform::sync_folder(layout.root()))
        .doing("write", &settings)
}

/// Deletes what an unfinished setup left behind, except the paths in `keep`. As long as the folder
/// has the setup's marker it was never a library, so nothing in it was ever in use.
pub fn reset_unfinished(layout: &Layout, keep: &[PathBuf]) -> Result<FileLock> {
    let root = layout.root();
    let lock = lock(layout)?;
    let entries = fs::read_dir(root).doing("read", root)?;
    for entry in entries {
        let path = entry.doing("read", root)?.path();
        if path == layout.lock() || keep.contains(&path) {
            continue;
        }
        let removed = if path.is_dir() {
            files::remove_dir_all(&path)
        } else {
            files::remove_file(&path)
        };
        removed.doing("remove", &path)?;
    }
    Ok(lock)
}

/// Creates the folder and takes its lock. The folder may contain only the allowed names.
pub fn prepare(layout: &Layout, allowed: &[&str]) -> Result<FileLock> {
    let root = layout.root();
    layout.expect_access()?;
    let was_there = root.exists();
    if layout.settings().exists() {
        return Err(LibraryError::AlreadyExists {
            path: root.to_path_buf(),
        });
    }
    if layout.is_half_restored() {
        return Err(LibraryError::RestoreUnfinished {
            path: root.to_path_buf(),
        });
    }
    platform::create_private_folder(root).doing("create", root)?;
    // Check before locking, because the lock file would stay in a folder that is not ours. Check
    // again with the lock, when no other process can change the folder.
    expect_empty(layout, allowed)?;
    check_file_system(root).inspect_err(|_| {
        if !was_there {
            // An empty folder that stays does no harm.
            let _ = fs::remove_dir(root);
        }
    })?;
    let lock = lock(layout)?;
    expect_empty(layout, allowed)?;
    Ok(lock)
}

/// Checks that the folder contains only the allowed names and its lock.
fn expect_empty(layout: &Layout, allowed: &[&str]) -> Result<()> {
    let root = layout.root();
    let mut entries = fs::read_dir(root).doing("read", root)?;
    let foreign = |name: &Path| {
        let is_allowed = allowed
            .iter()
            .chain(&LINK_CHECK)
            .any(|allowed_name| root.join(allowed_name) == name);
        name != layout.lock() && !is_allowed
    };
    if entries.any(|entry| entry.is_ok_and(|entry| foreign(&entry.path()))) {
        Err(LibraryError::NotEmpty {
            path: root.to_path_buf(),
        })
    } else {
        Ok(())
    }
}

/// Creates the parts that every library has besides its ledger.
pub fn create_folders(layout: &Layout) -> Result<()> {
    let root = layout.root();
    for folder in [
        layout.imports(),
        layout.logs(),
        layout.catalog(),
        layout.index(),
    ] {
        fs::create_dir(&folder).doing("create", &folder)?;
    }
    OriginalStore::open(root).map_err(|error| original_error(root, error))?;
    Token::create(&layout.token())?;
    Ok(())
}

/// Checks the name of `what`, which is "a household" or "a device".
pub fn check_name(what: &'static str, given: &str) -> Result<()> {
    let bad = |reason| LibraryError::BadName {
        what,
        given: given.to_owned(),
        reason,
    };
    if given.trim().is_empty() {
        return Err(bad("it needs at least one letter"));
    }
    if given.chars().count() > NAME_CHARS_MAX {
        return Err(bad("the limit is 100 characters"));
    }
    if !is_legible(given) {
        return Err(bad(
            "it contains characters that are invisible or change how the rest is displayed",
        ));
    }
    Ok(())
}
