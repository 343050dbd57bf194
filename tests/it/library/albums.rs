//! The order, cover, folder and search of albums.

use harness::house;
use harness::http::Client;
use harness::library::Household;
use serde_json::{Value, json};

use crate::library::adjustments::{change, upload};

fn add(client: &Client, name: &str, year: u32, more: &str) -> String {
    let id = upload(client, name, name.as_bytes());
    let mut values = json!({ "taken_at": format!("{year}-05-01T10:00:00") });
    values[more] = json!(["Trip"]);
    assert_eq!(change(client, &id, &values).status, 200);
    id
}

/// The first letters of the names in an album, read in pages of two.
fn letters(client: &Client, album: &str) -> String {
    let mut letters = String::new();
    let mut from = Some("0".to_owned());
    while let Some(at) = from {
        let page = client
            .get(&format!("/api/v1/albums/{album}/photos?limit=2&from={at}"))
            .json();
        let photos = page["photos"].as_array().into_iter().flatten();
        letters.extend(photos.map(|photo| &photo["name"].as_str().unwrap()[..1]));
        from = page["next"].as_str().map(str::to_owned);
    }
    letters
}

fn set(client: &Client, album: &str, settings: &Value) {
    assert_eq!(
        client
            .send(
                "PATCH",
                &format!("/api/v1/albums/{album}/settings"),
                settings
            )
            .status,
        200
    );
}

#[test]
fn orders_and_settings_reach_other_devices_and_follow_a_rename_and_its_undo() {
    let [(home, one), (_other, two)] = Household::two();
    let here = one.client();
    let there = two.client();
    let [b, c, a] = [("b.txt", 2001), ("c.txt", 2002), ("a.txt", 2003)]
        .map(|(name, year)| add(&here, name, year, "add_albums"));
    assert_eq!(letters(&here, "Trip"), "bca");
    for (order, expected) in [("newest", "acb"), ("name", "abc")] {
        set(&here, "Trip", &json!({ "order": order }));
        assert_eq!(letters(&here, "Trip"), expected);
    }
    let reorder = |ids: &[&String], before: Option<&String>| {
        here.send(
            "POST",
            "/api/v1/albums/Trip/reorder",
            &json!({ "ids": ids, "before": before }),
        )
        .status
    };
    assert_eq!(
        (reorder(&[&c], Some(&a)), letters(&here, "Trip").as_str()),
        (200, "cab")
    );
    assert_eq!(
        (reorder(&[&a], None), letters(&here, "Trip").as_str()),
        (200, "cba")
    );
    add(&here, "d.txt", 1999, "add_albums");
    set(&here, "Trip", &json!({ "cover": b, "folder": "Holidays" }));

    let expect_there = |name: &str| {
        house::settle();
        let albums = there.get("/api/v1/albums").json();
        let album = &albums["albums"][0];
        assert_eq!(
            [&album["name"], &album["folder"], &album["cover"]["id"]],
            [name, "Holidays", b.as_str()]
        );
        assert!(albums["albums"][1].is_null(), "{albums}");
        assert_eq!(letters(&there, name), "cbad");
    };
    expect_there("Trip");
    assert_eq!(
        here.send("PATCH", "/api/v1/albums/Trip", &json!({ "name": "Crete" }))
            .status,
        200
    );
    expect_there("Crete");
    home.run(["undo"]).succeeded();
    expect_there("Trip");
}

#[test]
fn a_smart_album_gains_the_photos_that_its_search_finds() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    add(&client, "a.txt", 2002, "add_albums");
    add(&client, "b.txt", 2001, "add_tags");
    add(&client, "x.txt", 2001, "add_people");
    set(&client, "Trip", &json!({ "search": "tag:Trip" }));
    assert_eq!(letters(&client, "Trip"), "ba");
    let later = add(&client, "c.txt", 2003, "add_tags");
    assert_eq!(letters(&client, "Trip"), "bac");
    assert_eq!(
        change(&client, &later, &json!({ "trash": true })).status,
        200
    );
    assert_eq!(letters(&client, "Trip"), "ba");

    let removal = json!({ "query": "tag:Trip", "change": { "remove_albums": ["Trip"] } });
    assert_eq!(
        client.send("POST", "/api/v1/edits", &removal).json()["unchanged"],
        true
    );

    let broken = client.send(
        "PATCH",
        "/api/v1/albums/Trip/settings",
        &json!({ "search": "rating:many" }),
    );
    broken.is_problem(400, "bad_query");
    set(&client, "Trip", &json!({ "search": null }));
    assert_eq!(letters(&client, "Trip"), "a");
}

