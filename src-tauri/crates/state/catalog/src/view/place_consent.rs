//! Which names of places people knew when they shared a smart album. Names change with an own place, and have changed
//! when photos came to be named after areas instead of towns.
//!
//! A change counts for a link if the author of the album's search knew of it, or the authors of all its links. It also
//! counts for each photo that was added after it.

use kinfolio_edits::merge::{Stamp, Writer};
use kinfolio_edits::own_place::{OwnPlace, PlaceLog};
use kinfolio_edits::photo::PhotoFile;

use super::View;
use crate::household::read_or_default;
use crate::{CatalogError, tables};

/// Which names a position has, besides those of own places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Naming {
    /// The areas that it lies in.
    Current,
    /// The nearest town, as in versions before bbfd3aa.
    Former,
}

/// What people have agreed to for one smart album.
pub struct PlaceConsent {
    log: PlaceLog,
    /// The edit from which on each device has named photos after areas, in the ledger's order.
    updates: Vec<Stamp>,
    search: Writer,
    links: Vec<Writer>,
}

impl PlaceConsent {
    fn is_agreed(&self, knew: impl Fn(&Writer) -> bool) -> bool {
        knew(&self.search) || self.links.iter().all(knew)
    }

    fn was_updated(&self, by: &Writer) -> bool {
        let is_own = |update: &&Stamp| update.edit().device == by.stamp.edit().device;
        self.updates
            .iter()
            .find(is_own)
            .is_some_and(|update| update.position() <= by.stamp.position())
    }

    fn covers_update(&self) -> bool {
        self.is_agreed(|by| self.was_updated(by))
    }

    fn covers(&self, edit: &Stamp) -> bool {
        self.is_agreed(|by| self.was_updated(by) && by.stamp.has_seen(&by.seen, edit))
    }

    /// Whether the album's search was set with a version before bbfd3aa.
    pub fn is_from_before_update(&self) -> bool {
        !self.was_updated(&self.search)
    }

    /// Whether its links may show all that its search finds.
    pub fn is_complete(&self) -> bool {
        self.covers_update() && self.log.edits().all(|edit| self.covers(&edit))
    }

    /// The photo with the names that count for the links. `None` if no change of names concerns it. For a search that
    /// `excludes` by name, a later photo also keeps the agreed own places, whatever has become of them.
    ///
    /// # Errors
    /// The file cannot be read.
    pub fn as_agreed(
        &self,
        view: &View,
        mut photo: PhotoFile,
        excludes: bool,
    ) -> Result<Option<(Naming, PhotoFile)>, CatalogError> {
        let added = view.row(&photo.id)?.map(|row| row.added.position());
        let is_earlier = |edit: &Stamp| Some(edit.position()) < added;
        let is_not_later = |edit: &Stamp| Some(edit.position()) <= added;
        let naming = match self.covers_update() || self.updates.iter().any(is_not_later) {
            true if !self.log.has_named(photo.position) => return Ok(None),
            true => Naming::Current,
            false => Naming::Former,
        };
        let mut places = self
            .log
            .places(|edit| is_earlier(edit) || self.covers(edit));
        if excludes {
            places.splice(..0, self.log.places(|edit| self.covers(edit)));
        }
        photo.own_places = OwnPlace::around(&places, photo.position);
        Ok(Some((naming, photo)))
    }
}

impl View {
    /// `None` if the album has never had a search.
    pub fn place_consent(&self, album: &str) -> Result<Option<PlaceConsent>, CatalogError> {
        let (Some(search), links) = self.album_log()?.sharers(album, &self.renames()?) else {
            return Ok(None);
        };
        let table = self.transaction.open_table(tables::SETTINGS)?;
        Ok(Some(PlaceConsent {
            log: read_or_default(&table, tables::PLACE_LOG_KEY)?,
            updates: read_or_default(&table, tables::AREAS_SINCE_KEY)?,
            search,
            links,
        }))
    }
}
