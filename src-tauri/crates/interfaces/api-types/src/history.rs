//! The edits of one photo, and conflicting values.

use std::collections::BTreeMap;

use kinfolio_library::catalog::{
    Conflict, DeviceId, EditId, Field, FieldValue, HistoryEntry, HistoryEvent, PhotoChange, Written,
};
use kinfolio_library::catalog::{FileChange, VersionStep};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::change::{ChangeBody, MovedBody, VersionEvent};
use super::{State, moment};

/// The edits of one photo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct History {
    /// The chain height of this history.
    pub height: u64,
    /// In chain order, with pending edits last.
    pub entries: Vec<HistoryItem>,
}

/// One edit of one photo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct HistoryItem {
    /// The edit's id: device, incarnation and sequence number.
    pub edit: String,
    /// The block that contains it; `null` while it is pending.
    pub height: Option<u64>,
    /// When it was made, by that device's clock; `null` if no user made it.
    pub at: Option<String>,
    /// The block's time; `null` while it is pending.
    pub decided_at: Option<String>,
    /// Whether it is in the chain.
    pub state: State,
    /// The device that made it.
    pub device: String,
    /// That device's name; `null` if the chain does not contain it.
    pub device_name: Option<String>,
    /// The name of the phone on which it was made; empty if that phone has been removed since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub phone: Option<String>,
    /// `added`, `added_again`, `changed`, `file_changed`, `relabelled`, `reread`, `undone` or `purged`.
    pub what: String,
    /// With `undone`: the edit that was undone, except for parts that had changed since.
    pub undone: Option<String>,
    /// The change; with `added_again` and `reread`: the details from the file; with `file_changed`: what another
    /// program has changed in it. Values that people have set stay as they are.
    pub change: Option<ChangeBody>,
    /// With `changed`: `trash` is `false` although the photo was not in the trash, as when it was kept in place of its
    /// look-alikes. With `added_again`: the details are from those look-alikes, and not from an import.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub kept: bool,
    /// With `relabelled`: the label that was renamed or removed.
    pub label: Option<MovedBody>,
    /// Values that its author had not seen. This edit replaced those that were set earlier.
    pub unseen: Vec<WrittenBody>,
}

/// A field that two devices changed without knowing of each other's change.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ConflictBody {
    /// The field's name, as in a change.
    pub field: String,
    /// The current value, which is the later one.
    pub kept: WrittenBody,
    /// The replaced values, oldest first.
    pub replaced: Vec<WrittenBody>,
}

/// A value and who wrote it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct WrittenBody {
    /// The field's name, as in a change.
    pub field: String,
    /// The value, as in a change.
    #[cfg_attr(feature = "openapi", schema(value_type = Object))]
    pub value: Value,
    /// The device that wrote it.
    pub device: String,
    /// That device's name; `null` if the chain does not contain it.
    pub device_name: Option<String>,
    /// The edit's id.
    pub edit: String,
    /// The block that contains the edit; `null` while it is pending.
    pub height: Option<u64>,
}

/// Names of the household's devices in the chain, including former members.
pub struct Names(BTreeMap<DeviceId, String>);

impl Names {
    /// Collects the names.
    pub fn new(devices: impl IntoIterator<Item = (DeviceId, String)>) -> Self {
        Self(devices.into_iter().collect())
    }

    /// The name of a device, if it is known.
    pub fn device(&self, device: DeviceId) -> Option<String> {
        self.0.get(&device).cloned()
    }

    fn of(&self, edit: &EditId) -> Option<String> {
        self.device(edit.device)
    }
}

