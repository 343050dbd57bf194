//! Files of old cameras and programs, and exports of services, as a family's archive has them.

use std::fs;

use ::exif::Tag;
use kinfolio_ingest_pipeline::Prepared;
use kinfolio_metadata::TakenSource;
use kinfolio_metadata::Variant;
use kinfolio_stores::PreviewSize;

use crate::fixtures::{
    House, corners, exif_block, jpeg, jpeg_with_fields, quarters, rejected, text,
};

/// What was found, as far as it is not the default.
fn summary(photo: &Prepared) -> String {
    let metadata = &photo.metadata;
    let described = &photo.described;
    let mut parts = vec![photo.name.clone()];
    parts.extend(
        (metadata.taken.source != TakenSource::FileTime)
            .then(|| format!("{:.16}", metadata.taken.at.to_string())),
    );
    parts.extend(
        described
            .caption
            .iter()
            .map(|caption| format!("'{caption}'")),
    );
    parts.extend(described.tags.iter().map(|tag| format!("#{tag}")));
    parts.extend(described.albums.iter().map(|album| format!("in {album}")));
    parts.extend(described.people.iter().map(|name| format!("with {name}")));
    parts.extend(described.rating.map(|stars| format!("{stars} stars")));
    parts.extend(described.favorite.then(|| "favourite".to_owned()));
    parts.extend(described.hidden.then(|| "hidden".to_owned()));
    parts.extend(
        described
            .adjustments
            .map(|adjusted| format!("turned {}", adjusted.turns)),
    );
    parts.extend(
        metadata
            .position
            .map(|at| format!("at {:.1},{:.1}", at.lat, at.lon)),
    );
    parts.join(", ")
}

/// Imports a folder. A file without content is a picture of its own, and a database is given as SQL.
fn imported(files: &[(&str, &str)]) -> (Vec<String>, Vec<(String, String)>) {
    let house = House::new();
    for (number, (name, content)) in files.iter().enumerate() {
        let width = 16 + number;
        let is_database = content.starts_with("CREATE");
        let bytes = if content.is_empty() {
            jpeg(&quarters(width, 16), width, 16)
        } else {
            content.as_bytes().to_vec()
        };
        let path = house.put(name, if is_database { &[] } else { &bytes });
        if is_database {
            rusqlite::Connection::open(path)
                .unwrap()
                .execute_batch(content)
                .unwrap();
        }
    }
    let import = house.import(&[house.inbox()]);
    let shown = import
        .ready
        .iter()
        .filter(|file| file.metadata.grouping.variant != Variant::Notes);
    let mut found: Vec<_> = shown.map(summary).collect();
    found.sort();
    let advice = import
        .ready
        .iter()
        .filter_map(|file| Some((file.name.clone(), file.advice.as_ref()?.to_string())));
    (found, advice.chain(rejected(&import)).collect())
}

const LIGHTROOM: &str = "CREATE TABLE AgLibraryRootFolder (id_local, absolutePath, name, relativePathFromCatalog);
    INSERT INTO AgLibraryRootFolder VALUES (1, 'D:/Pictures/', 'Pictures', NULL);
    CREATE TABLE AgLibraryFolder (id_local, pathFromRoot, rootFolder);
    INSERT INTO AgLibraryFolder VALUES (2, '2014/', 1);
    CREATE TABLE AgLibraryFile (id_local, folder, idx_filename);
    INSERT INTO AgLibraryFile VALUES (3, 2, 'a.jpg');
    CREATE TABLE Adobe_images (id_local, rootFile, rating, captureTime);
    INSERT INTO Adobe_images VALUES (4, 3, 5.0, '2014-01-01T10:00:00'), (9, 3, 2.0, NULL);
    CREATE TABLE AgLibraryKeyword (id_local, name, parent, keywordType);
    INSERT INTO AgLibraryKeyword VALUES (1, NULL, NULL, NULL), (2, 'Feasts', 1, NULL), (3, 'New Year', 2, NULL),
        (4, 'Anna', 1, 'person');
    CREATE TABLE AgLibraryKeywordImage (image, tag);
    INSERT INTO AgLibraryKeywordImage VALUES (4, 3), (4, 4);
    CREATE TABLE AgLibraryIPTC (image, caption);
    INSERT INTO AgLibraryIPTC VALUES (4, 'Fireworks');
    CREATE TABLE AgLibraryCollection (id_local, name, creationId, systemOnly);
    INSERT INTO AgLibraryCollection VALUES (1, 'Best', 'com.adobe.ag.library.collection', 0.0),
        (2, 'quick collection', 'com.adobe.ag.library.collection', 1.0);
    CREATE TABLE AgLibraryCollectionImage (collection, image);
    INSERT INTO AgLibraryCollectionImage VALUES (1, 9), (2, 4);";

