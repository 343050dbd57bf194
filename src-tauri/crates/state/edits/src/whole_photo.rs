//! Which files belong together: a Live Photo and its video, a RAW file and its JPEG, a video and its small copies.
//!
//! This follows from what the records of the files say, so all devices agree and nothing is written about it. A file
//! belongs to at most one other file, which comes before it in the order of [`Role`] and [`Variant`]. The result does
//! not depend on the order in which the files arrived. This module does not know where records are stored, or what
//! people do with a photo.
//!
//! An uploader chooses all that a file says. So its files belong only to each other: it is part of each of their
//! hashes.

use kinfolio_metadata::{Kind, Metadata, Precision, Taken, TakenSource, Variant};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::ids::FileHash;
use crate::payload::PhotoAdded;
use crate::upload_note::SenderId;

/// The most files that share a key and are compared with each other. If there are more, what they have in common does
/// not show which ones belong together.
pub const ALIKE_MAX: usize = 64;

/// How far the times of a photo and its RAW file may differ, because some programs round them.
const PHOTO_TOLERANCE_MS: i64 = 2_000;
/// How far the times of a photo and its video may differ. The video starts before the photo, and its file may have
/// the time at which it was finished.
const VIDEO_TOLERANCE_MS: i64 = 5_000;
/// How far the times of two variants in one folder may differ. A scanner saves one after the other.
const VARIANT_TOLERANCE_MS: i64 = 60_000;
/// The video of a Live Photo takes about three seconds. One above this limit stands for itself.
const LIVE_MS_MAX: u64 = 7_000;
/// The same for a video whose length was not recorded.
const LIVE_BYTES_MAX: u64 = 20_000_000;
/// Files with the same name are looked for in the same period of this length and in those beside it. Two clocks in
/// different time zones differ by no more.
const PERIOD_MS: i64 = 26 * 3_600_000;

/// Keys start with so many bits of the folder or the period, so that those of one import are near each other.
const PREFIX_BITS: u32 = 16;

/// What a file is within a photo. No file belongs to one with a later role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Role {
    /// A photo that the phone saved beside the original after somebody edited it (`IMG_E1234.HEIC`).
    Edited,
    /// A photo.
    Photo,
    /// A camera RAW file.
    Raw,
    /// A video.
    Video,
    /// A small copy of a video, for its camera (`.THM`, `.LRV`).
    Companion,
    /// Notes of another program about a photo (`.AAE`, `.xmp`). They are never shown on their own.
    Notes,
    /// Any other file.
    File,
}

impl Role {
    /// The role that a file of this name and kind has.
    pub fn of(name: &str, kind: Kind) -> Role {
        role_and_stem(name, kind).0
    }

    /// The role of such a file if it is this variant.
    pub(crate) fn as_variant(self, variant: Variant) -> Role {
        match (self, variant) {
            (_, Variant::Notes) => Role::Notes,
            (Role::Photo, Variant::Edited) => Role::Edited,
            _ => self,
        }
    }
}

/// What a file's record says about where it belongs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Clues {
    /// What the file can be in a photo.
    pub role: Role,
    /// [`PhotoAdded::uploader`]
    pub uploader: Option<SenderId>,
    /// A hash of the name, without what cameras add to it for the different files of a photo.
    stem: u64,
    /// A hash of the import and the folder, followed by one of them and `stem`.
    place: u64,
    /// A hash of manufacturer and model; 0 if they are unknown.
    camera: u64,
    /// A hash of Apple's identifier, which a photo and its video share; 0 if there is none.
    content: u64,
    /// The capture time, if the camera recorded it.
    taken: Option<(i64, Option<i16>)>,
    /// The start of its day, month or year, if a sidecar has replaced that time by one.
    period_ms: Option<i64>,
    /// Whether it is too long to be the video of a Live Photo.
    is_long: bool,
    /// Whether an editor has put it aside as the original of a photo in the folder above. `place` is that folder then.
    is_put_aside: bool,
    variant: Variant,
    /// Whether another program has said which photo it belongs to. `place` is a hash of that id then.
    has_asset: bool,
}

/// Where to look for the files that may belong together with one.
pub struct Keys {
    /// The file's own key, which other files share.
    pub own: u64,
    /// The keys of other files that it may belong together with.
    pub near: [Option<u64>; 2],
}

