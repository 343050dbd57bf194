//! Which photos are analysed first, which are not analysed again, and which are given up.

use std::fs;

use harness::library::Household;
use harness::scenes::series;
use harness::vision::{self, copy_faces, install_models, job, wait_for_job};
use serde_json::json;

use super::{face, record};

/// The numbers of the jobs in the files of `recognised/`.
const FACES: u8 = 0;
const THINGS: u8 = 1;
const SCENES: u8 = 3;

/// The job and the photo of each record, in the order in which they were stored.
fn stored(home: &Household) -> Vec<(u8, String)> {
    let bytes = fs::read(home.root().join("recognised/findings")).unwrap();
    let mut rest = &bytes[8..];
    let mut records = Vec::new();
    while let Some((length, _)) = rest.split_first_chunk() {
        let frame = rest
            .split_off(..8 + u32::from_le_bytes(*length) as usize)
            .unwrap();
        records.push((frame[40], hex::encode(&frame[8..40])));
    }
    records
}

fn import(home: &Household, folder: &str) {
    home.json(["import".as_ref(), home.folder(folder).as_os_str()]);
}

#[test]
fn system_faces_and_descriptions_come_before_things_and_the_top_of_a_stack_before_its_other_shots()
{
    let home = Household::found();
    let folder = home.folder("photos");
    fs::create_dir(&folder).unwrap();
    for (take, bytes) in series(1, 4, "2019:07:20 10:01").enumerate() {
        fs::write(folder.join(format!("take{take}.jpg")), bytes).unwrap();
    }
    import(&home, "photos");
    let node = home.serve();
    let client = node.client();
    // The newest shot would come first without the stack, and the oldest one last.
    let top = record(&client, "take0")["id"].clone();
    let favourite = json!({ "ids": [top], "change": { "favorite": true } });
    let _ = client.send("POST", "/api/v1/edits", &favourite).is(200);
    node.terminate();

    install_models(&home, &["faces", "things", "scenes"]);
    let node = home.serve();
    wait_for_job(&node.client(), "things", 4);
    let stored = stored(&home);
    let jobs = Vec::from_iter(stored.iter().map(|(job, _)| *job));
    assert_eq!(jobs, [[FACES; 4], [SCENES; 4], [THINGS; 4]].concat());
    // The first round has one core, so its photos end in the order in which they began.
    assert_eq!(stored[0].1, top);
}

#[test]
fn system_a_file_with_the_same_picture_gets_the_findings_without_another_analysis() {
    let home = Household::found();
    install_models(&home, &["faces"]);
    let node = home.serve();
    let client = node.client();
    let folder = home.folder("photos");
    copy_faces(&folder, 1, 1);
    import(&home, "photos");
    let before = face(&client, "p1n1");

    // Another program writes a comment into the file.
    let original = fs::read(vision::face(1, 1)).unwrap();
    let (start, rest) = original.split_at(2);
    fs::write(
        folder.join("p1n1.jpg"),
        [start, b"\xff\xfe\0\x07hello", rest].concat(),
    )
    .unwrap();
    import(&home, "photos");
    let after = face(&client, "p1n1");
    assert_ne!(after["photo"], before["photo"]);
    assert_eq!(stored(&home).len(), 2);
    assert_eq!(job(&client, "faces")["processed_here"], 1);
}

#[test]
fn system_a_photo_on_which_the_program_has_crashed_three_times_is_given_up() {
    let home = Household::found();
    copy_faces(&home.folder("photos"), 1, 3);
    import(&home, "photos");
    let id = |name: &str| {
        let found = home.json(["search", &format!("\"{name}.jpg\"")]);
        hex::decode(found["photos"][0]["id"].as_str().unwrap()).unwrap()
    };
    // This is the file that those crashes leave. Another photo was being analysed during the first one.
    let attempts = [&[2, FACES][..], &id("p1n1"), &[3, FACES], &id("p1n2"), &[1]].concat();
    let path = home.root().join("recognised/attempts");
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, attempts).unwrap();

    install_models(&home, &["faces"]);
    let node = home.serve();
    let client = node.client();
    wait_for_job(&client, "faces", 3);
    for name in ["p1n2", "p1n3"] {
        face(&client, name);
    }
    assert_eq!(record(&client, "p1n1").get("faces"), None);
    node.terminate();
    assert_eq!(fs::read(path).unwrap(), [0], "no attempt is left");
}
