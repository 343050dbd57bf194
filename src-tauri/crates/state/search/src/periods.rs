//! Finds the first and the last day of each album.

use std::collections::HashMap;
use std::ops::RangeInclusive;

use kinfolio_catalog::{Precision, WallTime};
use tantivy::collector::{Collector, SegmentCollector};
use tantivy::columnar::{Column, StrColumn};
use tantivy::{DocId, Score, SegmentOrdinal, SegmentReader};

use crate::schema::{ALBUM_NAME, TAKEN, TAKEN_LAST};

/// The days, months or years of the earliest and the latest photo, by the names of the albums.
pub type Periods = HashMap<String, RangeInclusive<WallTime>>;

/// The first and the last moment at which a photo may have been taken.
type Possible = (i64, i64);

pub(crate) struct PeriodsCollector;

impl Collector for PeriodsCollector {
    type Fruit = Periods;
    type Child = SegmentPeriods;

    fn for_segment(
        &self,
        _: SegmentOrdinal,
        segment: &SegmentReader,
    ) -> tantivy::Result<SegmentPeriods> {
        let columns = segment.fast_fields();
        let times = columns
            .column_opt(TAKEN)?
            .zip(columns.column_opt(TAKEN_LAST)?);
        Ok(SegmentPeriods {
            columns: columns.str(ALBUM_NAME)?.zip(times),
            ends: HashMap::new(),
        })
    }

    fn requires_scoring(&self) -> bool {
        false
    }

    fn merge_fruits(&self, segments: Vec<tantivy::Result<Periods>>) -> tantivy::Result<Periods> {
        let mut all = Periods::new();
        for segment in segments {
            for (name, own) in segment? {
                let both = all.entry(name).or_insert_with(|| own.clone());
                *both = *both.start().min(own.start())..=*both.end().max(own.end());
            }
        }
        Ok(all)
    }
}

type TimeColumns = (Column<i64>, Column<i64>);

/// The earliest and the latest photo of each album in one segment.
pub(crate) struct SegmentPeriods {
    columns: Option<(StrColumn, TimeColumns)>,
    ends: HashMap<u64, [Possible; 2]>,
}

impl SegmentCollector for SegmentPeriods {
    type Fruit = tantivy::Result<Periods>;

    fn collect(&mut self, document: DocId, _: Score) {
        if let Some((albums, (first, last))) = &self.columns
            && let Some(own) = first.first(document).zip(last.first(document))
        {
            for album in albums.term_ords(document) {
                let [earliest, latest] = self.ends.entry(album).or_insert([own; 2]);
                (*earliest, *latest) = (own.min(*earliest), own.max(*latest));
            }
        }
    }

    fn harvest(self) -> Self::Fruit {
        let mut periods = Periods::new();
        if let Some((albums, _)) = self.columns {
            for (album, [earliest, latest]) in self.ends {
                let mut name = String::new();
                albums.ord_to_str(album, &mut name)?;
                periods.insert(name, period_of(earliest)..=period_of(latest));
            }
        }
        Ok(periods)
    }
}

fn period_of((first_ms, last_ms): Possible) -> WallTime {
    let periods =
        [Precision::Day, Precision::Month].map(|precision| WallTime::period(first_ms, precision));
    let fitting = periods
        .into_iter()
        .find(|period| period.possible_ms().contains(&last_ms));
    fitting.unwrap_or_else(|| WallTime::period(first_ms, Precision::Year))
}
