//! Who may use the API and read the library: tokens, the password, sessions, TLS, proxies and other accounts.

mod catching_up;
mod hidden_lock;
mod other_accounts;
mod permissions;
mod requests;
mod restored;
mod routes;
pub mod tls;

use std::fs;

use harness::house::{self, seconds};
use harness::http::{Answer, Client};
use harness::library::{Household, Node, ran_with_input};
use serde_json::{Value, json};

const PASSWORD: &str = "Grüße aus dem Garten";

pub fn add_token(home: &Household, name: &str, scope: &str) -> String {
    let printed = home
        .run(["tokens", "add", name, "--scope", scope])
        .succeeded()
        .stdout;
    printed.strip_suffix('\n').unwrap().to_owned()
}

pub fn log(home: &Household) -> String {
    let files = fs::read_dir(home.root().join("logs")).unwrap();
    files
        .map(|file| fs::read_to_string(file.unwrap().path()).unwrap())
        .collect()
}

/// Whether the ledger or the log has this text.
pub fn is_recorded(home: &Household, text: &str) -> bool {
    let mut grep = std::process::Command::new("grep");
    let grep = grep
        .args(["-rqaF", "--", text, "ledger", "logs"])
        .current_dir(home.root());
    grep.status().unwrap().success()
}

fn status(node: &Node, token: &str) -> u16 {
    Client::new(node.api(), Some(token))
        .get("/api/v1/timeline")
        .status
}

fn sign_in(node: &Node, body: &Value) -> Answer {
    node.stranger().send("POST", "/api/v1/session", body)
}

/// The cookie of a new session.
fn session(node: &Node, body: &Value) -> String {
    let answer = sign_in(node, body).is(204);
    answer
        .header("set-cookie")
        .split(';')
        .next()
        .unwrap()
        .to_owned()
}

fn with_cookie(node: &Node, cookie: &str, method: &str, path: &str) -> Answer {
    let headers = [("cookie", cookie), ("content-type", "application/json")];
    let body: &[u8] = if method == "POST" { b"{}" } else { b"" };
    node.stranger().ask(method, path, &headers, body)
}

/// The scope of a session; `null` if it has ended.
fn scope(node: &Node, cookie: &str) -> Value {
    with_cookie(node, cookie, "GET", "/api/v1/session").json()["scope"].clone()
}

pub fn set_password(home: &Household, password: &str) -> bool {
    let mut command = home.command(["password", "set"]);
    ran_with_input(&mut command, format!("{password}\n").as_bytes()).code == Some(0)
}

#[test]
fn tokens_and_the_password_belong_to_the_household() {
    let [(first, one), (second, other)] = Household::two();
    let add = "tokens add Frame --scope read --expires 90d";
    let token = first
        .run(add.split(' '))
        .succeeded()
        .stdout
        .trim()
        .to_owned();
    assert_eq!(token.len(), "kf_".len() + 64);
    house::settle();
    assert_eq!(status(&other, &token), 200, "the other accepts it");
    let listed = &second.json(["tokens"])["tokens"][0];
    assert_eq!(
        (&listed["name"], &listed["scope"]),
        (&json!("Frame"), &json!("read"))
    );
    assert!(
        listed["last_used_at"].is_string() && listed["expires_at"].is_string(),
        "{listed}"
    );
    assert_eq!(
        first.json(["tokens"])["tokens"][0]["last_used_at"],
        Value::Null
    );
    assert!(
        first
            .run(["tokens", "add", "Frame", "--scope", "read"])
            .exited(1)
            .stderr
            .contains("already")
    );

    assert!(!set_password(&first, "short"));
    assert!(set_password(&first, PASSWORD));
    house::settle();
    let state = other.client().get("/api/v1/session").json();
    assert_eq!(state["has_password"], true);
    // Another keyboard writes the umlaut as two characters.
    let cookie = session(
        &other,
        &json!({ "password": PASSWORD.replace('ü', "u\u{308}") }),
    );
    assert_eq!(scope(&other, &cookie), "edit");
    let root = one.stranger().get("/kinfolio-ca.crt").is(200).body;
    house::settle();
    assert_eq!(other.stranger().get("/kinfolio-ca.crt").body, root);

    // Without a majority, changes apply on this device only, also after a crash.
    assert!(other.terminate().success());
    let added = first
        .run(["tokens", "add", "Phone", "--scope", "add"])
        .succeeded();
    assert!(
        added.stderr.contains("Only this PC accepts"),
        "{}",
        added.stderr
    );
    assert_eq!(
        first.json(["tokens", "revoke", "Frame"])["state"],
        "pending"
    );
    assert!(set_password(&first, "quite another one"));
    one.kill();
    let one = first.serve();
    let pending = added.stdout.trim();
    assert_eq!((status(&one, pending), status(&one, &token)), (200, 401));
    assert_eq!(first.json(["tokens"])["tokens"][0]["state"], "pending");
    let other = second.serve();
    house::settle();
    assert_eq!(
        (status(&other, pending), status(&other, &token)),
        (200, 401)
    );
    assert_eq!(scope(&other, &cookie), Value::Null);
    for secret in [&token, pending, PASSWORD, "$argon2"] {
        assert!(
            !is_recorded(&first, secret) && !is_recorded(&second, secret),
            "{secret}"
        );
    }
}

