//! The tree of imported folders, and the albums that their names suggest.
//!
//! Names such as `DCIM`, `100APPLE`, `New folder (2)`, `Backup`, `AirDrop` and `box 3` suggest no album, and neither do
//! bare dates and the names of devices. A meaningless name in a language other than English or German does.

use std::ops::RangeInclusive;

use kinfolio_catalog::{FileHash, Precision};
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;
use kinfolio_search::calendar::date_of;
use kinfolio_search::folded;

use crate::albums::{Albums, Group};
use crate::hashing::HashSet;
use crate::proposal::{Card, Proposal};
use crate::shot::{DAY_MS, Shot, grouped};

/// An occasion lasts at most this many days.
pub(crate) const OCCASION_DAYS: i64 = 62;

/// A folder in which photos were found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// Its path from the imported folder on, with `/`.
    pub path: String,
    /// The photos in it and in its folders.
    pub count: u64,
    /// Whether it has folders with photos.
    pub has_folders: bool,
}

pub(crate) fn within<'s>(shots: impl Iterator<Item = &'s Shot>, path: &str) -> Vec<Folder> {
    let prefix = &if path.is_empty() {
        String::new()
    } else {
        format!("{path}/")
    };
    let below = shots.flat_map(|shot| {
        let rests = shot
            .folders
            .iter()
            .filter_map(move |folder| folder.strip_prefix(prefix));
        rests.map(move |rest| {
            rest.split_once('/')
                .map_or((rest, (shot, false)), |(name, _)| (name, (shot, true)))
        })
    });
    let folder = |(name, found): (&str, Vec<(&Shot, bool)>)| Folder {
        path: format!("{prefix}{name}"),
        count: found.chunk_by(|one, other| one.0.id == other.0.id).count() as u64,
        has_folders: found.iter().any(|(_, is_deeper)| *is_deeper),
    };
    let mut folders: Vec<_> = grouped(below).into_iter().map(folder).collect();
    folders.sort_by_cached_key(|folder| folded(&folder.path));
    folders
}

/// The photos of the folders that are about one thing.
struct Occasion<'s> {
    /// The folder whose name says what that is.
    path: &'s str,
    name: String,
    shots: Vec<&'s Shot>,
    /// The days of those whose dates can be trusted.
    days: Option<RangeInclusive<i64>>,
}

/// `doubted` are the photos whose dates say nothing about their folders.
pub(crate) fn propose(
    shots: &[&Shot],
    doubted: &HashSet<FileHash>,
    albums: &Albums<'_>,
) -> Vec<Proposal> {
    let is_dated = |shot: &Shot| shot.is_known_to(Precision::Month) && !doubted.contains(&shot.id);
    let by_folder = grouped(
        shots
            .iter()
            .flat_map(|shot| shot.folders.iter().map(|folder| (folder.as_str(), *shot))),
    );
    let named = by_folder.into_iter().filter_map(|(folder, shots)| {
        let named = nearest_meaningful(folder)?;
        let dated = shots.iter().filter(|shot| is_dated(shot));
        let years = HashSet::from_iter(dated.map(|shot| date_of(shot.ms()).year()));
        Some((
            (named, named == folder, album_name(named, folder, &years)),
            shots,
        ))
    });
    let occasions = grouped(named)
        .into_iter()
        .filter_map(|((path, is_direct, name), shots)| {
            let shots = shots.concat();
            let days = || {
                shots
                    .iter()
                    .filter(|shot| is_dated(shot))
                    .map(|shot| shot.day())
            };
            let days = days()
                .min()
                .zip(days().max())
                .map(|(first, last)| first..=last);
            // `Italy/DCIM` is about Italy, but `Anna/DCIM` with ten years of photos is about nothing.
            let is_one = days
                .as_ref()
                .is_none_or(|days| days.end() - days.start() <= OCCASION_DAYS);
            (is_direct || is_one).then(|| {
                (
                    folded(&name),
                    Occasion {
                        path,
                        name,
                        shots,
                        days,
                    },
                )
            })
        });
    let mut proposals = Vec::new();
    for namesakes in grouped(occasions).into_values() {
        // The topic stays the same when a namesake is imported later.
        let topic = Card::Folders.topic(&namesakes[0].name.to_lowercase());
        let distinct = merged(namesakes);
        for (name, Occasion { mut shots, .. }) in told_apart(&distinct).into_iter().zip(distinct) {
            shots.sort_by_key(|shot| shot.order());
            shots.dedup_by_key(|shot| shot.id);
            proposals.extend(albums.propose(Card::Folders, topic, &Group::new(name, shots)));
        }
    }
    proposals
}

