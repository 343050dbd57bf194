//! Imports the files inside ZIP and tar archives without unpacking everything first. A Takeout of 50 GB would otherwise
//! need another 50 GB of temporary space. `scan.rs` calls [`unpack`] once, with all archives of an import.
//!
//! A photo and its JSON can be far apart, even in different archives, so there are two passes. The first pass writes a
//! *skeleton* of each archive into a temporary folder: its folders, its text files in full, and an empty file for each
//! other file. The ordinary [`Walk`] then pairs photos and sidecars in the skeletons. The second pass fills a few files
//! at a time with their content, and empties each again when a worker has imported it.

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
use kinfolio_formats::ignored_paths::apple_library_around;
use kinfolio_formats::names::escaped_path;
use kinfolio_stores::Cancel;
use reading::{Refusal, Visit};

/// The most files that are unpacked and not imported yet. This bounds the temporary space.
const UNPACKED_MAX: usize = 6;

/// The endings of the archives that can be unpacked.
const ENDINGS: [&str; 3] = [".zip", ".tgz", ".tar.gz"];

/// The endings of all archives, including those that cannot be unpacked.
pub(super) const ALL_ENDINGS: [&str; 11] = [
    "zip", "tar", "tgz", "gz", "bz2", "xz", "zst", "7z", "rar", "iso", "dmg",
];

/// A guard for an unpacked file. Dropping it frees the file's space, and lets [`unpack`] unpack the next file.
pub(super) struct Unpacked {
    /// The path to show to people: that of the archive, followed by the path inside it.
    pub(super) display_path: PathBuf,
    /// The temporary file to truncate. `None` for a text file, which stays because it can describe further photos.
    to_empty: Option<PathBuf>,
    /// Tells [`unpack`] that this file is no longer needed.
    done: Sender<()>,
}

impl Drop for Unpacked {
    fn drop(&mut self) {
        // If truncating fails, the file only takes space until the import ends.
        let _ = self.to_empty.as_ref().map(File::create);
        let _ = self.done.send(());
    }
}

/// The file name without its ending, if the ending is one of [`ENDINGS`]. Also serves as the test for an archive that
/// can be unpacked.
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
            // The error only stops the reading after the first file.
            Err(io::ErrorKind::Interrupted.into())
        });
        is_takeout || stem.to_lowercase().starts_with("takeout-")
    })
}

/// Calls `visit` for each entry of an archive, except folders. The paths are relative and contain no `..`.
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

