//! Videos that browsers do not play are converted, and what happens if `ffmpeg` cannot do that.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::videos::film;
use serde_json::json;

use crate::library::adjustments::{change, upload};
use crate::sharing::links::{Visitor, link};

/// Imports an AVI of this many seconds. Returns the path of its converted version in the API.
pub(crate) fn with_video(home: &Household, seconds: u32) -> (PathBuf, String) {
    let path = home.folder("party.avi");
    let picture = format!("testsrc=size=320x240:rate=25:duration={seconds}");
    ran(Command::new("ffmpeg")
        .args(["-nostdin", "-loglevel", "error", "-f", "lavfi", "-i"])
        .args([picture.as_str(), "-c:v", "mpeg4"])
        .arg(&path))
    .succeeded();
    home.json(["import".as_ref(), path.as_os_str()]);
    let found = home.json(["search", "is:video"]);
    let id = found["photos"][0]["id"].as_str().unwrap();
    (path, format!("/api/v1/photos/{id}/video"))
}

/// Asks for the converted video, which is ready when the devices have finished.
fn convert(client: &Client, video: &str) {
    let prepare = || client.send("POST", video, &json!({})).is(200).json();
    prepare();
    house::settle();
    assert_eq!(prepare()["state"], "ready");
}

/// A folder with a program `ffmpeg` that does what `script` says.
fn ffmpeg(folder: &Path, script: &str) -> (String, String) {
    fs::create_dir_all(folder).unwrap();
    let program = folder.join("ffmpeg");
    fs::write(&program, format!("#!/bin/sh\n{script}\n")).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    ("PATH".to_owned(), folder.display().to_string())
}

#[test]
fn a_video_is_watched_while_it_is_converted_and_has_ranges_afterwards() {
    let home = Household::found();
    let (path, video) = with_video(&home, 20);
    let bytes = fs::read(&path).unwrap();
    let node = home.serve();
    let client = node.client();
    let streamed = client.get(&video).is(200);
    assert_eq!(streamed.header("content-type"), "video/mp4");
    assert_eq!(streamed.header("accept-ranges"), "none");
    assert_eq!(streamed.body[4..8], *b"ftyp");
    assert!(streamed.body.windows(4).any(|name| name == b"moof"));

    convert(&client, &video);
    let whole = client.get(&video).is(200);
    let size = whole.body.len();
    let part = client
        .ask("GET", &video, &[("range", "bytes=100-199")], &[])
        .is(206);
    assert_eq!(part.body, whole.body[100..200]);
    assert_eq!(
        part.header("content-range"),
        format!("bytes 100-199/{size}")
    );
    let beyond = client.ask("GET", &video, &[("range", "bytes=99999999-")], &[]);
    beyond.is_problem(416, "range_not_satisfiable");
    assert_eq!(
        client.get(&video.replace("/video", "/original")).body,
        bytes
    );
}

#[test]
fn system_a_missing_or_broken_ffmpeg_is_reported_with_advice() {
    let home = Household::found();
    let (_, video) = with_video(&home, 1);
    let check = |script: Option<&str>, code: &str, advice: &str| {
        let folder = home.folder(code);
        let path = match script {
            Some(script) => ffmpeg(&folder, script),
            None => ("PATH".to_owned(), folder.display().to_string()),
        };
        let node = home.serve_with([path]);

        let refused = node.client().send("POST", &video, &json!({}));
        refused.is_problem(409, code);
        let detail = refused.json()["detail"].as_str().unwrap().to_owned();
        assert!(detail.contains(advice), "{detail}");

        assert!(node.terminate().success());
    };
    check(None, "ffmpeg_missing", "install ffmpeg on this device");
    let old = "echo 'Unrecognized option progress.' >&2; exit 1";
    check(
        Some(old),
        "ffmpeg_failed",
        "(Unrecognized option progress.): install a current version",
    );
    check(
        Some("exec /bin/sleep 600"),
        "ffmpeg_stalled",
        "made no progress for 20 s",
    );
}

#[test]
fn system_an_ffmpeg_without_x264_and_with_a_placeholder_for_openh264_converts_to_vp9() {
    let home = Household::found();
    let (_, video) = with_video(&home, 1);
    // Fedora's ffmpeg is like that until Cisco's library is installed.
    let fedora = r#"case "$*" in
        *-encoders*) /usr/bin/ffmpeg "$@" | /bin/sed s/libx264/libopenh264/g ;;
        *264*) echo 'Unknown encoder' >&2; exit 1 ;;
        *) exec /usr/bin/ffmpeg "$@" ;;
    esac"#;
    let node = home.serve_with([ffmpeg(&home.folder("bin"), fedora)]);
    convert(&node.client(), &video);
    assert!(
        node.client()
            .get(&video)
            .is(200)
            .body
            .windows(4)
            .any(|name| name == b"vp09")
    );
}

#[test]
fn a_fragmented_mp4_has_its_length() {
    let kinds = [
        ("mp4", "frag_keyframe+empty_moov"),
        ("mp4", "frag_keyframe"),
        ("mp4", "frag_every_frame+dash"),
        ("ismv", "isml"),
    ];
    for (format, flags) in kinds {
        let home = Household::found();
        let path = home.folder("screen.mp4");
        film(
            &path,
            &[
                "-c:v",
                "libx264",
                "-g",
                "20",
                "-c:a",
                "aac",
                "-movflags",
                flags,
                "-f",
                format,
            ],
        );
        home.json(["import".as_ref(), path.as_os_str()]);
        let length = home.json(["search", "is:video"])["photos"][0]["duration_ms"].as_u64();
        assert!(
            length.is_some_and(|ms| ms.abs_diff(60_000) < 500),
            "{flags}: {length:?}"
        );
    }
}

