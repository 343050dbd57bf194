//! What releases store since the third beside the values in photos' records: hiding, answers to proposals, phones of
//! family members, and the small files of a device.

use harness::http::Client;

use crate::release::{FIFTH, FOURTH, Release, THIRD};

const RELEASES: [Release; 3] = [THIRD, FOURTH, FIFTH];

#[test]
fn a_family_phone_sees_photos_but_not_the_hidden_one() {
    for release in RELEASES {
        let home = release.stored();
        let found = home.json(["search", "is:hidden"]);
        let hidden = found["photos"][0]["id"].as_str().unwrap();
        let node = home.serve();
        let phone = Client::new(node.api(), Some(&release.secret("family_phone")));
        let status = |id: &str| phone.get(&format!("/api/v1/photos/{id}")).status;
        assert_eq!(status(release.photo), 200);
        assert_eq!(status(hidden), 404);
    }
}

#[test]
fn dismissed_proposals_are_not_made_again() {
    for release in RELEASES {
        let proposed = release.stored().json(["tidy"]);
        let cards = proposed["cards"].as_array().unwrap().iter();
        let names: Vec<_> = cards.map(|card| card["card"].as_str().unwrap()).collect();
        // The albums for folders were dismissed. Nobody has answered the proposal about `note.txt`.
        assert_eq!(names, ["clutter"], "{proposed}");
    }
}

#[test]
fn the_upload_limit_and_the_updated_folder_are_kept() {
    for release in RELEASES {
        let home = release.stored();
        assert_eq!(home.json(["transfers"])["upload_limit"], 6_250_000);
        let _node = home.serve();
        let folders = home.ask_node("/api/v1/exports/folders");
        assert_eq!(folders["folders"][0]["path"], "/srv/miller-family/Copy");
    }
}

#[test]
fn the_replaced_recovery_key_is_the_current_one() {
    for release in RELEASES {
        let printed = release.stored().json(["recovery-key"]);
        assert_eq!(printed["recovery_key"], release.text("recovery.key").trim());
    }
}
