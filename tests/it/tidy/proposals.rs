//! Folders, undated photos, and answering proposals.

mod accuracy;
mod families;
mod originals;
mod whereabouts;

use std::path::Path;

use harness::house;
use harness::library::Household;
use harness::pictures::{put, small};
use harness::prng::Prng;
use serde_json::{Value, json};

use crate::sharing::links::Visitor;

/// Imports undated pictures. Those with the same number are the same file.
fn import(home: &Household, files: &[(&str, u64)]) -> Value {
    for (path, number) in files {
        let bytes = if path.contains(".pdf") {
            b"%PDF-1.4".to_vec()
        } else {
            small(&mut Prng::new(*number))
        };
        put(&home.folder("Photos").join(path), &bytes);
    }
    home.json([Path::new("import"), &home.folder("Photos")])
}

/// The same, after which they are not taken for icons.
fn library_with(files: &[(&str, u64)]) -> Household {
    let home = Household::found();
    import(&home, files);
    home.json(["tidy", "clutter", "--dismiss"]);
    home
}

/// The record of the photo with this file name.
pub fn record(home: &Household, name: &str) -> Value {
    let found = home.json(["search", &format!("\"{name}\"")]);
    home.json(["show", found["photos"][0]["id"].as_str().unwrap()])
}

fn proposals(home: &Household, card: &str) -> Vec<Value> {
    home.json(["tidy", card])["cards"][0]["proposals"]
        .as_array()
        .cloned()
        .unwrap_or_default()
}

/// Accepts a whole card, and then the proposals that need an answer of their own.
fn accept_all(home: &Household, card: &str) {
    home.json(["tidy", card, "--accept"]);
    let left = proposals(home, card);
    let own = left.iter().filter(|one| one["needs_own_answer"] == true);
    let ids = Vec::from_iter(own.map(|one| one["id"].as_str().unwrap()));
    if !ids.is_empty() {
        home.run([&["tidy", card, "--accept"], &ids[..]].concat())
            .succeeded();
    }
}

#[test]
fn a_search_finds_every_folder_but_an_edit_keeps_its_released_meaning() {
    let home = library_with(&[("Backup/a.png", 1)]);
    import(&home, &[("Anna's 5th birthday/a.png", 1)]);
    for query in ["birthday", "folder:birthday", "no date"] {
        home.finds(query, 1);
        assert_eq!(
            home.run(["search", "--csv", query]).stdout.lines().count(),
            2
        );
        home.finds(&format!("match:words {query}"), 0);
    }
    let node = home.serve();
    let client = node.client();
    let edit = json!({ "query": "birthday", "change": { "trash": true } });
    assert_eq!(
        client.send("POST", "/api/v1/edits", &edit).is(200).json()["photos"],
        0
    );
    assert_eq!(
        client.get("/api/v1/folders").json()["folders"],
        json!([{ "path": "Photos", "count": 1, "has_folders": true }])
    );
    assert_eq!(
        client.get("/api/v1/folders?path=Photos").json()["folders"][1]["path"],
        "Photos/Backup"
    );
    home.finds("path:\"Photos/Anna's 5th birthday\"", 1);
    home.finds("path:Photos/Back", 0);
    let edit = json!({ "query": "", "change": { "hidden": true } });
    let _ = client.send("POST", "/api/v1/edits", &edit).is(200);
    assert_eq!(home.ask_node("/api/v1/folders")["folders"], json!([]));
    assert_eq!(home.json(["tidy"])["cards"], json!([]));
}

#[test]
fn undated_photos_and_other_files_leave_the_months_only_on_request() {
    let home = library_with(&[
        ("Wedding 1985/a.png", 1),
        ("Route 66/b.png", 2),
        ("Route 66/c.png", 3),
        ("Wedding 1985/menu.pdf", 0),
    ]);
    let node = home.serve();
    let get = |path: &str| {
        node.client()
            .get(&format!("/api/v1/timeline{path}"))
            .is(200)
            .json()
    };
    assert_eq!(get("")["total"], 4);
    let dated = get("?dated=true&group=true");
    assert_eq!(
        [&dated["months"], &dated["undated"], &dated["other_files"]],
        [
            &json!([{ "month": "1985-01", "count": 1 }]),
            &json!(2),
            &json!(1)
        ]
    );
    assert_eq!(
        get("/undated?from=1&limit=5")["rows"],
        json!([get("/undated")["rows"][1]])
    );
    assert_eq!(record(&home, "a.png")["taken_source"], "folder_name");
    let edit = json!({ "query": "-has:date -is:file", "change": { "taken_at": "1999" } });
    let _ = node.client().send("POST", "/api/v1/edits", &edit).is(200);
    assert_eq!(get("?dated=true")["undated"], 0);
}

