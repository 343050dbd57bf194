//! A disk that fills up in the middle of an import.

use std::ffi::OsStr;
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;

use harness::disk::{Disk, fill};
use harness::library::{Household, TIMEOUT, eventually};
use harness::tools::free_address;
use kinfolio_node::engine::VotingStatus;
use kinfolio_node::{DeviceId, EditState, Founder, NetworkOptions, Node};
use tempfile::TempDir;

#[test]
fn system_the_import_stops_and_the_library_verifies() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "12m") else {
        return;
    };
    let root = disk.at().join("library");
    let home = Household::found_in(dir, root);
    let folder = home.large_sample("photos", 60);
    let import = [OsStr::new("import"), folder.as_os_str()];
    let stopped = home.run(import).exited(1);
    assert!(stopped.stderr.contains("full"), "{}", stopped.stderr);
    assert!(!stopped.stderr.contains("panicked"), "{}", stopped.stderr);
    let verified = home.json(["verify", "--deep"]);
    assert_eq!(verified["ok"], true, "{verified}");

    disk.grow("200m");
    let receipt = home.json(import);
    let number = |name: &str| receipt[name].as_u64().unwrap();
    assert_eq!(number("added") + number("duplicate"), 60, "{receipt}");
    assert_eq!(
        number("duplicate"),
        verified["originals"].as_u64().unwrap(),
        "{receipt}"
    );
    assert_eq!(home.json(["search", ""])["total"], 60);
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
}

#[test]
fn system_the_server_starts_although_the_disk_with_its_library_and_its_state_is_full() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "60m") else {
        return;
    };
    let root = disk.at().join("library");
    let home = Household::found_in(dir, root);
    let serve = || {
        let mut command = home.command([
            "serve",
            "--api",
            &free_address(),
            "--peer",
            home.peer_address(),
        ]);
        home.serving(command.env("XDG_STATE_HOME", disk.at().join("state")))
    };
    std::fs::create_dir(disk.at().join("state")).unwrap();
    let node = serve();
    home.json([OsStr::new("import"), home.sample("photos", 2).as_os_str()]);
    let standing = node.client().get("/api/v1/ledger").json()["standing"].clone();
    assert!(node.terminate().success());
    fill(&disk.at().join("filling"), 0);
    let node = serve();
    assert_eq!(
        node.client().get("/api/v1/search").is(200).json()["total"],
        2
    );
    assert_eq!(
        node.client().get("/api/v1/ledger").json()["standing"],
        standing
    );
}

/// The command's exit code and what it complained about; it must end.
fn ends(mut command: Command) -> (i32, String) {
    let mut bounded = Command::new("timeout");
    bounded.arg(TIMEOUT.as_secs().to_string());
    bounded.arg(command.get_program()).args(command.get_args());
    let told = command
        .get_envs()
        .filter_map(|(name, value)| Some((name, value?)));
    bounded.envs(told);
    command = bounded;
    let output = command.output().unwrap();
    let code = output.status.code().unwrap();
    assert_ne!(code, 124, "{command:?} did not end");
    (code, String::from_utf8_lossy(&output.stderr).into_owned())
}

#[test]
fn system_commands_report_a_full_disk_and_reads_keep_working() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "60m") else {
        return;
    };
    let root = disk.at().join("library");
    let home = Household::found_in(dir, root);
    let folder = home.large_sample("photos", 20);
    home.json([OsStr::new("import"), folder.as_os_str()]);
    let filling = disk.at().join("filling");
    for left in [200 << 10, 60 << 10, 0] {
        fill(&filling, left);
        for rating in ["1", "2", "3"] {
            let (code, said) = ends(home.command(["edit", "has:gps", "--rating", rating]));
            assert!(code == 0 || said.contains("full"), "{left} left: {said}");
            let (code, said) = ends(home.command(["search", "rating:3"]));
            assert!(code == 0 || said.contains("full"), "{left} left: {said}");
        }
        let (code, said) = ends(home.command(["status"]));
        assert_eq!(code, 0, "{left} left: {said}");
        let (code, said) = ends(home.command(["verify"]));
        assert_eq!(code, 0, "{left} left: {said}");
    }
    // Now the catalogue certainly needs room.
    std::fs::remove_file(home.root().join("catalog/catalog.redb")).unwrap();
    fill(&filling, 0);
    assert_eq!(home.json(["status"])["photos"], 20);
    std::fs::remove_file(&filling).unwrap();
    home.json(["edit", "has:gps", "--rating", "5"]);
    let found = home.json(["search", "rating:5"])["total"].clone();
    assert_eq!(found, home.json(["search", "has:gps"])["total"]);
    assert_eq!(home.json(["verify", "--deep"])["ok"], true);
}

