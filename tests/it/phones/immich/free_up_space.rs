//! The app deletes from the phone what the stream has listed, so the stream lists only what is safe.

use std::fs;

use harness::disk::other_disk;
use harness::house::{self, seconds};
use harness::library::{Household, ran};

use super::{App, expect_reset, login, send, sync};
use crate::backup::disks::External;
use crate::library::adjustments::gradient;
use crate::phones::connect;

/// Lets the backup work, and returns the names that the app then hears of.
fn news(app: &App) -> Vec<String> {
    house::advance(seconds(30));
    let name = |asset: &serde_json::Value| asset["originalFileName"].as_str().unwrap().to_owned();
    sync(app).iter().map(name).collect()
}

#[test]
fn a_photo_is_listed_once_the_backup_has_it() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    let app = App::sign_in(&node, &connect(home, "Phone"));
    let _ = send(&app, "first.jpg", &gradient(10)).is(201);
    assert_eq!(news(&app), ["first.jpg"]);

    backup.unplug("drawer");
    house::advance(seconds(30));
    let _ = send(&app, "second.jpg", &gradient(60)).is(201);
    assert!(news(&app).is_empty());
    // The app's position passes the withheld photo.
    home.run(["edit", "first.jpg", "--add-tag", "Garden"])
        .succeeded();
    assert_eq!(news(&app), ["first.jpg"]);

    backup.plug_in("drawer");
    assert_eq!(news(&app), ["second.jpg"]);
    assert!(news(&app).is_empty());
}

#[test]
fn a_photo_is_listed_once_the_second_pc_has_it() {
    let [(home, node), (laptop, other)] = Household::two();
    let session = login(&node, &connect(&home, "Phone")).is(201);
    house::switch_off(other);
    let app = App::at(&node, &session);
    let _ = send(&app, "a.jpg", &gradient(10)).is(201);
    assert!(news(&app).is_empty());
    let other = laptop.serve();
    assert_eq!(news(&App::at(&other, &session)), ["a.jpg"]);
}

#[test]
fn a_photo_that_stops_being_safe_leaves_the_list_until_it_is_safe_again() {
    let home = Household::found();
    let node = home.serve();
    let app = App::sign_in(&node, &connect(&home, "Phone"));
    let _ = send(&app, "a.jpg", &gradient(10)).is(201);
    assert_eq!(
        news(&app),
        ["a.jpg"],
        "one PC alone has nothing to wait for"
    );

    fs::create_dir(home.folder("same disk")).unwrap();
    ran(home
        .command(["household", "--bucket"])
        .arg(home.folder("same disk")))
    .succeeded();
    house::advance(seconds(30));
    expect_reset(&app);
    assert!(news(&app).is_empty());

    let disk = other_disk();
    ran(home.command(["household", "--bucket"]).arg(disk.path())).succeeded();
    assert_eq!(news(&app), ["a.jpg"]);
}

#[test]
fn the_app_hears_that_a_withheld_photo_was_purged_and_does_not_send_it_for_ever() {
    let home = Household::found();
    let node = home.serve();
    fs::create_dir(home.folder("same disk")).unwrap();
    ran(home
        .command(["household", "--bucket"])
        .arg(home.folder("same disk")))
    .succeeded();
    let app = App::sign_in(&node, &connect(&home, "Phone"));
    let _ = send(&app, "a.jpg", &gradient(10)).is(201);
    assert!(news(&app).is_empty());

    let id = hex::encode(<sha2::Sha256 as sha2::Digest>::digest(gradient(10)));
    home.run(["edit", &id, "--trash", "on"]).succeeded();
    home.run(["purge", &id, "--yes", "--last-copy", &id])
        .succeeded();
    house::settle();
    assert!(sync(&app)[0]["deletedAt"].is_string());
}
