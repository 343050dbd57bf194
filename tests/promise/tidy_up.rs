//! A device imports an unsorted folder, and accepts what is proposed for it.

use std::collections::{HashMap, HashSet};

use harness::pictures::put;
use harness::scenes::series;
use serde_json::{Value, json};

use crate::promises::Photo;
use crate::step::PlannedStep;
use crate::ways::{accepted, import};
use crate::world::{World, sha256, text};

impl World {
    /// `None` if the device refuses it.
    pub fn tidy_up(&mut self, step: &PlannedStep, at: usize) -> Option<String> {
        let device = &self.devices[at];
        let folder = self.dir.path().join(format!("Outing {}", step.number));
        let sample = self.dir.path().join(format!("sample {}", step.number));
        device.home.json([
            "sample",
            "--mess",
            "--count=40",
            "--pixels=9000",
            "--seed",
            &step.roll.to_string(),
            "--to",
            &sample.to_string_lossy(),
        ]);
        let truth: Vec<Value> =
            serde_json::from_slice(&std::fs::read(sample.join("truth.json")).unwrap()).unwrap();
        let pick = |has_gps: bool, has_clock: bool, nth: usize| {
            let mut shots = HashSet::new();
            let mut files = truth.iter().filter(|file| {
                let fits = file["has_gps"] == has_gps && file["clock_ms"].is_number() == has_clock;
                fits && (file["kind"] == "photo" || !has_clock)
                    && shots.insert(file["scene"].as_u64())
            });
            std::fs::read(sample.join(text(&files.nth(nth)?["path"]))).ok()
        };
        let located = pick(true, true, 0)?;
        let scan = pick(false, false, 0)?;
        let files = [
            ("a.jpg", [&located[..], b"notes"].concat()),
            ("a - Copy.jpg", located),
            ("b.jpg", pick(false, true, 0)?),
            ("c.jpg", scan.clone()),
            ("d.jpg", pick(false, true, 1)?),
            ("e.jpg", pick(true, true, 1)?),
            ("f.jpg", pick(true, true, 2)?),
            ("g.jpg", pick(true, true, 3)?),
        ];
        for (name, bytes) in &files {
            put(&folder.join(name), bytes);
        }
        import(device, &folder)?;
        put(&folder.join("1985/c.jpg"), &scan);
        import(device, &folder);
        let first = self.photos.len();
        let device = device.id.clone();
        for (nth, (_, bytes)) in files.into_iter().enumerate() {
            self.photos.push(Photo {
                safe: true,
                imported_on: [device.clone()].into(),
                is_unwanted: nth == 1,
                ..Photo::new(step.number * 10 + nth, sha256(&bytes), bytes)
            });
        }
        // All but the copy and the scan are from a trip of two days.
        for (nth, time) in [
            (0, "05T12"),
            (2, "05T12"),
            (4, "05T18"),
            (5, "06T10"),
            (6, "06T11"),
            (7, "06T12"),
        ] {
            let mut change =
                json!({ "taken_at": format!("{}-08-{time}:00:00+02:00", 1500 + step.number) });
            if ![2, 4].contains(&nth) {
                change["position"] = json!([43.77, 11.25]);
            }
            self.edit(at, first + nth, &change);
        }
        self.devices[at].owes = true;
        let numbers: HashMap<_, _> = (first..self.photos.len())
            .map(|photo| (self.photos[photo].id.clone(), photo))
            .collect();
        for (card, changed, photo, field, value) in [
            ("copies", "trash", 1, "trashed", json!(true)),
            ("dates", "taken_at", 3, "taken_guess", json!("folder")),
            (
                "places",
                "position",
                2,
                "position_guess",
                json!("neighbours"),
            ),
            ("trips", "add_albums", 4, "position", Value::Null),
        ] {
            let device = &self.devices[at];
            let cards = accepted(
                device
                    .client()
                    .get(&format!("/api/v1/tidy?card={card}&limit=1000")),
            )?
            .json();
            let own = cards["cards"][0]["proposals"]
                .as_array()?
                .iter()
                .find(|one| {
                    numbers.contains_key(&text(&one["photos"][0]["id"]))
                        && one["acceptable"] == true
                })?;
            let mut answer = json!({ "card": card, "answer": "accept", "proposals": [own["id"]] });
            if card == "trips" && step.roll.is_multiple_of(2) {
                // The person lets the trip begin a day earlier, on which nobody took a photo.
                answer["first_day"] = json!(format!("{}-08-04", 1500 + step.number));
            }
            accepted(device.ask("POST", "/api/v1/tidy?share=yes", &answer))?;
            assert_eq!(self.record(at, first + photo)[field], value);
            if card == "trips" && own["count"] == 6 {
                assert_eq!(self.record(at, first + photo)["place"], "Tuscany, Italy");
            }
            let author = device.id.clone();
            let new = if card == "trips" {
                json!([own["title"]])
            } else {
                json!(true)
            };
            self.acknowledged(
                first + photo,
                &author,
                "changed",
                json!({ "accepted": true, changed: new }),
            );
        }
        if step.roll.is_multiple_of(3) {
            self.keep_best_shot(step, at)?;
        }
        Some(format!("{} tidies up a folder", self.devices[at].name))
    }

    /// Imports two shots of one moment, and accepts that the one which is no favourite goes to the trash.
    fn keep_best_shot(&mut self, step: &PlannedStep, at: usize) -> Option<()> {
        let folder = self.dir.path().join(format!("Moment {}", step.number));
        let minute = format!(
            "2001:01:01 {:02}:{:02}",
            step.number / 30 % 24,
            step.number % 30 * 2
        );
        let shots = Vec::from_iter(series(step.number as u64, 2, &minute));
        for (take, bytes) in shots.iter().enumerate() {
            put(&folder.join(format!("{take}.jpg")), bytes);
        }
        import(&self.devices[at], &folder)?;
        let (best, author) = (self.photos.len(), self.devices[at].id.clone());
        for (take, bytes) in shots.into_iter().enumerate() {
            self.photos.push(Photo {
                safe: true,
                imported_on: [author.clone()].into(),
                is_unwanted: take == 1,
                ..Photo::new(step.number * 10 + 8 + take, sha256(&bytes), bytes)
            });
        }
        self.edit(at, best, &json!({ "favorite": true }));
        let device = &self.devices[at];
        let cards = accepted(device.client().get("/api/v1/tidy?card=stacks&limit=1000"))?.json();
        let mut proposals = cards["cards"][0]["proposals"].as_array()?.iter();
        let own = proposals.find(|one| one["photos"][0]["id"] == self.photos[best + 1].id)?;
        let answer = json!({ "card": "stacks", "answer": "accept", "proposals": [own["id"]] });
        accepted(device.ask("POST", "/api/v1/tidy?share=yes", &answer))?;
        let trashed = [best, best + 1].map(|photo| self.record(at, photo)["trashed"].clone());
        assert_eq!(trashed, [false, true]);
        self.acknowledged(
            best + 1,
            &author,
            "changed",
            json!({ "accepted": true, "trash": true }),
        );
        Some(())
    }
}
