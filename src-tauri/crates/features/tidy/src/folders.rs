//! Lists the tree of imported folders for the page *Folders*, and proposes albums from their names on the card
//! *folders*.
//!
//! `2021/Italy` becomes the album "Italy 2021". Folders with the same name become one album if their photos are from
//! the same time, such as `Italy/DCIM` and `Backup/italy`. Otherwise their albums get different names, such as "Beach
//! 2016" and "Beach 2022".
//!
//! Names such as `DCIM`, `100APPLE`, `New folder (2)`, `Backup`, `AirDrop` and `box 3` suggest no album, and neither do
//! bare dates and the names of devices. Only English and German names are known to be meaningless.

use std::ops::RangeInclusive;

use kinfolio_catalog::{FileHash, Precision};
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;
use kinfolio_search::calendar::date_of;
use kinfolio_search::{folded, is_same_name, name_key};

use crate::albums::{Albums, Group};
use crate::hashing::HashSet;
use crate::proposal::{Card, Proposal};
use crate::shot::{DAY_MS, Shot, grouped};

/// Photos that span more days than this are not from one occasion, such as a holiday or a wedding.
pub(crate) const OCCASION_DAYS: i64 = 62;

/// A folder in which photos were found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Folder {
    /// Its path, which starts with the imported folder and is separated by `/`.
    pub path: String,
    /// The number of photos in it and in its subfolders.
    pub count: u64,
    /// Whether it has subfolders with photos.
    pub has_folders: bool,
}

/// The direct subfolders of `path` that have any of `shots`, sorted by name.
pub(crate) fn subfolders<'s>(shots: impl Iterator<Item = &'s Shot>, path: &str) -> Vec<Folder> {
    let prefix = &if path.is_empty() {
        String::new()
    } else {
        format!("{path}/")
    };
    // For each folder of a shot below `path`: the name of the direct subfolder, and whether the shot lies deeper.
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
        // A photo that is in several folders below this one counts once.
        count: found
            .chunk_by(|previous, next| previous.0.id == next.0.id)
            .count() as u64,
        has_folders: found.iter().any(|(_, is_deeper)| *is_deeper),
    };
    let mut folders: Vec<_> = grouped(below).into_iter().map(folder).collect();
    folders.sort_by_cached_key(|folder| folded(&folder.path));
    folders
}

/// A candidate for an album: the photos of one folder, or of several folders about the same thing.
struct Occasion<'s> {
    /// The folder with the meaningful name, such as `2021/Italy` for the photos in `2021/Italy/DCIM`.
    path: &'s str,
    /// The album's name, before namesakes are told apart.
    name: String,
    shots: Vec<&'s Shot>,
    /// The first and the last day of the photos with trusted dates. `None` if there are no such photos.
    days: Option<RangeInclusive<i64>>,
}

