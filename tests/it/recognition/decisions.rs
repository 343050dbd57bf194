//! What people decide about faces, and how names come from files and go into them.

use std::fs;
use std::process::Command;

use harness::http::Client;
use harness::library::{Household, Node, ran};
use harness::vision::{self, copy_faces, install_models, wait_for_job};
use image::{RgbImage, imageops};
use serde_json::{Value, json};

use super::{decide, face, finds, groups, record, shows, summary};

/// The fifth pictures of the people 1 and 2, side by side.
fn both() -> RgbImage {
    let [left, right] =
        [1, 2].map(|person| image::open(vision::face(person, 5)).unwrap().to_rgb8());
    let mut both = RgbImage::new(left.width() * 2, left.height());
    imageops::replace(&mut both, &left, 0, 0);
    imageops::replace(&mut both, &right, left.width().into(), 0);
    both
}

/// Four photos each of two people, one of both, and two of a third.
fn family() -> (Household, Node) {
    let home = Household::found();
    let folder = home.folder("photos");
    for (person, count) in [(1, 4), (2, 4), (3, 2)] {
        copy_faces(&folder, person, count);
    }
    both().save(folder.join("both.jpg")).unwrap();
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    install_models(&home, &["faces"]);
    let node = home.serve();
    wait_for_job(&node.client(), "faces", 11);
    shows(&node.client(), "-:5 -:5");
    face(&node.client(), "p3n1");
    face(&node.client(), "p3n2");
    (home, node)
}

fn undo(client: &Client) {
    let _ = client.send("POST", "/api/v1/undo", &json!({})).is(200);
}

#[test]
fn system_a_face_is_named_once_and_the_name_follows_renames_and_rejections() {
    let (_home, node) = family();
    let client = node.client();
    decide(
        &client,
        &json!({ "action": "name", "faces": [face(&client, "p1n1")], "name": "Anna" }),
    );
    let other = record(&client, "p1n2");
    assert_eq!(
        (&other["people"], &other["suggested_people"]),
        (&json!([]), &json!(["Anna"]))
    );
    decide(
        &client,
        &json!({ "action": "name", "groups": [face(&client, "p2n1")["group"]], "name": "Ben" }),
    );
    assert_eq!(record(&client, "both")["people"], json!(["Ben"]));
    finds(&client, "person:Anna person:Ben", &["both"]);

    decide(
        &client,
        &json!({ "action": "reject", "faces": [face(&client, "p1n2"), face(&client, "p2n2")] }),
    );
    let _ = client
        .send(
            "PUT",
            "/api/v1/people/Anna/birthday",
            &json!({ "birthday": "1990-06-01" }),
        )
        .is(200);
    let _ = client
        .send("PATCH", "/api/v1/people/Anna", &json!({ "name": "Anne" }))
        .is(200);
    assert_eq!(summary(&client), "Anne:4 Ben:4");
    finds(&client, "anne", &["p1n1", "p1n3", "p1n4", "both"]);
    let path = record(&client, "p1n1")["id"].clone();
    let change = json!({ "taken_at": "1993-08-01" });
    let dated = client
        .send(
            "PATCH",
            &format!("/api/v1/photos/{}", path.as_str().unwrap()),
            &change,
        )
        .is(200)
        .json();
    assert_eq!(
        dated["photo"]["ages"],
        json!({ "Anne": { "years": 3, "months": 2 } })
    );
    (0..3).for_each(|_| undo(&client));
    assert_eq!(summary(&client), "Anna:5 Ben:5");
    assert_eq!(groups(&client)[0]["birthday"], "1990-06-01");

    let _ = client
        .send(
            "PUT",
            "/api/v1/people/Ben/birthday",
            &json!({ "birthday": "2000-02-29" }),
        )
        .is(200);
    decide(
        &client,
        &json!({ "action": "merge", "groups": ["person:Anna", "person:Ben"] }),
    );
    assert_eq!(groups(&client)[0]["birthday"], "1990-06-01");

    for (day, status) in [("2999-01-01", 400), ("1990-02-30", 400), ("June", 400)] {
        let answer = client.send(
            "PUT",
            "/api/v1/people/Anna/birthday",
            &json!({ "birthday": day }),
        );
        answer.is_problem(status, "bad_birthday");
    }
    let anna = face(&client, "p1n1");
    let area = anna["area"].to_string().replace(['[', ']'], "");
    let picture = client
        .get(&format!(
            "/api/v1/photos/{}/face?area={area}",
            anna["photo"].as_str().unwrap()
        ))
        .is(200);
    let picture = image::load_from_memory(&picture.body).unwrap();
    assert!(picture.width() > 100 && picture.width().abs_diff(picture.height()) < 3);
}

