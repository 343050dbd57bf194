//! Writes changed photos to the tables that list and count them.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use super::Tables;
use crate::FileHash;
use crate::listing::{Counts, Listing};
use crate::row::{self, PhotoRow};
use crate::whole_photos::WriteWholePhotos;
use crate::working::Working;
use crate::{CatalogError, tables};

impl Tables<'_> {
    /// Stores changed photos, and updates everything that lists or counts them.
    pub(crate) fn put_photos(
        &mut self,
        changed: &BTreeMap<FileHash, Box<Working>>,
    ) -> Result<(), CatalogError> {
        let mut counts = Counts::default();
        for (id, photo) in changed.iter().filter(|(_, photo)| photo.before.is_none()) {
            self.photos.add(id, &photo.now)?;
        }
        let mut in_import_order = Vec::from_iter(changed);
        in_import_order.sort_by_cached_key(|(_, photo)| photo.now.first_height);
        for (id, photo) in in_import_order {
            self.put_photo(id, photo, &mut counts)?;
            self.photos_changed.fetch_add(1, Ordering::Relaxed);
        }
        self.write_history(changed)?;
        for (day, by) in counts.days {
            tables::adjust(&mut self.days, day, by)?;
        }
        for ((list, label), by) in counts.labels {
            self.labels.count(list, &label, by)?;
        }
        let parts = self.regroup_files(changed)?;
        self.whole_photos.count(parts)?;
        self.follow_visibility(changed)
    }

    fn write_history(
        &mut self,
        changed: &BTreeMap<FileHash, Box<Working>>,
    ) -> Result<(), CatalogError> {
        let mut rows = Vec::new();
        for ((id, at), row) in std::mem::take(&mut self.new_history) {
            let first_height = match changed.get(&id) {
                Some(photo) => photo.now.first_height,
                None => self
                    .photos
                    .first_height(&id)?
                    .ok_or(CatalogError::Row("photos"))?,
            };
            rows.push((first_height, id, at, row));
        }
        rows.sort_unstable();
        for (first_height, id, (height, index), row) in rows {
            self.history
                .insert((first_height, &id.0, height, index), row.as_slice())?;
        }
        Ok(())
    }

    fn put_photo(
        &mut self,
        id: &FileHash,
        photo: &Working,
        counts: &mut Counts,
    ) -> Result<(), CatalogError> {
        let Working { before, now } = photo;
        if let Some(before) = before {
            self.changed.remove((before.changed, &id.0))?;
        }
        self.changed.insert((now.changed, &id.0), ())?;
        match (
            before.as_ref().is_some_and(PhotoRow::is_outdated),
            now.is_outdated(),
        ) {
            (false, true) => self.outdated.insert(&id.0, ())?,
            (true, false) => self.outdated.remove(&id.0)?,
            _ => {}
        }
        if let Some(before) = before.as_ref().filter(|before| before.is_undrawn()) {
            self.undrawn
                .remove((&before.added.edit().device.0, &id.0))?;
        }
        if now.is_undrawn() {
            self.undrawn
                .insert((&now.added.edit().device.0, &id.0), ())?;
        }
        self.photos.put(id, now)?;
        self.put_version(id, before.as_ref(), now)?;
        self.labels.put_photo(id, before.as_ref(), now)?;
        let before = before.as_ref().and_then(Listing::of);
        let now = Listing::of(now);
        if before == now {
            return Ok(());
        }
        // Labels are not in the timeline.
        let is_moved = before.as_ref().map(Listing::entry) != now.as_ref().map(Listing::entry);
        if let Some(before) = &before {
            if is_moved {
                self.by_time.remove((before.taken_at.wall_ms, &id.0))?;
            }
            counts.add(before, -1);
        }
        if let Some(now) = &now {
            if is_moved {
                let value = row::encode(&now.timeline, "by_time")?;
                let key = (now.taken_at.wall_ms, &id.0);
                self.by_time.insert(key, value.as_slice())?;
            }
            counts.add(now, 1);
        }
        Ok(())
    }
}
