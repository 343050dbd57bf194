//! Reads of what is recorded about people and recognition. Pending edits count on their device.

use std::collections::BTreeMap;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::label::LabelKind;
use kinfolio_edits::people::{Birthday, Recognition, ShownPicture};
use kinfolio_metadata::PeopleInPhoto;

use super::View;
use crate::CatalogError;
use crate::row::PhotoRow;

impl View {
    /// What the devices recognise in photos.
    pub fn recognition(&self) -> Result<Recognition, CatalogError> {
        Ok(self.settings()?.recognition)
    }

    /// The known birthdays, by name. If the view leaves out photos, it has only those of the people that it lists.
    pub fn birthdays(&self) -> Result<BTreeMap<String, Birthday>, CatalogError> {
        let mut birthdays = self.settings()?.birthdays.birthdays(&self.renames()?);
        if !birthdays.is_empty() && self.withholds_any()? {
            let listed = self.labels(LabelKind::People)?;
            birthdays.retain(|name, _| listed.binary_search_by(|one| one.name.cmp(name)).is_ok());
        }
        Ok(birthdays)
    }

    /// A photo or video of the timeline. `None` for other files, and for one that is hidden, in the trash or part of
    /// another.
    pub fn shown_picture(&self, id: &FileHash) -> Result<Option<ShownPicture>, CatalogError> {
        let Some(row) = self.row(id)?.filter(PhotoRow::is_shown_picture) else {
            return Ok(None);
        };
        let picture = ShownPicture {
            turns: row.annotations.adjustments().turns,
            is_video: row.is_video(),
            taken_ms: row.taken_at().wall_ms,
            month: row.taken_at().month(),
        };
        Ok((!self.is_part(id)? && !self.is_hidden(id)?).then_some(picture))
    }

    /// The people in a photo, and the decisions about its faces; empty if it is unknown.
    pub fn people_in(&self, id: &FileHash) -> Result<PeopleInPhoto, CatalogError> {
        let Some(row) = self.row_as_shown(id)? else {
            return Ok(PeopleInPhoto::default());
        };
        let names = row
            .annotations
            .labels(LabelKind::People)
            .names()
            .map(str::to_owned)
            .collect();
        let marks = match &row.annotations.faces {
            log if log.is_empty() => Vec::new(),
            log => log.marks(&self.renames()?),
        };
        Ok(PeopleInPhoto { names, marks })
    }
}
