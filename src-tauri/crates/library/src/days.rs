//! The places for the day headings of a month. They are derived from the positions of the photos on
//! request, and not stored.

use std::collections::HashMap;

use kinfolio_catalog::{FileHash, TimelineRow, View};
use kinfolio_core::error::Result;
use kinfolio_core::reading::photo;

/// Photo records held in memory at a time.
const RECORDS: usize = 256;

/// A day with a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Day {
    /// The date in the cameras' local time, such as `2019-07-14`.
    pub day: String,
    /// The town or village with its region and country.
    pub place: String,
}

/// Where a photo was taken.
#[derive(Clone, Debug, PartialEq, Eq)]
enum PhotoPlace {
    /// Without a position.
    Unknown,
    /// At a position without a town nearby.
    Nowhere,
    /// In or near this town.
    Near(String),
}

/// The days of a month on which one place dominates, in the order of `rows`. Reads the records of
/// all the month's photos.
pub(crate) fn of(view: &View, rows: &[TimelineRow]) -> Result<Vec<Day>> {
    let mut days = Vec::new();
    for rows in rows.chunk_by(|one, other| day_of(one) == day_of(other)) {
        let mut taken = Vec::with_capacity(rows.len());
        for rows in rows.chunks(RECORDS) {
            let ids: Vec<FileHash> = rows.iter().map(|row| row.id).collect();
            let photos = view.photos(&ids)?;
            taken.extend(photos.iter().map(|photo| match photo.position {
                None => PhotoPlace::Unknown,
                Some(_) => photo::place(photo).map_or(PhotoPlace::Nowhere, PhotoPlace::Near),
            }));
        }
        let place = dominant(&taken).map(str::to_owned);
        let day = rows.first().map(day_of);
        days.extend(day.zip(place).map(|(day, place)| Day { day, place }));
    }
    Ok(days)
}

fn day_of(row: &TimelineRow) -> String {
    row.taken_at.to_string().chars().take(10).collect()
}

/// The place that represents a day. More than half of the photos with a known position must be from
/// there, and they must be at least a third of all photos. One photo with a position among many
/// without says little about a day.
fn dominant(taken: &[PhotoPlace]) -> Option<&str> {
    let mut positioned = 0;
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for one in taken {
        positioned += usize::from(*one != PhotoPlace::Unknown);
        if let PhotoPlace::Near(place) = one {
            *counts.entry(place).or_default() += 1;
        }
    }
    let mut counts = counts.into_iter();
    // At most one place has more than half.
    let most = counts.find(|(_, count)| 2 * count > positioned);
    most.and_then(|(place, count)| (3 * count >= taken.len()).then_some(place))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_has_the_place_where_most_of_it_was_spent() {
        // A letter for each photo: its town, `~` for a position without a town nearby, `?` for an
        // unknown position.
        let check = |photos: &str, expect: Option<&str>| {
            let taken = photos.chars().map(|letter| match letter {
                '?' => PhotoPlace::Unknown,
                '~' => PhotoPlace::Nowhere,
                town => PhotoPlace::Near(town.to_string()),
            });
            let taken: Vec<_> = taken.collect();
            assert_eq!(dominant(&taken), expect, "{photos}");
        };
        check("", None);
        check("?", None);
        check("~~~", None);
        check("A", Some("A"));
        check("AAB", Some("A"));
        // Exactly half is not enough, whatever the others are.
        check("AB", None);
        check("AABB", None);
        check("AABC", None);
        check("A~", None);
        check("AA~", Some("A"));
        // Up to two thirds may have an unknown position.
        check("A??", Some("A"));
        check("A???", None);
        check("AA????", Some("A"));
        check("AA?????", None);
        check("AAB????", None);
        check("AAAB?????", Some("A"));
        check("AAAB??????", None);
    }
}
