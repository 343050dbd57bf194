//! What the API's routes read about people: the list of people, one person's faces, the picture of a face, and
//! everything that was recognised in one photo. It also sets birthdays.
//!
//! The groups of faces come from `grouping`. To name or regroup faces, see [`decisions`](crate::decisions).

use std::collections::BTreeMap;

use bytes::Bytes;
use kinfolio_catalog::people::Birthday;
use kinfolio_catalog::{
    Adjustments, Area, Crop, FileHash, LabelKind, PhotoFile, SettingsChange, SettingsError, View,
};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings;
use kinfolio_core::reading::{labels, photo};
use kinfolio_core::writing::submit::{CommitState, record_settings};
use kinfolio_pixels::preview;
use kinfolio_replication::reading;
use kinfolio_stores::PreviewSize;
use kinfolio_vision::groups::{Group, GroupId, Groups, Member};
use kinfolio_vision::things::{self, Thing};
use kinfolio_vision::{Job, ModelId};

use crate::error::RecognitionError;
use crate::switches::orientation;
use crate::{Recognizer, grouping};

/// The edge of a face's picture in pixels.
const FACE_PX: u32 = 192;
/// The edge of that picture, as a multiple of the longer side of the face's rectangle.
const FACE_MARGIN: f32 = 1.5;

/// A person, with or without a name.
#[derive(Clone, Debug)]
pub struct Person {
    /// The person's name, or the number of a group without a name.
    pub id: GroupId,
    /// Number of photos with their name or their face.
    pub photos: u64,
    /// Number of their faces that nobody has confirmed.
    pub suggestions: u64,
    /// The face that is shown for the person.
    pub cover: Option<Member>,
    /// Whether somebody has hidden this group from the page *People*.
    pub is_hidden: bool,
    /// When they were born.
    pub birthday: Option<Birthday>,
}

impl Person {
    fn of(id: GroupId, group: &Group) -> Self {
        Self {
            id,
            photos: group.photos().len() as u64,
            suggestions: group.suggestions().len() as u64,
            cover: group.cover().cloned(),
            is_hidden: group.is_hidden(),
            birthday: None,
        }
    }
}

/// Every person whose name is on a photo, including those of whom no face was found.
fn named(view: &View, groups: &Groups) -> Result<Vec<Person>> {
    let birthdays = view.birthdays()?;
    let none = Group::default();
    let people = view
        .whole_photo_labels(LabelKind::People)?
        .into_iter()
        .map(|label| {
            let birthday = birthdays.get(&label.name).copied();
            let id = GroupId::Person(label.name);
            let person = Person::of(id.clone(), groups.all.get(&id).unwrap_or(&none));
            Person {
                photos: label.count + person.suggestions,
                birthday,
                ..person
            }
        });
    Ok(people.collect())
}

/// All people with names, then the unnamed groups that are worth naming. Within each part, those with the most photos
/// come first.
///
/// # Errors
/// The catalogue or the findings cannot be read.
pub async fn list(recognizer: &Recognizer) -> Result<Vec<Person>> {
    let groups = grouping::groups(recognizer).await?;
    let read = move |view: &View| {
        let mut people = named(view, &groups)?;
        let unnamed = groups
            .all
            .iter()
            .filter(|(id, group)| id.name().is_none() && group.is_listed());
        people.extend(unnamed.map(|(id, group)| Person::of(id.clone(), group)));
        people.sort_by_key(|person| (person.id.name().is_none(), std::cmp::Reverse(person.photos)));
        Ok(people)
    };
    recognizer.read(read).await
}

/// A person with all their faces, suggestions first.
///
/// # Errors
/// [`RecognitionError::GroupUnknown`].
pub async fn with_faces(recognizer: &Recognizer, id: GroupId) -> Result<(Person, Vec<Member>)> {
    let groups = grouping::groups(recognizer).await?;
    let read = move |view: &View| {
        let group = groups.all.get(&id);
        let person = match id {
            GroupId::Person(_) => named(view, &groups)?
                .into_iter()
                .find(|person| person.id == id),
            GroupId::Unnamed(_) => group.map(|group| Person::of(id, group)),
        };
        let members = group.map(|group| group.members.clone()).unwrap_or_default();
        Ok((person.ok_or(RecognitionError::GroupUnknown)?, members))
    };
    recognizer.read(read).await
}

/// What was recognised in one photo.
#[derive(Clone, Debug, Default)]
pub struct Recognised {
    /// Its faces, from left to right.
    pub faces: Vec<Member>,
    /// Its things.
    pub things: Vec<&'static Thing>,
    /// Its text.
    pub text: String,
    /// The age of each person in months when the photo was taken, for those whose birthday is known.
    pub ages: BTreeMap<String, u32>,
    /// Whether similar photos can be searched for.
    pub is_comparable: bool,
}

