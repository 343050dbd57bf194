//! Gives everything that facets count one number for all segments, so that neither a query nor adding up counts needs a
//! look at the names. The numbers last as long as the index is open.

use std::cmp::Reverse;
use std::collections::HashMap;

use foldhash::fast::RandomState;
use kinfolio_catalog::LabelKind;
use parking_lot::RwLock;

/// Maximum number of names of each kind in the facets.
const FACET_NAMES_MAX: usize = 20;
/// Maximum number of years in the facets.
const FACET_YEARS_MAX: usize = 100;

/// A value that facets count.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) enum Facet {
    Label(LabelKind, String),
    Camera(String),
    Place(String),
    Year(i16),
}

/// Counts over all matches, limited to the most frequent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facets {
    /// Full tags, most frequent first.
    pub tags: Vec<(String, u64)>,
    /// Albums, most frequent first.
    pub albums: Vec<(String, u64)>,
    /// People, most frequent first.
    pub people: Vec<(String, u64)>,
    /// Cameras (manufacturer and model), most frequent first.
    pub cameras: Vec<(String, u64)>,
    /// Places by town, region and country, most frequent first.
    pub places: Vec<(String, u64)>,
    /// Years in local time, latest first.
    pub years: Vec<(i16, u64)>,
}

/// The values in a segment's matches, by their numbers, with their counts.
pub(crate) struct Tally(pub(super) Vec<(u32, u32)>);

#[derive(Default)]
pub(crate) struct Numbering(RwLock<Known>);

#[derive(Default)]
struct Known {
    by_number: Vec<Facet>,
    numbers: HashMap<Facet, u32, RandomState>,
}

impl Numbering {
    pub(super) fn numbers(&self, values: Vec<Facet>) -> Vec<u32> {
        let Known { by_number, numbers } = &mut *self.0.write();
        let number = |value| {
            *numbers.entry(value).or_insert_with_key(|value| {
                by_number.push(value.clone());
                by_number.len() as u32 - 1
            })
        };
        values.into_iter().map(number).collect()
    }

    /// Visits the labels from a number on. Returns the first number that is not given yet.
    pub(crate) fn labels_from(
        &self,
        first: u32,
        mut visit: impl FnMut(u32, LabelKind, &str),
    ) -> u32 {
        let known = self.0.read();
        for (number, value) in (first..).zip(&known.by_number[first as usize..]) {
            if let Facet::Label(list, name) = value {
                visit(number, *list, name);
            }
        }
        known.by_number.len() as u32
    }

    /// Combines the counts of all segments into facets.
    pub(crate) fn facets(&self, tallies: &[Tally]) -> Facets {
        let known = self.0.read();
        let mut counts = vec![0; known.by_number.len()];
        for &(number, count) in tallies.iter().flat_map(|tally| &tally.0) {
            counts[number as usize] += u64::from(count);
        }
        let [mut tags, mut albums, mut people, mut cameras, mut places] = [const { Vec::new() }; 5];
        let mut years = Vec::new();
        for (value, count) in known.by_number.iter().zip(counts) {
            match value {
                _ if count == 0 => {}
                Facet::Label(LabelKind::Tags, name) => tags.push((&**name, count)),
                Facet::Label(LabelKind::Albums, name) => albums.push((&**name, count)),
                Facet::Label(LabelKind::People, name) => people.push((&**name, count)),
                Facet::Camera(name) => cameras.push((&**name, count)),
                Facet::Place(name) => places.push((&**name, count)),
                Facet::Year(year) => years.push((*year, count)),
            }
        }
        years.sort_unstable_by_key(|&(year, _)| Reverse(year));
        years.truncate(FACET_YEARS_MAX);
        Facets {
            tags: most_frequent(tags),
            albums: most_frequent(albums),
            people: most_frequent(people),
            cameras: most_frequent(cameras),
            places: most_frequent(places),
            years,
        }
    }
}

fn most_frequent(mut counts: Vec<(&str, u64)>) -> Vec<(String, u64)> {
    if counts.len() > FACET_NAMES_MAX {
        counts.select_nth_unstable_by_key(FACET_NAMES_MAX, |&(name, count)| (Reverse(count), name));
        counts.truncate(FACET_NAMES_MAX);
    }
    counts.sort_unstable_by_key(|&(name, count)| (Reverse(count), name));
    counts
        .into_iter()
        .map(|(name, count)| (name.to_owned(), count))
        .collect()
}
