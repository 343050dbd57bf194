//! The name of an imported file means that file, and nothing else that its words fit, at a terminal and
//! without one.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use harness::library::{Household, Ran};
use insta::assert_snapshot;
use serde_json::{Value, json};

use crate::cli::output::transcript;

/// How many photos one word finds.
const PHOTOS: u32 = 12;

/// A library in which every photo is tagged `canon`, and the files that they came from, called so.
fn library(names: &[&str]) -> (Household, PathBuf) {
    let home = Household::found();
    let sample = home.sample("sample", PHOTOS);
    let folder = home.folder("holiday");
    fs::create_dir(&folder).unwrap();
    let mut files = files(&sample);
    files.sort();
    for (number, file) in files.iter().enumerate() {
        let other = format!("{number} canon.jpg");
        let name = names.get(number).copied().unwrap_or(&other);
        let to = folder.join(name);
        fs::create_dir_all(to.parent().unwrap()).unwrap();
        fs::copy(file, to).unwrap();
    }
    let added = home.json(["import".as_ref(), folder.as_os_str()]);
    assert_eq!(added["added"], files.len());
    home.json(["edit", "-is:trashed", "--add-tag", "canon"]);
    (home, folder)
}

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let below = |path: PathBuf| {
        if path.is_dir() {
            files(&path)
        } else {
            vec![path]
        }
    };
    paths.flat_map(below).collect()
}

/// The names of the photos that a query finds.
fn names(home: &Household, query: &str) -> Vec<String> {
    let found = home.json(["search", query]);
    let photos = found["photos"].as_array().unwrap().iter();
    let mut names: Vec<_> = photos
        .map(|one| one["name"].as_str().unwrap().to_owned())
        .collect();
    names.sort();
    names
}

/// Rates what the arguments name, says which photos that were, and takes it back.
fn rated(home: &Household, arguments: &[&str]) -> Vec<String> {
    let edit = ["edit", "--rating", "4"];
    let edited = home.json(edit.iter().chain(arguments));
    let found = names(home, "rating:4 (is:trashed OR -is:trashed)");
    assert_eq!(edited["photos"], found.len(), "{arguments:?}");
    if !found.is_empty() {
        home.run(["undo"]).succeeded();
    }
    found
}

/// Runs `kinfolio` at a terminal, where somebody types `answer`; nothing, where there is no `script`.
pub(crate) fn at_terminal(home: &Household, args: &[&str], answer: &str) -> Option<Ran> {
    let command = home.command(args);
    let quoted =
        |word: &std::ffi::OsStr| format!("'{}'", word.to_str().unwrap().replace('\'', "'\\''"));
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    let line = words.map(quoted).collect::<Vec<_>>().join(" ");
    let mut terminal = Command::new("script");
    terminal.args(["-qec", &line, "/dev/null"]);
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => terminal.env(name, value),
            None => terminal.env_remove(name),
        };
    }
    let piped = terminal
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn();
    let Ok(mut child) = piped else {
        harness::skip::because("`script` is not installed");
        return None;
    };
    child
        .stdin
        .as_mut()
        .unwrap()
        .write_all(answer.as_bytes())
        .unwrap();
    let output = child.wait_with_output().unwrap();
    Some(Ran {
        code: output.status.code(),
        stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
        stderr: String::new(),
    })
}

#[test]
fn a_file_name_selects_only_that_file_and_not_other_search_matches() {
    let (home, _) = library(&["Canon.jpg"]);
    let edited = home.json(["edit", "Canon.jpg", "--trash", "on"]);
    assert_eq!(edited["photos"], 1);
    assert_eq!(names(&home, "is:trashed"), ["Canon.jpg"]);

    // In the trash it is still called so.
    let to = home.folder("out");
    let exported = home.json(["export", "Canon.jpg", "--to", to.to_str().unwrap()]);
    assert_eq!(exported["found"], 1);
    home.json(["edit", "Canon.jpg", "--trash", "off"]);
    assert_eq!(names(&home, "is:trashed"), [""; 0]);
    home.json(["edit", "canon", "--trash", "on"]);
    assert_eq!(names(&home, "is:trashed").len(), PHOTOS as usize);

    let found = home.json(["search", "is:trashed Canon.jpg"]);
    let mut found = found["photos"].as_array().unwrap().iter();
    let photo = found.find(|one| one["name"] == "Canon.jpg").unwrap();
    let id = photo["id"].as_str().unwrap();
    let purged = home.json(["purge", "Canon.jpg", "--yes", "--last-copy", id]);
    assert_eq!(purged["photos"], 1);
    assert_eq!(names(&home, "is:trashed").len(), PHOTOS as usize - 1);
}

