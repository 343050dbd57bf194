//! [`Shot`], the summary of a photo that all rules of this crate work on, and helpers for lists of shots.
//!
//! The shots of the whole library stay in memory, so a shot holds the conclusions that the rules need, such as where a
//! date comes from, instead of the photo's whole record with its EXIF tags.

use std::collections::BTreeMap;
use std::ops::Range;

use kinfolio_catalog::burst::{self, Exposure};
use kinfolio_catalog::senders::sender_key;
use kinfolio_catalog::{
    Answer, FileHash, GuessSource, Kind, PhotoFile, Picture, Position, Precision, TakenSource,
    WallTime,
};
use kinfolio_environment::now_ms;
use kinfolio_formats::{folder_name, makers};
use kinfolio_recognition::Look;

use crate::camera_kinds::CameraKind;
use crate::liking::liking;
use crate::traces::Traces;

pub(crate) const MINUTE_MS: i64 = 60_000;
pub(crate) const HOUR_MS: i64 = 60 * MINUTE_MS;
pub(crate) const DAY_MS: i64 = 24 * HOUR_MS;
pub(crate) const YEAR_MS: i64 = 365 * DAY_MS;

/// Two files whose numbers differ by more than this, such as `IMG_0012` and `IMG_0900`, are not assumed to come from
/// one counter.
const SEQUENCE_GAP_MAX: u64 = 200;

/// Where the capture time of a photo comes from, which says how far the rules can trust it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dating {
    /// The photo has no date. Its time is only the modification time of its file.
    Unknown,
    /// The time is estimated from a folder's name, neighbouring photos or a later change of the file. The rules do not
    /// use it as evidence.
    Estimated,
    /// The time is from the camera's clock, which may be wrong.
    Camera,
    /// The time is from a person, a sidecar, GPS or the file's name, or from an accepted correction of a clock.
    Given,
}

/// The facts about one photo, video or other file. A photo with several files, such as a Live Photo, is one shot.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Shot {
    pub(crate) id: FileHash,
    /// The height of the block that added it; `None` while that is pending.
    pub(crate) block: Option<u64>,
    /// The file's name in lower case.
    pub(crate) name: String,
    /// The paths of all folders in which imports have found the file, in the order in which they were found.
    pub(crate) folders: Vec<String>,
    pub(crate) kind: Kind,
    pub(crate) bytes: u64,
    /// Width and height in pixels.
    pub(crate) size: (u32, u32),
    /// The camera's make and model. Empty if unknown.
    pub(crate) camera: String,
    pub(crate) camera_kind: CameraKind,
    /// The capture time that the app shows, with all corrections.
    pub(crate) taken: WallTime,
    /// The wall time that the file's metadata records, without later corrections. `None` if the time was estimated or
    /// read from the file's name.
    pub(crate) recorded_ms: Option<i64>,
    /// The UTC offset of the camera's clock in minutes, as derived by [`satellite_offset`].
    pub(crate) satellite_offset: Option<i16>,
    pub(crate) dating: Dating,
    /// Where the import found the capture time. `None` once a person or an accepted guess has replaced that time.
    pub(crate) source: Option<TakenSource>,
    /// The position that the rules may use as evidence. A position guessed from neighbouring photos is left out, so
    /// that guesses do not build on guesses.
    pub(crate) position: Option<Position>,
    /// Whether the photo may be given a position: it has none, and no person has removed one.
    pub(crate) lacks_position: bool,
    /// Whether its position is from a file that does not say north or south, or east or west.
    pub(crate) lacks_hemisphere: bool,
    /// Whether the position is from a GPX track. Unlike a position in the file, it does not suggest that the camera's
    /// clock showed the local time.
    pub(crate) is_placed_by_track: bool,
    /// Whether it lacks a position, and neither a person nor a trip has named its place.
    pub(crate) lacks_place: bool,
    /// Its caption, if that is still the description in its EXIF.
    pub(crate) exif_caption: Option<String>,
    /// The perceptual hash. Similar pictures differ in few bits.
    pub(crate) likeness: Option<u64>,
    /// What [`burst::stacks`] needs to know about the photo.
    pub(crate) exposure: Exposure,
    /// See [`liking`].
    pub(crate) liking: f32,
    /// Whether it is a favourite, rated or edited, was restored from the trash, or was kept in place of others.
    pub(crate) is_marked: bool,
    /// Whether somebody has made it the cover of an album.
    pub(crate) is_cover: bool,
    /// The hashes of the picture data, without the metadata.
    pub(crate) picture: Option<Picture>,
    pub(crate) thumbhash: Vec<u8>,
    pub(crate) albums: Vec<String>,
    pub(crate) people: Vec<String>,
    /// The answers that people have given to proposals with this photo.
    pub(crate) answers: Vec<Answer>,
    /// Whether people have worked on the photo: it is a favourite, or has stars, an edit, a text, a tag, an album or a
    /// person.
    pub(crate) is_curated: bool,
    /// Whether it is more than one still picture, such as a Live Photo.
    pub(crate) has_parts: bool,
    pub(crate) is_damaged: bool,
    pub(crate) traces: Traces,
    /// Whether the caption or an EXIF tag says "Screenshot".
    pub(crate) is_marked_as_screenshot: bool,
    /// Whether recognition takes the picture for a document or a screenshot.
    pub(crate) look: Option<Look>,
    pub(crate) is_archived: bool,
    pub(crate) is_from_guest: bool,
}

