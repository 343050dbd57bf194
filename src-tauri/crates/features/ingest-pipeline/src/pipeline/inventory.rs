//! Hashes the files of folders and archives without importing them. `ingest/check.rs` uses this for `kinfolio check`,
//! which tells people whether they can delete a card or a folder.
//!
//! People delete files because of this result, so it is stricter than an import. A picture that an import would leave
//! out, such as one in another program's trash, is hashed all the same. And a file whose content cannot be verified,
//! such as a placeholder (a sync client's stub for a file in a cloud), is [`Content::Unknown`] and so never safe.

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

/// The result for one file.
#[derive(Debug)]
pub enum Content {
    /// The file has this hash. If there is a message, the file may be a picture or a video that an import leaves out
    /// for that reason.
    Hashed(FileHash, Option<Message>),
    /// An import leaves the file out or only reads it, for this reason. Either the file is no picture or video, or the
    /// source only refers to it, by a link or in a database.
    LeftOut(Message),
    /// The file cannot be judged, for this reason.
    Unknown(Message),
}

impl Pipeline {
    /// Calls `each` for every file in `paths`, with its escaped path. An archive is opened and its files are listed,
    /// unless the library has the archive itself as an original. The archives of a Takeout are always opened.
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
        let should_unpack = |path: &Path| {
            archives::is_takeout(path) || archives::stem(path).is_some() && !is_known(path)
        };
        let emit = |found, unpacked: Option<Unpacked>| {
            let (path, left_out) = match found {
                // This is a Takeout's JSON without a photo beside it. The photo is in another archive, and is checked
                // there.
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
                // A missing archive of a Takeout is no file that anybody could delete.
                Found::Rejected { .. } | Found::Folder(_) => return,
            };
            let content =
                content(&path, left_out).unwrap_or_else(|error| Content::Unknown(reason(&error)));
            each(
                escaped_path(unpacked.as_ref().map_or(&path, |file| &file.display_path)),
                content,
            );
        };
        Scan {
            store_dirs: [self.originals.dir(), self.previews.dir()],
            scratch: &self.options.scratch,
            stop,
            downloads_online_files: false,
            should_unpack: &should_unpack,
            emit: &emit,
        }
        .run(paths)
    }
}

/// Judges one file. `left_out` is the reason why an import would leave it out, if it would.
fn content(path: &Path, left_out: Option<Message>) -> io::Result<Content> {
    let before = fs::metadata(path)?;
    match left_out {
        // The walk did not enter this folder, so its files are unknown.
        Some(reason) if before.is_dir() => {
            return fs::read_dir(path).map(|_| Content::Unknown(reason));
        }
        // Nothing tells which photos an encrypted backup has, and it may be one of the copies that make a photo safe.
        Some(reason) if reason == messages::OF_BACKUP.into() => {
            return Ok(Content::Unknown(reason));
        }
        _ if kinfolio_common::platform::is_online_only(path) => {
            return Ok(Content::Unknown(messages::ONLINE_ONLY.into()));
        }
        // Deleting a placeholder deletes the file on the server, even in a folder that an import leaves out.
        _ if let Some(reason) = why_placeholder(path) => return Ok(Content::Unknown(reason)),
        Some(reason) if !before.is_file() || !may_be_picture(path, before.len())? => {
            return Ok(Content::LeftOut(reason));
        }
        // An empty file may be a placeholder for a file in a cloud.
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

/// Whether a file has the path at which a library or a backup keeps this original. It may then be one of the copies
/// that make the photo safe, and must not be called safe to delete.
fn is_stored_copy(path: &Path, id: FileHash) -> bool {
    let name = id.to_string();
    path.file_name()
        .is_some_and(|actual| actual.as_encoded_bytes().starts_with(name.as_bytes()))
        && path.with_file_name(name).ends_with(id.key())
}

/// Whether a file may be or contain a picture or video, by its name or by its content. The name alone is enough, so
/// that damaged pictures and archives count. The exception is the metadata that macOS writes as `._a.jpg`.
fn may_be_picture(path: &Path, size: u64) -> io::Result<bool> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_macos_metadata = name.starts_with("._");
    let is_archive_or_rare_format = archives::has_any_ending(path, &archives::ALL_ENDINGS)
        || archives::has_any_ending(path, &OTHER_PICTURES);
    let has_picture_name =
        !is_macos_metadata && (has_media_name(path) || is_archive_or_rare_format);
    Ok(has_picture_name || sniff::sniff(&Source::new(path, size, None).head()?).kind != Kind::File)
}
