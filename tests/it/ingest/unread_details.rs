//! A check says no while a sidecar or another program's database has details that the library lacks, and yes once they
//! are imported.

use std::fs;
use std::path::{Path, PathBuf};

use harness::house;
use harness::library::{Household, Node, ran};
use harness::pictures::{database, put, sidecar};
use serde_json::json;

use crate::ingest::accounting::picture;

/// Two PCs, and a folder whose photo `a.png` is safe.
fn with_safe_folder() -> ([(Household, Node); 2], PathBuf) {
    let pcs = Household::two();
    let folder = pcs[0].0.folder("Scans");
    put(&folder.join("a.png"), &picture(1));
    import_and_expect_yes(&pcs[0].0, &folder);
    (pcs, folder)
}

#[track_caller]
fn import_and_expect_yes(home: &Household, path: &Path) {
    home.json([Path::new("import"), path]);
    house::settle();
    ran(home.command(["check"]).arg(path)).succeeded();
}

#[track_caller]
fn expect_no(home: &Household, path: &Path) {
    let report = ran(home.command(["check", "--json"]).arg(path))
        .exited(3)
        .json();
    let missing = report["not_in_library"].to_string();
    assert!(missing.contains("has details about it"), "{report}");
}

#[test]
fn a_sidecar_counts_until_it_is_imported() {
    let ([(home, _node), _laptop], folder) = with_safe_folder();
    let takeout = json!({ "title": "a.png", "photoTakenTime": { "timestamp": "1563105600" }, "people": [{ "name": "Aunt" }] });
    for (name, content) in [
        ("a.png.xmp", sidecar("xmp:Rating", "4")),
        ("a.png.xmp", sidecar("xmp:Rating", "2")),
        // Kinfolio shows nothing of this one, but keeps it whole.
        ("a.png.xmp", sidecar("xmp:CreatorTool", "A raw converter")),
        ("a.png.json", takeout.to_string().into_bytes()),
        (
            ".picasa.ini",
            b"[a.png]\r\ncaption=At the harbour\r\n".to_vec(),
        ),
    ] {
        put(&folder.join(name), &content);
        expect_no(&home, &folder);
        import_and_expect_yes(&home, &folder);
    }
}

#[test]
fn details_that_a_person_has_changed_since_were_read() {
    let ([(home, _node), _laptop], folder) = with_safe_folder();
    put(&folder.join("a.png.xmp"), &sidecar("xmp:Rating", "4"));
    import_and_expect_yes(&home, &folder);
    home.json(["edit", "a.png", "--rating", "1"]);
    ran(home.command(["check"]).arg(&folder)).succeeded();
}

#[test]
fn two_sidecars_that_contradict_each_other_were_read() {
    let ([(home, _node), _laptop], folder) = with_safe_folder();
    put(&folder.join("a.xmp"), &sidecar("xmp:Rating", "5"));
    import_and_expect_yes(&home, &folder);
    put(&folder.join("a.png.xmp"), &sidecar("xmp:Rating", "1"));
    expect_no(&home, &folder);
    import_and_expect_yes(&home, &folder);
}

#[test]
fn a_caption_that_another_source_overrules_is_kept_in_the_history() {
    let ([(home, node), _laptop], folder) = with_safe_folder();
    let about = |name: &str| {
        let about = json!({ "title": name, "photoTakenTime": { "timestamp": "1563105600" }, "description": "From Google" });
        put(
            &folder.join(format!("{name}.json")),
            about.to_string().as_bytes(),
        );
    };
    about("a.png");
    import_and_expect_yes(&home, &folder);
    let notes = "[a.png]\r\ncaption=From Picasa\r\n[b.png]\r\ncaption=From Picasa\r\n";
    put(&folder.join(".picasa.ini"), notes.as_bytes());
    expect_no(&home, &folder);
    put(&folder.join("b.png"), &picture(2));
    about("b.png");
    import_and_expect_yes(&home, &folder);

    let found = home.json(["search", "\"From Google\""]);
    let photos = found["photos"].as_array().unwrap();
    assert_eq!(photos.len(), 2);
    for photo in photos {
        let id = photo["id"].as_str().unwrap();
        let history = node.client().get(&format!("/api/v1/photos/{id}/history"));
        let history = history.is(200).json().to_string();
        assert!(history.contains("From Picasa"), "{history}");
    }
}

#[test]
fn the_json_of_a_takeout_counts_without_its_photo_beside_it() {
    let [(home, _node), _laptop] = Household::two();
    let [first, second] = ["first", "second"].map(|part| home.folder(part));
    let year = "Takeout/Google Photos/Photos from 2019";
    put(&first.join(year).join("a.png"), &picture(1));
    import_and_expect_yes(&home, &first);
    let about = json!({ "title": "a.png", "photoTakenTime": { "timestamp": "1563105600" }, "description": "The harbour" });
    put(
        &second.join(year).join("a.png.json"),
        about.to_string().as_bytes(),
    );
    let _ = ran(home.command(["check"]).arg(&second)).exited(3);
    import_and_expect_yes(&home, &second);
}

#[test]
fn a_database_counts_also_for_photos_in_another_folder() {
    let ([(home, _node), _laptop], folder) = with_safe_folder();
    let write = |at: &Path, caption: &str| {
        let sql = format!(
            "CREATE TABLE AlbumRoots (id, identifier, specificPath);
            INSERT INTO AlbumRoots VALUES (1, 'volumeid:?uuid=1234', '{}');
            CREATE TABLE Albums (id, albumRoot, relativePath);
            INSERT INTO Albums VALUES (1, 1, '/');
            CREATE TABLE Images (id, album, name);
            INSERT INTO Images VALUES (1, 1, 'a.png');
            CREATE TABLE ImageInformation (imageid, rating, creationDate);
            CREATE TABLE ImagePositions (imageid, latitudeNumber, longitudeNumber);
            CREATE TABLE ImageComments (imageid, type, language, comment);
            INSERT INTO ImageComments VALUES (1, 1, 'x-default', '{caption}');
            CREATE TABLE Tags (id, pid, name);
            CREATE TABLE TagProperties (tagid, property);
            CREATE TABLE ImageTags (imageid, tagid);",
            folder.display()
        );
        database(&at.join("digikam4.db"), &sql);
    };
    write(&folder, "The harbour");
    expect_no(&home, &folder);
    import_and_expect_yes(&home, &folder);
    fs::remove_file(folder.join("digikam4.db")).unwrap();

    let settings = home.folder("digiKam");
    write(&settings, "The old harbour");
    expect_no(&home, &settings);
    import_and_expect_yes(&home, &settings.join("digikam4.db"));
    ran(home.command(["check"]).arg(&settings)).succeeded();
}