impl Shot {
    /// Summarises a record. `has_parts` says whether other files belong to the photo. The caller fills in `look` and
    /// `is_cover`.
    pub(crate) fn new(photo: PhotoFile, has_parts: bool) -> Self {
        let metadata = &photo.metadata;
        // An iPhone writes this comment into EXIF and XMP.
        let says_screenshot =
            |text: &str| text.trim_matches('"').eq_ignore_ascii_case("screenshot");
        let has_labels = [&photo.tags, &photo.albums, &photo.people]
            .iter()
            .any(|labels| !labels.is_empty());
        let has_caption = !photo.caption.is_empty() && !says_screenshot(&photo.caption);
        let is_caption = |(name, value): &(String, String)| {
            name == "ImageDescription" && *value == photo.caption
        };
        let camera_kind = CameraKind::of(&photo);
        Self {
            id: photo.id,
            block: photo.block,
            name: photo.name.to_lowercase(),
            folders: photo.folders().cloned().collect(),
            kind: metadata.kind,
            bytes: photo.size,
            size: (metadata.width, metadata.height),
            camera: metadata.camera_name(),
            camera_kind,
            taken: photo.taken_at,
            recorded_ms: (!is_estimate(metadata.taken.source)
                && metadata.taken.source != TakenSource::FileName)
                .then_some(metadata.taken.at.wall_ms),
            traces: Traces::of(&photo),
            satellite_offset: satellite_offset(&photo),
            dating: dating(&photo),
            source: (!photo.taken_by_hand && photo.taken_guess.is_none())
                .then_some(metadata.taken.source),
            position: photo
                .position
                .filter(|_| photo.position_guess != Some(GuessSource::Neighbours)),
            lacks_position: photo.position.is_none() && !photo.position_by_hand,
            lacks_hemisphere: lacks_hemisphere(&photo),
            is_placed_by_track: photo.position_guess == Some(GuessSource::Track),
            lacks_place: photo.position.is_none()
                && !photo.position_by_hand
                && photo.trip_area.is_none()
                && photo.typed_place().is_none(),
            exif_caption: (has_caption && metadata.exif.iter().any(is_caption))
                .then(|| photo.caption.clone()),
            likeness: metadata.likeness,
            exposure: Exposure {
                camera: if can_be_stacked(&photo, camera_kind) {
                    stack_camera_id(&photo)
                } else {
                    0
                },
                wall_ms: photo.taken_at.wall_ms,
                likeness: metadata.likeness,
                is_in_burst: !metadata.grouping.burst.is_empty(),
            },
            liking: liking(photo.favorite, photo.rating, !photo.adjustments.is_none()),
            is_marked: photo.favorite
                || photo.rating > 0
                || !photo.adjustments.is_none()
                || photo.is_kept,
            is_cover: false,
            picture: metadata.picture().cloned(),
            is_curated: photo.favorite
                || photo.rating > 0
                || has_labels
                || has_caption
                || !photo.title.is_empty()
                || !photo.adjustments.is_none(),
            has_parts: has_parts || metadata.motion.is_some(),
            is_damaged: metadata
                .warnings
                .iter()
                .any(kinfolio_formats::messages::is_damage),
            look: None,
            is_marked_as_screenshot: says_screenshot(&photo.caption)
                || metadata
                    .exif
                    .iter()
                    .any(|(_, value)| says_screenshot(value)),
            is_archived: photo.archived,
            is_from_guest: photo.folder == kinfolio_core::reading::photo::GUEST_FOLDER,
            thumbhash: photo.metadata.thumbhash,
            albums: photo.albums,
            people: photo.people,
            answers: photo.answers,
        }
    }

