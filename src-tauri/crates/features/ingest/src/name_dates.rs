//! A worker that dates the photos from WhatsApp that releases before 0.5 have left under *No date*.
//!
//! `IMG-20200220-WA0001.jpg` has its day in its name. If the file's modification time was on that day too, those
//! releases recorded the modification time as the source of the date, and such a photo counts as undated.
//!
//! The records have all that is needed, so no original is read. The worker looks at the undated photos once after each
//! start, because a PC with an earlier release may have added more.

use std::time::Duration;

use kinfolio_catalog::{FeatureLevel, LibraryEdit, NAME_DATE_REVISION, READING_REVISION, View};
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::{send, undoable_context};
use kinfolio_stores::dated_by_name;

use crate::Ingest;

/// The number of records that are read at once, and of edits that are sent together.
const STEP: usize = 256;

pub(crate) struct DatingByNames;

impl Worker<Ingest> for DatingByNames {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Ingest> =
        Errors::Log("photos of an earlier version are not dated by their names yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];
    const DELAY: Duration = Duration::from_secs(5);

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        // `belongs` is false on a restored device, which is no member before its first edit.
        let is_ready = ingest.belongs() && ingest.node().status().quorum;
        if !is_ready || feature_level::level(ingest)? < FeatureLevel::READ_AGAIN {
            return Ok(Next::Retry);
        }
        // All edits share one context, so that one undo takes back all dates.
        let context = undoable_context();
        for edits in ingest.read(edits).await?.chunks(STEP) {
            send(
                ingest,
                edits.iter().map(|edit| edit.encode_on(context)).collect(),
            )
            .await?;
        }
        Ok(Next::Done)
    }
}

/// One edit for each undated photo whose name has a date.
fn edits(view: &View) -> Result<Vec<LibraryEdit>> {
    let undated = view.undated(0, usize::MAX, false)?;
    let mut edits = Vec::new();
    for rows in undated.chunks(STEP) {
        for photo in view.photos(&Vec::from_iter(rows.iter().map(|row| row.id)))? {
            let Some(metadata) = dated_by_name(&photo.name, &photo.metadata) else {
                continue;
            };
            // `reread.rs` reads a photo with a lower revision again first. A photo with a higher revision was dated
            // here before, and a person has undone that.
            if view.snapshot().reading_revision(&photo.id)? == Some(READING_REVISION) {
                edits.push(LibraryEdit::Reread {
                    revision: NAME_DATE_REVISION,
                    photos: vec![photo.id],
                    metadata: Some(Box::new(metadata)),
                });
            }
        }
    }
    Ok(edits)
}
