//! Reads XMP as written by Lightroom, digiKam, Windows and other programs.
//!
//! Sources: XMP specification part 1 (RDF) and 2 (properties); MWG guidelines 2.0 (regions, meaning of properties).
//! This module does not know where a packet is in a file.

pub mod checksum;
mod faces;
pub mod packed;
mod packet;
mod regions;
mod tree;
pub mod writer;

use std::borrow::Cow;
use std::collections::HashSet;

use crate::details::{Account, Removed, words};
use crate::position::{is_unreadable, measured};
use crate::taken::{self, Evidence};
use crate::text::decode_xml;
use kinfolio_common::limits::{FILE_LABELS_MAX, SIDECAR_BYTES_MAX};
use kinfolio_metadata::Position;
use tree::{Namespace, Node};

pub use regions::face_regions;

/// The namespace for data that has no standard property.
const KINFOLIO: &str = "http://ns.kinfolio.app/1.0/";
/// Values that a person corrected, in a list.
const CORRECTED_DATE: &str = "date";
const CORRECTED_POSITION: &str = "position";

/// Reads a packet or a sidecar. An error describes the problem.
pub(crate) fn read(bytes: &[u8]) -> Result<Account, String> {
    let properties = tree::properties(&text(bytes)?, is_wanted)?;
    Ok(account(&Properties(properties)))
}

/// The text of a packet or a sidecar, without what is around it.
fn text(bytes: &[u8]) -> Result<Cow<'_, str>, String> {
    if bytes.len() > SIDECAR_BYTES_MAX {
        let limit = SIDECAR_BYTES_MAX >> 20;
        return Err(format!(
            "it is too large ({} MB, the limit is {limit} MB)",
            bytes.len() >> 20
        ));
    }
    // Programs pad packets with spaces, and some with zeros.
    let padding = ['\0', ' ', '\u{feff}'];
    Ok(match decode_xml(bytes) {
        Cow::Borrowed(text) => Cow::Borrowed(text.trim_matches(padding)),
        Cow::Owned(text) => Cow::Owned(text.trim_matches(padding).to_owned()),
    })
}

fn is_wanted(namespace: Namespace, local: &str) -> bool {
    use Namespace::{
        Dc, DigiKam, Exif, Iptc, IptcCore, Kinfolio, Lightroom, Microsoft, MicrosoftPeople,
        Photoshop, Regions, Tiff, Xmp,
    };
    matches!(
        (namespace, local),
        (Dc, "subject" | "description" | "title")
            | (Lightroom, "hierarchicalSubject")
            | (DigiKam, "TagsList")
            | (Microsoft, "LastKeywordXMP" | "Rating")
            | (Xmp, "Rating" | "CreateDate")
            | (
                Exif,
                "GPSLatitude"
                    | "GPSLatitudeRef"
                    | "GPSLongitude"
                    | "GPSLongitudeRef"
                    | "GPSAltitude"
                    | "GPSAltitudeRef"
                    | "DateTimeOriginal"
            )
            | (
                Photoshop,
                "DateCreated" | "Headline" | "City" | "State" | "Country"
            )
            | (IptcCore, "Location")
            | (Tiff, "Orientation" | "Make" | "Model")
            | (Iptc, "PersonInImage" | "LocationCreated" | "LocationShown")
            | (Regions, "Regions")
            | (MicrosoftPeople, "RegionInfo")
            | (Kinfolio, _)
    )
}

struct Properties(Vec<Node>);

