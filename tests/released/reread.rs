//! Photos whose dates an earlier release has misread get better ones, once.

use harness::house;
use harness::library::Household;
use serde_json::{Value, json};

use crate::situation::{Situation, id_of};

/// File names with dates that version 0.1 read wrongly: as noon, and as a day in 2096.
const MESSAGE: &str = "IMG-20190721-WA0001.jpg";
const BARCODE: &str = "4006381333931.jpg";
/// The same as the first, but a person has entered the date.
const CORRECTED: &str = "IMG-20190722-WA0002.jpg";

fn taken(pc: &Household, name: &str) -> String {
    let photo = pc.json(["show", &id_of(pc, name)]);
    photo["taken_at"].as_str().unwrap().to_owned()
}

fn times_reread(pc: &Household, name: &str) -> usize {
    let history = pc.json(["show", &id_of(pc, name), "--history"]);
    let entries = history["entries"].as_array().unwrap().iter();
    entries.filter(|entry| entry["what"] == "reread").count()
}

#[test]
fn improved_dates_reach_all_devices_once_and_can_be_undone() {
    let pc = Situation("misread_dates_0_1").updated("library");
    let node = pc.serve();
    house::advance(house::seconds(35));
    let laptop = pc.joined("Laptop");
    let _at_laptop = laptop.serve();
    house::settle();
    for device in [&pc, &laptop] {
        assert_eq!(taken(device, MESSAGE), "2019-07-21T00:00:00-00:00");
        assert!(!taken(device, BARCODE).starts_with("2096"));
        assert_eq!(taken(device, CORRECTED), "1965-08-12T10:00:00-00:00");
        let names = [MESSAGE, BARCODE, CORRECTED, "Unknown.jpg"];
        assert_eq!(names.map(|name| times_reread(device, name)), [1, 1, 1, 0]);
    }

    // The device that wrote them undoes them as one action. They do not come again.
    let undone = pc.json(["undo"]);
    assert_eq!(
        json!([undone["undone"], undone["reread"]]),
        json!([3, true])
    );
    node.kill();
    let _node = pc.serve();
    house::advance(house::minutes(2));
    for device in [&pc, &laptop] {
        assert_eq!(
            [MESSAGE, BARCODE].map(|name| taken(device, name)),
            ["2019-07-21T12:00:00-00:00", "2096-12-15T03:42:13.931+00:00"]
        );
    }
}

#[test]
fn a_date_from_a_sidecar_stays() {
    let pc = Situation("sidecar_date_0_1").updated("library");
    let _node = pc.serve();
    house::advance(house::seconds(35));
    assert_eq!(times_reread(&pc, MESSAGE), 1);
    assert_eq!(taken(&pc, "corrected.jpg"), "2019-07-13T04:20:30-00:00");
}

#[test]
fn a_photo_from_a_messenger_gets_its_date_at_the_update() {
    let pc = Situation("misread_dates_0_4").updated("library");
    let _node = pc.serve();
    house::advance(house::seconds(35));
    let dated = pc.json(["search", "has:date"]);
    let photos = dated["photos"].as_array().unwrap().iter();
    let names: Value = photos.map(|photo| photo["name"].clone()).collect();
    assert_eq!(names, json!([MESSAGE, CORRECTED]));
}
