//! What the loss or damage of each small file of a library means. `docs/reference/household.md` has the same table,
//! with the files that only save work.
//!
//! The folder `spare` has an entry for each of these files that has existed. So a file that has vanished is told from
//! one that was never written, as in a new, restored or older library.
//!
//! The loss of a file together with its entry in `spare` goes unnoticed.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::Duration;

use kinfolio_common::files;
use kinfolio_environment::now_ms;
use kinfolio_messages::{Message, MessageText};
use serde_json::Value;

use super::{AppendLog, create_parent};
use crate::folder::layout::Layout;
use crate::messages;

/// How long people are told about a loss.
const TOLD_FOR: Duration = Duration::from_secs(3 * 24 * 3600);

/// The first record of a log is within this many bytes.
const LOG_HEAD_BYTES: u64 = 64 << 10;

/// A file in a library's folder.
#[derive(Debug)]
pub struct SmallFile {
    /// Its path there.
    pub name: &'static str,
    on_loss: OnLoss,
}

#[derive(Clone, Copy, Debug)]
enum OnLoss {
    /// Its reader closes access. An outdated copy could open it, so the spare has only the file's keys, which are
    /// never removed.
    Close(MessageText),
    /// The spare is a copy, and takes its place.
    PutBack,
    /// People have to act. The spare is empty.
    Tell(MessageText),
}

/// The household's secrets. Their loss is over only when the password is known again.
pub const SECRETS: &str = "secrets.json";

const TOKEN: &str = "api-token";

/// All files whose loss matters.
pub const ALL: [SmallFile; 16] = [
    file(SECRETS, OnLoss::Close(messages::SECRETS_LOST)),
    file("access.json", OnLoss::Close(messages::SESSIONS_LOST)),
    file("removals.json", OnLoss::PutBack),
    file("updated-folders.json", OnLoss::PutBack),
    file("purges.json", OnLoss::PutBack),
    file("restored-from", OnLoss::PutBack),
    file("after-gap.json", OnLoss::PutBack),
    file("network.json", OnLoss::PutBack),
    file("backup-credentials.json", OnLoss::PutBack),
    file("model-download.json", OnLoss::PutBack),
    file("watched/folders.json", OnLoss::PutBack),
    file(TOKEN, OnLoss::Tell(messages::TOKEN_LOST)),
    file("in-place.log", OnLoss::Tell(messages::PLACES_LOST)),
    file("library.toml", OnLoss::Tell(messages::SETTINGS_LOST)),
    // Only version 0.4 writes these two. They are deleted once the ledger has their contents.
    file("stolen.json", OnLoss::PutBack),
    file("held-changes", OnLoss::PutBack),
];

const fn file(name: &'static str, on_loss: OnLoss) -> SmallFile {
    SmallFile { name, on_loss }
}

/// A file that was lost or damaged not long ago.
#[derive(Clone, Debug)]
pub struct LostFile {
    /// See [`SmallFile::name`].
    pub name: &'static str,
    /// What that means, and what to do.
    pub said: Message,
    /// Whether Kinfolio has put it back, so that nobody has to act.
    pub is_repaired: bool,
}

/// Looks at all files, and puts back those that have a copy. Call it before any is read. A full disk must not keep a
/// library from opening, so failures are only logged.
pub(crate) fn check_all(root: &Path) {
    for file in &ALL {
        let guarded = Guarded { file, root };
        match guarded.content() {
            Some(content) if guarded.is_intact(&content) => guarded.keep(&content),
            None if !guarded.spare().exists() => {}
            _ => drop(guarded.recover()),
        }
    }
}

