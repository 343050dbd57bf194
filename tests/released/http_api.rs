//! The HTTP API of version 0.5, compared with the one that is served now.

mod breaks;
mod schemas;

use harness::library::Household;

use crate::release::FIFTH;

#[test]
fn every_route_and_field_of_the_release_is_still_there() {
    let home = Household::found();
    let node = home.serve();
    let today = node.client().get("/openapi.json").is(200).json();
    let released = serde_json::from_str(&FIFTH.text("openapi.json")).unwrap();
    let mut breaks = breaks::between(&released, &today);
    // No program fails because a message is never sent any more.
    breaks.retain(|line| !(line.contains("said") && line.ends_with("\" is gone")));
    // These are still accepted, and have no effect. Only a person's choice of photos is published.
    let ignored = [
        "query parameter share: is gone",
        "query parameter hold: is gone",
    ];
    breaks.retain(|line| {
        !ignored.iter().any(|end| line.ends_with(end)) && !line.ends_with("\"shown\" is gone")
    });
    assert!(
        breaks.is_empty(),
        "programs written for the release would fail:\n{}",
        breaks.join("\n")
    );
}
