//! What is recorded about people besides their names: decisions about faces, birthdays, and what devices recognise.
//!
//! As with [albums](crate::album), a name is stored as its author wrote it, and follows the renames since when it is
//! read.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::str::FromStr;

use jiff::civil::Date;
use kinfolio_chain::Height;
use kinfolio_metadata::{FaceMark, Precision, Reframing, WallTime};
use serde::{Deserialize, Serialize};

use crate::author::{Author, Renames, Stamp};
use crate::label::LabelKind;
use crate::settings_error::SettingsError;
use crate::writer::{Writer, supersede};

/// Most decisions that one photo keeps. Beyond that the oldest are dropped.
pub(crate) const MARKS_MAX: usize = 2_000;

/// What recognition needs to know about a photo or video.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShownPicture {
    /// By how many quarters people have turned it clockwise.
    pub turns: u8,
    /// Whether it is a video.
    pub is_video: bool,
    /// Its local capture time.
    pub taken_ms: i64,
    /// The month of that time.
    pub month: kinfolio_metadata::YearMonth,
}

/// What the devices recognise in photos.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recognition {
    /// Faces.
    pub faces: bool,
    /// Things, and what whole pictures look like.
    pub things: bool,
    /// Text.
    pub text: bool,
}

/// A change of [`Recognition`]; `None` keeps a switch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RecognitionChange {
    /// [`Recognition::faces`]
    pub faces: Option<bool>,
    /// [`Recognition::things`]
    pub things: Option<bool>,
    /// [`Recognition::text`]
    pub text: Option<bool>,
}

impl Default for Recognition {
    fn default() -> Self {
        Self {
            faces: true,
            things: true,
            text: false,
        }
    }
}

impl Recognition {
    /// Applies a change of the switches.
    pub fn apply(&mut self, change: RecognitionChange) {
        self.faces = change.faces.unwrap_or(self.faces);
        self.things = change.things.unwrap_or(self.things);
        self.text = change.text.unwrap_or(self.text);
    }
}

/// The day on which a person was born.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, derive_more::Display,
)]
#[display("{_0:04}-{_1:02}-{_2:02}")]
pub struct Birthday(i16, i8, i8);

impl Birthday {
    /// The age in full months; `None` before the birth, or if only the year of `at` is known.
    pub fn months_old(self, at: WallTime) -> Option<u32> {
        let time = jiff::Timestamp::from_millisecond(at.wall_ms).ok()?;
        let day = jiff::tz::Offset::UTC.to_datetime(time).date();
        let months = i32::from(day.year() - self.0) * 12 + i32::from(day.month() - self.1);
        let is_short = at.precision != Precision::Month && day.day() < self.2;
        u32::try_from(months - i32::from(is_short))
            .ok()
            .filter(|_| at.precision != Precision::Year)
    }

    /// Whether the person gets a year older on this day. In years without 29 February, that birthday is on 1 March.
    pub fn is_celebrated_on(self, day: Date) -> bool {
        let date = match (self.1, self.2) {
            (2, 29) if !day.in_leap_year() => (3, 1),
            date => date,
        };
        self.0 < day.year() && date == (day.month(), day.day())
    }

    /// Whether it lies after this day.
    pub fn is_after(self, day: Date) -> bool {
        self > Self(day.year(), day.month(), day.day())
    }
}

impl FromStr for Birthday {
    type Err = SettingsError;

