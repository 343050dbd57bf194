//! Says which of two files of one picture was made from the other.
//!
//! Size does not tell: an enlargement for a poster has more pixels than the camera's file, and a tagged file has more
//! bytes. So a file that may be the camera's own counts as a copy only if it has a trace of a program that the other
//! file lacks. Without such a trace, both files stay.

use std::cmp::Ordering;

use kinfolio_catalog::Kind;

use crate::proposal::Card;
use crate::shot::Shot;

/// What programs and people add to the name of a copy. `(1)` is not among them, because some phones number the shots of
/// a burst that way.
const COPY_SUFFIXES: [&str; 2] = ["copy", "kopie"];

/// What they call a smaller copy, at the end of its name or in the name of its folder.
const SMALLER_WORDS: [&str; 7] = [
    "small",
    "klein",
    "resized",
    "verkleinert",
    "web",
    "email",
    "mail",
];

impl Shot {
    /// Whether the file has what a camera records, so that it may be the camera's own.
    pub(crate) fn may_be_cameras_file(&self) -> bool {
        self.recorded_ms.is_some() && (!self.camera.is_empty() || self.kind == Kind::Video)
    }

    /// Whether it may be the camera's own file, and nothing says that a program has drawn its pixels.
    pub(crate) fn has_cameras_pixels(&self) -> bool {
        self.may_be_cameras_file()
            && !self.traces.is_from_editor
            && self.traces.size.is_none_or(Ordering::is_eq)
    }

    /// Whether the picture is larger than its EXIF says, which means that a program has scaled it up.
    pub(crate) fn is_enlarged(&self) -> bool {
        self.traces.size == Some(Ordering::Greater)
    }

    /// Whether it was found where a camera saves its files.
    pub(crate) fn is_on_card(&self) -> bool {
        let mut names = self.folders.iter().flat_map(|folder| folder.split('/'));
        names.any(|name| name.eq_ignore_ascii_case("DCIM"))
    }

    /// The number of signs that a program has written the file. Some cameras leave such signs themselves, for example a
    /// caption, so the number means something only beside that of another file of the same shot.
    pub(crate) fn signs_of_rewriting(&self) -> usize {
        let signs = [
            self.camera.is_empty(),
            self.recorded_ms.is_none(),
            self.traces.is_from_editor,
            self.traces.is_changed_later,
            self.traces.has_values,
            self.plain_name() != self.split_name().0,
            !self.is_on_card(),
        ];
        signs.into_iter().filter(|sign| *sign).count()
    }

    /// Orders files with the same picture data, the camera's own first. If nothing else differs, the file marked
    /// as turned is the one that somebody has turned.
    pub(crate) fn distance_from_camera(&self) -> (usize, bool) {
        let is_turned = self.picture.as_ref().is_some_and(|one| one.orientation > 1);
        (self.signs_of_rewriting(), is_turned)
    }

    fn has_picture_data_of(&self, other: &Shot) -> bool {
        let both = self.picture.as_ref().zip(other.picture.as_ref());
        both.is_some_and(|(own, other)| own.hash == other.hash)
    }

    /// Whether this file is certain not to be the camera's own, given `other`, which shows the same shot.
    pub(crate) fn is_made_from(&self, other: &Shot) -> bool {
        let is_converted = other.traces.has_cameras_format
            && other.kind == Kind::Photo
            && !self.traces.has_cameras_format;
        match self.pixels().cmp(&other.pixels()) {
            _ if is_converted => true,
            Ordering::Less => self.is_scaled_down_from(other),
            _ if !self.may_be_cameras_file() => true,
            _ if self.has_picture_data_of(other) => {
                self.distance_from_camera() > other.distance_from_camera()
            }
            _ => self.is_enlarged() || self.traces.is_from_editor && other.has_cameras_pixels(),
        }
    }

    /// Tags and dates of change are no evidence here: the camera's file may have got them after it was enlarged.
    fn is_scaled_down_from(&self, larger: &Shot) -> bool {
        let has_lost_time = self.recorded_ms.is_none() && larger.recorded_ms.is_some();
        let has_lost_camera = self.camera.is_empty() && !larger.camera.is_empty();
        let has_no_exif = self.camera.is_empty() && self.recorded_ms.is_none();
        if has_lost_time
            || has_lost_camera
            || has_no_exif
            || self.traces.size == Some(Ordering::Less)
        {
            return true;
        }
        // A camera states the size of its picture. Such a file in the folder `Mail` may have been received that way.
        let is_in_folder_of_copies = self.folders.iter().all(|path| says_smaller(path))
            && (self.traces.size.is_none() || larger.is_on_card());
        let stem = self.split_name().0;
        let is_named_smaller = SMALLER_WORDS.iter().any(|word| stem.ends_with(word));
        larger.has_cameras_pixels()
            && !self.is_on_card()
            && (self.traces.is_from_editor || is_named_smaller || is_in_folder_of_copies)
    }

    /// Whether this is another shot of the same scene as `best`, and may be given up for it. Two files from the same
    /// second are two shots only if they are like those of a burst: equal in size, and each with a name of its own.
    pub(crate) fn is_other_shot_than(&self, best: &Shot) -> bool {
        let (name, best_name) = (self.plain_name(), best.plain_name());
        let is_in_burst = self.pixels() == best.pixels()
            && !name.starts_with(best_name)
            && !best_name.starts_with(name)
            && !self.has_picture_data_of(best);
        self.may_be_cameras_file()
            && best.may_be_cameras_file()
            && (self.recorded_second() != best.recorded_second() || is_in_burst)
    }

    /// Whether a person has shown that they want this very photo, so that nothing may propose it for the trash.
    pub(crate) fn is_chosen(&self) -> bool {
        let is_answered = |card: Card| self.answer(card.topic("")).is_some();
        self.is_marked
            || self.is_cover
            || !self.answers.is_empty() && (is_answered(Card::Copies) || is_answered(Card::Stacks))
    }

    /// Whether it may be proposed for the trash in favour of `best`, which looks like it.
    pub(crate) fn gives_way_to(&self, best: &Shot) -> bool {
        if self.is_chosen() {
            return false;
        }
        if !self.is_other_shot_than(best) {
            return self.is_made_from(best);
        }
        // A shot that is in an album without `best` was chosen for it, and must not be replaced there.
        let is_picked = self.albums.iter().any(|album| !best.albums.contains(album));
        !is_picked && (best.has_cameras_pixels() || !self.has_cameras_pixels())
    }

    /// The recorded capture time without its fraction, which some programs drop.
    pub(crate) fn recorded_second(&self) -> Option<i64> {
        self.recorded_ms.map(|ms| ms.div_euclid(1000))
    }

    /// The file's name without its extension and without the marks of a copy: `img_1` for `IMG_1 - Copy.jpg`.
    pub(crate) fn plain_name(&self) -> &str {
        let stem = self.split_name().0;
        let stem = stem
            .trim_start_matches("copy of ")
            .trim_start_matches("kopie von ");
        let mut suffixes = COPY_SUFFIXES.iter().chain(&SMALLER_WORDS);
        let shorter = suffixes.find_map(|suffix| stem.strip_suffix(suffix));
        shorter.map_or(stem, |stem| stem.trim_end_matches([' ', '-', '_']))
    }
}

/// Whether the last folder of a path has a word for smaller copies, as `Photos/For email` does.
fn says_smaller(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default().to_lowercase();
    let mut words = name.split(|letter: char| !letter.is_alphabetic());
    words.any(|word| SMALLER_WORDS.contains(&word))
}
