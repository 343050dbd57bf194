//! The timeline entry of a photo that is not in the trash, and its effect on counts.

use std::collections::BTreeMap;

use kinfolio_edits::label::LabelKind;
use kinfolio_metadata::WallTime;

use crate::row::{PhotoRow, TimelineValue};

pub(super) const DAY_MS: i64 = 86_400_000;

/// The index of a month, and the number of its days before this one.
pub(super) type Day = (i32, u8);

/// A photo's position in the timeline, and its labels.
#[derive(PartialEq)]
pub(super) struct Listing<'a> {
    pub(super) taken_at: WallTime,
    pub(super) timeline: TimelineValue,
    labels: Vec<(LabelKind, &'a str)>,
}

impl Listing<'_> {
    /// `None` for a photo that is in the trash or was purged, and for a version that is not shown.
    pub(super) fn of(photo: &PhotoRow) -> Option<Listing<'_>> {
        let listed = !photo.annotations.trashed() && photo.is_current();
        listed.then(|| Listing {
            taken_at: photo.taken_at(),
            timeline: photo.timeline(),
            labels: photo.labels().collect(),
        })
    }

    pub(super) fn day(&self) -> Day {
        let month = self.taken_at.month();
        let day = (self.taken_at.wall_ms - month.wall_ms_range().start) / DAY_MS;
        (month.index(), u8::try_from(day).unwrap_or(0))
    }

    /// The time and the value of its row in the timeline.
    pub(super) fn entry(&self) -> (i64, &TimelineValue) {
        (self.taken_at.wall_ms, &self.timeline)
    }
}

/// Differences of the counts.
#[derive(Clone, Debug, Default)]
pub(super) struct Counts {
    pub(super) days: BTreeMap<Day, i64>,
    pub(super) labels: BTreeMap<(LabelKind, String), i64>,
}

impl Counts {
    /// Adds a photo to the counts (1) or removes it (-1).
    pub(super) fn add(&mut self, listing: &Listing<'_>, by: i64) {
        *self.days.entry(listing.day()).or_default() += by;
        for &(list, label) in &listing.labels {
            *self.labels.entry((list, label.to_owned())).or_default() += by;
        }
    }
}
