//! Reads of what is recorded about people and recognition. Pending edits count on their device.

use std::collections::BTreeMap;

use kinfolio_metadata::PeopleInPhoto;

use super::View;
use crate::catalog::CatalogError;
use crate::catalog::row::PhotoRow;
use crate::label::LabelKind;
use crate::people::{Birthday, Recognition};
use crate::photo_id::PhotoId;

impl View {
    /// What the devices recognise in photos.
    pub fn recognition(&self) -> Result<Recognition, CatalogError> {
        Ok(self.settings()?.recognition)
    }

    /// The known birthdays, by name.
    pub fn birthdays(&self) -> Result<BTreeMap<String, Birthday>, CatalogError> {
        Ok(self.settings()?.birthdays.birthdays(&self.renames()?))
    }

    /// By how many quarters people have turned a picture clockwise; `None` for other files, and for one that is hidden,
    /// in the trash or part of another.
    pub fn turns_of_shown_picture(&self, id: &PhotoId) -> Result<Option<u8>, CatalogError> {
        let row = self.row(id)?.filter(PhotoRow::is_shown_picture);
        let turns = row.map(|row| row.annotations.adjustments().turns);
        Ok(
            if turns.is_some() && (self.is_part(id)? || self.is_hidden(id)?) {
                None
            } else {
                turns
            },
        )
    }

    /// The people in a photo, and the decisions about its faces; empty if it is unknown.
    pub fn people_in(&self, id: &PhotoId) -> Result<PeopleInPhoto, CatalogError> {
        let Some(row) = self.row(id)? else {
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
