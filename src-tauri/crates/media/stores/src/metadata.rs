//! The metadata of a file, combined with the details from its sidecars.
//!
//! For the position, the order of precedence is: an XMP sidecar and a correction in Google Photos (because a person put
//! it there), EXIF, XMP inside the file, a video's own metadata, and Google Takeout's JSON. [`kinfolio_formats::taken`]
//! has the order for dates.

mod contents;

use std::fs::File;
use std::io::BufReader;

use bytes::Bytes;
use kinfolio_messages::Message;
use kinfolio_metadata::{
    Contents, Drawing, Kind, Metadata, Picture, Position, READING_REVISION, TakenSource,
};

use kinfolio_formats::containers::movie::{self, Movie};
use kinfolio_formats::containers::{chunks, length, motion, other_video};
use kinfolio_formats::details::{Account, Described, DetailSources};
use kinfolio_formats::embedded;
use kinfolio_formats::exif;
use kinfolio_formats::messages;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::sniff::{self, Format, Sniffed};
use kinfolio_formats::taken::{self, Evidence, FileDates};
use kinfolio_formats::xmp::packed;
use kinfolio_pixels::preview::{self, Previews, Rendered};
use kinfolio_pixels::source::Source;

pub use contents::{contents_of, picture_at, values_of};

/// Result of [`inspect`].
pub struct Inspected {
    /// What the file says about itself.
    pub metadata: Metadata,
    /// What people have recorded about it.
    pub described: Described,
    /// Its previews, if they were drawn.
    pub previews: Option<Previews>,
}

/// Reads a file's metadata, combines it with the details from sidecars, and makes previews. Never fails: parts that
/// cannot be read cause a warning. If it `may_defer`, a HEIC photo without any warning stays undrawn. Nothing is
/// drawn either if `reuse` finds previews of the same picture.
pub fn inspect(
    mut source: Source,
    file: &FileDates<'_>,
    beside: SidecarDetails,
    renderer: &preview::Renderer,
    may_defer: bool,
    reuse: &dyn Fn(&Picture) -> Option<Drawing>,
) -> Inspected {
    let listed = beside.grouping.clone();
    let read = read(&mut source, file.name, beside);
    let contents = Contents {
        picture: contents::picture(&mut source, &read),
        values: contents::values(&read, file),
    };
    let Read {
        sniffed,
        mut facts,
        movie,
        details,
        kept,
        mut warnings,
        ..
    } = read;
    // Some programs turn a photo without changing its file.
    if let Some(turned) = details.sidecar.orientation {
        facts.metadata.orientation = turned;
    }
    let says_length = !matches!(sniffed.format, Format::Jpeg | Format::Other);
    let is_cut = says_length
        && File::open(source.path()).is_ok_and(|mut file| length::is_cut(&mut file, source.size()));
    let is_slow = may_defer && sniffed.format == Format::Heic && !is_cut && warnings.is_empty();
    let reused = contents.picture.as_ref().and_then(reuse);
    let undrawn_size = (is_slow && reused.is_none())
        .then(|| preview::hevc_size(&source.load().ok()??))
        .flatten();
    let undrawn = undrawn_size.map(|(width, height)| Drawing {
        width,
        height,
        ..Drawing::default()
    });
    let Rendered { previews, drawing } = match reused.or(undrawn) {
        Some(drawing) => Rendered {
            previews: None,
            drawing,
        },
        None => renderer.render(
            &mut source,
            sniffed,
            facts.metadata.orientation,
            movie.duration_ms,
        ),
    };
    warnings.extend(drawing.warning);
    // The messages about videos and RAW files say it already.
    if is_cut && (warnings.is_empty() || sniffed.kind == Kind::Photo) {
        warnings.push(messages::FILE_CUT.into());
    }
    let place = place(&facts, &movie, &details);
    let position = place.map(|place| place.0);
    let described = Described {
        sidecar: kept,
        ..details.united()
    };
    let mut metadata = Metadata {
        kind: sniffed.kind,
        mime: sniffed.mime.to_owned(),
        width: drawing.width,
        height: drawing.height,
        taken: facts.date_sources.best(file, position),
        camera_make: or(facts.metadata.camera_make, movie.make),
        camera_model: or(facts.metadata.camera_model, movie.model),
        position,
        altitude_m: place.map_or(facts.metadata.altitude_m, |place| place.1),
        content_id: or(facts.metadata.content_id, movie.content_id),
        thumbhash: drawing.thumbhash,
        likeness: drawing.likeness,
        is_undrawn: undrawn_size.is_some(),
        duration_ms: movie.duration_ms.filter(|_| sniffed.kind == Kind::Video),
        warnings,
        revision: READING_REVISION,
        contents: Some(contents),
        ..facts.metadata
    };
    metadata.grouping = kinfolio_formats::variants::grouping(file.name, &metadata, listed);
    Inspected {
        metadata,
        described,
        previews,
    }
}

