//! A household whose desktop is updated, while its laptop has gone on with version 0.5. Both have imported, edited and
//! purged since, and have stored that in the same backup.

use std::path::Path;

use harness::house::{self, seconds};
use harness::library::{Household, Node};
use serde_json::{Value, json};

use crate::situation::{Situation, id_of};

const BESIDE: Situation = Situation("beside_0_5");

/// Switches a PC on with the backup in this folder, and lets it look there twice.
fn switch_on(pc: &Household, backup: &Path) -> Node {
    let address = backup.to_str().unwrap().to_owned();
    let node = pc.serve_with([("KINFOLIO_BUCKET_URL".to_owned(), address)]);
    house::advance(seconds(35));
    node
}

fn names(pc: &Household) -> Vec<String> {
    let found = pc.json(["search", "-is:trashed"]);
    let photos = found["photos"].as_array().unwrap().iter();
    let mut names = Vec::from_iter(photos.map(|photo| photo["name"].as_str().unwrap().to_owned()));
    names.sort();
    names
}

/// The names of the devices that a PC takes for not updated.
fn outdated(pc: &Household) -> Vec<Value> {
    let status = pc.json(["status"]);
    let members = status["members"].as_array().unwrap().iter();
    let older = members.filter(|member| member["outdated"] == true);
    older.map(|member| member["name"].clone()).collect()
}

#[test]
fn the_updated_pc_takes_nothing_from_the_other_one_and_asks_for_its_update() {
    let desktop = BESIDE.updated("library");
    let _node = switch_on(&desktop, &desktop.folder("saved/backup"));
    assert_eq!(
        names(&desktop),
        [
            "by-new.jpg",
            "contested.jpg",
            "purged-by-old.jpg",
            "shared.jpg"
        ]
    );
    // An older program refuses to restore a backup whose first segment has a later format.
    let first = desktop.folder("saved/backup/ledger/00000000000000000000");
    assert_eq!(
        std::fs::read(first).unwrap()[8],
        kinfolio_node::FORMAT_VERSION
    );
    let summary = &desktop.json(["status"])["summary"];
    assert_eq!(
        json!([summary["tone"], summary["sentences"]]),
        json!(["warning", [{ "id": "unsure" }, { "id": "update_other", "name": "Laptop" }]])
    );

    desktop
        .run(["tokens", "add", "Frame", "--scope", "read"])
        .succeeded();
    for taking_away in [
        &["edit", "by-new.jpg", "--hide", "on", "--yes"][..],
        &["tokens", "revoke", "Frame", "--yes"],
    ] {
        let said = desktop.run(taking_away).succeeded().stderr;
        let warning = "\"Laptop\" runs an older version of Kinfolio, and still allows this access";
        assert!(said.contains(warning), "{said}");
    }
}

#[test]
fn the_backup_tells_of_the_update_and_nothing_is_missing_afterwards() {
    let (desktop, laptop) = (BESIDE.updated("library"), BESIDE.updated("laptop"));
    let backup = desktop.folder("saved/backup");
    assert_eq!(outdated(&desktop), ["Laptop"]);
    // The two are never on together.
    for pc in [&laptop, &desktop] {
        house::switch_off(switch_on(pc, &backup));
        assert_eq!(outdated(pc), [""; 0]);
        let shared = pc.json(["show", &id_of(pc, "shared.jpg")]);
        assert_eq!(
            json!([shared["tags"], shared["title"]]),
            json!([["new", "old"], "By the old PC"])
        );
    }

    let at_desktop = switch_on(&desktop, &backup);
    let address = desktop.peer_address();
    laptop
        .run(["devices", "address", "Desktop", address])
        .succeeded();
    let at_laptop = switch_on(&laptop, &backup);
    house::advance(seconds(35));
    house::switch_off(at_desktop);
    house::switch_off(at_laptop);
    // The laptop has purged `contested.jpg` while the desktop took it out of the trash.
    for pc in [&desktop, &laptop] {
        assert_eq!(
            names(pc),
            ["by-new.jpg", "by-old.jpg", "contested.jpg", "shared.jpg"]
        );
        assert_eq!(pc.json(["status"])["pending"], 0);
        assert_eq!(pc.json(["verify", "--deep"])["faults"], json!([]));
    }
}
