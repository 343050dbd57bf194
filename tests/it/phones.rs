//! Phones: the switch for them, their port, their name on the network, what their tokens allow, and their uploads.

mod absent_devices;
pub(crate) mod immich;
mod library_copy;
mod oversized_uploads;

use std::fs;
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, eventually, ran};
use harness::network::{self, Switch};
use harness::three::Three;
use harness::tools::project;
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::access::add_token;
use crate::library::adjustments::{gradient, upload};

/// Allows phones, and returns the token of a new one.
pub(crate) fn connect(home: &Household, name: &str) -> String {
    home.run(["phones", "on"]).succeeded();
    home.run(["phones", "add", name])
        .succeeded()
        .stdout
        .trim()
        .to_owned()
}

fn port(home: &Household) -> String {
    house::settle();
    let url = home.json(["phones"])["addresses"][0]["url"].clone();
    url.as_str().expect("it listens").replace("https://", "")
}

#[test]
fn the_switch_opens_a_port_on_which_a_phone_can_only_upload() {
    let home = Household::found();
    let node = home.serve();
    let private = upload(&node.client(), "private.jpg", &gradient(1));
    let expect_refused = |client: &Client| {
        for (method, path) in [
            ("PROPFIND", "/dav/"),
            ("GET", "/api/server/ping"),
            ("GET", "/api/users/me"),
            ("GET", "/api/v1/phone"),
        ] {
            let refused = client.ask(method, path, &[], b"").is(403);
            assert!(
                String::from_utf8_lossy(&refused.body).contains("does not allow phones"),
                "{path}"
            );
        }
    };
    expect_refused(&node.client());
    assert!(home.json(["phones"])["addresses"][0].is_null());
    assert_eq!(home.run(["phones", "add", "Early"]).code, Some(1));

    let token = connect(&home, "Kitchen");
    let address = port(&home);
    let phone = Client::new(&address, Some(&token));
    assert_eq!(
        phone
            .ask("PUT", "/dav/Inbox/mine.jpg", &[], &gradient(99))
            .status,
        201
    );
    let asked = json!({ "ids": [private, "0".repeat(64)] });
    assert_eq!(
        phone.send("POST", "/api/v1/phone/known", &asked).json()["known"],
        json!([true, false])
    );
    let own = phone.get("/api/v1/phone/uploads").json();
    assert_eq!(
        (&own["total"], &own["uploads"][0]["id"]),
        (&json!(1), &json!(hex::encode(Sha256::digest(gradient(99)))))
    );
    assert!(home.json(["phones"])["phones"][0]["uploaded_at"].is_string());
    for path in ["/dav/Inbox/mine.jpg", "/dav/Years/", "/dav/Albums/"] {
        assert!(matches!(phone.get(path).status, 403 | 404), "{path}");
    }
    assert_eq!(phone.get("/api/albums").json(), json!([]));
    assert_eq!(
        phone
            .send("PUT", "/api/tags", &json!({ "tags": ["Mine"] }))
            .status,
        403
    );
    let elsewhere = Client::new(node.api(), Some(&token));
    elsewhere
        .send("POST", "/api/v1/session", &json!({ "token": token }))
        .is_problem(403, "insufficient_scope");
    // Not even the admin gets the app there.
    for path in [
        "/api/v1/search",
        "/api/v1/phones",
        "/index.html",
        "/metrics",
        "/share",
    ] {
        assert_eq!(
            Client::new(&address, Some(node.token())).get(path).status,
            404,
            "{path}"
        );
    }

    home.run(["phones", "off"]).succeeded();
    house::settle();
    let refused = Client::new(&address, None).try_ask("GET", "/", &[], b"");
    assert!(refused.is_err(), "the port is closed: {refused:?}");
    expect_refused(&elsewhere);
    let tus = [("tus-resumable", "1.0.0"), ("upload-length", "5")];
    elsewhere
        .ask("POST", "/api/v1/uploads", &tus, b"")
        .is_problem(403, "phones_off");
}

