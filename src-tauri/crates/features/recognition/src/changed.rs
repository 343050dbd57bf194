//! Helps the rest of this crate to follow the catalogue without reading all photos after each edit.
//!
//! [`CatalogPosition`] remembers how far a reader has come, and lists the photos that have changed since. [`Pictures`]
//! uses it to keep the set of photos that are analysed.

use std::collections::{HashMap, HashSet};

use kinfolio_catalog::people::ShownPicture;
use kinfolio_catalog::{Cursor, FileHash, Revision, View};
use kinfolio_core::error::Result;
use kinfolio_vision::Job;

use crate::store::Entry;

/// The state of the catalogue that a reader has last seen. The default is before everything.
#[derive(Clone, Default)]
pub(crate) struct CatalogPosition {
    cursor: Cursor,
    revision: Revision,
}

impl CatalogPosition {
    pub(crate) fn at(view: &View) -> Self {
        Self {
            cursor: view.cursor(),
            revision: view.revision(),
        }
    }

    pub(crate) fn is_at(&self, view: &View) -> bool {
        self.revision == view.revision()
    }

    pub(crate) fn is_after(&self, other: &Self) -> bool {
        self.revision > other.revision
    }

    /// The photos that may have changed between this position and `view`. These are all photos on the first call, and
    /// if the ledger has changed to another branch.
    pub(crate) fn changed(&self, view: &View) -> Result<Vec<FileHash>> {
        let mut ids = Vec::new();
        let mut cursor = self.cursor;
        while cursor != view.cursor() {
            let (more, upto) = view.changes(cursor, usize::MAX)?;
            ids.extend(more);
            cursor = upto;
        }
        // A change of one file can turn another file into a part of a photo, or back into a photo of its own.
        if self.cursor.height.is_some() {
            ids.extend(view.alike_files(&ids)?);
        }
        Ok(ids)
    }
}

/// The photos that are analysed: the pictures and videos in the timeline.
#[derive(Default)]
pub(crate) struct Pictures {
    pub(crate) all: HashMap<FileHash, ShownPicture>,
    /// The photos that are not analysed, such as hidden ones and those in the trash. Parts of photos are in neither
    /// set.
    pub(crate) skipped: HashSet<FileHash>,
    seen: CatalogPosition,
}

impl Pictures {
    /// The photo, if `job` applies to it. Not every job applies to videos.
    pub(crate) fn get(&self, job: Job, photo: &FileHash) -> Option<&ShownPicture> {
        self.all
            .get(photo)
            .filter(|picture| job.takes_videos() || !picture.is_video)
    }

    /// The photo, if `job` still has to analyse it: `entry`, its record, is missing or is for another rotation.
    pub(crate) fn unanalysed(
        &self,
        job: Job,
        photo: &FileHash,
        entry: Option<&Entry>,
    ) -> Option<&ShownPicture> {
        self.get(job, photo)
            .filter(|picture| entry.is_none_or(|entry| entry.turns != picture.turns))
    }

    /// Applies the changes up to `view`. A view that is not newer than the last one is ignored.
    pub(crate) fn catch_up(&mut self, view: &View) -> Result<()> {
        if self.seen.revision >= view.revision() {
            return Ok(());
        }
        for photo in &self.seen.changed(view)? {
            let picture = view.shown_picture(photo)?;
            if picture.is_none() && !view.is_part(photo)? {
                self.skipped.insert(*photo)
            } else {
                self.skipped.remove(photo)
            };
            match picture {
                Some(picture) => self.all.insert(*photo, picture),
                None => self.all.remove(photo),
            };
        }
        self.seen = CatalogPosition::at(view);
        Ok(())
    }
}
