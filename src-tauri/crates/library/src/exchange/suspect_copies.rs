//! Copies that may be missing or damaged, although the ledger lists them. They are checked again
//! and repaired. If that fails, the ledger records them as lost, so that no device relies on them.
//!
//! Code that finds an original missing or damaged only reports it here. Reports from a short period
//! are checked together and recorded in one edit.

use std::collections::BTreeSet;
use std::time::Duration;

use kinfolio_catalog::{LibraryEdit, Photo, PhotoId, Placement};
use kinfolio_photos::original_check;
use tokio::sync::watch;

use super::placement;
use super::repair::repair_now;
use crate::background::{Change, Errors, Next, Worker};
use crate::bucket;
use crate::edit::{PHOTOS_PER_PAYLOAD, send};
use crate::error::LibraryError;
use crate::library::Library;

/// Time between the two checks of the bucket's copies.
const LOOK_AGAIN: Duration = Duration::from_secs(3);

/// Reports kept per kind. Further ones return when the file is read again, or with the next scrub.
const DOUBTS_MAX: usize = PHOTOS_PER_PAYLOAD;

/// The copies to check.
#[derive(Debug, Default)]
pub(crate) struct SuspectCopies {
    named: watch::Sender<Named>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Named {
    /// On this device.
    here: BTreeSet<PhotoId>,
    /// In the bucket.
    bucket: BTreeSet<PhotoId>,
}

impl SuspectCopies {
    /// Reports that this device's copy may be missing or damaged.
    pub(crate) fn here(&self, id: PhotoId) {
        self.add(|named| &mut named.here, id);
    }

    /// Reports that the bucket's copy may be missing or damaged.
    pub(crate) fn bucket(&self, id: PhotoId) {
        self.add(|named| &mut named.bucket, id);
    }

    fn add(&self, of: impl Fn(&mut Named) -> &mut BTreeSet<PhotoId>, id: PhotoId) {
        self.named.send_if_modified(|named| {
            let copies = of(named);
            copies.len() < DOUBTS_MAX && copies.insert(id)
        });
    }

    /// Changes with each new report.
    pub(crate) fn watch(&self) -> watch::Receiver<Named> {
        self.named.subscribe()
    }
}

/// Checks the reported copies.
#[derive(Default)]
pub(crate) struct Repairing {
    /// Those that could not be settled yet. `None` at the start.
    open: Option<Named>,
}

impl Worker for Repairing {
    const ERRORS: Errors = Errors::Log("cannot look up the originals that were lost here earlier");
    const CHANGES: &'static [Change] = &[Change::SuspectCopy];
    const COLLECT: Duration = Duration::from_secs(1);
    const PAUSES: (Duration, Duration) = (Duration::from_secs(10), Duration::from_secs(3600));
    /// Until then, the other devices are usually reachable.
    const DELAY: Duration = Duration::from_secs(2);

    async fn round(&mut self, library: &Library) -> Result<Next, LibraryError> {
        let open = match &mut self.open {
            Some(open) => open,
            None => self.open.insert(Named {
                here: lost_before(library).await?,
                ..Named::default()
            }),
        };
        library.suspect_copies().named.send_if_modified(|new| {
            open.here.append(&mut new.here);
            open.bucket.append(&mut new.bucket);
            false
        });
        if let Err(error) = open.settle(library).await {
            tracing::warn!(%error, "copies that may be damaged will be checked later");
        }
        Ok(match open.here.is_empty() && open.bucket.is_empty() {
            true => Next::Change,
            false => Next::Retry,
        })
    }
}

/// Originals that this device recently recorded as lost but should hold. They are tried again.
async fn lost_before(library: &Library) -> Result<BTreeSet<PhotoId>, LibraryError> {
    if placement(library) != Placement::All {
        return Ok(BTreeSet::new());
    }
    let here = library.device();
    let absent = library.read(move |catalog| Ok(catalog.absent(here)?));
    Ok(absent.await?.value.into_iter().take(DOUBTS_MAX).collect())
}

impl Named {
    /// Checks all reported copies. Those that remain must be tried again.
    async fn settle(&mut self, library: &Library) -> Result<(), LibraryError> {
        let here = self.settle_here(library).await;
        let bucket = self.settle_bucket(library).await;
        here.and(bucket)
    }

