//! Edits of another branch that wait for a person, and what their author takes back afterwards.

use harness::library::{Household, Node};
use serde_json::json;

use super::{Backup, edit, import, ledger, on, one_pc};
use crate::sharing::links::{Visitor, link};

/// Makes a trial restore with one change. A later restore follows that branch, and adopts the PC's.
fn try_out(backup: &Backup, photo: &str) -> Household {
    let spare = backup.restore("Spare");
    on(&spare, |_| edit(&spare, photo, &["--favorite", "on"]));
    spare
}

fn link_with_search(pc: &Household, node: &Node) -> String {
    let search = json!({ "search": "tag:lake" });
    let path = "/api/v1/albums/Lake/settings";
    assert_eq!(node.client().send("PATCH", path, &search).status, 200);
    link(pc, node, json!({})).0
}

fn accept(home: &Household) {
    let late = ledger(home)["bucket"]["late"].clone();
    let device = late[0]["name"].as_str().expect("work waits");
    home.run(["devices", "accept", device]).succeeded();
    assert_eq!(ledger(home)["bucket"]["late"], json!([]));
}

#[test]
fn what_waits_is_not_lost_with_the_device_that_adopted_the_rest() {
    let (pc, backup, first) = one_pc();
    let hidden = on(&pc, |_| {
        let hidden = import(&pc, 2, &[]);
        edit(&pc, &hidden, &["--hide", "on"]);
        hidden
    });
    let spare = try_out(&backup, &first);
    on(&pc, |_| {
        edit(&pc, &hidden, &["--hide", "off", "--add-album", "Summer"]);
        edit(&pc, &first, &["--caption", "Grandma"]);
    });
    on(&spare, |_| spare.finds("album:Summer is:hidden", 1));

    let (new, done) = backup.try_restore("New", &[]);
    let told = done.exited(3).json()["left_out"].to_string();
    assert!(
        told.contains("accept or dismiss") && !told.contains("no record"),
        "{told}"
    );
    on(&new, |_| {
        accept(&new);
        new.finds("album:Summer", 1);
        new.finds("Grandma", 1);
        new.finds("is:hidden", 0);
    });
}

#[test]
fn what_is_accepted_before_a_restored_pcs_first_change_reaches_its_photos() {
    let (pc, backup, first) = one_pc();
    let hidden = on(&pc, |_| {
        let hidden = Vec::from_iter((2..8).map(|seed| import(&pc, seed, &[])));
        for photo in &hidden {
            edit(&pc, photo, &["--hide", "on"]);
        }
        hidden
    });
    try_out(&backup, &first);
    // The order of the copies once depended on a random number that each start of the PC draws.
    for photo in &hidden {
        on(&pc, |_| {
            edit(&pc, photo, &["--hide", "off", "--add-tag", "late"]);
        });
    }
    let (new, _) = backup.try_restore("New", &[]);
    on(&new, |_| {
        new.finds("tag:late is:hidden", 6);
        accept(&new);
        edit(&new, &first, &["--caption", "The first change"]);
        harness::house::settle();
        new.finds("tag:late -is:hidden", 6);
    });
}

#[test]
fn each_of_several_imports_that_a_search_finds_is_not_shared_yet() {
    let (pc, backup, first) = one_pc();
    let secret = on(&pc, |node| link_with_search(&pc, node));
    let spare = backup.restore("Spare");
    on(&spare, |_| {
        for seed in 2..8 {
            let photo = import(&spare, seed, &[]);
            edit(
                &spare,
                &photo,
                &["--add-tag", "lake", "--caption", "Private"],
            );
            import(&spare, seed + 10, &["--tag", "lake"]);
        }
    });
    on(&pc, |node| {
        let visitor = Visitor::of(node, &secret, None);
        pc.finds("", 13);
        assert_eq!(visitor.ids(), [first.as_str()]);
        pc.json(["held", "apply", "--all"]);
        assert_eq!(visitor.ids().len(), 13);
    });
}

#[test]
fn nothing_waits_of_what_the_author_took_back() {
    let (pc, backup, first) = one_pc();
    let (private, secret) = on(&pc, |node| {
        let private = [2, 3, 4, 5].map(|seed| import(&pc, seed, &[]));
        for photo in &private[..2] {
            edit(&pc, photo, &["--hide", "on"]);
        }
        (private, link(&pc, node, json!({})).0)
    });
    try_out(&backup, &first);
    on(&pc, |_| {
        let undo = || pc.run(["undo", "--yes"]).succeeded();
        edit(&pc, &private[0], &["--hide", "off"]);
        undo();
        edit(&pc, &private[1], &["--hide", "off"]);
        edit(&pc, &private[1], &["--hide", "on"]);
        edit(&pc, &private[2], &["--add-album", "Lake"]);
        undo();
        edit(&pc, &private[3], &["--add-album", "Lake"]);
        edit(&pc, &private[3], &["--remove-album", "Lake"]);
    });

    let (new, _) = backup.try_restore("New", &[]);
    on(&new, |node| {
        assert_eq!(new.json(["held"])["ids"], json!([]));
        new.finds("is:hidden", 2);
        new.json(["resume-access"]);
        let visitor = Visitor::of(node, &secret, None);
        let shown = |photo| visitor.photo(photo, "download").status == 200;
        assert!(shown(&first) && !private.iter().any(|photo| shown(photo)));
    });
}

#[test]
fn removing_a_shared_album_ends_its_link_at_once() {
    for (has_search, name) in [(true, "Lake"), (true, "Sea"), (false, "Sea")] {
        let (pc, backup, first) = one_pc();
        let secret = on(&pc, |node| {
            if has_search {
                link_with_search(&pc, node)
            } else {
                link(&pc, node, json!({})).0
            }
        });
        try_out(&backup, &first);
        on(&pc, |_| {
            if name != "Lake" {
                pc.run(["albums", "rename", "Lake", name]).succeeded();
            }
            pc.run(["albums", "remove", name, "--yes"]).succeeded();
        });

        let new = backup.restore("New");
        on(&new, |node| {
            let visit = json!({ "secret": secret });
            let answer = node.client().send("POST", "/api/v1/visits", &visit);
            assert_eq!(answer.status, 404, "{name}, search: {has_search}");
        });
    }
}

#[test]
fn undoing_an_unhiding_from_before_the_fork_hides_at_once() {
    let (pc, backup, first) = one_pc();
    on(&pc, |node| {
        link(&pc, node, json!({}));
        let second = import(&pc, 2, &["--album", "Lake"]);
        edit(&pc, &second, &["--hide", "on"]);
        edit(&pc, &second, &["--hide", "off"]);
    });
    try_out(&backup, &first);
    on(&pc, |_| pc.run(["undo", "--yes"]).succeeded());

    backup.restore("New").finds("is:hidden", 1);
}
