//! Tests of photos that an earlier version has imported: they are read again, and their previews are drawn again.

use exif::{Rational, Tag, Value};
use jiff::tz::TimeZone;
use kinfolio_metadata::{Metadata, Position, Taken, TakenSource};
use kinfolio_stores::{PreviewSize, Recorded, Renewed, read_again};

use crate::fixtures::*;

const PLACE: Position = Position {
    lat: -0.5,
    lon: -78.5,
};

/// A photo with a date and a position.
fn photo() -> Vec<u8> {
    let degrees = |degrees, minutes| {
        let parts = [degrees, minutes, 0].map(|num| Rational { num, denom: 1 });
        Value::Rational(parts.to_vec())
    };
    jpeg_with_fields(&[
        text(Tag::DateTimeOriginal, "2019:07:21 18:30:00"),
        text(Tag::GPSLatitudeRef, "S"),
        field(Tag::GPSLatitude, degrees(0, 30)),
        text(Tag::GPSLongitudeRef, "W"),
        field(Tag::GPSLongitude, degrees(78, 30)),
    ])
}

/// Imports a file, and reads it again in Berlin as if an earlier version had recorded something else about it. Returns
/// what is better now.
fn reread(name: &str, bytes: &[u8], earlier: impl FnOnce(&mut Metadata)) -> Option<Metadata> {
    reread_with(name, bytes, None, earlier)
}

/// The same for a file that came with a sidecar of these attributes.
fn reread_with(
    name: &str,
    bytes: &[u8],
    sidecar: Option<&str>,
    earlier: impl FnOnce(&mut Metadata),
) -> Option<Metadata> {
    let house = House::new();
    if let Some(attributes) = sidecar {
        let xmp = format!(
            r#"<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"><rdf:Description {attributes}
            xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:k="http://ns.kinfolio.app/1.0/"
            xmlns:ps="http://ns.adobe.com/photoshop/1.0/"/></rdf:RDF>"#
        );
        house.put(&format!("{name}.xmp"), xmp.as_bytes());
    }
    let prepared = house.import_one(name, bytes);
    let mut metadata = Metadata {
        revision: 0,
        ..prepared.metadata
    };
    earlier(&mut metadata);
    let recorded = Recorded {
        id: prepared.id,
        name,
        metadata: &metadata,
        // 2026-09-13
        added_ms: 1_789_300_000_000,
        caption: prepared.described.caption.as_deref().unwrap_or_default(),
        sidecar: prepared.described.sidecar.as_deref(),
    };
    let zone = TimeZone::get("Europe/Berlin").unwrap();
    read_again(&house.originals, &house.previews, &recorded, &zone)
        .unwrap()
        .metadata
}

#[test]
fn only_dates_that_came_from_the_file_are_updated() {
    let plain = jpeg(&quarters(64, 48), 64, 48);
    let check = |name: &str, bytes: &[u8], taken: &str, source, expect: Option<&str>| {
        let now = reread(name, bytes, |metadata| {
            let at = taken.parse().unwrap();
            metadata.taken = Taken { at, source };
        });
        let now = now.map(|now| now.taken.at.known_part());
        assert_eq!(now.as_deref(), expect, "{name} {taken}");
    };
    use TakenSource::{ExifOriginal, FileName, FileTime, Takeout, Xmp};
    let message = "IMG-20190721-WA0001.jpg";
    check(
        message,
        &plain,
        "2019-07-21T12:00:00-00:00",
        FileName,
        Some("2019-07-21"),
    );
    check(
        "4006381333931.jpg",
        &plain,
        "2096-12-14T00:00:00Z",
        FileName,
        Some("2026-09-13T13:46:40+02:00"),
    );
    check(
        "a.jpg",
        &plain,
        "2019-07-21T22:30:00Z",
        FileTime,
        Some("2019-07-22T00:30:00+02:00"),
    );
    // The export is not at hand any more, but what it said is known.
    check(
        "a.jpg",
        &plain,
        "2019-07-21T22:30:00Z",
        Takeout,
        Some("2019-07-22T00:30:00+02:00"),
    );
    // A sidecar in UTC has only repeated the camera's time.
    let camera = Some("2019-07-21T18:30:00-05:00");
    check("a.jpg", &photo(), "2019-07-21T23:30:00Z", Xmp, camera);
    // A person has corrected the date in a sidecar.
    check("a.jpg", &photo(), "1965-08-12T10:00:00-05:00", Xmp, None);
    // Its program has written the same date into the file's XMP, and left the EXIF as it was.
    let xmp = r#"<x:xmpmeta xmlns:x="adobe:ns:meta/">
        <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
        <rdf:Description xmlns:exif="http://ns.adobe.com/exif/1.0/" exif:DateTimeOriginal="1965-08-12T10:00:00"/>
        </rdf:RDF></x:xmpmeta>"#;
    let body = [b"http://ns.adobe.com/xap/1.0/\0", xmp.as_bytes()].concat();
    let both = segment(&photo(), 0xE1, &body);
    check("a.jpg", &both, "1965-08-12T10:00:00-05:00", Xmp, None);
    check(
        "a.jpg",
        &photo(),
        "2019-07-21T18:30:00-05:00",
        ExifOriginal,
        None,
    );
}