    /// Repairs the originals that this device should hold, or records them as lost.
    async fn settle_here(&mut self, library: &Library) -> Result<(), LibraryError> {
        let (mut lost, mut back) = (Vec::new(), Vec::new());
        for id in self.here.clone() {
            let Some((photo, held)) = look_up(library, id).await? else {
                self.here.remove(&id);
                continue;
            };
            let wanted = held || placement(library) == Placement::All;
            if !wanted && !library.originals().path(&id).is_file() {
                // It was dropped as planned.
                self.here.remove(&id);
                continue;
            }
            let whole = match repair_now(library, id).await {
                Ok(_) => is_whole(library, &photo).await?,
                Err(error @ (LibraryError::DiskFull { .. } | LibraryError::Closing)) => {
                    return Err(error);
                }
                // The function that failed has logged the error.
                Err(_) => false,
            };
            match (whole, held) {
                (true, true) => drop(self.here.remove(&id)),
                (true, false) => back.push(photo),
                (false, true) => lost.push(photo),
                (false, false) => {}
            }
        }
        if lost.is_empty() && back.is_empty() || !library.may_record() {
            return Ok(());
        }
        let _held = library.copies_lock().lock().await;
        let mut told = Vec::new();
        for photo in &lost {
            // It may have been downloaded in the meantime.
            if !is_whole(library, photo).await? {
                told.push(photo.id);
            }
        }
        record_lost(library, &told, None).await?;
        back.retain(|photo| library.originals().path(&photo.id).is_file());
        let back: Vec<_> = back.iter().map(|photo| photo.id).collect();
        placement::record(library, &back, &[]).await?;
        for id in back {
            self.here.remove(&id);
        }
        Ok(())
    }

    /// Records originals as lost in the bucket if two checks agree.
    async fn settle_bucket(&mut self, library: &Library) -> Result<(), LibraryError> {
        let Some(address) = library.bucket().name() else {
            self.bucket.clear();
            return Ok(());
        };
        for look in 0..2 {
            if self.bucket.is_empty() {
                bucket::found_missing(library, &self.bucket);
                return Ok(());
            }
            if look > 0 {
                tokio::time::sleep(LOOK_AGAIN).await;
            }
            for id in self.bucket.clone() {
                let stored = bucket::is_stored(library, id, &address).await?;
                let known = look_up(library, id).await?.filter(|_| stored);
                let lacks = match known {
                    Some((photo, _)) => bucket::lacks(library, id, photo.size).await?,
                    None => false,
                };
                if !lacks {
                    self.bucket.remove(&id);
                }
            }
        }
        // A device that may not write to the ledger shows them in its own status.
        bucket::found_missing(library, &self.bucket);
        let same = library.bucket().name().as_ref() == Some(&address);
        if self.bucket.is_empty() || !library.may_record() || !same {
            return Ok(());
        }
        let lost: Vec<_> = self.bucket.iter().copied().collect();
        record_lost(library, &lost, Some(address)).await?;
        bucket::request_check(library);
        self.bucket.clear();
        bucket::found_missing(library, &self.bucket);
        Ok(())
    }
}

/// A photo that was not purged, and whether this device is known to hold its original.
async fn look_up(library: &Library, id: PhotoId) -> Result<Option<(Photo, bool)>, LibraryError> {
    let here = library.device();
    let found = library.read(move |catalog| {
        let photo = catalog.photo(&id)?.filter(|photo| !photo.purged);
        let holders = catalog.holders(&id, &[here])?;
        Ok(photo.map(|photo| (photo, !holders.is_empty())))
    });
    Ok(found.await?.value)
}

/// Whether an original is here and its hash is right.
pub(super) async fn is_whole(library: &Library, photo: &Photo) -> Result<bool, LibraryError> {
    let (here, id, size) = (library.clone(), photo.id, photo.size);
    let inspect = move || Ok(original_check::inspect(here.originals(), id, size).is_none());
    library.blocking(inspect).await
}

/// Records which originals are lost on this device, or in the bucket with this address.
async fn record_lost(
    library: &Library,
    lost: &[PhotoId],
    bucket: Option<String>,
) -> Result<(), LibraryError> {
    for part in lost.chunks(PHOTOS_PER_PAYLOAD) {
        let edit = LibraryEdit::Lost {
            originals: part.to_vec(),
            bucket: bucket.clone(),
        };
        send(library, vec![edit.encode()]).await?;
        let place = bucket.as_deref().unwrap_or("this device");
        tracing::error!(
            count = part.len(),
            place,
            "originals are missing or damaged there; the ledger no longer lists these copies"
        );
    }
    Ok(())
}
