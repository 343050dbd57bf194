//! Writes XMP for exported photos. Other programs can read it, and [`crate::xmp`] reads the same values back.
//!
//! If there is a packet already, only the properties whose values have changed since are replaced. All others stay
//! as they are: titles, colour labels, develop settings, face regions. This module does not know where packets are
//! stored.

pub(crate) mod drawn;
mod regions;
mod texts;

use quick_xml::escape::escape;

use super::faces::{self, Face};
use super::packet::{Packet, Property, RDF};
use crate::details::{Account, Described, DetailSources, Removed, words};
use crate::taken::Evidence;
use crate::xmp::{self, CORRECTED_DATE, CORRECTED_POSITION, KINFOLIO};
use kinfolio_metadata::{FileHash, Position, Precision, Taken, WallTime};

pub use regions::FaceRegions;

const DC: &str = "http://purl.org/dc/elements/1.1/";
const LIGHTROOM: &str = "http://ns.adobe.com/lightroom/1.0/";
const DIGIKAM: &str = "http://www.digikam.org/ns/1.0/";
const XMP: &str = "http://ns.adobe.com/xap/1.0/";
const EXIF: &str = "http://ns.adobe.com/exif/1.0/";
const TIFF: &str = "http://ns.adobe.com/tiff/1.0/";
const PHOTOSHOP: &str = "http://ns.adobe.com/photoshop/1.0/";
const IPTC: &str = "http://iptc.org/std/Iptc4xmpExt/2008-02-29/";
const REGIONS: &str = "http://www.metadataworkinggroup.com/schemas/regions/";
const MICROSOFT: &str = "http://ns.microsoft.com/photo/1.0";
const MICROSOFT_REGIONS: &str = "http://ns.microsoft.com/photo/1.2/";
const ACDSEE: &str = "http://ns.acdsee.com/iptc/1.0/";
const MEDIA_PRO: &str = "http://ns.iview-multimedia.com/mediapro/1.0/";

const NAMESPACES: [(&str, &str); 9] = [
    ("rdf", RDF),
    ("dc", DC),
    ("lr", LIGHTROOM),
    ("digiKam", DIGIKAM),
    ("xmp", XMP),
    ("exif", EXIF),
    ("photoshop", PHOTOSHOP),
    ("Iptc4xmpExt", IPTC),
    ("kinfolio", KINFOLIO),
];

/// The tag below which digiKam has people.
const PEOPLE: &str = "People";

/// Positions closer than this are the same, in degrees: about a centimetre.
const SAME_PLACE: f64 = 1e-7;

/// The program that wrote the packet. Others replace it when they change the file.
const PROGRAM: &str = "Kinfolio";

/// The current details of a photo, with what people did to those that came from files.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct CurrentDetails {
    /// The details. Without a date if only the file's own time is known.
    pub facts: Described,
    /// What people removed of the details from files.
    pub removed: Removed,
    /// People who have another name now: the old and the new one.
    pub renamed_people: Vec<(String, String)>,
    /// The faces that people have named in Kinfolio.
    pub faces: regions::FaceRegions,
    /// Whether a person set the date.
    pub is_date_corrected: bool,
    /// Whether a person set the position.
    pub is_position_corrected: bool,
    /// The photo, if the sidecar's name does not tell.
    pub original: Option<FileHash>,
    /// For metadata inside a copied picture: the photo and the rest of the copy, see [`crate::embedded::embed`].
    pub copy_of: Option<String>,
    /// What kind of copy that is, or empty. A later export replaces only copies of its own kind.
    pub copy_kind: String,
    /// Whether to remove what other programs wrote about the place.
    pub drops_place_names: bool,
    /// Whether to remove the dates that some programs take for the capture date.
    pub drops_other_dates: bool,
}

/// A well-formed XMP packet with these details.
pub fn xmp_sidecar(facts: &Described) -> String {
    new_sidecar(&CurrentDetails {
        facts: facts.clone(),
        ..CurrentDetails::default()
    })
}

