//! A disk that is chosen, unplugged or connected again causes no alarm at any moment. A disk with a fault does.

use std::fs;
use std::time::Duration;

use harness::house;
use harness::http::Client;
use harness::library::Household;
use serde_json::json;

use super::{External, NOTICE, all_is_there, import, told};

/// Whether the status says at any moment of the next half minute that the backup has a problem. The backup's card says
/// so for a `trouble` that neither a missing nor a refused disk explains.
fn raises_alarm(client: &Client) -> bool {
    (0..300).any(|_| {
        let status = client.get("/api/v1/ledger").is(200).json();
        house::pass(Duration::from_millis(100));
        let backup = &status["bucket"];
        let is_explained = backup["disconnected"] == true || backup["refused"].is_string();
        let has_alarm = backup["trouble"].is_string() && !is_explained;
        if has_alarm {
            eprintln!("{backup}");
        }
        has_alarm
    })
}

#[test]
fn a_disk_that_is_chosen_or_comes_back_raises_no_alarm() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    import(home, 3);
    let node = home.serve();
    let client = node.client();
    assert!(!raises_alarm(&client), "the first disk is new");

    backup.unplug("first");
    import(home, 4);
    assert!(!raises_alarm(&client), "it is unplugged");
    backup.plug_in("first");
    assert!(!raises_alarm(&client), "it is back");
    all_is_there(&client);

    for answer in ["--add-disk", "--replace-disk"] {
        backup.swap_for_blank(answer);
        house::advance(NOTICE);
        let old = (answer == "--replace-disk").then_some("first");
        let mut command = home.command(["household", answer]);
        harness::library::ran(command.args(old).arg("--yes")).succeeded();
        assert!(!raises_alarm(&client), "{answer}");
        all_is_there(&client);
    }

    let other = backup.disks.path().join("F");
    fs::create_dir(&other).unwrap();
    home.json(["household".as_ref(), "--bucket".as_ref(), other.as_os_str()]);
    assert!(!raises_alarm(&client), "another folder is chosen");
    all_is_there(&client);
}

#[test]
fn a_disk_that_comes_back_with_a_fault_raises_one() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    let client = node.client();
    import(home, 1);
    all_is_there(&client);
    backup.unplug("drawer");
    import(home, 2);
    house::advance(NOTICE);
    assert_eq!(told(&client)["disconnected"], json!(true));

    // No original can be written where a file has taken the place of their folder.
    let originals = backup.disks.path().join("drawer/Kinfolio Backup/originals");
    fs::remove_dir_all(&originals).unwrap();
    fs::write(&originals, "").unwrap();
    backup.plug_in("drawer");
    assert!(raises_alarm(&client));
    house::advance(NOTICE);
    assert!(told(&client)["trouble"].is_string(), "the alarm stays");
}
