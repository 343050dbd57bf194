//! Decides what it means that a known path has new content: damage, a version of the same photo, or another photo.
//! `docs/reference/changed-files.md` has the table.
//!
//! A wrong answer is costly in both directions. If a reused card's new `IMG_1.JPG` were taken for a version, it would
//! replace an unrelated photo and inherit its albums. If a file that ransomware has encrypted were taken for a version,
//! it would replace the good picture. So in doubt the answer is [`Relation::Unclear`], which keeps both as separate
//! photos.
//!
//! Imports call [`relation`] when a file has changed, and Tidy up calls it for the pairs of photos that were left as
//! two. The function reads no files itself.

use kinfolio_catalog::{
    Contents, Framing, Kind, Metadata, Picture, PictureEdit, Precision, TakenSource, WallTime,
};
use kinfolio_folders::Trace;
use kinfolio_formats::makers::is_from_scanner;
use kinfolio_formats::messages::{is_cut, is_damage, is_unsupported};
use kinfolio_stores::{Agreement, Alignment};

/// Two files whose capture times differ by less than this count as different shots. They can be a series from a tripod,
/// whose pictures agree as well as those of an edit.
const SERIES_MS: u64 = 10 * 60_000;

/// Encrypting a file adds at most this many bytes.
pub const ENCRYPTION_BYTES_MAX: u64 = 4096;

/// Disks and programs that copy move data in multiples of this many bytes.
const BLOCK_BYTES: u64 = 512;

/// The decoders of these formats notice any block that is repeated, missing or overwritten.
const CHECKED_FORMATS: [&str; 2] = ["image/jpeg", "image/png"];

/// The earlier or the new content of a path.
#[derive(Clone, Copy)]
pub struct Content<'a> {
    /// The file's length in bytes.
    pub size: u64,
    /// The metadata that was read from the file.
    pub metadata: &'a Metadata,
    /// The hash of the picture data, and the values in the file itself. `None` for a file that an older version has
    /// added, and that is gone.
    pub contents: Option<&'a Contents>,
}

/// How the new content of a path relates to the earlier content.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It is the earlier file with damage.
    Damage,
    /// It has the same picture data, and other details.
    Version,
    /// It is the same shot with other picture data.
    Edited(PictureEdit),
    /// It may be the same shot. It becomes another photo, and Tidy up may propose to join them.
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
    /// At least one of the files has no capture time.
    Unknown,
    /// Only their capture times differ, so somebody may have corrected that.
    OtherTime,
    /// The cameras or the exposures differ, or the capture times are as close as those of a series.
    Different,
}

/// Decides how the content `now` relates to the content `was`. `trace` says what the system has recorded about the
/// write. `align` compares the two pictures, which takes up to a tenth of a second, so it is called only if the
/// metadata does not decide.
pub fn relation(
    was: Content<'_>,
    now: Content<'_>,
    trace: Trace,
    align: impl FnOnce() -> Option<Alignment>,
) -> Relation {
    let shots = shots(was, now);
    // Only photos and videos have versions.
    if was.metadata.kind == Kind::File {
        return Relation::Other;
    }
    if is_damaged(was, now, trace, shots) {
        return Relation::Damage;
    }
    let has_same_time =
        matches!(shots, Shots::Same | Shots::SameTime) || was.time().or(now.time()).is_none();
    // Pictures of one colour, such as black frames, can be equal by chance.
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
    // The first frame may be all that is left of the file.
    if has_lost_its_end(was, now) {
        return Relation::Unclear;
    }
    // The preview of a video or raw file shows too little of its data to tell an edit from damage.
    if was.metadata.kind != Kind::Photo && has_unexplained_data(was, now) {
        return Relation::Unclear;
    }
    if is_video {
        // A video's preview is only one frame, which is too little to compare. So the capture time decides.
        return match shots {
            Shots::Same => Relation::Edited(PictureEdit::default()),
            // A camera without a clock gives all its videos one time, and a card that is used again one name.
            Shots::SameTime => Relation::Unclear,
            Shots::Unknown if was.metadata.looks_exactly_like(now.metadata) => Relation::Unclear,
            _ => Relation::Other,
        };
    }
    relation_of_pictures(was, now, shots, align())
}