#[test]
fn safari_gets_the_two_bytes_that_it_asks_for_from_a_link_whose_video_is_not_converted_yet() {
    let home = Household::found();
    let (_, video) = with_video(&home, 20);
    let id = video.split('/').nth(4).unwrap();
    home.json(["edit", id, "--add-album", "Lake"]);
    let node = home.serve();
    let (secret, _) = link(&home, &node, json!({}));
    let visitor = Visitor::of(&node, &secret, None);
    let path = format!("{}/photos/{id}?version=screen", visitor.base);
    let headers = [("cookie", visitor.cookie.as_str()), ("range", "bytes=0-1")];
    assert_eq!(
        node.stranger()
            .ask("GET", &path, &headers, &[])
            .is(206)
            .body
            .len(),
        2
    );
}

#[test]
fn a_truncated_video_is_kept_and_marked_incomplete() {
    let home = Household::found();
    let whole =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("it/ingest/cases/video-anamorphic/wide.mp4");
    let whole = fs::read(whole).unwrap();
    let path = home.folder("cut.mp4");
    let cut = &whole[..200];
    fs::write(&path, cut).unwrap();
    let receipt = home.json(["import".as_ref(), path.as_os_str()]);
    assert!(
        receipt["warned"].to_string().contains("incomplete"),
        "{receipt}"
    );
    let id = receipt["ids"][0].as_str().unwrap();
    assert_eq!(fs::read(home.blob(id)).unwrap(), cut);
    let node = home.serve();
    let refused = node
        .client()
        .send("POST", &format!("/api/v1/photos/{id}/video"), &json!({}));
    refused.is_problem(409, "video_damaged");
}

#[test]
fn system_the_household_converts_a_video_once() {
    let first = Household::found();
    let (_, video) = with_video(&first, 2);
    let one = first.serve();
    convert(&one.client(), &video);
    let second = first.joined("Laptop");
    let nothing = second.folder("no programs").display().to_string();
    let other = second.serve_with([("PATH".to_owned(), nothing)]);
    let client = other.client();
    house::settle();
    let ledger = client.get("/api/v1/ledger").json();
    let members = ledger["members"].as_array().unwrap();
    assert!(
        members.iter().all(|one| one["reachable"] == true),
        "the devices see each other"
    );
    convert(&client, &video);
    let [here, there] = [&client, &one.client()].map(|client| client.get(&video).is(200).body);
    assert_eq!(here, there);
}

/// The bytes of a short film with these options of ffmpeg.
fn clip(home: &Household, name: &str, options: &str) -> Vec<u8> {
    let path = home.folder(name);
    let options: Vec<_> = options.split(' ').chain(["-t", "0.4"]).collect();
    film(&path, &options);
    fs::read(path).unwrap()
}

fn has_picture_and_sound(mp4: &[u8]) -> bool {
    [b"avcC", b"mp4a"]
        .iter()
        .all(|codec| mp4.windows(4).any(|name| name == *codec))
}

#[test]
fn rare_sound_is_recognised_and_visitors_get_it_converted() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let mut rare = Vec::new();
    for (name, options, expected) in [
        ("silent.mp4", "-an", "none"),
        ("phone.mp4", "-c:a aac", "common"),
        ("camera.mov", "-c:a pcm_s16le", "common"),
        ("opus.mkv", "-c:a libopus", "common"),
        ("dolby.mp4", "-c:a ac3", "rare"),
        ("dolby.mkv", "-c:a eac3", "rare"),
        ("adpcm.mov", "-c:a adpcm_ima_wav", "rare"),
        ("lossless.mov", "-c:a alac", "rare"),
    ] {
        let id = upload(&client, name, &clip(&home, name, options));
        let said = client.get(&format!("/api/v1/photos/{id}/sound")).is(200);
        assert_eq!(said.json()["sound"], expected, "{name}");
        if expected == "rare" {
            assert_eq!(
                change(&client, &id, &json!({ "add_albums": ["Lake"] })).status,
                200
            );
            rare.push((name, id));
        }
    }
    let visitor = Visitor::of(&node, &link(&home, &node, json!({})).0, None);
    house::settle();
    for (name, id) in rare {
        let video = visitor.photo(&id, "screen").is(200);
        assert!(has_picture_and_sound(&video.body), "{name}");
    }
}

#[test]
fn a_raw_dv_file_is_a_video_with_its_date_and_a_preview() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    for (name, target, at) in [
        ("europe.dv", "pal-dv", "2002-05-11T15:20:30"),
        ("america.dif", "ntsc-dv", "1998-12-24T18:30:05"),
    ] {
        let options = format!("-target {target} -metadata creation_time={at}Z");
        let id = upload(&client, name, &clip(&home, name, &options));
        let get = |part: &str| client.get(&format!("/api/v1/photos/{id}{part}")).is(200);
        let record = get("").json();
        assert_eq!(record["kind"], "video");
        assert!(
            record["taken_at"].as_str().unwrap().starts_with(at),
            "{record}"
        );
        assert!(record["height"].as_u64() >= Some(480), "{record}");
        assert!(get("/thumbnail?size=1080").body.starts_with(b"\xff\xd8"));
        assert!(has_picture_and_sound(&get("/video").body), "{name}");
    }
}
