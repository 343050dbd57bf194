//! A change of photos, and the limits of its values.

use std::collections::{BTreeMap, HashSet};

use kinfolio_common::limits::CHANGE_LABELS_MAX;

use super::{CAPTION_CHARS_MAX, RATING_MAX};
use crate::field::{self, FieldError};
use crate::guess::{Answer, Guess};
use crate::label::{LabelError, LabelFault, LabelKind};
use crate::people::MARKS_MAX;
use kinfolio_metadata::{Adjustments, AdjustmentsError, FaceMark, Position, Reframing, WallTime};

/// A change of photos; `None` or empty fields keep the current value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PhotoChange {
    /// Tags to add. If a tag is both added and removed, it is added.
    pub add_tags: Vec<String>,
    /// Tags to remove, without the tags nested in them.
    pub remove_tags: Vec<String>,
    /// Albums to add the photos to.
    pub add_albums: Vec<String>,
    /// Albums to remove the photos from.
    pub remove_albums: Vec<String>,
    /// People to add.
    pub add_people: Vec<String>,
    /// People to remove.
    pub remove_people: Vec<String>,
    /// The caption; an empty one removes it.
    pub caption: Option<String>,
    /// The title; an empty one removes it.
    pub title: Option<String>,
    /// The rating, 1 to 5, or 0 for none.
    pub rating: Option<u8>,
    /// Whether it is a favourite.
    pub favorite: Option<bool>,
    /// The corrected capture time.
    pub taken_at: Option<WallTime>,
    /// The position; `Some(None)` removes it.
    pub position: Option<Option<Position>>,
    /// Values of custom fields; `None` removes a value.
    pub fields: BTreeMap<String, Option<String>>,
    /// `true` moves them to the trash, `false` restores them.
    pub trash: Option<bool>,
    /// Whether they are hidden.
    pub hidden: Option<bool>,
    /// Whether they are archived.
    pub archived: Option<bool>,
    /// Only with [`LibraryEdit::Found`](super::LibraryEdit::Found): a newer XMP sidecar, packed.
    pub sidecar: Option<Vec<u8>>,
    /// `true` shows each of them on its own, though it seems to belong to another file; `false` takes that back.
    pub separate: Option<bool>,
    /// How they are shown; the default resets them.
    pub adjustments: Option<Adjustments>,
    /// Decisions about faces.
    pub faces: Vec<FaceMark>,
    /// A guessed capture time.
    pub guessed_time: Option<Guess<WallTime>>,
    /// A guessed position.
    pub guessed_position: Option<Guess<Position>>,
    /// The answer to a proposal.
    pub answer: Option<Answer>,
    /// With `trash` and `answer`: the photo of which they are copies. Only their history has it.
    pub replaced_by: Option<crate::FileHash>,
    /// What becomes of the one file that the change names, before the rest applies to its photo.
    pub version: Option<crate::VersionStep>,
}