const SHOTWELL: &str = "CREATE TABLE PhotoTable (id, filename, title, comment, event_id, flags, rating);
    INSERT INTO PhotoTable VALUES (26, '/home/nobody-here/Pictures/a.jpg', 'At the lake', NULL, 1, 0, 4),
        (27, '/home/nobody-here/Pictures/b.jpg', NULL, NULL, -1, 4, 0);
    CREATE TABLE VideoTable (id, filename, title, comment, event_id, flags, rating);
    CREATE TABLE EventTable (id, name);
    INSERT INTO EventTable VALUES (1, 'Summer');
    CREATE TABLE TagTable (name, photo_id_list);
    INSERT INTO TagTable VALUES ('/Things/Boats', 'thumb000000000000001a,');";

const ICLOUD: &str = "imgName,fileChecksum,favorite,hidden,deleted,originalCreationDate\n\
    a.JPG,x,yes,no,no,\"Sunday June 4,2017 1:11 PM GMT\"\nb.JPG,x,no,yes,no,\nc.JPG,x,no,no,yes,\n";
const ICLOUD_FROM_EXCEL: &str = "\u{feff}imgName;favorite;hidden;deleted;originalCreationDate\r\n\
    d, e.JPG;no;no;no;04.06.2017 13:12\r\n";
const FACEBOOK: &str = r#"{"name": "S\u00c3\u00bcden",
    "photos": [{"uri": "your_facebook_activity/posts/media/S_1/9.jpg",
    "creation_timestamp": 1344168000, "title": "S\u00c3\u00bcden", "description": "First @[1:2048:swim]"}]}"#;
const INSTAGRAM: &str = r#"[{"title": "Two days", "media": [{"uri": "media/posts/201208/9.jpg", "title": "",
    "creation_timestamp": 1344168000,
    "media_metadata": {"photo_metadata": {"exif_data": [{"latitude": "64.1", "longitude": -21.9}]}}}]}]"#;
const FLICKR: &str = r#"{"id": "5550001111", "name": "The swing", "description": "", "tags": [{"tag": "garden"}],
    "date_taken": "2006-05-20 15:00:00", "geo": [{"latitude": "52520008", "longitude": "13404954"}]}"#;

/// The files of an archive, and what is imported of them.
type Case = (
    &'static [(&'static str, &'static str)],
    &'static [&'static str],
);

