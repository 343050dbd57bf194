//! The months of the timeline and their pages, with pending edits. A page skips whole days by their counts and decodes
//! only its own rows, so a month may have any size. The timeline has neither hidden nor archived photos.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

use kinfolio_edits::ids::FileHash;
use kinfolio_edits::photo::{MonthCount, TimelineRow};
use kinfolio_edits::{instant, name_order};
use kinfolio_metadata::YearMonth;

use super::View;
use crate::listing::{DAY_MS, Day};
use crate::row::{self, TimelineValue};
use crate::storage::{ReadableTable, TableDefinition};
use crate::unlisted::{ALL_DAYS, Apart};
use crate::{CatalogError, tables};

type DayCounts = BTreeMap<Day, u64>;

/// Each page reads all rows of the days that it orders by their instants, so larger days stay in local order.
const ORDERED_DAY_MAX: usize = 5_000;

/// Methods fail only if the file cannot be read.
impl View {
    /// The months with photos, newest first.
    pub fn months(&self) -> Result<Vec<MonthCount>, CatalogError> {
        Ok(by_month(self.days(ALL_DAYS, false)?))
    }

    /// The months with photos, newest first, with their numbers of whole photos.
    pub fn whole_photo_months(&self) -> Result<Vec<MonthCount>, CatalogError> {
        Ok(by_month(self.days(ALL_DAYS, true)?))
    }

    /// Up to `limit` photos of a month, newest first, after skipping `from`. Photos with the same time are in
    /// descending order of their ids.
    pub fn month(
        &self,
        month: YearMonth,
        from: usize,
        limit: usize,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let (span, from) = skip_days(month, self.days(days_of(month), false)?, from);
        self.page(span, from, limit, false, |apart| self.lists(apart))
    }

    /// As [`View::month`], but each photo is one row, with its other files.
    pub fn whole_photo_month(
        &self,
        month: YearMonth,
        from: usize,
        limit: usize,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let (span, from) = skip_days(month, self.days(days_of(month), true)?, from);
        self.page(span, from, limit, true, |apart| self.lists(apart))
    }

    /// The same page, but within each day the photos are in the [order of their instants](instant), and those with
    /// the same time in the [order of their names](name_order).
    pub fn month_by_instant(
        &self,
        month: YearMonth,
        from: usize,
        limit: usize,
        of_whole_photos: bool,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let days = self.days(days_of(month), of_whole_photos)?;
        day_by_day(days, from, limit, |day, count, from, room| {
            let page = |from, limit| {
                self.page(span_of(day), from, limit, of_whole_photos, |apart| {
                    self.lists(apart)
                })
            };
            if count > ORDERED_DAY_MAX {
                return page(from, room);
            }
            let mut all = page(0, count)?;
            for same in all.chunk_by_mut(|one, next| one.taken_at.wall_ms == next.taken_at.wall_ms)
            {
                self.sort_by_names(same)?;
            }
            instant::sort_newest_first(&mut all, |row| row.taken_at);
            Ok(all.into_iter().skip(from).take(room).collect())
        })
    }

    /// Puts the last of a series first, as the newest photo would be.
    fn sort_by_names(&self, rows: &mut [TimelineRow]) -> Result<(), CatalogError> {
        if rows.len() > 1 {
            let photos = self.photos(&Vec::from_iter(rows.iter().map(|row| row.id)))?;
            let keys = photos.iter().map(|photo| (photo.id, name_order::of(photo)));
            let keys = BTreeMap::from_iter(keys);
            rows.sort_by_cached_key(|row| Reverse(keys.get(&row.id)));
        }
        Ok(())
    }

    /// The numbers of undated photos and of other files, which [`View::only_dated`] leaves out.
    pub fn count_apart(&self, of_whole_photos: bool) -> Result<(u64, u64), CatalogError> {
        let count = |reason| {
            self.days_apart(reason, of_whole_photos)
                .map(|days| days.values().sum())
        };
        Ok((count(Apart::Undated)?, count(Apart::OtherFile)?))
    }

    /// A page of the undated photos, in the order that a month would have by the times of their files.
    pub fn undated(
        &self,
        from: usize,
        limit: usize,
        of_whole_photos: bool,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let days = self.days_apart(Apart::Undated, of_whole_photos)?;
        let is_undated = |apart| apart == Some(Apart::Undated);
        day_by_day(days, from, limit, |day, _, from, room| {
            self.page(span_of(day), from, room, of_whole_photos, is_undated)
        })
    }

    pub(super) fn days_apart(
        &self,
        reason: Apart,
        of_whole_photos: bool,
    ) -> Result<DayCounts, CatalogError> {
        self.unlisted_days(ALL_DAYS, |apart, is_part| {
            apart == reason && !(is_part && of_whole_photos)
        })
    }

