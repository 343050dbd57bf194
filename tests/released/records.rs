//! Photos' records as the release showed them, compared with what is shown now.

use std::fs;
use std::path::PathBuf;

use harness::library::Household;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::release::Release;

/// Where `today` lacks something of `released` or says something else. More fields are fine.
pub fn differences(at: &str, released: &Value, today: &Value) -> Vec<String> {
    match (released, today) {
        (Value::Object(released), Value::Object(today)) => {
            let fields = released.iter().flat_map(|(name, value)| {
                let at = format!("{at}.{name}");
                match today.get(name) {
                    Some(now) => differences(&at, value, now),
                    None => vec![format!("{at}: is missing, was {value}")],
                }
            });
            fields.collect()
        }
        (Value::Array(released), Value::Array(today)) if released.len() == today.len() => {
            let items = released.iter().zip(today).enumerate();
            let items =
                items.flat_map(|(n, (then, now))| differences(&format!("{at}[{n}]"), then, now));
            items.collect()
        }
        // The wording of a place may change, but it ends with the country.
        (Value::String(then), Value::String(now))
            if at.ends_with(".place") && then.rsplit(", ").next() == now.rsplit(", ").next() =>
        {
            Vec::new()
        }
        _ if released == today => Vec::new(),
        _ => vec![format!("{at}: was {released}, is {today}")],
    }
}

/// The update applies a caption that was held for a link, which `level_five.rs` tests. This takes it out again.
pub fn without_held_caption(record: &Value, today: &mut Value) {
    if today["caption"] == "Not for visitors" {
        for field in ["caption", "state"] {
            today[field] = record[field].clone();
        }
    }
}

/// Checks every record of the release; `adapt` takes out of today's what has to be different.
pub fn all_are_as_released(
    release: &Release,
    home: &Household,
    adapt: impl Fn(&Value, &mut Value),
) {
    let faults: Vec<_> = release
        .records()
        .iter()
        .flat_map(|(id, record)| {
            let shown = home.run(["show", id, "--json"]);
            if shown.code != Some(0) {
                return vec![format!("{id}: {}", shown.stderr)];
            }
            let mut today = shown.json();
            without_held_caption(record, &mut today);
            adapt(record, &mut today);
            differences(id, record, &today)
        })
        .collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Checks that no edit of these photos is pending, as some were in the release's library.
pub fn all_are_decided(release: &Release, home: &Household) {
    for id in release.records().keys() {
        assert_eq!(home.json(["show", id])["state"], "committed", "{id}");
    }
}

/// Takes out of a record what later blocks and devices add: its height, who else holds the original, and the decision
/// on a pending edit.
pub fn without_what_came_later(before: &Value, record: &mut Value) {
    record["as_of"] = before["as_of"].clone();
    if before["state"] == "pending" {
        record["state"] = before["state"].clone();
    }
    // The photo itself was pending. These values come from the block that adds it.
    if before["block"].is_null() {
        for name in ["block", "added_at", "replicas"] {
            record[name] = before[name].clone();
        }
    }
    let known = |one: &Value| {
        let mut replicas = before["replicas"].as_array().unwrap().iter();
        replicas.any(|then| then["device"] == one["device"])
    };
    record["replicas"].as_array_mut().unwrap().retain(known);
}

/// The same on a new device, which shows faces only once it has copied or computed the findings.
pub fn on_a_new_device(before: &Value, record: &mut Value) {
    without_what_came_later(before, record);
    if record["faces"].is_null() {
        record["faces"] = before["faces"].clone();
    }
}

/// Checks that every original is kept, with the bytes that it is named for. Only the device that left a file in place
/// has that file beside its library.
pub fn all_originals_are_whole(release: &Release, home: &Household) {
    for (id, record) in release.records() {
        let name = record["name"].as_str().unwrap();
        let places = [home.blob(&id), home.folder("in-place").join(name)];
        let is_kept = places.iter().any(|path| is_whole(path, &id));
        assert!(is_kept, "{id} is not what it was");
    }
}

/// Whether the file has the bytes that an original with this id has.
pub fn is_whole(path: &PathBuf, id: &str) -> bool {
    fs::read(path).is_ok_and(|bytes| hex::encode(Sha256::digest(bytes)) == id)
}

#[test]
fn differences_list_missing_or_changed_fields_and_allow_new_ones() {
    let released = json!({ "tags": ["a"], "place": { "name": "Chania" }, "rating": 3 });
    let more =
        json!({ "tags": ["a"], "place": { "name": "Chania", "id": 1 }, "rating": 3, "x": 1 });
    assert_eq!(differences("1", &released, &more), [""; 0]);
    let less = json!({ "tags": ["a", "b"], "place": {}, "rating": null });
    let expected = [
        r#"1.place.name: is missing, was "Chania""#,
        "1.rating: was 3, is null",
        r#"1.tags: was ["a"], is ["a","b"]"#,
    ];
    assert_eq!(differences("1", &released, &less), expected);
}