/// Decides about two still pictures by the evidence of their metadata and by `found`, the comparison of the pictures.
/// `found` is `None` if they could not be compared.
fn relation_of_pictures(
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
    let agreement = found.map(|found| found.agreement);
    // A block of zeros in an uncompressed TIFF looks like a retouch.
    if agreement.is_some_and(|found| found < Agreement::Exact) && has_unexplained_data(was, now) {
        return Relation::Unclear;
    }
    if may_be_scan(was, now, found) {
        return match (shots, agreement) {
            (Shots::OtherTime, _) if agreement < Some(Agreement::Same) => Relation::Other,
            (Shots::OtherTime, _) => Relation::Unclear,
            _ if found.is_some_and(|found| is_same_sheet(was, now, found)) => edited,
            (Shots::Unknown, Some(Agreement::Different)) => Relation::Other,
            _ => Relation::Unclear,
        };
    }
    let shape = |content: Content<'_>| {
        (
            content.metadata.width,
            content.metadata.height,
            content.metadata.orientation.max(1),
        )
    };
    // The shots of a burst all have the same size and orientation, so another shape means an edit. That catches a small
    // crop, which the comparison does not find in the earlier picture.
    let is_reshaped = shape(was) != shape(now) && !was.metadata.camera_model.is_empty();
    let is_reframed =
        edit.is_some_and(|found| !found.framing.is_whole() || found.framing.turns() != 0);
    // A camera's photo may be retouched, so its spots need not agree.
    match (shots, agreement.map(|found| found.min(Agreement::Same))) {
        // A burst has several shots in one second, and older cameras record no fractions of it.
        (Shots::Same, Some(Agreement::Different)) if !is_reshaped => Relation::Unclear,
        (Shots::Same, None) if was.metadata.looks_exactly_like(now.metadata) => {
            Relation::Edited(PictureEdit::INVISIBLE)
        }
        (Shots::Same, _)
        | (Shots::SameTime, Some(Agreement::Same | Agreement::Similar))
        | (Shots::Unknown, Some(Agreement::Same)) => edited,
        // A crop or a turn shows that the picture was edited, so the other time is a corrected one.
        (Shots::OtherTime, Some(Agreement::Same)) if is_reframed => edited,
        (Shots::OtherTime, Some(Agreement::Same))
        | (Shots::SameTime, _)
        | (Shots::Unknown, Some(Agreement::Similar) | None) => Relation::Unclear,
        _ => Relation::Other,
    }
}

/// Whether a person should be asked about a pair whose relation is [`Relation::Unclear`]. Two pages are never worth
/// that: one form looks like the next in a thumbnail, and joining them would put one out of sight.
pub fn is_worth_asking(was: Content<'_>, now: Content<'_>, found: Option<Alignment>) -> bool {
    was.metadata.kind != Kind::Photo
        || !may_be_scan(was, now, found)
        || found.is_some_and(|found| found.agreement >= Agreement::Same && !found.is_paper)
}

/// Whether the metadata of the earlier file fails to identify a camera's shot, so that only the pictures can tell. A
/// scanner saves each sheet as `Scan.jpg`, with no time, a fixed time, or the time of the scan.
fn may_be_scan(was: Content<'_>, now: Content<'_>, found: Option<Alignment>) -> bool {
    let is_unnamed = was.metadata.camera_model.is_empty() && shots(was, now) != Shots::Same;
    let is_paper = found.is_some_and(|found| found.is_paper);
    let has_exposure = was.metadata.exposure.exposure_time_s.is_some();
    was.time().is_none()
        || is_from_scanner(was.metadata)
        || !has_exposure && (is_unnamed || is_paper)
}

/// Whether the pictures alone prove an edit: no spot differs, and a visible change explains why there is a new file.
/// Without such a change, the likely reason is another sheet with a difference that is too faint to find. A scanner
/// varies the size and brightness of a page a little by itself, so these explain nothing.
fn is_same_sheet(was: Content<'_>, now: Content<'_>, found: Alignment) -> bool {
    let (width, earlier_width) = (now.metadata.width, was.metadata.width);
    let is_changed = found.framing != Framing::SAME
        || width.abs_diff(earlier_width) > earlier_width / 10
        || !found.has_same_tones && !found.is_paper;
    found.agreement == Agreement::Identical || found.agreement == Agreement::Exact && is_changed
}

