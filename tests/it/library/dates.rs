//! Dates that people enter, and the day that a search calls today.

use harness::house;
use harness::library::Household;
use serde_json::{Value, json};

use crate::library::adjustments::{change, upload};

fn ids(photos: &Value) -> Vec<String> {
    let photos = photos.as_array().unwrap().iter();
    photos
        .map(|photo| photo["id"].as_str().unwrap().to_owned())
        .collect()
}

#[test]
fn numbered_scans_with_one_date_stay_in_their_order() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let names = (5..13).map(|number| format!("scan{number}.txt"));
    let scans = Vec::from_iter(names.map(|name| upload(&client, &name, name.as_bytes())));
    let newest_first = Vec::from_iter(scans.iter().rev().cloned());
    for date in ["1974", "1974-01", "1974-01-14", "1974-01-14T12:30:15"] {
        let body = json!({ "ids": scans, "change": { "taken_at": date, "add_albums": ["Oma"] } });
        assert_eq!(client.send("POST", "/api/v1/edits", &body).status, 200);
        house::settle();
        let get = |path: &str| client.get(&format!("/api/v1/{path}")).is(200).json();
        assert_eq!(
            ids(&get("timeline/1974-01")["rows"]),
            newest_first,
            "{date}"
        );
        assert_eq!(ids(&get("albums/Oma/photos")["photos"]), scans, "{date}");
        for (sort, expected) in [("oldest", &scans), ("newest", &newest_first)] {
            let first = get(&format!("search?sort={sort}&limit=3"));
            let cursor = first["next"].as_str().unwrap();
            let rest = get(&format!("search?sort={sort}&cursor={cursor}"));
            let found = [ids(&first["photos"]), ids(&rest["photos"])].concat();
            assert_eq!(&found, expected, "{date}, {sort} first");
        }
    }
}

#[test]
fn a_year_before_1000_is_refused() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let id = upload(&client, "a.txt", b"a");
    for date in ["0000", "0000-07", "0074-07-14", "0999-07-14T10:00:00"] {
        change(&client, &id, &json!({ "taken_at": date })).is_problem(422, "bad_change");
    }
}

#[test]
fn today_is_the_day_of_the_person_who_searches() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    // These zones are 26 hours apart, so they never have the same day.
    let zones = [("+14:00", 14), ("-12:00", -12)].map(|(zone, hours)| {
        let id = upload(&client, "a.txt", zone.as_bytes());
        let there = jiff::Timestamp::from_millisecond(house::now_ms() + hours * 3_600_000).unwrap();
        let day = there.strftime("%F").to_string();
        assert_eq!(
            change(&client, &id, &json!({ "taken_at": day })).status,
            200
        );
        (zone, id)
    });
    house::settle();
    for (zone, id) in zones {
        let path = format!("/api/v1/search?zone={}", zone.replace('+', "%2B"));
        let found = client.get(&format!("{path}&q=today")).is(200).json();
        assert_eq!(ids(&found["photos"]), [id.as_str()], "{zone}");
        assert_eq!(
            client.get(&format!("{path}&q=added+today")).json()["total"],
            2
        );

        // Selecting all results means the same photos.
        let query = format!("match:shown zone:{zone} today");
        let body = json!({ "query": query, "change": { "rating": 3 } });
        assert_eq!(
            client.send("POST", "/api/v1/edits", &body).json()["photos"],
            1
        );
        assert_eq!(
            client.get(&format!("/api/v1/photos/{id}")).json()["rating"],
            3
        );
    }
    assert_eq!(client.get("/api/v1/search?zone=Europe/Berlin").status, 200);
    client
        .get("/api/v1/search?zone=Nowhere")
        .is_problem(400, "bad_parameter");
}
