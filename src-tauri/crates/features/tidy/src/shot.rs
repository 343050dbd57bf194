//! What the proposals need to know about a photo.

use std::collections::BTreeMap;
use std::ops::Range;

use kinfolio_catalog::burst::{self, Exposure};
use kinfolio_catalog::senders::sender_key;
use kinfolio_catalog::{
    Answer, FileHash, GuessSource, Kind, PhotoFile, Picture, Position, Precision, TakenSource,
    WallTime,
};
use kinfolio_core::services::Look;
use kinfolio_environment::now_ms;
use kinfolio_formats::folder_name;

use crate::devices::{self, Device};
use crate::liking::liking;

pub(crate) const MINUTE_MS: i64 = 60_000;
pub(crate) const HOUR_MS: i64 = 60 * MINUTE_MS;
pub(crate) const DAY_MS: i64 = 24 * HOUR_MS;
pub(crate) const YEAR_MS: i64 = 365 * DAY_MS;

/// Numbers of files that are further apart are not known to be from one sequence.
const SEQUENCE_GAP_MAX: u64 = 200;

/// Where the time of a photo comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dating {
    /// Only from its file's time.
    Unknown,
    /// From a folder, its neighbours or a later change of the file. Nothing is concluded from it.
    Estimated,
    /// From its camera's clock, which may be wrong.
    Camera,
    /// From a person, a sidecar, GPS or its name, or from a clock that was corrected.
    Given,
}

/// A photo, video or other file as people see it, with the files that belong to it.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Shot {
    pub(crate) id: FileHash,
    /// The height of the block that added it; `None` while that is pending.
    pub(crate) block: Option<u64>,
    /// In lower case.
    pub(crate) name: String,
    pub(crate) folders: Vec<String>,
    pub(crate) kind: Kind,
    pub(crate) bytes: u64,
    pub(crate) size: (u32, u32),
    /// Empty if unknown.
    pub(crate) camera: String,
    pub(crate) device: Device,
    pub(crate) taken: WallTime,
    /// The local capture time, if its file has one, whatever was corrected since.
    pub(crate) recorded_ms: Option<i64>,
    /// By how many minutes its clock was ahead of the satellites' time in its file, if that is a time zone.
    pub(crate) satellite_offset: Option<i16>,
    pub(crate) dating: Dating,
    /// Where its time is from, unless a person or a guess has replaced it.
    pub(crate) source: Option<TakenSource>,
    /// `None` also if it is only guessed from other photos.
    pub(crate) position: Option<Position>,
    /// Whether it has no position, and nobody has removed one.
    pub(crate) lacks_position: bool,
    /// Whether its position is from a file that does not say north or south, or east or west.
    pub(crate) lacks_hemisphere: bool,
    /// Whether its position is from a track, so that its clock need not have been on the local time.
    pub(crate) is_tracked: bool,
    /// Whether it lacks a position, and neither a person nor a trip has named its place.
    pub(crate) lacks_place: bool,
    /// Its caption, if that is still the description in its EXIF.
    pub(crate) exif_caption: Option<String>,
    pub(crate) likeness: Option<u64>,
    pub(crate) exposure: Exposure,
    /// See [`liking`].
    pub(crate) liking: f32,
    /// Whether it is a favourite, rated or edited.
    pub(crate) is_marked: bool,
    pub(crate) picture: Option<Picture>,
    pub(crate) thumbhash: Vec<u8>,
    pub(crate) albums: Vec<String>,
    pub(crate) people: Vec<String>,
    pub(crate) answers: Vec<Answer>,
    /// Whether people have rated, described, edited or filed it.
    pub(crate) is_valued: bool,
    /// Whether it is more than one still picture, such as a Live Photo.
    pub(crate) has_parts: bool,
    pub(crate) is_damaged: bool,
    /// Whether it has more pixels than its camera has recorded.
    pub(crate) is_enlarged: bool,
    pub(crate) is_marked_as_screenshot: bool,
    /// What a model takes it for.
    pub(crate) look: Option<Look>,
    pub(crate) is_archived: bool,
    pub(crate) is_from_guest: bool,
}

