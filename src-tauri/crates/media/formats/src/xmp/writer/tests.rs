//! Tests that the sidecars can be read by Kinfolio and by exiftool.

use std::process::Command;

use proptest::prelude::{Just, Strategy, any, prop_oneof, proptest};
use proptest::{collection, option};

use super::*;
use crate::details::{DetailSources, words};
use crate::taken::Evidence;
use crate::xmp;
use kinfolio_metadata::{Position, Precision, Taken, TakenSource};

fn read_again(packet: &str) -> Described {
    let sidecar = xmp::read(packet.as_bytes()).expect("it is well-formed");
    let taken = sidecar.original.map(|said| match said {
        Evidence::Local(at) => at,
        Evidence::Instant(_) => panic!("{packet} has a time in UTC"),
    });
    let details = DetailSources {
        sidecar,
        ..DetailSources::default()
    };
    Described {
        taken: taken.map(|at| Taken {
            at,
            source: TakenSource::Xmp,
        }),
        ..details.united()
    }
}

/// Texts with characters that need escaping in XML, mixed with ordinary text.
fn word() -> impl Strategy<Value = String> {
    let piece = prop_oneof![
        Just("\"".to_owned()),
        Just("'".to_owned()),
        Just("<".to_owned()),
        Just("&".to_owned()),
        Just("&amp;".to_owned()),
        Just("]]>".to_owned()),
        Just("|".to_owned()),
        Just("\u{2215}".to_owned()),
        Just("=".to_owned()),
        Just("🌞👩‍👩‍👧".to_owned()),
        Just("שלום".to_owned()),
        Just("مرحبا \u{200f}".to_owned()),
        Just("Straße".to_owned()),
        Just("e\u{301}".to_owned()),
        "[a-zA-Z0-9 ]{1,6}",
        any::<char>().prop_map(String::from),
    ];
    collection::vec(piece, 1..6)
        .prop_map(|pieces| pieces.concat().replace(['/', '\u{fffe}', '\u{ffff}'], "_"))
}

fn tag() -> impl Strategy<Value = String> {
    collection::vec(word(), 1..4).prop_filter_map("nothing is left of it", |parts| {
        words::tag(parts.iter().map(String::as_str))
    })
}

fn names() -> impl Strategy<Value = Vec<String>> {
    let name = word().prop_filter_map("nothing is left of it", |text| words::name(&text));
    collection::vec(name, 0..4).prop_map(words::distinct)
}

fn from_xmp(wall_ms: i64, offset_minutes: Option<i16>) -> Taken {
    Taken {
        at: WallTime {
            wall_ms,
            offset_minutes,
            ..WallTime::default()
        },
        source: TakenSource::Xmp,
    }
}

fn facts() -> impl Strategy<Value = Described> {
    let position = (-90.0..=90.0, -180.0..=180.0).prop_map(|(lat, lon)| Position { lat, lon });
    let taken = (
        -5_000_000_000_000..7_000_000_000_000_i64,
        option::of(-720..=840_i16),
    );
    let whole = taken.prop_map(|(wall_ms, offset_minutes)| from_xmp(wall_ms, offset_minutes));
    let precisions = prop_oneof![
        Just(Precision::Day),
        Just(Precision::Month),
        Just(Precision::Year)
    ];
    let part = (0..7_000_000_000_000_i64, precisions).prop_map(|(wall_ms, precision)| Taken {
        at: WallTime::period(wall_ms, precision),
        source: TakenSource::Xmp,
    });
    let taken = prop_oneof![whole, part];
    let caption = word().prop_filter_map("nothing is left of it", |text| words::caption(&text));
    let words = (
        collection::vec(tag(), 0..6),
        names(),
        names(),
        option::of(caption),
    );
    let facts = (
        option::of(1..=5_u8),
        any::<bool>(),
        option::of(position),
        option::of(taken),
    );
    (words, facts).prop_map(|(words, facts)| {
        let (tags, albums, people, caption) = words;
        let (rating, favorite, position, taken) = facts;
        Described {
            hidden: rating.is_some(),
            archived: position.is_some(),
            fields: vec![("roll".to_owned(), "a=b <c>".to_owned())],
            tags: words::distinct(tags),
            albums,
            people,
            caption,
            rating,
            favorite,
            position,
            taken,
            ..Described::default()
        }
    })
}

