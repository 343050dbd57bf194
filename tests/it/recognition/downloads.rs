//! Downloads of models. These tests take the small ones for faces; a journey takes the one for descriptions.

use std::fs;

use harness::disk::{Disk, fill};
use harness::house;
use harness::http::Client;
use harness::hub::{Fault, Hub};
use harness::library::{Household, Node, eventually, ran};
use harness::vision::{copy_faces, install_models, job, wait_for_job};
use serde_json::{Value, json};

const DOWNLOAD: &str = "/api/v1/recognition/download";
const CUT: u64 = 3_000_000;

/// A device with two faces, which lacks only the models for them.
fn lacking_faces(home: Household) -> Household {
    copy_faces(&home.folder("photos"), 1, 2);
    home.json(["import".as_ref(), home.folder("photos").as_os_str()]);
    home.run(["recognition", "--things", "off"]).succeeded();
    install_models(&home, &[]);
    home
}

fn agreed(home: &Household, hub: &Hub) -> Node {
    let node = home.serve_with([hub.variable()]);
    drop(node.client().send("POST", DOWNLOAD, &json!({})).is(200));
    node
}

fn download(client: &Client) -> Value {
    client.get("/api/v1/recognition").is(200).json()["download"].clone()
}

fn until_problem(client: &Client, code: &str, is_running: bool) -> Value {
    eventually(code, || {
        Some(download(client))
            .filter(|state| state["problem"]["code"] == code && state["running"] == is_running)
    })
}

fn incomplete_files(home: &Household) -> usize {
    fs::read_dir(home.root().join("models/incomplete")).map_or(0, Iterator::count)
}

#[test]
fn system_nothing_is_downloaded_without_consent_and_the_command_gives_it() {
    let home = lacking_faces(Household::found());
    let hub = Hub::start(None);
    let node = home.serve_with([hub.variable()]);
    house::settle();
    let offer = download(&node.client());
    assert_eq!(
        [
            &offer["jobs"],
            &offer["bytes"],
            &offer["hosts"],
            &offer["running"]
        ],
        [
            &json!(["faces"]),
            &json!(10_790_341),
            &json!(["127.0.0.1"]),
            &json!(false)
        ]
    );
    node.terminate();
    assert_eq!(hub.asked(), []);

    let mut command = home.command(["recognition", "--download"]);
    ran(command.envs([hub.variable()])).succeeded();
    let node = home.serve_with([hub.variable()]);
    wait_for_job(&node.client(), "faces", 2);
    // The consent was for these models only.
    home.run(["recognition", "--text", "on"]).succeeded();
    let offer = download(&node.client());
    assert_eq!(
        [&offer["jobs"], &offer["running"]],
        [&json!(["text"]), &json!(false)]
    );
    assert_eq!((hub.asked().len(), incomplete_files(&home)), (2, 0));
}

#[test]
fn system_a_download_waits_on_a_metered_network_until_somebody_says_to_continue() {
    let (home, hub) = (lacking_faces(Household::found()), Hub::start(None));
    harness::pictures::put(&home.folder("power/metered"), b"");
    let supplies = (
        "KINFOLIO_POWER_SUPPLY".to_owned(),
        home.folder("power").display().to_string(),
    );
    let node = home.serve_with([hub.variable(), supplies]);
    drop(node.client().send("POST", DOWNLOAD, &json!({})).is(200));
    house::settle();
    let waiting = download(&node.client());
    assert_eq!(
        (&waiting["running"], &waiting["bytes_done"]),
        (&json!(true), &json!(0))
    );
    home.run(["transfers", "--continue-anyway", "metered"])
        .succeeded();
    wait_for_job(&node.client(), "faces", 2);
}

#[test]
fn system_a_download_that_is_cut_continues_after_a_restart() {
    for afterwards in [None, Some(Fault::NoRanges)] {
        let home = lacking_faces(Household::found());
        let hub = Hub::start(Some(Fault::CutAt(CUT)));
        let node = agreed(&home, &hub);
        let state = until_problem(&node.client(), "interrupted", true);
        assert_eq!(job(&node.client(), "faces")["problem"]["code"], "no_model");
        home.finds("p1n1", 1);
        node.kill();
        hub.set(afterwards);
        let node = home.serve_with([hub.variable()]);
        wait_for_job(&node.client(), "faces", 2);
        let (file, offset) = hub.asked().pop().unwrap();
        assert!(
            file == "faces/embed.onnx" && (1..=CUT).contains(&offset),
            "{state} {offset}"
        );
    }
}