#[test]
fn the_second_release_gains_titles_and_typed_places() {
    let plain = jpeg(&quarters(64, 48), 64, 48);
    let gains = |sidecar| {
        reread_with("a.jpg", &plain, Some(sidecar), |known| known.revision = 1)
            .map(|now| format!("{} in {}", now.title, now.typed_place))
    };
    assert_eq!(
        gains("dc:title='Tram' dc:description='Line 28' ps:City='Lisbon'").as_deref(),
        Some("Tram in Lisbon")
    );
    assert_eq!(gains("dc:title='This is the caption already'"), None);
}

#[test]
fn the_second_release_keeps_what_sidecars_and_time_zones_gave() {
    let plain = jpeg(&quarters(64, 48), 64, 48);
    for (name, bytes, at, source) in [
        (
            "PXL_20190721_223000000.jpg",
            &plain,
            "2019-07-21T15:30:00-07:00",
            TakenSource::FileName,
        ),
        (
            "a.jpg",
            &plain,
            "2019-07-21T15:30:00-07:00",
            TakenSource::FileTime,
        ),
        (
            "a.jpg",
            &plain,
            "2019-07-21T15:30:00-07:00",
            TakenSource::Takeout,
        ),
        (
            "a.jpg",
            &photo(),
            "2019-07-21T19:30:00-05:00",
            TakenSource::Xmp,
        ),
    ] {
        let at = at.parse().unwrap();
        assert_eq!(
            reread(name, bytes, |known| (known.revision, known.taken) =
                (1, Taken { at, source })),
            None,
            "{source:?}"
        );
    }
    assert_eq!(
        reread_with("a.jpg", &photo(), Some("k:Removed='position'"), |known| {
            known.revision = 1;
        }),
        None
    );
}

#[test]
fn dates_from_names_are_corrected_and_warnings_stay() {
    use TakenSource::{FileName, FileTime};
    let plain = jpeg(&quarters(64, 48), 64, 48);
    for (name, at, source, expect) in [
        (
            "2019-7-4.jpg",
            "2021-03-01T10:00:00+01:00",
            FileTime,
            Some(("2019-07-04", FileName)),
        ),
        (
            "2025-08-15 下午3.24.05.jpg",
            "2025-08-15T03:24:05-00:00",
            FileName,
            Some(("2025-08-15T15:24:05-00:00", FileName)),
        ),
        (
            "60912_1702264518830_5120771_n.jpg",
            "2023-12-11T04:15:18.830+01:00",
            FileName,
            Some(("2026-09-13T13:46:40+02:00", FileTime)),
        ),
        // The file's own time has given the hour.
        (
            "IMG-20190721-WA0001.jpg",
            "2019-07-21T15:30:00+02:00",
            FileName,
            None,
        ),
    ] {
        let now = reread(name, &plain, |known| {
            let at = at.parse().unwrap();
            (known.revision, known.taken) = (2, Taken { at, source });
            known
                .warnings
                .push(kinfolio_formats::messages::FILE_CUT.into());
        });
        assert!(now.iter().all(|now| now.warnings.len() == 1));
        let now = now.map(|now| (now.taken.at.known_part(), now.taken.source));
        assert_eq!(
            now,
            expect.map(|(at, source)| (at.to_owned(), source)),
            "{name}"
        );
    }
}

