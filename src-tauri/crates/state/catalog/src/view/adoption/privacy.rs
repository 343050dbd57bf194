//! Finds the part of an adopted edit that could unhide a photo or make a link show more.
//!
//! What waits is applied after edits that were written later. So while anything waits, an edit that takes something
//! out of sight is applied at once and also waits. Accepting then does not bring back what the author took back.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::album::AlbumSetting;
use kinfolio_edits::ids::{ActionId, FileHash};
use kinfolio_edits::label::{LabelKind, LabelRename};
use kinfolio_edits::payload::{ActionName, EditContext, LibraryEdit, PhotoChange};
use kinfolio_edits::settings::SettingsChange;
use serde::{Deserialize, Serialize};

use crate::CatalogError;
use crate::view::{Apart, View};

/// How much of the edits waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Extent {
    /// Only what unhides a photo, or adds it to an album with a link.
    Parts,
    /// Everything, because an album with a link has a search, which any change may make match.
    Whole,
}

/// What a library must not show without a person's consent.
#[derive(Debug)]
pub struct Privacy {
    /// The albums with a link, also under their earlier names. `None` if any album may have had one.
    linked: Option<BTreeSet<String>>,
    /// All albums, including those that the divided edits name.
    albums: BTreeSet<String>,
    extent: Extent,
    has_hidden: bool,
    /// Whether anything waits.
    has_held: bool,
    /// What the actions did that were divided here.
    actions: BTreeMap<ActionId, Effect>,
}

/// An edit of which something waits.
pub(super) struct Parts {
    pub(super) now: Option<LibraryEdit>,
    pub(super) held: LibraryEdit,
    pub(super) shows_more: bool,
}

/// What an action did to the visibility of photos. Undoing it does the opposite.
#[derive(Clone, Copy, Debug, Default)]
struct Effect {
    hides: bool,
    shows: bool,
}

impl View {
    /// What this library must not show at `now_ms`. `held` says how much waits already.
    pub fn privacy(&self, now_ms: i64, held: Option<Extent>) -> Result<Privacy, CatalogError> {
        let mut albums = self.albums()?;
        albums.retain(|_, album| album.links.values().any(|link| link.expires_ms > now_ms));
        let has_search = albums.values().any(|album| album.search.is_some());
        let mut linked: BTreeSet<_> = albums.into_keys().collect();
        for (_, rename) in self.renames()?.into_iter().rev() {
            if rename.list == LabelKind::Albums && rename.to.is_some_and(|to| linked.contains(&to))
            {
                linked.insert(rename.from);
            }
        }
        let albums = self.labels(LabelKind::Albums)?.into_iter();
        Ok(Privacy {
            linked: Some(linked),
            albums: albums.map(|album| album.name).collect(),
            extent: if has_search {
                Extent::Whole
            } else {
                held.unwrap_or(Extent::Parts)
            },
            has_hidden: !self.days_apart(Apart::Hidden, false)?.is_empty(),
            has_held: held.is_some(),
            actions: BTreeMap::new(),
        })
    }
}

impl Privacy {
    /// Holds at least what any device has held that divided the same edit to this extent.
    pub fn widest(extent: Extent) -> Self {
        Self {
            linked: None,
            albums: BTreeSet::new(),
            extent,
            has_hidden: true,
            has_held: true,
            actions: BTreeMap::new(),
        }
    }

    /// How much of the next edits waits.
    pub fn extent(&self) -> Extent {
        self.extent
    }

    /// Notes that earlier edits wait to this extent.
    pub fn note_held(&mut self, extent: Extent) {
        (self.has_held, self.extent) = (true, self.extent.max(extent));
    }