/// The details that this copy of a known photo would have supplied. Position and date are included only if they come
/// from sidecars that take precedence over the file itself.
pub fn duplicate_details(
    mut source: Source,
    file: &FileDates<'_>,
    beside: SidecarDetails,
) -> Described {
    let warnings = beside.warnings.clone();
    let Read {
        facts,
        movie,
        details,
        kept,
        ..
    } = read(&mut source, file.name, beside);
    let where_by = |details: &DetailSources| place(&facts, &movie, details).map(|place| place.0);
    let alone = DetailSources {
        embedded: details.embedded.clone(),
        ..DetailSources::default()
    };
    let position = where_by(&details);
    let taken = facts.date_sources.best(file, position);
    let is_told = matches!(taken.source, TakenSource::Xmp | TakenSource::Takeout);
    Described {
        position: position.filter(|position| where_by(&alone) != Some(*position)),
        taken: is_told.then_some(taken),
        warnings,
        sidecar: kept,
        ..details.united()
    }
}

/// Metadata of a file and its sidecars, without the image.
pub(crate) struct Read {
    pub(crate) sniffed: Sniffed,
    pub(crate) facts: exif::Facts,
    pub(crate) movie: Movie,
    pub(crate) details: DetailSources,
    /// Those of the XMP sidecar alone.
    pub(crate) sidecar: Option<Account>,
    /// The whole sidecar, packed.
    pub(crate) kept: Option<Bytes>,
    pub(crate) warnings: Vec<Message>,
}

pub(crate) fn read(source: &mut Source, name: &str, beside: SidecarDetails) -> Read {
    let SidecarDetails {
        mut details,
        mut warnings,
        mut kept,
        recorded,
        grouping: _,
        xmp: sidecar,
        is_listed: _,
    } = beside;
    let sniffed = classify(source, &mut warnings);
    let is_sound = sniffed.mime.starts_with("audio/");
    if sniffed.kind == Kind::File && !is_sound && sniff::has_detectable_extension(name) {
        warnings.push(messages::UNLIKE_ITS_NAME.into());
    }
    let mut facts = exif::Facts::default();
    facts.metadata.orientation = 1;
    if let (Kind::Photo | Kind::Raw, Ok(Some(bytes))) = (sniffed.kind, source.load()) {
        facts = exif::read(&bytes, sniffed.format);
        if sniffed.kind == Kind::Photo {
            match motion::find(&bytes) {
                Ok(video) => facts.metadata.motion = video,
                Err(motion::Cut) => warnings.push(messages::MOTION_CUT.into()),
            }
        }
        let words = std::mem::take(&mut facts.words);
        let (embedded, fault) = embedded::read(&bytes, sniffed.format, words);
        details.embedded = embedded;
        if kept.is_none() && !details.embedded.people.is_empty() {
            let faces = embedded::faces(&bytes, sniffed.format);
            kept = faces.and_then(|packet| packed::pack(packet.as_bytes()).ok());
        }
        if sniffed.format == Format::Png {
            let created = details.embedded.created.or_else(|| creation_time(&bytes));
            details.embedded.created = created;
        }
        warnings.extend(facts.metadata.warnings.drain(..).chain(fault));
    }
    let mut movie = movie(source, sniffed.format).unwrap_or_default();
    movie.take_beside(recorded);
    if matches!(sniffed.format, Format::IsoVideo | Format::Video) {
        let (embedded, fault) = embedded::read_movie(&movie);
        details.embedded = embedded;
        warnings.extend(fault);
    }
    let camera = &mut facts.metadata;
    let xmp = &details.embedded;
    if camera.camera_model.is_empty()
        && movie.model.is_none()
        && let Some(model) = &xmp.camera_model
    {
        camera.camera_model.clone_from(model);
        camera.camera_make = or(
            std::mem::take(&mut camera.camera_make),
            xmp.camera_make.clone(),
        );
    }
    facts.date_sources.video = movie.created;
    facts.date_sources.video_duration_ms = movie.duration_ms;
    details.add_dates_to(&mut facts.date_sources);
    Read {
        sniffed,
        facts,
        movie,
        details,
        sidecar,
        kept,
        warnings,
    }
}

