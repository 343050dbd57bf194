//! The worker that keeps stored previews up to date. After an update of Kinfolio, it redraws the previews that the new
//! version draws differently. It also makes the previews that new photos lack.
//!
//! It follows the catalogue's changes and saves how far it has come, so it costs little once all previews are current.

use std::time::Duration;

use kinfolio_catalog::{FileHash, Kind};
use kinfolio_core::error::{Code, Result, preview_error};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::Priority;
use kinfolio_stores::{OriginalError, PreviewError, PreviewSize, Renewed};
use tokio::time::{Instant, sleep};

use crate::{Replication, preview};

/// About how many photos are handled in one round.
const PAGE: usize = 500;

/// Checks one photo after the other. After drawing, it pauses for as long as the drawing took.
#[derive(Default)]
pub(crate) struct RenewingPreviews {
    /// The block up to which all photos were checked. `None` before the first round.
    done: Option<u64>,
}

impl Worker<Replication> for RenewingPreviews {
    const WORK: Work = Work::Optional;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("previews are not renewed yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog];
    /// There is no hurry, because new photos normally get their previews from the import or from `downloads.rs`.
    const COLLECT: Duration = Duration::from_secs(60);
    const DELAY: Duration = Duration::from_secs(15);

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let renewed_to = replication.stores().previews.renewed_to();
        let after = self.done.or(renewed_to);
        let page = replication.read(move |view| {
            let (ids, done) = view.snapshot().changed_since(after, PAGE)?;
            // An edit such as a new tag does not affect the previews.
            let ids = view.snapshot().read_since(ids, renewed_to)?;
            Ok((ids, done, done == view.height()))
        });
        let (ids, done, has_caught_up) = page.await?;
        for id in ids {
            renew(replication, id).await?;
        }
        self.done = done;
        if !has_caught_up {
            return Ok(Next::Now);
        }
        if let Some(height) = done.filter(|_| done != after) {
            let noted = replication.stores().previews.note_renewed(height);
            noted.map_err(|error| preview_error(replication.layout().root(), error))?;
        }
        Ok(Next::Change)
    }
}

/// Brings the previews of one photo up to date. If they and the original are missing, it tries to download them.
async fn renew(replication: &Replication, id: FileHash) -> Result<()> {
    let handle = replication.clone();
    let began = Instant::now();
    let renewed = replication.tasks().blocking(move || {
        let photo = handle.projection().view().photo(&id)?;
        let has_preview = |photo: &kinfolio_catalog::PhotoFile| {
            let metadata = &photo.metadata;
            !photo.purged && metadata.kind != Kind::File && !metadata.thumbhash.is_empty()
        };
        let Some(photo) = photo.filter(has_preview) else {
            return Ok(Renewed::Current);
        };
        match handle
            .stores()
            .previews
            .renew(&id, &handle.stores().originals, &photo.metadata)
        {
            // Repairing the original is left to the scrub and to those who read it.
            Err(PreviewError::Original(
                OriginalError::NotFound { .. } | OriginalError::Damaged { .. },
            )) => Ok(Renewed::Current),
            renewed => renewed.map_err(|error| preview_error(handle.layout().root(), error)),
        }
    });
    match renewed.await? {
        Renewed::Current => {}
        Renewed::Drawn => sleep(began.elapsed()).await,
        Renewed::Missing => {
            for size in [PreviewSize::Small, PreviewSize::Large] {
                match preview::fetch(replication, id, size, None, Priority::Background).await {
                    Err(error) if error.code() == Code::DiskFull => return Err(error),
                    // The preview comes when somebody opens the photo and a device has it.
                    _ => {}
                }
            }
        }
    }
    Ok(())
}
