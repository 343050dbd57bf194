//! What acts never guesses, and a name is what was typed.

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::pictures::put;
use insta::assert_snapshot;
use serde_json::{Value, json};

use crate::cli::file_names::at_terminal;
use crate::cli::output::transcript;
use crate::library::adjustments::{change, gradient, upload};
use crate::sharing::links::{Visitor, link};

/// Adds one photo for each change, and returns their ids.
fn photos<const N: usize>(client: &Client, changes: [Value; N]) -> [String; N] {
    let mut blue = 0;
    let ids = changes.map(|values| {
        blue += 40;
        let id = upload(client, &format!("{blue}.jpg"), &gradient(blue));
        assert_eq!(change(client, &id, &values).status, 200);
        id
    });
    house::settle();
    ids
}

/// The names in a list of labels, each with its number of photos.
fn listed(home: &Household, list: &str) -> Vec<String> {
    let all = home.json([list]);
    let labels = all[list].as_array().unwrap().iter();
    labels
        .map(|one| format!("{} {}", one["name"].as_str().unwrap(), one["count"]))
        .collect()
}

/// What commands print, one after the other. Their arguments contain no spaces.
fn session(home: &Household, commands: &[&str]) -> String {
    let run = |command: &&str| {
        let ran = home.run(command.split(' '));
        format!("$ kinfolio {command}\n{}", transcript(home, &ran))
    };
    Vec::from_iter(commands.iter().map(run)).join("\n")
}

#[test]
fn a_weekly_script_never_takes_the_photo_with_a_similar_tag() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let tagged = |tag: &str| json!({ "add_tags": [tag] });
    let [blurred, wedding] = photos(&client, ["delete", "never delete"].map(tagged));
    let trash = ["edit", "tag:delete", "--trash", "on"];
    assert_eq!(home.json(trash)["photos"], 1);
    home.json(["purge", "is:trashed", "--yes", "--last-copy", &blurred]);
    house::settle();

    let second_week = home.json(trash);
    assert_eq!(second_week["photos"], 0);
    assert_eq!(
        second_week["did_you_mean"],
        json!([{ "word": "never delete", "query": "tag:\"never delete\"" }])
    );
    home.finds("tag:delete", 1);

    // A purge does not take it either, if it is in the trash for another reason.
    home.json(["edit", &wedding, "--trash", "on"]);
    let purge = json!({ "query": "is:trashed tag:delete", "last_copies": [wedding] });
    let purged = client.send("POST", "/api/v1/purge", &purge).is(200).json();
    assert_eq!(purged["photos"], 0);
    assert_eq!(purged["did_you_mean"][0]["word"], "never delete");
    let original = client.get(&format!("/api/v1/photos/{wedding}/original"));
    assert_eq!(original.status, 200);
}

#[test]
fn a_command_that_matches_nothing_names_the_near_miss() {
    let home = Household::found();
    let node = home.serve();
    let values = json!({
        "add_tags": ["never delete"],
        "add_albums": ["Bà"],
        "add_people": ["Anna Maria"],
        "caption": "Unser Weihnachtsbaum",
    });
    photos(&node.client(), [values]);
    let commands = [
        "edit tag:delete --trash on",
        "edit tag:delte --trash on",
        "edit album:Ba rating:0 --trash on",
        "edit person:anna --trash on",
        "edit baum --trash on",
        "edit -tag:delete --trash on",
        "purge tag:delete",
        "albums remove Ba",
    ];
    assert_snapshot!("near_misses", session(&home, &commands));
    home.finds("is:trashed", 0);
}

#[test]
fn exports_lists_and_smart_albums_match_exactly_and_the_app_gets_what_it_showed() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let [anna, _, _] = photos(
        &client,
        [
            json!({ "add_people": ["Anna"] }),
            json!({ "add_people": ["Annabel"] }),
            json!({ "add_people": ["Anna"], "add_tags": ["private things"] }),
        ],
    );
    let query = "person:anna -tag:private";
    home.finds(query, 2);

    let to = home.folder("out");
    let exported = home.json(["export", query, "--to", to.to_str().unwrap()]);
    assert_eq!(exported["found"], 1);
    let missed = home.json(["export", "tag:private", "--to", to.to_str().unwrap()]);
    assert_eq!(missed["found"], 0);
    assert_eq!(missed["did_you_mean"][0]["word"], "private things");
    let zip = client.send(
        "POST",
        "/api/v1/downloads",
        &json!({ "query": "tag:private" }),
    );
    assert_eq!(zip.is(201).json()["did_you_mean"], missed["did_you_mean"]);
    let list = client.send("POST", "/api/v1/photo-list", &json!({ "query": query }));
    let rows = |csv: &str| csv.lines().count() - 1;
    assert_eq!(rows(&String::from_utf8_lossy(&list.is(200).body)), 1);
    assert_eq!(rows(&home.run(["search", query, "--csv"]).stdout), 2);

    home.json(["albums", "add", "Lake"]);
    let fill = |search: String| {
        let settings = json!({ "search": search });
        client.send("PATCH", "/api/v1/albums/Lake/settings", &settings)
    };
    fill(format!("match:shown {query}")).is_problem(400, "bad_query");
    assert_eq!(fill(format!("match:positions {query}")).status, 200);
    let visitor = Visitor::of(&node, &link(&home, &node, json!({})).0, None);
    assert_eq!(visitor.ids(), [anna]);

    let shown = json!({ "query": format!("match:shown {query}"), "change": { "rating": 2 } });
    let edited = client.send("POST", "/api/v1/edits", &shown).is(200).json();
    assert_eq!(edited["photos"], 2);
}

