//! Databases that Apple Photos and digiKam have written, with generated files in the place of their photos. They are
//! not part of the project.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use harness::library::{Household, ran};
use harness::pictures::{put, small, with_raw_and_video};
use harness::prng::Prng;
use harness::tools::project;
use serde_json::{Value, json};

use super::{text, tiles};

fn shared(path: &str) -> Option<PathBuf> {
    Some(project("../shared/other-programs").join(path))
        .filter(|path| path.exists())
        .or_else(|| harness::skip::none("../shared/other-programs is missing"))
}

/// Copies the database of a library, and returns the ids of the files that it makes with their paths.
fn rebuild(real: &Path, library: &Path) -> Vec<(String, String)> {
    for name in ["database/Photos.sqlite", "database/Photos.sqlite-wal"] {
        put(&library.join(name), &fs::read(real.join(name)).unwrap());
    }
    let mut prng = Prng::new(1);
    let [_, (_, raw), (_, video)] = with_raw_and_video(&mut prng, 1);
    let make = |path: &str| {
        let kind = match path.rsplit('.').next().unwrap() {
            "mov" | "mp4" => &video,
            "cr2" | "dng" => &raw,
            "plist" | "aae" => &Vec::new(),
            _ => &small(&mut prng),
        };
        let bytes = [kind, path.as_bytes()].concat();
        put(&library.join(path), &bytes);
        (
            hex::encode(<sha2::Sha256 as sha2::Digest>::digest(bytes)),
            path.to_owned(),
        )
    };
    fs::read_to_string(real.join("files.txt"))
        .unwrap()
        .lines()
        .map(make)
        .collect()
}

/// Compares a tile with what osxphotos reads. docs/reference/files.md has the reasons for the exceptions.
fn compare(tile: &Value, photo: &Value) {
    let names = |list: &Value| -> BTreeSet<_> {
        list.as_array()
            .unwrap()
            .iter()
            .map(|name| text(name).replace('\u{2215}', "/"))
            .collect()
    };
    for (ours, theirs) in [("tags", "kw"), ("people", "persons"), ("albums", "albums")] {
        assert_eq!(names(&tile[ours]), names(&photo[theirs]), "{photo}");
    }
    let texts = match (text(&photo["title"]), text(&photo["desc"])) {
        (title, "") => ("", title),
        both => both,
    };
    assert_eq!((text(&tile["title"]), text(&tile["caption"])), texts);
    assert_eq!(tile["favorite"], photo["fav"], "{photo}");
    // osxphotos composes the one name with an accent.
    let files = tile["files"].as_array().unwrap();
    assert!(
        files
            .iter()
            .chain([tile])
            .any(|file| text(&file["name"]).replace("i\u{301}", "í") == text(&photo["name"])),
        "{tile} {photo}"
    );
    for at in 0..2 {
        let rounded = |degrees: &Value| degrees[at].as_f64().map(|degrees| format!("{degrees:.5}"));
        assert_eq!(
            rounded(&tile["position"]),
            rounded(&photo["loc"]),
            "{photo}"
        );
    }
    // osxphotos gives 1970 for a date that is invalid.
    if !text(&photo["date"]).starts_with("1970") {
        let to_seconds = |time: &str| format!("{}{}", &time[..19], &time[time.len() - 6..]);
        assert_eq!(
            to_seconds(text(&tile["taken_at"])),
            to_seconds(text(&photo["date"]))
        );
    }
}

#[test]
fn apple_libraries_give_one_tile_for_each_photo_with_the_values_of_osxphotos() {
    for version in ["10.15.7", "26.1", "Media-Types-15.7.2"] {
        let Some(real) = shared(&format!("apple/Test-{version}")) else {
            return;
        };
        let home = Household::found();
        let node = home.serve();
        let library = home.folder("Test.photoslibrary");
        let files = rebuild(&real, &library);
        let receipt = ran(home.command(["import", "--json"]).arg(library)).json();
        let mut left = tiles(&node.client(), "");
        let expected: Vec<Value> =
            serde_json::from_slice(&fs::read(real.join("expected.json")).unwrap()).unwrap();
        let mut bursts = BTreeSet::new();
        for photo in &expected {
            let own = || {
                files
                    .iter()
                    .filter(|(_, path)| path.contains(text(&photo["uuid"])))
            };
            let found: Vec<_> = left
                .extract_if(.., |tile| own().any(|(id, _)| tile["id"] == **id))
                .collect();
            assert_eq!(
                found.len(),
                usize::from(photo["ref"] == false && photo["trash"] == false),
                "{photo}"
            );
            assert!(
                photo["ref"] == false
                    || receipt["rejected"]
                        .to_string()
                        .contains(text(&photo["name"])),
                "{receipt}"
            );
            for tile in found {
                compare(&tile, photo);
                assert_eq!(
                    tile["files"].as_array().unwrap().len() + 1,
                    own().count(),
                    "{tile}"
                );
                assert_eq!(
                    text(&tile["name"]).contains("-edited"),
                    own().any(|(_, path)| path.contains("_201_a"))
                );
                let month = node
                    .client()
                    .get(&format!(
                        "/api/v1/timeline/{}?group=true",
                        &text(&tile["taken_at"])[..7]
                    ))
                    .json();
                let row = month["rows"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .find(|row| row["id"] == tile["id"])
                    .unwrap();
                assert_eq!(row["burst"].is_string(), photo["burst"] == true, "{photo}");
                bursts.extend(row["burst"].as_str().map(str::to_owned));
            }
        }
        assert!(bursts.len() <= 1);
        // One library has an original that its database does not list.
        assert_eq!(left.len(), usize::from(version == "10.15.7"), "{left:?}");
    }
}

#[test]
fn a_digikam_database_gives_titles_captions_tags_and_dates() {
    let Some(real) = shared("digikam/digikam4.db") else {
        return;
    };
    let home = Household::found();
    let node = home.serve();
    let folder = home.folder("Pictures");
    let mut prng = Prng::new(1);
    put(&folder.join("digikam4.db"), &fs::read(real).unwrap());
    for path in [
        "Calvados_Drouin/20210806_165143.jpg",
        "Calvados_Drouin/20210806_165416.jpg",
        "Deauville/IMG39991.JPG",
    ] {
        put(&folder.join(path), &small(&mut prng));
    }
    ran(home.command(["import"]).arg(folder)).succeeded();
    let found = tiles(&node.client(), "taken:2021-08-06 has:caption tag:France");
    assert_eq!(
        Vec::from_iter(found.iter().map(|tile| text(&tile["title"]))),
        ["Deauville Marina", "Bottles and Barrels", "The Distillery"]
    );
    assert_eq!(found[0]["tags"], json!(["France", "Marina", "Normandy"]));
}