#[test]
fn the_cookie_of_a_family_phone_opens_the_app_at_every_device_and_nothing_else_does() {
    let [(home, node), (laptop, _other)] = Household::two();
    let photo = format!(
        "/api/v1/photos/{}",
        upload(&node.client(), "a.jpg", &gradient(1))
    );
    let sender = connect(&home, "Sender");
    let program = add_token(&home, "Program", "edit");
    let connected = home.json(["phones", "add", "Kitchen", "--family"]);
    let token = connected["token"].as_str().unwrap();
    let [here, there] = [&home, &laptop].map(port);
    for home in [&home, &laptop] {
        assert!(
            home.json(["phones"])["addresses"][1].is_object(),
            "both listen"
        );
    }
    let listed = home.json(["phones"])["phones"].clone();
    assert_eq!(
        json!([listed[0]["family"], listed[1]["family"]]),
        json!([true, false])
    );

    let about = |token| Client::new(&here, Some(token)).get("/api/v1/phone").is(200);
    assert!(about(&sender).json()["family_token"].is_null());
    let answer = about(token);
    let (cookie, rules) = answer.header("set-cookie").split_once(';').unwrap();
    assert!(
        ["HttpOnly", "Secure", "SameSite=Strict"]
            .iter()
            .all(|rule| rules.contains(rule))
    );
    let browser = Client::new(&there, None);
    let ask = |cookie: &str, method: &str, path: &str| {
        let headers = [("cookie", cookie), ("content-type", "application/json")];
        let body = if method == "GET" {
            ""
        } else {
            r#"{"rating":3}"#
        };
        browser.ask(method, path, &headers, body.as_bytes())
    };
    assert_eq!(
        ask(cookie, "GET", &photo).status,
        200,
        "the other device accepts it"
    );
    assert_eq!(ask(cookie, "PATCH", &photo).status, 200);
    ask(cookie, "GET", "/api/v1/tokens").is_problem(403, "insufficient_scope");
    ask(cookie, "POST", "/api/v1/purge").is_problem(403, "insufficient_scope");
    ask(cookie, "POST", "/api/v1/session").is_problem(404, "not_found");
    assert_eq!(ask(cookie, "GET", "/dav/Years/").status, 401);
    let from_elsewhere = [("cookie", cookie), ("origin", "https://example.org")];
    browser
        .ask("POST", "/api/v1/undo", &from_elsewhere, b"")
        .is_problem(403, "foreign_origin");
    browser.get(&photo).is_problem(404, "not_found");
    let manifest = browser.get("/manifest.json").is(200).json();
    for icon in manifest["icons"].as_array().unwrap() {
        assert_eq!(browser.get(icon["src"].as_str().unwrap()).status, 200);
    }

    // A device has only the hash, and its own admin token.
    let hash = hex::encode(Sha256::digest(token));
    for other in [hash.as_str(), node.token(), &sender, &program, ""] {
        let cookie = cookie.replace(token, other);
        let answer = Client::new(&here, None).ask("GET", &photo, &[("cookie", &cookie)], b"");
        answer.is_problem(401, "unauthorized");
    }
    let mut grep = Command::new("grep");
    grep.args(["-rlaFs", token])
        .args([home.root(), laptop.root()]);
    assert_eq!(ran(&mut grep).stdout, "");

    laptop.run(["phones", "revoke", "Kitchen"]).succeeded();
    ask(cookie, "GET", &photo).is_problem(401, "unauthorized");
}

#[test]
fn sessions_that_come_from_a_family_phone_count_as_that_phone() {
    let home = Household::found();
    let node = home.serve();
    home.run(["phones", "on"]).succeeded();
    let connected = home.json(["phones", "add", "Kitchen", "--family"]);
    let phone = Client::new(node.api(), connected["token"].as_str());
    let code = phone
        .send("POST", "/api/v1/session/codes", &json!({}))
        .json();
    let signed_in =
        node.stranger()
            .send("POST", "/api/v1/session", &json!({ "code": code["code"] }));
    let cookie = signed_in.header("set-cookie").split(';').next().unwrap();
    let session = || {
        node.stranger()
            .ask("GET", "/api/v1/session", &[("cookie", cookie)], b"")
    };
    assert_eq!(session().json()["scope"], "family");
    home.run(["phones", "off"]).succeeded();
    session().is_problem(403, "phones_off");
    phone.get("/api/v1/timeline").is_problem(403, "phones_off");
}

