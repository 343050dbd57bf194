//! Checks files that nobody imports by hand: those that appear in a watched folder, in a folder in place, or in a
//! phone's WebDAV inbox.
//!
//! Such a file may still be in transfer. An original never changes after its import, so a JPEG that is imported while a
//! sync client is still writing it would be stored without its end. Callers therefore first ask [`is_temporary`] about
//! the name, and then [`inspect_content`] about the content. [`why_left_out`] explains why a file is skipped.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::Path;

use kinfolio_formats::containers::{jpeg, length};
use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::ignored_paths::is_passed_over;
use kinfolio_formats::names::escaped;
use kinfolio_formats::placeholders;
use kinfolio_formats::sniff::{Format, sniff};
use kinfolio_messages::Message;
use kinfolio_metadata::Kind;
use memchr::memmem::find;

use crate::{backups, messages};

/// What browsers, sync programs and editors append to a name until the file is complete.
const TEMPORARY_ENDINGS: [&str; 14] = [
    ".part",
    ".partial",
    ".filepart",
    ".crdownload",
    ".download",
    ".opdownload",
    ".tmp",
    ".temp",
    ".tacitpart",
    ".!sync",
    ".!qb",
    ".icloud",
    ".swp",
    "~",
];

/// How many bytes are read from the start of a file to detect its format, and from its end to find an end marker.
const HEAD_BYTES: u64 = 4 << 10;

/// A JPEG is read into memory to find its end marker. A JPEG above this size is not read, and counts as complete.
const JPEG_BYTES_MAX: u64 = 100 << 20;

/// What the content of a file shows at the moment. The answer can change while the file is being written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// A photo, a video or an `.AAE` file with Apple's edits, and nothing shows that its end is missing.
    Complete,
    /// A photo, a video or an `.AAE` file whose format shows that its end is missing.
    Incomplete,
    /// Any other file, or an empty file.
    Other,
}

/// Whether the name belongs to a hidden file (`.a.jpg`), an unfinished file (`a.jpg.part`) or a system file
/// (`Thumbs.db`). Picasa's hidden folder `.picasaoriginals` is an exception, because it holds the unedited originals.
pub fn is_temporary(path: &Path) -> bool {
    let name = lowercase_name(path);
    name.starts_with('.') && !kinfolio_metadata::ORIGINALS_FOLDERS.contains(&name.as_str())
        || has_temporary_ending(path)
        || is_passed_over(path, false, |_| false)
}

/// Whether the name ends with one of the [`TEMPORARY_ENDINGS`].
pub(crate) fn has_temporary_ending(path: &Path) -> bool {
    let name = lowercase_name(path);
    TEMPORARY_ENDINGS
        .iter()
        .any(|ending| name.ends_with(ending))
}

/// The reason to reject a placeholder, which is a stub for a file that a sync client keeps only on its server. Returns
/// `None` for other files.
pub(crate) fn why_placeholder(path: &Path) -> Option<Message> {
    if placeholders::is_of_icloud(path) {
        return Some(messages::ICLOUD_PLACEHOLDER.into());
    }
    let may_be_placeholder = placeholders::has_placeholder_name(path) || has_media_name(path);
    let size = may_be_placeholder.then(|| path.metadata().ok())??.len();
    placeholders::is_placeholder(path, size).then(|| messages::PLACEHOLDER.into())
}

fn lowercase_name(path: &Path) -> String {
    path.file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase()
}

