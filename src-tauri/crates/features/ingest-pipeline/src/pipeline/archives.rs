//! Imports the files in archives a few at a time, so that they need no room twice.
//!
//! The first pass writes the folders of all archives with their text files, and with an empty file for each photo. The
//! usual search pairs these. The second pass fills a few photos at a time, and empties each when it is imported.

pub(crate) mod reading;
pub(super) mod survey;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Sender, channel};
use std::time::SystemTime;

use kinfolio_common::files;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_messages::Message;

use super::doubt;
use super::walk::{self, Found, Walk, rejected};
use crate::messages;
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::Cancel;
use reading::{Refusal, Visit};

/// Files that are unpacked at the same time.
const UNPACKED_MAX: usize = 6;

const ENDINGS: [&str; 3] = [".zip", ".tgz", ".tar.gz"];

/// The endings of archives, whether they can be opened or not.
pub(super) const ALL_ENDINGS: [&str; 11] = [
    "zip", "tar", "tgz", "gz", "bz2", "xz", "zst", "7z", "rar", "iso", "dmg",
];

/// A file that is needed until this is dropped.
pub(super) struct Unpacked {
    /// Its path for people, which begins with that of its archive.
    pub(super) shown: PathBuf,
    /// `None` if it stays, because it can describe other files.
    to_empty: Option<PathBuf>,
    done: Sender<()>,
}

impl Drop for Unpacked {
    fn drop(&mut self) {
        // At worst, it takes room until the import ends.
        let _ = self.to_empty.as_ref().map(File::create);
        let _ = self.done.send(());
    }
}

/// The name without its ending, if it is that of an archive.
pub(super) fn stem(path: &Path) -> Option<&str> {
    let name = path.file_name()?.to_str()?;
    ENDINGS.iter().find_map(|ending| {
        let (stem, end) = name.split_at_checked(name.len().checked_sub(ending.len())?)?;
        end.eq_ignore_ascii_case(ending).then_some(stem)
    })
}

/// Whether a name has one of these endings, also before another one: a trash may append its own, as in Nextcloud's
/// `wedding.zip.d1600000000`.
pub(super) fn has_any_ending(path: &Path, endings: &[&str]) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_known = |ending: &str| {
        endings
            .iter()
            .any(|known| ending.eq_ignore_ascii_case(known))
    };
    name.split('.').skip(1).any(is_known)
}

/// Whether a file is an archive of a Takeout, by its name or by its first file.
pub(super) fn is_takeout(path: &Path) -> bool {
    stem(path).is_some_and(|stem| {
        let mut is_takeout = false;
        let _ = for_each_file(path, &mut |name, _, _| {
            is_takeout = name.starts_with("Takeout");
            Err(io::ErrorKind::Interrupted.into())
        });
        is_takeout || stem.to_lowercase().starts_with("takeout-")
    })
}

/// Visits everything but folders. Their paths cannot lead out of a folder.
fn for_each_file(archive: &Path, visit: &mut Visit<'_>) -> io::Result<()> {
    let file = File::open(archive)?;
    let size = file.metadata()?.len();
    let file = BufReader::with_capacity(1 << 20, file);
    if is_zip(archive) {
        reading::zip(file, size, visit)
    } else {
        reading::tgz(file, size, visit)
    }
}

fn is_zip(archive: &Path) -> bool {
    archive
        .extension()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("zip"))
}

/// The parts that the numbers of the others skip. A missing last part cannot be noticed.
fn missing_parts(archives: &[PathBuf]) -> Vec<String> {
    let mut exports: BTreeMap<&str, BTreeSet<u16>> = BTreeMap::new();
    for (export, number) in archives
        .iter()
        .filter(|path| is_takeout(path))
        .filter_map(|path| stem(path)?.rsplit_once('-'))
    {
        // A browser appends ` (1)` to the name of a second download.
        let number = number.split(' ').next().unwrap_or_default();
        exports
            .entry(export)
            .or_default()
            .extend(number.parse::<u16>().ok().filter(|_| number.len() == 3));
    }
    let gaps = exports.iter().flat_map(|(export, numbers)| {
        let skipped =
            (1..numbers.last().copied().unwrap_or(0)).filter(|number| !numbers.contains(number));
        skipped.map(move |number| format!("{export}-{number:03}"))
    });
    gaps.collect()
}

fn is_description(name: &Path) -> bool {
    name.extension().is_some_and(|ending| {
        ["json", "xmp", "csv", "moi", "ini", "xml"]
            .iter()
            .any(|known| ending.eq_ignore_ascii_case(known))
    })
}

fn write(path: &Path, time: Option<SystemTime>, content: &mut dyn Read) -> io::Result<()> {
    fs::create_dir_all(path.parent().unwrap_or(path))?;
    let mut file = File::create(path)?;
    io::copy(content, &mut file)?;
    time.map_or(Ok(()), |time| file.set_modified(time))
}

