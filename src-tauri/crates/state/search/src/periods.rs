//! Finds the first and the last day of each album.

use std::collections::HashMap;
use std::ops::RangeInclusive;

use kinfolio_catalog::{LabelKind, Precision, WallTime};

use crate::doc_set::DocSet;
use crate::documents::Documents;
use crate::filter::Filter;
use crate::schema::{TAKEN, TAKEN_LAST};

/// The days, months or years of the earliest and the latest photo, by the names of the albums.
pub type Periods = HashMap<String, RangeInclusive<WallTime>>;

/// The first and the last moment at which a photo may have been taken.
type Possible = (i64, i64);

/// The periods of the albums among the matches of a filter.
pub(crate) fn of_albums(documents: &Documents, filter: &Filter) -> tantivy::Result<Periods> {
    let mut albums = Vec::new();
    documents.numbering.labels_from(0, |label, list, name| {
        if list == LabelKind::Albums {
            albums.push((label, name.to_owned(), None::<(Possible, Possible)>));
        }
    });
    for segment in &documents.segments {
        let matches = filter.matches(segment, DocSet::alive(segment))?;
        let column = |name| segment.fast_fields().column_first_or_default::<i64>(name);
        let (first, last) = (column(TAKEN)?, column(TAKEN_LAST)?);
        for (label, _, ends) in &mut albums {
            for &document in segment.marks.with_label(*label) {
                if matches.contains(document) {
                    let own = (first.get_val(document), last.get_val(document));
                    let (earliest, latest) = ends.unwrap_or((own, own));
                    *ends = Some((own.min(earliest), own.max(latest)));
                }
            }
        }
    }
    let period = |(_, name, ends): (_, _, Option<_>)| {
        let (earliest, latest) = ends?;
        Some((name, period_of(earliest)..=period_of(latest)))
    };
    Ok(albums.into_iter().filter_map(period).collect())
}

fn period_of((first_ms, last_ms): Possible) -> WallTime {
    let periods =
        [Precision::Day, Precision::Month].map(|precision| WallTime::period(first_ms, precision));
    let fitting = periods
        .into_iter()
        .find(|period| period.possible_ms().contains(&last_ms));
    fitting.unwrap_or_else(|| WallTime::period(first_ms, Precision::Year))
}
