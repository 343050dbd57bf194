//! Bodies of edit requests and their responses.

use std::collections::BTreeMap;

use kinfolio_library::LibraryError;
use kinfolio_library::catalog::{
    ActionId, ActionKind, FileHash, LabelRename, PhotoChange, Position,
};
use kinfolio_library::edit::Done;
use kinfolio_library::edit::parse_taken;
use kinfolio_library::recognition::RecognitionError;
use kinfolio_library::undo::Undone;
use serde::{Deserialize, Deserializer, Serialize};

use super::adjustments::AdjustmentsBody;
use super::faces::FaceMarkBody;
use super::search::AlternativeBody;
use super::{State, moment};

/// A change of one or more photos; absent fields stay unchanged.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct ChangeBody {
    /// Tags to add; `/` makes a hierarchy.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub add_tags: Vec<String>,
    /// Tags to remove.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remove_tags: Vec<String>,
    /// Albums to add the photo to.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub add_albums: Vec<String>,
    /// Albums to remove the photo from.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remove_albums: Vec<String>,
    /// People to add.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub add_people: Vec<String>,
    /// People to remove.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remove_people: Vec<String>,
    /// The new caption; empty removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub caption: Option<String>,
    /// The new title; empty removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The new rating, 0 (none) to 5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(minimum = 0, maximum = 5))]
    pub rating: Option<u8>,
    /// Whether it is a favourite.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub favorite: Option<bool>,
    /// The camera's local time, RFC 3339; use `-00:00` or no offset if it is unknown. Or only the day, month or year.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taken_at: Option<String>,
    /// `[lat, lon]` in degrees; `null` removes the position.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "present"
    )]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<[f64; 2]>))]
    pub position: Option<Option<[f64; 2]>>,
    /// Values of custom fields by name, with numbers as numbers or text; `null` removes a value.
    #[serde(
        default,
        skip_serializing_if = "BTreeMap::is_empty",
        deserialize_with = "values"
    )]
    pub fields: BTreeMap<String, Option<String>>,
    /// `true` moves it to the trash, `false` restores it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trash: Option<bool>,
    /// Whether it is hidden. With this or `archived`, the change applies to all files of a photo.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hidden: Option<bool>,
    /// Whether it is left out of the timeline.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub archived: Option<bool>,
    /// `true`: the file does not belong to another one, though it seems so, and is shown on its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub separate: Option<bool>,
    /// How it is shown; replaces all earlier adjustments. Videos and other files stay as they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub adjustments: Option<AdjustmentsBody>,
    /// Only in answers: decisions about faces. `POST /api/v1/face-decisions` makes them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faces: Vec<FaceMarkBody>,
    /// Only in answers: whether the change accepted or dismissed a proposal. An accepted date or place is a guess.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accepted: Option<bool>,
    /// Only in answers: what has happened to the photo's versions.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub version: Option<VersionEvent>,
}

/// What has happened to the versions of a photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum VersionEvent {
    /// Another program has edited the picture.
    Edited,
    /// A person has chosen the version that is shown.
    Used,
    /// A person has made a version another photo.
    Separated,
    /// A person has made two photos one.
    Joined,
}

/// Distinguishes `null` (remove) from an absent field (keep).
///
/// # Errors
/// The value has another type.
pub fn present<'de, D, T>(deserializer: D) -> Result<Option<Option<T>>, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de>,
{
    Option::<T>::deserialize(deserializer).map(Some)
}

/// Accepts numbers as text.
fn values<'de, D>(deserializer: D) -> Result<BTreeMap<String, Option<String>>, D::Error>
where
    D: Deserializer<'de>,
{
    #[derive(Deserialize)]
    #[serde(untagged)]
    enum Value {
        Text(String),
        Number(serde_json::Number),
    }
    let values = BTreeMap::<String, Option<Value>>::deserialize(deserializer)?;
    let text = |value| match value {
        Value::Text(text) => text,
        Value::Number(number) => number.to_string(),
    };
    let texts = values
        .into_iter()
        .map(|(name, value)| (name, value.map(text)));
    Ok(texts.collect())
}

impl TryFrom<ChangeBody> for PhotoChange {
    type Error = LibraryError;

    fn try_from(body: ChangeBody) -> Result<Self, LibraryError> {
        if !body.faces.is_empty() {
            return Err(RecognitionError::BadDecision(
                "send decisions about faces to /api/v1/face-decisions",
            )
            .into());
        }
        Ok(Self {
            add_tags: body.add_tags,
            remove_tags: body.remove_tags,
            add_albums: body.add_albums,
            remove_albums: body.remove_albums,
            add_people: body.add_people,
            remove_people: body.remove_people,
            caption: body.caption,
            title: body.title,
            rating: body.rating,
            favorite: body.favorite,
            hidden: body.hidden,
            archived: body.archived,
            taken_at: body.taken_at.as_deref().map(parse_taken).transpose()?,
            position: body
                .position
                .map(|position| position.map(|[lat, lon]| Position { lat, lon })),
            fields: body.fields,
            trash: body.trash,
            separate: body.separate,
            adjustments: body.adjustments.map(TryInto::try_into).transpose()?,
            ..Self::default()
        })
    }
}

selection_body! {
    /// A change of many photos, selected by ids or by a query.
    pub struct EditsBody {
        /// Whether all files that belong to these photos are meant as well, such as the video of a Live Photo.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        pub group: bool,
        /// What to change.
        pub change: ChangeBody,
    }
}

