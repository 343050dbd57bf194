//! Keeps the lists that links show. A [`Publication`] adds to a list, and other edits can only take away from it.
//!
//! Taking away happens here, so that it is the same on every device and lasts. For example, a photo that is hidden and
//! shown again has left the list in between, and only a person can publish it again.
//!
//! If one device publishes a photo while another takes it away, visitors do not get it, whichever edit comes first.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::album::AlbumSetting;
use kinfolio_edits::cloud_link::Step;
use kinfolio_edits::merge::Writer;
use kinfolio_edits::narrowing::has_nothing_removed;
use kinfolio_edits::publication::{LinkId, ListEntry, Publication, PublishedList, PublishedPhoto};

use super::{EditOrigin, Replay, levels};
use crate::published::Lists;
use crate::row::{HistoryKind, PhotoRow};
use crate::whole_photos::ReadWholePhotos;
use crate::{
    CatalogError, FileHash, LabelKind, LibraryEdit, PhotoChange, SettingsChange, WaitingId, tables,
};

/// What is needed to follow one edit that may take something away.
pub(super) struct Watch {
    /// How many changed photos were stored before it.
    stored: usize,
    /// Its photos and its change, if it is a person's.
    change: Option<(BTreeSet<FileHash>, PhotoChange)>,
}

/// A link's list, as one edit finds it.
struct Target {
    link: LinkId,
    album: Option<String>,
    is_in_cloud: bool,
}

impl Target {
    /// What is left of a photo by what the author of a change meant. The change may have no effect at home: adding a
    /// photo to an album counts more than removing it without knowing of that.
    fn left_by(
        &self,
        photo: &PublishedPhoto,
        change: &PhotoChange,
        current: &FileHash,
    ) -> Option<PublishedPhoto> {
        let is_removed = self
            .album
            .iter()
            .any(|album| change.remove_albums.contains(album));
        if is_removed || change.hidden == Some(true) || change.trash == Some(true) {
            return None;
        }
        // A crop of another version says nothing about the published one.
        let adjustments = change.adjustments.filter(|_| photo.file == *current);
        photo.narrowed_by(&PhotoChange {
            adjustments,
            ..change.clone()
        })
    }

    /// `left`, unless that is less than the files in a cloud have.
    fn keeps(
        &self,
        published: &PublishedPhoto,
        left: Option<PublishedPhoto>,
    ) -> Option<PublishedPhoto> {
        left.filter(|left| left == published || !self.is_in_cloud)
    }
}

/// Whether an edit can make visitors get less. Tags and stars cannot, so they cost the same with any number of links.
fn may_take_away(edit: &LibraryEdit) -> bool {
    match edit {
        LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => {
            change.hidden.or(change.trash).or(change.separate).is_some()
                || !change.remove_albums.is_empty()
                || !change.remove_people.is_empty()
                || !change.faces.is_empty()
                || change.title.is_some()
                || change.caption.is_some()
                || change.position.is_some()
                || change.adjustments.is_some()
                || change.version.is_some()
        }
        LibraryEdit::PhotoAdded(photo) => photo.hidden || photo.change.is_some(),
        LibraryEdit::Reread { details, .. } => details.iter().any(|new| new.caption.is_some()),
        LibraryEdit::LabelMoved(moved) => moved.list != LabelKind::Tags,
        LibraryEdit::FileChanged(_) | LibraryEdit::Undo(_) | LibraryEdit::Purged { .. } => true,
        _ => false,
    }
}

