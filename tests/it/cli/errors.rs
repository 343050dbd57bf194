//! Errors as people read them: in English from the program, in German in the UI.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::thread;

use harness::house;
use harness::http::Client;
use harness::library::{Household, Node, eventually};
use harness::three::Three;
use insta::assert_snapshot;
use serde_json::{Value, json};

use crate::rules::project::sources;

/// Codes without a German text, by the reason.
const NEVER_SHOWN: [(&str, &[&str]); 6] = [
    (
        "only programs send such requests",
        &[
            "bad_body",
            "bad_cursor",
            "bad_entry",
            "bad_header",
            "bad_json",
            "bad_limit",
            "bad_parameter",
            "bad_size",
            "bad_webhook",
            "bad_zoom",
            "block_unknown",
            "method_not_allowed",
            "month_unknown",
            "no_motion",
            "not_for_phones",
            "not_in_chain",
            "not_json",
            "not_ready",
            "other_offset",
            "range_not_satisfiable",
            "record_changed",
            "street_map_unknown",
            "upload_unknown",
            "webhook_exists",
            "webhook_unknown",
        ],
    ),
    (
        "the UI translates the message itself",
        &["bad_query", "shown_through_link"],
    ),
    ("the desktop's own message is shown", &["desktop"]),
    ("another page is shown instead", &["no_library", "no_ui"]),
    (
        "the page for visitors has texts of its own",
        &[
            "guest_file_too_large",
            "link_expired",
            "link_full",
            "link_password",
            "no_uploads",
            "not_a_photo",
            "unavailable",
            "not_shared",
        ],
    ),
    ("people stopped it themselves", &["joining_stopped"]),
];

/// What stands before a code in the sources.
const BEFORE_CODES: [&str; 10] = [
    "Trouble::coded(",
    " Code::",
    "StatusCode::",
    "JsonRejection::",
    "Problem::new(",
    "Problem::bad_request(",
    "Problem::not_found(",
    "Problem::unprocessable(",
    "UNKNOWN: &'static str",
    "stopped(",
];