/// Compares the details, except for the order of tags.
fn check(packet: &str, facts: &Described) {
    let described = read_again(packet);
    let mut tags = (facts.tags.clone(), described.tags.clone());
    tags.0.sort_unstable();
    tags.1.sort_unstable();
    assert_eq!(tags.0, tags.1, "{packet}");
    assert_eq!(facts.albums, described.albums);
    let mut people = (facts.people.clone(), described.people.clone());
    people.0.sort_unstable();
    people.1.sort_unstable();
    assert_eq!(people.0, people.1, "{packet}");
    assert_eq!(facts.caption, described.caption, "{packet}");
    assert_eq!(facts.rating, described.rating);
    assert_eq!(facts.favorite, described.favorite);
    assert_eq!(facts.fields, described.fields);
    match (facts.position, described.position) {
        (Some(a), Some(b)) => {
            assert!(
                (a.lat - b.lat).abs() < 1e-6 && (a.lon - b.lon).abs() < 1e-6,
                "{a:?} {b:?}"
            );
        }
        (a, b) => assert_eq!(a, b),
    }
    if facts.taken.is_some() {
        assert_eq!(facts.taken, described.taken, "{packet}");
    }
}

/// What Lightroom and digiKam write beside the values that Kinfolio knows.
const FOREIGN: &str = r#"<crs:ToneCurve xmlns:crs="http://ns.adobe.com/camera-raw-settings/1.0/"><rdf:Seq>
    <rdf:li>0, 0</rdf:li></rdf:Seq></crs:ToneCurve><xmp:Label>Red</xmp:Label>
    <dc:title><rdf:Alt><rdf:li xml:lang="x-default">Title</rdf:li></rdf:Alt></dc:title>"#;

proptest! {
    #[test]
    fn a_written_sidecar_round_trips(facts in facts()) {
        check(&xmp_sidecar(&facts), &facts);
    }

    /// From one library through a sidecar into another, with changes by people in between. The file itself has the
    /// first details, too, as after a program wrote them into both.
    #[test]
    fn a_merged_sidecar_has_the_current_details(before in facts(), after in facts()) {
        let sidecar = xmp_sidecar(&before).replace("</rdf:Description>", &format!("{FOREIGN}</rdf:Description>"));
        let gone = |had: &[String], has: &[String]| {
            let gone = had.iter().filter(|label| !has.contains(label));
            gone.cloned().collect()
        };
        let now = CurrentDetails {
            removed: Removed {
title: false,
                tags: gone(&before.tags, &after.tags),
                albums: gone(&before.albums, &after.albums),
                people: gone(&before.people, &after.people),
                fields: Vec::new(),
                caption: after.caption.is_none(),
                rating: after.rating.is_none(),
                favorite: !after.favorite,
                position: after.position.is_none(),
            },
            is_date_corrected: true,
            facts: after.clone(),
            ..CurrentDetails::default()
        };
        let merged = merged_sidecar(sidecar.as_bytes(), &now).unwrap();
        check(&merged, &after);
        let packet = Packet::read(&merged).unwrap();
        for name in ["ToneCurve", "Label", "title"] {
            assert!(packet.properties.iter().any(|one| one.local == name), "{name}: {merged}");
        }
        let sources = DetailSources {
            sidecar: xmp::read(merged.as_bytes()).unwrap(),
            embedded: xmp::read(xmp_sidecar(&before).as_bytes()).unwrap(),
            ..DetailSources::default()
        };
        let both = sources.united();
        let mut tags = (after.tags, both.tags);
        tags.0.sort_unstable();
        tags.1.sort_unstable();
        assert_eq!(tags.0, tags.1, "{merged}");
        assert_eq!((after.caption, after.rating), (both.caption, both.rating));
        assert_eq!((after.favorite, after.albums.len()), (both.favorite, both.albums.len()));
        assert_eq!((after.people.len(), after.position.is_some()), (both.people.len(), both.position.is_some()));
    }
}

