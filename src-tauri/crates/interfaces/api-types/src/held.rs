//! Changes that wait, because a link would show more or a hidden photo would be shown.

use kinfolio_library::catalog::{HeldId, LibraryEdit};
use kinfolio_library::held::{Described, List};
use serde::{Deserialize, Serialize};

use super::change::{ChangeBody, MovedBody};
use super::{State, bodies, moment};

/// The changes that wait.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HeldChanges {
    /// The ids of all that you may see, the oldest first.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub ids: Vec<HeldId>,
    /// The first of them.
    pub changes: Vec<HeldBody>,
    /// How many further ones are about hidden photos. They are listed with the key for those.
    pub hidden: u64,
}

/// A change that waits.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HeldBody {
    /// Its id.
    #[cfg_attr(feature = "openapi", schema(value_type = String))]
    pub id: HeldId,
    /// Its kind.
    pub what: HeldWhat,
    /// The name of the device that has made it.
    pub device_name: Option<String>,
    /// When that was, if it is known.
    pub at: Option<String>,
    /// The albums whose links would show more.
    pub albums: Vec<String>,
    /// Whether it waits for a person even without a link, because it could show a hidden photo.
    pub unhides: bool,
    /// The number of files that it names.
    pub files: u64,
    /// The first of them.
    pub photos: Vec<HeldPhoto>,
    /// With `changed` and `file_changed`: what it changes.
    pub change: Option<ChangeBody>,
    /// With `label`: the label that it renames, merges or removes.
    pub label: Option<MovedBody>,
}

/// The kind of a change that waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum HeldWhat {
    /// Details of photos.
    Changed,
    /// A photo is hidden, because a link would show it. The change shows it again.
    Shown,
    /// Another program has changed a file.
    FileChanged,
    /// Files are in another folder.
    Moved,
    /// A label is renamed, merged or removed.
    Label,
    /// An undo.
    Undo,
    /// Something else, such as the search of an album.
    Other,
}

/// A photo that a held change names.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HeldPhoto {
    /// Its id.
    pub id: String,
    /// The name of its file.
    pub name: String,
}

/// A person's answer to changes that wait.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct HeldAnswer {
    /// Their ids.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub ids: Vec<HeldId>,
    /// `true` applies them, `false` discards them.
    pub apply: bool,
}

/// The result of an answer.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HeldAnswered {
    /// How many of the changes still waited.
    pub changes: u64,
    /// Whether the answer is in the chain.
    pub state: State,
}

impl From<List> for HeldChanges {
    fn from(list: List) -> Self {
        Self {
            ids: list.ids,
            changes: bodies(list.first),
            hidden: list.hidden,
        }
    }
}

impl From<Described> for HeldBody {
    fn from(described: Described) -> Self {
        let held = described.held;
        let (what, change, label) = match held.edits.first() {
            Some(LibraryEdit::Change { change, .. })
                if change.hidden == Some(false) && !held.change.unhides =>
            {
                (HeldWhat::Shown, Some(change.into()), None)
            }
            Some(LibraryEdit::Change { change, .. } | LibraryEdit::Found { change, .. }) => {
                (HeldWhat::Changed, Some(change.into()), None)
            }
            Some(LibraryEdit::FileChanged(change)) => {
                (HeldWhat::FileChanged, Some((&**change).into()), None)
            }
            Some(LibraryEdit::FilesMoved(_) | LibraryEdit::FoundIn { .. }) => {
                (HeldWhat::Moved, None, None)
            }
            Some(LibraryEdit::LabelMoved(moved)) => (HeldWhat::Label, None, Some(moved.into())),
            Some(LibraryEdit::Undo(_)) => (HeldWhat::Undo, None, None),
            _ => (HeldWhat::Other, None, None),
        };
        let photos = described.named.into_iter().map(|(id, name)| HeldPhoto {
            id: id.to_string(),
            name,
        });
        Self {
            id: held.change.id,
            what,
            device_name: described.device,
            at: held.written_ms.map(moment),
            albums: held.change.albums,
            unhides: held.change.unhides,
            files: described.files,
            photos: photos.collect(),
            change,
            label,
        }
    }
}