#[test]
fn positions_stay_unless_an_earlier_version_got_them_wrong() {
    let check = |lat: f64, lon: f64, expect: Position| {
        let recorded = Some(Position { lat, lon });
        let now = reread("a.jpg", &photo(), |metadata| metadata.position = recorded);
        let now = now.map_or(recorded, |now| now.position);
        assert_eq!(now, Some(expect));
    };
    check(0.0, 0.0, PLACE);
    check(0.5, 78.5, PLACE);
    check(PLACE.lat, PLACE.lon, PLACE);
    let rounded = Position {
        lat: PLACE.lat + 1e-14,
        ..PLACE
    };
    check(rounded.lat, rounded.lon, rounded);
    // From a sidecar.
    let berlin = Position {
        lat: 52.5,
        lon: 13.4,
    };
    check(berlin.lat, berlin.lon, berlin);
    let nowhere = Position { lat: 0.0, lon: 0.0 };
    let plain = jpeg(&quarters(64, 48), 64, 48);
    let now = reread("a.jpg", &plain, |metadata| {
        metadata.position = Some(nowhere);
    });
    assert_eq!(now.unwrap().position, None);
}

#[test]
fn missing_previews_are_made_and_new_fields_are_kept() {
    let now = reread("a.jpg", &photo(), |metadata| {
        metadata.thumbhash.clear();
        (metadata.width, metadata.height) = (0, 0);
        metadata.exif.clear();
    });
    let now = now.unwrap();
    assert_eq!((now.width, now.height), (64, 48));
    assert!(!now.thumbhash.is_empty() && !now.exif.is_empty());
    let now = reread("a.jpg", &photo(), |metadata| {
        metadata.camera_make = "X".to_owned();
    });
    assert!(now.is_none(), "{now:?}");
}

#[test]
fn damaged_originals_are_not_read() {
    let house = House::new();
    let prepared = house.import_one("a.jpg", &photo());
    let path = house.originals.path(&prepared.id);
    kinfolio_common::files::remove_file(&path).unwrap();
    std::fs::write(&path, b"damaged").unwrap();
    let recorded = Recorded {
        caption: "",
        sidecar: None,
        id: prepared.id,
        name: "a.jpg",
        metadata: &prepared.metadata,
        added_ms: 0,
    };
    let read = read_again(&house.originals, &house.previews, &recorded, &TimeZone::UTC);
    assert!(read.unwrap_err().to_string().contains("damaged"));
}

/// A preview as the first released version stored it.
fn released(jpeg: &[u8]) -> Vec<u8> {
    let rest = &jpeg[2..];
    let sum = crc32c::crc32c(rest).to_be_bytes();
    [b"\xFF\xD8\xFF\xFE\0\x0Ekinfolio", &sum[..], rest].concat()
}

#[test]
fn previews_are_drawn_again_if_this_version_draws_them_differently() {
    let plain = jpeg(&quarters(64, 48), 64, 48);
    let named = segment(&plain, 0xE2, b"Display P3 Gamut with sRGB Transfer");
    for (original, is_different) in [(plain, false), (named, true)] {
        let house = House::new();
        let prepared = house.import_one("a.jpg", &original);
        let id = prepared.id;
        let metadata = prepared.metadata;
        let renew = || {
            let renewed = house.previews.renew(&id, &house.originals, &metadata);
            renewed.unwrap()
        };
        assert_eq!(renew(), Renewed::Current);
        let old = released(&jpeg(&[9; 32 * 24 * 3], 32, 24));
        for size in [PreviewSize::Small, PreviewSize::Large] {
            assert!(house.previews.keep(&id, size, &old).unwrap());
        }
        let expect = if is_different {
            Renewed::Drawn
        } else {
            Renewed::Current
        };
        assert_eq!(renew(), expect);
        let now = house
            .previews
            .get(&id, PreviewSize::Large)
            .unwrap()
            .unwrap();
        assert_eq!(now != old, is_different);
        house.previews.remove(&id).unwrap();
        assert_eq!(renew(), Renewed::Drawn);
        house.previews.remove(&id).unwrap();
        house.originals.remove(&id).unwrap();
        assert_eq!(renew(), Renewed::Missing);
    }
}