    fn lists(&self, apart: Option<Apart>) -> bool {
        apart.is_none_or(|apart| !self.left_out.contains(&apart))
    }

    /// The numbers of files, or of whole photos, on those of these days that have any.
    fn days(&self, days: Range<Day>, of_whole_photos: bool) -> Result<DayCounts, CatalogError> {
        let parts = if of_whole_photos {
            self.counts(tables::PART_DAYS, days.clone())?
        } else {
            DayCounts::new()
        };
        let unlisted = self.unlisted_days(days.clone(), |apart, is_part| {
            self.left_out.contains(&apart) && !(is_part && of_whole_photos)
        })?;
        let mut listed = self.counts(tables::DAYS, days)?;
        listed.retain(|day, count| {
            *count =
                count.saturating_sub(parts.get(day).into_iter().chain(unlisted.get(day)).sum());
            *count > 0
        });
        Ok(listed)
    }

    fn counts(
        &self,
        table: TableDefinition<Day, u64>,
        days: Range<Day>,
    ) -> Result<DayCounts, CatalogError> {
        let table = self.transaction.open_table(table)?;
        let rows = table.range(days)?;
        let stored = rows.map(|row| row.map(|(day, count)| (day.value(), count.value())));
        Ok(stored.collect::<Result<_, _>>()?)
    }

    /// The rows in a span of time, newest first.
    fn page(
        &self,
        span: Range<i64>,
        mut to_skip: usize,
        limit: usize,
        of_whole_photos: bool,
        is_shown: impl Fn(Option<Apart>) -> bool,
    ) -> Result<Vec<TimelineRow>, CatalogError> {
        let heads = self.transaction.open_table(tables::HEADS)?;
        let lowest = FileHash([0; 32]);
        let by_time = self.transaction.open_table(tables::BY_TIME)?;
        let stored = by_time.range((span.start, &lowest.0)..(span.end, &lowest.0))?;
        let pending = self.rows()?.into_pending();
        let unlisted = self.transaction.open_table(tables::UNLISTED)?;
        let mut rows = Vec::new();
        for row in stored.rev() {
            if rows.len() == limit {
                break;
            }
            let (key, value) = row?;
            let wall_ms = key.value().0;
            let id = FileHash(*key.value().1);
            if !is_shown(Apart::read(&unlisted, &id)?)
                || of_whole_photos && heads.get(&id.0)?.is_some()
            {
                continue;
            }
            if to_skip > 0 {
                to_skip -= 1;
                continue;
            }
            let mut row = row::decode::<TimelineValue>(value.value(), "by_time")?.row(wall_ms, id);
            if let Some(pending) = &pending {
                row.pending = pending.get(&id)?.is_some();
            }
            if of_whole_photos {
                row.parts = self.parts(&id)?;
            }
            rows.push(row);
        }
        Ok(rows)
    }
}

/// A page of rows from the newest day on. `read` gets a day, its number of rows, the first row and the most rows.
fn day_by_day(
    days: DayCounts,
    mut from: usize,
    limit: usize,
    read: impl Fn(Day, usize, usize, usize) -> Result<Vec<TimelineRow>, CatalogError>,
) -> Result<Vec<TimelineRow>, CatalogError> {
    let mut rows = Vec::new();
    for (day, count) in days.into_iter().rev() {
        let count = count as usize;
        let room = limit - rows.len();
        if from < count && room > 0 {
            rows.extend(read(day, count, from, room)?);
        }
        from = from.saturating_sub(count);
    }
    Ok(rows)
}

/// The local milliseconds of a day.
fn span_of((month, day): Day) -> Range<i64> {
    let start = YearMonth::from_index(month).wall_ms_range().start + i64::from(day) * DAY_MS;
    start..start + DAY_MS
}

fn days_of(month: YearMonth) -> Range<Day> {
    (month.index(), 0)..(month.index() + 1, 0)
}

/// The sums for each month, newest first.
fn by_month(days: DayCounts) -> Vec<MonthCount> {
    let mut months: Vec<MonthCount> = Vec::new();
    for ((index, _), count) in days.into_iter().rev() {
        match months.last_mut() {
            Some(last) if last.month.index() == index => last.count += count,
            _ => months.push(MonthCount {
                month: YearMonth::from_index(index),
                count,
            }),
        }
    }
    months
}

/// Skips the newest days that have at most `rows` rows together. Returns the rest of the month in local milliseconds,
/// and the number of rows that are still to skip.
fn skip_days(month: YearMonth, days: DayCounts, mut rows: usize) -> (Range<i64>, usize) {
    let mut span = month.wall_ms_range();
    for ((_, day), count) in days.into_iter().rev() {
        let Some(left) = usize::try_from(count)
            .ok()
            .and_then(|count| rows.checked_sub(count))
        else {
            break;
        };
        rows = left;
        span.end = span.start + i64::from(day) * DAY_MS;
    }
    (span, rows)
}
