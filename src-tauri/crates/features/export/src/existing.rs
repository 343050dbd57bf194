//! Decides whether an export may write to a path at which a file already exists. `run.rs` asks for each path, and tries
//! the next number if the answer is no.
//!
//! Only Kinfolio's own unchanged copies are ever replaced. Each drawn copy, and each original with embedded details,
//! has a mark in its XMP that tells which photo it is of, what kind of copy it is, and whether it was changed since. A
//! JPEG that somebody has retouched in the target folder therefore stays. So does a file with the bytes of an original,
//! because it may be somebody's backup.

use std::fs::{self, File};
use std::io::Read;
use std::path::Path;

use kinfolio_catalog::FileHash;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_formats::embedded::embed;
use kinfolio_formats::xmp::writer::is_of_other;
use kinfolio_stores::file_check::hash;

use crate::Request;
use crate::exported_file::{Content, ExportedFile};
use crate::purpose::{DRAWN, Purpose};

/// A word in the mark of an original with embedded details: it was written for [`Purpose::Export`], so a drawn copy
/// replaces it once the photo is edited. Copies from releases before bbfd3aa have no mark.
const SHOWN: &str = "shown";

/// The mark for an original with embedded details. [`Purpose::drawn_kind`] is the mark for a drawn copy.
pub(crate) fn embedded_kind(purpose: Purpose) -> String {
    let kind = (purpose == Purpose::Export).then_some(SHOWN);
    kind.unwrap_or_default().to_owned()
}

/// What is at the path of a copy, in the cases in which the export may use that path.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Existing {
    /// The path is free.
    Nothing,
    /// A file with the same bytes as the copy, so nothing has to be written.
    Same,
    /// The original with details that an earlier export has embedded. It is written again with the current details.
    Embedded,
    /// An unchanged copy from an earlier export of the photo, which is replaced.
    Outdated,
}

/// What is at `path`, compared with `copy`. Returns `None` if the path has a file that must stay, or that cannot be
/// read.
pub(crate) fn classify(path: &Path, copy: &ExportedFile, request: &Request) -> Option<Existing> {
    if path.symlink_metadata().is_err() {
        return Some(Existing::Nothing);
    }
    let photo = &copy.photo;
    let purpose = request.purpose;
    let size = fs::metadata(path).ok().filter(fs::Metadata::is_file)?.len();
    let is_same = size == photo.size
        && match &copy.content {
            Content::Original => hash(path).ok()? == photo.id,
            Content::Drawn(drawn) => fs::read(path).ok()? == drawn.bytes,
            Content::Video(video) => hash(path).ok()? == hash(video).ok()?,
        };
    if is_same {
        return Some(Existing::Same);
    }
    // Only pictures up to this size can have a mark.
    if !photo.is_picture() || size > embed::FILE_BYTES_MAX {
        return None;
    }
    let file = fs::read(path).ok()?;
    let kind = embed::unchanged_copy(&file, &photo.id)?;
    match &copy.content {
        // A drawn copy for the same purpose, from before the photo changed.
        _ if kind == purpose.drawn_kind() && purpose != Purpose::Originals => {
            Some(Existing::Outdated)
        }
        Content::Original if request.embed && !kind.starts_with(DRAWN) => Some(Existing::Embedded),
        // The photo was unedited when it was last exported, and is edited now.
        Content::Drawn(_)
            if request.embed && kind.contains(SHOWN) && purpose == Purpose::Export =>
        {
            Some(Existing::Outdated)
        }
        // A copy from an earlier release has no mark, so it is recognised by its pixels.
        Content::Drawn(drawn) if kind.is_empty() && embed::are_alike(&file, &drawn.bytes) => {
            Some(Existing::Outdated)
        }
        _ => None,
    }
}

/// Whether an earlier export wrote this sidecar for another photo.
pub(crate) fn is_sidecar_of_other(sidecar: &Path, photo: &FileHash) -> bool {
    let mut text = Vec::new();
    let read = File::open(sidecar)
        .and_then(|file| file.take(SIDECAR_BYTES_MAX as u64).read_to_end(&mut text));
    read.is_ok() && is_of_other(&String::from_utf8_lossy(&text), photo)
}
