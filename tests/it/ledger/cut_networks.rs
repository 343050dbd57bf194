//! Devices on machines of their own, whose cables are pulled.

use std::time::Instant;

use harness::house;
use harness::library::{Household, Node, eventually};
use harness::network::Switch;
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::ledger::networks::until_exists;

/// Devices of one household, each on a machine of its own.
struct Machines {
    // Before the switch, so that the processes end first.
    nodes: Vec<Option<Node>>,
    homes: Vec<Household>,
    switch: Switch,
}

impl Machines {
    /// This many devices, all of which serve and vote; nothing, where network namespaces are
    /// forbidden.
    fn found(count: u8) -> Option<Self> {
        let switch = Switch::with(count)?;
        let first = Household::found();
        let serving = first.serve_on(&switch, 0);
        let mut machines = Self {
            nodes: vec![Some(serving)],
            homes: vec![first],
            switch,
        };
        for n in 1..count {
            let name = format!("PC {n}");
            let home = machines.homes[0].joined_from(&name, &machines.switch, n);
            machines
                .nodes
                .push(Some(home.serve_on(&machines.switch, n)));
            machines.homes.push(home);
        }
        machines.all_vote();
        Some(machines)
    }

    fn all_vote(&self) {
        self.agree();
        for home in &self.homes {
            let status = home.json(["status"]);
            let members = status["members"].as_array().unwrap();
            let good = |one: &Value| one["role"] == "voter" && one["reachable"] == true;
            assert!(
                members.len() == self.homes.len() && members.iter().all(good),
                "{status}"
            );
        }
    }

    /// Waits until nothing is pending anywhere and all have one tip.
    fn agree(&self) {
        house::settle();
        let each = Vec::from_iter(self.homes.iter().map(|home| home.json(["status"])));
        for one in &each {
            assert!(
                one["tip"] == each[0]["tip"] && one["pending"] == 0,
                "{each:?}"
            );
        }
    }

    /// Waits until a device has noticed that it cannot reach the other one, and returns its status.
    fn alone(&self, n: usize) -> Value {
        eventually("it is alone", || {
            let status = self.homes[n].json(["status"]);
            let mut members = status["members"].as_array()?.iter();
            let is_alone = members.any(|one| one["reachable"] == false);
            (is_alone && status["quorum"] == false).then_some(status)
        })
    }

    /// Photos that every device has, as their ids.
    fn photos(&self, count: u32) -> Vec<String> {
        let folder = self.homes[0].sample("photos", count);
        let receipt = self.homes[0].json(["import".as_ref(), folder.as_os_str()]);
        house::settle();
        for home in &self.homes {
            assert_eq!(home.json(["search", ""])["total"], count);
        }
        let ids = receipt["ids"].as_array().unwrap().iter();
        ids.map(|id| id.as_str().unwrap().to_owned()).collect()
    }

    fn edit(&self, n: usize, id: &str, change: [&str; 2]) -> Value {
        self.homes[n].json(["edit", id, change[0], change[1]])
    }
}

#[test]
fn system_both_sides_of_a_partition_continue_and_converge_when_it_heals() {
    let Some(machines) = Machines::found(3) else {
        return;
    };
    let ids = machines.photos(3);
    machines.switch.pull(2);
    let here = machines.edit(0, &ids[0], ["--caption", "by the majority"]);
    machines.homes[0].at_socket().wait_for_commit(&here);
    machines.homes[1]
        .at_socket()
        .wait_for_commit(&machines.edit(1, &ids[1], ["--add-tag", "near"]));
    let there = machines.edit(2, &ids[0], ["--caption", "by the lonely one"]);
    assert_eq!(there["state"], "pending");
    assert_eq!(
        machines.edit(2, &ids[2], ["--add-tag", "far"])["state"],
        "pending"
    );
    let lonely = machines.homes[2].json(["status"]);
    assert_eq!(lonely["quorum"], false);
    // Its record of the originals that it has fetched may be pending, too.
    assert!(lonely["pending"].as_u64() >= Some(2), "{lonely}");

    machines.switch.plug(2);
    let healed = Instant::now();
    machines.agree();
    eprintln!(
        "at rest {} ms after the cut was healed",
        healed.elapsed().as_millis()
    );
    for home in &machines.homes {
        let show = |id: &String| home.json(["show", id]);
        assert_eq!(show(&ids[1])["tags"], json!(["near"]));
        assert_eq!(show(&ids[2])["tags"], json!(["far"]));
        let photo = show(&ids[0]);
        assert_eq!(
            photo["caption"], "by the lonely one",
            "the later change counts"
        );
        let conflicts = photo["conflicts"].to_string();
        for value in ["by the majority", "by the lonely one"] {
            assert!(conflicts.contains(value), "{value} is lost: {conflicts}");
        }
    }
    for home in &machines.homes {
        home.run(["verify"]).succeeded();
    }
}