/// Requests to the only device of a household.
const ALONE: &str = r#"
GET /api/v1/nothing
PUT /api/v1/search
GET /api/v1/search?q=taken:2019-13
GET /api/v1/search?limit=0
GET /api/v1/search?limit=x
GET /api/v1/search?cursor=x
GET /api/v1/map?bbox=0,0,1,1&zoom=99
GET /api/v1/timeline/2019-13
GET /api/v1/ledger/blocks/999999
GET /api/v1/ledger/proof?from=999999
POST /api/v1/ledger/entries
GET /api/v1/photos/{none}
GET /api/v1/photos/{photo}/thumbnail?size=7
GET /api/v1/photos/{file}/thumbnail
PATCH /api/v1/photos/{photo} {"rating":
PATCH /api/v1/photos/{photo} {"colour":"red"}
PATCH /api/v1/photos/{photo} {"rating":6}
PATCH /api/v1/photos/{photo} {"add_tags":["a//b"]}
PATCH /api/v1/photos/{photo} {}
POST /api/v1/tags {"name":"a//b"}
POST /api/v1/files?name=empty.jpg
POST /api/v1/files?name=large.txt This text is longer than 20 bytes.
POST /api/v1/imports {"paths":[]}
POST /api/v1/imports {"paths":["photos"]}
GET /api/v1/imports/0000000000000000
POST /api/v1/exports {"query":"","to":"{letter}/photos"}
POST /api/v1/exports {"query":"","to":"{letter}","template":"{year}"}
GET /api/v1/exports/0000000000000000
POST /api/v1/purge {"ids":["{photo}"]}
POST /api/v1/purge {"ids":["{trashed}"]}
POST /api/v1/purge {"ids":["{trashed}"],"last_copies":["{trashed}"]}
GET /api/v1/photos/{trashed}/original
GET /api/v1/photos/{lost}/original
PATCH /api/v1/tags/winter {"name":"snow"}
POST /api/v1/fields {"name":"Roll","type":"text"}
POST /api/v1/fields {"name":"roll","type":"text"}
DELETE /api/v1/fields/lens
DELETE /api/v1/searches/winter
PATCH /api/v1/household {"scrub_every":"soon"}
PATCH /api/v1/household {"bucket":"ftp://photos"}
PATCH /api/v1/household {"bucket_voter":true}
POST /api/v1/household/conflicts {"edit":"{device}/1"}
PATCH /api/v1/devices/{device} {"name":" "}
PATCH /api/v1/devices/{device} {"role":"observer"}
DELETE /api/v1/devices/00000000000000000000000000000000
POST /api/v1/devices/recover {"household":"Other"}
POST /api/v1/devices/recover {"household":"Test"}
POST /api/v1/invitations/{invitation}/let-in {"check_words":"one-two-three"}
DELETE /api/v1/invitations/00000000000000000000000000000000
"#;

/// Requests while the other device, “Laptop”, is off.
const LEFT_ALONE: &str = r#"
GET /api/v1/photos/{lost}/original
GET /api/v1/ledger?consistent=true
PATCH /api/v1/devices/{device} {"name":"Laptop"}
"#;

#[test]
fn every_error_that_people_see_has_a_german_text() {
    let mut codes = BTreeSet::new();
    for path in sources() {
        let path = path.to_string_lossy().into_owned();
        if !path.contains("src-tauri")
            || path.contains("crates/interfaces/cli")
            || path.contains("crates/interfaces/immich")
            || path.contains("tests")
        {
            continue;
        }
        let text = fs::read_to_string(path).unwrap();
        let text = text.split("#[cfg(test)]").next().unwrap();
        let after = BEFORE_CODES
            .iter()
            .flat_map(|before| text.split(before).skip(1));
        let statements = after.filter_map(|after| after.split(';').next()?.split("\n}").next());
        let literals = statements.filter_map(|statement| statement.split('"').nth(1));
        let is_code = |text: &&str| {
            text.bytes()
                .all(|byte| byte.is_ascii_lowercase() || byte == b'_')
        };
        codes.extend(literals.filter(is_code).map(str::to_owned));
    }
    assert!(
        codes.len() > 100,
        "codes are written differently now: {codes:?}"
    );
    let german: BTreeSet<_> = german().into_keys().collect();
    let never_shown = NEVER_SHOWN.iter().flat_map(|(_, codes)| *codes);
    let never_shown: BTreeSet<_> = never_shown.map(|code| (*code).to_owned()).collect();
    let known = &german | &never_shown;
    let missing: Vec<_> = codes.difference(&known).collect();
    assert!(
        missing.is_empty(),
        "no `error.CODE` in ui/src/i18n/library: {missing:?}"
    );
    let needless: Vec<_> = never_shown
        .iter()
        .filter(|code| german.contains(*code) || !codes.contains(*code))
        .collect();
    assert!(
        needless.is_empty(),
        "not needed in NEVER_SHOWN: {needless:?}"
    );
}

/// The German texts by code: `error.CODE`, or else a dialog's `error.CODE.DIALOG`. A test of the UI checks that all
/// languages have the same keys.
fn german() -> BTreeMap<String, String> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../ui/src/i18n/library/de.json");
    let all: BTreeMap<String, String> = serde_json::from_slice(&fs::read(file).unwrap()).unwrap();
    let mut texts = BTreeMap::new();
    // The keys are sorted, so `error.CODE` comes before the texts of dialogs.
    for (key, text) in all {
        if let Some(rest) = key.strip_prefix("error.") {
            let code = rest.split('.').next().unwrap();
            texts.entry(code.to_owned()).or_insert(text);
        }
    }
    texts
}