#[test]
fn an_answer_is_refused_if_the_proposals_have_changed_and_adds_nothing_to_a_link() {
    let home = library_with(&[("Zoo/a.png", 1)]);
    let node = home.serve();
    let client = node.client();
    let seen = home.json(["tidy", "folders"])["cards"][0]["version"].clone();
    import(&home, &[("Zoo/b.png", 2)]);
    home.json(["tidy", "clutter", "--dismiss"]);
    let accept = |ids| {
        client.send(
            "POST",
            "/api/v1/tidy",
            &json!({ "card": "folders", "answer": "accept", "proposals": ids }),
        )
    };
    accept(json!([seen])).is_problem(409, "proposals_changed");
    home.json(["albums", "add", "Zoo"]);
    home.finds("has:albums", 0);
    let visitor = Visitor::of_album(&home, &node, "Zoo");
    assert_eq!(
        home.json(["tidy", "folders", "--accept", "--yes"])["photos"],
        2
    );
    home.finds("album:Zoo", 2);
    assert_eq!(visitor.ids(), [""; 0]);
}

#[test]
fn two_pcs_that_answer_while_apart_get_one_album_and_keep_a_persons_date() {
    let [(one, first), (other, second)] = Household::two();
    import(&one, &[("Backup/a.png", 1), ("Zoo/b.png", 2)]);
    import(&one, &[("Wedding 1985/a.png", 1)]);
    one.json(["tidy", "clutter", "--dismiss"]);
    let agree = || {
        house::settle();
        assert_eq!(one.json(["tidy"]), other.json(["tidy"]));
    };
    agree();
    let [wedding, zoo] = [0, 1].map(|at| {
        proposals(&one, "folders")[at]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    });
    first.terminate();
    let edit = json!({ "query": "folder:Backup", "change": { "taken_at": "1985-06-01" } });
    let _ = second.client().send("POST", "/api/v1/edits", &edit).is(200);
    other.json(["tidy", "folders", &wedding, "--accept"]);
    second.terminate();
    let _first = one.serve();
    one.json(["tidy", "folders", &wedding, "--accept"]);
    one.json(["tidy", "folders", &zoo, "--dismiss"]);
    one.json(["tidy", "dates", "--accept"]);
    assert_eq!(record(&one, "a.png")["taken_guess"], "folder");
    let _second = other.serve();
    agree();
    for pc in [&one, &other] {
        pc.finds("taken:1985-06-01 -has:conflict -is:pending", 1);
        assert_eq!(pc.json(["albums"])["albums"].as_array().unwrap().len(), 1);
        assert!(proposals(pc, "folders").is_empty());
    }
}

#[test]
fn an_imported_track_gives_a_place_to_a_photo_without_one() {
    let home = Household::found();
    home.json([Path::new("import"), &home.sample("Card", 12)]);
    let edit = json!({ "query": "-has:gps", "change": { "taken_at": "2019-08-05T12:00:30" } });
    let node = home.serve();
    let _ = node.client().send("POST", "/api/v1/edits", &edit).is(200);
    let track = r#"<gpx><trk><trkseg><trkpt lat="35.51" lon="24.02"><time>2019-08-05T09:00:00Z</time></trkpt></trkseg></trk></gpx>"#;
    put(&home.folder("walk.gpx"), track.as_bytes());
    home.json([Path::new("import"), &home.folder("walk.gpx")]);
    let proposed = proposals(&home, "places").remove(0);
    home.finds("-has:gps -is:file", proposed["count"].as_u64().unwrap());
    home.json(["tidy", "places", "--accept"]);
    let photo = home.json(["show", proposed["photos"][0]["id"].as_str().unwrap()]);
    assert_eq!(
        [&photo["position_guess"], &photo["place"]],
        ["track", "Chania, Crete, Greece"]
    );
}

#[test]
fn a_copy_of_the_same_size_is_trashed_only_if_its_picture_data_is_equal() {
    for (is_retouched, trashed) in [(false, 1), (true, 0)] {
        let home = Household::found();
        for folder in ["2009", "Again"] {
            let mut picture = image::GrayImage::from_fn(800, 608, |x, y| {
                let wave = (f64::from(x) / 70.0 + f64::from(x * y) / 30_000.0).sin();
                image::Luma([(128.0 + 100.0 * wave) as u8])
            });
            if is_retouched && folder == "Again" {
                picture.get_pixel_mut(400, 300).0[0] ^= 0x40;
            }
            let path = home.folder(&format!("Photos/{folder}/IMG_0412.jpg"));
            put(&path, b"");
            picture.save(&path).unwrap();
            let software = format!("-Software={folder}");
            crate::export::sidecars::exiftool(
                &[
                    "-overwrite_original",
                    "-Make=Canon",
                    "-Model=EOS",
                    &software,
                ],
                &path,
            );
        }
        import(&home, &[]);
        assert_eq!(proposals(&home, "copies").len() as u64, trashed);

        home.run(["tidy", "copies", "--accept"]);
        home.finds("is:trashed", trashed);
        assert_eq!(proposals(&home, "copies").len(), 0);
    }
}
