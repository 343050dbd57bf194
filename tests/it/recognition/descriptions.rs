//! Searching by description with the built-in model, and what is found in videos.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::house;
use harness::http::Client;
use harness::library::{Household, ran};
use harness::tools::installed;
use harness::vision::{self, copy_faces, install_models, job, picture, wait_for_job};
use image::{Rgb, RgbImage};
use serde_json::{Value, json};

use super::{decide, face, finds, found, record};

fn search(client: &Client, query: &str, more: &str) -> Value {
    let query: String = query.bytes().map(|byte| format!("%{byte:02x}")).collect();
    client
        .get(&format!("/api/v1/search?q={query}{more}"))
        .is(200)
        .json()
}

fn guessed(client: &Client, query: &str) -> Vec<String> {
    let photos = search(client, query, "&guesses=true")["photos"].clone();
    let name = |photo: &Value| photo["name"].as_str().unwrap()[..2].to_owned();
    photos.as_array().unwrap().iter().map(name).collect()
}

/// A video that shows each picture for two seconds.
fn film(path: &Path, pictures: &[&Path]) {
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args(["-nostdin", "-loglevel", "error"]);
    let mut scaled = String::new();
    let mut all = String::new();
    for (number, picture) in pictures.iter().enumerate() {
        ffmpeg
            .args(["-loop", "1", "-t", "2", "-r", "2", "-i"])
            .arg(picture);
        scaled += &format!("[{number}]scale=320:320,setsar=1,format=yuv420p[s{number}];");
        all += &format!("[s{number}]");
    }
    let filter = format!("{scaled}{all}concat=n={}", pictures.len());
    ran(ffmpeg
        .args(["-filter_complex", &filter, "-preset", "ultrafast"])
        .arg(path))
    .succeeded();
}

fn import(home: &Household, source: &Path, name: &str, options: &[&str]) {
    let path = home.folder(name);
    fs::copy(source, &path).unwrap();
    home.run([&["import", path.to_str().unwrap()], options].concat())
        .succeeded();
}

#[test]
fn system_guesses_stay_apart_from_matches_and_from_what_is_edited() {
    let home = Household::found();
    import(
        &home,
        &picture("things/dog-on-a-beach.jpg"),
        "a1.jpg",
        &["--tag", "Anna"],
    );
    import(&home, &picture("things/cat.jpg"), "b1.jpg", &[]);
    import(
        &home,
        &picture("things/coffee.jpg"),
        "c1.jpg",
        &["--tag", "cat"],
    );
    import(&home, &picture("text/page.jpg"), "d1.jpg", &[]);
    film(
        &home.folder("e1.mp4"),
        &[&picture("things/coffee.jpg"), &picture("things/rocket.jpg")],
    );
    home.json(["import".as_ref(), home.folder("e1.mp4").as_os_str()]);
    install_models(&home, &["siglip2"]);
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "scenes", 5);

    for (query, expected) in [
        ("dog on a beach", &["a1"][..]),
        ("Hund am Strand", &["a1"]),
        ("photos of Anna on the beach", &["a1"]),
        ("dog on a beach without Anna", &[]),
        ("cat", &["b1"]),
        ("videos of a rocket", &["e1"]),
        ("🐶", &["a1"]),
        ("a snowman", &[]),
        ("dsc00057", &[]),
        ("of the", &[]),
        (&"x".repeat(4000), &[]),
    ] {
        assert_eq!(guessed(&client, query), expected, "{query:.40}");
    }
    assert_eq!(found(&client, "cat"), ["c1"]);
    assert_eq!(found(&client, "about:cat"), ["b1"]);
    assert_eq!(search(&client, "of the", "")["only_small_words"], true);
    let emptied = search(&client, "Anna in 1999", "");
    assert_eq!(
        emptied["without"][0],
        json!({ "part": "in 1999", "query": "Anna", "total": 1 })
    );

    assert_eq!(
        search(&client, "beach in 1999", "&guesses=true")["without"],
        json!([{ "part": "in 1999", "query": "beach", "total": 1 }])
    );

    assert_eq!(record(&client, "d1")["things"][0]["id"], "document");
    assert_eq!(found(&client, "thing:dokument"), ["d1"]);
    assert_eq!(
        search(&client, "thing:dokument", "&forms=false")["total"],
        0
    );
    let proposals = home.json(["tidy"]).to_string();
    assert!(proposals.contains("\"document\""), "{proposals}");

    for query in ["cat", "match:forms dog on a beach", "about:rocket is:video"] {
        home.run(["edit", query, "--add-tag", "edited", "--yes"]);
    }
    finds(&client, "tag:edited", &["c1", "e1.mp4"]);
    // A PC with 4 GB has room for this beside its other programs.
    assert!(node.peak_bytes() < 1_000_000_000, "{}", node.peak_bytes());

    // Deleting the findings must not bring back what an album leaves out.
    assert_eq!(search(&client, "-about:cat", "")["total"], 4);
    home.run(["recognition", "--things", "off"]).succeeded();
    house::settle();
    assert_eq!(search(&client, "-about:cat", "")["total"], 0);
}

#[test]
fn system_a_minus_also_leaves_out_the_original_of_an_edited_photo() {
    let home = Household::found();
    let folder = home.folder("photos");
    fs::create_dir_all(&folder).unwrap();
    for (name, colour) in [
        ("a1", [0, 0, 240]),
        ("a1-edited", [0, 0, 255]),
        ("b1", [255, 0, 0]),
    ] {
        RgbImage::from_pixel(64, 64, Rgb(colour))
            .save(folder.join(format!("{name}.jpg")))
            .unwrap();
    }
    home.json(["import".as_ref(), folder.as_os_str()]);
    install_models(&home, &["scenes"]);
    let node = home.serve();
    let client = node.client();
    assert_eq!(search(&client, "", "&group=true")["total"], 2);
    wait_for_job(&client, "scenes", 2);

    assert_eq!(search(&client, "-about:blue", "&group=false")["total"], 1);
    home.run(["edit", "--add-tag", "kept", "--yes", "--", "-about:blue"])
        .succeeded();
    finds(&client, "tag:kept", &["b1"]);
}

