//! Watched folders: each photo is imported once and whole, whatever happens to the program and the folder.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write;
use std::path::Path;
use std::process::Stdio;

use harness::house::{self, seconds};
use harness::library::{Household, eventually};
use harness::pictures::small;
use harness::prng::Prng;
use harness::size;
use serde_json::Value;
use sha2::{Digest, Sha256};

fn status(home: &Household) -> Value {
    home.ask_node("/api/v1/watched")["folders"][0].clone()
}

fn total(home: &Household, query: &str) -> u64 {
    home.json(["search", query, "--limit", "1"])["total"]
        .as_u64()
        .unwrap()
}

fn watch(home: &Household, folder: &Path) {
    home.run(["import", "--watch", folder.to_str().unwrap()])
        .succeeded();
}

/// Returns as soon as a real import has stored about this many originals, while it goes on.
pub(crate) fn wait_for_blobs(home: &Household, count: usize) {
    eventually("the originals are stored", || {
        let folders = home.root().join("blobs").read_dir().ok()?.flatten();
        let stored = folders
            .flat_map(|folder| folder.path().read_dir())
            .flatten();
        (stored.count() >= count).then_some(())
    });
}

#[test]
fn a_photo_whose_import_was_undone_comes_back_into_its_album_but_not_into_its_link() {
    let home = Household::found();
    let node = home.serve();
    let import = |name: &str, seed| {
        let path = home.folder(name);
        harness::pictures::put(&path, &small(&mut Prng::new(seed)));
        home.json(["import", "--album", "Trip", "--yes", path.to_str().unwrap()]);
    };
    import("shared.png", 1);
    let visitor = crate::sharing::links::Visitor::of_album(&home, &node, "Trip");
    import("drop/private.png", 2);
    assert_eq!(visitor.ids().len(), 2);
    home.run(["undo"]).succeeded();
    home.finds("", 1);

    watch(&home, &home.folder("drop"));
    house::advance(seconds(5));
    home.finds("", 2);
    assert_eq!(total(&home, "album:Trip"), 2);
    assert_eq!(visitor.ids().len(), 1);
    import("drop/private.png", 2);
    assert_eq!(visitor.ids().len(), 2);
}

#[test]
fn system_many_files_arrive_once_and_whole_while_the_program_is_killed() {
    let files = size(500, 5000);
    let home = Household::found();
    let folder = home.folder("drop");
    fs::create_dir(&folder).unwrap();
    let mut prng = Prng::new(25);
    let photos: Vec<_> = (0..files).map(|_| small(&mut prng)).collect();
    let start = || {
        let mut command = home.command(["import", "--watch", folder.to_str().unwrap()]);
        let mut child = command.stderr(Stdio::piped()).spawn().unwrap();
        // It says that it watches.
        std::io::Read::read_exact(child.stderr.as_mut().unwrap(), &mut [0]).unwrap();
        child
    };
    let wave = files / 4;
    let mut stalled = Vec::new();
    for first in (0..files).step_by(wave) {
        let mut child = start();
        for (n, photo) in photos.iter().enumerate().skip(first).take(wave) {
            let path = folder.join(format!("{}/{n}.png", n / 400));
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            match n % 50 {
                0 => {
                    let mut file = File::create(path).unwrap();
                    file.write_all(&photo[..300]).unwrap();
                    stalled.push((file, &photo[300..]));
                }
                1 => {
                    fs::write(path.with_extension("part"), photo).unwrap();
                    fs::rename(path.with_extension("part"), path).unwrap();
                }
                _ => fs::write(path, photo).unwrap(),
            }
        }
        wait_for_blobs(&home, first + wave / 4 + 1);
        child.kill().unwrap();
        child.wait().unwrap();
    }
    let node = home.serve();
    home.finds("", (files - stalled.len()) as u64);
    for (mut file, rest) in stalled {
        file.write_all(rest).unwrap();
    }
    home.finds("", files as u64);
    house::settle();
    assert_eq!(status(&home)["waiting"], 0);
    let found = home.json(["search", "", "--limit", "20000"]);
    let found: BTreeSet<_> = found["photos"]
        .as_array()
        .unwrap()
        .iter()
        .map(|photo| photo["id"].as_str().unwrap().to_owned())
        .collect();
    assert!(
        found
            == photos
                .iter()
                .map(|photo| hex::encode(Sha256::digest(photo)))
                .collect()
    );
    for id in found.iter().step_by(10) {
        let history = node
            .client()
            .get(&format!("/api/v1/photos/{id}/history"))
            .json();
        assert_eq!(history["entries"].as_array().unwrap().len(), 1, "{history}");
    }
}

