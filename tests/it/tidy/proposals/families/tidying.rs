//! Imports a family and accepts everything that Tidy up proposes, from the top down.

use std::collections::{HashMap, HashSet};
use std::path::Path;

use harness::library::Household;
use serde_json::Value;

use super::files;
use super::photos::Pile;
use super::world::Point;
use crate::tidy::proposals::accept_all;

/// Accepting one card can fill another one again, but not for ever.
const MOST_ANSWERS_TO_A_CARD: usize = 6;

/// What the library says about a photo.
pub struct Shown {
    /// The local time as far as it is known: `1988`, `1988-07`, up to `1988-07-12 10:20:30`.
    pub taken: String,
    pub point: Option<Point>,
    pub place: String,
}

/// Photos are named by their ids. Those in the trash are not shown.
#[derive(Default)]
pub struct Outcome {
    /// In the order of the pile.
    pub ids: Vec<String>,
    pub before: HashMap<String, Shown>,
    pub after: HashMap<String, Shown>,
    /// The photos of proposals that could not be accepted when the turn of their card came.
    pub asked: HashSet<String>,
    /// The proposals of the card for trips, before any album was made.
    pub trips: Vec<Value>,
}

pub fn tidy(pile: &Pile) -> Outcome {
    let home = Household::found();
    let folder = home.folder("Pictures");
    let ids = files::write(pile, &folder);
    let import = home.run([Path::new("import"), &folder]);
    let before = shown(&home);
    assert!(ids.iter().all(|id| before.contains_key(id)), "{import:?}");
    let mut outcome = Outcome {
        ids,
        before,
        ..Outcome::default()
    };
    let mut answered: Vec<String> = Vec::new();
    let mut trips = None;
    while let Some(card) = next_card(&home, &mut outcome.asked) {
        let times = answered.iter().filter(|one| **one == card).count();
        assert!(
            times < MOST_ANSWERS_TO_A_CARD,
            "the proposals do not end: {answered:?}"
        );
        if card == "folders" || card == "trips" {
            trips.get_or_insert_with(|| proposals(&home, "trips"));
        }
        accept_all(&home, &card);
        answered.push(card);
    }
    outcome.trips = trips.unwrap_or_default();
    outcome.after = shown(&home);
    outcome
}

/// The first card with something to accept. Notes the questions on the way to it.
fn next_card(home: &Household, asked: &mut HashSet<String>) -> Option<String> {
    for card in home.json(["tidy"])["cards"].as_array().unwrap() {
        let name = card["card"].as_str().unwrap();
        // Trashing further shots of a moment says nothing about dates, places and trips.
        if name == "stacks" {
            continue;
        }
        if card["total"] != card["acceptable"] {
            let all = proposals(home, name);
            let questions = all.iter().filter(|one| one["acceptable"] == false);
            asked.extend(questions.flat_map(members).map(str::to_owned));
        }
        if card["acceptable"] != 0 {
            return Some(name.to_owned());
        }
    }
    None
}

fn proposals(home: &Household, card: &str) -> Vec<Value> {
    let listed = home.json(["tidy", card]);
    listed["cards"][0]["proposals"]
        .as_array()
        .cloned()
        .unwrap_or_default()
}

/// The ids of the photos of a proposal.
pub fn members(proposal: &Value) -> impl Iterator<Item = &str> {
    let photos = proposal["photos"].as_array().unwrap();
    photos.iter().map(|photo| photo["id"].as_str().unwrap())
}

fn shown(home: &Household) -> HashMap<String, Shown> {
    let mut all = HashMap::new();
    for query in ["", "is:archived"] {
        let table = home.run(["search", "--csv", query]).succeeded().stdout;
        let mut rows = table.trim_start_matches('\u{feff}').lines().map(cells);
        let head = rows.next().unwrap_or_default();
        for row in rows {
            let cell = |name: &str| row[head.iter().position(|one| one == name).unwrap()].clone();
            let point = cell("latitude")
                .parse()
                .ok()
                .zip(cell("longitude").parse().ok());
            all.insert(
                cell("id"),
                Shown {
                    taken: cell("taken_at"),
                    point,
                    place: cell("place"),
                },
            );
        }
    }
    all
}

/// No cell here has a quotation mark or a line break of its own.
fn cells(line: &str) -> Vec<String> {
    let mut is_quoted = false;
    let parts = line.split(|letter| {
        is_quoted ^= letter == '"';
        letter == ',' && !is_quoted
    });
    parts
        .map(|cell| cell.trim_matches('"').to_owned())
        .collect()
}
