//! Every file of a source is accounted for, and `check` says whether the source can be deleted.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use harness::house::{self, seconds};
use harness::http::Client;
use harness::library::{Household, flip, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};

/// The names of the files in a list, sorted.
pub(crate) fn names(list: &Value) -> Vec<&str> {
    let mut names: Vec<_> = list
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|file| file["path"].as_str()?.rsplit('/').next())
        .collect();
    names.sort_unstable();
    names
}

pub(crate) fn picture(seed: u64) -> Vec<u8> {
    small(&mut Prng::new(seed))
}

fn run(home: &Household, command: &str, path: &Path, code: i32) -> Value {
    ran(home.command([command, "--json"]).arg(path))
        .exited(code)
        .json()
}

#[test]
fn a_check_ends_with_0_only_while_every_picture_has_two_copies() {
    let home = Household::found();
    let _node = home.serve();
    let card = home.folder("card");
    let expect = |path: &Path, list: &str, name: &str| {
        assert_eq!(names(&run(&home, "check", path, 3)[list]), [name]);
    };
    put(&card.join("a.png"), &picture(1));
    put(&card.join("Thumbs.db"), b"cache");
    expect(&card, "not_in_library", "a.png");
    let receipt = run(&home, "import", &card, 0);
    let id = receipt["ids"][0]
        .as_str()
        .expect("the check has imported nothing");
    expect(&card, "one_copy", "a.png");

    let laptop = home.joined("Laptop");
    let other = laptop.serve();
    house::settle();
    assert_eq!(home.json(["search", "is:safe"])["total"], 1, "it is safe");
    let packed = || {
        ran(Command::new("tar")
            .args(["czf", "card.tgz", "card"])
            .current_dir(home.folder("")))
        .succeeded();
        home.folder("card.tgz")
    };
    for path in [&card, &packed()] {
        let report = run(&home, "check", path, 0);
        assert_eq!(
            [names(&report["safe"]), names(&report["left_out"])],
            [["a.png"], ["Thumbs.db"]]
        );
    }
    expect(&laptop.blob(id), "rejected", id);
    put(&card.join(".Trashes/no ending"), &picture(2));
    for path in [&card, &packed()] {
        expect(path, "not_in_library", "no ending");
    }

    let script = "import zipfile\nwith zipfile.ZipFile('twice.zip', 'w') as z: z.writestr('a.png', 'other'); z.write('card/a.png', 'a.png')";
    ran(Command::new("python3")
        .args(["-c", script])
        .current_dir(home.folder("")))
    .succeeded();
    expect(&home.folder("twice.zip"), "rejected", "twice.zip");
    put(&home.folder("disk/#recycle/damaged.jpg"), b"no header");
    expect(&home.folder("disk"), "not_in_library", "damaged.jpg");
    put(&home.folder("cloud/files_trashbin/a.zip.d16"), b"PK");
    expect(&home.folder("cloud"), "not_in_library", "a.zip.d16");

    other.terminate();
    flip(&home.blob(id));
    expect(&card.join("a.png"), "not_in_library", "a.png");
    home.json(["edit", id, "--trash", "on"]);
    expect(&card.join("a.png"), "trashed", "a.png");
    fs::create_dir(home.folder("mount point")).unwrap();
    let mut both = home.command(["check", "--json"]);
    both.args([card.join("Thumbs.db"), home.folder("mount point")]);
    assert_eq!(
        names(&ran(&mut both).exited(3).json()["rejected"]),
        ["mount point"]
    );
}

