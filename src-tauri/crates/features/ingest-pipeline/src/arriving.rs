//! Judges files that arrive by themselves, in a watched folder or from a phone: whether they are photos or videos, and
//! whether they are complete.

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

const HEAD_BYTES: u64 = 4 << 10;

/// The end of a JPEG is searched in this many bytes. A larger one counts as complete.
const JPEG_BYTES_MAX: u64 = 100 << 20;

/// What a file is at the moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// A photo, a video or Apple's edit of one, and nothing shows that its end is missing.
    Complete,
    /// The same, but its format shows that its end is missing.
    Incomplete,
    /// Anything else, or empty.
    Other,
}

/// Whether a name is that of a hidden file, of one that is still being written, or of a system's own.
pub fn is_temporary(path: &Path) -> bool {
    let name = lowercase_name(path);
    name.starts_with('.') && !kinfolio_metadata::ORIGINALS_FOLDERS.contains(&name.as_str())
        || has_temporary_ending(path)
        || is_passed_over(path, false, |_| false)
}

pub(crate) fn has_temporary_ending(path: &Path) -> bool {
    let name = lowercase_name(path);
    TEMPORARY_ENDINGS
        .iter()
        .any(|ending| name.ends_with(ending))
}

/// Why a file is not imported, if it only stands for one that a sync client keeps on its server.
pub(crate) fn why_placeholder(path: &Path) -> Option<Message> {
    if placeholders::is_of_icloud(path) {
        return Some(messages::ICLOUD_PLACEHOLDER.into());
    }
    let may_be_one = placeholders::has_placeholder_name(path) || has_media_name(path);
    let size = may_be_one.then(|| path.metadata().ok())??.len();
    placeholders::is_placeholder(path, size).then(|| messages::PLACEHOLDER.into())
}

fn lowercase_name(path: &Path) -> String {
    path.file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase()
}

/// Whether a file is a list that says which of the photos beside it are hidden.
pub fn is_list_of_photos(path: &Path) -> bool {
    crate::exports::has_name_of_details(path)
}

/// Why a file that has arrived by itself is not imported.
pub fn why_left_out(path: &Path) -> Message {
    if is_passed_over(path, path.is_dir(), Path::exists) {
        return messages::PASSED_OVER.with("name", escaped(path.file_name().unwrap_or_default()));
    }
    if let Some(reason) = why_placeholder(path) {
        return reason;
    }
    let reason = if backups::is_encrypted_part(path) {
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

/// Looks at the content of the file at `path`, which is going to be called `name`.
pub fn look_at(path: &Path, name: &Path) -> io::Result<Arrival> {
    let mut file = File::open(path)?;
    let size = file.metadata()?.len();
    let sniffed = sniff(&read(&mut file, 0, HEAD_BYTES)?);
    let end = read(&mut file, size.saturating_sub(HEAD_BYTES), HEAD_BYTES)?;
    let is_complete = match sniffed.format {
        _ if name
            .extension()
            .is_some_and(|ending| ending.eq_ignore_ascii_case("aae"))
            && size > 0 =>
        {
            find(&end, b"</plist>").is_some()
        }
        _ if sniffed.kind == Kind::File => return Ok(Arrival::Other),
        Format::Jpeg => size > JPEG_BYTES_MAX || has_jpeg_end(&read(&mut file, 0, size)?),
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

fn read(file: &mut File, from: u64, length: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.seek(SeekFrom::Start(from))?;
    file.take(length).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// The thumbnail in the segments has an end marker too, and phones append data after the picture's.
fn has_jpeg_end(bytes: &[u8]) -> bool {
    let mut header = 2;
    let mut has_frame = false;
    for (marker, content) in jpeg::segments(bytes) {
        header += 4 + content.len();
        has_frame |= matches!(marker, 0xC0..=0xC3 | 0xC9..=0xCB);
    }
    has_frame
        && bytes
            .get(header..)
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
