//! Reads the [`Contents`] of a file: its picture, and the values that other programs change.

use std::fs::File;
use std::path::Path;

use kinfolio_formats::details::DetailSources;
use kinfolio_formats::picture::{of_movie, of_photo};
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::sniff::Format;
use kinfolio_formats::taken::FileDates;
use kinfolio_metadata::{Contents, FileValues, Kind, Picture, TakenSource};
use kinfolio_pixels::source::Source;

use super::{Read, place, read};

/// The contents of a file, without drawing it.
pub fn contents_of(mut source: Source, file: &FileDates<'_>, beside: SidecarDetails) -> Contents {
    let read = read(&mut source, file.name, beside);
    Contents {
        picture: picture(&mut source, &read),
        values: values(&read, file),
    }
}

/// Only its values.
pub fn values_of(mut source: Source, file: &FileDates<'_>, beside: SidecarDetails) -> FileValues {
    values(&read(&mut source, file.name, beside), file)
}

/// Only the picture of the file at a path.
pub fn picture_at(path: &Path) -> Option<Picture> {
    let mut source = Source::new(path, path.metadata().ok()?.len(), None);
    let read = read(&mut source, "", SidecarDetails::default());
    picture(&mut source, &read)
}

pub(super) fn picture(source: &mut Source, read: &Read) -> Option<Picture> {
    match read.sniffed.kind {
        Kind::Photo | Kind::Raw => {
            let by_sidecar = read.details.sidecar.orientation;
            let orientation = by_sidecar.unwrap_or(read.facts.metadata.orientation);
            of_photo(&source.load().ok()??, read.sniffed.format, orientation)
        }
        Kind::Video if read.sniffed.format == Format::IsoVideo => {
            of_movie(&mut File::open(source.path()).ok()?).ok()?
        }
        Kind::Video | Kind::File => None,
    }
}

pub(super) fn values(read: &Read, file: &FileDates<'_>) -> FileValues {
    let own = DetailSources {
        embedded: read.details.embedded.clone(),
        sidecar: read.sidecar.clone().unwrap_or_default(),
        ..DetailSources::default()
    };
    let position = place(&read.facts, &read.movie, &own).map(|place| place.0);
    let mut dates = read.facts.date_sources;
    own.add_dates_to(&mut dates);
    let taken = dates.best(file, position);
    // Programs update the time of the last change whenever they save.
    let is_guessed = matches!(
        taken.source,
        TakenSource::FileName | TakenSource::ExifModified | TakenSource::FileTime
    );
    let described = own.united();
    FileValues {
        tags: described.tags,
        people: described.people,
        caption: described.caption.unwrap_or_default(),
        title: described.title.unwrap_or_default(),
        rating: described.rating.unwrap_or(0),
        favorite: described.favorite,
        taken: (!is_guessed).then_some(taken.at),
        position,
        has_sidecar: read.sidecar.is_some(),
    }
}
