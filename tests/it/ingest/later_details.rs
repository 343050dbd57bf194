//! Photos that are there already when files come that say more of them: the phone first, then a Takeout,
//! and then the account is deleted.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use harness::house::{self, seconds};
use harness::library::Household;
use harness::prng::Prng;
use harness::size;
use harness::tools::project;
use serde_json::{Value, json};

/// Writes a picture without any facts of its own, of 2020-09-13.
fn picture(folder: &Path, name: &str) {
    fs::create_dir_all(folder).unwrap();
    let path = folder.join(name);
    fs::write(&path, format!("the picture {name}")).unwrap();
    let file = File::options().write(true).open(&path).unwrap();
    file.set_modified(UNIX_EPOCH + Duration::from_secs(1_600_000_000))
        .unwrap();
}

fn say(folder: &Path, name: &str, what: &Value) {
    let mut whole = json!({ "title": name, "photoTakenTime": { "timestamp": "1531390830" } });
    let fields = whole.as_object_mut().unwrap();
    fields.extend(what.as_object().unwrap().clone());
    let path = folder.join(format!("{name}.supplemental-metadata.json"));
    fs::write(path, whole.to_string()).unwrap();
}

fn import(home: &Household, folder: &Path) -> Value {
    home.json(["import", folder.to_str().unwrap()])
}

/// The record of the photo of that name.
fn record(home: &Household, name: &str) -> Value {
    let found = home.json(["search", ""]);
    let mut photos = found["photos"].as_array().unwrap().iter();
    let photo = photos.find(|photo| photo["name"] == name).unwrap();
    home.json(["show", photo["id"].as_str().unwrap()])
}

fn phone_and_takeout(home: &Household) -> (PathBuf, PathBuf) {
    (
        home.folder("phone"),
        home.folder("Takeout/Photos from 2018"),
    )
}

#[test]
fn a_takeout_imported_after_the_phone_adds_all_its_details() {
    let home = Household::found();
    let (phone, takeout) = phone_and_takeout(&home);
    picture(&phone, "a.jpg");
    import(&home, &phone);
    picture(&takeout, "a.jpg");
    let place = json!({ "latitude": 35.5, "longitude": 24.0, "altitude": 0.0 });
    let said = json!({
        "description": "by the sea", "favorited": true, "geoData": place, "people": [{ "name": "Anna" }],
    });
    say(&takeout, "a.jpg", &said);
    let receipt = import(&home, &takeout);
    let photo = record(&home, "a.jpg");
    assert_eq!(photo["caption"], "by the sea", "{photo}");
    assert_eq!(
        (&photo["favorite"], &photo["people"]),
        (&json!(true), &json!(["Anna"]))
    );
    assert_eq!(photo["position"], json!([35.5, 24.0]));
    let taken = photo["taken_at"].as_str().unwrap();
    assert!(taken.starts_with("2018-07-12"), "{taken}");
    assert_eq!(
        (&receipt["duplicate"], &receipt["completed"]),
        (&json!(1), &json!(1))
    );

    // Once more brings nothing, and costs nothing.
    let height = home.json(["status"])["height"].clone();
    let again = import(&home, &takeout);
    assert_eq!(
        (&again["completed"], &again["differing"]),
        (&json!(0), &json!([]))
    );
    assert_eq!(home.json(["status"])["height"], height);
}

#[test]
fn the_first_photo_of_a_new_library_is_not_read_again() {
    let home = Household::found();
    import(&home, &home.sample("photos", 1));
    let before = home.json(["verify"])["edits"].clone();
    let node = home.serve();
    house::advance(seconds(10));
    house::switch_off(node);
    assert_eq!(home.json(["verify"])["edits"], before);
}

#[test]
fn user_entered_values_are_kept_and_the_receipt_lists_the_differences() {
    let home = Household::found();
    let (phone, takeout) = phone_and_takeout(&home);
    for name in ["a.jpg", "b.jpg"] {
        picture(&phone, name);
        picture(&takeout, name);
    }
    import(&home, &phone);
    let id = record(&home, "a.jpg")["id"].as_str().unwrap().to_owned();
    home.run(["edit", &id, "--caption", "mine"]).succeeded();
    let said = json!({ "description": "theirs", "people": [{ "name": "Anna" }] });
    say(&takeout, "a.jpg", &said);
    say(&takeout, "b.jpg", &said);
    let receipt = import(&home, &takeout);
    assert_eq!(record(&home, "a.jpg")["caption"], "mine");
    assert_eq!(record(&home, "b.jpg")["caption"], "theirs");
    let differing = receipt["differing"].as_array().unwrap();
    assert_eq!(differing.len(), 1, "{receipt}");
    assert!(differing[0]["path"].as_str().unwrap().ends_with("a.jpg"));
    assert!(differing[0]["reason"].as_str().unwrap().contains("theirs"));
    // The file's words are kept beside the person's, for a decision.
    assert_eq!(home.json(["search", "has:conflict"])["total"], 1);

    // What a person took off, or calls otherwise, does not come back.
    home.run(["edit", &id, "--remove-person", "Anna"])
        .succeeded();
    home.run(["people", "rename", "Anna", "Anne"]).succeeded();
    import(&home, &takeout);
    assert_eq!(record(&home, "a.jpg")["people"], json!([]));
    assert_eq!(record(&home, "b.jpg")["people"], json!(["Anne"]));
}

