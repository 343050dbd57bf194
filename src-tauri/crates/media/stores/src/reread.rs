//! Reads a file again that an earlier version has imported.
//!
//! Of the sidecars and exports of that import, only an XMP sidecar may be left. What the others said is only in the
//! record. So a recorded value stays unless it certainly came from the file or its name.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use jiff::tz::TimeZone;
use kinfolio_formats::details::Described;
use kinfolio_formats::exif;
use kinfolio_formats::sidecars::SidecarDetails;
use kinfolio_formats::sniff::Format;
use kinfolio_formats::taken::{DateSources, Evidence, FileDates};
use kinfolio_formats::xmp::packed;
use kinfolio_metadata::{
    Contents, Exposure, FileHash, FileValues, Kind, Metadata, Position, Precision,
    READING_REVISION, Taken, TakenSource, WallTime,
};
use kinfolio_pixels::source::Source;

use crate::metadata::{Read, contents_of, inspect, or, place, read, values_of};
use crate::original_check;
use crate::original_store::{OriginalError, OriginalStore};
use crate::preview_store::{PreviewError, PreviewStore};
use crate::redraw::has_better_picture;

/// Maximum difference of local times: a full day between the earliest and the latest time zone, and two hours.
const APART_MS: i64 = 26 * 3_600_000;

/// From this revision on, positions, sizes and warnings were read as they are today.
const SETTLED_REVISION: u32 = 2;

const NOON_MS: i64 = 12 * 3_600_000;

/// What an earlier version recorded about a file.
#[derive(Debug, Clone, Copy)]
pub struct Recorded<'a> {
    /// The original's id.
    pub id: FileHash,
    /// The file's name.
    pub name: &'a str,
    /// What that version read.
    pub metadata: &'a Metadata,
    /// When it was added, in Unix milliseconds.
    pub added_ms: i64,
    /// The caption that it came with, or empty.
    pub caption: &'a str,
    /// Its XMP sidecar, packed.
    pub sidecar: Option<&'a [u8]>,
}

/// What this version reads from a file and its XMP sidecar.
#[derive(Debug)]
pub struct Reading {
    /// `None` if nothing is better than what is recorded. It has EXIF fields only if none are recorded.
    pub metadata: Option<Metadata>,
    /// All that people have recorded in them.
    pub described: Described,
    /// What the camera has written in place of a caption.
    pub camera_note: Option<String>,
}

/// Reads a stored original again, and makes its previews if it has none. `zone` is for dates in UTC.
///
/// # Errors
/// The original is missing or damaged, or the previews cannot be stored.
pub fn read_again(
    originals: &OriginalStore,
    previews: &PreviewStore,
    recorded: &Recorded<'_>,
    zone: &TimeZone,
) -> Result<Reading, PreviewError> {
    let id = recorded.id;
    let size = originals.len(&id)?.ok_or(OriginalError::NotFound { id })?;
    if original_check::inspect(originals, id, size).is_some() {
        return Err(OriginalError::Damaged { id }.into());
    }
    let mut source = Source::new(&originals.path(&id), size, None);
    let known = recorded.metadata;
    let mut read = read(&mut source, recorded.name, SidecarDetails::default());
    let sidecar = recorded.sidecar.and_then(packed::unpack).map(Into::into);
    read.details.sidecar = SidecarDetails::sent(recorded.name, sidecar.as_slice())
        .details
        .sidecar;
    let sniffed = read.sniffed;
    let duration_ms = read.movie.duration_ms;
    let described = read.details.clone().united();
    let camera_note = read.details.embedded.camera_note.clone();
    let reading = |now: Metadata| Reading {
        metadata: is_better(&now, known).then_some(now),
        described,
        camera_note,
    };
    let mut now = combined(read, recorded, zone);
    if known.revision >= SETTLED_REVISION {
        return Ok(reading(only_later_gains(now, known)));
    }
    let is_pictureless = known.thumbhash.is_empty() || known.width == 0;
    let was_drawn_wrong = known.revision == 0 && sniffed.format == Format::Avif
        || has_better_picture(&now.mime, &mut source);
    if sniffed.kind != Kind::File
        && (is_pictureless || was_drawn_wrong || !known.warnings.is_empty())
    {
        let renderer = previews.renderer();
        let rendered = renderer.render(&mut source, sniffed, now.orientation, duration_ms);
        if let Some(made) = rendered.previews {
            previews.put(&id, &made)?;
            now.complete(rendered.drawing);
        } else {
            // Perhaps this device cannot read what another one could.
            now.warnings.clone_from(&known.warnings);
        }
    }
    Ok(reading(now))
}

