//! Files that belong together are one photo for people, and stay files for programs.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use serde_json::{Value, json};

/// Writes a video of one second that a camera could have taken then.
fn video(path: &Path, record: &Value, taken: &str) {
    let exif = |tag: &str| record["exif"][tag].as_str().unwrap();
    let said = |key: &str, value: &str| format!("com.apple.quicktime.{key}={value}");
    ran(Command::new("ffmpeg")
        .args(["-nostdin", "-loglevel", "error", "-f", "lavfi", "-i"])
        .args(["testsrc=size=160x120:rate=10:duration=1", "-c:v", "mpeg4"])
        .args(["-movflags", "use_metadata_tags"])
        .args(["-metadata", &said("make", exif("Make"))])
        .args(["-metadata", &said("model", exif("Model"))])
        .args(["-metadata", &said("creationdate", taken)])
        .arg(path))
    .succeeded();
}

/// Imports a photo, and videos with the same name that were taken at these times. Returns the photo's record and the
/// folder.
fn imported(home: &Household, times: impl Fn(&str) -> Vec<String>) -> (Value, PathBuf) {
    let folder = home.sample("card", 1);
    home.json(["import".as_ref(), folder.as_os_str()]);
    let found = home.json(["search", ""]);
    let photo = home.json(["show", found["photos"][0]["id"].as_str().unwrap()]);
    let id = photo["id"].as_str().unwrap();
    home.run(["edit", id, "--add-tag", "early"]).succeeded();
    let name = Path::new(photo["name"].as_str().unwrap()).with_extension("MOV");
    for (number, taken) in times(photo["taken_at"].as_str().unwrap())
        .iter()
        .enumerate()
    {
        let folder = home.folder(&format!("videos {number}"));
        fs::create_dir_all(&folder).unwrap();
        video(&folder.join(&name), &photo, taken);
        home.json([OsStr::new("import"), folder.as_os_str()]);
    }
    (photo, folder)
}

fn total(client: &Client, path: &str) -> u64 {
    client.get(path).is(200).json()["total"].as_u64().unwrap()
}

#[track_caller]
fn finds(client: &Client, search: &str, expect: u64) {
    house::settle();
    assert_eq!(total(client, search), expect, "{search}");
}

const FILES: &str = "/api/v1/search?q=";
const ITEMS: &str = "/api/v1/search?group=true&q=";
const TRASH: &str = "is:trashed";

#[test]
fn a_photo_and_its_video_are_one_item_when_grouped_and_two_files_otherwise() {
    let home = Household::found();
    let years_later = "2031-01-01T00:00:00+0000".to_owned();
    let (photo, _) = imported(&home, |taken| vec![taken.to_owned(), years_later.clone()]);
    let node = home.serve();
    let client = node.client();
    // The video got the tag of its photo when it came. Equal names alone are no reason.
    finds(&client, &format!("{FILES}tag:early"), 2);
    assert_eq!((total(&client, FILES), total(&client, ITEMS)), (3, 2));
    assert_eq!(total(&client, "/api/v1/timeline"), 3);
    assert_eq!(total(&client, "/api/v1/timeline?group=true"), 2);
    let month = &photo["taken_at"].as_str().unwrap()[..7];
    let rows = client.get(&format!("/api/v1/timeline/{month}?group=true"));
    let row = &rows.is(200).json()["rows"][0];
    let files = row["files"].as_array().unwrap();
    assert_eq!(
        (&row["id"], &row["badges"]),
        (&photo["id"], &json!(["live"]))
    );
    assert_eq!((files.len(), &files[0]["role"]), (1, &json!("video")));
    let video = files[0]["id"].clone();

    let edit = |change: Value, group: bool| {
        let body = json!({ "ids": [photo["id"]], "group": group, "change": change });
        let done = client.send("POST", "/api/v1/edits", &body).is(200).json();
        assert_eq!(done["photos"], 1, "people count one photo");
    };
    edit(json!({ "add_tags": ["both"] }), true);
    edit(json!({ "add_tags": ["one"] }), false);
    for (tag, files) in [("both", 2), ("one", 1)] {
        finds(&client, &format!("{FILES}tag:{tag}"), files);
        finds(&client, &format!("{ITEMS}tag:{tag}"), 1);
    }
    let tags = client.get("/api/v1/tags?group=true").is(200).json();
    let counts = ["both", "early", "one"].map(|name| json!({ "name": name, "count": 1 }));
    assert_eq!(tags["tags"], json!(counts));

    edit(json!({ "trash": true }), true);
    finds(&client, &format!("{FILES}{TRASH}"), 2);
    finds(&client, &format!("{ITEMS}{TRASH}"), 1);
    let _ = client.send("POST", "/api/v1/undo", &json!({})).is(200);

    let to = home.folder("exported");
    let body = json!({ "ids": [photo["id"]], "group": true, "to": to });
    let _ = home
        .at_socket()
        .send("POST", "/api/v1/exports", &body)
        .is(202);
    house::settle();
    let files = fs::read_dir(&to).unwrap().flatten();
    let names = files.filter(|file| !file.file_name().as_encoded_bytes().starts_with(b"."));
    assert_eq!(names.count(), 2, "both files are exported");

    let body = json!({ "ids": [video], "change": { "separate": true } });
    let _ = client.send("POST", "/api/v1/edits", &body).is(200);
    assert_eq!(total(&client, "/api/v1/timeline?group=true"), 3);
    let _ = client.send("POST", "/api/v1/undo", &json!({})).is(200);
    assert_eq!(total(&client, "/api/v1/timeline?group=true"), 2);
}