/// An archive whose folders are written.
struct Listed<'a> {
    archive: &'a Path,
    /// Its size and time before it was read.
    version: Option<(u64, SystemTime)>,
    tree: PathBuf,
    /// Where the files are whose names were taken already, by their numbers in the archive.
    renamed: HashMap<u64, PathBuf>,
    /// The text files that could not be unpacked. They stay as empty files, so that their photos are known to have one.
    damaged: Vec<PathBuf>,
}

type PassOn<'a> = dyn Fn(Found, Option<Unpacked>) + 'a;

fn version(archive: &Path) -> Option<(u64, SystemTime)> {
    fs::metadata(archive)
        .and_then(|found| Ok((found.len(), found.modified()?)))
        .ok()
}

fn go_on(stop: &Cancel) -> io::Result<()> {
    if stop.is_cancelled() {
        Err(io::ErrorKind::Interrupted.into())
    } else {
        Ok(())
    }
}

fn why_unread(error: io::Error) -> Message {
    match error.downcast() {
        Ok(Refusal(reason)) => reason,
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => messages::ARCHIVE_CUT.into(),
        Err(error) if error.raw_os_error().is_some() => walk::reason(&error),
        Err(error) => messages::ARCHIVE_DAMAGED.with("error", error),
    }
}

/// The first pass. `None` if nothing of the archive can be used.
fn list<'a>(
    archive: &'a Path,
    tree: PathBuf,
    stop: &Cancel,
    pass_on: &PassOn<'_>,
) -> Option<Listed<'a>> {
    let version = version(archive);
    let mut renamed = HashMap::new();
    let mut number = 0;
    let mut damaged = Vec::new();
    let ended = for_each_file(archive, &mut |name, time, content| {
        number += 1;
        let Some(content) = content else {
            pass_on(
                Found::Elsewhere {
                    path: escaped_path(&archive.join(name)),
                    reason: messages::SPECIAL.into(),
                },
                None,
            );
            return go_on(stop);
        };
        let mut path = tree.join(name);
        while path.exists() {
            path = tree
                .join(number.to_string())
                .join(path.strip_prefix(&tree).unwrap_or(name));
            renamed.insert(number, path.clone());
        }
        let length = if is_description(name) {
            SIDECAR_BYTES_MAX as u64 + 1
        } else {
            0
        };
        if let Err(error) = write(&path, time, &mut content.take(length)) {
            pass_on(rejected(&archive.join(name), walk::reason(&error)), None);
            if is_description(name) && File::create(&path).is_ok() {
                damaged.push(path);
            } else {
                let _ = files::remove_file(path);
            }
        }
        go_on(stop)
    });
    match ended {
        Err(_) if stop.is_cancelled() => return None,
        Err(error) => {
            let is_cut = error.kind() == io::ErrorKind::UnexpectedEof;
            pass_on(rejected(archive, why_unread(error)), None);
            if !is_cut {
                return None;
            }
        }
        Ok(()) if is_zip(archive) && survey::hides_files(archive).unwrap_or(false) => {
            pass_on(rejected(archive, messages::ARCHIVE_HIDES_FILES), None);
        }
        Ok(()) => {}
    }
    tree.is_dir().then_some(Listed {
        archive,
        version,
        tree,
        renamed,
        damaged,
    })
}

