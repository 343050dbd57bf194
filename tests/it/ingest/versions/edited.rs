//! A photo that is turned, cropped or brightened elsewhere stays one photo.

use harness::http::Client;
use harness::pictures::Shot;

use super::*;

const OTHER: u64 = 7;

/// Its folder has `a.png` with a shot that is in an album and has a caption, and `b.png`.
fn with_shot(way: Way) -> (Family, Shot) {
    let shot = Shot::new(1);
    let family = Family::new(way, |_, folder| {
        put(&folder.join("a.png"), &shot.png());
        put(&folder.join("b.png"), &Shot::new(2).png());
    });
    family.edit(
        &id(&shot),
        &["--add-album", "Summer", "--caption", "The lake"],
    );
    (family, shot)
}

fn id(shot: &Shot) -> String {
    id_of(&shot.png())
}

impl Family {
    fn shown_in(&self, query: &str) -> Vec<String> {
        // The search index follows a moment after an edit.
        house::advance(seconds(2));
        let found = self.home.json(["search", query]);
        let photos = found["photos"].as_array().unwrap().iter();
        photos
            .map(|one| one["id"].as_str().unwrap().to_owned())
            .collect()
    }

    fn choose(&self, shot: &Shot, choice: &str) -> Answer {
        let path = format!("/api/v1/photos/{}/versions", id(shot));
        self.node
            .client()
            .send("POST", &path, &json!({ "choice": choice }))
    }

    fn adjust(&self, shot: &Shot, adjustments: &Value) {
        let path = format!("/api/v1/photos/{}", id(shot));
        let change = json!({ "adjustments": adjustments });
        let _ = self.node.client().send("PATCH", &path, &change).is(200);
    }

    fn size_as_shown(&self, shot: &Shot) -> (u32, u32) {
        let path = format!("/api/v1/photos/{}/picture", id(shot));
        let picture = image::load_from_memory(&self.node.client().get(&path).is(200).body).unwrap();
        (picture.width(), picture.height())
    }

    pub(super) fn export(&self, options: &[&str]) -> Vec<Vec<u8>> {
        let out = TempDir::new().unwrap();
        ran(self
            .home
            .command([&["export"], options, &["--to"]].concat())
            .arg(out.path()))
        .succeeded();
        let files = out.path().read_dir().unwrap();
        files
            .map(|file| fs::read(file.unwrap().path()).unwrap())
            .collect()
    }
}

#[test]
fn each_edit_keeps_the_album_and_every_picture() {
    for way in WAYS {
        let (family, shot) = with_shot(way);
        let turned = shot.turned();
        let brighter = turned.brightened(30).taken_at(None);
        let edits = [turned, brighter.clone(), brighter.cropped(20..80)];
        for edit in &edits {
            family.write("a.png", &edit.png());
            assert_eq!(
                family.shown_in("album:Summer lake camera:Acme taken:2019"),
                [id(edit)],
                "{way:?}"
            );
            family.home.finds("", 2);
            family.home.finds("is:lost", 0);
        }
        for version in [&shot].into_iter().chain(&edits) {
            assert!(
                family.original(&id(version)).is(200).body == version.png(),
                "{way:?}"
            );
        }
    }
}

#[test]
fn another_shot_and_the_next_of_a_series_are_other_photos() {
    let shot = Shot::new(1).cropped(0..110);
    let next = Shot::new(1).cropped(3..113);
    for (other, proposals) in [
        (Shot::new(OTHER), 0),
        (Shot::new(OTHER).taken_at(None), 0),
        (next.clone().taken_at(Some(2)), 0),
        (next.clone().taken_at(None), 0),
        // The capture time says that it is the same shot, and the picture says that it is not.
        (next, 1),
    ] {
        let family = Family::new(Way::InPlace, |_, folder| {
            put(&folder.join("a.png"), &shot.png());
        });
        family.edit(&id(&shot), &["--add-album", "Summer"]);
        family.write("a.png", &other.png());
        family.home.finds("", 2);
        assert_eq!(family.shown_in("album:Summer"), [id(&shot)]);
        assert!(family.original(&id(&shot)).is(200).body == shot.png());
        assert_eq!(twins(&family), proposals);
    }
}

