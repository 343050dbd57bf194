//! Several devices, one library: what one does, all have.

use std::fs;

use harness::house;
use harness::library::Household;
use harness::pictures::small;
use harness::prng::Prng;
use harness::three::Three;
use serde_json::json;

use crate::library::adjustments::upload;

#[test]
fn changes_on_one_device_reach_all_devices() {
    let mut three = Three::found();
    let folder = three.homes[0].sample("photos", 12);
    let receipt = three.homes[0].json([
        "import".as_ref(),
        folder.as_os_str(),
        "--tag".as_ref(),
        "greece".as_ref(),
    ]);
    let ids: Vec<_> = receipt["ids"].as_array().unwrap().clone();
    assert_eq!(receipt["added"], 12);
    house::settle();
    assert_eq!(three.found_by(1, "tag:greece"), 12, "the second finds them");
    let change = json!({ "query": "tag:greece", "change": { "add_tags": ["beach"] } });
    let edited = three.client(1).send("POST", "/api/v1/edits", &change);
    three.client(1).wait_for_commit(&edited.is(200).json());
    house::settle();
    assert_eq!(three.found_by(2, "tag:beach"), 12, "the third finds them");
    three.agree();

    // The third is asked for what the first has, before or after it came by itself.
    for id in &ids {
        let id = id.as_str().unwrap();
        let get = |n: usize, what: &str| {
            let path = format!("/api/v1/photos/{id}/{what}");
            three.client(n).get(&path).is(200).body
        };
        assert!(get(2, "original") == get(0, "original"), "{id}");
        assert!(
            get(2, "thumbnail?size=256") == get(0, "thumbnail?size=256"),
            "{id}"
        );
    }

    // One is gone: the others go on; when it is back it has all of it, and once.
    three.kill(0);
    let change = json!({ "query": "tag:greece", "change": { "rating": 5 } });
    let edited = three.client(2).send("POST", "/api/v1/edits", &change);
    assert_eq!(edited.status, 200);
    house::settle();
    assert_eq!(three.ledger(2)["pending"], 0, "two of three agree");
    three.start(0);
    house::settle();
    assert_eq!(
        three.found_by(0, "rating:5"),
        12,
        "the first finds what was done without it"
    );
    three.agree();
    for home in &three.homes {
        assert_eq!(home.json(["verify", "--deep"])["originals"], 12);
    }
    // What a device lost comes back when it is asked for.
    let id = ids[3].as_str().unwrap();
    let blob = format!("blobs/{}/{}/{id}", &id[..2], &id[2..4]);
    let blob = three.homes[1].root().join(blob);
    let bytes = fs::read(&blob).unwrap();
    fs::remove_file(&blob).unwrap();
    let path = format!("/api/v1/photos/{id}/original");
    let range = three
        .client(1)
        .ask("GET", &path, &[("range", "bytes=10-99")], &[]);
    assert_eq!(range.is(206).body, bytes[10..100]);
    assert_eq!(fs::read(&blob).unwrap(), bytes);
}

