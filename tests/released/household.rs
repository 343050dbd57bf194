//! Households in which one device runs the released program and one today's.

use std::collections::BTreeSet;

use harness::library::{Household, Node, eventually, ran};
use harness::pictures::{Shot, put, sidecar, with_xmp};
use harness::program::Program;
use serde_json::{Value, json};

use crate::records::are_the_same;
use crate::release::{NEWEST_LEVEL, Release, for_each_program};

for_each_program!(
    system_a_released_device_invites_a_current_device,
    system_a_current_device_invites_a_released_device,
    system_a_device_is_updated_in_place,
    system_a_released_device_shows_no_held_change_and_can_be_reported
);

/// Photos that each device brings.
const PHOTOS: u64 = 4;

/// Two devices that may run different programs.
struct Pair {
    homes: [Household; 2],
    nodes: [Option<Node>; 2],
}

impl Pair {
    /// Both vote and see each other.
    fn found(inviting: &Program, joining: &Program) -> Self {
        let first = Household::found_with(inviting);
        let one = first.serve();
        let second = first.joined_with("Laptop", joining);
        let other = second.serve();
        let pair = Self {
            homes: [first, second],
            nodes: [Some(one), Some(other)],
        };
        for n in 0..2 {
            eventually("both vote and see each other", || {
                let members = pair.ledger(n)["members"].as_array()?.clone();
                let good = |one: &Value| one["role"] == "voter" && one["reachable"] == true;
                (members.len() == 2 && members.iter().all(good)).then_some(())
            });
        }
        pair
    }

    fn get(&self, n: usize, path: &str) -> Value {
        let client = self.nodes[n].as_ref().unwrap().client();
        client.get(path).is(200).json()
    }

    fn ledger(&self, n: usize) -> Value {
        self.get(n, "/api/v1/ledger")
    }

    fn stop(&mut self, n: usize) {
        assert!(self.nodes[n].take().unwrap().terminate().success());
    }

    fn start(&mut self, n: usize) {
        self.nodes[n] = Some(self.homes[n].serve());
    }

    /// Waits until both have one ledger, and nothing waits.
    fn agree(&self) {
        eventually("both have one ledger", || {
            let [one, other] = [0, 1].map(|n| self.ledger(n));
            let done = one["pending"] == 0 && other["pending"] == 0;
            (done && one["tip"] == other["tip"]).then_some(())
        });
    }

    /// Adds photos that no other device has.
    fn import(&self, n: usize) {
        let home = &self.homes[n];
        let to = home.folder("photos");
        let count = PHOTOS.to_string();
        let seed = (n + 10).to_string();
        let mut sample = home.command(["sample", "--count", &count, "--seed", &seed, "--to"]);
        ran(sample.arg(&to)).succeeded();
        assert_eq!(
            home.json(["import".as_ref(), to.as_os_str()])["added"],
            PHOTOS
        );
    }

    fn caption(&self, n: usize, id: &str, text: &str) {
        assert_eq!(
            self.homes[n].json(["edit", id, "--caption", text])["photos"],
            1
        );
    }

    /// Edits while the other device is off: a photo that both edit, and one that only this does.
    fn edit_alone(&self, n: usize, ids: &[String]) {
        self.caption(n, &ids[1], &format!("{n} says"));
        self.caption(n, &ids[2 + n], "alone");
        let shown = self.get(n, &format!("/api/v1/photos/{}", ids[2 + n]));
        assert_eq!(shown["state"], "pending");
    }

    /// Waits until both show this caption.
    fn both_show(&self, id: &str, caption: &str) {
        for n in 0..2 {
            eventually(&format!("{n} shows “{caption}”"), || {
                let shown = self.get(n, &format!("/api/v1/photos/{id}"));
                (shown["caption"] == caption && shown["state"] == "committed").then_some(())
            });
        }
    }

    /// Refuses what a program of feature level 1 would not understand, and says what to do.
    fn asks_for_updates(&self, new: usize, id: &str) {
        let client = self.nodes[new].as_ref().unwrap().client();
        let photo = format!("/api/v1/photos/{id}");
        let zone = json!({ "time_zone": "Europe/Berlin" });
        for (path, change, code) in [
            (&*photo, json!({ "separate": true }), "outdated_devices"),
            ("/api/v1/household", zone, "bad_setting"),
        ] {
            let refused = client.send("PATCH", path, &change).json();
            assert_eq!(refused["code"], code, "{refused}");
            let told = refused["detail"].as_str().unwrap();
            assert!(told.contains("update"), "{told}");
        }
    }

    fn ids(&self, n: usize) -> BTreeSet<String> {
        let found = self.get(n, "/api/v1/search?q=&limit=100");
        let photos = found["photos"].as_array().unwrap().iter();
        let ids = photos.map(|photo| photo["id"].as_str().unwrap().to_owned());
        ids.collect()
    }

    /// Both hold the same photos, records and originals. `old` is the one that may know fewer fields.
    fn are_equal(&self, old: usize) {
        self.agree();
        let ids = self.ids(old);
        assert_eq!(ids, self.ids(1 - old));
        assert_eq!(ids.len() as u64, 2 * PHOTOS);
        for home in &self.homes {
            eventually("every original has come, and nothing is wrong", || {
                let report = home.run(["verify", "--deep", "--json"]);
                let whole = report.code == Some(0) && report.json()["originals"] == 2 * PHOTOS;
                whole.then_some(())
            });
        }
        let clients = [old, 1 - old].map(|n| self.nodes[n].as_ref().unwrap().client());
        are_the_same(&clients, &ids);
    }
}

