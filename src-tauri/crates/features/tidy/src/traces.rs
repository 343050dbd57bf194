//! Reads from a file's metadata whether a program has written it. `provenance` draws the conclusions.

use std::cmp::Ordering;

use kinfolio_catalog::{Kind, PhotoFile};
use kinfolio_formats::makers::{self, tag};

/// The traces that programs have left in a file.
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Traces {
    /// How the picture's size compares with the size in its EXIF, which most programs do not update.
    pub(crate) size: Option<Ordering>,
    /// Whether its EXIF names a picture editor.
    pub(crate) is_from_editor: bool,
    /// Whether its EXIF has another time for the last change than for the capture.
    pub(crate) is_changed_later: bool,
    /// Whether the file itself has tags, people, a text or stars.
    pub(crate) has_values: bool,
    /// Whether it is a HEIC or raw file, which programs read but hardly ever write.
    pub(crate) has_cameras_format: bool,
}

impl Traces {
    pub(crate) fn of(photo: &PhotoFile) -> Self {
        let metadata = &photo.metadata;
        let stated_edge = ["PixelXDimension", "PixelYDimension"]
            .iter()
            .filter_map(|name| tag(metadata, name).split(' ').next()?.parse::<u32>().ok())
            .max()
            .filter(|edge| *edge > 0 && metadata.kind == Kind::Photo);
        let changed = tag(metadata, "DateTime");
        let own_values = metadata.contents.as_ref().map(|all| &all.values);
        Self {
            size: stated_edge.map(|edge| metadata.width.max(metadata.height).cmp(&edge)),
            is_from_editor: makers::is_from_editor(metadata),
            is_changed_later: !changed.is_empty() && changed != tag(metadata, "DateTimeOriginal"),
            has_values: own_values.is_some_and(|values| {
                let has_labels = !values.tags.is_empty() || !values.people.is_empty();
                let has_text = !values.title.is_empty() || !values.caption.is_empty();
                !values.has_sidecar && (has_labels || has_text || values.rating > 0)
            }),
            has_cameras_format: metadata.kind == Kind::Raw
                || matches!(&*metadata.mime, "image/heic" | "image/heif"),
        }
    }
}