#[test]
fn the_history_names_the_phone_that_made_a_change() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = crate::library::adjustments::upload(&client, "a.txt", b"a");
    home.run(["phones", "on"]).succeeded();
    let connected = home.json(["phones", "add", "Kitchen", "--family"]);
    let phone = Client::new(node.api(), connected["token"].as_str());
    for (caller, rating) in [(&phone, 3), (&client, 4)] {
        assert_eq!(
            crate::library::adjustments::change(caller, &id, &json!({ "rating": rating })).status,
            200
        );
    }
    let phones = || {
        let history = client.get(&format!("/api/v1/photos/{id}/history")).json();
        json!(Vec::from_iter(
            history["entries"]
                .as_array()
                .unwrap()
                .iter()
                .map(|entry| &entry["phone"])
        ))
    };
    assert_eq!(phones(), json!([null, "Kitchen", null]));
    let _ = phone.send("POST", "/api/v1/undo", &json!({})).is(200);
    assert_eq!(phones(), json!([null, "Kitchen", null, "Kitchen"]));
    let _ = client.ask("DELETE", "/api/v1/tokens/Kitchen", &[], b"");
    assert_eq!(phones(), json!([null, "", null, ""]));
}

#[test]
fn revoking_a_family_phone_names_the_links_that_it_may_have_made() {
    let home = Household::found();
    let node = home.serve();
    let address = json!({ "public_address": "https://photos.example" });
    assert_eq!(
        node.client()
            .send("PATCH", "/api/v1/household", &address)
            .status,
        200
    );
    let share = |client: Client, album: &str| {
        assert!(
            client
                .send("POST", "/api/v1/albums", &json!({ "name": album }))
                .status
                < 300
        );
        assert_eq!(
            client
                .send(
                    "POST",
                    "/api/v1/links",
                    &json!({ "album": album, "expires": "1d" }),
                )
                .status,
            201
        );
    };
    share(node.client(), "Earlier");
    connect(&home, "Sender");
    let connected = home.json(["phones", "add", "Lost", "--family"]);
    share(
        Client::new(node.api(), connected["token"].as_str()),
        "Later",
    );
    let warning = |name| home.run(["phones", "revoke", name]).succeeded().stderr;
    assert_eq!(warning("Sender"), "");
    let said = warning("Lost");
    assert!(
        said.contains("Later") && !said.contains("Earlier"),
        "{said}"
    );
}

#[test]
fn no_qr_code_is_shown_for_an_address_that_a_phone_cannot_open() {
    let home = Household::found();
    let _node = home.serve();
    for (host, has_qr) in [
        ("127.0.0.1", false),
        ("0.0.0.0", false),
        ("[::1]", false),
        ("localhost", false),
        ("192.168.1.5", true),
        ("nas.lan", true),
    ] {
        let address = format!("https://{host}:8787");
        let printed = home.run(["sign-in-code", &address]).succeeded().stdout;
        assert!(
            printed.contains(&format!("{address}/#sign-in=")),
            "{printed}"
        );
        assert_eq!(
            (printed.contains('█'), printed.contains("--family")),
            (has_qr, !has_qr),
            "{host}"
        );
    }
}

