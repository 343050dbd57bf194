//! Reports of devices about the originals that they keep.
//!
//! A device deletes an original only after it has written this here and the edit took effect. Each such edit is
//! evaluated at its own position in the chain and is void if no other copy is known. If several devices drop the same
//! original at the same time, the last one therefore keeps it. Reports of lost copies always take effect, because
//! refusing them would not bring the copies back.

use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;

use super::{EditOrigin, Replay};
use crate::CatalogError;

impl Replay<'_> {
    /// The author changes which originals it keeps.
    pub(super) fn kept(
        &mut self,
        place: &EditOrigin,
        held: &[FileHash],
        dropped: &[FileHash],
        verified_ms: i64,
    ) -> Result<(), CatalogError> {
        let device = place.author.stamp.edit().device;
        for id in held {
            // Copies of a purged original do not count, even if its file is added again.
            if self
                .working(id)?
                .is_some_and(|one| one.now.purged.is_none())
            {
                self.state.put_held(device, id, verified_ms)?;
            }
        }
        for id in dropped {
            if let Some(working) = self.working(id)? {
                let photo = working.now.clone();
                self.state.put_dropped(device, id, &photo)?;
            }
        }
        Ok(())
    }

    /// Records that a backup holds these originals. If they were purged in the meantime, the backup has to delete
    /// them, even if the photos were added again.
    pub(super) fn stored(
        &mut self,
        place: &EditOrigin,
        backup: &str,
        originals: &[FileHash],
        generation: Height,
        verified_ms: i64,
    ) -> Result<(), CatalogError> {
        let height = place.author.stamp.height;
        for id in originals {
            let lives = match self.working(id)? {
                Some(working) => {
                    working.now.purged.is_none() && working.now.generation == generation
                }
                None => true,
            };
            if lives {
                self.state.put_stored(backup, &[*id], verified_ms)?;
            } else {
                self.state.put_leftover(backup, id, generation, height)?;
            }
        }
        Ok(())
    }

    /// Records that copies of originals are missing, on the author's device or in a backup. The backup has to receive
    /// them again, so these photos count as changed.
    pub(super) fn lost(
        &mut self,
        place: &EditOrigin,
        originals: &[FileHash],
        backup: Option<&str>,
    ) -> Result<(), CatalogError> {
        let device = place.author.stamp.edit().device;
        for id in originals {
            let Some(working) = self.working(id)? else {
                continue;
            };
            if working.now.purged.is_some() {
                continue;
            }
            match backup {
                None => self.state.put_absent(device, id, false)?,
                Some(backup) => {
                    working.now.changed = place.author.stamp.height;
                    self.state.take_stored(backup, id)?;
                }
            }
        }
        Ok(())
    }

    /// Records that the author reads originals from a person's own folders.
    pub(super) fn in_place(
        &mut self,
        place: &EditOrigin,
        originals: &[FileHash],
    ) -> Result<(), CatalogError> {
        let device = place.author.stamp.edit().device;
        for id in originals {
            if self
                .working(id)?
                .is_some_and(|one| one.now.purged.is_none())
            {
                self.state.put_absent(device, id, true)?;
            }
        }
        Ok(())
    }

    /// Records that a backup no longer holds these originals. This excludes copies uploaded after the author checked,
    /// and anything that it saw on another branch of the history.
    pub(super) fn deleted(
        &mut self,
        place: &EditOrigin,
        backup: &str,
        originals: &[FileHash],
        generation: Height,
        seen: Height,
    ) -> Result<(), CatalogError> {
        let seen = seen.min(place.author.seen.height);
        for id in originals {
            self.state.take_leftover(backup, id, generation, seen)?;
            // An older version has carried out a purge that the household refused.
            if self
                .working(id)?
                .is_some_and(|one| one.now.generation == generation)
            {
                self.lost(place, &[*id], Some(backup))?;
            }
        }
        Ok(())
    }
}