impl Clues {
    /// The clues in the record of an added file.
    pub fn of(photo: &PhotoAdded) -> Clues {
        let (role, mut stem) = role_and_stem(&photo.name, photo.metadata.kind);
        let grouping = &photo.metadata.grouping;
        if !grouping.stem.is_empty() {
            stem = role_and_stem(&format!("{}.", grouping.stem), Kind::File).1;
        }
        let has_asset = !grouping.asset.is_empty();
        let import = photo.import.to_string();
        let (above, last) = photo.folder.rsplit_once('/').unwrap_or(("", &photo.folder));
        let is_put_aside = kinfolio_metadata::ORIGINALS_FOLDERS
            .iter()
            .any(|name| last.eq_ignore_ascii_case(name));
        let path = if is_put_aside { above } else { &photo.folder };
        let hash = |texts: &[&str]| hash(photo.uploader, texts);
        let folder = hash(&["folder", &import, path]);
        let mut clues = Clues {
            role: role.as_variant(grouping.variant),
            variant: grouping.variant,
            has_asset,
            uploader: photo.uploader,
            stem: hash(&["stem", &stem]),
            place: if has_asset {
                hash(&["asset", &grouping.asset])
            } else {
                prefixed(folder, hash(&["place", &import, path, &stem]))
            },
            camera: 0,
            content: 0,
            taken: None,
            period_ms: None,
            is_long: photo
                .metadata
                .duration_ms
                .map_or(photo.size > LIVE_BYTES_MAX, |ms| ms > LIVE_MS_MAX),
            is_put_aside,
        };
        clues.take(&photo.metadata);
        clues
    }

    /// Takes what was read from the file. Its name and folder stay the same.
    pub fn take(&mut self, metadata: &Metadata) {
        if matches!(
            self.role,
            Role::Photo | Role::Raw | Role::Video | Role::File
        ) {
            self.role = by_kind(metadata.kind);
        }
        let make = metadata.camera_make.trim().to_lowercase();
        let model = metadata.camera_model.trim().to_lowercase();
        let content = metadata.content_id.trim().to_lowercase();
        let by = self.uploader;
        let hash_if = |is_known: bool, texts: &[&str]| if is_known { hash(by, texts) } else { 0 };
        self.camera = hash_if(!model.is_empty(), &[&make, &model]);
        self.content = hash_if(!content.is_empty(), &["content", &content]);
        self.taken = by_camera(metadata.taken);
        let Taken { at, source } = metadata.taken;
        self.period_ms =
            (source == TakenSource::Xmp && at.precision != Precision::Time).then_some(at.wall_ms);
    }

    /// Its role for people. The back of a print is no version of the photo.
    pub fn role_as_part(&self) -> Role {
        match self.variant {
            Variant::Extra => Role::File,
            _ => self.role,
        }
    }

    /// The number of a camera for bursts, which also have the photos of only one uploader.
    pub fn own_camera(&self, camera: u32) -> u32 {
        match self.uploader {
            Some(SenderId([a, b, c, d, ..])) if camera != 0 => {
                camera ^ u32::from_be_bytes([a, b, c, d])
            }
            _ => camera,
        }
    }

    /// What this file may have in common with others.
    pub fn keys(&self) -> impl Iterator<Item = Keys> + use<> {
        let alone = |own| Keys {
            own,
            near: [None; 2],
        };
        let content = (self.content != 0).then(|| alone(self.content));
        let place = (self.role != Role::File || self.has_asset).then(|| alone(self.place));
        let time = self.taken.map(|(wall_ms, _)| {
            let period = wall_ms.div_euclid(PERIOD_MS);
            let key = |by: i64| prefixed((period + by).cast_unsigned(), self.stem);
            Keys {
                own: key(0),
                near: [Some(key(-1)), Some(key(1))],
            }
        });
        [content, time, place].into_iter().flatten()
    }