#[test]
fn a_photo_and_its_video_count_once_and_are_only_as_safe_as_the_video() {
    let home = Household::found();
    let (_, folder) = imported(&home, |taken| vec![taken.to_owned()]);
    fs::write(folder.join("tickets.txt"), "Two adults").unwrap();
    home.json([OsStr::new("import"), folder.as_os_str()]);
    let video = home.json(["search", "is:video"])["photos"][0]["id"].clone();
    let video = video.as_str().unwrap();
    let node = home.serve();
    let client = node.client();
    let counts = |one_copy: u64, lost: u64| {
        let expected = json!({"photos": 2, "safe": 0, "one_copy": one_copy, "lost": lost});
        house::settle();
        let ledger = client.get("/api/v1/ledger").json();
        assert_eq!(ledger["safety"], expected);
        assert_eq!(ledger["other_files"], 1);
    };
    counts(2, 0);
    fs::remove_file(home.blob(video)).unwrap();
    client.get(&format!("/api/v1/photos/{video}"));
    counts(1, 1);
}

#[test]
fn edits_of_an_iphone_and_small_copies_are_kept_with_their_photo_or_video() {
    let home = Household::found();
    let folder = home.folder("phone");
    fs::create_dir(&folder).unwrap();
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("it/ingest/cases");
    for (name, source) in [
        ("IMG_0001.JPG", "iptc-date-only/scan.jpg"),
        ("GX010001.THM", "takeout-trashed/kept.jpg"),
    ] {
        fs::copy(cases.join(source), folder.join(name)).unwrap();
    }
    for name in ["IMG_0001.AAE", "IMG_0002.AAE"] {
        fs::write(folder.join(name), format!("<plist>{name}</plist>")).unwrap();
    }
    for (name, model) in [("GX010001.MP4", "HERO9"), ("GL010001.LRV", "small")] {
        let camera = json!({ "exif": { "Make": "GoPro", "Model": model } });
        video(
            &home.folder("clip.mp4"),
            &camera,
            "2021-07-01T10:00:00+0200",
        );
        fs::rename(home.folder("clip.mp4"), folder.join(name)).unwrap();
    }
    home.json([OsStr::new("import"), folder.as_os_str()]);
    let node = home.serve();
    let client = node.client();
    let items = client.get(ITEMS).is(200).json();
    let items = items["photos"].as_array().unwrap().iter();
    let mut items: Vec<_> = items
        .map(|one| format!("{} {}", one["name"], one["badges"]))
        .collect();
    items.sort();
    assert_eq!(
        items,
        [
            r#""GX010001.MP4" ["extras"]"#,
            r#""IMG_0001.JPG" ["extras"]"#
        ]
    );

    let files = client.get(FILES).is(200).json();
    let files = files["photos"].as_array().unwrap();
    assert_eq!(files.len(), 6);
    for file in files {
        let [id, name] = ["id", "name"].map(|key| file[key].as_str().unwrap());
        let stored = client.get(&format!("/api/v1/photos/{id}/original"));
        assert_eq!(stored.body, fs::read(folder.join(name)).unwrap(), "{name}");
    }

    let to = home.folder("exported");
    home.json([
        "export".as_ref(),
        "".as_ref(),
        OsStr::new("--sidecars"),
        "--to".as_ref(),
        to.as_os_str(),
    ]);
    let again = Household::found().json([OsStr::new("import"), to.as_os_str()]);
    assert_eq!(again["added"], 6, "notes have no sidecars: {again}");
}