/// What people do with two devices, the first of which has invited the second.
fn live_together(release: &Release, inviting: &Program, joining: &Program, old: usize) {
    let mut pair = Pair::found(inviting, joining);
    pair.import(0);
    pair.import(1);
    pair.agree();
    let ids: Vec<_> = pair.ids(0).into_iter().collect();
    if release.level < 2 {
        pair.asks_for_updates(1 - old, &ids[0]);
    }
    pair.caption(0, &ids[0], "from the first");
    pair.both_show(&ids[0], "from the first");
    pair.caption(1, &ids[0], "from the second");
    pair.both_show(&ids[0], "from the second");

    pair.stop(1);
    pair.edit_alone(0, &ids);
    pair.stop(0);
    pair.start(1);
    pair.edit_alone(1, &ids);
    pair.start(0);
    for id in &ids[2..4] {
        pair.both_show(id, "alone");
    }
    pair.agree();
    for n in [0, 1] {
        eventually("the conflict shows", || {
            let found = pair.get(n, "/api/v1/search?q=has:conflict");
            (found["total"] == 1).then_some(())
        });
    }

    // Each takes back its own last edit, for both.
    for n in [0, 1] {
        assert_eq!(pair.homes[n].json(["undo"])["undone"], 1);
        pair.both_show(&ids[2 + n], "");
    }
    pair.are_equal(old);
}

fn system_a_released_device_invites_a_current_device(release: &Release) {
    if let Some(released) = release.program() {
        live_together(release, &released, &Program::built(), 0);
    }
}

fn system_a_current_device_invites_a_released_device(release: &Release) {
    if let Some(released) = release.program() {
        live_together(release, &Program::built(), &released, 1);
    }
}

fn system_a_device_is_updated_in_place(release: &Release) {
    let Some(released) = release.program() else {
        return;
    };
    let mut pair = Pair::found(&released, &released);
    pair.import(0);
    pair.import(1);
    let id = pair.ids(0).pop_first().unwrap();
    for n in [1, 0] {
        let node = pair.nodes[n].take().unwrap();
        let address = node.address.clone();
        let node = pair.homes[n].updated(node, &Program::built());
        assert_eq!(node.address, address);
        pair.nodes[n] = Some(node);
        let text = format!("{n} is updated");
        pair.caption(n, &id, &text);
        pair.both_show(&id, &text);
    }
    pair.are_equal(0);
    // One that goes back to the old version is named by the other, if that supports more.
    let node = pair.nodes[1].take().unwrap();
    pair.nodes[1] = Some(pair.homes[1].updated(node, &released));
    eventually("the downgraded device is named", || {
        let members = pair.ledger(0)["members"].as_array()?.clone();
        let outdated = members.iter().filter(|one| one["outdated"] == true);
        (outdated.count() == usize::from(release.level < *NEWEST_LEVEL)).then_some(())
    });
    let devices = pair.ledger(0)["members"].clone();
    assert!(
        devices
            .as_array()
            .unwrap()
            .iter()
            .all(|one| one["role"] == "voter"),
        "{devices}"
    );
    pair.homes[0]
        .at_socket()
        .wait_for_commit(&pair.homes[0].json(["undo"]));
    pair.both_show(&id, "1 is updated");
}

fn system_a_released_device_shows_no_held_change_and_can_be_reported(release: &Release) {
    // Earlier releases have no versions of files.
    let Some(released) = release.program().filter(|_| release.level >= 4) else {
        return;
    };
    let pair = Pair::found(&Program::built(), &released);
    let (home, shot) = (&pair.homes[0], Shot::new(1));
    let import = |bytes: &[u8]| {
        put(&home.folder("Photos/a.png"), bytes);
        ran(home.command(["import"]).arg(home.folder("Photos"))).succeeded();
        pair.agree();
    };
    import(&shot.png());
    let id = pair.ids(0).pop_first().unwrap();
    home.json(["edit", &id, "--add-album", "Lake"]);
    home.json([
        "household",
        "--public-address",
        "https://photos.example.org",
    ]);
    home.run(["links", "add", "Lake"]).succeeded();

    import(&with_xmp(
        &shot.png(),
        &sidecar("dc:description", "Only for us"),
    ));
    assert_eq!(pair.ledger(0)["held_changes"], 1);
    pair.both_show(&id, "");
    home.json(["held", "apply", "--all"]);
    pair.both_show(&id, "Only for us");

    // The released device does not know edited versions, so a cropped file is a new photo outside the album.
    import(&shot.cropped(0..80).png());
    for home in &pair.homes {
        home.finds("", 2);
        home.finds("album:Lake \"only for us\"", 1);
    }

    home.run(["devices", "remove", "Laptop", "--stolen", "--gone", "--yes"])
        .succeeded();
    pair.caption(0, &id, "After the theft");
    assert_eq!(
        pair.get(0, &format!("/api/v1/photos/{id}"))["caption"],
        "After the theft"
    );
}