impl Shot {
    pub(crate) fn new(photo: PhotoFile, has_parts: bool) -> Self {
        let metadata = &photo.metadata;
        // An iPhone writes this comment into EXIF and XMP.
        let is_mark = |text: &str| text.trim_matches('"').eq_ignore_ascii_case("screenshot");
        let has_labels = [&photo.tags, &photo.albums, &photo.people]
            .iter()
            .any(|labels| !labels.is_empty());
        let edges = metadata
            .exif
            .iter()
            .filter(|(name, _)| name == "PixelXDimension" || name == "PixelYDimension");
        let edges = edges.filter_map(|(_, value)| value.split(' ').next()?.parse().ok());
        let has_caption = !photo.caption.is_empty() && !is_mark(&photo.caption);
        let is_caption = |(name, value): &(String, String)| {
            name == "ImageDescription" && *value == photo.caption
        };
        let device = Device::of(&photo);
        Self {
            id: photo.id,
            block: photo.block,
            name: photo.name.to_lowercase(),
            folders: photo.folders().cloned().collect(),
            kind: metadata.kind,
            bytes: photo.size,
            size: (metadata.width, metadata.height),
            camera: metadata.camera_name(),
            device,
            taken: photo.taken_at,
            recorded_ms: (!is_estimate(metadata.taken.source)
                && metadata.taken.source != TakenSource::FileName)
                .then_some(metadata.taken.at.wall_ms),
            is_enlarged: edges
                .max()
                .is_some_and(|edge: u32| edge < metadata.width.max(metadata.height)),
            satellite_offset: satellite_offset(&photo),
            dating: dating(&photo),
            source: (!photo.taken_by_hand && photo.taken_guess.is_none())
                .then_some(metadata.taken.source),
            position: photo
                .position
                .filter(|_| photo.position_guess != Some(GuessSource::Neighbours)),
            lacks_position: photo.position.is_none() && !photo.position_by_hand,
            lacks_hemisphere: lacks_hemisphere(&photo),
            is_tracked: photo.position_guess == Some(GuessSource::Track),
            lacks_place: photo.position.is_none()
                && !photo.position_by_hand
                && photo.trip_area.is_none()
                && photo.typed_place().is_none(),
            exif_caption: (has_caption && metadata.exif.iter().any(is_caption))
                .then(|| photo.caption.clone()),
            likeness: metadata.likeness,
            exposure: Exposure {
                camera: if has_moment(&photo, device) {
                    own_camera(&photo)
                } else {
                    0
                },
                wall_ms: photo.taken_at.wall_ms,
                likeness: metadata.likeness,
                is_in_burst: !metadata.grouping.burst.is_empty(),
            },
            liking: liking(photo.favorite, photo.rating, !photo.adjustments.is_none()),
            is_marked: photo.favorite || photo.rating > 0 || !photo.adjustments.is_none(),
            picture: metadata.picture().cloned(),
            is_valued: photo.favorite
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
            is_marked_as_screenshot: is_mark(&photo.caption)
                || metadata.exif.iter().any(|(_, value)| is_mark(value)),
            is_archived: photo.archived,
            is_from_guest: photo.folder == kinfolio_core::reading::photo::GUEST_FOLDER,
            thumbhash: photo.metadata.thumbhash,
            albums: photo.albums,
            people: photo.people,
            answers: photo.answers,
        }
    }

    pub(crate) fn is_media(&self) -> bool {
        self.kind != Kind::File
    }

    /// Whether a camera took it. Many videos do not name theirs.
    pub(crate) fn is_from_camera(&self) -> bool {
        !self.camera.is_empty() || self.kind == Kind::Video && self.dating == Dating::Camera
    }

    /// Whether its date is known at least this exactly, and is no estimate.
    pub(crate) fn is_known_to(&self, precision: Precision) -> bool {
        matches!(self.dating, Dating::Camera | Dating::Given) && self.taken.precision <= precision
    }

    pub(crate) fn ms(&self) -> i64 {
        self.taken.wall_ms
    }

    /// Its place among all shots, which is the same on all devices.
    pub(crate) fn order(&self) -> (i64, FileHash) {
        (self.ms(), self.id)
    }

    /// Days since 1970.
    pub(crate) fn day(&self) -> i64 {
        self.ms().div_euclid(DAY_MS)
    }

    pub(crate) fn folder(&self) -> &str {
        self.folders.first().map_or("", String::as_str)
    }

    /// Its name without the ending, and the ending.
    pub(crate) fn split_name(&self) -> (&str, &str) {
        self.name.rsplit_once('.').unwrap_or((&self.name, ""))
    }

    /// `("img_", 12)` for `IMG_0012.JPG`. Files are in this order as they were made.
    pub(crate) fn series(&self) -> (&str, u64) {
        let stem = self.split_name().0;
        let prefix = stem.trim_end_matches(|c: char| c.is_ascii_digit());
        (prefix, stem[prefix.len()..].parse().unwrap_or(0))
    }

    /// By how much the number of a later file of the same camera is higher, if both can be from one sequence.
    pub(crate) fn files_until(&self, later: &Shot) -> Option<u64> {
        let (prefix, own) = self.series();
        let (later_prefix, number) = later.series();
        let gap = number.checked_sub(own)?;
        let is_same = self.has_counter() && prefix == later_prefix && self.camera == later.camera;
        (is_same && (1..=SEQUENCE_GAP_MAX).contains(&gap)).then_some(gap)
    }

