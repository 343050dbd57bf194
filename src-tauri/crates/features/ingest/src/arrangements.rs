//! Gives albums the order, cover and folder that the sidecars of an export have. What people chose here stays.

use std::collections::{BTreeMap, HashSet};

use kinfolio_catalog::album::{AlbumOrder, AlbumSetting, SEQUENCE_MAX};
use kinfolio_catalog::{FeatureLevel, FileHash, LabelKind, SettingsChange, View};
use kinfolio_core::error::Result;
use kinfolio_core::writing::{feature_level, submit};
use kinfolio_formats::details::AlbumMembership;

use crate::Ingest;

/// What the files of one import say about their albums.
#[derive(Default)]
pub(crate) struct Arrangements(BTreeMap<String, Arrangement>);

struct Arrangement {
    /// One of its photos.
    member: FileHash,
    has_new_photos: bool,
    order: AlbumOrder,
    folder: Option<String>,
    cover: Option<FileHash>,
    numbered: Vec<(usize, FileHash)>,
}

impl Arrangements {
    pub(crate) fn note(&mut self, id: FileHash, is_new: bool, places: &[AlbumMembership]) {
        for place in places {
            let Ok(name) = LabelKind::Albums.label(&place.album) else {
                continue;
            };
            let album = self.0.entry(name).or_insert_with(|| Arrangement {
                member: id,
                has_new_photos: false,
                order: AlbumOrder::named(&place.order),
                folder: place
                    .folder
                    .as_ref()
                    .and_then(|name| LabelKind::Albums.label(name).ok()),
                cover: None,
                numbered: Vec::new(),
            });
            album.has_new_photos |= is_new;
            album.cover = album.cover.or(place.cover.then_some(id));
            album
                .numbered
                .extend(place.number.map(|number| (number, id)));
        }
    }

    /// Records them. Their photos must be recorded already.
    pub(crate) async fn write(self, ingest: &Ingest) -> Result<()> {
        if self.0.is_empty() || feature_level::level(ingest)? < FeatureLevel::ALBUM_SETTINGS {
            return Ok(());
        }
        for change in ingest.read(move |view| self.changes(view)).await? {
            submit::record_settings(ingest, change).await?;
        }
        Ok(())
    }

    fn changes(self, view: &View) -> Result<Vec<SettingsChange>> {
        let mut existing = view.albums()?;
        let mut changes = Vec::new();
        for (name, mut told) in self.0 {
            let now = existing.remove(&name);
            // An export that comes back to its own library must not undo what people have changed since.
            let is_member = view
                .photo(&told.member)?
                .is_some_and(|photo| photo.albums.contains(&name));
            if !is_member || now.is_some() && !told.has_new_photos {
                continue;
            }
            let now = now.unwrap_or_default();
            let mut seen = HashSet::new();
            told.numbered.sort_unstable();
            let sequence = told.numbered.into_iter().map(|(_, id)| id);
            let sequence: Vec<_> = sequence
                .filter(|id| seen.insert(*id))
                .take(SEQUENCE_MAX)
                .collect();
            let settings = [
                (
                    now.order == AlbumOrder::default() && told.order != now.order,
                    AlbumSetting::Order(told.order),
                ),
                (
                    now.folder.is_none() && told.folder.is_some(),
                    AlbumSetting::Folder(told.folder),
                ),
                (
                    now.cover.is_none() && told.cover.is_some(),
                    AlbumSetting::Cover(told.cover),
                ),
                // An upload has only one file, which says nothing about the order.
                (
                    now.sequence.is_empty() && sequence.len() > 1,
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
