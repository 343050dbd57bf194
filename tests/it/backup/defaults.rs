//! A new backup is encrypted however it is chosen, and a script cannot give up copies without saying so.

use std::fs;
use std::path::{Path, PathBuf};

use harness::cloud_store::{Provider, Store};
use harness::house::{self, seconds};
use harness::library::{Household, ran};
use harness::pictures::put;
use serde_json::json;

use crate::backup::alternating_pcs::family::files;
use crate::ingest::accounting::picture;

fn with_a_photo() -> Household {
    let home = Household::found();
    put(&home.folder("a.png"), &picture(1));
    home.json([Path::new("import"), &home.folder("a.png")]);
    home
}

fn new_folder(home: &Household, name: &str) -> PathBuf {
    fs::create_dir(home.folder(name)).unwrap();
    home.folder(name)
}

/// Waits until the backup in `folder` has the photo, and returns whether anybody can read it there.
fn is_readable(home: &Household, folder: &Path) -> bool {
    house::advance(seconds(30));
    let backup = home.ask_node("/api/v1/ledger")["bucket"].take();
    assert_eq!(
        json!([backup["originals"], backup["trouble"]]),
        json!([1, null])
    );
    files(folder)
        .iter()
        .any(|file| fs::read(file).unwrap() == picture(1))
}

#[test]
fn a_new_cloud_backup_is_encrypted_and_the_command_shows_the_key() {
    let home = with_a_photo();
    let node = home.serve();
    let store = Store::start(Provider::Backblaze);
    let _ = node
        .client()
        .send("POST", "/api/v1/backup/prepare", &store.location())
        .is(200);
    let key = home.run(["recovery-key"]).succeeded().stdout;
    let said = home
        .run(["household", "--bucket", store.url()])
        .succeeded()
        .stdout;
    assert!(
        said.contains(", encrypted") && said.ends_with(&key),
        "{said}"
    );
    house::advance(seconds(30));
    home.finds("is:safe", 1);
    assert!(
        store
            .state()
            .objects
            .values()
            .all(|bytes| *bytes != picture(1))
    );

    let again = home.run(["household", "--bucket", store.url()]).succeeded();
    assert!(
        !again.stdout.contains(&key),
        "the key is shown only for a new backup"
    );
}

#[test]
fn a_new_backup_is_encrypted_unless_somebody_says_no_and_an_existing_one_stays_as_it_is() {
    let home = with_a_photo();
    let node = home.serve();
    let [plain, new] = ["plain", "new"].map(|name| new_folder(&home, name));
    let choose = |folder: &Path| {
        node.client()
            .send("PATCH", "/api/v1/household", &json!({ "bucket": folder }))
    };
    ran(home
        .command(["household", "--encrypt-bucket", "no", "--bucket"])
        .arg(&plain))
    .succeeded();
    assert!(is_readable(&home, &plain));

    let moved = home.folder("moved");
    fs::rename(&plain, &moved).unwrap();
    let _ = choose(&moved).is(200);
    assert!(is_readable(&home, &moved));

    let _ = choose(&new).is(200);
    assert!(!is_readable(&home, &new));
    // The household encrypts now, and does not stop by choosing an old folder.
    choose(&moved).is_problem(409, "bucket_plain");
}

#[test]
fn a_backup_from_the_environment_has_the_same_default() {
    let home = with_a_photo();
    let [plain, new] = ["plain", "new"].map(|name| new_folder(&home, name));
    for (folder, encrypted, expected) in [
        (&plain, Some("0"), true),
        (&plain, None, true),
        (&new, None, false),
    ] {
        let url = (
            "KINFOLIO_BUCKET_URL".to_owned(),
            folder.display().to_string(),
        );
        let encrypted =
            encrypted.map(|value| ("KINFOLIO_BUCKET_ENCRYPTED".to_owned(), value.to_owned()));
        let node = home.serve_with([url].into_iter().chain(encrypted));
        assert_eq!(is_readable(&home, folder), expected, "{}", folder.display());
        house::switch_off(node);
    }
}

/// Expects that a script is refused, with the flag that it lacks.
#[track_caller]
fn expect_refusal(home: &Household, args: &[&str]) {
    let refused = home.run(args).exited(1);
    assert!(refused.stderr.contains("--yes"), "{refused:?}");
}

#[test]
fn a_script_switches_the_backup_off_only_with_yes() {
    let home = with_a_photo();
    let off = ["household", "--bucket", "none"];
    home.run(off).succeeded();
    ran(home
        .command(["household", "--bucket"])
        .arg(new_folder(&home, "backup")))
    .succeeded();
    expect_refusal(&home, &off);
    assert!(home.json(["household"])["bucket"].is_string());
    assert!(home.json([&off[..], &["--yes"]].concat())["bucket"].is_null());
}

#[test]
fn a_script_gives_up_a_device_or_its_copies_only_with_yes() {
    let [(home, _node), (_laptop, other)] = Household::two();
    home.json([Path::new("import"), &home.sample("photos", 1)]);
    house::advance(seconds(30));
    expect_refusal(&home, &["household", "--placement", "Laptop=on-demand"]);
    expect_refusal(&home, &["devices", "remove", "Laptop"]);
    other.kill();
    house::settle();
    expect_refusal(&home, &["devices", "recover"]);
    let placements = home.json(["household"])["placements"].take();
    assert_eq!(
        [&placements[0]["placement"], &placements[1]["placement"]],
        ["all"; 2]
    );
    assert_eq!(home.ask_node("/api/v1/ledger")["quorum"], false);
}
