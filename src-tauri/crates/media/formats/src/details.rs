//! Details that people recorded about a photo: tags, albums, people, captions, ratings, and corrected positions or
//! dates. They are read from the file itself, from an XMP sidecar, from Google Takeout's JSON, and from Picasa's notes.
//!
//! If several sources have a value, a sidecar takes precedence over the file, and the file over Takeout's JSON.
//! Inside a file, the order is XMP, IPTC, EXIF. Tags, albums and people of all sources are combined, in this order; a
//! photo is a favourite if any source marks it. Positions and dates from the camera are read in [`crate::exif`];
//! [`kinfolio_metadata::Metadata`] documents their precedence.
//!
//! A sidecar from Kinfolio also says what people removed. Sources with lower precedence do not bring that back.
//!
//! All values are limited, because files can contain anything. This module does not depend on the catalogue or on how
//! the details are used.
//!
//! A photo has two texts, a caption and a title. A headline stands in for a missing title. A missing caption is taken
//! from a comment, or else from a headline beside the title. Failing that, the title becomes the caption, because it is
//! the only text that the photo has.

mod album_place;
mod library_entry;
pub mod machine_texts;
mod removed;
pub mod words;

use crate::taken::{DateSources, Evidence};
use bytes::Bytes;
use kinfolio_messages::Message;
use kinfolio_metadata::{Adjustments, Position, Taken};

pub use album_place::AlbumMembership;
pub use library_entry::LibraryEntry;
pub use removed::Removed;

/// The tag of the photos that wait for a person to say whether they are hidden. The page Hidden searches for it.
pub const IN_DOUBT_TAG: &str = "Possibly hidden";

/// The tag of the photos that another program has hidden.
pub const HIDDEN_TAG: &str = "Hidden";

/// Whether the list that says if a photo is hidden has been read. That list is the JSON file of a Takeout, or the CSV
/// file of an iCloud export. It can be in another part of the download than the photo.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum ListState {
    /// The photo is not from such an export.
    #[default]
    NoList,
    /// The list has not arrived, so the photo may be a hidden one.
    Awaited,
    /// The list has been read, or is not needed to tell.
    Read,
}

/// Details that people recorded about one photo, from all sources.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Described {
    /// Tags with `/` between parts, from general to specific; at most `limits::FILE_LABELS_MAX`.
    pub tags: Vec<String>,
    /// Titles of albums that contain it.
    pub albums: Vec<String>,
    /// Names of people in it.
    pub people: Vec<String>,
    /// A caption of at most `limits::CAPTION_CHARS_MAX` characters.
    pub caption: Option<String>,
    /// The captions from Takeout's JSON and Picasa's notes that `caption` takes precedence over. The library stores the
    /// file and its XMP sidecar whole, but not these sources, so their captions have to be kept in the photo's history.
    pub overruled_captions: Vec<String>,
    /// The title. One that comes without a caption becomes the caption.
    pub title: Option<String>,
    /// The names of the place that a person typed, from the smallest to the largest.
    pub typed_place: Option<String>,
    /// One to five stars; `None` for rejected and unrated photos.
    pub rating: Option<u8>,
    /// Whether it is a favourite.
    pub favorite: bool,
    /// Whether it is hidden.
    pub hidden: bool,
    /// Whether `hidden` is the last word of the export that the photo is from.
    pub list: ListState,
    /// Whether it is archived.
    pub archived: bool,
    /// The position from XMP or Takeout. [`kinfolio_metadata::Metadata::position`] combines it with EXIF.
    pub position: Option<Position>,
    /// Metres above sea level, from the same source as the position.
    pub altitude_m: Option<f64>,
    /// For a copy of a known photo: the capture time if it comes from XMP or Takeout.
    pub taken: Option<Taken>,
    /// `key=value` pairs from a sidecar that Kinfolio wrote.
    pub fields: Vec<(String, String)>,
    /// How it is rotated and cropped, from such a sidecar.
    pub adjustments: Option<Adjustments>,
    /// How its albums are arranged, from such a sidecar.
    pub album_places: Vec<AlbumMembership>,
    /// Why sidecars could not be read, for a photo that is known already.
    pub warnings: Vec<Message>,
    /// The whole XMP sidecar, also if it is damaged, or else the face regions in the file's own XMP; packed as in
    /// [`crate::xmp::packed`].
    pub sidecar: Option<Bytes>,
}

impl Described {
    /// Hides the photo until a person decides whether others may see it.
    pub fn doubt_visibility(&mut self) {
        self.tags.insert(0, IN_DOUBT_TAG.to_owned());
        self.hidden = true;
    }
}

