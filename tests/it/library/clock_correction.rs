//! Correcting a camera clock that was wrong.

use harness::http::Answer;
use harness::library::Household;
use serde_json::json;

#[test]
fn times_move_together_across_daylight_saving_and_one_undo_brings_them_back() {
    const BERLIN: [f64; 2] = [52.52, 13.4];
    // The position, and the time before and after.
    let photos = [
        (
            Some(BERLIN),
            "2021-03-27T12:00:00+01:00",
            "2021-03-28T12:00:00+02:00",
        ),
        // Clocks skipped this hour, so the offset stays.
        (
            Some(BERLIN),
            "2021-03-27T02:30:00+01:00",
            "2021-03-28T02:30:00+01:00",
        ),
        (
            None,
            "2020-12-31T23:30:00-05:00",
            "2021-01-01T23:30:00-05:00",
        ),
        (None, "2020-02-28", "2020-02-29T00:00:00-00:00"),
        (None, "1965", "1965-01-01T00:00:00-00:00"),
    ];
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let ids = photos.map(|(position, before, _)| {
        let added = client.ask("POST", "/api/v1/files?name=a.txt", &[], before.as_bytes());
        let id = added.json()["id"].as_str().unwrap().to_owned();
        let mut change = json!({ "taken_at": before });
        if let Some(position) = position {
            change["position"] = json!(position);
        }
        assert_eq!(
            client
                .send("PATCH", &format!("/api/v1/photos/{id}"), &change)
                .status,
            200
        );
        id
    });
    let times = || {
        ids.each_ref()
            .map(|id| client.get(&format!("/api/v1/photos/{id}")).json()["taken_at"].clone())
    };
    let shift = |ids: &[String], seconds: i32| {
        client.send(
            "POST",
            "/api/v1/shift",
            &json!({ "ids": ids, "seconds": seconds }),
        )
    };
    let before = times();

    assert_eq!(shift(&ids, 86_400).is(200).json()["photos"], 4);
    assert_eq!(times(), photos.map(|(_, _, after)| json!(after)));
    // These write nothing, so the undo is that of the first shift.
    assert_eq!(shift(&ids[3..], 3600).is(200).json()["photos"], 0);
    assert_eq!(shift(&ids, 0).is(200).json()["photos"], 0);
    assert_eq!(shift(&[ids[0].clone(), "0".repeat(64)], 60).status, 404);
    assert_eq!(
        client.ask("POST", "/api/v1/undo", &[], b"").is(200).json()["undone"],
        4
    );
    assert_eq!(times(), before);

    // Four at once: each starts from the result of another.
    let body = json!({ "ids": [ids[2]], "seconds": -60 }).to_string();
    let headers = [("content-type", "application/json")];
    let shifts = [(); 4].map(|()| client.begin("POST", "/api/v1/shift", &headers, body.as_bytes()));
    for mut stream in shifts {
        let _ = Answer::read_from(&mut *stream).is(200);
    }
    assert_eq!(times()[2], "2020-12-31T23:26:00-05:00");
}

#[test]
#[ignore = "takes minutes; `make soak` runs it"]
fn ten_thousand_photos_cross_a_daylight_saving_change_together() {
    let home = Household::found();
    let folder = home.folder("photos");
    std::fs::create_dir(&folder).unwrap();
    let mut prng = harness::prng::Prng::new(1);
    for n in 0..10_000 {
        std::fs::write(
            folder.join(format!("{n}.png")),
            harness::pictures::small(&mut prng),
        )
        .unwrap();
    }
    home.json(["import".as_ref(), folder.as_os_str()]);
    let node = home.serve();
    let client = node.client();
    let change = json!({ "taken_at": "2021-03-27T12:00:00+01:00", "position": [52.52, 13.4] });
    assert_eq!(
        client
            .send(
                "POST",
                "/api/v1/edits",
                &json!({ "query": "", "change": change })
            )
            .status,
        200
    );
    let count = |time: &str| {
        let found = client.get("/api/v1/search?limit=20000").json();
        found["photos"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|photo| photo["taken_at"] == time)
            .count()
    };
    let shifted = client.send(
        "POST",
        "/api/v1/shift",
        &json!({ "query": "", "seconds": 86_400 }),
    );
    assert_eq!(shifted.is(200).json()["photos"], 10_000);
    assert_eq!(count("2021-03-28T12:00:00+02:00"), 10_000);
    home.run(["undo"]).succeeded();
    assert_eq!(count("2021-03-27T12:00:00+01:00"), 10_000);
}