/// Unpacks below `folder`, and passes the files on one after the other. Returns when all of them are imported.
pub(super) fn import(archives: &[PathBuf], folder: &Path, stop: &Cancel, pass_on: &PassOn<'_>) {
    for path in missing_parts(archives) {
        pass_on(
            Found::Rejected {
                path,
                reason: messages::PART_MISSING.into(),
            },
            None,
        );
    }
    let all = archives.iter().enumerate().filter_map(|(number, archive)| {
        list(
            archive,
            folder
                .join(number.to_string())
                .join(archive.file_name().unwrap_or_default()),
            stop,
            pass_on,
        )
    });
    let all: Vec<_> = all.collect();
    let roots: Vec<_> = all.iter().map(|one| one.tree.clone()).collect();
    let mut wanted = HashMap::new();
    // `Trip` and `trip` are one folder on Windows and macOS.
    let on_disk = |path: &Path| path.canonicalize().unwrap_or_else(|_| path.to_owned());
    let damaged = all.iter().flat_map(|one| &one.damaged);
    let damaged: HashSet<_> = damaged.map(|path| on_disk(path)).collect();
    let is_damaged = |path: &Path| !damaged.is_empty() && damaged.contains(&on_disk(path));
    for mut found in Walk::new(&roots, Vec::new()).found() {
        if let Found::File {
            beside: Some(beside),
            ..
        } = &mut found
        {
            doubt::without_damaged(beside, is_damaged);
        }
        match &found {
            // It was rejected in the first pass.
            Found::File { path, .. } | Found::LeftOut { path, .. } if is_damaged(path) => {}
            Found::File { path, .. } | Found::LeftOut { path, .. } => {
                drop(wanted.insert(on_disk(path), found));
            }
            Found::Folder(_) => {}
            Found::Elsewhere { .. } | Found::Rejected { .. } => pass_on(found, None),
        }
    }
    let (done, finished) = channel();
    let mut unpacked = 0;
    for Listed {
        archive,
        version: before,
        tree,
        renamed,
        ..
    } in all
    {
        let mut number = 0;
        let has_unclear_names = survey::has_unclear_names(archive);
        let ended = for_each_file(archive, &mut |name, time, content| {
            number += 1;
            let path = renamed
                .get(&number)
                .cloned()
                .unwrap_or_else(|| tree.join(name));
            let Some((content, mut found)) =
                content.and_then(|content| Some((content, wanted.remove(&on_disk(&path))?)))
            else {
                return go_on(stop);
            };
            if let Found::File { beside, .. } = &mut found {
                if stem(name).is_some() {
                    beside.get_or_insert_default().advice = Some(messages::ARCHIVE_INSIDE.into());
                } else if has_unclear_names && !name.as_os_str().is_ascii() {
                    let advice = &mut beside.get_or_insert_default().advice;
                    advice.get_or_insert(messages::ARCHIVE_CODE_PAGE.into());
                }
            }
            if unpacked == UNPACKED_MAX && finished.recv().is_ok() {
                unpacked -= 1;
            }
            unpacked += 1;
            let is_whole = is_description(name)
                && fs::metadata(&path).is_ok_and(|found| found.len() <= SIDECAR_BYTES_MAX as u64);
            let written = if is_whole {
                Ok(())
            } else {
                write(&path, time, content)
            };
            let file = Unpacked {
                shown: archive.join(name),
                to_empty: (!is_whole).then_some(path),
                done: done.clone(),
            };
            match written {
                Ok(()) => pass_on(found, Some(file)),
                Err(error) => pass_on(rejected(&file.shown, walk::reason(&error)), None),
            }
            go_on(stop)
        });
        if stop.is_cancelled() {
            break;
        }
        let reason = ended.map_or_else(|error| walk::reason(&error), |()| messages::CHANGED.into());
        let tree = on_disk(&tree);
        for (path, found) in wanted.extract_if(|path, _| path.starts_with(&tree)) {
            let reason = match found {
                // A folder that the search has not opened is none of the archive's files.
                Found::LeftOut { reason, .. } if path.is_dir() => reason,
                _ => reason.clone(),
            };
            let shown = archive.join(path.strip_prefix(&tree).unwrap_or(&path));
            pass_on(rejected(&shown, reason), None);
        }
        if version(archive).is_some_and(|now| Some(now) != before) {
            pass_on(rejected(archive, messages::CHANGED), None);
        }
    }
    for path in wanted.keys().take_while(|_| !stop.is_cancelled()) {
        pass_on(rejected(path, messages::CHANGED), None);
    }
    drop(done);
    finished.iter().for_each(drop);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_file_has_a_result_although_names_repeat_and_an_archive_disappears() {
        let folder = tempfile::tempdir().unwrap();
        let archives = ["takeout-001.tgz", "takeout-002.tgz"].map(|name| folder.path().join(name));
        for path in &archives {
            let mut tar = tar::Builder::new(flate2::write::GzEncoder::new(
                File::create(path).unwrap(),
                flate2::Compression::fast(),
            ));
            for content in [b"1", b"2"] {
                let mut header = tar::Header::new_gnu();
                header.set_size(1);
                tar.append_data(&mut header, "a.jpg", &content[..]).unwrap();
            }
        }
        let results = std::cell::RefCell::new(Vec::new());
        import(
            &archives,
            &folder.path().join("unpacked"),
            &Cancel::new(),
            &|found, _unpacked| {
                let _ = fs::remove_file(&archives[1]);
                results.borrow_mut().push(match found {
                    Found::File { path, .. } => fs::read_to_string(path).unwrap(),
                    Found::Rejected { reason, .. } => reason.to_string(),
                    other => format!("{other:?}"),
                });
            },
        );
        assert_eq!(
            results.take(),
            ["1", "2", messages::MISSING.0, messages::MISSING.0]
        );
    }

    #[test]
    fn gaps_in_the_numbers_of_each_export_are_missing_parts() {
        let names = [
            "takeout-a-002.zip",
            "takeout-a-004.TGZ",
            "takeout-b-001.tar.gz",
            "takeout-2019.zip",
        ];
        assert_eq!(
            missing_parts(&names.map(PathBuf::from)),
            ["takeout-a-001", "takeout-a-003"]
        );
    }
}
