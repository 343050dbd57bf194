//! The hidden photos of an export stay hidden, also in a browser's drop and in the files that are stored with them.

use std::fs;
use std::time::Duration;

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::pictures::{put, small, zip};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::{icloud, import, shown};
use crate::access::add_token;

#[test]
fn a_drop_on_a_browser_follows_the_lists_of_an_export() {
    let home = Household::found();
    let node = home.serve();
    let list =
        "imgName,favorite,hidden,deleted\na.png,yes,no,no\nb.png,no,yes,no\nc.png,no,no,yes\n";
    let files = [
        ("iCloud/Photos/a.png", small(&mut Prng::new(1))),
        ("iCloud/Photos/b.png", small(&mut Prng::new(2))),
        ("iCloud/Photos/c.png", small(&mut Prng::new(3))),
        ("iCloud/Photos/d.png", small(&mut Prng::new(4))),
        ("iCloud/Photos/Photo Details.csv", list.into()),
        ("iCloud/Albums/Zoo.csv", "Images\na.png".into()),
        ("Takeout/Locked Folder/e.png", small(&mut Prng::new(5))),
        (
            "A.photoslibrary/originals/0/f.png",
            small(&mut Prng::new(6)),
        ),
        ("A.photoslibrary/database/Photos.sqlite", "SQLite".into()),
    ];
    let warnings = node.client().drop_folder(&files).unwrap();
    let about = |name: &str| {
        warnings
            .iter()
            .find(|(path, _)| path.ends_with(name))
            .map_or("", |(_, text)| text)
    };
    assert!(
        about("c.png").contains("in the trash of the program"),
        "{warnings:?}"
    );
    assert!(
        about("d.png").contains("lists do not have its name"),
        "{warnings:?}"
    );
    assert!(
        about("f.png").contains("it was hidden, because a browser"),
        "{warnings:?}"
    );

    let mut names = shown(&home, &node);
    names.retain(|name| name.contains(".png"));
    names.sort();
    assert_eq!(names, ["a.png", "d.png"]);
    home.finds("a.png is:favorite album:Zoo", 1);
    home.finds("is:hidden type:photo", 3);
    home.finds(r#"is:hidden tag:"Possibly hidden" type:photo"#, 1);
}

#[test]
fn the_photos_of_an_apple_library_inside_a_takeout_are_hidden() {
    let home = Household::found();
    let node = home.serve();
    let takeout = home.folder("takeout-drive");
    let library = takeout.join("Drive/A.photoslibrary");
    put(&takeout.join("Drive/a.png"), &small(&mut Prng::new(1)));
    put(
        &library.join("originals/0/b.png"),
        &small(&mut Prng::new(2)),
    );
    put(&library.join("database/Photos.sqlite"), b"SQLite");

    import(&home, &zip(&takeout));

    assert_eq!(shown(&home, &node), ["a.png"]);
    home.finds(r#"is:hidden tag:"Possibly hidden" b.png"#, 1);
}

#[test]
fn a_list_that_is_uploaded_alone_gets_a_warning() {
    let home = Household::found();
    let node = home.serve();
    let list = b"imgName,hidden\na.png,yes\n";
    let answer = node
        .client()
        .ask("POST", "/api/v1/files?name=Photo%20Details.csv", &[], list);
    let warning = answer.is(201).json()["warning"].to_string();
    assert!(warning.contains("came without them"), "{warning}");
}

#[test]
fn stored_archives_and_lists_need_the_key_while_any_photo_is_hidden() {
    let home = Household::found();
    let node = home.serve();
    let source = home.folder("source");
    let archive = source.join("export.bin");
    put(
        &archive,
        &fs::read(zip(icloud(&home, "").parent().unwrap())).unwrap(),
    );
    put(
        &source.join("photo_12345678.json"),
        br#"{"id": "12345678", "date_taken": "2019-07-12 10:01:30"}"#,
    );
    put(&source.join("letter.pdf"), b"%PDF-1.7");
    put(&source.join("a.png"), &small(&mut Prng::new(9)));
    import(&home, &source);
    let out = home.folder("out");
    ran(home
        .command(["export", "--keep-updated", "--template={name}", "--to"])
        .arg(&out))
    .succeeded();

    let reader = Client::new(node.api(), Some(&add_token(&home, "Frame", "read")));
    // The files that a caller downloads, and those in the updated folder.
    let open = |client: &Client| {
        house::settle();
        let files = home.json(["search", "type:file"])["photos"].take();
        let is_open = |file: &&Value| {
            let original = format!("/api/v1/photos/{}/original", file["id"].as_str().unwrap());
            client.get(&original).status == 200
        };
        let files = files.as_array().unwrap().iter();
        let in_folder = |file: &&Value| out.join(file["name"].as_str().unwrap()).exists();
        (
            files.clone().filter(is_open).count(),
            files.filter(in_folder).count(),
        )
    };
    assert_eq!(open(&reader), (3, 3));
    home.run(["edit", "a.png", "--hide", "on"]).succeeded();
    assert_eq!(open(&reader), (1, 1));
    assert_eq!(open(&node.client().with_hidden()), (3, 1));
    let id = &home.json(["search", "export.bin"])["photos"][0]["id"];
    let original = format!("/api/v1/photos/{}/original", id.as_str().unwrap());
    reader
        .get(&original)
        .is_problem(403, "may_have_hidden_photos");
    let edit = json!({ "query": "is:hidden", "change": { "hidden": false } });
    let _ = home
        .at_socket()
        .send("POST", "/api/v1/edits", &edit)
        .is(200);
    assert_eq!(open(&reader), (3, 3));
}

#[test]
fn a_list_that_arrives_late_in_a_watched_folder_still_hides_its_photo() {
    let home = Household::found();
    let node = home.serve();
    let folder = icloud(&home, "");
    let list = folder.join("Photo Details.csv");
    let content = fs::read(&list).unwrap();
    fs::remove_file(&list).unwrap();
    ran(home.command(["import", "--watch"]).arg(&folder)).succeeded();
    house::pass(Duration::from_secs(60));
    home.finds("type:photo", 3);
    put(&list, &content);
    house::pass(Duration::from_secs(60));
    assert!(!shown(&home, &node).contains(&"hidden.png".to_owned()));
    home.finds("is:hidden", 1);
}

#[test]
fn a_list_or_sidecar_that_is_damaged_shows_no_hidden_photo() {
    let home = Household::found();
    let takeout = super::takeout(&home);
    let json = takeout.join("inLockedFolder.png.json");
    let content = fs::read(&json).unwrap();
    put(&json, &content[..content.len() - 1]);
    import(&home, &takeout);
    home.finds(r#"is:hidden type:photo tag:"Possibly hidden""#, 1);

    // The checksum of the list in the archive's directory is wrong.
    let home = Household::found();
    let archive = zip(icloud(&home, "").parent().unwrap());
    let mut bytes = fs::read(&archive).unwrap();
    let name = b"iCloud Photos/Photos/Photo Details.csv";
    let at = bytes
        .windows(name.len())
        .rposition(|one| one == name)
        .unwrap();
    bytes[at - 30] ^= 1;
    put(&archive, &bytes);
    let receipt = ran(home.command(["import", "--json", "--unpack"]).arg(&archive))
        .exited(3)
        .json();
    assert_eq!(receipt["added"], 3, "{receipt}");
    assert_eq!(
        crate::ingest::accounting::names(&receipt["rejected"]),
        ["Photo Details.csv"]
    );
    home.finds("-is:hidden", 0);
}
