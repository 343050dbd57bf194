//! What goes wrong on Windows. These run with the program for Linux under Windows' rules, and in
//! `make test-platforms` with the program for Windows. Only the latter runs the ignored tests.

mod packages;

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::disk::mark_online_only;
use harness::house;
use harness::library::{Household, Node, eventually, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use harness::program::Program;
use serde_json::Value;

fn picture(number: u64) -> Vec<u8> {
    small(&mut Prng::new(number))
}

fn import(home: &Household, path: &Path) -> Value {
    home.json(["import".as_ref(), path.as_os_str()])
}

fn wine_prefix() -> PathBuf {
    std::env::var_os("WINEPREFIX")
        .expect("`make test-platforms` sets it")
        .into()
}

/// Polls, because a program under Wine cannot settle.
pub(crate) fn backed_up(node: &Node, originals: u64) {
    eventually("the backup has everything", || {
        let bucket = &node.client().get("/api/v1/tasks").json()["bucket"];
        (bucket["originals"] == originals && bucket["blocks_behind"] == 0).then_some(())
    });
}

/// Restores with a key file as Windows PowerShell writes it.
fn restore(home: &Household, program: &Program, backup: &str) -> Value {
    let key = home.recovery_key();
    let new = Household::nowhere_with(program);
    let text = format!("\u{feff}{}\r\n", fs::read_to_string(&key).unwrap());
    fs::write(
        &key,
        Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)),
    )
    .unwrap();
    new.json(["restore", backup, "--key", key.to_str().unwrap()])
}

#[test]
fn system_a_library_works_at_a_long_path_with_spaces_and_accents() {
    let dir = tempfile::tempdir().unwrap();
    let long = dir
        .path()
        .join("Zoë Müller")
        .join("a".repeat(140))
        .join("b".repeat(140));
    put(&long.join("in/Füße.png"), &picture(1));
    let run_in = |library: &Path, args: &[&str], last: &Path| {
        ran(Program::windows()
            .command()
            .arg("--data")
            .arg(library)
            .args(args)
            .arg(last))
    };
    let mut library = long.join("library");
    let mut made = run_in(&library, &["init", "--name"], "Test".as_ref());
    if Program::windows().is_in_wine() && made.stderr.contains("choose a shorter path") {
        library = dir.path().join("Zoë Müller/library");
        made = run_in(&library, &["init", "--name"], "Test".as_ref());
    }
    made.succeeded();
    let run = |args: &[&str], last: &Path| run_in(&library, args, last).succeeded();
    run(&["import", "--album", "Con"], &long.join("in"));
    run(
        &["export", "Füße", "--template", "{album}/{name}", "--to"],
        &long.join("out"),
    );
    assert_eq!(
        fs::read(long.join("out/_Con/Füße.png")).unwrap(),
        picture(1)
    );
    run(&["verify"], "--json".as_ref());
}

#[test]
fn system_a_key_file_in_utf_16_restores_the_household() {
    let home = Household::found_with(&Program::windows());
    let backup = home.folder("backup");
    fs::create_dir(&backup).unwrap();
    let node = home.serve();
    let backup = backup.to_str().unwrap();
    home.json(["household", "--encrypt-bucket", "no", "--bucket", backup]);
    put(&home.folder("a.png"), &picture(1));
    import(&home, &home.folder("a.png"));
    backed_up(&node, 1);
    assert_eq!(restore(&home, &Program::windows(), backup)["originals"], 1);
}

#[test]
fn system_names_that_only_linux_allows_arrive_from_archives_and_phones() {
    let home = Household::found_with(&Program::windows());
    let names = [
        "12:30.png",
        "c:a.png",
        "CON.png",
        "why?.png",
        "end./b.png",
        "Trip/d.png",
        "trip/D.png",
        "trip/e.png",
    ];
    for (number, name) in (0..).zip(names) {
        put(&home.folder("Takeout").join(name), &picture(number));
    }
    ran(Command::new("tar")
        .args(["czf", "takeout.tgz", "Takeout"])
        .current_dir(home.folder("")))
    .succeeded();
    let node = home.serve();
    assert_eq!(
        import(&home, &home.folder("takeout.tgz"))["added"],
        names.len()
    );
    home.finds("", names.len() as u64);
    let found = home.json(["search", ""]).to_string();
    for name in names.map(|path| path.rsplit('/').next().unwrap()) {
        assert!(found.contains(&format!("\"{name}\"")), "{name}: {found}");
    }
    home.json([
        "export",
        "--template",
        "{name}",
        "--to",
        home.folder("out").to_str().unwrap(),
    ]);
    assert_eq!(home.folder("out").read_dir().unwrap().count(), names.len());

    let client = node.client();
    let _ = client
        .send(
            "PATCH",
            "/api/v1/phones",
            &serde_json::json!({ "allowed": true }),
        )
        .is(200);
    for name in ["NUL.txt", "12%3A30.txt", "dot."] {
        let path = format!("/dav/Inbox/{name}");
        let _ = client.ask("PUT", &path, &[], name.as_bytes()).is(201);
        assert_eq!(client.get(&path).body, name.as_bytes());
    }
    let listed = client
        .ask("PROPFIND", "/dav/Inbox/", &[("depth", "1")], &[])
        .body;
    assert!(String::from_utf8_lossy(&listed).contains("/NUL.txt"));
}

#[test]
fn system_a_new_library_in_onedrive_is_refused() {
    let dir = tempfile::tempdir().unwrap();
    let root = dir.path().join("OneDrive/Kinfolio");
    let refused = ran(Program::windows()
        .command()
        .args(["init", "--name", "Test", "--data"])
        .arg(&root))
    .exited(1);
    assert!(
        refused.stderr.contains("choose a folder outside of it"),
        "{refused:?}"
    );
    assert!(!root.join("ledger").exists());
}