#[test]
fn the_api_says_what_happened_and_what_to_do() {
    let home = Household::found();
    let settings = home.root().join("library.toml");
    fs::write(settings, "[limits]\nupload_bytes_max = 20\n").unwrap();
    let folder = home.sample("photos", 3);
    let letter = home.folder("letter.txt");
    fs::write(&letter, "Dear all").unwrap();
    let receipt = home.json(["import".as_ref(), folder.as_os_str()]);
    let node = home.serve();
    let client = Client::at_socket(&home.root().join("api.sock"));
    let upload = client.ask("POST", "/api/v1/files?name=notes.txt", &[], b"Milk");
    let invitation = client
        .send("POST", "/api/v1/invitations", &json!({}))
        .json();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let names = [
        ("{photo}", text(&receipt["ids"][0])),
        ("{trashed}", text(&receipt["ids"][1])),
        ("{lost}", text(&receipt["ids"][2])),
        ("{none}", "0".repeat(64)),
        ("{file}", text(&upload.json()["id"])),
        ("{device}", text(&home.json(["status"])["device"]["id"])),
        ("{invitation}", text(&invitation["id"])),
        ("{letter}", letter.to_str().unwrap().to_owned()),
    ];
    let trashed = format!("/api/v1/photos/{}", names[1].1);
    let _ = client
        .send("PATCH", &trashed, &json!({"trash": true}))
        .is(200);
    fs::remove_file(home.blob(&names[2].1)).unwrap();

    let mut told = strangers(&node);
    told += &answers(&client, ALONE, &names);
    told += &full(
        &client,
        "/api/v1/fields",
        |nth| json!({"name": format!("field-{nth}"), "type": "text"}),
    );
    let many = json!({"ids": vec!["0".repeat(64); 100_001], "change": {"rating": 1}});
    told += &answer(
        "POST /api/v1/edits with 100,001 photos",
        &client.send("POST", "/api/v1/edits", &many),
    );
    let laptop = home.joined("Laptop");
    let other = laptop.serve();
    house::settle();
    let members = client.get("/api/v1/ledger").json()["members"].take();
    assert_eq!([&members[0]["role"], &members[1]["role"]], ["voter"; 2]);
    assert_eq!(unreachable(&client), 0);
    assert!(other.terminate().success());
    house::settle();
    assert_eq!(unreachable(&client), 1);
    told += "\nWhile the other device is off\n\n";
    told += &answers(&client, LEFT_ALONE, &names);
    told += &full(&client, "/api/v1/invitations", |_| json!({}));
    assert_snapshot!("api", told);
}

/// Errors that need several devices or an interrupted request.
#[test]
fn system_errors_of_several_devices_say_what_to_do() {
    let mut three = Three::found();
    let client = three.homes[0].at_socket();
    let invitations = client.get("/api/v1/invitations").json();
    let mut invitations = invitations.as_array().unwrap().iter();
    let used = invitations.find(|one| one["name"] == "Laptop").unwrap();
    let invitation = used["id"].as_str().unwrap();
    let mut told = answer(
        "DELETE /api/v1/invitations/{used}",
        &client.send(
            "DELETE",
            &format!("/api/v1/invitations/{invitation}"),
            &json!({}),
        ),
    );
    told += &answer(
        "POST /api/v1/files, interrupted",
        &client.interrupted("/api/v1/files?name=a.jpg"),
    );

    three.kill(2);
    let laptop = three.homes[1].json(["status"])["device"]["id"].clone();
    let path = format!("/api/v1/devices/{}", laptop.as_str().unwrap());
    house::settle();
    assert_eq!(unreachable(&client), 1);
    told += &answer(
        "PATCH /api/v1/devices/{laptop} {\"role\":\"observer\"} while the third is off",
        &client.send("PATCH", &path, &json!({"role": "observer"})),
    );

    // It is connected, but no longer answers.
    three.node(1).signal("STOP");
    eventually("no quorum", || {
        (three.ledger(0)["quorum"] == false).then_some(())
    });
    let test = json!({"household": "Test"});
    let recover = || client.send("POST", "/api/v1/devices/recover", &test);
    let answers = thread::scope(|scope| {
        let both = [scope.spawn(recover), scope.spawn(recover)];
        both.map(|one| one.join().unwrap())
    });
    three.node(1).signal("CONT");
    let (recovered, refused): (Vec<_>, Vec<_>) = answers.iter().partition(|one| one.status < 400);
    assert_eq!(recovered.len(), 1, "{answers:?}");
    // The reason depends on whether the first recovery has ended by then.
    let code = refused[0].json()["code"].clone();
    assert!(code == "recovering" || code == "quorum", "{answers:?}");
    assert_snapshot!("several", told);
}

