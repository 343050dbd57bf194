//! A blank disk is connected instead of the backup's disk. A person decides whether it replaces the old disk or takes
//! turns with it.

use std::fs;
use std::os::unix::fs::symlink;

use harness::disk::other_disk;
use harness::house::{self, days, seconds};
use harness::library::Household;
use serde_json::{Value, json};

use super::{External, NOTICE, all_is_there, holds, import, kept, listed, told, trouble_with};

#[test]
fn a_blank_disk_replaces_the_old_one_whose_copies_stop_counting() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    let client = node.client();
    let originals = import(home, 3);
    all_is_there(&client);
    backup.swap_for_blank("dead");
    let said = trouble_with(&client, "--replace-disk");
    assert!(said.contains("--add-disk"), "{said}");
    let status = told(&client);
    assert_eq!(
        [&status["refused"], &status["other_disk"]],
        [&json!("empty"), &json!(true)]
    );
    assert!(!backup.folder().exists(), "nothing is written unasked");

    node.hold("Storing");
    home.json(["household", "--replace-disk"]);
    home.finds("is:only-copy", 3);
    node.release("Storing");
    all_is_there(&client);
    assert_eq!(told(&client)["trouble"], Value::Null);
    assert_eq!(listed(&client), [("first".to_owned(), 3)]);
    home.finds("is:safe", 3);
    assert!(holds(&backup.folder(), &originals));

    // The new disk does all that the old one did.
    home.json(["household", "--placement", "Here=on-demand", "--yes"]);
    house::advance(seconds(30));
    assert_eq!(kept(home, &originals), 0);
    backup.swap_for_blank("second");
    house::advance(NOTICE);
    assert_eq!(told(&client)["disks"][0]["sole_originals"], 3);
    let warned = home.run(["household", "--replace-disk", "--yes"]);
    let warning = warned.succeeded().stderr;
    assert!(warning.contains("3 originals are only on the old disk"));
    home.finds("is:lost", 3);
    backup.unplug("third");
    backup.plug_in("second");
    all_is_there(&client);
    home.finds("is:lost", 0);
}

#[test]
fn a_blank_disk_takes_turns_and_a_lost_one_is_asked_for_until_it_is_replaced() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    let client = node.client();
    import(home, 2);
    all_is_there(&client);
    backup.swap_for_blank("first");
    // The app prepares the place that is chosen again.
    let place = json!({ "bucket": backup.folder() });
    drop(
        client
            .send("POST", "/api/v1/backup/prepare", &place)
            .is(200),
    );
    house::advance(NOTICE);
    assert_eq!(told(&client)["other_disk"], true);
    home.json(["household", "--add-disk"]);
    all_is_there(&client);
    let second = listed(&client)[1].0.clone();
    assert_eq!(listed(&client)[0], ("first".to_owned(), 2));

    backup.swap_for_blank("second");
    let unclear = home.run(["household", "--replace-disk"]).stderr;
    assert!(unclear.contains(&format!("first, {second}")), "{unclear}");
    fs::remove_dir(backup.drive()).expect("nothing was written");
    // The blank disk may have been the second one, which therefore counts only after it has been back.
    backup.plug_in("second");
    all_is_there(&client);
    backup.unplug("second");
    backup.plug_in("first");
    all_is_there(&client);
    house::advance(days(91));
    let overdue = || client.get("/api/v1/ledger").json()["overdue"].clone();
    let place = overdue()[0]["place"].clone();
    assert_eq!([&place["kind"], &place["id"]], ["disk", &second]);
    assert_eq!(overdue()[0]["unsafe_originals"], 0);
    home.finds("is:safe", 2);

    let connected = home.run(["household", "--replace-disk", "first"]).stderr;
    assert!(connected.contains("cannot be the connected one"));
    home.json(["household", "--replace-disk", &second]);
    house::settle();
    assert_eq!(listed(&client), [("first".to_owned(), 2)]);
    assert_eq!(overdue(), json!([]));
}

#[test]
fn an_erased_disk_does_not_count_once_it_is_unplugged_and_after_a_restart() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    import(home, 3);
    all_is_there(&node.client());
    let card = home.folder("photos 3");
    let may_delete_card = || home.run(["check".as_ref(), card.as_os_str()]).code == Some(0);
    assert!(may_delete_card());

    fs::remove_dir_all(backup.folder()).unwrap();
    house::advance(NOTICE);
    backup.unplug("drawer");
    house::advance(NOTICE);
    house::switch_off(node);
    let _node = home.serve();
    house::advance(NOTICE);
    assert!(!may_delete_card());
    home.finds("is:only-copy", 3);
    assert_ne!(home.json(["status"])["summary"]["tone"], "good");
}

#[test]
fn a_pc_that_never_saw_the_erased_disk_does_not_count_it() {
    let [(home, at_home), (laptop, at_laptop)] = Household::two();
    let backup = External::of(home);
    import(&backup.home, 2);
    all_is_there(&at_laptop.client());
    house::switch_off(at_laptop);
    fs::remove_dir_all(backup.folder()).unwrap();
    house::advance(NOTICE);
    backup.unplug("drawer");

    let at_laptop = laptop.serve();
    house::advance(NOTICE);
    for node in [&at_home, &at_laptop] {
        let status = told(&node.client());
        assert_eq!([&status["originals"], &status["waiting"]], [0, 2]);
    }
}

#[test]
fn a_disk_that_returns_after_a_blank_one_counts_again_without_being_read_back() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    import(home, 3);
    all_is_there(&node.client());
    backup.swap_for_blank("drawer");
    house::advance(NOTICE);
    home.finds("is:only-copy", 3);

    node.hold("Storing");
    backup.unplug("stick");
    backup.plug_in("drawer");
    all_is_there(&node.client());
    home.finds("is:safe", 3);
}

#[test]
fn an_empty_mount_point_is_no_new_disk() {
    let home = Household::found();
    let disk = other_disk();
    let mount = home.folder("usb");
    symlink(disk.path(), &mount).unwrap();
    let folder = mount.join("Kinfolio Backup");
    fs::create_dir(&folder).unwrap();
    home.json(["household", "--bucket", folder.to_str().unwrap()]);
    let node = home.serve();
    import(&home, 1);
    all_is_there(&node.client());
    fs::remove_file(&mount).unwrap();
    fs::create_dir(&mount).unwrap();
    trouble_with(&node.client(), "is not mounted");
    assert_eq!(told(&node.client())["other_disk"], false);
    for answer in ["--replace-disk", "--add-disk"] {
        let refused = home.run(["household", answer]).exited(1).stderr;
        assert!(refused.contains("is not mounted"), "{refused}");
    }
    fs::remove_dir(&mount).expect("nothing was written below it");
    home.finds("is:safe", 1);
}
