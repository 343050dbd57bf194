//! What somebody has published through a link. Visitors get that and nothing else.
//!
//! Only a [`Publication`] adds to a link's list. Every other edit can only take away from it, by the one rule in
//! [`crate::narrowing`].

use kinfolio_common::hex_id;
use kinfolio_metadata::{Adjustments, Position, WallTime};
use serde::{Deserialize, Serialize};

use crate::author::{Renames, Stamp};
use crate::ids::FileHash;
use crate::label::LabelKind;
use crate::upload_note::SenderId;
use crate::waiting::WaitingId;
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
    /// Whether the file itself is published, with all that is inside it.
    pub has_original: bool,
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
    pub left_out: Vec<(Option<FileHash>, WaitingId)>,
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
    pub left_out: Option<WaitingId>,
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
    pub left_out: Option<WaitingId>,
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