#[test]
fn originals_that_an_editor_has_put_aside_belong_to_their_photos() {
    let home = Household::found();
    for (name, seed) in [
        "a.png",
        ".picasaoriginals/a.png",
        "b.png",
        "[Originals]/b.png",
        "Recycled/a.png",
    ]
    .iter()
    .zip(1..)
    {
        put(&home.folder("photos").join(name), &picture(seed));
    }
    let _node = home.serve();
    assert_eq!(run(&home, "import", &home.folder("photos"), 0)["added"], 5);
    home.finds("type:photo", 5);
    let shown = home.ask_node("/api/v1/search?group=true");
    let folder =
        |photo: &Value| home.json(["show", photo["id"].as_str().unwrap()])["folder"].to_string();
    let mut folders: Vec<_> = shown["photos"]
        .as_array()
        .unwrap()
        .iter()
        .map(folder)
        .collect();
    folders.sort();
    assert_eq!(
        folders,
        [r#""photos""#, r#""photos""#, r#""photos/Recycled""#]
    );
}

#[test]
fn long_lists_are_complete_and_can_be_saved() {
    let home = Household::found();
    let count = harness::size(1500, 100_000);
    let _node = home.serve();
    let folder = home.folder("disk");
    for number in 0..count {
        put(&folder.join(format!("@eaDir/{number}")), b"");
        put(&folder.join(format!("{number}\n.jpg")), b"");
    }
    symlink(&folder, folder.join("loop")).unwrap();
    for command in ["import", "check"] {
        let report = run(&home, command, &folder, 3);
        assert_eq!(
            (
                &report["found"],
                names(&report["left_out"]).len(),
                names(&report["rejected"]).len()
            ),
            (&json!(2 * count + 1), count, count + 1)
        );
    }
    let job = &home.ask_node("/api/v1/imports")["imports"][0];
    let to = home.folder("list.txt");
    assert_eq!(names(&job["left_out"]).len(), 1000);
    let _ = home
        .at_socket()
        .send(
            "POST",
            "/api/v1/file-list",
            &json!({ "jobs": [job["id"]], "to": to }),
        )
        .is(204);
    assert_eq!(
        fs::read_to_string(to).unwrap().lines().count(),
        2 * count + 1
    );
}

#[test]
fn a_watched_folder_follows_links_and_lists_the_rest() {
    let home = Household::found();
    let _node = home.serve();
    let folder = home.folder("watched");
    put(&folder.join("a.pdf"), b"%PDF-1.4");
    put(&home.folder("elsewhere/~b.png"), &picture(1));
    put(
        &folder.join("b.photoslibrary/database/Photos.sqlite"),
        b"SQLite",
    );
    put(
        &folder.join("b.photoslibrary/originals/0/trashed.png"),
        &picture(2),
    );
    for (name, to) in [
        ("linked", home.folder("elsewhere")),
        ("loop", folder.clone()),
        ("own", home.root().join("blobs")),
    ] {
        symlink(to, folder.join(name)).unwrap();
    }
    ran(home.command(["import", "--watch"]).arg(folder)).succeeded();
    house::advance(seconds(5));
    let status = home.json(["import", "--watch"])["folders"][0].take();
    assert_eq!(status["added"], 1, "{status}");
    assert_eq!(
        names(&status["left_out"]),
        ["a.pdf", "b.photoslibrary", "loop", "own"]
    );
}

#[test]
fn smoke_a_reader_that_leaves_early_does_not_turn_a_failure_into_a_success() {
    let home = Household::found();
    let card = tempfile::tempdir().unwrap();
    put(&card.path().join("empty.jpg"), b"");
    for words in ["import", "import --json", "check", "check --json"] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let mut command = home.command(words.split(' '));
        let ended = command.arg(card.path()).stdout(writer).status().unwrap();
        assert_eq!(ended.code(), Some(3), "{words}");
    }
}

#[test]
fn only_the_originals_of_another_library_are_imported_and_nothing_of_the_own_one() {
    let home = Household::found();
    let other = Household::found();
    put(&other.folder("a.png"), &picture(1));
    run(&other, "import", &other.folder("a.png"), 0);
    let folder = home.folder("home");
    put(&folder.join("b.png"), &picture(2));
    symlink(home.root(), folder.join("own")).unwrap();
    symlink(other.root(), folder.join("old")).unwrap();
    let receipt = run(&home, "import", &folder, 0);
    assert_eq!(receipt["added"], 2, "{receipt}");
    home.finds("type:photo", 2);
    assert_eq!(
        names(&receipt["left_out"])
            .iter()
            .filter(|name| **name == "identity")
            .count(),
        2
    );
}

#[test]
fn files_that_stand_for_absent_photos_are_named() {
    let home = Household::found();
    let folder = home.folder("Downloads");
    let json = json!({ "title": "b.jpg", "photoTakenTime": { "timestamp": "1564610400" } });
    put(
        &folder.join("Takeout/Photos from 2019/b.jpg.json"),
        json.to_string().as_bytes(),
    );
    put(&folder.join("wedding.7z"), b"7z\xbc\xaf\x27\x1c");
    put(&folder.join("takeout-a-002.zip.crdownload"), b"PK");
    put(&folder.join(".IMG_2.HEIC.icloud"), b"bplist00");
    let receipt = run(&home, "import", &folder, 3);
    assert_eq!(names(&receipt["warned"]), ["b.jpg.json", "wedding.7z"]);
    for report in [receipt, run(&home, "check", &folder, 3)] {
        assert_eq!(
            names(&report["rejected"]),
            [".IMG_2.HEIC.icloud", "takeout-a-002.zip.crdownload"]
        );
    }
}

#[test]
fn only_an_admin_sees_which_files_an_import_has_left_out() {
    let home = Household::found();
    let node = home.serve();
    let folder = home.folder("disk");
    put(&folder.join("$RECYCLE.BIN/private.pdf"), b"%PDF-");
    run(&home, "import", &folder, 0);
    let token = home
        .run(["tokens", "add", "Frame", "--scope", "read"])
        .succeeded()
        .stdout;
    let reader = Client::new(&node.address, Some(token.trim()));
    for (client, expected) in [(node.client(), &["private.pdf"][..]), (reader, &[])] {
        let listed = client.get("/api/v1/imports").is(200).json()["imports"][0].take();
        let alone = client
            .get(&format!(
                "/api/v1/imports/{}",
                listed["id"].as_str().unwrap()
            ))
            .json();
        for job in [listed, alone] {
            assert_eq!(
                (names(&job["left_out"]), &job["left_out_count"]),
                (expected.to_vec(), &json!(1))
            );
        }
    }
}

#[test]
fn the_printed_receipt_counts_left_out_files_on_a_line_of_their_own() {
    let home = Household::found();
    put(&home.folder("card/a.png"), &picture(1));
    put(&home.folder("card/Thumbs.db"), b"cache");
    let printed = ran(home.command(["import"]).arg(home.folder("card")))
        .succeeded()
        .stdout;
    let lines: Vec<_> = printed.lines().collect();
    assert!(
        lines[0].starts_with("1 file found: 1 added + 0 duplicate + 0 rejected,"),
        "{printed}"
    );
    assert_eq!(lines[1], "1 left out as well, so the source has 2 files");
}