/// The losses that people are told about. It blocks.
pub fn lost(root: &Path) -> Vec<LostFile> {
    let lost = |file: &'static SmallFile| {
        let guarded = Guarded { file, root };
        let note = fs::read_to_string(guarded.note()).ok()?;
        let (ms, outcome) = note.split_once(' ')?;
        let is_recent = now_ms().abs_diff(ms.parse().ok()?) < TOLD_FOR.as_millis() as u64;
        let is_repaired = outcome == REPAIRED;
        let text = match file.on_loss {
            OnLoss::Close(text) | OnLoss::Tell(text) => text,
            OnLoss::PutBack if is_repaired => messages::FILE_PUT_BACK,
            OnLoss::PutBack => messages::FILE_LOST,
        };
        is_recent.then(|| LostFile {
            name: file.name,
            said: text.with("name", file.name),
            is_repaired,
        })
    };
    ALL.iter().filter_map(lost).collect()
}

const REPAIRED: &str = "repaired";

/// One of these files in one library.
pub(super) struct Guarded<'a> {
    file: &'static SmallFile,
    root: &'a Path,
}

impl<'a> Guarded<'a> {
    /// `None` for all other files.
    pub(super) fn at(path: &'a Path) -> Option<Self> {
        let file = ALL.iter().find(|file| path.ends_with(file.name))?;
        let root = path.ancestors().nth(file.name.split('/').count())?;
        Some(Self { file, root })
    }

    /// Whether its reader must not take it for one that was never written.
    pub(super) fn is_lost(&self, content: Option<&[u8]>) -> bool {
        match content {
            Some(content) => !self.is_intact(content),
            None => self.spare().exists(),
        }
    }

    /// Whether its reader closes access after a loss.
    pub(super) fn closes(&self) -> bool {
        matches!(self.file.on_loss, OnLoss::Close(_))
    }

    /// Brings the spare up to date with the content that the file has now.
    pub(super) fn keep(&self, content: &[u8]) {
        let spare = match self.file.on_loss {
            OnLoss::Close(_) => Vec::from_iter(keys(content)).join("\n").into_bytes(),
            OnLoss::PutBack => content.to_vec(),
            OnLoss::Tell(_) => Vec::new(),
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
            // Nothing has changed it, so a later version has written it.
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
            None if self.closes() => {}
            // It is reported once, and counts as never written from now on.
            None => drop(files::remove_file(self.spare())),
        }
        copy
    }

    fn is_intact(&self, content: &[u8]) -> bool {
        let spare = fs::read(self.spare()).unwrap_or_default();
        if !is_well_formed(self.file.name, content) {
            return false;
        }
        match self.file.on_loss {
            OnLoss::Close(_) => {
                let keys = keys(content);
                String::from_utf8_lossy(&spare)
                    .lines()
                    .all(|key| keys.contains(key))
            }
            OnLoss::PutBack => content.len() >= spare.len() || !spare.starts_with(content),
            OnLoss::Tell(_) => true,
        }
    }

    /// Of a log, only the beginning.
    fn content(&self) -> Option<Vec<u8>> {
        let limit = if is_log(self.file.name) {
            LOG_HEAD_BYTES
        } else {
            u64::MAX
        };
        let mut content = Vec::new();
        let file = File::open(self.root.join(self.file.name)).ok()?;
        file.take(limit).read_to_end(&mut content).ok()?;
        Some(content)
    }

    pub(super) fn spare(&self) -> PathBuf {
        Layout::new(self.root)
            .spare()
            .join(self.file.name.replace('/', "-"))
    }

    /// Has the time and the outcome of its last loss.
    fn note(&self) -> PathBuf {
        self.spare().with_added_extension("lost")
    }
}

fn is_log(name: &str) -> bool {
    Path::new(name)
        .extension()
        .is_some_and(|ending| ending == "log")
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
    if is_log(name) {
        return AppendLog::begins_intact(content);
    }
    if name == TOKEN {
        return may_be_token(content);
    }
    !content.is_empty()
}

/// Whether a person can have written this. A token that is only too short is their mistake, which they are told about.
pub(crate) fn may_be_token(content: &[u8]) -> bool {
    let text = kinfolio_common::text::decode(content).unwrap_or_default();
    text.contains(|letter: char| letter.is_ascii_alphanumeric())
        && !text.contains(|letter: char| letter.is_control() && !letter.is_whitespace())
}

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
