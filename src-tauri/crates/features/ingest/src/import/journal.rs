//! The journal of a running import: the file `imports/ID.json` with the import's [`Plan`].
//!
//! The journal is durable before the first file is processed, so that an import that was killed can be resumed. It
//! records no progress: a resumed import reads all files again, and finds those that it has added to be known.

use std::path::{Path, PathBuf};
use std::{fs, io};

use kinfolio_catalog::ImportId;
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::folder::files::StateFile;
use serde::{Deserialize, Serialize};

use super::path_text;
use super::source_snapshot::{SourceSnapshot, StoredSnapshot};
use crate::Origin;

/// What an import is to do. Most fields are those of [`super::Request`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Plan {
    pub(super) id: ImportId,
    pub(super) paths: Vec<PathBuf>,
    pub(super) tags: Vec<String>,
    pub(super) albums: Vec<String>,
    pub(super) download: bool,
    pub(super) unpack: bool,
    /// The temporary folder that has the import's files, if they were uploaded.
    pub(super) uploaded_to: Option<PathBuf>,
    pub(super) in_place: bool,
    pub(super) shares: bool,
    /// What was found at the paths at the start.
    pub(super) snapshot: SourceSnapshot,
    /// Who brings the files. This is not saved, because only a person's import of paths has a journal.
    pub(super) origin: Origin,
}

impl Plan {
    /// Whether background work has started the import. Such an import sends no progress and cannot be undone.
    pub(super) fn is_automatic(&self) -> bool {
        self.origin == Origin::WatchedFolder
    }

    /// Converts an escaped path to the form for the receipt. For uploaded archives, this removes the temporary folder
    /// and the archive's number, which would mean nothing to the user.
    pub(super) fn shown(&self, path: String) -> String {
        let folder = self
            .uploaded_to
            .as_deref()
            .map(kinfolio_formats::names::escaped_path);
        let inside = folder.and_then(|folder| {
            Some(
                path.strip_prefix(&folder)?
                    .splitn(3, ['/', '\\'])
                    .nth(2)?
                    .to_owned(),
            )
        });
        inside.unwrap_or(path)
    }

    /// Whether both plans import the same paths with the same options.
    pub(super) fn is_like(&self, other: &Plan) -> bool {
        (&self.paths, &self.tags, &self.albums) == (&other.paths, &other.tags, &other.albums)
            && (self.download, self.unpack, self.in_place)
                == (other.download, other.unpack, other.in_place)
    }
}

/// A plan in its saved form.
#[derive(Serialize, Deserialize)]
struct StoredPlan {
    paths: Vec<String>,
    tags: Vec<String>,
    albums: Vec<String>,
    download: bool,
    unpack: bool,
    in_place: bool,
    #[serde(default)]
    shares: bool,
    seen: StoredSnapshot,
}

/// Writes `plan` to disk durably.
pub(super) fn write(folder: &Path, plan: &Plan) -> Result<()> {
    let paths = plan
        .paths
        .iter()
        .map(|path| path_text::write(path))
        .collect();
    let stored = StoredPlan {
        paths,
        tags: plan.tags.clone(),
        albums: plan.albums.clone(),
        download: plan.download,
        unpack: plan.unpack,
        in_place: plan.in_place,
        shares: plan.shares,
        seen: plan.snapshot.to_stored(),
    };
    StateFile::json(file(folder, plan.id)).write(&stored)
}

/// Deletes the plan of a finished import.
pub(super) fn remove(folder: &Path, id: ImportId) {
    let path = file(folder, id);
    if let Err(error) = ignore_missing(files::remove_file(&path)) {
        // The only effect is that the import is checked again at the next start.
        tracing::warn!(path = %path.display(), %error, "cannot delete the journal of a finished import");
    }
}

/// All plans in `folder`. A file that cannot be read is left there and logged.
pub(super) fn read_all(folder: &Path) -> Result<Vec<Plan>> {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(source) => return Err(LibraryError::io("read", folder, source)),
    };
    let mut plans = Vec::new();
    for entry in entries {
        let path = entry.doing("read", folder)?.path();
        if path
            .extension()
            .is_some_and(|extension| extension == "json")
        {
            match read(&path) {
                Some(plan) => plans.push(plan),
                None => {
                    tracing::warn!(path = %path.display(), "this file is not an import journal");
                }
            }
        }
    }
    plans.sort_by_key(|plan| plan.id.0);
    Ok(plans)
}

fn read(path: &Path) -> Option<Plan> {
    let id = path.file_stem()?.to_str()?.parse().ok()?;
    let stored: StoredPlan = StateFile::json(path.to_owned()).read().ok()??;
    let paths = stored
        .paths
        .iter()
        .map(|text| path_text::read(text))
        .collect::<Option<_>>()?;
    Some(Plan {
        id,
        paths,
        tags: stored.tags,
        albums: stored.albums,
        download: stored.download,
        unpack: stored.unpack,
        uploaded_to: None,
        in_place: stored.in_place,
        shares: stored.shares,
        snapshot: stored.seen.into(),
        origin: Origin::Person,
    })
}

fn file(folder: &Path, id: ImportId) -> PathBuf {
    folder.join(format!("{id}.json"))
}

#[cfg(test)]
mod tests {
    use kinfolio_common::platform::path_from_bytes;

    use super::*;

    #[test]
    fn plans_are_read_back_and_invalid_files_are_skipped() {
        let dir = tempfile::tempdir().unwrap();
        let folder = dir.path().join("imports");
        assert_eq!(read_all(&folder).unwrap(), []);
        let odd = path_from_bytes(b"/a/\xff\n.jpg".to_vec()).unwrap_or_else(|| r"E:\ä.jpg".into());
        let seen = SourceSnapshot::at(&[dir.path().to_owned(), odd.clone()]);
        let plan = |id: u8| Plan {
            id: ImportId([id; 8]),
            paths: vec![PathBuf::from("/photos"), odd.clone()],
            tags: vec!["a/b".to_owned()],
            albums: vec!["Summer".to_owned()],
            download: id == 1,
            unpack: id == 1,
            uploaded_to: None,
            in_place: id == 2,
            shares: id == 2,
            snapshot: seen.clone(),
            origin: Origin::Person,
        };
        write(&folder, &plan(2)).unwrap();
        write(&folder, &plan(1)).unwrap();
        fs::write(folder.join("0000000000000003.json"), "{\"paths\":[").unwrap();
        fs::write(folder.join("0000000000000004.tmp"), "").unwrap();
        fs::write(folder.join("notes.json"), "{}").unwrap();
        assert_eq!(read_all(&folder).unwrap(), [plan(1), plan(2)]);
        remove(&folder, ImportId([1; 8]));
        remove(&folder, ImportId([1; 8]));
        assert_eq!(read_all(&folder).unwrap(), [plan(2)]);
    }
}
