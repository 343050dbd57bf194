//! What other programs wrote beside a photo goes out as it came in, with what people changed since: also into another
//! library, into the copies themselves, and into a table.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime};

use harness::library::Household;
use harness::prng::Prng;
use harness::size;
use serde_json::{Value, json};

/// As Lightroom writes it, with a face of digiKam.
const LIGHTROOM: &str = r#"<x:xmpmeta xmlns:x="adobe:ns:meta/" x:xmptk="Adobe XMP Core 7.0-c000">
 <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
  <rdf:Description rdf:about="" xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:dc="http://purl.org/dc/elements/1.1/"
    xmlns:lr="http://ns.adobe.com/lightroom/1.0/" xmlns:crs="http://ns.adobe.com/camera-raw-settings/1.0/"
    xmlns:mwg-rs="http://www.metadataworkinggroup.com/schemas/regions/" xmlns:stArea="http://ns.adobe.com/xmp/sType/Area#"
    xmp:Rating="3" xmp:Label="Green" crs:Exposure2012="+0.50">
   <dc:title><rdf:Alt><rdf:li xml:lang="x-default">On stage</rdf:li></rdf:Alt></dc:title>
   <dc:subject><rdf:Bag><rdf:li>AC/DC</rdf:li><rdf:li>Music</rdf:li><rdf:li>Old</rdf:li></rdf:Bag></dc:subject>
   <lr:hierarchicalSubject><rdf:Bag><rdf:li>Music|AC/DC</rdf:li><rdf:li>Old</rdf:li></rdf:Bag></lr:hierarchicalSubject>
   <mwg-rs:Regions rdf:parseType="Resource"><mwg-rs:RegionList><rdf:Bag>
    <rdf:li><rdf:Description mwg-rs:Name="Anna" mwg-rs:Type="Face"><mwg-rs:Area stArea:x="0.5" stArea:y="0.4"
      stArea:w="0.1" stArea:h="0.2" stArea:unit="normalized"/></rdf:Description></rdf:li>
   </rdf:Bag></mwg-rs:RegionList></mwg-rs:Regions>
  </rdf:Description></rdf:RDF></x:xmpmeta>"#;

pub(crate) fn exiftool(arguments: &[&str], path: &Path) -> String {
    let ran = Command::new("exiftool").args(arguments).arg(path).output();
    let ran = ran.expect("exiftool is installed for the tests");
    assert!(
        ran.status.success(),
        "{}",
        String::from_utf8_lossy(&ran.stderr)
    );
    String::from_utf8(ran.stdout).unwrap()
}

fn told(path: &Path) -> Value {
    let read: Value = serde_json::from_str(&exiftool(&["-j", "-n", "-struct"], path)).unwrap();
    read[0].clone()
}

/// The files below a folder.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap();
    let below = entries.map(|entry| entry.unwrap().path());
    let files = below.map(|path| {
        if path.is_dir() {
            files(&path)
        } else {
            vec![path]
        }
    });
    files.flatten().collect()
}

/// The only photo of a sample.
fn photo(home: &Household, folder: &str) -> PathBuf {
    files(&home.sample(folder, 1)).remove(0)
}

fn beside(photo: &Path, ending: &str) -> PathBuf {
    let mut path = photo.as_os_str().to_owned();
    path.push(ending);
    path.into()
}

fn ids(home: &Household) -> Vec<String> {
    let found = home.json(["search", ""]);
    let photos = found["photos"].as_array().unwrap().iter();
    let id = |photo: &Value| photo["id"].as_str().unwrap().to_owned();
    photos.map(id).collect()
}