impl HistoryItem {
    /// Converts one edit and adds the names of its device and its phone. `before` is the item before it.
    pub fn new(
        entry: &HistoryEntry,
        before: Option<&Self>,
        names: &Names,
        phone: Option<String>,
    ) -> Self {
        let at = entry.written_ms.map(moment);
        let mut kept = false;
        let mut change = None;
        let mut unseen = Vec::new();
        let mut undone = None;
        let mut label = None;
        let what = match &entry.what {
            HistoryEvent::Added => "added",
            HistoryEvent::AddedAgain => "added_again",
            HistoryEvent::Found(found) => {
                change = Some(ChangeBody::from(&**found));
                // The edits of one action have the same time.
                kept = before.is_some_and(|before| before.kept && before.at == at);
                "added_again"
            }
            HistoryEvent::Changed {
                change: made,
                unseen: replaced,
                is_kept,
            } => {
                kept = *is_kept;
                change = Some(ChangeBody::from(&**made));
                unseen = replaced
                    .iter()
                    .map(|(field, one)| written(field, one, names))
                    .collect();
                "changed"
            }
            HistoryEvent::Relabelled(moved) => {
                label = Some(MovedBody::from(moved));
                "relabelled"
            }
            HistoryEvent::Undone { edit } => {
                undone = Some(edit.to_string());
                "undone"
            }
            HistoryEvent::Reread(metadata, details) => {
                change = Some(ChangeBody {
                    taken_at: Some(metadata.taken.at.known_part()),
                    position: metadata.position.map(|at| Some([at.lat, at.lon])),
                    ..details.as_deref().map(ChangeBody::from).unwrap_or_default()
                });
                "reread"
            }
            HistoryEvent::Purged => "purged",
            HistoryEvent::FileChanged(changed) => {
                change = Some(ChangeBody::from(&**changed));
                "file_changed"
            }
        };
        Self {
            edit: entry.edit.to_string(),
            height: entry.height,
            at,
            decided_at: entry.block_time_ms.map(moment),
            state: State::of(entry.height.is_none()),
            device: entry.edit.device.to_string(),
            device_name: names.of(&entry.edit),
            phone,
            what: what.to_owned(),
            undone,
            change,
            kept,
            label,
            unseen,
        }
    }
}

impl ConflictBody {
    /// Converts one conflict and adds device names.
    pub fn new(conflict: &Conflict, names: &Names) -> Self {
        let field = &conflict.field;
        let replaced = conflict.replaced.iter();
        Self {
            field: name(field),
            kept: written(field, &conflict.kept, names),
            replaced: replaced.map(|one| written(field, one, names)).collect(),
        }
    }
}

impl From<&PhotoChange> for ChangeBody {
    fn from(change: &PhotoChange) -> Self {
        Self {
            add_tags: change.add_tags.clone(),
            remove_tags: change.remove_tags.clone(),
            add_albums: change.add_albums.clone(),
            remove_albums: change.remove_albums.clone(),
            add_people: change.add_people.clone(),
            remove_people: change.remove_people.clone(),
            fields: change.fields.clone(),
            caption: change.caption.clone(),
            title: change.title.clone(),
            rating: change.rating,
            favorite: change.favorite,
            hidden: change.hidden,
            archived: change.archived,
            accepted: change.answer.map(|answer| answer.accepted),
            taken_at: change
                .taken_at
                .or(change.guessed_time.map(|guess| guess.value))
                .map(|at| at.to_string()),
            position: change
                .position
                .or(change
                    .guessed_position
                    .filter(|guess| !guess.is_area())
                    .map(|guess| Some(guess.value)))
                .map(|place| place.map(|at| [at.lat, at.lon])),
            trash: change.trash,
            separate: change.separate,
            version: change.version.map(|step| match step {
                VersionStep::Show { .. } => VersionEvent::Used,
                VersionStep::Separate { .. } => VersionEvent::Separated,
                VersionStep::Join { .. } => VersionEvent::Joined,
            }),
            faces: change.faces.iter().map(Into::into).collect(),
            adjustments: change.adjustments.map(Into::into),
        }
    }
}

impl From<&FileChange> for ChangeBody {
    fn from(change: &FileChange) -> Self {
        Self {
            version: change.edit.map(|_| VersionEvent::Edited),
            ..Self::from(&change.difference())
        }
    }
}

fn written(field: &Field, written: &Written, names: &Names) -> WrittenBody {
    let value = match &written.value {
        FieldValue::Text(text) => json!(text),
        FieldValue::Rating(rating) => json!(rating),
        FieldValue::Flag(flag) => json!(flag),
        FieldValue::Time(time) => json!(time.to_string()),
        FieldValue::Adjustments(adjustments) => {
            json!(super::adjustments::AdjustmentsBody::from(*adjustments))
        }
        FieldValue::Own(value) => json!(value),
        FieldValue::Position(place) => json!(place.map(|at| [at.lat, at.lon])),
    };
    WrittenBody {
        field: name(field),
        value,
        device: written.edit.device.to_string(),
        device_name: names.of(&written.edit),
        edit: written.edit.to_string(),
        height: written.height,
    }
}

/// The field's name as in a change; custom fields are `fields.NAME`.
fn name(field: &Field) -> String {
    let name = match field {
        Field::Own(name) => return format!("fields.{name}"),
        Field::Caption => "caption",
        Field::Title => "title",
        Field::Rating => "rating",
        Field::Favorite => "favorite",
        Field::TakenAt => "taken_at",
        Field::Position => "position",
        Field::Trash => "trash",
        Field::Adjustments => "adjustments",
    };
    name.to_owned()
}