#[test]
fn system_every_decision_is_undone_in_one_step() {
    let (_home, node) = family();
    let client = node.client();
    let group = |name| face(&client, name)["group"].clone();
    let steps: [(&dyn Fn() -> Value, &str); 9] = [
        (
            &|| json!({ "action": "hide", "groups": [group("p1n1")] }),
            "-:5 -:5",
        ),
        (
            &|| json!({ "action": "show", "groups": [group("p1n1")] }),
            "-:5 -:5",
        ),
        (
            &|| json!({ "action": "merge", "groups": [group("p1n1"), group("p3n1")] }),
            "-:7 -:5",
        ),
        (
            &|| json!({ "action": "reject", "faces": [face(&client, "p2n1")] }),
            "-:7 -:4",
        ),
        (
            &|| json!({ "action": "name", "groups": [group("p1n1")], "name": "Anna" }),
            "Anna:7 -:4",
        ),
        (
            &|| json!({ "action": "split", "faces": [face(&client, "p3n1"), face(&client, "p3n2")] }),
            "Anna:5 -:4 -:2",
        ),
        (
            &|| json!({ "action": "name", "groups": [group("p3n1")], "name": "Ben" }),
            "Anna:5 Ben:2 -:4",
        ),
        (
            &|| json!({ "action": "merge", "groups": ["person:Anna", "person:Ben"] }),
            "Anna:7 -:4",
        ),
        (
            &|| json!({ "action": "cover", "faces": [face(&client, "p3n2")] }),
            "Anna:7 -:4",
        ),
    ];
    let mut states = vec![groups(&client)];
    for (decision, result) in steps {
        let decision = decision();
        decide(&client, &decision);
        assert_eq!(summary(&client), result, "{decision}");
        let now = groups(&client);
        assert!(
            now != *states.last().unwrap() || decision["action"] == "cover",
            "{decision}"
        );
        states.push(now);
    }
    assert_eq!(
        states.pop().unwrap()[0]["cover"]["photo"],
        face(&client, "p3n2")["photo"]
    );

    let elsewhere = json!({ "photo": face(&client, "p1n1")["photo"], "area": [0, 0, 9, 9] });
    for (decision, status, code) in [
        (json!({ "action": "split" }), 400, "bad_decision"),
        (
            json!({ "action": "name", "groups": ["person:Anna"] }),
            400,
            "bad_decision",
        ),
        (
            json!({ "action": "name", "groups": ["person:Anna"], "name": " " }),
            400,
            "bad_label",
        ),
        (
            json!({ "action": "hide", "groups": ["person:Anna"] }),
            400,
            "bad_decision",
        ),
        (
            json!({ "action": "merge", "groups": ["person:Anna", "person:Anna"] }),
            400,
            "bad_decision",
        ),
        (
            json!({ "action": "merge", "groups": ["person:Anna", "person:Nobody"] }),
            404,
            "group_unknown",
        ),
        (
            json!({ "action": "reject", "faces": [elsewhere] }),
            404,
            "face_unknown",
        ),
    ] {
        client
            .send("POST", "/api/v1/face-decisions", &decision)
            .is_problem(status, code);
    }
    while let Some(before) = states.pop() {
        undo(&client);
        assert_eq!(groups(&client), before);
    }
}