#[test]
fn a_sidecar_is_exported_in_full_with_user_changes() {
    let home = Household::found();
    let source = photo(&home, "in");
    // The file itself has what people remove later.
    let words = [
        "-q",
        "-overwrite_original",
        "-XMP:Subject=Old",
        "-IPTC:Keywords=Old",
        "-Rating=3",
    ];
    exiftool(&words, &source);
    exiftool(
        &[
            "-q",
            "-overwrite_original",
            "-GPSLatitude=48.8",
            "-GPSLatitudeRef=N",
            "-GPSLongitude=2.3",
            "-GPSLongitudeRef=E",
        ],
        &source,
    );
    fs::write(beside(&source, ".xmp"), LIGHTROOM).unwrap();
    let folder = source.parent().unwrap().to_str().unwrap();
    home.run(["import", folder]).succeeded();
    let id = ids(&home).remove(0);
    let there = home.json(["show", &id]);
    assert_eq!(there["tags"], json!(["Music/AC∕DC", "Old"]));
    assert_eq!(
        (&there["people"], &there["caption"]),
        (&json!(["Anna"]), &json!("On stage"))
    );

    // Unchanged, it says what it said.
    let same = home.folder("same");
    home.run(["export", "", "--to", same.to_str().unwrap(), "--sidecars"])
        .succeeded();
    let out = |folder: &Path| beside(&folder.join(source.file_name().unwrap()), ".xmp");
    let read = told(&out(&same));
    for (field, expect) in [
        ("Title", json!("On stage")),
        ("Label", json!("Green")),
        ("Exposure2012", json!("+0.50")),
        ("Rating", json!(3)),
        ("HierarchicalSubject", json!(["Music|AC/DC", "Old"])),
    ] {
        assert_eq!(read[field], expect, "{field}: {read}");
    }
    assert_eq!(
        read["RegionInfo"]["RegionList"][0]["Name"], "Anna",
        "{read}"
    );

    let change = [
        "edit",
        &id,
        "--remove-tag",
        "Old",
        "--rating",
        "0",
        "--caption",
        "",
        "--add-tag",
        "new",
    ];
    home.run(change).succeeded();
    home.run(["people", "rename", "Anna", "Änne"]).succeeded();
    let node = home.serve();
    let path = format!("/api/v1/photos/{id}");
    let nowhere = home
        .at_socket()
        .send("PATCH", &path, &json!({ "position": null }));
    assert_eq!(nowhere.is(200).json()["position"], Value::Null);
    node.terminate();
    let changed = home.folder("changed");
    home.run([
        "export",
        "",
        "--to",
        changed.to_str().unwrap(),
        "--sidecars",
    ])
    .succeeded();
    let read = told(&out(&changed));
    for (field, expect) in [
        ("Title", json!("On stage")),
        ("Label", json!("Green")),
        ("Rating", json!(0)),
        (
            "HierarchicalSubject",
            json!(["Music|AC/DC", "new", "People|Änne"]),
        ),
        ("TagsList", json!(["Music/AC∕DC", "new", "People/Änne"])),
        ("Subject", json!(["AC/DC", "new", "Änne"])),
    ] {
        assert_eq!(read[field], expect, "{field}: {read}");
    }
    let face = &read["RegionInfo"]["RegionList"][0];
    assert_eq!(
        (&face["Name"], &face["Area"]["X"]),
        (&json!("Änne"), &json!(0.5))
    );

    // What was removed does not return, neither here nor in another library.
    let other = Household::found();
    for home in [&home, &other] {
        home.run(["import", changed.to_str().unwrap()]).succeeded();
        let there = home.json(["show", &id]);
        for (field, expect) in [
            ("tags", json!(["Music/AC∕DC", "new"])),
            ("people", json!(["Änne"])),
            ("caption", json!("")),
            ("rating", json!(0)),
            ("position", Value::Null),
        ] {
            assert_eq!(there[field], expect, "{field}: {there}");
        }
    }
    // A newer sidecar of the other program replaces the one that is kept.
    let newer = LIGHTROOM.replace("Green", "Blue");
    fs::write(beside(&source, ".xmp"), newer).unwrap();
    home.run(["import", folder]).succeeded();
    let height = home.json(["status"])["height"].clone();
    home.run(["import", folder]).succeeded();
    assert_eq!(
        home.json(["status"])["height"],
        height,
        "nothing is new the second time"
    );
    let blue = home.folder("blue");
    home.run(["export", "", "--to", blue.to_str().unwrap(), "--sidecars"])
        .succeeded();
    let read = told(&out(&blue));
    assert_eq!(
        (&read["Label"], &read["Rating"]),
        (&json!("Blue"), &json!(0)),
        "{read}"
    );
}

