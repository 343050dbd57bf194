//! Clouds as they are: they count requests, archive files, keep deleted ones, refuse deletions and have caps.

use std::collections::BTreeMap;
use std::fs;

use harness::cloud_store::{JUST_NOW, Provider, Store, Upload};
use harness::house::{self, days, hours, minutes, seconds};
use harness::library::{Household, Node};
use serde_json::{Value, json};

/// Saves the credentials on a device, and returns what the test of the cloud has found.
fn sign_in(node: &Node, store: &Store, secret: &str) -> Value {
    let credentials = json!({ "account": "us", "secret": secret, "endpoint": store.endpoint() });
    let location = json!({ "bucket": store.url(), "credentials": credentials });
    let tested = node
        .client()
        .send("POST", "/api/v1/backup/prepare", &location);
    tested.is(200).json()
}

fn choose(home: &Household, store: &Store, encrypted: &str) {
    home.json([
        "household",
        "--bucket",
        store.url(),
        "--encrypt-bucket",
        encrypted,
    ]);
    house::advance(seconds(10));
}

/// One PC with two photos, which are backed up in `store`.
pub(crate) fn backed_up(store: &Store, encrypted: &str) -> (Household, Node, Vec<String>) {
    let home = Household::found();
    let node = home.serve();
    let photos = import(&home, "photos", 2);
    sign_in(&node, store, "aw==");
    choose(&home, store, encrypted);
    assert_eq!(ledger(&node)["safety"]["safe"], 2, "{}", ledger(&node));
    (home, node, photos)
}

/// Two PCs with a photo, which is backed up at Backblaze.
fn two_pcs() -> (Store, [(Household, Node); 2], String) {
    let store = Store::start(Provider::Backblaze);
    let pcs = Household::two();
    for (_, node) in &pcs {
        sign_in(node, &store, "aw==");
    }
    let photo = import(&pcs[0].0, "photos", 1).remove(0);
    choose(&pcs[0].0, &store, "yes");
    (store, pcs, photo)
}

pub(crate) fn import(home: &Household, name: &str, count: u32) -> Vec<String> {
    let photos = home.sample(name, count);
    let receipt = home.json(["import".as_ref(), photos.as_os_str()]);
    serde_json::from_value(receipt["ids"].clone()).unwrap()
}

fn import_file(home: &Household, bytes: &[u8]) {
    let file = home.folder("file.bin");
    fs::write(&file, bytes).unwrap();
    home.json(["import".as_ref(), file.as_os_str()]);
}

pub(crate) fn ledger(node: &Node) -> Value {
    node.client().get("/api/v1/ledger").is(200).json()
}

fn trouble(node: &Node) -> String {
    let trouble = &ledger(node)["bucket"]["trouble"];
    trouble.as_str().unwrap_or_default().to_owned()
}

/// The kinds of the remarks in a status or a test's result.
fn remarks(of: &Value) -> Vec<&str> {
    let remarks = of["remarks"].as_array().into_iter().flatten();
    remarks.map(|one| one["kind"].as_str().unwrap()).collect()
}

/// Searches, as a person who uses the app does.
fn found(node: &Node, query: &str) -> Value {
    let path = format!("/api/v1/search?q={query}");
    node.client().get(&path).is(200).json()["total"].clone()
}

/// Lets some hours pass with a moment in each minute, and returns the number of requests in them.
fn requests_in(store: &Store, count: u32) -> usize {
    store.take_requests();
    for _ in 0..count {
        house::pass(hours(1));
    }
    store.take_requests().values().sum()
}

#[test]
fn an_idle_household_with_one_pc_off_makes_at_most_1500_requests_a_day() {
    let (store, [(_pc, at_pc), (_laptop, at_laptop)], _) = two_pcs();
    house::switch_off(at_laptop);
    let requests = requests_in(&store, 24);
    assert!((700..=1500).contains(&requests), "{requests}");

    // These minutes are played completely, and a page that is open reads the status.
    let half_hours = [(); 2].map(|()| {
        for _ in 0..15 {
            house::pass(minutes(2));
            assert_eq!(trouble(&at_pc), "");
        }
        store.take_requests().values().sum::<usize>()
    });
    // One of them may have the work that is due once in some hours. The whole day has counted that.
    let least = half_hours[0].min(half_hours[1]);
    assert!(least <= 1500 / 48, "{half_hours:?}");
}

