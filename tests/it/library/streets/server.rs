//! Streets from a map server. One on loopback answers as the documentation of `OpenFreeMap` says: with a `TileJSON` whose
//! tiles are under a version, and with tiles that are packed with gzip.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};

use flate2::Compression;
use flate2::write::GzEncoder;
use harness::house;
use harness::http::Client;
use harness::library::{Household, Node};
use harness::tools::project;
use serde_json::json;

use super::{AT, MAP};

const SERVER: &str = "/api/v1/street-server";

/// The status with further headers, and the body. Without one, the server reads the request and says nothing.
type Reply = Option<(String, Vec<u8>)>;

struct MapServer {
    origin: String,
    asked: Arc<Mutex<Vec<String>>>,
}

impl MapServer {
    /// `tile` answers the paths under `/planet/`.
    fn start(tile: impl Fn(&str) -> Reply + Send + 'static) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let asked = Arc::<Mutex<Vec<String>>>::default();
        let described = json!({
            "tilejson": "3.0.0",
            "tiles": [format!("{origin}/planet/20270101_001001_pt/{{z}}/{{x}}/{{y}}.pbf")],
            "attribution": "<a href=\"https://www.openmaptiles.org/\" target=\"_blank\">&copy; OpenMapTiles</a> Data",
            "maxzoom": 14,
        });
        let paths = Arc::clone(&asked);
        std::thread::spawn(move || {
            let mut hanging = Vec::new();
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head = Vec::from_iter(lines.take_while(|line| !line.is_empty()));
                let path = head[0].split(' ').nth(1).unwrap();
                paths.lock().unwrap().push(path.to_owned());
                let reply = match path.strip_prefix("/planet/20270101_001001_pt/") {
                    Some(coordinates) => tile(coordinates.trim_end_matches(".pbf")),
                    None if path == "/planet" => ok(described.to_string().into()),
                    None => ok(
                        json!({ "tiles": [format!("http:/{path}/{{z}}/{{x}}/{{y}}")] })
                            .to_string()
                            .into(),
                    ),
                };
                let Some((status, body)) = reply else {
                    hanging.push(stream);
                    continue;
                };
                let head = format!(
                    "HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n",
                    body.len()
                );
                // The library hangs up on an answer that is too large.
                let _ = stream.write_all(&[head.as_bytes(), &body].concat());
            }
        });
        Self { origin, asked }
    }

    fn asked(&self) -> usize {
        self.asked.lock().unwrap().len()
    }

    fn choose(&self, client: &Client, path: &str, agreed: bool) -> serde_json::Value {
        let choice = json!({ "agreed": agreed, "address": format!("{}{path}", self.origin) });
        client.send("PUT", SERVER, &choice).is(200).json()
    }
}

#[expect(clippy::unnecessary_wraps, reason = "it is one of the replies")]
fn ok(body: Vec<u8>) -> Reply {
    Some(("200 OK".to_owned(), body))
}

fn packed(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

/// A real tile with the layers of `OpenMapTiles` where there is one, and otherwise one of the made-up town.
fn some_tile(client: &Client) -> Vec<u8> {
    let real = std::fs::read(project("../shared/other-programs/streets/mws-omt.pmtiles"));
    let (map, tile) = real.map_or((MAP.to_vec(), "14/8704/5972"), |map| (map, "14/8634/5292"));
    assert_eq!(client.ask("PUT", AT, &[], &map).status, 204);
    client.get(&format!("{AT}/{tile}")).is(200).body
}

#[test]
fn system_tiles_are_fetched_once_an_admin_has_agreed_and_then_work_offline() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let tile = some_tile(&client);
    let served = packed(&tile);
    let server = MapServer::start(move |at| match at {
        "14/1/2" => Some((
            "200 OK\r\ncontent-encoding: gzip".to_owned(),
            served.clone(),
        )),
        _ => ok(Vec::new()),
    });
    let get = |client: &Client, at: &str| client.get(&format!("{SERVER}/{at}"));
    get(&client, "14/1/2").is_problem(409, "streets_not_agreed");
    server.choose(&client, "/planet", false);
    get(&client, "14/1/2").is_problem(409, "streets_not_agreed");
    let made = client.send(
        "POST",
        "/api/v1/tokens",
        &json!({ "name": "Anna", "scope": "edit" }),
    );
    let editor = Client::new(node.api(), made.is(201).json()["token"].as_str());
    editor
        .send("PUT", SERVER, &json!({ "agreed": true }))
        .is_problem(403, "insufficient_scope");
    assert_eq!(server.asked(), 0);

    assert_eq!(
        server.choose(&client, "/planet", true)["attribution"],
        "© OpenMapTiles Data"
    );
    assert_eq!(get(&node.stranger(), "14/1/2").status, 401);
    assert_eq!(get(&editor, "14/1/2").is(200).body, tile);
    for empty in ["14/1/3", "14/1/3", "15/1/2", "2/4/0", "200/0/0"] {
        assert_eq!(get(&client, empty).status, 204, "{empty}");
    }
    assert_eq!(server.asked(), 3);

    drop(node);
    let node = home.serve();
    let client = node.client();
    assert_eq!(get(&client, "14/1/2").is(200).body, tile);
    let described = client.get(SERVER).json();
    assert_eq!(described["attribution"], "© OpenMapTiles Data");
    assert!(described["cached_bytes"].as_u64() > Some(tile.len() as u64));
    assert_eq!(server.asked(), 3);
    let off = client
        .send("PUT", SERVER, &json!({ "agreed": false }))
        .json();
    assert_eq!(off["cached_bytes"], 0);
    assert_eq!(off["address"], described["address"]);
    get(&client, "14/1/2").is_problem(409, "streets_not_agreed");
}

