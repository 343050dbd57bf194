//! Requests that are ambiguous, too large, or name files outside the UI.

use std::io::{Read, Write};
use std::thread;

use harness::library::{Household, Node};

/// Everything that the node answers on one connection.
fn exchange(node: &Node, request: &str) -> String {
    let mut stream = node.stranger().connect();
    stream.write_all(request.as_bytes()).unwrap();
    let mut answer = Vec::new();
    // The node may close the connection before it has read everything.
    let _ = stream.read_to_end(&mut answer);
    String::from_utf8_lossy(&answer).into_owned()
}

#[test]
fn request_smuggling_and_path_traversal_are_rejected() {
    let home = Household::found();
    let node = home.serve();
    let hidden = "GET /healthz HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
    for (lengths, body) in [
        (
            format!(
                "content-length: {}\r\ntransfer-encoding: chunked",
                hidden.len() + 5
            ),
            "0\r\n\r\n",
        ),
        (
            format!("content-length: 0\r\ncontent-length: {}", hidden.len()),
            "",
        ),
        ("transfer-encoding : chunked".to_owned(), "0\r\n\r\n"),
        (
            "transfer-encoding: chunked, identity".to_owned(),
            "0\r\n\r\n",
        ),
    ] {
        let answer = exchange(
            &node,
            &format!("POST /api/v1/session HTTP/1.1\r\nhost: x\r\n{lengths}\r\n\r\n{body}{hidden}"),
        );
        assert!(
            answer.starts_with("HTTP/1.1 4") && !answer.contains("200 OK"),
            "{lengths}: {answer}"
        );
    }
    let token = home.root().join("api-token").display().to_string();
    for path in [
        format!("/assets/{}{token}", "../".repeat(20)),
        format!("/assets/{}{token}", "..%2F".repeat(20)),
        format!("/{token}"),
        "/assets/../api/v1/ledger".to_owned(),
        "//api/v1/ledger".to_owned(),
        "/%61pi/v1/ledger".to_owned(),
    ] {
        let answer = exchange(&node, &format!("GET {path} HTTP/1.0\r\n\r\n"));
        assert!(answer.starts_with("HTTP/1.0 404"), "{path}: {answer}");
    }
}

#[test]
fn smoke_large_bodies_are_rejected_or_queued() {
    let home = Household::found();
    let node = home.serve();
    let json = [("content-type", "application/json")];
    let padded = |body: &str, size: usize| " ".repeat(size) + body;
    let long = padded(r#"{"token": "a"}"#, 70_000);
    node.stranger()
        .ask("POST", "/api/v1/session", &json, long.as_bytes())
        .is_problem(413, "bad_body");
    let body = padded(r#"{"names": ["a.jpg"]}"#, 2 << 20);
    thread::scope(|scope| {
        for _ in 0..12 {
            scope.spawn(|| {
                node.client()
                    .ask("POST", "/api/v1/names", &json, body.as_bytes())
                    .is(200)
            });
        }
    });
}
