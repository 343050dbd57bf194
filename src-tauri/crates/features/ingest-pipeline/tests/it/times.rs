//! Tests that photos and videos get the local date of the place where they were taken.

use exif::{Rational, Tag, Value};
use kinfolio_metadata::{Metadata, TakenSource};

use crate::fixtures::*;

fn degrees(value: f64) -> Value {
    let value = value.abs();
    let rational = |value: f64, denom: u32| Rational {
        num: (value * f64::from(denom)).round() as u32,
        denom,
    };
    Value::Rational(vec![
        rational(value.floor(), 1),
        rational(value.fract() * 60.0, 1_000_000),
    ])
}

fn place(lat: f64, lon: f64) -> Vec<exif::Field> {
    vec![
        text(Tag::GPSLatitudeRef, if lat < 0.0 { "S" } else { "N" }),
        field(Tag::GPSLatitude, degrees(lat)),
        text(Tag::GPSLongitudeRef, if lon < 0.0 { "W" } else { "E" }),
        field(Tag::GPSLongitude, degrees(lon)),
    ]
}

fn clock(date: &str, hours: u32, minutes: u32, seconds: u32) -> Vec<exif::Field> {
    let time = [hours, minutes, seconds].map(|num| Rational { num, denom: 1 });
    vec![
        text(Tag::GPSDateStamp, date),
        field(Tag::GPSTimeStamp, Value::Rational(time.to_vec())),
    ]
}

/// The local time and its offset in hours.
fn shown(metadata: &Metadata) -> String {
    let at = metadata.taken.at;
    let wall = jiff::Timestamp::from_millisecond(at.wall_ms).unwrap();
    let offset = at.offset_minutes.map(|minutes| f64::from(minutes) / 60.0);
    format!("{} {offset:?}", wall.strftime("%Y-%m-%d %H:%M:%S"))
}

fn check(fields: &[Vec<exif::Field>], expect: &str) {
    let bytes = jpeg_with_fields(&fields.concat());
    let prepared = House::new().import_one("photo.jpg", &bytes);
    assert_eq!(shown(&prepared.metadata), expect);
}

const FIJI: (f64, f64) = (-16.8, 179.99);
const TONGA: (f64, f64) = (-21.13, -175.2);
const SAMOA: (f64, f64) = (-13.83, -171.77);
const AMERICAN_SAMOA: (f64, f64) = (-14.28, -170.7);
const KIRITIMATI: (f64, f64) = (1.87, -157.4);
const BERLIN: (f64, f64) = (52.52, 13.4);

fn original(date: &str) -> Vec<exif::Field> {
    vec![text(Tag::DateTimeOriginal, date)]
}

#[test]
fn a_late_evening_stays_in_its_month() {
    let at = |(lat, lon), date, expect| check(&[original(date), place(lat, lon)], expect);
    let late = "2019:07:31 23:59:30";
    at(FIJI, late, "2019-07-31 23:59:30 Some(12.0)");
    at(TONGA, late, "2019-07-31 23:59:30 Some(13.0)");
    at(SAMOA, late, "2019-07-31 23:59:30 Some(13.0)");
    at(AMERICAN_SAMOA, late, "2019-07-31 23:59:30 Some(-11.0)");
    at(KIRITIMATI, late, "2019-07-31 23:59:30 Some(14.0)");
    at(BERLIN, late, "2019-07-31 23:59:30 Some(2.0)");
    // Samoa had daylight saving time then, and was on the other side of the date line before 2011-12-30.
    at(
        SAMOA,
        "2019:12:31 23:59:30",
        "2019-12-31 23:59:30 Some(14.0)",
    );
    at(
        SAMOA,
        "2011:07:31 23:59:30",
        "2011-07-31 23:59:30 Some(-11.0)",
    );
    at(
        BERLIN,
        "2019:12:31 23:59:30",
        "2019-12-31 23:59:30 Some(1.0)",
    );
}

#[test]
fn gps_time_gives_the_offset_when_there_is_no_position() {
    let late = || original("2019:07:31 23:59:30");
    check(
        &[late(), clock("2019:07:31", 11, 59, 28)],
        "2019-07-31 23:59:30 Some(12.0)",
    );
    check(
        &[late(), clock("2019:08:01", 10, 59, 30)],
        "2019-07-31 23:59:30 Some(-11.0)",
    );
    check(
        &[late(), clock("2019:07:31", 9, 59, 30)],
        "2019-07-31 23:59:30 Some(14.0)",
    );
    // The position takes precedence over an earlier GPS time; a GPS time from the day before is ignored.
    check(
        &[
            late(),
            clock("2019:07:31", 20, 59, 30),
            place(BERLIN.0, BERLIN.1),
        ],
        "2019-07-31 23:59:30 Some(2.0)",
    );
    check(
        &[late(), clock("2019:07:30", 9, 59, 30)],
        "2019-07-31 23:59:30 None",
    );
    // Without a position, the GPS time stays in UTC.
    check(
        &[clock("2019:07:31", 12, 0, 30), place(FIJI.0, FIJI.1)],
        "2019-08-01 00:00:30 Some(12.0)",
    );
    check(
        &[
            clock("2019:08:01", 10, 59, 30),
            place(AMERICAN_SAMOA.0, AMERICAN_SAMOA.1),
        ],
        "2019-07-31 23:59:30 Some(-11.0)",
    );
}

