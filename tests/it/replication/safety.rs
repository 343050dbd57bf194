//! Whatever says that a photo is safe, backed up or already there counts its verified copies.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use harness::disk::Disk;
use harness::emulator::{Cloud, Emulator};
use harness::house::{self, days, seconds};
use harness::http::Client;
use harness::library::{Household, Node, flip, ran};
use harness::pictures;
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::backup::alternating_pcs::family::{agree, backed_up, files, ledger, says};
use crate::backup::disks::External;
use crate::library::device_store::stored;

fn import(node: &Node, seed: u64) -> String {
    let answer = node.client().ask(
        "POST",
        "/api/v1/files?name=a.jpg",
        &[],
        &pictures::small(&mut Prng::new(seed)),
    );
    answer.json()["id"].as_str().unwrap().to_owned()
}

fn back_up_to(home: &Household, folder: &Path) {
    fs::create_dir(folder).unwrap();
    home.run([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &format!("file://{}", folder.display()),
    ])
    .succeeded();
}

fn expect_safety(home: &Household, node: &Node, [safe, one_copy, lost]: [u64; 3]) {
    for (query, count) in [
        ("is:safe", safe),
        ("is:only-copy", one_copy),
        ("is:lost", lost),
        ("-is:safe", one_copy + lost),
    ] {
        home.finds(query, count);
    }
    house::settle();
    assert_eq!(
        ledger(node)["safety"],
        json!({"photos": safe + one_copy + lost, "safe": safe, "one_copy": one_copy, "lost": lost})
    );
}

#[test]
fn system_only_a_backup_on_another_file_system_makes_a_photo_safe() {
    let home = Household::found();
    let cloud = Emulator::start(Cloud::S3);
    let node = home.serve_with(cloud.variables());
    let [_, lost] = [1, 2].map(|seed| import(&node, seed));
    expect_safety(&home, &node, [0, 2, 0]);
    assert!(
        home.run(["status"])
            .stdout
            .contains("2 photos are only on this device")
    );
    fs::remove_file(home.blob(&lost)).unwrap();
    node.client().get(&format!("/api/v1/photos/{lost}"));
    back_up_to(&home, &home.folder("same-disk"));
    house::settle();
    assert_eq!(ledger(&node)["bucket"]["originals"], 1);
    expect_safety(&home, &node, [0, 1, 1]);
    assert!(
        home.run(["status"])
            .stdout
            .contains("the library's own disk")
    );
    home.run([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        &cloud.url("home"),
    ])
    .succeeded();
    expect_safety(&home, &node, [1, 0, 1]);
    import(&node, 2);
    expect_safety(&home, &node, [2, 0, 0]);
}

#[test]
fn the_scrub_finds_missing_and_damaged_originals_in_the_backup() {
    let home = Household::found();
    let node = home.serve();
    let backup = home.folder("backup");
    back_up_to(&home, &backup);
    for seed in 1..4 {
        import(&node, seed);
    }
    backed_up(&node);
    node.terminate();
    let originals = files(&backup.join("originals"));
    let contents = || {
        originals
            .iter()
            .map(|path| fs::read(path).ok())
            .collect::<Vec<_>>()
    };
    let before = contents();
    fs::remove_file(&originals[0]).unwrap();
    flip(&originals[1]);
    let saved = stored(&home, "scrub");
    let mut scrub = saved.read().unwrap().unwrap();
    scrub["since_ms"] = json!(scrub["since_ms"].as_i64().unwrap() - 31 * 86_400_000);
    saved.write(&scrub).unwrap();
    let _node = home.serve();
    house::advance(seconds(10));
    assert_eq!(contents(), before, "both are stored again");
}

#[test]
fn a_new_backup_gets_the_originals_that_only_the_old_one_has() {
    let home = Household::found();
    let node = home.serve();
    let old = home.folder("old");
    let new = home.folder("new");
    back_up_to(&home, &old);
    let ids = [1, 2].map(|seed| import(&node, seed));
    let placement = format!(
        "{}=on-demand",
        ledger(&node)["device"]["id"].as_str().unwrap()
    );
    home.run(["household", "--placement", &placement, "--yes"])
        .succeeded();
    house::settle();
    assert!(
        ids.iter().all(|id| !home.blob(id).exists()),
        "the originals are dropped"
    );
    fs::rename(&old, old.with_file_name("away")).unwrap();
    back_up_to(&home, &new);
    says(&node, "the only copy of 2");
    fs::rename(old.with_file_name("away"), &old).unwrap();
    backed_up(&node);
    assert_eq!(files(&new.join("originals")).len(), 2);
}

/// Whether the phone page, WebDAV, Immich's check and Immich's stream each say that the household has the photo.
fn answers(phone: &Client, id: &str, sha1: &Value) -> [bool; 4] {
    let text = |answer: harness::http::Answer| String::from_utf8(answer.body).unwrap();
    let check = phone.send(
        "POST",
        "/api/assets/bulk-upload-check",
        &json!({"assets": [{"id": "a", "checksum": sha1}]}),
    );
    [
        phone
            .send("POST", "/api/v1/phone/known", &json!({"ids": [id]}))
            .json()["known"][0]
            == true,
        text(phone.ask("PROPFIND", "/dav/Inbox/", &[("depth", "1")], &[])).contains("IMG_1.jpg"),
        check.json()["results"][0]["action"] == "reject",
        synced(phone, "AssetV2").is_some(),
    ]
}