    /// Whether it is a photo or a video, and not another file such as a PDF.
    pub(crate) fn is_media(&self) -> bool {
        self.kind != Kind::File
    }

    pub(crate) fn pixels(&self) -> u64 {
        u64::from(self.size.0) * u64::from(self.size.1)
    }

    /// Whether a camera took it. Many videos do not name their camera, so a recorded time is enough for a video.
    pub(crate) fn is_from_camera(&self) -> bool {
        !self.camera.is_empty() || self.kind == Kind::Video && self.dating == Dating::Camera
    }

    /// Whether its date is at least as exact as `precision`, and is not an estimate.
    pub(crate) fn is_dated_to(&self, precision: Precision) -> bool {
        matches!(self.dating, Dating::Camera | Dating::Given) && self.taken.precision <= precision
    }

    /// The capture time as wall time: milliseconds since 1970 on the local clock.
    pub(crate) fn wall_ms(&self) -> i64 {
        self.taken.wall_ms
    }

    /// The key that sorts shots by wall time. The id breaks ties, so the order is the same on all devices.
    pub(crate) fn sort_key(&self) -> (i64, FileHash) {
        (self.wall_ms(), self.id)
    }

    /// The local day, in days since 1970.
    pub(crate) fn day(&self) -> i64 {
        self.wall_ms().div_euclid(DAY_MS)
    }

    /// The first folder in which the file was found. Empty if it came without a folder.
    pub(crate) fn folder(&self) -> &str {
        self.folders.first().map_or("", String::as_str)
    }

    /// The file's name without the extension, and the extension.
    pub(crate) fn split_name(&self) -> (&str, &str) {
        self.name.rsplit_once('.').unwrap_or((&self.name, ""))
    }

    /// The name split into its prefix and its final number: `("img_", 12)` for `IMG_0012.JPG`. Sorting a camera's files
    /// by this pair gives the order in which they were taken, whatever the clock showed.
    pub(crate) fn prefix_and_number(&self) -> (&str, u64) {
        let stem = self.split_name().0;
        let prefix = stem.trim_end_matches(|c: char| c.is_ascii_digit());
        (prefix, stem[prefix.len()..].parse().unwrap_or(0))
    }

    /// By how much the file number of `later` is higher: 3 from `IMG_0012` to `IMG_0015`. Returns `None` unless both
    /// files have the same camera and prefix, and the gap is from 1 to [`SEQUENCE_GAP_MAX`].
    pub(crate) fn number_gap_to(&self, later: &Shot) -> Option<u64> {
        let (prefix, own_number) = self.prefix_and_number();
        let (later_prefix, number) = later.prefix_and_number();
        let gap = number.checked_sub(own_number)?;
        let is_same_counter =
            self.has_counter() && prefix == later_prefix && self.camera == later.camera;
        (is_same_counter && (1..=SEQUENCE_GAP_MAX).contains(&gap)).then_some(gap)
    }

    /// Whether its name ends with a counter, and not with a time as `20190811_114200.jpg` does.
    pub(crate) fn has_counter(&self) -> bool {
        let (prefix, number) = self.prefix_and_number();
        let digits = self.split_name().0.len() - prefix.len();
        digits > 0 && number < 100_000_000 && prefix.bytes().filter(u8::is_ascii_digit).count() < 6
    }

    /// The dates that the names of its folders give.
    pub(crate) fn folder_dates(&self) -> impl Iterator<Item = WallTime> {
        let folders = self.folders.iter();
        folders.filter_map(|folder| folder_name::date(folder, now_ms()))
    }

    /// The answer to the proposal with this topic: `Some(true)` if accepted, `Some(false)` if dismissed, and `None` if
    /// the photo has no answer.
    pub(crate) fn answer(&self, topic: u64) -> Option<bool> {
        self.answers
            .iter()
            .find(|answer| answer.topic == topic)
            .map(|answer| answer.accepted)
    }
}

/// The camera id for stacks, or 0 if the camera is unknown. It includes the photo's sender, so that two phones of one
/// model are two cameras. Otherwise one parent's shot could be trashed in favour of the other parent's.
fn stack_camera_id(photo: &PhotoFile) -> u32 {
    let sender = photo.sender.map_or(0, |sender| sender_key(&sender.0));
    match burst::camera(&photo.metadata) {
        0 => 0,
        camera => (camera ^ sender as u32).max(1),
    }
}

