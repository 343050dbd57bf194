//! Moving in from Google Takeout's archives, digiKam, Apple Photos and Immich. `other-libraries.py` makes up their files
//! and plays the server: none of these programs runs here.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::library::{Household, ran};
use harness::pictures::{database, put, with_raw_and_video};
use harness::prng::Prng;
use harness::tools::{Server, free_address, project};
use serde_json::{Value, json};

use crate::ingest::accounting::names;
use crate::library::adjustments::gradient;

fn script(what: &str, home: &Household) -> (Command, PathBuf) {
    let folder = home.folder(what);
    fs::create_dir(&folder).unwrap();
    let photos = home.folder("photos");
    fs::create_dir_all(&photos).unwrap();
    for n in 0..4 {
        fs::write(photos.join(format!("{n}.jpg")), gradient(n * 60)).unwrap();
    }
    let mut command = Command::new("python3");
    command
        .arg(project("tests/it/ingest/other_programs/other-libraries.py"))
        .arg(what)
        .arg(photos)
        .current_dir(&folder);
    (command, folder)
}

fn made(what: &str, home: &Household) -> PathBuf {
    let (mut command, folder) = script(what, home);
    ran(&mut command).succeeded();
    folder
}

fn import(home: &Household, paths: &[PathBuf], code: i32) -> Value {
    ran(home.command(["import", "--json"]).args(paths))
        .exited(code)
        .json()
}

/// Expects that each query finds exactly one photo, with this name.
fn expect(home: &Household, found: &[(&str, &str)]) {
    for (query, name) in found {
        home.finds(query, 1);
        let photos = home.json(["search", query])["photos"].clone();
        assert_eq!(
            (&photos[0]["name"], &photos[1]),
            (&json!(name), &Value::Null),
            "{query}"
        );
    }
}

fn contents(folder: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let paths = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let mut all: Vec<_> = paths
        .map(|path| (path.clone(), fs::read(path).unwrap_or_default()))
        .collect();
    all.sort();
    all
}

#[test]
fn the_archives_of_a_takeout_are_imported_together_and_a_missing_part_is_named() {
    let home = Household::found();
    let folder = made("takeout", &home);
    let part = |name: &str| folder.join(format!("takeout-20240101T000000Z-{name}"));
    let receipt = import(&home, &[part("001.zip"), part("003.tgz")], 3);
    assert!(contents(&home.root().join("scratch")).is_empty());
    assert_eq!(
        receipt["rejected"][0]["path"], "takeout-20240101T000000Z-002",
        "{receipt}"
    );
    assert!(
        receipt["rejected"][0]["reason"]
            .as_str()
            .unwrap()
            .contains("import it next")
            && receipt["rejected"][1].is_null()
    );
    // The photo, its JSON and that of its album are in different parts.
    expect(
        &home,
        &[
            ("album:Crete harbour taken:2019-07-14", "Hafen ü.jpg"),
            ("person:Anna", "b.jpg"),
        ],
    );
    import(&home, &[part("002.zip")], 3);
    expect(&home, &[("late", "c.jpg")]);
    assert_eq!(home.json(["search", "type:photo"])["total"], 4);
    assert!(!folder.join("../escaped.jpg").exists() && !home.root().join("escaped.jpg").exists());

    let other = Household::found();
    for (name, word) in [
        ("001.zip", "download it again"),
        ("003.tgz", "the end of this archive is missing"),
    ] {
        let whole = fs::read(part(name)).unwrap();
        fs::write(part(name), &whole[..whole.len() / 2]).unwrap();
        let receipt = import(&other, &[part(name)], 3);
        assert!(receipt["rejected"].to_string().contains(word), "{receipt}");
    }
    assert_eq!(other.json(["search", "type:photo"])["total"], 0);
}

