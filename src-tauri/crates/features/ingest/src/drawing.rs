//! Draws the previews of photos that were recorded without them, which are called *undrawn*.
//!
//! Decoding a HEIC photo takes far longer than storing it, so an import stores all files first. The catalogue lists the
//! undrawn photos, so none is forgotten if an import ends early or its device is lost.
//!
//! Who draws the previews depends on how the photo came:
//!
//! - An import that a person has started draws them itself, and ends only then.
//! - After an import from a watched folder, or one that was cancelled or interrupted, `DrawingLeftovers` draws them.
//!   While that device is off, any other device with the original does. A restored device draws only the photos that
//!   are opened, until a person changes something on it.
//! - Uploads get their previews at once. So do imports on a device that keeps only some originals, or below feature
//!   level 3.
//!
//! An undrawn photo has an empty thumbhash. A request for its thumbnail waits for the real preview, unless the request
//! has `placeholder=true` and the file contains a small picture of the same shape. That picture can be wrong or show
//! what was cropped away, so it is never stored. The viewer, links, other devices, recognition and look-alikes never
//! use it.

use std::collections::VecDeque;
use std::iter;
use std::panic::resume_unwind;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{StreamExt, stream};
use kinfolio_catalog::{Drawing, FileHash, LibraryEdit, Placement};
use kinfolio_core::error::{Code, Result, preview_error};
use kinfolio_core::household::peers::within_reach;
use kinfolio_core::household::settings;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_stores::{OriginalError, PreviewError, PreviewSize};
use parking_lot::Mutex;
use tokio::sync::watch;
use tokio::time::Instant;

use crate::Ingest;
use crate::batch::Batch;

/// The most photos that are drawn ahead of the others, which is about as many as a screen shows.
const VIEWED_MAX: usize = 100;

/// Drawing stops after this many previews could not be stored, because the rest would probably be decoded in vain.
const FAILURES_MAX: usize = 100;

/// The pause before photos whose originals could not be read are tried again.
const UNREADABLE_PAUSE: Duration = Duration::from_secs(30);

/// The undrawn photos that somebody is looking at. They are drawn before all others.
#[derive(Default)]
pub(crate) struct ViewedPhotos {
    /// The photos whose placeholders (the small pictures inside their files) were requested, the latest first.
    photos: Mutex<VecDeque<FileHash>>,
    /// Wakes [`DrawingLeftovers`].
    wake: watch::Sender<()>,
}

/// Whether an import may record photos before their previews are drawn. A device that keeps only some originals may
/// not, because it could drop an original before it has drawn the previews.
pub(crate) fn may_defer(ingest: &Ingest) -> bool {
    settings::placement(ingest) == Placement::All
}

/// Returns the small picture inside an undrawn photo that this device has added, and moves the photo to the front of
/// the queue for drawing. `None` for other photos, and if the file has no such picture or the real preview exists.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn placeholder(ingest: &Ingest, id: FileHash) -> Result<Option<Bytes>> {
    let here = ingest.clone();
    ingest
        .read(move |view| {
            if !view.photo(&id)?.is_some_and(|photo| {
                photo.metadata.is_undrawn && !photo.purged && photo.added_by == here.device()
            }) {
                return Ok(None);
            }
            let mut photos = here.state.viewed.photos.lock();
            photos.retain(|other| *other != id);
            photos.push_front(id);
            photos.truncate(VIEWED_MAX);
            drop(photos);
            let previews = &here.stores().previews;
            let is_drawn = previews.path(&id, PreviewSize::Small).is_file();
            wake(&here);
            Ok(if is_drawn {
                None
            } else {
                previews.placeholder(&id, &here.stores().originals)
            })
        })
        .await
}

/// Makes [`DrawingLeftovers`] look for work.
pub(crate) fn wake(ingest: &Ingest) {
    ingest.state.viewed.wake.send_replace(());
}

/// Yields `photos`, but before each of them all the photos that somebody is looking at by then.
pub(crate) fn viewed_first(
    ingest: &Ingest,
    mut photos: impl Iterator<Item = FileHash>,
) -> impl Iterator<Item = FileHash> {
    let viewed = || ingest.state.viewed.photos.lock().pop_front();
    iter::from_fn(move || viewed().or_else(|| photos.next()))
}

