//! Hidden and archived photos: imports, commands and the backup.

mod awaited;
mod callers;
mod copies;
mod exports;
mod held;
mod pictures;
mod receipts;
mod small_files;

use std::path::{Path, PathBuf};

use harness::house;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, small, with_raw_and_video};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::access::add_token;
use crate::library::adjustments::upload;

/// A Takeout with a photo from the Locked Folder, an archived one and an ordinary one.
fn takeout(home: &Household) -> PathBuf {
    let folder = home.folder("Takeout");
    for (seed, flag) in (1..).zip(["inLockedFolder", "archived", "favorited"]) {
        let details = json!({ "title": format!("{flag}.png"), "photoTakenTime": { "timestamp": "1563000000" }, flag: true });
        put(
            &folder.join(format!("{flag}.png")),
            &small(&mut Prng::new(seed)),
        );
        put(
            &folder.join(format!("{flag}.png.json")),
            details.to_string().as_bytes(),
        );
    }
    folder
}

fn import(home: &Household, folder: &Path) -> Value {
    ran(home.command(["import", "--json"]).arg(folder))
        .succeeded()
        .json()
}

fn on_timeline(node: &Node) -> Value {
    node.client().get("/api/v1/timeline").is(200).json()["total"].clone()
}

#[test]
fn an_import_hides_and_archives_and_an_export_keeps_that() {
    let home = Household::found();
    let node = home.serve();
    import(&home, &takeout(&home));
    home.finds("is:hidden tag:Hidden", 1);
    home.finds("is:archived tag:Archived", 1);
    home.finds("", 3);
    assert_eq!(on_timeline(&node), 1);
    assert_eq!(node.client().get("/api/v1/search?q=").json()["total"], 2);
    let reader = harness::http::Client::new(node.api(), Some(&add_token(&home, "Frame", "read")));
    let receipt = &reader.get("/api/v1/imports").json()["imports"][0];
    assert_eq!(receipt["ids"].as_array().unwrap().len(), 2);
    assert!(!receipt.to_string().contains("inLockedFolder"), "{receipt}");
    home.run(["phones", "on"]).succeeded();
    let month = reader.ask(
        "PROPFIND",
        "/dav/Years/2019/2019-07/",
        &[("depth", "1")],
        b"",
    );
    let month = String::from_utf8(month.is(207).body).unwrap();
    assert!(
        month.contains("archived.png") && !month.contains("inLockedFolder"),
        "{month}"
    );

    let exported = home.folder("exported");
    let other = Household::found();
    ran(home
        .command(["export", "", "--sidecars", "--to"])
        .arg(&exported))
    .succeeded();
    assert_eq!(import(&other, &exported)["added"], 3);
    other.finds("is:hidden", 1);
    other.finds("is:archived", 1);
}

#[test]
fn a_takeout_hides_a_known_photo_unless_somebody_has_decided_otherwise() {
    let home = Household::found();
    let node = home.serve();
    let id = upload(&node.client(), "a.png", &small(&mut Prng::new(1)));
    import(&home, &takeout(&home));
    assert_eq!(home.json(["show", &id])["hidden"], true);
    home.run(["edit", &id, "--hide", "off"]).succeeded();
    import(&home, &takeout(&home));
    assert_eq!(home.json(["show", &id])["hidden"], false);
}

#[test]
fn the_json_of_a_locked_photo_is_hidden_while_it_waits_for_the_photo() {
    let home = Household::found();
    let folder = takeout(&home);
    std::fs::remove_file(folder.join("inLockedFolder.png")).unwrap();
    import(&home, &folder);
    home.finds("is:hidden type:file", 1);
}

#[test]
fn all_files_of_a_hidden_photo_are_backed_up_and_restored_as_hidden() {
    let home = Household::found();
    let card = home.folder("card");
    let backup = harness::disk::other_disk();
    for (extension, bytes) in with_raw_and_video(&mut Prng::new(1), 2) {
        put(&card.join(format!("IMG_1.{extension}")), &bytes);
    }
    import(&home, &card);
    home.run(["edit", "IMG_1.png", "--hide", "on"]).succeeded();
    ran(home.command(["household", "--bucket"]).arg(backup.path())).succeeded();
    let node = home.serve();
    home.finds("is:hidden is:safe", 3);
    ran(home.command(["check"]).arg(&card)).succeeded();
    node.terminate();

    let new = Household::nowhere();
    let mut restore = new.command(["restore"]);
    restore.arg(backup.path()).args(["--json", "--key"]);
    assert_eq!(
        ran(restore.arg(home.recovery_key())).succeeded().json()["originals"],
        3
    );
    new.finds("is:hidden", 3);
}

