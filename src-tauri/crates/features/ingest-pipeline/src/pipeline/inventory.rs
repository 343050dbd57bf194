//! Hashes the files of folders and archives without importing them. `ingest/check.rs` uses this for `kinfolio check`,
//! which tells people whether they can delete a card or a folder.
//!
//! People delete files because of this result, so it is stricter than an import. A picture that an import would leave
//! out, such as one in another program's trash, is hashed all the same. And a file whose content cannot be verified,
//! such as a placeholder (a sync client's stub for a file in a cloud), is [`Content::Unknown`] and so never safe.
//!
//! Sidecars and databases are deleted with their folder. So each file comes with the details that an import would read
//! from them, and the caller compares these with the library.

use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::sidecar_finder::DescribingFiles;
use kinfolio_formats::details::{Described, LibraryEntry};
use kinfolio_formats::endings::{AMBIGUOUS, RARE_MOVIES, RARE_PICTURES, has_media_name};
use kinfolio_formats::messages::PICASA_TOO_LARGE;
use kinfolio_formats::names::{escaped, escaped_path};
use kinfolio_formats::sniff;
use kinfolio_messages::Message;
use kinfolio_metadata::{FileHash, Kind};
use kinfolio_pixels::source::Source;
use kinfolio_stores::cancel::Cancel;
use kinfolio_stores::{file_check, metadata};

use super::Pipeline;
use super::archives::{self, Unpacked};
use super::scan::Scan;
use super::walk::{Found, reason};
use crate::arriving::why_placeholder;
use crate::messages;

/// The result for one file.
#[derive(Debug)]
pub enum Content {
    /// The file has this hash. If there is a message, the file may be a picture or a video that an import leaves out
    /// for that reason. The details are those that its sidecars and the databases of other programs give it.
    Hashed(FileHash, Option<Message>, Option<Box<Described>>),
    /// The source does not have these photos, but has details about them: in a Takeout's JSON whose photo is in another
    /// archive, or in a database that lists a photo in another folder. The message says which.
    Describes(Vec<(FileHash, Described)>, Message),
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
            let (path, content) = match found {
                Found::File {
                    path,
                    folder,
                    describing_files,
                } => {
                    let content =
                        self.described_content(&path, &folder, describing_files.as_deref());
                    (path, content)
                }
                Found::LeftOut { path, reason } => {
                    let content = content(&path, Some(reason));
                    (path, content)
                }
                Found::Elsewhere { path, reason } => return each(path, Content::LeftOut(reason)),
                Found::Rejected { path, reason } if reason != messages::PART_MISSING.into() => {
                    return each(path, Content::Unknown(reason));
                }
                // A missing archive of a Takeout is no file that anybody could delete.
                Found::Rejected { .. } | Found::Folder(_) => return,
            };
            each(
                escaped_path(unpacked.as_ref().map_or(&path, |file| &file.display_path)),
                content.unwrap_or_else(|error| Content::Unknown(reason(&error))),
            );
        };
        let outside = |path: PathBuf, entry| {
            if !stop.is_cancelled() {
                let content = self.listed_content(&path, entry);
                each(
                    escaped_path(&path),
                    content.unwrap_or_else(|error| Content::Unknown(reason(&error))),
                );
            }
        };
        Scan {
            store_dirs: [self.originals.dir(), self.previews.dir()],
            scratch: &self.options.scratch,
            stop,
            downloads_online_files: false,
            should_unpack: &should_unpack,
            emit: &emit,
            outside: Some(&outside),
        }
        .run(paths)
    }

    /// Judges a file that an import would read, together with the files that describe it.
    fn described_content(
        &self,
        path: &Path,
        folder: &str,
        describing_files: Option<&DescribingFiles>,
    ) -> io::Result<Content> {
        let mut photos = self.described_photos(path, folder);
        photos.extend(self.album_photos(path, folder));
        if !photos.is_empty() {
            let photos = photos
                .into_iter()
                .map(|(photo, described)| (photo.id, described));
            return Ok(Content::Describes(
                photos.collect(),
                messages::DESCRIBES.into(),
            ));
        }
        let content = content(path, None)?;
        let (Content::Hashed(id, ..), Some(files)) = (&content, describing_files) else {
            return Ok(content);
        };
        Ok(match self.details(path, files)? {
            Ok(described) => Content::Hashed(*id, None, Some(Box::new(described))),
            Err(reason) => Content::Unknown(reason),
        })
    }

    /// Judges a file that a database lists, but that is not checked itself.
    fn listed_content(&self, path: &Path, entry: LibraryEntry) -> io::Result<Content> {
        if entry.is_deleted || entry == LibraryEntry::default() {
            return Ok(Content::LeftOut(messages::OUTSIDE.into()));
        }
        let files = DescribingFiles {
            entry: Some(Box::new(entry)),
            ..DescribingFiles::default()
        };
        Ok(match self.described_content(path, "", Some(&files))? {
            Content::Hashed(id, _, Some(described)) => {
                Content::Describes(vec![(id, *described)], messages::OUTSIDE.into())
            }
            other => other,
        })
    }

    /// The details that an import would give the photo at `path`, or the reason why it could not keep all of them.
    fn details(
        &self,
        path: &Path,
        files: &DescribingFiles,
    ) -> io::Result<Result<Described, Message>> {
        let mut sidecars = files.read();
        // A sidecar is not stored as a file, so one that the ledger cannot keep whole exists nowhere else.
        if files.xmp.is_some() && sidecars.kept.is_none() && !sidecars.warnings.is_empty() {
            return Ok(Err(sidecars.warnings.swap_remove(0)));
        }
        if let Some(advice) = files
            .advice
            .as_ref()
            .filter(|advice| advice.is(PICASA_TOO_LARGE))
        {
            return Ok(Err(advice.clone()));
        }
        // The values of two sidecars may contradict each other, and a photo then never gets them all. It is enough that
        // the ledger has the first one whole, because the second is checked as a file.
        let has_only_sidecars =
            files.entry.is_none() && files.json.is_none() && files.picasa.is_none();
        if files.second_xmp.is_some() && has_only_sidecars {
            return Ok(Ok(Described {
                sidecar: sidecars.kept,
                ..Described::default()
            }));
        }
        let found = fs::metadata(path)?;
        let name = path.file_name().map(escaped).unwrap_or_default();
        let dates = self.dates(&name, found.modified().ok());
        let source = Source::new(path, found.len(), None);
        Ok(Ok(metadata::duplicate_details(source, &dates, sidecars)))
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
            Content::Hashed(id, left_out, None)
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
    let ends_in = |endings: &[&str]| archives::has_any_ending(path, endings);
    let is_rare_format = (ends_in(&RARE_PICTURES) || ends_in(&RARE_MOVIES)) && !ends_in(&AMBIGUOUS);
    let is_archive_or_rare_format = ends_in(&archives::ALL_ENDINGS) || is_rare_format;
    let has_picture_name =
        !is_macos_metadata && (has_media_name(path) || is_archive_or_rare_format);
    Ok(has_picture_name || sniff::sniff(&Source::new(path, size, None).head()?).kind != Kind::File)
}
