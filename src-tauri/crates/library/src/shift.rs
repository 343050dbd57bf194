//! Corrects a camera clock that was wrong: moves the capture times of many photos by the same amount.
//!
//! The ledger stores each new time, not the amount. If two devices correct the same photos without knowing of each
//! other, the photos move once.

use kinfolio_catalog::{LibraryEdit, PhotoChange, PhotoFile, Precision, WallTime};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::{Selection, resolve};
use kinfolio_core::writing::submit::Done;

use crate::Library;
use crate::action::Action;
use crate::edit::Share;

/// Most files in one shift. Each needs an edit of its own, and all have to fit one batch of 4 MiB.
pub const FILES_MAX: usize = 30_000;

const DAY_MS: i64 = 86_400_000;

/// Moves the capture times of `selection`, all or none, as one action. Photos whose time is not known exactly enough
/// for this amount stay as they are, and are not counted.
///
/// # Errors
/// A photo is unknown, there are more than [`FILES_MAX`], the query is invalid, or the
/// ledger cannot write.
pub async fn apply(
    library: &Library,
    selection: Selection,
    by_ms: i64,
    share: Share,
) -> Result<Done> {
    // Two shifts at the same time would begin from the same times.
    let _alone = library.core().writing().exclusive().await;
    let whole_photos = resolve(library.searcher(), selection).await?;
    if whole_photos.files.len() > FILES_MAX {
        let given = whole_photos.files.len() as u64;
        let max = FILES_MAX as u64;
        return Err(LibraryError::TooManyPhotos { given, max });
    }
    let read = library.core().read(move |view| {
        let mut edits = Vec::new();
        for id in &whole_photos.files {
            let Some(taken_at) = view.photo(id)?.and_then(|photo| shifted(&photo, by_ms)) else {
                continue;
            };
            let change = PhotoChange {
                taken_at: Some(taken_at),
                ..PhotoChange::default()
            };
            edits.push(LibraryEdit::Change {
                photos: vec![*id],
                change,
            });
        }
        let stay = (whole_photos.files.len() - edits.len()) as u64;
        let photos = whole_photos
            .count
            .saturating_sub(stay)
            .max(u64::from(!edits.is_empty()));
        Ok((edits, photos))
    });
    let (edits, photos) = read.await?;
    let action = Action::on_chosen(library, edits, share)?;
    action.write_locked(library, photos).await
}

/// The new time. With a position, it gets the UTC offset that was in force there, which daylight saving may change.
fn shifted(photo: &PhotoFile, by_ms: i64) -> Option<WallTime> {
    let old = photo.taken_at;
    let wall_ms = old.wall_ms.saturating_add(by_ms);
    let offset_minutes = match old.precision {
        _ if by_ms == 0 => return None,
        Precision::Time => {
            let local = photo
                .position
                .and_then(|at| kinfolio_places::offset_of_wall(at.lat, at.lon, wall_ms));
            local.or(old.offset_minutes)
        }
        Precision::Day if by_ms % DAY_MS == 0 => None,
        Precision::Day | Precision::Month | Precision::Year => return None,
    };
    Some(
        WallTime {
            wall_ms,
            offset_minutes,
            ..old
        }
        .clamped(),
    )
}

#[cfg(test)]
mod tests {
    use kinfolio_catalog::FileHash;
    use kinfolio_core::writing::submit::undoable_context;

    use super::*;

    #[test]
    fn the_maximum_number_of_files_fits_in_one_batch() {
        let taken_at = Some("0001-01-01T00:00:00.001-11:30".parse().unwrap());
        let photos = vec![FileHash([9; 32])];
        let change = PhotoChange {
            taken_at,
            ..PhotoChange::default()
        };
        let payload = LibraryEdit::Change { photos, change }.encode_on(undoable_context());
        assert!(
            (payload.len() + 8) * FILES_MAX < 4 << 20,
            "{}",
            payload.len()
        );
    }
}