#[test]
fn file_names_match_with_case_quotes_folders_and_unicode_normalisation() {
    let (home, folder) = library(&[
        "Canon.jpg",
        "canon.jpg",
        "My \"best\" of canon's.jpg",
        "one/IMG_1.jpg",
        "two/IMG_1.jpg",
        "-tag:x.jpg",
        "Caf\u{e9} canon.jpg",
    ]);
    let check = |arguments: &[&str], expect: &[&str]| {
        assert_eq!(rated(&home, arguments), expect, "{arguments:?}");
    };
    check(&["Canon.jpg"], &["Canon.jpg"]);
    check(&["canon.jpg"], &["canon.jpg"]);
    check(&["./Canon.jpg"], &["Canon.jpg"]);
    check(&["holiday/Canon.jpg"], &["Canon.jpg"]);
    check(
        &["My \"best\" of canon's.jpg"],
        &["My \"best\" of canon's.jpg"],
    );
    check(
        &["My", "\"best\"", "of", "canon's.jpg"],
        &["My \"best\" of canon's.jpg"],
    );
    check(&["Canon.jpg", "canon.jpg"], &["Canon.jpg", "canon.jpg"]);
    check(&["Cafe\u{301} canon.jpg"], &["Caf\u{e9} canon.jpg"]);
    check(&["./-tag:x.jpg"], &["-tag:x.jpg"]);
    // Together with words it is one of those that these find.
    check(&["Canon.jpg", "tag:canon"], &["Canon.jpg"]);
    check(&["Canon.jpg", "-tag:canon"], &[]);
    // One name, two photos: both, and that is said; a path, or the file itself, tells which.
    check(&["IMG_1.jpg"], &["IMG_1.jpg", "IMG_1.jpg"]);
    let ran = home.run(["edit", "IMG_1.jpg", "--rating", "0"]);
    assert_snapshot!("two_photos_with_one_name", transcript(&home, &ran));
    check(&["two/IMG_1.jpg"], &["IMG_1.jpg"]);
    let path = folder.join("one").join("IMG_1.jpg");
    check(&[path.to_str().unwrap()], &["IMG_1.jpg"]);
    // Imported once more under another name, it is the same photo.
    let copy = home.folder("Copy of it.jpg");
    fs::copy(&path, &copy).unwrap();
    check(&[copy.to_str().unwrap()], &["IMG_1.jpg"]);
}

#[test]
fn an_unknown_file_name_changes_no_photo() {
    let (home, _) = library(&["beach.jpg"]);
    let commands = [
        "edit Canon.jpg --trash on",
        "purge Canon.jpg",
        "edit beach.jpg Canon.jpg --trash on",
        "edit Beach.jpg --trash on",
    ];
    let refusals = commands.map(|command| {
        let refused = home.run(command.split(' ')).exited(1);
        format!("$ kinfolio {command}\n{}", transcript(&home, &refused))
    });
    assert_snapshot!("unknown_file_names", refusals.join("\n"));
    assert_eq!(names(&home, "is:trashed"), [""; 0]);
    // A person who means the words says so.
    let edited = home.json(["edit", "Canon.jpg", "--yes", "--rating", "3"]);
    assert_eq!(edited["photos"], PHOTOS - 1, "all but beach.jpg");
    let none = home.json(["edit", "nowhere.jpg", "--rating", "3"]);
    assert_eq!(none["photos"], 0);
}

#[test]
fn system_an_edit_by_search_words_asks_for_confirmation_only_at_a_terminal() {
    let (home, _) = library(&["Canon.jpg"]);
    let many = format!("{PHOTOS} photos");
    let edit = ["edit", "canon", "--trash", "on"];
    let Some(asked) = at_terminal(&home, &edit, "n\n") else {
        return;
    };
    assert!(
        asked.stdout.contains(&many) && asked.code == Some(1),
        "{asked:?}"
    );
    assert_eq!(names(&home, "is:trashed"), [""; 0]);
    let one = at_terminal(&home, &["edit", "Canon.jpg", "--trash", "on"], "").unwrap();
    assert_eq!(one.code, Some(0), "{one:?}");
    assert_eq!(names(&home, "is:trashed"), ["Canon.jpg"]);
    let agreed = at_terminal(&home, &edit, "y\n").unwrap();
    assert_eq!(agreed.code, Some(0), "{agreed:?}");
    assert_eq!(names(&home, "is:trashed").len(), PHOTOS as usize);
    let told = at_terminal(
        &home,
        &["edit", "is:trashed", "--yes", "--trash", "off"],
        "",
    )
    .unwrap();
    assert_eq!(told.code, Some(0), "{told:?}");
    // Programs are not asked.
    assert_eq!(home.json(edit)["photos"], PHOTOS);
}

#[test]
fn the_api_resolves_a_file_name_to_photos() {
    let (home, _) = library(&["Canon.jpg"]);
    let node = home.serve();
    let client = node.client();
    let ask = |body: &Value| client.send("POST", "/api/v1/names", body).is(200).json();
    let found = ask(&json!({ "names": ["Canon.jpg", "canon.JPG", "nothing"] }));
    let found = found["names"].as_array().unwrap();
    assert_eq!(found[0]["photos"].as_array().unwrap().len(), 1);
    assert_eq!(found[1]["photos"], json!([]));
    assert_eq!(found[1]["similar"], "Canon.jpg");
    assert_eq!(found[2], json!({ "photos": [], "similar": null }));
    let only = ask(&json!({ "names": ["Canon.jpg"], "query": "-tag:canon" }));
    assert_eq!(only["names"][0]["photos"], json!([]));
}