const CASES: [Case; 13] = [
    (
        &[
            ("iCloud Photos Part 1 of 2/Photos/Photo Details.csv", ICLOUD),
            ("iCloud Photos Part 1 of 2/Photos/a.JPG", ""),
            ("iCloud Photos Part 1 of 2/Photos/b.JPG", ""),
            ("iCloud Photos Part 1 of 2/Photos/c.JPG", ""),
            (
                "iCloud Photos Part 1 of 2/Albums/Ski.csv",
                "Images\na.JPG\n\"d, e.JPG\"\n",
            ),
            (
                "iCloud Photos Part 1 of 2/Memories/Spring.csv",
                "imageName\na.JPG\n",
            ),
            (
                "iCloud Photos Part 2 of 2/Photos/Photo Details-1.csv",
                ICLOUD_FROM_EXCEL,
            ),
            ("iCloud Photos Part 2 of 2/Photos/d, e.JPG", ""),
        ],
        &[
            "a.JPG, 2017-06-04T13:11, in Ski, favourite",
            "b.JPG, #Hidden, hidden",
            "d, e.JPG, 2017-06-04T13:12, in Ski",
        ],
    ),
    (
        &[
            ("1/your_facebook_activity/posts/album/0.json", FACEBOOK),
            ("1/your_facebook_activity/events.json", "{}"),
            ("2/your_facebook_activity/posts/media/S_1/9.jpg", ""),
        ],
        &["9.jpg, 2012-08-05T12:00, 'First swim', in Süden"],
    ),
    (
        &[
            ("your_instagram_activity/content/posts_1.json", INSTAGRAM),
            ("media/posts/201208/9.jpg", ""),
        ],
        &["9.jpg, 2012-08-05T12:00, 'Two days', at 64.1,-21.9"],
    ),
    (
        &[
            ("part1/photo_5550001111.json", FLICKR),
            (
                "part1/albums.json",
                r#"{"albums": [{"title": "Home", "photos": ["5550001111"]}]}"#,
            ),
            ("part1/account_profile.json", "{}"),
            ("data-download-1/swing_5550001111_o.jpg", ""),
        ],
        &["swing_5550001111_o.jpg, 2006-05-20T15:00, 'The swing', #garden, in Home, at 52.5,13.4"],
    ),
    (
        &[
            ("facebook-ideas/list.json", "{}"),
            ("albums.json", "[1]"),
            ("iCloud Drive/Tax/sums.csv", "a,b\n"),
        ],
        &["albums.json", "list.json", "sums.csv"],
    ),
    (
        &[
            ("Pictures/2014/a.jpg", ""),
            ("Lightroom/Catalog.lrcat", LIGHTROOM),
            ("Lightroom/Catalog.lrcat.lock", "1"),
        ],
        &["a.jpg, 2014-01-01T10:00, 'Fireworks', #Feasts/New Year, in Best, with Anna, 5 stars"],
    ),
    (
        &[
            ("Pictures/a.jpg", ""),
            ("Pictures/b.jpg", ""),
            (".local/share/shotwell/data/photo.db", SHOTWELL),
        ],
        &["a.jpg, 'At the lake', #Things/Boats, in Summer, 4 stars"],
    ),
    (
        &[
            (
                "contacts.xml",
                r#"<contacts><contact id="B2" name="Ben &amp; Co"/></contacts>"#,
            ),
            ("old/.picasa.ini", "[Contacts2]\na1=Anna;;\n"),
            (
                "old/May/.picasa.ini",
                "[a.jpg]\rrotate=rotate(3)\rfaces=rect64(1),a1;rect64(2),b2\r",
            ),
            ("old/May/a.jpg", ""),
        ],
        &["a.jpg, with Anna, with Ben & Co, turned 3", "contacts.xml"],
    ),
    (
        &[
            ("iPhoto/Originals/a.jpg", ""),
            ("iPhoto/Data/a.jpg", ""),
            ("iPhoto/Library6.iPhoto", "1"),
            ("Data/b.jpg", ""),
        ],
        &["a.jpg", "b.jpg"],
    ),
    (
        &[
            ("A.aplibrary/Masters/a.jpg", ""),
            ("A.aplibrary/Thumbnails/a.jpg", ""),
            ("A.aplibrary/B.approject/b.jpg", ""),
        ],
        &["a.jpg", "b.jpg"],
    ),
    (
        &[
            ("VIDEO_TS/VIDEO_TS.IFO", "1"),
            ("VIDEO_TS/VTS_01_0.BUP", "2"),
            ("VIDEO_TS/VTS_01_1.VOB", "film"),
        ],
        &["VTS_01_1.VOB"],
    ),
    (
        &[
            ("photo_4@02-08-2019_09-01-44.jpg", ""),
            ("photo_4@02-08-2019_09-01-44_thumb.jpg", ""),
        ],
        &["photo_4@02-08-2019_09-01-44.jpg, 2019-08-02T09:01"],
    ),
    (
        &[("green.jpg", ""), ("green_thumb.jpg", "")],
        &["green.jpg", "green_thumb.jpg"],
    ),
];

#[test]
fn exports_and_libraries_give_their_details_and_show_none_of_their_own_files() {
    for (files, expected) in CASES {
        let (found, rejected) = imported(files);
        assert_eq!(found, expected);
        assert_eq!(rejected, [], "{expected:?}");
    }
}

