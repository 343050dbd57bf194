//! A new device shows the photos so far to people at the device, and lets nothing else rely on that state of the past.

use std::fs;

use harness::house::{self, minutes};
use harness::library::{Household, Node, ran};
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::json;

use super::hidden_lock::unlock;
use super::{add_token, status};
use crate::library::adjustments::upload;
use crate::sharing::links::link;

fn visit(node: &Node, secret: &str) -> u16 {
    let visit = json!({ "secret": secret });
    node.stranger()
        .send("POST", "/api/v1/visits", &visit)
        .status
}

#[test]
fn nothing_relies_on_the_past_that_a_new_device_is_replaying() {
    let pc = Household::found();
    let at_pc = pc.serve();
    let [hidden, trashed] = [1, 2].map(|seed| {
        let picture = small(&mut Prng::new(seed));
        upload(&at_pc.client(), &format!("{seed}.png"), &picture)
    });
    pc.json(["edit", &hidden, "--add-album", "Lake"]);
    pc.json(["edit", &trashed, "--trash", "on"]);
    let (secret, link_id) = link(&pc, &at_pc, json!({}));
    let [revoked, kept] = ["Lost", "Frame"].map(|name| add_token(&pc, name, "read"));
    let invitation = pc.run(["invite", "--observer"]).succeeded().stdout;
    let laptop = Household::nowhere();
    let join = ["join", invitation.trim(), "--device", "Laptop"];
    laptop.run(join).succeeded();
    let at_laptop = laptop.serve();
    house::settle();
    house::switch_off(at_laptop);

    pc.json(["edit", &hidden, "--hide", "on"]);
    pc.json(["edit", &trashed, "--trash", "off"]);
    pc.json(["links", "revoke", &link_id]);
    pc.run(["tokens", "revoke", "Lost"]).succeeded();
    house::settle();
    let height = pc.json(["status"])["height"].take();
    house::switch_off(at_pc);
    // Now the laptop is as if it had joined only after these changes, and the PC had gone off during the download.
    fs::write(laptop.root().join("identity/joined-at"), height.to_string()).unwrap();
    let scans = laptop.folder("scans");
    fs::create_dir(&scans).unwrap();
    fs::write(scans.join("scan.png"), small(&mut Prng::new(3))).unwrap();
    let at_laptop = laptop.serve();
    ran(laptop.command(["import", "--watch"]).arg(&scans)).succeeded();
    house::advance(minutes(5));

    let client = at_laptop.client();
    let ledger = client.get("/api/v1/ledger").json();
    assert_eq!(ledger["photos"], 1, "the watched folder waits: {ledger}");
    assert_eq!(ledger["proving"]["of"], height);
    assert_eq!(ledger["summary"]["tone"], "waiting");
    assert_eq!(ledger["summary"]["sentences"][0]["id"], "counting");
    assert!(ledger["safety"].is_null(), "{ledger}");
    let answers = || {
        [
            visit(&at_laptop, &secret),
            status(&at_laptop, &revoked),
            status(&at_laptop, &kept),
        ]
    };
    assert_eq!(answers(), [503; 3]);
    unlock(&client, None).is_problem(503, "catching_up");
    let purge = json!({ "ids": [trashed], "last_copies": [trashed] });
    client
        .send("POST", "/api/v1/purge", &purge)
        .is_problem(503, "catching_up");

    for command in [
        &["edit", &hidden, "--add-tag", "new"][..],
        &["recovery-key", "--replace", "--yes"],
        &["devices", "recover", "--yes"],
        &["export", "--to", scans.to_str().unwrap()],
    ] {
        let said = laptop.run(command).exited(1).stderr;
        assert!(
            said.contains("still getting the household's library"),
            "{said}"
        );
    }

    let _at_pc = pc.serve();
    house::advance(minutes(5));
    assert_eq!(answers(), [404, 401, 200]);
    assert_eq!(client.get(&format!("/api/v1/photos/{hidden}")).status, 404);
    let found = client.get("/api/v1/search").json();
    assert_eq!(found["total"], 2, "the scan and one photo: {found}");
}

/// The ledger arrives in two parts, and only the second one hides the photo.
#[test]
fn a_new_device_never_shows_a_photo_that_is_hidden_later() {
    let pc = Household::found();
    let at_pc = pc.serve();
    let [hidden, shown] = [1, 2].map(|seed| {
        let picture = small(&mut Prng::new(seed));
        upload(&at_pc.client(), &format!("{seed}.png"), &picture)
    });
    let invitation = pc.run(["invite", "--observer"]).succeeded().stdout;
    let laptop = Household::nowhere();
    laptop
        .run(["join", invitation.trim(), "--device", "Laptop"])
        .succeeded();
    // The laptop is as if it had joined only after the photo was hidden.
    let height = pc.json(["status"])["height"].as_u64().unwrap() + 20;
    fs::write(laptop.root().join("identity/joined-at"), height.to_string()).unwrap();
    let at_laptop = laptop.serve();
    house::settle();
    let answers = || {
        [&hidden, &shown].map(|id| {
            at_laptop
                .client()
                .get(&format!("/api/v1/photos/{id}"))
                .status
        })
    };
    assert_eq!(answers(), [404, 404]);

    pc.json(["edit", &hidden, "--hide", "on"]);
    for number in 0..20 {
        pc.json(["edit", &shown, "--caption", &number.to_string()]);
    }
    house::settle();
    assert_eq!(answers(), [404, 200]);
    assert!(!laptop.root().join("identity/joined-at").exists());
}
