//! Hashes the files of folders and archives, and imports nothing.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::late_json;
use kinfolio_formats::endings::has_media_name;
use kinfolio_formats::names::escaped_path;
use kinfolio_formats::sniff;
use kinfolio_messages::Message;
use kinfolio_metadata::{FileHash, Kind};
use kinfolio_pixels::source::Source;
use kinfolio_stores::cancel::Cancel;
use kinfolio_stores::file_check;

use super::Pipeline;
use super::archives::{self, Unpacked};
use super::scan::Scan;
use super::walk::{Found, reason};
use crate::arriving::why_placeholder;
use crate::messages;

/// The endings of pictures and videos that an import keeps as plain files.
const OTHER_PICTURES: [&str; 10] = [
    "xcf", "psb", "kra", "ora", "exr", "hdr", "tga", "pcd", "mxf", "ogv",
];

/// What a file has turned out to be.
#[derive(Debug)]
pub enum Content {
    /// It has this hash. The message says why an import leaves it out, although it is a picture or a video.
    Hashed(FileHash, Option<Message>),
    /// An import leaves it out or only reads it.
    LeftOut(Message),
    /// Nothing can be said about it.
    Unknown(Message),
}

impl Pipeline {
    /// Calls `each` for every file, with its escaped path. An archive that is not in the library itself is opened.
    ///
    /// # Errors
    /// The scratch folder cannot be written.
    pub fn inventory(
        &self,
        paths: Vec<PathBuf>,
        stop: &Cancel,
        each: &dyn Fn(String, Content),
    ) -> io::Result<()> {
        let is_known = |path: &Path| file_check::hash(path).is_ok_and(|id| self.is_recorded(&id));
        let opens = |path: &Path| {
            archives::is_takeout(path) || archives::stem(path).is_some() && !is_known(path)
        };
        let pass_on = |found, unpacked: Option<Unpacked>| {
            let (path, left_out) = match found {
                // Its photo is in another part of the Takeout.
                Found::File { path, folder, .. }
                    if late_json::read(&path, &folder).is_some()
                        || late_json::is_about_album(&path, &folder)
                            && late_json::album_title(&path).is_some() =>
                {
                    (path, Some(messages::DESCRIBES.into()))
                }
                Found::File { path, .. } => (path, None),
                Found::LeftOut { path, reason } => (path, Some(reason)),
                Found::Elsewhere { path, reason } => return each(path, Content::LeftOut(reason)),
                Found::Rejected { path, reason } if reason != messages::PART_MISSING.into() => {
                    return each(path, Content::Unknown(reason));
                }
                Found::Rejected { .. } | Found::Folder(_) => return,
            };
            let content =
                content(&path, left_out).unwrap_or_else(|error| Content::Unknown(reason(&error)));
            each(
                escaped_path(unpacked.as_ref().map_or(&path, |file| &file.shown)),
                content,
            );
        };
        Scan {
            own: [self.originals.dir(), self.previews.dir()],
            scratch: &self.options.scratch,
            stop,
            downloads: false,
            opens: &opens,
            pass_on: &pass_on,
        }
        .run(paths)
    }
}

fn content(path: &Path, left_out: Option<Message>) -> io::Result<Content> {
    let before = fs::metadata(path)?;
    match left_out {
        Some(reason) if before.is_dir() => {
            return fs::read_dir(path).map(|_| Content::Unknown(reason));
        }
        // Nobody can tell which photos it has, and it may be one of the copies that count.
        Some(reason) if reason == messages::OF_BACKUP.into() => {
            return Ok(Content::Unknown(reason));
        }
        _ if kinfolio_common::platform::is_online_only(path) => {
            return Ok(Content::Unknown(messages::ONLINE_ONLY.into()));
        }
        // Deleting it deletes the file on the server, also in a folder that an import leaves out.
        _ if let Some(reason) = why_placeholder(path) => return Ok(Content::Unknown(reason)),
        Some(reason) if !before.is_file() || !may_be_picture(path, before.len())? => {
            return Ok(Content::LeftOut(reason));
        }
        // It may stand for a file in a cloud.
        _ if before.len() == 0 => return Ok(Content::Unknown(messages::EMPTY.into())),
        _ => {}
    }
    let id = file_check::hash(path)?;
    let after = fs::metadata(path)?;
    Ok(
        if (before.len(), before.modified().ok()) != (after.len(), after.modified().ok()) {
            Content::Unknown(messages::CHANGED.into())
        } else if is_stored_copy(&fs::canonicalize(path)?, id) {
            Content::Unknown(messages::OWN_COPY.into())
        } else {
            Content::Hashed(id, left_out)
        },
    )
}

/// Whether a file lies where a library or a backup keeps an original, and so may be one of the copies that count.
fn is_stored_copy(path: &Path, id: FileHash) -> bool {
    let name = id.to_string();
    path.file_name()
        .is_some_and(|own| own.as_encoded_bytes().starts_with(name.as_bytes()))
        && path.with_file_name(name).ends_with(id.key())
}

/// Damaged pictures and archives count too. macOS names its own files after photos.
fn may_be_picture(path: &Path, size: u64) -> io::Result<bool> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_of_macos = name.starts_with("._");
    let is_other = archives::has_any_ending(path, &archives::ALL_ENDINGS)
        || archives::has_any_ending(path, &OTHER_PICTURES);
    let is_named_so = !is_of_macos && (has_media_name(path) || is_other);
    Ok(is_named_so || sniff::sniff(&Source::new(path, size, None).head()?).kind != Kind::File)
}