fn twins(family: &Family) -> usize {
    let cards = family.home.json(["tidy", "twins"]);
    cards["cards"][0]["proposals"]
        .as_array()
        .map_or(0, Vec::len)
}

#[test]
fn tidy_up_joins_what_was_unclear_and_undo_parts_it_again() {
    let (family, shot) = with_shot(Way::InPlace);
    let unclear = Shot::new(OTHER).taken_at(Some(1));
    family.write("a.png", &unclear.png());
    family.edit(&id(&unclear), &["--add-tag", "boat"]);
    family.home.json(["tidy", "twins", "--accept"]);
    assert_eq!(family.shown_in("album:Summer tag:boat"), [id(&unclear)]);
    family.home.finds("", 2);

    family.home.json(["undo"]);
    family.home.finds("", 3);
    assert_eq!(family.record(&shot.png())["albums"], json!(["Summer"]));
    assert_eq!(family.record(&unclear.png())["tags"], json!(["boat"]));
    assert_eq!(twins(&family), 1);
}

#[test]
fn an_edit_brings_back_no_hidden_trashed_or_purged_photo() {
    for way in [Way::InPlace, Way::Watched] {
        let shots = [1, 2, 3].map(Shot::new);
        let write = |folder: &Path, edit: fn(&Shot) -> Shot| {
            for (at, shot) in shots.iter().enumerate() {
                put(&folder.join(format!("{at}.png")), &edit(shot).png());
            }
        };
        let family = Family::new(way, |_, folder| {
            write(folder, Shot::clone);
            put(
                &folder.join("Copies/copy.png"),
                &with_xmp(&shots[0].png(), &sidecar("xmp:Rating", "1")),
            );
        });
        let [hidden, trashed, purged] = shots.each_ref().map(id);
        family.edit(&hidden, &["--hide", "on"]);
        family.edit(&trashed, &["--trash", "on"]);
        family.edit(&purged, &["--trash", "on"]);
        family
            .home
            .json(["purge", &purged, "--yes", "--last-copy", &purged]);
        write(&family.folder, |shot| shot.cropped(10..100));
        family.notice();
        // The copy of the earlier picture stays hidden too.
        family.home.finds("-is:hidden", 0);
        family.home.finds("is:trashed", 1);
    }
}

#[test]
fn kinfolios_crop_is_not_applied_twice_and_returns_with_its_version() {
    let (family, shot) = with_shot(Way::InPlace);
    family.adjust(&shot, &json!({ "crop": [0.0, 0.0, 0.5, 1.0] }));
    let brighter = shot.brightened(20);
    family.write("a.png", &brighter.png());
    assert_eq!(family.size_as_shown(&brighter), (60, 90));
    let cropped = brighter.cropped(0..80);
    family.write("a.png", &cropped.png());
    assert_eq!(family.size_as_shown(&cropped), (80, 90));

    let _ = family.choose(&brighter, "use").is(200);
    assert_eq!(family.shown_in("album:Summer"), [id(&brighter)]);
    assert_eq!(family.size_as_shown(&brighter), (60, 90));
    // Stars in the cropped file do not bring its picture back.
    family.write(
        "a.png",
        &with_xmp(&cropped.png(), &sidecar("xmp:Rating", "3")),
    );
    assert_eq!(family.shown_in("album:Summer rating:3"), [id(&brighter)]);
    family.home.json(["undo"]);
    assert_eq!(family.shown_in("album:Summer"), [id(&cropped)]);
}