/// How many members a device cannot reach.
fn unreachable(client: &Client) -> usize {
    let ledger = client.get("/api/v1/ledger").json();
    let members = ledger["members"].as_array().unwrap().iter();
    members.filter(|one| one["reachable"] == false).count()
}

/// What the API says to those who may not do something.
fn strangers(node: &Node) -> String {
    let ask = |client: &Client, method: &str, path: &str, headers: &[(&str, &str)]| {
        answer(
            &format!("{method} {path}"),
            &client.ask(method, path, headers, b"{}"),
        )
    };
    let signed_in =
        node.stranger()
            .send("POST", "/api/v1/session", &json!({"token": node.token()}));
    let cookie = [(
        "cookie",
        signed_in.header("set-cookie").split(';').next().unwrap(),
    )];
    let foreign = [("origin", "https://photos.example")];
    let json = [("content-type", "application/json")];
    "Over the network\n\n".to_owned()
        + &ask(&node.stranger(), "GET", "/api/v1/ledger", &[])
        + &ask(
            &node.stranger(),
            "GET",
            "/api/v1/ledger",
            &[("authorization", "Bearer wrong")],
        )
        + &ask(
            &node.stranger(),
            "GET",
            "/api/v1/household/recovery-key",
            &cookie,
        )
        + &ask(&node.client(), "POST", "/api/v1/edits", &foreign)
        + &ask(&node.client(), "POST", "/api/v1/edits", &[])
        + &answer(
            "POST /api/v1/imports",
            &node
                .client()
                .send("POST", "/api/v1/imports", &json!({"paths": ["/photos"]})),
        )
        + &ask(
            &node.client(),
            "GET",
            "/api/v1/household/recovery-key",
            &json,
        )
        + "\nOn the device itself\n\n"
}

/// What the API says once a list is full.
fn full(client: &Client, path: &str, body: impl Fn(usize) -> Value) -> String {
    let mut answers = (0..=100).map(|nth| client.send("POST", path, &body(nth)));
    let refused = answers.find(|answer| answer.status >= 400);
    answer(
        &format!("POST {path}, once too often"),
        &refused.expect("there is a limit"),
    )
}

/// The answers to `requests`, a line each: method, path and body. `names` stand for ids.
fn answers(client: &Client, requests: &str, names: &[(&str, String)]) -> String {
    let mut told = String::new();
    for line in requests.trim().lines() {
        let request = names
            .iter()
            .fold(line.to_owned(), |text, (name, id)| text.replace(name, id));
        let (method, rest) = request.split_once(' ').unwrap();
        let (path, body) = rest.split_once(' ').unwrap_or((rest, ""));
        let json = [("content-type", "application/json")];
        let headers: &[_] = if body.starts_with('{') { &json } else { &[] };
        told += &answer(line, &client.ask(method, path, headers, body.as_bytes()));
    }
    names
        .iter()
        .fold(told, |text, (name, id)| text.replace(id, name))
}

/// The request, then the code with its English and German text.
fn answer(request: &str, answer: &harness::http::Answer) -> String {
    if answer.status < 400 {
        return format!("{request}\n  {}\n", answer.status);
    }
    let problem = answer.json();
    let code = problem["code"].as_str().unwrap();
    let never_shown = NEVER_SHOWN.iter().find(|(_, codes)| codes.contains(&code));
    let german = match never_shown {
        Some((reason, _)) => format!("({reason})"),
        None => german()[code].clone(),
    };
    format!(
        "{request}\n  {} {code}\n  {}\n  {german}\n",
        answer.status,
        problem["detail"].as_str().unwrap()
    )
}

