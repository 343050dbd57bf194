//! A library with random edits is exported and imported into an empty one. Every field of the API is the same there,
//! unless `docs/reference/exports.md` lists it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use harness::http::Client;
use harness::library::Household;
use harness::pictures::{put, sidecar, small, with_raw_and_video};
use harness::prng::Prng;
use harness::tools::project;
use serde_json::{Value, json};

use super::{export, ids, import, tag};

/// A seed that gives a position to a photo whose offset from UTC is unknown.
const PLACES_A_PHOTO_WITHOUT_OFFSET: u64 = 6_019_736_390_017_305_845;

/// The fields in the table of what does not come along.
fn listed() -> BTreeSet<String> {
    let page = fs::read_to_string(project("docs/reference/exports.md")).unwrap();
    let section = page
        .split_once("### What does not come along")
        .unwrap()
        .1
        .split("\n#")
        .next()
        .unwrap();
    let cells = section.lines().filter_map(|row| row.split('|').nth(2));
    cells
        .flat_map(|cell| cell.split('`').skip(1).step_by(2))
        .map(str::to_owned)
        .collect()
}

fn pick<T: Clone>(prng: &mut Prng, all: &[T]) -> T {
    all[prng.below(all.len() as u64) as usize].clone()
}

/// A random value for a field of a change.
fn value(field: &str, prng: &mut Prng, photos: &[String]) -> Value {
    let all = match field {
        "add_tags" | "remove_tags" => {
            json!([["Beach"], ["Trips/Crete & Co"], ["Trips"], ["חתונה", "a|b"]])
        }
        "add_albums" | "remove_albums" => json!([["Book"], ["Summer <2019>"]]),
        "add_people" | "remove_people" => json!([["Anna"], ["Jürgen O'Neil"]]),
        "caption" => json!(["", "Tea & <biscuits>\n\"outside\" 🎂"]),
        "title" => json!(["", "Five o'clock & <later>"]),
        "rating" => json!([0, 1, 5]),
        "favorite" | "hidden" | "archived" => json!([true, false]),
        "taken_at" => json!([
            "1965",
            "2019-07",
            "1980-05-17",
            "2019-07-12T10:20:30+05:30",
            "2019-07-12T11:20:30"
        ]),
        "position" => json!([null, [-35.5, -179.9], [53.55, 9.99]]),
        "fields" => json!([{ "Box": "a=b" }, { "Box": null }]),
        "adjustments" => {
            json!([{}, { "straighten": -3.5, "crop": [0.1, 0.2, 0.9, 1], "tone": { "black": 9, "white": 200, "gamma": 1.2 } },
                { "brightness": 10, "contrast": -20, "warmth": 30 }])
        }
        "order" => json!(["newest", "name", "manual"]),
        "cover" => json!(photos),
        "folder" => json!(["Gifts \"2020\"", null]),
        _ => panic!(
            "`{field}` is new: carry it in sidecars and add values here, or list it in docs/reference/exports.md"
        ),
    };
    pick(prng, all.as_array().unwrap())
}

/// Makes every kind of edit. The API's description says which fields there are.
fn edit_randomly(client: &Client, prng: &mut Prng, photos: &[String]) {
    let description = client.get("/openapi.json").is(200).json();
    let fields = |of: &str| -> Vec<String> {
        let all = description["components"]["schemas"][of]["properties"]
            .as_object()
            .unwrap()
            .keys();
        all.filter(|field| !listed().contains(&format!("{of}.{field}")))
            .cloned()
            .collect()
    };
    let send = |method: &str, route: &str, body: Value| {
        let answer = client.send(method, &format!("/api/v1/{route}"), &body);
        assert!(answer.status < 300, "{route} {body}: {}", answer.json());
    };
    let labels = json!({ "add_albums": ["Book"], "add_tags": ["Sea"], "add_people": ["Ann"] });
    send("POST", "fields", json!({ "name": "Box", "type": "text" }));
    send("POST", "edits", json!({ "query": "", "change": labels }));
    for _ in 0..3 {
        for field in fields("ChangeBody") {
            let ids = [pick(prng, photos), pick(prng, photos)];
            let value = value(&field, prng, photos);
            send(
                "POST",
                "edits",
                json!({ "ids": ids, "group": true, "change": { field: value } }),
            );
        }
        send(
            "POST",
            "rotate",
            json!({ "ids": [pick(prng, photos)], "group": true, "degrees": 90 }),
        );
        send(
            "POST",
            "shift",
            json!({ "ids": [pick(prng, photos)], "group": true, "seconds": 3600 }),
        );
    }
    send("POST", "undo", json!({}));
    send("PATCH", "tags/Sea", json!({ "name": "Trips/Sea" }));
    send("PATCH", "people/Ann", json!({ "name": "Annika" }));
    for album in ["Book", "Best"] {
        send(
            "POST",
            "edits",
            json!({ "ids": photos[2..], "group": true, "change": { "add_albums": [album] } }),
        );
        for field in fields("AlbumChange") {
            let value = value(&field, prng, photos);
            send(
                "PATCH",
                &format!("albums/{album}/settings"),
                json!({ field: value }),
            );
        }
    }
    send(
        "POST",
        "albums/Book/reorder",
        json!({ "ids": photos[2..5], "before": photos[photos.len() - 1] }),
    );
}

