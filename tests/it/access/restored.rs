//! After a restore, links, tokens and phones wait for a person, and hidden photos stay locked.

use std::fs;
use std::path::{Path, PathBuf};

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node, Ran, ran};
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::{Value, json};

use super::hidden_lock::unlock;
use super::{PASSWORD, add_token, set_password, status};
use crate::library::adjustments::upload;
use crate::sharing::links::link;

/// A PC with a password, a link, a program's token, a phone and a hidden photo. It is off, and its backup has all that.
struct Family {
    pc: Household,
    backup: PathBuf,
    /// The link's secret and id.
    link: (String, String),
    tablet: String,
    phone: String,
}

impl Family {
    fn new() -> Self {
        let pc = Household::found();
        let backup = pc.folder("backup");
        fs::create_dir(&backup).unwrap();
        ran(pc.command(["household", "--bucket"]).arg(&backup)).succeeded();
        let node = pc.serve();
        let [shared, hidden] = [1, 2].map(|seed| {
            let picture = small(&mut Prng::new(seed));
            upload(&node.client(), &format!("{seed}.png"), &picture)
        });
        pc.json(["edit", &shared, "--add-album", "Lake"]);
        pc.json(["edit", &hidden, "--hide", "on"]);
        assert!(set_password(&pc, PASSWORD));
        pc.json(["phones", "on"]);
        let phone = pc.json(["phones", "add", "Lost", "--family"]);
        let family = Self {
            link: link(&pc, &node, json!({})),
            tablet: add_token(&pc, "Tablet", "edit"),
            phone: phone["token"].as_str().unwrap().to_owned(),
            backup,
            pc,
        };
        assert_eq!(family.open_at(&node), ["link", "tablet", "phone"]);
        house::settle();
        house::switch_off(node);
        family
    }

    /// Restores as a script does: nobody is at a terminal.
    fn restore(&self, options: &[&str]) -> (Household, Ran) {
        let new = Household::nowhere();
        let key: &Path = &self.pc.recovery_key();
        let mut restore = new.command(["restore", "--key"]);
        let done = ran(restore.arg(key).arg(&self.backup).args(options)).succeeded();
        (new, done)
    }

    fn open_at(&self, node: &Node) -> Vec<&'static str> {
        let visit = json!({ "secret": self.link.0 });
        let visited = node.stranger().send("POST", "/api/v1/visits", &visit);
        let all = [
            ("link", visited.status),
            ("tablet", status(node, &self.tablet)),
            ("phone", status(node, &self.phone)),
        ];
        let open = all.into_iter().filter(|(_, status)| *status == 200);
        open.map(|(name, _)| name).collect()
    }
}

/// The kind and the name of each entry of a list.
fn names(list: &Value) -> Value {
    let all = list.as_array().unwrap().iter();
    all.map(|one| json!([one["kind"], one["name"]])).collect()
}

#[test]
fn what_was_revoked_while_the_disk_was_in_a_drawer_stays_closed() {
    let family = Family::new();
    let drawer = family.pc.folder("drawer");
    fs::rename(&family.backup, &drawer).unwrap();
    family.pc.json(["links", "revoke", &family.link.1]);
    family.pc.json(["phones", "revoke", "Lost"]);
    fs::rename(&drawer, &family.backup).unwrap();

    let (new, _) = family.restore(&[]);
    let node = new.serve();
    house::settle();
    assert_eq!(family.open_at(&node), [""; 0]);
    assert_eq!(new.json(["status"])["summary"]["tone"], "warning");
    let paused = new.json(["resume-access", "--list"])["paused"].take();
    assert_eq!(
        names(&paused),
        json!([["phone", "Lost"], ["token", "Tablet"], ["link", "Lake"]])
    );
    let phone = paused[0]["id"].as_str().unwrap();

    let mistyped = new
        .run(["resume-access", "--except", &phone[1..]])
        .exited(1);
    assert!(
        mistyped.stderr.contains("nothing was changed"),
        "{mistyped:?}"
    );
    assert_eq!(family.open_at(&node), [""; 0]);

    let done = new.json([
        "resume-access",
        "--except",
        phone,
        "--except",
        &family.link.1,
    ]);
    assert_eq!(names(&done["working"]), json!([["token", "Tablet"]]));
    assert_eq!(family.open_at(&node), ["tablet"]);
    assert_eq!(new.json(["status"])["access_paused"], false);
    assert_eq!(new.json(["resume-access"])["resumed"], false);
    assert_eq!(new.json(["links"])["links"], json!([]));
}

#[test]
fn a_restore_without_a_terminal_says_what_waits() {
    let family = Family::new();
    let said = family.restore(&[]).1.stdout;
    for sentence in [
        "Links, tokens and phones are off until you run `kinfolio resume-access`",
        "Hidden photos are locked until you run `kinfolio password set`",
    ] {
        assert!(said.contains(sentence), "{said}");
    }
    let (spare, done) = family.restore(&["--read-only", "--json"]);
    let done = done.json();
    assert_eq!(
        json!([
            done["access_paused"],
            done["hidden_locked"],
            done["left_out"]
        ]),
        json!([true, true, []])
    );
    let _ = spare.run(["resume-access"]).exited(1);
    assert_eq!(family.open_at(&spare.serve()), [""; 0]);
}

#[test]
fn hidden_photos_stay_locked_until_a_person_chooses_a_password_or_none() {
    let family = Family::new();
    let (new, _) = family.restore(&[]);
    let node = new.serve();
    new.json(["resume-access"]);
    let tablet = Client::new(node.api(), Some(&family.tablet));
    unlock(&tablet, Some(PASSWORD)).is_problem(403, "password_not_set");
    unlock(&node.client(), None).is_problem(403, "locked_after_restore");
    unlock(&new.at_socket(), None).is_problem(403, "locked_after_restore");

    new.json(["password", "remove"]);
    assert_eq!(unlock(&node.client(), None).status, 200);
    unlock(&tablet, None).is_problem(403, "password_not_set");
}

#[test]
fn the_pause_and_the_lock_hold_on_a_pc_that_joins_and_end_on_both() {
    let family = Family::new();
    let (new, _) = family.restore(&[]);
    let node = new.serve();
    new.json(["edit", "1.png", "--favorite", "on"]);
    let laptop = new.joined("Laptop");
    let at_laptop = laptop.serve();
    house::settle();
    assert_eq!(family.open_at(&at_laptop), [""; 0]);
    unlock(&at_laptop.client(), None).is_problem(403, "locked_after_restore");
    // What is made after the restore does not wait.
    assert_eq!(status(&node, &add_token(&new, "Frame", "read")), 200);

    let resumed = laptop.json(["resume-access"]);
    assert_eq!(resumed["working"].as_array().unwrap().len(), 3);
    assert!(set_password(&laptop, PASSWORD));
    house::settle();
    for node in [&node, &at_laptop] {
        assert_eq!(family.open_at(node), ["link", "tablet", "phone"]);
        assert_eq!(unlock(&node.client(), Some(PASSWORD)).status, 200);
    }
}

#[test]
fn a_second_restore_pauses_again_and_loses_nothing() {
    let family = Family::new();
    for is_resumed in [false, true, true] {
        let (new, _) = family.restore(&[]);
        let node = new.serve();
        assert_eq!(family.open_at(&node), [""; 0]);
        if is_resumed {
            new.json(["resume-access"]);
            assert_eq!(family.open_at(&node), ["link", "tablet", "phone"]);
        } else {
            new.json(["edit", "1.png", "--favorite", "on"]);
        }
        house::settle();
        house::switch_off(node);
    }
}