    /// Whether its name ends with a counter, and not with a time as `20190811_114200.jpg` does.
    pub(crate) fn has_counter(&self) -> bool {
        let (prefix, number) = self.series();
        let digits = self.split_name().0.len() - prefix.len();
        digits > 0 && number < 100_000_000 && prefix.bytes().filter(u8::is_ascii_digit).count() < 6
    }

    /// The dates that the names of its folders give.
    pub(crate) fn folder_dates(&self) -> impl Iterator<Item = WallTime> {
        let folders = self.folders.iter();
        folders.filter_map(|folder| folder_name::date(folder, now_ms()))
    }

    /// Whether a proposal with this topic was accepted. `None` if nobody has answered one.
    pub(crate) fn answer(&self, topic: u64) -> Option<bool> {
        self.answers
            .iter()
            .find(|answer| answer.topic == topic)
            .map(|answer| answer.accepted)
    }
}

/// Two phones of one model are two cameras, so that nobody's shot is trashed for that of the person beside them.
fn own_camera(photo: &PhotoFile) -> u32 {
    let sender = photo.sender.map_or(0, |sender| sender_key(&sender.0));
    match burst::camera(&photo.metadata) {
        0 => 0,
        camera => (camera ^ sender as u32).max(1),
    }
}

/// Whether a photo can be in a stack. The prints in a scanner follow each other within seconds too.
fn has_moment(photo: &PhotoFile, device: Device) -> bool {
    let is_timed = photo.has_date && photo.taken_at.precision == Precision::Time;
    is_timed && photo.is_picture() && device != Device::Scanner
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

fn lacks_hemisphere(photo: &PhotoFile) -> bool {
    let has = |name| !devices::tag(&photo.metadata, name).is_empty();
    photo.position.is_some()
        && !photo.position_by_hand
        && has("GPSLatitude")
        && !(has("GPSLatitudeRef") && has("GPSLongitudeRef"))
}

fn satellite_offset(photo: &PhotoFile) -> Option<i16> {
    const QUARTER_MS: i64 = 15 * MINUTE_MS;
    photo.position?;
    // A camera that records its offset knows the instant by itself.
    let tag = |name| Some(devices::tag(&photo.metadata, name)).filter(|text| !text.is_empty());
    if tag("OffsetTimeOriginal").is_some() {
        return None;
    }
    let (date, time) = (
        tag("GPSDateStamp")?.replace(':', "-"),
        tag("GPSTimeStamp")?.get(..8)?,
    );
    let utc: WallTime = format!("{date}T{time}").parse().ok()?;
    let ahead_ms = photo.taken_at.wall_ms - utc.wall_ms;
    let quarters = (ahead_ms + QUARTER_MS / 2).div_euclid(QUARTER_MS);
    let is_zone = (ahead_ms - quarters * QUARTER_MS).abs() <= 2 * MINUTE_MS;
    i16::try_from(quarters * 15).ok().filter(|_| is_zone)
}

fn is_estimate(source: TakenSource) -> bool {
    matches!(
        source,
        TakenSource::FileTime | TakenSource::FolderName | TakenSource::ExifModified
    )
}

/// Whether a local time lies in the hours in which hardly anybody takes photos.
pub(crate) fn is_at_night(wall_ms: i64) -> bool {
    wall_ms.rem_euclid(DAY_MS) < 6 * HOUR_MS
}

/// The part of a list in the order of time that lies in a span of local milliseconds.
pub(crate) fn during<'l, 's>(shots: &'l [&'s Shot], span: Range<i64>) -> &'l [&'s Shot] {
    let rest = &shots[shots.partition_point(|shot| shot.ms() < span.start)..];
    &rest[..rest.partition_point(|shot| shot.ms() < span.end)]
}

/// Groups values by their keys, and keeps their order.
pub(crate) fn grouped<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, Vec<V>> {
    let mut groups = BTreeMap::<K, Vec<V>>::new();
    for (key, value) in pairs {
        groups.entry(key).or_default().push(value);
    }
    groups
}

/// The different values with how often each occurs, the most frequent first.
pub(crate) fn by_frequency<K: Ord>(values: impl IntoIterator<Item = K>) -> Vec<(K, usize)> {
    let groups = grouped(values.into_iter().map(|value| (value, ())));
    let mut counts: Vec<_> = groups
        .into_iter()
        .map(|(value, all)| (value, all.len()))
        .collect();
    counts.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    counts
}