fn nearest_meaningful(mut path: &str) -> Option<&str> {
    while !folder_name::is_meaningful(path.rsplit('/').next()?) {
        path = path.rsplit_once('/')?.0;
    }
    Some(path)
}

/// The name of the folder `named` with the year in the whole path: `2021/Italy` and `Italy/2021` are "Italy 2021".
/// The year is left out if the photos are from other `years`, as in `Emma 2015/Zoo`.
fn album_name(named: &str, path: &str, years: &HashSet<i16>) -> String {
    let name = named.rsplit('/').next().unwrap_or(named).replace('_', " ");
    let date = folder_name::date(named, now_ms()).or_else(|| folder_name::date(path, now_ms()));
    let year = date.map(|date| date_of(date.wall_ms).year());
    let fits = |year: &i16| years.is_empty() || years.iter().any(|own| own.abs_diff(*year) <= 1);
    match year.filter(fits).map(|year| year.to_string()) {
        Some(year) if !name.contains(&year) => format!("{name} {year}"),
        _ => name,
    }
}

/// Folders with one name are one album if their photos are from the same time, because they are then usually copies of
/// each other or from several cameras. Undated ones are, unless the folders above them differ.
fn merged(mut namesakes: Vec<Occasion<'_>>) -> Vec<Occasion<'_>> {
    namesakes.sort_by_key(|one| one.days.as_ref().map_or(i64::MAX, |days| *days.start()));
    let mut distinct = Vec::<Occasion<'_>>::new();
    for next in namesakes {
        let same = match &next.days {
            Some(own) => distinct.last_mut().filter(|last| {
                last.days
                    .as_ref()
                    .is_some_and(|days| own.start() - days.end() <= OCCASION_DAYS / 2)
            }),
            None => distinct.iter_mut().find(|other| {
                let above = other.above().zip(next.above());
                above.is_none_or(|(one, other)| folded(one) == folded(other))
            }),
        };
        let Some(same) = same else {
            distinct.push(next);
            continue;
        };
        if let Some((days, own)) = same.days.as_mut().zip(next.days) {
            *days = *days.start()..=*days.end().max(own.end());
        }
        same.shots.extend(next.shots);
    }
    distinct
}

impl<'s> Occasion<'s> {
    /// The name of the next folder above it that says something.
    fn above(&self) -> Option<&'s str> {
        nearest_meaningful(self.path.rsplit_once('/')?.0)?
            .rsplit('/')
            .next()
    }

    /// Its first day in this form.
    fn since(&self, form: &str) -> Option<String> {
        let first = *self.days.as_ref()?.start();
        Some(date_of(first * DAY_MS).strftime(form).to_string())
    }
}

/// Namesakes get their years, or else the folders above them, or else their months.
fn told_apart(namesakes: &[Occasion<'_>]) -> Vec<String> {
    let additions: [fn(&Occasion<'_>) -> Option<String>; 4] = [
        |_| None,
        |one| one.since("%Y").filter(|year| !one.name.contains(year)),
        |one| Some(format!("({})", one.above()?)),
        |one| one.since("(%B %Y)"),
    ];
    let all = additions.map(|addition| {
        let name = |one: &Occasion<'_>| {
            addition(one).map_or_else(|| one.name.clone(), |more| format!("{} {more}", one.name))
        };
        Vec::from_iter(namesakes.iter().map(name))
    });
    let are_distinct = |names: &&Vec<String>| {
        let different: HashSet<_> = names.iter().map(|name| folded(name)).collect();
        different.len() == names.len()
    };
    all.iter().find(are_distinct).unwrap_or(&all[2]).clone()
}
