//! A hidden photo leaves the receipt of its import.

use harness::library::Household;
use harness::pictures::{put, sidecar};

use super::import;
use super::pictures::file;

#[test]
fn a_receipt_names_neither_the_files_nor_the_caption_of_a_hidden_photo() {
    let home = Household::found();
    let node = home.serve();
    let folder = home.folder("Photos");
    put(&folder.join("present.png"), &file(1, "A bicycle"));
    put(&folder.join("present.png.xmp"), &sidecar("xmp:Rating", "4"));
    put(&folder.join("lake.png"), &file(2, "At the lake"));
    import(&home, &folder);
    home.json(["edit", "present.png", "--caption", "For Anna"]);
    // The second receipt says that the caption in a sidecar differs.
    let again = home.folder("Again");
    put(&again.join("gift.png"), &file(1, "A bicycle"));
    put(
        &again.join("gift.png.xmp"),
        &sidecar("dc:description", "A red bicycle"),
    );
    import(&home, &again);
    let receipts = || node.client().get("/api/v1/imports").is(200).json();
    let before = receipts();
    assert_eq!(before["imports"][1]["differing_count"], 1, "{before:#}");
    assert!(before.to_string().contains("present.png.xmp"), "{before:#}");

    home.json(["edit", "present.png", "--hide", "on"]);
    let after = receipts();
    for word in ["present", "gift", "bicycle"] {
        assert!(!after.to_string().contains(word), "{word}: {after:#}");
    }
    let first = &after["imports"][0];
    assert_eq!(first["added"], 2);
    assert_eq!(first["ids"].as_array().unwrap().len(), 1);
    assert_eq!(
        after["imports"][1]["notes"][0]["said"]["id"],
        "import.remarks_on_hidden"
    );
    assert_eq!(
        home.ask_node("/api/v1/imports"),
        before,
        "a command still gets all"
    );
}