/// A well-formed XMP packet with these details.
pub fn new_sidecar(now: &CurrentDetails) -> String {
    let mut packet = Packet::default();
    update(&mut packet, &Account::default(), now);
    packet.write(PROGRAM)
}

/// The sidecar or packet `existing` with the current details. Everything else in it stays.
///
/// # Errors
/// Describes why `existing` cannot be read.
pub fn merged_sidecar(existing: &[u8], now: &CurrentDetails) -> Result<String, String> {
    merged(&[existing], now)
}

/// As [`merged_sidecar`], with several packets. Properties of later ones take precedence.
pub(crate) fn merged(existing: &[&[u8]], now: &CurrentDetails) -> Result<String, String> {
    let mut packet = Packet::default();
    for bytes in existing {
        packet.overlay(Packet::read(&xmp::text(bytes)?)?);
    }
    let account = xmp::read(packet.write(PROGRAM).as_bytes())?;
    update(&mut packet, &account, now);
    Ok(packet.write(PROGRAM))
}

/// The packet with nothing but its face regions; `None` if there are none.
pub(crate) fn with_faces_only(packet: &[u8]) -> Option<String> {
    // Most packets have none, which is quick to see.
    memchr::memmem::find(packet, b"Region")?;
    let mut packet = Packet::read(&xmp::text(packet).ok()?).ok()?;
    packet.remove(|namespace, local| !is_faces(namespace, local));
    (!packet.properties.is_empty()).then(|| packet.write(PROGRAM))
}

fn is_faces(namespace: &str, local: &str) -> bool {
    [(REGIONS, "Regions"), (MICROSOFT_REGIONS, "RegionInfo")].contains(&(namespace, local))
}

/// Whether [`merged_sidecar`] can read this sidecar.
pub fn is_mergeable(sidecar: &[u8]) -> bool {
    let text = xmp::text(sidecar);
    text.is_ok_and(|text| Packet::read(&text).is_ok())
}

/// Whether Kinfolio wrote this sidecar and no other program has changed it since, according to the rules of XMP.
pub fn is_own_sidecar(text: &str) -> bool {
    let head: String = text.chars().take(400).collect();
    head.contains(&format!("x:xmptk=\"{PROGRAM}\""))
}

/// Whether a sidecar names another photo as its own, also after another program has written it again.
pub fn is_of_other(sidecar: &str, photo: &FileHash) -> bool {
    let named = sidecar.split_once("kinfolio:Original");
    let id = named.map(|(_, rest)| rest.trim_start_matches(['>', '=', '"', '\'']));
    id.is_some_and(|id| !id.starts_with(&photo.to_string()))
}

/// Brings a packet up to date. `account` is what Kinfolio reads in it.
fn update(packet: &mut Packet, account: &Account, now: &CurrentDetails) {
    let said = DetailSources {
        sidecar: account.clone(),
        ..DetailSources::default()
    };
    let said = said.united();
    let CurrentDetails { facts, removed, .. } = now;
    if !is_same_set(&said.tags, &facts.tags) || !is_same_set(&said.people, &facts.people) {
        labels(packet, account, now);
    }
    texts::update(packet, &said, account.headline.as_ref(), now);
    if said.rating != facts.rating || (removed.rating && facts.rating.is_none()) {
        packet.remove(|namespace, local| {
            local == "Rating" && (namespace == XMP || namespace.starts_with(MICROSOFT))
        });
        // Other programs understand a rating of 0 as none.
        simple(packet, "xmp:Rating", &facts.rating.unwrap_or(0).to_string());
    }
    if now.drops_place_names {
        packet.remove(|namespace, local| {
            matches!(
                (namespace, local),
                (PHOTOSHOP, "City" | "State" | "Country")
                    | (_, "CountryCode" | "Latitude" | "Longitude")
            ) || ["GPS", "Gps", "Location"]
                .iter()
                .any(|start| local.starts_with(start))
        });
    }
    if now.drops_place_names || !is_same_place(said.position, facts.position) {
        position(packet, facts);
    }
    if let Some(taken) = facts.taken
        && !is_same_time(account.original, taken, now.is_date_corrected)
    {
        packet.remove(|namespace, local| {
            (namespace, local) == (EXIF, "DateTimeOriginal")
                || (namespace, local) == (PHOTOSHOP, "DateCreated")
        });
        if let Some(date) = iso(taken.at) {
            simple(packet, "exif:DateTimeOriginal", &date);
            simple(packet, "photoshop:DateCreated", &date);
        }
    }
    if now.drops_other_dates {
        packet.remove(|_, local| matches!(local, "CreateDate" | "DateTimeDigitized"));
    }
    now.faces.write(packet);
    own(packet, account, now);
}

