//! Says what a new content at a known path is. `docs/reference/changed-files.md` has the table.
//!
//! Imports ask when a file has changed. Tidy up asks about the pairs of photos that were left as two.

use kinfolio_catalog::{
    Contents, Kind, Metadata, Picture, PictureEdit, Precision, TakenSource, WallTime,
};
use kinfolio_formats::messages::{is_cut, is_damage, is_unsupported};
use kinfolio_stores::{Agreement, Alignment};

use crate::stores::in_place::Trace;

/// Shots that are closer than this can be a series from a tripod, whose pictures agree like those of an edit.
const SERIES_MS: u64 = 10 * 60_000;

/// Encrypting a file adds at most this many bytes.
pub const ENCRYPTION_BYTES_MAX: u64 = 4096;

/// One content of a path.
#[derive(Clone, Copy)]
pub struct Content<'a> {
    /// Its length in bytes.
    pub size: u64,
    /// What was read from it.
    pub metadata: &'a Metadata,
    /// `None` for a file that an older version has added, and that is gone.
    pub contents: Option<&'a Contents>,
}

/// What a new content is to the earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It is the earlier file with damage.
    Damage,
    /// It has the same picture data, and other details.
    Version,
    /// It is the same shot with other picture data.
    Edited(PictureEdit),
    /// It may be the same shot. It becomes another photo, and Tidy up proposes to join them.
    Unclear,
    /// It is another shot, as on a card that was used again.
    Other,
}

/// What the metadata of two files says about their shots.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shots {
    /// They have the same capture time, and no different cameras.
    Same,
    /// They have the same capture time, but it is a whole minute, which many files may have.
    SameTime,
    /// One has no capture time.
    Unknown,
    /// Only their capture times differ, so somebody may have corrected that.
    OtherTime,
    Different,
}

/// Decides what a new content is. `align` compares the pictures, which takes up to a tenth of a second.
pub fn relation(
    was: Content<'_>,
    now: Content<'_>,
    trace: Trace,
    align: impl FnOnce() -> Option<Alignment>,
) -> Relation {
    let shots = shots(was, now);
    if was.metadata.kind == Kind::File {
        return Relation::Other;
    }
    if is_damaged(was, now, trace, shots) {
        return Relation::Damage;
    }
    let has_same_time =
        matches!(shots, Shots::Same | Shots::SameTime) || was.time().or(now.time()).is_none();
    if was.metadata.is_blank() && !has_same_time {
        return Relation::Other;
    }
    if was.has_picture_data_of(now) == Some(true) {
        return Relation::Version;
    }
    let is_video = was.metadata.kind == Kind::Video;
    if shots == Shots::Different || is_video != (now.metadata.kind == Kind::Video) {
        return Relation::Other;
    }
    // The old picture must stay on show if this PC cannot decode the new one.
    if was.metadata.has_picture() && !now.metadata.has_picture() {
        return Relation::Unclear;
    }
    // Its first frame may be all that is left of it.
    if has_lost_its_end(was, now) {
        return Relation::Unclear;
    }
    if is_video {
        // Its preview is only one frame.
        return match shots {
            Shots::Same => Relation::Edited(PictureEdit::default()),
            // A camera without a clock gives all its videos one time, and a card that is used again one name.
            Shots::SameTime => Relation::Unclear,
            Shots::Unknown if was.metadata.looks_exactly_like(now.metadata) => Relation::Unclear,
            _ => Relation::Other,
        };
    }
    by_pictures(was, now, shots, align())
}

fn by_pictures(
    was: Content<'_>,
    now: Content<'_>,
    shots: Shots,
    found: Option<Alignment>,
) -> Relation {
    let edit = found.filter(|found| found.agreement != Agreement::Different);
    let edited = Relation::Edited(PictureEdit {
        framing: edit.map(|found| found.framing),
        has_same_tones: edit.is_some_and(|found| found.has_same_tones),
    });
    let shape = |one: Content<'_>| {
        (
            one.metadata.width,
            one.metadata.height,
            one.metadata.orientation.max(1),
        )
    };
    // A camera keeps its size and orientation within a second. A small crop is not found in its picture.
    let is_reshaped = shape(was) != shape(now) && !was.metadata.camera_model.is_empty();
    let is_cropped_or_turned =
        edit.is_some_and(|found| !found.framing.is_whole() || found.framing.turns() != 0);
    match (shots, found.map(|found| found.agreement)) {
        // A burst has several shots in one second, and older cameras record no fractions of it.
        (Shots::Same, Some(Agreement::Different)) if !is_reshaped => Relation::Unclear,
        (Shots::Same, None) if was.metadata.looks_exactly_like(now.metadata) => {
            Relation::Edited(PictureEdit::INVISIBLE)
        }
        (Shots::Same, _)
        | (Shots::SameTime, Some(Agreement::Same | Agreement::Similar))
        | (Shots::Unknown, Some(Agreement::Same)) => edited,
        (Shots::OtherTime, Some(Agreement::Same)) if is_cropped_or_turned => edited,
        (Shots::OtherTime, Some(Agreement::Same))
        | (Shots::SameTime, _)
        | (Shots::Unknown, Some(Agreement::Similar) | None) => Relation::Unclear,
        _ => Relation::Other,
    }
}

