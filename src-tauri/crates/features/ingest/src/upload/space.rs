//! Reserves disk space for running uploads, so that several uploads cannot count on the same free bytes.
//!
//! Otherwise ten guests who each send a video of 1 GB could all see 2 GB free, and fill the library's disk together.
//! Reservations are only in memory, and end when they are dropped.

use std::sync::{Arc, Weak};

use kinfolio_catalog::ImportId;
use kinfolio_common::limits::FREE_BYTES_MIN;
use kinfolio_core::error::{IoContext, Result};
use tokio::sync::{Mutex, MutexGuard};

use crate::Ingest;

/// The household's own uploads leave [`FREE_BYTES_MIN`] free, or the disk's size divided by this number if that is
/// less.
const SMALL_DISK_PARTS: u64 = 20;

/// The room on the library's disk at one moment. No other upload can reserve space until this is dropped.
pub struct Space<'a> {
    /// The locked list of reservations.
    all: MutexGuard<'a, Vec<Weak<Reservation>>>,
    /// The reservations that were alive before the disk was measured.
    running: Vec<Reservation>,
    /// The free bytes that no upload has reserved.
    unreserved: u64,
    total: u64,
}

/// The space of one upload. Drop it when the upload is recorded or has failed.
#[derive(Clone, Debug)]
pub struct Reservation {
    bytes: u64,
    import: Option<ImportId>,
}

pub(crate) type Reservations = Mutex<Vec<Weak<Reservation>>>;

impl<'a> Space<'a> {
    /// Reads the reservations, and then measures the disk. In this order, an upload that ends in between counts twice,
    /// and is never missed.
    ///
    /// # Errors
    /// The disk cannot be measured.
    pub async fn measure(ingest: &'a Ingest) -> Result<Self> {
        let mut all = ingest.state.reservations.lock().await;
        all.retain(|reservation| reservation.strong_count() > 0);
        let running: Vec<_> = all
            .iter()
            .filter_map(Weak::upgrade)
            .map(Arc::unwrap_or_clone)
            .collect();
        let root = ingest.layout().root().to_path_buf();
        let disk = ingest
            .tasks()
            .blocking(move || fs4::statvfs(&root).doing("measure", &root))
            .await?;
        let reserved = running.iter().map(|reservation| reservation.bytes).sum();
        Ok(Self {
            all,
            running,
            unreserved: disk.available_space().saturating_sub(reserved),
            total: disk.total_space(),
        })
    }

    /// The bytes that a guest may use.
    pub fn for_guests(&self) -> u64 {
        self.unreserved.saturating_sub(FREE_BYTES_MIN)
    }

    /// The bytes that running uploads have reserved for an import.
    pub fn reserved_for(&self, import: ImportId) -> u64 {
        let own = self
            .running
            .iter()
            .filter(|reservation| reservation.import == Some(import));
        own.map(|reservation| reservation.bytes).sum()
    }

    /// Reserves bytes until the result is dropped.
    #[must_use]
    pub fn reserve(mut self, bytes: u64, import: Option<ImportId>) -> Arc<Reservation> {
        let reservation = Arc::new(Reservation { bytes, import });
        self.all.push(Arc::downgrade(&reservation));
        reservation
    }
}

/// Reserves bytes for an upload of the household, or fails as a full disk does.
pub(crate) async fn reserve(ingest: &Ingest, bytes: u64) -> Result<Arc<Reservation>> {
    let space = Space::measure(ingest).await?;
    let kept_free = FREE_BYTES_MIN.min(space.total / SMALL_DISK_PARTS);
    if bytes > space.unreserved.saturating_sub(kept_free) {
        return Err(ingest.disk_full());
    }
    Ok(space.reserve(bytes, None))
}
