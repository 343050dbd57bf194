//! Links for a week, whose files are in the family's cloud. `journeys/cloud_link.rs` has real stores and a browser.

use std::fs;

use harness::cloud_store::{Provider, Store};
use harness::house::{self, days, hours, minutes, seconds};
use harness::http::Client;
use harness::library::{Household, Node, ran};
use harness::link_visitor::{LinkVisitor, upload_link};
use harness::videos::film;
use serde_json::{Value, json};

fn sign_in(node: &Node, store: &Store) {
    let _ = node
        .client()
        .send("POST", "/api/v1/backup/prepare", &store.location())
        .is(200);
}

/// Imports photos into the album Lake, and returns their ids in its order.
fn fill_album(home: &Household, count: u32) -> Vec<String> {
    let photos = home.sample_of("photos", count, 40 * 30);
    ran(home.command(["import", "--album", "Lake"]).arg(photos)).succeeded();
    house::settle();
    let page = home.ask_node("/api/v1/albums/Lake/photos");
    let photos = page["photos"].as_array().unwrap();
    photos
        .iter()
        .map(|photo| photo["id"].as_str().unwrap().to_owned())
        .collect()
}

/// A PC with an album, and a bucket that was named for links.
fn ready(count: u32) -> (Store, Household, Node, Vec<String>) {
    let store = Store::start(Provider::Amazon);
    let home = Household::found();
    let node = home.serve();
    sign_in(&node, &store);
    home.json(["links", "bucket", store.url()]);
    let ids = fill_album(&home, count);
    (store, home, node, ids)
}

fn lake() -> Value {
    json!({ "album": "Lake" })
}

/// Makes a link, and returns its id, its address and its visitor.
fn link_to(node: &Node, showing: &Value) -> (String, String, LinkVisitor) {
    let upload = upload_link(&node.client(), showing).unwrap();
    let url = upload["url"].as_str().unwrap_or_else(|| panic!("{upload}"));
    let visitor = LinkVisitor::open(url).unwrap();
    (
        upload["id"].as_str().unwrap().to_owned(),
        url.to_owned(),
        visitor,
    )
}

fn link_files(store: &Store) -> usize {
    store
        .state()
        .objects
        .keys()
        .filter(|key| key.contains("/links/"))
        .count()
}

fn listed(node: &Node) -> Value {
    node.client().get("/api/v1/links").is(200).json()["cloud"]["links"].take()
}

fn refusal(node: &Node, showing: &Value) -> Value {
    upload_link(&node.client(), showing).unwrap_err()["code"].take()
}

#[test]
fn a_link_shows_cleaned_copies_and_loses_what_is_hidden_trashed_or_purged() {
    let (store, home, node, ids) = ready(5);
    home.json([
        "edit",
        &ids[0],
        "--caption",
        "At the lake",
        "--add-person",
        "Grandma",
    ]);
    home.json(["edit", &ids[4], "--hide", "on"]);
    let (_, _, visitor) = link_to(&node, &lake());
    assert_eq!(visitor.list["title"], "Lake");
    assert_eq!(visitor.sees(), [true; 4]);
    let first = String::from_utf8_lossy(&visitor.photos()[0]).into_owned();
    let name = home.ask_node(&format!("/api/v1/photos/{}", ids[0]))["name"].take();
    assert!(first.contains("At the lake"));
    assert!(!first.contains("Grandma") && !first.contains(name.as_str().unwrap()));

    home.json(["edit", &ids[0], "--hide", "on"]);
    home.json(["edit", &ids[1], "--trash", "on"]);
    home.json(["edit", &ids[2], "--trash", "on"]);
    home.run(["purge", &ids[2], "--yes", "--last-copy", &ids[2]])
        .succeeded();
    house::settle();
    assert_eq!(visitor.sees(), [false, false, false, true]);
    assert_eq!(link_files(&store), 3);
    assert_eq!(listed(&node)[0]["photos"], 1);
}

#[test]
fn a_link_follows_its_album_through_a_rename_loses_what_is_taken_away_and_ends_with_it() {
    let (store, home, node, ids) = ready(4);
    home.json(["edit", &ids[1], "--caption", "The key is under the mat"]);
    let (_, _, visitor) = link_to(&node, &lake());
    home.json(["albums", "rename", "Lake", "Summer"]);
    assert_eq!(listed(&node)[0]["album"], "Summer");
    assert_eq!(home.ask_node("/api/v1/albums")["albums"][0]["shared"], true);

    home.json(["edit", &ids[0], "--remove-album", "Summer"]);
    home.json(["edit", &ids[1], "--caption", ""]);
    home.json(["edit", &ids[2], "--caption", "Not shared"]);
    house::settle();
    assert_eq!(visitor.sees(), [false, false, true, true]);

    home.json(["albums", "remove", "Summer", "--yes"]);
    house::settle();
    assert_eq!((link_files(&store), listed(&node)), (0, json!([])));
}

