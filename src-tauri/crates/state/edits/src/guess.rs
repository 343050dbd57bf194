//! What accepting or dismissing a proposal records about a photo. Guessed values are kept apart from those that people
//! enter, so a guess never replaces one of these, in whichever order the edits arrive.

use serde::{Deserialize, Serialize};

use crate::conflict::FieldValue;

/// A value that nobody has measured or entered.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Guess<T> {
    /// The value.
    pub value: T,
    /// Where it came from.
    pub source: GuessSource,
}

/// Where a guessed value came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GuessSource {
    /// The photos before and after it.
    Neighbours,
    /// The name of one of its folders.
    Folder,
    /// Evidence that its camera's clock or its scanner was wrong. Only this replaces a time that the file has.
    Clock,
    /// A GPX track.
    Track,
    /// Its trip, which tells only the region. The position is somewhere in it, and is never shown.
    TripRegion,
    /// The same if its trip tells only the country.
    TripCountry,
}

impl Guess<crate::Position> {
    /// Whether it only stands for a region or a country.
    pub fn is_area(&self) -> bool {
        matches!(
            self.source,
            GuessSource::TripRegion | GuessSource::TripCountry
        )
    }
}

/// A person's answer to a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// A hash of what the proposal was about.
    pub topic: u64,
    /// `false` if it was dismissed.
    pub accepted: bool,
}

impl From<Guess<crate::WallTime>> for FieldValue {
    fn from(guess: Guess<crate::WallTime>) -> Self {
        Self::Time(guess.value)
    }
}

impl From<Guess<crate::Position>> for FieldValue {
    fn from(guess: Guess<crate::Position>) -> Self {
        Self::Position(Some(guess.value))
    }
}
