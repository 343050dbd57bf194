//! Highlights, stacks, and searches without the archive.

use std::io::Cursor;

use harness::house;
use harness::http::Client;
use harness::library::Household;
use harness::pictures::small;
use harness::prng::Prng;
use harness::scenes::{Outcome, series, shot};
use image::ImageFormat;
use serde_json::{Value, json};

use crate::library::adjustments::{change, upload};

fn ids(list: &Value) -> Vec<&str> {
    let photos = list.as_array().unwrap().iter();
    photos.map(|photo| photo["id"].as_str().unwrap()).collect()
}

fn get(client: &Client, path: &str) -> Value {
    house::settle();
    client.get(&format!("/api/v1/{path}")).is(200).json()
}

fn add(client: &Client, scene: u64, outcome: Outcome, day: u8) -> String {
    let time = format!("2019:07:{day:02} 10:{scene:02}:00");
    upload(
        client,
        &format!("{scene}.jpg"),
        &shot(scene, 0, outcome, &time),
    )
}

fn add_series(client: &Client, scene: u64, count: u32) -> Vec<String> {
    let minute = format!("2019:07:20 10:{scene:02}");
    let add =
        |(take, bytes): (usize, Vec<u8>)| upload(client, &format!("{scene}-{take}.jpg"), &bytes);
    series(scene, count, &minute).enumerate().map(add).collect()
}

#[test]
fn highlights_have_one_good_shot_of_each_moment_and_nothing_that_was_put_away() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    add(&client, 1, Outcome::Black, 1);
    add(&client, 2, Outcome::Blurred, 2);
    let good = add(&client, 3, Outcome::Good, 3);
    for (scene, field) in [(4, "archived"), (5, "hidden"), (6, "trash")] {
        let id = add(
            &client,
            scene,
            Outcome::Good,
            4 + u8::try_from(scene).unwrap(),
        );
        let _ = change(&client, &id, &json!({ "favorite": true, field: true })).is(200);
    }
    let takes = add_series(&client, 7, 6);
    let _ = change(&client, &takes[4], &json!({ "favorite": true })).is(200);

    assert_eq!(
        ids(&get(&client, "highlights")["photos"]),
        [&good, &takes[4]]
    );
    assert_eq!(
        ids(&get(&client, "highlights?count=1")["photos"]),
        [&takes[4]]
    );
    for query in ["is:archived", "is:trashed"] {
        assert_eq!(
            get(&client, &format!("highlights?q={query}"))["photos"],
            json!([])
        );
    }
    assert_eq!(
        get(&client, "highlights?q=is:archived&purpose=cover")["photos"],
        json!([])
    );
    client
        .get("/api/v1/highlights?q=a&album=b")
        .is_problem(400, "bad_parameter");

    let left_out = json!({ "name": "Not in memories: 2019-07-20", "query": "taken:2019-07-20" });
    assert!(client.send("POST", "/api/v1/searches", &left_out).status < 300);
    assert_eq!(
        ids(&get(&client, "highlights?purpose=memory")["photos"]),
        [&good]
    );
    assert_eq!(ids(&get(&client, "highlights")["photos"]).len(), 2);
}

#[test]
fn an_album_without_a_good_photo_can_still_be_played() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let icon = upload(&client, "Screenshot_1.png", &small(&mut Prng::new(1)));
    let _ = change(&client, &icon, &json!({ "add_albums": ["Notes"] })).is(200);
    assert_eq!(get(&client, "highlights?album=Notes")["photos"], json!([]));
    assert_eq!(
        ids(&get(&client, "highlights?album=Notes&purpose=cover")["photos"]),
        [&icon]
    );
}

#[test]
fn the_card_for_stacks_trashes_further_shots_and_spares_favourites() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let takes = add_series(&client, 1, 6);
    add_series(&client, 2, 4);
    for favourite in &takes[..2] {
        let _ = change(&client, favourite, &json!({ "favorite": true })).is(200);
    }
    let rows = |query: &str| {
        get(&client, &format!("timeline/2019-07{query}"))["rows"]
            .as_array()
            .unwrap()
            .clone()
    };
    assert!(
        rows("").iter().all(|row| row["burst"].is_null()),
        "two seconds are too long for a burst"
    );
    let stacked = rows("?stacks=true");
    assert!(stacked.iter().all(|row| row["burst"].is_string()));
    assert_eq!(stacked.iter().filter(|row| row["best"] == true).count(), 2);
    assert!(get(&client, "tidy").to_string().contains("\"stacks\""));

    let answer = json!({ "card": "stacks", "answer": "accept" });
    let _ = client.send("POST", "/api/v1/tidy", &answer).is(200);
    home.finds("is:trashed", 7);
    home.finds("is:favorite", 2);
    home.json(["undo"]);
    home.finds("is:trashed", 0);
}

#[test]
fn an_edit_of_all_results_leaves_the_archive_that_was_not_shown() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    for (scene, tag, archived) in [(1, "sea", false), (2, "sea", true), (3, "hill", true)] {
        let id = add(&client, scene, Outcome::Good, 1);
        let _ = change(
            &client,
            &id,
            &json!({ "add_tags": [tag], "archived": archived }),
        )
        .is(200);
    }
    let found = get(&client, "search?q=hill+OR+sea&archived=false");
    assert_eq!([&found["total"], &found["archived"]], [1, 2]);
    assert_eq!(get(&client, "search?q=sea")["total"], 2);
    let edit = json!({ "query": "match:positions match:unarchived sea OR hill", "change": { "trash": true } });
    assert_eq!(
        client.send("POST", "/api/v1/edits", &edit).is(200).json()["photos"],
        1
    );
}

#[test]
fn a_smaller_export_is_no_further_shot_of_its_original() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let original = shot(1, 0, Outcome::Good, "2019:07:20 10:00:00");
    let picture = image::load_from_memory(&original).unwrap();
    let mut smaller = Cursor::new(Vec::new());
    picture
        .thumbnail(360, 270)
        .write_to(&mut smaller, ImageFormat::Jpeg)
        .unwrap();
    let exif_end = 4 + usize::from(u16::from_be_bytes([original[4], original[5]]));
    upload(&client, "original.jpg", &original);
    let export = upload(
        &client,
        "export.jpg",
        &[&original[..exif_end], &smaller.get_ref()[2..]].concat(),
    );
    let _ = change(&client, &export, &json!({ "favorite": true })).is(200);
    assert_eq!(get(&client, "tidy?card=stacks")["cards"], json!([]));
    assert!(
        !get(&client, "timeline/2019-07?stacks=true")
            .to_string()
            .contains("burst")
    );
}