#[test]
fn deleted_photos_stay_deleted_and_a_share_that_disappears_is_waited_for() {
    let home = Household::found();
    let _node = home.serve();
    let share = home.folder("share");
    // Kinfolio does not look into hidden folders, so the share is out of reach there.
    let away = home.folder(".away");
    let refused = home
        .run(["import", "--watch", share.to_str().unwrap()])
        .exited(2);
    assert!(
        refused.stderr.contains("is not a folder"),
        "{}",
        refused.stderr
    );
    fs::create_dir(&share).unwrap();
    let mut prng = Prng::new(1);
    for name in ["trashed.png", "purged.png", "kept.png"] {
        fs::write(share.join(name), small(&mut prng)).unwrap();
    }
    fs::write(share.join("bill.pdf"), "%PDF-1.4").unwrap();
    watch(&home, &share);
    house::advance(seconds(5));
    assert_eq!(status(&home)["added"], 3);
    for name in ["trashed.png", "purged.png"] {
        home.run(["edit", name, "--trash", "on"]).succeeded();
    }
    let id = hex::encode(Sha256::digest(fs::read(share.join("purged.png")).unwrap()));
    home.run(["purge", &id, "--yes", "--last-copy", &id])
        .succeeded();
    home.run(["edit", "kept.png", "--rating", "5"]).succeeded();

    fs::rename(&share, &away).unwrap();
    house::advance(seconds(5));
    assert_eq!(status(&home)["missing"], true);
    assert!(
        home.run(["import", "--watch"])
            .succeeded()
            .stdout
            .contains("not there: connect it again")
    );
    fs::create_dir(away.join("sorted")).unwrap();
    for name in ["trashed.png", "purged.png", "kept.png"] {
        fs::rename(away.join(name), away.join("sorted").join(name)).unwrap();
    }
    fs::write(away.join("sorted/new.png"), small(&mut prng)).unwrap();
    fs::rename(&away, &share).unwrap();
    house::advance(seconds(5));
    let now = status(&home);
    assert_eq!([&now["added"], &now["waiting"]], [4, 0]);
    assert_eq!((total(&home, ""), total(&home, "is:trashed")), (2, 1));
    // The arrival is no action, so this is the rating.
    home.run(["undo"]).succeeded();
    home.finds("rating:5", 0);
    assert_eq!(total(&home, ""), 2);

    home.run(["import", "--unwatch", share.to_str().unwrap()])
        .succeeded();
    assert!(status(&home).is_null());
}

#[test]
fn a_video_that_was_imported_in_part_is_replaced_by_the_whole_one() {
    let home = Household::found();
    let _node = home.serve();
    let folder = home.folder("drop");
    fs::create_dir(&folder).unwrap();
    let video = |seed| {
        let mut prng = Prng::new(seed);
        let content = (0..200_000).map(|_| u8::try_from(prng.below(256)).unwrap());
        let header = b"\x1A\x45\xDF\xA3webm".iter().copied();
        header.chain(content).collect::<Vec<_>>()
    };
    let cut = video(1);
    let zeros = video(2);
    let other = video(3);
    let mut reserved = zeros.clone();
    reserved[70_000..].fill(0);
    let names = ["cut.webm", "zeros.webm", "other.webm"];
    let write = |contents: [&[u8]; 3], added: u64| {
        for (name, content) in names.iter().zip(contents) {
            fs::write(folder.join("next.part"), content).unwrap();
            fs::rename(folder.join("next.part"), folder.join(name)).unwrap();
        }
        watch(&home, &folder);
        house::advance(seconds(5));
        assert_eq!(status(&home)["added"], added);
    };
    write([&cut[..70_000], &reserved, &video(4)[..70_000]], 3);
    write([&cut, &zeros, &other], 6);

    let id = |bytes: &[u8]| hex::encode(Sha256::digest(bytes));
    let trashed = home.json(["search", "is:trashed"]);
    assert_eq!(trashed["total"], 2);
    let trashed = trashed["photos"].as_array().unwrap().iter();
    let trashed: BTreeSet<_> = trashed
        .map(|photo| photo["id"].as_str().unwrap().to_owned())
        .collect();
    assert_eq!(trashed, [id(&cut[..70_000]), id(&reserved)].into());
    assert_eq!(total(&home, ""), 4);
}