#[test]
fn a_version_can_become_another_photo() {
    let (family, shot) = with_shot(Way::Watched);
    let cropped = shot.cropped(0..80);
    family.write("a.png", &cropped.png());
    family.edit(&id(&cropped), &["--rating", "4"]);
    let listed = family.get(&format!("photos/{}/versions", id(&shot)));
    let listed = listed["versions"].as_array().unwrap().iter();
    let listed =
        listed.map(|one| json!([one["id"], one["shown"], one["edited"], one["available"]]));
    assert_eq!(
        Value::from_iter(listed),
        json!([
            [id(&shot), false, false, true],
            [id(&cropped), true, true, true]
        ])
    );

    let _ = family.choose(&cropped, "separate").is(200);
    family.home.finds("", 3);
    assert_eq!(family.shown_in("album:Summer rating:4 lake"), [id(&shot)]);
    assert_eq!(family.record(&cropped.png())["albums"], json!([]));
    assert_eq!(twins(&family), 0);
    family
        .choose(&shot, "separate")
        .is_problem(409, "one_picture");

    family.home.json(["undo"]);
    family.home.finds("", 2);
    assert_eq!(
        family.shown_in("album:Summer rating:4 lake"),
        [id(&cropped)]
    );
}

#[test]
fn a_file_that_is_changed_back_shows_its_first_picture_again() {
    let (family, shot) = with_shot(Way::InPlace);
    family.write("a.png", &shot.turned().png());
    family.write("a.png", &shot.png());
    assert_eq!(family.shown_in("album:Summer"), [id(&shot)]);
    family.home.finds("", 2);
}

#[test]
fn a_link_shows_no_other_version_until_a_person_shares_it() {
    let (family, shot) = with_shot(Way::InPlace);
    let visitor = Visitor::of_album(&family.home, &family.node, "Summer");
    let edits = [shot.cropped(0..90), shot.cropped(0..70)];
    for edit in &edits {
        family.write("a.png", &edit.png());
        assert_eq!(family.shown_in("album:Summer"), [id(edit)]);
        assert_eq!(visitor.ids(), [""; 0]);
    }
    assert_eq!(family.home.json(["held", "apply", "--all"])["changes"], 1);
    assert_eq!(visitor.ids(), [id(&edits[1])]);

    // The first version has the part that was cropped away.
    let _ = family.choose(&shot, "use").is(200);
    assert_eq!(family.shown_in("album:Summer"), [id(&shot)]);
    assert!(!visitor.ids().contains(&id(&shot)));
    family.home.json(["held", "apply", "--all"]);
    assert_eq!(visitor.ids(), [id(&shot)]);
}

#[test]
fn a_temporary_copy_makes_nothing_safe_and_goes_once_the_backup_has_the_photo() {
    let (family, shot) = with_shot(Way::InPlace);
    let copies = || {
        let all = walkdir::WalkDir::new(family.home.root().join("temporary-copies"));
        all.into_iter()
            .flatten()
            .filter(|entry| entry.file_type().is_file())
            .count()
    };
    assert_eq!(
        (copies(), family.home.blob(&id(&shot)).exists()),
        (2, false)
    );
    family.home.finds("is:safe", 0);
    let checked = ran(family.home.command(["check", "--json"]).arg(&family.folder)).exited(3);
    assert_eq!(
        checked.json()["not_in_library"].as_array().unwrap().len(),
        2
    );

    let disk = other_disk();
    family.use_new_backup(&disk.path().join("backup"));
    assert_eq!(copies(), 0);
}

#[test]
fn a_version_that_only_the_overwritten_file_had_is_no_loss() {
    let (family, shot) = with_shot(Way::InPlace);
    family.node.hold("KeepingCopies");
    let [first, second] = [0..100, 0..80].map(|columns| shot.cropped(columns));
    family.write("a.png", &first.png());
    family.write("a.png", &second.png());
    let ledger = family.get("ledger");
    assert_eq!(
        (&ledger["safety"]["lost"], &ledger["deleted_files"]),
        (&json!(0), &json!(0))
    );
    assert_eq!(family.export(&["album:Summer"]), [second.png()]);
    family.choose(&first, "use").is_problem(409, "version_gone");
    assert_ne!(
        family.original(&id(&first)).status,
        200,
        "another picture is no answer"
    );
}

