//! What is left of a published photo after the family has taken something away.
//!
//! For example, a caption that Lightroom writes into a shared photo changes nothing for visitors, but they no longer
//! read a caption that the family has removed.

use kinfolio_metadata::{Adjustments, Crop, FileValues, Kind, Reframing, Variant};

use crate::payload::{PhotoAdded, PhotoChange};
use crate::photo::PhotoFile;
use crate::publication::PublishedPhoto;

/// Whether other people may see a photo at all. Documents and other files are never shared.
pub fn may_be_shown(photo: &PhotoFile) -> bool {
    !photo.trashed && photo.is_current() && !photo.hidden && photo.metadata.kind != Kind::File
}

impl PublishedPhoto {
    /// The photo as the family sees it now, without its position and its original.
    pub fn of(photo: &PhotoFile) -> Self {
        Self {
            file: photo.id,
            adjustments: photo.adjustments,
            caption: photo.caption.clone(),
            taken_at: photo.taken_at,
            position: None,
            has_original: false,
            is_added: false,
        }
    }

    /// What is left of it, now that the family has the photo as `now`. `reframing` leads from the published version to
    /// that of `now`. Returns `None` if the photo leaves the link.
    ///
    /// The result never has anything that was not published. A replaced caption therefore stays until somebody shares
    /// the new one, but "Anna, 12 Elm Road, at the lake" follows when it is shortened to "Anna at the lake".
    pub fn narrowed(&self, now: &PhotoFile, reframing: Option<Reframing>) -> Option<Self> {
        if !may_be_shown(now) {
            return None;
        }
        let adjustments = match reframing {
            None => within(self.adjustments, now.adjustments)?,
            // A crop of one version cannot be applied to another one. So the published version stays only if the family
            // still sees all that visitors see of it.
            Some(by) => {
                let is_kept = by.keeps_whole_picture()
                    && if by.mirrors() {
                        is_whole(self.adjustments) && is_whole(now.adjustments)
                    } else {
                        let moved = by.of_adjustments(self.adjustments);
                        within(moved, now.adjustments) == Some(moved)
                    };
                is_kept.then_some(self.adjustments)?
            }
        };
        Some(Self {
            adjustments,
            caption: self.caption_beside(&now.caption),
            position: self.position.filter(|at| now.position == Some(*at)),
            ..*self
        })
    }

    /// What is left of it after a person's change of its version, whether or not that counts at home. For example, the
    /// laptop removes a caption while the server replaces it. Visitors must not go on reading what neither has.
    pub fn narrowed_by(&self, change: &PhotoChange) -> Option<Self> {
        let caption = change.caption.as_ref().unwrap_or(&self.caption);
        Some(Self {
            adjustments: within(self.adjustments, change.adjustments.unwrap_or_default())?,
            caption: self.caption_beside(caption),
            position: self
                .position
                .filter(|at| change.position.is_none_or(|set| set == Some(*at))),
            ..*self
        })
    }

    /// The family's caption if it only leaves out something of the published one, and otherwise that.
    pub fn caption_beside(&self, now: &str) -> String {
        let mut published = words(&self.caption);
        let has_fewer_words = words(now).all(|word| published.any(|own| own == word))
            && now
                .chars()
                .all(|letter| letter.is_whitespace() || self.caption.contains(letter));
        if has_fewer_words || self.caption.contains(now) {
            now
        } else {
            &self.caption
        }
        .to_owned()
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
}

/// Whether a file with these values contains no caption, title, position or name that the photo has lost. For example,
/// the family removes the position of a photo that was taken at home, and the camera's file still has it.
pub fn has_nothing_removed(
    inside: &FileValues,
    published: &PublishedPhoto,
    now: &PhotoFile,
) -> bool {
    (inside.caption.is_empty() || inside.caption == published.caption)
        && (inside.title.is_empty() || inside.title == now.title)
        && [None, published.position].contains(&inside.position)
        && inside.people.iter().all(|name| now.people.contains(name))
}

impl PhotoFile {
    /// Whether it may show less than the other files of its photo.
    pub fn may_be_cropped(&self) -> bool {
        self.metadata.grouping.variant == Variant::Edited || !is_whole(self.adjustments)
    }
}

impl PhotoAdded {
    /// What the file said when it was added, together with its sidecar.
    pub fn into_values(self) -> FileValues {
        match self.metadata.contents {
            Some(contents) => contents.values,
            None => FileValues {
                caption: self.caption,
                title: self.metadata.title,
                position: self.metadata.position,
                people: self.people,
                has_sidecar: !self.sidecar.is_empty(),
                ..FileValues::default()
            },
        }
    }
}

/// Whether nothing is cut off. Straightening cuts off the corners.
fn is_whole(adjustments: Adjustments) -> bool {
    adjustments.crop == Crop::default() && adjustments.tilt == 0
}

/// The `published` adjustments, reduced to the part of the picture that `now` shows too. `None` if there is no such
/// part, or if it is no rectangle.
fn within(published: Adjustments, now: Adjustments) -> Option<Adjustments> {
    let now = now.turned(4 + published.turns - now.turns);
    if is_whole(now) {
        return Some(published);
    }
    if now.tilt != published.tilt && !is_whole(published) {
        return None;
    }
    let crop = Crop {
        left: published.crop.left.max(now.crop.left),
        top: published.crop.top.max(now.crop.top),
        right: published.crop.right.min(now.crop.right),
        bottom: published.crop.bottom.min(now.crop.bottom),
    };
    let tilt = now.tilt;
    Adjustments {
        tilt,
        crop,
        ..published
    }
    .checked()
    .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cropped(left: u16, right: u16) -> Adjustments {
        let crop = Crop {
            left,
            right,
            ..Crop::default()
        };
        Adjustments {
            crop,
            ..Adjustments::default()
        }
    }

    #[test]
    fn visitors_get_only_the_part_that_both_crops_have() {
        let whole = Adjustments::default();
        assert_eq!(within(whole, cropped(0, 5_000)), Some(cropped(0, 5_000)));
        assert_eq!(within(cropped(0, 5_000), whole), Some(cropped(0, 5_000)));
        assert_eq!(
            within(cropped(0, 5_000), cropped(3_000, 9_000)),
            Some(cropped(3_000, 5_000))
        );
        assert_eq!(within(cropped(0, 5_000), cropped(5_000, 9_000)), None);
    }

    #[test]
    fn a_crop_applies_to_the_same_part_after_a_turn_that_is_not_shared() {
        let turned = cropped(0, 5_000).turned(3);
        assert_eq!(
            within(Adjustments::default(), turned),
            Some(cropped(0, 5_000))
        );
    }

    #[test]
    fn a_cropped_photo_leaves_when_it_is_straightened() {
        let straightened = Adjustments {
            tilt: 30,
            ..cropped(0, 5_000)
        };
        assert_eq!(within(cropped(0, 5_000), straightened), None);
        assert_eq!(
            within(Adjustments::default(), straightened),
            Some(straightened)
        );
    }
}