#[test]
fn an_hdr_png_has_its_colours_and_its_earlier_previews_are_drawn_again() {
    // The colour 200, 30, 30 of sRGB in BT.2020 with PQ, and with white at 203 cd/m².
    let red = image::ImageBuffer::from_pixel(64, 48, image::Rgb([31_385, 19_921, 15_774]));
    let png = encoded(
        &image::DynamicImage::ImageRgb16(red),
        image::ImageFormat::Png,
    );
    let chunk = b"cICP\x09\x10\0\x01";
    let (head, rest) = png.split_at(33);
    let png = [
        head,
        &4_u32.to_be_bytes(),
        chunk,
        &crc32(chunk).to_be_bytes(),
        rest,
    ]
    .concat();
    let house = House::new();
    let prepared = house.import_one("a.png", &png);
    let shown = house
        .preview(&prepared, PreviewSize::Small)
        .get_pixel(9, 9)
        .0;
    let mut channels = shown.into_iter().zip([200, 30, 30]);
    assert!(
        channels.all(|(one, other)| one.abs_diff(other) < 6),
        "{shown:?}"
    );

    house.previews.remove(&prepared.id).unwrap();
    let old = released(&jpeg(&[9; 32 * 24 * 3], 32, 24));
    for size in [PreviewSize::Small, PreviewSize::Large] {
        assert!(house.previews.keep(&prepared.id, size, &old).unwrap());
    }
    let renewed = house
        .previews
        .renew(&prepared.id, &house.originals, &prepared.metadata);
    assert_eq!(renewed.unwrap(), Renewed::Drawn);
}

#[test]
fn a_store_knows_whether_an_update_changed_its_previews() {
    let house = House::new();
    assert!(house.previews.is_current());
    let reopened = || kinfolio_stores::PreviewStore::open(&house.root()).unwrap();
    // An earlier version left no note.
    assert!(!reopened().is_current());
    reopened().note_renewed(7).unwrap();
    assert_eq!(
        (reopened().is_current(), reopened().renewed_to()),
        (true, Some(7))
    );
    std::fs::write(house.root().join("thumbs/renewed"), "1 7\n").unwrap();
    assert_eq!(
        (reopened().is_current(), reopened().renewed_to()),
        (false, None)
    );
}

#[test]
fn a_sidecar_turns_the_photo_and_its_later_previews() {
    let house = House::new();
    let path = house.put("a.jpg", &jpeg(&quarters(64, 48), 64, 48));
    let xmp = r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
        <rdf:Description xmlns:tiff="http://ns.adobe.com/tiff/1.0/" tiff:Orientation="6"/></rdf:RDF></x:xmpmeta>"#;
    house.put("a.jpg.xmp", xmp.as_bytes());
    let import = house.import(&[path]);
    let prepared = &import.ready[0];
    let width = prepared.metadata.width;
    let height = prepared.metadata.height;
    assert_eq!((width, height, prepared.metadata.orientation), (48, 64, 6));
    let shown = corners(&house.preview(prepared, PreviewSize::Large));
    assert_eq!(shown, "brwg");
    house.previews.remove(&prepared.id).unwrap();
    let orientation = || prepared.metadata.orientation;
    let size = PreviewSize::Large;
    let made = house
        .previews
        .ensure(&prepared.id, size, &house.originals, orientation);
    made.unwrap();
    assert_eq!(corners(&house.preview(prepared, size)), shown);
}

#[test]
fn pictures_for_zooming_and_for_screens_are_kept_until_the_photo_is_deleted() {
    for (edge, size) in [(None, (2000, 3000)), (Some(2500), (1920, 2880))] {
        let house = House::new();
        let original = jpeg(&quarters(3000, 2000), 3000, 2000);
        let id = house.import_one("a.jpg", &original).id;
        let whole = || {
            house
                .previews
                .whole(&id, &house.originals, 6, Default::default(), edge)
        };
        for _ in 0..2 {
            let picture = image::load_from_memory(&whole().unwrap())
                .unwrap()
                .into_rgb8();
            assert_eq!(picture.dimensions(), size);
            assert_eq!(corners(&picture), "brwg");
            // The second time it comes from the disk.
            let _ = house.originals.remove(&id);
        }
        house.previews.remove(&id).unwrap();
        assert!(whole().is_err());
    }
}
