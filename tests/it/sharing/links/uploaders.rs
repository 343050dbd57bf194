//! Guests and tokens that may only add change nothing but their own photos, by any protocol.

use harness::house;
use harness::http::Client;
use harness::library::Household;
use harness::pictures::{sidecar, small, with_raw_and_video};
use harness::prng::Prng;
use serde_json::{Value, json};

use super::{Visitor, add_to, link};
use crate::library::adjustments::{change, gradient, upload};
use crate::phones::connect;
use crate::phones::immich::{App, send};

#[test]
fn uploaders_cannot_change_cover_or_publish_a_photo_of_the_household() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let shared = add_to(&client, "Lake", 10);
    let guest = Visitor::of(
        &node,
        &link(&home, &node, json!({ "uploads": true })).0,
        None,
    );
    let phone = connect(&home, "Phone");
    let add = home
        .run(["tokens", "add", "Script", "--scope", "add"])
        .succeeded()
        .stdout;
    let [(_, bytes), ..] = with_raw_and_video(&mut Prng::new(1), 1);
    let private = upload(&client, "IMG_0013.jpg", &bytes);
    let state = || {
        let record = client.get(&format!("/api/v1/photos/{private}")).json();
        let shown = client.get("/api/v1/search?group=true").json();
        let mut shown = shown["photos"].as_array().unwrap().iter();
        let values = ["albums", "caption", "rating", "favorite", "trashed"];
        (
            values.map(|name| record[name].clone()),
            shown.any(|photo| photo["id"] == private),
        )
    };
    home.finds("IMG_0013", 1);
    let before = state();
    // The same camera and time, in another file.
    let other = |mark: u8| [&bytes[..], &[mark]].concat();

    for (token, mark) in [(phone.as_str(), 1), (add.trim(), 3)] {
        let app = App::sign_in(&node, token);
        let direct = Client::new(node.api(), Some(token));
        let asset = send(&app, "again.jpg", &bytes).is(200).json()["id"].clone();
        for album in ["Lake", "Mine"] {
            assert_eq!(app.sort(&asset, album), "no_permission");
        }
        let path = format!("/api/assets/{}", asset.as_str().unwrap());
        assert_eq!(
            app.send("PUT", &path, &json!({ "description": "mine" }))
                .status,
            403
        );
        // A longer file at the same path would send an unfinished upload to the trash.
        for content in [&bytes, &other(mark)] {
            assert!(direct.ask("PUT", "/dav/Inbox/a.jpg", &[], content).status < 300);
        }
        let own = send(&app, "IMG_E0013.jpg", &other(mark + 1)).is(201).json();
        assert_eq!(app.sort(&own["id"], "Lake"), Value::Null);
        assert_eq!(guest.ids(), [shared.as_str()]);
        assert_eq!(state(), before);
    }
    let script = Client::new(node.api(), Some(add.trim()));
    let stars = sidecar("xmp:Rating", "4");
    upload(
        &script,
        &format!("a.jpg&beside={}", stars.len()),
        &[&stars[..], &bytes].concat(),
    );
    upload(&script, "IMG_E0013.jpg", &other(5));
    for content in [&bytes, &other(6)] {
        assert_eq!(
            guest
                .ask("POST", "/files?name=IMG_E0013.jpg", content)
                .status,
            204
        );
    }
    let shown = guest.ids();
    assert!(shown.len() == 2 && !shown.contains(&private));
    let album = client.get("/api/v1/albums/Lake/photos").json();
    let photos = album["photos"].as_array().unwrap().iter();
    let mut added = Vec::from_iter(photos.map(|photo| photo["id"].as_str().unwrap()));
    added.retain(|id| *id != shared);
    assert!(added.len() == 3 && !added.contains(&private.as_str()));
    let trash = json!({ "ids": added, "group": true, "change": { "trash": true } });
    assert_eq!(client.send("POST", "/api/v1/edits", &trash).status, 200);
    assert_eq!(state(), before);
    upload(&client, "IMG_E0013.jpg", &other(7));
    house::settle();
    assert!(!state().1, "the household's own edit is shown in its place");

    // The photo of an undone import is kept for the guest, but not shown.
    let file = home.folder("undone.jpg");
    std::fs::write(&file, gradient(60)).unwrap();
    let imported = home
        .run(["import", "--album", "Lake", "--yes", file.to_str().unwrap()])
        .succeeded();
    assert!(imported.stderr.contains("link to “Lake”"), "{imported:?}");
    home.run(["undo"]).succeeded();
    assert_eq!(
        guest.ask("POST", "/files?name=a.jpg", &gradient(60)).status,
        204
    );
    home.finds("undone", 1);
    assert_eq!(guest.ids(), [shared.as_str()]);

    // Nor does a guest publish a photo of the album that the family has not shared, with its caption.
    let unshared = add_to(&client, "Lake", 110);
    home.json(["edit", &unshared, "--caption", "Only for us"]);
    let _ = guest
        .ask("POST", "/files?name=a.jpg", &gradient(110))
        .is(204);
    assert_eq!(guest.ids(), [shared]);
}

