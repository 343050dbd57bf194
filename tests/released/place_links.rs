//! Version 0.2 named a photo's place after the nearest town. A link on a place that it has made shows no older photo
//! that today's names would add, until somebody agrees.

use harness::house;
use harness::pictures::small;
use harness::prng::Prng;
use serde_json::json;

use crate::situation::{Situation, id_of};

const PLACE_LINK: Situation = Situation("place_link_0_2");

#[test]
fn after_the_update_a_link_shows_what_it_showed_and_new_photos() {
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

    // The new photo is from the same place as one that waits.
    let waiting = id_of(&pc, "rome-north.jpg");
    let position = json!({ "position": pc.json(["show", &waiting])["position"] });
    let picture = small(&mut Prng::new(1));
    let new = client.ask("POST", "/api/v1/files?name=new.png", &[], &picture);
    let new = new.is(201).json();
    let path = format!("/api/v1/photos/{}?share=yes", new["id"].as_str().unwrap());
    let _ = client.send("PATCH", &path, &position).is(200);
    house::settle();
    assert_eq!(shown(), 2);
    assert_eq!(
        review(),
        Some(json!({ "name": "Rome", "search": "place:Rome", "waiting": 3 }))
    );

    let search = json!({ "search": "place:Rome" });
    let _ = client
        .send("PATCH", "/api/v1/albums/Rome/settings", &search)
        .is(200);
    house::settle();
    assert_eq!((shown(), review()), (5, None));
}
