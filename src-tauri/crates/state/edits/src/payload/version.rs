//! What happens to the files of photos outside Kinfolio: other programs write into them, and people move them.
//!
//! A file that changes at its path and still shows the same shot is a new version of its photo. Each version is an
//! original with its own id. One of them is current: it is shown, and has all that people have recorded about the
//! photo. The ids of the others stand for it.

use kinfolio_metadata::{Exposure, FileValues, Metadata, PictureEdit};

use crate::ids::FileHash;
use crate::label::LabelKind;
use crate::payload::PhotoChange;

/// Another program has written into a file or its sidecar.
#[derive(Clone, Debug, PartialEq)]
pub struct FileChange {
    /// The id that the file had.
    pub earlier: FileHash,
    /// Its id now. It is the same if only the sidecar has changed.
    pub file: FileHash,
    /// What the file and its sidecar said before.
    pub before: FileValues,
    /// What they say now.
    pub after: FileValues,
    /// A new XMP sidecar, packed, or empty.
    pub sidecar: Vec<u8>,
    /// Whether the photo keeps its values and its picture, because its change was held. Only format 5 wrote this.
    pub is_withheld: bool,
    /// What has happened to the picture, unless its data is known to be the same.
    pub edit: Option<PictureEdit>,
}

/// What a person decides about one version of a photo. Each step has what is needed to undo it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionStep {
    /// It is shown.
    Show {
        /// The version that was shown before.
        instead_of: FileHash,
    },
    /// It is another photo, together with the versions that have its picture.
    Separate {
        /// A version that stays.
        from: FileHash,
        /// Whether it was the version that was shown.
        was_shown: bool,
    },
    /// Its photo is a later version of another one, and is shown.
    Join {
        /// The latest version of that other photo.
        earlier: FileHash,
        /// What has happened to the picture.
        edit: PictureEdit,
    },
}

impl FileChange {
    /// The values that the other program has changed. A photo keeps its date if the file loses it.
    pub fn difference(&self) -> PhotoChange {
        let Self { before, after, .. } = self;
        let only_in = |one: &[String], other: &[String]| {
            let labels = one.iter().filter(|label| !other.contains(label));
            labels.cloned().collect()
        };
        PhotoChange {
            add_tags: only_in(&after.tags, &before.tags),
            remove_tags: only_in(&before.tags, &after.tags),
            add_people: only_in(&after.people, &before.people),
            remove_people: only_in(&before.people, &after.people),
            caption: (after.caption != before.caption).then(|| after.caption.clone()),
            title: (after.title != before.title).then(|| after.title.clone()),
            rating: (after.rating != before.rating).then_some(after.rating),
            favorite: (after.favorite != before.favorite).then_some(after.favorite),
            taken_at: after.taken.filter(|_| !after.has_time_of(before)),
            position: (!after.has_position_of(before)).then_some(after.position),
            ..PhotoChange::default()
        }
    }

    /// Gives the metadata of a new version what the `earlier` one had, wherever this change applies nothing. So a
    /// version keeps what other sources have told about its photo, such as a date from the name of its folder.
    pub fn keep_unchanged(&self, now: &mut Metadata, earlier: &Metadata) {
        let mut difference = self.difference();
        if self.is_withheld {
            difference = PhotoChange::default();
        }
        // Many programs drop the metadata when they save an edited picture.
        if self.is_withheld || self.edit.is_some() && now.camera_model.is_empty() {
            now.camera_make.clone_from(&earlier.camera_make);
            now.camera_model.clone_from(&earlier.camera_model);
            now.lens.clone_from(&earlier.lens);
        }
        if self.edit.is_some() && now.exposure == Exposure::default() {
            now.exposure = earlier.exposure;
        }
        if difference.taken_at.is_none() {
            now.taken = earlier.taken;
        }
        if difference.position.is_none() {
            now.position = earlier.position;
            now.altitude_m = earlier.altitude_m;
        }
        if difference.title.is_none() {
            now.title.clone_from(&earlier.title);
        }
        if now.typed_place.is_empty() || self.is_withheld {
            now.typed_place.clone_from(&earlier.typed_place);
        }
        now.grouping = earlier.grouping.clone();
    }

    /// The values from which a change to `latest` applies what is left of this one. A caption that the file has lost
    /// again meanwhile is not left.
    pub fn before_rest(&self, latest: &FileValues) -> FileValues {
        fn pick<T: Clone + PartialEq>(before: &T, after: &T, latest: &T) -> T {
            if after == latest { before } else { latest }.clone()
        }
        let Self { before, after, .. } = self;
        let labels = |before: &[String], after: &[String], latest: &[String]| {
            let mut labels = latest.to_vec();
            labels.retain(|label| before.contains(label) || !after.contains(label));
            let is_removed = |label: &&String| !after.contains(label) && !latest.contains(label);
            labels.extend(before.iter().filter(is_removed).cloned());
            labels
        };
        checked(FileValues {
            tags: labels(&before.tags, &after.tags, &latest.tags),
            people: labels(&before.people, &after.people, &latest.people),
            caption: pick(&before.caption, &after.caption, &latest.caption),
            title: pick(&before.title, &after.title, &latest.title),
            rating: pick(&before.rating, &after.rating, &latest.rating),
            favorite: pick(&before.favorite, &after.favorite, &latest.favorite),
            taken: pick(&before.taken, &after.taken, &latest.taken),
            position: pick(&before.position, &after.position, &latest.position),
            has_sidecar: latest.has_sidecar,
        })
    }
}

/// Files in place were moved to another folder, or one was renamed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileMove {
    /// Which files.
    pub photos: Vec<FileHash>,
    /// Their folder, relative to the imported path.
    pub from: String,
    /// Their new folder, which may be the same. If it is empty, they only leave a folder that is not their first.
    pub to: String,
    /// Their new name.
    pub name: Option<String>,
}

/// The values as the ledger keeps them: without invalid labels, and within its limits.
pub fn checked(mut values: FileValues) -> FileValues {
    for (list, labels) in [
        (LabelKind::Tags, &mut values.tags),
        (LabelKind::People, &mut values.people),
    ] {
        let valid = labels.iter().filter_map(|text| list.label(text).ok());
        *labels = valid.collect();
        labels.sort_unstable();
        labels.dedup();
        labels.truncate(kinfolio_common::limits::CHANGE_LABELS_MAX);
    }
    for text in [&mut values.caption, &mut values.title] {
        *text = text
            .chars()
            .take(crate::payload::CAPTION_CHARS_MAX)
            .collect();
    }
    values.rating = values.rating.min(crate::payload::RATING_MAX);
    values.taken = values.taken.map(kinfolio_metadata::WallTime::clamped);
    values
}