#[test]
fn names_that_differ_by_a_vowel_sign_or_an_accent_stay_apart() {
    let home = Household::found();
    let node = home.serve();
    let names = ["Ba", "Bà", "दादा", "दादी", "दीदी"];
    let named = |name| json!({ "add_tags": [name], "add_albums": [name], "add_people": [name] });
    photos(&node.client(), names.map(named));
    for (list, field) in [("tags", "tag"), ("albums", "album"), ("people", "person")] {
        assert_eq!(listed(&home, list), names.map(|name| format!("{name} 1")));
        for name in names {
            home.finds(&format!("{field}:\"{name}\""), 1);
        }
        assert_eq!(home.run([list, "remove", "Bá", "--yes"]).code, Some(1));
        assert_eq!(
            home.json([list, "remove", "BA\u{300}", "--yes"])["photos"],
            1
        );
        // No other label has the new name, so nothing is merged.
        assert_eq!(home.json([list, "rename", "दीदी", "Bá"])["photos"], 1);
        assert_eq!(listed(&home, list), ["Ba 1", "Bá 1", "दादा 1", "दादी 1"]);
    }
}

#[test]
fn two_names_that_differ_only_by_case_are_one_and_nothing_merges_unasked() {
    let home = Household::found();
    let node = home.serve();
    let in_album = |name: &str| json!({ "add_albums": [name] });
    photos(&node.client(), ["Sea", "SEA", "Hills"].map(in_album));
    assert_eq!(listed(&home, "albums"), ["Hills 1", "Sea 2"]);
    // An import keeps the spelling that it is given.
    for (count, tag) in [(1, "Old"), (2, "old")] {
        let folder = home.sample(&format!("scans {count}"), count);
        home.json(["import", folder.to_str().unwrap(), "--tag", tag]);
    }
    let commands = [
        "albums rename Hills sea",
        "albums remove sea",
        "tags remove OLD --yes",
    ];
    assert_snapshot!("names_by_case", session(&home, &commands));
    assert_eq!(listed(&home, "albums"), ["Hills 1", "Sea 2"]);

    home.json(["albums", "rename", "Hills", "sea", "--yes"]);
    home.json(["albums", "rename", "Sea", "SEA"]);
    assert_eq!(listed(&home, "albums"), ["SEA 3"]);
    home.json(["edit", "tag:OLD", "--remove-tag", "old"]);
    home.finds("has:tags", 0);
}

#[test]
fn a_script_that_purges_is_told_to_add_yes() {
    let home = Household::found();
    let node = home.serve();
    let [id] = photos(&node.client(), [json!({ "trash": true })]);
    let [by_query, by_id] = ["is:trashed", &id]
        .map(|selection| transcript(&home, &home.run(["purge", selection, "--last-copy", &id])));
    assert_eq!(by_query, by_id);
    assert_snapshot!("purge_without_yes", by_id);
    home.finds("is:trashed", 1);
}

#[test]
fn system_a_terminal_asks_before_a_purge_a_removal_and_a_merge() {
    let home = Household::found();
    let node = home.serve();
    let tagged = json!({ "add_tags": ["hills", "old", "sea"] });
    let [trashed, _] = photos(&node.client(), [json!({ "trash": true }), tagged]);
    let commands: [&[&str]; 3] = [
        &["purge", "is:trashed", "--last-copy", &trashed],
        &["tags", "remove", "old"],
        &["tags", "rename", "hills", "sea"],
    ];
    for (answer, code, in_trash, tags) in [("n\n", 1, 1, 3), ("y\n", 0, 0, 1)] {
        for command in commands {
            let Some(asked) = at_terminal(&home, command, answer) else {
                return;
            };
            assert!(asked.stdout.contains("Continue? [y/N]"), "{asked:?}");
            assert_eq!(asked.code, Some(code), "{asked:?}");
        }
        house::settle();
        home.finds("is:trashed", in_trash);
        assert_eq!(listed(&home, "tags").len(), tags);
    }
}

#[test]
fn an_edit_takes_a_folder_by_its_whole_name_with_or_without_its_date() {
    let home = Household::found();
    let long = "Летние каникулы у бабушки и дедушки на даче под большим старым дубом";
    let folders = [
        "Delete",
        "2019-07 delete/Blurred",
        "never delete",
        "Box 1",
        "Box 12",
        long,
    ];
    for (number, folder) in (1..).zip(folders) {
        put(
            &home.folder("Photos").join(folder).join("a.jpg"),
            &gradient(number * 30),
        );
    }
    ran(home.command(["import"]).arg(home.folder("Photos"))).succeeded();
    let taken = |name: &str| {
        let query = format!("folder:\"{name}\"");
        home.json(["edit", &query, "--add-tag", "chosen"])["photos"].clone()
    };
    assert_eq!(
        ["delete", "never delete", "never", "box 1", long].map(taken),
        [2, 1, 0, 1, 1]
    );
    home.finds("folder:delete", 3);
}
