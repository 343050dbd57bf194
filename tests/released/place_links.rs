//! Version 0.2 named a photo's place after the nearest town. A link on a place that it has made shows no photo that
//! today's names would add, until somebody shares it.

use harness::house;
use serde_json::json;

use crate::situation::Situation;

const PLACE_LINK: Situation = Situation("place_link_0_2");

#[test]
fn after_the_update_a_link_shows_what_it_showed_until_more_is_shared() {
    let pc = PLACE_LINK.updated("library");
    let node = pc.serve();
    house::settle();
    let client = node.client();
    let shown = || PLACE_LINK.visited(&node, "Rome").unwrap().len();
    let review = || {
        let reviews = client.get("/api/v1/place-reviews").is(200).json();
        let mut albums = reviews["albums"].as_array().unwrap().iter();
        albums.find(|album| album["name"] == "Rome").cloned()
    };
    assert_eq!(shown(), 1);
    assert_eq!(
        review(),
        Some(json!({ "name": "Rome", "search": "place:Rome", "waiting": 3 }))
    );

    let search = json!({ "search": "place:Rome" });
    let _ = client
        .send("PATCH", "/api/v1/albums/Rome/settings", &search)
        .is(200);
    house::settle();
    assert_eq!((shown(), review()), (1, None));
    pc.json(["held", "apply", "--album", "Rome"]);
    assert_eq!(shown(), 4);
}
