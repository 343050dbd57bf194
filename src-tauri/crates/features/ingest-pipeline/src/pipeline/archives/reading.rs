//! Reads the files of a ZIP or of a compressed tar, within the limits for archives.

use std::cell::Cell;
use std::io::{self, Read, Seek};
use std::path::{Component, Path, PathBuf};
use std::time::{Duration, SystemTime};

use flate2::read::MultiGzDecoder;
use kinfolio_common::budget::{Budget, Excess};
use kinfolio_common::limits::{
    ARCHIVE_EXTRA_BYTES, ARCHIVE_FILES_MAX, ARCHIVE_GROWTH_MAX, ARCHIVE_HEADER_BYTES_MAX,
    ARCHIVE_NAME_BYTES_MAX, READER_DEPTH_MAX,
};
use kinfolio_common::platform::System;
use kinfolio_messages::Message;
use zip::ZipArchive;
use zip::result::ZipError;

use crate::messages;

/// What a folder takes on a disk.
const FOLDER_BYTES: u64 = 4096;

/// Gets the path of a file in an archive, its time and its content, which a link lacks. An error ends the archive.
pub(crate) type Visit<'a> =
    dyn FnMut(&Path, Option<SystemTime>, Option<&mut dyn Read>) -> io::Result<()> + 'a;

/// Why an intact archive is not read.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct Refusal(pub(super) Message);

fn refusal(excess: Excess) -> io::Error {
    io::Error::other(Refusal(match excess {
        Excess::Entries => messages::ARCHIVE_TOO_MANY.with("max", ARCHIVE_FILES_MAX),
        Excess::Depth => messages::ARCHIVE_TOO_DEEP.with("max", READER_DEPTH_MAX),
        Excess::Bytes => messages::ARCHIVE_TOO_LARGE.with("max", ARCHIVE_GROWTH_MAX),
    }))
}

/// What an archive of this size may unpack to.
fn unpacked_max(size: u64) -> u64 {
    size.saturating_mul(ARCHIVE_GROWTH_MAX)
        .saturating_add(ARCHIVE_EXTRA_BYTES)
}

fn long_name() -> io::Error {
    io::Error::other(Refusal(messages::ARCHIVE_LONG_NAME.into()))
}

/// Visits everything but folders in a ZIP of `size` bytes.
pub(crate) fn zip(file: impl Read + Seek, size: u64, visit: &mut Visit<'_>) -> io::Result<()> {
    let mut zip = ZipArchive::new(file)?;
    let mut budget = Unpacking::of(size);
    for index in 0..zip.len() {
        let file = zip.by_index(index).map_err(|error| match error {
            ZipError::UnsupportedArchive(ZipError::PASSWORD_REQUIRED) => {
                io::Error::other(Refusal(messages::ARCHIVE_PASSWORD.into()))
            }
            ZipError::UnsupportedArchive(_) => {
                io::Error::other(Refusal(messages::ARCHIVE_METHOD.into()))
            }
            other => other.into(),
        })?;
        if file.is_dir() {
            continue;
        }
        // Google writes UTF-8 without always saying so. Some programs separate folders as Windows does.
        let name = str::from_utf8(file.name_raw())
            .map_or_else(|_| file.name().to_owned(), |name| name.replace('\\', "/"));
        let path = budget.admit(Path::new(&name), file.size())?;
        let time = file
            .last_modified()
            .and_then(|time| format!("{time}Z").parse::<jiff::Timestamp>().ok());
        let is_file = file.is_file();
        let left = Cell::new(file.size());
        let mut content = Limited {
            from: file,
            left: &left,
            error: || io::Error::other("it is larger than its archive says"),
        };
        visit(&path, time.map(Into::into), is_file.then_some(&mut content))?;
    }
    Ok(())
}