#[test]
fn a_single_idle_pc_makes_at_most_350_requests_a_day() {
    let store = Store::start(Provider::Backblaze);
    let _pc = backed_up(&store, "yes");
    let requests = requests_in(&store, 24);
    assert!((1..=350).contains(&requests), "{requests}");
}

#[test]
fn a_change_of_the_other_pc_shows_within_a_minute_while_someone_uses_the_app() {
    let (store, [(pc, at_pc), (laptop, at_laptop)], photo) = two_pcs();
    house::switch_off(at_pc);
    // The two are never in reach of each other. What the laptop stores arrives while the PC runs.
    let before = store.state().objects.clone();
    let mut stored = Vec::new();
    for tag in ["first", "second"] {
        laptop.json(["edit", &photo, "--add-tag", tag]);
        house::advance(seconds(5));
        stored.push(store.state().objects.clone());
    }
    house::switch_off(at_laptop);
    store.state().objects = before;
    let at_pc = pc.serve();
    requests_in(&store, 2);

    for (tag, objects) in ["tag:first", "tag:second"].into_iter().zip(stored) {
        assert_eq!(found(&at_pc, tag), 0);
        house::advance(seconds(100));
        store.state().objects.extend(objects);
        house::advance(seconds(61));
        assert_eq!(found(&at_pc, tag), 1);
    }
}

#[test]
fn a_photo_takes_three_requests_and_four_without_conditional_writes() {
    for (provider, expected) in [
        (Provider::Amazon, &["GET", "PUT", "GET"][..]),
        (Provider::Azure, &["GET", "PUT", "GET"]),
        (Provider::Backblaze, &["GET", "HEAD", "PUT", "GET"]),
    ] {
        for encrypted in ["no", "yes"] {
            let store = Store::start(provider);
            let (home, _node, _) = backed_up(&store, encrypted);
            import_file(&home, &vec![7; 1 << 20]);
            house::advance(seconds(5));
            let state = store.state();
            let largest = state.objects.iter().max_by_key(|(_, bytes)| bytes.len());
            let about_it = state
                .log
                .iter()
                .filter(|(_, key)| key == largest.unwrap().0);
            let kinds: Vec<_> = about_it.map(|(kind, _)| *kind).collect();
            assert_eq!(kinds, expected, "{provider:?}, encrypted: {encrypted}");
        }
    }
}

#[test]
fn archived_originals_are_named_and_make_no_photo_safe_until_they_are_back() {
    for (provider, hides_archive) in [
        (Provider::Amazon, false),
        (Provider::Amazon, true),
        (Provider::Azure, false),
    ] {
        let store = Store::start(provider);
        let (home, node, photos) = backed_up(&store, "no");
        let mut state = store.state();
        let key = state.objects.keys().find(|key| key.ends_with(&photos[0]));
        state.archived = [key.unwrap().clone()].into();
        state.hides_archive = hides_archive;
        drop(state);
        house::advance(days(31));
        house::advance(seconds(10));
        let status = ledger(&node);
        assert_eq!(status["bucket"]["archived"], 1, "{provider:?}: {status}");
        assert_eq!(
            [&status["safety"]["safe"], &status["safety"]["one_copy"]],
            [1, 1]
        );
        let said = home.run(["status"]).stdout;
        assert!(said.contains("has archived 1 of your originals"), "{said}");

        // A device that starts without the cloud still knows it.
        house::switch_off(node);
        store.state().refuses = Some(|_| Some((403, "AccessDenied", "")));
        let node = home.serve();
        house::settle();
        assert_eq!(found(&node, "is:safe"), 1);
        store.state().refuses = None;
        house::advance(minutes(2));
        assert_eq!(ledger(&node)["bucket"]["archived"], 1);

        store.state().archived.clear();
        house::advance(days(2));
        assert_eq!(ledger(&node)["safety"]["safe"], 2);
        assert_eq!(trouble(&node), "");
    }
}

