//! Uploads that are interrupted, and uploads in forms.

use std::fs;
use std::io::Write;
use std::process::Command;

use harness::disk::{Disk, fill};
use harness::house;
use harness::http::{Answer, Stream};
use harness::library::{Household, Node, ran};
use harness::tools::{project, tool};
use serde_json::Value;
use sha2::{Digest, Sha256};

const TUS: (&str, &str) = ("tus-resumable", "1.0.0");
const PIECE: (&str, &str) = ("content-type", "application/offset+octet-stream");

fn begin(node: &Node, length: usize) -> Answer {
    // `../../a.txt`
    let name = ("upload-metadata", "filename Li4vLi4vYS50eHQ=,other");
    node.client().ask(
        "POST",
        "/api/v1/uploads",
        &[TUS, name, ("upload-length", &length.to_string())],
        &[],
    )
}

fn send(node: &Node, path: &str, offset: usize, bytes: &[u8]) -> Answer {
    node.client().ask(
        "PATCH",
        path,
        &[TUS, PIECE, ("upload-offset", &offset.to_string())],
        bytes,
    )
}

fn offset(node: &Node, path: &str) -> usize {
    let answer = node.client().ask("HEAD", path, &[TUS], &[]).is(200);
    assert_eq!(
        (
            answer.header("cache-control"),
            answer.header("tus-resumable")
        ),
        ("no-store", "1.0.0")
    );
    answer.header("upload-offset").parse().unwrap()
}

/// Sends some bytes of a longer request, and leaves its connection open.
fn stall(
    home: &Household,
    node: &Node,
    path: &str,
    offset: usize,
    bytes: &[u8],
) -> Box<dyn Stream> {
    let mut stream = node.client().connect();
    let token = node.token();
    let headers = [TUS, PIECE]
        .map(|(name, value)| format!("{name}: {value}\r\n"))
        .concat();
    let head =
        format!("PATCH {path} HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {token}\r\n{headers}");
    write!(
        stream,
        "{head}upload-offset: {offset}\r\ncontent-length: 9999999\r\n\r\n"
    )
    .unwrap();
    stream.write_all(bytes).unwrap();
    let part = home
        .root()
        .join(format!("uploads/{}.part", path.rsplit('/').next().unwrap()));
    house::settle();
    assert_eq!(
        part.metadata().unwrap().len() as usize,
        offset + bytes.len()
    );
    stream
}

#[test]
fn an_upload_continues_after_a_lost_connection_and_a_crash() {
    let home = Household::found();
    let node = home.serve();
    let file: Vec<u8> = (0..300_000_u32).flat_map(u32::to_le_bytes).collect();
    let begun = begin(&node, file.len()).is(201);
    let path = begun.header("location");
    let _open = stall(&home, &node, path, 0, &file[..1000]);
    assert_eq!(offset(&node, path), 1000);
    drop(stall(&home, &node, path, 1000, &file[1000..5000]));
    assert_eq!(offset(&node, path), 5000);
    // These bytes were never acknowledged, and a crash may have damaged them.
    let _open = stall(&home, &node, path, 5000, &[0xFF; 3000]);
    node.kill();
    let node = home.serve();
    assert_eq!(offset(&node, path), 5000);
    send(&node, path, 4000, b"x").is_problem(409, "other_offset");
    let done = send(&node, path, 5000, &file[5000..]).is(204);
    let id = hex::encode(Sha256::digest(&file));
    assert_eq!(done.header("kinfolio-photo"), id);
    assert_eq!(fs::read(home.blob(&id)).unwrap(), file);
    assert_eq!(home.json(["show", &id])["name"], "a.txt");
    // A client that missed the last answer finds the upload complete.
    assert_eq!(offset(&node, path), file.len());

    let small = begin(&node, 3).is(201);
    let small = small.header("location");
    send(&node, small, 0, b"four").is_problem(413, "upload_too_large");
    let head = node.client().ask("HEAD", small, &[TUS], &[]);
    assert_eq!(
        head.header("upload-metadata"),
        "filename Li4vLi4vYS50eHQ=,other"
    );
    let _ = node
        .client()
        .ask(
            "POST",
            small,
            &[TUS, ("x-http-method-override", "DELETE")],
            &[],
        )
        .is(204);
    send(&node, small, 0, b"one").is_problem(404, "upload_unknown");
    send(&node, "/api/v1/uploads/..%2Fapi-token", 0, b"one").is_problem(404, "upload_unknown");
    begin(&node, usize::MAX).is_problem(413, "upload_too_large");
    begin(&node, 0).is_problem(400, "empty_file");
    node.client()
        .ask("POST", "/api/v1/uploads", &[], &[])
        .is_problem(412, "bad_header");
    assert_eq!(
        fs::read_dir(home.root().join("uploads")).unwrap().count(),
        1
    );
}