/// Writes what only Kinfolio reads.
fn own(packet: &mut Packet, account: &Account, now: &CurrentDetails) {
    let CurrentDetails { facts, .. } = now;
    packet.remove(|namespace, local| namespace == KINFOLIO && local != "PeopleTags");
    list(packet, "kinfolio:Albums", "Bag", &facts.albums);
    let fields = facts.fields.iter();
    let fields = fields.map(|(key, value)| format!("{key}={value}"));
    list(
        packet,
        "kinfolio:Fields",
        "Bag",
        &fields.collect::<Vec<_>>(),
    );
    for (name, is_set) in [
        ("kinfolio:Favorite", facts.favorite),
        ("kinfolio:Hidden", facts.hidden),
        ("kinfolio:Archived", facts.archived),
    ] {
        if is_set {
            simple(packet, name, "True");
        }
    }
    if let Some(adjustments) = facts.adjustments {
        simple(packet, "kinfolio:Adjustments", &adjustments.to_string());
    }
    let places: Vec<String> = facts
        .album_places
        .iter()
        .flat_map(serde_json::to_string)
        .collect();
    list(packet, "kinfolio:AlbumPlaces", "Bag", &places);
    let removed = still_removed(account.removed.clone().and(now.removed.clone()), facts);
    list(packet, "kinfolio:Removed", "Bag", &removed.entries());
    let corrected = [
        (
            CORRECTED_DATE,
            now.is_date_corrected || account.is_date_corrected,
        ),
        (
            CORRECTED_POSITION,
            now.is_position_corrected || account.is_position_corrected,
        ),
    ];
    let corrected = corrected.into_iter().filter(|value| value.1);
    let corrected: Vec<String> = corrected.map(|(name, _)| name.to_owned()).collect();
    list(packet, "kinfolio:Corrected", "Bag", &corrected);
    if let Some(original) = now.original {
        simple(packet, "kinfolio:Original", &original.to_string());
    }
    if let Some(copy_of) = &now.copy_of {
        simple(packet, "kinfolio:CopyOf", copy_of);
        if !now.copy_kind.is_empty() {
            simple(packet, "kinfolio:CopyKind", &now.copy_kind);
        }
    }
}

/// Without the values that the photo has again.
fn still_removed(mut removed: Removed, facts: &Described) -> Removed {
    removed.tags.retain(|tag| !facts.tags.contains(tag));
    removed.albums.retain(|album| !facts.albums.contains(album));
    removed.people.retain(|name| !facts.people.contains(name));
    let has = |name: &String| facts.fields.iter().any(|field| field.0 == *name);
    removed.fields.retain(|name| !has(name));
    // Otherwise an import would take the title for the caption.
    removed.caption |= facts.title.is_some();
    removed.caption &= facts.caption.is_none();
    removed.title &= facts.title.is_none();
    removed.rating &= facts.rating.is_none();
    removed.favorite &= !facts.favorite;
    removed.position &= facts.position.is_none();
    removed
}

