//! Every way out with every kind of file. exiftool says what the copies contain.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::library::{Household, Node, ran};
use harness::tools::project;
use serde_json::{Value, json};

use super::{download, edit, export, files, import, make, paths, tag, unzip};
use crate::sharing::links::{Visitor, link};

/// How the copies travel. Dragging writes a folder, and sending, copying and printing fetch single files.
#[derive(Clone, Copy, Debug)]
enum Way {
    Folder(&'static str),
    Single(&'static str),
    Zip(&'static str),
    Link(&'static str),
    LinkZip,
}

/// Each way, with whether its copies have the place, and whether its pictures have people.
#[rustfmt::skip]
const WAYS: [(Way, bool, bool); 11] = [
    (Way::Folder("--jpeg --size 64 --clean-videos"),                 false, false),
    (Way::LinkZip,                                                   false, false),
    (Way::Link("download"),                                          false, false),
    (Way::Link("screen"),                                            false, false),
    (Way::Folder("--jpeg --clean-videos --with-people"),             false, true),
    (Way::Folder("--jpeg --clean-videos --with-place"),              true,  false),
    (Way::Single("format=jpeg&clean_videos=true"),                   false, false),
    (Way::Zip(r#"{ "format": "jpeg", "clean_videos": true }"#),      false, false),
    (Way::Folder(""),                                                true,  true),
    (Way::Single(""),                                                true,  true),
    (Way::Zip("{}"),                                                 true,  true),
];

const SECRETS: &str = "-xmp:GPSLatitude=43.77 -xmp:GPSLongitude=11.25 -PersonInImage=Annabel -xmp:City=Fiesole -xmp:Subject=Annabel";
const IN_EXIF: &str =
    "-GPSLatitude=43.77 -GPSLatitudeRef=N -GPSLongitude=11.25 -GPSLongitudeRef=E -Artist=Annabel";

/// A position as AVCHD camcorders write it into the picture stream.
const USER_DATA: &[u8] =
    b"\0\0\0\x01\x06\x05\x29\x17\xee\x8c\x60\xf8\x4d\x11\xd9\x8c\xd6\x08\0\x20\x0c\x9a\x66MDPM\x04\
    \xb1N   \xb2\0\x2b\0\x01\xb3\0\x2e\0\x01\xb4\0\x0c\0\x01\x80";

/// Writes a file of each kind, with a position and a person where it has a place for them.
fn every_kind(folder: &Path) {
    for ending in ["jpg", "png", "webp", "tif", "gif"] {
        make(&folder.join(format!("{ending}.{ending}")), "-frames:v 1");
    }
    for (hue, name) in ["edited", "year", "undated"].iter().enumerate() {
        make(
            &folder.join(format!("{name}.jpg")),
            &format!("-frames:v 1 -vf hue=h={hue}5"),
        );
    }
    fs::copy(
        project("tests/it/ingest/cases/heic-named-jpg/photo.heic"),
        folder.join("heic.heic"),
    )
    .unwrap();
    make(
        &folder.join("h264.mp4"),
        "-pix_fmt yuv420p -metadata location=+43.77+011.25/",
    );
    make(
        &folder.join("hevc.mov"),
        "-pix_fmt yuv420p -c:v libx265 -x265-params log-level=none -c:a pcm_s16le",
    );
    tag(
        folder,
        &format!("{SECRETS} {IN_EXIF} -DateTimeOriginal=2019-07-12T10:20:30"),
    );
    tag(&folder.join("undated.jpg"), "-DateTimeOriginal=");
    let [_, (_, raw), _] =
        harness::pictures::with_raw_and_video(&mut harness::prng::Prng::new(1), 1);
    fs::write(
        folder.join("raw.dng"),
        [raw, fs::read(folder.join("jpg.jpg")).unwrap()].concat(),
    )
    .unwrap();
    make(
        &folder.join("mjpeg.avi"),
        "-c:v mjpeg -c:a pcm_u8 -metadata comment=Annabel",
    );
    for (name, options) in [
        ("progressive", "-bf 0"),
        ("interlaced", "-bf 0 -flags +ildct+ilme"),
    ] {
        let stream = folder.with_file_name(format!("{name}.h264"));
        make(&stream, &format!("-pix_fmt yuv420p {options}"));
        fs::write(&stream, [USER_DATA, &fs::read(&stream).unwrap()].concat()).unwrap();
        let timed = stream.with_extension("mp4");
        let video = folder.join(format!("{name}.mts"));
        for (from, to) in [(&stream, &timed), (&timed, &video)] {
            ran(Command::new("ffmpeg")
                .args(["-nostdin", "-i"])
                .arg(from)
                .args(["-c", "copy"])
                .arg(to))
            .succeeded();
        }
        assert!(
            has_position(&judged(&video)[0]),
            "exiftool finds the position in {name}"
        );
    }
}

/// All that exiftool finds in each file.
fn judged(path: &Path) -> Vec<Value> {
    let read = ran(Command::new("exiftool")
        .args(["-j", "-n", "-a", "-ee3", "-G3", "-ext", "*"])
        .arg(path));
    serde_json::from_str(&read.stdout).unwrap()
}

fn has_position(tags: &Value) -> bool {
    tags.as_object()
        .unwrap()
        .keys()
        .any(|name| name.contains("GPS") || name.contains("Location"))
}

/// Fetches the copies of these photos into a folder.
fn fetch(
    way: Way,
    (home, node, visitor): (&Household, &Node, &Visitor),
    photos: &[Value],
    to: &str,
) {
    let folder = home.folder(to);
    fs::create_dir_all(&folder).unwrap();
    let each = |get: &dyn Fn(&str) -> Vec<u8>| {
        for id in photos.iter().map(|photo| photo["id"].as_str().unwrap()) {
            fs::write(folder.join(format!("{id}.copy")), get(id)).unwrap();
        }
    };
    match way {
        Way::Folder(words) => drop(export(
            home,
            to,
            &format!("--template {{id}}.{{ext}} {words}"),
        )),
        Way::Single(query) => each(&|id| {
            node.client()
                .get(&format!("/api/v1/photos/{id}/export?{query}"))
                .is(200)
                .body
        }),
        Way::Link(version) => each(&|id| visitor.photo(id, version).is(200).body),
        Way::LinkZip => drop(unzip(
            &visitor.ask("GET", "/download", b"").is(200).body,
            &folder,
        )),
        Way::Zip(files) => {
            let body = json!({ "query": "", "files": files.parse::<Value>().unwrap() });
            unzip(&download(&node.client(), &body), &folder);
        }
    }
}

/// The record of a copy, which is named after its id or its original.
fn record_of<'a>(tags: &Value, photos: &'a [Value]) -> Option<&'a Value> {
    let name = Path::new(tags["SourceFile"].as_str()?)
        .file_stem()?
        .to_str()?;
    let is_it = |photo: &&Value| {
        name.contains(&photo["id"].as_str().unwrap()[..8])
            || photo["name"]
                .as_str()
                .unwrap()
                .starts_with(&format!("{name}."))
    };
    photos.iter().find(is_it)
}

/// Expects the known part of the date, to the second, and none for an undated photo.
fn assert_dated(tags: &Value, photo: &Value) {
    let digits = |value: &Value| -> String {
        value
            .to_string()
            .chars()
            .filter(char::is_ascii_digit)
            .take(14)
            .collect()
    };
    let is_undated = photo["taken_by_hand"] == false
        && ["file_time", "exif_modified"].contains(&photo["taken_source"].as_str().unwrap());
    let known = match photo["taken_precision"].as_str() {
        _ if is_undated => 0,
        Some("year") => 4,
        Some("month") => 6,
        Some("day") => 8,
        _ => 14,
    };
    let date = ["DateTimeOriginal", "ContentCreateDate", "CreateDate"]
        .iter()
        .find_map(|name| tags.get(format!("Main:{name}")));
    let date = date.map(digits).unwrap_or_default();
    assert_eq!(
        format!("{date:0<14}"),
        format!("{:0<14.known$}", digits(&photo["taken_at"])),
        "{}: {tags}",
        photo["name"]
    );
}

/// Shares all photos, and returns their records.
fn shared(home: &Household, node: &Node) -> (Visitor, Vec<Value>) {
    let all =
        json!({ "query": "", "change": { "add_albums": ["Lake"], "add_people": ["Annabel"] } });
    let _ = node.client().send("POST", "/api/v1/edits", &all).is(200);
    let found = node.client().get("/api/v1/search?limit=1000").json();
    let record = |photo: &Value| {
        node.client()
            .get(&format!("/api/v1/photos/{}", photo["id"].as_str().unwrap()))
            .json()
    };
    let photos = found["photos"]
        .as_array()
        .unwrap()
        .iter()
        .map(record)
        .collect();
    (
        Visitor::of(node, &link(home, node, json!({})).0, None),
        photos,
    )
}

#[test]
fn each_way_keeps_what_its_purpose_allows_of_each_kind_of_file() {
    let home = Household::found();
    every_kind(&home.folder("in"));
    import(&home, &home.folder("in"));
    let node = home.serve();
    let originals = files(&home.folder("in"));
    edit(
        &home,
        "edited.jpg",
        &json!({ "adjustments": { "rotate": 90 }, "taken_at": "1985-03-02T15:00:00+01:00" }),
    );
    edit(
        &home,
        "year.jpg",
        &json!({ "adjustments": { "rotate": 90 }, "taken_at": "1965" }),
    );
    edit(
        &home,
        "undated.jpg",
        &json!({ "adjustments": { "rotate": 90 } }),
    );
    edit(&home, "mjpeg.avi", &json!({ "taken_at": "2004-08" }));
    let (visitor, photos) = shared(&home, &node);
    for (number, (way, place, people)) in WAYS.into_iter().enumerate() {
        let to = format!("out-{number}");
        fetch(way, (&home, &node, &visitor), &photos, &to);
        let copies = judged(&home.folder(&to));
        assert_eq!(
            copies.len(),
            originals.len(),
            "{way:?}: {:?}",
            paths(&home.folder(&to))
        );
        for tags in copies {
            let photo = record_of(&tags, &photos).unwrap();
            let name = photo["name"].as_str().unwrap();
            let bytes = fs::read(tags["SourceFile"].as_str().unwrap()).unwrap();
            if place && people && photo["adjusted"].is_null() {
                assert!(bytes == originals[name], "{way:?} changes {name}");
                continue;
            }
            let text = String::from_utf8_lossy(&bytes);
            let is_video = photo["kind"] == "video";
            assert_eq!(
                (
                    has_position(&tags),
                    text.contains("Annabel"),
                    text.contains("Fiesole"),
                    text.contains("MDPM")
                ),
                (
                    place && !photo["position"].is_null(),
                    people && !is_video,
                    place && people,
                    false
                ),
                "{way:?} of {name}: {tags}"
            );
            // The video for the player is not offered as a file.
            if !(is_video && matches!(way, Way::Link("screen"))) {
                assert_dated(&tags, photo);
            }
        }
    }
}

#[test]
fn copies_of_public_photos_have_their_date_and_no_place_or_person() {
    let public = project("../shared/public-photos").join(harness::size("exiftool", ""));
    if !public.is_dir() {
        return harness::skip::because("there are no public photos");
    }
    assert_copies_keep_only_their_date(&public);
}

#[test]
fn copies_of_debians_photos_have_their_date_and_no_place_or_person() {
    if let Some(folder) = harness::tools::real_photos() {
        assert_copies_keep_only_their_date(&folder);
    }
}

fn assert_copies_keep_only_their_date(folder: &Path) {
    let home = Household::found();
    // Some of the files are damaged or empty.
    let _ = home.run(["import", folder.to_str().unwrap()]);
    let node = home.serve();
    let (visitor, photos) = shared(&home, &node);
    for (number, (way, ..)) in WAYS.into_iter().enumerate().take(harness::size(1, 2)) {
        let to = format!("out-{number}");
        fetch(way, (&home, &node, &visitor), &photos, &to);
        let copies = judged(&home.folder(&to));
        assert!(copies.len() > photos.len() / 2);
        for tags in copies {
            let text = tags.to_string();
            assert!(
                !has_position(&tags)
                    && !["Annabel", "Region", "Artist"]
                        .iter()
                        .any(|word| text.contains(word)),
                "{text}"
            );
            if let Some(photo) = record_of(&tags, &photos).filter(|photo| photo["kind"] != "file") {
                assert_dated(&tags, photo);
            }
        }
    }
}
