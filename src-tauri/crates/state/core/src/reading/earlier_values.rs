//! The earlier metadata of a photo, from files and from people, without changes that were undone.

use std::collections::BTreeSet;

use kinfolio_catalog::{
    FileHash, HistoryEvent, LabelKind, LabelRename, PhotoAdded, PhotoChange, View,
};

use crate::error::Result;

/// The earlier metadata of one photo.
pub struct Past {
    /// The metadata of the file that was added.
    file: PhotoChange,
    /// The later changes, oldest first.
    later: Vec<Later>,
}

enum Later {
    /// From a person.
    Change(Box<PhotoChange>),
    /// From a file that was imported again, or that has changed.
    Found(Box<PhotoChange>),
    Moved(LabelRename),
}

impl Past {
    /// Reads it from the photo's history.
    pub fn of(view: &View, id: &FileHash) -> Result<Self> {
        let history = view.history(id)?;
        let undone: BTreeSet<_> = history
            .iter()
            .filter_map(|entry| match &entry.what {
                HistoryEvent::Undone { edit } => Some(*edit),
                _ => None,
            })
            .collect();
        let stands = history.into_iter();
        let stands = stands.filter(|entry| !undone.contains(&entry.edit));
        let later = stands.filter_map(|entry| match entry.what {
            HistoryEvent::Changed { change, .. } => Some(Later::Change(change)),
            HistoryEvent::Found(change) => Some(Later::Found(change)),
            HistoryEvent::FileChanged(change) => Some(Later::Found(Box::new(PhotoChange {
                sidecar: Some(change.sidecar.clone()).filter(|sidecar| !sidecar.is_empty()),
                ..change.difference()
            }))),
            HistoryEvent::Relabelled(moved) => Some(Later::Moved(moved)),
            _ => None,
        });
        let first = view.versions(id)?[0];
        Ok(Self {
            file: view.added(&first)?.map(by_file).unwrap_or_default(),
            later: later.collect(),
        })
    }

    /// Whether a user or a file's text metadata ever set a value. The date and the position in the
    /// file itself do not count: they are measured, and later corrections replace them.
    pub fn said(&self, so: impl Fn(&PhotoChange) -> bool) -> bool {
        let words = PhotoChange {
            taken_at: None,
            position: None,
            ..self.file.clone()
        };
        so(&words) || self.changes().any(so)
    }

    /// Whether a user ever set a value.
    pub fn was_set_by_hand(&self, so: impl Fn(&PhotoChange) -> bool) -> bool {
        let mut later = self.later.iter();
        later.any(|later| matches!(later, Later::Change(change) if so(change)))
    }

    /// Like `said`, but includes the date and the position in the file itself.
    pub fn knew(&self, so: impl Fn(&PhotoChange) -> bool) -> bool {
        so(&self.file) || self.changes().any(so)
    }

    /// The new labels that the photo gets: under their current names, and without those that a user
    /// has removed.
    pub fn new_labels(&self, list: LabelKind, told: &[String], has: &[String]) -> Vec<String> {
        let mut new = Vec::new();
        for label in told.iter().filter_map(|label| self.label_now(list, label)) {
            if !has.contains(&label) && !new.contains(&label) {
                new.push(label);
            }
        }
        new
    }

    /// The current name of a label that the photo had; `None` if it was removed.
    pub fn label_now(&self, list: LabelKind, label: &str) -> Option<String> {
        let mut label = label.to_owned();
        let mut is_off = false;
        for later in &self.later {
            match later {
                Later::Change(change) | Later::Found(change) => {
                    is_off |= change.removes(list).contains(&label);
                    is_off &= !change.adds(list).contains(&label);
                }
                Later::Moved(moved) if moved.list == list && moved.affects(&label) => {
                    is_off |= moved.to.is_none();
                    label = moved.renamed(&label).unwrap_or(label);
                }
                Later::Moved(_) => {}
            }
        }
        (!is_off).then_some(label)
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
        let all = self.said_by_files().filter_map(|by| by.sidecar.as_deref());
        all.last()
    }

    /// What the photo's files and sidecars said, oldest first.
    pub fn said_by_files(&self) -> impl Iterator<Item = &PhotoChange> {
        let later = self.later.iter().filter_map(|later| match later {
            Later::Found(change) => Some(&**change),
            Later::Change(_) | Later::Moved(_) => None,
        });
        std::iter::once(&self.file).chain(later)
    }

    fn changes(&self) -> impl Iterator<Item = &PhotoChange> {
        self.later.iter().filter_map(|later| match later {
            Later::Change(change) | Later::Found(change) => Some(&**change),
            Later::Moved(_) => None,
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