#[test]
fn a_session_ends_when_its_credential_is_revoked() {
    let home = Household::found();
    let token = add_token(&home, "Tablet", "read");
    assert!(
        home.run(["sign-in-code", "https://nas.lan"])
            .exited(1)
            .stderr
            .contains("kinfolio serve")
    );
    let node = home.serve();
    let by_token = json!({ "token": token });
    let by_admin = json!({ "token": node.token() });
    let reader = session(&node, &by_token);
    let admin = session(&node, &by_admin);
    let leaving = session(&node, &by_admin);
    assert_eq!(
        (scope(&node, &reader), scope(&node, &admin)),
        (json!("read"), json!("admin"))
    );
    let raised = reader.replacen(".1.t", ".4.t", 1);
    assert!(raised != reader && scope(&node, &raised).is_null());

    let code = |cookie| {
        with_cookie(&node, cookie, "POST", "/api/v1/session/codes")
            .is(201)
            .json()
    };
    let made = code(&admin);
    assert_eq!(
        made["url"],
        format!(
            "http://{}/#sign-in={}",
            node.api(),
            made["code"].as_str().unwrap()
        )
    );
    let by_code = json!({ "code": made["code"] });
    assert_eq!(scope(&node, &session(&node, &by_code)), "edit");
    sign_in(&node, &by_code).is_problem(401, "unauthorized");
    let passed_on = session(&node, &json!({ "code": code(&reader)["code"] }));
    assert_eq!(scope(&node, &passed_on), "read");

    let signed_out = with_cookie(&node, &leaving, "DELETE", "/api/v1/session").is(204);
    assert!(signed_out.header("set-cookie").contains("Max-Age=0"));
    home.run(["tokens", "revoke", "Tablet"]).succeeded();
    node.kill();
    let node = home.serve();
    let scopes = [&leaving, &reader, &passed_on, &admin].map(|cookie| scope(&node, cookie));
    assert_eq!(json!(scopes), json!([null, null, null, "admin"]));

    home.run(["sign-out"]).succeeded();
    assert!(scope(&node, &admin).is_null());
    let admin = session(&node, &by_admin);
    let unused = with_cookie(&node, &admin, "POST", "/api/v1/session/codes")
        .is(201)
        .json();
    let renewed = home.run(["tokens", "renew-admin"]).succeeded().stdout;
    sign_in(&node, &json!({ "code": unused["code"] })).is_problem(401, "unauthorized");
    assert_eq!(
        fs::read_to_string(home.root().join("api-token")).unwrap(),
        renewed
    );
    assert_eq!(
        (status(&node, node.token()), status(&node, renewed.trim())),
        (401, 200)
    );
    assert!(scope(&node, &admin).is_null());

    let elsewhere = Household::found();
    let elsewhere = elsewhere.serve();
    let name = |cookie: &str| cookie.split('=').next().unwrap().to_owned();
    assert_ne!(
        name(&admin),
        name(&session(&elsewhere, &json!({ "token": elsewhere.token() })))
    );
}

#[test]
fn wrong_tokens_and_passwords_are_slowed_down_and_logged() {
    let home = Household::found();
    let node = home.serve();
    assert!(set_password(&home, PASSWORD));
    let began = house::now_ms();
    for _ in 0..6 {
        assert_eq!(status(&node, "not-the-right-token"), 401);
    }
    assert!(house::now_ms() - began >= 875);
    assert_eq!(status(&node, node.token()), 200);

    let wrong = json!({ "token": "not the password", "password": "not the password" });
    for _ in 0..4 {
        assert_eq!(sign_in(&node, &wrong).status, 401);
    }
    let refused = sign_in(&node, &wrong);
    refused.is_problem(429, "too_many_attempts");
    let wait_s: u64 = refused.header("retry-after").parse().unwrap();
    assert!(wait_s >= 1);
    let right = json!({ "token": PASSWORD, "password": PASSWORD });
    house::pass(seconds(wait_s));
    assert_eq!(sign_in(&node, &right).status, 204);
    assert!(node.terminate().success());
    let log = log(&home);
    for what in ["token", "password"] {
        let line = log
            .lines()
            .find(|line| line.contains(&format!("a wrong {what}")))
            .unwrap();
        assert_eq!(
            serde_json::from_str::<Value>(line).unwrap()["client.ip"],
            "127.0.0.1"
        );
    }
    assert!(!log.contains("not-the-right") && !log.contains("not the password"));
}