/// The reason to show for a file that the caller has already decided to skip. This function does not make that
/// decision, and returns a reason for any path.
pub fn why_left_out(path: &Path) -> Message {
    if is_passed_over(path, path.is_dir(), Path::exists) {
        return messages::PASSED_OVER.with("name", escaped(path.file_name().unwrap_or_default()));
    }
    if let Some(reason) = why_placeholder(path) {
        return reason;
    }
    let reason = if backups::belongs_to_encrypted_backup(path) {
        messages::OF_BACKUP
    } else if is_temporary(path) {
        messages::TEMPORARY
    } else if path.metadata().is_ok_and(|file| file.len() == 0) {
        messages::EMPTY
    } else if has_media_name(path) {
        messages::NOT_AS_NAMED
    } else if lowercase_name(path).ends_with(".xmp") {
        messages::DESCRIBES
    } else {
        messages::NO_PHOTO
    };
    reason.into()
}

/// Reads the file at `path` to tell whether it is a photo or video, and whether it is complete.
///
/// `name` is the name that the file has for people, which can differ from `path`. Only `.AAE` files are recognised by
/// their name.
pub fn inspect_content(path: &Path, name: &Path) -> io::Result<Arrival> {
    let mut file = File::open(path)?;
    let size = file.metadata()?.len();
    let sniffed = sniff(&read_range(&mut file, 0, HEAD_BYTES)?);
    let end = read_range(&mut file, size.saturating_sub(HEAD_BYTES), HEAD_BYTES)?;
    let is_complete = match sniffed.format {
        _ if name
            .extension()
            .is_some_and(|ending| ending.eq_ignore_ascii_case("aae"))
            && size > 0 =>
        {
            find(&end, b"</plist>").is_some()
        }
        _ if sniffed.kind == Kind::File => return Ok(Arrival::Other),
        Format::Jpeg => size > JPEG_BYTES_MAX || has_jpeg_end(&read_range(&mut file, 0, size)?),
        Format::Png => find(&end, b"IEND").is_some(),
        _ => {
            file.rewind()?;
            !length::is_cut(&mut file, size)
        }
    };
    Ok(if is_complete {
        Arrival::Complete
    } else {
        Arrival::Incomplete
    })
}

/// Reads up to `length` bytes, starting at the offset `from`.
fn read_range(file: &mut File, from: u64, length: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.seek(SeekFrom::Start(from))?;
    file.take(length).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Whether a JPEG has the end marker of its main picture.
///
/// The search starts after the header segments, because the thumbnail in them has an end marker too. The marker need
/// not be at the end of the file, because phones append data such as a video.
fn has_jpeg_end(bytes: &[u8]) -> bool {
    // The start marker has 2 bytes, and each segment has 4 bytes of marker and length before its content.
    let mut header_len = 2;
    let mut has_frame = false;
    for (marker, content) in jpeg::segments(bytes) {
        header_len += 4 + content.len();
        // These are the "start of frame" markers. Without one, the file ends before its main picture.
        has_frame |= matches!(marker, 0xC0..=0xC3 | 0xC9..=0xCB);
    }
    has_frame
        && bytes
            .get(header_len..)
            .is_some_and(|rest| find(rest, b"\xff\xd9").is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_jpeg_is_complete_only_with_the_end_of_its_own_picture() {
        let whole =
            b"\xff\xd8\xff\xe1\0\x06\xff\xd8\xff\xd9\xff\xc0\0\x03f\xff\xda\0\x02pixels\xff\xd9";
        assert!(has_jpeg_end(whole) && has_jpeg_end(&[&whole[..], b"a video"].concat()));
        for length in 0..whole.len() {
            assert!(!has_jpeg_end(&whole[..length]), "{length}");
            assert!(
                !has_jpeg_end(&[&whole[..length], &[0; 40]].concat()),
                "{length}, with the rest reserved"
            );
        }
    }

    #[test]
    fn names_of_unfinished_files_are_recognised() {
        for name in [
            "a.jpg.crdownload",
            "A.JPG.PART",
            ".a.jpg.x1Ys3",
            "._a.jpg",
            "a.jpg.1a2b.partial",
            "Thumbs.db",
        ] {
            assert!(is_temporary(Path::new(name)), "{name}");
        }
        assert!(!is_temporary(Path::new(".camera/part.jpg")));
    }
}
