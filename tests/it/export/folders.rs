//! What an export writes into a folder, and what a second one replaces there.

use std::fs;
use std::os::unix::fs::MetadataExt;

use harness::library::Household;
use harness::pictures::{put, small, with_raw_and_video};
use harness::prng::Prng;
use serde_json::json;

use super::{download, edit, exiftool, export, files, import, make, paths, tag, unzip};

fn names(home: &Household, folder: &str) -> Vec<String> {
    let folder = home.folder(folder);
    paths(&folder)
        .iter()
        .map(|path| path.strip_prefix(&folder).unwrap().display().to_string())
        .collect()
}

#[test]
fn an_edited_photo_keeps_every_pixel_and_its_title_and_its_faces_follow() {
    let home = Household::found();
    let photo = home.folder("in/a.jpg");
    let sidecar = home.folder("in/a.jpg.xmp");
    make(&photo, "-frames:v 1 -s 14000x200");
    tag(&photo, "-xmp:Creator=Studio");
    let face = |name, x| {
        format!("{{Name={name},Type=Face,Area={{X={x},Y=0.3,W=0.1,H=0.2,Unit=normalized}}}}")
    };
    let faces = format!(
        "-RegionInfo={{RegionList=[{},{}]}}",
        face("Anna", 0.2),
        face("Ben", 0.9)
    );
    tag(
        &sidecar,
        &format!("-Title=Steps -xmp-crs:Exposure2012=1 -xmp:Orientation#=1 {faces}"),
    );
    import(&home, &home.folder("in"));
    let _node = home.serve();
    edit(
        &home,
        "a.jpg",
        &json!({ "adjustments": { "rotate": 90, "crop": [0, 0, 1, 0.5] } }),
    );
    export(&home, "out", "--sidecars");
    assert_eq!(exiftool(&home.folder("out/a.jpg"))["ImageSize"], "200 7000");
    for read in ["out/a.jpg", "out/a.jpg.xmp"].map(|name| exiftool(&home.folder(name))) {
        let area = json!({ "X": 0.7, "Y": 0.4, "W": 0.2, "H": 0.2, "Unit": "normalized" });
        assert_eq!(
            read["RegionInfo"]["RegionList"],
            json!([{ "Name": "Anna", "Type": "Face", "Area": area }])
        );
        let others = ["Title", "Creator", "Exposure2012", "Adjustments"].map(|name| &read[name]);
        assert_eq!(json!(others), json!(["Steps", ["Studio"], null, null]));
    }
}

#[test]
fn an_earlier_sidecar_does_not_rotate_a_rotated_copy_again() {
    let home = Household::found();
    make(&home.folder("in/a.jpg"), "-frames:v 1");
    import(&home, &home.folder("in"));
    let _node = home.serve();
    edit(&home, "a.jpg", &json!({ "adjustments": { "rotate": 90 } }));
    let rotates = || !exiftool(&home.folder("out/a.jpg.xmp"))["Adjustments"].is_null();
    export(&home, "out", "--originals --sidecars");
    assert!(rotates());
    fs::remove_file(home.folder("out/a.jpg")).unwrap();
    export(&home, "out", "");
    assert!(!rotates());
}

#[test]
fn a_second_export_replaces_only_its_own_unchanged_copy_of_the_same_kind() {
    let home = Household::found();
    make(&home.folder("in/a.jpg"), "-frames:v 1");
    import(&home, &home.folder("in"));
    let _node = home.serve();
    export(&home, "backup", "");
    export(&home, "embedded", "--embed");
    for (rotate, size) in [(90, "64 96"), (180, "96 64")] {
        edit(
            &home,
            "a.jpg",
            &json!({ "adjustments": { "rotate": rotate } }),
        );
        assert_eq!(export(&home, "out", "")["exported"], 1);
        assert_eq!(names(&home, "out"), ["a.jpg"]);
        assert_eq!(exiftool(&home.folder("out/a.jpg"))["ImageSize"], size);
    }
    assert_eq!(export(&home, "out", "")["there"], 1);
    export(&home, "changed", "");
    tag(&home.folder("changed/a.jpg"), "-Artist=Ben");
    for (folder, words) in [
        ("backup", ""),
        ("embedded", ""),
        ("changed", ""),
        ("out", "--jpeg --size 10"),
    ] {
        let before = files(&home.folder(folder));
        assert_eq!(
            export(&home, folder, words)["warned"][0]["code"],
            "copy_renamed"
        );
        assert_eq!(names(&home, folder), ["a (2).jpg", "a.jpg"]);
        assert!(
            files(&home.folder(folder))["a.jpg"] == before["a.jpg"],
            "{folder}"
        );
    }
    export(&home, "text", "--sidecars");
    let sidecar = home.folder("text/a.jpg.xmp");
    let changed = fs::read_to_string(&sidecar)
        .unwrap()
        .replace("about=\"", "about=\"mine");
    fs::write(&sidecar, &changed).unwrap();
    assert_eq!(
        export(&home, "text", "--sidecars")["warned"][0]["code"],
        "sidecar_left"
    );
    assert_eq!(fs::read_to_string(sidecar).unwrap(), changed);
    edit(&home, "a.jpg", &json!({ "adjustments": {} }));
    export(&home, "out", "");
    assert!(files(&home.folder("out"))["a.jpg"] == files(&home.folder("in"))["a.jpg"]);
}

