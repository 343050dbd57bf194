//! The fields that have a single value, and the conflicts that arise when two devices change one of them.

use kinfolio_chain::{EditId, Height};
use kinfolio_metadata::{Adjustments, Position, WallTime};
use serde::{Deserialize, Serialize};

/// A field that two or more devices changed without knowing of each other's change.
#[derive(Clone, Debug, PartialEq)]
pub struct Conflict {
    /// The field.
    pub field: Field,
    /// The current value, which is the later one.
    pub kept: Written,
    /// The replaced values that its writer had not seen, oldest first; at least one.
    pub replaced: Vec<Written>,
}

/// A field of a photo with a single value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Field {
    /// [`PhotoChange::caption`](crate::PhotoChange::caption).
    Caption,
    /// [`PhotoChange::title`](crate::PhotoChange::title).
    Title,
    /// [`PhotoChange::rating`](crate::PhotoChange::rating).
    Rating,
    /// [`PhotoChange::favorite`](crate::PhotoChange::favorite).
    Favorite,
    /// [`PhotoChange::taken_at`](crate::PhotoChange::taken_at).
    TakenAt,
    /// [`PhotoChange::position`](crate::PhotoChange::position).
    Position,
    /// [`PhotoChange::trash`](crate::PhotoChange::trash).
    Trash,
    /// [`PhotoChange::adjustments`](crate::PhotoChange::adjustments).
    Adjustments,
    /// One of [`PhotoChange::fields`](crate::PhotoChange::fields).
    Own(String),
}

/// A value and the edit that wrote it.
#[derive(Clone, Debug, PartialEq)]
pub struct Written {
    /// The value.
    pub value: FieldValue,
    /// The edit that wrote it.
    pub edit: EditId,
    /// The block that contains the edit; `None` while it is pending.
    pub height: Option<Height>,
}

/// The value of a [`Field`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, derive_more::From)]
pub enum FieldValue {
    /// A caption or a title.
    Text(String),
    /// A rating.
    Rating(u8),
    /// Favourite or trash.
    Flag(bool),
    /// A capture time.
    Time(WallTime),
    /// A position, or none.
    Position(Option<Position>),
    /// Adjustments.
    Adjustments(Adjustments),
    /// The value of a custom field, or none.
    Own(Option<String>),
}