#[test]
fn system_a_minus_leaves_out_hidden_and_trashed_photos_that_were_never_analysed() {
    let home = Household::found();
    for (name, source, option) in [
        ("a1.jpg", "things/cat.jpg", "--hide"),
        ("b1.jpg", "things/coffee.jpg", "--trash"),
    ] {
        import(&home, &picture(source), name, &[]);
        home.run(["edit", name, option, "on", "--yes"]).succeeded();
    }
    install_models(&home, &["siglip2"]);
    for all in ["is:hidden", "is:trashed"] {
        assert_eq!(home.json(["search", all])["total"], 1, "{all}");
        assert_eq!(
            home.json(["search", &format!("{all} -about:cat")])["total"],
            0,
            "{all}"
        );
    }
}

#[test]
fn system_a_model_that_people_have_added_wins_and_a_damaged_built_in_one_is_offered_again() {
    let home = Household::found();
    RgbImage::from_pixel(64, 64, Rgb([0, 0, 255]))
        .save(home.folder("a1.jpg"))
        .unwrap();
    home.json(["import".as_ref(), home.folder("a1.jpg").as_os_str()]);
    install_models(&home, &[]);
    let folder = home.root().join("models/siglip2");
    fs::create_dir(&folder).unwrap();
    fs::copy(
        installed("test-siglip2/siglip2/tokenizer.model"),
        folder.join("tokenizer.model"),
    )
    .unwrap();
    // It has the right size, and only zeros.
    let size = installed("test-siglip2/siglip2/model.safetensors")
        .metadata()
        .unwrap()
        .len();
    fs::File::create(folder.join("model.safetensors"))
        .unwrap()
        .set_len(size)
        .unwrap();
    let node = home.serve();
    let client = node.client();
    let offered = || {
        client.get("/api/v1/recognition").json()["download"]["jobs"]
            .to_string()
            .contains("scenes")
    };
    house::settle();
    assert!(offered(), "the damage is noticed");
    let problem = job(&client, "scenes")["problem"].to_string();
    assert!(
        problem.contains("model.safetensors") && problem.contains("damaged"),
        "{problem}"
    );
    client
        .get("/api/v1/search?q=blue&guesses=true")
        .is_problem(409, "no_scene_model");
    assert_eq!(found(&client, "a1"), ["a1"]);

    install_models(&home, &["scenes"]);
    wait_for_job(&client, "scenes", 1);
    assert!(!offered());
    assert_eq!(found(&client, "about:blue"), ["a1"]);
}

#[test]
fn system_a_person_is_found_late_in_a_video() {
    let home = Household::found();
    let folder = home.folder("photos");
    copy_faces(&folder, 1, 2);
    let other = vision::face(2, 1);
    let wanted = vision::face(1, 8);
    film(
        &folder.join("v1.mp4"),
        &[&picture("things/rocket.jpg"), &other, &other, &wanted],
    );
    home.json(["import".as_ref(), folder.as_os_str()]);
    install_models(&home, &["faces"]);
    let node = home.serve();
    wait_for_job(&node.client(), "faces", 3);
    // The pictures of the faces are read from the disk.
    node.terminate();
    let node = home.serve();
    let client = node.client();
    decide(
        &client,
        &json!({ "action": "name", "faces": [face(&client, "p1n1")], "name": "Anna" }),
    );
    finds(&client, "videos of Anna", &["v1.mp4"]);
    // A link to her smart album shows no video on a suggestion.
    assert_eq!(
        search(&client, "person:Anna is:video", "&forms=false")["total"],
        0
    );

    let id = search(&client, "is:video", "")["photos"][0]["id"].clone();
    let path = format!("/api/v1/photos/{}", id.as_str().unwrap());
    let faces = client.get(&path).is(200).json()["faces"].clone();
    assert_eq!(faces.as_array().unwrap().len(), 2, "{faces}");
    let area = faces[0]["area"].to_string().replace(['[', ']'], "");
    let portrait = client.get(&format!("{path}/face?area={area}")).is(200);
    let portrait = image::load_from_memory(&portrait.body).unwrap().to_rgb8();
    // The faces are grey, and the preview shows a rocket before a blue sky.
    assert!(
        portrait
            .pixels()
            .all(|pixel| pixel[0].abs_diff(pixel[2]) < 10)
    );
}

#[test]
fn system_the_newest_photos_are_analysed_first() {
    let home = Household::found();
    let folder = home.folder("photos");
    fs::create_dir_all(&folder).unwrap();
    for year in 10..16 {
        RgbImage::from_pixel(64, 64, Rgb([0, 0, year * 15]))
            .save(folder.join(format!("IMG_20{year}0605_120000.jpg")))
            .unwrap();
    }
    home.json(["import".as_ref(), folder.as_os_str()]);
    install_models(&home, &["scenes"]);
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "scenes", 6);

    let findings = fs::read(home.root().join("recognised/findings")).unwrap();
    let positions = [2015, 2014, 2013, 2012, 2011, 2010].map(|year| {
        let id = search(&client, &year.to_string(), "")["photos"][0]["id"].clone();
        let id = hex::decode(id.as_str().unwrap()).unwrap();
        findings.windows(32).position(|bytes| bytes == id).unwrap()
    });
    assert!(
        positions.is_sorted_by(|one, next| one < next),
        "{positions:?}"
    );
}
