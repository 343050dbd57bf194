//! `device.db` may be lost or damaged at any time. That costs no photo, and makes none count as safe that is not.

use std::fs;
use std::path::Path;

use harness::house::{self, seconds};
use harness::library::{Household, Node, flip};
use harness::pictures;
use harness::prng::Prng;
use kinfolio_device_store::{DeviceStore, FILE_NAME};
use serde_json::{Value, json};

use crate::backup::alternating_pcs::family::{backed_up, files, ledger};
use crate::backup::disks::External;

/// What can happen to the store's file.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Damage {
    Deleted,
    Cut,
    BitFlipped,
}

impl Damage {
    pub(crate) const ALL: [Self; 3] = [Self::Deleted, Self::Cut, Self::BitFlipped];

    /// Damages the store of a device that is switched off.
    pub(crate) fn happen_to(self, home: &Household) {
        let path = home.root().join(FILE_NAME);
        let bytes = fs::read(&path).unwrap();
        match self {
            Self::Deleted => fs::remove_file(&path).unwrap(),
            Self::Cut => fs::write(&path, &bytes[..bytes.len() / 2]).unwrap(),
            Self::BitFlipped => flip(&path),
        }
    }
}

/// The value with this name in a device's store.
pub(crate) fn stored(home: &Household, name: &str) -> kinfolio_device_store::Value<Value> {
    DeviceStore::of(home.root()).json(name)
}

/// Makes a scrub due at the next start.
pub(crate) fn make_scrub_due(home: &Household) {
    let long_ago = json!({ "since_ms": 0 });
    stored(home, "scrub").write(&long_ago).unwrap();
}

fn import(node: &Node, seed: u64) {
    let picture = pictures::small(&mut Prng::new(seed));
    let path = "/api/v1/files?name=a.jpg";
    assert_eq!(node.client().ask("POST", path, &[], &picture).status, 201);
}

fn contents(folder: &Path) -> Vec<Vec<u8>> {
    let paths = files(folder).into_iter();
    paths.map(|path| fs::read(path).unwrap()).collect()
}

#[test]
fn a_damaged_store_costs_no_photo_and_makes_none_count_as_safe() {
    for damage in Damage::ALL {
        let backup = External::of(Household::found());
        let home = &backup.home;
        let originals = backup.folder().join("originals");
        let node = home.serve();
        for seed in 1..=3 {
            import(&node, seed);
        }
        backed_up(&node);
        house::switch_off(node);
        let before = contents(&originals);
        assert_eq!(before.len(), 3);

        // The backup misses a photo, and the device forgets how far the backup has come.
        backup.unplug("drawer");
        let node = home.serve();
        import(&node, 4);
        house::switch_off(node);
        damage.happen_to(home);
        let node = home.serve();
        house::advance(seconds(15));
        assert_eq!(
            ledger(&node)["safety"],
            json!({ "photos": 4, "safe": 3, "one_copy": 1, "lost": 0 }),
            "{damage:?}"
        );
        house::switch_off(node);

        // The backup comes back without one of its originals.
        backup.plug_in("drawer");
        fs::remove_file(&files(&originals)[0]).unwrap();
        damage.happen_to(home);
        let node = home.serve();
        house::advance(seconds(15));
        backed_up(&node);
        let after = contents(&originals);
        assert_eq!(after.len(), 4, "{damage:?}");
        assert!(before.iter().all(|one| after.contains(one)), "{damage:?}");
        assert_eq!(ledger(&node)["safety"]["safe"], 4, "{damage:?}");
        house::switch_off(node);
        assert_eq!(home.json(["verify", "--deep"])["ok"], true, "{damage:?}");
    }
}
