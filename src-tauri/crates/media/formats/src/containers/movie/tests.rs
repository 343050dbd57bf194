//! Tests of the metadata of videos.

use super::*;

fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
    let mut out = (body.len() as u32 + 8).to_be_bytes().to_vec();
    out.extend(name);
    out.extend(body);
    out
}

fn mvhd(created: u32) -> Vec<u8> {
    let mut body = vec![0; 4];
    for word in [created, created, 600, 6000] {
        body.extend(word.to_be_bytes());
    }
    body.resize(100, 0);
    boxed(b"mvhd", &body)
}

fn movie(parts: &[Vec<u8>]) -> Movie {
    let mut file = boxed(b"ftyp", b"isom\0\0\0\0");
    file.extend(boxed(b"mdat", &[7; 1000]));
    file.extend(boxed(b"moov", &parts.concat()));
    read(&mut io::Cursor::new(file)).unwrap().unwrap()
}

fn user_data(name: &[u8; 4], text: &str) -> Vec<u8> {
    let length = (text.len() as u16).to_be_bytes();
    boxed(name, &[&length, b"\x15\xc7", text.as_bytes()].concat())
}

fn apple(pairs: &[(&str, &str)], prefix: &[u8]) -> Vec<u8> {
    let mut keys = [[0; 4], (pairs.len() as u32).to_be_bytes()].concat();
    let mut values = Vec::new();
    for (n, (key, text)) in pairs.iter().enumerate() {
        let key = format!("com.apple.quicktime.{key}");
        keys.extend(boxed(b"mdta", key.as_bytes()));
        let data = [&[0, 0, 0, 1, 0, 0, 0, 0], text.as_bytes()].concat();
        values.extend(boxed(&(n as u32 + 1).to_be_bytes(), &boxed(b"data", &data)));
    }
    let boxes = [
        boxed(b"hdlr", &[0; 25]),
        boxed(b"keys", &keys),
        boxed(b"ilst", &values),
    ];
    boxed(b"meta", &[prefix, &boxes.concat()].concat())
}

#[test]
fn the_movie_clock_is_utc_since_1904() {
    fn check(created: u32, expect: Option<i64>) {
        let movie = movie(&[mvhd(created)]);
        assert_eq!(movie.created, expect.map(Evidence::Instant));
        assert_eq!(movie.duration_ms, Some(10_000));
    }
    check(0, None);
    check(2_082_844_800 + 1_563_726_600, Some(1_563_726_600_000));
}

#[test]
fn position_and_camera_are_read_from_phone_videos() {
    let android = movie(&[
        mvhd(2_082_844_801),
        boxed(b"udta", &user_data(b"\xa9xyz", "+48.8577+002.2950/")),
    ]);
    let paris = Position {
        lat: 48.8577,
        lon: 2.295,
    };
    assert_eq!(android.position, Some(paris));
    assert_eq!(android.created, Some(Evidence::Instant(1000)));
    let pairs = [
        ("make", "Apple"),
        ("model", "iPhone 12"),
        ("location.ISO6709", "+48.8577+002.2950+035.100/"),
        ("creationdate", "2019-08-01T00:10:00+0200"),
    ];
    for prefix in [&b""[..], b"\0\0\0\0"] {
        let iphone = movie(&[mvhd(2_082_844_801), apple(&pairs, prefix)]);
        assert_eq!(iphone.make.as_deref(), Some("Apple"));
        assert_eq!(iphone.model.as_deref(), Some("iPhone 12"));
        assert_eq!(
            (iphone.position, iphone.altitude_m),
            (Some(paris), Some(35.1))
        );
        assert_eq!(iphone.created, taken::from_iso("2019-08-01T00:10:00+02:00"));
        // The order of the boxes does not matter.
        assert_eq!(movie(&[apple(&pairs, prefix), mvhd(2_082_844_801)]), iphone);
    }
}

#[test]
fn truncated_and_corrupted_movies_do_not_panic() {
    let pairs = [
        ("location.ISO6709", "+48.8577+002.2950/"),
        ("make", "Apple"),
    ];
    let place = boxed(b"udta", &user_data(b"\xa9xyz", "+48.8577+002.2950/"));
    let whole = boxed(b"moov", &[mvhd(7), place, apple(&pairs, b"")].concat());
    for at in 0..whole.len() {
        let mut bent = whole.clone();
        bent[at] ^= 0x81;
        for bytes in [&whole[..at], &bent] {
            // Part of the file is read, or nothing.
            let movie = read(&mut io::Cursor::new(bytes)).ok().flatten();
            let lat = movie
                .and_then(|movie| movie.position)
                .map(|place| place.lat);
            assert!(lat.is_none_or(|lat| lat.abs() <= 90.0), "{at}");
        }
    }
}

#[test]
fn positions_as_text() {
    fn check(text: &str, expect: Option<(f64, f64)>) {
        let found = place(text).map(|(position, _)| position);
        let near = |p: Position, (lat, lon): (f64, f64)| {
            (p.lat - lat).abs() < 1e-9 && (p.lon - lon).abs() < 1e-9
        };
        match (found, expect) {
            (Some(found), Some(expect)) => assert!(near(found, expect), "{text}: {found:?}"),
            (found, expect) => assert_eq!(found.is_some(), expect.is_some(), "{text}"),
        }
    }
    check("+27.5916+086.5640+8850/", Some((27.5916, 86.564)));
    check("-18.1416+178.4419/", Some((-18.1416, 178.4419)));
    check("+4830.0+00215.0/", Some((48.5, 2.25)));
    check("-483000-0021500.0CRSWGS_84/", Some((-48.5, -2.25)));
    check("+5.5-7.25", Some((5.5, -7.25)));
    check("+00.0000+000.0000/", None);
    check("+91.0000+000.0000/", None);
    check("+48.8577/", None);
    for broken in ["", "/", "+-", "++++", "+é+é", "-inf+nan", "+1.2.3+4"] {
        check(broken, None);
    }
}

#[test]
fn parsing_stops_cleanly_at_a_broken_box() {
    for bytes in [
        &b""[..],
        b"\0\0\0\x04moov",
        b"\xff\xff\xff\xffmoov\0\0\0\0mvhd",
        b"\0\0\0\x01moov\xff\xff\xff\xff\xff\xff\xff\xff",
        b"\0\0\0\x18moov\0\0\0\x10meta\0\0\0\x08keys",
        b"\0\0\0\x18moov\0\0\0\x10udta\0\0\0\x08\xa9xyz",
    ] {
        let read = read(&mut io::Cursor::new(bytes));
        let silent = |movie: Option<Movie>| movie.is_none_or(|movie| movie == Movie::default());
        assert!(read.is_err() || read.is_ok_and(silent), "{bytes:?}");
    }
}
