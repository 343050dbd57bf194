//! Restores from a damaged backup or with wrong input, and restores that are interrupted.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;

use harness::disk::Slow;
use harness::house::{self, seconds};
use harness::library::{Household, eventually, ran, ran_with_input};
use serde_json::{Value, json};

use super::{
    BackupAddress, all_is_there, backed_up_tip, bucket, caption, import, is_whole, restore,
    segments, with_checksum,
};
use crate::ledger::networks::until_exists;

/// A household with several segments in a folder, and its key.
fn in_segments(folder: &Path) -> (BackupAddress, PathBuf, Household) {
    let place = BackupAddress::folder(folder);
    let home = Household::found();
    let node = home.serve_with(place.set());
    let client = node.client();
    import(&home, 3);
    for n in 0..3 {
        caption(&home, &client, &format!("round {n}"));
    }
    assert!(segments(folder).len() > 3);
    assert!(node.terminate().success());
    let key = home.recovery_key();
    (place, key, home)
}

#[test]
fn a_bad_segment_is_replaced_by_its_spare_or_else_named() {
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("nas");
    let (place, key, _home) = in_segments(&folder);
    let (foreign, _, _other) = in_segments(&dir.path().join("foreign"));
    let foreign = foreign.url.strip_prefix("file://").unwrap().to_owned();
    let path = segments(&folder)[2].clone();
    let spare = folder
        .join("spare")
        .join(path.strip_prefix(&folder).unwrap());
    let whole = fs::read(&path).unwrap();
    let flipped = |at: usize| {
        let mut bytes = whole.clone();
        bytes[at] ^= 1;
        bytes
    };
    assert_eq!(with_checksum(whole.clone()), whole);
    let cases = [
        None,
        Some(Vec::new()),
        Some(flipped(whole.len() / 2)),
        Some([&whole[..8], &[9], &whole[9..]].concat()),
        Some(whole[..whole.len() - 1].to_vec()),
        Some(with_checksum(flipped(whole.len() - 30))),
        Some(fs::read(&segments(&folder)[3]).unwrap()),
        Some(fs::read(&segments(Path::new(&foreign))[2]).unwrap()),
    ];
    for bytes in cases {
        match bytes {
            Some(bytes) => fs::write(&path, bytes).unwrap(),
            None => fs::remove_file(&path).unwrap(),
        }
        fs::write(&spare, &whole).unwrap();
        restore(&Household::nowhere(), &place, &key).succeeded();
        fs::remove_file(&spare).unwrap();
        let done = restore(&Household::nowhere(), &place, &key)
            .exited(3)
            .json();
        assert!(
            done["left_out"].to_string().contains("segment 2 of"),
            "{done}"
        );
        assert_eq!(done["originals"], 3);
    }

    // What a newer version has written is no damage.
    fs::write(
        &path,
        with_checksum([&whole[..8], &[9], &whole[9..]].concat()),
    )
    .unwrap();
    let new = Household::nowhere();
    let refused = restore(&new, &place, &key).exited(1).stderr;
    for part in [
        "update Kinfolio on this device",
        "segment 2",
        "run this command again",
    ] {
        assert!(refused.contains(part), "{refused}");
    }
    assert!(!new.root().join("library.toml").exists());
    let other = new.run(["init", "--name", "Other"]).exited(1).stderr;
    assert!(other.contains("`kinfolio restore` again"), "{other}");
    let status = new.run(["status"]).exited(1).stderr;
    assert!(status.contains("`kinfolio restore` again"), "{status}");
    fs::write(&path, &whole).unwrap();
    restore(&new, &place, &key).succeeded();
}

