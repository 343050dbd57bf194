//! Version 0.5 held changes that a link would have shown. The update applies them at home, and they are not shared yet.

use harness::house;
use serde_json::{Value, json};

use crate::situation::Situation;

const HELD: Situation = Situation("held_0_5");
const ADOPTED: Situation = Situation("adopted_0_5");

/// Whether a difference from the answers of 0.5 is one that the tests here and in `place_links.rs` are about. What
/// visitors get is never among them.
pub fn is_changed_by_update(situation: Situation, fault: &str) -> bool {
    let (path, _) = fault.split_once(": ").unwrap();
    let parts = Vec::from_iter(path.split(['.', '[']));
    matches!(
        (situation.0, &parts[1..]),
        ("held_0_5" | "adopted_0_5" | "place_link_0_2", ["held", ..])
            | ("held_0_5" | "adopted_0_5", ["history", _])
            | ("held_0_5", ["photos", _, "caption" | "tags"])
            | ("adopted_0_5", ["photos", _, "albums"])
    )
}

/// What waits after the update, sorted.
fn waiting(situation: Situation, at_home: &[(&str, u64)]) -> Vec<Value> {
    let pc = situation.updated("library");
    let _node = pc.serve();
    house::settle();
    for (query, count) in at_home {
        pc.finds(query, *count);
    }
    let all = pc.json(["held"]);
    let changes = all["changes"].as_array().unwrap().iter();
    let mut changes = Vec::from_iter(changes.map(|one| json!([one["why"], one["change"]])));
    changes.sort_by_key(Value::to_string);
    changes
}

#[test]
fn held_captions_and_tags_are_at_home_and_not_shared_yet() {
    let caption = json!(["differs", { "caption": "Not for visitors" }]);
    let joined = json!(["new", { "add_albums": ["Best"] }]);
    assert_eq!(
        waiting(HELD, &[("\"not for visitors\"", 1), ("tag:best", 1)]),
        [caption, joined]
    );
}

#[test]
fn the_unhiding_of_another_branch_still_waits_and_its_photo_is_not_shared_yet() {
    assert_eq!(
        waiting(ADOPTED, &[("is:hidden", 1)]),
        [
            json!(["new", { "add_albums": ["Lake"] }]),
            json!([null, { "hidden": false }])
        ]
    );
}