#[test]
fn each_date_has_an_offset_of_its_own() {
    let late = || original("2019:07:31 23:59:30");
    let offset = |tag, offset| vec![text(tag, offset)];
    let changed = || offset(Tag::OffsetTime, "+09:00");
    check(
        &[late(), changed(), offset(Tag::OffsetTimeOriginal, "-10:00")],
        "2019-07-31 23:59:30 Some(-10.0)",
    );
    // The offsets of the last change and of the scan do not apply to the capture time.
    check(
        &[
            late(),
            changed(),
            offset(Tag::OffsetTimeDigitized, "+05:00"),
        ],
        "2019-07-31 23:59:30 None",
    );
    check(
        &[late(), changed(), place(FIJI.0, FIJI.1)],
        "2019-07-31 23:59:30 Some(12.0)",
    );
    check(
        &[
            vec![text(Tag::DateTimeDigitized, "2019:07:31 23:59:30")],
            changed(),
            offset(Tag::OffsetTimeDigitized, "+05:30"),
        ],
        "2019-07-31 23:59:30 Some(5.5)",
    );
    // An offset from the camera is kept, whatever the position.
    check(
        &[
            late(),
            offset(Tag::OffsetTimeOriginal, "+01:00"),
            place(FIJI.0, FIJI.1),
        ],
        "2019-07-31 23:59:30 Some(1.0)",
    );
}

fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
    let length = (body.len() as u32 + 8).to_be_bytes();
    [&length[..], name, body].concat()
}

/// An empty video recorded at this time, with these boxes beside its header.
fn movie(utc_s: i64, boxes: &[Vec<u8>]) -> Vec<u8> {
    let created = u32::try_from(utc_s + 2_082_844_800).unwrap();
    let mut header = vec![0; 4];
    for word in [created, created, 600, 6000] {
        header.extend(word.to_be_bytes());
    }
    header.resize(100, 0);
    let moov = [boxed(b"mvhd", &header), boxes.concat()].concat();
    [boxed(b"ftyp", b"isom\0\0\0\0isom"), boxed(b"moov", &moov)].concat()
}

fn recorded_at(place: &str) -> Vec<u8> {
    let length = (place.len() as u16).to_be_bytes();
    boxed(
        b"udta",
        &boxed(
            b"\xa9xyz",
            &[&length[..], b"\x15\xc7", place.as_bytes()].concat(),
        ),
    )
}

fn apple(pairs: &[(&str, &str)]) -> Vec<u8> {
    let mut keys = [[0; 4], (pairs.len() as u32).to_be_bytes()].concat();
    let mut values = Vec::new();
    for (number, (key, text)) in (1_u32..).zip(pairs) {
        keys.extend(boxed(
            b"mdta",
            format!("com.apple.quicktime.{key}").as_bytes(),
        ));
        let data = [&[0, 0, 0, 1, 0, 0, 0, 0], text.as_bytes()].concat();
        values.extend(boxed(&number.to_be_bytes(), &boxed(b"data", &data)));
    }
    let boxes = [
        boxed(b"hdlr", &[0; 25]),
        boxed(b"keys", &keys),
        boxed(b"ilst", &values),
    ];
    boxed(b"meta", &boxes.concat())
}

#[test]
fn utc_video_times_are_converted_to_the_local_time_of_their_position() {
    fn check(name: &str, bytes: &[u8], expect: &str) -> Metadata {
        let metadata = House::new().import_one(name, bytes).metadata;
        assert_eq!(metadata.taken.source, TakenSource::Video);
        assert_eq!(shown(&metadata), expect, "{name}");
        metadata
    }
    // 2019-07-31 22:10:00.
    let utc_s = 1_564_611_000;
    check("a.mp4", &movie(utc_s, &[]), "2019-07-31 22:10:00 Some(0.0)");
    check(
        "VID_20190801_001000.mp4",
        &movie(utc_s, &[]),
        "2019-08-01 00:10:00 Some(2.0)",
    );
    let at = |place| movie(utc_s, &[recorded_at(place)]);
    let berlin = check(
        "a.mp4",
        &at("+52.5200+013.4000/"),
        "2019-08-01 00:10:00 Some(2.0)",
    );
    assert_eq!(berlin.position.map(|p| (p.lat, p.lon)), Some((52.52, 13.4)));
    check(
        "a.mp4",
        &at("-16.8000+179.9900/"),
        "2019-08-01 10:10:00 Some(12.0)",
    );
    check(
        "a.mp4",
        &at("-14.2800-170.7000/"),
        "2019-07-31 11:10:00 Some(-11.0)",
    );
    check(
        "a.mp4",
        &at("+01.8700-157.4000/"),
        "2019-08-01 12:10:00 Some(14.0)",
    );
    check(
        "a.mp4",
        &at("+00.0000+000.0000/"),
        "2019-07-31 22:10:00 Some(0.0)",
    );
    let keys = [
        ("creationdate", "2019-08-01T00:09:58+0200"),
        ("location.ISO6709", "-16.8000+179.9900+012.500/"),
        ("make", "Apple"),
        ("model", "iPhone 12"),
    ];
    // Apple's key has an offset, which is kept whatever the position.
    let iphone = check(
        "a.mov",
        &movie(utc_s, &[apple(&keys)]),
        "2019-08-01 00:09:58 Some(2.0)",
    );
    assert_eq!(iphone.altitude_m, Some(12.5));
    assert_eq!(
        (iphone.camera_make.as_str(), iphone.camera_model.as_str()),
        ("Apple", "iPhone 12")
    );
}

