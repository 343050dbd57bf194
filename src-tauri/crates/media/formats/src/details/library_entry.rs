//! What the database of another program, or the export of a service, says about one photo.

use kinfolio_common::limits::TAKEOUT_JSON_BYTES_MAX;
use kinfolio_metadata::{Grouping, Position, Variant};
use serde::{Deserialize, Serialize};

use super::{Account, AlbumMembership, words};
use crate::taken::from_iso;

/// What another program knows about a photo. Invalid values are ignored.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct LibraryEntry {
    /// The name of the file, if the program stores it under another one.
    #[serde(skip)]
    pub name: Option<String>,
    /// Tags, each as its parts from general to specific.
    pub tags: Vec<Vec<String>>,
    /// Names of albums.
    pub albums: Vec<String>,
    /// Those of the albums that are listed in a folder, each with that folder.
    pub album_folders: Vec<(String, String)>,
    /// Names of people.
    pub people: Vec<String>,
    /// The caption.
    pub caption: Option<String>,
    /// The title.
    pub title: Option<String>,
    /// What it knows about the other files of the photo.
    #[serde(skip)]
    pub grouping: Grouping,
    /// One to five stars.
    pub rating: Option<f64>,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Whether it is hidden.
    pub hidden: bool,
    /// Whether it is hidden only because the program's files leave that open.
    pub is_in_doubt: bool,
    /// Whether the lists that could hide it have been read.
    pub is_listed: bool,
    /// Whether it is archived.
    pub archived: bool,
    /// The capture time in ISO 8601, with or without an offset.
    pub taken: Option<String>,
    /// A time in Unix milliseconds that counts only if the file has none, such as that of a post.
    pub dated_ms: Option<i64>,
    /// Latitude and longitude.
    pub position: Option<(f64, f64)>,
    /// Whether it is in the program's trash, and so not imported.
    pub is_deleted: bool,
}

/// An entry as a sidecar.
#[derive(Serialize, Deserialize)]
struct Sent {
    kinfolio_details: LibraryEntry,
    is_notes: bool,
}

impl LibraryEntry {
    /// The entry for a catalogue or the text file of an export. It belongs to no photo, even to one with its name.
    pub fn of_notes() -> Self {
        let grouping = Grouping {
            stem: "/".to_owned(),
            variant: Variant::Notes,
            ..Grouping::default()
        };
        Self {
            grouping,
            ..Self::default()
        }
    }

    /// Whether it is the entry of [`Self::of_notes`].
    pub fn is_notes(&self) -> bool {
        self.grouping.variant == Variant::Notes
    }

    /// Hides the photo until a person decides.
    pub fn doubt(&mut self) {
        self.is_in_doubt |= !self.hidden;
        self.hidden = true;
    }

    /// The text that a browser sends with the photo.
    pub fn as_sidecar(&self) -> String {
        let sent = Sent {
            kinfolio_details: self.clone(),
            is_notes: self.is_notes(),
        };
        serde_json::to_string(&sent).unwrap_or_default()
    }

    /// Reads that text. `None` for all other sidecars.
    pub(crate) fn from_sidecar(text: &[u8]) -> Option<Self> {
        let is_own = text.starts_with(br#"{"kinfolio_details":"#);
        if !is_own || text.len() as u64 > TAKEOUT_JSON_BYTES_MAX {
            return None;
        }
        let sent: Sent = serde_json::from_slice(text).ok()?;
        let mut entry = sent.kinfolio_details;
        if sent.is_notes {
            entry.grouping = Self::of_notes().grouping;
        }
        Some(entry)
    }

    /// Takes the labels of another entry for the same photo, and the values that this one lacks.
    pub fn add(&mut self, other: LibraryEntry) {
        self.tags.extend(other.tags);
        self.albums.extend(other.albums);
        self.album_folders.extend(other.album_folders);
        self.people.extend(other.people);
        self.name = self.name.take().or(other.name);
        self.caption = self.caption.take().or(other.caption);
        self.title = self.title.take().or(other.title);
        self.taken = self.taken.take().or(other.taken);
        self.rating = self.rating.or(other.rating);
        self.dated_ms = self.dated_ms.or(other.dated_ms);
        self.position = self.position.or(other.position);
        self.favorite |= other.favorite;
        self.hidden |= other.hidden;
        self.is_in_doubt |= other.is_in_doubt;
        self.is_listed |= other.is_listed;
        self.archived |= other.archived;
        self.is_deleted |= other.is_deleted;
    }

    /// About how much memory it takes.
    pub fn bytes(&self) -> usize {
        let labels = self.tags.iter().flatten();
        let labels = labels.chain(&self.albums).chain(&self.people);
        let texts = [&self.name, &self.caption, &self.title, &self.taken];
        size_of::<Self>()
            + labels
                .map(|label| size_of::<String>() + label.len())
                .sum::<usize>()
            + texts.into_iter().flatten().map(String::len).sum::<usize>()
    }

    /// What it says, in the form that all sources of details share.
    pub fn account(&self) -> Account {
        let names = |names: &[String]| names.iter().filter_map(|name| words::name(name)).collect();
        let tag = |parts: &Vec<String>| {
            let parts: Vec<_> = parts
                .iter()
                .map(|part| words::with_inner_slashes(part))
                .collect();
            words::tag(parts.iter().map(String::as_str))
        };
        let place = |(album, folder): &(String, String)| {
            Some(AlbumMembership {
                album: words::name(album)?,
                folder: words::name(folder),
                ..AlbumMembership::default()
            })
        };
        let account = Account {
            tags: self.tags.iter().filter_map(tag).collect(),
            album_places: self.album_folders.iter().filter_map(place).collect(),
            albums: names(&self.albums),
            people: names(&self.people),
            caption: self.caption.as_deref().and_then(words::caption),
            title: self.title.as_deref().and_then(words::caption),
            rating: self.rating.and_then(words::stars),
            favorite: self.favorite,
            position: self
                .position
                .filter(|at| *at != (0.0, 0.0))
                .and_then(|(lat, lon)| Position::new(lat, lon)),
            original: self.taken.as_deref().and_then(from_iso),
            ..Account::default()
        };
        let account = account.with_visibility(self.hidden, self.archived);
        if self.is_in_doubt {
            account.in_doubt()
        } else {
            account
        }
    }
}