selection_body! {
    /// The photos whose capture times move, selected by ids or by a query.
    pub struct ShiftBody {
        /// Whether all files that belong to these photos are meant as well, such as the video of a Live Photo.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        pub group: bool,
        /// What is added to the local time of each photo. Negative for earlier.
        pub seconds: i32,
    }
}

selection_body! {
    /// The photos to purge, selected by ids or by a query.
    pub struct PurgeBody {
        /// Whether all files that belong to these photos are meant as well, such as the video of a Live Photo.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        pub group: bool,
        /// Photos to purge even if only their last copy is known to be good.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
        pub last_copies: Vec<FileHash>,
    }
}

/// Result of a bulk edit.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct EditsDone {
    /// Whether it is in the chain.
    pub state: State,
    /// The chain height that includes the edit; this device's height while it is pending.
    pub height: u64,
    /// Number of changed photos.
    pub photos: u64,
    /// Pass it to `POST /undo` to take back exactly this change. Absent if there is nothing to undo.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, nullable = false))]
    pub action: Option<ActionId>,
    /// Whether all of them had these values already. Undo passes over such an edit.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unchanged: bool,
    /// For an edit of only tags, albums and people: how many of `photos` were like that already. Absent if none was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub already: Option<u64>,
    /// When the best of several photos is kept: the names of the files that did not go to the trash, because the kept
    /// photo has no such RAW file, video or original.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub stayed: Vec<String>,
    /// When photos are hidden: the ids of their copies that are still shown, such as smaller ones for an e-mail.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>))]
    pub shown_copies: Vec<FileHash>,
    /// If the query matches no photo: the same query with similar names, such as the tag `never delete` for `delete`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub did_you_mean: Vec<AlternativeBody>,
}

impl From<Done> for EditsDone {
    fn from(done: Done) -> Self {
        Self {
            state: done.settled.into(),
            height: done.height,
            photos: done.photos,
            action: done.action,
            unchanged: false,
            already: None,
            stayed: Vec::new(),
            shown_copies: Vec::new(),
            did_you_mean: Vec::new(),
        }
    }
}

/// Result of an undo.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct UndoDone {
    /// Number of photos on which something was undone; while the undo is pending, as seen on this device.
    pub undone: u64,
    /// How many of those are files that belong to another one, if any are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parts: Option<u64>,
    /// How many of those are photos that the action kept in place of others, if any are. They were not in the trash.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kept: Option<u64>,
    /// After an undo: the action to pass to `POST /redo`. After a redo: the one to pass to `POST /undo`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(value_type = Option<String>, nullable = false))]
    pub action: Option<ActionId>,
    /// Number of photos that were left unchanged because of later edits.
    pub skipped: u64,
    /// The kind of action that was undone.
    pub what: UndoneWhat,
    /// With `changed`: the change that was undone.
    pub change: Option<ChangeBody>,
    /// With `label`: the label that was created, renamed or removed, and its kind.
    pub label: Option<MovedBody>,
    /// With `changed`: whether a newer version had read the files again, and found better dates or places.
    #[serde(default)]
    pub reread: bool,
    /// When the undone action took place, by that device's clock.
    pub at: Option<String>,
    /// Whether the undo is in the chain.
    pub state: State,
    /// The chain height that includes the undo; this device's height while it is pending.
    pub height: u64,
}

/// The kind of action that was undone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum UndoneWhat {
    /// Photos were added; they are now in the trash.
    Added,
    /// Photos were changed, all in the same way.
    Changed,
    /// A tag, album or person was created, renamed or removed.
    Label,
}

/// The change of a label.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct MovedBody {
    /// `tag`, `album`, `person`, or `place` for one of the household's own places.
    pub list: String,
    /// The old name; `null` if the label was created.
    pub from: Option<String>,
    /// The new name; `null` if the label was removed.
    pub to: Option<String>,
}

impl From<&LabelRename> for MovedBody {
    fn from(moved: &LabelRename) -> Self {
        Self {
            list: moved.list.to_string(),
            from: Some(moved.from.clone()),
            to: moved.to.clone(),
        }
    }
}

/// The kind of an action, with the change or label that it affected.
pub(super) fn action_kind(
    action_kind: &ActionKind,
) -> (UndoneWhat, Option<ChangeBody>, Option<MovedBody>) {
    match action_kind {
        ActionKind::Added => (UndoneWhat::Added, None, None),
        ActionKind::Changed(change) => (UndoneWhat::Changed, Some((&**change).into()), None),
        // Reading files again changes photos too. The field `reread` tells the two apart.
        ActionKind::Reread => (UndoneWhat::Changed, None, None),
        ActionKind::LabelMade { list, label } => {
            let made = MovedBody {
                list: list.to_string(),
                from: None,
                to: Some(label.clone()),
            };
            (UndoneWhat::Label, None, Some(made))
        }
        ActionKind::Place(change) => {
            let changed = MovedBody {
                list: "place".to_owned(),
                from: change.from.clone(),
                to: change.to.as_ref().map(|place| place.name.clone()),
            };
            (UndoneWhat::Label, None, Some(changed))
        }
        ActionKind::LabelMoved(moved) => (UndoneWhat::Label, None, Some(moved.into())),
    }
}

impl From<Undone> for UndoDone {
    fn from(done: Undone) -> Self {
        let (what, change, label) = action_kind(&done.action.kind);
        Self {
            undone: done.undone,
            parts: (done.parts > 0).then_some(done.parts),
            kept: (done.kept > 0).then_some(done.kept),
            action: done.next,
            skipped: done.skipped,
            what,
            change,
            label,
            reread: done.action.kind == ActionKind::Reread,
            at: done.action.written_ms.map(moment),
            state: done.settled.into(),
            height: done.height,
        }
    }
}
