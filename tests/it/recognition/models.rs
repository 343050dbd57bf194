//! Things, text and search by description, and models that are missing, damaged or different.

use std::fs;

use harness::house;
use harness::library::Household;
use harness::tools::installed;
use harness::vision::{copy_faces, install_models, job, picture, wait_for_job};
use image::{Rgb, RgbImage};
use serde_json::json;

use super::{decide, face, finds, found, groups, record, shows};

#[test]
fn system_things_text_and_descriptions_are_found_and_stay_apart_from_tags() {
    let home = Household::found();
    let folder = home.folder("photos");
    fs::create_dir(&folder).unwrap();
    for (source, name) in [
        ("things/cat", "a1"),
        ("things/coffee", "b1"),
        ("text/receipt", "c1"),
    ] {
        fs::copy(
            picture(&format!("{source}.jpg")),
            folder.join(format!("{name}.jpg")),
        )
        .unwrap();
    }
    image::open(picture("things/cat.jpg"))
        .unwrap()
        .fliph()
        .save(folder.join("a2.jpg"))
        .unwrap();
    RgbImage::from_pixel(64, 64, Rgb([0, 0, 255]))
        .save(folder.join("d1.jpg"))
        .unwrap();
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    install_models(&home, &["faces", "things", "text"]);
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "things", 5);
    for query in ["thing:cat", "cat", "Katzen", "thing:katze"] {
        finds(&client, query, &["a1", "a2"]);
    }
    let cat = record(&client, "a1");
    assert_eq!(
        (&cat["things"][0]["de"], &cat["tags"], cat.get("faces")),
        (&json!("Katze"), &json!([]), None)
    );
    for query in ["tag:cat", "\"cat\"", "text:rechnung"] {
        finds(&client, query, &[]);
    }
    assert_eq!(
        found(&client, &format!("like:{}", cat["id"].as_str().unwrap()))[..2],
        ["a1", "a2"]
    );

    home.run(["recognition", "--text", "on"]).succeeded();
    wait_for_job(&client, "text", 5);
    for query in [
        "text:rechnung",
        "baeckerei",
        "text:\"bäckerei sonnenschein\"",
    ] {
        finds(&client, query, &["c1"]);
    }
    assert!(
        record(&client, "c1")["text"]
            .as_str()
            .unwrap()
            .contains("Rechnung")
    );

    client
        .get("/api/v1/search?q=about:blue")
        .is_problem(409, "no_scene_model");
    install_models(&home, &["scenes"]);
    wait_for_job(&client, "scenes", 5);
    finds(&client, "about:blue", &["d1"]);
    finds(&client, "blue", &["d1"]);

    // The command line finds the same without a running device.
    node.terminate();
    assert_eq!(home.json(["search", "cat"])["total"], 2);
    home.run(["recognition", "--things", "off"]).succeeded();
    assert_eq!(home.json(["search", "cat"])["total"], 0);
    assert_eq!(home.json(["search", "rechnung"])["total"], 1);
}

#[test]
fn system_a_damaged_model_is_named_and_a_different_one_keeps_the_decisions() {
    let [(home, node), (laptop, mobile)] = Household::two();
    let folder = home.folder("photos");
    copy_faces(&folder, 1, 5);
    home.run(["import", folder.to_str().unwrap()]).succeeded();
    assert!(
        home.run(["recognition"])
            .succeeded()
            .stdout
            .contains("the models are not installed")
    );
    install_models(&home, &["faces"]);
    wait_for_job(&node.client(), "faces", 5);
    shows(&node.client(), "-:5");
    decide(
        &node.client(),
        &json!({ "action": "name", "faces": [face(&node.client(), "p1n1")], "name": "Anna" }),
    );
    decide(
        &node.client(),
        &json!({ "action": "reject", "faces": [face(&node.client(), "p1n2")] }),
    );

    let models = laptop.root().join("models/faces");
    let [detect, embed] = ["detect", "embed"]
        .map(|name| fs::read(installed(&format!("test-models/faces/{name}.onnx"))).unwrap());
    fs::create_dir_all(&models).unwrap();
    fs::write(models.join("detect.onnx"), &detect).unwrap();
    // With the runtime and no model, it would fetch the models from the other device.
    install_models(&laptop, &[]);
    for wrong in [&embed[..embed.len() / 2], &detect] {
        fs::write(models.join("embed.onnx"), wrong).unwrap();
        let problem = job(&mobile.client(), "faces")["problem"].clone();
        assert!(
            problem["code"] == "unusable"
                && problem["detail"].as_str().unwrap().contains("embed.onnx"),
            "{problem}"
        );
        shows(&mobile.client(), "Anna:4");
    }
    // One other weight makes it another model.
    let mut other = embed.clone();
    other[embed.len() / 2] ^= 1;
    fs::write(models.join("embed.onnx"), other).unwrap();
    wait_for_job(&mobile.client(), "faces", 5);
    assert_eq!(job(&mobile.client(), "faces")["processed_here"], 5);
    house::settle();
    assert_ne!(job(&node.client(), "faces")["other_models"], json!([]));
    shows(&mobile.client(), "Anna:4");
    assert_eq!(groups(&node.client()), groups(&mobile.client()));
}