    /// Divides an edit. `None` if nothing of it waits.
    pub(super) fn hold(
        &mut self,
        view: &View,
        edit: LibraryEdit,
        context: EditContext,
    ) -> Result<Option<Parts>, CatalogError> {
        self.note(&edit, context);
        let is_whole = self.extent == Extent::Whole;
        let parts = match edit {
            LibraryEdit::Undo(name) => self.of_undo(view, name)?,
            LibraryEdit::LabelMoved(rename) if rename.list == LabelKind::Albums => {
                self.of_album(rename)
            }
            LibraryEdit::Settings(change) => self.of_settings(change),
            LibraryEdit::Change { photos, change } if is_whole => {
                let mut now = retraction(&change);
                // A search may match a photo because it is not in an album.
                now.remove_albums.retain(|album| self.is_linked(album));
                let shows_more = now != change;
                (shows_more || self.has_held).then(|| Parts {
                    shows_more,
                    now: Some(changed(photos.clone(), now)),
                    held: changed(photos, change),
                })
            }
            LibraryEdit::PhotoAdded(_)
            | LibraryEdit::Found { .. }
            | LibraryEdit::FoundIn { .. }
            | LibraryEdit::Reread { .. }
            | LibraryEdit::Drawn(..)
            | LibraryEdit::FileChanged(_)
            | LibraryEdit::FilesMoved(_)
            | LibraryEdit::LabelMoved(_)
            | LibraryEdit::Place(_)
                if is_whole =>
            {
                Some(Parts::all(edit))
            }
            _ => self.of_photos(view, edit)?,
        };
        self.has_held |= parts.is_some();
        Ok(parts)
    }

    fn of_photos(&self, view: &View, mut edit: LibraryEdit) -> Result<Option<Parts>, CatalogError> {
        let (photos, mut held, retracted) = match &mut edit {
            LibraryEdit::PhotoAdded(photo) if self.would_return(view, &[photo.id])? => {
                return Ok(Some(Parts::all(edit)));
            }
            // It may join a photo in the trash with one outside it.
            LibraryEdit::FileChanged(change)
                if self.would_return(view, &[change.earlier, change.file])? =>
            {
                return Ok(Some(Parts::all(edit)));
            }
            LibraryEdit::PhotoAdded(photo) => {
                let held = PhotoChange {
                    add_albums: self.take_linked(&mut photo.albums),
                    ..PhotoChange::default()
                };
                (vec![photo.id], held, PhotoChange::default())
            }
            LibraryEdit::Change { photos, change } | LibraryEdit::Found { photos, change } => {
                let returns = change.trash == Some(false) && self.is_any_linked(view, photos)?;
                let held = PhotoChange {
                    add_albums: self.take_linked(&mut change.add_albums),
                    hidden: change.hidden.take_if(|hidden| !*hidden),
                    trash: change.trash.take_if(|_| returns),
                    separate: change.separate.take_if(|_| self.may_show()),
                    ..PhotoChange::default()
                };
                (photos.clone(), held, retraction(change))
            }
            _ => return Ok(None),
        };
        let shows_more = held != PhotoChange::default();
        if self.has_held {
            held.hidden = held.hidden.or(retracted.hidden);
            // Only there does taking it out of the trash wait too.
            let is_linked = self.is_any_linked(view, &photos)?;
            held.trash = held.trash.or(retracted.trash.filter(|_| is_linked));
            held.remove_albums = retracted.remove_albums;
            held.remove_albums.retain(|album| self.is_linked(album));
        }
        Ok((held != PhotoChange::default()).then(|| Parts {
            now: Some(edit),
            held: changed(photos, held),
            shows_more,
        }))
    }

    fn of_undo(&self, view: &View, name: ActionName) -> Result<Option<Parts>, CatalogError> {
        let applied = view.repetition(name)?;
        let divided = self.actions.get(&name.action).copied();
        let effect = applied.iter().map(Effect::of).chain(divided);
        let is_safe = match (effect.reduce(Effect::and), self.extent) {
            (Some(effect), Extent::Whole) => effect.shows && !effect.hides,
            (Some(effect), Extent::Parts) => !effect.hides || !self.may_show(),
            (None, extent) => extent == Extent::Parts && !self.may_show(),
        };
        Ok(self.unless_safe(LibraryEdit::Undo(name), is_safe))
    }

    /// Removing an album ends its links, and a new name changes nothing. But two albums that are merged share them.
    fn of_album(&mut self, rename: LabelRename) -> Option<Parts> {
        let is_linked = self.is_linked(&rename.from);
        let is_safe = match &rename.to {
            Some(to) if self.is_linked(to) => false,
            Some(to) if is_linked => {
                self.linked
                    .iter_mut()
                    .for_each(|all| all.extend([to.clone()]));
                !self.albums.contains(to)
            }
            _ => is_linked || self.extent == Extent::Parts,
        };
        self.albums.extend(rename.to.clone());
        let is_about_held = is_linked || !is_safe;
        let parts = self.unless_safe(LibraryEdit::LabelMoved(rename), is_safe);
        parts.filter(|_| is_about_held)
    }