#[test]
fn the_video_inside_a_photo_is_sent_by_itself() {
    let home = Household::found();
    let (photo, folder) = imported(&home, |_| Vec::new());
    let clip = home.folder("clip.mp4");
    video(&clip, &photo, "2031-01-01T00:00:00+0000");
    let clip = fs::read(clip).unwrap();
    let still = fs::read(home.blob(photo["id"].as_str().unwrap())).unwrap();
    let note = b"GCamera:MotionPhoto=\"1\"";
    let size = u16::try_from(note.len() + 2).unwrap().to_be_bytes();
    // A comment behind the first marker.
    let parts = [&still[..2], b"\xff\xfe", &size, note, &still[2..], &clip];
    fs::write(folder.join("motion.jpg"), parts.concat()).unwrap();
    home.json([OsStr::new("import"), folder.as_os_str()]);
    let found = home.json(["search", "motion.jpg"]);
    let id = found["photos"][0]["id"].as_str().unwrap();
    let node = home.serve();
    let client = node.client();
    let record = client.get(&format!("/api/v1/photos/{id}")).is(200).json();
    assert_eq!(
        (&record["badges"], &record["motion"]),
        (&json!(["motion"]), &json!(id))
    );
    let path = format!("/api/v1/photos/{id}/motion");
    assert_eq!(client.get(&path).is(200).body, clip);
    let part = client
        .ask("GET", &path, &[("Range", "bytes=4-7")], b"")
        .is(206);
    assert_eq!(part.body, b"ftyp");
    assert_eq!(
        part.header("content-range"),
        format!("bytes 4-7/{}", clip.len())
    );
    let beyond = [("Range", "bytes=99999999-")];
    let _ = client.ask("GET", &path, &beyond, b"").is(416);
    let other = photo["id"].as_str().unwrap();
    let none = client.get(&format!("/api/v1/photos/{other}/motion"));
    none.is_problem(404, "no_motion");
}

#[test]
fn the_json_of_a_takeout_finds_a_photo_that_came_before_it() {
    let home = Household::found();
    let [first, second] =
        ["Takeout", "Takeout 2"].map(|part| home.folder(part).join("Photos from 2019"));
    for folder in [&first, &second] {
        fs::create_dir_all(folder).unwrap();
    }
    fs::write(first.join("a.jpg"), "a picture without a date").unwrap();
    fs::write(first.join("b.jpg"), "another one").unwrap();
    home.json([OsStr::new("import"), home.folder("Takeout").as_os_str()]);
    let said = |title: &str| json!({ "title": title, "description": "on the pier", "photoTakenTime": { "timestamp": "1564610400" } });
    fs::write(second.join("a.jpg.json"), said("a.jpg").to_string()).unwrap();
    fs::write(second.join("c.jpg.json"), said("c.jpg").to_string()).unwrap();
    let receipt = home.json([OsStr::new("import"), home.folder("Takeout 2").as_os_str()]);
    assert_eq!(
        (&receipt["added"], &receipt["completed"]),
        (&json!(1), &json!(1)),
        "{receipt}"
    );
    let found = home.json(["search", "has:caption"]);
    let photos = found["photos"].as_array().unwrap();
    assert_eq!((photos.len(), &photos[0]["name"]), (1, &json!("a.jpg")));
    assert!(
        photos[0]["taken_at"]
            .as_str()
            .unwrap()
            .starts_with("2019-07-31"),
        "{found}"
    );
}