/// The names of the Takeout archives that are missing from the numbering: `takeout-X-002` if only 001 and 003 are
/// given. A missing last archive cannot be noticed.
fn missing_takeout_parts(archives: &[PathBuf]) -> Vec<String> {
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

/// Whether a file may describe photos, judged by its ending. The first pass unpacks such files in full.
fn is_text_file(name: &Path) -> bool {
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

/// The result of the first pass for one archive.
struct Skeleton<'a> {
    archive: &'a Path,
    /// The archive's size and time before the first pass, to notice if it changes during the import.
    size_and_time: Option<(u64, SystemTime)>,
    /// The temporary folder that has the skeleton.
    tree: PathBuf,
    /// The paths of the entries whose own paths were already taken, by their numbers in the archive. An archive can
    /// contain the same path twice.
    renamed: HashMap<u64, PathBuf>,
    /// The text files that could not be unpacked. They stay as empty files, so that the walk still pairs them with
    /// their photos. Those photos are then hidden, because the lost text may have said so.
    damaged: Vec<PathBuf>,
}

/// Receives each result. For a file from an archive, the content exists until the [`Unpacked`] is dropped.
type Emit<'a> = dyn Fn(Found, Option<Unpacked>) + 'a;

fn size_and_time(archive: &Path) -> Option<(u64, SystemTime)> {
    fs::metadata(archive)
        .and_then(|found| Ok((found.len(), found.modified()?)))
        .ok()
}

/// Returns an error once the import is cancelled, which ends [`for_each_file`].
fn check_cancelled(stop: &Cancel) -> io::Result<()> {
    if stop.is_cancelled() {
        Err(io::ErrorKind::Interrupted.into())
    } else {
        Ok(())
    }
}

/// The receipt's reason for an error that occurred while an archive was read.
fn unreadable_reason(error: io::Error) -> Message {
    match error.downcast() {
        Ok(Refusal(reason)) => reason,
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => messages::ARCHIVE_CUT.into(),
        Err(error) if error.raw_os_error().is_some() => walk::reason(&error),
        Err(error) => messages::ARCHIVE_DAMAGED.with("error", error),
    }
}

/// The first pass: writes the skeleton of `archive` into `tree`. Returns `None` if nothing of the archive can be used,
/// or if the import is cancelled.
fn write_skeleton<'a>(
    archive: &'a Path,
    tree: PathBuf,
    stop: &Cancel,
    emit: &Emit<'_>,
) -> Option<Skeleton<'a>> {
    let size_and_time = size_and_time(archive);
    let mut renamed = HashMap::new();
    let mut number = 0;
    let mut damaged = Vec::new();
    let read_result = for_each_file(archive, &mut |name, time, content| {
        number += 1;
        let Some(content) = content else {
            emit(
                Found::Elsewhere {
                    path: escaped_path(&archive.join(name)),
                    reason: messages::SPECIAL.into(),
                },
                None,
            );
            return check_cancelled(stop);
        };
        let mut path = tree.join(name);
        // The path is taken by an earlier entry, so this entry goes into a folder that is named after its number.
        while path.exists() {
            path = tree
                .join(number.to_string())
                .join(path.strip_prefix(&tree).unwrap_or(name));
            renamed.insert(number, path.clone());
        }
        // One byte more than the limit lets later steps see that a text file is too large.
        let length = if is_text_file(name) {
            SIDECAR_BYTES_MAX as u64 + 1
        } else {
            0
        };
        if let Err(error) = write(&path, time, &mut content.take(length)) {
            emit(rejected(&archive.join(name), walk::reason(&error)), None);
            if is_text_file(name) && File::create(&path).is_ok() {
                damaged.push(path);
            } else {
                let _ = files::remove_file(path);
            }
        }
        check_cancelled(stop)
    });
    match read_result {
        Err(_) if stop.is_cancelled() => return None,
        Err(error) => {
            // The files before the end of a truncated download are intact, and are imported.
            let is_truncated = error.kind() == io::ErrorKind::UnexpectedEof;
            emit(rejected(archive, unreadable_reason(error)), None);
            if !is_truncated {
                return None;
            }
        }
        Ok(()) if is_zip(archive) && survey::hides_files(archive).unwrap_or(false) => {
            emit(rejected(archive, messages::ARCHIVE_HIDES_FILES), None);
        }
        Ok(()) => {}
    }
    tree.is_dir().then_some(Skeleton {
        archive,
        size_and_time,
        tree,
        renamed,
        damaged,
    })
}