#[test]
fn a_wrong_address_key_or_folder_is_reported_without_echoing_the_key() {
    let dir = tempfile::tempdir().unwrap();
    let (place, right, home) = in_segments(&dir.path().join("nas"));
    let other = Household::found();
    let wrong = other.recovery_key();
    let text = fs::read_to_string(&right).unwrap();
    let typo = dir.path().join("typo");
    let last = if text.trim().ends_with('q') { "p" } else { "q" };
    fs::write(&typo, format!("{}{last}\n", &text[..text.trim().len() - 1])).unwrap();
    let empty = BackupAddress::folder(&dir.path().join("empty"));
    let away = BackupAddress {
        url: "file:///no/such/folder".to_owned(),
        variables: Vec::new(),
    };
    let bad = BackupAddress {
        url: "ftp://there".to_owned(),
        variables: Vec::new(),
    };
    let none = dir.path().join("none");
    let sealed = BackupAddress::folder(&dir.path().join("sealed")).encrypted();
    let node = other.serve_with(sealed.set());
    all_is_there(&node.client());
    let cases: [(&BackupAddress, &Path, i32, &str); 8] = [
        (&away, &right, 1, "not mounted"),
        (&bad, &right, 1, "address"),
        (&empty, &right, 1, "no Kinfolio backup"),
        (&place, &wrong, 1, "not the recovery key of the household"),
        (&sealed, &right, 1, "another recovery key"),
        (&place, &typo, 2, "typing mistake"),
        (&place, &none, 2, "No such file"),
        (&place, dir.path(), 2, "cannot read"),
    ];
    for (place, key, code, says) in cases {
        let new = Household::nowhere();
        let refused = restore(&new, place, key).exited(code);
        assert!(refused.stderr.contains(says), "{says}: {}", refused.stderr);
        let said = format!("{}{}", refused.stdout, refused.stderr);
        assert!(!said.contains(&text[20..40]), "{said}");
        assert!(!new.root().exists(), "{says}: nothing was made");
    }
    let full = Household::nowhere();
    fs::create_dir(full.root()).unwrap();
    fs::write(full.root().join("mine.txt"), "mine").unwrap();
    let refused = restore(&full, &place, &right).exited(1).stderr;
    assert!(refused.contains("not empty"), "{refused}");
    let left: Vec<_> = fs::read_dir(full.root()).unwrap().collect();
    assert_eq!(left.len(), 1, "nothing was put beside it: {left:?}");
    assert!(full.root().join("mine.txt").exists());
    let refused = restore(&home, &place, &right).exited(1).stderr;
    assert!(refused.contains("already holds a library"), "{refused}");
    // The key may come through a pipe.
    let new = Household::nowhere();
    let args = ["restore", &place.url, "--key", "-"];
    ran_with_input(&mut new.command(args), text.as_bytes()).succeeded();
}

/// A household with photos whose bucket in `folder` has all of them, its key and its tip.
fn stored(folder: &Path, photos: u32) -> (BackupAddress, PathBuf, Value, Household) {
    let place = BackupAddress::folder(folder);
    let home = Household::found();
    import(&home, photos);
    let node = home.serve_with(place.set());
    let client = node.client();
    let last = backed_up_tip(&client);
    assert!(node.terminate().success());
    let key = home.recovery_key();
    (place, key, last, home)
}

#[test]
fn system_a_killed_restore_resumes_where_it_stopped() {
    const PHOTOS: u32 = 60;
    let dir = tempfile::tempdir().unwrap();
    let (place, key, last, _home) = stored(&dir.path().join("nas"), PHOTOS);
    let new = Household::nowhere();
    let come = || {
        let verified = ran(&mut new.command(["verify", "--json"])).json();
        PHOTOS as usize - verified["faults"].as_array().unwrap().len()
    };
    let args = ["restore", &place.url, "--key"];
    let mut child = new
        .command(args)
        .arg(&key)
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    eventually("some have come", || {
        let ledger = new.root().join("ledger").exists();
        (ledger && come() > 5).then_some(())
    });
    child.kill().unwrap();
    child.wait().unwrap();
    let restored = restore(&new, &place, &key).succeeded().json();
    assert_eq!(restored["tip"], last);
    assert_eq!(restored["originals"], PHOTOS);
    is_whole(&new, u64::from(PHOTOS), &last);
}

