//! A file that has gone bad is reported, and its photo keeps the good original.

use harness::pictures::{Shot, encrypted};
use harness::scenes::{self, Outcome};

use super::*;

const PHOTOS: u64 = 12;

fn name(seed: u64) -> String {
    format!("Italy/{seed}.png")
}

/// Its photos are in a backup on the returned disk.
fn backed_up(way: Way) -> (Family, TempDir) {
    let family = Family::new(way, |_, folder| {
        (0..PHOTOS).for_each(|seed| put(&folder.join(name(seed)), &picture(seed)));
    });
    let disk = other_disk();
    family.use_new_backup(&disk.path().join("backup"));
    (family, disk)
}

impl Family {
    fn damage(&self) -> Value {
        self.get("ledger")["damage"].clone()
    }

    fn is_followed(&self) -> bool {
        self.get("watched")["folders"] != json!([])
    }
}

#[test]
fn ransomware_is_reported_and_the_good_files_come_back() {
    for (way, ending) in [
        (Way::InPlace, ""),
        (Way::InPlace, ".locked"),
        (Way::Watched, ""),
        (Way::Watched, ".locked"),
        (Way::Watched, ".id-7.[a@example.org].crypt"),
    ] {
        let (family, _disk) = backed_up(way);
        family.edit(&id_of(&picture(0)), &["--hide", "on"]);
        for seed in 0..PHOTOS {
            fs::remove_file(family.folder.join(name(seed))).unwrap();
            put(
                &family.folder.join(name(seed) + ending),
                &encrypted(&picture(seed)),
            );
        }
        family.notice();
        assert_eq!(
            family.damage(),
            json!({ "files": PHOTOS, "folder": "Photos", "many": true }),
            "{way:?} {ending}"
        );
        let ledger = family.get("ledger");
        let counts = [
            &ledger["photos"],
            &ledger["bucket"]["originals"],
            &ledger["deleted_files"],
            &ledger["folder_questions"],
        ];
        assert_eq!(counts, [PHOTOS, PHOTOS, 0, 0]);
        assert!(!family.is_followed());

        let out = family.home.folder("good");
        ran(family
            .home
            .command(["damaged", "get-back"])
            .args([&family.folder, &out]))
        .succeeded();
        let files = walkdir::WalkDir::new(&out).into_iter().flatten();
        let files = Vec::from_iter(files.filter(|entry| entry.file_type().is_file()));
        assert_eq!(
            files.len() as u64,
            PHOTOS - 1,
            "the hidden photo is not written"
        );
        for seed in 1..PHOTOS {
            let file = files.iter().find(|file| file.path().ends_with(name(seed)));
            assert!(fs::read(file.unwrap().path()).unwrap() == picture(seed));
        }

        ran(family
            .home
            .command(["damaged", "dismiss"])
            .arg(&family.folder))
        .succeeded();
        family.write("new.png", &picture(100));
        assert!(family.damage().is_null());
        assert_eq!(family.get("ledger")["photos"], PHOTOS + 1);
    }
}

#[test]
fn a_report_outlasts_a_restart_and_ends_when_the_file_is_good_again() {
    let (mut family, _disk) = backed_up(Way::InPlace);
    family.write(&name(3), &encrypted(&picture(3)));
    house::switch_off(family.node);
    family.node = family.home.serve();
    assert_eq!(
        family.damage(),
        json!({ "files": 1, "folder": "Photos", "many": false })
    );
    assert!(family.is_followed());
    assert!(family.original(&id_of(&picture(3))).is(200).body == picture(3));
    family.write(&name(3), &picture(3));
    assert!(family.damage().is_null());
}

#[test]
fn an_import_by_a_person_rejects_a_known_file_that_has_gone_bad() {
    let family = Family::with_pictures(Way::SecondImport);
    put(&family.folder.join("a.png"), &encrypted(&picture(1)));
    fs::remove_file(family.folder.join("b.png")).unwrap();
    put(&family.folder.join("b.png.locked"), &encrypted(&picture(2)));
    let receipt = ran(family
        .home
        .command(["import", "--json"])
        .arg(&family.folder))
    .exited(3);
    assert_eq!(receipt.json()["added"], 0);
    assert_eq!(
        family.home.json(["damaged"])["folders"][0]["names"],
        json!(["a.png", "b.png.locked"])
    );
}

#[test]
fn a_file_that_rots_is_damage_and_one_that_keeps_its_time_with_new_stars_is_not() {
    let family = Family::new(Way::InPlace, |home, folder| {
        fs::copy(
            first_jpeg(&home.sample("sample", 3)).unwrap(),
            folder.join("a.jpg"),
        )
        .unwrap();
        put(&folder.join("b.png"), &rated(2, "2"));
    });
    let keeping_time = |name: &str, bytes: &[u8]| {
        let path = family.folder.join(name);
        let time = path.metadata().unwrap().modified().unwrap();
        fs::write(&path, bytes).unwrap();
        fs::File::options()
            .write(true)
            .open(path)
            .unwrap()
            .set_modified(time)
            .unwrap();
    };
    let good = fs::read(family.folder.join("a.jpg")).unwrap();
    let mut rotten = good.clone();
    rotten[good.len() - 50] ^= 4;
    keeping_time("a.jpg", &rotten);
    keeping_time("b.png", &rated(2, "3"));
    // On Windows only reading the whole file shows the change.
    for bytes in [&good, &rated(2, "2")] {
        family.original(&id_of(bytes));
    }
    family.notice();
    assert_eq!(
        family.home.json(["damaged"])["folders"][0]["names"],
        json!(["a.jpg"])
    );
    assert!(family.original(&id_of(&good)).is(200).body == good);
    family.home.finds("rating:3", 1);

    exiftool(
        &["-overwrite_original", "-q", "-XMP:Rating=4", "-ext", "jpg"],
        &family.folder,
    );
    family.notice();
    family.home.finds("rating:4", 0);
    assert_eq!(family.damage()["files"], 1, "stars repair nothing");
    family.home.finds("", 2);
}

