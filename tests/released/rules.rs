//! A merge rule that later versions changed: old and new devices come to the same records, by the old
//! rule while one device is old, and by the new one from then on.

use std::collections::BTreeSet;

use harness::library::eventually;
use harness::program::Program;
use harness::three::Three;
use serde_json::{Value, json};

use crate::records::are_the_same;
use crate::release::{FIRST, NEWEST_LEVEL};

/// Puts a new file into the album `from`; then one device renames that album to `to` while another,
/// which does not know of it, removes `to`. Returns in which albums the file is afterwards.
fn rename_against_removal(three: &mut Three, from: &str, to: &str) -> Value {
    let path = format!("/api/v1/files?name={from}.txt");
    let stored = three
        .client(0)
        .ask("POST", &path, &[], from.as_bytes())
        .is(201);
    let id = stored.json()["id"].as_str().unwrap().to_owned();
    three.homes[0].json(["edit", &id, "--add-album", from]);
    three.homes[0].json(["albums", "add", to]);
    three.agree();

    // Alone it can decide nothing, so its edit comes after that of the other two.
    assert!(three.nodes[2].take().unwrap().terminate().success());
    let renamed = three.homes[0].json(["albums", "rename", from, to, "--yes"]);
    three.client(0).wait_for_commit(&renamed);
    for n in [0, 1] {
        assert!(three.nodes[n].take().unwrap().terminate().success());
    }
    // The first release has no `--yes`, and does not ask.
    let remove = ["albums", "remove", to, "--yes"];
    let is_updated = three.homes[2]
        .run(["albums", "remove", "--help"])
        .stdout
        .contains("--yes");
    let removed = three.homes[2].json(&remove[..3 + usize::from(is_updated)]);
    assert_eq!(removed["state"], "pending", "{removed}");
    for n in 0..3 {
        three.start(n);
    }
    three.settle();
    let clients = [0, 1, 2].map(|n| three.client(n));
    are_the_same(&clients, &BTreeSet::from([id.clone()]));
    let shown = three.client(1).get(&format!("/api/v1/photos/{id}"));
    shown.is(200).json()["albums"].clone()
}

fn update(three: &mut Three, n: usize) {
    let node = three.nodes[n].take().unwrap();
    three.nodes[n] = Some(three.homes[n].updated(node, &Program::built()));
}

#[test]
fn system_a_changed_merge_rule_holds_once_all_devices_know_it() {
    let Some(released) = FIRST.program() else {
        return;
    };
    let mut three = Three::found_with(&released);
    for n in [0, 1] {
        update(&mut three, n);
    }
    // By the old rule the file is lost from both albums.
    let albums = rename_against_removal(&mut three, "Summer", "Beach");
    assert_eq!(albums, json!([]));

    update(&mut three, 2);
    eventually("the feature level has risen", || {
        let mut ledgers = (0..3).map(|n| three.ledger(n));
        ledgers
            .all(|one| one["feature_level"] == *NEWEST_LEVEL)
            .then_some(())
    });
    let albums = rename_against_removal(&mut three, "Winter", "Snow");
    assert_eq!(albums, json!(["Snow"]));
}