/// Every field of all photos and albums that is not listed.
fn seen(client: &Client, photos: &[String]) -> BTreeMap<String, Value> {
    let mut all = BTreeMap::new();
    let listed = listed();
    let mut add = |of: &str, record: &Value| {
        let fields = record
            .as_object()
            .unwrap()
            .iter()
            .filter(|(field, _)| !listed.contains(&format!("{of}.{field}")));
        all.extend(
            fields.map(|(field, value)| (format!("{field} of {}", record["name"]), value.clone())),
        );
    };
    for id in photos {
        let mut record = client.get(&format!("/api/v1/photos/{id}")).is(200).json();
        record["position"] = json!([0, 1].map(|at| {
            record["position"][at]
                .as_f64()
                .map(|degrees| format!("{degrees:.6}"))
        }));
        add("PhotoRecord", &record);
    }
    for mut album in client.get("/api/v1/albums").json()["albums"]
        .as_array()
        .unwrap()
        .clone()
    {
        let name: String = album["name"]
            .as_str()
            .unwrap()
            .bytes()
            .map(|byte| format!("%{byte:02X}"))
            .collect();
        let page = client
            .get(&format!("/api/v1/albums/{name}/photos"))
            .is(200)
            .json();
        album["photos"] = page["photos"]
            .as_array()
            .unwrap()
            .iter()
            .map(|photo| photo["name"].clone())
            .collect();
        album["cover"] = album["cover"]["id"].clone();
        add("AlbumBody", &album);
    }
    all
}

#[test]
fn an_imported_export_shows_the_same_except_what_the_documentation_lists() {
    let mut seeds = harness::size(Prng::new(1), Prng::seeded());
    let random = (0..harness::size(2, 30)).map(|_| seeds.below(u64::MAX));
    for seed in random.chain([PLACES_A_PHOTO_WITHOUT_OFFSET]) {
        let old = Household::found();
        let new = Household::found();
        let prng = &mut Prng::new(seed);
        let folder = old.sample("in", 5);
        tag(
            &folder,
            "-r -Subject=Beach -PersonInImage=Anna -Rating=3 -ImageDescription=Inside",
        );
        for (ending, bytes) in with_raw_and_video(prng, 3) {
            put(&folder.join(format!("live.{ending}")), &bytes);
        }
        put(&folder.join("undated.png"), &small(prng));
        put(&folder.join("scan.png"), &small(prng));
        put(
            &folder.join("scan.png.xmp"),
            &sidecar("exif:DateTimeOriginal", "2019-07-12T10:20:30"),
        );
        import(&old, &folder);
        let mut photos = ids(&old, "");
        photos.sort();
        let _nodes = [old.serve(), new.serve()];
        edit_randomly(&old.at_socket(), prng, &photos);
        assert_eq!(
            export(&old, "out", "--originals --sidecars")["exported"],
            photos.len()
        );
        import(&new, &old.folder("out"));
        let [before, after] = [&old, &new].map(|home| seen(&home.at_socket(), &photos));
        let differing = before
            .keys()
            .chain(after.keys())
            .filter(|key| before.get(*key) != after.get(*key));
        let differing: BTreeSet<_> = differing
            .map(|key| {
                format!(
                    "{key}: {} became {}",
                    json!(before.get(key)),
                    json!(after.get(key))
                )
            })
            .collect();
        assert!(differing.is_empty(), "seed {seed}: {differing:#?}");
    }
}
