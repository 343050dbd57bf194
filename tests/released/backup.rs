//! The released backup, restored by today's program.

use harness::http::Client;
use harness::library::{Household, eventually, ran};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::records::{
    all_are_as_released, all_are_decided, all_originals_are_whole, on_a_new_device,
};
use crate::release::{Release, for_each_release};

for_each_release!(
    a_released_bucket_restores_completely,
    system_a_restored_bucket_stays_usable
);

/// A device that is made from the bucket and the household's recovery key.
fn restored(release: &Release, url: &str) -> (Household, Value) {
    let home = Household::nowhere();
    let mut restore = home.command(["restore", url, "--device", "New", "--json", "--key"]);
    let done = ran(restore.arg(release.file("recovery.key")))
        .succeeded()
        .json();
    assert_eq!(
        (&done["household"], &done["missing"]),
        (&json!("The Millers"), &json!([]))
    );
    (home, done)
}

/// Waits until the bucket has all that is here.
fn all_is_there(client: &Client) {
    eventually("the bucket has all", || {
        let told = client.get("/api/v1/tasks").is(200).json()["bucket"].clone();
        let all = told["waiting"] == 0 && told["blocks_behind"] == 0 && told["trouble"].is_null();
        all.then_some(())
    });
}

/// The release's bucket in a folder of its own, and its address there.
fn unpacked(release: &Release) -> (TempDir, String) {
    let dir = tempfile::tempdir().unwrap();
    release.unpack("bucket", dir.path());
    let url = format!("file://{}", dir.path().join("bucket").display());
    (dir, url)
}

fn a_released_bucket_restores_completely(release: &Release) {
    let (_dir, url) = unpacked(release);
    let (home, done) = restored(release, &url);
    assert_eq!(done["originals"], release.current_files());
    all_are_as_released(release, &home, |before, record| {
        on_a_new_device(before, record);
        // The device that had left a file in place is gone.
        assert_eq!(record["in_place_on"], json!([]));
        record["in_place_on"] = before["in_place_on"].clone();
    });
    all_originals_are_whole(release, &home);
    assert_eq!(home.json(["verify", "--deep"])["faults"], json!([]));
    assert_eq!(home.json(["status"])["lost_files"], Value::Null);
}

fn system_a_restored_bucket_stays_usable(release: &Release) {
    let (_dir, url) = unpacked(release);
    let (home, _) = restored(release, &url);

    // The household goes on with this device, and with the bucket where it lies now.
    home.run(["household", "--bucket", &url]).succeeded();
    let node = home.serve();
    let client = node.client();
    let folder = home.sample("more", 3);
    assert_eq!(
        home.json(["import".as_ref(), folder.as_os_str()])["added"],
        3
    );
    let edited = home.json(["edit", "note.txt", "--caption", "Restored"]);
    assert_eq!(
        (&edited["photos"], &edited["state"]),
        (&json!(1), &json!("committed"))
    );
    all_is_there(&client);
    let tip = client.get("/api/v1/ledger").json()["tip"].clone();
    assert!(node.terminate().success());

    let (third, done) = restored(release, &url);
    assert_eq!(
        (&done["tip"], &done["originals"]),
        (&tip, &json!(release.current_files() + 3))
    );
    assert_eq!(third.json(["search", "Restored"])["total"], 1);
    all_are_decided(release, &third);
    all_originals_are_whole(release, &third);
}
