//! What somebody has published through a link. Visitors get that and nothing else.
//!
//! Only a [`Publication`] adds to a link's list. Every other edit can only take away from it, by the one rule in
//! [`PublishedPhoto::narrowed`]. For example, a caption that Lightroom writes into a shared photo changes nothing for
//! visitors, but they no longer read a caption that the family has removed.

use kinfolio_common::hex_id;
use kinfolio_metadata::{Adjustments, Crop, Kind, Position, Reframing, WallTime};
use serde::{Deserialize, Serialize};

use crate::author::{Renames, Stamp};
use crate::held::HeldId;
use crate::ids::FileHash;
use crate::label::LabelKind;
use crate::photo::PhotoFile;
use crate::upload_note::SenderId;
use crate::writer::Writer;

hex_id!(
    /// Names a link through a PC or in a cloud. It gives no access.
    LinkId, 8, "a link id"
);

impl LinkId {
    /// The id of the link through a PC whose secret has this hash.
    pub fn of(hash: &[u8; 32]) -> Self {
        Self(std::array::from_fn(|at| hash[at]))
    }
}

/// A photo as visitors get it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PublishedPhoto {
    /// The version of its file.
    pub file: FileHash,
    /// How that version is turned, cropped and corrected.
    pub adjustments: Adjustments,
    /// The caption that visitors read.
    pub caption: String,
    /// The date that visitors read.
    pub taken_at: WallTime,
    /// The position in their downloads. Only a link that allows originals has one.
    pub position: Option<Position>,
    /// Whether somebody has put it into the link's album. Otherwise the album's search has found it.
    pub is_added: bool,
}

/// An edit of the list of one link.
#[derive(Clone, Debug, PartialEq)]
pub struct Publication {
    /// The link.
    pub link: LinkId,
    /// A new title.
    pub title: Option<String>,
    /// The photos that are published. Each replaces what was published of it before.
    pub photos: Vec<PublishedPhoto>,
    /// The photos that a smart album no longer finds.
    pub withdrawn: Vec<FileHash>,
    /// The changes that a person does not want to share. One without a file is that of the title.
    pub left_out: Vec<(Option<FileHash>, HeldId)>,
    /// Whether it records what a link from before these lists has shown. Each PC does that after its update, and only
    /// the first counts: the second must not publish what the family has changed since. The title comes last.
    pub is_migrated: bool,
}

/// What is known of a link's list besides its photos.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PublishedList {
    /// The edit that has made the link.
    pub made_by: Writer,
    /// The name that its album had then. It is empty for chosen photos.
    pub first_album: String,
    /// The name that visitors read.
    pub title: String,
    /// The new name of its album, if a person has left that out.
    pub left_out: Option<HeldId>,
    /// The phone or token that has made the link. The link ends with it.
    pub maker: Option<SenderId>,
    /// Whether its files are in a cloud. They cannot be changed, so a photo that loses its caption leaves the link.
    pub is_in_cloud: bool,
    /// Whether a version without these lists has made the link, and its photos are still to be recorded.
    pub awaits_migration: bool,
}

/// What a link's list says about one photo.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ListEntry {
    /// `None` if the photo was withdrawn or left out.
    pub photo: Option<PublishedPhoto>,
    /// The change of the photo that a person does not want to share.
    pub left_out: Option<HeldId>,
    /// The edit that has last published the photo, withdrawn it or left it out.
    pub by: Stamp,
}

impl Publication {
    /// An edit that changes nothing yet.
    pub fn of(link: LinkId) -> Self {
        Self {
            link,
            title: None,
            photos: Vec::new(),
            withdrawn: Vec::new(),
            left_out: Vec::new(),
            is_migrated: false,
        }
    }

    /// The same without anything that it adds to the list.
    #[must_use]
    pub fn without_additions(self) -> Self {
        Self {
            title: None,
            photos: Vec::new(),
            ..self
        }
    }

    /// Whether visitors could get more because of it.
    pub fn adds(&self) -> bool {
        self.title.is_some() || !self.photos.is_empty()
    }
}

impl PublishedList {
    /// The current name of the link's album. `None` if the album was removed, or if the link has none.
    pub fn album(&self, renames: &Renames) -> Option<String> {
        let Writer { stamp, seen, .. } = &self.made_by;
        let name = stamp.name_now(seen, LabelKind::Albums, &self.first_album, renames);
        name.filter(|name| !name.is_empty())
    }
}

/// Whether other people may see a photo at all. Documents and other files are never shared.
pub fn may_be_shown(photo: &PhotoFile) -> bool {
    !photo.trashed && photo.is_current() && !photo.hidden && photo.metadata.kind != Kind::File
}

impl PublishedPhoto {
    /// The photo as the family sees it now, without its position.
    pub fn of(photo: &PhotoFile) -> Self {
        Self {
            file: photo.id,
            adjustments: photo.adjustments,
            caption: photo.caption.clone(),
            taken_at: photo.taken_at,
            position: None,
            is_added: false,
        }
    }

    /// What is left of it, now that the family has the photo as `now`. `reframing` leads from the published version to
    /// that of `now`. Returns `None` if the photo leaves the link.
    ///
    /// The result never has anything that was not published. A replaced caption therefore stays until somebody shares
    /// the new one, but "At the lake, the key is under the mat" follows when it is shortened to "At the lake".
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
                    && (is_whole(now.adjustments) || {
                        let moved = by.of_adjustments(self.adjustments);
                        within(moved, now.adjustments) == Some(moved)
                    });
                is_kept.then_some(self.adjustments)?
            }
        };
        let is_shortened = self.caption.contains(&now.caption);
        Some(Self {
            adjustments,
            caption: if is_shortened {
                &now.caption
            } else {
                &self.caption
            }
            .clone(),
            position: self.position.filter(|at| now.position == Some(*at)),
            ..*self
        })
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
