//! Only a person adds to a link. Everything else changes the library, and is offered as not shared yet.

use harness::house;
use harness::pictures::put;
use serde_json::json;

use super::lake::{Lake, caption, file, import, packet, unshared};

#[test]
fn a_caption_from_a_sidecar_is_at_home_at_once_and_on_the_link_when_it_is_shared() {
    let bytes = file(1, "");
    let lake = Lake::with(&bytes);
    put(
        &lake.home.folder("Laptop/a.png.xmp"),
        &packet(&caption("Before the diagnosis")),
    );
    import(&lake.home, "Laptop/a.png", &bytes, &[]);
    lake.home.finds("diagnosis", 1);
    assert!(!lake.sends("diagnosis"));
    assert_eq!(
        unshared(&lake.home),
        json!([["differs", { "caption": "Before the diagnosis" }]])
    );
    lake.home.json(["held", "apply", "--album", "lake"]);
    assert_eq!(lake.page()[0]["caption"], "Before the diagnosis");
    assert_eq!(unshared(&lake.home), json!([]));
}

#[test]
fn an_imported_album_of_the_same_name_does_not_appear_behind_the_link() {
    let lake = Lake::new();
    let takeout = lake.home.folder("Takeout/Google Photos/Lake");
    put(&takeout.join("metadata.json"), br#"{"title": "Lake"}"#);
    put(&takeout.join("p.png"), &file(5, ""));
    let details = json!({ "title": "p.png", "description": "In the hospital", "photoTakenTime": { "timestamp": "1454313600" } });
    put(&takeout.join("p.png.json"), details.to_string().as_bytes());
    let app = lake.home.at_socket();
    // A person who agrees to an import has not seen the albums in its files.
    let job = app.send(
        "POST",
        "/api/v1/imports?share=yes",
        &json!({ "paths": [lake.home.folder("Takeout")] }),
    );
    app.receipt(&job.json());
    lake.home.finds("album:Lake hospital", 1);
    assert_eq!(lake.visitor.ids(), [lake.id.as_str()]);
    assert_eq!(
        unshared(&lake.home),
        json!([["new", { "add_albums": ["Lake"], "caption": "In the hospital" }]])
    );
}

#[test]
fn a_smart_album_grows_at_home_and_its_link_only_when_that_is_shared() {
    let lake = Lake::new();
    lake.search_for("rating:5");
    let [by_api, by_command] =
        [2, 3].map(|n| import(&lake.home, &format!("{n}/b.png"), &file(n, ""), &[]));
    lake.change(&by_api, "", &json!({ "rating": 5 }));
    lake.home
        .json(["edit", &by_command, "--rating", "5", "--yes"]);
    assert_eq!(lake.visitor.ids().len(), 1);
    assert_eq!(lake.visitor.photo(&by_api, "small").status, 404);
    lake.change(&lake.id, "", &json!({ "caption": "Only for us" }));
    assert_eq!(
        lake.home
            .json(["held", "apply", "--album", "Lake", "--new"])["changes"],
        2
    );
    assert!(lake.visitor.ids().len() == 3 && !lake.sends("Only for us"));
}

#[test]
fn a_link_does_not_follow_a_search_to_a_similar_tag() {
    let lake = Lake::new();
    lake.search_for("tag:share");
    let [shared, private] =
        [2, 3].map(|n| import(&lake.home, &format!("{n}/b.png"), &file(n, ""), &[]));
    lake.change(&shared, "", &json!({ "add_tags": ["share"] }));
    lake.change(&private, "", &json!({ "add_tags": ["do not share"] }));
    lake.home.json(["held", "apply", "--all"]);
    assert_eq!(lake.visitor.ids().len(), 2);
    lake.change(&shared, "?share=ask", &json!({ "remove_tags": ["share"] }));
    assert_eq!(lake.visitor.ids(), [lake.id.as_str()]);
}

#[test]
fn what_another_program_writes_into_an_original_is_not_sent() {
    let lake = Lake::new();
    let tag = "<dc:subject><rdf:Bag><rdf:li>Evidence</rdf:li></rdf:Bag></dc:subject>";
    let changed = file(
        1,
        &(caption("At the lake") + tag + "<xmp:Nickname>For the lawyer</xmp:Nickname>"),
    );
    let new = import(&lake.home, "Photos/a.png", &changed, &[]);
    lake.home.finds("tag:Evidence", 1);
    assert!(!lake.sends("Evidence") && !lake.sends("lawyer"));
    let published = file(1, &caption("At the lake"));
    assert!(lake.visitor.photo(&new, "download").body == published);
    lake.home.json(["held", "apply", "--all"]);
    assert!(lake.visitor.photo(&new, "download").body == changed);
}

#[test]
fn a_script_shares_photos_only_with_yes() {
    let lake = Lake::new();
    let second = import(&lake.home, "2/b.png", &file(2, ""), &[]);
    let ran = lake
        .home
        .run(["edit", &second, "--add-album", "Lake"])
        .succeeded();
    assert!(ran.stderr.contains("not shared yet"), "{ran:?}");
    import(&lake.home, "3/c.png", &file(3, ""), &["--album", "Lake"]);
    lake.home.finds("album:Lake", 3);
    assert_eq!(lake.visitor.ids().len(), 1);

    lake.home
        .json(["edit", &second, "--add-album", "Lake", "--yes"]);
    assert_eq!(lake.visitor.ids().len(), 2);
    import(
        &lake.home,
        "3/c.png",
        &file(3, ""),
        &["--album", "Lake", "--yes"],
    );
    import(
        &lake.home,
        "4/d.png",
        &file(4, ""),
        &["--album", "Lake", "--yes"],
    );
    assert_eq!(lake.visitor.ids().len(), 4);
}

#[test]
fn a_yes_publishes_only_what_its_request_sets() {
    let lake = Lake::new();
    let sharing = format!("/api/v1/photos/{}/sharing", lake.id);
    assert_eq!(lake.home.ask_node(&sharing), json!({ "albums": ["Lake"] }));
    lake.change(&lake.id, "", &json!({ "caption": "Only for us" }));
    lake.change(
        &lake.id,
        "?share=yes",
        &json!({ "taken_at": "2001-02-03T04:05:06+01:00" }),
    );
    let photo = &lake.page()[0];
    assert_eq!(
        json!([photo["caption"], photo["taken_at"]]),
        json!(["At the lake", "2001-02-03T04:05:06+01:00"])
    );
    lake.change(
        &lake.id,
        "?share=yes",
        &json!({ "caption": "For everybody" }),
    );
    assert_eq!(lake.page()[0]["caption"], "For everybody");
}

#[test]
fn an_answer_applies_only_to_the_change_that_was_listed() {
    let lake = Lake::new();
    lake.change(&lake.id, "", &json!({ "caption": "Harmless" }));
    let listed = lake.home.json(["held"])["ids"][0].take();
    lake.change(&lake.id, "", &json!({ "caption": "Private" }));
    let _ = lake
        .home
        .run(["held", "apply", listed.as_str().unwrap()])
        .exited(1);
    assert!(!lake.sends("Private"));
}

#[test]
fn what_is_left_out_stays_at_home_and_is_not_listed_again_until_it_changes() {
    let lake = Lake::new();
    let other = import(&lake.home, "2/b.png", &file(2, ""), &["--album", "Lake"]);
    lake.change(&lake.id, "", &json!({ "caption": "Only for us" }));
    assert_eq!(lake.home.json(["held", "discard", "--all"])["changes"], 2);
    lake.change(&other, "", &json!({ "caption": "Whatever" }));
    house::advance(house::seconds(5));
    assert_eq!(lake.home.json(["status"])["held_changes"], 0);
    lake.home.finds("\"only for us\"", 1);
    assert_eq!(
        (lake.visitor.ids().len(), &lake.page()[0]["caption"]),
        (1, &json!("At the lake"))
    );
    lake.home.json(["albums", "rename", "Lake", "Summer"]);
    assert_eq!(unshared(&lake.home), json!([["renamed", null]]));
    lake.home.json(["held", "apply", "--all"]);
    lake.change(&lake.id, "", &json!({ "caption": "Sunday" }));
    house::advance(house::seconds(5));
    assert_eq!(lake.home.json(["status"])["held_changes"], 1);
}

#[test]
fn a_link_whose_album_is_merged_shows_neither_the_other_photos_nor_the_other_name() {
    let lake = Lake::new();
    import(&lake.home, "2/b.png", &file(2, ""), &["--album", "Divorce"]);
    let into = json!({ "name": "Divorce" });
    let _ = lake
        .node
        .client()
        .send("PATCH", "/api/v1/albums/Lake?share=yes", &into)
        .is(200);
    assert_eq!(lake.visitor.ids(), [lake.id.as_str()]);
    let download = lake.visitor.ask("GET", "/download", b"");
    assert!(download.header("content-disposition").contains("Lake"));
    assert!(!lake.sends("Divorce"));
    assert_eq!(
        unshared(&lake.home),
        json!([["renamed", null], ["new", { "add_albums": ["Divorce"] }]])
    );
    lake.home.json(["held", "apply", "--all"]);
    let download = lake.visitor.ask("GET", "/download", b"");
    assert!(download.header("content-disposition").contains("Divorce"));
}
