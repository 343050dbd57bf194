//! Compares the proposals for a generated family with its truth. `KINFOLIO_SEED` picks another family.

use std::collections::{BTreeMap, HashMap};
use std::path::Path;

use harness::library::Household;
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::{accept_all, proposals};

const CARDS: [&str; 7] = [
    "copies", "clutter", "clocks", "dates", "places", "folders", "trips",
];

#[test]
fn most_proposals_for_a_generated_family_are_right_and_each_card_has_one_undo() {
    let seed = std::env::var("KINFOLIO_SEED").unwrap_or_else(|_| "1".to_owned());
    let home = Household::found();
    let mess = home.folder("mess");
    home.json([
        "sample",
        "--mess",
        "--pixels=20000",
        "--seed",
        &seed,
        "--count",
        harness::size("400", "2000"),
        "--to",
        &mess.to_string_lossy(),
    ]);
    let _node = home.serve();
    home.json([Path::new("import"), &mess.join("Photos")]);
    let truth = Truth::read(&mess);
    let mut right = 0;
    let mut all = 0;
    let mut found = 0;
    let mut trips = 0;
    for card in CARDS {
        // The albums of folders would stand for some of the trips.
        if card == "folders" {
            (found, trips) = truth.trips_among(&proposals(&home, "trips"));
        }
        let before = proposals(&home, card);
        let judged = before.iter().filter(|one| one["acceptable"] == true);
        let (good, bad): (Vec<_>, Vec<_>) = judged.partition(|one| truth.allows(card, one));
        println!(
            "{card}: {} right, wrong: {:?}",
            good.len(),
            Vec::from_iter(
                bad.iter()
                    .map(|one| format!("{} {}", one["title"], one["first"]))
            )
        );
        assert!(card != "copies" || bad.is_empty() && !good.is_empty());
        (right, all) = (right + good.len(), all + good.len() + bad.len());
        if home.json(["tidy", card, "--accept"])["photos"] != 0 {
            home.json(["undo"]);
            assert_eq!(proposals(&home, card), before);
        }
        accept_all(&home, card);
        assert!(
            proposals(&home, card)
                .iter()
                .all(|one| one["acceptable"] == false)
        );
        home.json(["tidy", card, "--dismiss"]);
    }
    println!("seed {seed}: {found} of {trips} trips, {right} of {all} proposals");
    home.json(["tidy", "stacks", "--dismiss"]);
    assert_eq!(home.json(["tidy"])["cards"], serde_json::json!([]));
    assert!(10 * right >= 9 * all);
    // One year has three trips, so a small family may miss one.
    assert!(trips - found <= trips.div_ceil(10));
}

/// What is true about each photo, by its id.
struct Truth(HashMap<String, Value>);

fn true_time(file: &Value) -> jiff::Timestamp {
    jiff::Timestamp::from_millisecond(file["taken_ms"].as_i64().unwrap()).unwrap()
}

impl Truth {
    fn read(folder: &Path) -> Self {
        let read = |path: &str| std::fs::read(folder.join(path)).unwrap();
        let mut files: Vec<Value> = serde_json::from_slice(&read("truth.json")).unwrap();
        // Of files with the same bytes, the one in a named folder stays.
        files.sort_by_key(|file| file["album"].is_string());
        Self(
            files
                .into_iter()
                .map(|file| {
                    (
                        hex::encode(Sha256::digest(read(file["path"].as_str().unwrap()))),
                        file,
                    )
                })
                .collect(),
        )
    }

    fn of(&self, id: &Value) -> &Value {
        &self.0[id.as_str().unwrap()]
    }

    /// How many trips are proposed with the right first and last day, and how many there are.
    fn trips_among(&self, proposals: &[Value]) -> (usize, usize) {
        let mut trips = BTreeMap::<u64, Vec<String>>::new();
        for file in self.0.values() {
            if let Some(trip) = file["trip"].as_u64() {
                trips
                    .entry(trip)
                    .or_default()
                    .push(true_time(file).to_string()[..10].to_owned());
            }
        }
        let is_on =
            |time: &Value, day: Option<&String>| time.as_str().unwrap().starts_with(day.unwrap());
        let is_proposed = |days: &&Vec<String>| {
            proposals.iter().any(|one| {
                is_on(&one["first"], days.iter().min()) && is_on(&one["last"], days.iter().max())
            })
        };
        (trips.values().filter(is_proposed).count(), trips.len())
    }

    /// A proposal is right if it is right for each of its photos: a time within ten minutes, a place within 5 km.
    fn allows(&self, card: &str, proposal: &Value) -> bool {
        let first = self.of(&proposal["photos"][0]["id"]);
        proposal["photos"].as_array().unwrap().iter().all(|photo| {
            let file = self.of(&photo["id"]);
            match card {
                "copies" => file["shot"] == self.of(&photo["keep"])["shot"],
                "clutter" => file["kind"] == proposal["reason"],
                "clocks" | "dates" => {
                    let guess = photo["taken_at"].as_str().unwrap();
                    match guess.parse::<jiff::Timestamp>() {
                        Ok(time) => time.as_second().abs_diff(true_time(file).as_second()) <= 600,
                        Err(_) => true_time(file).to_string().starts_with(guess),
                    }
                }
                "places" => [(0, "lat"), (1, "lon")].iter().all(|(at, name)| {
                    (photo["position"][at].as_f64().unwrap()
                        - file["position"][name].as_f64().unwrap())
                    .abs()
                        < 0.03
                }),
                "folders" => file["album"] == proposal["title"],
                _ => ["trip", "event"]
                    .iter()
                    .any(|key| !file[key].is_null() && file[key] == first[key]),
            }
        })
    }
}
