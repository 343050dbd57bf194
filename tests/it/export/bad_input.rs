//! A file that cannot leave as it should is listed with its reason.

use std::fs;
use std::io::Read;
use std::process::{Command, Stdio};

use harness::disk::Disk;
use harness::library::Household;
use harness::pictures::{png_bomb, put};
use serde_json::{Value, json};

use super::{download, edit, export, files, ids, import, make, paths, unzip};
use crate::sharing::links::{Visitor, link};

const LIST: &str = "! Missing files.txt";

fn codes(listed: &Value) -> Value {
    listed
        .as_array()
        .unwrap()
        .iter()
        .map(|one| (one["name"].as_str().unwrap(), one["code"].clone()))
        .collect()
}

#[test]
fn system_what_cannot_be_sent_is_listed_in_an_export_and_in_a_zip() {
    let home = Household::found();
    for name in ["good.jpg", "lost.png", "hidden.gif", "film.mp4"] {
        make(&home.folder("in").join(name), "-frames:v 1");
    }
    put(&home.folder("in/huge.png"), &png_bomb(30_000, 30_000));
    put(
        &home.folder("in/track.gpx"),
        b"<gpx><wpt lat='43.77' lon='11.25'/></gpx>",
    );
    home.run([
        "import",
        home.folder("in").to_str().unwrap(),
        "--album",
        "Lake",
    ])
    .succeeded();
    fs::remove_file(home.blob(&ids(&home, "lost.png")[0])).unwrap();
    let node = home.serve_with([(
        "PATH".to_owned(),
        home.folder("no programs").display().to_string(),
    )]);
    edit(&home, "hidden.gif", &json!({ "hidden": true }));
    let failed = export(&home, "out", "--jpeg")["failed"].take();
    assert_eq!(
        codes(&failed),
        json!({ "film.mp4": "copy_needs_ffmpeg", "huge.png": "no_preview", "lost.png": "original_missing", "track.gpx": "unknown_content" })
    );
    assert_eq!(
        Vec::from_iter(files(&home.folder("out")).keys()),
        ["good.jpg"]
    );

    let own = unzip(
        &download(
            &node.client(),
            &json!({ "query": "", "files": { "format": "jpeg" } }),
        ),
        &home.folder("own"),
    );
    assert_eq!(Vec::from_iter(own.keys()), [LIST, "good.jpg"]);
    let list = String::from_utf8_lossy(&own[LIST]);
    assert!(
        list.lines().count() == 4
            && list.contains("film.mp4 is missing")
            && list.contains("install ffmpeg"),
        "{list}"
    );

    let visitor = Visitor::of(&node, &link(&home, &node, json!({})).0, None);
    let zip = visitor.ask("GET", "/download", b"").is(200).body;
    let shared = unzip(&zip, &home.folder("shared"));
    assert_eq!(
        (
            shared.len(),
            String::from_utf8_lossy(&shared[LIST]).lines().count()
        ),
        (2, 3)
    );
    for word in [
        "good",
        "lost",
        "hidden",
        "film",
        "ffmpeg",
        &ids(&home, "is:hidden")[0][..8],
    ] {
        assert!(!String::from_utf8_lossy(&zip).contains(word), "{word}");
    }
}

#[test]
fn system_a_link_that_is_revoked_during_its_download_sends_no_more() {
    // More than all buffers on the way.
    const SIZE: usize = 100 << 20;
    let home = Household::found();
    make(
        &home.folder("in/first.mp4"),
        "-metadata creation_time=2001-01-01T12:00:00Z",
    );
    fs::File::options()
        .write(true)
        .open(home.folder("in/first.mp4"))
        .unwrap()
        .set_len(SIZE as u64)
        .unwrap();
    make(&home.folder("in/second.jpg"), "-frames:v 1");
    home.run([
        "import",
        home.folder("in").to_str().unwrap(),
        "--album",
        "Lake",
    ])
    .succeeded();
    let node = home.serve();
    let (secret, id) = link(&home, &node, json!({ "originals": true }));
    let visitor = Visitor::of(&node, &secret, None);
    let url = format!("http://{}{}/download", node.api(), visitor.base);
    let mut curl = Command::new("curl")
        .args(["-fsS", "--noproxy", "*", "-b", &visitor.cookie, &url])
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut zip = vec![0; 4];
    curl.stdout.as_mut().unwrap().read_exact(&mut zip).unwrap();
    home.run(["links", "revoke", &id]).succeeded();
    zip.extend(curl.wait_with_output().unwrap().stdout);
    let got = unzip(&zip, &home.folder("out"));
    assert!(zip.len() < SIZE && got.len() == 2, "{:?}", got.keys());
    let list = String::from_utf8_lossy(&got[LIST]);
    for state in [".mp4 is incomplete", ".jpg is missing"] {
        assert!(
            list.contains(&format!("{state}, because your access ended")),
            "{list}"
        );
    }
}

#[test]
fn system_a_stick_gets_names_that_it_can_store_and_the_times_of_the_photos() {
    let home = Household::found();
    for (name, hue) in [("a?.jpg", 0), ("A*.JPG", 90), ("scan.jpg", 180)] {
        make(
            &home.folder("in").join(name),
            &format!("-frames:v 1 -vf hue=h={hue}"),
        );
    }
    import(&home, &home.folder("in"));
    home.run(["edit", "scan.jpg", "--taken", "1985-06-15"])
        .succeeded();
    let Some(stick) = Disk::exfat(&home.folder("stick")) else {
        return;
    };
    let done = export(&home, "stick", "--file-times");
    assert_eq!(
        (files(stick.at()).len(), codes(&done["warned"])),
        (3, json!({}))
    );
    let scan = paths(stick.at())
        .into_iter()
        .find(|path| path.ends_with("scan.jpg"));
    let time = scan.unwrap().metadata().unwrap().modified().unwrap();
    assert!(
        jiff::Timestamp::try_from(time)
            .unwrap()
            .to_string()
            .starts_with("1985-06")
    );
    assert_eq!(export(&home, "stick", "--file-times")["there"], 3);
}
