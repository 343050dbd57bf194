//! The HTTP API of the release, compared with the one that is served now.

mod breaks;
mod schemas;

use harness::library::Household;

use crate::release::{Release, for_each_release};

for_each_release!(every_route_and_field_of_the_release_is_still_there);

fn every_route_and_field_of_the_release_is_still_there(release: &Release) {
    let home = Household::found();
    let node = home.serve();
    let today = node.client().get("/openapi.json").is(200).json();
    let released = serde_json::from_str(&release.text("openapi.json")).unwrap();
    let breaks = breaks::between(&released, &today);
    assert!(
        breaks.is_empty(),
        "programs written for the release would fail:\n{}",
        breaks.join("\n")
    );
}
