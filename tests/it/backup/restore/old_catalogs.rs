//! Backups and libraries in which an earlier version has left checkpoints, which were copies of the catalogue.

use std::fs;

use harness::house;
use harness::library::Household;
use serde_json::json;

use super::{BackupAddress, all_is_there, backed_up_tip, caption, import, is_whole, restore};

#[test]
fn a_backup_with_a_checkpoint_restores_and_loses_it_with_the_first_change() {
    let dir = tempfile::tempdir().unwrap();
    let folder = dir.path().join("nas");
    let place = BackupAddress::folder(&folder);
    let home = Household::found();
    import(&home, 3);
    let node = home.serve_with(place.set());
    let tip = backed_up_tip(&node.client());
    house::switch_off(node);
    let sha256 = "ab".repeat(32);
    let manifest = json!({ "format": 33005, "height": 1, "sha256": sha256, "bytes": 18 });
    let files = [
        (format!("checkpoints/{:020}", 0), manifest.to_string()),
        (
            format!("catalogues/{:020}-{sha256}", 1),
            "kinfolio catalogue".to_owned(),
        ),
    ];
    let files = files.map(|(name, text)| {
        let file = folder.join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, text).unwrap();
        file
    });
    let are_there = || files.each_ref().map(|file| file.exists());

    let new = Household::nowhere();
    let restored = restore(&new, &place, &home.recovery_key()).succeeded();
    assert_eq!(restored.json()["left_out"], json!([]));
    is_whole(&new, 3, &tip);
    let node = new.serve_with(place.set());
    all_is_there(&node.client());
    assert_eq!(are_there(), [true; 2], "a restored device only reads");

    caption(&new, &node.client(), "here again");
    assert_eq!(are_there(), [false; 2]);
}

#[test]
fn the_files_of_a_checkpoint_are_removed_from_a_library() {
    for marker in ["bucket-checkpoint", "catalog.false"] {
        let home = Household::found();
        import(&home, 2);
        let file = |name| home.root().join(name);
        let leftovers = [marker, "identity/has-seen", "bucket-checkpoint.card"];
        fs::remove_file(file("migrations.json")).unwrap();
        for name in leftovers {
            fs::write(file(name), "1000\n").unwrap();
        }

        assert_eq!(home.json(["search", "rating:0"])["total"], 2);
        assert_eq!(leftovers.map(|name| file(name).exists()), [false; 3]);
        let is_height_kept = file("identity/joined-at").exists();
        assert_eq!(is_height_kept, marker != "catalog.false");
    }
}
