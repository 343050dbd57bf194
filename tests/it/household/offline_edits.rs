//! A household of two devices that are not always awake together: what one does alone shows there
//! at once and reaches the other once, what both did is told apart, and undo reaches everywhere.

use std::fs;

use harness::house::{self, seconds};
use harness::http::Client;
use harness::library::{Household, Node};
use harness::tools::free_address;
use kinfolio_node::{DeviceId, Founder};
use serde_json::{Value, json};

/// Two libraries of one household, each with its address.
struct Couple {
    homes: [Household; 2],
    addresses: [String; 2],
}

impl Couple {
    fn found() -> Self {
        let homes = [Household::found(), Household::found()];
        for home in &homes {
            // Each has founded a household of its own; they are to found one together.
            for folder in ["ledger", "identity", "catalog", "index"] {
                fs::remove_dir_all(home.root().join(folder)).unwrap();
            }
        }
        let founder = Founder {
            household: "Test".to_owned(),
            device: "PC".to_owned(),
        };
        founder
            .found_together(homes[0].root(), &[homes[1].root()])
            .unwrap();
        let addresses = [(); 2].map(|()| free_address());
        let couple = Self { homes, addresses };
        let devices = [0, 1].map(|one| couple.device(one));
        for (me, other) in [(0, 1), (1, 0)] {
            let settings = couple.homes[me].root().join("library.toml");
            let mut text = fs::read_to_string(&settings).unwrap();
            let address = &couple.addresses[other];
            text.push_str(&format!(
                "\n[[peers]]\ndevice = \"{}\"\naddresses = [\"{address}\"]\n",
                devices[other]
            ));
            fs::write(&settings, text).unwrap();
        }
        couple
    }

    fn device(&self, one: usize) -> DeviceId {
        let node = kinfolio_node::Node::open(self.homes[one].root()).unwrap();
        let device = node.status().device.id;
        let runtime = tokio::runtime::Runtime::new().unwrap();
        runtime.block_on(node.close()).unwrap();
        device
    }

    /// The same, both of which serve, and agree.
    fn together() -> (Self, [Node; 2]) {
        let couple = Self::found();
        let nodes = [couple.serve(0), couple.serve(1)];
        together(&nodes.each_ref().map(Node::client).each_ref());
        (couple, nodes)
    }

    fn serve(&self, one: usize) -> Node {
        self.homes[one].serve_at(&self.addresses[one])
    }
}

fn upload(client: &Client, bytes: &str) -> Value {
    let path = format!("/api/v1/files?name={bytes}.txt");
    client.ask("POST", &path, &[], bytes.as_bytes()).json()
}

fn photo(client: &Client, id: &str) -> Value {
    client.get(&format!("/api/v1/photos/{id}")).is(200).json()
}

fn history(client: &Client, id: &str) -> Vec<Value> {
    let path = format!("/api/v1/photos/{id}/history");
    let history = client.get(&path).is(200).json();
    history["entries"].as_array().unwrap().clone()
}

fn change(client: &Client, id: &str, change: &Value) -> Value {
    let path = format!("/api/v1/photos/{id}");
    client.send("PATCH", &path, change).is(200).json()
}

fn found(client: &Client, query: &str) -> u64 {
    let path = format!("/api/v1/search?q={query}");
    client.get(&path).is(200).json()["total"].as_u64().unwrap()
}

/// Undoes, waits for the commit, and says on how many photos it worked and on how many it did not.
fn undo(client: &Client) -> (u64, u64) {
    let done = client.ask("POST", "/api/v1/undo", &[], &[]).is(200).json();
    client.wait_for_commit(&done);
    let count = |name: &str| done[name].as_u64().unwrap();
    (count("undone"), count("skipped"))
}

/// Gives both devices the time to find each other, and checks that they agree.
#[track_caller]
fn together(clients: &[&Client; 2]) {
    house::advance(seconds(5));
    let ledgers = clients.map(|client| client.get("/api/v1/ledger").is(200).json());
    assert_eq!(ledgers[0]["tip"], ledgers[1]["tip"]);
    for ledger in ledgers {
        assert!(
            ledger["quorum"] == true && ledger["pending"] == 0,
            "{ledger}"
        );
    }
}