#[test]
fn system_a_scan_is_analysed_again_when_somebody_turns_it_upright() {
    let home = Household::found();
    let folder = home.folder("photos");
    copy_faces(&folder, 1, 1);
    imageops::rotate180(&both())
        .save(folder.join("both.jpg"))
        .unwrap();
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    install_models(&home, &["faces"]);
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "faces", 2);
    decide(
        &client,
        &json!({ "action": "name", "faces": [face(&client, "p1n1")], "name": "Anna" }),
    );
    let turn = json!({ "ids": [record(&client, "both")["id"]], "degrees": 180 });
    let _ = client.send("POST", "/api/v1/rotate", &turn).is(200);
    finds(&client, "person:Anna", &["both", "p1n1"]);
    // Areas are those of the picture as it was scanned.
    assert_eq!(record(&client, "both")["faces"][1]["suggested"], "Anna");
}

#[test]
fn system_exported_regions_name_the_faces_in_another_household() {
    let home = Household::found();
    let folder = home.folder("photos");
    let exported = home.folder("exported");
    fs::create_dir(&folder).unwrap();
    // The camera was held upright, so the stored picture lies on its side.
    let turned = folder.join("both.jpg");
    imageops::rotate270(&both()).save(&turned).unwrap();
    ran(Command::new("exiftool")
        .args(["-overwrite_original", "-Orientation#=6"])
        .arg(&turned))
    .succeeded();
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    install_models(&home, &["faces"]);
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "faces", 1);
    face(&client, "both");
    for (position, name) in [(0, "Anna"), (1, "Ben")] {
        decide(
            &client,
            &json!({ "action": "name", "faces": [record(&client, "both")["faces"][position]], "name": name }),
        );
    }
    home.run([
        "export",
        "both",
        "--sidecars",
        "--to",
        exported.to_str().unwrap(),
    ])
    .succeeded();
    let read = ran(Command::new("exiftool")
        .args(["-j", "-struct", "-r", "-ext", "xmp"])
        .arg(&exported))
    .succeeded()
    .json();
    let anna = &read[0]["RegionInfo"]["RegionList"][0];
    assert!(
        anna["Name"] == "Anna" && (0.6..0.9).contains(&anna["Area"]["Y"].as_f64().unwrap()),
        "{read}"
    );

    for person in [1, 2, 3] {
        copy_faces(&exported, person, 2);
    }
    fs::write(
        exported.join("p3n1.jpg.json"),
        r#"{"title":"p3n1.jpg","people":[{"name":"Clara"}],
        "photoTakenTime":{"timestamp":"1500000000"}}"#,
    )
    .unwrap();
    let other = Household::found();
    other
        .run(["import", exported.to_str().unwrap()])
        .succeeded();
    install_models(&other, &["faces"]);
    let node = other.serve();
    wait_for_job(&node.client(), "faces", 7);
    finds(&node.client(), "person:Anna", &["both", "p1n1", "p1n2"]);
    finds(&node.client(), "person:Ben", &["both", "p2n1", "p2n2"]);
    finds(&node.client(), "person:Clara", &["p3n1", "p3n2"]);
}

#[test]
fn system_faces_keep_their_names_in_a_picture_that_is_cropped_elsewhere() {
    let (home, node) = family();
    let client = node.client();
    let mut faces = record(&client, "both")["faces"].as_array().unwrap().clone();
    faces.sort_by(|one, other| {
        one["area"][0]
            .as_f64()
            .unwrap()
            .total_cmp(&other["area"][0].as_f64().unwrap())
    });
    decide(
        &client,
        &json!({ "action": "name", "faces": [faces[1]], "name": "Ben" }),
    );

    let both = both();
    let half = both.width() / 2;
    let right = imageops::crop_imm(&both, half, 0, half, both.height()).to_image();
    right.save(home.folder("photos/both.jpg")).unwrap();
    ran(home.command(["import"]).arg(home.folder("photos"))).succeeded();
    let cropped = harness::poll(harness::library::TIMEOUT, || {
        Some(record(&client, "both"))
            .filter(|photo| photo["width"] == half && photo["faces"][0]["group"].is_string())
    });
    let faces = &cropped.expect("the face is found again")["faces"];
    assert_eq!(
        (faces.as_array().unwrap().len(), &faces[0]["person"]),
        (1, &json!("Ben")),
        "{faces}"
    );
}
