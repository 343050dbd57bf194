//! Learns where the family lives: where it takes photos in the most weeks, however few. The time before a day and the
//! time after it are asked separately, so around a move both places are home. So is a second place at which the family
//! spends much of its time.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::ops::Range;

use kinfolio_catalog::Position;
use kinfolio_catalog::own_place::distance_m;
use tantivy::collector::{Collector, SegmentCollector};
use tantivy::columnar::Column;
use tantivy::{DocId, Score, SegmentOrdinal, SegmentReader};

use crate::schema::{LAT, LON, TAKEN};

/// Positions within this distance of a home's centre are at home.
pub const HOME_KM: f64 = 25.0;

/// A trip leads further from home than this.
pub const AWAY_KM: f64 = 60.0;

const WEEK_MS: i64 = 7 * 86_400_000;

/// The weeks that are looked at on each side. The longer spans are for years with few photos.
const SPANS: [i64; 3] = [26, 104, 520];

/// A home has photos from this many weeks, and from a longer time than a summer holiday.
const WEEKS_MIN: usize = 5;
const HOLIDAY_WEEKS: i64 = 8;

/// A second home has photos from this many weeks of a half year.
const SECOND_WEEKS_MIN: usize = 8;

/// Positions are rounded to about a kilometre.
const SPOTS_PER_DEGREE: f64 = 100.0;

/// A rounded latitude and longitude.
type Spot = (i32, i32);

/// In which weeks photos were taken at which spots.
#[derive(Clone, Debug, Default)]
pub struct Visits(HashSet<(Spot, i64)>);

/// Takes the local time and the position of each photo.
impl FromIterator<(i64, Position)> for Visits {
    fn from_iter<T: IntoIterator<Item = (i64, Position)>>(photos: T) -> Self {
        let mut visits = HashSet::new();
        for (wall_ms, Position { lat, lon }) in photos {
            let [lat, lon] = [lat, lon].map(|degrees| (degrees * SPOTS_PER_DEGREE).round() as i32);
            visits.insert(((lat, lon), wall_ms.div_euclid(WEEK_MS)));
        }
        Self(visits)
    }
}

impl Visits {
    /// The centres of the places, and which of them were visited in each week. A centre is the spot of its place that
    /// was visited in the most weeks.
    fn by_place(&self) -> (Vec<Position>, BTreeMap<i64, BTreeSet<usize>>) {
        let mut spots = BTreeMap::<Spot, Vec<i64>>::new();
        for (spot, week) in &self.0 {
            spots.entry(*spot).or_default().push(*week);
        }
        let mut spots = Vec::from_iter(spots);
        spots.sort_by_key(|(_, weeks)| Reverse(weeks.len()));
        let reach = (HOME_KM / 111.0 * SPOTS_PER_DEGREE) as i32 + 1;
        let mut centres = Vec::new();
        let mut by_latitude = BTreeSet::<(i32, usize)>::new();
        let mut visited = BTreeMap::<i64, BTreeSet<usize>>::new();
        for ((lat, lon), weeks) in spots {
            let position = Position {
                lat: f64::from(lat) / SPOTS_PER_DEGREE,
                lon: f64::from(lon) / SPOTS_PER_DEGREE,
            };
            let near = by_latitude.range((lat - reach, 0)..=(lat + reach, usize::MAX));
            let known = near
                .map(|(_, place)| *place)
                .filter(|place| km(centres[*place], position) <= HOME_KM)
                .min();
            let place = known.unwrap_or(centres.len());
            if known.is_none() {
                centres.push(position);
                by_latitude.insert((lat, place));
            }
            for week in weeks {
                visited.entry(week).or_default().insert(place);
            }
        }
        (centres, visited)
    }
}

/// The homes over time: each entry holds from its local time until the next one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Homes(Vec<(i64, Vec<Position>)>);

impl Homes {
    /// Learns them. The order in which the visits were noted does not matter.
    pub fn learn(visits: &Visits) -> Self {
        let (centres, visited) = visits.by_place();
        let homes_in = |week: i64| {
            let mut found = SPANS.iter().map(|&span| {
                let sides = [week - span..week + 1, week..week + span + 1];
                let mut homes = BTreeSet::from_iter(
                    sides.into_iter().flat_map(|side| lived_at(&visited, side)),
                );
                // In the middle of its season, a second home has too few weeks on either side.
                homes.extend(lived_at(&visited, week - span / 2..week + span / 2 + 1).get(1));
                // In a library of a few months, neither side is long enough by itself.
                let of_both =
                    || BTreeSet::from_iter(lived_at(&visited, week - span..week + span + 1));
                if homes.is_empty() { of_both() } else { homes }
            });
            let places = found.find(|homes| !homes.is_empty()).unwrap_or_default();
            Vec::from_iter(places.into_iter().map(|place| centres[place]))
        };
        let weeks = visited.keys().map(|&week| (week * WEEK_MS, homes_in(week)));
        let mut periods = Vec::from_iter(weeks);
        periods.dedup_by(|next, last| next.1 == last.1);
        Self(periods)
    }