/// Writes the tags and people in the forms that Lightroom, digiKam and others read.
fn labels(packet: &mut Packet, account: &Account, now: &CurrentDetails) {
    let facts = &now.facts;
    for property in &mut packet.properties {
        if is_faces(&property.namespace, &property.local) {
            let changed = faces::changed(&property.xml, |name| face(name, now));
            property.xml = changed.unwrap_or_else(|_| std::mem::take(&mut property.xml));
        }
    }
    packet.remove(|namespace, local| match local {
        "subject" => namespace == DC,
        "hierarchicalSubject" => namespace == LIGHTROOM,
        "TagsList" => namespace == DIGIKAM,
        "LastKeywordXMP" => namespace.starts_with(MICROSOFT),
        "PersonInImage" => namespace == IPTC,
        "PeopleTags" => namespace == KINFOLIO,
        // Two more lists of tags that digiKam reads.
        "categories" => namespace == ACDSEE,
        "CatalogSets" => namespace == MEDIA_PRO,
        _ => false,
    });
    let people_tags = facts.people.iter().filter_map(|name| {
        let tag = words::tag([PEOPLE, words::with_inner_slashes(name).as_str()].into_iter())?;
        (!facts.tags.contains(&tag)).then_some(tag)
    });
    let people_tags: Vec<String> = people_tags.collect();
    let last = |tag: &String| {
        let last = tag.rsplit('/').next().unwrap_or_default();
        words::with_real_slashes(last)
    };
    let mut subjects: Vec<String> = facts.tags.iter().chain(&people_tags).map(last).collect();
    subjects.sort_unstable();
    subjects.dedup();
    list(packet, "dc:subject", "Bag", &subjects);
    let tags = [&facts.tags, &people_tags, &account.program_tags];
    let tags: Vec<String> = tags.into_iter().flatten().cloned().collect();
    // Lightroom uses `|` between parts, so tags that contain it are only in digiKam's list.
    let piped = tags.iter().filter(|tag| !tag.contains('|'));
    let piped = piped.map(|tag| words::with_real_slashes(&tag.replace('/', "|")));
    list(
        packet,
        "lr:hierarchicalSubject",
        "Bag",
        &piped.collect::<Vec<_>>(),
    );
    list(packet, "digiKam:TagsList", "Seq", &tags);
    list(packet, "Iptc4xmpExt:PersonInImage", "Bag", &facts.people);
    list(packet, "kinfolio:PeopleTags", "Bag", &people_tags);
}

/// What becomes of the region of a person's face.
fn face(name: &str, now: &CurrentDetails) -> Face {
    let has = |name: &str| now.facts.people.iter().any(|one| one == name);
    let mut renamed = now.renamed_people.iter();
    match renamed.find(|(old, new)| old == name && has(new)) {
        _ if has(name) => Face::Keep,
        Some((_, new)) => Face::Rename(new.clone()),
        None => Face::Remove,
    }
}

fn position(packet: &mut Packet, facts: &Described) {
    const PROPERTIES: [&str; 7] = [
        "GPSLatitude",
        "GPSLatitudeRef",
        "GPSLongitude",
        "GPSLongitudeRef",
        "GPSAltitude",
        "GPSAltitudeRef",
        "GPSVersionID",
    ];
    packet.remove(|namespace, local| namespace == EXIF && PROPERTIES.contains(&local));
    let Some(position) = facts.position else {
        return;
    };
    let latitude = coordinate(position.lat, ['N', 'S']);
    let longitude = coordinate(position.lon, ['E', 'W']);
    simple(packet, "exif:GPSLatitude", &latitude);
    simple(packet, "exif:GPSLongitude", &longitude);
    simple(packet, "exif:GPSVersionID", "2.3.0.0");
    if let Some(altitude_m) = facts.altitude_m {
        let below = if altitude_m < 0.0 { "1" } else { "0" };
        let millimetres = (altitude_m.abs() * 1000.0).round();
        simple(packet, "exif:GPSAltitude", &format!("{millimetres}/1000"));
        simple(packet, "exif:GPSAltitudeRef", below);
    }
}

