//! A photo stays one photo when another program writes into its file.

mod damage;
mod edited;
mod scans;
mod two_sidecars;

use std::fs;
use std::path::{Path, PathBuf};

use harness::disk::{Disk, other_disk};
use harness::house::{self, seconds};
use harness::http::Answer;
use harness::library::{Household, Node, ran};
use harness::pictures::{heic, put, sidecar, small, with_xmp};
use harness::prng::Prng;
use harness::tools::project;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::export::sidecars::exiftool;
use crate::sharing::links::Visitor;

/// How Kinfolio gets to see the files of a folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    InPlace,
    Watched,
    SecondImport,
}

/// A running device that has imported a folder.
struct Family {
    home: Household,
    node: Node,
    folder: PathBuf,
    way: Way,
}

impl Family {
    fn new(way: Way, fill: impl FnOnce(&Household, &Path)) -> Self {
        let home = Household::found();
        let folder = home.folder("own/Photos");
        fs::create_dir_all(&folder).unwrap();
        fill(&home, &folder);
        let node = home.serve();
        let options: &[&str] = match way {
            Way::InPlace => &["import", "--in-place", "--follow"],
            Way::Watched => &["import", "--watch"],
            Way::SecondImport => &["import"],
        };
        ran(home.command(options).arg(&folder)).succeeded();
        house::advance(seconds(10));
        Self {
            home,
            node,
            folder,
            way,
        }
    }

    /// Its folder has `a.png`, `b.png` and `c.png`.
    fn with_pictures(way: Way) -> Self {
        Self::new(way, |_, folder| {
            for (seed, name) in (1..).zip(["a.png", "b.png", "c.png"]) {
                put(&folder.join(name), &picture(seed));
            }
        })
    }

    /// Lets Kinfolio notice what has changed in the folder.
    fn notice(&self) {
        if self.way == Way::SecondImport {
            ran(self.home.command(["import"]).arg(&self.folder));
        }
        house::advance(seconds(100));
    }

    fn write(&self, name: &str, bytes: &[u8]) {
        put(&self.folder.join(name), bytes);
        self.notice();
    }

    fn edit(&self, id: &str, options: &[&str]) {
        self.home.json([&["edit", id], options].concat());
    }

    fn get(&self, path: &str) -> Value {
        let client = self.node.client().with_hidden();
        client.get(&format!("/api/v1/{path}")).is(200).json()
    }

    fn original(&self, id: &str) -> Answer {
        let path = format!("/api/v1/photos/{id}/original");
        self.node.client().get(&path)
    }

    fn use_new_backup(&self, folder: &Path) {
        fs::create_dir(folder).unwrap();
        let mut set =
            self.home
                .command(["household", "--yes", "--encrypt-bucket", "no", "--bucket"]);
        ran(set.arg(folder)).succeeded();
        self.notice();
    }

    fn record(&self, bytes: &[u8]) -> Value {
        self.get(&format!("photos/{}", id_of(bytes)))
    }
}

const WAYS: [Way; 3] = [Way::InPlace, Way::Watched, Way::SecondImport];