fn synced(phone: &Client, kind: &str) -> Option<Value> {
    let stream = phone
        .send("POST", "/api/sync/stream", &json!({"types": ["AssetsV2"]}))
        .is(200)
        .body;
    serde_json::Deserializer::from_slice(&stream)
        .into_iter::<Value>()
        .flatten()
        .find(|line| line["type"] == kind)
}

#[test]
fn a_phone_is_asked_again_for_a_photo_whose_only_copy_is_gone() {
    let [(home, node), (laptop, other)] = Household::two();
    let placement = format!(
        "{}=on-demand",
        ledger(&node)["device"]["id"].as_str().unwrap()
    );
    home.run(["household", "--placement", &placement, "--yes"])
        .succeeded();
    node.client()
        .send("PATCH", "/api/v1/phones", &json!({"allowed": true}));
    let token = node
        .client()
        .send("POST", "/api/v1/phones", &json!({"name": "Phone"}))
        .json();
    let [phone, at_laptop] =
        [&node, &other].map(|node| Client::new(node.api(), token["token"].as_str()));
    let send = |to: &Client| {
        to.ask(
            "PUT",
            "/dav/Inbox/IMG_1.jpg",
            &[],
            &pictures::small(&mut Prng::new(1)),
        )
        .status
            < 300
    };
    house::settle();
    assert!(send(&at_laptop), "the laptop takes the photo");
    let id = import(&other, 1);
    house::settle();
    let sha1 = &home.json(["show", &id])["sha1"];
    assert_eq!(
        answers(&phone, &id, sha1),
        [true, true, true, false],
        "it is there, but the Immich app must not free it"
    );

    other.kill();
    drop(laptop);
    house::settle();
    assert_eq!(ledger(&node)["quorum"], false, "the laptop is missed");
    home.run(["devices", "remove", "Laptop", "--gone", "--yes"])
        .succeeded();
    assert_eq!(answers(&phone, &id, sha1), [false; 4]);
    house::settle();
    assert_eq!(
        synced(&phone, "SyncResetV1"),
        None,
        "the app never had it on its list"
    );

    assert!(send(&phone));
    assert_eq!(answers(&phone, &id, sha1), [true; 4]);
    fs::remove_file(home.blob(&id)).unwrap();
    assert_eq!(answers(&phone, &id, sha1), [false; 4]);
}

#[test]
fn system_a_backup_on_the_disk_of_the_other_pc_does_not_make_its_photos_safe() {
    let home = Household::found();
    let laptop = Household::nowhere();
    let Some(_disk) = Disk::mount(laptop.root(), "256m") else {
        return;
    };
    let node = home.serve();
    let invitation = home.run(["invite"]).succeeded().stdout;
    laptop
        .run(["join", invitation.trim(), "--device", "Laptop"])
        .succeeded();
    let nodes = [node, laptop.serve()];
    agree(&nodes);
    for pc in [&laptop, &home] {
        pc.run(["household", "--placement", "Laptop=on-demand", "--yes"])
            .succeeded();
    }
    back_up_to(&home, &home.folder("shared"));
    import(&nodes[0], 1);
    house::settle();
    nodes.iter().for_each(backed_up);
    assert_eq!(
        ledger(&nodes[1])["bucket"]["originals"],
        1,
        "the laptop knows of both copies"
    );
    expect_safety(&laptop, &nodes[1], [0, 1, 0]);
}

/// Imports a card with one photo.
fn import_card(home: &Household) {
    let picture = pictures::small(&mut Prng::new(1));
    pictures::put(&home.folder("card/a.png"), &picture);
    home.json([Path::new("import"), &home.folder("card")]);
    house::settle();
}

/// Checks that card. Its photo must be in this list, for a reason with these words.
#[track_caller]
fn expect_check(home: &Household, list: &str, words: &str) -> Value {
    let done = ran(home.command(["check", "--json"]).arg(home.folder("card")));
    let report = done.exited(if list == "safe" { 0 } else { 3 }).json();
    let reason = report[list][0]["reason"].as_str().unwrap_or_default();
    assert!(reason.contains(words), "{report}");
    report
}

fn today() -> String {
    let now = jiff::Timestamp::from_millisecond(house::now_ms()).unwrap();
    now.strftime("%Y-%m-%d").to_string()
}

#[test]
fn a_check_reads_a_connected_backup() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    import_card(home);
    backed_up(&node);
    let report = expect_check(home, "safe", "it has a second copy");
    assert_eq!(report["absent"], json!([]));
    house::switch_off(node);

    let copies = files(&backup.folder().join("originals"));
    flip(&copies[0]);
    expect_check(home, "one_copy", "in the backup is missing or damaged");
    let node = home.serve();
    house::advance(seconds(15));
    expect_check(home, "safe", "it has a second copy");

    fs::remove_dir_all(backup.folder()).unwrap();
    expect_check(home, "one_copy", "the backup is not on the disk");
    house::switch_off(node);
    expect_check(home, "one_copy", "the backup is not on the disk");
}