/// Position and altitude, from the source with the highest precedence. An altitude from another source is used only
/// if both have nearly the same position.
pub(crate) fn place(
    facts: &exif::Facts,
    movie: &Movie,
    details: &DetailSources,
) -> Option<(Position, Option<f64>)> {
    let DetailSources {
        takeout,
        embedded,
        sidecar,
    } = details;
    let nothing = Account::default();
    // A person removed the position in Kinfolio, or corrected it there before the metadata was embedded.
    let is_removed = |account: &Account| account.removed.position && account.position.is_none();
    if is_removed(sidecar) || (sidecar.position.is_none() && is_removed(embedded)) {
        return None;
    }
    let exported = if embedded.is_position_corrected {
        embedded
    } else {
        &nothing
    };
    let corrected = if takeout.is_position_corrected {
        takeout
    } else {
        &nothing
    };
    let all = [
        (sidecar.position, sidecar.altitude_m),
        (exported.position, exported.altitude_m),
        (corrected.position, corrected.altitude_m),
        (facts.metadata.position, facts.metadata.altitude_m),
        (embedded.position, embedded.altitude_m),
        (movie.position, movie.altitude_m),
        (takeout.position, takeout.altitude_m),
    ];
    let said = all
        .into_iter()
        .filter_map(|(position, altitude_m)| Some((position?, altitude_m)));
    let position = said.clone().next()?.0;
    // About a hundred metres.
    let is_near = |other: Position| {
        (other.lat - position.lat).abs() < 0.001 && (other.lon - position.lon).abs() < 0.001
    };
    let mut near = said.filter(|place| is_near(place.0));
    Some((position, near.find_map(|place| place.1)))
}

pub(crate) fn or(text: String, other: Option<String>) -> String {
    if text.is_empty() {
        other.unwrap_or_default()
    } else {
        text
    }
}

pub(crate) fn classify(source: &mut Source, warnings: &mut Vec<Message>) -> Sniffed {
    let sniffed = source.head().map(|head| sniff::sniff(&head));
    // The directories of a TIFF can be anywhere in the file.
    let whole = match &sniffed {
        Ok(Sniffed {
            format: Format::Tiff,
            ..
        }) => source
            .load()
            .ok()
            .flatten()
            .map(|bytes| sniff::sniff(&bytes)),
        _ => None,
    };
    match (whole, sniffed) {
        (Some(sniffed), _) | (None, Ok(sniffed)) => sniffed,
        (None, Err(error)) => {
            warnings.push(messages::UNREADABLE.with("error", error));
            sniff::sniff(&[])
        }
    }
}

/// The date that scanners and drawing programs write into PNG files.
fn creation_time(png: &[u8]) -> Option<Evidence> {
    const TEXT_MAX: usize = 100;
    let text = chunks::png_text_named(png, b"Creation Time", TEXT_MAX)?;
    taken::from_text(&String::from_utf8_lossy(&text))
}

pub(crate) fn movie(source: &Source, format: Format) -> Option<Movie> {
    if format == Format::Video {
        return Some(other_video::read(&source.read(other_video::HEAD_MAX).ok()?));
    }
    if format != Format::IsoVideo {
        return None;
    }
    let mut file = BufReader::new(File::open(source.path()).ok()?);
    let mut movie = movie::read(&mut file).ok().flatten()?;
    // iMovie copies tapes into QuickTime files, whose header has the day of the copy.
    if let Ok(head) = source.head()
        && head.get(8..12) == Some(b"qt  ")
    {
        movie.created = other_video::dv(&head).or(movie.created);
    }
    Some(movie)
}
