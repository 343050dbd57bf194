//! Trips, time zones and tracks with real files, from the import to the search.

use std::path::Path;

use harness::library::Household;
use harness::pictures::put;
use serde_json::{Value, json};

use super::{proposals, record};
use crate::export::sidecars::exiftool;
use crate::sharing::links::Visitor;

const HAMBURG: [f64; 2] = [53.55, 9.99];
const FLORENCE: [f64; 2] = [43.77, 11.25];
const NEW_YORK: [f64; 2] = [40.76, -73.99];

/// A file's name, its camera, its time with or without an offset, and its position.
type Photo = (String, &'static str, String, Option<[f64; 2]>);

fn import(home: &Household, photos: &[Photo]) {
    let folder = home.folder("DCIM");
    let mut tags = Vec::new();
    for (number, (name, camera, time, position)) in (1..).zip(photos) {
        let path = folder.join(name);
        put(&path, b"");
        let pixel = |x: u32, y: u32| image::Luma([(x * number * 7 + y * y * (number + 3)) as u8]);
        image::GrayImage::from_fn(64, 48, pixel)
            .save(&path)
            .unwrap();
        let (clock, offset) = time.split_at(19);
        let mut own = json!({ "SourceFile": path, "Model": camera, "DateTimeOriginal": clock.replace('T', " ") });
        if !offset.is_empty() {
            own["OffsetTimeOriginal"] = json!(offset);
        }
        if let Some([lat, lon]) = position {
            for (tag, degrees) in [("GPSLatitude", lat), ("GPSLongitude", lon)] {
                (own[tag], own[format!("{tag}Ref")]) = (json!(degrees), json!(degrees));
            }
        }
        tags.push(own);
    }
    let list = home.folder("tags.json");
    put(&list, Value::from(tags).to_string().as_bytes());
    exiftool(
        &["-overwrite_original", &format!("-json={}", list.display())],
        &folder,
    );
    home.json([Path::new("import"), &folder]);
}

/// A family from Hamburg, with four photos of a phone and two of a camera from Florence.
fn with_trip() -> Household {
    let at_home = (1..=7).map(|month| {
        (
            format!("home{month}.jpg"),
            "iPhone 8",
            format!("2019-{month:02}-20T12:00:00"),
            Some(HAMBURG),
        )
    });
    let trip = ["05T10", "05T14", "06T10", "06T14", "07T10", "07T14"]
        .into_iter()
        .zip(0..)
        .map(|(time, n)| {
            let (camera, position) = if n % 3 == 1 {
                ("Canon", None)
            } else {
                ("iPhone 8", Some(FLORENCE))
            };
            (
                format!("trip{n}.jpg"),
                camera,
                format!("2019-08-{time}:00:00"),
                position,
            )
        });
    let home = Household::found();
    import(&home, &Vec::from_iter(at_home.chain(trip)));
    home
}

#[test]
fn an_accepted_trip_gives_its_region_to_searches_but_not_to_the_map_or_to_edits() {
    let home = with_trip();
    let id = proposals(&home, "trips")[0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    home.json(["tidy", "trips", &id, "--accept", "--name", "Our summer"]);
    home.finds("album:\"Our summer\"", 6);
    let photo = record(&home, "trip1.jpg");
    assert_eq!(
        [&photo["place"], &photo["place_guess"], &photo["position"]],
        [
            &json!("Tuscany, Italy"),
            &json!("trip_region"),
            &Value::Null
        ]
    );
    for (query, count) in [
        ("our trip to Italy", 6),
        ("Urlaub in der Toskana", 6),
        ("at home", 7),
        ("Italy has:gps", 4),
        ("match:forms Italy", 4),
    ] {
        home.finds(query, count);
    }
    assert_eq!(
        home.run(["search", "--csv", "trip to Italy"])
            .stdout
            .lines()
            .count(),
        7
    );
    assert_eq!(proposals(&home, "trips"), [Value::Null; 0]);

    home.json(["undo"]);
    assert_eq!(record(&home, "trip1.jpg")["place"], Value::Null);
    home.json(["tidy", "trips", "--accept"]);
    assert_eq!(
        home.json(["edit", "place:Italy", "--rating", "3"])["photos"],
        4
    );
}

#[test]
fn a_link_does_not_follow_what_is_learned_about_trips_and_home() {
    let home = with_trip();
    home.json(["albums", "add", "Shared"]);
    let node = home.serve();
    let client = node.client();
    let search = |query: &str| {
        client.send(
            "PATCH",
            "/api/v1/albums/Shared/settings",
            &json!({ "search": query }),
        )
    };
    for query in [
        "-is:home",
        "match:trips holiday in Germany",
        "match:trips trip to Germany",
    ] {
        search(query).is_problem(400, "bad_query");
    }
    let _ = search("match:trips place:Italy").is(200);
    let visitor = Visitor::of_album(&home, &node, "Shared");
    let before = visitor.ids();
    home.json(["tidy", "trips", "--accept"]);
    assert_eq!(visitor.ids(), before);
    home.json(["held", "apply", "--all"]);
    assert!(visitor.ids().len() > before.len());
}

#[test]
fn albums_and_the_apps_timeline_are_in_the_order_in_which_the_photos_were_taken() {
    let home = Household::found();
    let photos = [
        ("1.jpg", "iPhone 15", "15:00:00-04:00", Some(NEW_YORK)),
        ("2.jpg", "Canon", "21:05:00+02:00", None),
        ("3.jpg", "iPhone 15", "15:10:00-04:00", Some(NEW_YORK)),
    ];
    import(
        &home,
        &photos.map(|(name, camera, time, at)| {
            (name.to_owned(), camera, format!("2025-07-10T{time}"), at)
        }),
    );
    home.json(["edit", "taken:2025", "--add-album", "Trip"]);
    let _node = home.serve();
    let names = |path: &str, list: &str| {
        let rows = home.ask_node(path)[list].as_array().unwrap().clone();
        let name = |row: &Value| {
            home.json(["show", row["id"].as_str().unwrap()])["name"]
                .as_str()
                .unwrap()[..1]
                .to_owned()
        };
        rows.iter().map(name).collect::<String>()
    };
    assert_eq!(names("/api/v1/albums/Trip/photos", "photos"), "123");
    assert_eq!(names("/api/v1/timeline/2025-07", "rows"), "321");
    // This parameter has no effect, but programs may send it.
    assert_eq!(
        names("/api/v1/timeline/2025-07?by_instant=true", "rows"),
        "321"
    );
    assert_eq!(
        names("/api/v1/timeline/2025-07?from=1&limit=1", "rows"),
        "2"
    );
}

#[test]
fn the_receipt_says_what_a_track_covers_or_what_is_wrong_with_it() {
    let home = Household::found();
    for (name, time) in [
        ("walk", "<time>2019-08-05T09:00:00Z</time>"),
        ("local", "<time>2019-08-05T09:00:00</time>"),
        ("planned", ""),
    ] {
        let track = format!(
            r#"<gpx><trk><trkseg><trkpt lat="35.5" lon="24">{time}</trkpt></trkseg></trk></gpx>"#
        );
        put(
            &home.folder(&format!("Tracks/{name}.gpx")),
            track.as_bytes(),
        );
    }
    let receipt = home.json([Path::new("import"), &home.folder("Tracks")]);
    let note = receipt["notes"][0]["text"].as_str().unwrap();
    assert!(
        note.starts_with("the track walk.gpx covers 2019-08-05 09:00 to"),
        "{note}"
    );
    let warned = receipt["warned"].as_array().unwrap();
    assert_eq!(warned.len(), 2);
    for (name, words) in [
        ("local.gpx", "does not name its time zone"),
        ("planned.gpx", "no points with times"),
    ] {
        let warning = warned
            .iter()
            .find(|one| one["path"].as_str().unwrap().ends_with(name));
        assert!(warning.unwrap()["reason"].as_str().unwrap().contains(words));
    }
}

#[test]
fn the_name_of_a_trip_finds_no_photo_from_elsewhere_and_says_what_a_holiday_is() {
    let stops = [[52.37, 4.9], [50.85, 4.35]];
    let photos = (0..8).map(|n| {
        let time = format!("2019-08-0{}T1{}:00:00", 5 + n / 2, n % 2);
        (format!("{n}.jpg"), "iPhone 8", time, Some(stops[n / 4]))
    });
    let home = Household::found();
    import(&home, &Vec::from_iter(photos));
    home.finds("on holiday", 0);
    home.json(["tidy", "trips", "--accept"]);
    for (query, count) in [
        ("Belgium", 4),
        ("match:trips Belgium", 8),
        ("album:Belgium", 8),
        ("on holiday", 8),
        ("Urlaub in den Niederlanden", 4),
    ] {
        home.finds(query, count);
    }
    home.json([
        "edit",
        "place:Netherlands",
        "--add-album",
        "On the way to Belgium",
    ]);
    home.finds("Belgium", 8);
}

/// A family from Hamburg, with four photos on each of some days in August.
fn with_days(days: &[(u32, [f64; 2])]) -> Household {
    let photo = |time: String, place| {
        (
            format!("{}.jpg", time.replace(':', "")),
            "iPhone 8",
            time,
            Some(place),
        )
    };
    let at_home = (1..=21).map(|n| {
        photo(
            format!("2019-{:02}-20T{}:00:00", n % 7 + 1, 10 + n / 7),
            HAMBURG,
        )
    });
    let away = days.iter().flat_map(|&(day, place)| {
        [9, 12, 15, 18].map(|hour| photo(format!("2019-08-{day:02}T{hour:02}:00:00"), place))
    });
    let home = Household::found();
    import(&home, &Vec::from_iter(at_home.chain(away)));
    home
}

#[test]
fn two_proposals_become_one_album_with_stops_and_one_undo() {
    let rome = [41.9, 12.5];
    let home = with_days(&[
        (1, FLORENCE),
        (2, FLORENCE),
        (3, FLORENCE),
        (12, rome),
        (13, rome),
    ]);
    let node = home.serve_api("127.0.0.1:0");
    let client = node.client();
    let trips = proposals(&home, "trips");
    let [later, earlier] = [0, 1].map(|at| trips[at]["id"].as_str().unwrap());
    let shown = client.get(&format!(
        "/api/v1/tidy/trip?proposals={earlier},{later}&first_day=2019-08-02"
    ));
    assert_eq!(shown.is(200).json()["count"], 16);

    let accept =
        |more: &[&str]| home.run([&["tidy", "trips", earlier, later, "--accept"], more].concat());
    assert!(
        accept(&["--first-day=2019-08-02"])
            .stderr
            .contains("join several")
    );
    assert!(
        accept(&["--join", "--first-day=2019-09-02"])
            .stderr
            .contains("no photo on these days")
    );
    assert!(
        accept(&["--join", "--first-day=August"])
            .stderr
            .contains("a day such as")
    );
    accept(&["--join", "--first-day=2019-08-02", "--name=Italy"]).succeeded();
    let album = client.get("/api/v1/albums/Italy/overview").is(200).json();
    let stops = json!([{ "name": "Florence", "first": "2019-08-02" }, { "name": "Rome", "first": "2019-08-12" }]);
    assert_eq!((&album["count"], &album["stops"]), (&json!(16), &stops));
    assert_eq!(proposals(&home, "trips"), [Value::Null; 0]);

    home.run(["undo"]).succeeded();
    assert_eq!(proposals(&home, "trips"), trips);
}

#[test]
fn a_spot_with_many_photos_on_several_days_is_offered_until_it_has_a_name() {
    let home = with_days(&[(1, FLORENCE), (2, FLORENCE)]);
    let node = home.serve_api("127.0.0.1:0");
    let client = node.client();
    let spots = || client.get("/api/v1/place-offers").is(200).json()["spots"].clone();
    let offered = spots();
    assert_eq!(offered.as_array().unwrap().len(), 1, "{offered}");
    let spot = &offered[0];
    assert_eq!(
        (&spot["place"], &spot["count"], &spot["days"]),
        (&json!("Hamburg, Germany"), &json!(21), &json!(7))
    );
    let place = json!({ "name": "Home", "position": spot["position"], "radius_m": 200 });
    assert_eq!(
        client.send("POST", "/api/v1/own-places", &place).status,
        200
    );
    assert_eq!(spots(), json!([]));
}

#[test]
fn accepting_all_trips_leaves_a_busy_day_for_a_person_to_name() {
    let home = with_trip();
    let busy_day = (0..16).map(|n| {
        let time = format!("2019-09-14T{:02}:00:00", 6 + n);
        (format!("party{n}.jpg"), "iPhone 8", time, Some(HAMBURG))
    });
    let with_others = (0..20).map(|n| {
        let time = format!("2019-10-{:02}T12:00:00", 1 + n);
        (format!("autumn{n}.jpg"), "iPhone 8", time, Some(HAMBURG))
    });
    import(&home, &Vec::from_iter(with_others.chain(busy_day)));
    let reasons = || {
        Value::from_iter(
            proposals(&home, "trips")
                .iter()
                .map(|one| one["reason"].clone()),
        )
    };
    assert_eq!(reasons(), json!(["busy_day", "new_album"]));
    home.json(["tidy", "trips", "--accept"]);
    assert_eq!(reasons(), json!(["busy_day"]));

    let again = home.run(["tidy", "trips", "--accept"]).succeeded();
    assert_eq!(
        again.stdout,
        "Nothing was changed.\n1 proposal is left to accept by id, because it takes a person to name a day or add to an album: \
        kinfolio tidy trips\n"
    );
    assert_eq!(albums(&home), ["Florence, August 2019: 6"]);
    home.json(["tidy", "trips", "--accept", "--name", "Party"]);
    assert_eq!(albums(&home), ["Florence, August 2019: 6", "Party: 16"]);
}

/// Each album with its number of photos.
fn albums(home: &Household) -> Vec<String> {
    let listed = home.json(["albums"]);
    let albums = listed["albums"].as_array().unwrap().iter();
    albums
        .map(|album| format!("{}: {}", album["name"].as_str().unwrap(), album["count"]))
        .collect()
}

#[test]
fn accepting_all_trips_leaves_an_album_as_it_is_until_its_proposal_is_named() {
    let home = with_days(&[
        (1, FLORENCE),
        (2, FLORENCE),
        (3, FLORENCE),
        (20, NEW_YORK),
        (21, NEW_YORK),
    ]);
    home.json([
        "edit",
        "taken:2019-08-01..2019-08-02",
        "--add-album",
        "Museums",
    ]);
    home.json(["tidy", "trips", "--accept"]);
    home.json(["tidy", "trips", "--accept"]);
    assert_eq!(albums(&home), ["Museums: 8", "New York, August 2019: 8"]);

    let left = proposals(&home, "trips").remove(0);
    assert_eq!(left["needs_own_answer"], true);
    home.json(["tidy", "trips", left["id"].as_str().unwrap(), "--accept"]);
    assert_eq!(albums(&home)[0], "Museums: 12");
}

#[test]
fn a_trip_that_is_named_like_an_album_joins_it_only_after_a_question() {
    let home = with_days(&[(1, FLORENCE), (2, FLORENCE)]);
    home.json(["edit", "taken:2019-01", "--add-album", "Italy"]);
    let asked = home.run(["tidy", "trips", "--accept", "--name", "italy"]);
    assert!(
        asked.stderr.contains("the album “Italy” exists already"),
        "{asked:?}"
    );
    assert_eq!(albums(&home), ["Italy: 3"]);

    home.json(["tidy", "trips", "--accept", "--name", "italy", "--yes"]);
    assert_eq!(albums(&home), ["Italy: 11"]);
}

#[test]
fn a_person_adds_a_photo_of_a_trips_days_but_no_hidden_one() {
    let home = with_days(&[(1, FLORENCE), (2, FLORENCE)]);
    let stayed = ["stayed", "secret"].map(|name| {
        let time = "2019-08-01T13:00:00".to_owned();
        (format!("{name}.jpg"), "Pixel 7", time, Some(HAMBURG))
    });
    import(&home, &stayed);
    let [stayed, secret] =
        ["stayed.jpg", "secret.jpg"].map(|name| record(&home, name)["id"].clone());
    let node = home.serve_api("127.0.0.1:0");
    let client = node.client();
    let hiding = json!({ "ids": [secret], "change": { "hidden": true } });
    let _ = client.send("POST", "/api/v1/edits", &hiding).is(200);

    let id = proposals(&home, "trips")[0]["id"].clone();
    let trip = client.get(&format!(
        "/api/v1/tidy/trip?proposals={}",
        id.as_str().unwrap()
    ));
    let photos = trip.is(200).json()["photos_of_days"].clone();
    assert_eq!(photos.as_array().unwrap().len(), 9);
    assert_eq!(
        [&photos[2]["id"], &photos[2]["proposed"]],
        [&stayed, &json!(false)]
    );
    assert!(
        photos[2]["taken_at"]
            .as_str()
            .unwrap()
            .starts_with("2019-08-01T13:00")
    );

    let accept = |also: &Value| {
        let answer =
            json!({ "card": "trips", "answer": "accept", "proposals": [id], "also": [also] });
        client.send("POST", "/api/v1/tidy", &answer)
    };
    accept(&secret).is_problem(409, "proposals_changed");
    assert_eq!(accept(&stayed).is(200).json()["photos"], 9);
    assert_eq!(albums(&home), ["Florence, August 2019: 9"]);
    home.json(["undo"]);
    assert_eq!(albums(&home), [""; 0]);
}
