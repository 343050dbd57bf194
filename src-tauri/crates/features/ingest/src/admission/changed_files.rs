//! Decides what it means for a photo that another program has written into its file or its sidecar.
//!
//! The same change on two PCs counts once. If their files differ, each is a version with an entry in the history. A
//! change by the id of an earlier version applies to the photo. Undoing a value that a person has set does not bring
//! back a value that the file got in between.

use std::path::Path;

use kinfolio_catalog::{
    Contents, FeatureLevel, FileChange, FileHash, FileValues, LibraryEdit, PhotoAdded, PhotoChange,
    PhotoFile, PictureEdit, View, version,
};
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_core::reading::labels::may_be_shared;
use kinfolio_core::replacement::{Content, Relation};
use kinfolio_core::writing::feature_level;
use kinfolio_core::writing::submit::edit_context;
use kinfolio_formats::Described;
use kinfolio_formats::names::escaped_path;
use kinfolio_formats::xmp::packed;
use kinfolio_ingest_pipeline::{Prepared, SourceFile};
use kinfolio_messages::Message;
use tokio::time::Instant;

use super::Admission;
use crate::filling_gaps::change_of;
use crate::sources::{Source, values_mark};
use crate::versions::{self, Arrived, Earlier, NewFile};
use crate::{Ingest, contents, messages};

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

/// A known file that has changed, or whose sidecar has.
struct Changed {
    earlier: Earlier,
    /// The contents of the file, if it has taken the place of another one.
    replacement: Option<Contents>,
    /// Whether the earlier values in the ledger may be from another sidecar than the one at this path.
    is_second_copy: bool,
}

impl Admission {
    /// Notes where a new file is from, and finds the file that was there before. Also says whether the new one
    /// has to be hidden, as a copy of a hidden photo is.
    pub(super) async fn find_earlier(
        &mut self,
        file: &mut Prepared,
    ) -> Result<(Option<Earlier>, bool)> {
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
        // Another program may have saved it again and moved it, and nobody looks at what a worker imports.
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
        // A version is hidden if its own photo is.
        let is_version = earlier
            .as_ref()
            .is_some_and(|one| one.relation == Relation::Version && one.may_join);
        // A purged photo has no preview to compare with, so only a person can tell whether this is its edit.
        let may_be_purged = earlier
            .as_ref()
            .is_some_and(|one| one.photo.purged && one.relation == Relation::Unclear);
        let is_in_doubt = may_be_purged && !self.policy.rights.restores_purged;
        if is_in_doubt {
            file.described.doubt_visibility();
        }
        Ok((earlier, is_copy_of_hidden && !is_version || is_in_doubt))
    }

    async fn look_for_earlier(
        &mut self,
        file: &mut Prepared,
        same_picture: &[FileHash],
    ) -> Result<Option<Earlier>> {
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
        if same_picture.is_empty() && versions::at_path(&self.ingest, &key)?.is_empty() {
            return Ok(None);
        }
        let here = self.ingest.clone();
        let file = file.clone();
        let is_automatic = self.policy.is_automatic();
        let find = move |view: &View| {
            let arrived = Arrived {
                file: NewFile::of(&file),
                source: &source,
                key,
                folder: &file.folder,
                is_automatic,
            };
            versions::earlier(&here, view, &arrived)
        };
        self.ingest.read(find).await
    }

