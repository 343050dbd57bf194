//! Each saved household opens, reindexes and restores with the answers that version 0.5 has given about it.
//! `situations/README.md` describes the households and the answers.

use std::fs;

use harness::house;
use harness::library::{Household, Node, ran};
use serde_json::{Value, json};

use crate::records::differences;
use crate::situation::{FAMILY_FOLDER, Situation, connect_backup};

/// What people see of a photo.
const VALUES: &str = "name folder kind taken_at taken_precision taken_by_hand position place tags albums people \
    fields caption title rating favorite adjustments trashed purged hidden archived versions current_version conflicts";

/// What they see of an entry in its history. The times are left out, because an update can add an entry.
const ENTRY: &str = "what state device_name phone change label undone unseen";

/// What the visitors of a link see of a photo.
const SHARED: &str = "id taken_at caption title";

/// The searches for the timeline, the trash and the hidden photos.
const QUERIES: [&str; 3] = ["", "is:trashed", "is:hidden"];

/// The file in place that the family has deleted. `verify` reports it once the PC has found the rest of its folder.
const DELETED: &str = "d26024132e7132e0534eb435fcdb7deafe7230f1ce2d648d53ca4a78622f1c69";

/// These fields of an object. One that is left out is `null`.
fn pick(object: &Value, names: &str) -> Value {
    let names = names.split(' ');
    names.map(|name| (name, object[name].clone())).collect()
}

fn pick_of_each(list: &[Value], names: &str) -> Value {
    list.iter().map(|object| pick(object, names)).collect()
}

/// What commands say about the situation's files. A file that this PC does not know has `null`.
fn answers(situation: Situation, pc: &Household) -> Value {
    let mut answers = json!({ "photos": {}, "history": {}, "found": {} });
    for id in situation.ids() {
        let shown = pc.run(["show", &id, "--json"]);
        if shown.code != Some(0) {
            answers["photos"][&id] = Value::Null;
            answers["history"][&id] = Value::Null;
            continue;
        }
        let history = pc.json(["show", &id, "--history"]);
        answers["photos"][&id] = pick(&shown.json(), VALUES);
        answers["history"][&id] = pick_of_each(history["entries"].as_array().unwrap(), ENTRY);
    }
    for query in QUERIES {
        let found = pc.json(["search", query]);
        let photos = found["photos"].as_array().unwrap().iter();
        let mut ids = Vec::from_iter(photos.map(|photo| photo["id"].as_str().unwrap()));
        ids.sort_unstable();
        answers["found"][query] = json!(ids);
    }
    answers
}

/// The same on a PC that runs, with what visitors get and the changes that are kept from them.
fn answers_of_node(situation: Situation, pc: &Household, node: &Node) -> Value {
    let mut answers = answers(situation, pc);
    answers["links"] = json!({});
    for album in situation.json("json")["links"].as_object().unwrap().keys() {
        let photos = situation.visited(node, album);
        answers["links"][album] = json!(photos.map(|photos| pick_of_each(&photos, SHARED)));
    }
    let held = pc.json(["held"]);
    let held = held["changes"].as_array().unwrap().iter();
    answers["held"] = held.map(|one| one["change"].clone()).collect();
    answers
}

#[track_caller]
fn expect_as_recorded(situation: Situation, stage: &str, today: &Value) {
    let mut faults = differences(stage, &situation.json("answers.json")[stage], today);
    faults.retain(|fault| !crate::held_changes::is_changed_by_update(situation, fault));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[track_caller]
fn expect_no_faults_but(pc: &Household, is_expected: impl Fn(&Value) -> bool) {
    let verified = pc.run(["verify", "--deep", "--json"]).json();
    let mut faults = verified["faults"].as_array().unwrap().iter();
    assert!(faults.all(is_expected), "{verified}");
}

/// Switches the PC on until it has done all that it does by itself, and checks it then.
fn runs_as_recorded(situation: Situation, stage: &str, pc: &Household) {
    let node = pc.serve();
    house::advance(house::seconds(35));
    expect_as_recorded(situation, stage, &answers_of_node(situation, pc, &node));
    house::switch_off(node);
    expect_no_faults_but(pc, |fault| fault["where"] == DELETED);
}

fn opens_and_reindexes(situation: Situation, library: &str) -> Household {
    let pc = situation.updated(library);
    expect_as_recorded(situation, library, &answers(situation, &pc));
    // The family's folders were unpacked elsewhere, and only a PC that runs searches for them.
    let moved = format!("it was left in place at {FAMILY_FOLDER}/");
    expect_no_faults_but(&pc, |fault| {
        fault["detail"].as_str().unwrap().starts_with(&moved)
    });
    pc.run(["reindex"]).succeeded();
    expect_as_recorded(situation, library, &answers(situation, &pc));
    pc
}

fn opens_and_runs(situation: Situation) {
    let pc = opens_and_reindexes(situation, "library").with_drives();
    // A PC searches for moved folders in its home folder.
    for name in ["Archive", "Photos", "Pictures"] {
        let saved = pc.folder("saved").join(name);
        if saved.exists() {
            fs::rename(saved, pc.folder("home").join(name)).unwrap();
        }
    }
    runs_as_recorded(situation, "running", &pc);
    if situation.json("answers.json").get("laptop").is_some() {
        opens_and_reindexes(situation, "laptop");
    }
}

/// Restores the situation's backup on this PC, lets the PC take over, and resumes the links.
pub fn restores(situation: Situation, pc: &Household) {
    let mut restore = pc.command(["restore", "--device", "New", "--key"]);
    restore.args(["saved/recovery.key", "saved/backup"].map(|name| pc.folder(name)));
    // It ends with 3 if changes wait for a person.
    let done = ran(&mut restore);
    assert!(matches!(done.code, Some(0 | 3)), "{done:?}");
    connect_backup(pc, &pc.folder("saved/backup"));
    pc.run(["resume-access", "--yes"]).succeeded();
    runs_as_recorded(situation, "restored", pc);
}

/// Makes two tests for each situation, in a module with the name of its files.
macro_rules! situations {
    ($($name:ident),* $(,)?) => {
        $(mod $name {
            const SITUATION: super::Situation = super::Situation(stringify!($name));

            #[test]
            fn opens() {
                super::opens_and_runs(SITUATION);
            }

            #[test]
            fn restores() {
                super::restores(SITUATION, &SITUATION.unpacked());
            }
        })*
    };
}

// `unfinished.rs` has the tests of `unfinished_restore_0_5`, whose library is not complete yet.
situations! {
    adopted_0_4, adopted_0_5,
    cloud_link_0_5,
    concurrent_0_1, concurrent_0_2, concurrent_0_3, concurrent_0_4, concurrent_0_5,
    held_0_5,
    in_place_0_3, in_place_0_4, in_place_0_5,
    laptop_token_0_2,
    misread_dates_0_1, misread_dates_0_4,
    pending_0_1, pending_0_2, pending_0_3, pending_0_4, pending_0_5,
    photo_disk_0_3, photo_disk_0_4, photo_folder_0_4,
    place_link_0_2,
    postponed_purge_0_3, postponed_purge_0_5,
    rising_levels_0_5,
    sidecar_date_0_1,
    theft_0_4, theft_0_5,
    unfinished_import_0_5,
    watched_0_2,
}