/// The details from one source. Precedence is applied when sources are combined.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Account {
    /// Tags with separate parts.
    pub(crate) tags: Vec<String>,
    /// Keywords. They often repeat the parts of tags for programs without nested tags.
    pub(crate) keywords: Vec<String>,
    pub(crate) albums: Vec<String>,
    /// Names of people.
    pub people: Vec<String>,
    pub(crate) caption: Option<String>,
    /// The caption in Picasa's notes, which share this account with Takeout's JSON.
    pub(crate) picasa_caption: Option<String>,
    /// The title.
    pub(crate) title: Option<String>,
    /// The headline of IPTC, also in XMP.
    pub(crate) headline: Option<String>,
    /// A comment in a JPEG, PNG or video. Programs write these too, so a caption from any source counts more.
    pub(crate) comment: Option<String>,
    /// What the camera has written in place of a caption, such as `dav`. Programs copy it into their own captions.
    pub camera_note: Option<String>,
    /// The name of a place, as somebody typed it.
    pub typed_place: Option<String>,
    pub(crate) rating: Option<u8>,
    pub(crate) favorite: bool,
    /// Whether it is hidden.
    pub hidden: bool,
    pub(crate) archived: bool,
    /// Where it was taken.
    pub position: Option<Position>,
    /// Metres above sea level.
    pub altitude_m: Option<f64>,
    /// Whether a person changed the position after the camera recorded another.
    pub is_position_corrected: bool,
    /// Whether it has coordinates that are not numbers.
    pub(crate) is_position_unreadable: bool,
    /// The capture time.
    pub original: Option<Evidence>,
    /// When the file, or its scan, was created.
    pub created: Option<Evidence>,
    /// How the picture is turned, as in EXIF: 1 to 8. In a sidecar, it takes precedence over EXIF.
    pub orientation: Option<u8>,
    /// Counts only if EXIF names no camera.
    pub camera_make: Option<String>,
    /// The camera's model.
    pub camera_model: Option<String>,
    pub(crate) fields: Vec<(String, String)>,
    pub(crate) adjustments: Option<Adjustments>,
    pub(crate) album_places: Vec<AlbumMembership>,
    /// Whether a person corrected `original` in Kinfolio, even if it differs from the camera's only by whole hours.
    pub(crate) is_date_corrected: bool,
    /// What people removed in Kinfolio.
    pub removed: Removed,
    /// Tags that only repeat people for programs that read people from tags: `People/Anna`.
    pub(crate) people_tags: Vec<String>,
    /// Tags in which programs store data of their own.
    pub(crate) program_tags: Vec<String>,
}

/// All sources of details for one photo, except EXIF.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct DetailSources {
    /// Its JSON from Takeout, the album of its folder, and Picasa's notes.
    pub takeout: Account,
    /// The file itself: XMP, IPTC and the texts in EXIF, already combined.
    pub embedded: Account,
    /// The XMP sidecar.
    pub sidecar: Account,
}

impl Account {
    /// Takes over that another program has hidden or archived the photo. A tag says where that came from.
    pub(crate) fn with_visibility(mut self, hidden: bool, archived: bool) -> Account {
        self.tags.extend(hidden.then(|| HIDDEN_TAG.to_owned()));
        self.tags.extend(archived.then(|| "Archived".to_owned()));
        Account {
            hidden,
            archived,
            ..self
        }
    }

    /// Hides the photo until a person decides, because a source leaves open whether it was hidden.
    pub(crate) fn in_doubt(mut self) -> Account {
        self.tags.insert(0, IN_DOUBT_TAG.to_owned());
        self.hidden = true;
        self
    }

    /// The caption and the title, which can be the same. Nothing stands in for one that Kinfolio has marked as removed.
    pub fn texts(&self) -> (Option<&String>, Option<&String>) {
        let headline = self.headline.as_ref();
        let title = self
            .title
            .as_ref()
            .or(headline.filter(|_| !self.removed.title));
        let other = self.comment.as_ref().or(headline).or(title);
        let caption = self
            .caption
            .as_ref()
            .or(other.filter(|_| !self.removed.caption));
        (caption, title)
    }

    /// Drops the texts of a file that its camera or a program has written.
    pub(crate) fn without_machine_texts(mut self) -> Account {
        for text in [&mut self.caption, &mut self.title, &mut self.headline] {
            text.take_if(|text| machine_texts::is_camera_default(text));
        }
        self.comment
            .take_if(|text| machine_texts::is_program_comment(text));
        self
    }

