//! Collects a photo's current details from the catalogue and writes them as XMP, which other programs read from a
//! sidecar or from inside the file. Exports, updated folders and the API's route for a sidecar use it.
//!
//! The new XMP starts from the sidecar that was imported with the photo, and only what has changed since is replaced.
//! So titles, colour labels, develop settings, face regions and everything that Kinfolio does not know stay. If the
//! imported sidecar is damaged, the new XMP starts empty. Each face that somebody has named gets a region, and people
//! are also tags below `People`, where digiKam reads them.
//!
//! The XMP also lists the tags, people, ratings and places that people have removed. The original still contains them,
//! so a removed tag would otherwise return when the export is imported into another library.
//!
//! This module writes no files. `exported_file` embeds the details in a copy, and `run/writing.rs` writes the sidecars
//! of an export.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use kinfolio_catalog::album::{Album, AlbumOrder};
use kinfolio_catalog::{FileHash, LabelKind, PhotoChange, PhotoFile, Revision, View, WallTime};
use kinfolio_catalog::{Taken, TakenSource};
use kinfolio_common::limits::SIDECAR_BYTES_MAX;
use kinfolio_core::error::Result;
use kinfolio_core::reading::earlier_values::Past;
use kinfolio_formats::details::{AlbumMembership, Described, Removed};
use kinfolio_formats::xmp::writer::{CurrentDetails, FaceRegions, merged_sidecar, new_sidecar};
use kinfolio_formats::xmp::{checksum, face_regions, packed};
use kinfolio_vision::groups::named_areas;
use parking_lot::Mutex;

use crate::Exporter;
use crate::purpose::Keeps;

/// What an export writes about one photo.
#[derive(Clone, Debug)]
pub(crate) struct Details {
    /// The details as they are in the library now.
    pub(crate) now: CurrentDetails,
    /// The sidecar that was imported with the photo.
    pub(crate) sidecar: Option<Vec<u8>>,
    /// Whether the photo's files or sidecars had a caption that differs from the current one.
    is_caption_replaced: bool,
}

/// The new sidecar of a photo.
pub(crate) struct NewSidecar {
    pub(crate) text: String,
    /// Whether the imported sidecar was damaged, so that nothing of it is in the new sidecar.
    pub(crate) was_imported_damaged: bool,
}

/// An XMP packet with a photo's tags, albums, people, caption, rating, place, time and fields, and
/// with everything else that its imported sidecar has.
///
/// # Errors
/// The photo is unknown, or the catalogue cannot be read.
pub async fn xmp(exporter: &Exporter, id: FileHash) -> Result<String> {
    let photo = exporter.record(id, crate::Purpose::Originals).await?;
    Ok(Details::read(exporter, &photo).await?.sidecar().text)
}

type Albums = Arc<BTreeMap<String, Album>>;

/// The settings of all albums, cached until the catalogue changes, because each photo of an export needs them.
#[derive(Debug, Default)]
pub(crate) struct AlbumCache(Mutex<(Option<Revision>, Albums)>);

impl AlbumCache {
    fn of(&self, view: &View) -> Result<Albums> {
        let mut cached = self.0.lock();
        if cached.0 != Some(view.revision()) {
            *cached = (Some(view.revision()), Arc::new(view.albums()?));
        }
        Ok(Arc::clone(&cached.1))
    }
}

impl Details {
    /// The details that go with a photo's original.
    pub(crate) async fn read(exporter: &Exporter, photo: &PhotoFile) -> Result<Self> {
        let owned_exporter = exporter.clone();
        let photo = photo.clone();
        let read = move |view: &View| {
            let past = Past::of(view, &photo.id)?;
            let mut now = current(&photo, &past);
            now.faces = regions(view, &photo)?;
            now.facts.album_places = album_memberships(
                &photo,
                &owned_exporter
                    .state
                    .albums
                    .of(&owned_exporter.projection().view())?,
            );
            Ok(Self {
                now,
                sidecar: past.sidecar().and_then(packed::unpack),
                is_caption_replaced: past
                    .values_from_files()
                    .flat_map(|change| &change.caption)
                    .any(|old| *old != photo.caption),
            })
        };
        exporter.read(read).await
    }

    /// Adapts the details to a copy that has them inside. A title without a caption is read as the caption, so a
    /// removed caption may be the title in the file.
    pub(crate) fn for_embedding(mut self) -> Self {
        let now = &mut self.now;
        now.removed.title |= now.removed.caption && now.facts.title.is_none();
        self
    }