/// Why a change is invalid.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum ChangeError {
    /// A label is invalid.
    #[error(transparent)]
    Label(#[from] LabelError),
    /// A field is invalid.
    #[error(transparent)]
    Field(#[from] FieldError),
    /// The adjustments are invalid.
    #[error(transparent)]
    Adjustments(#[from] AdjustmentsError),
    /// The area of a face is invalid.
    #[error(transparent)]
    Area(#[from] kinfolio_metadata::AreaError),
    /// A caption is too long.
    #[error("the caption is {0} characters long; at most {CAPTION_CHARS_MAX} are allowed")]
    Caption(usize),
    /// A title is too long.
    #[error("the title is {0} characters long; at most {CAPTION_CHARS_MAX} are allowed")]
    Title(usize),
    /// A rating is out of range.
    #[error("the rating must be between 0 and {RATING_MAX}, not {0}")]
    Rating(u64),
    /// A position is out of range.
    #[error(
        "the position {lat}, {lon} is invalid: latitude must be between -90 and 90, longitude between -180 and 180"
    )]
    Position {
        /// Degrees north, as given.
        lat: f64,
        /// Degrees east, as given.
        lon: f64,
    },
    /// The change is empty.
    #[error("the change is empty: give at least one thing to change")]
    Nothing,
}

impl PhotoChange {
    /// Whether it hides or archives photos, or takes that back.
    pub fn sets_visibility(&self) -> bool {
        self.hidden.or(self.archived).is_some()
    }

    /// The labels of a list that it adds.
    pub fn adds(&self, list: LabelKind) -> &[String] {
        match list {
            LabelKind::Tags => &self.add_tags,
            LabelKind::Albums => &self.add_albums,
            LabelKind::People => &self.add_people,
        }
    }

    /// The labels of a list that it removes.
    pub fn removes(&self, list: LabelKind) -> &[String] {
        match list {
            LabelKind::Tags => &self.remove_tags,
            LabelKind::Albums => &self.remove_albums,
            LabelKind::People => &self.remove_people,
        }
    }

    /// The same change for a version of the photo that is turned or cropped differently.
    #[must_use]
    pub fn reframed(&self, by: Reframing) -> PhotoChange {
        let moved = |mark: &FaceMark| {
            let area = by.of_area(mark.area)?;
            Some(FaceMark {
                area,
                ..mark.clone()
            })
        };
        PhotoChange {
            adjustments: self.adjustments.map(|all| by.of_adjustments(all)),
            faces: self.faces.iter().filter_map(moved).collect(),
            ..self.clone()
        }
    }

    /// Leaves out the values and labels that a `later` change sets or removes too.
    pub fn leave_to(&mut self, later: &PhotoChange) {
        fn leave<T>(own: &mut Option<T>, later: Option<&T>) {
            own.take_if(|_| later.is_some());
        }
        for (list, labels) in self.labels_mut() {
            let (added, removed) = (later.adds(list), later.removes(list));
            labels.retain(|label| !added.contains(label) && !removed.contains(label));
        }
        self.fields
            .retain(|name, _| !later.fields.contains_key(name));
        leave(&mut self.caption, later.caption.as_ref());
        leave(&mut self.title, later.title.as_ref());
        leave(&mut self.rating, later.rating.as_ref());
        leave(&mut self.favorite, later.favorite.as_ref());
        leave(&mut self.taken_at, later.taken_at.as_ref());
        leave(&mut self.position, later.position.as_ref());
        leave(&mut self.trash, later.trash.as_ref());
        leave(&mut self.hidden, later.hidden.as_ref());
        leave(&mut self.archived, later.archived.as_ref());
        leave(&mut self.separate, later.separate.as_ref());
        leave(&mut self.version, later.version.as_ref());
        leave(&mut self.adjustments, later.adjustments.as_ref());
    }

    /// Only the label changes.
    pub(crate) fn labels_only(&self) -> PhotoChange {
        PhotoChange {
            add_tags: self.add_tags.clone(),
            remove_tags: self.remove_tags.clone(),
            add_albums: self.add_albums.clone(),
            remove_albums: self.remove_albums.clone(),
            add_people: self.add_people.clone(),
            remove_people: self.remove_people.clone(),
            ..PhotoChange::default()
        }
    }

    /// All labels that it adds or removes.
    pub fn labels_mut(&mut self) -> [(LabelKind, &mut Vec<String>); 6] {
        [
            (LabelKind::Tags, &mut self.add_tags),
            (LabelKind::Tags, &mut self.remove_tags),
            (LabelKind::Albums, &mut self.add_albums),
            (LabelKind::Albums, &mut self.remove_albums),
            (LabelKind::People, &mut self.add_people),
            (LabelKind::People, &mut self.remove_people),
        ]
    }

    /// Validates the change, normalises its tags and removes duplicates. Call this on every change from a user or
    /// program before it is written.
    ///
    /// # Errors
    /// [`ChangeError`] describes the first invalid value.
    pub fn checked(mut self) -> Result<PhotoChange, ChangeError> {
        for (list, texts) in self.labels_mut() {
            check_count(list, texts)?;
        }
        self.checked_as_stored()
    }

    /// The same for a change in the ledger, where versions before bbfd3aa stored any number of labels.
    pub(super) fn checked_as_stored(mut self) -> Result<PhotoChange, ChangeError> {
        if self == PhotoChange::default() {
            return Err(ChangeError::Nothing);
        }
        let excess = |text: &Option<String>| {
            Some(text.as_ref()?.chars().count()).filter(|chars| *chars > CAPTION_CHARS_MAX)
        };
        if let Some(chars) = excess(&self.caption) {
            return Err(ChangeError::Caption(chars));
        }
        if let Some(chars) = excess(&self.title) {
            return Err(ChangeError::Title(chars));
        }
        if let Some(rating) = self.rating
            && rating > RATING_MAX
        {
            return Err(ChangeError::Rating(rating.into()));
        }
        if let Some(Some(Position { lat, lon })) = self.position {
            Position::new(lat, lon).ok_or(ChangeError::Position { lat, lon })?;
        }
        self.faces.truncate(MARKS_MAX);
        for name in self
            .faces
            .iter_mut()
            .filter_map(|mark| mark.verdict.name_mut())
        {
            *name = LabelKind::People.label(name)?;
        }
        for (list, texts) in self.labels_mut() {
            *texts = normalised(list, texts)?;
        }
        let fields = self.fields.into_iter().map(|(name, value)| {
            let value = value.as_deref().map(field::value).transpose()?;
            Ok((field::name(&name)?, value))
        });
        Ok(PhotoChange {
            fields: fields.collect::<Result<_, FieldError>>()?,
            taken_at: self.taken_at.map(WallTime::clamped),
            adjustments: self.adjustments.map(Adjustments::checked).transpose()?,
            ..self
        })
    }
}

/// Normalises labels and removes duplicates; keeps the order.
///
/// # Errors
/// [`LabelError`] for the first invalid one, or if they are too many for one change.
pub fn labels(list: LabelKind, texts: &[String]) -> Result<Vec<String>, LabelError> {
    check_count(list, texts)?;
    normalised(list, texts)
}

fn check_count(list: LabelKind, texts: &[String]) -> Result<(), LabelError> {
    if texts.len() > CHANGE_LABELS_MAX {
        let why = LabelFault::TooMany(texts.len());
        return Err(LabelError { list, why });
    }
    Ok(())
}

fn normalised(list: LabelKind, texts: &[String]) -> Result<Vec<String>, LabelError> {
    let mut labels = Vec::with_capacity(texts.len());
    let mut met = HashSet::new();
    for text in texts {
        let label = list.label(text)?;
        if met.insert(label.clone()) {
            labels.push(label);
        }
    }
    Ok(labels)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{FileHash, LibraryEdit};

    #[test]
    fn a_stored_album_named_with_two_dots_is_read_with_a_name_that_an_address_can_have() {
        let adding = |album: &str| LibraryEdit::Change {
            photos: vec![FileHash([1; 32])],
            change: PhotoChange {
                add_albums: vec![album.to_owned()],
                ..PhotoChange::default()
            },
        };
        assert_eq!(
            LibraryEdit::decode(&adding("..").encode()).unwrap(),
            adding("‥")
        );
    }

    #[test]
    fn a_stored_change_with_more_labels_than_the_limit_is_read() {
        let change = PhotoChange {
            add_tags: (0..=CHANGE_LABELS_MAX).map(|n| format!("t{n}")).collect(),
            ..PhotoChange::default()
        };
        assert!(change.clone().checked().is_err());
        let photos = vec![FileHash([1; 32])];
        let edit = LibraryEdit::Change { photos, change };
        assert_eq!(LibraryEdit::decode(&edit.encode()).unwrap(), edit);
    }
}
