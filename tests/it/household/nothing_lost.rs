//! Situations in which a photo or somebody's work must stay. `tests/promise` has more.

use std::path::Path;

use harness::house::{self, seconds};
use harness::library::{Household, Node, eventually, flip, ran};
use harness::pictures::{put, sidecar, with_raw_and_video};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::ingest::accounting::picture;
use crate::library::adjustments::upload;

fn observer(home: &Household) -> (Household, Node) {
    let other = Household::nowhere();
    let invitation = home.run(["invite", "--observer"]).succeeded().stdout;
    other
        .run(["join", invitation.trim(), "--device", "Laptop"])
        .succeeded();
    let node = other.serve();
    (other, node)
}

#[track_caller]
pub(crate) fn until_gone(path: &Path) {
    let what = format!("{} is gone", path.display());
    eventually(&what, || (!path.exists()).then_some(()));
}

fn purge(home: &Household, id: &str) -> Value {
    home.json(["edit", id, "--trash", "on"]);
    home.json(["purge", id, "--yes", "--last-copy", id])
}

#[test]
fn a_purge_waits_for_a_device_that_keeps_no_originals() {
    let home = Household::found();
    let node = home.serve();
    let (laptop, other) = observer(&home);
    house::settle();
    laptop.json(["household", "--placement", "Laptop=on-demand", "--yes"]);
    let [wanted, unwanted] = [1, 2].map(|seed| upload(&node.client(), "a.png", &picture(seed)));
    laptop.finds("type:photo", 2);
    other.terminate();
    laptop.json(["edit", &wanted, "--caption", "Keep this"]);
    for id in [&wanted, &unwanted] {
        assert_eq!(purge(&home, id)["state"], "committed");
    }
    node.terminate();
    let _node = home.serve();
    house::advance(seconds(30));
    let _other = laptop.serve();
    house::advance(seconds(30));
    home.finds("keep", 1);
    assert!(!home.blob(&unwanted).exists());
    assert!(home.blob(&wanted).exists());
}

#[test]
fn the_moves_of_two_devices_in_one_album_all_count() {
    let [(home, first), (laptop, second)] = Household::two();
    let ids =
        [1, 2, 3, 4, 5].map(|n| upload(&first.client(), &format!("2019-07-1{n}.png"), &picture(n)));
    let _ = first
        .client()
        .send(
            "POST",
            "/api/v1/edits",
            &json!({ "ids": ids, "change": { "add_albums": ["Book"] } }),
        )
        .is(200);
    let both_show = |order: [usize; 5]| {
        house::settle();
        for home in [&home, &laptop] {
            let album = home.ask_node("/api/v1/albums/Book/photos");
            let shown = [0, 1, 2, 3, 4].map(|at| album["photos"][at]["id"].clone());
            assert_eq!(shown, order.map(|at| ids[at].as_str()));
        }
    };
    let reorder = |node: &Node, moved: usize, before: usize| {
        drop(
            node.client()
                .send(
                    "POST",
                    "/api/v1/albums/Book/reorder",
                    &json!({ "ids": [ids[moved]], "before": ids[before] }),
                )
                .is(200),
        );
    };
    both_show([0, 1, 2, 3, 4]);
    first.terminate();
    reorder(&second, 4, 3);
    second.terminate();
    let first = home.serve();
    reorder(&first, 1, 0);
    reorder(&first, 2, 0);
    let _second = laptop.serve();
    both_show([1, 2, 0, 4, 3]);
}

#[test]
fn only_a_short_video_belongs_to_a_photo() {
    let home = Household::found();
    let _node = home.serve();
    for length in [3, 600] {
        for (ending, bytes) in with_raw_and_video(&mut Prng::new(length.into()), length) {
            put(&home.folder(&format!("photos/{length}.{ending}")), &bytes);
        }
    }
    ran(home.command(["import"]).arg(home.folder("photos"))).succeeded();
    home.finds("type:video", 2);
    let shown = home.ask_node("/api/v1/search?group=true");
    let mut names: Vec<_> = shown["photos"]
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|photo| photo["name"].as_str())
        .collect();
    names.sort_unstable();
    assert_eq!(names, ["3.png", "600.mp4", "600.png"]);
}

#[test]
fn a_file_that_is_sent_again_replaces_only_an_untouched_beginning_of_itself() {
    let home = Household::found();
    let node = home.serve();
    home.json(["phones", "on"]);
    let arrange = |id: &str| {
        let cover = json!({ "cover": id });
        home.json(["albums", "add", "Book"]);
        drop(
            node.client()
                .send("PATCH", "/api/v1/albums/Book/settings", &cover)
                .is(200),
        );
    };
    for (seed, zeros, detail, goes) in [
        (1, 300..usize::MAX, "", true),
        (2, 300..usize::MAX, "caption", false),
        (3, 300..348, "", false),
        (4, 300..usize::MAX, "cover", false),
        (5, 300..usize::MAX, "date", false),
        (6, 300..usize::MAX, "place", false),
    ] {
        let name = format!("sent{seed}.png");
        let whole = picture(seed);
        let send = |bytes: &[u8]| {
            assert!(
                node.client()
                    .ask("PUT", &format!("/dav/Inbox/{name}"), &[], bytes)
                    .status
                    < 300
            );
        };
        let part: Vec<_> = whole
            .iter()
            .enumerate()
            .map(|(at, byte)| if zeros.contains(&at) { 0 } else { *byte })
            .collect();
        send(&part);
        let id = hex::encode(<sha2::Sha256 as sha2::Digest>::digest(&part));
        let import_with = |sidecar: Vec<u8>| {
            let folder = home.folder(detail);
            put(&folder.join(&name), &part);
            put(&folder.join(format!("{name}.xmp")), &sidecar);
            ran(home.command(["import"]).arg(folder)).succeeded();
        };
        match detail {
            "caption" => drop(home.json(["edit", &id, "--caption", "Birthday"])),
            "cover" => arrange(&id),
            "date" => import_with(sidecar("exif:DateTimeOriginal", "1965-04-01T10:00:00")),
            "place" => import_with(sidecar(
                r#"exif:GPSLatitude="35,30.0N" exif:GPSLongitude"#,
                "24,1.0E",
            )),
            _ => {}
        }
        send(&whole);
        assert_eq!(home.json(["show", &id])["trashed"], goes, "{name}");
    }
}