#[test]
fn a_damaged_sidecar_is_exported_unchanged() {
    let home = Household::found();
    let source = photo(&home, "in");
    let damaged = "<x:xmpmeta xmlns:x='adobe:ns:meta/'><broken";
    fs::write(beside(&source, ".xmp"), damaged).unwrap();
    home.run(["import", source.to_str().unwrap()]).succeeded();
    let to = home.folder("out");
    let done = home.json(["export", "", "--to", to.to_str().unwrap(), "--sidecars"]);
    assert_eq!(done["sidecars_damaged"], 1, "{done}");
    let out = to.join(source.file_name().unwrap());
    assert_eq!(
        fs::read_to_string(beside(&out, ".xmp.damaged")).unwrap(),
        damaged
    );
    assert_eq!(told(&beside(&out, ".xmp"))["Warning"], Value::Null);
}

#[test]
fn a_file_time_is_not_exported_as_a_capture_date() {
    let home = Household::found();
    let folder = home.folder("in");
    fs::create_dir_all(&folder).unwrap();
    let source = folder.join("scan.jpg");
    fs::copy(photo(&home, "sample"), &source).unwrap();
    exiftool(&["-q", "-overwrite_original", "-all="], &source);
    let time = SystemTime::UNIX_EPOCH + Duration::from_secs(1_000_000_000);
    fs::File::open(&source).unwrap().set_modified(time).unwrap();
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    let id = ids(&home).remove(0);
    let there = home.json(["show", &id]);
    assert_eq!(there["taken_source"], "file_time");
    let to = home.folder("out");
    home.run(["export", "", "--to", to.to_str().unwrap(), "--sidecars"])
        .succeeded();
    let read = told(&to.join("scan.jpg.xmp"));
    assert_eq!(
        (&read["DateTimeOriginal"], &read["DateCreated"]),
        (&Value::Null, &Value::Null)
    );
    let other = Household::found();
    other.run(["import", to.to_str().unwrap()]).succeeded();
    assert_eq!(other.json(["show", &id])["taken_at"], there["taken_at"]);
    // A date that a person set is one, even if it is exactly an hour off.
    home.run(["edit", &id, "--taken", "2001-09-09T04:46:40"])
        .succeeded();
    home.run(["export", "", "--to", to.to_str().unwrap(), "--sidecars"])
        .succeeded();
    let last = Household::found();
    last.run(["import", to.to_str().unwrap()]).succeeded();
    assert_eq!(
        last.json(["show", &id])["taken_at"],
        home.json(["show", &id])["taken_at"]
    );
}

#[test]
fn random_changes_arrive_in_another_library() {
    let mut prng = Prng::seeded();
    let home = Household::found();
    let folder = home.sample("in", 8);
    for (n, path) in files(&folder).into_iter().enumerate() {
        if n % 2 == 0 {
            fs::write(beside(&path, ".xmp"), LIGHTROOM).unwrap();
        }
        if n % 3 == 0 {
            exiftool(
                &[
                    "-q",
                    "-overwrite_original",
                    "-XMP:Subject=Old",
                    "-IPTC:Keywords=Music",
                ],
                &path,
            );
        }
    }
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    let all = ids(&home);
    let changes: [&[&str]; 13] = [
        &["--remove-tag", "Old"],
        &["--remove-tag", "Music/AC∕DC"],
        &["--add-tag", "Music"],
        &["--add-tag", "People/Anna"],
        &["--add-tag", "a|b/c"],
        &["--remove-person", "Anna"],
        &["--add-person", "Ben & Jerry/2"],
        &["--rating", "0"],
        &["--rating", "5"],
        &["--caption", ""],
        &["--caption", "=two\nlines"],
        &["--position", "-35.5,179.9"],
        &["--taken", "1965-08"],
    ];
    for _ in 0..size(8, 24) {
        let id = &all[prng.below(all.len() as u64) as usize];
        let change = changes[prng.below(changes.len() as u64) as usize];
        home.run([&["edit", id], change].concat()).succeeded();
    }
    let to = home.folder("out");
    home.run(["export", "", "--to", to.to_str().unwrap(), "--sidecars"])
        .succeeded();
    let other = Household::found();
    other.run(["import", to.to_str().unwrap()]).succeeded();
    for id in &all {
        let here = home.json(["show", id]);
        let there = other.json(["show", id]);
        for field in [
            "tags",
            "people",
            "caption",
            "rating",
            "taken_at",
            "taken_precision",
            "place",
        ] {
            assert_eq!(there[field], here[field], "{field} of {}", here["name"]);
        }
        assert_eq!(there["position"].is_null(), here["position"].is_null());
    }
}