/// The record with what has been read better since [`SETTLED_REVISION`]: cameras and times of videos, and dates in
/// names. The rest stays, such as the warning that a file is cut off, or a position that a sidecar has removed.
fn only_later_gains(now: Metadata, known: &Metadata) -> Metadata {
    use TakenSource::{ExifModified, FileName, FileTime, FolderName, Video};
    let is_open = matches!(
        known.taken.source,
        Video | FileName | ExifModified | FolderName | FileTime
    );
    Metadata {
        taken: if is_open { now.taken } else { known.taken },
        camera_make: or(known.camera_make.clone(), Some(now.camera_make)),
        camera_model: or(known.camera_model.clone(), Some(now.camera_model)),
        exif: Vec::new(),
        revision: READING_REVISION,
        ..known.clone()
    }
}

/// The contents of an original with its packed `sidecar`. `None` if it is missing or damaged.
pub fn read_contents(
    originals: &OriginalStore,
    id: FileHash,
    name: &str,
    sidecar: Option<&[u8]>,
    zone: &TimeZone,
) -> Option<Contents> {
    let size = originals.len(&id).ok()??;
    let file = FileDates {
        name,
        modified: None,
        zone,
    };
    let sidecar = sidecar.and_then(packed::unpack).map(Into::into);
    let beside = SidecarDetails::sent(name, sidecar.as_slice());
    let contents = contents_of(Source::new(&originals.path(&id), size, None), &file, beside);
    // This comes last, because a file in place can change while it is read.
    original_check::inspect(originals, id, size)
        .is_none()
        .then_some(contents)
}

/// The values inside an original, without those of its sidecar. `None` if it is not on this device.
pub fn read_own_values(originals: &OriginalStore, id: FileHash, name: &str) -> Option<FileValues> {
    let size = originals.len(&id).ok()??;
    let file = FileDates {
        name,
        modified: None,
        zone: &TimeZone::UTC,
    };
    Some(values_of(
        Source::new(&originals.path(&id), size, None),
        &file,
        SidecarDetails::default(),
    ))
}

/// Reads a stored original of which there is no record, and makes its previews. `zone` is for dates in UTC.
///
/// # Errors
/// The original is missing, or the previews cannot be stored.
pub fn read_unrecorded(
    originals: &OriginalStore,
    previews: &PreviewStore,
    id: FileHash,
    zone: &TimeZone,
) -> Result<(Metadata, Described), PreviewError> {
    let size = originals.len(&id)?.ok_or(OriginalError::NotFound { id })?;
    let source = Source::new(&originals.path(&id), size, None);
    let file = FileDates {
        name: "",
        modified: None,
        zone,
    };
    let beside = SidecarDetails::default();
    let mut read = inspect(source, &file, beside, previews.renderer(), false, &|_| None);
    // The household may have devices that do not know them. They are read later.
    read.metadata.contents = None;
    if let Some(made) = &read.previews {
        previews.put(&id, made)?;
    }
    Ok((read.metadata, read.described))
}

/// Whether anything that people see is better. Small differences of the preview do not count.
fn is_better(now: &Metadata, known: &Metadata) -> bool {
    let facts = |one: &Metadata| {
        (
            (one.kind, one.mime.clone(), one.width, one.height),
            (one.taken.at, one.position),
            (one.camera_make.clone(), one.camera_model.clone()),
            (one.content_id.clone(), one.motion),
            (one.title.clone(), one.typed_place.clone()),
        )
    };
    // A photo whose date is only the time of its file counts as undated, so the same date from its name is better.
    let is_undated = |one: &Metadata| one.taken.source == TakenSource::FileTime;
    facts(now) != facts(known)
        || (is_undated(known) && !is_undated(now))
        || now.warnings.len() < known.warnings.len()
        || (known.thumbhash.is_empty() && !now.thumbhash.is_empty())
        || !now.exif.is_empty()
}

