//! A file is treated alike in every kind of folder.

use harness::drives::copy_with_times;
use harness::library::flip;
use harness::pictures::{sidecar, with_xmp};

use super::*;

/// The two switches of a folder.
#[derive(Clone, Copy, Debug)]
struct Kind {
    copies: bool,
    follows: bool,
}

#[rustfmt::skip]
const KINDS: [Kind; 4] = [
    Kind { copies: true,  follows: true },
    Kind { copies: true,  follows: false },
    Kind { copies: false, follows: true },
    Kind { copies: false, follows: false },
];

/// A running PC that has imported `Photos` from the disk `F`, with the pictures 0 to 5.
struct Pc {
    node: Option<Node>,
    disk: Drive,
    home: Household,
    folder: PathBuf,
    kind: Kind,
}

impl Pc {
    fn new(kind: Kind) -> Self {
        let home = Household::found().with_drives();
        let mut disk = Drive::blank();
        let folder = disk.plug(&home, 'F').join("Photos");
        for number in 0..6 {
            put(
                &folder.join(format!("Italy/{number}.png")),
                &picture(number),
            );
        }
        let pc = Self {
            node: Some(home.serve()),
            disk,
            home,
            folder,
            kind,
        };
        pc.import();
        wait();
        pc
    }

    fn import(&self) {
        let options: &[&str] = match (self.kind.copies, self.kind.follows) {
            (true, true) => &["import", "--watch"],
            (true, false) => &["import"],
            (false, true) => &["import", "--in-place", "--follow"],
            (false, false) => &["import", "--in-place"],
        };
        ran(self.home.command(options).arg(&self.folder));
    }

    /// A followed folder needs only time. Any other folder is imported again.
    fn notice(&self) {
        wait();
        if !self.kind.follows {
            self.import();
            wait();
        }
    }

    fn write(&self, path: &str, bytes: &[u8]) {
        put(&self.folder.join(path), bytes);
    }

    /// The photos outside the trash, each as the number of its picture with its stars, such as `0 1 2**`.
    fn photos(&self) -> String {
        let found = self.home.json(["search", ""]);
        let shown = |photo: &Value| {
            let is_version = |number: &u64| {
                let id = photo["id"].as_str().unwrap();
                id == id_of(*number) || id == hex::encode(Sha256::digest(with_stars(*number)))
            };
            let number = (0..10)
                .find(is_version)
                .map_or("?".to_owned(), |it| it.to_string());
            let stars = photo["rating"].as_u64().unwrap_or(0);
            number + &"*".repeat(usize::try_from(stars).unwrap())
        };
        let mut photos = Vec::from_iter(found["photos"].as_array().unwrap().iter().map(shown));
        photos.sort();
        photos.join(" ")
    }
}

fn with_stars(number: u64) -> Vec<u8> {
    with_xmp(&picture(number), &sidecar("xmp:Rating", "2"))
}

/// What happens in the folder, and the photos that the library has afterwards.
type Step = (&'static str, fn(&Pc), &'static str);

#[rustfmt::skip]
const STORY: [Step; 8] = [
    ("a new file", |pc| pc.write("Spain/6.png", &picture(6)), "0 1 2 3 4 5 6"),
    ("a changed file", |pc| pc.write("Italy/0.png", &with_stars(0)), "0** 1 2 3 4 5 6"),
    ("a new sidecar", |pc| pc.write("Italy/1.png.xmp", &sidecar("xmp:Rating", "3")), "0** 1*** 2 3 4 5 6"),
    ("a moved file", move_picture_2, "0** 1*** 2 3 4 5 6"),
    ("a change of the moved file", |pc| pc.write("Best/two.png", &with_stars(2)), "0** 1*** 2** 3 4 5 6"),
    ("a half-written change", |pc| pc.write("Italy/3.png", &with_stars(3)[..300]), "0** 1*** 2** 3 4 5 6"),
    ("the rest of it", |pc| pc.write("Italy/3.png", &with_stars(3)), "0** 1*** 2** 3** 4 5 6"),
    ("a deleted file", |pc| fs::remove_file(pc.folder.join("Italy/4.png")).unwrap(), "0** 1*** 2** 3** 4 5 6"),
];

fn move_picture_2(pc: &Pc) {
    move_to(
        &pc.folder.join("Italy/2.png"),
        &pc.folder.join("Best/two.png"),
    );
}

#[test]
fn new_changed_moved_half_written_and_deleted_files_are_treated_alike() {
    for kind in KINDS {
        let pc = Pc::new(kind);
        for (what, happen, expected) in STORY {
            happen(&pc);
            pc.notice();
            assert_eq!(pc.photos(), expected, "{what}, {kind:?}");
        }
        let status = pc.home.ask_node("/api/v1/ledger");
        assert!(status["damage"].is_null(), "{kind:?}");
        assert_eq!(status["safety"]["lost"], 0, "{kind:?}");
    }
}

