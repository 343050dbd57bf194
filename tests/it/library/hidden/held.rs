//! Another branch's unhiding waits for a person who may see hidden photos.

use std::fs;

use harness::house::{self, seconds};
use harness::library::{Household, ran};
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::json;

use crate::library::adjustments::upload;

const HELD: &str = "/api/v1/held-changes";

/// Lets each running device write to the backup, and read what the others have written.
fn use_backup() {
    house::settle();
    house::advance(seconds(35));
}

#[test]
fn a_held_unhiding_is_listed_and_applied_only_with_the_key() {
    let pc = Household::found();
    let disk = harness::disk::other_disk();
    let backup = disk.path().join("backup");
    fs::create_dir(&backup).unwrap();
    ran(pc.command(["household", "--bucket"]).arg(&backup)).succeeded();
    let node = pc.serve_unfound([]);
    let id = upload(&node.client(), "a.png", &small(&mut Prng::new(1)));
    pc.json(["edit", &id, "--hide", "on"]);
    use_backup();
    house::switch_off(node);

    let spare = Household::nowhere();
    let mut restore = spare.command(["restore", "--device", "Spare"]);
    ran(restore.arg(&backup).arg("--key").arg(pc.recovery_key())).succeeded();
    let node = spare.serve_unfound([]);
    use_backup();
    spare.json(["edit", &id, "--hide", "off"]);
    use_backup();
    house::switch_off(node);

    let node = pc.serve_unfound([]);
    use_backup();
    let without_key = node.client().get(HELD).is(200).json();
    assert_eq!(
        without_key,
        json!({ "ids": [], "changes": [], "hidden": 1 })
    );
    let listed = node.client().with_hidden().get(HELD).is(200).json();
    assert_eq!(listed["changes"][0]["unhides"], true);
    let apply = json!({ "ids": listed["ids"], "apply": true });
    assert_eq!(
        node.client().send("POST", HELD, &apply).json()["changes"],
        0
    );
    pc.finds("is:hidden", 1);
    let answered = node.client().with_hidden().send("POST", HELD, &apply);
    assert_eq!(answered.json()["changes"], 1);
    pc.finds("is:hidden", 0);
}