#[test]
fn a_half_written_file_is_damage_only_when_nobody_finishes_it() {
    let shot = Shot::new(1);
    let family = Family::new(Way::InPlace, |_, folder| {
        put(&folder.join("a.png"), &shot.png());
    });
    family.write("a.png", &shot.turned().png()[..4000]);
    assert!(family.damage().is_null());
    house::advance(house::days(1));
    family.notice();
    assert_eq!(family.damage()["files"], 1);
    family.write("a.png", &shot.turned().png());
    assert!(family.damage().is_null());
    assert_eq!(family.export(&["png"]), [shot.turned().png()]);
}

#[test]
fn a_deleted_photo_beside_its_sidecar_and_project_file_is_no_damage() {
    let family = Family::with_pictures(Way::InPlace);
    put(
        &family.folder.join("a.png.xmp"),
        &[&sidecar("xmp:Rating", "1")[..], &[b' '; 600]].concat(),
    );
    put(&family.folder.join("a.xcf"), &encrypted(&[0; 20_000]));
    fs::remove_file(family.folder.join("a.png")).unwrap();
    family.notice();
    assert!(family.damage().is_null());
    assert_eq!(family.get("ledger")["deleted_files"], 1);
}

#[test]
fn without_a_running_device_no_good_file_is_promised_and_a_finished_file_leaves_the_list() {
    let (home, shot) = (Household::found(), Shot::new(1));
    let import = |bytes: &[u8]| {
        put(&home.folder("Photos/a.png"), bytes);
        ran(home
            .command(["import", "--in-place"])
            .arg(home.folder("Photos")));
        home.json(["damaged"])["folders"][0].clone()
    };
    import(&shot.png());
    let report = import(&shot.turned().png()[..4000]);
    assert_eq!([&report["good"], &report["lost"]], [0, 1]);
    assert!(import(&shot.turned().png()).is_null());
}

/// A JPEG after each thing that a copy or a disk can do to a block of its picture data.
fn with_wrong_block(good: &[u8], other: &[u8]) -> [(&'static str, Vec<u8>); 5] {
    const BLOCK: usize = 4096;
    let (before, after) = good.split_at(good.len() * 2 / 3);
    let foreign = &other[other.len() / 2..][..BLOCK];
    [
        ("repeated", [before, &after[..BLOCK], after].concat()),
        ("missing", [before, &after[BLOCK..]].concat()),
        ("zeroed", [before, &[0; BLOCK], &after[BLOCK..]].concat()),
        ("inserted zeros", [before, &[0; BLOCK], after].concat()),
        ("foreign", [before, foreign, after].concat()),
    ]
}

fn jpeg(scene: u64) -> Vec<u8> {
    scenes::shot(scene, 0, Outcome::Good, "2019:07:12 10:00:00")
}

#[test]
fn a_jpeg_with_a_wrong_block_is_damage_although_it_decodes() {
    let good = jpeg(1);
    let family = Family::new(Way::SecondImport, |_, folder| {
        put(&folder.join("a.jpg"), &good);
    });
    for (fault, bad) in with_wrong_block(&good, &jpeg(2)) {
        family.write("a.jpg", &bad);
        assert_eq!(family.damage()["files"], 1, "{fault}");
        assert!(family.export(&["jpg"]) == [good.clone()], "{fault}");
        family.write("a.jpg", &good);
        assert!(family.damage().is_null(), "{fault}");
    }
}

#[test]
fn real_photos_with_padding_are_intact_and_those_with_a_repeated_block_are_not() {
    let Some(folder) = harness::tools::real_photos() else {
        return;
    };
    let home = Household::found();
    let mut prng = Prng::new(1);
    let garbage = Vec::from_iter((0..700).map(|_| prng.below(255).to_le_bytes()[0]));
    let mut expected = Vec::new();
    for name in ["donna.jpg", "pool.jpg", "skagen.jpg", "snow.jpg"] {
        let good = fs::read(folder.join(name)).unwrap();
        let marker = good.windows(2).rposition(|pair| pair == b"\xff\xd9");
        let (data, end) = good.split_at(marker.unwrap());
        let [(_, repeated), ..] = with_wrong_block(&good, &good);
        for (form, bytes, is_damaged) in [
            ("zeros", [data, &[0; 4096], end].concat(), false),
            ("garbage", [data, &garbage, end].concat(), false),
            ("repeated", repeated, true),
        ] {
            put(&home.folder(&format!("Photos/{form}/{name}")), &bytes);
            expected.push((format!("{form}/{name}"), id_of(&bytes), is_damaged));
        }
    }
    home.json([Path::new("import"), &home.folder("Photos")]);
    for (path, id, is_damaged) in expected {
        let record = home.json(["show", &id]).to_string();
        assert_eq!(
            record.contains("JPEG data is damaged"),
            is_damaged,
            "{path}"
        );
    }
}