/// What the file says now, with what only the record knows.
fn combined(read: Read, recorded: &Recorded<'_>, zone: &TimeZone) -> Metadata {
    let Read {
        sniffed,
        facts,
        movie,
        details,
        warnings,
        kept: _,
        sidecar: _,
    } = read;
    let known = recorded.metadata;
    let (position, altitude_m) = position(known, place(&facts, &movie, &details));
    let taken = taken(facts.date_sources, recorded, position, zone);
    let is_turned_by_sidecar = details.sidecar.orientation.is_some() && known.revision > 0;
    let said = details.sidecar.or(details.embedded);
    // A title that came alone has become the caption.
    let title = said
        .texts()
        .1
        .cloned()
        .filter(|title| !recorded.caption.is_empty() && title != recorded.caption);
    let is_known = sniffed.kind != Kind::File;
    let exif::Facts {
        metadata: read_now, ..
    } = facts;
    let or_known = |now: String, known: &String| or(now, Some(known.clone()));
    let Exposure {
        iso,
        f_number,
        exposure_time_s,
        focal_length_mm,
        flash,
    } = read_now.exposure;
    Metadata {
        kind: if is_known { sniffed.kind } else { known.kind },
        mime: if is_known {
            sniffed.mime.to_owned()
        } else {
            known.mime.clone()
        },
        taken,
        camera_make: or_known(or(read_now.camera_make, movie.make), &known.camera_make),
        camera_model: or_known(or(read_now.camera_model, movie.model), &known.camera_model),
        lens: or_known(read_now.lens, &known.lens),
        exposure: Exposure {
            iso: iso.or(known.exposure.iso),
            f_number: f_number.or(known.exposure.f_number),
            exposure_time_s: exposure_time_s.or(known.exposure.exposure_time_s),
            focal_length_mm: focal_length_mm.or(known.exposure.focal_length_mm),
            flash: flash.or(known.exposure.flash),
        },
        position,
        altitude_m,
        orientation: match known.orientation {
            0 | 1 if !is_turned_by_sidecar => read_now.orientation,
            turned => turned,
        },
        exif: if known.exif.is_empty() {
            read_now.exif
        } else {
            Vec::new()
        },
        warnings,
        content_id: or_known(or(read_now.content_id, movie.content_id), &known.content_id),
        motion: read_now.motion,
        title: or(known.title.clone(), title),
        typed_place: or(
            known.typed_place.clone(),
            said.typed_place.filter(|_| position.is_none()),
        ),
        revision: READING_REVISION,
        ..known.clone()
    }
}

/// A recorded position may come from a sidecar, so it stays. Exceptions are the errors of the first version: it took
/// latitude 0 with longitude 0 for a place, and lost the hemisphere.
fn position(
    known: &Metadata,
    read: Option<(Position, Option<f64>)>,
) -> (Option<Position>, Option<f64>) {
    let (now, altitude_m) = match read {
        Some((position, altitude_m)) => (Some(position), altitude_m),
        None => (None, None),
    };
    // Differences of a few centimetres are only rounding.
    let is_same = |one: f64, other: f64| (one - other).abs() < 1e-6;
    let is_mirrored = |one: f64, other: f64| is_same(one.abs(), other.abs());
    let is_replaced = match (known.position, now) {
        (None, _) => true,
        (Some(_), _) if known.revision > 0 => false,
        (Some(known), _) if known.lat == 0.0 && known.lon == 0.0 => true,
        (Some(known), Some(now)) if is_same(known.lat, now.lat) && is_same(known.lon, now.lon) => {
            false
        }
        (Some(known), Some(now)) => {
            is_mirrored(known.lat, now.lat) && is_mirrored(known.lon, now.lon)
        }
        (Some(_), None) => false,
    };
    if is_replaced {
        (now, altitude_m.or(known.altitude_m))
    } else {
        (known.position, known.altitude_m)
    }
}