#[test]
fn raw_files_have_sidecars_under_either_name() {
    let home = Household::found();
    let folder = home.folder("in");
    fs::create_dir_all(&folder).unwrap();
    for (name, bytes) in [("Nikon.NEF", "a"), ("Nikon.RAF", "b"), ("Fuji.RAF", "c")] {
        fs::write(folder.join(name), format!("FUJIFILMCCD-RAW 0201{bytes}")).unwrap();
    }
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    for id in ids(&home) {
        let name = home.json(["show", &id])["name"]
            .as_str()
            .unwrap()
            .to_owned();
        home.run(["edit", &id, "--add-tag", &name]).succeeded();
    }
    let names = |to: &Path| {
        let mut names: Vec<String> = fs::read_dir(to)
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .filter(|name| name.ends_with(".xmp"))
            .collect();
        names.sort();
        names
    };
    let full = home.folder("full");
    let adobe = home.folder("adobe");
    home.run(["export", "", "--to", full.to_str().unwrap(), "--sidecars"])
        .succeeded();
    assert_eq!(
        names(&full),
        ["Fuji.RAF.xmp", "Nikon.NEF.xmp", "Nikon.RAF.xmp"]
    );
    // One by one, as over several days: no photo takes the sidecar of another.
    for _ in 0..2 {
        for id in ids(&home) {
            home.run([
                "export",
                &id,
                "--to",
                adobe.to_str().unwrap(),
                "--sidecars",
                "--adobe-names",
            ])
            .succeeded();
        }
    }
    let found = names(&adobe);
    assert_eq!(found.len(), 3, "{found:?}");
    assert!(found.contains(&"Fuji.xmp".to_owned()) && found.contains(&"Nikon.xmp".to_owned()));
    let other = Household::found();
    other.run(["import", adobe.to_str().unwrap()]).succeeded();
    assert_eq!(ids(&other).len(), 3);
    for id in ids(&other) {
        let there = other.json(["show", &id]);
        assert_eq!(there["tags"], json!([there["name"]]));
    }
}

#[test]
fn details_go_into_the_copies_and_not_into_originals() {
    let home = Household::found();
    let source = photo(&home, "in");
    fs::write(beside(&source, ".xmp"), LIGHTROOM).unwrap();
    fs::write(source.parent().unwrap().join("notes.txt"), "bread").unwrap();
    home.run(["import", source.parent().unwrap().to_str().unwrap()])
        .succeeded();
    home.run(["edit", "-is:trashed", "--add-tag", "holiday"])
        .succeeded();
    let to = home.folder("out");
    let export = |to: &Path| home.json(["export", "", "--to", to.to_str().unwrap(), "--embed"]);
    let done = export(&to);
    assert_eq!(
        (&done["exported"], &done["embedded"], &done["not_embedded"]),
        (&json!(2), &json!(1), &json!(1))
    );
    let copy = to.join(source.file_name().unwrap());
    let read = told(&copy);
    assert_eq!(
        (&read["Label"], &read["TagsList"][1]),
        (&json!("Green"), &json!("Old")),
        "{read}"
    );
    assert!(to.join("notes.txt.xmp").exists() && !beside(&copy, ".xmp").exists());
    let pixels = |path: &Path| {
        let mut ffmpeg = Command::new("ffmpeg");
        let ran = ffmpeg
            .args(["-v", "error", "-i"])
            .arg(path)
            .args(["-f", "md5", "-"])
            .output();
        ran.unwrap().stdout
    };
    assert!(pixels(&copy).starts_with(b"MD5="));
    assert_eq!(pixels(&copy), pixels(&source));
    // Again: the copy follows the changes since, and a copy that another program has edited stays.
    home.run(["edit", "-is:trashed", "--add-tag", "later"])
        .succeeded();
    let again = export(&to);
    assert_eq!(
        (&again["exported"], &again["there"]),
        (&json!(0), &json!(2)),
        "{again}"
    );
    assert!(
        told(&copy)["TagsList"]
            .as_array()
            .unwrap()
            .contains(&json!("later"))
    );
    exiftool(
        &["-q", "-overwrite_original", "-XMP-dc:Creator=Anna"],
        &copy,
    );
    let again = export(&to);
    assert_eq!(
        (&again["exported"], &again["there"]),
        (&json!(1), &json!(1)),
        "{again}"
    );
    assert_eq!(told(&copy)["Creator"], json!(["Anna"]));
    // Beside an unchanged original, the details go into a sidecar.
    let folder = source.parent().unwrap();
    let before = fs::read(&source).unwrap();
    fs::remove_file(beside(&source, ".xmp")).unwrap();
    assert_eq!(export(folder)["not_embedded"], 2);
    assert_eq!(fs::read(&source).unwrap(), before);
}

