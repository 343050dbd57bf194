//! The household's own places, such as "Home": circles with a name.
//!
//! All their changes are kept, because one can be undone, and because a link goes by the places as they were when it
//! was made. The later change of a place counts.

use std::collections::BTreeMap;

use kinfolio_metadata::Position;
use serde::{Deserialize, Serialize};

use crate::author::{Author, Stamp};
use crate::label::LabelKind;
use crate::settings_error::{RADIUS_M_MAX, RADIUS_M_MIN, SettingsError};
use crate::writer::Writer;

/// Most own places of a household.
pub const OWN_PLACES_MAX: usize = 500;

/// Mean radius of the Earth in metres (IUGG).
pub const EARTH_RADIUS_M: f64 = 6_371_008.8;

/// Great-circle distance in metres between two positions in degrees: the haversine formula
/// (R. W. Sinnott, Virtues of the Haversine, Sky and Telescope 68, 1984).
pub fn distance_m(from: (f64, f64), to: (f64, f64)) -> f64 {
    let lat_1 = from.0.to_radians();
    let lat_2 = to.0.to_radians();
    let half_lat = ((lat_2 - lat_1) / 2.0).sin();
    let half_lon = ((to.1 - from.1).to_radians() / 2.0).sin();
    let h = half_lat * half_lat + lat_1.cos() * lat_2.cos() * half_lon * half_lon;
    2.0 * EARTH_RADIUS_M * h.min(1.0).sqrt().asin()
}

/// A spot that people have named.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OwnPlace {
    /// No other own place has this name.
    pub name: String,
    /// Where it is.
    pub centre: Position,
    /// How far it reaches, in metres.
    pub radius_m: u32,
}

impl OwnPlace {
    fn holds(&self, at: Option<Position>) -> bool {
        let centre = (self.centre.lat, self.centre.lon);
        at.is_some_and(|at| distance_m(centre, (at.lat, at.lon)) <= f64::from(self.radius_m))
    }

    /// Those of the places that a position lies in.
    pub fn around(places: &[OwnPlace], at: Option<Position>) -> Vec<OwnPlace> {
        places
            .iter()
            .filter(|place| place.holds(at))
            .cloned()
            .collect()
    }
}

/// An own place is made, changed or removed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PlaceChange {
    /// Its name so far; `None` if it is new.
    pub from: Option<String>,
    /// What it is now; `None` if it is removed.
    pub to: Option<OwnPlace>,
}

impl PlaceChange {
    /// Validates the change, and normalises the new name like that of an album.
    ///
    /// # Errors
    /// The name, the centre or the radius is not valid.
    pub fn checked(mut self) -> Result<Self, SettingsError> {
        if let Some(OwnPlace {
            name,
            centre,
            radius_m,
        }) = &mut self.to
        {
            *name = LabelKind::Albums
                .label(name)
                .map_err(|_| SettingsError::PlaceName)?;
            if !name.contains(char::is_alphanumeric) {
                return Err(SettingsError::PlaceName);
            }
            let is_on_earth = centre.lat.abs() <= 90.0 && centre.lon.abs() <= 180.0;
            if !is_on_earth || !(RADIUS_M_MIN..=RADIUS_M_MAX).contains(radius_m) {
                return Err(SettingsError::PlaceExtent);
            }
        }
        Ok(self)
    }

    fn names(&self) -> impl Iterator<Item = &String> {
        self.from
            .iter()
            .chain(self.to.iter().map(|place| &place.name))
    }
}

/// All changes, in the order in which they apply.
#[derive(Default, Serialize, Deserialize)]
pub struct PlaceLog(Vec<Entry>);

#[derive(Serialize, Deserialize)]
struct Entry {
    by: Writer,
    change: PlaceChange,
    undone_by: Option<Stamp>,
}

impl PlaceLog {
    /// Applies a change of one place.
    pub fn write(&mut self, author: &Author, change: PlaceChange) {
        let by = Writer::of(author);
        let is_rival = |other: &Entry| {
            other
                .change
                .names()
                .any(|name| change.names().any(|own| own == name))
        };
        let last_beaten = self
            .0
            .iter()
            .rposition(|other| is_rival(other) && by.beats(&other.by));
        let mut later = last_beaten.map_or(0, |at| at + 1)..self.0.len();
        let at = later
            .find(|&at| is_rival(&self.0[at]))
            .unwrap_or(self.0.len());
        self.0.insert(
            at,
            Entry {
                by,
                change,
                undone_by: None,
            },
        );
    }

    /// Takes back the change at this height and index.
    pub fn undo(&mut self, at: (u64, u32), by: Stamp) {
        for entry in self
            .0
            .iter_mut()
            .filter(|entry| entry.by.stamp.position() == at)
        {
            entry.undone_by = Some(by);
        }
    }

    /// The places after the edits that count, the smallest first.
    pub fn places(&self, counts: impl Fn(&Stamp) -> bool) -> Vec<OwnPlace> {
        let mut places = BTreeMap::new();
        for Entry {
            by,
            change,
            undone_by,
        } in &self.0
        {
            if counts(&by.stamp) && !undone_by.as_ref().is_some_and(&counts) {
                if let Some(name) = &change.from {
                    places.remove(name);
                }
                places.extend(change.to.iter().map(|place| (&place.name, place)));
            }
        }
        let mut places: Vec<_> = places.into_values().cloned().collect();
        places.sort_by_key(|place| place.radius_m);
        places
    }

    /// All changes and undos.
    pub fn edits(&self) -> impl Iterator<Item = Stamp> {
        self.0
            .iter()
            .flat_map(|entry| [Some(entry.by.stamp), entry.undone_by])
            .flatten()
    }

    /// Whether a position has ever been in an own place.
    pub fn has_named(&self, at: Option<Position>) -> bool {
        self.0
            .iter()
            .flat_map(|entry| &entry.change.to)
            .any(|place| place.holds(at))
    }
}
