//! Two PCs that work on a shared album without knowing of each other. Visitors get less, and never more.

use harness::house::{self, minutes};
use harness::library::Household;
use harness::pictures::Shot;
use serde_json::json;

use super::lake::{caption, file, import, unshared};
use super::{Visitor, link};

#[test]
fn a_photo_that_one_pc_shares_and_the_other_takes_away_is_not_on_the_link() {
    let ways: [&[&[&str]]; 4] = [
        &[&["held", "discard", "--all"]],
        &[&["edit", "b.png", "--yes", "--remove-album", "Lake"]],
        &[&["edit", "b.png", "--yes", "--trash", "on"]],
        &[&["edit", "b.png", "--yes", "--hide", "on"], &["undo"]],
    ];
    for (way, sharer) in ways.into_iter().flat_map(|way| [(way, 0), (way, 1)]) {
        let [(one, at_one), (two, at_two)] = Household::two();
        let first = import(&one, "1/a.png", &file(1, ""), &["--album", "Lake"]);
        let (secret, _) = link(&one, &at_one, json!({}));
        import(&one, "2/b.png", &file(2, ""), &["--album", "Lake"]);
        house::switch_off(at_one);
        house::switch_off(at_two);
        let pcs = [&one, &two];
        assert_eq!(pcs[sharer].json(["held", "apply", "--all"])["changes"], 1);
        for command in way {
            pcs[1 - sharer].json(*command);
        }
        let nodes = pcs.map(Household::serve);
        house::advance(minutes(1));
        for node in &nodes {
            assert_eq!(
                Visitor::of(node, &secret, None).ids(),
                [first.as_str()],
                "{way:?}, {sharer}"
            );
        }
    }
}

#[test]
fn a_removal_reaches_the_link_although_the_other_pcs_value_counts_at_home() {
    let [(one, at_one), (two, at_two)] = Household::two();
    let id = import(
        &one,
        "1/a.png",
        &file(1, &caption("Key")),
        &["--album", "Lake"],
    );
    let (secret, _) = link(&one, &at_one, json!({}));
    house::settle();
    house::switch_off(at_one);
    house::switch_off(at_two);
    one.json(["edit", &id, "--caption", ""]);
    house::advance(minutes(1));
    two.json(["edit", &id, "--caption", "Other"]);
    let nodes = [&two, &one].map(Household::serve);
    house::advance(minutes(1));
    one.finds("Other", 1);
    let page = Visitor::of(&nodes[0], &secret, None).ask("GET", "/photos", b"");
    assert_eq!(page.json()["photos"][0]["caption"], "");
}

#[test]
fn a_laptop_that_does_not_know_of_a_link_adds_nothing_to_it() {
    let [(pc, at_pc), (laptop, at_laptop)] = Household::two();
    let first = import(&pc, "1/a.png", &file(1, ""), &["--album", "Lake"]);
    pc.json([
        "household",
        "--public-address",
        "https://photos.example.org",
    ]);
    house::settle();
    house::switch_off(at_laptop);
    let (secret, _) = link(&pc, &at_pc, json!({}));
    import(
        &laptop,
        "2/b.png",
        &file(2, ""),
        &["--album", "Lake", "--yes"],
    );
    let _at_laptop = laptop.serve();
    house::advance(minutes(1));
    assert_eq!(Visitor::of(&at_pc, &secret, None).ids(), [first]);
    assert_eq!(unshared(&pc), json!([["new", { "add_albums": ["Lake"] }]]));
}

#[test]
fn a_published_version_that_only_an_absent_pc_has_is_not_replaced_by_the_new_one() {
    let [(pc, at_pc), (laptop, at_laptop)] = Household::two();
    let shot = Shot::new(1).taken_at(Some(1));
    at_laptop.hold("Downloads");
    let id = import(&pc, "Photos/a.png", &shot.png(), &["--album", "Lake"]);
    let (secret, _) = link(&pc, &at_pc, json!({ "originals": true }));
    let new = shot.brightened(30).png();
    let new_id = import(&pc, "Photos/a.png", &new, &[]);
    house::switch_off(at_pc);
    import(&laptop, "Copy/a.png", &new, &[]);
    house::advance(minutes(1));
    assert!(!laptop.blob(&id).exists() && laptop.blob(&new_id).exists());
    let visitor = Visitor::of(&at_laptop, &secret, None);
    for id in [&id, &new_id] {
        assert_ne!(visitor.photo(id, "download").status, 200);
    }
    assert_eq!(unshared(&laptop)[0][0], "version_away");
}
