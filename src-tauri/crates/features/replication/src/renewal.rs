//! Renews previews: after an update, those that this version draws differently, and those that new photos lack.
//! Follows the changes of photos, so that it costs little once all previews are as they should be.

use std::time::Duration;

use kinfolio_catalog::{FileHash, Kind};
use kinfolio_core::error::{Code, Result, preview_error};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_node::Priority;
use kinfolio_stores::{OriginalError, PreviewError, PreviewSize, Renewed};
use tokio::time::{Instant, sleep};

use crate::{Replication, preview};

/// Photos that are looked up at once.
const PAGE: usize = 500;

/// Looks at one photo after the other, and rests as long as drawing takes.
#[derive(Default)]
pub(crate) struct RenewingPreviews {
    /// The block up to which all photos were looked at.
    done: Option<u64>,
}

impl Worker<Replication> for RenewingPreviews {
    const WORK: Work = Work::Optional;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Replication> = Errors::Log("previews are not renewed yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalogue];
    /// New photos get their previews in other ways.
    const COLLECT: Duration = Duration::from_secs(60);
    const DELAY: Duration = Duration::from_secs(15);

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        let renewed_to = replication.stores().previews.renewed_to();
        let after = self.done.or(renewed_to);
        let page = replication.read(move |view| {
            let (ids, done) = view.snapshot().changed_since(after, PAGE)?;
            let ids = view.snapshot().read_since(ids, renewed_to)?;
            Ok((ids, done, done == view.height()))
        });
        let (ids, done, is_all) = page.await?;
        for id in ids {
            renew(replication, id).await?;
        }
        self.done = done;
        if !is_all {
            return Ok(Next::Now);
        }
        if let Some(height) = done.filter(|_| done != after) {
            let noted = replication.stores().previews.note_renewed(height);
            noted.map_err(|error| preview_error(replication.layout().root(), error))?;
        }
        Ok(Next::Change)
    }
}

async fn renew(replication: &Replication, id: FileHash) -> Result<()> {
    let here = replication.clone();
    let began = Instant::now();
    let renewed = replication.tasks().blocking(move || {
        let photo = here.projection().view().photo(&id)?;
        let has_preview = |photo: &kinfolio_catalog::PhotoFile| {
            let metadata = &photo.metadata;
            !photo.purged && metadata.kind != Kind::File && !metadata.thumbhash.is_empty()
        };
        let Some(photo) = photo.filter(has_preview) else {
            return Ok(Renewed::Current);
        };
        match here
            .stores()
            .previews
            .renew(&id, &here.stores().originals, &photo.metadata)
        {
            // Somebody else repairs the original.
            Err(PreviewError::Original(
                OriginalError::NotFound { .. } | OriginalError::Damaged { .. },
            )) => Ok(Renewed::Current),
            renewed => renewed.map_err(|error| preview_error(here.layout().root(), error)),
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
