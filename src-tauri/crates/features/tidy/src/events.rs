//! The card *trips*: albums for trips, holidays, birthdays and days with unusually many photos.
//!
//! [`trips`](crate::trips) supplies the trips. This module looks at each day of the remaining photos. A day becomes
//! "Christmas 2020 at home" or "Anna's 5th birthday", or else, if it is unusually busy, "15 February 2019", for a
//! person to name.
//!
//! The names are English on every device, and the app translates them. Otherwise a German and an English PC that accept
//! the same proposal would make two albums.

use jiff::civil::Date;
use kinfolio_catalog::{FileHash, Precision};
use kinfolio_search::calendar::date_of;
use kinfolio_search::homes::Homes;

use crate::albums::{Albums, Group};
use crate::hashing::HashSet;
use crate::holidays::holiday;
use crate::moments;
use crate::proposal::{Card, Proposal, Reason};
use crate::shot::{DAY_MS, HOUR_MS, Shot, grouped};
use crate::trips::PHOTOS_MIN;

/// A day lasts until this time on the next morning, so that a party after midnight belongs to the evening before.
const DAY_END_MS: i64 = 4 * HOUR_MS;

/// A busy day has at least this many photos.
const BUSY_PHOTOS_MIN: usize = 15;
/// A busy day has at least this many times as many photos as the median of the days around it.
const BUSY_FACTOR: usize = 4;

/// That median is taken over this many days with photos before the day, and as many after it.
const USUAL_DAYS: usize = 30;
/// With fewer other days than this, nothing is known to be usual, and no day is busy.
const USUAL_DAYS_MIN: usize = 5;

/// Makes one proposal for each trip and event, the latest first. `shots` must be sorted by wall time. `filed` has the
/// photos that the card *folders* would put into an album.
pub(crate) fn propose<'s>(
    shots: &[&'s Shot],
    mut trips: Vec<Group<'s>>,
    homes: &Homes,
    birthdays: &[(String, Date)],
    (albums, filed): (&Albums<'_>, &HashSet<FileHash>),
) -> Vec<Proposal> {
    let travelled: HashSet<_> = trips
        .iter()
        .flat_map(|trip| &trip.members)
        .map(|shot| shot.id)
        .collect();
    let rest = shots.iter().filter(|shot| {
        shot.is_dated_to(Precision::Time) && shot.is_from_camera() && !travelled.contains(&shot.id)
    });
    let days = grouped(rest.map(|shot| ((shot.wall_ms() - DAY_END_MS).div_euclid(DAY_MS), *shot)));
    let counts: Vec<_> = days.values().map(Vec::len).collect();
    let mut named = Vec::new();
    for (at, (day, shots)) in days.into_iter().enumerate() {
        let date = date_of(day * DAY_MS);
        // A busy day is proposed only if most of its photos are in no album, and get none from their folder.
        let is_unsorted = |shot: &&&Shot| shot.albums.is_empty() && !filed.contains(&shot.id);
        if let Some(name) = holiday(date) {
            named.push(((name, true), shots));
        } else if let Some(name) = birthday(date, &shots, birthdays) {
            named.push(((name, false), shots));
        } else if is_busy(&shots, &counts, at)
            && 2 * shots.iter().filter(is_unsorted).count() > shots.len()
        {
            trips.push(Group {
                reason: Reason::BusyDay,
                ..Group::new(date.strftime("%-d %B %Y").to_string(), shots)
            });
        }
    }
    let mut groups = trips;
    for ((name, is_holiday), days) in grouped(named) {
        // A holiday can last several days, which share its name and become one album.
        let members = days.concat();
        let located = members
            .iter()
            .filter_map(|shot| Some(homes.is_away(shot.wall_ms(), shot.position?)));
        let (away, at_home): (Vec<_>, Vec<_>) = located.partition(|is_away| *is_away);
        let place = if is_holiday && at_home.len() > away.len() {
            " at home"
        } else {
            ""
        };
        if members.len() >= PHOTOS_MIN {
            groups.push(Group::new(name + place, members));
        }
    }
    groups.sort_by_key(|group| std::cmp::Reverse(group.members[0].wall_ms()));
    let topic = Card::Trips.topic("");
    groups
        .iter()
        .filter_map(|group| albums.propose(Card::Trips, topic, group))
        .collect()
}

/// Whether a day has unusually many photos. `shots` are the day's photos, `counts` has the number of photos of every
/// day, and `at` is this day's index in `counts`. Photos from just twenty minutes are a burst, and no event.
fn is_busy(shots: &[&Shot], counts: &[usize], at: usize) -> bool {
    if shots.len() < BUSY_PHOTOS_MIN {
        return false;
    }
    let mut usual =
        counts[at.saturating_sub(USUAL_DAYS)..counts.len().min(at + USUAL_DAYS + 1)].to_vec();
    usual.sort_unstable();
    let lasts_long_enough =
        shots[shots.len() - 1].wall_ms() - shots[0].wall_ms() > 2 * moments::MOMENT_MS;
    lasts_long_enough
        && usual.len() > USUAL_DAYS_MIN
        && shots.len() >= BUSY_FACTOR * usual[usual.len() / 2]
}

/// The album name for a birthday on `date`, such as "Anna's 5th birthday". The person must be named in one of `shots`,
/// the photos of that day.
fn birthday(date: Date, shots: &[&Shot], birthdays: &[(String, Date)]) -> Option<String> {
    let (name, born) = birthdays.iter().find(|(name, born)| {
        *born < date
            && (born.month(), born.day()) == (date.month(), date.day())
            && shots.iter().any(|shot| shot.people.contains(name))
    })?;
    let age = date.year() - born.year();
    // Numbers that end in 11, 12 and 13 take "th".
    let ending = match (age % 100 / 10, age % 10) {
        (1, _) | (_, 0 | 4..) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        _ => "rd",
    };
    Some(format!("{name}'s {age}{ending} birthday"))
}
