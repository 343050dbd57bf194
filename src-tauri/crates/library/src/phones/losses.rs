//! Makes a phone's app send lost photos again. The app does not send what is in its list of backed up photos. It must
//! not hear that such a photo is deleted, because it would delete its own file, which is the last copy. So it is told
//! to clear the whole list, and gets it again without the lost photos.
//!
//! The ledger records which lost photos each session has forgotten, so that one reset is enough, at any device.

use kinfolio_catalog::{FileHash, LibraryEdit, SenderId, UploadNote, View};
use kinfolio_core::copies::copy_counts;
use kinfolio_core::copies::safety::CopyHolders;
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::send;

use super::uploads::Changes;
use crate::Library;

/// Keeps an edit small when a whole disk is lost.
const NOTES_PER_EDIT: usize = 1000;

/// One sign-in of a sender's app, which has its own list.
#[derive(Clone, Copy, Debug)]
pub struct AppSession {
    /// The phone.
    pub sender: SenderId,
    /// The random number from signing in.
    pub number: u64,
}

impl AppSession {
    /// Whether the app's list may have a photo of which no copy is left.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn needs_reset(self, library: &Library) -> Result<bool> {
        Ok(!self.unreported_losses(library).await?.is_empty())
    }

    /// Records that the app has cleared its list.
    ///
    /// # Errors
    /// The ledger cannot write.
    pub async fn confirm_reset(self, library: &Library) -> Result<()> {
        let lost = self.unreported_losses(library).await?;
        let mut notes = vec![
            UploadNote::Synced(self.sender, self.number, 0),
            UploadNote::Synced(self.sender, self.reset_key(), 1),
        ];
        notes.extend(lost.iter().map(|id| self.note(id, true)));
        record(library, &notes).await
    }

    /// Call this before the app gets its changes. A new copy is no change of its photo, so the app would never hear
    /// that a forgotten photo is back, and would send it again and again. Noting its upload once more is a change.
    ///
    /// # Errors
    /// The ledger cannot write.
    pub async fn note_returned_photos(self, library: &Library) -> Result<()> {
        let places = CopyHolders::of(library.core());
        let read = move |view: &View| {
            let mut notes = Vec::new();
            if view.synced(self.sender, self.reset_key())?.is_none() {
                return Ok(notes);
            }
            let last_upload_ms = view.last_upload(self.sender)?.unwrap_or_default();
            for id in view.uploads(self.sender)? {
                if self.has_forgotten(view, &id)?
                    && view.contains_unpurged(&id)?
                    && !view.is_hidden(&id)?
                    && !places.lacks_copy(view, &id)?
                {
                    notes.push(UploadNote::Received(self.sender, id, last_upload_ms));
                }
            }
            Ok(notes)
        };
        let notes: Vec<UploadNote> = library.with_hidden().core().read(read).await?;
        record(library, &notes).await
    }

    /// Call this before the app gets a page. A forgotten photo that is back needs another reset if it is lost again.
    /// A forgotten one that was purged is taken off the page, because the app would delete the last copy. Other
    /// sessions hear of that purge, because nothing records that the photo was lost then.
    ///
    /// # Errors
    /// The ledger cannot write.
    pub async fn prepare(self, library: &Library, mut page: Changes) -> Result<Changes> {
        let read = move |view: &View| {
            let mut notes = Vec::new();
            for (photo, sha1) in std::mem::take(&mut page.photos) {
                if self.has_forgotten(view, &photo.id)? {
                    if photo.purged {
                        continue;
                    }
                    notes.push(self.note(&photo.id, false));
                }
                page.photos.push((photo, sha1));
            }
            Ok((page, notes))
        };
        let (page, notes) = library.core().read(read).await?;
        record(library, &notes).await?;
        Ok(page)
    }

    /// The uploads of which no copy is left, and which the app has not forgotten yet.
    async fn unreported_losses(self, library: &Library) -> Result<Vec<FileHash>> {
        copy_counts::refresh(library.core()).await?;
        let has_losses = library
            .core()
            .copies()
            .counts
            .borrow()
            .as_ref()
            .is_none_or(|counts| counts.without_copy() > 0);
        if !has_losses {
            return Ok(Vec::new());
        }
        let places = CopyHolders::of(library.core());
        let read = move |view: &View| {
            let mut lost = Vec::new();
            for id in view.uploads(self.sender)? {
                if places.lacks_copy(view, &id)? && !self.has_forgotten(view, &id)? {
                    lost.push(id);
                }
            }
            Ok(lost)
        };
        // Hidden photos too, because the phone may have the last copy.
        library.with_hidden().core().read(read).await
    }

    fn has_forgotten(self, view: &View, photo: &FileHash) -> Result<bool> {
        Ok(view.synced(self.sender, self.key(photo))? == Some(1))
    }

    /// It has the form of a session's position, which devices of all versions store. Its height is 1 or 0.
    fn note(self, photo: &FileHash, is_forgotten: bool) -> UploadNote {
        UploadNote::Synced(self.sender, self.key(photo), is_forgotten.into())
    }

    /// Marks a session that was ever reset, so that the others need not go through their uploads.
    fn reset_key(self) -> u64 {
        !self.number
    }

    /// Ids are hashes, so this is as unlikely to be the number of a session as another random number.
    fn key(self, photo: &FileHash) -> u64 {
        let beginning = photo.0.first_chunk().copied().unwrap_or_default();
        self.number ^ u64::from_be_bytes(beginning)
    }
}

async fn record(library: &Library, notes: &[UploadNote]) -> Result<()> {
    if !notes.is_empty() {
        let edit = |some: &[UploadNote]| LibraryEdit::Uploads(some.to_vec()).encode();
        send(
            library.core(),
            notes.chunks(NOTES_PER_EDIT).map(edit).collect(),
        )
        .await?;
    }
    Ok(())
}
