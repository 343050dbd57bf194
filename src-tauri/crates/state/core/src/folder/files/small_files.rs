//! Notices when one of a library's small files is lost or damaged, and repairs or reports that.
//!
//! A missing file usually means that it was never written, as in a new or restored library. That reading is
//! dangerous after a loss: without `secrets.json`, a library would behave as if it had no password. So the folder
//! `spare` has an entry for each file of [`ALL`] that has ever existed, and a file that is missing although it has an
//! entry is lost. The loss of a file together with its entry goes unnoticed.
//!
//! `check_all` runs when the library opens, and `StateFile` checks again at each read. `docs/reference/household.md`
//! has the same table as [`ALL`], and also lists the files that only save work.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_common::files;
use kinfolio_environment::now_ms;
use kinfolio_messages::{Message, MessageText};
use serde_json::Value;

use super::create_parent;
use crate::folder::layout::Layout;
use crate::messages;

/// How long the status reports a loss.
const REPORTED_FOR: Duration = Duration::from_secs(3 * 24 * 3600);

/// A file in a library's folder whose loss matters.
#[derive(Debug)]
pub struct SmallFile {
    /// The file's path inside the library's folder.
    pub name: &'static str,
    on_loss: OnLoss,
}

/// What happens when a file is lost, and what its entry in `spare` therefore contains.
#[derive(Clone, Copy, Debug)]
enum OnLoss {
    /// The file protects access, so reading it fails and its reader denies access. An outdated copy could grant access
    /// again, so the spare has only the top-level keys of the file's JSON. Kinfolio never removes a key, so a missing
    /// key means damage.
    DenyAccess(MessageText),
    /// The spare is a full copy, and replaces the lost file.
    PutBack,
    /// The loss is only reported, and people have to act. The spare is an empty file.
    Report(MessageText),
}

/// The household's secrets. Their loss is over only when the password is known again.
pub const SECRETS: &str = "secrets.json";

const TOKEN: &str = "api-token";

/// All files whose loss matters.
pub const ALL: [SmallFile; 15] = [
    file(SECRETS, OnLoss::DenyAccess(messages::SECRETS_LOST)),
    file("access.json", OnLoss::DenyAccess(messages::SESSIONS_LOST)),
    file("removals.json", OnLoss::PutBack),
    file("updated-folders.json", OnLoss::PutBack),
    file("restored-from", OnLoss::PutBack),
    file("after-gap.json", OnLoss::PutBack),
    file("network.json", OnLoss::PutBack),
    file("backup-credentials.json", OnLoss::PutBack),
    file("backup.json", OnLoss::PutBack),
    file("backup-archived", OnLoss::PutBack),
    file("backup-doubts", OnLoss::PutBack),
    file("model-download.json", OnLoss::PutBack),
    file("watched/folders.json", OnLoss::PutBack),
    file(TOKEN, OnLoss::Report(messages::TOKEN_LOST)),
    file("library.toml", OnLoss::Report(messages::SETTINGS_LOST)),
];

const fn file(name: &'static str, on_loss: OnLoss) -> SmallFile {
    SmallFile { name, on_loss }
}

/// A file that was lost or damaged not long ago.
#[derive(Clone, Debug)]
pub struct LostFile {
    /// See [`SmallFile::name`].
    pub name: &'static str,
    /// What the loss means, and what people should do.
    pub message: Message,
    /// Whether Kinfolio has put it back, so that nobody has to act.
    pub is_repaired: bool,
}

/// Checks all files of the library in `root`, updates their spares, and puts back the lost files that have a copy. Call
/// this before any of the files is read. A full disk must not keep a library from opening, so failures are only logged.
pub(crate) fn check_all(root: &Path) {
    for file in &ALL {
        let guarded = GuardedFile { file, root };
        match guarded.content() {
            Some(content) if guarded.is_intact(&content) => guarded.update_spare(&content),
            // The file was never written.
            None if !guarded.spare().exists() => {}
            _ => drop(guarded.recover()),
        }
    }
}

/// The losses of the last three days, which the status shows. It blocks.
pub fn lost(root: &Path) -> Vec<LostFile> {
    let lost = |file: &'static SmallFile| {
        let guarded = GuardedFile { file, root };
        let note = fs::read_to_string(guarded.note()).ok()?;
        let (ms, outcome) = note.split_once(' ')?;
        let is_recent = now_ms().abs_diff(ms.parse().ok()?) < REPORTED_FOR.as_millis() as u64;
        let is_repaired = outcome == REPAIRED;
        let text = match file.on_loss {
            OnLoss::DenyAccess(text) | OnLoss::Report(text) => text,
            OnLoss::PutBack if is_repaired => messages::FILE_PUT_BACK,
            OnLoss::PutBack => messages::FILE_LOST,
        };
        is_recent.then(|| LostFile {
            name: file.name,
            message: text.with("name", file.name),
            is_repaired,
        })
    };
    ALL.iter().filter_map(lost).collect()
}

const REPAIRED: &str = "repaired";

/// One of the files of [`ALL`] in a particular library.
pub(super) struct GuardedFile<'a> {
    file: &'static SmallFile,
    root: &'a Path,
}

