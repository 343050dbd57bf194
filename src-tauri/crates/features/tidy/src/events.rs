//! Albums for trips, holidays and birthdays. Their names are English on every device, so that two devices that accept
//! the same proposal make one album.

use std::collections::HashSet;

use jiff::civil::Date;
use kinfolio_catalog::Precision;
use kinfolio_search::calendar::{date_of, easter};

use crate::albums::Albums;
use crate::homes::Homes;
use crate::proposal::{Card, Proposal};
use crate::shot::{DAY_MS, HOUR_MS, Shot, grouped};
use crate::trips::Trip;

/// Fewer photos are not worth an album.
const PHOTOS_MIN: usize = 6;

/// A party belongs to the day on which it began, until this time in the morning.
const NIGHT_MS: i64 = 4 * HOUR_MS;

pub(crate) fn propose(
    shots: &[&Shot],
    trips: &[Trip<'_>],
    homes: &Homes,
    birthdays: &[(String, Date)],
    albums: &Albums<'_>,
) -> Vec<Proposal> {
    let mut groups = Vec::new();
    let mut names = HashSet::new();
    for trip in trips {
        let members = trip.members(shots, homes);
        if members.len() >= PHOTOS_MIN {
            let place = trip.destination();
            let first = date_of(trip.span().start);
            let name = format!("{place}, {}", first.strftime("%B %Y"));
            if names.insert(name.clone()) {
                groups.push((name, members));
            } else {
                groups.push((format!("{place}, {}", first.strftime("%-d %B %Y")), members));
            }
        }
    }
    let travelled: HashSet<_> = groups
        .iter()
        .flat_map(|(_, members)| members)
        .map(|shot| shot.id)
        .collect();
    let rest = shots.iter().filter(|shot| {
        shot.is_known_to(Precision::Time) && shot.is_from_camera() && !travelled.contains(&shot.id)
    });
    let days = grouped(rest.map(|shot| ((shot.ms() - NIGHT_MS).div_euclid(DAY_MS), *shot)));
    let events = days.into_iter().filter_map(|(day, shots)| {
        let date = date_of(day * DAY_MS);
        let name = holiday(date)
            .map(|name| (name, true))
            .or_else(|| Some((birthday(date, &shots, birthdays)?, false)));
        Some((name?, shots))
    });
    for ((name, is_holiday), days) in grouped(events) {
        let members = days.concat();
        let count = |is_away| {
            members
                .iter()
                .filter(|shot| homes.is_away(shot) == Some(is_away))
                .count()
        };
        let place = if is_holiday && count(false) > count(true) {
            " at home"
        } else {
            ""
        };
        if members.len() >= PHOTOS_MIN {
            groups.push((name + place, members));
        }
    }
    groups.sort_by_key(|(_, members)| std::cmp::Reverse(members[0].ms()));
    let topic = Card::Trips.topic("");
    groups
        .iter()
        .filter_map(|(name, members)| albums.propose(Card::Trips, topic, name, members))
        .collect()
}

fn holiday(date: Date) -> Option<String> {
    let name = match (date.month(), date.day()) {
        (12, 24..=26) => "Christmas",
        (12, 31) => "New Year's Eve",
        _ if easter(date.year())
            .is_some_and(|(friday, monday)| (friday..=monday).contains(&date)) =>
        {
            "Easter"
        }
        _ => return None,
    };
    Some(format!("{name} {}", date.year()))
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
