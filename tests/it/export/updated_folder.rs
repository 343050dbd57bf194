//! A folder that is kept up to date.

use std::fs;
use std::path::Path;

use harness::disk::Disk;
use harness::house;
use harness::library::{Household, Ran, ran};
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::json;

use crate::tidy::proposals::record;

fn library() -> Household {
    let home = Household::found();
    for (number, name) in (1..).zip(["a", "b", "c"]) {
        put(
            &home.folder(&format!("1985/{name}.png")),
            &small(&mut Prng::new(number)),
        );
    }
    home.json([Path::new("import"), &home.folder("1985")]);
    home
}

#[test]
fn the_folder_follows_changes_and_touches_only_its_own_unchanged_files() {
    let home = library();
    let node = home.serve();
    let out = home.folder("out");
    put(&out.join("Zoo/a.png"), b"somebody else's");
    home.json([
        "export",
        "--keep-updated",
        "--template={album}/{name}",
        "--to",
        &out.to_string_lossy(),
    ]);
    put(&out.join("b.png"), b"retouched");
    for (name, change) in [
        (
            "a.png",
            json!({ "add_albums": ["Zoo", "Best"], "caption": "Lions" }),
        ),
        ("b.png", json!({ "trash": true })),
        ("c.png", json!({ "hidden": true })),
    ] {
        let edit = json!({ "ids": [record(&home, name)["id"]], "change": change });
        let _ = node.client().send("POST", "/api/v1/edits", &edit).is(200);
    }
    house::settle();
    let sidecar = fs::read_to_string(out.join("Zoo/a (2).png.xmp")).unwrap();
    assert!(sidecar.contains("Lions"), "{sidecar}");
    for gone in ["a.png", "a.png.xmp", "b.png.xmp", "c.png", "c.png.xmp"] {
        assert!(!out.join(gone).exists(), "{gone}");
    }
    assert_eq!(
        fs::read(out.join("Best/a.png")).unwrap(),
        small(&mut Prng::new(1))
    );
    assert_eq!(fs::read(out.join("Zoo/a.png")).unwrap(), b"somebody else's");
    assert_eq!(fs::read(out.join("b.png")).unwrap(), b"retouched");
}

#[test]
fn a_damaged_file_on_either_side_never_costs_the_good_one() {
    let home = library();
    let out = home.folder("out");
    let keep = || {
        home.run([
            "export",
            "--keep-updated",
            "--template={name}",
            "--to",
            &out.to_string_lossy(),
        ])
    };
    keep().succeeded();
    put(&out.join("b.png"), b"");
    harness::library::flip(&home.blob(record(&home, "a.png")["id"].as_str().unwrap()));
    home.json(["edit", "a.png", "--trash", "on"]);
    let _ = keep().exited(3);
    assert_eq!(
        fs::read(out.join("a.png")).unwrap(),
        small(&mut Prng::new(1))
    );
    assert_eq!(
        fs::read(out.join("b (2).png")).unwrap(),
        small(&mut Prng::new(2))
    );
    let _ = home
        .run([
            "export",
            "--stop-updating",
            "--to",
            &out.join("other").to_string_lossy(),
        ])
        .exited(1);
}

#[test]
fn the_folder_waits_for_its_disk_and_keeps_the_last_copy_of_a_lost_original() {
    let home = library();
    let out = home.folder("out");
    let away = home.folder("away");
    let keep = || home.json(["export", "--keep-updated", "--to", &out.to_string_lossy()]);
    keep();
    let id = record(&home, "a.png")["id"].as_str().unwrap().to_owned();
    fs::remove_file(home.blob(&id)).unwrap();
    home.json(["edit", "a.png", "b.png", "--trash", "on"]);
    fs::rename(&out, &away).unwrap();
    fs::create_dir(&out).unwrap();
    let _node = home.serve();
    house::settle();
    let folder = &home.ask_node("/api/v1/exports/folders")["folders"][0];
    assert!(folder["trouble"].is_string(), "{folder}");
    fs::remove_dir(&out).expect("nothing was written in its place");
    fs::rename(&away, &out).unwrap();
    keep();
    assert_eq!(
        ["a", "b", "c"].map(|name| out.join(format!("1985/1985-01/{name}.png")).exists()),
        [true, false, true]
    );
    assert_eq!(
        home.json(["export", "--stop-updating", "--to", &out.to_string_lossy()])["folders"],
        json!([])
    );
}

fn keep(home: &Household, out: &Path) -> Ran {
    let mut export = home.command(["export", "--keep-updated", "--json", "--to"]);
    ran(export.arg(out))
}

#[test]
fn the_folder_continues_after_a_restore() {
    let home = library();
    let out = home.folder("out");
    let backup = home.folder("backup");
    fs::create_dir(&backup).unwrap();
    home.json(["household", "--bucket", backup.to_str().unwrap()]);
    let node = home.serve();
    house::settle();
    house::switch_off(node);
    // The backup lacks this photo.
    put(&home.folder("1985/d.png"), &small(&mut Prng::new(4)));
    home.json([Path::new("import"), &home.folder("1985")]);
    keep(&home, &out).succeeded();

    let new = Household::nowhere();
    let mut restore = new.command(["restore", "--device", "New", "--key"]);
    ran(restore.arg(home.recovery_key()).arg(&backup)).succeeded();
    let node = new.serve();
    keep(&new, &out).succeeded();
    new.json(["edit", "a.png", "--caption", "Lighthouse"]);
    house::settle();
    house::switch_off(node);
    new.json(["edit", "b.png", "--taken", "1999-05-05"]);
    new.json(["edit", "c.png", "--trash", "on"]);
    keep(&new, &out).succeeded();

    let sidecar = fs::read_to_string(out.join("1985/1985-01/a.png.xmp")).unwrap();
    assert!(sidecar.contains("Lighthouse"), "{sidecar}");
    let left = ["b.png", "b.png.xmp", "c.png", "d.png", "d.png.xmp"];
    assert_eq!(
        left.map(|name| out.join("1985/1985-01").join(name).exists()),
        [false, false, false, true, true]
    );
    assert!(out.join("1999/1999-05/b.png").exists());
}

