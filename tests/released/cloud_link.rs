//! A link that version 0.5 has put into a cloud. The PC has no credentials here, so it never asks that cloud.

use harness::house;
use serde_json::json;

use crate::situation::Situation;

/// 9 January 2027, on which the link still works.
const DAY_AFTER: i64 = 1_799_496_000;

#[test]
fn the_link_is_still_listed_and_loses_a_photo_that_is_hidden() {
    let pc = Situation("cloud_link_0_5").updated("library");
    let node = pc.serve_at_time(DAY_AFTER).unwrap();
    house::settle();
    let link = || {
        let links = node.client().get("/api/v1/links").is(200).json();
        let link = &links["cloud"]["links"][0];
        json!([
            link["title"],
            link["photos"],
            link["state"],
            link["photos_to_remove"]
        ])
    };
    assert_eq!(link(), json!(["Lake", 2, "open", 0]));

    let found = pc.json(["search", "album:Lake"]);
    let photo = found["photos"][0]["id"].as_str().unwrap();
    pc.json(["edit", photo, "--hide", "on"]);
    house::settle();
    assert_eq!(link(), json!(["Lake", 2, "open", 1]));
    assert_eq!(pc.ask_node("/api/v1/ledger")["links_to_clean"], 1);
}