#[track_caller]
fn shows(client: &Client, id: &str, field: &str, value: &Value) {
    house::settle();
    assert_eq!(photo(client, id)[field], *value, "{field}");
}

#[test]
fn offline_edits_show_immediately_and_are_applied_once() {
    let (couple, [first, second]) = Couple::together();
    let here = first.client();
    let there = second.client();
    let old = upload(&here, "old")["id"].as_str().unwrap().to_owned();
    shows(&there, &old, "state", &json!("committed"));
    assert!(second.terminate().success());

    let changed = change(
        &here,
        &old,
        &json!({ "caption": "On the train", "rating": 4 }),
    );
    assert_eq!(
        (&changed["state"], &changed["photo"]["state"]),
        (&json!("pending"), &json!("pending"))
    );
    assert_eq!(changed["photo"]["caption"], "On the train");
    let new = upload(&here, "new");
    assert_eq!(
        (&new["status"], &new["state"]),
        (&json!("added"), &json!("pending"))
    );
    let again = upload(&here, "new");
    assert_eq!(
        (&again["status"], &again["state"]),
        (&json!("duplicate"), &json!("pending"))
    );
    let new = new["id"].as_str().unwrap().to_owned();
    change(&here, &new, &json!({ "add_tags": ["train"] }));
    change(&here, &new, &json!({ "rating": 5 }));
    let done = here.ask("POST", "/api/v1/undo", &[], &[]).is(200).json();
    assert!(
        done["undone"] == 1 && done["skipped"] == 0 && done["state"] == "pending",
        "{done}"
    );

    let check = |here: &Client| {
        let record = photo(here, &new);
        assert_eq!(
            (&record["state"], &record["block"]),
            (&json!("pending"), &Value::Null)
        );
        assert_eq!(
            (&record["tags"], &record["rating"]),
            (&json!(["train"]), &json!(0))
        );
        let timeline = here.get("/api/v1/timeline").is(200).json();
        assert_eq!(timeline["total"], 2);
        let month = timeline["months"][0]["month"].as_str().unwrap();
        let month = here
            .get(&format!("/api/v1/timeline/{month}"))
            .is(200)
            .json();
        let rows = month["rows"].as_array().unwrap();
        assert!(rows.iter().all(|row| row["state"] == "pending"), "{rows:?}");
        house::settle();
        assert_eq!(found(here, "is:pending"), 2);
        assert_eq!(found(here, "tag:train"), 1);
        assert_eq!(found(here, "rating:4"), 1);
        let history = history(here, &old);
        assert_eq!(history.len(), 2);
        assert_eq!(
            (&history[1]["state"], &history[1]["height"]),
            (&json!("pending"), &Value::Null)
        );
        assert_eq!(history[1]["decided_at"], Value::Null);
        assert!(history[1]["at"].is_string(), "{history:?}");
    };
    check(&here);
    let written_at = history(&here, &old)[1]["at"].clone();
    first.kill();
    let first = couple.serve(0);
    let here = first.client();
    check(&here);

    let second = couple.serve(1);
    let there = second.client();
    together(&[&here, &there]);
    for client in [&here, &there] {
        shows(client, &new, "state", &json!("committed"));
        shows(client, &old, "caption", &json!("On the train"));
        let record = photo(client, &new);
        assert_eq!(
            (&record["tags"], &record["rating"]),
            (&json!(["train"]), &json!(0))
        );
        let old = history(client, &old);
        assert_eq!(old.len(), 2, "once");
        // It was written when it was, however much later it was decided.
        assert_eq!(old[1]["at"], written_at);
        assert!(
            old[1]["decided_at"].as_str() > written_at.as_str(),
            "{old:?}"
        );
        let what: Vec<_> = history(client, &new)
            .iter()
            .map(|one| one["what"].clone())
            .collect();
        assert_eq!(what, ["added", "changed", "changed", "undone"]);
        assert_eq!(found(client, "is:pending"), 0);
        assert_eq!(found(client, "tag:train"), 1);
    }
}

