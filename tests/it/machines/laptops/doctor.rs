//! `kinfolio doctor`.

use std::fs;

use harness::library::{Household, ran};
use harness::pictures::put;
use serde_json::Value;

fn outcome<'a>(report: &'a Value, check: &str) -> &'a str {
    let mut findings = report["findings"].as_array().unwrap().iter();
    findings.find(|finding| finding["check"] == check).unwrap()["outcome"]
        .as_str()
        .unwrap()
}

#[test]
fn system_the_doctor_works_beside_a_running_library_and_leaves_only_its_report() {
    let home = Household::found();
    let node = home.serve();
    let (file, temporary, state) = (
        home.folder("report.txt"),
        home.folder("tmp"),
        home.folder("state"),
    );
    fs::create_dir(&temporary).unwrap();
    let mut doctor = home.command(["doctor", "--json", "--to", file.to_str().unwrap()]);
    let report = ran(doctor
        .env("TMPDIR", &temporary)
        .env("XDG_STATE_HOME", &state))
    .succeeded()
    .json();
    for check in ["library", "previews", "video", "renaming"] {
        assert_eq!(outcome(&report, check), "works", "{report}");
    }
    // This test has no models and no system bus.
    assert_eq!(
        [outcome(&report, "models"), outcome(&report, "power")],
        ["limited"; 2]
    );
    assert!(
        fs::read_to_string(file)
            .unwrap()
            .contains("converted it with libx264")
    );
    assert_eq!(temporary.read_dir().unwrap().count(), 0);
    assert_eq!(
        state.join("kinfolio/devices").read_dir().unwrap().count(),
        0
    );
    let photo = home.folder("photo.jpg");
    put(&photo, b"the only copy");
    let _ = home
        .run(["doctor", "--to", photo.to_str().unwrap()])
        .exited(1);
    assert_eq!(fs::read(photo).unwrap(), b"the only copy");
    assert_eq!(node.client().get("/api/v1/ledger").json()["photos"], 0);
}

#[test]
fn system_the_report_names_what_fails_without_the_paths_of_the_family() {
    let dir = tempfile::tempdir().unwrap();
    let root = dir.path().join("Anna Miller/Our photos");
    let home = Household::found_in(dir, root);
    harness::vision::install_models(&home, &["faces"]);
    let runtime = home.root().join("models/libonnxruntime.so");
    fs::remove_file(&runtime).unwrap();
    put(&runtime, b"damaged");
    let file = home.folder("report.txt");
    let mut doctor = home.command(["doctor", "--json", "--to", file.to_str().unwrap()]);
    let report = ran(doctor.env("PATH", "/nonexistent")).exited(1).json();
    assert_eq!(
        [outcome(&report, "models"), outcome(&report, "video")],
        ["failed", "limited"]
    );
    let text = fs::read_to_string(file).unwrap();
    assert!(
        text.contains("<library>/models/libonnxruntime.so cannot be used"),
        "{text}"
    );
    assert!(
        !text.contains("Miller") && !text.contains("Our photos"),
        "{text}"
    );
}