/// Wine cannot mark a file in this way, so this always runs the program for Linux.
#[test]
fn files_that_are_only_online_are_counted_and_read_only_on_request() {
    let home = Household::found();
    let _node = home.serve();
    let folder = home.folder("Pictures");
    put(&folder.join("here.png"), &picture(1));
    put(&folder.join("online.png"), &picture(2));
    mark_online_only(&folder.join("online.png"));
    let folder = folder.to_str().unwrap();

    let first = home.run(["import", "--json", folder]).exited(3);
    assert_eq!(
        [&first.json()["added"], &first.json()["online_only"]],
        [1, 1]
    );
    assert!(first.stderr.contains("add --download"), "{first:?}");
    assert!(
        home.run(["check", "--json", folder])
            .stdout
            .contains("only in OneDrive")
    );
    home.json(["import", "--watch", folder]);
    house::settle();
    assert!(
        home.ask_node("/api/v1/watched")
            .to_string()
            .contains("only in OneDrive"),
        "the watched folder names the file"
    );
    let second = home.json(["import", "--download", folder]);
    assert_eq!([&second["added"], &second["online_only"]], [1, 0]);
}

/// Gives a folder a drive letter under Wine, with the program from `tests/platforms/plug.c`. `None` frees the letter.
fn plug(letter: &str, folder: Option<&Path>) {
    ran(std::process::Command::new("wine")
        .args(["plug.exe", letter])
        .args(folder))
    .succeeded();
}

/// Wine tells the serial number in `.windows-serial` at the top of a drive.
#[test]
#[ignore = "needs Wine"]
fn system_a_photo_disk_and_a_backup_disk_change_their_letters() {
    let pc = Household::found_with(&Program::windows());
    let [photos, backup, card] = ["1a2b0001", "1a2b0002", "1a2b0003"].map(|serial| {
        let disk = pc.folder(serial);
        put(&disk.join(".windows-serial"), serial.as_bytes());
        disk
    });
    let connect = |disk: &Path, letter: &str| {
        plug(letter, None);
        plug(letter, Some(disk));
    };
    for number in 1..=4 {
        put(
            &photos.join(format!("Photos/{number}.png")),
            &picture(number),
        );
    }
    put(&card.join("Photos/other.png"), &picture(100));
    fs::create_dir(backup.join("Kinfolio Backup")).unwrap();
    connect(&photos, "s");
    connect(&backup, "t");
    let node = pc.serve();
    pc.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        r"T:\Kinfolio Backup",
    ]);
    pc.json(["import", "--in-place", "--follow", r"S:\Photos"]);
    backed_up(&node, 4);
    let folder = || node.client().get("/api/v1/in-place").json()["folders"][0].clone();
    assert_eq!(folder()["disk"], "volume:1A2B-0001");

    connect(&card, "s");
    eventually("the photo disk is away", || {
        (folder()["state"] == "away").then_some(())
    });

    connect(&photos, "t");
    connect(&backup, "u");
    put(&photos.join("Photos/5.png"), &picture(5));
    backed_up(&node, 5);
    assert_eq!(folder()["path"], r"T:\Photos");
    let status = node.client().get("/api/v1/ledger").json();
    assert_eq!(
        [
            &status["photos"],
            &status["deleted_files"],
            &status["folder_questions"]
        ],
        [5, 0, 0]
    );
    assert!(
        status["bucket"]["bucket"].as_str().unwrap().contains("U:"),
        "{status:#}"
    );
    assert!(node.terminate().success());
    for letter in ["s", "t", "u"] {
        plug(letter, None);
    }
}

#[test]
#[ignore = "needs Wine"]
fn system_linux_and_windows_share_a_backup_whose_drive_letter_changes() {
    let linux = Household::found();
    let drives = wine_prefix().join("dosdevices");
    let disk = linux.folder("media/usb");
    let backup = linux.folder("media/usb/Backup");
    fs::create_dir_all(&backup).unwrap();
    symlink(&disk, drives.join("p:")).unwrap();
    let first = linux.serve_with([(
        "KINFOLIO_MOUNTS".into(),
        linux.folder("media").display().to_string(),
    )]);
    let windows = linux.joined_with("Windows", &Program::windows());
    let second = windows.serve();
    let add = |home: &Household, number| {
        put(&home.folder("new.png"), &picture(number));
        import(
            home,
            &home.folder(if home.is_in_wine() {
                "*.PNG"
            } else {
                "new.png"
            }),
        );
        backed_up(&first, number);
        backed_up(&second, number);
    };
    windows.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        r"P:\Backup",
    ]);
    add(&windows, 1);
    fs::rename(drives.join("p:"), drives.join("q:")).unwrap();
    add(&linux, 2);
    linux.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        backup.to_str().unwrap(),
    ]);
    add(&windows, 3);
    assert!(first.terminate().success() && second.terminate().success());

    fs::create_dir_all(drives.join("unc/nas")).unwrap();
    symlink(&disk, drives.join("unc/nas/photos")).unwrap();
    for (program, path) in [
        (Program::windows(), r"Q:\Backup"),
        (Program::windows(), r"\\nas\photos\Backup"),
        (Program::built(), backup.to_str().unwrap()),
    ] {
        let restored = restore(&linux, &program, path);
        assert!(
            restored["originals"] == 3 && restored["configured_bucket"].is_null(),
            "{path}: {restored}"
        );
    }
}