#[test]
fn a_complete_upload_whose_file_was_cut_is_not_stored() {
    let home = Household::found();
    let node = home.serve();
    let begun = begin(&node, 6).is(201);
    let path = begun.header("location");
    let _ = send(&node, path, 0, b"one").is(204);
    let state = home
        .root()
        .join(format!("uploads/{}.json", path.rsplit('/').next().unwrap()));
    let mut progress: Value = serde_json::from_slice(&fs::read(&state).unwrap()).unwrap();
    progress["offset"] = 6.into();
    fs::write(state, progress.to_string()).unwrap();

    let _ = node.client().ask("HEAD", path, &[TUS], &[]).is(404);
    assert!(!home.blob(&hex::encode(Sha256::digest(b"one"))).exists());
}

#[test]
fn system_an_upload_continues_after_the_disk_was_full() {
    let folder = tempfile::tempdir().unwrap();
    let Some(disk) = Disk::mount(&folder.path().join("disk"), "64m") else {
        return;
    };
    let home = Household::found_in(tempfile::tempdir().unwrap(), disk.at().join("library"));
    let node = home.serve();
    let file = vec![7; 6_000_000];
    let begun = begin(&node, file.len()).is(201);
    let path = begun.header("location");
    let _ = send(&node, path, 0, &file[..5_950_000]).is(204);
    for left in [0, 5_000_000] {
        // First there is no room for the rest, then none for the stored copy.
        fill(&disk.at().join("other"), left);
        send(&node, path, 5_950_000, &file[5_950_000..]).is_problem(507, "disk_full");
        fs::remove_file(disk.at().join("other")).unwrap();
    }
    assert_eq!(offset(&node, path), file.len());
    assert_eq!(
        fs::read(home.blob(&hex::encode(Sha256::digest(&file)))).unwrap(),
        file
    );
}

#[test]
fn system_tus_js_client_delivers_each_photo_once_although_it_is_interrupted() {
    let home = Household::found();
    let photos = home.large_sample("photos", 24);
    let node = home.serve();
    let mut upload = Command::new("node");
    upload
        .arg(project("scripts/testing/upload-with-tus.mjs"))
        .arg(tool("api-clients-1"))
        .arg(node.api())
        .arg(photos);
    let result = ran(upload.env("KINFOLIO_TOKEN", node.token()))
        .succeeded()
        .json();
    assert_eq!(
        (&result["interruptions"], &result["addedOnce"]),
        (&10.into(), &24.into()),
        "{result}"
    );
    assert_eq!(home.json(["status"])["photos"], 24);
}

#[test]
fn smoke_a_form_is_unpacked() {
    let home = Household::found();
    let node = home.serve();
    let files = [
        ("a.txt", "one".repeat(3_000_000)),
        ("Grüße.txt", "two".to_owned()),
    ];
    let mut curl = Command::new("curl");
    curl.args([
        "--silent",
        "--noproxy",
        "*",
        "--oauth2-bearer",
        node.token(),
        "-F",
        "note=ignored",
    ]);
    for (name, content) in &files {
        fs::write(home.folder(name), content).unwrap();
        curl.args(["-F", &format!("file=@{}", home.folder(name).display())]);
    }
    let answer = ran(curl.arg(format!("http://{}/api/v1/files", node.api())))
        .succeeded()
        .json();
    for (uploaded, (name, content)) in [&answer, &answer["others"][0]].into_iter().zip(files) {
        let id = hex::encode(Sha256::digest(content));
        assert_eq!(uploaded["id"], id, "{answer}");
        assert_eq!(home.json(["show", &id])["name"], Value::from(name));
    }
    let form = [("content-type", "multipart/form-data; boundary=b")];
    let cut = "--b\r\ncontent-disposition: form-data; name=f; filename=c\r\n\r\nno end";
    for (body, code) in [
        ("no parts", "bad_body"),
        ("--b--\r\n", "bad_body"),
        (cut, "upload_broken"),
    ] {
        node.client()
            .ask("POST", "/api/v1/files", &form, body.as_bytes())
            .is_problem(400, code);
    }
    let small = format!("{cut}\r\n--b--\r\n");
    let _ = node
        .client()
        .ask("POST", "/api/v1/files", &form, small.as_bytes())
        .is(201);
    assert_eq!(home.json(["status"])["photos"], 3);
}