#[test]
fn a_digikam_import_includes_details_stored_only_in_its_database() {
    let home = Household::found();
    let folder = made("digikam", &home);
    let before = contents(&folder);
    let receipt = import(&home, &[folder.join("digikam4.db")], 3);
    // The second collection has the same path on another disk, and a file with the same name.
    assert_eq!(
        (&receipt["added"], names(&receipt["rejected"])),
        (&json!(2), vec!["a.jpg", "c.jpg"]),
        "{receipt}"
    );
    expect(
        &home,
        &[
            (
                "tag:Places/Crete person:Anna rating:4 harbour taken:1999-05-01 near:35.5,24.0,5km",
                "a.jpg",
            ),
            ("-has:tags", "b.jpg"),
        ],
    );
    assert!(contents(&folder) == before);

    fs::write(folder.join("digikam4.db"), "no database").unwrap();
    assert!(
        import(&home, &[folder.join("digikam4.db")], 3)["rejected"]
            .to_string()
            .contains("this database cannot be read")
    );
}

#[test]
fn an_apple_photos_import_includes_names_albums_and_people_but_not_the_trash() {
    let home = Household::found();
    let library = made("apple", &home).join("Photos Library.photoslibrary");
    let before = contents(&library.join("database"));
    let receipt = import(&home, &[home.folder("apple")], 3);
    assert_eq!(
        names(&receipt["rejected"]),
        ["IMG_1.JPG (MOV)", "IMG_3.JPG", "outside.jpg"]
    );
    assert!(names(&receipt["left_out"]).contains(&"shared.jpg"));
    assert_eq!(receipt["added"], 3, "{receipt}");
    let all =
        "type:photo album:Crete tag:Sea person:Anna is:favorite rating:4 harbour taken:2019-07-15";
    expect(
        &home,
        &[
            (&format!("{all} -edited"), "IMG_1.JPG"),
            (&format!("{all} edited"), "IMG_1-edited.jpeg"),
        ],
    );
    assert_eq!(home.json(["albums"])["albums"].as_array().unwrap().len(), 1);
    assert!(contents(&library.join("database")) == before);
}

/// The preview that Apple Photos hands over when the photo with this letter is dragged.
fn dragged(library: &std::path::Path, letter: char) -> PathBuf {
    let id = format!(
        "{}-0000-4000-8000-000000000000",
        letter.to_string().repeat(8)
    );
    let preview = library.join(format!("resources/derivatives/{letter}/{id}_1_105_c.jpeg"));
    put(&preview, &gradient(letter as u8));
    preview
}

#[test]
fn photos_dragged_from_apple_photos_arrive_as_originals_with_their_details_or_not_at_all() {
    let home = Household::found();
    let library = made("apple", &home).join("Photos Library.photoslibrary");
    let [kept, only_in_icloud] = ['A', 'C'].map(|letter| dragged(&library, letter));
    let receipt = import(&home, &[kept, only_in_icloud], 3);
    let rejected = &receipt["rejected"];
    assert_eq!(names(rejected), ["IMG_1.JPG (MOV)", "IMG_3.JPG"]);
    assert!(
        rejected.to_string().contains("Export Unmodified Original"),
        "{rejected}"
    );
    let all =
        "type:photo album:Crete tag:Sea person:Anna is:favorite rating:4 harbour taken:2019-07-15";
    expect(
        &home,
        &[
            (&format!("{all} -edited"), "IMG_1.JPG"),
            (&format!("{all} edited"), "IMG_1-edited.jpeg"),
        ],
    );
    home.finds("type:photo", 2);
}

#[test]
fn a_photo_that_is_hidden_in_apple_photos_stays_hidden_whichever_of_its_paths_is_named() {
    const ORIGINAL: &str = "originals/A/AAAAAAAA-0000-4000-8000-000000000000.jpeg";
    const EDITED: &str = "resources/renders/A/AAAAAAAA-0000-4000-8000-000000000000_1_201_a.jpeg";
    for way in [
        "preview",
        "originals",
        ORIGINAL,
        EDITED,
        "link",
        "folder of links",
        "renamed library",
    ] {
        let home = Household::found();
        let library = made("apple", &home).join("Photos Library.photoslibrary");
        let hide = "import sqlite3; sqlite3.connect('database/Photos.sqlite').executescript('UPDATE ZASSET SET ZHIDDEN = 1')";
        ran(Command::new("python3")
            .args(["-c", hide])
            .current_dir(&library))
        .succeeded();
        let link = home.folder("links/picture.jpeg");
        fs::create_dir(home.folder("links")).unwrap();
        std::os::unix::fs::symlink(library.join(ORIGINAL), &link).unwrap();
        let path = match way {
            "preview" => dragged(&library, 'A'),
            "link" => link,
            "folder of links" => home.folder("links"),
            "renamed library" => {
                fs::rename(&library, home.folder("Photos backup")).unwrap();
                dragged(&home.folder("Photos backup"), 'A')
            }
            _ => library.join(way),
        };
        ran(home.command(["import"]).arg(path));
        home.finds("is:hidden type:photo IMG_1 -edited", 1);
        home.finds("-is:hidden", 0);
    }
}