#[test]
fn an_earlier_version_is_exported_as_the_family_last_saw_it_if_the_newest_is_gone() {
    let (family, shot) = with_shot(Way::InPlace);
    family.node.hold("KeepingCopies");
    family.write("a.png", &shot.turned().png());
    fs::remove_file(family.folder.join("a.png")).unwrap();
    family.notice();
    family.home.finds("is:lost", 0);
    assert_eq!(
        family.export(&["--originals", "album:Summer"]),
        [shot.png()]
    );
    let drawn = image::load_from_memory(&family.export(&["album:Summer"])[0]).unwrap();
    assert_eq!((drawn.width(), drawn.height()), (90, 120));
}

#[test]
fn the_backup_does_not_ask_about_edited_pictures() {
    let write = |folder: &Path, edit: fn(Shot) -> Shot| {
        for seed in 0..12 {
            put(
                &folder.join(format!("{seed}.png")),
                &edit(Shot::new(seed)).png(),
            );
        }
    };
    let family = Family::new(Way::InPlace, |_, folder| write(folder, |shot| shot));
    let disk = other_disk();
    family.use_new_backup(&disk.path().join("backup"));
    write(&family.folder, |shot| shot.turned());
    family.notice();
    let bucket = &family.get("ledger")["bucket"];
    assert_eq!(
        (&bucket["originals"], &bucket["waiting"]),
        (&json!(24), &json!(0))
    );
}

#[test]
fn tagged_photos_come_from_the_backup_when_their_disk_is_gone() {
    let home = Household::found().with_drives();
    let (folder, away) = (home.drives().join("F/Photos"), home.folder("unplugged"));
    let write = |bytes: fn(u64) -> Vec<u8>| {
        (0..24).for_each(|seed| put(&folder.join(format!("{seed}.png")), &bytes(seed)));
    };
    write(picture);
    let (node, way, disk) = (home.serve(), Way::InPlace, other_disk());
    ran(home.command(["import", "--in-place"]).arg(&folder)).succeeded();
    let family = Family {
        home,
        node,
        folder: folder.clone(),
        way,
    };
    family.use_new_backup(&disk.path().join("backup"));
    family.node.hold("KeepingCopies");
    write(|seed| rated(seed, "5"));
    family.notice();
    assert_ne!(family.get("ledger")["bucket"]["new_versions"], 0);
    fs::rename(family.home.drives().join("F"), away).unwrap();
    fs::remove_dir_all(family.home.folder("unplugged")).unwrap();
    family.notice();
    assert_eq!(family.export(&["--originals", "rating:5"]).len(), 24);
}

#[test]
fn a_program_that_saves_twenty_times_a_minute_makes_one_photo() {
    for way in [Way::InPlace, Way::Watched] {
        let (family, shot) = with_shot(way);
        for levels in 1..=40 {
            put(&family.folder.join("a.png"), &shot.brightened(levels).png());
            house::advance(seconds(3));
        }
        family.notice();
        assert_eq!(family.shown_in("album:Summer"), [id(&shot.brightened(40))]);
        family.home.finds("", 2);
        assert!(family.get("ledger")["damage"].is_null());
    }
}

#[test]
fn a_gif_has_no_hash_of_its_picture_and_stays_one_photo() {
    let gif = |shot: &Shot| {
        let mut bytes = std::io::Cursor::new(Vec::new());
        let picture = image::load_from_memory(&shot.png()).unwrap().into_rgba8();
        picture
            .write_to(&mut bytes, image::ImageFormat::Gif)
            .unwrap();
        bytes.into_inner()
    };
    let shot = Shot::new(1);
    let family = Family::new(Way::InPlace, |_, folder| {
        put(&folder.join("a.gif"), &gif(&shot));
    });
    family.write("a.gif", &gif(&shot.turned()));
    for (stars, query) in [("-XMP:Rating=4", "rating:4"), ("-XMP:Rating=", "-rating:4")] {
        exiftool(&["-overwrite_original", "-q", stars], &family.folder);
        family.notice();
        family.home.finds("", 1);
        family.home.finds(query, 1);
    }
}

