//! Libraries on disks that are read-only, or that cannot hold one.

use std::fs;

use harness::disk::Disk;
use harness::library::{Household, ran};
use tempfile::TempDir;

#[test]
fn system_a_library_on_a_read_only_disk_is_verified_and_dumped() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "60m") else {
        return;
    };
    let home = Household::found_in(TempDir::new().unwrap(), disk.at().join("library"));
    let photos = home.sample("photos", 2);
    home.json(["import".as_ref(), photos.as_os_str()]);
    let dump = home.run(["ledger", "dump"]).succeeded().stdout;
    disk.make_read_only();
    let verified = home.json(["verify", "--deep"]);
    assert_eq!(verified["ok"], true, "{verified}");
    assert_eq!(verified["originals"], 2);
    assert_eq!(home.run(["ledger", "dump"]).succeeded().stdout, dump);
}

#[test]
fn system_no_library_is_created_on_exfat() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::exfat(&dir.path().join("disk")) else {
        return;
    };
    let home = Household::found();
    let _node = home.serve();
    let invitation = home.run(["invite"]).succeeded().stdout;
    let commands: [&[&str]; 2] = [&["init", "--name", "Test"], &["join", invitation.trim()]];
    for args in commands {
        for root in [disk.at().to_path_buf(), disk.at().join("library")] {
            let mut command = harness::library::kinfolio();
            let told = ran(command.arg("--data").arg(&root).args(args)).exited(1);
            assert!(told.stderr.contains("exFAT"), "{told:?}");
            assert!(told.stderr.contains("choose another disk"), "{told:?}");
            assert_eq!(fs::read_dir(disk.at()).unwrap().count(), 0);
        }
    }
}
