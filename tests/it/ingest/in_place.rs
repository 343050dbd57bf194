//! Photos that are left in their folders.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use harness::disk::{Disk, other_disk};
use harness::house::{self, seconds};
use harness::http::Answer;
use harness::library::{Household, Node, eventually, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::machines::platforms::backed_up;

/// A picture in a person's folder.
struct Picture {
    path: PathBuf,
    bytes: Vec<u8>,
    id: String,
}

fn picture(path: PathBuf, seed: u64) -> Picture {
    let bytes = small(&mut Prng::new(seed));
    put(&path, &bytes);
    let hash = Sha256::digest(&bytes);
    let id = hash.iter().map(|byte| format!("{byte:02x}")).collect();
    Picture { path, bytes, id }
}

/// Puts three pictures into `folder`, and imports it in place.
fn leave(home: &Household, folder: &Path) -> [Picture; 3] {
    let pictures = [1, 2, 3].map(|seed| picture(folder.join(format!("Crete/{seed}.png")), seed));
    let receipt = home.json([Path::new("import"), Path::new("--in-place"), folder]);
    assert_eq!(
        (&receipt["complete"], &receipt["in_place"]),
        (&json!(true), &json!(true))
    );
    pictures
}

fn original(node: &Node, picture: &Picture) -> Answer {
    node.client()
        .get(&format!("/api/v1/photos/{}/original", picture.id))
}

fn record(node: &Node, picture: &Picture) -> Answer {
    node.client()
        .with_hidden()
        .get(&format!("/api/v1/photos/{}", picture.id))
}

/// How many photos are safe, have one copy, and are lost.
fn safety(node: &Node) -> [u64; 3] {
    let safety = node.client().get("/api/v1/ledger").json()["safety"].clone();
    ["safe", "one_copy", "lost"].map(|name| safety[name].as_u64().unwrap())
}

#[track_caller]
fn counts(node: &Node, expected: [u64; 3]) {
    house::settle();
    assert_eq!(safety(node), expected);
}

fn with_backup(home: &Household) -> TempDir {
    let disk = other_disk();
    home.json(["household", "--bucket", &disk.path().to_string_lossy()]);
    disk
}

#[track_caller]
fn backup_has(node: &Node, originals: u64) {
    house::settle();
    let bucket = node.client().get("/api/v1/ledger").json()["bucket"].clone();
    assert_eq!([&bucket["originals"], &bucket["waiting"]], [originals, 0]);
}

fn check(home: &Household, folder: &Path, code: i32) -> Value {
    ran(home.command(["check", "--json"]).arg(folder))
        .exited(code)
        .json()
}

#[test]
fn files_are_read_where_they_are_and_outlast_their_photos() {
    let home = Household::found();
    let folder = home.folder("own/Photos");
    let out = home.folder("out");
    let pictures = leave(&home, &folder);
    let [first, second, _] = &pictures;
    let node = home.serve();
    counts(&node, [0, 3, 0]);
    let shown = record(&node, first).json();
    assert_eq!(shown["replicas"], json!([]));
    assert_eq!(shown["in_place_on"], json!([shown["added_by"]]));
    assert_eq!(original(&node, first).is(200).body, first.bytes);
    home.json([
        "export",
        "",
        "--template={name}",
        "--to",
        &out.to_string_lossy(),
    ]);
    assert_eq!(fs::read(out.join("2.png")).unwrap(), second.bytes);
    assert_eq!(home.json(["verify", "--deep"])["originals"], 3);
    assert_eq!(
        check(&home, &folder, 3)["not_in_library"]
            .as_array()
            .unwrap()
            .len(),
        3
    );

    home.json(["edit", &first.id, "--trash", "on"]);
    home.json(["purge", &first.id, "--yes", "--last-copy", &first.id]);
    original(&node, first).is_problem(404, "purged");
    let again = home.json([Path::new("import"), Path::new("--in-place"), &second.path]);
    assert_eq!(
        (&again["duplicate"], &again["returned"]),
        (&json!(1), &json!(0))
    );
    assert!(node.terminate().success());
    for one in &pictures {
        assert!(!home.blob(&one.id).exists());
        assert_eq!(fs::read(&one.path).unwrap(), one.bytes);
    }
}

#[test]
fn a_file_in_place_is_no_copy_until_it_is_imported_as_one() {
    let home = Household::found();
    let _backup = with_backup(&home);
    let folder = home.folder("own/Photos");
    leave(&home, &folder);
    crate::library::device_store::make_scrub_due(&home);
    let node = home.serve();
    backup_has(&node, 3);
    house::advance(seconds(5));
    let scrub = node.client().get("/api/v1/ledger").json()["scrub"].clone();
    assert_eq!(scrub["running"], false);
    assert_eq!(scrub["checked"], 3, "the scrub has hashed them");
    counts(&node, [0, 3, 0]);
    assert_eq!(
        check(&home, &folder, 3)["one_copy"]
            .as_array()
            .unwrap()
            .len(),
        3
    );
    home.json([Path::new("import"), &folder]);
    counts(&node, [3, 0, 0]);
    check(&home, &folder, 0);
}

#[test]
fn system_other_devices_take_real_copies_and_do_not_count_the_file() {
    let home = Household::found();
    let node = home.serve();
    let other = home.joined("Laptop");
    let laptop = other.serve();
    let pictures = leave(&home, &home.folder("own/Photos"));
    eventually(
        "the copies of the other device are known and counted",
        || {
            let is_known = |one| {
                record(&node, one).json()["replicas"]
                    .as_array()
                    .map(Vec::len)
                    == Some(1)
            };
            (pictures.iter().all(is_known) && safety(&node) == [0, 3, 0]).then_some(())
        },
    );
    for one in &pictures {
        assert_eq!(fs::read(other.blob(&one.id)).unwrap(), one.bytes);
        let shown = record(&laptop, one).json();
        let holders = shown["replicas"].as_array().unwrap();
        assert!(
            holders.iter().all(|one| one["device"] != shown["added_by"]),
            "{shown}"
        );
        assert!(!home.blob(&one.id).exists());
    }
}

#[test]
fn a_moved_file_is_found_by_any_command() {
    let home = Household::found();
    let folder = home.folder("own/Photos");
    let out = home.folder("out");
    let pictures = leave(&home, &folder);
    fs::rename(&pictures[0].path, folder.join("renamed.png")).unwrap();
    fs::rename(&folder, home.folder("own/Old photos")).unwrap();
    let report = home.run(["verify"]).exited(1).stdout;
    assert!(report.contains("was moved, changed or deleted"), "{report}");
    home.json([
        "export",
        "",
        "--template={name}",
        "--to",
        &out.to_string_lossy(),
    ]);
    for (number, one) in (1..).zip(&pictures) {
        assert_eq!(
            fs::read(out.join(format!("{number}.png"))).unwrap(),
            one.bytes
        );
        assert!(!home.blob(&one.id).exists());
    }
    home.run(["verify", "--deep"]).succeeded();
}

#[test]
fn changed_and_deleted_files_come_back_and_a_new_version_stays_hidden() {
    let home = Household::found();
    let _backup = with_backup(&home);
    let [changed, deleted, kept] = leave(&home, &home.folder("own/Photos"));
    home.json(["edit", &changed.id, "--hide", "on"]);
    let node = home.serve();
    backup_has(&node, 3);
    assert!(node.terminate().success());
    let version = picture(changed.path.clone(), 4);
    fs::remove_file(&deleted.path).unwrap();
    let node = home.serve();
    house::advance(seconds(10));
    for one in [&changed, &deleted] {
        assert_eq!(fs::read(home.blob(&one.id)).unwrap(), one.bytes);
    }
    backup_has(&node, 4);
    counts(&node, [2, 2, 0]);
    let shown = record(&node, &version).json();
    assert_eq!(
        (&shown["hidden"], &shown["folder"]),
        (&json!(true), &json!("Photos/Crete"))
    );
    assert_eq!(fs::read(&version.path).unwrap(), version.bytes);
    assert!(!deleted.path.exists() && !home.blob(&kept.id).exists());
}

#[test]
fn without_a_copy_a_changed_file_is_never_served_and_its_photo_is_lost_until_it_is_back() {
    let home = Household::found();
    let [one, ..] = leave(&home, &home.folder("own/Photos"));
    // The length and the time stay, as some programs keep them when they replace a file.
    let modified = one.path.metadata().unwrap().modified().unwrap();
    fs::remove_file(&one.path).unwrap();
    fs::write(&one.path, vec![7; one.bytes.len()]).unwrap();
    File::options()
        .write(true)
        .open(&one.path)
        .unwrap()
        .set_modified(modified)
        .unwrap();
    let node = home.serve();
    original(&node, &one).is_problem(404, "in_place_gone");
    house::advance(seconds(10));
    home.finds("is:lost", 1);
    put(&home.folder("own/Photos/found.png"), &one.bytes);
    house::advance(seconds(15));
    home.finds("is:lost", 0);
    assert_eq!(original(&node, &one).is(200).body, one.bytes);
}

#[test]
fn system_a_disk_that_is_unplugged_is_waited_for() {
    let home = Household::found();
    let content = other_disk();
    let at = home.folder("usb");
    let Some(disk) = Disk::plug(content.path(), &at) else {
        return;
    };
    let [one, ..] = leave(&home, &at);
    drop(disk);
    home.run(["verify"]).succeeded();
    let _backup = with_backup(&home);
    let node = home.serve();
    counts(&node, [0, 3, 0]);
    original(&node, &one).is_problem(503, "in_place_away");
    let _disk = Disk::plug(content.path(), &at);
    // The disk is looked for only now and then.
    backed_up(&node, 3);
    backup_has(&node, 3);
    assert!(!home.blob(&one.id).exists());
}

#[test]
fn system_an_import_says_how_much_room_it_needs_and_fits_in_place() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "40m") else {
        return;
    };
    let video = dir.path().join("own/film.bin");
    put(&video, b"film");
    File::options()
        .write(true)
        .open(&video)
        .unwrap()
        .set_len(70_000_000)
        .unwrap();
    let home = Household::found_in(dir, disk.at().join("library"));
    let copied = ran(home.command(["import"]).arg(&video)).exited(1).stderr;
    assert!(
        copied.contains("needs about 70") && copied.contains("With --in-place it would fit"),
        "{copied}"
    );
    let left = ran(home.command(["import", "--in-place"]).arg(&video)).succeeded();
    assert!(left.stdout.contains("1 added"), "{left:?}");
    home.run(["verify", "--deep"]).succeeded();
}