    fn from_str(text: &str) -> Result<Self, SettingsError> {
        let day = text
            .parse::<Date>()
            .ok()
            .filter(|day| day.year() >= 1700 && day.to_string() == text);
        day.map(|day| Self(day.year(), day.month(), day.day()))
            .ok_or(SettingsError::Birthday)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Entry<T> {
    by: Writer,
    value: T,
}

impl<T> Entry<T> {
    fn new(author: &Author, value: T) -> Self {
        Self {
            by: Writer::of(author),
            value,
        }
    }

    fn name_now(&self, name: &str, renames: &Renames) -> Option<String> {
        self.by
            .stamp
            .name_now(&self.by.seen, LabelKind::People, name, renames)
    }
}

/// The birthdays of all people, the latest last.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BirthdayLog(Vec<Entry<(String, Option<Birthday>)>>);

impl BirthdayLog {
    /// Records new values, and forgets those that they replace.
    pub fn write(
        &mut self,
        author: &Author,
        days: Vec<(String, Option<Birthday>)>,
        renames: &Renames,
    ) {
        for (name, day) in days {
            let entry = Entry::new(author, (name.clone(), day));
            let now = entry.name_now(&name, renames);
            let at = supersede(&mut self.0, &entry.by, |other| {
                (other.value.0 == name && other.name_now(&name, renames) == now)
                    .then_some(&other.by)
            });
            self.0.insert(at, entry);
        }
    }

    /// The birthdays by the current names. If a person is merged into another, the other one keeps theirs.
    pub fn birthdays(&self, renames: &Renames) -> BTreeMap<String, Birthday> {
        let mut days = Vec::new();
        for one in &self.0 {
            let name_after = |count: usize| one.name_now(&one.value.0, &renames[..count]);
            if let Some(name) = name_after(renames.len()) {
                let since =
                    (0..renames.len()).find(|&count| name_after(count).as_ref() == Some(&name));
                days.push((Reverse(since.unwrap_or(renames.len())), name, one.value.1));
            }
        }
        days.sort_by_key(|(since, ..)| *since);
        let latest: BTreeMap<_, _> = days.into_iter().map(|(_, name, day)| (name, day)).collect();
        latest
            .into_iter()
            .filter_map(|(name, day)| Some((name, day?)))
            .collect()
    }
}

/// The decisions about the faces of one photo, the latest last. They do not conflict: the later one counts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MarkLog(Vec<Entry<FaceMark>>);

impl MarkLog {
    /// Applies the marks of one edit.
    pub fn write(&mut self, author: &Author, marks: &[FaceMark]) {
        for mark in marks {
            let entry = Entry::new(author, mark.clone());
            let earlier = self.0.iter().rposition(|other| entry.by.beats(&other.by));
            self.0.insert(earlier.map_or(0, |at| at + 1), entry);
        }
        self.0.drain(..self.0.len().saturating_sub(MARKS_MAX));
    }

    /// Removes the decisions of an edit. Returns whether there were any.
    pub fn take_back(&mut self, stamp: &Stamp) -> bool {
        let before = self.0.len();
        self.0.retain(|entry| entry.by.stamp != *stamp);
        self.0.len() < before
    }

    /// Moves the marks to where their faces are in another version. Returns the marks that have no place there.
    pub(crate) fn reframe(&mut self, by: Reframing) -> MarkLog {
        let is_outside = |entry: &mut Entry<FaceMark>| {
            let area = by.of_area(entry.value.area);
            entry.value.area = area.unwrap_or(entry.value.area);
            area.is_none()
        };
        MarkLog(self.0.extract_if(.., is_outside).collect())
    }

    /// Adds the decisions about the same picture in another photo.
    pub(crate) fn absorb(&mut self, other: MarkLog) {
        self.0.extend(other.0);
        self.0.sort_by_key(|entry| entry.by.stamp.position());
        self.0.drain(..self.0.len().saturating_sub(MARKS_MAX));
    }

    /// Whether it has no marks.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The decisions with their heights, without those about people who were removed.
    pub fn marks(&self, renames: &Renames) -> Vec<(FaceMark, Height)> {
        let current = |entry: &Entry<FaceMark>| {
            let mut mark = entry.value.clone();
            if let Some(name) = mark.verdict.name_mut() {
                *name = entry.name_now(name, renames)?;
            }
            Some((mark, entry.by.stamp.height))
        };
        self.0.iter().filter_map(current).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::Birthday;

    #[test]
    fn the_age_counts_full_months() {
        for (born, taken, months) in [
            ("2015-06-15", "2015-06-14", None),
            ("2015-06-15", "2015-06-15", Some(0)),
            ("2015-06-15", "2020-06-14", Some(59)),
            ("2015-06-15", "2020-06-15", Some(60)),
            ("2016-02-29", "2017-02-28", Some(11)),
            ("2015-06-15", "2020-06", Some(60)),
            ("2015-06-15", "2020", None),
        ] {
            let born: Birthday = born.parse().unwrap();
            assert_eq!(
                born.months_old(taken.parse().unwrap()),
                months,
                "{born} {taken}"
            );
        }
    }

    #[test]
    fn a_birthday_must_be_a_complete_valid_date() {
        for text in [
            "",
            "2015",
            "2015-02-30",
            "20150601",
            "0001-01-01",
            "2015-06-01T10:00",
        ] {
            assert!(text.parse::<Birthday>().is_err(), "{text}");
        }
    }
}