/// A device of a household of two, which has the other one's address.
fn open(root: &Path, listener: TcpListener, other: (DeviceId, &TcpListener)) -> Node {
    let peers = vec![(other.0, vec![other.1.local_addr().unwrap()])];
    let door = NetworkOptions {
        listener: Some(listener),
        peers,
        ..NetworkOptions::default()
    };
    Node::open_with(root, door).unwrap()
}

/// Nobody asks it for anything, so that only the report of its room opens its ledger again.
#[tokio::test(flavor = "multi_thread")]
async fn system_an_idle_voter_does_not_count_while_its_disk_is_full_and_votes_once_it_has_room() {
    let dir = TempDir::new().unwrap();
    let Some(disk) = Disk::mount(&dir.path().join("disk"), "2m") else {
        return;
    };
    let roots = [dir.path().join("one"), disk.at().join("idle")];
    roots
        .iter()
        .for_each(|root| std::fs::create_dir(root).unwrap());
    let founder = Founder {
        household: "Full".to_owned(),
        device: "PC".to_owned(),
    };
    founder.found_together(&roots[0], &[&roots[1]]).unwrap();
    let ids = [0, 1].map(|n| kinfolio_node::device(&roots[n]).unwrap());
    let listeners = [0, 1].map(|_| TcpListener::bind(free_address()).unwrap());
    let also = listeners.each_ref().map(|one| one.try_clone().unwrap());
    let [first, second] = listeners;
    let one = open(&roots[0], first, (ids[1], &also[1]));
    let idle = open(&roots[1], second, (ids[0], &also[0]));
    drop(also);
    let reaches = || {
        let members = one.status().members;
        members.iter().any(|it| it.id == ids[1] && it.reachable)
    };
    let wait_until_present = |is_present: bool| {
        let what = format!("its presence is {is_present}");
        eventually(&what, || (reaches() == is_present).then_some(()));
    };
    wait_until_present(true);
    let submit = |text: Vec<u8>| one.submit(vec![text.into()]);
    let receipt = submit(b"before".to_vec()).await.unwrap();
    assert_eq!(receipt.state, EditState::Committed);

    let filling = disk.at().join("filling");
    fill(&filling, 0);
    let receipt = submit(vec![b'x'; 100_000]).await.unwrap();
    assert_eq!(receipt.state, EditState::Pending);
    wait_until_present(false);
    std::fs::remove_file(&filling).unwrap();

    // Opening the ledger again would write to it.
    let ledger = || {
        let files = roots[1].join("ledger").read_dir().unwrap().flatten();
        files
            .flat_map(|file| std::fs::read(file.path()))
            .collect::<Vec<_>>()
    };
    let closed = ledger();
    idle.set_disk_space(0, true).await;
    // It listens already, so this only waits for the request before it.
    idle.listen(TcpListener::bind(free_address()).unwrap())
        .await
        .unwrap();
    assert!(
        ledger() == closed && !reaches(),
        "it came back before it was told of room"
    );

    idle.set_disk_space(1 << 20, false).await;
    eventually("both have decided what waited", || {
        let here = one.status();
        let there = idle.status();
        let good = here.pending == 0 && there.standing == VotingStatus::Good;
        (good && one.tip().hash == idle.tip().hash && reaches()).then_some(())
    });
}