    /// Adapts the details to a drawn copy, which is upright and has the adjustments in its pixels. Removes everything
    /// that `keeps` does not allow.
    pub(crate) fn of_drawn(mut self, photo: &PhotoFile, keeps: Keeps) -> Self {
        if !keeps.details {
            // Start from nothing and copy what is allowed, so that a new kind of detail is left out by default.
            let all_facts = self.now.facts;
            let facts = Described {
                taken: all_facts.taken,
                caption: all_facts.caption,
                position: all_facts.position.filter(|_| keeps.place),
                people: if keeps.people {
                    all_facts.people
                } else {
                    Vec::new()
                },
                ..Described::default()
            };
            return Self {
                now: CurrentDetails {
                    facts,
                    ..CurrentDetails::default()
                },
                sidecar: None,
                is_caption_replaced: false,
            };
        }
        assert!(
            keeps.place && keeps.people,
            "details include the place and people"
        );
        self = self.for_embedding();
        let now = &mut self.now;
        let file = &photo.metadata;
        // Another program would otherwise crop the copy a second time.
        now.facts.adjustments = None;
        now.drops_place_names =
            now.removed.position || now.is_position_corrected && file.position.is_some();
        now.drops_other_dates = now.is_date_corrected;
        // Add the regions that only the imported sidecar has, for the people who are still on the photo. Then move all
        // regions to where the faces are in the copy.
        let mut faces = std::mem::take(&mut now.faces.faces);
        for (name, area) in face_regions(self.sidecar.as_deref().unwrap_or_default()) {
            let renamed = now.renamed_people.iter().find(|(old, _)| *old == name);
            let name = renamed.map_or(name, |(_, new)| new.clone());
            if photo.people.contains(&name) && faces.iter().all(|face| face.0 != name) {
                faces.push((name, area));
            }
        }
        for (name, area) in faces {
            let moved = photo
                .adjustments
                .area(area.upright(file.orientation), (file.width, file.height));
            now.faces.faces.extend(moved.map(|area| (name, area)));
        }
        self
    }

    /// Whether the original may have another date, place or caption than the photo has now.
    pub(crate) fn are_corrected(&self) -> bool {
        let now = &self.now;
        now.is_date_corrected
            || now.is_position_corrected
            || now.removed.position
            || self.is_caption_replaced
    }

    /// Builds the XMP. Its checksum lets a later export see whether anybody has changed the file.
    pub(crate) fn sidecar(&self) -> NewSidecar {
        let merged = self
            .sidecar
            .as_deref()
            .map(|sidecar| merged_sidecar(sidecar, &self.now));
        NewSidecar {
            was_imported_damaged: matches!(merged, Some(Err(_))),
            text: checksum::with_checksum(
                merged
                    .and_then(Result::ok)
                    .unwrap_or_else(|| new_sidecar(&self.now)),
            ),
        }
    }
}

/// The named faces of a photo, in the coordinates of the stored pixels, before any rotation by EXIF.
fn regions(view: &View, photo: &PhotoFile) -> Result<FaceRegions> {
    let file = &photo.metadata;
    let mut named = named_areas(&view.people_in(&photo.id)?);
    // The faces of a video are from several frames, and their rectangles mean nothing to other programs.
    named.retain(|_| file.kind != kinfolio_catalog::Kind::Video);
    // The EXIF orientations 5 to 8 swap width and height.
    let is_sideways = (5..=8).contains(&file.orientation);
    Ok(FaceRegions {
        pixels: if is_sideways {
            (file.height, file.width)
        } else {
            (file.width, file.height)
        },
        faces: named
            .into_iter()
            .map(|(name, area)| (name, area.stored(file.orientation)))
            .collect(),
    })
}

/// The settings of the photo's albums that a name alone does not carry: order, folder and cover. Albums with only
/// default settings are left out.
fn album_memberships(photo: &PhotoFile, albums: &Albums) -> Vec<AlbumMembership> {
    let memberships = photo.albums.iter().filter_map(|name| {
        let album = albums.get(name)?;
        let cover = album.cover == Some(photo.id);
        (cover || album.order != AlbumOrder::default() || album.folder.is_some()).then(|| {
            AlbumMembership {
                album: name.clone(),
                order: album.order.name().to_owned(),
                folder: album.folder.clone(),
                number: album.sequence.iter().position(|id| *id == photo.id),
                cover,
            }
        })
    });
    memberships.collect()
}

/// When a photo was taken. `None` if only the time of a change to its file is known.
pub(crate) fn taken(photo: &PhotoFile) -> Option<WallTime> {
    let read = photo.metadata.taken;
    let is_of_file = matches!(
        read.source,
        TakenSource::FileTime | TakenSource::ExifModified
    );
    (photo.taken_by_hand || !is_of_file || photo.taken_at != read.at).then_some(photo.taken_at)
}

