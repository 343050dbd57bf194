//! Writes a photo's current metadata as XMP, for programs that read it beside the original or in it.
//!
//! The sidecar that was imported with the photo is the start, so that it keeps everything that
//! Kinfolio does not know.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use kinfolio_catalog::{Change, LabelKind, Photo, PhotoId, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::past::Past;
use kinfolio_photos::described::{
    CurrentDetails, Described, FaceRegions, Removed, is_own_sidecar, kept, merged_sidecar,
    new_sidecar,
};
use kinfolio_photos::{Taken, TakenSource};
use kinfolio_vision::groups::named_areas;

use crate::Exporter;

/// The first bytes of a sidecar, which show what program wrote it.
const HEAD_BYTES: u64 = 4 << 10;

/// What an export writes about one photo.
#[derive(Clone, Debug)]
pub(crate) struct Outgoing {
    /// Its current details.
    pub(crate) now: CurrentDetails,
    /// The sidecar that was imported with it.
    pub(crate) sidecar: Option<Vec<u8>>,
}

/// The new sidecar of a photo.
pub(crate) struct NewSidecar {
    pub(crate) text: String,
    /// Whether the imported one was damaged, so that nothing of it is in the new one.
    pub(crate) is_without_imported: bool,
}

/// An XMP packet with a photo's tags, albums, people, caption, rating, place, time and fields, and
/// with everything else that its imported sidecar has.
///
/// # Errors
/// [`LibraryError::PhotoUnknown`], or the catalogue cannot be read.
pub async fn xmp(exporter: &Exporter, id: PhotoId) -> Result<String> {
    let outgoing = exporter.read(move |view| match view.photo(&id)? {
        Some(photo) => Outgoing::of(view, &photo),
        None => Err(LibraryError::PhotoUnknown { id }),
    });
    Ok(outgoing.await?.sidecar().text)
}

impl Outgoing {
    pub(crate) fn of(view: &View, photo: &Photo) -> Result<Self> {
        let past = Past::of(view, &photo.id)?;
        Ok(Self {
            now: CurrentDetails {
                faces: regions(view, photo)?,
                ..current(photo, &past)
            },
            sidecar: past.sidecar().and_then(kept::unpack),
        })
    }

    pub(crate) fn sidecar(&self) -> NewSidecar {
        let merged = self.sidecar.as_deref();
        let merged = merged.map(|sidecar| merged_sidecar(sidecar, &self.now));
        match merged {
            Some(Ok(text)) => NewSidecar {
                text,
                is_without_imported: false,
            },
            other => NewSidecar {
                text: new_sidecar(&self.now),
                is_without_imported: other.is_some(),
            },
        }
    }
}

fn regions(view: &View, photo: &Photo) -> Result<FaceRegions> {
    let (file, named) = (&photo.metadata, named_areas(&view.people_in(&photo.id)?));
    let is_turned = (5..=8).contains(&file.orientation);
    Ok(FaceRegions {
        pixels: if is_turned {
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

fn current(photo: &Photo, past: &Past) -> CurrentDetails {
    let metadata = &photo.metadata;
    let is_of_file = matches!(
        metadata.taken.source,
        TakenSource::FileTime | TakenSource::ExifModified
    );
    let facts = Described {
        tags: photo.tags.clone(),
        albums: photo.albums.clone(),
        people: photo.people.clone(),
        caption: Some(photo.caption.clone()).filter(|caption| !caption.is_empty()),
        rating: Some(photo.rating).filter(|rating| *rating > 0),
        favorite: photo.favorite,
        hidden: photo.hidden,
        archived: photo.archived,
        position: photo.position,
        // The file's altitude does not belong to another position.
        altitude_m: metadata
            .altitude_m
            .filter(|_| photo.position == metadata.position),
        taken: (photo.taken_by_hand || !is_of_file).then_some(Taken {
            at: photo.taken_at,
            source: TakenSource::Xmp,
        }),
        fields: photo.fields.clone(),
        ..Described::default()
    };
    let people = past.said_by_files().flat_map(|by| &by.add_people);
    let renamed = people.filter(|name| !photo.people.contains(name));
    let renamed = renamed.filter_map(|name| {
        let now = past.label_now(LabelKind::People, name)?;
        Some((name.clone(), now))
    });
    CurrentDetails {
        renamed_people: renamed.collect(),
        removed: removed(photo, past),
        is_date_corrected: photo.taken_by_hand || metadata.taken.source == TakenSource::Takeout,
        is_position_corrected: photo.position.is_some() && photo.position != metadata.position,
        facts,
        ..CurrentDetails::default()
    }
}

/// What people removed of the details from files.
fn removed(photo: &Photo, past: &Past) -> Removed {
    let labels = |list: LabelKind, has: &[String]| {
        let mut gone: Vec<String> = Vec::new();
        for label in past.said_by_files().flat_map(|by| by.adds(list)) {
            if !has.contains(label) && !gone.contains(label) {
                gone.push(label.clone());
            }
        }
        gone
    };
    let had = |so: fn(&Change) -> bool| past.said_by_files().any(so);
    let fields = past.said_by_files().flat_map(|by| by.fields.keys());
    let fields = fields.filter(|name| !photo.fields.iter().any(|field| field.0 == **name));
    Removed {
        tags: labels(LabelKind::Tags, &photo.tags),
        albums: labels(LabelKind::Albums, &photo.albums),
        people: labels(LabelKind::People, &photo.people),
        fields: fields.cloned().collect(),
        caption: photo.caption.is_empty() && had(|by| by.caption.is_some()),
        rating: photo.rating == 0 && had(|by| by.rating.is_some()),
        favorite: !photo.favorite && had(|by| by.favorite.is_some()),
        position: photo.position.is_none() && had(|by| by.position.is_some()),
    }
}

/// When the original was last changed, if that is all that is known about its date. Its copy gets
/// the same time, so that the date is not lost.
pub(crate) fn file_time(photo: &Photo) -> Option<SystemTime> {
    let is_date = !photo.taken_by_hand && photo.metadata.taken.source == TakenSource::FileTime;
    let at = photo.taken_at;
    let offset_ms = i64::from(at.offset_minutes.unwrap_or(0)) * 60_000;
    let unix_ms = u64::try_from(at.wall_ms - offset_ms).ok()?;
    is_date.then(|| SystemTime::UNIX_EPOCH + Duration::from_millis(unix_ms))
}

/// The path of an original's sidecar.
pub(crate) fn beside(original: &Path) -> PathBuf {
    with_ending(original, ".xmp")
}

/// The path with a further ending.
pub(crate) fn with_ending(path: &Path, ending: &str) -> PathBuf {
    let mut path = path.as_os_str().to_owned();
    path.push(ending);
    path.into()
}

/// Whether there is a sidecar that another program has written or changed. A file that cannot be
/// read also counts as one.
pub(crate) fn is_another_programs(path: &Path) -> bool {
    let mut head = Vec::new();
    let read = File::open(path).and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
    match read {
        Ok(_) => !is_own_sidecar(&String::from_utf8_lossy(&head)),
        Err(error) => error.kind() != io::ErrorKind::NotFound,
    }
}