#[test]
fn the_previews_of_other_programs_are_not_imported_although_they_are_named() {
    let home = Household::found();
    let previews = [
        "nas/@eaDir/beach.jpg/SYNOPHOTO_THUMB_XL.jpg",
        "nas/@eaDir/gone.jpg/SYNOPHOTO_THUMB_XL.jpg",
        "DCIM/.thumbnails/1.jpg",
        "Catalog Previews.lrdata/0/2.jpg",
        "immich/thumbs/a/3.jpg",
        "prism/storage/cache/5.jpg",
        "iPhoto Library.photolibrary/Thumbnails/2012/4.jpg",
    ];
    let others = [
        "nas/beach.jpg",
        "immich/thumbs/.immich",
        "Work/Thumbnails/logo.jpg",
        "prism/storage/originals/harbour.jpg",
        "prism/storage/.ppstorage",
    ];
    for (shade, path) in (0..).zip(previews.iter().chain(&others)) {
        put(&home.folder(path), &gradient(shade * 20));
    }
    let named = previews
        .iter()
        .chain(&[others[2], others[3], "DCIM/.thumbnails"])
        .map(|path| home.folder(path))
        .collect::<Vec<_>>();
    let receipt = import(&home, &named, 3);
    assert_eq!(
        names(&receipt["rejected"]),
        [
            ".thumbnails",
            "1.jpg",
            "2.jpg",
            "3.jpg",
            "4.jpg",
            "5.jpg",
            "SYNOPHOTO_THUMB_XL.jpg"
        ]
    );
    expect(
        &home,
        &[
            ("beach", "beach.jpg"),
            ("logo", "logo.jpg"),
            ("harbour", "harbour.jpg"),
        ],
    );
    home.finds("", 3);
}

#[test]
fn a_raw_file_and_its_jpeg_stay_one_photo_in_their_collections_of_lightroom() {
    let home = Household::found();
    let folder = home.folder("Pictures");
    let [photo, raw, _] = with_raw_and_video(&mut Prng::new(1), 1);
    for (ending, bytes) in [&photo, &raw] {
        put(&folder.join(format!("a.{ending}")), bytes);
    }
    let sql = format!(
        "CREATE TABLE AgLibraryRootFolder AS SELECT 1 id_local, 'C:/' absolutePath, 'Pictures' name, './' relativePathFromCatalog;
        CREATE TABLE AgLibraryFolder AS SELECT 1 id_local, 1 rootFolder, '' pathFromRoot;
        CREATE TABLE AgLibraryFile AS SELECT 1 id_local, 1 folder, 'a.{}' idx_filename, '{},xmp' sidecarExtensions;
        CREATE TABLE Adobe_images AS SELECT 1 id_local, 1 rootFile, 4 rating, '2019-07-12T16:20:30' captureTime;
        CREATE TABLE AgLibraryKeyword (id_local, name, parent);
        CREATE TABLE AgLibraryCollection (id_local, name, parent, creationId DEFAULT 'com.adobe.ag.library.collection', systemOnly);
        INSERT INTO AgLibraryCollection VALUES (1, '2019', NULL, 'com.adobe.ag.library.group', 0), (2, 'Trips', 1, 'com.adobe.ag.library.group', 0);
        INSERT INTO AgLibraryCollection (id_local, name, parent) VALUES (3, 'Best', 1), (4, 'Best', NULL), (5, 'Crete', 2);
        CREATE TABLE AgLibraryCollectionImage (image, collection);
        INSERT INTO AgLibraryCollectionImage VALUES (1, 3), (1, 4), (1, 5);",
        raw.0,
        photo.0.to_uppercase(),
    );
    database(&folder.join("Catalog.lrcat"), &sql);
    let node = home.serve();
    import(&home, &[folder], 0);
    home.finds("rating:4", 2);

    let found = node
        .client()
        .get("/api/v1/search?group=true&q=rating:4")
        .json();
    assert_eq!(found["total"], 1, "{found}");
    assert!(
        found["photos"][0]["taken_at"]
            .as_str()
            .unwrap()
            .starts_with("2019-07-12T16:20")
    );
    let albums = node.client().get("/api/v1/albums").json();
    let albums = albums["albums"].as_array().unwrap().iter();
    assert_eq!(
        json!(Vec::from_iter(
            albums.map(|album| [&album["name"], &album["folder"]])
        )),
        json!([
            ["Best", null],
            ["Best (2019)", "2019"],
            ["Crete", "2019 / Trips"]
        ])
    );
}