#[test]
fn the_archives_of_a_takeout_are_imported_in_any_order() {
    for order in [["Takeout", "Takeout 2"], ["Takeout 2", "Takeout"]] {
        let home = Household::found();
        let said = json!({ "title": "a.jpg", "description": "pier", "photoTakenTime": { "timestamp": "1564610400" } });
        for (path, text) in [
            ("Takeout/Trip/a.jpg", "the photo"),
            ("Takeout/Trip/a-edited.jpg", "its edited version"),
            ("Takeout/Trip/a-2.jpg", "another photo"),
            ("Takeout/Home/a.jpg", "the same name in another folder"),
            (
                "Takeout 2/Trip/a.jpg.supplemental-metadata.json",
                &said.to_string(),
            ),
        ] {
            fs::create_dir_all(home.folder(path).parent().unwrap()).unwrap();
            fs::write(home.folder(path), text).unwrap();
        }
        for part in order {
            home.json([OsStr::new("import"), home.folder(part).as_os_str()]);
        }
        let found = home.json(["search", "has:caption taken:2019-07-31"]);
        let photos = found["photos"].as_array().unwrap().iter();
        let mut names: Vec<_> = photos.map(|one| one["name"].as_str().unwrap()).collect();
        names.sort_unstable();
        assert_eq!(names, ["a-edited.jpg", "a.jpg"], "{order:?}");
    }
}

#[test]
fn a_photo_gets_the_stars_and_the_caption_of_its_other_files() {
    let home = Household::found();
    let (photo, _) = imported(&home, |_| Vec::new());
    let clip = home.folder("later").join(photo["name"].as_str().unwrap());
    fs::create_dir(home.folder("later")).unwrap();
    video(
        &clip.with_extension("MOV"),
        &photo,
        photo["taken_at"].as_str().unwrap(),
    );
    let sidecar = r#"<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"><rdf:Description
        xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:dc="http://purl.org/dc/elements/1.1/"
        xmp:Rating="4" dc:description="pier"/></rdf:RDF>"#;
    fs::write(clip.with_extension("xmp"), sidecar).unwrap();
    home.json([OsStr::new("import"), home.folder("later").as_os_str()]);
    let photo = home.json(["show", photo["id"].as_str().unwrap()]);
    assert_eq!(
        (&photo["rating"], &photo["caption"]),
        (&json!(4), &json!("pier"))
    );
}

#[test]
fn documents_and_parts_among_uploaded_files_are_counted_as_no_photos() {
    let home = Household::found();
    let (photo, _) = imported(&home, |taken| vec![taken.to_owned()]);
    let node = home.serve();
    let client = node.client();
    let files = client.get("/api/v1/search").json();
    let menu = crate::library::adjustments::upload(&client, "menu.pdf", b"%PDF-1.4");
    let listed = files["photos"].as_array().unwrap().iter();
    let mut ids = Vec::from_iter(listed.map(|file| file["id"].as_str().unwrap()));
    ids.push(&menu);
    let counts = client.send("POST", "/api/v1/upload-counts", &json!({ "ids": ids }));
    assert_eq!(
        counts.is(200).json(),
        json!({ "versions": 0, "parts": 1, "other_files": 1 })
    );

    let edit = json!({ "ids": [photo["id"]], "group": true, "change": { "add_albums": ["Zoo"] } });
    let already = || client.send("POST", "/api/v1/edits", &edit).json()["already"].clone();
    assert_eq!([already(), already()], [Value::Null, json!(1)]);
}