#[test]
fn the_file_time_of_windows_dates_only_own_photos_without_a_date() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let phone = Client::new(node.api(), Some(&connect(&home, "PC")));
    let time = "Mon, 15 Jun 2015 10:00:00 GMT";
    let patch = format!(
        r#"<D:propertyupdate xmlns:D="DAV:" xmlns:Z="urn:schemas-microsoft-com:"><D:set><D:prop>
        <Z:Win32LastModifiedTime>{time}</Z:Win32LastModifiedTime></D:prop></D:set></D:propertyupdate>"#
    );
    let mut prng = Prng::new(2);
    for name in ["own", "dated", "foreign"] {
        let path = format!("/dav/Inbox/{name}.png");
        let bytes = small(&mut prng);
        if name == "foreign" {
            upload(&client, "a.png", &bytes);
        }
        for content in [&[][..], &bytes] {
            assert!(phone.ask("PUT", &path, &[], content).status < 300);
        }
        let id = upload(&client, "a.png", &bytes);
        if name == "dated" {
            assert_eq!(
                change(&client, &id, &json!({ "taken_at": "2020" })).status,
                200
            );
        }
        assert_eq!(
            phone.ask("PROPPATCH", &path, &[], patch.as_bytes()).status,
            207
        );
        let listed = phone.ask("PROPFIND", &path, &[("depth", "0")], b"").body;
        assert!(String::from_utf8_lossy(&listed).contains(time), "{name}");
        let record = client.get(&format!("/api/v1/photos/{id}")).json();
        assert_eq!(
            record["taken_at"].as_str().unwrap().starts_with("2015-06"),
            name == "own",
            "{record}"
        );
    }
}

#[test]
fn a_token_takes_no_part_in_an_import_of_the_household() {
    let home = Household::found();
    let node = home.serve();
    let token = home
        .run(["tokens", "add", "Script", "--scope", "add"])
        .succeeded()
        .stdout;
    let client = node.client();
    let script = Client::new(node.api(), Some(token.trim()));
    let mut prng = Prng::new(3);
    for sender in [&client, &script] {
        upload(sender, "a.png&import=0123456789abcdef", &small(&mut prng));
    }
    home.run(["undo"]).succeeded();
    home.finds("", 1);

    let takeout = home.folder("Takeout");
    for (sender, folder) in [(&client, "Hills"), (&script, "Coast")] {
        let album = json!({ "title": format!("{folder} 2019") }).to_string();
        upload(sender, &format!("{folder}/metadata.json"), album.as_bytes());
        harness::pictures::put(
            &takeout.join("Google Photos").join(folder).join("b.png"),
            &small(&mut prng),
        );
    }
    home.finds("type:file", 2);
    home.run(["import", takeout.to_str().unwrap()]).succeeded();
    home.finds("album:\"Hills 2019\"", 1);
    home.finds("album:\"Coast 2019\"", 0);
}
