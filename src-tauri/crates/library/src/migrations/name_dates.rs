//! Dates the photos from WhatsApp that versions before 0.5 have left under *No date*.
//!
//! `IMG-20200220-WA0001.jpg` has its day in its name. If the file's modification time was on that day too, those
//! versions recorded the modification time as the source of the date, and such a photo counts as undated. The records
//! have all that is needed, so no original is read.

use kinfolio_catalog::{LibraryEdit, NAME_DATE_REVISION, View};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::{send, undoable_context};
use kinfolio_stores::dated_by_name;

/// The number of records that are read at once, and of edits that are sent together.
const STEP: usize = 256;

pub(super) async fn record(core: &Core) -> Result<bool> {
    if !core.may_record() || !has_caught_up(core) {
        return Ok(false);
    }
    // All edits share one context, so that one undo takes back all dates.
    let context = undoable_context();
    for edits in core.read(edits).await?.chunks(STEP) {
        let payloads = edits.iter().map(|edit| edit.encode_on(context));
        send(core, payloads.collect()).await?;
    }
    Ok(true)
}

/// Whether the catalogue has all that the household has decided. A PC that has just joined would otherwise miss photos,
/// or repeat dates that a person has undone in a later block.
fn has_caught_up(core: &Core) -> bool {
    let status = core.node().status();
    let reachable = status.members.iter().filter(|member| member.reachable);
    let mut tips = reachable.filter_map(|member| member.tip);
    status.quorum && tips.all(|tip| tip.height <= core.projection().height())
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
            // `ingest/reread.rs` reads a photo with a lower revision again, and so dates it. A photo with a higher
            // revision was dated before, and a person has undone that.
            if view.snapshot().reading_revision(&photo.id)? == Some(NAME_DATE_REVISION - 1) {
                edits.push(LibraryEdit::Reread {
                    revision: NAME_DATE_REVISION,
                    photos: vec![photo.id],
                    metadata: Some(Box::new(metadata)),
                    details: None,
                });
            }
        }
    }
    Ok(edits)
}
