//! Decides what is on the list of backed-up photos in a phone's app. The app deletes what is on that list when somebody
//! frees up space, and sends what is not. So a photo is listed only while it is safe. In a household with one PC and no
//! backup, nothing can become safe and the app would send all its photos with each backup, so one copy is enough there.
//!
//! A photo that is not safe yet is withheld. If a listed photo stops being safe, the app must not hear that it is
//! deleted, because the app would delete its own file. So it is told to clear the whole list, and gets it again without
//! that photo.
//!
//! The ledger records which photos each session lacks, so that one reset is enough and a photo is listed as soon as it
//! is safe, at any device.

use kinfolio_catalog::{FileHash, LibraryEdit, SenderId, UploadNote, View};
use kinfolio_core::copies::copy_counts::{self, CopyCounts};
use kinfolio_core::copies::safety::{self, CopyHolders, Safety};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit::send;

use crate::Phones;
use crate::uploads::Changes;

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

/// Whether an upload is on an app's list, and why not. The ledger stores these numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Listing {
    Listed = 0,
    /// The household has no copy.
    Lost = 1,
    /// The photo is not safe.
    Withheld = 2,
}

impl AppSession {
    /// Whether the app's list may have a photo that must not be on it.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn needs_reset(self, phones: &Phones) -> Result<bool> {
        Ok(!self.wrongly_listed(phones).await?.is_empty())
    }

    /// Records that the app has cleared its list.
    ///
    /// # Errors
    /// The ledger cannot write.
    pub async fn confirm_reset(self, phones: &Phones) -> Result<()> {
        let unlisted = self.wrongly_listed(phones).await?;
        let mut notes = vec![
            UploadNote::Synced(self.sender, self.number, 0),
            self.waiting_note(true),
        ];
        notes.extend(unlisted.iter().map(|(id, listing)| self.note(id, *listing)));
        record(phones, &notes).await
    }

    /// Call this before the app gets its changes. A new copy is no change of its photo, so the app would never hear
    /// that a photo has become safe, and would send it again and again. Noting its upload once more is a change.
    ///
    /// # Errors
    /// The ledger cannot write.
    pub async fn note_safe_photos(self, phones: &Phones) -> Result<()> {
        let holders = CopyHolders::of(phones);
        let read = move |view: &View| {
            let mut notes = Vec::new();
            if !self.is_waiting(view)? {
                return Ok(notes);
            }
            let last_upload_ms = view.last_upload(self.sender)?.unwrap_or_default();
            let mut is_waiting = false;
            for id in view.uploads(self.sender)? {
                let recorded = self.recorded(view, &id)?;
                if recorded == Listing::Listed || !view.contains_unpurged(&id)? {
                    continue;
                }
                is_waiting = true;
                match self.due(view, &holders, &id)? {
                    Listing::Listed if view.is_hidden(&id)? => {}
                    Listing::Listed => {
                        notes.push(UploadNote::Received(self.sender, id, last_upload_ms));
                    }
                    due => notes.extend((due != recorded).then(|| self.note(&id, due))),
                }
            }
            notes.extend((!is_waiting).then(|| self.waiting_note(false)));
            Ok(notes)
        };
        let notes: Vec<UploadNote> = phones.showing_hidden(true).read(read).await?;
        record(phones, &notes).await
    }

    /// Call this before the app gets a page. It takes the photos off the page that are not safe, and records what the
    /// app then has.
    ///
    /// A lost photo that was purged is taken off too, because the app would delete the last copy. Other sessions hear
    /// of that purge, because nothing records that the photo was lost then.
    ///
    /// # Errors
    /// The ledger cannot write.
    pub async fn prepare(self, phones: &Phones, mut page: Changes) -> Result<Changes> {
        let holders = CopyHolders::of(phones);
        let read = move |view: &View| {
            let mut notes = Vec::new();
            let mut is_withholding = false;
            for (photo, sha1) in std::mem::take(&mut page.photos) {
                let recorded = self.recorded(view, &photo.id)?;
                if recorded == Listing::Lost && photo.purged {
                    continue;
                }
                let due = self.due(view, &holders, &photo.id)?;
                notes.extend((due != recorded).then(|| self.note(&photo.id, due)));
                if due == Listing::Listed {
                    page.photos.push((photo, sha1));
                } else {
                    is_withholding = true;
                }
            }
            if is_withholding && !self.is_waiting(view)? {
                // It comes first, so that no photo is ever recorded as withheld without it.
                notes.insert(0, self.waiting_note(true));
            }
            Ok((page, notes))
        };
        let (page, notes) = phones.showing_hidden(true).read(read).await?;
        record(phones, &notes).await?;
        Ok(page)
    }

    /// The uploads that the app may have on its list although they must not be there, each with the reason.
    async fn wrongly_listed(self, phones: &Phones) -> Result<Vec<(FileHash, Listing)>> {
        copy_counts::refresh(phones).await?;
        let holders = CopyHolders::of(phones);
        let without_copy = phones
            .copies()
            .counts
            .borrow()
            .as_ref()
            .map(CopyCounts::without_copy);
        let has_unsafe = holders.has_second_holder()
            && safety::counts(phones).is_none_or(|counts| counts.one_copy > 0);
        if without_copy == Some(0) && !has_unsafe {
            return Ok(Vec::new());
        }
        let read = move |view: &View| {
            let synced = view.synced(self.sender, self.number)?.unwrap_or(0);
            let mut wrong = Vec::new();
            for id in view.uploads(self.sender)? {
                if self.recorded(view, &id)? != Listing::Listed {
                    continue;
                }
                match self.due(view, &holders, &id)? {
                    Listing::Listed => {}
                    // A new upload is not safe yet, but the app has not heard of it either.
                    Listing::Withheld if !was_added_by(view, &id, synced)? => {}
                    due => wrong.push((id, due)),
                }
            }
            Ok(wrong)
        };
        // Hidden photos too, because the phone may have the last copy.
        phones.showing_hidden(true).read(read).await
    }

    /// Whether an upload belongs on the list now. A deleted photo does, because it is listed as deleted.
    fn due(self, view: &View, holders: &CopyHolders, id: &FileHash) -> Result<Listing> {
        let Some(photo) = view.photo(id)?.filter(|photo| !photo.purged) else {
            return Ok(Listing::Listed);
        };
        let copies = holders.copies(view, id)?;
        if copies.count() == 0 {
            return Ok(Listing::Lost);
        }
        if photo.trashed || !holders.has_second_holder() {
            return Ok(Listing::Listed);
        }
        let mut is_safe = copies.safety == Safety::Safe;
        // A phone deletes a Live Photo together with its video.
        for file in view.files_of_photo(id)? {
            if is_safe && file != *id && view.is_from(self.sender, &file)? {
                is_safe = holders.copies(view, &file)?.safety == Safety::Safe;
            }
        }
        Ok(if is_safe {
            Listing::Listed
        } else {
            Listing::Withheld
        })
    }

    fn recorded(self, view: &View, photo: &FileHash) -> Result<Listing> {
        let number = view.synced(self.sender, self.key(photo))?;
        let mut unlisted = [Listing::Lost, Listing::Withheld].into_iter();
        Ok(unlisted
            .find(|listing| number == Some(*listing as u64))
            .unwrap_or(Listing::Listed))
    }

    /// It has the form of a session's position, with the listing as its height.
    fn note(self, photo: &FileHash, listing: Listing) -> UploadNote {
        UploadNote::Synced(self.sender, self.key(photo), listing as u64)
    }

    /// Whether the app lacks any upload. Other sessions need not go through their uploads.
    fn is_waiting(self, view: &View) -> Result<bool> {
        Ok(view.synced(self.sender, !self.number)? == Some(1))
    }

    fn waiting_note(self, is_waiting: bool) -> UploadNote {
        UploadNote::Synced(self.sender, !self.number, is_waiting.into())
    }

    /// Ids are hashes, so this is as unlikely to be the number of a session as another random number.
    fn key(self, photo: &FileHash) -> u64 {
        let beginning = photo.0.first_chunk().copied().unwrap_or_default();
        self.number ^ u64::from_be_bytes(beginning)
    }
}

/// Whether the ledger had this photo at `height`.
fn was_added_by(view: &View, id: &FileHash, height: u64) -> Result<bool> {
    let added = view.history(id)?.first().and_then(|entry| entry.height);
    Ok(added.is_some_and(|added| added <= height))
}

async fn record(phones: &Phones, notes: &[UploadNote]) -> Result<()> {
    if !notes.is_empty() {
        let edit = |some: &[UploadNote]| LibraryEdit::Uploads(some.to_vec()).encode();
        send(phones, notes.chunks(NOTES_PER_EDIT).map(edit).collect()).await?;
    }
    Ok(())
}