#[test]
fn what_cannot_be_used_is_named_and_the_rest_counts() {
    let (found, rejected) = imported(&[
        (
            "iCloud Photos/Photos/Photo Details.csv",
            "imgName,hidden,originalCreationDate\na.jpg,yes,3/9/2019 9:00\n",
        ),
        ("iCloud Photos/Photos/a.jpg", ""),
        (
            "iCloud Photos/Photos/Photo Details-1.csv",
            "imgName,hidden\nb.jpg,kyllä\n",
        ),
        ("Later.lrcat", "CREATE TABLE other (id);"),
        ("photo_5550001111.json", "{\"id\": "),
    ]);
    assert_eq!(found, ["a.jpg, #Hidden, hidden"]);
    let reasons = format!("{rejected:?}");
    for cause in [
        "dates such as 3/9/2019 9:00 are not clear",
        "a version of its program that Kinfolio does not know",
        "kyllä is neither yes nor no",
        "EOF while parsing",
    ] {
        assert!(reasons.contains(cause), "{reasons}");
    }
}

#[test]
fn the_date_of_a_service_does_not_replace_that_of_the_camera() {
    let house = House::new();
    house.put("iCloud/Photos/Photo Details.csv", ICLOUD.as_bytes());
    // A watched folder gives only the photo, as this does.
    let photo = house.put(
        "iCloud/Photos/a.JPG",
        &jpeg_with_fields(&[text(Tag::DateTimeOriginal, "2017:06:04 15:11:30")]),
    );
    assert_eq!(
        summary(&house.import(&[photo]).ready[0]),
        "a.JPG, 2017-06-04T15:11, favourite"
    );
}

fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
    [&(body.len() as u32 + 8).to_be_bytes(), &name[..], body].concat()
}

/// A video whose header has 07:45 on 25 December 2019.
fn movie(more: &[u8]) -> Vec<u8> {
    let header = [0, 3_660_104_700, 0, 1000, 1000_u32]
        .map(u32::to_be_bytes)
        .concat();
    [
        boxed(b"ftyp", b"isom\0\0\0\0"),
        boxed(b"moov", &[more, &boxed(b"mvhd", &header)].concat()),
    ]
    .concat()
}

#[test]
fn videos_have_the_clock_of_their_camera() {
    let own = |name, body: &[u8]| movie(&boxed(b"udta", &boxed(name, body)));
    let canon = b"\x85\xc0\xb6\x87\x82\x0f\x11\xe0\x81\x11\xf4\xce\x46\x2b\x6a\x48";
    let thumbnail = jpeg_with_fields(&[text(Tag::DateTimeOriginal, "2019:12:25 08:45:00")]);
    let mut tape = [
        &b"RIFF\0\0\0\0AVI IDIT\x0a\0\0\x002009-01-01\x1f\x07\0"[..],
        &[0xFF; 77],
        b"\x3f\x07\0",
    ]
    .concat();
    tape.extend(
        [
            &[0xFF; 160][..],
            b"\x62\xff\xd6\xe8\x99\x63\xff\x80\x85\xd4",
            &[0xFF; 240],
        ]
        .concat(),
    );
    let house = House::new();
    house.put("e.MOI", b"V6\0\0\x01\x16\x07\xd8\x07\x13\x0f\x2a\x2e\xe0");
    let cases = [
        (
            "nikon.mov",
            own(b"NCDT", b"NIKON\0 2019:12:25 07:30:00\0"),
            "2019-12-25T07:30:00-00:00",
        ),
        (
            "canon.mp4",
            movie(&boxed(
                b"uuid",
                &[canon, &boxed(b"CNTH", &thumbnail)[..]].concat(),
            )),
            "2019-12-25T08:45:00-00:00",
        ),
        (
            "gopro.mp4",
            own(b"FIRM", b"HD5.02"),
            "2019-12-25T07:45:00-00:00",
        ),
        (
            "new-gopro.mp4",
            own(b"GPMF", b"TZONs"),
            "2019-12-25T07:45:00+00:00",
        ),
        ("phone.mp4", movie(b""), "2019-12-25T07:45:00+00:00"),
        ("tape.avi", tape, "1999-08-16T14:05:00-00:00"),
        (
            "e.MOD",
            b"\0\0\x01\xba".to_vec(),
            "2008-07-19T15:42:12-00:00",
        ),
    ];
    for (name, bytes, expected) in cases {
        assert_eq!(
            house.import_one(name, &bytes).metadata.taken.at.to_string(),
            expected,
            "{name}"
        );
    }
}

