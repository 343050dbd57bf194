//! The photos of an export stay hidden until its list has been read, in any language and whichever way they come.

use std::time::Duration;

use harness::house;
use harness::library::{Household, Node, ran};
use harness::pictures::{put, small, with_raw_and_video, zip};
use harness::prng::Prng;
use serde_json::json;

use super::import;

fn picture(seed: u64) -> Vec<u8> {
    small(&mut Prng::new(seed))
}

/// Takeout's JSON about a photo.
fn about(name: &str, is_locked: bool) -> Vec<u8> {
    let taken = json!({ "timestamp": "1563000000" });
    let json = json!({ "title": name, "photoTakenTime": taken, "inLockedFolder": is_locked });
    json.to_string().into_bytes()
}

/// The names of the pictures that are not hidden.
fn shown(node: &Node) -> String {
    house::settle();
    let found = node
        .client()
        .get("/api/v1/search?q=type:photo")
        .is(200)
        .json();
    let photos = found["photos"].as_array().unwrap().iter();
    let mut names = Vec::from_iter(photos.map(|photo| photo["name"].as_str().unwrap()));
    names.sort_unstable();
    names.join(" ")
}

/// Puts files into the folder `top` of the household.
fn write(home: &Household, top: &str, files: &[(&str, Vec<u8>)]) {
    for (path, bytes) in files {
        put(&home.folder(top).join(path), bytes);
    }
}

fn watch(home: &Household, folder: &str) {
    std::fs::create_dir_all(home.folder(folder)).unwrap();
    ran(home.command(["import", "--watch"]).arg(home.folder(folder))).succeeded();
}

const WAITING: &str = r#"is:hidden tag:"Possibly hidden""#;
const SCANS: Duration = Duration::from_secs(180);

#[test]
fn a_takeout_in_parts_hides_what_may_be_locked_until_its_json_arrives() {
    for locked in ["Dossier verrouillé", "Lukittu kansio"] {
        let home = Household::found();
        let node = home.serve();
        let first = [
            ("Kuvat vuodelta 2019/year.png", picture(1)),
            ("Matka/album.png", picture(2)),
            ("Matka/decided.png", picture(3)),
            (&*format!("{locked}/locked.png"), picture(4)),
        ];
        write(&home, "takeout-first/Takeout/Google Kuvat", &first);
        let receipt = import(&home, &zip(&home.folder("takeout-first"))).to_string();
        assert!(receipt.contains("has not arrived"), "{receipt}");
        assert_eq!(shown(&node), "year.png");
        home.run(["edit", "decided.png", "--remove-tag", "Possibly hidden"])
            .succeeded();

        let second = [
            ("Matka/album.png.json", about("album.png", false)),
            ("Matka/decided.png.json", about("decided.png", false)),
            (
                &*format!("{locked}/locked.png.json"),
                about("locked.png", true),
            ),
        ];
        write(&home, "takeout-second/Takeout/Google Kuvat", &second);
        import(&home, &zip(&home.folder("takeout-second")));
        assert_eq!(shown(&node), "album.png year.png");
        home.finds(WAITING, 0);
    }
}

#[test]
fn a_newer_takeout_hides_a_photo_that_an_older_one_has_shown() {
    let home = Household::found();
    let node = home.serve();
    let steps = [(None, ""), (Some(false), "a.png"), (Some(true), "")];
    for (is_locked, expected) in steps {
        let mut files = vec![("a.png", picture(1))];
        files.extend(is_locked.map(|is_locked| ("a.png.json", about("a.png", is_locked))));
        write(&home, "Takeout/Google Fotos/Viaje", &files);
        import(&home, &home.folder("Takeout"));
        assert_eq!(shown(&node), expected, "{is_locked:?}");
    }
}

#[test]
fn all_files_of_a_waiting_photo_are_shown_together() {
    let home = Household::found();
    let folder = home.folder("Takeout/Google Fotos/Viaje");
    for (ending, bytes) in with_raw_and_video(&mut Prng::new(1), 2) {
        put(&folder.join(format!("a.{ending}")), &bytes);
    }
    import(&home, &folder);
    home.finds(WAITING, 3);
    put(&folder.join("a.png.json"), &about("a.png", false));
    import(&home, &folder);
    home.finds("is:hidden", 0);
}