#[test]
fn the_photos_of_an_apple_library_wait_if_its_database_is_damaged() {
    let home = Household::found();
    let library = made("apple", &home).join("Photos Library.photoslibrary");
    fs::write(library.join("database/Photos.sqlite"), [7; 4096]).unwrap();
    import(&home, &[library], 3);
    home.finds(r#"is:hidden type:photo tag:"Possibly hidden""#, 3);
    home.finds("-is:hidden", 0);
}

#[test]
fn the_photos_of_an_apple_library_are_hidden_if_its_database_is_over_a_limit() {
    let home = Household::found();
    let library = made("apple", &home).join("Photos Library.photoslibrary");
    let script = "import sqlite3; sqlite3.connect('database/Photos.sqlite').executescript('\
        ALTER TABLE ZASSET RENAME ZLATITUDE TO old; \
        ALTER TABLE ZASSET ADD ZLATITUDE AS (hex(zeroblob(400000000 + Z_PK)))')";
    ran(Command::new("python3")
        .args(["-c", script])
        .current_dir(&library))
    .succeeded();
    let receipt = import(&home, &[library], 3).to_string();
    assert!(receipt.contains("too much time or memory"), "{receipt}");
    assert!(receipt.contains("it was hidden, because"), "{receipt}");
    home.finds("is:hidden type:photo", 3);
    home.finds("-is:hidden", 0);
}

#[test]
fn system_immich_is_copied_once_with_albums_people_and_stacks() {
    let home = Household::found();
    let address = free_address();
    let (mut command, _) = script("immich", &home);
    let _server = Server::start(command.arg(&address), &address);
    let import = |key: &str| {
        fs::write(home.folder("key"), key).unwrap();
        let mut command = home.command([
            "import",
            "--json",
            "--from-immich",
            &format!("http://{address}/"),
        ]);
        ran(command
            .env("NO_PROXY", "*")
            .stdin(fs::File::open(home.folder("key")).unwrap()))
    };
    assert!(
        import("wrong")
            .exited(1)
            .stderr
            .contains("Immich refuses the key")
    );
    let receipt = import("right\n").exited(3).json();
    assert_eq!(
        (&receipt["added"], &receipt["rejected"][0]["path"]),
        (&json!(3), &json!("lost.jpg")),
        "{receipt}"
    );
    let first =
        "album:Crete person:Anna is:favorite harbour taken:2019-07-15 tag:Places/Crete tag:Stacks";
    expect(
        &home,
        &[
            (first, "0.jpg"),
            ("tag:Stacks -is:favorite", "1.jpg"),
            ("tag:Archived", "2.jpg"),
        ],
    );
    assert!(
        import("forgetful")
            .exited(1)
            .stderr
            .contains("2 of the 5 files did not arrive")
    );
    assert!(
        import("old")
            .exited(1)
            .stderr
            .contains("1 of the 5 files did not arrive")
    );
    let receipt = import("behind a proxy").exited(3).json();
    assert_eq!(names(&receipt["rejected"]), ["1.jpg", "lost.jpg"]);
    let again = import("few permissions").exited(3);
    assert!(again.stderr.contains("stack.read"));
    let again = again.json();
    assert_eq!(
        (&again["added"], &again["duplicate"], &again["completed"]),
        (&json!(0), &json!(3), &json!(0))
    );
}
