//! What people have hidden, removed or cropped away does not leave with an export.

use std::fs;

use harness::library::Household;
use harness::pictures::{put, small, with_raw_and_video};
use harness::prng::Prng;
use harness::tools::project;
use serde_json::json;

use super::{download, edit, exiftool, export, files, ids, import, make, tag, unzip};

/// A household with `beach.png`, the hidden `private.png`, and an archive that may contain anything.
fn with_hidden_photo() -> Household {
    let home = Household::found();
    for (seed, name) in (1..).zip(["beach.png", "private.png"]) {
        put(&home.folder("in").join(name), &small(&mut Prng::new(seed)));
    }
    put(&home.folder("in/old.7z"), b"7z\xbc\xaf\x27\x1c");
    import(&home, &home.folder("in"));
    home.run(["edit", "private.png", "--hide", "on"])
        .succeeded();
    home
}

fn names(home: &Household, folder: &str) -> String {
    Vec::from_iter(files(&home.folder(folder)).into_keys()).join(" ")
}

#[test]
fn a_folder_gets_hidden_photos_only_if_they_are_asked_for() {
    let home = with_hidden_photo();
    let cases = [
        (
            "type:photo --jpeg --size 2560 --clean-videos",
            "beach.jpg",
            0,
            1,
        ),
        ("folder:in", "beach.png", 0, 2),
        ("-(is:hidden type:video)", "beach.png", 0, 2),
        ("--jpeg", "beach.jpg", 0, 2),
        (
            "folder:in --with-hidden",
            "beach.png old.7z private.png private.png.xmp",
            1,
            0,
        ),
        ("is:hidden --jpeg", "private.jpg", 1, 0),
        ("private.png", "private.png private.png.xmp", 1, 0),
        ("", "beach.png old.7z private.png private.png.xmp", 1, 0),
    ];
    for (number, (words, expected, hidden, left_out)) in cases.into_iter().enumerate() {
        let to = format!("out-{number}");
        let done = export(&home, &to, words);
        assert_eq!(names(&home, &to), expected, "{words}");
        assert_eq!(
            json!([done["hidden"], done["hidden_left_out"], done["failed"]]),
            json!([hidden, left_out, []]),
            "{words}"
        );
    }
    let to = home.folder("all");
    let said = home
        .run(["export", "--to", to.to_str().unwrap()])
        .succeeded()
        .stdout;
    assert!(
        said.contains("The export includes 1 hidden photo."),
        "{said}"
    );
}

#[test]
fn a_hidden_photo_is_hidden_again_when_its_export_is_imported() {
    let home = with_hidden_photo();
    export(&home, "all", "");
    let next = Household::found();
    import(&next, &home.folder("all"));
    next.finds("is:hidden private.png", 1);
    next.finds("-is:hidden beach.png", 1);
}

#[test]
fn a_name_that_a_hidden_photo_shares_means_the_other_photo() {
    let home = with_hidden_photo();
    let namesake = small(&mut Prng::new(3));
    put(&home.folder("later/private.png"), &namesake);
    import(&home, &home.folder("later"));
    assert_eq!(export(&home, "out", "private.png")["exported"], 1);
    assert!(files(&home.folder("out"))["private.png"] == namesake);
}

#[test]
fn a_zip_and_a_list_have_hidden_photos_only_if_they_are_asked_for() {
    let home = with_hidden_photo();
    let node = home.serve();
    let with_key = node.client().with_hidden();
    let cases = [("type:photo", false), ("is:hidden", true), ("", true)];
    for (number, (query, expected)) in cases.into_iter().enumerate() {
        let body = json!({ "query": query });
        let prepared = with_key.send("POST", "/api/v1/downloads", &body).is(201);
        assert_eq!(prepared.json()["hidden"], u64::from(expected), "{query}");
        let zip = download(&with_key, &body);
        let zipped = unzip(&zip, &home.folder(&format!("zip-{number}")));
        assert_eq!(zipped.contains_key("private.png"), expected, "{query}");
        let list = home.run(["search", "--csv", query]).succeeded().stdout;
        assert_eq!(list.contains("private.png"), expected, "{query}");
    }
}

