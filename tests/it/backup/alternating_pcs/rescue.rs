//! One PC takes a photo out of the trash, and the other deletes it for good without knowing that.

use std::fs;

use harness::house;

use super::family::{Family, agree, backed_up, ledger};

/// The PC that rescues has no originals, and its edits are ordered last.
fn the_photo_survives(does_the_other_keep_it: bool) {
    let mut family = Family::with_folder();
    let nodes = family.meet();
    let id = family.import(&nodes[0]);
    family.expect_all(1, &nodes[1]);
    let devices = nodes
        .each_ref()
        .map(|node| ledger(node)["device"]["id"].as_str().unwrap().to_owned());
    let purging = usize::from(devices[1] < devices[0]);
    let rescuing = 1 - purging;
    family.pcs[0]
        .run(["edit", &id, "--trash", "on"])
        .succeeded();
    nodes.iter().for_each(backed_up);
    for pc in (0..2).filter(|pc| *pc == rescuing || !does_the_other_keep_it) {
        family.pcs[pc]
            .run([
                "household",
                "--placement",
                &format!("{}=on-demand", devices[pc]),
                "--yes",
            ])
            .succeeded();
        house::settle();
        assert!(
            !family.pcs[pc].blob(&id).exists(),
            "the original is dropped"
        );
    }
    agree(&nodes);
    for node in nodes {
        node.terminate();
    }
    if does_the_other_keep_it {
        fs::remove_dir_all(&family.folder).unwrap();
    }
    family.pcs[rescuing]
        .run(["edit", &id, "--trash", "off"])
        .succeeded();
    family.pcs[purging]
        .run(["purge", &id, "--last-copy", &id, "--yes"])
        .succeeded();

    let nodes = [family.start(0), family.start(1)];
    agree(&nodes);
    family.pcs[purging].finds("", 1);
    let original = format!("/api/v1/photos/{id}/original");
    assert_eq!(
        nodes[rescuing].client().get(&original).status,
        200,
        "the original can be read"
    );
}

#[test]
fn a_rescued_photo_comes_back_from_the_backup() {
    the_photo_survives(false);
}

#[test]
fn a_purge_waits_for_the_edits_of_a_pc_that_has_just_connected() {
    the_photo_survives(true);
}