/// Converts a photo's record to the input of the XMP writer. `past` tells what its files said, and so what people have
/// renamed or removed since.
fn current(photo: &PhotoFile, past: &Past) -> CurrentDetails {
    let metadata = &photo.metadata;
    let facts = Described {
        tags: photo.tags.clone(),
        albums: photo.albums.clone(),
        people: photo.people.clone(),
        caption: Some(photo.caption.clone()).filter(|caption| !caption.is_empty()),
        title: Some(photo.title.clone()).filter(|title| !title.is_empty()),
        rating: Some(photo.rating).filter(|rating| *rating > 0),
        favorite: photo.favorite,
        hidden: photo.hidden,
        archived: photo.archived,
        position: photo.position,
        // The file's altitude does not belong to another position.
        altitude_m: metadata
            .altitude_m
            .filter(|_| photo.position == metadata.position),
        taken: taken(photo).map(|at| Taken {
            at,
            source: TakenSource::Xmp,
        }),
        // Empty adjustments are written too after a reset, because the original itself may still have some.
        adjustments: (!photo.adjustments.is_none()
            || past.was_ever_set(|change| change.adjustments.is_some()))
        .then_some(photo.adjustments),
        fields: photo.fields.clone(),
        ..Described::default()
    };
    let people = past
        .values_from_files()
        .flat_map(|change| &change.add_people);
    let renamed = people.filter(|name| !photo.people.contains(name));
    let renamed = renamed.filter_map(|name| {
        let now = past.label_now(LabelKind::People, name)?;
        Some((name.clone(), now))
    });
    CurrentDetails {
        renamed_people: renamed.collect(),
        removed: removed(photo, past),
        is_date_corrected: photo.taken_by_hand
            || photo.taken_guess.is_some()
            || metadata.taken.source == TakenSource::Takeout,
        is_position_corrected: photo.position.is_some() && photo.position != metadata.position,
        facts,
        ..CurrentDetails::default()
    }
}

/// The details that the photo's files or sidecars have, but that people have removed since.
fn removed(photo: &PhotoFile, past: &Past) -> Removed {
    let labels = |list: LabelKind, current_labels: &[String]| {
        let mut removed_labels: Vec<String> = Vec::new();
        for label in past
            .values_from_files()
            .flat_map(|change| change.adds(list))
        {
            if !current_labels.contains(label) && !removed_labels.contains(label) {
                removed_labels.push(label.clone());
            }
        }
        removed_labels
    };
    let had = |has_value: fn(&PhotoChange) -> bool| past.values_from_files().any(has_value);
    let fields = past
        .values_from_files()
        .flat_map(|change| change.fields.keys());
    let fields = fields.filter(|name| !photo.fields.iter().any(|field| field.0 == **name));
    Removed {
        tags: labels(LabelKind::Tags, &photo.tags),
        albums: labels(LabelKind::Albums, &photo.albums),
        people: labels(LabelKind::People, &photo.people),
        fields: fields.cloned().collect(),
        caption: photo.caption.is_empty() && had(|change| change.caption.is_some()),
        title: photo.title.is_empty()
            && (!photo.metadata.title.is_empty() || had(|change| change.title.is_some())),
        rating: photo.rating == 0 && had(|change| change.rating.is_some()),
        favorite: !photo.favorite && had(|change| change.favorite.is_some()),
        position: photo.position.is_none()
            && (had(|change| change.position.is_some())
                || photo.position_by_hand && !photo.metadata.typed_place.is_empty()),
    }
}

/// The path of an original's sidecar: `a.jpg.xmp` for `a.jpg`.
pub(crate) fn sidecar_path(original: &Path) -> PathBuf {
    with_ending(original, ".xmp")
}

/// Appends `ending` to a path, and keeps its extension.
pub(crate) fn with_ending(path: &Path, ending: &str) -> PathBuf {
    let mut path = path.as_os_str().to_owned();
    path.push(ending);
    path.into()
}

/// Whether there is a sidecar at `path` that another program has written or changed, so that it must not be
/// overwritten. A file that cannot be read also counts as such a sidecar.
pub(crate) fn is_foreign_sidecar(path: &Path) -> bool {
    let mut text = Vec::new();
    let read = File::open(path)
        .and_then(|file| file.take(SIDECAR_BYTES_MAX as u64).read_to_end(&mut text));
    match read {
        Ok(_) => !checksum::is_unchanged(&String::from_utf8_lossy(&text)),
        Err(error) => error.kind() != io::ErrorKind::NotFound,
    }
}