#[test]
fn a_backup_disk_counts_for_90_days_after_it_was_seen() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    import_card(home);
    house::advance(days(100));
    expect_check(home, "safe", "it has a second copy");
    let day = today();
    backup.unplug("drawer");
    house::advance(seconds(15));
    house::advance(days(89));
    expect_check(home, "safe", &format!("last seen on {day}"));
    assert_eq!(ledger(&node)["overdue"], json!([]));

    house::advance(days(2));
    expect_check(home, "one_copy", &format!("not seen since {day}"));
    expect_safety(home, &node, [0, 1, 0]);
    assert_eq!(ledger(&node)["overdue"][0]["unsafe_originals"], 1);
    let status = home.run(["status"]).succeeded().stdout;
    assert!(
        status.contains("not seen   the backup disk first"),
        "{status}"
    );

    backup.plug_in("drawer");
    house::advance(seconds(15));
    expect_safety(home, &node, [1, 0, 0]);
    assert_eq!(ledger(&node)["overdue"], json!([]));
}

#[test]
fn another_pc_counts_for_90_days_after_it_was_seen() {
    let [(home, node), (laptop, other)] = Household::two();
    import_card(&home);
    expect_check(&home, "safe", "it has a second copy");
    house::switch_off(other);
    house::advance(seconds(60));
    house::advance(days(89));
    let report = expect_check(&home, "safe", "on Laptop, which was last seen on 20");
    assert_eq!(report["absent"][0]["name"], "Laptop");

    house::advance(days(2));
    expect_check(&home, "one_copy", "start Kinfolio there");
    expect_safety(&home, &node, [0, 1, 0]);
    let place = &ledger(&node)["overdue"][0]["place"];
    assert_eq!([&place["kind"], &place["name"]], ["device", "Laptop"]);

    let _other = laptop.serve();
    house::advance(seconds(60));
    expect_check(&home, "safe", "it has a second copy");
    expect_safety(&home, &node, [1, 0, 0]);
}

#[test]
fn a_pc_does_not_ask_for_a_disk_that_the_other_pc_sees() {
    let [(home, node), (laptop, other)] = Household::two();
    house::switch_off(other);
    let backup = External::of(home);
    import_card(&backup.home);
    backed_up(&node);
    house::advance(days(100));
    house::switch_off(node);
    backup.unplug("at home");
    let _node = backup.home.serve();
    let other = laptop.serve();
    house::advance(seconds(60));
    assert_eq!(ledger(&other)["bucket"]["originals"], 1);
    assert_eq!(ledger(&other)["overdue"], json!([]));
    house::advance(days(91));
    assert_eq!(ledger(&other)["overdue"][0]["place"]["kind"], "disk");
}

#[test]
fn a_library_that_was_moved_to_the_backup_disk_is_not_safe() {
    let backup = External::of(Household::found());
    let home = &backup.home;
    let node = home.serve();
    import_card(home);
    backed_up(&node);
    house::switch_off(node);
    expect_check(home, "safe", "it has a second copy");
    let move_to = |folder: &Path| ran(home.command(["move", "--to"]).arg(folder)).succeeded();

    let warning = move_to(&backup.drive()).stderr;
    assert!(
        warning.contains("the backup is on the same disk"),
        "{warning}"
    );
    assert_eq!(home.json(["search", "is:safe"])["total"], 0);
    expect_check(home, "one_copy", "on the same disk");

    assert_eq!(move_to(&home.folder("elsewhere")).stderr, "");
    assert_eq!(home.json(["search", "is:safe"])["total"], 1);
}

#[test]
fn an_empty_file_gets_advice_and_does_not_hide_that_the_photos_are_safe() {
    let [(home, _node), _other] = Household::two();
    import_card(&home);
    fs::write(home.folder("card/empty.jpg"), "").unwrap();
    let report = expect_check(&home, "rejected", "get it again from its camera");
    assert_eq!([&report["all_safe"], &report["rest_safe"]], [false, true]);
    let said = ran(home.command(["check"]).arg(home.folder("card"))).stdout;
    assert!(
        said.contains("All photos that could be read are safe"),
        "{said}"
    );

    let new = pictures::small(&mut Prng::new(2));
    pictures::put(&home.folder("card/b.png"), &new);
    let report = expect_check(&home, "not_in_library", "import it");
    assert_eq!(report["rest_safe"], false);
}

#[test]
fn system_a_file_that_may_not_be_read_gets_advice() {
    harness::disk::obey_file_rights();
    let home = Household::found();
    let file = home.folder("card/a.png");
    pictures::put(&file, &pictures::small(&mut Prng::new(1)));
    fs::set_permissions(file, fs::Permissions::from_mode(0o000)).unwrap();
    expect_check(&home, "rejected", "change its access rights");
}
