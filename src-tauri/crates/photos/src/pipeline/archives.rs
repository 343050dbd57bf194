//! Imports the archives of a Google Takeout without unpacking them, so that they need no room twice.
//!
//! The first pass writes the folders of all archives with their JSON files, and with an empty file for each photo. The
//! usual search pairs these. The second pass fills a few photos at a time, and empties each when it is imported.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fs::{self, File};
use std::io::{self, BufReader, Read};
use std::path::{Component, Path, PathBuf};
use std::sync::mpsc::{Sender, channel};
use std::time::{Duration, SystemTime};

use flate2::read::MultiGzDecoder;
use kinfolio_messages::Message;
use zip::ZipArchive;

use super::messages;
use super::walk::{self, Found, Walk};
use crate::Cancel;
use crate::described::INPUT_MAX;
use crate::names::escaped_path;

/// Files that are unpacked at the same time.
const UNPACKED_MAX: usize = 6;

const ENDINGS: [&str; 3] = [".zip", ".tgz", ".tar.gz"];

/// A file that is needed until this is dropped.
pub(super) struct Unpacked {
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
fn stem(path: &Path) -> Option<&str> {
    let name = path.file_name()?.to_str()?;
    ENDINGS.iter().find_map(|ending| {
        let (stem, end) = name.split_at_checked(name.len().checked_sub(ending.len())?)?;
        end.eq_ignore_ascii_case(ending).then_some(stem)
    })
}

/// Whether a file is an archive of a Takeout, by its name or by its first file. Other archives are imported as files.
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

/// Gets the path of a file in an archive, its time and its content. An error ends the archive.
type Visit<'a> = dyn FnMut(&Path, Option<SystemTime>, &mut dyn Read) -> io::Result<()> + 'a;

/// Visits the regular files. Their paths cannot lead out of a folder.
fn for_each_file(archive: &Path, visit: &mut Visit<'_>) -> io::Result<()> {
    let inside = |path: &Path| -> PathBuf {
        path.components()
            .filter(|part| matches!(part, Component::Normal(_)))
            .collect()
    };
    let file = BufReader::with_capacity(1 << 20, File::open(archive)?);
    if archive
        .extension()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("zip"))
    {
        let mut zip = ZipArchive::new(file)?;
        for index in 0..zip.len() {
            let mut file = zip.by_index(index)?;
            // Google writes UTF-8 without always saying so.
            let name = str::from_utf8(file.name_raw())
                .unwrap_or(file.name())
                .to_owned();
            let time = file
                .last_modified()
                .and_then(|time| format!("{time}Z").parse::<jiff::Timestamp>().ok());
            if file.is_file() {
                visit(&inside(Path::new(&name)), time.map(Into::into), &mut file)?;
            }
        }
        return Ok(());
    }
    let mut tar = tar::Archive::new(MultiGzDecoder::new(file));
    for file in tar.entries()? {
        let mut file = file?;
        let time = file
            .header()
            .mtime()
            .ok()
            .and_then(|time| SystemTime::UNIX_EPOCH.checked_add(Duration::from_secs(time)));
        if file.header().entry_type().is_file() {
            visit(&inside(&file.path()?), time, &mut file)?;
        }
    }
    // The checksum comes last.
    io::copy(&mut tar.into_inner(), &mut io::sink()).map(drop)
}

/// The parts that the numbers of the others skip. A missing last part cannot be noticed.
fn missing_parts(archives: &[PathBuf]) -> Vec<String> {
    let mut exports: BTreeMap<&str, BTreeSet<u16>> = BTreeMap::new();
    for (export, number) in archives
        .iter()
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
        ["json", "xmp"]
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

/// Unpacks below `folder`, and passes the files on one after the other. Returns when all of them are imported.
pub(super) fn import(
    archives: &[PathBuf],
    folder: &Path,
    stop: &Cancel,
    pass_on: &dyn Fn(Found, Option<Unpacked>),
) {
    let reject = |path: String, reason: Message| pass_on(Found::Rejected { path, reason }, None);
    let go_on = || {
        if stop.is_cancelled() {
            Err(io::Error::from(io::ErrorKind::Interrupted))
        } else {
            Ok(())
        }
    };
    for name in missing_parts(archives) {
        reject(name, messages::PART_MISSING.into());
    }
    let mut trees: Vec<(&Path, PathBuf)> = Vec::new();
    for (number, archive) in archives.iter().enumerate() {
        let tree = folder
            .join(number.to_string())
            .join(archive.file_name().unwrap_or_default());
        let listed = for_each_file(archive, &mut |name, time, content| {
            let length = if is_description(name) {
                INPUT_MAX as u64 + 1
            } else {
                0
            };
            if let Err(error) = write(&tree.join(name), time, &mut content.take(length)) {
                reject(escaped_path(&archive.join(name)), walk::reason(&error));
                let _ = fs::remove_file(tree.join(name));
            }
            go_on()
        });
        match listed {
            Err(_) if stop.is_cancelled() => return,
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {
                reject(escaped_path(archive), messages::ARCHIVE_CUT.into());
            }
            Err(error) => {
                reject(
                    escaped_path(archive),
                    messages::ARCHIVE_DAMAGED.with("error", error),
                );
                continue;
            }
            Ok(()) => {}
        }
        trees.extend(tree.is_dir().then_some((archive.as_path(), tree)));
    }
    let roots: Vec<_> = trees.iter().map(|(_, tree)| tree.clone()).collect();
    let mut wanted = HashMap::new();
    for found in Walk::new(&roots, Vec::new()).found() {
        match &found {
            Found::File { path, .. } => drop(wanted.insert(path.clone(), found)),
            Found::Rejected { .. } => pass_on(found, None),
        }
    }
    let (done, finished) = channel();
    let mut unpacked = 0;
    for (archive, tree) in &trees {
        // The first pass has reported where it ends.
        let _ = for_each_file(archive, &mut |name, time, content| {
            let path = tree.join(name);
            let Some(found) = wanted.remove(&path) else {
                return go_on();
            };
            if unpacked == UNPACKED_MAX && finished.recv().is_ok() {
                unpacked -= 1;
            }
            unpacked += 1;
            let file = Unpacked {
                to_empty: (!is_description(name)).then_some(path),
                done: done.clone(),
            };
            match file
                .to_empty
                .as_ref()
                .map_or(Ok(()), |path| write(path, time, content))
            {
                Ok(()) => pass_on(found, Some(file)),
                Err(error) => reject(escaped_path(&archive.join(name)), walk::reason(&error)),
            }
            go_on()
        });
    }
    drop(done);
    finished.iter().for_each(drop);
}

#[cfg(test)]
mod tests {
    use super::*;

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
