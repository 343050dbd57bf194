//! Decides what it means for a photo that another program has written into its file, so that the file has new bytes.
//!
//! [`Admission::find_earlier`] finds the file that the new file has replaced. [`Admission::decide_inheritance`] decides
//! whether the new file becomes a version of that photo, and [`Admission::apply_inheritance`] carries that out.
//! `known_files.rs` handles the changes that bring no new bytes.
//!
//! A changed file must never reveal a photo. If somebody hides a photo and Lightroom then writes a star into its file,
//! the new bytes must not appear in the timeline as a new photo. So a file that cannot become a version still inherits
//! whether the earlier photo is hidden or archived, and follows it into the trash if it is the same shot.
//!
//! The same change on two PCs counts once. If their files differ, each file is a version with an entry in the history.
//! A change that names the id of an earlier version applies to the photo. Undoing a value that a person has set does
//! not bring back a value that the file got in between.

use crate::replacement::Relation;
use kinfolio_catalog::{
    FileChange, FileHash, FileValues, LibraryEdit, PhotoAdded, PhotoChange, PictureEdit, View,
    version,
};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_formats::names::escaped_path;
use kinfolio_ingest_pipeline::{Prepared, SourceFile};
use kinfolio_messages::Message;
use tokio::time::Instant;

use super::Admission;
use crate::messages;
use crate::remark::Remark;
use crate::versions::{self, ArrivedFile, EarlierFile, NewFile};

/// What a new file inherits from the earlier file whose place it has taken.
pub(super) enum Inheritance {
    /// The file is another shot and inherits nothing, as when a card uses a name again.
    Nothing,
    /// The file becomes a photo of its own, which is hidden or archived if the earlier photo is.
    State {
        /// Whether the new photo is listed in the folder of the earlier photo.
        takes_folder: bool,
        /// Whether the new photo follows the earlier photo into the trash.
        goes_to_trash: bool,
    },
    /// The file becomes a version of the earlier photo. These are the values in the file and its sidecars.
    Version(Box<FileValues>),
}

impl Admission {
    /// Finds the file that a new file has replaced, and queues the entry for the new file's path. Also returns whether
    /// the new photo must be hidden, because it is a copy of a hidden photo or may be an edit of a purged one.
    pub(super) async fn find_earlier(
        &mut self,
        file: &mut Prepared,
    ) -> Result<(Option<EarlierFile>, bool)> {
        let view = self.ingest.projection().view();
        let same_picture = versions::with_picture_of(&view, file.id, &file.metadata)?;
        let mut is_copy_of_hidden = false;
        for id in &same_picture {
            if view.is_hidden(id)?
                && let Some(hidden) = view.photo(id)?
            {
                is_copy_of_hidden |= versions::is_copy(&hidden, &file.metadata);
            }
        }
        // Another program may have compressed a hidden photo again and moved it, which leaves only its name and capture
        // time to recognise it by. No person looks at what background work imports, so that is enough to hide it.
        if self.policy.is_automatic()
            && let Some(ms) = versions::recorded_ms(&file.metadata)
        {
            let shots = match &mut self.hidden_shots {
                Some(shots) => shots,
                unread => unread.insert(versions::hidden_shots(&view)?),
            };
            is_copy_of_hidden |= shots.contains(&(file.name.clone(), ms));
        }
        drop(view);
        let earlier = self.look_for_earlier(file, &same_picture).await?;
        // A version shares the visibility of its own photo, whatever other copies of the picture are hidden.
        let is_version = earlier
            .as_ref()
            .is_some_and(|earlier| earlier.relation == Relation::Version && earlier.may_join);
        // A purged photo has no preview to compare with, so only a person can tell whether this is its edit.
        let may_be_purged = earlier
            .as_ref()
            .is_some_and(|earlier| earlier.photo.purged && earlier.relation == Relation::Unclear);
        let is_in_doubt = may_be_purged && !self.policy.rights.restores_purged;
        if is_in_doubt {
            file.described.doubt_visibility();
        }
        let must_hide = is_copy_of_hidden && !is_version || is_in_doubt;
        Ok((earlier, must_hide))
    }