/// The same for a tar with gzip.
pub(crate) fn tgz(file: impl Read, size: u64, visit: &mut Visit<'_>) -> io::Result<()> {
    let mut budget = Unpacking::of(size);
    let left = Cell::new(unpacked_max(size));
    let header_left = Cell::new(ARCHIVE_HEADER_BYTES_MAX);
    let unpacked = Limited {
        from: MultiGzDecoder::new(file),
        left: &left,
        error: || refusal(Excess::Bytes),
    };
    // The crate reads long names into memory before it shows their file.
    let mut tar = tar::Archive::new(Limited {
        from: unpacked,
        left: &header_left,
        error: long_name,
    });
    // Another archive may follow the end marker.
    tar.set_ignore_zeros(true);
    for file in tar.entries()? {
        let mut file = file?;
        let path = budget.admit(&file.path()?, file.size())?;
        header_left.set(u64::MAX);
        let time = file
            .header()
            .mtime()
            .ok()
            .and_then(|time| SystemTime::UNIX_EPOCH.checked_add(Duration::from_secs(time)));
        let kind = file.header().entry_type();
        if !kind.is_dir() && !kind.is_pax_global_extensions() {
            let has_content = kind.is_file() || file.size() > 0;
            visit(&path, time, has_content.then_some(&mut file))?;
        }
        io::copy(&mut file, &mut io::sink())?;
        header_left.set(ARCHIVE_HEADER_BYTES_MAX);
    }
    // The checksum comes last.
    io::copy(&mut tar.into_inner(), &mut io::sink()).map(drop)
}

/// What the rest of an archive may contain.
struct Unpacking {
    budget: Budget,
    previous: PathBuf,
}

impl Unpacking {
    fn of(size: u64) -> Self {
        Self {
            budget: Budget::new(ARCHIVE_FILES_MAX, unpacked_max(size)),
            previous: PathBuf::new(),
        }
    }

    /// Counts a file before it is unpacked. Returns its path, which cannot lead out of a folder.
    fn admit(&mut self, name: &Path, size: u64) -> io::Result<PathBuf> {
        if name.as_os_str().len() > ARCHIVE_NAME_BYTES_MAX {
            return Err(long_name());
        }
        let path: PathBuf = name
            .components()
            .filter(|part| matches!(part, Component::Normal(_)))
            .map(|part| match System::of_files() {
                System::Linux => part.as_os_str().to_owned(),
                system => system
                    .stored_name(&part.as_os_str().to_string_lossy())
                    .into(),
            })
            .collect();
        let folders = path.iter().count().saturating_sub(1);
        Budget::check_depth(folders).map_err(refusal)?;
        let shared = path
            .iter()
            .zip(&self.previous)
            .take_while(|(own, other)| own == other)
            .count();
        let bytes = size.saturating_add(folders.saturating_sub(shared) as u64 * FOLDER_BYTES);
        self.budget.take_entry(bytes).map_err(refusal)?;
        self.previous.clone_from(&path);
        Ok(path)
    }
}

/// A reader that fails beyond a limit, where [`Read::take`] would end as if the data were complete.
struct Limited<'a, R> {
    from: R,
    left: &'a Cell<u64>,
    error: fn() -> io::Error,
}

impl<R: Read> Read for Limited<'_, R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let length = self.from.read(into)?;
        let left = self.left.take().checked_sub(length as u64);
        self.left.set(left.ok_or_else(self.error)?);
        Ok(length)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_takeout_of_50_gb_fits_until_it_has_too_many_files() {
        let mut budget = Unpacking::of(50_000_000_000);
        let name = Path::new("a");
        for _ in 0..ARCHIVE_FILES_MAX {
            budget.admit(name, 60_000).unwrap();
        }
        let refusal = budget.admit(name, 0).unwrap_err().to_string();
        assert!(refusal.contains("more than 1000000 files"), "{refusal}");
    }

    #[test]
    fn folders_have_a_greatest_depth() {
        let admit = |levels| Unpacking::of(0).admit(Path::new(&("x/".repeat(levels) + "a")), 0);
        admit(READER_DEPTH_MAX).unwrap();
        let refusal = admit(READER_DEPTH_MAX + 1).unwrap_err().to_string();
        assert!(refusal.contains("more than 64 levels"), "{refusal}");
    }
}