#[test]
fn a_half_written_new_file_waits_in_every_followed_folder() {
    for kind in KINDS.into_iter().filter(|kind| kind.follows) {
        let pc = Pc::new(kind);
        pc.write("Spain/6.png", &picture(6)[..300]);
        house::advance(house::minutes(20));
        assert_eq!(pc.photos(), "0 1 2 3 4 5", "{kind:?}");
        pc.write("Spain/6.png", &picture(6));
        house::advance(house::minutes(2));
        assert_eq!(pc.photos(), "0 1 2 3 4 5 6", "{kind:?}");
    }
}

#[test]
fn every_kind_of_folder_survives_another_letter_and_another_disk() {
    for kind in KINDS {
        let mut pc = Pc::new(kind);
        pc.disk.unplug();
        wait();
        pc.folder = pc.disk.plug(&pc.home, 'G').join("Photos");
        pc.notice();
        pc.write("Italy/0.png", &with_stars(0));
        pc.write("Spain/6.png", &picture(6));
        pc.notice();
        assert_eq!(pc.photos(), "0** 1 2 3 4 5 6", "{kind:?}");

        let mut larger = Drive::blank();
        let moved = larger.plug(&pc.home, 'H').join("Family/Photos");
        copy_with_times(&pc.folder, &moved);
        fs::remove_dir_all(&pc.folder).unwrap();
        pc.folder = moved;
        pc.notice();
        pc.write("Italy/1.png", &with_stars(1));
        pc.write("Spain/7.png", &picture(7));
        pc.notice();
        assert_eq!(pc.photos(), "0** 1** 2 3 4 5 6 7", "{kind:?}");
        let watched = pc.home.ask_node("/api/v1/watched")["folders"].take();
        let paths = Vec::from_iter(
            watched
                .as_array()
                .unwrap()
                .iter()
                .map(|it| it["path"].clone()),
        );
        assert_eq!(
            paths,
            Vec::from_iter(kind.follows.then(|| json!(pc.folder)))
        );
    }
}

#[test]
fn a_stick_with_some_of_the_photos_does_not_become_the_watched_folder() {
    let mut pc = Pc::new(KINDS[0]);
    let mut stick = Drive::blank();
    let theirs = stick.plug(&pc.home, 'G').join("Photos");
    copy_with_times(&pc.folder, &theirs);
    put(&theirs.join("Private/8.png"), &picture(8));
    pc.disk.unplug();
    wait();
    assert_eq!(pc.photos(), "0 1 2 3 4 5");
}

#[test]
fn after_damage_to_the_store_each_folder_is_scanned_again_and_nothing_is_deleted_unasked() {
    let damages: [fn(&Path); 3] = [
        |store| fs::remove_file(store).unwrap(),
        |store| fs::write(store, &fs::read(store).unwrap()[..5000]).unwrap(),
        |store| {
            let mut bytes = fs::read(store).unwrap();
            for at in 0..bytes.len() - 6 {
                bytes[at] ^= u8::from(bytes[at..].starts_with(b"Photos"));
            }
            fs::write(store, bytes).unwrap();
            flip(store);
        },
    ];
    for (kind, damage) in KINDS
        .into_iter()
        .flat_map(|kind| damages.map(|it| (kind, it)))
    {
        let mut pc = Pc::new(kind);
        house::switch_off(pc.node.take().unwrap());
        damage(&pc.home.root().join("device.db"));
        fs::remove_file(pc.folder.join("Italy/4.png")).unwrap();
        pc.write("Spain/6.png", &picture(6));
        pc.node = Some(pc.home.serve());
        pc.notice();
        pc.write("Italy/0.png", &with_stars(0));
        pc.notice();
        assert_eq!(pc.photos(), "0** 1 2 3 4 5 6", "{kind:?}");
        let asked = pc.home.ask_node("/api/v1/deleted-files")["ids"].take();
        assert_eq!(
            asked,
            json!(Vec::from_iter((!kind.copies).then(|| id_of(4)))),
            "{kind:?}"
        );
    }
}

#[test]
fn a_folder_inside_another_gives_each_photo_once_and_keeps_its_album() {
    for outer in KINDS.into_iter().filter(|kind| kind.follows) {
        for inner in [&["--watch"][..], &["--in-place", "--follow"]] {
            let pc = Pc::new(outer);
            let mut follow = pc.home.command(["import", "--album", "Inner"]);
            ran(follow.args(inner).arg(pc.folder.join("Italy"))).succeeded();
            wait();
            pc.write("Italy/6.png", &picture(6));
            pc.write("Spain/7.png", &picture(7));
            pc.write("Italy/0.png", &with_stars(0));
            wait();
            assert_eq!(pc.photos(), "0** 1 2 3 4 5 6 7", "{outer:?} {inner:?}");
            let album = pc.home.json(["search", "album:Inner"]);
            assert_eq!(album["total"], 7, "{outer:?} {inner:?}");
        }
    }
}

