//! Iterates over the entries of a ZIP or of a tar with gzip, for `archives.rs` and the fuzz targets.
//!
//! Archives are untrusted input, so two rules hold. No path can lead out of the folder into which it is unpacked:
//! `../../a.jpg` becomes `a.jpg`. And the number of files, their depth and their unpacked size are limited, so that a
//! small ZIP bomb cannot fill the disk.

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

/// The space that each new folder is assumed to take on a disk.
const FOLDER_BYTES: u64 = 4096;

/// A callback for each entry. It gets the path, the modification time and the content. The content is `None` for an
/// entry that is no regular file, such as a link. Returning an error stops the reading.
pub(crate) type Visit<'a> =
    dyn FnMut(&Path, Option<SystemTime>, Option<&mut dyn Read>) -> io::Result<()> + 'a;

/// Why an archive is not read although it may be intact: a limit, a password, or an unsupported compression. It travels
/// inside an [`io::Error`].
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

/// The most bytes that an archive of `size` bytes may unpack to.
fn unpacked_max(size: u64) -> u64 {
    size.saturating_mul(ARCHIVE_GROWTH_MAX)
        .saturating_add(ARCHIVE_EXTRA_BYTES)
}

fn long_name() -> io::Error {
    io::Error::other(Refusal(messages::ARCHIVE_LONG_NAME.into()))
}

/// Calls `visit` for each entry, except folders, of a ZIP of `size` bytes.
pub(crate) fn zip(file: impl Read + Seek, size: u64, visit: &mut Visit<'_>) -> io::Result<()> {
    let mut zip = ZipArchive::new(file)?;
    let mut budget = ArchiveLimits::of(size);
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
        // Google writes names in UTF-8 without always setting the flag for that. Some programs separate folders with
        // backslashes.
        let name = str::from_utf8(file.name_raw())
            .map_or_else(|_| file.name().to_owned(), |name| name.replace('\\', "/"));
        let path = budget.admit(Path::new(&name), file.size())?;
        let time = file
            .last_modified()
            .and_then(|time| format!("{time}Z").parse::<jiff::Timestamp>().ok());
        let is_file = file.is_file();
        // Only the declared size was charged to the budget, so the content must not be longer.
        let remaining = Cell::new(file.size());
        let mut content = LimitedReader {
            from: file,
            remaining: &remaining,
            error: || io::Error::other("it is larger than its archive says"),
        };
        visit(&path, time.map(Into::into), is_file.then_some(&mut content))?;
    }
    Ok(())
}

/// Calls `visit` for each entry, except folders, of a tar with gzip of `size` bytes.
pub(crate) fn tgz(file: impl Read, size: u64, visit: &mut Visit<'_>) -> io::Result<()> {
    let mut budget = ArchiveLimits::of(size);
    let remaining = Cell::new(unpacked_max(size));
    let header_remaining = Cell::new(ARCHIVE_HEADER_BYTES_MAX);
    let unpacked = LimitedReader {
        from: MultiGzDecoder::new(file),
        remaining: &remaining,
        error: || refusal(Excess::Bytes),
    };
    // The `tar` crate reads a long name into memory before it returns the entry. So a second limit applies while
    // headers are read, and is lifted for each entry's content.
    let mut tar = tar::Archive::new(LimitedReader {
        from: unpacked,
        remaining: &header_remaining,
        error: long_name,
    });
    // Archives can be concatenated, so more entries may follow an end marker.
    tar.set_ignore_zeros(true);
    for file in tar.entries()? {
        let mut file = file?;
        let path = budget.admit(&file.path()?, file.size())?;
        header_remaining.set(u64::MAX);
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
        // Skip what `visit` has not read now, or it would count against the limit for the next header.
        io::copy(&mut file, &mut io::sink())?;
        header_remaining.set(ARCHIVE_HEADER_BYTES_MAX);
    }
    // Read to the end, because gzip's checksum comes last.
    io::copy(&mut tar.into_inner(), &mut io::sink()).map(drop)
}

/// Enforces the limits while the entries of one archive are read.
struct ArchiveLimits {
    budget: Budget,
    /// The path of the previous entry. Folders that an entry shares with it are not charged again.
    previous: PathBuf,
}

impl ArchiveLimits {
    fn of(size: u64) -> Self {
        Self {
            budget: Budget::new(ARCHIVE_FILES_MAX, unpacked_max(size)),
            previous: PathBuf::new(),
        }
    }

    /// Charges an entry to the budget before it is unpacked. Returns its path without any root or `..`, and with names
    /// that this system can store.
    fn admit(&mut self, name: &Path, size: u64) -> io::Result<PathBuf> {
        if name.as_os_str().len() > ARCHIVE_NAME_BYTES_MAX {
            return Err(long_name());
        }
        let path: PathBuf = name
            .components()
            .filter(|component| matches!(component, Component::Normal(_)))
            .map(|component| match System::of_files() {
                System::Linux => component.as_os_str().to_owned(),
                system => system
                    .stored_name(&component.as_os_str().to_string_lossy())
                    .into(),
            })
            .collect();
        let folders = path.iter().count().saturating_sub(1);
        Budget::check_depth(folders).map_err(refusal)?;
        let shared = path
            .iter()
            .zip(&self.previous)
            .take_while(|(current, other)| current == other)
            .count();
        let bytes = size.saturating_add(folders.saturating_sub(shared) as u64 * FOLDER_BYTES);
        self.budget.take_entry(bytes).map_err(refusal)?;
        self.previous.clone_from(&path);
        Ok(path)
    }
}

/// A reader that fails beyond a limit, where [`Read::take`] would end as if the data were complete.
struct LimitedReader<'a, R> {
    from: R,
    remaining: &'a Cell<u64>,
    error: fn() -> io::Error,
}

impl<R: Read> Read for LimitedReader<'_, R> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let length = self.from.read(into)?;
        let remaining = self.remaining.take().checked_sub(length as u64);
        self.remaining.set(remaining.ok_or_else(self.error)?);
        Ok(length)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_takeout_of_50_gb_fits_until_it_has_too_many_files() {
        let mut budget = ArchiveLimits::of(50_000_000_000);
        let name = Path::new("a");
        for _ in 0..ARCHIVE_FILES_MAX {
            budget.admit(name, 60_000).unwrap();
        }
        let refusal = budget.admit(name, 0).unwrap_err().to_string();
        assert!(refusal.contains("more than 1000000 files"), "{refusal}");
    }

    #[test]
    fn folders_have_a_greatest_depth() {
        let admit = |levels| ArchiveLimits::of(0).admit(Path::new(&("x/".repeat(levels) + "a")), 0);
        admit(READER_DEPTH_MAX).unwrap();
        let refusal = admit(READER_DEPTH_MAX + 1).unwrap_err().to_string();
        assert!(refusal.contains("more than 64 levels"), "{refusal}");
    }
}