#[test]
fn a_takeout_in_parts_shows_nothing_of_a_hidden_photo() {
    use harness::pictures::{put, small};
    let home = Household::found();
    let mut prng = harness::prng::Prng::new(1);
    let about = br#"{ "title": "a.png", "photoTakenTime": { "timestamp": "1593604800" } }"#;
    for (part, path, bytes) in [
        ("1", "Photos from 2020/a.png.json", about.to_vec()),
        ("2", "Photos from 2020/a.png", small(&mut prng)),
        ("3", "Locked Folder/without-json.png", small(&mut prng)),
    ] {
        put(
            &home.folder(&format!("{part}/Takeout/Google Photos/{path}")),
            &bytes,
        );
        home.run(["import", home.folder(part).to_str().unwrap()])
            .succeeded();
    }
    home.run(["edit", "a.png", "--hide", "on"]).succeeded();
    home.finds("is:hidden", 3);
}

/// A part of iCloud's export with three photos, and a list in which these rows follow those about them.
fn icloud(home: &Household, rows: &str) -> PathBuf {
    let folder = home.folder("iCloud Photos").join("Photos");
    for (seed, name) in (1..).zip(["hidden.png", "deleted.png", "shown.png"]) {
        put(&folder.join(name), &small(&mut Prng::new(seed)));
    }
    let list = "imgName,hidden,deleted\nhidden.png,yes,no\ndeleted.png,no,yes\nshown.png,no,no\n";
    put(
        &folder.join("Photo Details.csv"),
        format!("{list}{rows}").as_bytes(),
    );
    folder
}

/// The names of the files that a token for reading finds.
fn shown(home: &Household, node: &Node) -> Vec<String> {
    house::settle();
    let reader = harness::http::Client::new(node.api(), Some(&add_token(home, "Frame", "read")));
    let found = reader.get("/api/v1/search?q=").is(200).json();
    let photos = found["photos"].as_array().unwrap().iter();
    Vec::from_iter(photos.map(|photo| photo["name"].as_str().unwrap().to_owned()))
}

const IN_DOUBT: &str = "it was hidden, because";

#[test]
fn a_list_with_very_many_other_rows_still_hides_and_deletes() {
    let home = Household::found();
    let node = home.serve();
    let folder = icloud(&home, &"x\n".repeat(270_000));
    // A watched folder also gives only the photo.
    import(&home, &folder.join("hidden.png"));
    let receipt = import(&home, &folder).to_string();
    assert!(
        receipt.contains("have no file among those imported (270000): x."),
        "{receipt}"
    );
    assert_eq!(shown(&home, &node), ["shown.png"]);
    home.finds("is:hidden", 2);
}

#[test]
fn a_list_that_is_too_large_to_read_hides_the_photos_beside_it_and_says_so() {
    let home = Household::found();
    let node = home.serve();
    let folder = icloud(&home, &" ".repeat(16 << 20));
    let receipt = import(&home, &folder.join("shown.png")).to_string();
    assert!(receipt.contains(IN_DOUBT), "{receipt}");
    assert_eq!(shown(&home, &node), [""; 0]);
    home.finds("is:hidden", 1);
}

#[test]
fn a_list_that_is_not_understood_shows_no_photo_that_may_be_hidden() {
    for (list, expected) in [
        (
            "imgName,Ausgeblendet\nhidden.png,yes\nshown.png,no\n",
            &[][..],
        ),
        ("Bildname,hidden\nhidden.png,yes\nshown.png,no\n", &[]),
        (
            "hidden,imgName\nyes,hidden.png\nkyllä,deleted.png\nno,shown.png\n",
            &["shown.png"],
        ),
    ] {
        let home = Household::found();
        let node = home.serve();
        let folder = icloud(&home, "");
        put(&folder.join("Photo Details.csv"), list.as_bytes());
        let receipt = import(&home, &folder).to_string();
        assert!(
            !expected.is_empty() || receipt.contains(IN_DOUBT),
            "{receipt}"
        );
        assert_eq!(shown(&home, &node), expected, "{list}");
    }
}

#[test]
fn a_sidecar_that_is_too_large_to_use_does_not_show_a_hidden_photo() {
    let home = Household::found();
    let folder = takeout(&home);
    for name in ["inLockedFolder", "favorited"] {
        let json = folder.join(format!("{name}.png.json"));
        let text = std::fs::read_to_string(&json).unwrap() + &" ".repeat(1 << 20);
        put(&json, text.as_bytes());
    }
    put(
        &folder.join("archived.png.xmp"),
        &vec![b' '; (16 << 20) + 1],
    );
    let receipt = import(&home, &folder).to_string();
    assert!(receipt.contains(IN_DOUBT), "{receipt}");
    home.finds("is:hidden type:photo", 2);
    home.finds("-is:hidden type:photo favorited", 1);
}
