//! Which files the app sends, and which it gets back after it has freed up space.

use std::fs;

use harness::house;
use harness::library::Household;
use harness::pictures::with_raw_and_video;
use harness::prng::Prng;
use harness::videos::film;
use serde_json::json;

use super::{App, send, sync};
use crate::library::adjustments::{gradient, upload};
use crate::phones::connect;

/// Sends a file, and returns the path of its asset.
fn sent(app: &App, name: &str, bytes: &[u8]) -> String {
    let asset = send(app, name, bytes).json();
    format!("/api/assets/{}", asset["id"].as_str().unwrap())
}

#[test]
fn rare_endings_are_listed_so_that_the_app_does_not_skip_their_files() {
    let home = Household::found();
    let node = home.serve();
    let app = App::sign_in(&node, &connect(&home, "Phone"));
    let listed = app.get("/api/server/media-types").is(200).json();
    for (kind, endings) in [
        (
            "image",
            ".jpg .heic .dng .mpo .jif .apng .psb .gpr .ori .k25",
        ),
        ("video", ".mp4 .mov .3gpp .ts .m2t .mpe .qt .f4v .mxf"),
    ] {
        for ending in endings.split(' ') {
            assert!(
                listed[kind].as_array().unwrap().contains(&json!(ending)),
                "{ending}"
            );
        }
    }
}

#[test]
fn a_phone_gets_back_only_the_originals_that_it_has_sent_and_that_are_neither_hidden_nor_purged() {
    let home = Household::found();
    let node = home.serve();
    let [app, other] = ["Phone", "Tablet"].map(|name| App::sign_in(&node, &connect(&home, name)));
    let photo = gradient(10);
    let asset = sent(&app, "own.jpg", &photo);
    let original = format!("{asset}/original?edited=true");
    let whole = app.get(&original).is(200);
    assert_eq!(whole.header("content-type"), "image/jpeg");
    assert_eq!(whole.header("cache-control"), "private, no-cache");
    assert!(whole.body == photo);
    let part = app.ask("GET", &original, &[("range", "bytes=2-9")], b"");
    assert_eq!(part.is(206).body, photo[2..10]);
    let beyond = app.ask("GET", &original, &[("range", "bytes=99999999-")], b"");
    assert_eq!(beyond.status, 416);
    assert_eq!(app.get(&format!("{asset}/video/playback")).status, 404);
    assert_eq!(other.get(&original).status, 400);
    assert_eq!(node.stranger().get(&original).status, 401);

    // The check for known files tells the id of a photo of the household, which gives no access to it.
    let private = upload(&node.client(), "private.jpg", &gradient(60));
    house::settle();
    let sha1 = node
        .client()
        .get(&format!("/api/v1/photos/{private}"))
        .json()["sha1"]
        .take();
    let checks = json!({ "assets": [{ "id": "a", "checksum": sha1 }] });
    let known = app
        .send("POST", "/api/assets/bulk-upload-check", &checks)
        .json();
    let known = known["results"][0]["assetId"].as_str().unwrap();
    assert_eq!(
        app.get(&format!("/api/assets/{known}/original")).status,
        400
    );

    let id = hex::encode(<sha2::Sha256 as sha2::Digest>::digest(&photo));
    home.run(["edit", &id, "--hide", "on"]).succeeded();
    let cached = [("if-none-match", whole.header("etag"))];
    assert_eq!(app.ask("GET", &original, &cached, b"").status, 400);
    home.run(["edit", &id, "--hide", "off"]).succeeded();
    home.run(["edit", &id, "--trash", "on"]).succeeded();
    assert_eq!(app.get(&original).status, 200);
    home.run(["purge", &id, "--yes", "--last-copy", &id])
        .succeeded();
    assert_eq!(app.get(&original).status, 400);
}

/// Files that arrive one by one belong together only if they name the same camera.
fn naming_its_camera(video: &[u8]) -> Vec<u8> {
    const MODEL: &[u8] = b"\0\0\0\x18udta\0\0\0\x10\xa9mod\0\x04\0\0Acme";
    // `moov` begins at byte 24 with its length, which is less than 256.
    let end = 24 + usize::from(video[27]);
    let mut named = [&video[..end], MODEL, &video[end..]].concat();
    named[27] += MODEL.len() as u8;
    named
}

#[test]
fn a_live_photo_names_its_video_whichever_came_first() {
    let home = Household::found();
    let node = home.serve();
    let app = App::sign_in(&node, &connect(&home, "Phone"));
    for (seed, order) in [(1, [0, 1]), (2, [1, 0])] {
        let [photo, _, video] = with_raw_and_video(&mut Prng::new(seed), seed as u32);
        let files = [photo, (video.0, naming_its_camera(&video.1))];
        let mut listed = Vec::new();
        for (ending, bytes) in order.map(|at| &files[at]) {
            sent(&app, &format!("IMG_{seed}.{ending}"), bytes);
            house::settle();
            listed = sync(&app);
        }
        let still = listed
            .iter()
            .find(|asset| asset["type"] == "IMAGE")
            .unwrap();
        let video = still["livePhotoVideoId"].as_str().unwrap();
        let played = app.get(&format!("/api/assets/{video}/video/playback"));
        assert!(played.is(200).body == files[1].1);
    }
}

#[test]
fn system_a_video_of_a_phone_plays_as_it_is_and_another_one_is_converted() {
    let home = Household::found();
    let node = home.serve();
    let [app, other] = ["Phone", "Tablet"].map(|name| App::sign_in(&node, &connect(&home, name)));
    for (name, is_converted) in [("phone.mp4", false), ("camcorder.ts", true)] {
        film(
            &home.folder(name),
            &["-c:v", "libx264", "-pix_fmt", "yuv420p", "-t", "2"],
        );
        let video = fs::read(home.folder(name)).unwrap();
        let asset = sent(&app, name, &video);
        let playback = format!("{asset}/video/playback");
        // An iPhone's player begins with this request.
        let first = app.ask("GET", &playback, &[("range", "bytes=0-1")], b"");
        assert_eq!(first.is(206).body.len(), 2);
        let played = app.get(&playback).is(200);
        assert_eq!(played.header("content-type"), "video/mp4");
        assert_eq!(played.body != video, is_converted, "{name}");
        assert!(app.get(&format!("{asset}/original")).is(200).body == video);

        assert_eq!(other.get(&playback).status, 400);
        home.run(["edit", name, "--hide", "on"]).succeeded();
        assert_eq!(app.get(&playback).status, 400);
    }
}