#[test]
fn system_no_library_is_created_where_a_restore_was_interrupted() {
    let dir = tempfile::tempdir().unwrap();
    let (place, key, last, _home) = stored(&dir.path().join("nas"), 1);
    let Some(slow) = Slow::reading(&dir.path().join("nas"), 200) else {
        return;
    };
    let new = Household::nowhere();
    let mut restoring = new.command(["restore", &place.url, "--key"]);
    let mut child = restoring.arg(&key).spawn().unwrap();
    until_exists(&new.root().join("restoring"));
    child.kill().unwrap();
    child.wait().unwrap();
    for args in [&["init", "--name", "Test"][..], &["status"]] {
        let refused = new.run(args).exited(1).stderr;
        assert!(
            refused.contains("holds an unfinished restore: run `kinfolio restore` again there"),
            "{refused}"
        );
    }
    drop(slow);
    let restored = restore(&new, &place, &key).succeeded().json();
    assert_eq!(restored["tip"], last);
}

/// What is searched for and looked at is there before the originals are, and those come behind: from
/// the bucket that it was made from, though the node is not told of any.
#[test]
fn a_restored_library_is_usable_before_its_originals_are_downloaded() {
    const PHOTOS: u32 = 9;
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("nas");
    let (place, key, last, _home) = stored(&folder, PHOTOS);
    let originals = folder.join("originals");
    let away = dir.path().join("away");
    fs::rename(&originals, &away).unwrap();
    let new = Household::nowhere();
    let restored = restore(&new, &place, &key).exited(3).json();
    assert_eq!(
        (&restored["tip"], &restored["originals"]),
        (&last, &json!(0))
    );
    let missing = restored["missing"].as_array().unwrap();
    assert_eq!(missing.len(), PHOTOS as usize, "{restored}");
    let why = missing[0]["reason"].as_str().unwrap();
    assert!(why.contains("is neither in the backup file:"), "{why}");

    // A device reports what its own bucket lacks, even if the household does not know that bucket.
    let node = new.serve_with(place.set());
    let client = node.client();
    house::settle();
    let first = missing[0]["id"].as_str().unwrap();
    client.get(&format!("/api/v1/photos/{first}/original"));
    house::settle();
    let told = bucket(&client)["trouble"].to_string();
    assert!(
        told.contains("originals that the household had stored are missing"),
        "{told}"
    );
    let stored = bucket(&client)["originals"].as_u64().unwrap();
    assert!(stored < u64::from(PHOTOS), "{stored}");
    drop(client);
    assert!(node.terminate().success());

    let node = new.serve();
    let client = node.client();
    let found = client.get("/api/v1/search?q=rating:0").is(200).json();
    assert_eq!(found["total"], PHOTOS);
    let status = new.run(["status"]).succeeded().stdout;
    assert!(status.contains("9 originals still to download"), "{status}");
    let restored = "restored   from a bucket: this device shows what the bucket held";
    assert!(status.contains(restored), "{status}");
    let id = found["photos"][0]["id"].as_str().unwrap();
    let preview = format!("/api/v1/photos/{id}/thumbnail?size=256");
    assert_eq!(client.get(&preview).status, 404, "it is nowhere");
    fs::rename(&away, &originals).unwrap();
    // A command that only reads does not wait for the others.
    let _ = client.get(&preview).is(200);
    house::advance(seconds(60));
    assert_eq!(client.get("/api/v1/ledger").json()["coming"], 0);
    let photos = client.get("/api/v1/search").json()["photos"].clone();
    for photo in photos.as_array().unwrap() {
        let id = photo["id"].as_str().unwrap();
        assert!(thumbnail(&new, id).exists(), "{id}");
    }
    drop(client);
    assert!(node.terminate().success());
    is_whole(&new, u64::from(PHOTOS), &last);
}

/// Where the preview of a photo is kept.
fn thumbnail(home: &Household, id: &str) -> PathBuf {
    let folder = home.root().join("thumbs").join(&id[..2]).join(&id[2..4]);
    folder.join(format!("{id}-256.jpg"))
}