/// Whether the new content is the earlier file with damage.
fn is_damaged(was: Content<'_>, now: Content<'_>, trace: Trace, shots: Shots) -> bool {
    // Content that has changed without a write, or that is no longer a photo or video, cannot be an edit.
    if trace == Trace::None || now.metadata.kind == Kind::File {
        return true;
    }
    let is_like_rot = has_wrong_bytes(was, now);
    if is_like_rot && trace == Trace::SameTime && shots != Shots::Different {
        return true;
    }
    // A new shot on a reused card can be damaged too, and what is left of it is worth importing. And if the earlier
    // file was damaged already, the damage is no news.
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
        || shots != Shots::Unknown && has_other_number_of_blocks(was, now)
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
            let compressed = ["image/jpeg", "image/heic", "image/avif", "image/webp"];
            added == Some(0) && compressed.contains(&&*now.metadata.mime)
        }
    };
    has_earlier_length
        && was.has_picture_data_of(now) == Some(false)
        && (was.metadata.width, was.metadata.height) == (now.metadata.width, now.metadata.height)
}

/// Whether only the picture data has changed, and by a whole number of blocks, as after a copy that was resumed at the
/// wrong place.
fn has_other_number_of_blocks(was: Content<'_>, now: Content<'_>) -> bool {
    let difference = was.size.abs_diff(now.size);
    difference > 0
        && difference.is_multiple_of(BLOCK_BYTES)
        && was.has_picture_data_of(now) == Some(false)
        && has_only_other_data(was, now)
}

/// Whether the data has changed a little, and nothing says that a program has saved the file. Without a hash of the
/// picture data, a tag that Kinfolio does not read may be the reason, unless the change is a whole number of blocks.
fn has_unexplained_data(was: Content<'_>, now: Content<'_>) -> bool {
    let difference = was.size.abs_diff(now.size);
    let is_like_damage = match was.has_picture_data_of(now) {
        Some(is_same) => !is_same && difference <= was.size / 10,
        None => difference.is_multiple_of(BLOCK_BYTES),
    };
    is_like_damage && was.time().is_some() && has_only_other_data(was, now)
}

/// Whether two files have the same metadata, in a format whose decoder may not notice damage.
fn has_only_other_data(was: Content<'_>, now: Content<'_>) -> bool {
    let extent = |file: &Metadata| (file.width, file.height, file.duration_ms);
    was.metadata.mime == now.metadata.mime
        && !CHECKED_FORMATS.contains(&&*now.metadata.mime)
        && extent(was.metadata) == extent(now.metadata)
        && was.metadata.exif == now.metadata.exif
        && was.contents.map(|all| &all.values) == now.contents.map(|all| &all.values)
}

/// Whether a file seems to be cut off: it has the same preview, but is more than a tenth shorter. This is only for
/// formats without a hash of their picture data.
fn has_lost_its_end(was: Content<'_>, now: Content<'_>) -> bool {
    was.picture().is_none()
        && now.picture().is_none()
        && now.size < was.size - was.size / 10
        && was.metadata.looks_exactly_like(now.metadata)
}

/// Compares the capture times, cameras and exposures of two files.
fn shots(was: Content<'_>, now: Content<'_>) -> Shots {
    fn differ<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
        one.zip(other).is_some_and(|(one, other)| one != other)
    }
    let Some((time_was, time_now)) = was.time().zip(now.time()) else {
        return Shots::Unknown;
    };
    let model = |content: Content<'_>| {
        Some(content.metadata.camera_model.trim().to_lowercase()).filter(|name| !name.is_empty())
    };
    // Programs round the other values of an exposure when they write them again.
    let milliseconds = |content: Content<'_>| {
        Some((content.metadata.exposure.exposure_time_s? * 1000.0).round() as i64)
    };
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
    if is_same_instant || [time_was.wall_ms, whole_second(time_was)].contains(&time_now.wall_ms) {
        // People give their scans round times, and a clock without a battery stays at one.
        if time_was.precision < Precision::Day && time_was.wall_ms.rem_euclid(60_000) != 0 {
            Shots::Same
        } else {
            Shots::SameTime
        }
    } else if time_was.wall_ms.abs_diff(time_now.wall_ms) < SERIES_MS {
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

    /// Whether both contents have the same picture data. `None` if that is unknown for either.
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
