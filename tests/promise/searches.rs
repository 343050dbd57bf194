//! Searches agree with a plain reading of the catalogue: each photo that fits is found once, and no other.

use std::collections::BTreeMap;

use harness::house;
use harness::http::Client;
use harness::library::ran;
use harness::pictures::put;
use serde_json::Value;

use crate::photos::change;
use crate::step::PlannedStep;
use crate::ways::import;
use crate::world::{World, text, until};

/// The record of each photo that a device knows, by id.
pub type Records = BTreeMap<String, Value>;

/// A query, and whether a record fits it.
type Question = (&'static str, fn(&Value) -> bool);

const QUESTIONS: [Question; 4] = [
    ("is:trashed", |record| record["trashed"] == true),
    ("-is:trashed", |record| record["trashed"] == false),
    ("is:favorite", |record| {
        record["trashed"] == false && record["favorite"] == true
    }),
    ("has:caption", |record| {
        record["trashed"] == false && !text(&record["caption"]).is_empty()
    }),
];

/// Photos of the import before a restart.
const RESTART_PHOTOS: usize = 8;

impl World {
    /// Short commands end while the index still merges, so the next start finds that work undone.
    pub fn restart(&mut self, step: &PlannedStep) -> Option<String> {
        let at = self.one_that_is_on(step.roll)?;
        let folder = self.dir.path().join(format!("restart {}", step.number));
        let photos: Vec<_> = (0..RESTART_PHOTOS)
            .map(|nth| self.new_picture(step, nth))
            .collect();
        for &photo in &photos {
            put(
                &folder.join(format!("{photo}.png")),
                &self.photos[photo].bytes,
            );
        }
        import(&self.devices[at], &folder)?;
        let device = &mut self.devices[at];
        device.owes = true;
        for &photo in &photos {
            self.photos[photo].safe = true;
            self.photos[photo].imported_on.insert(device.id.clone());
        }
        self.check_searches(at);

        let device = &mut self.devices[at];
        house::switch_off(device.on.take()?.0);
        let (tagged, others) = photos.split_at(RESTART_PHOTOS / 2);
        let ids = tagged.iter().map(|&photo| &self.photos[photo].id);
        ran(device
            .home
            .command(["edit", "--add-tag", "restart"])
            .args(ids))
        .succeeded();
        device.home.run(["search", "tag:restart"]).succeeded();
        device.start();
        let edited = self.edit(at, others[0], &change(step));
        Some(format!(
            "after an import, short commands and a restart, {edited}"
        ))
    }

    /// The index follows the catalogue a moment later, so only a difference that stays is a fault.
    pub fn check_searches(&mut self, at: usize) {
        let device = &mut self.devices[at];
        let Some((_, client)) = &device.on else {
            return;
        };
        if !device.has_news && difference(client, &device.records).is_none() {
            return;
        }
        device.has_news = false;
        let what = format!("the searches of {} agree with its catalogue", device.name);
        until(&what, || {
            let read = |id: &String| {
                let answer = client.get(&format!("/api/v1/photos/{id}"));
                (answer.status == 200).then(|| (id.clone(), answer.json()))
            };
            let records = self.photos.iter().filter_map(|photo| read(&photo.id));
            device.records = records.collect();
            difference(client, &device.records)
        });
    }
}

fn difference(client: &Client, records: &Records) -> Option<String> {
    QUESTIONS.iter().find_map(|(query, fits)| {
        let path = format!("/api/v1/search?q={query}%20-is:hidden&limit=1000");
        let results = client.get(&path).is(200).json();
        let hits = results["photos"].as_array().expect("a list of photos");
        let mut found: Vec<_> = hits.iter().map(|hit| text(&hit["id"])).collect();
        found.sort();
        let is_listed = |record: &Value| {
            record["purged"] != true
                && record["hidden"] != true
                && record["current_version"].is_null()
        };
        let fitting = records
            .iter()
            .filter(|(_, record)| is_listed(record) && fits(record));
        let expected: Vec<_> = fitting.map(|(id, _)| id.clone()).collect();
        let is_right = found == expected && results["total"] == expected.len();
        (!is_right).then(|| format!("{query} finds {found:?}, and these fit: {expected:?}"))
    })
}
