//! Originals that are damaged on one device while they are read, and devices that hang while others
//! ask them.

use std::fs;
use std::path::Path;
use std::time::Instant;

use harness::house::{self, seconds};
use harness::library::{Household, Node};
use harness::three::Three;

/// Replaces a stored original in one step, because its device may read or repair it at any time.
fn spoil(path: &Path, bytes: &[u8]) {
    let other = path.with_extension("spoilt");
    fs::write(&other, bytes).unwrap();
    fs::rename(other, path).unwrap();
}

fn flipped(bytes: &[u8]) -> Vec<u8> {
    let mut bytes = bytes.to_vec();
    let at = bytes.len() / 2;
    bytes[at] ^= 4;
    bytes
}

/// Stores a file on the first of three devices, and expects that all get it.
fn everywhere(three: &Three, bytes: &[u8]) -> String {
    let path = "/api/v1/files?name=a.bin";
    let stored = three.client(0).ask("POST", path, &[], bytes).json();
    let id = stored["id"].as_str().unwrap().to_owned();
    house::settle();
    for home in &three.homes {
        assert!(home.blob(&id).is_file(), "every device holds it");
    }
    id
}

#[test]
fn a_damaged_original_is_detected_on_read_and_restored_from_peers() {
    let three = Three::found();
    let bytes: Vec<u8> = (0..300_000_u32).map(|n| (n * 7 % 251) as u8).collect();
    let id = everywhere(&three, &bytes);
    let path = format!("/api/v1/photos/{id}/original");
    let here = three.homes[2].blob(&id);
    let client = three.client(2);

    for damaged in [flipped(&bytes), bytes[..100].to_vec(), Vec::new()] {
        spoil(&here, &damaged);
        assert!(client.get(&path).is(200).body == bytes, "read whole");
        assert!(fs::read(&here).unwrap() == bytes, "and mended");
        spoil(&here, &damaged);
        let part = client.ask("GET", &path, &[("range", "bytes=200000-200099")], &[]);
        assert!(part.is(206).body == bytes[200_000..200_100], "read in part");
        assert!(fs::read(&here).unwrap() == bytes, "and mended");
    }

    // Another device has a damaged one as well, and is asked first: the third one's comes.
    spoil(&three.homes[0].blob(&id), &flipped(&bytes));
    fs::remove_file(&here).unwrap();
    assert!(client.get(&path).is(200).body == bytes);

    // If nobody has a good one, the answer says so. This needs another file: the first device repairs the earlier one
    // in the background, and a download that has begun would bring back a good copy.
    let bytes = &bytes[1..];
    let id = everywhere(&three, bytes);
    let path = format!("/api/v1/photos/{id}/original");
    for home in &three.homes {
        spoil(&home.blob(&id), &flipped(bytes));
    }
    for range in [None, Some(("range", "bytes=0-9"))] {
        let answer = client.ask("GET", &path, range.as_slice(), &[]);
        let problem = answer.is(503).json();
        assert_eq!(problem["code"], "original_damaged", "{problem}");
    }
    // As soon as there is one again, all have it.
    spoil(&three.homes[1].blob(&id), bytes);
    assert!(client.get(&path).is(200).body == bytes);
}

#[test]
fn system_a_download_of_a_large_damaged_original_aborts_and_succeeds_on_retry() {
    let three = Three::found();
    let bytes = Vec::from_iter(0..253_u8).repeat(158_000);
    let id = everywhere(&three, &bytes);
    let path = format!("/api/v1/photos/{id}/original");
    let here = three.homes[1].blob(&id);
    spoil(&here, &flipped(&bytes));
    let mut command = std::process::Command::new("curl");
    let url = format!("http://{}{path}", three.node(1).address);
    let token = format!("authorization: Bearer {}", three.node(1).token());
    let curl = command.args(["-sS", "-o", "/dev/null", "-H", &token, &url]);
    let broken = harness::library::ran(curl);
    assert_ne!(broken.code, Some(0), "what is wrong never comes whole");
    house::settle();
    assert!(fs::read(&here).unwrap() == bytes, "it is mended");
    assert!(three.client(1).get(&path).is(200).body == bytes);
}

/// Gives two devices a file, and damages the copy of the first. Returns its id and its bytes.
fn damaged_on_first(first: &Household, node: &Node, second: &Household) -> (String, Vec<u8>) {
    let bytes: Vec<u8> = (0..100_000_u32).map(|n| (n % 241) as u8).collect();
    let path = "/api/v1/files?name=a.bin";
    let stored = node.client().ask("POST", path, &[], &bytes).json();
    let id = stored["id"].as_str().unwrap().to_owned();
    house::settle();
    assert!(second.blob(&id).is_file(), "both hold it");
    spoil(&first.blob(&id), &flipped(&bytes));
    (id, bytes)
}

/// Makes a folder for a backup, and returns its URL.
fn new_bucket(home: &Household) -> String {
    let bucket = home.folder("bucket");
    fs::create_dir(&bucket).unwrap();
    format!("file://{}", bucket.display())
}

#[test]
fn the_bucket_gets_a_good_copy_though_this_device_has_a_damaged_one() {
    let [(first, one), (second, other)] = Household::two();
    other.hold("Storing");
    let (id, bytes) = damaged_on_first(&first, &one, &second);
    first.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &new_bucket(&first),
    ]);
    house::settle();
    let state = one.client().get("/api/v1/tasks").json()["bucket"].take();
    assert_eq!([&state["stored"], &state["failed"]], [1, 0], "{state}");
    assert!(fs::read(first.blob(&id)).unwrap() == bytes);
}

/// The device finds the damage at its start, before it has met the other one.
#[test]
fn the_bucket_gets_an_original_that_is_repaired_after_the_first_attempt() {
    let [(first, one), (second, _other)] = Household::two();
    let (id, bytes) = damaged_on_first(&first, &one, &second);
    one.kill();
    let one = first.serve_with([("KINFOLIO_BUCKET_URL".to_owned(), new_bucket(&first))]);
    house::advance(seconds(60));
    assert!(fs::read(first.blob(&id)).unwrap() == bytes);
    let state = one.client().get("/api/v1/tasks").json()["bucket"].take();
    assert_eq!(state["stored"], 1, "{state}");
}

#[test]
fn system_a_hung_device_does_not_delay_an_original_that_another_device_has() {
    let three = Three::found();
    let bytes: Vec<u8> = (0..200_000_u32).map(|n| (n % 239) as u8).collect();
    let id = everywhere(&three, &bytes);
    let path = format!("/api/v1/photos/{id}/original");
    // The one that is asked first, since it added the file, is there and says nothing.
    three.node(0).signal("STOP");
    fs::remove_file(three.homes[2].blob(&id)).unwrap();
    let began = Instant::now();
    assert!(three.client(2).get(&path).is(200).body == bytes);
    eprintln!(
        "past a device that hangs: {} ms",
        began.elapsed().as_millis()
    );
    // The only one that could have it hangs as well.
    three.node(1).signal("STOP");
    fs::remove_file(three.homes[2].blob(&id)).unwrap();
    let began = Instant::now();
    let missing = three.client(2).get(&path).is(503).json();
    eprintln!(
        "said that it is not to be had: {} ms",
        began.elapsed().as_millis()
    );
    assert_eq!(missing["code"], "original_unreachable", "{missing}");
    for n in [0, 1] {
        three.node(n).signal("CONT");
    }
    house::settle();
    assert!(three.client(2).get(&path).is(200).body == bytes);
}
