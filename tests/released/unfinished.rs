//! An import and a restore that were killed under version 0.5 are finished by today's program.

use std::fs;

use harness::house;
use serde_json::json;

use crate::situation::{Situation, correct_paths};
use crate::situations::restores;

#[test]
fn an_unfinished_import_continues_by_itself() {
    let situation = Situation("unfinished_import_0_5");
    let pc = situation.updated("library");
    for journal in fs::read_dir(pc.root().join("imports")).unwrap() {
        correct_paths(&pc, &journal.unwrap().path());
    }

    let _node = pc.serve();
    house::advance(house::seconds(5));
    pc.finds("album:Holiday", 12);
    pc.finds("", 13);
    assert_eq!(pc.json(["verify", "--deep"])["faults"], json!([]));
}

#[test]
fn an_unfinished_restore_continues_when_the_command_is_run_again() {
    let situation = Situation("unfinished_restore_0_5");
    let pc = situation.updated("library");
    for file in ["restored-from", "spare/restored-from"] {
        correct_paths(&pc, &pc.root().join(file));
    }
    restores(situation, &pc);
}

#[test]
fn the_backup_of_an_unfinished_restore_also_restores_elsewhere() {
    let situation = Situation("unfinished_restore_0_5");
    restores(situation, &situation.unpacked());
}
