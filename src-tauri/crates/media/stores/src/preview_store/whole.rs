//! Pictures for the viewer, in `ROOT/thumbs/whole`: originals that browsers do not show, such as HEIC, as JPEG for a
//! screen or for zooming. They can be deleted at any time.

use std::fs;
use std::io;
use std::path::PathBuf;

use bytes::Bytes;
use kinfolio_common::files::{self, ignore_missing};
use kinfolio_metadata::{Adjustments, FileHash};
use kinfolio_pixels::preview::{QUALITY, Rendering, Size};
use kinfolio_pixels::source::Source;

use super::{PreviewError, PreviewStore, is_whole, sealed};
use crate::original_store::{OriginalError, OriginalStore};
use crate::redraw;

/// Maximum size of all these pictures on the disk. Those that were not opened for the longest time are deleted first.
const BYTES_MAX: u64 = 1 << 30;

/// The longest edges of pictures for screens. There are few, so that windows of different sizes share them.
const SCREENS_PX: [u32; 4] = [1600, 2048, 2880, 3840];

impl PreviewStore {
    /// A photo as JPEG with at least `edge` pixels on its longest edge, if it has them, or else for zooming. Draws it
    /// if it was not opened lately, which can take seconds. Adjusted photos are drawn each time.
    pub fn whole(
        &self,
        id: &FileHash,
        originals: &OriginalStore,
        orientation: u8,
        adjustments: Adjustments,
        edge: Option<u32>,
    ) -> Result<Bytes, PreviewError> {
        let screen = edge.and_then(|edge| SCREENS_PX.into_iter().find(|px| *px >= edge));
        let how = Rendering {
            orientation,
            adjustments,
            size: screen.map_or(Size::Zoom, Size::Edge),
            quality: QUALITY,
        };
        if !adjustments.is_none() {
            return Ok(self.render(id, originals, how)?.into());
        }
        let path = self.whole_path(id, screen);
        let failed = |source| PreviewError::io(&path, source);
        match fs::read(&path) {
            Ok(jpeg) if is_whole(&jpeg) => {
                files::touch(&path);
                return Ok(jpeg.into());
            }
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(failed(error)),
            _ => {}
        }
        let jpeg = sealed(&self.render(id, originals, how)?);
        self.make_room(jpeg.len() as u64).map_err(failed)?;
        self.write(&path, &jpeg).map_err(failed)?;
        Ok(jpeg.into())
    }

    /// Draws a photo as JPEG without metadata, and does not store it.
    pub fn render(
        &self,
        id: &FileHash,
        originals: &OriginalStore,
        how: Rendering,
    ) -> Result<Vec<u8>, PreviewError> {
        let length = originals
            .len(id)?
            .ok_or(OriginalError::NotFound { id: *id })?;
        let source = Source::new(&originals.path(id), length, None);
        redraw::whole_picture(source, how, self.renderer()).map_err(|reason| {
            PreviewError::NoPreview {
                id: *id,
                reason: reason.to_string().replacen("no preview: ", "", 1),
            }
        })
    }

    pub(super) fn whole_paths(&self, id: &FileHash) -> impl Iterator<Item = PathBuf> {
        let screens = SCREENS_PX.map(Some).into_iter().chain([None]);
        screens.map(move |screen| self.whole_path(id, screen))
    }

    fn whole_path(&self, id: &FileHash, screen: Option<u32>) -> PathBuf {
        let size = screen.map(|px| format!("-{px}")).unwrap_or_default();
        self.dir.join("whole").join(format!("{id}{size}.jpg"))
    }

    /// Deletes pictures until there is room for a new one.
    fn make_room(&self, bytes: u64) -> io::Result<()> {
        let mut pictures = Vec::new();
        let folder = match fs::read_dir(self.dir.join("whole")) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            folder => folder?,
        };
        for entry in folder {
            let entry = entry?;
            // Another task may have deleted it.
            if let Ok(about) = entry.metadata() {
                pictures.push((about.modified()?, about.len(), entry.path()));
            }
        }
        pictures.sort();
        let mut size: u64 = pictures.iter().map(|(_, size, _)| size).sum();
        for (_, length, path) in pictures {
            if size + bytes <= BYTES_MAX {
                break;
            }
            ignore_missing(files::remove_file(path))?;
            size -= length;
        }
        Ok(())
    }
}