impl Properties {
    fn all<'a>(
        &'a self,
        namespace: Namespace,
        local: &'static str,
    ) -> impl Iterator<Item = &'a Node> {
        let is_it = move |node: &&Node| node.name.0 == namespace && node.name.1 == local;
        self.0.iter().filter(is_it)
    }

    /// The values of a list.
    fn list<'a>(
        &'a self,
        namespace: Namespace,
        local: &'static str,
    ) -> impl Iterator<Item = &'a str> {
        self.all(namespace, local)
            .flat_map(Node::items)
            .map(Node::value)
    }

    /// A simple, non-empty value.
    fn text(&self, namespace: Namespace, local: &'static str) -> Option<&str> {
        let value = self.all(namespace, local).flat_map(Node::items).next()?;
        Some(value.value()).filter(|text| !text.is_empty())
    }

    fn number(&self, namespace: Namespace, local: &'static str) -> Option<f64> {
        let text = self.text(namespace, local)?;
        let number = match text.split_once('/') {
            Some((num, denom)) => {
                num.trim().parse::<f64>().ok()? / denom.trim().parse::<f64>().ok()?
            }
            None => text.parse().ok()?,
        };
        number.is_finite().then_some(number)
    }

    /// A text in several languages; the default language comes first.
    fn caption(&self, namespace: Namespace, local: &'static str) -> Option<String> {
        let items = || self.all(namespace, local).flat_map(Node::items);
        let default = items().filter(|item| item.lang == "x-default");
        default
            .chain(items())
            .find_map(|item| words::caption(item.value()))
    }

    fn date(&self, namespace: Namespace, local: &'static str) -> Option<Evidence> {
        taken::from_iso(self.text(namespace, local)?)
    }

    fn rating(&self) -> Option<u8> {
        if let Some(stars) = self.number(Namespace::Xmp, "Rating") {
            return words::stars(stars);
        }
        words::stars_of_percent(self.number(Namespace::Microsoft, "Rating")?)
    }

    fn position(&self) -> Option<Position> {
        // Apple writes the hemisphere beside the number.
        let degrees = |local, reference, letters: [char; 2]| {
            let degrees = coordinate(self.text(Namespace::Exif, local)?, letters)?;
            let hemisphere = self.text(Namespace::Exif, reference).unwrap_or_default();
            let is_negative = hemisphere.to_ascii_uppercase().starts_with(letters[1]);
            Some(if is_negative { -degrees.abs() } else { degrees })
        };
        measured(
            degrees("GPSLatitude", "GPSLatitudeRef", ['N', 'S'])?,
            degrees("GPSLongitude", "GPSLongitudeRef", ['E', 'W'])?,
        )
    }

    fn typed_place(&self) -> Option<String> {
        let [city, region, country] =
            ["City", "State", "Country"].map(|local| self.text(Namespace::Photoshop, local));
        let structured = |local| {
            let place = self
                .all(Namespace::Iptc, local)
                .flat_map(Node::items)
                .next()?;
            let names = ["Sublocation", "City", "ProvinceState", "CountryName"];
            words::place(names.map(|local| place.field(Namespace::Iptc, local).map(Node::value)))
        };
        words::place([
            self.text(Namespace::IptcCore, "Location"),
            city,
            region,
            country,
        ])
        .or_else(|| structured("LocationCreated"))
        .or_else(|| structured("LocationShown"))
    }

    fn altitude_m(&self) -> Option<f64> {
        let height = self.number(Namespace::Exif, "GPSAltitude")?;
        let below = self.text(Namespace::Exif, "GPSAltitudeRef") == Some("1");
        let height = if below { -height } else { height };
        (-11_000.0..=100_000.0).contains(&height).then_some(height)
    }

    fn orientation(&self) -> Option<u8> {
        let number = self.number(Namespace::Tiff, "Orientation")?;
        (1..=8).find(|orientation| f64::from(*orientation) == number)
    }

    fn people(&self) -> Vec<String> {
        let named = self
            .list(Namespace::Iptc, "PersonInImage")
            .filter_map(words::name);
        let faces = self.all(Namespace::Regions, "Regions").flat_map(|regions| {
            let list = regions.field(Namespace::Regions, "RegionList");
            list.into_iter().flat_map(Node::items)
        });
        let faces = faces.filter_map(|region| {
            let field = |local| region.field(Namespace::Regions, local).map(Node::value);
            (field("Type") == Some("Face"))
                .then(|| words::name(field("Name")?))
                .flatten()
        });
        let windows = self
            .all(Namespace::MicrosoftPeople, "RegionInfo")
            .flat_map(|info| {
                let list = info.field(Namespace::MicrosoftPeople, "Regions");
                list.into_iter().flat_map(Node::items)
            });
        let windows = windows.filter_map(|region| {
            let person = region.field(Namespace::MicrosoftPeople, "PersonDisplayName");
            words::name(person?.value())
        });
        words::distinct(named.chain(faces).chain(windows).collect())
    }
}

/// Tags under which programs store internal data, such as colour labels or the export state.
const PROGRAMS: [&str; 2] = ["_Digikam_Internal_Tags_", "darktable"];

