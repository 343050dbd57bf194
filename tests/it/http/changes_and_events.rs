//! How programs follow a library and change it safely: changes, events, webhooks and conditional requests.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::process::Command;

use harness::house;
use harness::http::Answer;
use harness::library::{Household, Node, eventually, ran};
use harness::tools::tool;
use serde_json::{Value, json};

use crate::access::{add_token, is_recorded};
use crate::library::device_store::Damage;

fn add(node: &Node, content: &str) -> String {
    let added = node
        .client()
        .ask("POST", "/api/v1/files?name=a.txt", &[], content.as_bytes());
    added.is(201).json()["id"].as_str().unwrap().to_owned()
}

/// The lines of an event stream.
fn events(node: &Node, token: &str, header: &str) -> impl Iterator<Item = String> + use<> {
    let mut stream = node.stranger().connect();
    write!(
        stream,
        "GET /api/v1/events HTTP/1.0\r\nauthorization: Bearer {token}\r\n{header}\r\n"
    )
    .unwrap();
    let mut lines = BufReader::new(stream).lines().map(Result::unwrap);
    assert!(lines.next().unwrap().contains("200"));
    lines
}

#[test]
fn a_client_that_was_offline_gets_every_change() {
    let home = Household::found();
    let token = add_token(&home, "Mirror", "read");
    let node = home.serve();
    let seen = add(&node, "seen");
    let id = |line: String| line.strip_prefix("id: ").map(str::to_owned);
    let mut stream = events(&node, &token, "");
    let last = stream.find_map(id).unwrap();
    let first = add(&node, "first");
    let second = add(&node, "second");
    // The photos of a block come after its id. The event for `seen` may arrive only now.
    let height = |id: &str| id.parse::<u64>().unwrap();
    assert!(height(&stream.find_map(id).unwrap()) <= height(&last));
    home.run(["edit", &first, "--trash", "on"]).succeeded();
    node.kill();

    let node = home.serve();
    let changes = |query: &str| {
        node.client()
            .get(&format!("/api/v1/changes?{query}"))
            .is(200)
            .json()
    };
    let page = changes(&format!("since={last}&limit=1"));
    assert_eq!(
        (&page["ids"], &page["more"]),
        (&json!([second]), &json!(true))
    );
    let page = changes(&format!("since={}", page["height"]));
    assert_eq!(
        (&page["ids"], &page["more"]),
        (&json!([first]), &json!(false))
    );
    let again = changes("since=999999");
    assert_eq!(
        (&again["ids"], &again["restarted"]),
        (&json!([seen, second, first]), &json!(true))
    );

    let mut stream = events(&node, &token, &format!("last-event-id: {last}\r\n"));
    let replayed =
        stream.find_map(|line| serde_json::from_str::<Value>(line.strip_prefix("data: ")?).ok());
    assert_eq!(replayed.unwrap()["ids"], json!([second, first]));
    home.run(["tokens", "revoke", "Mirror"]).succeeded();
    let hidden = add(&node, "hidden");
    assert!(stream.all(|line| !line.contains(&hidden)));
}

#[test]
fn only_one_of_several_changes_to_the_same_version_is_written() {
    let home = Household::found();
    let node = home.serve();
    let path = format!("/api/v1/photos/{}", add(&node, "photo"));
    let tag = node.client().get(&path).is(200).header("etag").to_owned();
    add(&node, "another photo changes the height, and not the tag");
    let begin = |tag: &str, n: u8| {
        let headers = [("if-match", tag), ("content-type", "application/json")];
        node.client().begin(
            "PATCH",
            &path,
            &headers,
            json!({ "rating": n }).to_string().as_bytes(),
        )
    };
    let changes = [1, 2, 3, 4].map(|n| begin(&tag, n));
    let mut answers = changes.map(|mut change| Answer::read_from(&mut *change));
    answers.sort_by_key(|answer| answer.status);
    for refused in &answers[1..] {
        refused.is_problem(412, "record_changed");
    }
    let now = node.client().get(&path).is(200);
    assert_eq!(now.json()["rating"], answers[0].json()["photo"]["rating"]);
    assert_eq!(now.header("etag"), answers[0].header("etag"));
    let _ = Answer::read_from(&mut *begin(now.header("etag"), 5)).is(200);

    let original = format!("{path}/original");
    let whole = node.client().get(&original).is(200);
    let known = node.client().ask(
        "GET",
        &original,
        &[("if-none-match", whole.header("etag"))],
        &[],
    );
    assert_eq!(
        known.is(304).header("cache-control"),
        whole.header("cache-control")
    );
}