/// Runs both passes below the temporary `folder`, and calls `emit` for each file. Returns when the receiver has dropped
/// every [`Unpacked`], so that the caller can delete `folder`.
pub(super) fn unpack(archives: &[PathBuf], folder: &Path, stop: &Cancel, emit: &Emit<'_>) {
    for path in missing_takeout_parts(archives) {
        emit(
            Found::Rejected {
                path,
                reason: messages::PART_MISSING.into(),
            },
            None,
        );
    }
    let skeletons = archives.iter().enumerate().filter_map(|(number, archive)| {
        write_skeleton(
            archive,
            folder
                .join(number.to_string())
                .join(archive.file_name().unwrap_or_default()),
            stop,
            emit,
        )
    });
    let skeletons: Vec<_> = skeletons.collect();
    let roots: Vec<_> = skeletons
        .iter()
        .map(|skeleton| skeleton.tree.clone())
        .collect();
    // The walk's result for each file of the skeletons. The second pass removes each file that it unpacks.
    let mut pending_files = HashMap::new();
    // Paths are compared in canonical form, because `Trip` and `trip` are one folder on Windows and macOS.
    let canonical = |path: &Path| path.canonicalize().unwrap_or_else(|_| path.to_owned());
    let damaged = skeletons.iter().flat_map(|skeleton| &skeleton.damaged);
    let damaged: HashSet<_> = damaged.map(|path| canonical(path)).collect();
    let is_damaged = |path: &Path| !damaged.is_empty() && damaged.contains(&canonical(path));
    for mut found in Walk::new(&roots, Vec::new()).found() {
        if let Found::File {
            describing_files: Some(describing_files),
            ..
        } = &mut found
        {
            doubt::remove_damaged_sidecars(describing_files, is_damaged);
        }
        // A Takeout of Google Drive can hold a library of Apple Photos. Its database is not read inside an archive, so
        // any of its originals may be one that was hidden or deleted there.
        if let Found::File {
            path,
            describing_files,
            ..
        } = &mut found
            && apple_library_around(path, Path::exists).is_some()
        {
            doubt::hide(describing_files.get_or_insert_default());
        }
        match &found {
            // The first pass has already rejected this file.
            Found::File { path, .. } | Found::LeftOut { path, .. } if is_damaged(path) => {}
            Found::File { path, .. } | Found::LeftOut { path, .. } => {
                drop(pending_files.insert(canonical(path), found));
            }
            Found::Folder(_) => {}
            Found::Elsewhere { .. } | Found::Rejected { .. } => emit(found, None),
        }
    }
    // The second pass.
    let (done, finished) = channel();
    let mut unpacked_count = 0;
    for Skeleton {
        archive,
        size_and_time: before,
        tree,
        renamed,
        ..
    } in skeletons
    {
        let mut number = 0;
        let has_unclear_names = survey::has_unclear_names(archive);
        let read_result = for_each_file(archive, &mut |name, time, content| {
            number += 1;
            let path = renamed
                .get(&number)
                .cloned()
                .unwrap_or_else(|| tree.join(name));
            let Some((content, mut found)) = content
                .and_then(|content| Some((content, pending_files.remove(&canonical(&path))?)))
            else {
                return check_cancelled(stop);
            };
            if let Found::File {
                describing_files, ..
            } = &mut found
            {
                if stem(name).is_some() {
                    describing_files.get_or_insert_default().advice =
                        Some(messages::ARCHIVE_INSIDE.into());
                } else if has_unclear_names && !name.as_os_str().is_ascii() {
                    let advice = &mut describing_files.get_or_insert_default().advice;
                    advice.get_or_insert(messages::ARCHIVE_CODE_PAGE.into());
                }
            }
            // Wait until a worker has finished a file.
            if unpacked_count == UNPACKED_MAX && finished.recv().is_ok() {
                unpacked_count -= 1;
            }
            unpacked_count += 1;
            assert!(
                unpacked_count <= UNPACKED_MAX,
                "too many files are unpacked"
            );
            let is_already_unpacked = is_text_file(name)
                && fs::metadata(&path).is_ok_and(|found| found.len() <= SIDECAR_BYTES_MAX as u64);
            let written = if is_already_unpacked {
                Ok(())
            } else {
                write(&path, time, content)
            };
            let file = Unpacked {
                display_path: archive.join(name),
                to_empty: (!is_already_unpacked).then_some(path),
                done: done.clone(),
            };
            match written {
                Ok(()) => emit(found, Some(file)),
                Err(error) => emit(rejected(&file.display_path, walk::reason(&error)), None),
            }
            check_cancelled(stop)
        });
        if stop.is_cancelled() {
            break;
        }
        // The files that are still left were seen in the first pass and not in the second. Either reading failed, or
        // the archive has changed.
        let reason =
            read_result.map_or_else(|error| walk::reason(&error), |()| messages::CHANGED.into());
        let tree = canonical(&tree);
        for (path, found) in pending_files.extract_if(|path, _| path.starts_with(&tree)) {
            let reason = match found {
                // A folder that the walk did not enter is no entry of the archive, and keeps the walk's reason.
                Found::LeftOut { reason, .. } if path.is_dir() => reason,
                _ => reason.clone(),
            };
            let display_path = archive.join(path.strip_prefix(&tree).unwrap_or(&path));
            emit(rejected(&display_path, reason), None);
        }
        if size_and_time(archive).is_some_and(|now| Some(now) != before) {
            emit(rejected(archive, messages::CHANGED), None);
        }
    }
    for path in pending_files.keys().take_while(|_| !stop.is_cancelled()) {
        emit(rejected(path, messages::CHANGED), None);
    }
    // The channel closes when the last `Unpacked` is dropped.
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
        unpack(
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
            [
                "1",
                "2",
                messages::MISSING.sentence,
                messages::MISSING.sentence
            ]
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
            missing_takeout_parts(&names.map(PathBuf::from)),
            ["takeout-a-001", "takeout-a-003"]
        );
    }
}