#[test]
fn a_watched_takeout_shows_a_photo_when_its_json_arrives_in_another_part() {
    let home = Household::found();
    let node = home.serve();
    watch(&home, "Downloads");
    let photos = [("Viaje/a.png", picture(1)), ("Privada/b.png", picture(2))];
    write(&home, "Downloads/Takeout/Google Fotos", &photos);
    house::pass(SCANS);
    home.finds(WAITING, 2);
    let jsons = [
        ("Viaje/a.png.json", about("a.png", false)),
        ("Privada/b.png.json", about("b.png", true)),
    ];
    write(&home, "Downloads/Takeout (2)/Google Fotos", &jsons);
    house::pass(SCANS);
    assert_eq!(shown(&node), "a.png");
    home.finds(WAITING, 0);
}

#[test]
fn a_watched_icloud_export_follows_the_list_in_another_part_in_any_order() {
    let list = b"imgName,hidden\na.png,no\nb.png,yes\nc.png,no\n".to_vec();
    let first = vec![("Photo Details.csv", list), ("a.png", picture(1))];
    let second = vec![("b.png", picture(2)), ("c.png", picture(3))];
    for arrivals in [
        [(1, &first, "a.png"), (2, &second, "a.png c.png")],
        [(2, &second, ""), (1, &first, "a.png c.png")],
    ] {
        let home = Household::found();
        let node = home.serve();
        watch(&home, "Downloads");
        for (number, files, expected) in arrivals {
            write(
                &home,
                &format!("Downloads/iCloud Photos Part {number} of 2/Photos"),
                files,
            );
            house::pass(SCANS);
            assert_eq!(shown(&node), expected, "part {number}");
        }
        home.finds("is:hidden tag:Hidden b.png", 1);
        home.finds(WAITING, 0);
    }
}

#[test]
fn uploads_wait_for_their_list_too() {
    let home = Household::found();
    let node = home.serve();
    let upload = |path: &str, sidecar: &[u8], seed| {
        let beside = (!sidecar.is_empty()).then(|| sidecar.len().to_string());
        let name = path.replace(' ', "%20");
        let address = format!(
            "/api/v1/files?name={name}&beside={}",
            beside.unwrap_or_default()
        );
        let answer = node
            .client()
            .ask("POST", &address, &[], &[sidecar, &picture(seed)].concat());
        assert!(answer.status < 300, "{path}");
    };
    upload("Takeout/Google Foto/Foto dal 2019/a.png", b"", 1);
    upload("Takeout/Google Foto/Privata/b.png", b"", 2);
    upload("Takeout/Google Foto/Mare/c.png", &about("c.png", false), 3);
    upload("iCloud Foto Parte 2 di 2/Foto/d.png", b"", 4);
    upload("iCloud Photos/Photos/synced.png", b"", 5);
    assert_eq!(shown(&node), "a.png c.png synced.png");
    home.finds(WAITING, 2);
}

#[test]
fn what_picasa_has_hidden_stays_hidden_whichever_way_it_comes() {
    let photos = [
        ("Pictures/Beach/a.png", picture(1)),
        ("Pictures/Beach/b.png", picture(2)),
        ("Pictures/Beach/.picasaoriginals/b.png", picture(3)),
        ("Pictures/Ours/c.png", picture(4)),
        ("Pictures/Unser/d.png", picture(5)),
    ];
    let marks = [
        (
            "Pictures/Beach/.picasa.ini",
            "[a.png]\nstar=yes\n[b.png]\nhidden=yes",
        ),
        (
            "Pictures/Ours/.picasa.ini",
            "[Picasa]\nP2category=Hidden Folders",
        ),
        (
            "Pictures/Unser/Picasa.ini",
            "[Picasa]\nP2category=Ausgeblendete Ordner",
        ),
    ]
    .map(|(path, text)| (path, text.as_bytes().to_vec()));
    for way in ["import", "browser", "watched"] {
        let home = Household::found();
        let node = home.serve();
        let all = [&photos[..], &marks].concat();
        match way {
            "import" => {
                write(&home, "in", &all);
                import(&home, &home.folder("in"));
            }
            "browser" => drop(node.client().drop_folder(&all).unwrap()),
            _ => {
                watch(&home, "in");
                write(&home, "in", &all);
                house::pass(SCANS);
            }
        }
        assert_eq!(shown(&node), "a.png", "{way}");
        home.finds("is:hidden type:photo", 4);
    }
}