fn id_of(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

fn picture(seed: u64) -> Vec<u8> {
    small(&mut Prng::new(seed))
}

fn rated(seed: u64, stars: &str) -> Vec<u8> {
    with_xmp(&picture(seed), &sidecar("xmp:Rating", stars))
}

/// Writes one file of each format.
fn all_formats(home: &Household, folder: &Path) {
    let case = |name: &str| fs::read(project(&format!("tests/it/ingest/cases/{name}"))).unwrap();
    let jpeg = first_jpeg(&home.sample("sample", 3)).expect("a JPEG");
    let files = [
        ("a.jpg", fs::read(jpeg).unwrap()),
        ("b.heic", heic("missing", 1)),
        ("c.png", picture(1)),
        ("d.tif", case("tiff-of-scanners/palette.tif")),
        ("e.tif", case("tiff-of-scanners/jpeg.tif")),
        ("f.mp4", case("film-content-create-date/a.mp4")),
        ("g.mov", case("film-hdr-colours/IMG_0012.MOV")),
    ];
    for (name, bytes) in files {
        put(&folder.join(name), &bytes);
    }
    let raw = folder.join("e.tif");
    exiftool(&["-overwrite_original", "-DNGVersion=1.4.0.0"], &raw);
    fs::rename(raw, folder.join("e.dng")).unwrap();
}

fn first_jpeg(path: &Path) -> Option<PathBuf> {
    let Ok(entries) = path.read_dir() else {
        let is_jpeg = path.extension()?.eq_ignore_ascii_case("jpg");
        return is_jpeg.then(|| path.to_owned());
    };
    let jpegs = entries.filter_map(|entry| first_jpeg(&entry.unwrap().path()));
    jpegs.min()
}

fn each_format_stays_one_photo(way: Way) {
    const FILES: u64 = 7;
    // What exiftool is told, and a search that then finds every photo.
    let changes: [(&[&str], &str); 5] = [
        (&["-XMP:Rating=4"], "rating:4"),
        (&["-XMP:Subject=lake"], "tag:lake rating:4"),
        (&["-XMP:Description=Picnic"], "Picnic"),
        (&["-Orientation#=6", "-Rotation=90"], "tag:lake"),
        (&["-XMP:all="], "-tag:lake -rating:4 -Picnic"),
    ];
    let family = Family::new(way, all_formats);
    let first_ids = Vec::from_iter(ids_in(&family.folder));
    for id in &first_ids {
        family.edit(id, &["--add-album", "Summer"]);
    }
    for (options, query) in changes {
        let options = [&["-overwrite_original", "-m", "-q"], options].concat();
        exiftool(&options, &family.folder);
        family.notice();
        family.home.finds("", FILES);
        family.home.finds(&format!("album:Summer {query}"), FILES);
        family.home.finds("is:lost", 0);
    }
    for (first, now) in first_ids.iter().zip(ids_in(&family.folder)) {
        let shown = family.get(&format!("photos/{first}"));
        assert_eq!(shown["versions"].as_array().unwrap().last().unwrap(), &now);
        assert_eq!(family.home.blob(first).exists(), way != Way::InPlace);
    }
}

/// The hashes of a folder's files, in the order of their names.
fn ids_in(folder: &Path) -> impl Iterator<Item = String> {
    let mut paths = Vec::from_iter(folder.read_dir().unwrap().map(|one| one.unwrap().path()));
    paths.sort();
    paths
        .into_iter()
        .map(|path| id_of(&fs::read(path).unwrap()))
}

#[test]
fn each_format_stays_one_photo_in_place() {
    each_format_stays_one_photo(Way::InPlace);
}

#[test]
fn each_format_stays_one_photo_in_a_watched_folder() {
    each_format_stays_one_photo(Way::Watched);
}

#[test]
fn each_format_stays_one_photo_in_a_second_import() {
    each_format_stays_one_photo(Way::SecondImport);
}

#[test]
fn a_file_never_brings_back_a_hidden_trashed_or_purged_photo() {
    for way in [Way::InPlace, Way::Watched] {
        let family = Family::with_pictures(way);
        let [hidden, trashed, purged] = [1, 2, 3].map(|seed| id_of(&picture(seed)));
        family.edit(&hidden, &["--hide", "on"]);
        family.edit(&trashed, &["--trash", "on"]);
        family.edit(&purged, &["--trash", "on"]);
        let purge = ["purge", &purged, "--yes", "--last-copy", &purged];
        family.home.json(purge);
        for (seed, name) in (1..).zip(["a.png", "b.png", "c.png"]) {
            family.write(name, &rated(seed, "5"));
        }
        family.home.finds("-is:hidden", 0);
        family.home.finds("is:trashed", 1);
        assert_eq!(family.record(&rated(1, "5"))["hidden"], true);
    }
}

#[test]
fn a_value_follows_the_file_until_a_person_sets_it() {
    for way in WAYS {
        let family = Family::with_pictures(way);
        family.write("a.png", &rated(1, "2"));
        assert_eq!(family.record(&rated(1, "2"))["rating"], 2);
        // The first id still names the photo.
        family.edit(&id_of(&picture(1)), &["--rating", "5"]);
        family.write("a.png", &rated(1, "3"));
        assert_eq!(family.record(&rated(1, "3"))["rating"], 5);
        let history = family.get(&format!("photos/{}/history", id_of(&rated(1, "3"))));
        let entries = history["entries"].as_array().unwrap().iter();
        let ratings = entries
            .filter(|entry| !entry["change"]["rating"].is_null())
            .map(|entry| json!([entry["what"], entry["change"]["rating"]]));
        assert_eq!(
            Value::from_iter(ratings),
            json!([["file_changed", 2], ["changed", 5], ["file_changed", 3]])
        );
    }
}

#[test]
fn a_value_follows_the_sidecar() {
    for way in WAYS {
        let family = Family::with_pictures(way);
        for stars in [2, 4, 0] {
            family.write("a.xmp", &sidecar("xmp:Rating", &stars.to_string()));
            assert_eq!(family.record(&picture(1))["rating"], stars, "{way:?}");
        }
    }
}

#[test]
fn a_file_that_changes_back_is_the_same_photo_with_its_first_values() {
    for way in WAYS {
        let family = Family::with_pictures(way);
        for _ in 0..2 {
            family.write("a.png", &rated(1, "2"));
            family.home.finds("rating:2", 1);
            family.write("a.png", &picture(1));
            family.home.finds("rating:2", 0);
            family.home.finds("", 3);
            family.home.finds("is:lost", 0);
        }
    }
}

#[test]
fn a_half_written_file_and_a_temporary_one_become_no_photos() {
    for way in [Way::InPlace, Way::Watched] {
        let family = Family::with_pictures(way);
        family.write("a.png", &rated(1, "2")[..400]);
        family.home.finds("", 3);
        family.write("a.png", &rated(1, "2"));
        family.write("b.png.tmp", &rated(2, "2"));
        let temporary = family.folder.join("b.png.tmp");
        fs::rename(temporary, family.folder.join("b.png")).unwrap();
        family.notice();
        family.home.finds("rating:2", 2);
        family.home.finds("", 3);
        family.home.finds("is:lost", 0);
    }
}

#[test]
fn an_equal_picture_from_elsewhere_is_another_photo() {
    for way in WAYS {
        let family = Family::with_pictures(way);
        family.write("Other/z.png", &rated(1, "2"));
        family.home.finds("", 4);
        assert_eq!(family.record(&picture(1))["versions"], json!([]));
    }
}

#[test]
fn an_export_that_is_imported_again_changes_no_photo() {
    let family = Family::with_pictures(Way::InPlace);
    family.write("a.png", &rated(1, "2"));
    let out = family.home.folder("out");
    ran(family.home.command(["export", "", "--to"]).arg(&out)).succeeded();
    family.edit(&id_of(&picture(1)), &["--hide", "on"]);
    ran(family.home.command(["import"]).arg(&out)).succeeded();
    family.home.finds("", 3);
    family.home.finds("is:hidden", 1);
}

#[test]
fn a_followed_folder_is_never_copied_and_keeps_up_with_its_name() {
    let family = Family::with_pictures(Way::InPlace);
    family.write("d.png", &picture(4));
    fs::rename(&family.folder, family.home.folder("own/Holidays")).unwrap();
    family.notice();
    put(&family.home.folder("own/Holidays/e.png"), &picture(5));
    family.notice();
    family.home.finds("folder:Holidays", 5);
    family.home.finds("folder:Photos", 0);
    assert!((1..=5).all(|seed| !family.home.blob(&id_of(&picture(seed))).exists()));
}

#[test]
fn a_person_is_asked_once_about_deleted_files() {
    let family = Family::with_pictures(Way::InPlace);
    for (seed, name, trash) in [(1, "a.png", false), (2, "b.png", true)] {
        fs::remove_file(family.folder.join(name)).unwrap();
        family.notice();
        let ids = json!([id_of(&picture(seed))]);
        assert_eq!(family.get("deleted-files")["ids"], ids);
        let answer = json!({ "ids": ids, "trash": trash });
        let client = family.node.client();
        let answered = client.send("POST", "/api/v1/deleted-files", &answer);
        assert_eq!(answered.is(200).json()["ids"], json!([]));
        family.notice();
        assert_eq!(family.get("ledger")["deleted_files"], 0);
        assert_eq!(family.record(&picture(seed))["trashed"], trash);
    }
}

#[test]
fn a_backup_asks_before_it_stores_a_whole_archive_again() {
    let write = |folder: &Path, bytes: fn(u64) -> Vec<u8>| {
        for seed in 0..12 {
            put(&folder.join(format!("{seed}.png")), &bytes(seed));
        }
    };
    let family = Family::new(Way::InPlace, |_, folder| write(folder, picture));
    let disk = other_disk();
    let bucket = [
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &disk.path().to_string_lossy(),
    ];
    family.home.json(bucket);
    family.notice();
    let ledger = family.get("ledger");
    assert_eq!(ledger["in_place_backed_up"], 12);
    assert_eq!(ledger["safety"]["safe"], 0);

    write(&family.folder, |seed| rated(seed, "1"));
    family.notice();
    // Up to ten need no question, and the first files can be stored before the others are noticed.
    let bucket = &family.get("ledger")["bucket"];
    assert!(bucket["new_versions"].as_u64() >= Some(2), "{bucket}");
    assert_eq!(bucket["waiting"], bucket["new_versions"]);

    family.home.json(["household", "--back-up-versions"]);
    family.notice();
    let ledger = family.get("ledger");
    assert_eq!(ledger["bucket"]["waiting"], 0);
    assert_eq!(ledger["in_place_backed_up"], 12);
}

#[test]
fn a_restore_has_the_photos_whose_new_versions_were_not_backed_up() {
    for way in [Way::InPlace, Way::SecondImport] {
        let write = |folder: &Path, bytes: fn(u64) -> Vec<u8>| {
            for seed in 0..12 {
                put(&folder.join(format!("{seed}.png")), &bytes(seed));
            }
        };
        let family = Family::new(way, |_, folder| write(folder, picture));
        let disk = other_disk();
        let backup = disk.path().to_string_lossy();
        family
            .home
            .json(["household", "--encrypt-bucket", "no", "--bucket", &backup]);
        family.notice();
        write(&family.folder, |seed| rated(seed, "1"));
        family.notice();
        assert_ne!(family.get("ledger")["bucket"]["new_versions"], 0);
        house::switch_off(family.node);

        let new = Household::nowhere();
        let restore = ["restore", &backup, "--json", "--key"];
        let restored = ran(new.command(restore).arg(family.home.recovery_key())).succeeded();
        assert_eq!(restored.json()["missing"], json!([]));
        new.finds("rating:1", 12);
        new.finds("is:lost", 0);
        let out = new.folder("out");
        ran(new.command(["export", "--to"]).arg(&out)).succeeded();
        assert_eq!(out.read_dir().unwrap().count(), 12);
    }
}

#[test]
fn the_first_change_after_a_restore_can_trash_a_photo_with_versions() {
    let family = Family::with_pictures(Way::SecondImport);
    family.write("a.png", &rated(1, "2"));
    let disk = other_disk();
    let backup = disk.path().to_string_lossy();
    family
        .home
        .json(["household", "--encrypt-bucket", "no", "--bucket", &backup]);
    family.notice();
    house::switch_off(family.node);

    let new = Household::nowhere();
    let mut restore = new.command(["restore", &backup, "--key"]);
    ran(restore.arg(family.home.recovery_key())).succeeded();
    new.json(["edit", &id_of(&rated(1, "2")), "--trash", "on"]);
    new.finds("is:trashed rating:2", 1);
}

/// The first version of `a.png` is only in the backup on the returned disk, and the photo has a later one.
fn with_first_version_only_in_backup(way: Way) -> (Family, TempDir) {
    let family = Family::with_pictures(way);
    let disk = other_disk();
    let backup = disk.path().join("first");
    fs::create_dir(&backup).unwrap();
    ran(family
        .home
        .command(["household", "--encrypt-bucket", "no", "--bucket"])
        .arg(backup))
    .succeeded();
    family.notice();
    family.write("a.png", &rated(1, "2"));
    if way != Way::InPlace {
        family
            .home
            .json(["household", "--placement", "Here=on-demand", "--yes"]);
        family.notice();
    }
    assert!(!family.home.blob(&id_of(&picture(1))).exists());
    (family, disk)
}

#[test]
fn a_version_that_is_only_in_the_backup_keeps_its_bytes() {
    for way in [Way::InPlace, Way::SecondImport] {
        let (family, _disk) = with_first_version_only_in_backup(way);
        let first = id_of(&picture(1));
        assert_eq!(id_of(&family.original(&first).is(200).body), first);

        let (family, _disk) = with_first_version_only_in_backup(way);
        let out = family.home.folder("out");
        ran(family.home.command(["export", &first, "--to"]).arg(&out)).succeeded();
        assert_eq!(Vec::from_iter(ids_in(&out)), [first]);
    }
}

#[test]
fn a_version_in_a_backup_that_is_not_connected_is_refused_and_not_replaced() {
    let (family, disk) = with_first_version_only_in_backup(Way::InPlace);
    fs::rename(disk.path().join("first"), disk.path().join("drawer")).unwrap();
    family.notice();
    assert_eq!(family.original(&id_of(&picture(1))).status, 503);
    assert_eq!(family.original(&id_of(&rated(1, "2"))).status, 200);
}

#[test]
fn a_version_that_is_nowhere_is_replaced_by_the_current_one() {
    let family = Family::with_pictures(Way::InPlace);
    family.write("a.png", &rated(1, "2"));
    let sent = family.original(&id_of(&picture(1))).is(200).body;
    assert_eq!(id_of(&sent), id_of(&rated(1, "2")));
}

#[test]
fn a_version_that_is_only_in_the_backup_moves_to_a_new_backup() {
    for way in [Way::InPlace, Way::SecondImport] {
        let (family, disk) = with_first_version_only_in_backup(way);
        family.use_new_backup(&disk.path().join("second"));
        fs::remove_dir_all(disk.path().join("first")).unwrap();
        let first = id_of(&picture(1));
        assert_eq!(id_of(&family.original(&first).is(200).body), first);
    }
}

#[test]
fn a_version_that_is_opened_before_it_has_moved_reaches_the_new_backup() {
    for way in [Way::InPlace, Way::SecondImport] {
        let (family, disk) = with_first_version_only_in_backup(way);
        let first = id_of(&picture(1));
        family.node.hold("Moving");
        family.use_new_backup(&disk.path().join("second"));
        assert_eq!(family.original(&first).status, 200);
        family.notice();
        family.node.release("Moving");
        family.notice();
        let folder = format!("second/originals/{}/{}", &first[..2], &first[2..4]);
        assert_eq!(Vec::from_iter(ids_in(&disk.path().join(folder))), [first]);
    }
}

#[test]
fn a_new_backup_is_complete_without_a_version_from_a_lost_backup() {
    let (family, disk) = with_first_version_only_in_backup(Way::InPlace);
    fs::remove_dir_all(disk.path().join("first")).unwrap();
    family.use_new_backup(&disk.path().join("second"));
    let bucket = &family.get("ledger")["bucket"];
    assert_eq!(
        json!([bucket["waiting"], bucket["trouble"]]),
        json!([0, null])
    );
    family.home.finds("is:lost", 0);
}

#[test]
fn a_file_that_is_tagged_and_moved_at_once_stays_its_photo() {
    for way in WAYS {
        let family = Family::with_pictures(way);
        family.edit(&id_of(&picture(1)), &["--trash", "on"]);
        family.edit(&id_of(&picture(2)), &["--hide", "on"]);
        for (seed, name) in (1..).zip(["a.png", "b.png", "c.png"]) {
            fs::remove_file(family.folder.join(name)).unwrap();
            put(
                &family.folder.join(format!("Sorted/{seed}.png")),
                &rated(seed, "2"),
            );
        }
        family.notice();
        family.home.finds("rating:2", 2);
        family.home.finds("-is:hidden", 1);
        family.home.finds("is:trashed", 1);
    }
}

#[test]
fn a_file_that_changes_back_while_its_folder_is_renamed_is_found() {
    let family = Family::with_pictures(Way::InPlace);
    family.write("a.png", &rated(1, "2"));
    put(&family.folder.join("a.png"), &picture(1));
    fs::rename(&family.folder, family.home.folder("own/Holidays")).unwrap();
    family.notice();
    family.home.finds("folder:Holidays rating:0", 3);
    family.home.finds("is:lost", 0);
}

#[test]
fn a_file_makes_no_link_show_more() {
    let family = Family::new(Way::SecondImport, all_formats);
    let [jpeg, _, png, ..] = &Vec::from_iter(ids_in(&family.folder))[..] else {
        panic!("there are more files");
    };
    let home = &family.home;
    family.edit(png, &["--add-album", "Shared"]);
    let of_album = Visitor::of_album(home, &family.node, "Shared");
    let shape = if family.get(&format!("photos/{jpeg}"))["width"].as_u64()
        > family.get(&format!("photos/{jpeg}"))["height"].as_u64()
    {
        "a.jpg is:portrait"
    } else {
        "a.jpg is:landscape"
    };
    let settings = "/api/v1/albums/Shape/settings";
    let client = family.node.client();
    client.send("POST", "/api/v1/albums", &json!({ "name": "Shape" }));
    assert_eq!(
        client
            .send("PATCH", settings, &json!({ "search": shape }))
            .status,
        200
    );
    let of_search = Visitor::of_album(home, &family.node, "Shape");
    for note in ["Private", "Secret"] {
        let caption = format!("-XMP:Description={note}");
        let options = [
            "-overwrite_original",
            "-m",
            "-q",
            "-Orientation#=6",
            &caption,
        ];
        exiftool(&options, &family.folder);
        family.notice();
        home.finds(shape, 1);
        assert_eq!(of_search.ids(), [""; 0]);
        assert_eq!(family.get(&format!("photos/{png}"))["caption"], note);
        let page = of_album.ask("GET", "/photos", b"").is(200).json();
        assert_eq!(page["photos"][0]["id"], **png);
        assert!(!page.to_string().contains(note), "{page}");
    }
}

#[test]
fn black_frames_with_one_name_on_a_card_are_two_photos() {
    let frame = |folder: &Path, day: u8| {
        let path = folder.join("DCIM/IMG_1.jpg");
        put(&path, b"");
        image::GrayImage::new(320, 240).save(&path).unwrap();
        let date = format!("-DateTimeOriginal=2020:01:0{day} 10:00:00");
        exiftool(&["-overwrite_original", &date], &path);
    };
    let family = Family::new(Way::SecondImport, |_, folder| frame(folder, 1));
    frame(&family.folder, 2);
    family.notice();
    family.home.finds("", 2);
}

#[test]
fn a_hidden_photo_that_is_saved_again_and_moved_stays_hidden() {
    let save = |path: &Path, seed| {
        put(path, &picture(seed));
        let date = "-DateTimeOriginal=2020:01:01 10:00:00";
        exiftool(&["-overwrite_original", date], path);
    };
    for way in [Way::InPlace, Way::Watched] {
        let family = Family::new(way, |_, folder| save(&folder.join("Old/a.png"), 1));
        family.edit("a.png", &["--hide", "on"]);
        fs::remove_dir_all(family.folder.join("Old")).unwrap();
        save(&family.folder.join("New/a.png"), 2);
        family.notice();
        family.home.finds("is:hidden", 2);
    }
}

#[test]
fn system_a_file_that_changes_while_its_disk_gets_another_path_stays_its_photo() {
    let home = Household::found();
    let content = other_disk();
    put(&content.path().join("Photos/a.png"), &picture(1));
    for (place, bytes) in [("media/E", picture(1)), ("media/F", rated(1, "3"))] {
        let at = home.folder(place);
        fs::create_dir_all(at.parent().unwrap()).unwrap();
        let Some(_disk) = Disk::plug(content.path(), &at) else {
            return;
        };
        put(&at.join("Photos/a.png"), &bytes);
        ran(home
            .command(["import", "--in-place"])
            .arg(at.join("Photos")))
        .succeeded();
    }
    home.finds("", 1);
    home.finds("rating:3", 1);
}