    /// Decides what the `record` of a new file inherits from the `earlier` file. This changes nothing.
    pub(super) fn decide_inheritance(
        &self,
        record: &PhotoAdded,
        earlier: &Earlier,
        source: Option<&SourceFile>,
    ) -> Result<Inheritance> {
        let photo = &earlier.photo;
        let was_in_place = self.ingest.stores().in_place.contains(&photo.id);
        if earlier.relation == Relation::Other && !was_in_place {
            return Ok(Inheritance::Nothing);
        }
        // The values together with the sidecars are preferred. But a record without contents, as below
        // `FeatureLevel::VERSIONS`, has no values at all and cannot be a version.
        let own_values = record.metadata.contents.as_ref().map(|all| &all.values);
        let values = source
            .and_then(|file| file.values.as_ref())
            .filter(|_| own_values.is_some())
            .or(own_values);
        // A version with an edited picture, or one from a phone, needs a higher feature level than other versions.
        let is_supported = earlier.relation == Relation::Version && source.is_some()
            || feature_level::level(&self.ingest)? >= FeatureLevel::EDITED_VERSIONS;
        let is_version =
            earlier.is_same_shot() && earlier.may_join && is_supported && !photo.purged;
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
        earlier: &Earlier,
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
        earlier: &Earlier,
        values: FileValues,
        source: Option<&SourceFile>,
    ) -> Result<()> {
        let photo = &earlier.photo;
        let sidecar = record.sidecar.clone();
        let mut change = self.change(earlier, record.id, version::checked(values), sidecar);
        if let Some(source) = source {
            self.report(earlier, &change, source)?;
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

    /// Follows a known file that has come back to a path, or whose sidecar has changed. Takes out of `described` what
    /// follows the file, so that it is not merged as if it were from another copy.
    pub(super) async fn follow_known(
        &mut self,
        id: FileHash,
        mut source: SourceFile,
        folder: &str,
        described: &mut Described,
    ) -> Result<()> {
        let (key, last) = self.paths.queue_source(&self.ingest, id, &mut source)?;
        // Kinfolio's own sidecars say nothing that the ledger does not know.
        let is_own = described.sidecar.as_deref().is_some_and(packed::is_own);
        let values = source
            .values
            .clone()
            .filter(|_| !is_own)
            .map(version::checked);
        let was_here = match versions::at_path(&self.ingest, &key)?.first() {
            Some(id) => Some(*id),
            None => self.moved_version(id, &source.path).await?,
        };
        let is_replacement = was_here.is_some_and(|earlier| earlier != id);
        if values.is_none() && !is_replacement
            || feature_level::level(&self.ingest)? < FeatureLevel::VERSIONS
        {
            return Ok(());
        }
        let mark = values.as_ref().map_or(0, values_mark);
        if !last.is_some_and(|last| last.id == id && last.values == mark) {
            let here = self.ingest.clone();
            let place = (source.clone(), folder.to_owned());
            let look = move |view: &View| changed(&here, view, id, &place, was_here, last);
            let Some(changed) = self.ingest.read(look).await? else {
                return Ok(());
            };
            self.write_change(id, changed, &source, values.clone(), described)?;
        }
        if let Some(values) = &values {
            let of_sidecars = source.sidecars.iter().filter_map(|one| one.values.as_ref());
            of_sidecars
                .chain([values])
                .for_each(|values| leave_out(described, values));
        }
        if !described.albums.is_empty() {
            let albums = Described {
                albums: std::mem::take(&mut described.albums),
                ..Described::default()
            };
            let change = change_of(
                &self.ingest,
                self.policy.restrict_albums(&self.ingest, albums)?,
            );
            self.details.followed.note(id, String::new(), change, &[]);
        }
        Ok(())
    }

    /// The later version of a known file, if that was in place and is gone. The file has then moved and changed back.
    async fn moved_version(&mut self, id: FileHash, path: &Path) -> Result<Option<FileHash>> {
        let latest = self.ingest.projection().view().versions(&id)?.pop();
        let Some(latest) = latest.filter(|latest| *latest != id) else {
            return Ok(None);
        };
        let here = self.ingest.clone();
        let is_gone = self
            .ingest
            .tasks()
            .blocking(move || versions::is_gone(&here, &latest));
        if !is_gone.await? {
            return Ok(None);
        }
        self.paths.queue_move(&self.ingest, &latest, id, path);
        Ok(Some(latest))
    }

    fn write_change(
        &mut self,
        id: FileHash,
        changed: Changed,
        source: &SourceFile,
        values: Option<FileValues>,
        described: &mut Described,
    ) -> Result<()> {
        let earlier = &changed.earlier;
        let own = changed.replacement.as_ref().map(|all| all.values.clone());
        let (Some(mut values), Some(before)) = (values.or(own), &earlier.contents) else {
            return Ok(());
        };
        if changed.is_second_copy {
            values = version::checked(values.or(&before.values));
        }
        let sidecar = described.sidecar.as_deref().unwrap_or_default().to_vec();
        let change = self.change(earlier, id, values, sidecar);
        let has_difference = change.difference() != PhotoChange::default();
        if !has_difference && changed.replacement.is_none() {
            return Ok(());
        }
        if let Some(contents) = changed.replacement {
            // It has no effect if they are recorded.
            let read = LibraryEdit::ContentsRead(id, Box::new(contents));
            self.batch.attach(read.encode(), Instant::now());
        }
        self.report(earlier, &change, source)?;
        self.written.completed += u64::from(has_difference);
        described.sidecar = None;
        let edit = LibraryEdit::FileChanged(Box::new(change));
        self.batch
            .attach(edit.encode_on(edit_context()), Instant::now());
        Ok(())
    }

    /// The change from an earlier file to one with these values. The earlier contents are recorded if they are not yet.
    fn change(
        &mut self,
        earlier: &Earlier,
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

    /// Tells the receipt which values of the file do not count.
    fn report(
        &mut self,
        earlier: &Earlier,
        change: &FileChange,
        source: &SourceFile,
    ) -> Result<()> {
        let past = Past::of(&self.ingest.projection().view(), &earlier.photo.id)?;
        let differing = overruled(&past, earlier, change.difference());
        if !differing.is_empty() {
            let path = escaped_path(&source.path);
            self.written.differing.push((path, differing));
        }
        Ok(())
    }
}

/// What a known file has changed from. `was_here` is the original that was at its path, and `last` what is noted of it.
fn changed(
    ingest: &Ingest,
    view: &View,
    id: FileHash,
    (source, folder): &(SourceFile, String),
    was_here: Option<FileHash>,
    last: Option<Source>,
) -> Result<Option<Changed>> {
    let (Some(mut file), Some(was)) = (view.photo(&id)?, view.photo(&was_here.unwrap_or(id))?)
    else {
        return Ok(None);
    };
    let changed_ns = source
        .sidecars
        .iter()
        .map(|one| one.state.modified_ns)
        .max();
    if was_here.is_none() && !versions::is_at_home(ingest, &file, source, folder, changed_ns)? {
        return Ok(None);
    }
    let is_replacement = was.id != id;
    if is_replacement {
        // A copy of the folder may only be catching up. And a file takes no photo out of the trash.
        let is_news = if was.current() == file.current() {
            versions::is_latest(&was)
        } else {
            was.trashed == file.trashed
        };
        if !is_news
            || was.purged
            || was.current() != file.current() && !may_join(view, &was, &file)?
        {
            return Ok(None);
        }
        file.metadata.contents = contents::of(ingest, view, &file)?;
    }
    let content = Content::new(file.size, &file.metadata);
    let mut earlier = Earlier::at_a_glance(ingest, view, was, NewFile { id, content }, None)?;
    if !is_replacement {
        earlier.relation = Relation::Version;
    } else if earlier.relation != Relation::Version {
        // A program has taken an edit back, or has made it again.
        let edit = view.edit_between(&earlier.photo.id, &id)?;
        let Some(edit) = edit.filter(|_| earlier.photo.current() == file.current()) else {
            return Ok(None);
        };
        earlier.relation = Relation::Edited(edit);
    }
    if earlier.contents.is_none() {
        return Ok(None);
    }
    let is_second_copy = match last {
        Some(last) => !versions::has_had_values(view, &earlier, last.values)?,
        None => false,
    };
    Ok(Some(Changed {
        earlier,
        replacement: file.metadata.contents.filter(|_| is_replacement),
        is_second_copy,
    }))
}

/// Whether two photos can become one without losing what a person has written. Joining cannot be held or undone, so
/// photos that a link may show stay two.
fn may_join(view: &View, one: &PhotoFile, other: &PhotoFile) -> Result<bool> {
    let is_shared = may_be_shared(view, one)? || may_be_shared(view, other)?;
    let has_own_text = |photo: &PhotoFile| -> Result<bool> {
        Ok(Past::of(view, &photo.id)?
            .was_set_by_hand(|by| by.caption.is_some() || by.title.is_some()))
    };
    let are_texts_equal = (&one.caption, &one.title) == (&other.caption, &other.title);
    Ok(!is_shared && (are_texts_equal || !has_own_text(other)?))
}

/// The new values of a file that do not count, because a person has set others.
fn overruled(past: &Past, earlier: &Earlier, told: PhotoChange) -> Vec<Message> {
    let photo = &earlier.photo;
    let mut differing = Vec::new();
    let is_other = |text: &String, shown: &String| !text.is_empty() && text != shown;
    if let Some(caption) = told.caption.filter(|text| is_other(text, &photo.caption))
        && past.was_set_by_hand(|by| by.caption.is_some())
    {
        differing.push(messages::CAPTION_DIFFERS.with("told", caption));
    }
    if let Some(title) = told.title.filter(|text| is_other(text, &photo.title))
        && past.was_set_by_hand(|by| by.title.is_some())
    {
        differing.push(messages::TITLE_DIFFERS.with("told", title));
    }
    if let Some(rating) = told.rating.filter(|rating| *rating != photo.rating)
        && past.was_set_by_hand(|by| by.rating.is_some())
    {
        differing.push(messages::RATING_DIFFERS.with("told", rating));
    }
    if let Some(at) = told.taken_at.filter(|at| *at != photo.taken_at)
        && past.was_set_by_hand(|by| by.taken_at.is_some())
    {
        differing.push(messages::DATE_DIFFERS.with("told", at));
    }
    if let Some(at) = told.position.flatten()
        && past.was_set_by_hand(|by| by.position.is_some())
    {
        let place = format!("{:.5}, {:.5}", at.lat, at.lon);
        differing.push(messages::PLACE_DIFFERS.with("told", place));
    }
    differing
}

/// Takes the values of a file and its sidecar out of all that describes it.
fn leave_out(described: &mut Described, values: &FileValues) {
    described.tags.retain(|tag| !values.tags.contains(tag));
    described
        .people
        .retain(|name| !values.people.contains(name));
    described.caption.take_if(|text| *text == values.caption);
    described.title.take_if(|text| *text == values.title);
    described.rating.take_if(|rating| *rating == values.rating);
    described.favorite &= !values.favorite;
    described
        .taken
        .take_if(|taken| Some(taken.at) == values.taken);
    described
        .position
        .take_if(|at| Some(*at) == values.position);
}
