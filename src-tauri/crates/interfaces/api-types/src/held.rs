//! Changes that wait, because they are not shared yet or would show a hidden photo.

use kinfolio_library::catalog::{LabelKind, LabelRename, LibraryEdit, WaitingId};
use kinfolio_library::waiting::unshared::{Change, What, Why};
use kinfolio_library::waiting::{Described, List};
use serde::{Deserialize, Serialize};

use super::change::{ChangeBody, MovedBody};
use super::{State, bodies, moment};

/// The changes that wait.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HeldChanges {
    /// The ids of all that you may see: first those that would show a hidden photo, and then the others by album.
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub ids: Vec<WaitingId>,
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
    pub id: WaitingId,
    /// Its kind.
    pub what: HeldWhat,
    /// Why visitors do not get it; `null` for a change that would show a hidden photo.
    #[serde(default)]
    pub why: Option<HeldWhy>,
    /// With `unhides`: the name of the device that has made it.
    pub device_name: Option<String>,
    /// When that was, if it is known.
    pub at: Option<String>,
    /// The album whose visitors do not get it.
    pub albums: Vec<String>,
    /// Whether it is from another branch of the ledger, and is not applied because it could show a hidden photo.
    pub unhides: bool,
    /// The number of files that it names.
    pub files: u64,
    /// The first of them.
    pub photos: Vec<HeldPhoto>,
    /// With `changed` and `file_changed`: what it changes.
    pub change: Option<ChangeBody>,
    /// With `label`: the published name of the album, and its name now.
    pub label: Option<MovedBody>,
}

/// The kind of a change that waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum HeldWhat {
    /// Details of photos.
    Changed,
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

/// Why the visitors of an album get less than it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum HeldWhy {
    /// The photo has joined the album.
    New,
    /// The photo was taken off the link, for example because it was hidden or cropped by another program.
    Withdrawn,
    /// Visitors get the value or version that was published.
    Differs,
    /// This device cannot reach the published version, so visitors may not get the photo.
    VersionAway,
    /// The album was renamed, or merged into another one.
    Renamed,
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
    pub ids: Vec<WaitingId>,
    /// `true` shares or applies them. `false` leaves them out or discards them.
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
            changes: [bodies(list.first), bodies(list.unshared)]
                .into_iter()
                .flatten()
                .collect(),
            hidden: list.hidden,
        }
    }
}

impl From<Change> for HeldBody {
    fn from(change: Change) -> Self {
        let values = change.values();
        let (what, photos, label) = match change.what {
            What::Title(from) => {
                let to = Some(change.album.clone());
                (
                    HeldWhat::Label,
                    Vec::new(),
                    Some(LabelRename {
                        list: LabelKind::Albums,
                        from,
                        to,
                    }),
                )
            }
            What::Photo(photo) => {
                let what = if photo.is_other_version() {
                    HeldWhat::FileChanged
                } else {
                    HeldWhat::Changed
                };
                (
                    what,
                    vec![HeldPhoto {
                        id: photo.now.file.to_string(),
                        name: photo.name,
                    }],
                    None,
                )
            }
        };
        Self {
            id: change.id,
            what,
            why: Some(match change.why {
                Why::New => HeldWhy::New,
                Why::Withdrawn => HeldWhy::Withdrawn,
                Why::Differs => HeldWhy::Differs,
                Why::VersionAway => HeldWhy::VersionAway,
                Why::Renamed => HeldWhy::Renamed,
            }),
            device_name: None,
            at: None,
            albums: vec![change.album],
            unhides: false,
            files: photos.len() as u64,
            photos,
            change: values.as_ref().map(Into::into),
            label: label.as_ref().map(Into::into),
        }
    }
}

impl From<Described> for HeldBody {
    fn from(described: Described) -> Self {
        let held = described.record;
        let (what, change, label) = match held.edits.first() {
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
            why: None,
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