#[test]
fn an_album_tells_its_period_and_gets_a_cover_that_is_not_black_blurred_or_a_screenshot() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let add = |name: &str, level: fn(u32, u32) -> u8, values: Value| {
        let mut png = std::io::Cursor::new(Vec::new());
        let picture = image::GrayImage::from_fn(480, 360, |x, y| image::Luma([level(x, y)]));
        picture.write_to(&mut png, image::ImageFormat::Png).unwrap();
        let id = upload(&client, name, png.get_ref());
        for values in [values, json!({ "add_albums": ["Trip"] })] {
            assert_eq!(change(&client, &id, &values).status, 200);
        }
        id
    };
    let marked = |taken_at: &str| json!({ "taken_at": taken_at, "favorite": true });
    add("black.png", |x, _| (x % 40) as u8, marked("1998"));
    add(
        "blurred.png",
        |x, _| (x.abs_diff(240)) as u8,
        marked("2019-07-14T10:00:00"),
    );
    add(
        "Screenshot_1.png",
        |_, y| if y % 40 < 20 { 250 } else { 0 },
        marked("2019-07-20T10:00:00"),
    );
    let overview = || client.get("/api/v1/albums/Trip/overview").is(200).json();
    assert_eq!(
        overview(),
        json!({ "count": 3, "first": "1998", "last": "2019-07-20" })
    );

    let squares = |x: u32, y: u32| {
        if (x / 30 + y / 30).is_multiple_of(2) {
            220
        } else {
            30
        }
    };
    add("clear.png", squares, json!({ "position": [43.5, 11.25] }));
    let hidden = add(
        "hidden.png",
        |x, _| if x % 40 < 20 { 250 } else { 0 },
        json!({ "taken_at": "2024", "position": [1.0, 2.0] }),
    );
    home.run(["edit", &hidden, "--hide", "on"]).succeeded();
    house::settle();
    let overview = overview();
    assert_eq!(overview["cover"]["name"], "clear.png");
    assert_eq!(overview["bbox"], json!([43.5, 11.25, 43.5, 11.25]));
    let listed = &client.get("/api/v1/albums?periods=true").json()["albums"][0];
    for told in [&overview, listed] {
        assert_eq!(
            json!([told["first"], told["last"]]),
            json!(["1998", "2019-07-20"])
        );
    }
    assert!(client.get("/api/v1/albums").json()["albums"][0]["first"].is_null());
}

#[test]
fn an_edit_of_labels_counts_the_photos_that_were_like_that_already() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let ids = [("a", "add_albums"), ("b", "add_albums"), ("c", "add_tags")];
    let ids = ids.map(|(name, list)| add(&client, name, 2019, list));
    for (change, already) in [
        (json!({ "add_albums": ["trip"] }), json!(2)),
        (json!({ "remove_tags": ["Trip"] }), json!(2)),
        (json!({ "add_albums": ["Trip", "New"] }), Value::Null),
        (json!({ "add_albums": ["Trip"], "rating": 3 }), Value::Null),
    ] {
        let edit = json!({ "ids": ids, "group": true, "change": change });
        let done = client.send("POST", "/api/v1/edits", &edit).is(200).json();
        assert_eq!(
            [&done["photos"], &done["already"]],
            [&json!(3), &already],
            "{change}"
        );
    }
}

#[test]
fn labels_and_searches_named_with_dots_get_names_that_a_browser_can_ask_for() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = upload(&client, "a", b"a");
    let dots = [".", ".."];
    let labels = json!({ "add_albums": dots, "add_tags": dots, "add_people": dots });
    assert_eq!(change(&client, &id, &labels).status, 200);
    add(&client, "b", 2019, "add_albums");
    for name in dots {
        let search = json!({ "name": name, "query": "rating:5" });
        let _ = client.send("POST", "/api/v1/searches", &search).is(200);
    }
    home.finds("album:\"..\" tag:..", 1);
    for (name, in_path) in [("․", "%E2%80%A4"), ("‥", "%E2%80%A5")] {
        assert_eq!(letters(&client, in_path), "a");
        home.finds(&format!("tag:\"{name}\""), 1);
        for list in ["albums", "tags", "people", "searches"] {
            let path = format!("/api/v1/{list}");
            let listed = client.get(&path).json();
            let mut all = listed[list].as_array().unwrap().iter();
            assert!(all.any(|one| one["name"] == name), "{listed}");
            let _ = client
                .ask("DELETE", &format!("{path}/{in_path}"), &[], b"")
                .is(200);
        }
    }
}