impl Pc {
    fn watched(&self) -> Vec<PathBuf> {
        let folders = self.home.ask_node("/api/v1/watched")["folders"].take();
        let path = |folder: &Value| PathBuf::from(folder["path"].as_str().unwrap());
        folders.as_array().unwrap().iter().map(path).collect()
    }
}

#[test]
fn a_late_list_hides_its_photo_even_if_the_file_was_touched_or_its_row_is_lost() {
    let accidents: [fn(&Pc); 2] = [
        |pc| pc.write("Italy/1.png", &picture(1)),
        |pc| fs::remove_file(pc.home.root().join("device.db")).unwrap(),
    ];
    for kind in KINDS.into_iter().filter(|kind| kind.follows) {
        for accident in accidents {
            let mut pc = Pc::new(kind);
            house::switch_off(pc.node.take().unwrap());
            accident(&pc);
            pc.write("Italy/.picasa.ini", b"[1.png]\r\nhidden=yes\r\n");
            pc.node = Some(pc.home.serve());
            wait();
            let hidden = pc.home.json(["search", "is:hidden"]);
            assert_eq!(hidden["total"], 1, "{kind:?}");
            assert_eq!(hidden["photos"][0]["id"], id_of(1), "{kind:?}");
        }
    }
}

#[test]
fn a_deleted_watched_folder_is_not_found_in_a_folder_that_only_has_copies() {
    // The place on the folder's disk or on a stick, and the pictures in it.
    let others: [(char, &str, &[u64]); 3] = [
        ('F', "Anna/Photos", &[0, 1, 2, 3, 4, 5, 8]),
        ('F', "Doctor", &[0, 1, 2]),
        ('G', "For Grandma", &[0, 1, 2, 3, 4, 5]),
    ];
    for (letter, name, pictures) in others {
        let pc = Pc::new(KINDS[0]);
        let mut stick = Drive::blank();
        let stick = stick.plug(&pc.home, 'G');
        let root = if letter == 'G' {
            &stick
        } else {
            pc.folder.parent().unwrap()
        };
        for number in pictures {
            put(
                &root.join(format!("{name}/Italy/{number}.png")),
                &picture(*number),
            );
        }
        fs::remove_dir_all(&pc.folder).unwrap();
        wait();
        put(&root.join(name).join("9.png"), &picture(9));
        wait();
        assert_eq!(pc.photos(), "0 1 2 3 4 5", "{name}");
        assert_eq!(pc.watched(), [pc.folder.as_path()], "{name}");
    }
}

#[test]
fn a_watched_folder_that_gets_a_photo_and_is_renamed_at_once_stays_watched() {
    let pc = Pc::new(KINDS[0]);
    pc.write("Spain/6.png", &picture(6));
    fs::rename(&pc.folder, pc.folder.with_file_name("Family")).unwrap();
    wait();
    assert_eq!(pc.photos(), "0 1 2 3 4 5 6");
}

#[test]
fn no_earlier_path_stays_watched_after_a_folder_that_has_moved_twice_is_unwatched() {
    let mut pc = Pc::new(KINDS[0]);
    let first = pc.folder.clone();
    for name in ["Pictures", "Family"] {
        let renamed = pc.folder.with_file_name(name);
        fs::rename(&pc.folder, &renamed).unwrap();
        pc.folder = renamed;
        wait();
    }
    assert_eq!(pc.watched(), [pc.folder.as_path()]);
    ran(pc.home.command(["import", "--unwatch"]).arg(&pc.folder)).succeeded();
    put(&first.join("8.png"), &picture(8));
    wait();
    assert_eq!(pc.photos(), "0 1 2 3 4 5");
}

#[test]
fn a_lost_original_comes_back_with_its_file() {
    for kind in KINDS.into_iter().filter(|kind| kind.copies) {
        let pc = Pc::new(kind);
        let id = id_of(1);
        let stored = pc
            .home
            .root()
            .join("blobs")
            .join(&id[..2])
            .join(&id[2..4])
            .join(&id);
        fs::remove_file(&stored).unwrap();
        ran(pc
            .home
            .command(["export", "1.png", "--to"])
            .arg(pc.folder.with_file_name("Export")));
        wait();
        assert_eq!(pc.home.json(["search", "is:lost"])["total"], 1, "{kind:?}");
        pc.write("Italy/1.png", &picture(1));
        pc.notice();
        assert_eq!(fs::read(&stored).unwrap(), picture(1), "{kind:?}");
    }
}
