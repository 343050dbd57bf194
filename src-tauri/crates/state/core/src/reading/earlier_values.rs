//! Reads from a photo's history which details it has ever had, from files and from people. Changes that were undone are
//! left out.
//!
//! Imports use this to respect what people have done. For example, somebody removes the tag *Work* from a photo, and
//! then imports the same file again, which still contains the tag. The photo's record alone would look as if the tag
//! were new, but [`Past`] knows that it was removed. Exports use it to find the values in a file that the photo has
//! lost.

use std::collections::BTreeSet;

use kinfolio_catalog::{
    FileHash, HistoryEvent, LabelKind, LabelRename, PhotoAdded, PhotoChange, View,
};

use crate::error::Result;

/// The earlier metadata of one photo.
pub struct Past {
    /// The metadata with which the photo's first version was added.
    file: PhotoChange,
    /// The later changes, oldest first.
    later: Vec<LaterChange>,
}

enum LaterChange {
    /// A change by a person.
    Change(Box<PhotoChange>),
    /// A change from a file that was imported or read again, or that has changed.
    Found(Box<PhotoChange>),
    /// One of the photo's labels was renamed or deleted.
    Moved(LabelRename),
}

impl Past {
    /// Reads the history of the photo with the file `id`.
    pub fn of(view: &View, id: &FileHash) -> Result<Self> {
        let history = view.history(id)?;
        let undone: BTreeSet<_> = history
            .iter()
            .filter_map(|entry| match &entry.what {
                HistoryEvent::Undone { edit } => Some(*edit),
                _ => None,
            })
            .collect();
        let in_effect = history.into_iter();
        let in_effect = in_effect.filter(|entry| !undone.contains(&entry.edit));
        let later = in_effect.filter_map(|entry| match entry.what {
            HistoryEvent::Changed { change, .. } => Some(LaterChange::Change(change)),
            HistoryEvent::Found(change) | HistoryEvent::Reread(_, Some(change)) => {
                Some(LaterChange::Found(change))
            }
            HistoryEvent::FileChanged(change) => Some(LaterChange::Found(Box::new(PhotoChange {
                sidecar: Some(change.sidecar.clone()).filter(|sidecar| !sidecar.is_empty()),
                ..change.difference()
            }))),
            HistoryEvent::Relabelled(moved) => Some(LaterChange::Moved(moved)),
            _ => None,
        });
        let first = view.versions(id)?[0];
        Ok(Self {
            file: view.added(&first)?.map(by_file).unwrap_or_default(),
            later: later.collect(),
        })
    }

    /// Whether `matches` accepts any change by a person or a file, including the metadata with which the photo was
    /// added. The date and the position in that first file do not count: they are measurements, and later corrections
    /// replace them.
    pub fn was_ever_set(&self, matches: impl Fn(&PhotoChange) -> bool) -> bool {
        let without_measurements = PhotoChange {
            taken_at: None,
            position: None,
            ..self.file.clone()
        };
        matches(&without_measurements) || self.changes().any(matches)
    }

    /// Whether `matches` accepts any change by a person.
    pub fn was_set_by_hand(&self, matches: impl Fn(&PhotoChange) -> bool) -> bool {
        let mut later = self.later.iter();
        later.any(|later| matches!(later, LaterChange::Change(change) if matches(change)))
    }

    /// As [`Past::was_ever_set`], but the date and the position in the first file count too.
    pub fn was_ever_known(&self, matches: impl Fn(&PhotoChange) -> bool) -> bool {
        matches(&self.file) || self.changes().any(matches)
    }

    /// Those of the labels `found` in a file that the photo should get: under their current names, without those that
    /// were removed from it, and without those that it already `has`.
    pub fn new_labels(&self, list: LabelKind, found: &[String], has: &[String]) -> Vec<String> {
        let mut new = Vec::new();
        for label in found.iter().filter_map(|label| self.label_now(list, label)) {
            if !has.contains(&label) && !new.contains(&label) {
                new.push(label);
            }
        }
        new
    }

    /// The current name of a label that the photo had; `None` if it was removed.
    pub fn label_now(&self, list: LabelKind, label: &str) -> Option<String> {
        let mut label = label.to_owned();
        let mut is_removed = false;
        for later in &self.later {
            match later {
                LaterChange::Change(change) | LaterChange::Found(change) => {
                    is_removed |= change.removes(list).contains(&label);
                    is_removed &= !change.adds(list).contains(&label);
                }
                LaterChange::Moved(moved) if moved.list == list && moved.affects(&label) => {
                    is_removed |= moved.to.is_none();
                    label = moved.renamed(&label).unwrap_or(label);
                }
                LaterChange::Moved(_) => {}
            }
        }
        (!is_removed).then_some(label)
    }

    /// The better photo, if this one was last moved to the trash as its copy.
    pub fn replaced_by(&self) -> Option<FileHash> {
        self.changes()
            .filter(|change| change.trash.is_some())
            .last()?
            .replaced_by
    }

    /// The last whole sidecar that was imported with the photo, packed.
    pub fn sidecar(&self) -> Option<&[u8]> {
        let all = self
            .values_from_files()
            .filter_map(|by| by.sidecar.as_deref());
        all.last()
    }

    /// The values from the photo's files and sidecars, oldest first.
    pub fn values_from_files(&self) -> impl Iterator<Item = &PhotoChange> {
        let later = self.later.iter().filter_map(|later| match later {
            LaterChange::Found(change) => Some(&**change),
            LaterChange::Change(_) | LaterChange::Moved(_) => None,
        });
        std::iter::once(&self.file).chain(later)
    }

    fn changes(&self) -> impl Iterator<Item = &PhotoChange> {
        self.later.iter().filter_map(|later| match later {
            LaterChange::Change(change) | LaterChange::Found(change) => Some(&**change),
            LaterChange::Moved(_) => None,
        })
    }
}

/// The metadata of a file when it was added, as a change.
fn by_file(added: PhotoAdded) -> PhotoChange {
    let fields = added.fields.into_iter();
    PhotoChange {
        add_tags: added.tags,
        add_albums: added.albums,
        add_people: added.people,
        sidecar: Some(added.sidecar).filter(|sidecar| !sidecar.is_empty()),
        caption: Some(added.caption).filter(|caption| !caption.is_empty()),
        title: Some(added.metadata.title).filter(|title| !title.is_empty()),
        rating: Some(added.rating).filter(|rating| *rating > 0),
        favorite: added.favorite.then_some(true),
        hidden: added.hidden.then_some(true),
        archived: added.archived.then_some(true),
        taken_at: Some(added.metadata.taken.at),
        position: added.metadata.position.map(Some),
        fields: fields.map(|(name, value)| (name, Some(value))).collect(),
        ..PhotoChange::default()
    }
}
