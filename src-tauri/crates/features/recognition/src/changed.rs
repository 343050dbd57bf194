//! Lists the photos that have changed since the last look at the catalogue.

use std::collections::{HashMap, HashSet};

use kinfolio_catalog::people::ShownPicture;
use kinfolio_catalog::{Cursor, FileHash, Revision, View};
use kinfolio_core::error::Result;
use kinfolio_vision::Job;

use crate::store::Entry;

/// How far the catalogue was looked at.
#[derive(Clone, Default)]
pub(crate) struct Seen {
    cursor: Cursor,
    revision: Revision,
}

impl Seen {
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

    /// The photos that may be different in `view`. The first time, and in another history, these are all.
    pub(crate) fn changed(&self, view: &View) -> Result<Vec<FileHash>> {
        let mut ids = Vec::new();
        let mut cursor = self.cursor;
        while cursor != view.cursor() {
            let (more, upto) = view.changes(cursor, usize::MAX)?;
            ids.extend(more);
            cursor = upto;
        }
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
    /// The other photos, such as hidden ones and those in the trash.
    pub(crate) skipped: HashSet<FileHash>,
    seen: Seen,
}

impl Pictures {
    /// One of them, if the job looks at it.
    pub(crate) fn get(&self, job: Job, photo: &FileHash) -> Option<&ShownPicture> {
        self.all
            .get(photo)
            .filter(|picture| job.takes_videos() || !picture.is_video)
    }

    /// The same, if it has no record yet for the way that it is turned.
    pub(crate) fn open(
        &self,
        job: Job,
        photo: &FileHash,
        entry: Option<&Entry>,
    ) -> Option<&ShownPicture> {
        self.get(job, photo)
            .filter(|picture| entry.is_none_or(|entry| entry.turns != picture.turns))
    }

    /// Brings them up to date.
    pub(crate) fn follow(&mut self, view: &View) -> Result<()> {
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
        self.seen = Seen::at(view);
        Ok(())
    }
}