/// Draws the previews of `photos` in parallel, and records the results.
///
/// A photo whose original cannot be read stays undrawn, which is no error. If previews cannot be stored, the other
/// photos are still drawn and the error is returned at the end. Only a full disk or [`FAILURES_MAX`] errors end the
/// work early.
pub(crate) async fn draw_all(
    ingest: &Ingest,
    photos: impl Iterator<Item = FileHash> + Send,
) -> Result<()> {
    let mut drawn = stream::iter(photos)
        .map(|id| {
            let here = ingest.clone();
            ingest.tasks().spawn_bulk(async move {
                here.clone()
                    .tasks()
                    .blocking(move || Ok((id, draw(&here, id)?)))
                    .await
            })
        })
        .buffer_unordered(ingest.threads())
        .boxed();
    let mut batch = Batch::default();
    let mut failures = Vec::new();
    while let Some(next) = drawn.next().await {
        match next.unwrap_or_else(|ended| resume_unwind(ended.into_panic())) {
            Ok((id, Some(drawing))) => {
                batch.push(id, LibraryEdit::Drawn(id, drawing).encode(), Instant::now());
            }
            Ok((_, None)) => {}
            Err(error) if error.code() == Code::DiskFull || failures.len() >= FAILURES_MAX => {
                return Err(error);
            }
            Err(error) => failures.push(error),
        }
        if batch.is_due(Instant::now(), false) {
            send(ingest, batch.payloads().to_vec()).await?;
            batch.take();
        }
    }
    if !batch.ids().is_empty() {
        send(ingest, batch.payloads().to_vec()).await?;
    }
    failures.pop().map_or(Ok(()), Err)
}

/// Draws the previews of one photo. `None` if it needs none or its original cannot be read. It blocks.
fn draw(ingest: &Ingest, id: FileHash) -> Result<Option<Drawing>> {
    let photo = ingest.projection().view().photo(&id)?;
    let Some(photo) = photo.filter(|photo| photo.metadata.is_undrawn && !photo.purged) else {
        return Ok(None);
    };
    let previews = &ingest.stores().previews;
    let failed = |error| preview_error(ingest.layout().root(), error);
    match previews.drawing(&id, &ingest.stores().originals, photo.metadata.orientation) {
        Ok(drawing) if ingest.projection().view().contains_unpurged(&id)? => Ok(Some(drawing)),
        // previews.remove => The photo was purged while it was drawn, so the new previews must not stay on disk.
        Ok(_) => previews.remove(&id).map(|()| None).map_err(failed),
        Err(PreviewError::Original(error)) => {
            if matches!(error, OriginalError::Damaged { .. }) {
                ingest.copies().suspects.here(id);
            }
            Ok(None)
        }
        Err(error) => Err(failed(error)),
    }
}

/// The worker that draws the photos that somebody is looking at. While no import runs, it also draws the other undrawn
/// photos of this device, and those of devices that are out of reach.
#[derive(Default)]
pub(crate) struct DrawingLeftovers {
    /// When a round last ended with photos that it could not draw.
    incomplete_at: Option<Instant>,
}

impl Worker<Ingest> for DrawingLeftovers {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Ingest> = Errors::Log("some previews are not drawn yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_millis(200);

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.state.viewed.wake.subscribe())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        if !ingest.may_record() {
            return Ok(Next::Change);
        }
        self.incomplete_at
            .take_if(|at| at.elapsed() >= UNREADABLE_PAUSE);
        let photos = if self.incomplete_at.is_some() || ingest.is_importing() {
            Vec::new()
        } else {
            leftovers(ingest).await?
        };
        // The round stops when an import starts or a further device comes into reach. That device may have added the
        // photos, and draws them itself.
        let others = within_reach(ingest, None).len();
        let goes_on = || !ingest.is_importing() && within_reach(ingest, None).len() <= others;
        let readable = photos
            .clone()
            .into_iter()
            .filter(|id| ingest.stores().originals.can_read(id));
        draw_all(
            ingest,
            viewed_first(ingest, readable.take_while(|_| goes_on())),
        )
        .await?;
        // A whole round has drawn none of the photos, so trying again at once would not help.
        if !photos.is_empty() && goes_on() && leftovers(ingest).await? == photos {
            self.incomplete_at = Some(Instant::now());
        }
        Ok(self
            .incomplete_at
            .map_or(Next::Change, |_| Next::Within(UNREADABLE_PAUSE)))
    }
}

/// The undrawn photos that this device or a device out of reach has added.
async fn leftovers(ingest: &Ingest) -> Result<Vec<FileHash>> {
    let others = within_reach(ingest, None);
    ingest
        .read(move |view| {
            let mut photos = Vec::new();
            for (device, _) in view.devices()? {
                if !others.contains(&device) {
                    photos.extend(view.undrawn(device)?);
                }
            }
            Ok(photos)
        })
        .await
}