impl<'a> GuardedFile<'a> {
    /// The guard for the file at `path`. `None` if that is not one of [`ALL`].
    pub(super) fn at(path: &'a Path) -> Option<Self> {
        let file = ALL.iter().find(|file| path.ends_with(file.name))?;
        let root = path.ancestors().nth(file.name.split('/').count())?;
        Some(Self { file, root })
    }

    /// Whether the file is damaged, or is missing although it has existed. `content` is `None` for a missing file.
    pub(super) fn is_lost(&self, content: Option<&[u8]>) -> bool {
        match content {
            Some(content) => !self.is_intact(content),
            None => self.spare().exists(),
        }
    }

    /// Whether the file's reader denies access after a loss.
    pub(super) fn denies_access(&self) -> bool {
        matches!(self.file.on_loss, OnLoss::DenyAccess(_))
    }

    /// Brings the spare up to date with the content that the file has now.
    pub(super) fn update_spare(&self, content: &[u8]) {
        let spare = match self.file.on_loss {
            OnLoss::DenyAccess(_) => Vec::from_iter(keys(content)).join("\n").into_bytes(),
            OnLoss::PutBack => content.to_vec(),
            OnLoss::Report(_) => Vec::new(),
        };
        if fs::read(self.spare()).ok().as_ref() != Some(&spare) {
            write(&self.spare(), &spare);
        }
    }

    /// Records the loss, and returns the content if the file was put back.
    pub(super) fn recover(&self) -> Option<Vec<u8>> {
        let copy = fs::read(self.spare()).ok().filter(|copy| {
            matches!(self.file.on_loss, OnLoss::PutBack) && is_well_formed(self.file.name, copy)
        });
        if copy.is_some() && copy == self.content() {
            // The file equals its spare, so it is not damaged. A later version has written it in a format that this
            // version cannot decode.
            return None;
        }
        tracing::warn!(
            file = self.file.name,
            "a file of the library is lost or damaged"
        );
        let outcome = if copy.is_some() { REPAIRED } else { "lost" };
        write(&self.note(), format!("{} {outcome}", now_ms()).as_bytes());
        match &copy {
            Some(copy) => write(&self.root.join(self.file.name), copy),
            // The spare stays, so that each later read fails too.
            None if self.denies_access() => {}
            // Without its spare, the file counts as never written. So the loss is recorded only once.
            None => drop(files::remove_file(self.spare())),
        }
        copy
    }

    /// Whether `content` is well formed and has lost nothing in comparison with the spare.
    fn is_intact(&self, content: &[u8]) -> bool {
        let spare = fs::read(self.spare()).unwrap_or_default();
        if !is_well_formed(self.file.name, content) {
            return false;
        }
        match self.file.on_loss {
            OnLoss::DenyAccess(_) => {
                let keys = keys(content);
                String::from_utf8_lossy(&spare)
                    .lines()
                    .all(|key| keys.contains(key))
            }
            // A file that is only the beginning of its spare was cut off.
            OnLoss::PutBack => content.len() >= spare.len() || !spare.starts_with(content),
            OnLoss::Report(_) => true,
        }
    }

    /// The content of the file. `None` if it cannot be read.
    fn content(&self) -> Option<Vec<u8>> {
        fs::read(self.root.join(self.file.name)).ok()
    }

    /// The path of the file's entry in the folder `spare`.
    pub(super) fn spare(&self) -> PathBuf {
        Layout::new(self.root)
            .spare()
            .join(self.file.name.replace('/', "-"))
    }

    /// The path of the file that records the time and the outcome of the last loss.
    fn note(&self) -> PathBuf {
        self.spare().with_added_extension("lost")
    }
}

/// The released formats have no checksums, so this notices only the damage that breaks a format.
fn is_well_formed(name: &str, content: &[u8]) -> bool {
    if Path::new(name)
        .extension()
        .is_some_and(|ending| ending == "json")
    {
        let json = serde_json::from_slice(content);
        return matches!(json, Ok(Value::Object(_) | Value::Array(_)));
    }
    if name == TOKEN {
        return may_be_token(content);
    }
    !content.is_empty()
}

/// Whether a person can have written `content` as a token. Such a file is not replaced, even if the token is too short.
/// Reading the token reports that mistake instead.
pub(crate) fn may_be_token(content: &[u8]) -> bool {
    let text = kinfolio_common::text::decode(content).unwrap_or_default();
    text.contains(|letter: char| letter.is_ascii_alphanumeric())
        && !text.contains(|letter: char| letter.is_control() && !letter.is_whitespace())
}

/// The top-level keys of a JSON object. Anything else has none.
fn keys(json: &[u8]) -> BTreeSet<String> {
    match serde_json::from_slice(json) {
        Ok(Value::Object(object)) => object.into_iter().map(|(key, _)| key).collect(),
        _ => BTreeSet::new(),
    }
}

fn write(path: &Path, bytes: &[u8]) {
    if let Err(error) = create_parent(path).and_then(|()| files::replace_durably(path, bytes)) {
        tracing::warn!(%error, path = %path.display(), "a file cannot be written, so a loss may go unnoticed");
    }
}

#[cfg(test)]
mod tests;