/// Imports a file with this modification time.
fn last_changed(house: &House, name: &str, bytes: &[u8], unix_s: u64) -> Metadata {
    let path = house.put(name, bytes);
    let time = std::time::UNIX_EPOCH + std::time::Duration::from_secs(unix_s);
    let file = std::fs::File::options().write(true).open(&path).unwrap();
    file.set_modified(time).unwrap();
    drop(file);
    house.import(&[path]).ready.remove(0).metadata
}

/// WhatsApp and others write only the date in file names.
#[test]
fn a_date_in_the_file_name_has_no_time_of_day() {
    // 2019-07-21 00:00:00.
    let midnight_s = 1_563_667_200;
    // Every hour of that day can be noon in some time zone.
    for hour in (0..24).step_by(harness::size(7, 1)) {
        let name = format!("VID-20190721-WA{hour:04}.mp4");
        let bytes = movie(midnight_s + hour * 3600 + 30, &[]);
        let metadata = House::new().import_one(&name, &bytes).metadata;
        assert_eq!(metadata.taken.source, TakenSource::Video);
        assert_eq!(
            shown(&metadata),
            format!("2019-07-21 {hour:02}:00:30 Some(0.0)")
        );
    }
    let house = House::new();
    let check = |name: &str, utc_s, expect: &str| {
        let metadata = house.import_one(name, &movie(utc_s, &[])).metadata;
        assert_eq!(shown(&metadata), expect, "{name}");
    };
    // The date is the local one, which may differ from the date in UTC.
    let late_s = midnight_s + 22 * 3600;
    check(
        "VID-20190722-WA0001.mp4",
        late_s,
        "2019-07-22 00:00:00 None",
    );
    let early_s = midnight_s + 3 * 3600;
    check("2019-07-20.mp4", early_s, "2019-07-20 00:00:00 None");
    // Forwarded long after it was taken.
    let old_s = midnight_s - 9 * 86_400;
    check(
        "VID-20190721-WA0002.mp4",
        old_s,
        "2019-07-12 00:00:00 Some(0.0)",
    );
}

#[test]
fn a_date_in_the_file_name_is_superseded_by_a_time_on_the_same_day() {
    let house = House::new();
    let evening_s = 1_563_739_230; // 2019-07-21 20:00:30.
    let picture = |n: usize| jpeg(&quarters(64 + n, 48), 64 + n, 48);
    let json = format!(
        r#"{{"title": "IMG-20190721-WA0001.jpg", "photoTakenTime": {{"timestamp": "{evening_s}"}}, "url": "https://photos.google.com/photo/x"}}"#
    );
    house.put("IMG-20190721-WA0001.jpg.json", json.as_bytes());
    let years_later_s = 1_600_000_000;
    let check = |name: &str, bytes: &[u8], changed_s, source, expect: &str| {
        let metadata = last_changed(&house, name, bytes, changed_s);
        assert_eq!(
            (metadata.taken.source, shown(&metadata).as_str()),
            (source, expect)
        );
    };
    check(
        "IMG-20190721-WA0001.jpg",
        &picture(1),
        years_later_s,
        TakenSource::Takeout,
        "2019-07-21 20:00:30 Some(0.0)",
    );
    let written = exif_block(&[text(Tag::DateTime, "2019:07:21 20:15:00")]);
    check(
        "IMG-20190721-WA0002.jpg",
        &with_exif(&picture(2), &written),
        years_later_s,
        TakenSource::ExifModified,
        "2019-07-21 20:15:00 None",
    );
    check(
        "IMG-20190721-WA0003.jpg",
        &picture(3),
        evening_s,
        TakenSource::FileName,
        "2019-07-21 20:00:30 Some(0.0)",
    );
    // The time of day is unknown, but the date is kept.
    check(
        "IMG-20190721-WA0004.jpg",
        &picture(4),
        years_later_s,
        TakenSource::FileName,
        "2019-07-21 00:00:00 None",
    );
}
