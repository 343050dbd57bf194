//! A change of place names adds no photo to a link until somebody shares it.

use std::collections::BTreeSet;

use harness::http::Client;
use harness::library::{Household, Node};
use serde_json::json;

use super::lake::unshared;
use super::{Visitor, link};
use crate::library::adjustments::{change, gradient, upload};

const HOME: [f64; 2] = [53.556, 9.805];
const TIMES_SQUARE: [f64; 2] = [40.758, -73.9855];

fn taken_at(client: &Client, blue: u8, position: [f64; 2]) -> String {
    let id = upload(client, "photo.jpg", &gradient(blue));
    assert_eq!(
        change(client, &id, &json!({ "position": position })).status,
        200
    );
    id
}

fn set_search(client: &Client, search: &str) {
    let _ = client
        .send(
            "PATCH",
            "/api/v1/albums/Lake/settings",
            &json!({ "search": search }),
        )
        .is(200);
}

fn share(home: &Household, node: &Node, search: &str) -> String {
    home.json(["albums", "add", "Lake"]);
    set_search(&node.client(), search);
    link(home, node, json!({})).0
}

#[track_caller]
fn sees(visitor: &Visitor, ids: &[&String]) {
    assert_eq!(
        BTreeSet::from_iter(&visitor.ids()),
        ids.iter().copied().collect()
    );
}

#[test]
fn an_own_place_brings_photos_into_an_album_and_into_its_link_only_when_they_are_shared() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let old = taken_at(&client, 10, HOME);
    let visitor = Visitor::of(&node, &share(&home, &node, "cabin"), None);
    let place = json!({ "name": "The cabin", "position": HOME, "radius_m": 200 });
    let _ = client.send("POST", "/api/v1/own-places", &place).is(200);
    client
        .send("POST", "/api/v1/own-places", &place)
        .is_problem(409, "place_taken");
    let new = taken_at(&client, 60, HOME);

    sees(&visitor, &[]);
    assert_eq!(visitor.photo(&old, "small").status, 404);
    set_search(&client, "cabin");
    sees(&visitor, &[]);
    assert_eq!(home.json(["held", "apply", "--all"])["changes"], 2);
    sees(&visitor, &[&old, &new]);
    let page = visitor.ask("GET", "/photos", b"").json().to_string();
    assert!(!page.contains("cabin"), "{page}");
}

#[test]
fn photos_of_an_excluded_place_stay_out_when_its_name_is_undone_or_removed() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let private = taken_at(&client, 10, HOME);
    let public = taken_at(&client, 60, TIMES_SQUARE);
    let visitor = Visitor::of(&node, &share(&home, &node, "is:video"), None);
    let place = json!({ "name": "Home", "position": HOME, "radius_m": 200 });
    let _ = client.send("POST", "/api/v1/own-places", &place).is(200);
    set_search(&client, "-place:home");
    home.json(["held", "apply", "--all"]);
    assert_eq!(
        home.json(["show", &private])["place"],
        "Home, Hamburg, Germany"
    );

    assert_eq!(home.json(["undo"])["label"]["to"], "Home");
    assert_eq!(home.json(["show", &private])["place"], "Hamburg, Germany");
    sees(&visitor, &[&public]);
    let _ = client.ask("POST", "/api/v1/redo", &[], b"").is(200);
    home.finds("place:home", 1);
    assert_eq!(unshared(&home), json!([]));

    let _ = client
        .ask("DELETE", "/api/v1/own-places/Home", &[], b"")
        .is(200);
    taken_at(&client, 110, HOME);
    sees(&visitor, &[&public]);
    let new = json!(["new", { "add_albums": ["Lake"] }]);
    assert_eq!(unshared(&home), json!([new, new]));
}

#[test]
fn a_link_to_a_person_shows_nobody_else_once_her_photos_are_gone() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let edit = |id: &str, values| assert_eq!(change(&client, id, &values).status, 200);
    let anna = taken_at(&client, 10, HOME);
    let anne = taken_at(&client, 60, HOME);
    edit(&anna, json!({ "add_people": ["Anna"] }));
    edit(&anne, json!({ "add_people": ["Anne"] }));
    let visitor = Visitor::of(&node, &share(&home, &node, "Anna"), None);
    sees(&visitor, &[&anna]);
    for gone in ["trash", "hidden"] {
        edit(&anna, json!({ gone: true }));
        sees(&visitor, &[]);
        assert_eq!(unshared(&home), json!([]));
        home.json(["undo"]);
        home.json(["held", "apply", "--all"]);
        sees(&visitor, &[&anna]);
    }
    let _ = client
        .send("PATCH", "/api/v1/people/Anna", &json!({ "name": "Oma" }))
        .is(200);
    sees(&visitor, &[]);
}
