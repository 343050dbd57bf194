//! The theft of a PC whose tokens and keys are from version 0.2.

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};

use crate::situation::{Situation, connect_backup};

#[test]
fn the_old_token_of_a_stolen_laptop_ends_and_the_new_key_restores() {
    let situation = Situation("laptop_token_0_2");
    let pc = situation.updated("library");
    let backup = pc.folder("saved/backup");
    connect_backup(&pc, &backup);
    let node = pc.serve();
    house::advance(house::seconds(5));
    let frame = Client::new(node.api(), situation.json("json")["token"].as_str());
    assert_eq!(frame.get("/api/v1/search").status, 200);

    let removal = ["devices", "remove", "Laptop", "--stolen", "--yes"];
    let said = pc.run(removal).succeeded().stdout;
    assert!(said.contains("Frame"), "{said}");
    assert_eq!(frame.get("/api/v1/search").status, 401);
    house::advance(house::seconds(35));

    let new = Household::nowhere();
    let restore = |key| ran(new.command(["restore", "--key"]).arg(key).arg(&backup));
    let refused = restore(pc.folder("saved/recovery.key")).exited(1).stderr;
    assert!(refused.contains("was replaced"), "{refused}");
    restore(pc.recovery_key()).succeeded();
    new.finds("", 1);
}