#[test]
fn unchanged_values_stay_as_other_programs_wrote_them() {
    let sidecar = r#"<x:xmpmeta xmlns:x="adobe:ns:meta/" x:xmptk="Adobe XMP Core 7.0">
 <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
  <rdf:Description rdf:about="" xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:dc="http://purl.org/dc/elements/1.1/"
    xmlns:lr="http://ns.adobe.com/lightroom/1.0/" xmlns:crs="http://ns.adobe.com/camera-raw-settings/1.0/"
    xmlns:mwg-rs="http://www.metadataworkinggroup.com/schemas/regions/" xmlns:stArea="http://ns.adobe.com/xmp/sType/Area#"
    xmp:Rating="-1" xmp:Label="Red" crs:Exposure2012="+0.50">
   <dc:subject><rdf:Bag><rdf:li>AC/DC</rdf:li><rdf:li>Music</rdf:li></rdf:Bag></dc:subject>
   <lr:hierarchicalSubject><rdf:Bag><rdf:li>Music|AC/DC</rdf:li></rdf:Bag></lr:hierarchicalSubject>
   <mwg-rs:Regions rdf:parseType="Resource"><mwg-rs:RegionList><rdf:Bag>
    <rdf:li><rdf:Description mwg-rs:Name="Anna" mwg-rs:Type="Face"><mwg-rs:Area stArea:x="0.5" stArea:y="0.4"
      stArea:w="0.1" stArea:h="0.2" stArea:unit="normalized"/></rdf:Description></rdf:li>
    <rdf:li><rdf:Description mwg-rs:Name="Ben" mwg-rs:Type="Face"><mwg-rs:Area stArea:x="0.1" stArea:y="0.4"
      stArea:w="0.1" stArea:h="0.2" stArea:unit="normalized"/></rdf:Description></rdf:li>
   </rdf:Bag></mwg-rs:RegionList></mwg-rs:Regions>
  </rdf:Description></rdf:RDF></x:xmpmeta>"#;
    let mut now = CurrentDetails::default();
    now.facts.tags = vec!["Music/AC∕DC".to_owned()];
    now.facts.people = vec!["Anna".to_owned(), "Ben".to_owned()];
    let same = exiftool(&merged_sidecar(sidecar.as_bytes(), &now).unwrap());
    assert_eq!(same["XMP-xmp:Rating"], -1, "{same}");
    assert_eq!(same["XMP-xmp:Label"], "Red");
    assert_eq!(same["XMP-crs:Exposure2012"], "+0.50");
    assert_eq!(
        same["XMP-lr:HierarchicalSubject"],
        serde_json::json!(["Music|AC/DC"])
    );
    assert_eq!(same["XMP-digiKam:TagsList"], serde_json::Value::Null);

    now.facts.people = vec!["Änne".to_owned()];
    now.renamed_people = vec![("Anna".to_owned(), "Änne".to_owned())];
    let changed = exiftool(&merged_sidecar(sidecar.as_bytes(), &now).unwrap());
    let regions = changed["XMP-mwg-rs:RegionInfo"]["RegionList"]
        .as_array()
        .unwrap();
    assert_eq!(regions.len(), 1, "{changed}");
    assert_eq!(
        (&regions[0]["Name"], &regions[0]["Area"]["X"]),
        (&serde_json::json!("Änne"), &serde_json::json!(0.5))
    );
    let expect = serde_json::json!(["Music|AC/DC", "People|Änne"]);
    assert_eq!(changed["XMP-lr:HierarchicalSubject"], expect);
    let expect = serde_json::json!(["Music/AC∕DC", "People/Änne"]);
    assert_eq!(changed["XMP-digiKam:TagsList"], expect);
    assert_eq!(
        changed["XMP-dc:Subject"],
        serde_json::json!(["AC/DC", "Änne"])
    );
}