#[test]
fn an_encrypted_backup_that_is_archived_as_a_whole_makes_no_photo_safe() {
    let store = Store::start(Provider::Amazon);
    let (home, node, _) = backed_up(&store, "yes");
    house::switch_off(node);
    let all = store.state().objects.keys().cloned().collect();
    store.state().archived = all;
    let node = home.serve();
    house::advance(seconds(10));
    assert!(trouble(&node).contains("archived"), "{}", trouble(&node));
    assert_eq!(ledger(&node)["safety"]["safe"], 0);

    store.state().archived.clear();
    house::advance(minutes(2));
    assert_eq!(ledger(&node)["safety"]["safe"], 2);
}

#[test]
fn a_cloud_that_keeps_deleted_files_is_named_at_set_up_and_after_a_scrub() {
    for provider in [Provider::Backblaze, Provider::Azure] {
        let store = Store::start(provider);
        let (home, node, _) = backed_up(&store, "yes");
        assert_eq!(ledger(&node)["bucket"]["remarks"], json!([]));
        store.state().keeps_deleted = true;
        house::advance(days(31));
        assert_eq!(remarks(&ledger(&node)["bucket"]), ["keeps_versions"]);
        assert_eq!(trouble(&node), "");
        let said = home.run(["status"]).stdout;
        assert!(said.contains("purged photos stay there"), "{said}");
        assert_eq!(remarks(&sign_in(&node, &store, "aw==")), ["keeps_versions"]);
    }
}

#[test]
fn version_ids_alone_do_not_mean_that_a_cloud_keeps_deleted_files() {
    let store = Store::start(Provider::Amazon);
    store.state().sends_version_ids = true;
    let (_home, node, _) = backed_up(&store, "yes");
    assert_eq!(ledger(&node)["bucket"]["remarks"], json!([]));

    // Credentials that may not read versions leave it open.
    store.state().refuses = Some(|request| {
        request
            .query
            .contains_key("versionId")
            .then_some((403, "AccessDenied", "Access Denied"))
    });
    assert_eq!(remarks(&sign_in(&node, &store, "aw==")), ["keeps_versions"]);
}

#[test]
fn a_deletion_that_azure_refuses_inside_a_batch_is_reported_and_repeated_without_new_blocks() {
    let store = Store::start(Provider::Azure);
    let (home, node, photos) = backed_up(&store, "no");
    let photo = photos[0].as_str();
    let is_there = || store.state().objects.keys().any(|key| key.ends_with(photo));
    store.state().refuses = Some(|request| {
        let text = "This operation is not permitted as the blob is immutable due to a policy.";
        (request.kind == "DELETE").then_some((409, "BlobImmutableDueToPolicy", text))
    });
    home.json(["edit", photo, "--trash", "on"]);
    home.run(["purge", photo, "--yes", "--last-copy", photo])
        .succeeded();
    house::advance(seconds(30));
    assert!(
        trouble(&node).contains("an object lock"),
        "{}",
        trouble(&node)
    );
    let height = ledger(&node)["height"].as_u64().unwrap();
    assert!(requests_in(&store, 6) < 500);
    assert_eq!(ledger(&node)["height"], height);
    assert_eq!(
        remarks(&sign_in(&node, &store, "aw==")),
        ["refuses_deletion"]
    );
    house::settle();
    assert!(is_there());

    store.state().refuses = None;
    house::advance(hours(3));
    assert!(!is_there());
    assert_eq!(trouble(&node), "");
}

#[test]
fn a_cap_on_storage_is_named_and_adds_no_blocks_while_it_lasts() {
    let store = Store::start(Provider::Backblaze);
    let (home, node, _) = backed_up(&store, "yes");
    store.state().refuses = Some(|request| {
        let text = "Cannot upload files, storage cap exceeded. See the Caps &amp; Alerts page to increase your cap.";
        (request.kind == "PUT").then_some((403, "AccessDenied", text))
    });
    import_file(&home, b"one more");
    house::advance(seconds(30));
    assert!(
        trouble(&node).contains("reached a cap"),
        "{}",
        trouble(&node)
    );
    let height = ledger(&node)["height"].as_u64().unwrap();
    let requests = requests_in(&store, 24);
    assert!(requests <= 1500, "{requests}");
    assert_eq!(ledger(&node)["height"], height);

    // Somebody raises the cap and opens the app.
    store.state().refuses = None;
    found(&node, "");
    house::advance(seconds(10));
    assert_eq!(trouble(&node), "");
    assert_eq!(ledger(&node)["safety"]["safe"], 3);
}

