//! Restores the order, cover and folder of albums from the sidecars of a Kinfolio export.
//!
//! Each sidecar has only its own photo's part, such as "number 7 in *Italy*". So admission collects the parts of a
//! whole import, and writes the settings at the end. Only settings that an album lacks are filled in: importing an old
//! export must not replace the cover that somebody has chosen since.

use std::collections::{BTreeMap, HashSet};

use kinfolio_catalog::album::{AlbumOrder, AlbumSetting, SEQUENCE_MAX};
use kinfolio_catalog::{FileHash, LabelKind, SettingsChange, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::submit;
use kinfolio_formats::details::AlbumMembership;

use crate::Ingest;

/// What the files of one import say about their albums, by the album's name.
#[derive(Default)]
pub(crate) struct Arrangements(BTreeMap<String, Arrangement>);

/// What the files say about one album.
struct Arrangement {
    /// The first photo that named the album. It shows later whether the import has really put photos into the album.
    member: FileHash,
    has_new_photos: bool,
    order: AlbumOrder,
    folder: Option<String>,
    cover: Option<FileHash>,
    /// The photos that have a position in the album's manual order, each with that position.
    numbered: Vec<(usize, FileHash)>,
}

impl Arrangements {
    /// Collects the album memberships from the sidecar of the photo `id`. `is_new` says whether this import adds it.
    pub(crate) fn note(&mut self, id: FileHash, is_new: bool, memberships: &[AlbumMembership]) {
        for membership in memberships {
            let Ok(name) = LabelKind::Albums.label(&membership.album) else {
                continue;
            };
            let album = self.0.entry(name).or_insert_with(|| Arrangement {
                member: id,
                has_new_photos: false,
                order: AlbumOrder::named(&membership.order),
                folder: membership
                    .folder
                    .as_ref()
                    .and_then(|name| LabelKind::Albums.label(name).ok()),
                cover: None,
                numbered: Vec::new(),
            });
            album.has_new_photos |= is_new;
            album.cover = album.cover.or(membership.cover.then_some(id));
            album
                .numbered
                .extend(membership.number.map(|number| (number, id)));
        }
    }

    /// Records the settings that the albums lack. The photos must be recorded already.
    pub(crate) async fn write(self, ingest: &Ingest) -> Result<()> {
        if self.0.is_empty() {
            return Ok(());
        }
        for change in ingest.read(move |view| self.changes(view)).await? {
            submit::record_settings(ingest, change).await?;
        }
        Ok(())
    }

    /// One change for each album that lacks some of the collected settings.
    fn changes(self, view: &View) -> Result<Vec<SettingsChange>> {
        let mut existing = view.albums()?;
        let mut changes = Vec::new();
        for (name, mut imported) in self.0 {
            let current = existing.remove(&name);
            // An export that comes back to its own library must not undo what people have changed since.
            let is_member = view
                .photo(&imported.member)?
                .is_some_and(|photo| photo.albums.contains(&name));
            if !is_member || current.is_some() && !imported.has_new_photos {
                continue;
            }
            let current = current.unwrap_or_default();
            let mut seen = HashSet::new();
            imported.numbered.sort_unstable();
            let sequence = imported.numbered.into_iter().map(|(_, id)| id);
            let sequence: Vec<_> = sequence
                .filter(|id| seen.insert(*id))
                .take(SEQUENCE_MAX)
                .collect();
            let settings = [
                (
                    current.order == AlbumOrder::default() && imported.order != current.order,
                    AlbumSetting::Order(imported.order),
                ),
                (
                    current.folder.is_none() && imported.folder.is_some(),
                    AlbumSetting::Folder(imported.folder),
                ),
                (
                    current.cover.is_none() && imported.cover.is_some(),
                    AlbumSetting::Cover(imported.cover),
                ),
                // An upload has only one file, which says nothing about the order.
                (
                    current.sequence.is_empty() && sequence.len() > 1,
                    AlbumSetting::Sequence(sequence),
                ),
            ];
            let missing = settings.into_iter().filter(|(is_missing, _)| *is_missing);
            let albums: Vec<_> = missing
                .map(|(_, setting)| (name.clone(), setting))
                .collect();
            if !albums.is_empty() {
                changes.push(SettingsChange {
                    albums,
                    ..SettingsChange::default()
                });
            }
        }
        Ok(changes)
    }
}
