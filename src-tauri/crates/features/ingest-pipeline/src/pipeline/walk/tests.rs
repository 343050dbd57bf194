//! Tests of which files are found, and of the files that describe them.

use std::fs;

use super::*;

/// What an import finds in a folder with these files: `path <- files that describe it`, in order.
fn found(files: &[(&str, &str)]) -> Vec<String> {
    found_in(files, &[""])
}

/// The same for an import of some of its folders or files.
fn found_in(files: &[(&str, &str)], given: &[&str]) -> Vec<String> {
    let dir = tempfile::tempdir().unwrap();
    for (name, content) in files {
        let path = dir.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    let short = |path: &Path| {
        path.strip_prefix(dir.path())
            .unwrap()
            .to_string_lossy()
            .replace('\\', "/")
    };
    let given: Vec<_> = given.iter().map(|path| dir.path().join(path)).collect();
    let walk = Walk::new(&given, Vec::new());
    let mut all: Vec<_> = walk
        .found()
        .filter(|found| !matches!(found, Found::Folder(_)))
        .collect();
    let is_given = |name: &str| {
        given
            .iter()
            .any(|path| dir.path().join(name).starts_with(path))
    };
    assert_eq!(
        all.len(),
        files.iter().filter(|(name, _)| is_given(name)).count(),
        "each file has one result: {all:?}"
    );
    all.retain(|found| !matches!(found, Found::LeftOut { .. }));
    let lines = all.into_iter().map(|found| match found {
        Found::File {
            path,
            describing_files,
            ..
        } => {
            let describing_files = describing_files.unwrap_or_default();
            let files = [&describing_files.xmp, &describing_files.json]
                .into_iter()
                .flatten();
            let files = files.map(|path| short(path));
            let album = describing_files
                .album
                .iter()
                .map(|title| format!("album {title}"));
            let notes = describing_files.picasa.iter().map(|_| "Picasa".to_owned());
            let all: Vec<_> = files.chain(album).chain(notes).collect();
            match all.as_slice() {
                [] => short(&path),
                all => format!("{} <- {}", short(&path), all.join(", ")),
            }
        }
        other => format!("{other:?}"),
    });
    let mut lines: Vec<_> = lines.collect();
    lines.sort_unstable();
    lines
}

const JSON: &str = r#"{"title": "x", "photoTakenTime": {"timestamp": "1329381616"}}"#;
const TRASHED: &str = r#"{"title": "x", "photoTakenTime": {"timestamp": "1"}, "trashed": true}"#;

#[test]
fn photos_find_their_json_in_other_parts_of_a_takeout() {
    let album = r#"{"title": "Summer", "access": "protected"}"#;
    let files = [
        ("001/Takeout/Google Photos/2012/a.jpg", ""),
        ("001/Takeout/Google Photos/2012/b.jpg", ""),
        ("001/Takeout/Google Photos/2012/b.jpg.json", JSON),
        ("001/Takeout/Google Photos/2012/live.MP4", ""),
        ("001/Takeout/Google Photos/2012/c-edited.jpg", ""),
        (
            "002/Takeout/Google Photos/2012/a.jpg.supplemental-metadata.json",
            JSON,
        ),
        ("002/Takeout/Google Photos/2012/c.jpg", ""),
        ("002/Takeout/Google Photos/2012/c.jpg.json", JSON),
        ("002/Takeout/Google Photos/2012/live.HEIC", ""),
        ("002/Takeout/Google Photos/2012/metadata.json", album),
        ("003/Takeout 2/Google Photos/2012/live.HEIC.json", JSON),
        // Another folder, and a photo that nobody describes.
        ("002/Takeout/Google Photos/2013/d.jpg.json", JSON),
        ("003/Takeout 2/Google Photos/2012/d.jpg", ""),
        // Not in a Takeout.
        ("x/2012/e.jpg", ""),
        ("y/2012/e.jpg.json", JSON),
    ];
    let first = "001/Takeout/Google Photos/2012";
    let second = "002/Takeout/Google Photos/2012";
    let third = "003/Takeout 2/Google Photos/2012";
    let expect = [
        format!("{first}/a.jpg <- {second}/a.jpg.supplemental-metadata.json, album Summer"),
        format!("{first}/b.jpg <- {first}/b.jpg.json, album Summer"),
        format!("{first}/c-edited.jpg <- {second}/c.jpg.json, album Summer"),
        format!("{first}/live.MP4 <- {third}/live.HEIC.json, album Summer"),
        format!("{second}/c.jpg <- {second}/c.jpg.json, album Summer"),
        format!("{second}/live.HEIC <- {third}/live.HEIC.json, album Summer"),
        "002/Takeout/Google Photos/2013/d.jpg.json".to_owned(),
        format!("{third}/d.jpg <- album Summer"),
        "x/2012/e.jpg".to_owned(),
        "y/2012/e.jpg.json".to_owned(),
    ];
    assert_eq!(found(&files), expect);
    assert_eq!(found_in(&files, &["001", "002", "003", "x", "y"]), expect);
    let parts = [first, &format!("{second}/a.jpg.supplemental-metadata.json")];
    assert_eq!(found_in(&files, &parts[..1])[0], format!("{first}/a.jpg"));
    assert!(found_in(&files, &parts)[0].starts_with(&format!("{first}/a.jpg <- {second}/a.jpg.")));
}

#[test]
fn photos_of_two_people_keep_their_own_json() {
    let files = [
        ("anna/Takeout/Google Photos/2012/1.jpg", ""),
        ("bert/Takeout/Google Photos/2012/1.jpg", ""),
        ("bert/Takeout/Google Photos/2012/1.jpg.json", JSON),
    ];
    let bert = "bert/Takeout/Google Photos/2012/1.jpg";
    let expect = [
        "anna/Takeout/Google Photos/2012/1.jpg",
        &format!("{bert} <- {bert}.json"),
    ];
    assert_eq!(found(&files), expect);
}

#[test]
fn photos_in_the_google_trash_are_skipped() {
    let files = [
        ("Bin/a.jpg", ""),
        ("Bin/a.jpg.json", TRASHED),
        ("Bin/live.HEIC", ""),
        ("Bin/live.HEIC.json", TRASHED),
        ("Bin/live.MP4", ""),
        ("2019/b.jpg", ""),
        ("2019/b.jpg.json", JSON),
    ];
    assert_eq!(found(&files), ["2019/b.jpg <- 2019/b.jpg.json"]);
    // A file that the user names is imported.
    assert_eq!(
        found_in(&files, &["Bin/a.jpg"]),
        ["Bin/a.jpg <- Bin/a.jpg.json"]
    );
}

#[test]
fn exports_of_ente_have_their_json_in_a_folder() {
    let json =
        r#"{"title": "x", "creationTime": {"timestamp": 1}, "modificationTime": {"timestamp": 1}}"#;
    let album = r#"{"id": 1, "ownerID": 2, "albumName": "Summer", "isDeleted": false}"#;
    let files = [
        ("Summer/a.jpg", ""),
        ("Summer/metadata/a.jpg.json", json),
        ("Tool/a.jpg", ""),
        ("Tool/.meta/a.jpg.json", json),
        ("Tool/.meta/album_meta.json", album),
        // An album of that name.
        ("metadata/b.jpg", ""),
        ("metadata/b.jpg.json", JSON),
        ("b.jpg", ""),
    ];
    let expect = [
        "Summer/a.jpg <- Summer/metadata/a.jpg.json",
        "Tool/a.jpg <- Tool/.meta/a.jpg.json, album Summer",
        "b.jpg",
        "metadata/b.jpg <- metadata/b.jpg.json",
    ];
    assert_eq!(found(&files), expect);
}

#[test]
fn internal_files_of_other_programs_are_skipped() {
    for path in [
        "$RECYCLE.BIN/S-1-5-21/$RAB12.jpg",
        "RECYCLER/S-1-5-21/Dc1.jpg",
        ".Trash/a.jpg",
        ".Trash-1000/files/a.jpg",
        "#recycle/a.jpg",
        "@Recycle/a.jpg",
        ".@__thumb/defaulta.jpg",
        ".stversions/a~20200101-120000.jpg",
        "alice/files_trashbin/files/a.jpg.d1600000000",
        "alice/files_versions/a.jpg.v1600000000",
        "appdata_oc1234567890/preview/1.jpg",
        ".dtrash/files/a.jpg",
        ".picasa.ini",
        "DCIM/Camera/.trashed-1751103707-IMG_7794.jpg",
        "DCIM/Camera/.pending-1751103707-IMG_7794.jpg",
        "DCIM/.globalTrash/a.jpg",
        "Lightroom/Photos Previews.lrdata/1/a.jpg",
        "PRIVATE/M4ROOT/THMBNL/C0001T01.JPG",
        "PRIVATE/M4ROOT/SUB/C0001S03.MP4",
        "PRIVATE/AVCHD/BDMV/CLIPINF/00000.CPI",
        "Photos.photoslibrary/resources/derivatives/1/a.jpeg",
        "Photos.photoslibrary/database/Photos.sqlite",
    ] {
        assert_eq!(found(&[(path, "x")]), [""; 0], "{path}");
    }
    for path in [
        "Trash/a.jpg",
        "thumbs/a.jpg",
        "SUB/a.mp4",
        "trashed.jpg",
        ".hidden/a.jpg",
        "Originals/a.jpg",
        ".picasaoriginals/a.jpg",
        "[Originals]/a.jpg",
        "Recycled/a.jpg",
        "resources/derivatives/a.jpg",
        "Photos.photoslibrary/originals/1/a.heic",
        "Photos.photoslibrary/resources/renders/1/a.jpeg",
        "PRIVATE/M4ROOT/CLIP/C0001.MP4",
        "BDMV/STREAM/00000.MTS",
        "IMG_1.AAE",
    ] {
        assert_eq!(found(&[(path, "x")]), [path], "{path}");
    }
    // Ordinary names count with what is beside them.
    for (path, marker) in [
        ("Trash/files/a.jpg", "Trash/info/a.jpg.trashinfo"),
        ("RECYCLED/Dc1.jpg", "RECYCLED/INFO2"),
        ("thumbs/1/a.webp", "thumbs/.immich"),
        ("storage/cache/a.jpg", "storage/.ppstorage"),
    ] {
        assert_eq!(found(&[(path, "x"), (marker, "")]), [""; 0], "{path}");
    }
    let ente = [("Trash/Summer/a.jpg", "x"), ("export_status.json", "{}")];
    assert_eq!(found(&ente), [""; 0]);
    // What is named directly is imported.
    let files = [(".Trash/a.jpg", "x"), ("Thumbs.db", "x")];
    assert_eq!(
        found_in(&files, &[".Trash", "Thumbs.db"]),
        [".Trash/a.jpg", "Thumbs.db"]
    );
}

#[test]
fn camera_proxy_files_belong_to_their_video() {
    for (film, helper) in [
        (
            "VID_20250423_082930_00_001.insv",
            "LRV_20250423_082930_11_001.insv",
        ),
        (
            "VID_20250423_082930_10_001.insv",
            "LRV_20250423_082930_01_001.lrv",
        ),
        ("C0001.MP4", "C0001M01.XML"),
    ] {
        assert_eq!(found(&[(film, "x"), (helper, "x")]), [film], "{helper}");
        assert_eq!(
            found_in(&[(film, "x"), (helper, "x")], &[helper, film]),
            [film]
        );
        // Alone, it is all that is left of the film.
        assert_eq!(found(&[(helper, "x")]), [helper]);
        assert_eq!(found_in(&[(film, "x"), (helper, "x")], &[helper]), [helper]);
    }
    // The catalogue shows these with their video or photo.
    for kept in [
        ["MVI_1234.AVI", "MVI_1234.THM"],
        ["GL010001.LRV", "GX010001.MP4"],
        ["DJI_0001.LRF", "DJI_0001.MP4"],
        ["IMG_1.AAE", "IMG_1.HEIC"],
    ] {
        assert_eq!(found(&kept.map(|name| (name, "x"))), kept);
    }
    let others = [
        ("a.jpg", "x"),
        ("a.xml", "x"),
        ("am01.xml.txt", "x"),
        ("b.THM", "x"),
    ];
    assert_eq!(found(&others), ["a.jpg", "a.xml", "am01.xml.txt", "b.THM"]);
}

#[test]
fn picasa_ini_is_attached_only_to_photos_that_it_describes() {
    let files = [
        ("IMG_1.jpg", "x"),
        ("b.jpg", "x"),
        (
            ".picasa.ini",
            "[img_1.JPG]\r\nstar=yes\r\n[b.jpg]\r\nbackuphash=1\r\n",
        ),
    ];
    assert_eq!(found(&files), ["IMG_1.jpg <- Picasa", "b.jpg"]);
}
