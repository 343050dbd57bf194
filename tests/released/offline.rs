//! Work in an updated household whose PCs do not meet. Its ledger has only the blocks of an old version, so nothing in
//! it says that a device knows today's kinds of edit.

use std::path::PathBuf;

use harness::house::{self, seconds};
use harness::library::{Household, Node, ran};
use harness::pictures::{Shot, put};
use serde_json::{Value, json};

use crate::situation::{Situation, connect_backup};

/// The desktop and the laptop both vote, so neither decides anything alone.
const FIRST: Situation = Situation("pending_0_1");

/// A PC that has set a title and a crop, and has imported a cropped file as a version. All of that is pending.
struct Author {
    pc: Household,
    /// The versions of the photo, the current one last.
    versions: [String; 2],
}

/// Switches a PC on, and lets it look into its backup twice.
fn switch_on(pc: &Household) -> Node {
    let node = pc.serve();
    house::advance(seconds(35));
    node
}

impl Author {
    /// It is off afterwards, and its backup has the pending edits.
    fn after_offline_work() -> Self {
        let pc = FIRST.updated("library");
        connect_backup(&pc, &pc.folder("saved/backup"));
        let node = switch_on(&pc);
        let import = |shot: &Shot| {
            put(&pc.folder("Photos/swans.png"), &shot.png());
            let receipt = ran(pc.command(["import", "--json"]).arg(pc.folder("Photos")));
            let receipt = receipt.succeeded().json();
            receipt["ids"][0].as_str().unwrap().to_owned()
        };
        let shot = Shot::new(1);
        let first = import(&shot);
        let second = import(&shot.cropped(0..80));
        let change = json!({ "title": "At the lake", "adjustments": { "crop": crop() } });
        let path = format!("/api/v1/photos/{second}");
        let _ = node.client().send("PATCH", &path, &change).is(200);
        house::advance(seconds(35));
        house::switch_off(node);
        let author = Self {
            pc,
            versions: [first, second],
        };
        author.expect_work_on(&author.pc, "pending");
        author
    }

    fn backup(&self) -> PathBuf {
        self.pc.folder("saved/backup")
    }

    #[track_caller]
    fn expect_work_on(&self, pc: &Household, state: &str) {
        let photo = pc.json(["show", &self.versions[1]]);
        assert_eq!(
            json!([
                photo["title"],
                photo["adjustments"]["crop"],
                photo["versions"],
                photo["state"]
            ]),
            json!(["At the lake", crop(), self.versions, state])
        );
        pc.finds("swans.png", 1);
    }

    /// Checks a PC that is off, also after it has replayed its whole ledger.
    #[track_caller]
    fn expect_decided_work_on(&self, pc: &Household) {
        self.expect_work_on(pc, "committed");
        pc.run(["reindex"]).succeeded();
        self.expect_work_on(pc, "committed");
        assert_eq!(pc.json(["verify"])["faults"], json!([]));
    }

    /// Lets a new PC join `member`, which must run with a majority, and checks the newcomer.
    fn expect_work_on_newcomer(&self, member: &Household) {
        let new = member.joined("New");
        house::switch_off(switch_on(&new));
        self.expect_decided_work_on(&new);
    }

    fn expect_work_after_restore(&self) {
        let new = Household::nowhere();
        let mut restore = new.command(["restore", "--device", "Restored", "--key"]);
        restore.arg(self.pc.folder("saved/recovery.key"));
        ran(restore.arg(self.backup())).succeeded();
        new.finds("\"At the lake\"", 1);
        connect_backup(&new, &self.backup());
        house::switch_off(switch_on(&new));
        self.expect_decided_work_on(&new);
    }
}

fn crop() -> Value {
    json!([0.25, 0.25, 0.75, 0.5])
}

#[test]
fn a_title_a_crop_and_a_version_survive_deciding_joining_and_a_later_restore() {
    let author = Author::after_offline_work();
    let laptop = FIRST.updated("laptop");
    let at_pc = switch_on(&author.pc);
    let at_laptop = laptop.serve();
    laptop
        .run(["devices", "address", "Desktop", author.pc.peer_address()])
        .succeeded();
    house::advance(seconds(35));
    author.expect_work_on(&author.pc, "committed");
    author.expect_work_on_newcomer(&author.pc);
    house::switch_off(at_laptop);
    author.expect_decided_work_on(&laptop);
    house::switch_off(at_pc);
    author.expect_work_after_restore();
}

#[test]
fn a_title_a_crop_and_a_version_survive_adopting_and_joining() {
    let author = Author::after_offline_work();
    let laptop = FIRST.updated("laptop");
    connect_backup(&laptop, &author.backup());
    let at_laptop = switch_on(&laptop);
    author.expect_work_on(&laptop, "pending");

    laptop
        .run(["devices", "remove", "Desktop", "--gone", "--yes"])
        .succeeded();
    house::advance(seconds(35));
    author.expect_work_on_newcomer(&laptop);
    house::switch_off(at_laptop);
    author.expect_decided_work_on(&laptop);
}

#[test]
fn a_title_a_crop_and_a_version_survive_a_restore_while_they_are_pending() {
    Author::after_offline_work().expect_work_after_restore();
}

#[test]
fn two_updated_pcs_that_never_meet_get_the_old_pending_work_of_each_other() {
    let situation = Situation("pending_0_2");
    let pcs = ["library", "laptop"].map(|library| situation.updated(library));
    for pc in &pcs {
        connect_backup(pc, &pcs[0].folder("saved/backup"));
    }
    for turn in [0, 1, 0] {
        house::switch_off(switch_on(&pcs[turn]));
    }
    for id in situation.ids() {
        let [one, other] = pcs.each_ref().map(|pc| pc.json(["show", &id]));
        for name in ["name", "caption", "tags", "trashed"] {
            assert_eq!(one[name], other[name], "{name} of {id}");
        }
    }
}