/// Answers one call with this status; returns its headers and its body.
fn receive(listener: &TcpListener, status: u16) -> (Value, String) {
    let (mut stream, _) = eventually("a call", || listener.accept().ok());
    let mut request = BufReader::new(&stream);
    let lines = (&mut request)
        .lines()
        .map(Result::unwrap)
        .take_while(|line| !line.is_empty());
    let pair = |line: String| {
        line.split_once(": ")
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
    };
    let headers: Value = lines.filter_map(pair).collect();
    let mut body = vec![0; headers["content-length"].as_str().unwrap().parse().unwrap()];
    request.read_exact(&mut body).unwrap();
    write!(
        stream,
        "HTTP/1.1 {status} Status\r\nconnection: close\r\ncontent-length: 0\r\n\r\n"
    )
    .unwrap();
    (headers, String::from_utf8(body).unwrap())
}

#[test]
fn system_a_webhook_is_signed_and_repeated_until_it_is_received() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let url = format!("http://{}/secret-path", listener.local_addr().unwrap());
    let home = Household::found();
    let node = home.serve();
    add(&node, "before");
    let secret = home
        .run(["webhooks", "add", "mirror", &url])
        .succeeded()
        .stdout;
    let id = add(&node, "after");
    receive(&listener, 500);
    house::settle();
    let listed = home.run(["webhooks"]).succeeded().stdout;
    assert!(listed.contains("answered 500"), "{listed}");
    assert!(!listed.contains("secret-path"), "{listed}");
    node.kill();
    while listener.accept().is_ok() {}

    let hidden = home.folder("hidden.png");
    harness::pictures::put(
        &hidden,
        &harness::pictures::small(&mut harness::prng::Prng::new(1)),
    );
    ran(home.command(["import"]).arg(hidden)).succeeded();
    home.run(["edit", "hidden.png", "--hide", "on"]).succeeded();

    let _node = home.serve();
    let (headers, body) = receive(&listener, 204);
    let verify = |body: &str| {
        let script = "import json, sys, standardwebhooks as s; \
            print(json.dumps(s.Webhook(sys.argv[1]).verify(sys.argv[2], json.loads(sys.argv[3]))))";
        let mut python = Command::new(tool("api-clients-1/bin/python"));
        ran(python.args(["-c", script, secret.trim(), body, &headers.to_string()]))
    };
    assert_eq!(verify(&body).succeeded().json()["data"]["ids"], json!([id]));
    assert!(
        verify(&body.replace("photos", "Photos"))
            .exited(1)
            .stderr
            .contains("No matching signature")
    );
    assert!(
        !is_recorded(&home, "secret-path")
            && !is_recorded(&home, secret.trim().trim_start_matches("whsec_"))
    );
    home.run(["webhooks", "remove", "mirror"]).succeeded();
    assert_eq!(home.json(["webhooks"])["webhooks"], json!([]));
}

#[test]
fn system_a_webhook_misses_no_change_when_the_device_store_is_damaged() {
    for damage in Damage::ALL {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let url = format!("http://{}/", listener.local_addr().unwrap());
        let home = Household::found();
        let node = home.serve();
        home.run(["webhooks", "add", "mirror", &url]).succeeded();
        let delivered = add(&node, "delivered");
        assert!(receive(&listener, 204).1.contains(&delivered));
        let refused = add(&node, "refused");
        receive(&listener, 500);
        node.kill();
        while listener.accept().is_ok() {}

        damage.happen_to(&home);
        let _node = home.serve();
        let (_, body) = receive(&listener, 204);
        assert!(body.contains(&refused), "{damage:?}: {body}");
    }
}