#[test]
fn a_table_has_one_record_for_each_photo() {
    let home = Household::found();
    let folder = home.sample("in", 3);
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    home.run(["fields", "define", "Box", "--type", "number"])
        .succeeded();
    let all = ids(&home);
    let captions = [
        "=HYPERLINK(\"http://a.example\")",
        "two\nlines, \"quoted\"",
        "+49 170 1",
    ];
    for (id, caption) in all.iter().zip(captions) {
        let change = [
            "--position",
            "-35.5,-179.9",
            "--field",
            "Box=-2.5",
            "--add-tag",
            "חתונה",
        ];
        home.run([&["edit", id, "--caption", caption], &change[..]].concat())
            .succeeded();
    }
    let list = home.run(["search", "", "--csv"]).succeeded().stdout;
    let file = home.folder("list.csv");
    fs::write(&file, &list).unwrap();
    let program = "import csv, json, sys\n\
        print(json.dumps(list(csv.DictReader(open(sys.argv[1], encoding='utf-8-sig', newline=''), strict=True))))";
    let read = Command::new("python3")
        .args(["-c", program])
        .arg(&file)
        .output()
        .unwrap();
    let rows: Value = serde_json::from_slice(&read.stdout).expect(&list);
    assert!(list.starts_with('\u{feff}') && list.ends_with("\r\n"));
    assert_eq!(rows.as_array().unwrap().len(), 3, "{rows}");
    for (id, expect) in all.iter().zip([
        "'=HYPERLINK(\"http://a.example\")",
        captions[1],
        "'+49 170 1",
    ]) {
        let mut rows = rows.as_array().unwrap().iter();
        let row = rows.find(|row| row["id"] == id.as_str()).unwrap();
        assert_eq!(row["caption"], expect);
        let numbers = (&row["latitude"], &row["longitude"], &row["field.Box"]);
        assert_eq!(
            numbers,
            (&json!("-35.500000"), &json!("-179.900000"), &json!("-2.5"))
        );
        assert!(row["tags"].as_str().unwrap().contains("חתונה"));
    }
    let one = home
        .run(["search", "", "--csv", "--decimal-comma", "--limit", "1"])
        .succeeded()
        .stdout;
    assert!(one.contains(";\"-35,500000\";\"-179,900000\";"), "{one}");
    let wrong = home.run(["search", "what:x", "--csv"]).exited(2);
    assert!(wrong.stderr.contains("what"), "{}", wrong.stderr);
}

#[test]
fn a_corrected_date_and_place_come_back_from_an_embedded_copy() {
    let home = Household::found();
    let photo =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("it/ingest/cases/apple-xmp-utc/phone.jpg");
    let run = |home: &Household, args: &[&str], path: &Path| {
        harness::library::ran(home.command(args).arg(path)).succeeded();
    };
    run(&home, &["import"], &photo);
    let corrections = ["--taken", "1965-07-04T10:00:00", "--position", "40.7,-74.0"];
    home.run([&["edit", "phone.jpg"], &corrections[..]].concat())
        .succeeded();
    let to = home.folder("exported");
    run(&home, &["export", "", "--embed", "--to"], &to);
    let other = Household::found();
    run(&other, &["import"], &to);
    assert_eq!(
        other.json(["search", "taken:1965-07-04 near:40.7,-74.0,1km"])["total"],
        1
    );
}