/// A file of Photoshop with four coloured quarters. Packed rows have two runs.
fn photoshop(is_packed: bool) -> Vec<u8> {
    let pixels = quarters(64, 48);
    let rows = (0..3).flat_map(|plane| {
        pixels
            .chunks(64 * 3)
            .map(move |row| Vec::from_iter(row.iter().skip(plane).step_by(3).copied()))
    });
    let rows = rows.flat_map(|row| {
        if is_packed {
            vec![225, row[0], 225, row[63]]
        } else {
            row
        }
    });
    let mut file = b"8BPS\0\x01\0\0\0\0\0\0\0\x03\0\0\0\x30\0\0\0\x40\0\x08\0\x03".to_vec();
    file.extend([0; 13].into_iter().chain([u8::from(is_packed)]));
    file.extend(
        [0, 4]
            .repeat(if is_packed { 3 * 48 } else { 0 })
            .into_iter()
            .chain(rows),
    );
    file
}

fn tiff_with_thumbnail_first() -> Vec<u8> {
    use tiff::encoder::{TiffEncoder, colortype::RGB8};

    let mut file = std::io::Cursor::new(Vec::new());
    let mut encoder = TiffEncoder::new(&mut file).unwrap();
    let mut small = encoder.new_image::<RGB8>(8, 6).unwrap();
    small
        .encoder()
        .write_tag(tiff::tags::Tag::NewSubfileType, 1_u32)
        .unwrap();
    small.write_data(&[0; 8 * 6 * 3]).unwrap();
    encoder
        .write_image::<RGB8>(64, 48, &quarters(64, 48))
        .unwrap();
    file.into_inner()
}

fn with_trailer_of_samsung(picture: &[u8]) -> Vec<u8> {
    let directory = [0x6a, 1, 0x0a01_0000, 4, 4_u32]
        .map(u32::to_le_bytes)
        .concat();
    [
        picture,
        b"dataSEFH",
        &directory,
        &24_u32.to_le_bytes(),
        b"SEFT",
    ]
    .concat()
}

/// As some of Samsung's phones write it.
fn with_zeros_in_scan_header(picture: &[u8]) -> Vec<u8> {
    let scan = picture
        .windows(2)
        .position(|marker| marker == b"\xff\xda")
        .unwrap();
    let mut changed = picture.to_vec();
    assert_eq!(std::mem::take(&mut changed[scan + 12]), 63);
    changed
}

#[test]
fn unusual_pictures_are_shown_whole_and_without_a_warning() {
    let house = House::new();
    let plain = jpeg(&quarters(64, 48), 64, 48);
    for (name, bytes) in [
        ("plain.psd", photoshop(false)),
        ("packed.psd", photoshop(true)),
        ("scan.tif", tiff_with_thumbnail_first()),
        ("samsung.jpg", with_zeros_in_scan_header(&plain)),
        (
            "panorama.jpg",
            with_trailer_of_samsung(&plain[..plain.len() - 2]),
        ),
    ] {
        let photo = house.import_one(name, &bytes);
        let seen = (
            photo.metadata.width,
            corners(&house.preview(&photo, PreviewSize::Large)),
        );
        assert_eq!(
            (seen, photo.metadata.warnings),
            ((64, "rgbw".to_owned()), Vec::new()),
            "{name}"
        );
    }
    let packed = photoshop(true);
    for (name, bytes) in [
        ("cut.psd", &packed[..packed.len() - 9]),
        (
            "cut.jpg",
            &with_trailer_of_samsung(&plain[..plain.len() - 40]),
        ),
    ] {
        assert!(
            !house.import_one(name, bytes).metadata.warnings.is_empty(),
            "{name}"
        );
    }
}

#[test]
fn a_date_is_found_behind_pointers_of_other_types() {
    for kind in [9, 13] {
        let mut block = exif_block(&[text(Tag::DateTimeOriginal, "2019:05:24 10:00:00")]);
        let at = block
            .windows(3)
            .position(|entry| entry == b"\x69\x87\x04")
            .unwrap();
        block[at + 2] = kind;
        let house = House::new();
        fs::write(house.inbox().join("a.tif"), block).unwrap();
        assert_eq!(
            summary(&house.import(&[house.inbox()]).ready[0]),
            "a.tif, 2019-05-24T10:00"
        );
    }
}