#[test]
fn the_best_photo_gets_the_date_that_a_person_has_entered_and_a_second_one_is_a_conflict() {
    let home = Household::found();
    let node = home.serve();
    let [best, dated, other] =
        [1, 2, 3].map(|seed| upload(&node.client(), "scan.png", &picture(seed)));
    for (id, year, conflicts) in [(&dated, "1965", 0), (&other, "1966", 1)] {
        home.json(["edit", id, "--taken", year]);
        home.json(["alike", "--keep", &best, id]);
        let kept = home.json(["show", &best]);
        assert!(kept["taken_at"].as_str().unwrap().starts_with("1965"));
        assert_eq!(kept["conflicts"].as_array().unwrap().len(), conflicts);
    }
}

#[test]
fn a_photo_outlasts_an_undo_if_a_phone_was_told_that_it_is_there() {
    let home = Household::found();
    let node = home.serve();
    home.json(["phones", "on"]);
    let id = upload(&node.client(), "a.png", &picture(1));
    assert_eq!(
        node.client()
            .send("POST", "/api/v1/phone/known", &json!({ "ids": [id] }))
            .json()["known"][0],
        true
    );
    home.json(["undo"]);
    assert_eq!(home.json(["show", &id])["trashed"], false);
}

#[test]
fn a_phone_brings_back_a_photo_of_an_undone_import_but_not_one_that_a_person_has_trashed() {
    let home = Household::found();
    let node = home.serve();
    home.json(["phones", "on"]);
    let client = node.client();
    for (seed, is_undone, is_sent) in [
        (1, true, true),
        (2, true, false),
        (3, false, true),
        (4, false, false),
    ] {
        let id = upload(&client, "a.png", &picture(seed));
        if is_undone {
            home.json(["undo"])
        } else {
            home.json(["edit", &id, "--trash", "on"])
        };
        assert_eq!(home.json(["show", &id])["trashed"], true);
        let answer = if is_sent {
            client.ask(
                "PUT",
                &format!("/dav/Inbox/{seed}.png"),
                &[],
                &picture(seed),
            )
        } else {
            client.send("POST", "/api/v1/phone/known", &json!({ "ids": [id] }))
        };
        assert!(answer.status < 300);
        assert_eq!(home.json(["show", &id])["trashed"], !is_undone, "{seed}");
    }
}

#[test]
fn a_best_photo_that_is_lost_damaged_or_edited_does_not_replace_the_others() {
    let home = Household::found();
    let node = home.serve();
    for (fault, seed) in ["lost", "flipped", "cut", "edited"].into_iter().zip(1..) {
        let mut bytes = picture(seed);
        if fault == "cut" {
            bytes.truncate(bytes.len() / 2);
        }
        let name = if fault == "edited" {
            "IMG_E0001.png"
        } else {
            "scan.png"
        };
        let best = upload(&node.client(), name, &bytes);
        let other = upload(&node.client(), "other.png", &picture(seed + 10));
        match fault {
            "lost" => std::fs::remove_file(home.blob(&best)).unwrap(),
            "flipped" => flip(&home.blob(&best)),
            _ => {}
        }
        home.json(["alike", "--keep", &best, &other]);
        assert_eq!(home.json(["show", &other])["trashed"], false, "{fault}");
    }
}

#[test]
fn a_still_photo_does_not_replace_an_animation() {
    let home = Household::found();
    let node = home.serve();
    let mut gif = std::io::Cursor::new(Vec::new());
    let pixels = image::load_from_memory(&picture(1)).unwrap().to_rgba8();
    let frames = [pixels.clone(), pixels].map(image::Frame::new);
    image::codecs::gif::GifEncoder::new(&mut gif)
        .encode_frames(frames)
        .unwrap();
    let best = upload(&node.client(), "a.png", &picture(1));
    let other = upload(&node.client(), "b.gif", gif.get_ref());
    home.json(["alike", "--keep", &best, &other]);
    assert_eq!(home.json(["show", &other])["trashed"], false);
}

#[test]
fn the_last_copy_of_a_wanted_photo_outlasts_a_purge_although_it_is_damaged() {
    let home = Household::found();
    let node = home.serve();
    let (laptop, other) = observer(&home);
    let id = upload(&node.client(), "a.png", &picture(1));
    home.finds("is:safe", 1);
    other.terminate();
    laptop.json(["edit", &id, "--caption", "Keep this"]);
    flip(&laptop.blob(&id));
    purge(&home, &id);
    house::settle();
    assert!(!home.blob(&id).exists());
    let _other = laptop.serve();
    home.finds("keep", 1);
    assert!(laptop.blob(&id).exists());
}