/// Makes one proposal for each album that the folders suggest. The photos in `doubted`, whose dates are probably wrong,
/// join their albums too, but their dates are ignored.
pub(crate) fn propose(
    shots: &[&Shot],
    doubted: &HashSet<FileHash>,
    albums: &Albums<'_>,
) -> Vec<Proposal> {
    let is_dated = |shot: &Shot| shot.is_dated_to(Precision::Month) && !doubted.contains(&shot.id);
    let by_folder = grouped(
        shots
            .iter()
            .flat_map(|shot| shot.folders.iter().map(|folder| (folder.as_str(), *shot))),
    );
    let named = by_folder.into_iter().filter_map(|(folder, shots)| {
        let named = nearest_meaningful(folder)?;
        let dated = shots.iter().filter(|shot| is_dated(shot));
        let years = HashSet::from_iter(dated.map(|shot| date_of(shot.wall_ms()).year()));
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
            let is_short = days
                .as_ref()
                .is_none_or(|days| days.end() - days.start() <= OCCASION_DAYS);
            (is_direct || is_short).then(|| {
                (
                    name_key(&name),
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
        let distinct = merge_same_time(namesakes);
        for (name, Occasion { mut shots, .. }) in
            distinct_names(&distinct).into_iter().zip(distinct)
        {
            shots.sort_by_key(|shot| shot.sort_key());
            shots.dedup_by_key(|shot| shot.id);
            proposals.extend(albums.propose(Card::Folders, topic, &Group::new(name, shots)));
        }
    }
    proposals
}

/// `path` without the meaningless names at its end: `Italy` for `Italy/DCIM/100CANON`. Returns `None` if no name is
/// meaningful.
fn nearest_meaningful(mut path: &str) -> Option<&str> {
    while !folder_name::is_meaningful(path.rsplit('/').next()?) {
        path = path.rsplit_once('/')?.0;
    }
    Some(path)
}

/// The album name for the photos in `path`, whose nearest meaningful folder is `named`. A year anywhere in the path is
/// added, so `2021/Italy` and `Italy/2021` both give "Italy 2021".
///
/// The year is left out if none of `years`, the years of the photos, is within one year of it. In `Emma 2015/Zoo` it
/// may be the year of Emma's birth.
fn album_name(named: &str, path: &str, years: &HashSet<i16>) -> String {
    let name = named.rsplit('/').next().unwrap_or(named).replace('_', " ");
    let date = folder_name::date(named, now_ms()).or_else(|| folder_name::date(path, now_ms()));
    let year = date.map(|date| date_of(date.wall_ms).year());
    let fits = |year: &i16| {
        years.is_empty()
            || years
                .iter()
                .any(|photo_year| photo_year.abs_diff(*year) <= 1)
    };
    match year.filter(fits).map(|year| year.to_string()) {
        Some(year) if !name.contains(&year) => format!("{name} {year}"),
        _ => name,
    }
}

/// Merges occasions with the same name that are at most a month apart, because their folders are usually copies of each
/// other or from several cameras. An undated occasion joins the first namesake, unless the meaningful folders above the
/// two differ.
fn merge_same_time(mut namesakes: Vec<Occasion<'_>>) -> Vec<Occasion<'_>> {
    namesakes.sort_by_key(|occasion| {
        occasion
            .days
            .as_ref()
            .map_or(i64::MAX, |days| *days.start())
    });
    let mut distinct = Vec::<Occasion<'_>>::new();
    for next in namesakes {
        let same = match &next.days {
            Some(next_days) => distinct.last_mut().filter(|last| {
                last.days
                    .as_ref()
                    .is_some_and(|days| next_days.start() - days.end() <= OCCASION_DAYS / 2)
            }),
            None => distinct.iter_mut().find(|other| {
                let parent_name = other.parent_name().zip(next.parent_name());
                parent_name.is_none_or(|(left, right)| is_same_name(left, right))
            }),
        };
        let Some(same) = same else {
            distinct.push(next);
            continue;
        };
        if let Some((days, next_days)) = same.days.as_mut().zip(next.days) {
            *days = *days.start()..=*days.end().max(next_days.end());
        }
        same.shots.extend(next.shots);
    }
    distinct
}

impl<'s> Occasion<'s> {
    /// The name of the nearest meaningful folder above this one: `Paris` for `Paris/Zoo`.
    fn parent_name(&self) -> Option<&'s str> {
        nearest_meaningful(self.path.rsplit_once('/')?.0)?
            .rsplit('/')
            .next()
    }

    /// Its first day, formatted with the `strftime` pattern `form`.
    fn format_first_day(&self, form: &str) -> Option<String> {
        let first = *self.days.as_ref()?.start();
        Some(date_of(first * DAY_MS).strftime(form).to_string())
    }
}

/// An album name for each of `namesakes`. It uses the first addition that makes all names differ: nothing, the year,
/// the folder above, or the month. If none does, it adds the folder above.
fn distinct_names(namesakes: &[Occasion<'_>]) -> Vec<String> {
    let additions: [fn(&Occasion<'_>) -> Option<String>; 4] = [
        |_| None,
        |occasion| {
            occasion
                .format_first_day("%Y")
                .filter(|year| !occasion.name.contains(year))
        },
        |occasion| Some(format!("({})", occasion.parent_name()?)),
        |occasion| occasion.format_first_day("(%B %Y)"),
    ];
    let all = additions.map(|addition| {
        let name = |occasion: &Occasion<'_>| {
            addition(occasion).map_or_else(
                || occasion.name.clone(),
                |more| format!("{} {more}", occasion.name),
            )
        };
        Vec::from_iter(namesakes.iter().map(name))
    });
    let are_distinct = |names: &&Vec<String>| {
        let different: HashSet<_> = names.iter().map(|name| name_key(name)).collect();
        different.len() == names.len()
    };
    all.iter().find(are_distinct).unwrap_or(&all[2]).clone()
}
