//! What people decide about a face.

use serde::{Deserialize, Serialize};

use crate::Area;

/// One decision about one face. It names a rectangle and no model, so it applies to what any model finds there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FaceMark {
    /// Where the face is.
    pub area: Area,
    /// What was decided.
    pub verdict: Verdict,
}

/// A decision about a face.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// It is this person.
    Is(String),
    /// It is not this person.
    IsNot(String),
    /// It is the same person as the other faces with this number, who has no name.
    Group(u64),
    /// Whether its group is hidden.
    Hidden(bool),
    /// It is the cover of its group.
    Cover,
}

impl Verdict {
    /// The person that it names.
    pub fn name_mut(&mut self) -> Option<&mut String> {
        match self {
            Verdict::Is(name) | Verdict::IsNot(name) => Some(name),
            Verdict::Group(_) | Verdict::Hidden(_) | Verdict::Cover => None,
        }
    }
}

/// What people have recorded about the people in one photo.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PeopleInPhoto {
    /// Their names.
    pub names: Vec<String>,
    /// The decisions about faces, oldest first, with the current names. Each has the height of its block.
    pub marks: Vec<(FaceMark, u64)>,
}