fn taken(
    mut sources: DateSources,
    recorded: &Recorded<'_>,
    position: Option<Position>,
    zone: &TimeZone,
) -> Taken {
    let known = recorded.metadata.taken;
    let is_from_elsewhere = match known.source {
        TakenSource::Takeout => true,
        // A file's own XMP has never counted for more than its EXIF, so beside that, the date is from a sidecar.
        TakenSource::Xmp => sources.original.is_some() || !is_in_file(&sources, known.at),
        TakenSource::Video => sources.video.is_none(),
        _ => false,
    };
    // Only the first version misread sidecars and time zones.
    let knew_zones = recorded.metadata.revision > 0;
    if knew_zones && is_from_elsewhere {
        return known;
    }
    let known_ms = instant_ms(known.at);
    let mut modified = None;
    match known.source {
        TakenSource::Takeout => sources.takeout = Some(Evidence::Instant(known_ms)),
        TakenSource::Xmp if is_from_elsewhere => {
            sources.sidecar = Some(Evidence::Local(known.at));
        }
        TakenSource::FileTime => modified = time(known_ms),
        _ => {}
    }
    let file = |modified| FileDates {
        name: recorded.name,
        modified,
        zone,
    };
    let now = sources.best(&file(modified), position);
    // The zone of the device that brought the file is a better guess than that of this one.
    let is_same_moment = now.at.offset_minutes.and(known.at.offset_minutes).is_some()
        && instant_ms(now.at) == known_ms;
    if knew_zones
        && is_same_moment
        && now.source == known.source
        && position == recorded.metadata.position
        && !matches!(sources.video, Some(Evidence::Local(_)))
    {
        return known;
    }
    // The name has only the day, and the file's own time has given the rest.
    let is_coarser =
        now.at.precision > known.at.precision && now.at.possible_ms().contains(&known.at.wall_ms);
    if knew_zones && is_coarser && now.source == known.source {
        return known;
    }
    let is_guess = |source| matches!(source, TakenSource::FileTime | TakenSource::ExifModified);
    let is_future = known.at.wall_ms > recorded.added_ms + APART_MS;
    // A number in the name was taken for milliseconds. The file's own time is lost, so the photo has no date then.
    let is_number =
        known.source == TakenSource::FileName && recorded.name.contains(&format!("{known_ms:013}"));
    match (is_guess(now.source), is_guess(known.source)) {
        (true, false) if is_future || is_number => {
            sources.best(&file(time(recorded.added_ms)), position)
        }
        (true, false) => known,
        _ if now.at.wall_ms == known.at.wall_ms && now.at.precision == known.at.precision => {
            Taken {
                at: WallTime {
                    offset_minutes: now.at.offset_minutes.or(known.at.offset_minutes),
                    ..now.at
                },
                ..now
            }
        }
        _ => now,
    }
}

/// Whether a recorded date in XMP is in the file itself, and not in a sidecar.
fn is_in_file(sources: &DateSources, known: WallTime) -> bool {
    [sources.xmp, sources.xmp_created]
        .into_iter()
        .flatten()
        .any(|said| match said {
            Evidence::Instant(unix_ms) => unix_ms / 1000 == instant_ms(known) / 1000,
            Evidence::Local(at) if at.precision == Precision::Time => {
                at.wall_ms / 1000 == known.wall_ms / 1000
            }
            // Earlier versions took noon if a date had no time.
            Evidence::Local(at) => {
                at == known
                    || at.possible_ms().contains(&known.wall_ms)
                        && known.wall_ms.rem_euclid(2 * NOON_MS) == NOON_MS
            }
        })
}

fn instant_ms(at: WallTime) -> i64 {
    at.wall_ms - i64::from(at.offset_minutes.unwrap_or(0)) * 60_000
}

fn time(unix_ms: i64) -> Option<SystemTime> {
    let since = Duration::from_millis(unix_ms.unsigned_abs());
    if unix_ms < 0 {
        UNIX_EPOCH.checked_sub(since)
    } else {
        UNIX_EPOCH.checked_add(since)
    }
}