#[test]
fn system_an_altered_file_is_deleted_and_not_asked_for_again() {
    let home = lacking_faces(Household::found());
    let hub = Hub::start(Some(Fault::Altered));
    let node = agreed(&home, &hub);
    until_problem(&node.client(), "altered", false);
    assert!(!home.root().join("models/faces").exists());
    assert_eq!((hub.asked().len(), incomplete_files(&home)), (2, 1));
    let failed = home.run(["recognition", "--download"]).exited(1);
    assert!(
        failed.stderr.contains("not the one that Kinfolio expects"),
        "{failed:?}"
    );

    hub.set(None);
    home.run(["recognition", "--download"]).succeeded();
    wait_for_job(&node.client(), "faces", 2);
}

#[test]
fn system_stopping_deletes_what_has_arrived_and_holds_after_a_restart() {
    let home = lacking_faces(Household::found());
    let hub = Hub::start(Some(Fault::CutAt(CUT)));
    let node = agreed(&home, &hub);
    until_problem(&node.client(), "interrupted", true);
    home.run(["recognition", "--stop-download"]).succeeded();
    node.terminate();
    let asked = hub.asked();
    let node = home.serve_with([hub.variable()]);
    house::settle();
    assert_eq!(download(&node.client())["running"], false);
    assert_eq!((hub.asked(), incomplete_files(&home)), (asked, 0));
}

#[test]
fn system_a_download_waits_while_it_would_fill_the_disk() {
    let dir = tempfile::tempdir().unwrap();
    let hub = Hub::start(None);
    let mounted = tempfile::tempdir().unwrap();
    let Some(disk) = Disk::mount(&mounted.path().join("disk"), "200m") else {
        return;
    };
    let home = lacking_faces(Household::found_in(dir, disk.at().join("library")));
    let node = agreed(&home, &hub);
    let state = until_problem(&node.client(), "no_space", true);
    assert!(
        state["problem"]["bytes"].as_u64().unwrap() > 300_000_000,
        "{state}"
    );
    assert_eq!(hub.asked(), []);
    home.finds("p1n1", 1);
    disk.grow("1g");
    wait_for_job(&node.client(), "faces", 2);
}

#[test]
fn system_another_device_gets_the_models_from_the_household_by_itself() {
    let home = lacking_faces(Household::found());
    let hub = Hub::start(None);
    install_models(&home, &["faces"]);
    let node = home.serve();
    let laptop = home.joined("Laptop");
    install_models(&laptop, &[]);
    let mobile = laptop.serve_with([hub.variable()]);
    house::settle();
    let model = job(&mobile.client(), "faces")["model"].clone();
    assert!(model.is_string());
    assert_eq!(
        (model, hub.asked()),
        (job(&node.client(), "faces")["model"].clone(), vec![])
    );
}

#[test]
fn system_a_disk_that_fills_during_a_download_gets_its_space_back() {
    let dir = tempfile::tempdir().unwrap();
    let hub = Hub::start(Some(Fault::WaitAt(CUT)));
    let mounted = tempfile::tempdir().unwrap();
    let Some(disk) = Disk::mount(&mounted.path().join("disk"), "1g") else {
        return;
    };
    let home = lacking_faces(Household::found_in(dir, disk.at().join("library")));
    let node = agreed(&home, &hub);
    eventually("both files have begun", || {
        (incomplete_files(&home) == 2).then_some(())
    });
    let rest = disk.at().join("other files");
    disk.grow("100m");
    fill(&rest, 1_000_000);
    hub.set(None);
    until_problem(&node.client(), "no_space", true);
    assert_eq!(incomplete_files(&home), 1);
    home.finds("p1n1", 1);
    disk.grow("1g");
    wait_for_job(&node.client(), "faces", 2);
}