    /// Looks for the replaced file: among the earlier uploads of a phone, or else by the file's path. `same_picture`
    /// are the other files with its picture data.
    async fn look_for_earlier(
        &mut self,
        file: &mut Prepared,
        same_picture: &[FileHash],
    ) -> Result<Option<EarlierFile>> {
        if self.policy.origin.sender().is_some() {
            let (here, origin, file) = (
                self.ingest.clone(),
                self.policy.origin.clone(),
                file.clone(),
            );
            let path = self.policy.inbox_path.clone();
            let find = move |view: &View| {
                versions::sent_before(&here, view, &origin, &file, path.as_deref())
            };
            return self.ingest.read(find).await;
        }
        let Some(source) = file
            .source
            .as_mut()
            .filter(|_| self.policy.origin.sees_hidden())
        else {
            return Ok(None);
        };
        let (key, _) = self.paths.queue_source(&self.ingest, file.id, source)?;
        let source = source.clone();
        // This is the usual case, an unknown picture at an unknown path, and it needs no further read of the catalogue.
        if same_picture.is_empty() && versions::at_path(&self.ingest, &key)?.is_empty() {
            return Ok(None);
        }
        let here = self.ingest.clone();
        let file = file.clone();
        let is_automatic = self.policy.is_automatic();
        let find = move |view: &View| {
            let arrived = ArrivedFile {
                file: NewFile::of(&file),
                source: &source,
                key,
                folder: &file.folder,
                is_automatic,
            };
            versions::find_replaced(&here, view, &arrived)
        };
        self.ingest.read(find).await
    }

    /// Decides what the `record` of a new file inherits from the `earlier` file. This changes nothing.
    pub(super) fn decide_inheritance(
        &self,
        record: &PhotoAdded,
        earlier: &EarlierFile,
        source: Option<&SourceFile>,
    ) -> Result<Inheritance> {
        let photo = &earlier.photo;
        let was_in_place = self.ingest.stores().folders.contains(&photo.id);
        if earlier.relation == Relation::Other && !was_in_place {
            return Ok(Inheritance::Nothing);
        }
        // The values together with the sidecars are preferred. But a record without contents has no values at all,
        // and cannot be a version.
        let own_values = record.metadata.contents.as_ref().map(|all| &all.values);
        let values = source
            .and_then(|file| file.values.as_ref())
            .filter(|_| own_values.is_some())
            .or(own_values);
        let is_version = earlier.is_same_shot() && earlier.may_join && !photo.purged;
        if let Some(values) = values.filter(|_| is_version) {
            return Ok(Inheritance::Version(Box::new(values.clone())));
        }
        // If the new file is in a further folder of the photo, the photo's first folder belongs to another file.
        let takes_folder = was_in_place && !photo.other_folders.contains(&record.folder);
        let is_restored = photo.purged && self.policy.rights.restores_purged;
        let goes_to_trash = earlier.is_same_shot() && photo.trashed && !is_restored;
        Ok(Inheritance::State {
            takes_folder,
            goes_to_trash,
        })
    }

    /// Carries out what [`Admission::decide_inheritance`] has decided. Returns the edit that moves the new photo to the
    /// trash, if it needs one. That edit has to follow the record.
    pub(super) fn apply_inheritance(
        &mut self,
        inheritance: Inheritance,
        record: &mut PhotoAdded,
        earlier: &EarlierFile,
        source: Option<&SourceFile>,
    ) -> Result<Option<LibraryEdit>> {
        let photo = &earlier.photo;
        if !matches!(inheritance, Inheritance::Nothing) {
            // A version needs these flags too, because a device that does not know versions shows it as a photo.
            record.hidden |= photo.hidden;
            record.archived |= photo.archived;
        }
        match inheritance {
            Inheritance::Nothing => Ok(None),
            Inheritance::State {
                takes_folder,
                goes_to_trash,
            } => {
                if takes_folder {
                    record.folder.clone_from(&photo.folder);
                }
                Ok(goes_to_trash.then(|| LibraryEdit::Change {
                    photos: vec![record.id],
                    change: PhotoChange {
                        trash: Some(true),
                        ..PhotoChange::default()
                    },
                }))
            }
            Inheritance::Version(values) => {
                self.make_version(record, earlier, *values, source)?;
                Ok(None)
            }
        }
    }

