//! What is new in the library, and who has sent it.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kinfolio_catalog::senders::{NamedSender, sender_key};
use kinfolio_catalog::{Precision, View, WallTime};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::reading::query::{self, Found};
use kinfolio_search::arrivals::Arrival;

use crate::albums;

const DAY_MS: i64 = 86_400_000;

/// *Recently added* has the photos of this many days, up to the last one on which any came.
const RECENT_DAYS: i64 = 30;

/// Somebody who looks for the first time is told about the photos of this many days.
const NEWS_DAYS: i64 = 3;

/// A sender with the number of its photos.
#[derive(Clone, Debug)]
pub struct Counted {
    /// Its key.
    pub key: u64,
    /// `None` if it was removed.
    pub named: Option<NamedSender>,
    /// Whether it is this device.
    pub is_here: bool,
    /// All its photos, also in the archive and the trash. So the number grows exactly by what is new.
    pub total: u64,
    /// Those that came in the last three days.
    pub latest: u64,
}

/// The photos that one sender added on one day.
#[derive(Clone, Debug)]
pub struct Batch {
    /// The day, by the local time.
    pub day: WallTime,
    /// The key of the sender.
    pub sender: u64,
    /// The number of its photos.
    pub count: usize,
}

/// A page of the recently added photos.
#[derive(Clone, Debug)]
pub struct Recent {
    /// All batches, the latest first. The photos are in this order, and within a batch the newest comes first.
    pub batches: Vec<Batch>,
    /// The query for all their photos.
    pub query: String,
    /// The page.
    pub found: Found,
}

/// Visits the matches of a query with the local day on which each came. If that is not known yet, it is today.
async fn collect<T: Default + Send + 'static>(
    core: &Core,
    text: &str,
    note: fn(&mut T, Arrival, i64),
) -> Result<T> {
    let wanted = query::parse(core, text)?.of_whole_photos();
    let now = query::local_now(core);
    let (now_ms, offset_ms) = (
        now.timestamp().as_millisecond(),
        1_000 * i64::from(now.offset().seconds()),
    );
    core.projection().wait_for_initial_index().await?;
    let index = core.projection().index.clone();
    core.read(move |view: &View| {
        let mut notes = T::default();
        index.arrivals(view, &wanted, |arrival| {
            let days_ago = (now_ms + offset_ms).div_euclid(DAY_MS)
                - (arrival.added_ms.unwrap_or(now_ms) + offset_ms).div_euclid(DAY_MS);
            note(&mut notes, arrival, days_ago);
        })?;
        Ok(notes)
    })
    .await
}

/// All senders that have photos. Hidden photos are not counted.
///
/// # Errors
/// The index cannot be read.
pub async fn senders(core: &Core) -> Result<Vec<Counted>> {
    let core = &core.showing_hidden(false);
    let count = |counts: &mut BTreeMap<u64, (u64, u64)>, arrival: Arrival, days_ago| {
        let (total, latest) = counts.entry(arrival.sender).or_default();
        *total += 1;
        *latest += u64::from(days_ago < NEWS_DAYS);
    };
    let counts = collect(core, "-is:file (is:trashed OR -is:trashed)", count).await?;
    let named = core.read(|view| Ok(view.senders()?)).await?;
    let counted = |(key, (total, latest))| Counted {
        named: named.iter().find(|one| one.key == key).cloned(),
        is_here: key == sender_key(&core.device().0),
        key,
        total,
        latest,
    };
    Ok(counts.into_iter().map(counted).collect())
}

/// Up to `limit` of the recently added photos, after skipping `from`. Archived and hidden ones are left out.
///
/// # Errors
/// The index cannot be read.
pub async fn recent(core: &Core, from: usize, limit: usize) -> Result<Recent> {
    const SHOWN: &str = "-is:archived -is:file";
    let core = &core.showing_hidden(false);
    let note = |all: &mut Vec<(i64, Arrival)>, arrival, days_ago| all.push((days_ago, arrival));
    let mut all = collect(core, SHOWN, note).await?;
    let oldest = all.iter().map(|(days_ago, _)| *days_ago).min().unwrap_or(0) + RECENT_DAYS - 1;
    all.retain(|(days_ago, _)| *days_ago <= oldest);
    let mut last_ms = BTreeMap::<(i64, u64), i64>::new();
    for (days_ago, arrival) in &all {
        let last = last_ms.entry((*days_ago, arrival.sender)).or_default();
        *last = arrival.added_ms.unwrap_or(i64::MAX).max(*last);
    }
    all.sort_by_cached_key(|(days_ago, one)| {
        (
            *days_ago,
            Reverse(last_ms[&(*days_ago, one.sender)]),
            one.sender,
            Reverse(one.taken_ms),
            one.id,
        )
    });
    let now = query::local_now(core);
    let now_ms = now.timestamp().as_millisecond() + 1_000 * i64::from(now.offset().seconds());
    let day = |days_ago: i64| WallTime::period(now_ms - days_ago * DAY_MS, Precision::Day);
    let batches = all.chunk_by(|one, next| (one.0, one.1.sender) == (next.0, next.1.sender));
    let batches = batches.map(|photos| Batch {
        day: day(photos[0].0),
        sender: photos[0].1.sender,
        count: photos.len(),
    });
    let (batches, ids) = (
        batches.collect(),
        all.iter().map(|(_, arrival)| arrival.id).collect(),
    );
    Ok(Recent {
        batches,
        query: format!("added:>={} {SHOWN}", day(oldest).known_part()),
        found: albums::page_of(core, ids, from, limit).await?,
    })
}