#[test]
fn a_phone_changes_only_the_photos_that_it_has_added() {
    let (family, of_pc) = with_shot(Way::SecondImport);
    let admin = family.node.client();
    let _ = admin
        .send("PATCH", "/api/v1/phones", &json!({ "allowed": true }))
        .is(200);
    let token = admin
        .send("POST", "/api/v1/phones", &json!({ "name": "Phone" }))
        .json();
    let phone = Client::new(family.node.api(), token["token"].as_str());
    let send = |name: &str, bytes: &[u8]| {
        let status = phone
            .ask("PUT", &format!("/dav/Inbox/{name}"), &[], bytes)
            .status;
        assert!(status < 300, "{status}");
        house::settle();
    };
    let [kept, trashed] = [3, 4].map(Shot::new);
    send("kept.png", &kept.png());
    send("trashed.png", &trashed.png());
    family.edit(&id(&kept), &["--add-album", "Spring"]);
    family.edit(&id(&trashed), &["--trash", "on"]);
    send(
        "kept.png",
        &with_xmp(&kept.png(), &sidecar("xmp:Rating", "2")),
    );
    send("trashed.png", &trashed.turned().png());
    // The app may also have forgotten the folder in which it has put the file.
    phone.ask("MKCOL", "/dav/Inbox/New", &[], &[]);
    send("New/kept.png", &kept.cropped(0..80).png());
    assert_eq!(
        family.shown_in("album:Spring rating:2"),
        [id(&kept.cropped(0..80))]
    );
    family.home.finds("", 3);

    send("a.png", &of_pc.png());
    send("a.png", &of_pc.turned().png());
    assert_eq!(family.shown_in("album:Summer"), [id(&of_pc)]);
    family.home.finds("", 4);
}

#[test]
fn copies_that_are_cropped_beside_their_original_are_photos_of_their_own() {
    for way in WAYS {
        let (family, shot) = with_shot(way);
        for (name, columns) in [("anna.png", 0..70), ("ben.png", 50..120)] {
            family.write(name, &shot.png());
            family.write(name, &shot.cropped(columns).png());
        }
        family.home.finds("", 4);
        assert_eq!(family.shown_in("album:Summer"), [id(&shot)], "{way:?}");
    }
}

#[test]
fn what_may_be_an_edit_of_a_purged_photo_waits_on_the_page_hidden() {
    let (family, shot) = with_shot(Way::Watched);
    family.edit(&id(&shot), &["--trash", "on"]);
    family
        .home
        .json(["purge", &id(&shot), "--yes", "--last-copy", &id(&shot)]);
    let edit = shot.brightened(30).taken_at(None);
    family.write("a.png", &edit.png());
    let record = family.record(&edit.png());
    assert_eq!(
        json!([record["hidden"], record["tags"]]),
        json!([true, ["Possibly hidden"]])
    );
}

#[test]
fn a_file_that_only_looks_like_a_trashed_one_does_not_follow_it_into_the_trash() {
    let shot = Shot::new(1).taken_at(None);
    let family = Family::new(Way::Watched, |_, folder| {
        put(&folder.join("Scan.png"), &shot.png());
    });
    family.edit(&id(&shot), &["--trash", "on"]);
    family.write("Scan.png", &shot.brightened(1).png());
    family.home.finds("", 1);
}

#[test]
fn an_overwritten_picture_that_turns_up_on_a_card_is_backed_up() {
    let (family, shot) = with_shot(Way::InPlace);
    family.node.hold("KeepingCopies");
    let lost = shot.cropped(0..100);
    family.write("a.png", &lost.png());
    family.write("a.png", &shot.cropped(0..80).png());
    let disk = other_disk();
    family.use_new_backup(&disk.path().join("backup"));
    put(&family.home.folder("Card/a.png"), &lost.png());
    ran(family
        .home
        .command(["import"])
        .arg(family.home.folder("Card")))
    .succeeded();
    family.notice();
    let bucket = &family.get("ledger")["bucket"];
    assert_eq!([&bucket["originals"], &bucket["waiting"]], [4, 0]);
}