    fn of_settings(&self, mut change: SettingsChange) -> Option<Parts> {
        let is_search = |(album, setting): &(String, AlbumSetting)| {
            matches!(setting, AlbumSetting::Search(_)) && self.is_linked(album)
        };
        let widens = |one: &mut (String, AlbumSetting)| {
            is_search(one) && matches!(one.1, AlbumSetting::Search(Some(_)))
        };
        let mut albums: Vec<_> = change.albums.extract_if(.., widens).collect();
        let shows_more = !albums.is_empty();
        if self.has_held {
            albums.extend(change.albums.iter().filter(|one| is_search(one)).cloned());
        }
        let held = SettingsChange {
            albums,
            ..SettingsChange::default()
        };
        (!held.albums.is_empty()).then_some(Parts {
            now: Some(LibraryEdit::Settings(change)),
            held: LibraryEdit::Settings(held),
            shows_more,
        })
    }

    fn unless_safe(&self, edit: LibraryEdit, is_safe: bool) -> Option<Parts> {
        if is_safe {
            self.has_held.then(|| Parts {
                now: Some(edit.clone()),
                held: edit,
                shows_more: false,
            })
        } else {
            Some(Parts::all(edit))
        }
    }

    /// Remembers what later edits are judged by.
    fn note(&mut self, edit: &LibraryEdit, context: EditContext) {
        match edit {
            LibraryEdit::PhotoAdded(photo) => {
                self.has_hidden |= photo.hidden;
                self.albums.extend(photo.albums.iter().cloned());
            }
            LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => {
                self.has_hidden |= change.hidden == Some(true);
                self.albums.extend(change.add_albums.iter().cloned());
            }
            _ => {}
        }
        if let Some(action) = context.action {
            let effect = self.actions.entry(action).or_default();
            *effect = effect.and(Effect::of(edit));
        }
    }

    fn may_show(&self) -> bool {
        self.has_hidden || self.has_links()
    }

    fn has_links(&self) -> bool {
        self.linked.as_ref().is_none_or(|all| !all.is_empty())
    }

    fn is_linked(&self, album: &str) -> bool {
        self.linked.as_ref().is_none_or(|all| all.contains(album))
    }

    fn take_linked(&self, albums: &mut Vec<String>) -> Vec<String> {
        albums
            .extract_if(.., |album| self.is_linked(album))
            .collect()
    }

    fn is_any_linked(&self, view: &View, photos: &[FileHash]) -> Result<bool, CatalogError> {
        if !self.has_links() {
            return Ok(false);
        }
        let mut albums = view.photos(photos)?.into_iter().flat_map(|one| one.albums);
        Ok(albums.any(|album| self.is_linked(&album)))
    }

    /// Whether adding these photos again could bring one back from the trash into an album with a link.
    fn would_return(&self, view: &View, photos: &[FileHash]) -> Result<bool, CatalogError> {
        let is_away = |one: &crate::PhotoFile| one.trashed || one.purged;
        Ok(self.is_any_linked(view, photos)? && view.photos(photos)?.iter().any(is_away))
    }
}

impl Parts {
    fn all(edit: LibraryEdit) -> Self {
        Self {
            now: None,
            held: edit,
            shows_more: true,
        }
    }
}

impl Effect {
    fn of(edit: &LibraryEdit) -> Self {
        let (hides, shows) = match edit {
            LibraryEdit::PhotoAdded(photo) => (photo.hidden, true),
            LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. } => (
                retraction(change) != PhotoChange::default() || change.separate.is_some(),
                change.hidden == Some(false)
                    || change.trash == Some(false)
                    || !change.add_albums.is_empty(),
            ),
            LibraryEdit::LabelMoved(rename) => (rename.list == LabelKind::Albums, false),
            _ => (false, false),
        };
        Self { hides, shows }
    }

    fn and(self, other: Self) -> Self {
        Self {
            hides: self.hides || other.hides,
            shows: self.shows || other.shows,
        }
    }
}

/// The part of a change that takes photos out of sight, or out of albums.
fn retraction(change: &PhotoChange) -> PhotoChange {
    PhotoChange {
        hidden: change.hidden.filter(|&hidden| hidden),
        trash: change.trash.filter(|&trash| trash),
        remove_albums: change.remove_albums.clone(),
        ..PhotoChange::default()
    }
}

fn changed(photos: Vec<FileHash>, change: PhotoChange) -> LibraryEdit {
    LibraryEdit::Change { photos, change }
}
