//! What would be lost is told before it is decided, by the commands and by the API.

use harness::house;
use harness::http::Client;
use harness::library::Household;
use harness::three::Three;
use insta::assert_snapshot;
use serde_json::{Value, json};

use crate::cli::output::transcript;

/// Imports photos, and returns their ids in the order of their names. The receipt lists them in the order in which the
/// import's threads have finished, so a snapshot that names the first photo would change from run to run.
fn import(home: &Household, count: u32) -> Vec<String> {
    let folder = home.sample("photos", count);
    let receipt = home.json(["import".as_ref(), folder.as_os_str()]);
    let ids = receipt["ids"].as_array().unwrap().iter();
    let mut ids: Vec<_> = ids.map(|id| id.as_str().unwrap().to_owned()).collect();
    ids.sort_by_cached_key(|id| home.json(["show", id])["name"].to_string());
    ids
}

/// Settles, and expects that a device is said to have so many originals of a sort.
fn counted(client: &Client, device: &str, field: &str, count: u64) {
    house::settle();
    let devices = client.get("/api/v1/devices").is(200).json();
    let mut devices = devices.as_array().unwrap().iter();
    let device = devices.find(|one| one["name"] == device).unwrap();
    assert_eq!(device[field], count, "{device}");
}

fn undoing(client: &Client) -> Value {
    client.get("/api/v1/undo").is(200).json()
}

#[test]
fn removing_the_only_holder_of_originals_needs_confirmation() {
    let [(home, node), (laptop, other)] = Household::two();
    home.json(["household", "--placement", "Here=on-demand", "--yes"]);
    let ids = import(&laptop, 3);
    let client = node.client();
    counted(&client, "Laptop", "sole_originals", 3);
    let path = format!("/api/v1/photos/{}", ids[0]);
    assert_eq!(client.get(&path).status, 200, "it is known here");
    home.json(["edit", &ids[0], "--trash", "on"]);
    assert_eq!(undoing(&client)["gone"], 0);
    let ran = home.run(["devices", "remove", "Laptop", "--yes"]);
    assert_snapshot!("removing_the_only_holder", transcript(&home, &ran));
    drop(other);

    // What went with it is in the trash, and would come out of it as a photo that nobody can open.
    house::settle();
    let lost = client.get("/api/v1/ledger").is(200).json()["lost"].as_u64();
    assert_eq!(lost, Some(3), "it is counted as lost");
    let foreseen = undoing(&client);
    assert_eq!(
        (&foreseen["gone"], &foreseen["photos"]),
        (&json!(1), &json!(1))
    );
    let refused = home.run(["undo"]).exited(1);
    assert!(
        refused.stderr.ends_with("repeat the command with --yes\n"),
        "{refused:?}"
    );
    assert_eq!(undoing(&client), foreseen, "nothing is undone");
    let ran = home.run(["undo", "--yes"]);
    assert_snapshot!("undo_without_the_original", transcript(&home, &ran));
}

#[test]
fn a_placement_change_warns_of_originals_that_would_have_only_one_copy() {
    let [(home, node), (_laptop, _other)] = Household::two();
    import(&home, 4);
    counted(&node.client(), "Here", "paired_originals", 4);
    let fewer = ["household", "--placement", "Here=on-demand", "--yes"];
    let ran = home.run(fewer);
    assert_snapshot!("one_copy_left", transcript(&home, &ran));
    let all = home
        .run(["household", "--placement", "Here=all"])
        .succeeded();
    assert_eq!(all.stderr, "");
}

#[test]
fn a_purge_lists_unreachable_devices() {
    let [(home, node), (_laptop, other)] = Household::two();
    let ids = import(&home, 2);
    let client = node.client();
    counted(&client, "Laptop", "originals", 2);
    home.json(["edit", &ids[0], &ids[1], "--trash", "on"]);
    let which = json!({ "query": "is:trashed" });
    let preview = || {
        client
            .send("POST", "/api/v1/purge/preview", &which)
            .is(200)
            .json()
    };
    let mut sorted = ids.clone();
    sorted.sort();
    assert_eq!(
        preview(),
        json!({ "photos": 2, "ids": sorted, "last_copies": [], "away": [] })
    );
    other.kill();
    house::settle();
    let away = preview()["away"].clone();
    assert_eq!(away[0]["name"], "Laptop", "it is seen to be away");
    let ran = home.run(["purge", "is:trashed", "--yes"]);
    assert_snapshot!("purge_with_a_device_away", transcript(&home, &ran));
}

#[test]
fn an_undo_reports_photos_whose_original_is_lost() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let nothing = client.get("/api/v1/undo");
    assert_eq!(nothing.status, 409);
    let ids = import(&home, 3);
    home.json(["edit", &ids[0], &ids[1], "--trash", "on"]);
    home.json(["purge", &ids[0], "--yes", "--last-copy", &ids[0]]);
    let name = home.json(["show", &ids[0]])["name"]
        .as_str()
        .unwrap()
        .to_owned();
    let foreseen = undoing(&client);
    assert_eq!(
        (&foreseen["photos"], &foreseen["gone"]),
        (&json!(2), &json!(1))
    );
    assert_eq!(foreseen["gone_names"], json!([name]));
    assert_eq!(foreseen["change"], json!({ "trash": true }));
    let ran = home.run(["undo", "--yes"]);
    assert_snapshot!("undo_after_a_purge", transcript(&home, &ran));
    // The import is what it takes back next: that brings nothing out of the trash.
    assert_eq!(undoing(&client)["gone"], 0);
}

/// Two of three are there. Without the second, nobody could change anything until the third is back.
#[test]
fn a_device_needed_for_the_quorum_cannot_be_removed() {
    let mut three = Three::found();
    three.kill(2);
    house::settle();
    let members = three.ledger(0)["members"].as_array().unwrap().clone();
    let mut members = members.into_iter();
    let nas = members.find(|one| one["name"] == "NAS").unwrap();
    assert_eq!(nas["reachable"], false, "it is missed");
    let home = &three.homes[0];
    let ran = home.run(["devices", "remove", "Laptop", "--yes"]);
    assert_snapshot!("removing_a_needed_voter", transcript(home, &ran));
    import(home, 1);
    house::settle();
    assert_eq!(three.ledger(0)["pending"], 0, "all is committed");
    three.start(2);
    house::settle();
    three.homes[0]
        .run(["devices", "remove", "Laptop", "--yes"])
        .succeeded();
}

#[test]
fn emptying_the_trash_leaves_hidden_photos_unless_the_query_asks_for_them() {
    let [(home, node), _laptop] = Household::two();
    let ids = import(&home, 2);
    counted(&node.client(), "Laptop", "originals", 2);
    home.json(["edit", &ids[0], "--hide", "on"]);
    home.json(["edit", &ids[0], &ids[1], "--trash", "on"]);
    assert_eq!(home.json(["purge", "is:trashed", "--yes"])["photos"], 1);
    home.finds("is:trashed is:hidden", 1);
    let asked = home.json(["purge", "is:trashed is:hidden", "--yes"]);
    assert_eq!(asked["photos"], 1);
}