    /// How well the evidence says that this file belongs to `head`; the lowest value is the best. `None`: it does not.
    fn belongs_to(&self, head: &Clues) -> Option<(u8, i64)> {
        let order = |file: &Clues| (file.role, file.variant, file.is_put_aside);
        // The hashes are too short to rule out a name that was made to match.
        if head.uploader != self.uploader || order(head) >= order(self) || head.role == Role::Notes
        {
            return None;
        }
        let is_beside = self.place == head.place;
        if self.has_asset && head.has_asset {
            return is_beside.then_some((0, 0));
        }
        let is_dated_together =
            is_beside && self.period_ms.is_some() && self.period_ms == head.period_ms;
        let apart_ms = self.apart_ms(head).or(is_dated_together.then_some(0));
        let near = |tolerance| apart_ms.filter(|apart| *apart <= tolerance);
        let is_same_camera = self.camera != 0 && self.camera == head.camera;
        let has_variant = (self.variant, head.variant) != (Variant::Plain, Variant::Plain);
        let as_variant = |rank: u8| {
            if is_beside {
                // Programs often save a copy without its capture time.
                apart_ms
                    .map_or(Some(i64::MAX), |_| near(VARIANT_TOLERANCE_MS))
                    .map(|apart| (rank, apart))
            } else {
                near(PHOTO_TOLERANCE_MS)
                    .filter(|_| self.stem == head.stem && is_same_camera)
                    .map(|apart| (rank + 1, apart))
            }
        };
        match (self.role, head.role) {
            // Without the plain file, `_a` and `_b` may just number two pictures.
            _ if self.variant == Variant::Extra => {
                (is_beside && head.role == self.role).then_some((0, 0))
            }
            (Role::Edited | Role::Photo | Role::Raw, _) if has_variant => as_variant(1),
            // The videos of a Live Photo belong to the photo first.
            (Role::Video, Role::Video) if has_variant => as_variant(4),
            (Role::Photo, Role::Photo) if is_beside => Some((0, 0)),
            (Role::Photo | Role::Raw, Role::Edited | Role::Photo) => {
                let apart = near(PHOTO_TOLERANCE_MS)?;
                (self.stem == head.stem && is_same_camera)
                    .then_some((1 + u8::from(!is_beside), apart))
            }
            (Role::Video, Role::Edited | Role::Photo | Role::Raw) => {
                if self.content != 0 && head.content != 0 {
                    let apart = apart_ms.unwrap_or(i64::MAX);
                    let is_same = self.content == head.content;
                    return is_same.then_some((u8::from(!is_beside), apart));
                }
                let apart = near(VIDEO_TOLERANCE_MS).filter(|_| !self.is_long)?;
                // Many phones do not name themselves in videos. Such a video has to lie beside the photo.
                let is_likely = is_same_camera || (is_beside && self.camera == 0);
                (self.stem == head.stem && is_likely).then_some((2 + u8::from(!is_beside), apart))
            }
            (Role::Companion, Role::Raw | Role::Video) => is_beside.then_some((0, 0)),
            (Role::Notes, Role::Edited | Role::Photo | Role::Raw | Role::Video) => {
                is_beside.then_some((head.role as u8, 0))
            }
            _ => None,
        }
    }

    /// The time between two files, by their clocks or in the same time zone.
    fn apart_ms(&self, other: &Clues) -> Option<i64> {
        let (one, here) = self.taken?;
        let (two, there) = other.taken?;
        let by_clock = one.abs_diff(two);
        let by_moment = here.zip(there).map(|(here, there)| {
            let utc =
                |wall_ms: i64, offset: i16| wall_ms.saturating_sub(i64::from(offset) * 60_000);
            utc(one, here).abs_diff(utc(two, there))
        });
        let apart = by_moment.map_or(by_clock, |moment| moment.min(by_clock));
        Some(i64::try_from(apart).unwrap_or(i64::MAX))
    }
}

/// The file to which another one belongs; `None` if it stands for itself.
pub fn head_of<'a>(
    file: &Clues,
    others: impl Iterator<Item = (FileHash, &'a Clues)>,
) -> Option<FileHash> {
    let heads = others.filter_map(|(id, other)| Some((file.belongs_to(other)?, other.role, id)));
    heads.min().map(|(_, _, id)| id)
}

/// The lowest bits of `prefix`, followed by the highest of `hash`.
fn prefixed(prefix: u64, hash: u64) -> u64 {
    prefix << (u64::BITS - PREFIX_BITS) | hash >> PREFIX_BITS
}