#[test]
fn system_edits_written_while_one_of_two_devices_sleeps_are_committed_when_it_wakes() {
    let Some(machines) = Machines::found(2) else {
        return;
    };
    let ids = machines.photos(2);
    let sleeper = machines.nodes[1].as_ref().unwrap();
    sleeper.signal("STOP");
    let alone = machines.edit(0, &ids[0], ["--add-tag", "alone"]);
    assert_eq!(alone["state"], "pending");
    assert_eq!(machines.alone(0)["pending"], 1);
    sleeper.signal("CONT");
    let wakeup = Instant::now();
    machines.agree();
    eprintln!("at rest {} ms after it woke", wakeup.elapsed().as_millis());
    assert_eq!(machines.homes[1].json(["search", "tag:alone"])["total"], 1);
}

#[test]
fn system_devices_find_each_other_after_both_change_address() {
    let Some(machines) = Machines::found(2) else {
        return;
    };
    let ids = machines.photos(1);
    machines.switch.move_to(0, "10.77.0.101");
    machines.switch.move_to(1, "10.77.0.102");
    let moved = Instant::now();
    let edit = machines.edit(1, &ids[0], ["--add-tag", "moved"]);
    machines.homes[1].at_socket().wait_for_commit(&edit);
    eprintln!(
        "agreed again {} ms after both had moved",
        moved.elapsed().as_millis()
    );
    machines.all_vote();
    assert_eq!(machines.homes[0].json(["search", "tag:moved"])["total"], 1);
}

#[test]
fn system_no_acknowledged_edit_is_lost_or_duplicated_when_any_device_is_killed_or_cut_off() {
    let Some(mut machines) = Machines::found(3) else {
        return;
    };
    let ids = machines.photos(1);
    let mut prng = Prng::seeded();
    let mut tags = Vec::new();
    for round in 0..9 {
        let victim = u8::try_from(prng.below(3)).unwrap();
        let writer = (usize::from(victim) + 1) % 3;
        let cut = prng.below(2) == 0;
        if cut {
            machines.switch.pull(victim);
        }
        for (n, by) in [writer, usize::from(victim)].into_iter().enumerate() {
            let tag = format!("t{round}-{n}");
            let state = machines.edit(by, &ids[0], ["--add-tag", &tag])["state"].clone();
            assert!(state == "committed" || state == "pending", "{state}");
            tags.push(tag);
        }
        if cut {
            machines.switch.plug(victim);
        } else {
            let at = usize::from(victim);
            machines.nodes[at].take().unwrap().kill();
            let restarted = machines.homes[at].serve_on(&machines.switch, victim);
            machines.nodes[at] = Some(restarted);
        }
    }
    machines.agree();
    tags.sort();
    for home in &machines.homes {
        let photo = home.json(["show", &ids[0]]);
        let mut found: Vec<String> = serde_json::from_value(photo["tags"].clone()).unwrap();
        found.sort();
        assert_eq!(found, tags);
        home.run(["verify", "--deep"]).succeeded();
    }
    // Each stands in the photo's history once, whichever way it went.
    let history = machines.homes[0].ask_node(&format!("/api/v1/photos/{}/history", ids[0]));
    let entries = history["entries"].as_array().unwrap().iter();
    let changes = entries.filter(|one| one["what"] == "changed");
    assert_eq!(changes.count(), tags.len(), "{history}");
}

#[test]
#[ignore = "takes minutes; `make soak` runs it"]
fn system_devices_with_much_to_tell_meet_on_a_slow_network_without_multicast() {
    let Some(machines) = Machines::found(2) else {
        return;
    };
    let ids = machines.photos(1);
    for n in 0..2 {
        machines.switch.pull(n);
        machines.switch.weaken(n);
        machines.switch.move_to(n, &format!("10.77.0.10{n}"));
    }
    // Each has half a megabyte of edits, so that a block takes longer than any timeout of the ledger.
    for (device, home) in machines.homes.iter().enumerate() {
        machines.alone(device);
        for n in 0..50 {
            home.json(["edit", &ids[0], "--caption", &format!("{n:0>10000}")]);
        }
    }
    let photo = machines.homes[0].large_sample("large", 1);
    let added = machines.homes[0].json(["import".as_ref(), photo.as_os_str()]);
    for n in 0..2 {
        machines.switch.plug(n);
    }
    let plugged = Instant::now();
    // A device whose edits are overdue reports no quorum, and so seems to be at rest.
    eventually("all edits are decided", || {
        let is_done = |home: &Household| home.json(["status"])["pending"] == 0;
        machines.homes.iter().all(is_done).then_some(())
    });
    machines.agree();
    eprintln!("agreed after {} s", plugged.elapsed().as_secs());
    let original = machines.homes[1].blob(added["ids"][0].as_str().unwrap());
    until_exists(&original);
}