#[test]
fn a_link_has_the_size_that_was_chosen() {
    let (_store, _home, node, _) = ready(1);
    let (_, _, visitor) = link_to(&node, &json!({ "album": "Lake", "size": 16 }));
    let files = &visitor.photos()[0];
    // The copy is the last of the photo's files.
    let copy = files.windows(3).rposition(|start| start == b"\xff\xd8\xff");
    let copy = image::load_from_memory(&files[copy.unwrap()..]).unwrap();
    assert_eq!(copy.width().max(copy.height()), 16);
}

#[test]
fn another_pc_revokes_a_link_and_says_so_only_when_its_files_are_gone() {
    let store = Store::start(Provider::Backblaze);
    let [(pc, at_pc), (laptop, at_laptop)] = Household::two();
    sign_in(&at_pc, &store);
    sign_in(&at_laptop, &store);
    pc.json([
        "household",
        "--encrypt-bucket",
        "no",
        "--bucket",
        store.url(),
    ]);
    fill_album(&pc, 2);
    let (id, url, visitor) = link_to(&at_pc, &lake());
    house::switch_off(at_pc);

    store.state().refuses =
        Some(|request| (request.kind == "DELETE").then_some((403, "AccessDenied", "")));
    let said = laptop.run(["links", "revoke", &id]).succeeded().stdout;
    assert!(said.contains("works until its files are deleted"), "{said}");
    assert_eq!(listed(&at_laptop)[0]["state"], "revoking");
    let said = laptop.run(["status"]).stdout;
    assert!(said.contains("still to be removed from a link"), "{said}");
    assert_eq!(visitor.sees(), [true; 2]);

    store.state().refuses = None;
    house::advance(hours(1));
    assert_eq!(link_files(&store), 0);
    assert!(LinkVisitor::open(&url).is_none());
    assert_eq!(listed(&at_laptop), json!([]));
    assert_eq!(laptop.json(["status"])["links_to_clean"], 0);
}

#[test]
fn the_files_of_an_expired_link_are_deleted() {
    let (store, _home, node, ids) = ready(2);
    link_to(&node, &json!({ "ids": [ids[1]] }));
    house::advance(days(6));
    assert_eq!(link_files(&store), 3);
    house::advance(days(2));
    assert_eq!(link_files(&store), 0);
    assert_eq!(listed(&node), json!([]));
}

#[test]
fn a_pc_that_is_killed_during_the_upload_deletes_its_files_when_it_is_back() {
    let (store, home, node, _) = ready(4);
    store.state().refuses =
        Some(|request| request.key.ends_with("/8").then_some((503, "SlowDown", "")));
    let _ = node
        .client()
        .send("POST", "/api/v1/cloud-links", &lake())
        .is(202);
    while link_files(&store) < 2 {
        house::pass(seconds(1) / 100);
    }
    assert_eq!(listed(&node)[0]["state"], "uploading");
    node.kill();
    assert!(link_files(&store) >= 2);

    store.state().refuses = None;
    let node = home.serve();
    house::advance(minutes(1));
    assert_eq!(link_files(&store), 0);
    assert_eq!(listed(&node), json!([]));
}

#[test]
fn another_pc_deletes_from_an_unfinished_link_and_keeps_it_in_the_list() {
    let store = Store::start(Provider::Amazon);
    let [(pc, at_pc), (laptop, at_laptop)] = Household::two();
    sign_in(&at_pc, &store);
    sign_in(&at_laptop, &store);
    pc.json(["links", "bucket", store.url()]);
    let ids = fill_album(&pc, 4);
    store.state().refuses =
        Some(|request| request.key.ends_with("/8").then_some((503, "SlowDown", "")));
    let begun = at_pc
        .client()
        .send("POST", "/api/v1/cloud-links", &lake())
        .is(202)
        .json();
    while link_files(&store) < 6 || listed(&at_laptop) == json!([]) {
        house::pass(seconds(1) / 100);
    }
    // The laptop cannot know whether the PC has finished the link, or will go on with it.
    at_pc.kill();
    store.state().refuses = None;

    laptop.json(["edit", &ids[0], "--hide", "on"]);
    house::advance(seconds(10));
    assert_eq!(link_files(&store), 4);
    laptop
        .run(["links", "revoke", begun["id"].as_str().unwrap()])
        .succeeded();
    assert_eq!(link_files(&store), 0);
    assert_eq!(listed(&at_laptop)[0]["state"], "ended");

    let _at_pc = pc.serve();
    house::advance(minutes(1));
    assert_eq!(listed(&at_laptop), json!([]));
}

#[test]
fn a_link_at_a_former_provider_does_not_count_as_revoked() {
    let (store, home, node, _) = ready(1);
    let (id, _, visitor) = link_to(&node, &lake());
    sign_in(&node, &Store::start(Provider::Amazon));
    home.run(["links", "revoke", &id]).succeeded();
    assert_eq!(listed(&node)[0]["state"], "revoking");

    sign_in(&node, &store);
    house::advance(hours(1));
    assert_eq!(visitor.sees(), [false]);
}

