//! What twenty years of cameras, programs and downloads leave behind. `old_archives/table.toml` says how each case is
//! made and what it must show.

mod real_libraries;

use std::collections::BTreeMap;
use std::fs;
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::tools::project;
use serde::Deserialize;
use serde_json::Value;

/// One row of the table, as its head describes it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    make: String,

    #[serde(default)]
    options: Vec<String>,
    tiles: BTreeMap<String, BTreeMap<String, Value>>,
    #[serde(default)]
    says: Vec<String>,
    #[serde(default)]
    finds: Vec<String>,
    keep: Option<String>,
}

/// The tiles that a query finds, each with the fields of its record.
fn tiles(client: &Client, query: &str) -> Vec<Value> {
    // This request waits until the index has all changes.
    assert_eq!(
        client
            .send(
                "POST",
                "/api/v1/names",
                &serde_json::json!({ "names": ["none"] })
            )
            .status,
        200
    );
    let path = format!(
        "/api/v1/search?group=true&limit=200&q={}",
        query.replace(' ', "+")
    );
    let found = client.get(&path).is(200).json();
    let with_record = |tile: &Value| {
        let mut record = client
            .get(&format!("/api/v1/photos/{}", text(&tile["id"])))
            .json();
        record["badges"] = tile["badges"].clone();
        record["preview"] = (tile["thumbhash"] != "").into();
        record
    };
    found["photos"]
        .as_array()
        .unwrap()
        .iter()
        .map(with_record)
        .collect()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// A new folder in which a script has run.
fn made(home: &Household, name: &str, script: &str) -> std::path::PathBuf {
    let folder = home.folder(name);
    let make = |folder: &std::path::Path| {
        fs::create_dir(folder).unwrap();
        ran(Command::new("bash")
            .args(["-ec", &format!("source \"$0\"\n{script}")])
            .arg(project("tests/it/ingest/old_archives/make.sh"))
            .current_dir(folder))
        .succeeded();
    };
    // These scripts depend on other files, or on their folder's path.
    if ["library", "CASES"]
        .iter()
        .any(|word| script.contains(word))
    {
        make(&folder);
    } else {
        harness::generated::copy(
            (name, script, include_str!("old_archives/make.sh")),
            &folder,
            make,
        );
    }
    folder
}

impl Case {
    fn differences(&self, name: &str, home: &Household, client: &Client) -> Vec<String> {
        let folder = made(home, name, &self.make);
        let receipt = ran(home
            .command(["import", "--json", "--album", name])
            .args(&self.options)
            .arg(folder))
        .json();
        let own = |query: &str| {
            let mut found = tiles(client, &format!("album:%22{name}%22 {query}"));
            found.sort_by_key(|tile| text(&tile["name"]).to_owned());
            found
        };
        if let Some(kept) = &self.keep {
            let mut all = own("");
            all.sort_by_key(|tile| tile["name"] != **kept);
            home.run(
                ["alike", "--keep"]
                    .into_iter()
                    .chain(all.iter().map(|tile| text(&tile["id"]))),
            )
            .succeeded();
        }
        let found = own("");
        let mut wrong = Vec::new();
        let names: Vec<_> = found.iter().map(|tile| text(&tile["name"])).collect();
        if !names.iter().eq(self.tiles.keys()) {
            return vec![format!("the tiles are {names:?}: {receipt}")];
        }
        for (tile, (name, fields)) in found.iter().zip(&self.tiles) {
            for (field, expected) in fields {
                let is_start =
                    field == "taken_at" && text(&tile[field]).starts_with(text(expected));
                if !is_start && tile[field] != *expected {
                    wrong.push(format!("{field} of {name} is {}", tile[field]));
                }
            }
        }
        let said = format!("{}{}", receipt["warned"], receipt["rejected"]);
        if self.says.is_empty() != (said == "[][]")
            || !self.says.iter().all(|words| said.contains(words))
        {
            wrong.push(format!("the receipt says {said}"));
        }
        wrong.extend(
            self.finds
                .iter()
                .filter(|query| own(query).len() != 1)
                .map(|query| format!("{query} does not find one tile")),
        );
        wrong
    }
}

/// Some cases need the time zone of the machine, which only a real program takes from `TZ`.
#[test]
fn system_old_archives_come_in_right() {
    let home = Household::found();
    let node = home.serve_with([("TZ".to_owned(), "America/Los_Angeles".to_owned())]);
    check(
        include_str!("old_archives/table.toml"),
        &home,
        &node.client(),
    );
}

#[test]
fn details_in_files_come_in_right() {
    let home = Household::found();
    let node = home.serve();
    check(
        include_str!("old_archives/details.toml"),
        &home,
        &node.client(),
    );
}

fn check(table: &str, home: &Household, client: &Client) {
    let table: BTreeMap<String, Case> = toml_edit::de::from_str(table).unwrap();
    let wrong: Vec<_> = table
        .iter()
        .flat_map(|(name, case)| {
            case.differences(name, home, client)
                .into_iter()
                .map(move |one| format!("{name}: {one}"))
        })
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn uploaded_archives_leave_nothing_behind_and_a_database_is_refused() {
    let home = Household::found();
    let node = home.serve();
    let folder = home.sample("Trip", 2);
    fs::write(folder.join("Thumbs.db"), "cache").unwrap();
    let client = node.client();
    let zip = fs::read(harness::pictures::zip(&folder)).unwrap();
    let send = |name| client.form("/api/v1/archives", "file", name, &zip);
    let receipt = client.receipt(&send("../../a.zip").is(202).json());
    assert_eq!(
        (&receipt["added"], text(&receipt["left_out"][0]["path"])),
        (&2.into(), "a.zip/Trip/Thumbs.db")
    );
    send("digikam4.db").is_problem(400, "bad_name");
    house::settle();
    assert_eq!(
        fs::read_dir(home.root().join("scratch")).unwrap().count(),
        0,
        "the archive is deleted"
    );
}

#[test]
fn an_edited_copy_does_not_take_the_place_of_a_photo_that_was_cropped_here() {
    let home = Household::found();
    let node = home.serve();
    let import = |folder: &str, suffix: &str| {
        let folder = made(
            &home,
            folder,
            &format!("photo a{suffix}.jpg $NOON; photo b{suffix}.jpg $NOON"),
        );
        ran(home.command(["import"]).arg(folder)).succeeded();
        let mut found = tiles(&node.client(), "");
        found.sort_by_key(|tile| text(&tile["name"]).to_owned());
        found
    };
    let crop = serde_json::json!({ "adjustments": { "crop": [0, 0, 0.5, 0.5] } });
    assert_eq!(
        crate::library::adjustments::change(
            &node.client(),
            text(&import("phone", "")[0]["id"]),
            &crop
        )
        .status,
        200
    );
    let found = import("later", "-edited");
    assert_eq!(
        Vec::from_iter(found.iter().map(|tile| text(&tile["name"]))),
        ["a-edited.jpg", "a.jpg", "b-edited.jpg"]
    );
}