#[test]
fn values_of_fields_that_nobody_has_defined_are_kept_and_offered() {
    let first = Household::found();
    let (phone, _) = phone_and_takeout(&first);
    picture(&phone, "a.jpg");
    import(&first, &phone);
    let define = ["fields", "define", "Amount", "--type", "number"];
    first.run(define).succeeded();
    first
        .run(["edit", "a.jpg", "--field", "Amount=12.50"])
        .succeeded();
    let out = first.folder("out");
    first
        .run([
            "export",
            "a.jpg",
            "--sidecars",
            "--to",
            out.to_str().unwrap(),
        ])
        .succeeded();

    // The photo comes alone, and then with its sidecar; and elsewhere at once with it.
    for phone_first in [true, false] {
        let home = Household::found();
        if phone_first {
            import(&home, &phone);
        }
        home.run(["import", out.to_str().unwrap()]).succeeded();
        let fields = home.json(["fields"]);
        let offered = json!([{ "name": "Amount", "type": "number", "count": 1 }]);
        assert_eq!(
            (&fields["fields"], &fields["offered"]),
            (&json!([]), &offered)
        );
        home.run(define).succeeded();
        assert_eq!(home.json(["search", "field.amount:12..13"])["total"], 1);
        assert_eq!(home.json(["fields"])["offered"], json!([]));
    }
}

#[test]
fn identical_new_details_for_many_photos_are_one_edit() {
    let home = Household::found();
    let (phone, takeout) = phone_and_takeout(&home);
    for n in 0..60 {
        let name = format!("{n}.jpg");
        picture(&phone, &name);
        picture(&takeout, &name);
        say(&takeout, &name, &json!({ "favorited": true }));
    }
    import(&home, &phone);
    let edits = || home.json(["verify"])["edits"].as_u64().unwrap();
    let before = edits();
    assert_eq!(import(&home, &takeout)["completed"], 60);
    assert!(edits() <= before + 2, "{before} edits became {}", edits());
    assert_eq!(home.json(["search", "is:favorite"])["total"], 60);
}

#[test]
fn existing_photos_end_up_as_if_their_details_had_been_imported_first() {
    let mut prng = Prng::seeded();
    let plain = Household::found();
    let later = Household::found();
    let (phone, takeout) = phone_and_takeout(&plain);
    let album = plain.folder("Takeout/Kreta");
    for n in 0..size(8, 24) {
        let name = format!("{n}.jpg");
        picture(&phone, &name);
        picture(&takeout, &name);
        let mut said = json!({});
        if prng.below(2) == 0 {
            said["description"] = json!(format!("caption {}", prng.below(3)));
        }
        if prng.below(2) == 0 {
            said["favorited"] = json!(true);
        }
        if prng.below(2) == 0 {
            let lat = prng.below(80) as f64;
            let lon = prng.below(170) as f64 + 0.25;
            said["geoData"] = json!({ "latitude": lat, "longitude": lon, "altitude": 5.0 });
        }
        if prng.below(2) == 0 {
            said["people"] = json!([{ "name": format!("P{}", prng.below(3)) }]);
        }
        say(&takeout, &name, &said);
        if prng.below(3) == 0 {
            picture(&album, &name);
            say(&album, &name, &said);
        }
        if prng.below(3) == 0 {
            let rating = 1 + prng.below(5);
            let xmp = format!(
                r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF
                xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"><rdf:Description
                xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmp:Rating="{rating}"/></rdf:RDF></x:xmpmeta>"#
            );
            fs::write(takeout.join(format!("{name}.xmp")), xmp).unwrap();
        }
    }
    let root = plain.folder("Takeout");
    import(&plain, &root);
    import(&later, &phone);
    import(&later, &root);
    for n in 0..size(8, 24) {
        let told = [&plain, &later].map(|home| {
            let photo = record(home, &format!("{n}.jpg"));
            let told = [
                "caption", "favorite", "rating", "people", "albums", "tags", "position", "place",
            ];
            let told = told.map(|field| photo[field].clone());
            let taken = photo["taken_at"].as_str().unwrap()[..19].to_owned();
            (told, taken)
        });
        assert_eq!(told[0], told[1], "{n}.jpg");
    }
    let before = later.json(["verify"])["edits"].clone();
    import(&later, &root);
    assert_eq!(later.json(["verify"])["edits"], before, "nothing is new");
}

#[test]
fn a_damaged_sidecar_of_a_known_photo_is_reported() {
    let home = Household::found();
    let mut photo = home.sample("photos", 1);
    let import = ["import".into(), photo.clone().into_os_string()];
    assert_eq!(home.json(&import)["warned"], json!([]));
    while photo.is_dir() {
        photo = fs::read_dir(&photo)
            .unwrap()
            .next()
            .unwrap()
            .unwrap()
            .path();
    }
    fs::write(photo.with_extension("xmp"), "<x:xmpmeta><rdf:RDF>").unwrap();
    let receipt = home.json(&import);
    let reason = receipt["warned"][0]["reason"].as_str().unwrap_or_default();
    assert!(reason.contains("was not used"), "{receipt}");
}

#[test]
fn an_album_finds_its_photos_in_another_archive() {
    for order in [[1, 2], [2, 1]] {
        let home = Household::found();
        let album = |part: u8| home.folder(&format!("takeout-{part}/Takeout/Google Photos/Trip"));
        fs::create_dir_all(album(1)).unwrap();
        fs::copy(
            project("tests/it/ingest/cases/takeout-before-1970/photo.jpg"),
            album(1).join("a.jpg"),
        )
        .unwrap();
        fs::create_dir_all(album(2)).unwrap();
        fs::write(
            album(2).join("metadata.json"),
            r#"{"title": "Trip: Munich", "access": "protected"}"#,
        )
        .unwrap();
        for part in order {
            import(&home, &home.folder(&format!("takeout-{part}")));
        }
        assert_eq!(
            record(&home, "a.jpg")["albums"],
            json!(["Trip: Munich"]),
            "{order:?}"
        );
    }
}
