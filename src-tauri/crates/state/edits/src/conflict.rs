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
    /// [`Change::caption`](crate::Change::caption).
    Caption,
    /// [`Change::title`](crate::Change::title).
    Title,
    /// [`Change::rating`](crate::Change::rating).
    Rating,
    /// [`Change::favorite`](crate::Change::favorite).
    Favorite,
    /// [`Change::taken_at`](crate::Change::taken_at).
    TakenAt,
    /// [`Change::position`](crate::Change::position).
    Position,
    /// [`Change::trash`](crate::Change::trash).
    Trash,
    /// [`Change::adjustments`](crate::Change::adjustments).
    Adjustments,
    /// One of [`Change::fields`](crate::Change::fields).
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
