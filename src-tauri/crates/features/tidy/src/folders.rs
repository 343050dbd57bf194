//! The tree of imported folders, and the albums that their names suggest.

use std::collections::BTreeMap;

use kinfolio_catalog::Precision;
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;
use kinfolio_search::folded;

use crate::albums::Albums;
use crate::proposal::{Card, Proposal};
use crate::shot::{Shot, grouped};

/// An occasion lasts at most this many days.
const OCCASION_DAYS: i64 = 62;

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

/// Folders with the same name make one album, because they are usually copies of each other.
pub(crate) fn propose(shots: &[&Shot], albums: &Albums<'_>) -> Vec<Proposal> {
    let by_folder = grouped(
        shots
            .iter()
            .flat_map(|shot| shot.folders.iter().map(|folder| (folder.as_str(), *shot))),
    );
    let named = by_folder.into_iter().filter_map(|(folder, shots)| {
        let named = nearest_meaningful(folder)?;
        Some(((named, named == folder), shots))
    });
    let mut by_name = BTreeMap::<String, (String, Vec<&Shot>)>::new();
    for ((path, is_direct), shots) in grouped(named) {
        let shots = shots.concat();
        // `Italy/DCIM` is about Italy, but `Anna/DCIM` with ten years of photos is about nothing.
        if is_direct || is_one_occasion(&shots) {
            let name = album_name(path);
            by_name
                .entry(folded(&name))
                .or_insert((name, Vec::new()))
                .1
                .extend(shots);
        }
    }
    let proposals = by_name.into_values().filter_map(|(name, mut shots)| {
        shots.sort_by_key(|shot| (shot.ms(), shot.id));
        shots.dedup_by_key(|shot| shot.id);
        albums.propose(
            Card::Folders,
            Card::Folders.topic(&name.to_lowercase()),
            &name,
            &shots,
        )
    });
    proposals.collect()
}

fn nearest_meaningful(mut path: &str) -> Option<&str> {
    while !folder_name::is_meaningful(path.rsplit('/').next()?) {
        path = path.rsplit_once('/')?.0;
    }
    Some(path)
}

fn is_one_occasion(shots: &[&Shot]) -> bool {
    let days = || {
        shots
            .iter()
            .filter(|shot| shot.is_known_to(Precision::Month))
            .map(|shot| shot.day())
    };
    days()
        .min()
        .zip(days().max())
        .is_none_or(|(first, last)| last - first <= OCCASION_DAYS)
}

/// `2018/Christmas` and `2019/Christmas` are two albums.
fn album_name(path: &str) -> String {
    let name = path.rsplit('/').next().unwrap_or(path).replace('_', " ");
    match folder_name::date(path, now_ms()).map(|date| date.month().year.to_string()) {
        Some(year) if !name.contains(&year) => format!("{name} {year}"),
        _ => name,
    }
}
