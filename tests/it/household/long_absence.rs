//! A laptop that was away, with thousands of edits, while the others at home made as many.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use harness::house;
use harness::http::Client;
use harness::size;
use harness::three::Three;
use serde_json::{Value, json};

/// Edits that wait for their answer at one time: alone each waits a second for the others.
const AT_ONCE: usize = 200;

/// This many edits by each side, `KINFOLIO_EDITS` of them; every photo's caption is one.
fn edits() -> usize {
    let told = std::env::var("KINFOLIO_EDITS").ok();
    told.and_then(|text| text.parse().ok())
        .unwrap_or(size(200, 600))
}

/// Does `count` things, some at a time, each by one of `clients`.
fn each(clients: &[&Client], count: usize, work: impl Fn(&Client, usize) + Sync) {
    let next = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for n in 0..AT_ONCE.min(count) {
            let client = clients[n % clients.len()];
            let next = &next;
            let work = &work;
            scope.spawn(move || {
                loop {
                    let n = next.fetch_add(1, Ordering::Relaxed);
                    if n >= count {
                        return;
                    }
                    work(client, n);
                }
            });
        }
    });
}

/// Says something of a photo: first its caption, then tags that both sides give.
fn edit(client: &Client, photos: &[String], side: &str, n: usize) -> Value {
    let id = &photos[n % photos.len()];
    let change = match n / photos.len() {
        0 => json!({ "caption": format!("{side} {n}") }),
        round => json!({ "add_tags": [format!("{side}/{round}")] }),
    };
    let path = format!("/api/v1/photos/{id}");
    client.send("PATCH", &path, &change).is(200).json()
}

fn total(client: &Client, query: &str) -> u64 {
    let path = format!("/api/v1/search?q={query}");
    client.get(&path).is(200).json()["total"].as_u64().unwrap()
}

#[test]
fn system_a_returning_laptop_syncs_its_edits_and_conflicts_show_both_values() {
    let mut three = Three::found();
    let count = edits();
    let photos = count.div_ceil(5);
    let ids = std::sync::Mutex::new(vec![String::new(); photos]);
    let first = three.client(0);
    each(&[&first], photos, |client, n| {
        let path = format!("/api/v1/files?name={n}.txt");
        let stored = client.ask("POST", &path, &[], format!("file {n}").as_bytes());
        let id = stored.json()["id"].as_str().unwrap().to_owned();
        ids.lock().unwrap()[n] = id;
    });
    let ids = ids.into_inner().unwrap();
    three.agree();

    // At home without the laptop, then the laptop without the others.
    three.nodes[2].take().unwrap().terminate();
    let one = three.client(0);
    let two = three.client(1);
    let began = Instant::now();
    each(&[&one, &two], count, |client, n| {
        let done = edit(client, &ids, "home", n);
        client.wait_for_commit(&done);
    });
    eprintln!("{count} edits at home: {} ms", began.elapsed().as_millis());
    for n in [0, 1] {
        three.nodes[n].take().unwrap().terminate();
    }
    three.start(2);
    let away = three.client(2);
    let began = Instant::now();
    each(&[&away], count, |client, n| {
        let done = edit(client, &ids, "away", n);
        assert_eq!(done["state"], "pending", "{done}");
    });
    eprintln!("{count} edits away: {} ms", began.elapsed().as_millis());
    assert_eq!(three.ledger(2)["pending"], count);

    for n in [0, 1] {
        three.start(n);
    }
    let began = Instant::now();
    three.settle();
    let one_chain = began.elapsed();
    house::settle();
    let at_rest = began.elapsed();
    let last = count / photos - 1;
    for n in 0..3 {
        let client = three.client(n);
        for query in [
            "has:conflict",
            &format!("tag:home/{last}"),
            &format!("tag:away/{last}"),
        ] {
            assert_eq!(total(&client, query), photos as u64, "{query}");
        }
    }
    eprintln!(
        "one chain {} ms after the others were back, all at rest after {} ms",
        one_chain.as_millis(),
        at_rest.as_millis()
    );
    for n in 0..3 {
        let client = three.client(n);
        for (k, id) in ids.iter().enumerate().step_by(photos.div_ceil(7)) {
            let record = client.get(&format!("/api/v1/photos/{id}")).is(200).json();
            // What was said last in the chain's order stands.
            assert_eq!(record["caption"], format!("away {k}"), "{record}");
            let path = format!("/api/v1/photos/{id}/history");
            let history = client.get(&path).is(200).json().to_string();
            for side in ["home", "away"] {
                assert!(history.contains(&format!("{side} {k}")), "{history}");
            }
        }
    }
    for home in &three.homes {
        home.run(["verify"]).succeeded();
    }
}