#[test]
fn conflicts_are_reported_and_undo_reaches_every_device() {
    let (couple, [first, second]) = Couple::together();
    let here = first.client();
    let there = second.client();
    let id = upload(&here, "one")["id"].as_str().unwrap().to_owned();
    shows(&there, &id, "state", &json!("committed"));

    // Each writes while the other sleeps.
    assert!(second.terminate().success());
    change(&here, &id, &json!({ "caption": "mine" }));
    assert!(first.terminate().success());
    let second = couple.serve(1);
    let there = second.client();
    change(&there, &id, &json!({ "caption": "yours" }));
    let first = couple.serve(0);
    let here = first.client();
    together(&[&here, &there]);
    for client in [&here, &there] {
        let conflicts = photo(client, &id)["conflicts"].clone();
        assert_eq!(
            conflicts.as_array().unwrap().len(),
            1,
            "the conflict is told"
        );
        assert_eq!(found(client, "has:conflict"), 1, "it is found");
    }
    let conflict = photo(&here, &id)["conflicts"][0].clone();
    assert_eq!(conflict, photo(&there, &id)["conflicts"][0]);
    let values = [&conflict["kept"], &conflict["replaced"][0]];
    let mut captions = values.map(|one| one["value"].as_str().unwrap());
    let other = captions[1].to_owned();
    captions.sort_unstable();
    assert_eq!(captions, ["mine", "yours"]);
    let mut names = values.map(|one| one["device_name"].as_str().unwrap());
    names.sort_unstable();
    assert_eq!(names, ["PC", "PC 2"]);
    let entries = history(&there, &id);
    let arrived_first = entries[1]["change"]["caption"].as_str().unwrap();
    assert_eq!(entries[2]["unseen"][0]["value"], arrived_first);

    // On the command line as well.
    let shown = couple.homes[0].run(["show", &id]).succeeded().stdout;
    let says = format!("; to choose: kinfolio edit {id} --caption");
    assert!(shown.contains(&says), "{shown}");
    for value in ["caption “mine” by PC", "caption “yours” by PC 2"] {
        assert!(shown.contains(value), "{shown}");
    }
    let listed = couple.homes[0].run(["show", &id, "--history"]).succeeded();
    let unseen = format!("made without knowing caption “{arrived_first}” by PC");
    assert!(listed.stdout.contains(&unseen), "{listed:?}");

    // One step takes the other value, for both devices.
    change(&there, &id, &json!({ "caption": other }));
    for client in [&here, &there] {
        shows(client, &id, "conflicts", &json!([]));
        shows(client, &id, "caption", &json!(other));
        assert_eq!(found(client, "has:conflict"), 0, "it is settled");
    }

    // Undo takes back what still stands, one action after the other.
    change(&here, &id, &json!({ "add_tags": ["sea"], "rating": 3 }));
    shows(&there, &id, "rating", &json!(3));
    change(&there, &id, &json!({ "rating": 1 }));
    shows(&here, &id, "rating", &json!(1));
    assert_eq!(undo(&here), (1, 0));
    for client in [&here, &there] {
        shows(client, &id, "tags", &json!([]));
        shows(client, &id, "rating", &json!(1));
    }
    assert_eq!(undo(&here), (0, 1), "the caption is another's");
    shows(&there, &id, "caption", &json!(other));
    assert_eq!(
        undo(&here),
        (0, 1),
        "the upload, with which the other works"
    );
    shows(&there, &id, "trashed", &json!(false));
    let refused = couple.homes[0].run(["undo"]).exited(1).stderr;
    assert!(refused.contains("nothing to undo"), "{refused}");
    let nothing = here.ask("POST", "/api/v1/undo", &[], &[]).is(409).json();
    assert_eq!(nothing["code"], "nothing_to_undo");
    // What stood before the rating of this device stands again: the rating of the other, whose
    // undo left it alone.
    let undone = couple.homes[1].run(["undo"]).succeeded().stdout;
    assert!(
        undone.starts_with("Undone on 1 photo: rating 1, from 20"),
        "{undone}"
    );
    shows(&here, &id, "rating", &json!(3));
}

