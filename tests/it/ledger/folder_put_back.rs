//! A backup of the library's folder takes its place: while Kinfolio runs there, and from before the others
//! joined.

use std::path::Path;
use std::process::Command;

use harness::house;
use harness::library::{Household, Node};
use serde_json::{Value, json};

fn copy(from: &Path, to: &Path) {
    let mut command = Command::new("cp");
    let copied = command.arg("-a").arg(from.join(".")).arg(to).status();
    assert!(copied.expect("it runs").success());
}

fn caption(node: &Node, id: &str) -> String {
    let photo = node.client().get(&format!("/api/v1/photos/{id}")).is(200);
    photo.json()["caption"].as_str().expect("a text").to_owned()
}

#[test]
fn system_a_library_continues_after_a_backup_is_copied_over_it_while_it_runs() {
    let home = Household::found();
    let photos = home.sample("photos", 3);
    let receipt = home.json(["import".as_ref(), photos.as_os_str()]);
    let id = receipt["ids"][0].as_str().expect("an id").to_owned();
    home.json(["edit", &id, "--caption", "before"]);
    let backup = home.folder("backup");
    copy(home.root(), &backup);

    let node = home.serve();
    home.json(["edit", &id, "--caption", "since"]);
    node.signal("STOP");
    copy(&backup, home.root());
    node.signal("CONT");
    let edit = home.run(["edit", &id, "--caption", "into it"]);
    // The first write notices the other ledger, and is refused. That can be one of the background work.
    let is_accepted = edit.code == Some(0);
    assert!(
        is_accepted || edit.stderr.contains("was replaced"),
        "{edit:?}"
    );
    node.terminate();

    let node = home.serve();
    assert_eq!(
        caption(&node, &id),
        if is_accepted { "into it" } else { "before" }
    );
    let status = home.json(["status"]);
    assert_eq!(status["standing"], json!("healing"));
    home.json(["devices", "recover", "--yes"]);
    home.json(["edit", &id, "--caption", "after"]);
    house::settle();
    assert_eq!(caption(&node, &id), "after");
    assert_eq!(home.json(["status"])["photos"], json!(3));
}

/// The copy knows no other device. They are awake, and have all that it lacks.
#[test]
fn a_backup_from_before_the_others_joined_catches_up_with_them() {
    let home = Household::found();
    let photos = home.sample("photos", 3);
    let receipt = home.json(["import".as_ref(), photos.as_os_str()]);
    let id = receipt["ids"][0].as_str().expect("an id").to_owned();
    let backup = home.folder("backup");
    copy(home.root(), &backup);

    let node = home.serve();
    let laptop = home.joined("Laptop");
    let other = laptop.serve();
    house::settle();
    laptop.json(["edit", &id, "--caption", "since"]);
    house::settle();
    let ledger = node.client().get("/api/v1/ledger").is(200).json();
    let votes = |one: &Value| one["role"] == "voter";
    assert!(
        ledger["members"].as_array().unwrap().iter().all(votes),
        "{ledger}"
    );
    assert_eq!(caption(&node, &id), "since");
    node.terminate();
    std::fs::remove_dir_all(home.root()).expect("deleted");
    std::fs::create_dir(home.root()).expect("made");
    copy(&backup, home.root());

    let node = home.serve();
    house::settle();
    let status = home.json(["status"]);
    assert_eq!(status["standing"], "good");
    assert_eq!(status["quorum"], true);
    assert_eq!(caption(&node, &id), "since");
    drop(other);
}