#[test]
fn no_link_is_made_where_it_would_not_work_or_never_end() {
    let (store, home, node, ids) = ready(1);
    store.state().is_public = true;
    assert_eq!(refusal(&node, &lake()), "cloud_public");
    store.state().is_public = false;
    store.state().refuses = Some(|request| {
        let is_of_visitor = request.kind == "GET" && request.query.contains_key("X-Amz-Signature");
        is_of_visitor.then_some((403, "AccessDenied", ""))
    });
    assert_eq!(refusal(&node, &lake()), "cloud_refuses_links");
    assert_eq!(link_files(&store), 0);

    let azure = Store::start(Provider::Azure);
    let mut location = azure.location();
    location["credentials"]["secret"] = "sv=2022-11-02&se=2099-01-01&sig=x".into();
    let _ = node
        .client()
        .send("POST", "/api/v1/backup/prepare", &location)
        .is(200);
    home.json(["links", "bucket", azure.url()]);
    assert_eq!(refusal(&node, &lake()), "cloud_cannot_sign");

    home.json(["edit", &ids[0], "--trash", "on"]);
    assert_eq!(refusal(&node, &json!({ "ids": ids })), "nothing_to_show");
    home.json(["links", "bucket"]);
    assert_eq!(refusal(&node, &lake()), "no_cloud");
    assert_eq!(listed(&node), json!([]));
}

#[test]
fn only_the_maker_of_a_link_gets_its_address_and_the_ledger_has_no_key() {
    let (_store, home, node, _) = ready(1);
    let url = home
        .run(["links", "add", "Lake", "--cloud"])
        .succeeded()
        .stdout;
    assert_eq!(LinkVisitor::open(url.trim()).unwrap().sees(), [true]);
    let key = url.trim().split_once('#').unwrap().1;
    let token = home
        .run(["tokens", "add", "Frame", "--scope", "read"])
        .succeeded()
        .stdout;
    let reader = harness::http::Client::new(node.api(), Some(token.trim()));
    assert!(!String::from_utf8_lossy(&reader.get("/api/v1/links").body).contains(key));
    assert_eq!(
        reader.send("POST", "/api/v1/cloud-links", &lake()).status,
        403
    );

    house::switch_off(node);
    for file in walkdir::WalkDir::new(home.root()).into_iter().flatten() {
        let bytes = fs::read(file.path()).unwrap_or_default();
        let text = String::from_utf8_lossy(&bytes);
        assert!(
            !text.contains(key) && !text.contains("X-Amz-Signature"),
            "{file:?}"
        );
    }
}

#[test]
fn soak_an_album_of_5000_photos_gets_its_link_without_a_video_of_2_gb() {
    let (_store, home, node, _) = ready(5000);
    let video = home.folder("long.mp4");
    film(&video, &["-c:v", "libx264", "-pix_fmt", "yuv420p"]);
    let file = fs::File::options().write(true).open(&video).unwrap();
    file.set_len(2_000_000_000).unwrap();
    ran(home.command(["import", "--album", "Lake"]).arg(video)).succeeded();
    let estimate = node
        .client()
        .send("POST", "/api/v1/cloud-links/estimate", &lake())
        .is(200)
        .json();
    assert_eq!([&estimate["photos"], &estimate["large_videos"]], [5000, 1]);
    let url = home.run(["links", "add", "Lake", "--cloud"]).succeeded();
    assert!(
        url.stderr.contains("1 video is larger than 500 MB"),
        "{url:?}"
    );
    let visitor = LinkVisitor::open(url.stdout.trim()).unwrap();
    assert_eq!(visitor.list["photos"].as_array().unwrap().len(), 5000);
}

#[test]
fn removing_a_family_phone_ends_the_links_that_it_has_made_and_no_others() {
    let (store, home, node, _) = ready(1);
    home.json(["phones", "on"]);
    let [maker, _] = ["Maker", "Other"].map(|name| home.json(["phones", "add", name, "--family"]));
    let (_, _, of_pc) = link_to(&node, &lake());
    let files_of_pc = link_files(&store);
    let phone = Client::new(node.api(), maker["token"].as_str());
    let made = upload_link(&phone, &lake()).unwrap();
    let of_phone = LinkVisitor::open(made["url"].as_str().unwrap()).unwrap();

    for (name, is_maker) in [("Other", false), ("Maker", true)] {
        let removed = home.run(["phones", "revoke", name]).succeeded();
        let says_so = removed.stderr.contains("its links in the cloud end");
        assert_eq!(says_so, is_maker, "{removed:?}");
        house::settle();
        assert_eq!(of_phone.sees(), [!is_maker]);
        assert_eq!(of_pc.sees(), [true]);
    }
    assert_eq!(link_files(&store), files_of_pc);
}
