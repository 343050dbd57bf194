//! Albums for trips, holidays, birthdays and days with unusually many photos. Their names are English on every device,
//! so that two devices that accept the same proposal make one album.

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

/// A party belongs to the day on which it began, until this time in the morning.
const NIGHT_MS: i64 = 4 * HOUR_MS;

/// An event has at least this many photos, and so many times as many as a usual day with photos.
const BUSY_PHOTOS_MIN: usize = 15;
const BUSY_FACTOR: usize = 4;

/// The days with photos on each side that say what is usual, and how many of them there must be in all.
const USUAL_DAYS: usize = 30;
const USUAL_DAYS_MIN: usize = 5;

/// `trips` are the groups of those. `filed` are the photos that another card puts into an album.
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
        shot.is_known_to(Precision::Time) && shot.is_from_camera() && !travelled.contains(&shot.id)
    });
    let days = grouped(rest.map(|shot| ((shot.ms() - NIGHT_MS).div_euclid(DAY_MS), *shot)));
    let counts: Vec<_> = days.values().map(Vec::len).collect();
    let mut named = Vec::new();
    for (at, (day, shots)) in days.into_iter().enumerate() {
        let date = date_of(day * DAY_MS);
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
        let members = days.concat();
        let located = members
            .iter()
            .filter_map(|shot| Some(homes.is_away(shot.ms(), shot.position?)));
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
    groups.sort_by_key(|group| std::cmp::Reverse(group.members[0].ms()));
    let topic = Card::Trips.topic("");
    groups
        .iter()
        .filter_map(|group| albums.propose(Card::Trips, topic, group))
        .collect()
}

/// `counts` has the numbers of photos of all days, and that of this one at `at`. One long burst is no event.
fn is_busy(shots: &[&Shot], counts: &[usize], at: usize) -> bool {
    if shots.len() < BUSY_PHOTOS_MIN {
        return false;
    }
    let mut usual =
        counts[at.saturating_sub(USUAL_DAYS)..counts.len().min(at + USUAL_DAYS + 1)].to_vec();
    usual.sort_unstable();
    let lasts = shots[shots.len() - 1].ms() - shots[0].ms() > 2 * moments::MOMENT_MS;
    lasts && usual.len() > USUAL_DAYS_MIN && shots.len() >= BUSY_FACTOR * usual[usual.len() / 2]
}

/// The person must be in one of the day's photos.
fn birthday(date: Date, shots: &[&Shot], birthdays: &[(String, Date)]) -> Option<String> {
    let (name, born) = birthdays.iter().find(|(name, born)| {
        *born < date
            && (born.month(), born.day()) == (date.month(), date.day())
            && shots.iter().any(|shot| shot.people.contains(name))
    })?;
    let age = date.year() - born.year();
    let ending = match (age % 100 / 10, age % 10) {
        (1, _) | (_, 0 | 4..) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        _ => "rd",
    };
    Some(format!("{name}'s {age}{ending} birthday"))
}