#[test]
fn system_a_server_that_sends_rubbish_or_hangs_is_reported_and_leads_nowhere_else() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let elsewhere = MapServer::start(|_| ok(Vec::new()));
    let other_origin = elsewhere.origin.clone();
    let server = MapServer::start(move |at| match at {
        "9/0/0" => ok(b"<html>Sign in to this network</html>".to_vec()),
        "9/0/1" => ok(vec![0x1a, 100, 1, 2, 3]),
        "9/0/2" => ok(vec![0x1a; 9 << 20]),
        "9/0/3" => ok(packed(&vec![0; 20 << 20])),
        "9/0/4" => Some(("500 Internal Server Error".to_owned(), Vec::new())),
        "9/0/5" => Some((
            format!("302 Found\r\nlocation: {other_origin}/planet"),
            Vec::new(),
        )),
        _ => None,
    });
    let get = |y: u32| client.get(&format!("{SERVER}/9/0/{y}"));
    for address in [
        "file:///etc/passwd",
        "tiles.example.org",
        "https://anna:secret@tiles.example.org",
    ] {
        let choice = json!({ "agreed": true, "address": address });
        client
            .send("PUT", SERVER, &choice)
            .is_problem(400, "bad_street_server");
    }
    // This `TileJSON` names the tiles of the other server.
    server.choose(&client, elsewhere.origin.trim_start_matches("http:/"), true);
    get(0).is_problem(503, "street_server_unusable");
    server.choose(&client, "/planet", true);
    for y in 0..6 {
        get(y).is_problem(503, "street_server_unusable");
    }
    assert_eq!(elsewhere.asked(), 0);

    get(6).is_problem(503, "street_server_unreachable");
    let asked = server.asked();
    get(7).is_problem(503, "street_server_unreachable");
    assert_eq!(server.asked(), asked);
    assert_eq!(client.get(SERVER).json()["cached_bytes"], 0);
}

#[test]
fn system_a_missing_tile_is_asked_for_again_an_old_one_is_renewed_and_a_429_causes_a_pause() {
    let layer = |name: &[u8; 5]| [b"\x1a\x07\x0a\x05", &name[..]].concat();
    let reply = Arc::new(Mutex::new(Some((
        "404 Not Found".to_owned(),
        b"<html>".to_vec(),
    ))));
    let current = Arc::clone(&reply);
    let server = MapServer::start(move |_| current.lock().unwrap().clone());
    let home = Household::found();
    let node = home.serve();
    let get = |node: &Node, y: u32| node.client().get(&format!("{SERVER}/14/1/{y}"));
    server.choose(&node.client(), "/planet", true);
    assert_eq!(get(&node, 1).status, 204);
    *reply.lock().unwrap() = ok(layer(b"water"));
    assert_eq!(get(&node, 1).is(200).body, layer(b"water"));
    assert_eq!(get(&node, 2).is(200).body, layer(b"water"));

    drop(node);
    let Some(node) = home.serve_at_time(house::now_ms() / 1000 + 40 * 86_400) else {
        return;
    };
    *reply.lock().unwrap() = ok(layer(b"roads"));
    assert_eq!(get(&node, 1).is(200).body, layer(b"roads"));
    *reply.lock().unwrap() = Some((
        "429 Too Many Requests\r\nretry-after: 600".to_owned(),
        Vec::new(),
    ));
    get(&node, 3).is_problem(503, "street_server_unreachable");
    let asked = server.asked();
    get(&node, 4).is_problem(503, "street_server_unreachable");
    assert_eq!(
        get(&node, 2).is(200).body,
        layer(b"water"),
        "the old tile is better than none"
    );
    assert_eq!(server.asked(), asked);
}