    /// The homes at a local time. It is empty if none is known.
    pub fn at(&self, wall_ms: i64) -> &[Position] {
        let next = self.0.partition_point(|(start_ms, _)| *start_ms <= wall_ms);
        let period = self.0.get(next.saturating_sub(1));
        period.map_or(&[], |(_, homes)| homes)
    }

    /// Whether a position is far from all homes of that time, as it is while none is known.
    pub fn is_away(&self, wall_ms: i64, position: Position) -> bool {
        self.at(wall_ms)
            .iter()
            .all(|home| km(*home, position) > AWAY_KM)
    }

    /// The homes of a photo whose local time is only known to lie between these two. It is empty before the first home,
    /// and if the family may have moved in between.
    pub(crate) fn during(&self, first_ms: i64, last_ms: i64) -> &[Position] {
        let next = self
            .0
            .partition_point(|(start_ms, _)| *start_ms <= first_ms);
        let is_before_next = self
            .0
            .get(next)
            .is_none_or(|(next_ms, _)| last_ms < *next_ms);
        let period = next.checked_sub(1).filter(|_| is_before_next);
        period.map_or(&[], |at| &self.0[at].1)
    }
}

/// The distance between two positions.
pub fn km(one: Position, other: Position) -> f64 {
    distance_m((one.lat, one.lon), (other.lat, other.lon)) / 1000.0
}

/// The place that was visited in the most of these weeks, and a second one that comes close.
fn lived_at(visited: &BTreeMap<i64, BTreeSet<usize>>, span: Range<i64>) -> Vec<usize> {
    let is_half_year = span.end - span.start <= SPANS[0] + 1;
    let mut weeks_at = BTreeMap::<usize, Vec<i64>>::new();
    for (week, places) in visited.range(span) {
        for place in places {
            weeks_at.entry(*place).or_default().push(*week);
        }
    }
    let lasting = weeks_at.into_iter().filter(|(_, weeks)| {
        weeks.len() >= WEEKS_MIN && weeks[weeks.len() - 1] - weeks[0] > HOLIDAY_WEEKS
    });
    let mut counts = Vec::from_iter(lasting.map(|(place, weeks)| (place, weeks.len())));
    counts.sort_by_key(|(_, count)| Reverse(*count));
    let is_home = |(rank, (_, count)): &(usize, &(usize, usize))| {
        *rank == 0 || is_half_year && *count >= SECOND_WEEKS_MIN
    };
    let homes = counts.iter().enumerate().take(2).filter(is_home);
    homes.map(|(_, (place, _))| *place).collect()
}

/// Collects the local time and the position of each match that has both.
pub(crate) struct VisitsCollector;

impl Collector for VisitsCollector {
    type Fruit = Vec<(i64, Position)>;
    type Child = SegmentVisits;

    fn for_segment(
        &self,
        _: SegmentOrdinal,
        segment: &SegmentReader,
    ) -> tantivy::Result<SegmentVisits> {
        let columns = segment.fast_fields();
        let position = columns.column_opt(LAT)?.zip(columns.column_opt(LON)?);
        Ok(SegmentVisits {
            columns: columns.column_opt(TAKEN)?.zip(position),
            visits: Vec::new(),
        })
    }

    fn requires_scoring(&self) -> bool {
        false
    }

    fn merge_fruits(&self, segments: Vec<Self::Fruit>) -> tantivy::Result<Self::Fruit> {
        Ok(segments.concat())
    }
}

type PositionColumns = (Column<f64>, Column<f64>);

/// The visits in one segment.
pub(crate) struct SegmentVisits {
    columns: Option<(Column<i64>, PositionColumns)>,
    visits: Vec<(i64, Position)>,
}

impl SegmentCollector for SegmentVisits {
    type Fruit = Vec<(i64, Position)>;

    fn collect(&mut self, document: DocId, _: Score) {
        if let Some((taken, (lat, lon))) = &self.columns
            && let Some(wall_ms) = taken.first(document)
            && let Some((lat, lon)) = lat.first(document).zip(lon.first(document))
        {
            self.visits.push((wall_ms, Position { lat, lon }));
        }
    }

    fn harvest(self) -> Self::Fruit {
        self.visits
    }
}
