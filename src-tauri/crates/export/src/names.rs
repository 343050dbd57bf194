//! Assigns a path to each photo of an export and to its sidecar, without collisions between them or
//! with existing files.

use std::collections::HashSet;
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use kinfolio_catalog::{Kind, Photo, PhotoId};
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_photos::described::{embed, is_of_other};
use kinfolio_photos::original_check;

use crate::Request;
use crate::sidecar::beside;

/// The paths that photos of one export use.
#[derive(Debug, Default)]
pub(crate) struct Names {
    /// Hashes of the paths, so that a million of them need little memory. If two paths have the
    /// same hash, a photo only gets a number that it does not need.
    taken: HashSet<u64>,
}

/// The target of a photo.
#[derive(Debug)]
pub(crate) struct Place {
    /// The path of its original.
    pub(crate) path: PathBuf,
    /// What is already there.
    pub(crate) existing: Existing,
    /// The path of its sidecar.
    pub(crate) sidecar: PathBuf,
}

/// What an earlier export left at a photo's path.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Existing {
    Nothing,
    /// Its original.
    Original,
    /// A copy with metadata, which nobody has changed since.
    Copy,
}

impl Names {
    /// The path of a photo: from the template, with a number if that path is taken.
    /// `rendered` is what is written instead of its original.
    pub(crate) fn place(
        &mut self,
        request: &Request,
        photo: &Photo,
        rendered: Option<&[u8]>,
    ) -> Place {
        let mut number = 1;
        loop {
            let relative = request.template.path(photo, number);
            let name = hashed(&relative);
            if !self.taken.contains(&name) {
                let path = request.to.join(&relative);
                // Files with other bytes stay.
                if let Some(existing) = existing(&path, photo, rendered, request.embed) {
                    self.taken.insert(name);
                    let sidecar = self.sidecar(request, &relative, photo);
                    return Place {
                        path,
                        existing,
                        sidecar,
                    };
                }
            }
            number += 1;
        }
    }

    /// `Nikon.NEF.xmp`, or `Nikon.xmp` if no other photo uses it.
    fn sidecar(&mut self, request: &Request, relative: &Path, photo: &Photo) -> PathBuf {
        if request.adobe_names && photo.metadata.kind == Kind::Raw {
            let short = relative.with_extension("xmp");
            let path = request.to.join(&short);
            if !is_taken(&path, &photo.id) && self.taken.insert(hashed(&short)) {
                return path;
            }
        }
        beside(&request.to.join(relative))
    }
}

/// What is at this path; `None` if it belongs to something else.
fn existing(path: &Path, photo: &Photo, rendered: Option<&[u8]>, embed: bool) -> Option<Existing> {
    if path.symlink_metadata().is_err() {
        return Some(Existing::Nothing);
    }
    if let Some(rendered) = rendered {
        let is_as_long = fs::metadata(path).is_ok_and(|file| file.len() == rendered.len() as u64);
        return (is_as_long && fs::read(path).is_ok_and(|bytes| bytes == rendered))
            .then_some(Existing::Copy);
    }
    if is_original(path, photo).unwrap_or(false) {
        return Some(Existing::Original);
    }
    let is_small = fs::metadata(path).is_ok_and(|file| file.len() <= embed::FILE_BYTES_MAX);
    let is_copy = embed
        && is_small
        && fs::read(path).is_ok_and(|bytes| embed::is_unchanged_copy(&bytes, &photo.id));
    is_copy.then_some(Existing::Copy)
}

/// Whether an earlier export wrote this sidecar for another photo.
fn is_taken(sidecar: &Path, photo: &PhotoId) -> bool {
    let mut text = Vec::new();
    let read = File::open(sidecar)
        .and_then(|file| file.take(SIDECAR_BYTES_MAX as u64).read_to_end(&mut text));
    read.is_ok() && is_of_other(&String::from_utf8_lossy(&text), photo)
}

/// The hash of a path, ignoring case as some file systems do.
fn hashed(path: &Path) -> u64 {
    let mut hasher = DefaultHasher::new();
    path.to_string_lossy().to_lowercase().hash(&mut hasher);
    hasher.finish()
}

/// Whether a file has the same bytes as a photo's original.
fn is_original(path: &Path, photo: &Photo) -> io::Result<bool> {
    if fs::metadata(path)?.len() != photo.size {
        return Ok(false);
    }
    Ok(original_check::hash(path)? == photo.id)
}