/// Whether a photo can be in a stack: it is a still picture with a time of day. Scans are excluded, because different
/// prints pass through a scanner within seconds too.
fn can_be_stacked(photo: &PhotoFile, camera_kind: CameraKind) -> bool {
    let is_timed = photo.has_date && photo.taken_at.precision == Precision::Time;
    is_timed && photo.is_picture() && camera_kind != CameraKind::Scanner
}

fn dating(photo: &PhotoFile) -> Dating {
    match photo.metadata.taken.source {
        _ if photo.taken_by_hand || photo.taken_guess == Some(GuessSource::Clock) => Dating::Given,
        _ if !photo.has_date => Dating::Unknown,
        source if is_estimate(source) => Dating::Estimated,
        TakenSource::ExifOriginal | TakenSource::ExifDigitized | TakenSource::Video => {
            Dating::Camera
        }
        _ => Dating::Given,
    }
}

/// Whether the position is from EXIF that lacks the tag for north or south, or the tag for east or west.
fn lacks_hemisphere(photo: &PhotoFile) -> bool {
    let has = |name| !makers::tag(&photo.metadata, name).is_empty();
    photo.position.is_some()
        && !photo.position_by_hand
        && has("GPSLatitude")
        && !(has("GPSLatitudeRef") && has("GPSLongitudeRef"))
}

/// Derives the UTC offset of the camera's clock, in minutes, from the GPS time in the file, which is in UTC. A photo
/// from 14:00 with a GPS time of 12:00 gives 120.
///
/// Returns `None` unless the difference is within two minutes of a multiple of 15 minutes, as all time zones are.
fn satellite_offset(photo: &PhotoFile) -> Option<i16> {
    const QUARTER_HOUR_MS: i64 = 15 * MINUTE_MS;
    photo.position?;
    // A camera that records its offset needs no derived one.
    let tag = |name| Some(makers::tag(&photo.metadata, name)).filter(|text| !text.is_empty());
    if tag("OffsetTimeOriginal").is_some() {
        return None;
    }
    let (date, time) = (
        tag("GPSDateStamp")?.replace(':', "-"),
        tag("GPSTimeStamp")?.get(..8)?,
    );
    let utc: WallTime = format!("{date}T{time}").parse().ok()?;
    let ahead_ms = photo.taken_at.wall_ms - utc.wall_ms;
    let quarters = (ahead_ms + QUARTER_HOUR_MS / 2).div_euclid(QUARTER_HOUR_MS);
    let is_zone = (ahead_ms - quarters * QUARTER_HOUR_MS).abs() <= 2 * MINUTE_MS;
    i16::try_from(quarters * 15).ok().filter(|_| is_zone)
}

fn is_estimate(source: TakenSource) -> bool {
    matches!(
        source,
        TakenSource::FileTime | TakenSource::FolderName | TakenSource::ExifModified
    )
}

/// Whether a wall time is between midnight and 6:00, when hardly anybody takes photos.
pub(crate) fn is_at_night(wall_ms: i64) -> bool {
    wall_ms.rem_euclid(DAY_MS) < 6 * HOUR_MS
}

/// The shots whose wall times lie in `span`. `shots` must be sorted by wall time.
pub(crate) fn during<'l, 's>(shots: &'l [&'s Shot], span: Range<i64>) -> &'l [&'s Shot] {
    let rest = &shots[shots.partition_point(|shot| shot.wall_ms() < span.start)..];
    &rest[..rest.partition_point(|shot| shot.wall_ms() < span.end)]
}

/// Groups values by their keys. The keys are sorted, and each group keeps the order of its values.
pub(crate) fn grouped<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, Vec<V>> {
    let mut groups = BTreeMap::<K, Vec<V>>::new();
    for (key, value) in pairs {
        groups.entry(key).or_default().push(value);
    }
    groups
}

/// Each distinct value with its count, the most frequent first. Values with equal counts are in ascending order.
pub(crate) fn by_frequency<K: Ord>(values: impl IntoIterator<Item = K>) -> Vec<(K, usize)> {
    let groups = grouped(values.into_iter().map(|value| (value, ())));
    let mut counts: Vec<_> = groups
        .into_iter()
        .map(|(value, all)| (value, all.len()))
        .collect();
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    counts
}