#[test]
fn used_or_altered_invitations_and_removed_devices_are_rejected() {
    let first = Household::found();
    let deaf = first.run(["invite"]);
    assert_eq!(deaf.code, Some(1));
    assert!(deaf.stderr.contains("kinfolio serve"), "{}", deaf.stderr);

    let serving = first.serve();
    let invitation = first.run(["invite"]).succeeded().stdout;
    let invitation = invitation.trim();
    let newcomer = |name: &str, invitation: &str| {
        let folder = first.folder(name);
        let mut command = harness::library::kinfolio();
        command.arg("--data").arg(&folder);
        harness::library::ran(command.args(["join", invitation, "--device", name]))
    };
    let altered: String = invitation
        .char_indices()
        .map(|(at, c)| match (at, c) {
            (40, 'q') => 'p',
            (40, _) => 'q',
            _ => c,
        })
        .collect();
    let refused = newcomer("Altered", &altered);
    assert_eq!(refused.code, Some(1));
    assert!(refused.stderr.contains("damaged"), "{}", refused.stderr);

    let second = first.folder("Second");
    newcomer("Second", invitation).succeeded();
    let again = newcomer("Third", invitation);
    assert_eq!(again.code, Some(1));
    assert!(again.stderr.contains("“Second”"), "{}", again.stderr);
    assert!(!again.stderr.contains(invitation), "{}", again.stderr);
    let occupied = newcomer("Second", invitation);
    assert_eq!(occupied.code, Some(1), "{}", occupied.stderr);

    let listed = first.json(["devices"]);
    let devices = listed["devices"].as_array().unwrap();
    assert_eq!(devices.len(), 2);
    assert_eq!(listed["invitations"][0]["state"], "joined");
    let id = devices
        .iter()
        .find(|one| one["name"] == "Second")
        .map(|one| one["id"].as_str().unwrap().to_owned())
        .unwrap();
    let nobody = first.run(["devices", "remove", "ffffffff", "--yes"]);
    assert_eq!(nobody.code, Some(1), "{}", nobody.stderr);
    first.run(["devices", "remove", &id, "--yes"]).succeeded();
    assert_eq!(
        first.json(["devices"])["devices"].as_array().unwrap().len(),
        1
    );
    let mine = first.json(["status"])["device"]["id"].clone();
    let last = first.run(["devices", "remove", mine.as_str().unwrap(), "--yes"]);
    assert_eq!(last.code, Some(1));
    assert!(
        last.stderr.contains("only device that votes"),
        "{}",
        last.stderr
    );

    // A joining that was killed, however far it had come, is done again with the same invitation.
    let invitation_2 = first.run(["invite"]).succeeded().stdout;
    newcomer("Killed", invitation_2.trim()).succeeded();
    let killed = first.folder("Killed");
    fs::remove_file(killed.join("library.toml")).unwrap();
    fs::write(killed.join("joining"), "").unwrap();
    newcomer("Killed", invitation_2.trim()).succeeded();
    assert!(killed.join("library.toml").exists() && !killed.join("joining").exists());
    let members = first.json(["devices"])["devices"].clone();
    assert_eq!(members.as_array().unwrap().len(), 2, "{members}");

    // The log knows who was turned away, and no secret.
    drop(serving);
    let mut log = String::new();
    for entry in fs::read_dir(first.root().join("logs")).unwrap() {
        log.push_str(&fs::read_to_string(entry.unwrap().path()).unwrap());
    }
    assert!(log.contains("asked to join was refused"), "{log}");
    assert!(!log.contains(invitation));
    assert!(second.join("library.toml").exists());
}

#[test]
fn a_newcomer_has_the_whole_library_even_if_the_inviter_goes_off_at_once() {
    let first = Household::found();
    let serving = first.serve();
    let folder = first.sample("photos", 8);
    first.json(["import".as_ref(), folder.as_os_str()]);
    let second = first.joined("Laptop");
    house::switch_off(serving);

    let laptop = second.serve();
    house::settle();
    let ledger = laptop.client().get("/api/v1/ledger").json();
    assert_eq!(ledger["photos"], 8, "{ledger}");
    assert!(ledger["proving"].is_null(), "{ledger}");
    let id = upload(&laptop.client(), "own.png", &small(&mut Prng::new(1)));
    let path = format!("/api/v1/photos/{id}");
    laptop.kill();
    let laptop = second.serve();
    let client = laptop.client();
    assert_eq!(client.get(&path).is(200).json()["state"], "pending");

    let serving = first.serve();
    house::settle();
    let ledger = client.get("/api/v1/ledger").json();
    assert!(ledger["proving"].is_null(), "{ledger}");
    assert_eq!(ledger["device"]["role"], "voter");
    assert_eq!(ledger["pending"], 0);
    for client in [&client, &serving.client()] {
        assert_eq!(client.get(&path).json()["state"], "committed");
        assert_eq!(client.get("/api/v1/search").json()["total"], 9);
    }
}

#[test]
fn a_command_right_after_joining_sees_the_whole_library() {
    let first = Household::found();
    let serving = first.serve();
    upload(&serving.client(), "a.png", &small(&mut Prng::new(1)));
    let second = first.joined("Laptop");
    house::switch_off(serving);
    second.finds("a.png", 1);
}