impl Replay<'_> {
    /// Begins and ends the lists of the links that a change makes and revokes.
    pub(super) fn follow_links(
        &mut self,
        place: &EditOrigin,
        change: &SettingsChange,
    ) -> Result<(), CatalogError> {
        for (album, setting) in &change.albums {
            match setting {
                AlbumSetting::Link(hash, Some(_)) => {
                    self.begin_list(place, LinkId::of(hash), album, false)?;
                }
                AlbumSetting::Link(hash, None) => self.end_list(LinkId::of(hash))?,
                _ => {}
            }
        }
        Ok(())
    }

    /// The same for a link in a cloud.
    pub(super) fn follow_cloud_link(
        &mut self,
        place: &EditOrigin,
        link: LinkId,
        step: &Step,
    ) -> Result<(), CatalogError> {
        match step {
            Step::Begun(contents) => self.begin_list(place, link, &contents.title, true),
            Step::Removed => self.end_list(link),
            _ => Ok(()),
        }
    }

    fn begin_list(
        &mut self,
        place: &EditOrigin,
        link: LinkId,
        album: &str,
        is_in_cloud: bool,
    ) -> Result<(), CatalogError> {
        self.lists.entry(link.0).or_insert_with(|| PublishedList {
            made_by: Writer::of(&place.author),
            first_album: album.to_owned(),
            title: album.to_owned(),
            left_out: None,
            maker: place.context.phone,
            is_in_cloud,
            awaits_migration: !levels::is_from_after_levels(place),
        });
        self.state.put_row(tables::LISTS_KEY, &self.lists)
    }

    fn end_list(&mut self, link: LinkId) -> Result<(), CatalogError> {
        let Some(list) = self.lists.remove(&link.0) else {
            return Ok(());
        };
        if !list.is_in_cloud {
            let mut former: Lists = self.state.row(tables::FORMER_LISTS_KEY)?;
            former.insert(link.0, list);
            self.state.put_row(tables::FORMER_LISTS_KEY, &former)?;
        }
        self.state.remove_list_entries(link)?;
        self.state.put_row(tables::LISTS_KEY, &self.lists)
    }

    fn targets(&self) -> Result<Vec<Target>, CatalogError> {
        let renames = self.state.renames()?;
        let target = |(link, list): (&[u8; 8], &PublishedList)| Target {
            link: LinkId(*link),
            album: list.album(&renames),
            is_in_cloud: list.is_in_cloud,
        };
        Ok(self.lists.iter().map(target).collect())
    }

    pub(super) fn publish(
        &mut self,
        place: &EditOrigin,
        mut edit: Publication,
    ) -> Result<(), CatalogError> {
        let mut targets = self.targets()?.into_iter();
        let Some(target) = targets.find(|target| target.link == edit.link) else {
            return Ok(());
        };
        if self
            .state
            .standings()?
            .theft_of(place.author.stamp.edit().device)
            .is_some()
        {
            edit = edit.without_additions();
        }
        let list = self
            .lists
            .get_mut(&edit.link.0)
            .ok_or(CatalogError::Row("settings"))?;
        if edit.is_migrated && !list.awaits_migration {
            return Ok(());
        }
        if let Some(title) = edit.title {
            (list.title, list.left_out, list.awaits_migration) = (title, None, false);
        }
        if let Some((_, change)) = edit.left_out.iter().find(|(file, _)| file.is_none()) {
            list.left_out = Some(*change);
        }
        self.state.put_row(tables::LISTS_KEY, &self.lists)?;
        self.store()?;
        for photo in edit.photos {
            self.publish_photo(place, &target, photo, edit.is_migrated)?;
        }
        for file in &edit.withdrawn {
            self.leave_out(place, edit.link, file, None)?;
        }
        for (file, change) in edit.left_out {
            if let Some(file) = file {
                self.leave_out(place, edit.link, &file, Some(change))?;
            }
        }
        Ok(())
    }

    /// The current version of a file with its row, and all its versions. The edit that adds it may still turn up.
    fn versions_of(
        &self,
        file: &FileHash,
    ) -> Result<(FileHash, Option<PhotoRow>, Vec<FileHash>), CatalogError> {
        let current = self.state.current(file)?;
        let row = self.state.photo(&current)?;
        let versions = row.as_ref().map(|row| row.lineage.versions.clone());
        let versions = versions
            .filter(|all| !all.is_empty())
            .unwrap_or_else(|| vec![current]);
        Ok((current, row, versions))
    }

    fn publish_photo(
        &mut self,
        place: &EditOrigin,
        target: &Target,
        photo: PublishedPhoto,
        is_migrated: bool,
    ) -> Result<(), CatalogError> {
        let file = photo.file;
        let (current, row, versions) = self.versions_of(&file)?;
        for (version, entry) in self.state.list_entries(target.link, &versions)? {
            let is_refusal = entry.photo.is_none() || entry.left_out.is_some();
            if is_migrated || is_refusal && !place.author.has_seen(&entry.by) {
                return Ok(());
            }
            self.state.remove_list_entry(target.link, &version)?;
        }
        let photo = match row {
            Some(row) => {
                let mut left = self.left_of(target, &photo, &current, &row)?;
                for change in self.unseen_changes(place, &current)? {
                    left = left.and_then(|left| target.left_by(&left, &change, &current));
                }
                target.keeps(&photo, left)
            }
            None => Some(photo),
        };
        let entry = ListEntry {
            photo,
            left_out: None,
            by: place.author.stamp,
        };
        self.state.put_list_entry(target.link, &file, &entry)
    }

    /// The changes of a photo that the author of an edit had not seen.
    fn unseen_changes(
        &self,
        place: &EditOrigin,
        id: &FileHash,
    ) -> Result<Vec<PhotoChange>, CatalogError> {
        let mut changes = Vec::new();
        for row in self.state.history_above(id, place.author.seen.height)? {
            if matches!(row.what, HistoryKind::Changed { .. })
                && !place.author.has_seen(&row.by)
                && let Some(payload) = self.state.payload(row.by.position())?
                && let Ok(LibraryEdit::Change { change, .. }) = LibraryEdit::decode(&payload)
            {
                changes.push(change);
            }
        }
        Ok(changes)
    }

    /// Leaves out a `change` of a photo, or without one the whole photo. What another device has published meanwhile
    /// may be that very change, so the photo then leaves too.
    fn leave_out(
        &mut self,
        place: &EditOrigin,
        link: LinkId,
        file: &FileHash,
        change: Option<WaitingId>,
    ) -> Result<(), CatalogError> {
        let (_, _, versions) = self.versions_of(file)?;
        let mut photo = None;
        for (version, entry) in self.state.list_entries(link, &versions)? {
            let stays = change.is_some() && place.author.has_seen(&entry.by);
            photo = photo.or(entry.photo.filter(|_| stays));
            self.state.remove_list_entry(link, &version)?;
        }
        let key = photo.as_ref().map_or(*file, |photo| photo.file);
        let entry = ListEntry {
            photo,
            left_out: change,
            by: place.author.stamp,
        };
        self.state.put_list_entry(link, &key, &entry)
    }

    /// Call this before an edit is applied, and [`Self::take_away`] with the result after it.
    pub(super) fn watch(&mut self, edit: &LibraryEdit) -> Result<Option<Watch>, CatalogError> {
        if self.lists.is_empty() || !may_take_away(edit) {
            return Ok(None);
        }
        // Which photos are hidden or belong together is known only once they are stored.
        self.store()?;
        self.state.take_newly_hidden();
        let change = match edit {
            LibraryEdit::Change { photos, change } => {
                let current = photos.iter().map(|id| self.state.current(id));
                Some((current.collect::<Result<_, _>>()?, change.clone()))
            }
            _ => None,
        };
        self.undone_captions = matches!(edit, LibraryEdit::Undo(_)).then(BTreeMap::new);
        let stored = self.stored.len();
        Ok(Some(Watch { stored, change }))
    }

    /// Takes from all lists what the watched edit has taken from its photos.
    pub(super) fn take_away(
        &mut self,
        place: &EditOrigin,
        watch: &Watch,
    ) -> Result<(), CatalogError> {
        self.store()?;
        let mut changed = BTreeSet::from_iter(self.state.take_newly_hidden());
        for id in &self.stored[watch.stored..] {
            changed.extend(self.state.files_of_photo(&self.state.current(id)?)?);
        }
        let targets = self.targets()?;
        let undone_captions = self.undone_captions.take().unwrap_or_default();
        for id in changed {
            let (current, Some(row), versions) = self.versions_of(&id)? else {
                continue;
            };
            let change = watch
                .change
                .as_ref()
                .filter(|(photos, _)| photos.contains(&current));
            for target in &targets {
                for (file, mut entry) in self.state.list_entries(target.link, &versions)? {
                    let Some(photo) = &entry.photo else { continue };
                    let mut left = self.left_of(target, photo, &current, &row)?;
                    if let Some((_, change)) = change {
                        left = left.and_then(|left| target.left_by(&left, change, &current));
                    }
                    // An undone caption leaves the link, even if an earlier one takes its place at home.
                    if let Some(left) = &mut left
                        && undone_captions.get(&current) == Some(&left.caption)
                    {
                        left.caption.clear();
                    }
                    let left = target.keeps(photo, left);
                    if left.is_none() {
                        (entry.left_out, entry.by) = (None, place.author.stamp);
                    }
                    if left != entry.photo {
                        entry.photo = left;
                        self.state.put_list_entry(target.link, &file, &entry)?;
                    }
                }
            }
        }
        Ok(())
    }

    /// What is left of a published photo whose current version has this `row`.
    fn left_of(
        &self,
        target: &Target,
        photo: &PublishedPhoto,
        current: &FileHash,
        row: &PhotoRow,
    ) -> Result<Option<PublishedPhoto>, CatalogError> {
        let mut is_in_album = !photo.is_added;
        for file in self.state.files_of_photo(current)? {
            if !is_in_album && let Some(row) = self.state.photo(&file)? {
                let mut albums = row.annotations.labels(LabelKind::Albums).names();
                is_in_album = albums.any(|name| Some(name) == target.album.as_deref());
            }
        }
        let published = self.state.photo(&photo.file)?;
        let reframing = published
            .as_ref()
            .and_then(|published| row.reframing_from(published));
        let now = self.state.record(current, row)?;
        let mut left = photo.narrowed(&now, reframing);
        if let Some(left) = left.as_mut().filter(|left| left.has_original) {
            let facts = published
                .map(|published| self.state.payload(published.facts))
                .transpose()?;
            let added = LibraryEdit::decode(&facts.flatten().unwrap_or_default());
            left.has_original = match added {
                Ok(LibraryEdit::PhotoAdded(file)) => {
                    has_nothing_removed(&file.into_values(), left, &now)
                }
                _ => false,
            };
        }
        Ok(left.filter(|_| is_in_album))
    }
}