#[test]
fn other_people_get_the_cropped_picture_whichever_file_is_named() {
    let home = Household::found();
    for (ending, bytes) in with_raw_and_video(&mut Prng::new(1), 3) {
        put(&home.folder(&format!("in/a.{ending}")), &bytes);
    }
    import(&home, &home.folder("in"));
    let node = home.serve();
    edit(
        &home,
        "a.png",
        &json!({ "adjustments": { "crop": [0, 0, 0.5, 0.5] } }),
    );
    export(&home, "shown", "a.png --jpeg");
    let cropped = files(&home.folder("shown"));
    for (number, words) in ["--jpeg", "a.dng --jpeg", "a.mp4 --jpeg"]
        .iter()
        .enumerate()
    {
        let to = format!("out-{number}");
        export(&home, &to, words);
        assert!(files(&home.folder(&to)) == cropped, "{words}");
    }
    for id in ids(&home, "") {
        let copy = node
            .client()
            .get(&format!("/api/v1/photos/{id}/export?format=jpeg"));
        assert!(copy.is(200).body == cropped["a.jpg"], "{id}");
    }
}

#[test]
fn embedding_brings_back_no_removed_position_or_caption() {
    let home = Household::found();
    make(&home.folder("in/jpeg.jpg"), "-frames:v 1");
    make(&home.folder("in/titled.jpg"), "-frames:v 1 -vf hue=h=90");
    make(
        &home.folder("in/film.mp4"),
        "-pix_fmt yuv420p -metadata location=+43.77+011.25/",
    );
    let heic = home.folder("in/phone.heic");
    fs::copy(
        project("tests/it/ingest/cases/heic-named-jpg/photo.heic"),
        &heic,
    )
    .unwrap();
    let place = "-GPSLatitude=43.77 -GPSLatitudeRef=N -GPSLongitude=11.25 -GPSLongitudeRef=E";
    tag(&heic, place);
    let caption = "-ImageDescription=Secret -Comment=Secret -xmp:Description=Secret";
    tag(&home.folder("in/jpeg.jpg"), &format!("{place} {caption}"));
    tag(&home.folder("in/titled.jpg"), "-xmp:Title=Secret");
    import(&home, &home.folder("in"));
    let node = home.serve();
    let removal = json!({ "query": "", "change": { "position": null, "caption": "" } });
    let _ = node
        .client()
        .send("POST", "/api/v1/edits", &removal)
        .is(200);

    let done = export(&home, "out", "--embed");

    assert_eq!(json!([done["warned"], done["failed"]]), json!([[], []]));
    assert_eq!(
        names(&home, "out"),
        "film.mp4 film.mp4.xmp jpeg.jpg phone.jpg titled.jpg"
    );
    for name in files(&home.folder("out")).keys() {
        let read = exiftool(&home.folder("out").join(name)).to_string();
        assert!(
            !read.contains("GPSLat") && !read.contains("Secret"),
            "{read}"
        );
    }
}

#[test]
fn a_command_has_the_defaults_of_the_app() {
    let home = Household::found();
    make(
        &home.folder("in/film.mp4"),
        "-pix_fmt yuv420p -metadata location=+43.77+011.25/",
    );
    import(&home, &home.folder("in"));
    let albums = ["--add-album", "Best", "--add-album", "Wedding"];
    home.run([&["edit", "film.mp4", "--taken", "1985-06-15"], &albums[..]].concat())
        .succeeded();
    let year = |path: &str| {
        let time = home.folder(path).metadata().unwrap().modified().unwrap();
        jiff::Timestamp::try_from(time).unwrap().to_string()[..4].to_owned()
    };

    export(&home, "out", "--jpeg --template {album}/{name}");
    assert_eq!(
        [year("out/Best/film.mp4"), year("out/Wedding/film.mp4")],
        ["1985"; 2]
    );
    assert!(exiftool(&home.folder("out/Best/film.mp4"))["GPSLatitude"].is_null());
    export(&home, "now", "--no-file-times");
    assert_ne!(year("now/film.mp4"), "1985");
}
