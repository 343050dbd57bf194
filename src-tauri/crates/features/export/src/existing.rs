//! What an earlier export has left in a folder. Only Kinfolio's own unchanged copies are ever replaced. A file with the
//! bytes of an original is not, because it may be somebody's backup.

use std::fs::{self, File};
use std::io::Read;
use std::path::Path;

use kinfolio_catalog::FileHash;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_formats::embedded::embed;
use kinfolio_formats::xmp::writer::is_of_other;
use kinfolio_stores::file_check::hash;

use crate::Request;
use crate::copy::{Content, PhotoCopy};
use crate::purpose::Purpose;

/// Words in the mark of an original with details in it. Those of versions before bbfd3aa have no mark.
const SHOWN: &str = "shown";
const CORRECTED: &str = "corrected";

pub(crate) fn embedded_kind(purpose: Purpose, is_corrected: bool) -> String {
    let words = [
        (purpose == Purpose::Export).then_some(SHOWN),
        is_corrected.then_some(CORRECTED),
    ];
    words.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// What is at the path of a copy.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Existing {
    Nothing,
    /// The same bytes.
    Same,
    /// The original with details in it, which are written again.
    Embedded,
    /// The same with corrected EXIF. It stays corrected, so that a removed place does not return.
    Corrected,
    /// A copy from before a change of the photo.
    Outdated,
}

/// `None` if something is there that must stay.
pub(crate) fn at(path: &Path, copy: &PhotoCopy, request: &Request) -> Option<Existing> {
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
    if !photo.is_picture() || size > embed::FILE_BYTES_MAX {
        return None;
    }
    let file = fs::read(path).ok()?;
    let kind = embed::unchanged_copy(&file, &photo.id)?;
    match &copy.content {
        _ if kind == purpose.drawn_kind() && purpose != Purpose::Originals => {
            Some(Existing::Outdated)
        }
        Content::Original if request.embed && kind.contains(CORRECTED) => Some(Existing::Corrected),
        Content::Original if request.embed && (kind == SHOWN || kind.is_empty()) => {
            Some(Existing::Embedded)
        }
        Content::Drawn(_)
            if request.embed && kind.contains(SHOWN) && purpose == Purpose::Export =>
        {
            Some(Existing::Outdated)
        }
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