/// The capture time, unless it comes from the file's name or time, or from notes that several files share.
fn by_camera(taken: Taken) -> Option<(i64, Option<i16>)> {
    let is_recorded = match taken.source {
        TakenSource::ExifOriginal
        | TakenSource::ExifDigitized
        | TakenSource::Xmp
        | TakenSource::Gps
        | TakenSource::Video => true,
        TakenSource::Takeout
        | TakenSource::FileName
        | TakenSource::ExifModified
        | TakenSource::FolderName
        | TakenSource::FileTime => false,
    };
    let is_exact = taken.at.precision == Precision::Time;
    (is_recorded && is_exact).then_some((taken.at.wall_ms, taken.at.offset_minutes))
}

/// File extensions of notes, in lower case.
/// Those after `xmp` are from RawTherapee, ART, DxO, ON1, Capture One and Camera Raw.
const NOTES: [&str; 8] = ["aae", "xmp", "pp3", "arp", "dop", "on1", "cos", "acr"];
/// File extensions of the small copies that cameras make, in lower case.
const COMPANIONS: [&str; 3] = ["thm", "lrv", "lrf"];

fn by_kind(kind: Kind) -> Role {
    match kind {
        Kind::Photo => Role::Photo,
        Kind::Raw => Role::Raw,
        Kind::Video => Role::Video,
        Kind::File => Role::File,
    }
}

/// A file's role, and its name in lower case without what distinguishes the files of a photo.
fn role_and_stem(name: &str, kind: Kind) -> (Role, String) {
    let name = name.to_lowercase();
    let (stem, extension) = name.rsplit_once('.').unwrap_or((&name, ""));
    let mut stem = stem;
    let mut role = match kind {
        _ if COMPANIONS.contains(&extension) => Role::Companion,
        Kind::File if NOTES.contains(&extension) => Role::Notes,
        Kind::File if extension == "json" && is_about_photo(stem) => Role::Notes,
        kind => by_kind(kind),
    };
    if role == Role::Notes
        && let Some((shorter, ending)) = stem.rsplit_once('.')
        && (2..=4).contains(&ending.len())
    {
        stem = shorter; // `IMG_1.jpg.xmp`
    }
    // Google's motion photos: `PXL_1.MP.jpg` with the video `PXL_1.MP`.
    let stem = stem.strip_suffix(".mp").unwrap_or(stem);
    // GoPro: `GX010001.MP4`, `GL010001.LRV`.
    if let Some(number) = ["gx", "gh", "gl"]
        .iter()
        .find_map(|start| stem.strip_prefix(start))
        && is_number(number)
    {
        return (role, format!("g{number}"));
    }
    // Apple: `IMG_1234.HEIC` as taken, `IMG_E1234.HEIC` as edited.
    if let Some(number) = stem
        .strip_prefix("img_e")
        .filter(|number| is_number(number))
    {
        if role == Role::Photo {
            role = Role::Edited;
        }
        return (role, format!("img_{number}"));
    }
    // Apple's notes about the original: `IMG_O1234.AAE`.
    if let Some(number) = stem
        .strip_prefix("img_o")
        .filter(|number| is_number(number))
    {
        return (role, format!("img_{number}"));
    }
    (role, stem.to_owned())
}

/// Whether the name of a JSON file is that of a photo with an addition, as in exports of Google Photos.
fn is_about_photo(stem: &str) -> bool {
    let endings = [
        ".jpg", ".jpeg", ".heic", ".png", ".mp4", ".mov", ".gif", ".webp",
    ];
    endings.iter().any(|ending| stem.ends_with(ending))
        || stem.contains(".supplemental-")
        || kinfolio_metadata::ALBUM_JSONS.contains(&stem)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Never 0, which stands for nothing.
fn hash(uploader: Option<SenderId>, texts: &[&str]) -> u64 {
    let mut hash = Sha256::new();
    if let Some(uploader) = uploader {
        hash.update(uploader.0);
    }
    for text in texts {
        hash.update((text.len() as u64).to_be_bytes());
        hash.update(text);
    }
    let hash: [u8; 32] = hash.finalize().into();
    let first = hash.iter().take(8);
    first
        .fold(0, |number, byte| number << 8 | u64::from(*byte))
        .max(1)
}

#[cfg(test)]
mod tests;