fn is_same_set(one: &[String], other: &[String]) -> bool {
    one.len() == other.len() && one.iter().all(|label| other.contains(label))
}

pub(crate) fn is_same_place(one: Option<Position>, other: Option<Position>) -> bool {
    match (one, other) {
        (Some(one), Some(other)) => {
            (one.lat - other.lat).abs() < SAME_PLACE && (one.lon - other.lon).abs() < SAME_PLACE
        }
        (one, other) => one == other,
    }
}

/// Whether a packet already has this date. A time in UTC was converted to local time by the import.
fn is_same_time(said: Option<Evidence>, taken: Taken, is_corrected: bool) -> bool {
    match said {
        Some(Evidence::Local(at)) if is_corrected => at == taken.at,
        Some(Evidence::Local(at)) => {
            (at.wall_ms, at.precision) == (taken.at.wall_ms, taken.at.precision)
        }
        Some(Evidence::Instant(_)) => !is_corrected,
        None => false,
    }
}

fn add(packet: &mut Packet, name: &str, content: &str) {
    let xml = format!("<{name}>{content}</{name}>");
    packet
        .properties
        .push(Property::new(name, xml, &NAMESPACES));
}

fn simple(packet: &mut Packet, name: &str, text: &str) {
    add(packet, name, &escaped(text));
}

fn list(packet: &mut Packet, name: &str, kind: &str, items: &[String]) {
    if items.is_empty() {
        return;
    }
    let items = items.iter();
    let items: String = items
        .map(|item| format!("\n     <rdf:li>{}</rdf:li>", escaped(item)))
        .collect();
    add(
        packet,
        name,
        &format!("\n    <rdf:{kind}>{items}\n    </rdf:{kind}>\n   "),
    );
}

/// Escapes text for XML, and drops characters that XML 1.0 forbids. Carriage returns are escaped too, because XML
/// would normalise them.
fn escaped(text: &str) -> String {
    let forbidden = |c: &char| {
        let low = matches!(c, '\0'..='\u{8}' | '\u{b}' | '\u{c}' | '\u{e}'..='\u{1f}');
        low || matches!(c, '\u{fffe}' | '\u{ffff}')
    };
    let allowed: String = text.chars().filter(|c| !forbidden(c)).collect();
    escape(allowed).into_owned()
}

/// `DD,MM.mmmmmmmmN`; the last digit is less than the width of a hair.
fn coordinate(degrees: f64, [positive, negative]: [char; 2]) -> String {
    let letter = if degrees < 0.0 { negative } else { positive };
    // Round before splitting, to avoid 60 minutes.
    let units = (degrees.abs() * 60.0 * 1e8).round() as u64;
    let whole = units / 6_000_000_000;
    let rest = units % 6_000_000_000;
    let minutes = rest / 100_000_000;
    let fraction = rest % 100_000_000;
    format!("{whole},{minutes}.{fraction:08}{letter}")
}

/// The local time with its offset, or the part of it that is known.
fn iso(at: WallTime) -> Option<String> {
    if at.precision != Precision::Time {
        return Some(at.known_part());
    }
    let wall = jiff::Timestamp::from_millisecond(at.wall_ms).ok()?;
    let pattern = if at.wall_ms % 1000 == 0 {
        "%Y-%m-%dT%H:%M:%S"
    } else {
        "%Y-%m-%dT%H:%M:%S.%3f"
    };
    let mut text = wall.strftime(pattern).to_string();
    if let Some(offset) = at.offset_minutes {
        let sign = if offset < 0 { '-' } else { '+' };
        let minutes = offset.unsigned_abs();
        text.push_str(&format!("{sign}{:02}:{:02}", minutes / 60, minutes % 60));
    }
    Some(text)
}

#[cfg(test)]
mod tests;