#[test]
fn a_damaged_sidecar_is_not_merged() {
    for damaged in ["", "<x:xmpmeta><rdf:RDF>", "no XML"] {
        assert!(merged_sidecar(damaged.as_bytes(), &CurrentDetails::default()).is_err());
        assert!(!is_mergeable(damaged.as_bytes()));
    }
}

/// Debian's exiftool serves as an independent XMP reader; `make test` installs it.
fn exiftool(packet: &str) -> serde_json::Value {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("IMG_1.JPG.xmp");
    std::fs::write(&path, packet).unwrap();
    let output = Command::new("exiftool")
        .args(["-j", "-G1", "-struct", "-n", "-charset", "utf8"])
        .arg(&path)
        .output()
        .expect("exiftool is installed (Debian: libimage-exiftool-perl)");
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let mut all: Vec<serde_json::Value> = serde_json::from_str(&text).expect(&text);
    all.remove(0)
}

#[test]
fn exiftool_reads_the_same_values() {
    let list = |names: &[&str]| {
        names
            .iter()
            .map(|&name| name.to_owned())
            .collect::<Vec<_>>()
    };
    let facts = Described {
        overruled_captions: Vec::new(),
        title: None,
        typed_place: None,
        adjustments: None,
        album_places: Vec::new(),
        hidden: false,
        list: crate::details::ListState::NoList,
        archived: false,
        tags: list(&["holiday/greece & co", "מִשְׁפָּחָה", "\"quoted\" <tag>", "a|b/🌞"]),
        albums: list(&["Summer 2019"]),
        people: list(&["Anna", "Jürgen O'Neil"]),
        caption: Some("Two\nlines & <more>".to_owned()),
        rating: Some(4),
        favorite: true,
        position: Some(Position {
            lat: -14.281_234,
            lon: 179.999_987,
        }),
        altitude_m: Some(-12.5),
        taken: Some(from_xmp(1_564_617_570_250, Some(-660))),
        fields: vec![("roll".to_owned(), "7".to_owned())],
        warnings: Vec::new(),
        sidecar: None,
    };
    let read = exiftool(&xmp_sidecar(&facts));
    assert_eq!(read.get("ExifTool:Warning"), None);
    assert_eq!(
        read["XMP-dc:Subject"],
        serde_json::json!([
            "\"quoted\" <tag>",
            "Anna",
            "Jürgen O'Neil",
            "greece & co",
            "מִשְׁפָּחָה",
            "🌞"
        ])
    );
    assert_eq!(
        read["XMP-lr:HierarchicalSubject"],
        serde_json::json!([
            "holiday|greece & co",
            "מִשְׁפָּחָה",
            "\"quoted\" <tag>",
            "People|Anna",
            "People|Jürgen O'Neil"
        ])
    );
    let mut tags = facts.tags.clone();
    tags.extend(list(&["People/Anna", "People/Jürgen O'Neil"]));
    assert_eq!(read["XMP-digiKam:TagsList"], serde_json::json!(tags));
    assert_eq!(
        read["XMP-iptcExt:PersonInImage"],
        serde_json::json!(facts.people)
    );
    assert_eq!(read["XMP-dc:Description"], "Two\nlines & <more>");
    assert_eq!(read["XMP-xmp:Rating"], 4);
    let number = |tag: &str| read[tag].as_f64().unwrap();
    assert!((number("XMP-exif:GPSLatitude") + 14.281_234).abs() < 1e-8);
    assert!((number("XMP-exif:GPSLongitude") - 179.999_987).abs() < 1e-8);
    assert_eq!(number("XMP-exif:GPSAltitude"), 12.5);
    assert_eq!(read["XMP-exif:GPSAltitudeRef"], 1);
    for date in ["XMP-exif:DateTimeOriginal", "XMP-photoshop:DateCreated"] {
        assert_eq!(read[date], "2019:07:31 23:59:30.250-11:00");
    }
    let described = read_again(&xmp_sidecar(&facts));
    assert_eq!(described.altitude_m, facts.altitude_m);
    assert_eq!(described.taken, facts.taken);
}

#[test]
fn an_empty_sidecar_has_no_details() {
    assert_eq!(
        read_again(&xmp_sidecar(&Described::default())),
        Described::default()
    );
}
