//! What a file contains, in two halves: its picture, which stays when another program writes into the file, and the
//! values that such programs change.

use kinfolio_common::hex_id;
use serde::{Deserialize, Serialize};

use crate::{Position, WallTime};

/// Positions closer than this count as the same, in degrees: about one metre.
const SAME_PLACE: f64 = 0.000_01;

hex_id!(
    /// The hash of a file's compressed picture data, without its metadata.
    PictureHash, 16, "a picture hash"
);

/// What is needed to follow a file when it changes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Contents {
    /// `None` for a format whose picture data cannot be told from its metadata.
    pub picture: Option<Picture>,
    /// What the file and its XMP sidecar said, without other sources such as a Takeout's JSON.
    pub values: FileValues,
}

/// The picture or video in a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The hash of its data.
    pub hash: PictureHash,
    /// A hash of each further part, such as the video of a motion photo or a depth map. They are sorted.
    pub extras: Vec<u64>,
    /// A hash of its colour profile; 0 if it has none.
    pub profile: u64,
    /// How it is turned for display, as in EXIF: 1 to 8.
    pub orientation: u8,
}

impl Picture {
    /// Whether it is the same picture, with every further part that the other one has.
    pub fn has_all_of(&self, other: &Picture) -> bool {
        self.hash == other.hash && other.extras.iter().all(|part| self.extras.contains(part))
    }

    /// Whether both have the same previews.
    pub fn is_drawn_like(&self, other: &Picture) -> bool {
        self.hash == other.hash
            && self.profile == other.profile
            && self.orientation == other.orientation
    }
}

/// The values that follow a file. Texts are empty where it has none.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FileValues {
    /// Its tags.
    pub tags: Vec<String>,
    /// The names of its people.
    pub people: Vec<String>,
    /// Its caption.
    pub caption: String,
    /// Its title.
    pub title: String,
    /// 1 to 5, or 0 for none.
    pub rating: u8,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// The capture time, unless that is only guessed from the file's name or time.
    pub taken: Option<WallTime>,
    /// Where it was taken.
    pub position: Option<Position>,
    /// Whether some of them may be from a sidecar.
    pub has_sidecar: bool,
}

impl FileValues {
    /// Whether both have the same capture time. Devices in different time zones read one instant as different local
    /// times.
    pub fn has_time_of(&self, other: &FileValues) -> bool {
        let instant = |at: WallTime| Some(at.wall_ms - i64::from(at.offset_minutes?) * 60_000);
        match (self.taken, other.taken) {
            (Some(one), Some(other)) => {
                one == other || instant(one).is_some_and(|ms| instant(other) == Some(ms))
            }
            (one, other) => one == other,
        }
    }

    /// Whether both have the same position. Programs round it when they write it again.
    pub fn has_position_of(&self, other: &FileValues) -> bool {
        match (self.position, other.position) {
            (Some(one), Some(other)) => one.is_near(other),
            (one, other) => one == other,
        }
    }

    /// These values without those that a `later` file lacks.
    #[must_use]
    pub fn kept_in(mut self, later: &FileValues) -> FileValues {
        self.tags.retain(|tag| later.tags.contains(tag));
        self.people.retain(|name| later.people.contains(name));
        for (text, other) in [
            (&mut self.caption, &later.caption),
            (&mut self.title, &later.title),
        ] {
            if other.is_empty() {
                text.clear();
            }
        }
        if later.rating == 0 {
            self.rating = 0;
        }
        self.favorite &= later.favorite;
        self.position = later.position.and(self.position);
        self
    }

    /// Changes these values as those of one source have changed from `before` to `after`.
    pub fn follow(&mut self, before: &FileValues, after: &FileValues) {
        fn follow<T: Clone + PartialEq>(own: &mut T, before: &T, after: &T) {
            if before != after {
                own.clone_from(after);
            }
        }
        for (labels, before, after) in [
            (&mut self.tags, &before.tags, &after.tags),
            (&mut self.people, &before.people, &after.people),
        ] {
            labels.retain(|label| after.contains(label) || !before.contains(label));
            labels.extend(
                after
                    .iter()
                    .filter(|label| !before.contains(label))
                    .cloned(),
            );
        }
        follow(&mut self.caption, &before.caption, &after.caption);
        follow(&mut self.title, &before.title, &after.title);
        follow(&mut self.rating, &before.rating, &after.rating);
        follow(&mut self.favorite, &before.favorite, &after.favorite);
        follow(&mut self.taken, &before.taken, &after.taken);
        follow(&mut self.position, &before.position, &after.position);
    }

    /// These values, with the earlier ones in their gaps.
    #[must_use]
    pub fn or(mut self, earlier: &FileValues) -> FileValues {
        for (labels, more) in [
            (&mut self.tags, &earlier.tags),
            (&mut self.people, &earlier.people),
        ] {
            let missing = more.iter().filter(|label| !labels.contains(label));
            labels.extend(Vec::from_iter(missing.cloned()));
        }
        for (text, other) in [
            (&mut self.caption, &earlier.caption),
            (&mut self.title, &earlier.title),
        ] {
            if text.is_empty() {
                text.clone_from(other);
            }
        }
        if self.rating == 0 {
            self.rating = earlier.rating;
        }
        self.favorite |= earlier.favorite;
        self.taken = self.taken.or(earlier.taken);
        self.position = self.position.or(earlier.position);
        self.has_sidecar |= earlier.has_sidecar;
        self
    }
}

impl Position {
    /// Whether two positions differ only by rounding.
    pub fn is_near(self, other: Position) -> bool {
        (self.lat - other.lat).abs() < SAME_PLACE && (self.lon - other.lon).abs() < SAME_PLACE
    }
}