/// What was recognised in a photo.
///
/// # Errors
/// The catalogue or the findings cannot be read.
pub async fn in_photo(recognizer: &Recognizer, photo: &PhotoFile) -> Result<Recognised> {
    let faces = grouping::groups_if_ready(recognizer)
        .await?
        .in_photo(&photo.id)
        .to_vec();
    let here = recognizer.clone();
    let id = photo.id;
    let taken = photo.taken_at;
    let people = photo.people.clone();
    let read = move |view: &View| {
        let birthdays = if people.is_empty() && faces.is_empty() {
            BTreeMap::new()
        } else {
            view.birthdays()?
        };
        let names = people
            .iter()
            .map(String::as_str)
            .chain(faces.iter().filter_map(|face| face.group.name()));
        let ages = names
            .filter_map(|name| Some((name.to_owned(), birthdays.get(name)?.months_old(taken)?)))
            .collect();
        let contents = here.state.store.contents()?;
        let [of_things, of_text] = [Job::Things, Job::Text].map(|job| contents.entry(job, &id));
        let described = contents.get(Job::Scenes, ModelId::built_in(), &id);
        let all = || of_things.into_iter().chain(described);
        let is_seen = |thing: &&Thing| {
            all()
                .flat_map(|entry| &entry.found.things)
                .any(|id| id == thing.id)
        };
        Ok(Recognised {
            faces,
            things: things::all().iter().filter(is_seen).collect(),
            text: of_text
                .map(|entry| entry.found.text.to_string())
                .unwrap_or_default(),
            ages,
            is_comparable: of_things.is_some_and(|entry| entry.has_embedding),
        })
    };
    recognizer.read(read).await
}

/// A square JPEG of the face at `area` in the photo `id`. For a photo it is cut from the preview. For a video it is the
/// portrait that was stored with the findings.
///
/// # Errors
/// The photo is unknown, or has no preview.
pub async fn picture(recognizer: &Recognizer, id: FileHash, area: Area) -> Result<Bytes> {
    let photo = photo::photo(recognizer, id).await?.value.what;
    let here = recognizer.clone();
    let of_video = move || {
        let contents = here.state.store.contents()?;
        let entry = contents.entry(Job::Faces, &id).into_iter();
        let mut faces =
            entry.flat_map(|entry| entry.found.faces.iter().zip(&entry.found.portraits));
        Ok(faces
            .find(|(face, _)| face.area == area)
            .map(|(_, jpeg)| jpeg.clone()))
    };
    if let Some(jpeg) = recognizer.tasks().blocking(of_video).await? {
        return Ok(jpeg.into());
    }
    let turned = Adjustments {
        turns: photo.adjustments.turns,
        ..Adjustments::default()
    };
    let size = turned.size((photo.metadata.width, photo.metadata.height));
    let square = Adjustments {
        crop: square_around(area.upright(orientation(turned.turns)), size),
        ..turned
    };
    let stored = reading::preview(&recognizer.replication, id, PreviewSize::Large).await?;
    let draw = move || {
        preview::adjusted(&stored, square, FACE_PX).map_err(|why| LibraryError::NoPreview {
            id,
            reason: why.to_string(),
        })
    };
    Ok(recognizer.tasks().blocking(draw).await?.into())
}

/// The square crop that shows the face at `area` with a margin, in a picture of this size in pixels. Near an edge, the
/// square is moved to stay inside the picture.
pub(crate) fn square_around(area: Area, (width, height): (u32, u32)) -> Crop {
    let width = width.max(1) as f32;
    let height = height.max(1) as f32;
    let [left, top, right, bottom] = area.shares();
    let edge = (((right - left) * width).max((bottom - top) * height) * FACE_MARGIN)
        .max(width.max(height) / 100.0);
    let span = |middle: f32, whole: f32| {
        let share = edge.min(width).min(height) / whole;
        let start = (middle - share / 2.0).min(1.0 - share).max(0.0);
        (start, start + share)
    };
    let across = span(left.midpoint(right), width);
    let down = span(top.midpoint(bottom), height);
    let [left, top, right, bottom] = Area::from_shares([across.0, down.0, across.1, down.1])
        .unwrap_or(area)
        .into();
    Crop {
        left,
        top,
        right,
        bottom,
    }
}

/// The known birthdays, by name.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn birthdays(recognizer: &Recognizer) -> Result<BTreeMap<String, Birthday>> {
    recognizer.read(|view| Ok(view.birthdays()?)).await
}

/// Sets or removes a person's birthday, given as `YYYY-MM-DD`.
///
/// # Errors
/// The person is unknown, the day is not one in the past, or the ledger cannot write.
pub async fn set_birthday(
    recognizer: &Recognizer,
    name: &str,
    day: Option<&str>,
) -> Result<CommitState> {
    let day: Option<Birthday> = day.map(str::parse).transpose()?;
    let today = kinfolio_environment::now()
        .to_zoned(settings::zone(recognizer, None))
        .date();
    if day.is_some_and(|day| day.is_after(today)) {
        return Err(LibraryError::BadSetting(SettingsError::Birthday));
    }
    let list = LabelKind::People;
    let label = labels::known(recognizer, list, list.label(name)?).await?;
    if !labels::list(recognizer, list, false)
        .await?
        .value
        .iter()
        .any(|known| known.name == label)
    {
        return Err(LibraryError::LabelUnknown { list, label });
    }
    record_settings(
        recognizer,
        SettingsChange {
            birthdays: vec![(label, day)],
            ..SettingsChange::default()
        },
    )
    .await
}
