//! Recognition with the real models. The faces are those of the ORL set; the names are arbitrary.

mod decisions;
mod descriptions;
mod devices;
mod downloads;
mod links;
mod models;
mod order;

use harness::http::Client;
use harness::library::eventually;
use serde_json::Value;

fn search(client: &Client, query: &str) -> Vec<Value> {
    let query: String = query.bytes().map(|byte| format!("%{byte:02x}")).collect();
    client
        .get(&format!("/api/v1/search?q={query}"))
        .is(200)
        .json()["photos"]
        .as_array()
        .unwrap()
        .clone()
}

/// The file names that a search finds, in its order and without their endings.
fn found(client: &Client, query: &str) -> Vec<String> {
    let name = |photo: &Value| {
        photo["name"]
            .as_str()
            .unwrap()
            .trim_end_matches(".jpg")
            .to_owned()
    };
    search(client, query).iter().map(name).collect()
}

/// Waits until a search finds exactly these files, in any order.
fn finds(client: &Client, query: &str, names: &[&str]) {
    eventually(&format!("{query} finds {names:?}"), || {
        let found = found(client, query);
        (found.len() == names.len() && found.iter().all(|name| names.contains(&name.as_str())))
            .then_some(())
    });
}

fn record(client: &Client, name: &str) -> Value {
    let photo = eventually(name, || search(client, &format!("\"{name}.jpg\"")).pop());
    client
        .get(&format!("/api/v1/photos/{}", photo["id"].as_str().unwrap()))
        .is(200)
        .json()
}

/// The first face of a photo, once it is in a group.
fn face(client: &Client, name: &str) -> Value {
    eventually("a face", || record(client, name)["faces"].get(0).cloned())
}

fn groups(client: &Client) -> Vec<Value> {
    client.get("/api/v1/face-groups").is(200).json()["groups"]
        .as_array()
        .unwrap()
        .clone()
}

/// The listed groups as `name:photos`, with `-` for no name.
fn summary(client: &Client) -> String {
    let one = |group: &Value| {
        format!(
            "{}:{}",
            group["name"].as_str().unwrap_or("-"),
            group["photos"]
        )
    };
    groups(client).iter().map(one).collect::<Vec<_>>().join(" ")
}

fn shows(client: &Client, wanted: &str) {
    eventually(&format!("the groups are {wanted}"), || {
        (summary(client) == wanted).then_some(())
    });
}

fn decide(client: &Client, decision: &Value) -> Value {
    client
        .send("POST", "/api/v1/face-decisions", decision)
        .is(200)
        .json()
}
