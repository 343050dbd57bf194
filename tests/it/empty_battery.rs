//! A computer whose battery is empty: its clock starts again in 1970.

use std::fs;
use std::process::Stdio;

use harness::house;
use harness::library::{Household, eventually};
use serde_json::json;

#[test]
fn a_clock_in_1970_loses_nothing_and_is_reported() {
    let home = Household::found();
    let (before, during) = (home.large_sample("before", 3), home.folder("during"));
    home.run(["import", before.to_str().unwrap()]).succeeded();
    home.run(["edit", "-is:trashed", "--caption", "before"])
        .succeeded();
    let Some(node) = home.serve_at_time(20 * 60) else {
        return;
    };
    let said = home.run(["status"]).succeeded().stdout;
    assert!(said.contains("the clock of Here is at least"), "{said}");
    assert!(said.contains("correct it"), "{said}");

    fs::create_dir(&during).unwrap();
    fs::write(during.join("note.txt"), "written in 1970").unwrap();
    let ran = home.run(["import", during.to_str().unwrap()]).succeeded();
    assert!(
        ran.stderr
            .contains("the clock of this device says 1970-01-01"),
        "{}",
        ran.stderr
    );
    // Later is later, whatever the clock says.
    home.run(["edit", "-is:trashed", "--caption", "during"])
        .succeeded();
    house::settle();
    assert_eq!(
        home.json(["search", "during"])["total"],
        4,
        "the last change is found"
    );

    // An import that is killed then goes on when the clock is right. Three of its photos are known.
    let card = home.large_sample("card", 60);
    let mut import = home.command(["import", card.to_str().unwrap()]);
    let mut import = import
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    eventually("it has begun", || {
        (home.json(["status"])["photos"].as_u64()? > 6).then_some(())
    });
    node.kill();
    let _ = import.wait();
    let _node = home.serve();
    eventually("all is there", || {
        (home.json(["search", ""])["total"] == json!(61)).then_some(())
    });
    eventually("the last change still stands", || {
        (home.json(["search", "during"])["total"] == 4).then_some(())
    });
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    let said = home.run(["status"]).succeeded().stdout;
    assert!(!said.contains("the clock"), "{said}");
    assert!(home.run(["undo"]).succeeded().stdout.contains("import"));
}