    /// Turns the `record` of a new file with these `values` into a version of the `earlier` photo.
    fn make_version(
        &mut self,
        record: &mut PhotoAdded,
        earlier: &EarlierFile,
        values: FileValues,
        source: Option<&SourceFile>,
    ) -> Result<()> {
        let photo = &earlier.photo;
        assert!(
            earlier.is_same_shot() && earlier.may_join && !photo.purged,
            "only the same shot may become a version, and never of a purged photo"
        );
        let sidecar = record.sidecar.clone();
        let mut change = self.build_change(earlier, record.id, version::checked(values), sidecar);
        if let Some(source) = source {
            self.report_overruled(earlier, &change, source)?;
            // The record gets the photo's name and folder below. The move then changes them, as for any file in place.
            self.paths
                .queue_move(&self.ingest, &photo.id, record.id, &source.path);
        } else if change.after.position.is_none() {
            // Phones strip the position from a file for an app that may not know it. The photo must not lose it.
            change.before.position = None;
        }
        change.keep_unchanged(&mut record.metadata, &photo.metadata);
        record.name.clone_from(&photo.name);
        record.folder.clone_from(&photo.folder);
        record.change = Some(Box::new(change));
        Ok(())
    }

    /// Builds the change from the `earlier` file to `file`, which has the values `after`. If the earlier contents are
    /// not in the ledger yet, this also queues the edit that records them.
    pub(super) fn build_change(
        &mut self,
        earlier: &EarlierFile,
        file: FileHash,
        mut after: FileValues,
        sidecar: Vec<u8>,
    ) -> FileChange {
        let photo = &earlier.photo;
        let contents = earlier.contents.clone().unwrap_or_default();
        let mut before = contents.values.clone();
        if photo.metadata.contents.is_none() && earlier.contents.is_some() {
            let read = LibraryEdit::ContentsRead(photo.id, Box::new(contents));
            self.batch.attach(read.encode(), Instant::now());
        }
        // A sidecar that is gone or half written has removed nothing.
        if before.has_sidecar && !after.has_sidecar {
            after = version::checked(after.or(&before));
        }
        let edit = match earlier.relation {
            Relation::Edited(edit) => Some(edit),
            _ => None,
        };
        // Many programs drop metadata when they save an edited picture. Nobody has removed those values.
        let has_lost_time = before.taken.is_some() && after.taken.is_none();
        if edit.is_some_and(|edit| {
            edit != PictureEdit::INVISIBLE || has_lost_time || earlier.has_picture_data()
        }) {
            before = before.kept_in(&after);
        }
        FileChange {
            edit,
            earlier: photo.id,
            file,
            before,
            after,
            sidecar,
            is_withheld: false,
        }
    }

    /// Adds the file's new values that do not count to the receipt.
    pub(super) fn report_overruled(
        &mut self,
        earlier: &EarlierFile,
        change: &FileChange,
        source: &SourceFile,
    ) -> Result<()> {
        let past = Past::of(&self.ingest.projection().view(), &earlier.photo.id)?;
        let differing = overruled(&past, earlier, change.difference());
        if !differing.is_empty() {
            self.written.differing.push(Remark {
                photo: earlier.photo.id,
                path: escaped_path(&source.path),
                messages: differing,
            });
        }
        Ok(())
    }
}

/// A message for each new value of a file that does not count, because a person has set another value.
fn overruled(past: &Past, earlier: &EarlierFile, incoming: PhotoChange) -> Vec<Message> {
    let photo = &earlier.photo;
    let mut differing = Vec::new();
    let is_other = |text: &String, shown: &String| !text.is_empty() && text != shown;
    if let Some(caption) = incoming
        .caption
        .filter(|text| is_other(text, &photo.caption))
        && past.was_set_by_hand(|by| by.caption.is_some())
    {
        differing.push(messages::CAPTION_DIFFERS.with("told", caption));
    }
    if let Some(title) = incoming.title.filter(|text| is_other(text, &photo.title))
        && past.was_set_by_hand(|by| by.title.is_some())
    {
        differing.push(messages::TITLE_DIFFERS.with("told", title));
    }
    if let Some(rating) = incoming.rating.filter(|rating| *rating != photo.rating)
        && past.was_set_by_hand(|by| by.rating.is_some())
    {
        differing.push(messages::RATING_DIFFERS.with("told", rating));
    }
    if let Some(at) = incoming.taken_at.filter(|at| *at != photo.taken_at)
        && past.was_set_by_hand(|by| by.taken_at.is_some())
    {
        differing.push(messages::DATE_DIFFERS.with("told", at));
    }
    if let Some(at) = incoming.position.flatten()
        && past.was_set_by_hand(|by| by.position.is_some())
    {
        let place = format!("{:.5}, {:.5}", at.lat, at.lon);
        differing.push(messages::PLACE_DIFFERS.with("told", place));
    }
    differing
}
