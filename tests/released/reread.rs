//! Libraries of the first release get better dates once, after all devices are updated.

use std::collections::BTreeSet;
use std::fs;

use harness::library::eventually;
use harness::program::Program;
use harness::three::Three;
use serde_json::Value;

use crate::records::are_the_same;
use crate::release::FIRST;

/// File names with dates that the release read wrongly: as noon, and as a day in 2096.
const MESSAGE: &str = "IMG-20190721-WA0001.jpg";
const BARCODE: &str = "4006381333931.jpg";
/// The same as the first, but a person has entered the date.
const CORRECTED: &str = "IMG-20190722-WA0002.jpg";

fn update(three: &mut Three, n: usize) {
    let node = three.nodes[n].take().unwrap();
    let address = node.address.clone();
    assert!(node.terminate().success());
    three.homes[n].install(&Program::built());
    three.nodes[n] = Some(three.homes[n].serve_api(&address));
}

/// The record of the photo with this name.
fn photo(three: &Three, n: usize, name: &str) -> Value {
    let found = three.client(n).get("/api/v1/search?q=&limit=100").json();
    let mut photos = found["photos"].as_array().unwrap().iter();
    photos.find(|photo| photo["name"] == name).unwrap().clone()
}

fn taken(three: &Three, n: usize, name: &str) -> String {
    photo(three, n, name)["taken_at"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn history(three: &Three, n: usize, name: &str) -> Vec<Value> {
    let id = photo(three, n, name)["id"].as_str().unwrap().to_owned();
    let history = three.client(n).get(&format!("/api/v1/photos/{id}/history"));
    history.is(200).json()["entries"]
        .as_array()
        .unwrap()
        .clone()
}

/// A household of the release with a few photos.
fn household(released: &Program) -> (Three, BTreeSet<String>) {
    let three = Three::found_with(released);
    let home = &three.homes[0];
    let folder = home.sample("photos", 3);
    for name in [MESSAGE, BARCODE, CORRECTED] {
        fs::write(folder.join(name), name).unwrap();
    }
    let imported = home.json(["import".as_ref(), folder.as_os_str()]);
    assert_eq!(imported["added"], 6, "{imported}");
    home.run(["edit", CORRECTED, "--taken", "1965-08-12T10:00:00"])
        .succeeded();
    three.settle();
    let found = three.client(0).get("/api/v1/search?q=&limit=100").json();
    let ids = found["photos"].as_array().unwrap().iter();
    let ids = ids.map(|photo| photo["id"].as_str().unwrap().to_owned());
    (three, ids.collect())
}

#[test]
fn system_improved_dates_reach_all_devices_once_and_can_be_undone() {
    let Some(released) = FIRST.program() else {
        return;
    };
    let (mut three, ids) = household(&released);
    let before = [MESSAGE, BARCODE].map(|name| taken(&three, 0, name));
    assert!(before[0].starts_with("2019-07-21T12:00:00"), "{before:?}");
    assert!(before[1].starts_with("2096"), "{before:?}");

    // One device is updated, and is off while the others read the files again.
    for n in [2, 1] {
        update(&mut three, n);
    }
    three.settle();
    three.nodes[2].take().unwrap().terminate();
    update(&mut three, 0);
    for n in [0, 1] {
        eventually("better dates", || {
            let message = photo(&three, n, MESSAGE);
            let is_day = message["taken_precision"] == "day";
            (is_day && !taken(&three, n, BARCODE).starts_with("2096")).then_some(())
        });
    }
    three.start(2);
    three.settle();
    are_the_same(&[0, 1, 2].map(|n| three.client(n)), &ids);
    assert!(taken(&three, 2, MESSAGE).starts_with("2019-07-21"));
    assert!(taken(&three, 2, CORRECTED).starts_with("1965-08-12T10:00:00"));
    let read = history(&three, 2, MESSAGE);
    let read: Vec<_> = read.iter().filter(|one| one["what"] == "reread").collect();
    assert_eq!(read.len(), 1);
    for id in &ids {
        let path = format!("/api/v1/photos/{id}");
        let photo = three.client(0).get(&path).json();
        let name = photo["name"].as_str().unwrap();
        let is_read = history(&three, 0, name)
            .iter()
            .any(|one| one["what"] == "reread");
        assert_eq!(
            is_read,
            [MESSAGE, BARCODE, CORRECTED].contains(&name),
            "{name}"
        );
    }

    // The device that wrote them undoes them as one action. They do not come again.
    let writer = (0..3).find(|&n| three.ledger(n)["device"]["id"] == read[0]["device"]);
    let writer = writer.unwrap();
    let undone = three.homes[writer].json(["undo"]);
    assert_eq!(
        (&undone["undone"], &undone["reread"]),
        (&3.into(), &true.into())
    );
    three.settle();
    three.kill(writer);
    three.start(writer);
    three.settle();
    eventually("it has looked for files to read again", || {
        three
            .client(writer)
            .metric("worker_pauses_total{worker=\"Rereading\"}")
    });
    three.settle();
    for n in 0..3 {
        let now = [MESSAGE, BARCODE].map(|name| taken(&three, n, name));
        assert_eq!(now, before);
    }
}

#[test]
fn system_a_photo_from_a_messenger_gets_its_date_at_the_update() {
    let Some(released) = Program::released("68e0502") else {
        return;
    };
    let mut pc = harness::library::Household::found_with(&released);
    let folder = pc.folder("Received");
    for (number, name) in [(1, MESSAGE), (2, "Unknown.png")] {
        let path = folder.join(name);
        harness::pictures::put(
            &path,
            &harness::pictures::small(&mut harness::prng::Prng::new(number)),
        );
        // That is 21 July 2019 at 12:30 UTC.
        let received = std::time::UNIX_EPOCH + std::time::Duration::from_mins(26_061_870);
        fs::File::options()
            .write(true)
            .open(path)
            .unwrap()
            .set_modified(received)
            .unwrap();
    }
    pc.json(["import".as_ref(), folder.as_os_str()]);
    assert_eq!(pc.json(["search", "has:date"])["total"], 0);

    pc.install(&Program::built());
    let _node = pc.serve_api("127.0.0.1:0");
    let dated = eventually("the photo has a date", || {
        Some(pc.json(["search", "has:date"])).filter(|found| found["total"] == 1)
    });
    assert_eq!(dated["photos"][0]["name"], MESSAGE);
}
