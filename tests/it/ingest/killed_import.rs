//! Imports that are killed at random moments: nothing is damaged, nothing is lost, nothing doubled.

use std::ffi::OsStr;
use std::process::Stdio;
use std::time::Duration;

use harness::house;
use harness::library::{Household, eventually};
use harness::prng::Prng;
use harness::size;
use serde_json::json;

const PHOTOS: u32 = 30;

#[test]
fn system_an_import_killed_at_random_moments() {
    let mut prng = Prng::seeded();
    let first = Household::found();
    let folder = first.large_sample("photos", PHOTOS);
    let mut round = 0;
    let mut cut_short = 0;
    while cut_short < size(3, 20) {
        round += 1;
        let home = Household::found();
        let stored = prng.below(u64::from(PHOTOS) * 2 / 3) as usize;
        let delay = Duration::from_micros(prng.below(50_000));
        let mut child = home
            .command([OsStr::new("import"), folder.as_os_str()])
            .stdout(Stdio::null())
            .spawn()
            .unwrap();
        eventually("some originals are stored", || {
            (home.root().join("blobs").read_dir().ok()?.count() >= stored).then_some(())
        });
        std::thread::sleep(delay);
        child.kill().unwrap();
        let finished = child.wait().unwrap().success();
        let case = format!("round {round}, killed {delay:?} after {stored} originals");
        let verified = home.json(["verify", "--deep"]);
        assert_eq!(verified["ok"], true, "{case}: {verified}");
        // Opening the library decides a block that was accepted but not decided when the process
        // was killed, so what was recorded is counted after that.
        let before = home.json(["status"])["photos"].as_u64().unwrap();
        let verified = home.json(["verify", "--deep"]);
        assert_eq!(
            (&verified["ok"], &verified["originals"]),
            (&json!(true), &json!(before)),
            "{case}"
        );
        let again = home.json([OsStr::new("import"), folder.as_os_str()]);
        let expect = (
            json!(PHOTOS),
            json!(before),
            json!(u64::from(PHOTOS) - before),
        );
        let got = (
            again["found"].clone(),
            again["duplicate"].clone(),
            again["added"].clone(),
        );
        assert_eq!(got, expect, "{case}");
        assert_eq!(home.json(["search", ""])["total"], PHOTOS, "{case}");
        assert_eq!(home.json(["verify", "--deep"])["ok"], true, "{case}");
        cut_short += u32::from(!finished && before < u64::from(PHOTOS));
        assert!(round < 100, "only {cut_short} imports were cut short");
    }
}

#[test]
fn system_a_killed_node_resumes_its_import() {
    let home = Household::found();
    let folder = home.large_sample("photos", PHOTOS);
    let node = home.serve();
    let mut import = home
        .command([OsStr::new("import"), folder.as_os_str()])
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let client = node.client();
    eventually("the first photos are there", || {
        (client.get("/api/v1/timeline").json()["total"].as_u64() >= Some(3)).then_some(())
    });
    node.kill();
    assert!(
        !import.wait().unwrap().success(),
        "the import's node has gone"
    );
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);

    let node = home.serve();
    let client = node.client();
    house::settle();
    let job = client.get("/api/v1/imports").is(200).json()["imports"][0].clone();
    assert_eq!(job["state"], "done", "{job}");
    // What the killed process had added counts as added by this import.
    assert_eq!(
        (&job["found"], &job["added"]),
        (&json!(PHOTOS), &json!(PHOTOS)),
        "{job}"
    );
    assert_eq!(client.get("/api/v1/search").json()["total"], PHOTOS);
    assert!(node.terminate().success());
    let left = std::fs::read_dir(home.root().join("imports"))
        .unwrap()
        .count();
    assert_eq!(left, 0, "a finished import is forgotten");
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
}