fn is_damaged(was: Content<'_>, now: Content<'_>, trace: Trace, shots: Shots) -> bool {
    if trace == Trace::None || now.metadata.kind == Kind::File {
        return true;
    }
    let is_like_rot = has_wrong_bytes(was, now);
    if is_like_rot && trace == Trace::SameTime && shots != Shots::Different {
        return true;
    }
    // A card's new photo can be damaged too, and what is left of it is worth keeping.
    if matches!(shots, Shots::Different | Shots::OtherTime)
        || was.metadata.warnings.iter().any(is_damage)
    {
        return false;
    }
    let is_same_format = was.metadata.mime == now.metadata.mime;
    // The picture data of a file that breaks off cannot be found, even if its preview can.
    let is_broken = is_same_format && was.picture().is_some() && now.picture().is_none();
    let had_preview = !was.metadata.thumbhash.is_empty();
    let is_undecodable =
        |warning| is_same_format && had_preview && is_damage(warning) && !is_unsupported(warning);
    let mut warnings = now.metadata.warnings.iter();
    // Raw files and videos of one camera can all have one length, so they need their capture time.
    is_like_rot && (shots == Shots::Same || was.metadata.kind == Kind::Photo)
        || is_broken
        || was.metadata.kind == Kind::Raw && has_lost_its_end(was, now)
        || warnings.any(|warning| is_cut(warning) || is_undecodable(warning))
}

/// Whether the picture data differs although the file has its earlier length. A program that compresses a picture again
/// does not hit that length, whereas a few wrong bytes keep it. An uncompressed TIFF keeps it after any edit.
fn has_wrong_bytes(was: Content<'_>, now: Content<'_>) -> bool {
    let added = now.size.checked_sub(was.size);
    let has_earlier_length = match was.metadata.kind {
        // No editor saves such a file with other data and nearly the same length, but ransomware does.
        Kind::Raw | Kind::Video => added.is_some_and(|bytes| bytes <= ENCRYPTION_BYTES_MAX),
        _ => {
            added == Some(0)
                && ["image/jpeg", "image/heic", "image/avif"].contains(&&*now.metadata.mime)
        }
    };
    has_earlier_length
        && was.has_picture_data_of(now) == Some(false)
        && (was.metadata.width, was.metadata.height) == (now.metadata.width, now.metadata.height)
}

/// Whether a file of a format without a hash of its picture data has the same preview, but is much shorter.
fn has_lost_its_end(was: Content<'_>, now: Content<'_>) -> bool {
    was.picture().is_none()
        && now.picture().is_none()
        && now.size < was.size - was.size / 10
        && was.metadata.looks_exactly_like(now.metadata)
}

fn shots(was: Content<'_>, now: Content<'_>) -> Shots {
    fn differ<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
        one.zip(other).is_some_and(|(one, other)| one != other)
    }
    let Some((one, other)) = was.time().zip(now.time()) else {
        return Shots::Unknown;
    };
    let model = |one: Content<'_>| {
        Some(one.metadata.camera_model.trim().to_lowercase()).filter(|name| !name.is_empty())
    };
    // Programs round the other values of an exposure when they write them again.
    let milliseconds =
        |one: Content<'_>| Some((one.metadata.exposure.exposure_time_s? * 1000.0).round() as i64);
    if differ(model(was), model(now))
        || differ(was.metadata.exposure.iso, now.metadata.exposure.iso)
        || differ(milliseconds(was), milliseconds(now))
    {
        return Shots::Different;
    }
    let is_same_instant = was
        .contents
        .zip(now.contents)
        .is_some_and(|(was, now)| was.values.has_time_of(&now.values));
    // Some programs drop the fraction of the second.
    let whole_second = |at: WallTime| at.wall_ms - at.wall_ms.rem_euclid(1000);
    if is_same_instant || [one.wall_ms, whole_second(one)].contains(&other.wall_ms) {
        // People give their scans round times, and a clock without a battery stays at one.
        if one.precision < Precision::Day && one.wall_ms.rem_euclid(60_000) != 0 {
            Shots::Same
        } else {
            Shots::SameTime
        }
    } else if one.wall_ms.abs_diff(other.wall_ms) < SERIES_MS {
        Shots::Different
    } else {
        Shots::OtherTime
    }
}

impl<'a> Content<'a> {
    /// A file whose metadata has its contents, if they are known.
    pub fn new(size: u64, metadata: &'a Metadata) -> Self {
        Self {
            size,
            metadata,
            contents: metadata.contents.as_ref(),
        }
    }

    /// Whether both have the same picture data. `None` if that is unknown for one of them.
    pub fn has_picture_data_of(self, other: Content<'_>) -> Option<bool> {
        Some(self.picture()?.hash == other.picture()?.hash)
    }

    fn picture(self) -> Option<&'a Picture> {
        self.contents?.picture.as_ref()
    }

    /// The capture time, unless that is only guessed.
    fn time(self) -> Option<WallTime> {
        use TakenSource::{ExifDigitized, ExifOriginal, Gps, Video, Xmp};
        let taken = self.metadata.taken;
        let is_recorded = matches!(
            taken.source,
            ExifOriginal | ExifDigitized | Gps | Video | Xmp
        );
        self.contents
            .map_or(is_recorded.then_some(taken.at), |all| all.values.taken)
    }
}

#[cfg(test)]
mod tests;