    /// Fills missing values from a source with lower precedence.
    pub fn or(mut self, mut weaker: Account) -> Account {
        self.removed.apply(&mut weaker);
        self.camera_note = self.camera_note.or(weaker.camera_note);
        for caption in [&mut self.caption, &mut weaker.caption] {
            caption.take_if(|text| self.camera_note.as_ref() == Some(&*text));
        }
        self.removed = self.removed.and(weaker.removed);
        self.people_tags.extend(weaker.people_tags);
        self.tags.extend(weaker.tags);
        self.keywords.extend(weaker.keywords);
        self.albums.extend(weaker.albums);
        self.people.extend(weaker.people);
        self.fields.extend(weaker.fields);
        self.adjustments = self.adjustments.or(weaker.adjustments);
        if self.album_places.is_empty() {
            self.album_places = weaker.album_places;
        }
        self.caption = self.caption.or(weaker.caption);
        self.title = self.title.or(weaker.title);
        self.headline = self.headline.or(weaker.headline);
        self.comment = self.comment.or(weaker.comment);
        self.typed_place = self.typed_place.or(weaker.typed_place);
        self.rating = self.rating.or(weaker.rating);
        self.favorite |= weaker.favorite;
        self.hidden |= weaker.hidden;
        self.archived |= weaker.archived;
        if self.position.is_none() {
            (self.position, self.altitude_m) = (weaker.position, weaker.altitude_m);
            self.is_position_corrected = weaker.is_position_corrected;
        }
        if self.original.is_none() {
            (self.original, self.is_date_corrected) = (weaker.original, weaker.is_date_corrected);
        }
        self.camera_make = self.camera_make.or(weaker.camera_make);
        self.camera_model = self.camera_model.or(weaker.camera_model);
        self.created = self.created.or(weaker.created);
        self.orientation = self.orientation.or(weaker.orientation);
        self
    }
}

impl DetailSources {
    /// Adds the dates from XMP, IPTC and Takeout to those from the camera.
    pub fn add_dates_to(&self, dates: &mut DateSources) {
        dates.sidecar = self.sidecar.original;
        dates.sidecar_created = self.sidecar.created;
        dates.is_corrected = self.sidecar.is_date_corrected;
        if dates.sidecar.is_none() && self.embedded.is_date_corrected {
            dates.sidecar = self.embedded.original;
            dates.is_corrected = true;
        }
        dates.is_position_corrected = match self.sidecar.position {
            Some(_) => self.sidecar.is_position_corrected,
            None => self.embedded.is_position_corrected,
        };
        dates.xmp = self.embedded.original;
        dates.xmp_created = self.embedded.created;
        dates.takeout = self.takeout.original;
        dates.of_service = self.takeout.created;
    }

    /// Combines all sources.
    pub fn united(self) -> Described {
        let listed = [&self.takeout.caption, &self.takeout.picasa_caption];
        let mut overruled_captions =
            words::distinct(listed.into_iter().flatten().cloned().collect());
        let all = self.sidecar.or(self.embedded).or(self.takeout);
        let (caption, title) = all.texts();
        let (caption, title) = (caption.cloned(), title.cloned());
        overruled_captions.retain(|other| {
            ![&caption, &all.camera_note]
                .iter()
                .any(|text| text.as_ref() == Some(other))
                && !all.removed.caption
        });
        let mut tags = words::united_tags(all.tags, all.keywords);
        tags.retain(|tag| !all.people_tags.contains(tag));
        Described {
            tags,
            albums: words::distinct(all.albums),
            people: words::distinct(all.people),
            // Windows writes the same text into both.
            title: title.filter(|title| Some(title) != caption.as_ref()),
            caption,
            overruled_captions,
            typed_place: all.typed_place,
            rating: all.rating,
            favorite: all.favorite,
            hidden: all.hidden,
            list: ListState::NoList,
            archived: all.archived,
            position: all.position,
            altitude_m: all.altitude_m,
            taken: None,
            fields: words::distinct(all.fields),
            adjustments: all.adjustments.filter(|adjustments| !adjustments.is_none()),
            album_places: all.album_places,
            warnings: Vec::new(),
            sidecar: None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(list: &[&str]) -> Vec<String> {
        list.iter().map(|&name| name.to_owned()).collect()
    }

    #[test]
    fn the_higher_priority_source_wins_and_name_lists_are_merged() {
        let account = |word: &str, rating| Account {
            keywords: names(&[word, "all"]),
            people: names(&["Anna"]),
            caption: Some(word.to_owned()),
            rating,
            ..Account::default()
        };
        let takeout = Account {
            albums: names(&["Summer"]),
            favorite: true,
            ..account("takeout", Some(1))
        };
        let details = DetailSources {
            takeout,
            embedded: account("embedded", Some(2)),
            sidecar: account("sidecar", None),
        };
        let described = details.united();
        assert_eq!(
            described.tags,
            names(&["sidecar", "all", "embedded", "takeout"])
        );
        assert_eq!(described.albums, names(&["Summer"]));
        assert_eq!(described.people, names(&["Anna"]));
        assert_eq!(described.caption.as_deref(), Some("sidecar"));
        assert_eq!((described.rating, described.favorite), (Some(2), true));
        assert_eq!(DetailSources::default().united(), Described::default());
    }
}