#[test]
fn system_a_copy_is_a_clone_where_the_file_system_can_make_one() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::xfs(&dir.path().join("disk")) else {
        return;
    };
    // The disk has no room for this twice.
    let video = disk.at().join("film.bin");
    put(&video, &vec![7; 150_000_000]);
    let photo = picture(disk.at().join("a.png"), 1);
    let home = Household::found_in(dir, disk.at().join("library"));
    assert_eq!(
        home.json([Path::new("import"), &video, &photo.path])["added"],
        2
    );
    fs::write(&photo.path, "retouched").unwrap();
    assert_eq!(home.json(["verify", "--deep"])["originals"], 2);
}

#[test]
fn a_new_version_of_a_hidden_photo_is_hidden_whichever_import_brings_it() {
    let home = Household::found();
    let [one, ..] = leave(&home, &home.folder("own/Photos"));
    home.json(["edit", &one.id, "--hide", "on"]);
    let version = picture(one.path, 4);
    home.json([Path::new("import"), &home.folder("own/Photos/Crete/..")]);
    assert_eq!(home.json(["show", &version.id])["hidden"], true);
}

#[test]
fn a_new_version_of_a_duplicate_stays_in_its_own_folder() {
    let home = Household::found();
    let import = Path::new("import");
    leave(&home, &home.folder("own/Shared"));
    let [duplicate, ..] = leave(&home, &home.folder("own/Private"));
    let version = picture(duplicate.path, 4);
    home.json([import, &home.folder("own/Private")]);
    assert_eq!(home.json(["show", &version.id])["folder"], "Private/Crete");
}

