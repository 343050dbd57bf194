//! Tests of the metadata of videos.

use super::*;
use crate::taken;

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

fn itunes(items: &[(&[u8; 4], &str)]) -> Vec<u8> {
    let item = |(name, text): &(&[u8; 4], &str)| {
        boxed(
            name,
            &boxed(b"data", &[b"\0\0\0\x01\0\0\0\0", text.as_bytes()].concat()),
        )
    };
    let list = boxed(b"ilst", &Vec::from_iter(items.iter().flat_map(item)));
    boxed(
        b"meta",
        &[&[0; 4], &boxed(b"hdlr", &[0; 25])[..], &list].concat(),
    )
}

/// Windows' box with these tags and four stars.
fn xtra(tags: &[&str]) -> Vec<u8> {
    let sized = |body: &[u8]| [&(body.len() as u32 + 4).to_be_bytes(), body].concat();
    let property = |name: &str, values: Vec<Vec<u8>>| {
        let [length, count] =
            [name.len(), values.len()].map(|number| (number as u32).to_be_bytes());
        sized(&[&length, name.as_bytes(), &count, &values.concat()].concat())
    };
    let text = |tag: &&str| {
        sized(&Vec::from_iter([0, 8].into_iter().chain(
            tag.encode_utf16().chain([0]).flat_map(u16::to_le_bytes),
        )))
    };
    let tags = property("WM/Category", tags.iter().map(text).collect());
    let stars = property(
        "WM/SharedUserRating",
        vec![sized(b"\0\x13\x4b\0\0\0\0\0\0\0")],
    );
    boxed(b"Xtra", &[tags, stars].concat())
}

fn described(movie: &Movie) -> crate::Described {
    let sources = crate::details::DetailSources {
        embedded: crate::embedded::read_movie(movie).0,
        ..Default::default()
    };
    sources.united()
}

#[test]
fn tags_stars_and_texts_are_read_in_each_notation() {
    let user = |parts: &[Vec<u8>]| boxed(b"udta", &parts.concat());
    let windows = [
        itunes(&[(b"\xa9nam", "Steps"), (b"\xa9cmt", "At home")]),
        xtra(&["Zoë", "garden"]),
    ];
    let mac = [
        ("title", "Steps"),
        ("description", "At home"),
        ("keywords", "Zoë, garden"),
        ("rating.user", "4.0"),
    ];
    let classic = [
        user_data(b"\xa9nam", "Steps"),
        user_data(b"\xa9des", "At home"),
        boxed(b"\xa9key", b"\0\x0a\0\0Zo\x91,garden"),
    ];
    let of_3gpp = [
        boxed(b"titl", b"\0\0\0\0\x15\xc7Steps\0"),
        boxed(b"dscp", b"\0\0\0\0\x15\xc7At home\0"),
        boxed(b"kywd", b"\0\0\0\0\x15\xc7\x02\x05Zo\xc3\xab\0\x07garden\0"),
    ];
    for (part, stars) in [
        (user(&windows), Some(4)),
        (apple(&mac, b""), Some(4)),
        (user(&classic), None),
        (user(&of_3gpp), None),
    ] {
        let read = described(&movie(&[part]));
        assert_eq!(read.tags, ["Zoë", "garden"]);
        assert_eq!(
            (read.title.as_deref(), read.caption.as_deref(), read.rating),
            (Some("Steps"), Some("At home"), stars)
        );
    }
    let of_drone = user(&[itunes(&[(
        b"\xa9cmt",
        "DE=None, Type=Normal, HQ=Normal, Mode=P",
    )])]);
    assert_eq!(described(&movie(&[of_drone])).caption, None);
}

#[test]
fn tags_and_texts_of_megabytes_are_cut() {
    let long = "word ".repeat(1 << 20);
    let many = String::from_iter((0..500_000).map(|number| format!("{number},")));
    let keys = apple(
        &[
            ("keywords", &many),
            ("description", &long),
            ("model", &long),
        ],
        b"",
    );
    let read = movie(&[boxed(b"udta", &xtra(&[&long])), keys, mvhd(7)]);
    let described = described(&read);
    assert_eq!((described.tags.len(), described.tags[0].len()), (256, 199));
    assert_eq!(described.caption.unwrap().len(), 10_000);
    assert_eq!(
        (read.model.unwrap().len(), read.duration_ms),
        (199, Some(10_000))
    );
}

#[test]
fn cameras_are_read_from_their_makers_boxes() {
    let samsung = boxed(
        b"smta",
        &[&[0; 4], &boxed(b"mdln", b"SM-S911B")[..]].concat(),
    );
    let nikon = boxed(
        b"NCTG",
        b"\0\0\0\x01\0\x02\0\x06NIKON\0\0\0\0\x02\0\x02\0\x04Z 6\0",
    );
    // The start of a JPEG, and a TIFF directory with a short make and model.
    let picture = b"\xff\xd8\xff\xe1\0\x2eExif\0\0II*\0\x08\0\0\0\x02\0\
        \x0f\x01\x02\0\x04\0\0\0Cam\0\x10\x01\x02\0\x04\0\0\0One\0\0\0\0\0";
    for (part, expect) in [
        (boxed(b"PANA", picture), "Cam One"),
        (samsung, "samsung SM-S911B"),
        (boxed(b"NCDT", &nikon), "NIKON Z 6"),
        (boxed(b"CNMN", b"Canon EOS 80D\0"), " Canon EOS 80D"),
        (boxed(b"GPMF", b"MINFc\x01\0\x08HERO9\0\0\0"), "GoPro HERO9"),
    ] {
        let read = movie(&[boxed(b"udta", &part)]);
        assert_eq!(
            [read.make, read.model]
                .map(Option::unwrap_or_default)
                .join(" "),
            expect
        );
    }
}

#[test]
fn sonys_xml_gives_the_local_time_and_the_camera() {
    const LOCAL: &str = "2019-07-21T12:30:00-04:00";
    let xml = format!(
        r#"<?xml version="1.0"?><NonRealTimeMeta><CreationDate value="{LOCAL}"/><Device manufacturer="Sony" modelName="ILCE-7M4"/></NonRealTimeMeta>"#
    );
    let header = |seconds: u32| boxed(b"moov", &mvhd(2_082_844_800 + 1_563_726_600 + seconds));
    let of = |file: Vec<u8>| read(&mut io::Cursor::new(file)).unwrap().unwrap();
    let meta = boxed(
        b"meta",
        &[
            &[0; 4],
            &boxed(b"xml ", &[&[0; 4], xml.as_bytes(), b"\0"].concat())[..],
        ]
        .concat(),
    );
    let inside = of([header(0), meta].concat());
    assert_eq!(
        (inside.created, inside.model.as_deref()),
        (taken::from_iso(LOCAL), Some("ILCE-7M4"))
    );
    let with_file_beside = |seconds| {
        let mut movie = of(header(seconds));
        movie.take_beside(crate::containers::other_video::beside(xml.as_bytes()));
        movie
    };
    assert_eq!(with_file_beside(0), inside);
    // The file is from another card, on which a video had the same name.
    assert_eq!(with_file_beside(86_400), of(header(86_400)));
}