/// The other device is lost for good: this one goes on by a word of its owner, and should the other
/// come back after all, it follows, and nothing that either had is lost or there twice.
#[test]
fn a_device_continues_after_losing_the_other_device() {
    let (couple, [first, second]) = Couple::together();
    let here = first.client();
    let there = second.client();
    let old = upload(&here, "old")["id"].as_str().unwrap().to_owned();
    shows(&there, &old, "state", &json!("committed"));
    let refused = here.send("POST", "/api/v1/devices/recover", &json!({}));
    assert_eq!(refused.is(409).json()["code"], "quorum");
    first.kill();
    change(
        &there,
        &old,
        &json!({ "caption": "Written while the other one slept" }),
    );
    let theirs = upload(&there, "theirs")["id"].as_str().unwrap().to_owned();
    second.kill();

    let first = couple.serve(0);
    let here = first.client();
    let ours = upload(&here, "ours");
    assert_eq!(ours["state"], "pending");
    let ours = ours["id"].as_str().unwrap().to_owned();
    let other = json!({ "household": "Another" });
    let refused = here.send("POST", "/api/v1/devices/recover", &other);
    assert_eq!(refused.is(400).json()["code"], "other_household");
    let begun = couple.homes[0].json(["devices", "recover", "--yes"]);
    assert_eq!(begun["epoch"].as_str().map(str::len), Some(64), "{begun}");
    shows(&here, &ours, "state", &json!("committed"));
    let alone = change(&here, &old, &json!({ "rating": 4 }));
    assert_eq!(alone["state"], "committed");

    let second = couple.serve(1);
    let there = second.client();
    together(&[&here, &there]);
    for client in [&here, &there] {
        for id in [&ours, &theirs] {
            shows(client, id, "state", &json!("committed"));
        }
        shows(
            client,
            &old,
            "caption",
            &json!("Written while the other one slept"),
        );
        shows(client, &old, "rating", &json!(4));
        assert_eq!(history(client, &old).len(), 3, "once");
        assert_eq!(client.get("/api/v1/timeline").is(200).json()["total"], 3);
    }
    let members = here.get("/api/v1/devices").is(200).json();
    let members = members.as_array().unwrap().clone();
    assert!(
        members.iter().all(|one| one["role"] == "voter"),
        "both vote"
    );
    let tip = here.get("/api/v1/ledger").json()["tip"].clone();
    drop((first, second));
    for home in &couple.homes {
        let verified = home.json(["verify", "--deep"]);
        assert_eq!(verified["faults"], json!([]));
        assert_eq!(verified["ok"], true);
    }
    assert!(tip.is_string());
}

/// Both went on alone, each by a word of its owner: neither goes with the other by itself, and a person
/// says which one does, on the command line.
#[test]
fn a_user_chooses_which_of_two_diverged_devices_follows_the_other() {
    let (couple, [first, second]) = Couple::together();
    let here = first.client();
    let there = second.client();
    let old = upload(&here, "old")["id"].as_str().unwrap().to_owned();
    shows(&there, &old, "state", &json!("committed"));
    first.kill();
    house::advance(seconds(5));
    couple.homes[1]
        .run(["devices", "recover", "--yes"])
        .succeeded();
    let theirs = upload(&there, "theirs");
    assert_eq!(theirs["state"], "committed");
    let theirs = theirs["id"].as_str().unwrap().to_owned();
    second.kill();

    let first = couple.serve(0);
    let here = first.client();
    couple.homes[0].json(["devices", "recover", "--yes"]);
    let ours = upload(&here, "ours");
    assert_eq!(ours["state"], "committed");
    let ours = ours["id"].as_str().unwrap().to_owned();
    let second = couple.serve(1);
    let there = second.client();
    house::advance(seconds(5));
    for home in &couple.homes {
        let devices = home.json(["devices"])["devices"].clone();
        let devices = devices.as_array().unwrap();
        assert!(
            devices.iter().any(|one| one["trouble"].is_string()),
            "each says that the other went another way"
        );
    }
    assert_eq!(there.get(&format!("/api/v1/photos/{ours}")).status, 404);

    let nobody = couple.homes[1].run(["devices", "follow", "Nobody"]);
    assert!(nobody.code != Some(0), "{nobody:?}");
    let device = here.get("/api/v1/ledger").json()["device"]["id"].clone();
    let device = device.as_str().unwrap();
    let followed = couple.homes[1].json(["devices", "follow", device]);
    assert_eq!(followed, json!({ "follows": device }));
    together(&[&here, &there]);
    for client in [&here, &there] {
        for id in [&old, &ours, &theirs] {
            assert_eq!(photo(client, id)["state"], "committed");
        }
        assert_eq!(client.get("/api/v1/timeline").is(200).json()["total"], 3);
    }
    for home in &couple.homes {
        home.run(["verify", "--deep"]).succeeded();
    }
}