#[test]
fn a_folder_that_is_kept_up_to_date_deletes_its_own_files_but_none_in_place() {
    let home = Household::found();
    let folder = home.folder("own/Photos");
    let out = home.folder("out");
    let [hidden, purged, duplicate] = leave(&home, &folder);
    let stored = picture(home.folder("4.png"), 4);
    home.json([Path::new("import"), &stored.path]);
    let update = || {
        let options = [
            "export",
            "--keep-updated",
            "--template=Crete/{name}",
            "--to",
        ];
        ran(home.command(options).arg(&out)).succeeded();
    };
    update();
    home.json(["edit", &hidden.id, "--hide", "on"]);
    update();
    assert!(!out.join("Crete/1.png").exists());
    fs::remove_file(&purged.path).unwrap();
    assert_eq!(
        home.json([Path::new("import"), Path::new("--in-place"), &out])["added"],
        0
    );
    home.json(["edit", &purged.id, "--trash", "on"]);
    home.json(["purge", &purged.id, "--yes", "--last-copy", &purged.id]);
    let node = home.serve();
    house::settle();
    house::switch_off(node);
    // The library reads these two originals from elsewhere.
    for one in [&duplicate, &stored] {
        home.json(["edit", &one.id, "--trash", "on"]);
    }
    update();
    assert_eq!(fs::read(out.join("Crete/3.png")).unwrap(), duplicate.bytes);
    assert_eq!(fs::read(out.join("Crete/4.png")).unwrap(), stored.bytes);
    assert_eq!(fs::read(out.join("Crete/2.png")).unwrap(), purged.bytes);
}

#[test]
fn a_photo_whose_file_is_gone_replaces_no_other() {
    let home = Household::found();
    let [gone, other, _] = leave(&home, &home.folder("own/Photos"));
    fs::remove_file(&gone.path).unwrap();
    let kept = home.run(["alike", "--keep", &gone.id, &other.id, "--yes"]);
    assert_ne!(kept.code, Some(2), "{kept:?}");
    home.finds("is:trashed", 0);
}

#[test]
fn a_library_does_not_move_with_a_file_in_place_inside_it() {
    let home = Household::found();
    let [one, ..] = leave(&home, &home.root().join("Mine"));
    let refused = ran(home.command(["move", "--to"]).arg(home.folder("disk"))).exited(1);
    assert!(
        refused.stderr.contains("was left in place") && one.path.exists(),
        "{refused:?}"
    );
}