#[test]
fn the_files_of_one_photo_keep_one_stem_and_albums_get_all_their_photos() {
    let home = Household::found();
    let mut prng = Prng::new(1);
    for (ending, bytes) in with_raw_and_video(&mut prng, 3) {
        put(&home.folder(&format!("in/old/ä.{ending}")), &bytes);
    }
    put(&home.folder("in/new/ä.png"), &small(&mut prng));
    import(&home, &home.folder("in"));
    let node = home.serve();
    export(&home, "out", "");
    assert_eq!(
        names(&home, "out"),
        ["ä (2).dng", "ä (2).mp4", "ä (2).png", "ä.png"]
    );
    let zip = download(&node.client(), &json!({ "query": "", "group": true }));
    assert!(unzip(&zip, &home.folder("zip")) == files(&home.folder("out")));

    home.run([
        "edit",
        "folder:new",
        "--add-album",
        "Best",
        "--add-album",
        "Wedding",
    ])
    .succeeded();
    export(&home, "one", "album:wedding --template {album}/{name}");
    assert_eq!(names(&home, "one"), ["Wedding/ä.png"]);
    assert_eq!(
        export(&home, "each", "folder:new --every-album")["exported"],
        1
    );
    assert_eq!(names(&home, "each"), ["Best/ä.png", "Wedding/ä.png"]);
}

#[test]
fn corrections_reach_exif_iptc_and_the_time_of_the_file() {
    let home = Household::found();
    for ending in ["jpg", "png", "webp", "tif"] {
        make(
            &home.folder(&format!("in/{ending}.{ending}")),
            "-frames:v 1",
        );
    }
    tag(
        &home.folder("in/jpg.jpg"),
        "-ExifByteOrder=II -Make=A -iptc:Caption-Abstract=Secret -iptc:City=Fiesole -iptc:By-line=Jürgen",
    );
    let place = "-GPSLatitude=43.77 -GPSLatitudeRef=N -GPSLongitude=11.25 -GPSLongitudeRef=E -GPSAreaInformation=Fiesole -xmp:City=Fiesole";
    tag(
        &home.folder("in"),
        &format!(
            "{place} -exif:AllDates=2000-01-01T10:20:30 -ImageDescription=Secret -Model=Camera"
        ),
    );
    import(&home, &home.folder("in"));
    let node = home.serve();
    for (position, caption) in [(json!([-12.5, 8]), "Grüße"), (json!(null), "")] {
        let change = json!({ "taken_at": "1985-03-02T15:00:00+01:00", "position": position, "caption": caption });
        let _ = node
            .client()
            .send(
                "POST",
                "/api/v1/edits",
                &json!({ "query": "", "change": change }),
            )
            .is(200);
        let warned = export(&home, "out", "--embed --originals")["warned"].take();
        assert_eq!(
            json!([warned[0]["name"], warned[0]["code"], warned[1]]),
            json!(["tif.tif", "exif_not_updated", null])
        );
        // A second run must not bring the old values back.
        export(
            &home,
            "out",
            "--embed --originals --update-exif --file-times",
        );
        for name in ["jpg.jpg", "png.png", "webp.webp"] {
            let [original, copy] = ["in", "out"].map(|folder| home.folder(folder).join(name));
            let text = String::from_utf8_lossy(&fs::read(&copy).unwrap()).into_owned();
            assert!(
                !["Secret", "Fiesole", "2000:01"]
                    .iter()
                    .any(|old| text.contains(old)),
                "{name}: {text}"
            );
            let asked = "-T -n -exif:DateTimeOriginal -Model -Warning -Composite:GPSLatitude -exif:ImageDescription";
            let read =
                crate::export::sidecars::exiftool(&asked.split(' ').collect::<Vec<_>>(), &copy);
            let rest = if position.is_null() {
                "-\t-"
            } else {
                "-12.5\tGrüße"
            };
            assert_eq!(
                read,
                format!("1985:03:02 15:00:00\tCamera\t-\t{rest}\n"),
                "{name}"
            );
            assert_eq!(copy.metadata().unwrap().mtime(), 478_620_000);
            assert!(image::open(copy).unwrap() == image::open(original).unwrap());
        }
        let iptc = exiftool(&home.folder("out/jpg.jpg"));
        assert_eq!(
            (
                iptc["Caption-Abstract"].as_str().unwrap_or_default(),
                &iptc["By-line"]
            ),
            (caption, &json!("Jürgen"))
        );
    }
}