#[test]
fn commands_say_what_happened_and_what_to_do() {
    let home = Household::found();
    let folder = home.sample("photos", 1);
    let receipt = home.json(["import".as_ref(), folder.as_os_str()]);
    let photo = receipt["ids"][0].as_str().unwrap();
    let beside = |name: &str| home.folder(name).to_str().unwrap().to_owned();
    let key = home.recovery_key();
    let letter = &*beside("letter.txt");
    let none = &*beside("none");
    let key = key.to_str().unwrap();
    fs::write(letter, "Dear all").unwrap();
    let no_backup = &*format!("file://{none}");
    let no_folder = &*format!("{letter}/photos");
    let nowhere = Household::nowhere();
    let full = Household::nowhere();
    fs::create_dir(full.root()).unwrap();
    fs::write(full.root().join("letter.txt"), "Dear all").unwrap();
    let broken = Household::found();
    fs::write(broken.root().join("library.toml"), "limits = yes").unwrap();
    let serve = ["serve", "--api", "127.0.0.1:0", "--peer", "127.0.0.1:0"];
    let not_running = [told(&home, &["invite"])];
    let _node = home.serve();
    let token = [&serve[..], &["--web-token-file", letter]].concat();
    let cases: [(&Household, &[&str]); 33] = [
        (&nowhere, &["status"]),
        (&nowhere, &["join", "hello"]),
        (&nowhere, &["join", "kinfolio1hello"]),
        (&nowhere, &["restore", "ftp://photos", "--key", key]),
        (&nowhere, &["restore", no_backup, "--key", key]),
        (&nowhere, &["restore", no_backup, "--key", none]),
        (&nowhere, &["restore", no_backup, "--key", letter]),
        (&full, &["init", "--name", "Test"]),
        (&broken, &["status"]),
        (&home, &["init", "--name", "Test"]),
        (&home, &serve),
        (&home, &token),
        (&home, &["edit", "", "--rating", "1"]),
        (&home, &["edit", photo, "beach", "--rating", "1"]),
        (&home, &["edit", "beach.jpg", "--rating", "1"]),
        (&home, &["edit", photo, "--rating", "6"]),
        (&home, &["edit", photo, "--field", "roll"]),
        (&home, &["edit", photo, "--field", "roll=7"]),
        (&home, &["edit", photo, "--position", "here"]),
        (&home, &["edit", photo, "--taken", "noon"]),
        (&home, &["edit", photo]),
        (&home, &["show", "beach.jpg"]),
        (&home, &["search", "taken:2019-13"]),
        (&home, &["import", none]),
        (&home, &["export", photo, "--to", no_folder]),
        (&home, &["purge", photo, "--yes"]),
        (&home, &["devices", "remove", "Laptop", "--yes"]),
        (&home, &["invite", "--let-in", "one-two-three"]),
        (&home, &["invite", "--withdraw", "hello"]),
        (&home, &["household", "--bucket", "ftp://photos"]),
        (&home, &["household", "--bucket-voter", "on"]),
        (&home, &["household", "--scrub-every", "soon"]),
        (&home, &["household", "--placement", "Laptop"]),
    ];
    let told = cases.iter().map(|(home, args)| told(home, args));
    let told: String = not_running.into_iter().chain(told).collect();
    assert_snapshot!(
        "commands",
        told.replace(&*home.folder("").to_string_lossy(), "…/")
            .replace(photo, "{photo}")
    );
}

/// The command with its exit code, then what it says on stderr.
fn told(home: &Household, args: &[&str]) -> String {
    let ran = home.run(args);
    let mut told = format!("$ kinfolio {}\n", args.join(" "));
    let _ = writeln!(told, "{}[{}]\n", ran.stderr, ran.code.unwrap_or(-1));
    told.replace(&*home.folder("").to_string_lossy(), "…/")
}