fn account(xmp: &Properties) -> Account {
    let hierarchical = xmp
        .list(Namespace::Lightroom, "hierarchicalSubject")
        .filter_map(|subject| words::tag(words::with_inner_slashes(subject).split('|')));
    let digikam = xmp
        .list(Namespace::DigiKam, "TagsList")
        .filter_map(|tag| words::tag(tag.split('/')));
    let is_note = |tag: &String| {
        let first = tag.split('/').next().unwrap_or_default();
        tag.contains('/') && PROGRAMS.contains(&first)
    };
    let (notes, tags): (Vec<_>, Vec<_>) = hierarchical.chain(digikam).partition(is_note);
    let noted: HashSet<&str> = notes.iter().flat_map(|note| note.split('/')).collect();
    let (paths, windows): (Vec<_>, Vec<_>) = xmp
        .list(Namespace::Microsoft, "LastKeywordXMP")
        .filter_map(|keyword| words::tag(keyword.split('/')))
        .partition(|tag| tag.contains('/'));
    let subjects = xmp
        .list(Namespace::Dc, "subject")
        .filter_map(words::keyword)
        .filter(|subject| !noted.contains(subject.as_str()));
    let fields = xmp
        .list(Namespace::Kinfolio, "Fields")
        .filter_map(|field| field.split_once('='))
        .map(|(key, value)| (key.to_owned(), value.to_owned()));
    let albums = xmp.list(Namespace::Kinfolio, "Albums");
    let removed = Removed::from_entries(xmp.list(Namespace::Kinfolio, "Removed"));
    let corrected: Vec<&str> = xmp.list(Namespace::Kinfolio, "Corrected").collect();
    let people_tags = xmp
        .list(Namespace::Kinfolio, "PeopleTags")
        .filter_map(|tag| words::tag(tag.split('/')));
    let people_tags = words::distinct(people_tags.collect());
    Account {
        picasa_caption: None,
        tags: words::distinct(tags.into_iter().chain(paths).collect()),
        keywords: words::distinct(subjects.chain(windows).collect()),
        albums: words::distinct(albums.filter_map(words::name).collect()),
        people: xmp.people(),
        caption: xmp.caption(Namespace::Dc, "description"),
        title: xmp.caption(Namespace::Dc, "title"),
        headline: xmp.caption(Namespace::Photoshop, "Headline"),
        comment: None,
        camera_note: None,
        typed_place: xmp.typed_place().filter(|_| !removed.position),
        rating: xmp.rating(),
        camera_make: xmp.text(Namespace::Tiff, "Make").and_then(words::name),
        camera_model: xmp.text(Namespace::Tiff, "Model").and_then(words::name),
        favorite: xmp.text(Namespace::Kinfolio, "Favorite") == Some("True"),
        hidden: xmp.text(Namespace::Kinfolio, "Hidden") == Some("True"),
        archived: xmp.text(Namespace::Kinfolio, "Archived") == Some("True"),
        position: xmp.position(),
        is_position_unreadable: ["GPSLatitude", "GPSLongitude"]
            .into_iter()
            .filter_map(|local| xmp.text(Namespace::Exif, local))
            .any(is_unreadable),
        altitude_m: xmp.altitude_m(),
        is_position_corrected: corrected.contains(&CORRECTED_POSITION),
        original: xmp
            .date(Namespace::Exif, "DateTimeOriginal")
            .or_else(|| xmp.date(Namespace::Photoshop, "DateCreated")),
        created: xmp.date(Namespace::Xmp, "CreateDate"),
        orientation: xmp.orientation(),
        fields: words::distinct(fields.collect()),
        adjustments: xmp
            .text(Namespace::Kinfolio, "Adjustments")
            .and_then(|text| text.parse().ok()),
        album_places: xmp
            .list(Namespace::Kinfolio, "AlbumPlaces")
            .take(FILE_LABELS_MAX)
            .filter_map(|text| serde_json::from_str(text).ok())
            .collect(),
        is_date_corrected: corrected.contains(&CORRECTED_DATE),
        people_tags,
        program_tags: words::distinct(notes),
        removed,
    }
}

/// Degrees, unless the text ends with the letter of the other axis.
fn coordinate(text: &str, letters: [char; 2]) -> Option<f64> {
    let last = text.trim().chars().last()?.to_ascii_uppercase();
    // Here `52,30` has minutes even without its letter.
    let text = if last.is_ascii_digit() && !text.contains('-') {
        format!("{text}{}", letters[0])
    } else {
        text.to_owned()
    };
    crate::position::degrees(&text)
        .filter(|_| !last.is_ascii_alphabetic() || letters.contains(&last))
}

#[cfg(test)]
mod tests;