#[test]
fn a_revoked_phone_is_refused_at_once_here_and_by_the_others_when_they_learn_of_it() {
    let mut three = Three::found();
    let token = connect(&three.homes[0], "Lost");
    let status = |three: &Three, n: usize| {
        Client::new(three.node(n).api(), Some(&token))
            .get("/api/v1/phone")
            .status
    };
    house::settle();
    assert!((0..3).all(|n| status(&three, n) == 200), "all accept it");
    three.kill(2);
    three.homes[0].run(["phones", "revoke", "Lost"]).succeeded();
    assert_eq!(status(&three, 0), 401);
    house::settle();
    assert_eq!(status(&three, 1), 401, "the reachable device refuses it");
    three.kill(0);
    three.start(2);
    house::settle();
    assert_eq!(status(&three, 2), 401, "the third device refuses it");
}

#[test]
fn a_revocation_spreads_without_a_majority() {
    let mut three = Three::found();
    let fourth = three.homes[0].joined("Fourth");
    let running = fourth.serve();
    house::settle();
    let members = fourth.json(["status"])["members"].clone();
    assert_eq!(
        members
            .as_array()
            .unwrap()
            .iter()
            .filter(|one| one["role"] == "voter")
            .count(),
        4,
        "four vote"
    );
    let token = connect(&three.homes[0], "Lost");
    let status = |three: &Three| {
        Client::new(three.node(1).api(), Some(&token))
            .get("/api/v1/phone")
            .status
    };
    house::settle();
    assert_eq!(status(&three), 200, "another device accepts it");
    running.kill();
    three.kill(2);
    assert_eq!(
        three.homes[0].json(["phones", "revoke", "Lost"])["state"],
        "pending"
    );
    house::settle();
    assert_eq!(status(&three), 401, "it refuses it too");
}

#[test]
fn system_a_phone_finds_the_device_that_is_awake_by_one_name_and_one_certificate() {
    let Some(switch) = Switch::with(3) else {
        return;
    };
    let first = Household::found();
    let _one = first.serve_on(&switch, 0);
    let second = first.joined_from("Laptop", &switch, 1);
    let _two = second.serve_on(&switch, 1);
    house::settle();
    assert_eq!(first.json(["status"])["members"][1]["role"], "voter");
    first.run(["phones", "on"]).succeeded();
    house::settle();
    let phones = first.json(["phones"]);
    assert!(phones["addresses"][2].is_object(), "{phones}");
    let connected = first.json(["phones", "add", "Kitchen"]);
    let link = connected["links"][0]["url"].as_str().unwrap();
    let token = connected["token"].as_str().unwrap();
    assert!(
        [0, 1]
            .iter()
            .all(|n| link.contains(&format!("{}:8789", network::address(*n)))),
        "{link}"
    );
    let host = link
        .strip_prefix("https://")
        .unwrap()
        .split_once(':')
        .unwrap()
        .0;
    let certificate = first.folder("ca.crt");
    let photo = first.folder("a.jpg");
    fs::write(&certificate, first.at_socket().get("/kinfolio-ca.crt").body).unwrap();
    let on_phone = |command: &mut Command| ran(&mut switch.on(2, command));
    let send = |awake: u8| {
        let resolved = || {
            on_phone(
                Command::new("python3")
                    .arg(project("tests/it/phones/resolve-local.py"))
                    .arg(host),
            )
            .stdout
        };
        let address = eventually("the name leads to it", || {
            Some(resolved()).filter(|all| all.contains(&network::address(awake)))
        });
        fs::write(&photo, gradient(awake * 100)).unwrap();
        let mut curl = Command::new("curl");
        curl.args([
            "--fail",
            "--silent",
            "--noproxy",
            "*",
            "--user",
            &format!("any:{token}"),
            "--cacert",
        ])
        .arg(&certificate);
        curl.args([
            "--resolve",
            &format!("{host}:8789:{}", network::address(awake)),
            "--upload-file",
        ])
        .arg(&photo);
        curl.arg(format!("https://{host}:8789/dav/Inbox/{awake}.jpg"));
        eventually("it takes the photo", || {
            (on_phone(&mut curl).code == Some(0)).then_some(address.clone())
        })
    };
    send(0);
    second.finds("", 1);
    switch.pull(0);
    assert_eq!(send(1).trim(), network::address(1));
    second.finds("", 2);
}
