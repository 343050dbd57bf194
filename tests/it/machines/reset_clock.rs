//! A computer whose battery is empty: its clock starts again in 1970.

use std::fs;

use harness::library::Household;
use serde_json::{Value, json};

#[test]
fn a_clock_in_1970_loses_nothing_and_is_reported() {
    let home = Household::found();
    let before = home.large_sample("before", 3);
    let during = home.folder("during");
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
    home.finds("during", 4);

    // An import that is killed then goes on when the clock is right. Three of its photos are known.
    let card = home.large_sample("card", 60);
    let client = home.at_socket();
    let begin = || {
        let request = json!({ "paths": [card] });
        drop(client.send("POST", "/api/v1/imports", &request).is(202));
    };
    client.listen(begin, |name, _| {
        name == "photos" && home.ask_node("/api/v1/ledger")["photos"].as_u64() > Some(6)
    });
    let jobs = home.ask_node("/api/v1/imports")["imports"].take();
    let is_running = |job: &Value| job["state"] == "running";
    assert!(jobs.as_array().unwrap().iter().any(is_running), "{jobs}");
    node.kill();
    let _node = home.serve();
    home.finds("", 61);
    home.finds("during", 4);
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
    let said = home.run(["status"]).succeeded().stdout;
    assert!(!said.contains("the clock"), "{said}");
    assert!(home.run(["undo"]).succeeded().stdout.contains("import"));
}