#[test]
fn a_second_pc_takes_the_folder_over_only_when_the_first_is_removed() {
    let home = library();
    let node = home.serve();
    let out = home.folder("out");
    let laptop = home.joined("Laptop");
    let other = laptop.serve();
    house::settle();
    keep(&laptop, &out).succeeded();
    house::switch_off(other);
    home.json(["edit", "a.png", "--caption", "Lighthouse"]);
    let said = keep(&home, &out).exited(3).json();
    assert_eq!(said["folders"][0]["waiting"], 1, "{said}");

    home.run(["devices", "remove", "Laptop", "--gone", "--yes"])
        .succeeded();
    keep(&home, &out).succeeded();
    let sidecar = fs::read_to_string(out.join("1985/1985-01/a.png.xmp")).unwrap();
    assert!(sidecar.contains("Lighthouse"), "{sidecar}");
    house::switch_off(node);
}

#[test]
fn a_changed_sidecar_that_lacks_an_edit_is_reported_until_it_is_deleted() {
    let home = library();
    let _node = home.serve();
    let out = home.folder("out");
    let sidecar = out.join("1985/1985-01/a.png.xmp");
    let trouble = || home.ask_node("/api/v1/exports/folders")["folders"][0]["trouble"].clone();
    keep(&home, &out).succeeded();
    put(&sidecar, b"by another program");
    keep(&home, &out).succeeded();
    home.json(["edit", "a.png", "--caption", "Lighthouse"]);
    house::settle();
    assert!(trouble().to_string().contains("a.png.xmp"), "{}", trouble());
    assert_eq!(fs::read(&sidecar).unwrap(), b"by another program");

    fs::remove_file(&sidecar).unwrap();
    house::advance(house::seconds(61));
    assert!(trouble().is_null(), "{}", trouble());
    assert!(fs::read_to_string(sidecar).unwrap().contains("Lighthouse"));
}

#[test]
fn a_photo_that_is_hidden_leaves_the_folder_although_its_list_was_damaged() {
    for rest in [Some(0), Some(20), None] {
        let home = library();
        let out = home.folder("out");
        keep(&home, &out).succeeded();
        let given = out.join("Given/a.png");
        put(&given, &small(&mut Prng::new(1)));
        fs::rename(
            out.join("1985/1985-01/c.png.xmp"),
            out.join("Given/a.png.xmp"),
        )
        .unwrap();
        let mut files = fs::read_dir(&out).unwrap().map(|file| file.unwrap().path());
        let list = files.find(|path| path.is_file()).unwrap();
        match rest {
            Some(length) => fs::write(&list, &fs::read(&list).unwrap()[..length]).unwrap(),
            None => fs::remove_file(&list).unwrap(),
        }
        home.json(["edit", "a.png", "--hide", "on"]);
        keep(&home, &out).succeeded();
        let left = ["a.png", "a.png.xmp", "b.png"]
            .map(|name| out.join("1985/1985-01").join(name).exists());
        assert_eq!(left, [false, false, true], "{rest:?}");
        assert!(given.exists(), "{rest:?}");
    }
}

fn rename_an_album_by_case(home: &Household, out: &Path) {
    let names = |folder: &Path| {
        let entries = folder.read_dir().unwrap();
        let mut names: Vec<_> = entries
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        names.retain(|name| !name.starts_with('.'));
        names.sort();
        names.join(" ")
    };
    home.json(["edit", "a.png", "b.png", "c.png", "--add-album", "crete"]);
    let _node = home.serve();
    home.json([
        "export",
        "--keep-updated",
        "--template={album}/{name}",
        "--to",
        &out.to_string_lossy(),
    ]);

    home.json(["albums", "rename", "crete", "Crete"]);
    house::settle();
    assert_eq!(names(out), "Crete");
    assert_eq!(
        names(&out.join("Crete")),
        "a.png a.png.xmp b.png b.png.xmp c.png c.png.xmp"
    );

    // The files are still Kinfolio's own.
    home.json(["edit", "a.png", "b.png", "--trash", "on"]);
    house::settle();
    assert_eq!(names(&out.join("Crete")), "c.png c.png.xmp");
}

#[test]
fn an_album_that_is_renamed_by_case_keeps_its_files() {
    let home = library();
    rename_an_album_by_case(&home, &home.folder("out"));
}

#[test]
fn system_an_album_that_is_renamed_by_case_keeps_its_files_on_a_disk_that_ignores_case() {
    let home = library();
    if let Some(disk) = Disk::exfat(&home.folder("disk")) {
        rename_an_album_by_case(&home, &disk.at().join("out"));
    }
}