#[test]
fn a_cap_on_reading_is_named_and_the_backup_continues_when_it_ends() {
    let store = Store::start(Provider::Backblaze);
    let (home, node, _) = backed_up(&store, "yes");
    store.state().refuses = Some(|request| {
        let text =
            "Cannot download file, download bandwidth or transaction (Class B) cap exceeded.";
        matches!(request.kind, "GET" | "HEAD").then_some((403, "AccessDenied", text))
    });
    import_file(&home, b"one more");
    assert!(requests_in(&store, 6) < 600);
    assert!(
        trouble(&node).contains("reached a cap"),
        "{}",
        trouble(&node)
    );

    store.state().refuses = None;
    house::advance(hours(1));
    assert_eq!(ledger(&node)["safety"]["safe"], 3);
}

#[test]
fn the_end_of_a_sas_token_is_shown_and_becomes_a_problem_a_month_before() {
    let store = Store::start(Provider::Azure);
    let (_home, node, _) = backed_up(&store, "no");
    let end = jiff::Timestamp::from_millisecond(house::now_ms()).unwrap() + days(40);
    let day = &end.to_string()[..10];
    let tested = sign_in(&node, &store, &format!("sv=2022-11-02&se={day}&sig=x"));
    assert_eq!(remarks(&tested), ["token_expires"]);
    house::settle();
    let remark = &ledger(&node)["bucket"]["remarks"][0];
    assert!(
        remark["expires_at"].as_str().unwrap().starts_with(day),
        "{remark}"
    );
    assert_eq!(trouble(&node), "");

    house::advance(days(12));
    assert!(
        trouble(&node).contains(&format!("expires at {day}")),
        "{}",
        trouble(&node)
    );
    house::advance(days(29));
    store.state().refuses = Some(|_| Some((403, "AuthenticationFailed", "")));
    house::advance(hours(1));
    assert!(
        trouble(&node).contains("SasTokenExpired"),
        "{}",
        trouble(&node)
    );

    store.state().refuses = None;
    sign_in(&node, &store, "aw==");
    house::settle();
    assert_eq!(trouble(&node), "");
}

#[test]
fn the_parts_of_an_upload_that_was_cut_off_are_removed_once_the_file_is_stored() {
    let store = Store::start(Provider::Amazon);
    let (home, node, _) = backed_up(&store, "yes");
    // Neither the second part nor the request to abort gets through.
    store.state().refuses = Some(|request| {
        let is_second = request
            .query
            .get("partNumber")
            .is_some_and(|number| number == "2");
        (is_second || request.kind == "DELETE").then_some((400, "RequestTimeout", ""))
    });
    import_file(&home, &vec![7; 9 << 20]);
    house::settle();
    node.kill();
    assert!(!store.state().uploads.is_empty());

    store.state().refuses = None;
    let node = home.serve();
    house::advance(seconds(10));
    assert_eq!(ledger(&node)["safety"]["safe"], 3);
    assert_eq!(store.state().uploads.len(), 0);
}

#[test]
fn only_old_uploads_of_this_backup_are_aborted_and_a_missing_permission_is_named() {
    let store = Store::start(Provider::Amazon);
    let long_ago = "2020-01-01T00:00:00.000Z";
    for (id, key, began) in [
        ("abandoned", "home/originals/aa/bb/cc", long_ago),
        ("of another backup", "home2/originals/aa/bb/cc", long_ago),
        ("of another program", "home/films/one", long_ago),
        ("under way", "home/originals/aa/bb/dd", JUST_NOW),
    ] {
        let key = key.to_owned();
        let parts = BTreeMap::new();
        store
            .state()
            .uploads
            .insert(id.to_owned(), Upload { key, began, parts });
    }
    let (_home, node, _) = backed_up(&store, "no");
    let left: Vec<_> = store.state().uploads.keys().cloned().collect();
    assert_eq!(
        left,
        ["of another backup", "of another program", "under way"]
    );

    store.state().refuses = Some(|request| {
        let lists_uploads = request.query.contains_key("uploads");
        lists_uploads.then_some((403, "AccessDenied", "Access Denied"))
    });
    assert_eq!(
        remarks(&sign_in(&node, &store, "aw==")),
        ["keeps_unfinished_uploads"]
    );
}
