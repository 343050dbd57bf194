//! Moving a library to another disk, and the first start of a server in a browser.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::Stdio;

use harness::disk::{Disk, other_disk};
use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::tools::free_address;
use serde_json::json;

#[test]
fn a_moved_device_keeps_its_photos_and_its_vote() {
    let [(home, node), (_other, other_node)] = Household::two();
    home.json([Path::new("import"), &home.sample("photos", 3)]);
    let disk = other_disk();
    let move_there = || ran(home.command(["move", "--to"]).arg(disk.path()));
    assert!(move_there().exited(1).stderr.contains("in use"));
    house::settle();
    assert_eq!(home.json(["status"])["pending"], 0, "all is decided");
    assert!(node.terminate().success() && other_node.terminate().success());
    move_there().succeeded();
    assert!(!home.root().join("blobs").exists());
    assert_eq!(home.json(["verify", "--deep"])["originals"], 3);
    assert_eq!(home.json(["status"])["standing"], "good");

    let there = disk.path().join("Kinfolio library");
    let away = disk.path().join("away");
    fs::rename(&there, &away).unwrap();
    for command in [&["status"][..], &["init", "--name", "Again"]] {
        assert!(
            home.run(command)
                .exited(1)
                .stderr
                .contains("connect its disk")
        );
    }
    ran(home.command(["move", "--to"]).arg(&away)).succeeded();
    home.finds("", 3);
}

#[test]
fn system_a_library_stays_where_it_is_if_the_disk_is_too_small() {
    let home = Household::found();
    let Some(disk) = Disk::mount(&home.folder("disk"), "1m") else {
        return;
    };
    let refused = ran(home.command(["move", "--to"]).arg(disk.at())).exited(1);
    assert!(refused.stderr.contains("MB free"), "{refused:?}");
    assert_eq!(fs::read_dir(disk.at()).unwrap().count(), 0);
    home.run(["verify"]).succeeded();
}

#[test]
fn smoke_only_the_admin_creates_a_household_on_the_welcome_page() {
    let home = Household::nowhere();
    let api = free_address();
    assert_eq!(home.run(["serve"]).code, Some(1));
    let mut serve = home.command(["serve", "--welcome", "--api", &api, "--peer", "127.0.0.1:0"]);
    let mut server = serve.stderr(Stdio::piped()).spawn().unwrap();
    let mut stderr = BufReader::new(server.stderr.take().unwrap());
    let outcome = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        let mut line = String::new();
        stderr.read_line(&mut line).unwrap();
        let code = line.trim().rsplit(' ').next().unwrap();
        let browser = Client::new(&api, None);
        let sign_in =
            |token: &str| browser.send("POST", "/api/v1/session", &json!({ "token": token }));
        let create = |header: &[(&str, &str)]| {
            let headers = [&[("content-type", "application/json")], header].concat();
            browser.ask(
                "POST",
                "/api/v1/household",
                &headers,
                br#"{"household":"Home","device":"NAS"}"#,
            )
        };
        create(&[]).is_problem(401, "unauthorized");
        assert_eq!(browser.get("/api/v1/ledger").json()["first_start"], true);
        sign_in("wrong").is_problem(401, "unauthorized");
        let signed_in = sign_in(code).is(204);
        let cookie = (
            "cookie",
            signed_in.header("set-cookie").split(';').next().unwrap(),
        );
        create(&[cookie, ("origin", "https://example.org")]).is_problem(403, "foreign_origin");
        let made = create(&[cookie]).is(201).json();
        sign_in(code).is_problem(401, "unauthorized");
        assert!(browser.get("/api/v1/ledger").json()["first_start"].is_null());
        let status = Client::new(&api, made["token"].as_str()).get("/api/v1/ledger");
        assert_eq!(status.is(200).json()["household"], "Home");
    }));
    server.kill().and_then(|()| server.wait()).unwrap();
    outcome.unwrap();
}
