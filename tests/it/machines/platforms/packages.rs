//! The installer for Windows under Wine, and the package for ARM under qemu.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use harness::library::{Household, ran};
use harness::program::Program;
use harness::tools::project;
use harness::videos::film;
use harness::vision::{copy_faces, wait_for_job};

use super::{import, wine_prefix};
use crate::household::nothing_lost::until_gone;
use crate::ledger::networks::until_exists;

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Runs an installer without its output, which Wine's desktop process would keep open.
fn run_silently(installer: &Path) {
    let mut wine = Command::new("wine");
    wine.arg(installer)
        .arg("/S")
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    assert!(wine.status().unwrap().success());
}

/// Smart App Control blocks every program and library without a signature. `make test-platforms` signs with a
/// certificate of its own.
fn expect_signatures(installer: &Path, installed: &Path) {
    let files = walkdir::WalkDir::new(installed)
        .into_iter()
        .flatten()
        .map(walkdir::DirEntry::into_path);
    let is_program = |path: &PathBuf| {
        path.extension()
            .is_some_and(|ending| ending == "exe" || ending == "dll")
    };
    let programs = Vec::from_iter(files.filter(is_program).chain([installer.to_owned()]));
    for name in ["ffmpeg.exe", "uninstall.exe"] {
        assert!(
            programs.iter().any(|path| path.ends_with(name)),
            "{programs:?}"
        );
    }
    let certificate = wine_prefix().join("signer.pem");
    for program in programs {
        ran(Command::new("osslsigncode")
            .args(["verify", "-CAfile"])
            .arg(&certificate)
            .arg(program))
        .succeeded();
    }
}

/// Runs the doctor. Wine logs the call that keeps Windows awake: 0x80000001 is `ES_CONTINUOUS | ES_SYSTEM_REQUIRED`.
fn expect_healthy(home: &Household) {
    let report = home.folder("report.txt");
    let mut doctor = home.command(["doctor", "--to", report.to_str().unwrap()]);
    let examined = ran(doctor
        .env_remove("KINFOLIO_POWER_SUPPLY")
        .env("WINEDEBUG", "-all,warn+ntdll"))
    .succeeded();
    assert!(
        examined
            .stderr
            .contains("SetThreadExecutionState (0x80000001"),
        "{}",
        examined.stderr
    );
    let report = fs::read_to_string(report).unwrap();
    for works in [
        "previews  works",
        "video     works",
        "Faces: works",
        "renaming  works",
        "power     works",
    ] {
        assert!(report.contains(works), "{report}");
    }
}

#[test]
#[ignore = "needs Wine"]
fn system_the_installed_command_needs_nothing_else_and_uninstalling_keeps_the_library() {
    let installer = project(&format!(
        "target/package-windows/kinfolio-{VERSION}-setup.exe"
    ));
    run_silently(&installer);
    let users = wine_prefix().join("drive_c/users").read_dir().unwrap();
    let mut folders = users.map(|user| user.unwrap().path().join("AppData/Local"));
    let local: PathBuf = folders
        .find(|local| local.join("Programs/Kinfolio").is_dir())
        .unwrap();
    let installed = local.join("Programs/Kinfolio");
    let header = ran(Command::new("objdump")
        .arg("-p")
        .arg(installed.join("kinfolio-desktop.exe")));
    assert!(header.stdout.contains("(Windows GUI)"));

    expect_signatures(&installer, &installed);

    let program = Program::at(installed.join("kinfolio.exe"));
    let home = Household::found_with(&program);
    expect_healthy(&home);
    let folder = home.folder("photos");
    copy_faces(&folder, 1, 1);
    fs::copy(
        project("tests/it/ingest/cases/heic-named-jpg/photo.heic"),
        folder.join("a.heic"),
    )
    .unwrap();
    film(&home.folder("b.mov"), &["-c:v", "mpeg4", "-c:a", "aac"]);
    let node = home.serve();
    let get = |id: &serde_json::Value, what: &str| {
        node.client()
            .get(&format!("/api/v1/photos/{}/{what}", id.as_str().unwrap()))
            .is(200)
            .body
    };
    let photos = &import(&home, &folder)["ids"];
    wait_for_job(&node.client(), "things", 2);
    let video = &import(&home, &home.folder("b.mov"))["ids"][0];
    for id in [&photos[0], &photos[1], video] {
        assert!(
            image::load_from_memory(&get(id, "thumbnail"))
                .unwrap()
                .width()
                > 16
        );
    }
    for _ in ["converted", "from the cache"] {
        assert_eq!(&get(video, "video")[4..8], b"ftyp");
    }
    assert!(node.terminate().success());

    ran(program.command().args(["init", "--name", "Default folder"])).succeeded();
    ran(program.command().arg("import").arg(&folder)).succeeded();
    run_silently(&installed.join("uninstall.exe"));
    until_gone(&installed);
    let kept = |args: &[&str]| {
        ran(Program::windows()
            .command()
            .args(args)
            .arg("--data")
            .arg(local.join("kinfolio")))
        .succeeded()
    };
    kept(&["verify"]);
    assert_eq!(kept(&["search", "", "--json"]).json()["total"], 2);
}

#[test]
#[ignore = "needs qemu"]
fn system_the_server_for_arm_joins_a_household_and_imports_photos() {
    let pc = Household::found();
    let unpacked = pc.folder("package");
    let script = pc.folder("kinfolio");
    let package = project(&format!(
        "target/package-arm/kinfolio-server_{VERSION}_arm64.deb"
    ));
    ran(Command::new("dpkg-deb")
        .arg("-x")
        .arg(package)
        .arg(&unpacked))
    .succeeded();
    // Recognition would take minutes under qemu.
    fs::remove_file(unpacked.join("usr/lib/kinfolio/models/libonnxruntime.so")).unwrap();
    let program = unpacked.join("usr/bin/kinfolio");
    fs::write(
        &script,
        format!("#!/bin/sh\nexec qemu-aarch64 -L /usr/aarch64-linux-gnu {program:?} \"$@\"\n"),
    )
    .unwrap();
    fs::set_permissions(&script, fs::Permissions::from_mode(0o755)).unwrap();

    let report = pc.folder("report.txt");
    ran(Program::at(&script)
        .command()
        .args(["doctor", "--to"])
        .arg(&report))
    .succeeded();
    assert!(
        fs::read_to_string(report)
            .unwrap()
            .contains("on linux (aarch64")
    );

    let _first = pc.serve();
    let nas = pc.joined_with("NAS", &Program::at(script));
    let second = nas.serve();
    let receipt = import(&nas, &pc.sample("photos", 3));
    assert!(
        receipt["added"] == 3 && receipt["warned"][0].is_null(),
        "{receipt}"
    );
    for id in receipt["ids"].as_array().unwrap() {
        until_exists(&pc.blob(id.as_str().unwrap()));
    }
    pc.finds("", 3);
    pc.json(["edit", "type:photo", "--add-tag", "arrived"]);
    nas.finds("tag:arrived", 3);
    assert!(second.terminate().success());
}
