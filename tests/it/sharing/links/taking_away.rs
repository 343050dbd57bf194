//! What the family takes away leaves a link at once, and does not return by itself.

use harness::house;
use harness::pictures::{Shot, put};
use serde_json::json;

use super::lake::{Lake, caption, file, import, packet, unshared};

#[test]
fn a_photo_that_has_left_does_not_return_by_itself() {
    let ways = [
        (json!({ "hidden": true }), json!({ "hidden": false })),
        (json!({ "trash": true }), json!({ "trash": false })),
        (
            json!({ "remove_albums": ["Lake"] }),
            json!({ "add_albums": ["Lake"] }),
        ),
    ];
    let lake = Lake::new();
    for (away, back) in ways {
        for is_undone in [false, true] {
            lake.change(&lake.id, "", &away);
            if is_undone {
                lake.home.json(["undo", "--yes"]);
            } else {
                lake.change(&lake.id, "", &back);
            }
            assert_eq!(lake.visitor.ids(), [""; 0], "{away}");
            assert_eq!(unshared(&lake.home)[0][0], "withdrawn", "{away}");
            lake.home.json(["held", "apply", "--all"]);
            assert_eq!(lake.visitor.ids().len(), 1, "{away}");
        }
    }
}

#[test]
fn a_photo_leaves_for_good_when_a_copy_of_its_picture_is_hidden() {
    let lake = Lake::new();
    let copy = import(&lake.home, "Copy/b.png", &file(1, &caption("A copy")), &[]);
    for hidden in [true, false] {
        lake.change(&copy, "", &json!({ "hidden": hidden }));
    }
    assert_eq!(lake.visitor.ids(), [""; 0]);
}

#[test]
fn a_photo_that_a_search_has_lost_does_not_return_with_its_stars() {
    let lake = Lake::new();
    lake.search_for("rating:5");
    let found = import(
        &lake.home,
        "2/b.png",
        &file(2, "<xmp:Rating>5</xmp:Rating>"),
        &[],
    );
    let Lake { node, home, .. } = lake;
    // Nobody looks at the link in between, and the second time no server is running either.
    let mut node = Some(node);
    for _ in 0..2 {
        assert_eq!(home.json(["held", "apply", "--all"])["changes"], 1);
        for stars in ["0", "5"] {
            home.json(["edit", &found, "--rating", stars]);
            house::advance(house::seconds(5));
        }
        assert_eq!(unshared(&home)[0][0], "withdrawn");
        if let Some(node) = node.take() {
            house::switch_off(node);
        }
    }
}

#[test]
fn a_removed_caption_or_position_is_not_sent_inside_the_original_either() {
    let position = "<exif:GPSLatitude>52,30.978N</exif:GPSLatitude><exif:GPSLongitude>13,22.662E</exif:GPSLongitude>";
    let bytes = file(
        1,
        &(caption("At home. The key is under the mat")
            + position
            + "<dc:title>Our door</dc:title>"),
    );
    let changes = [
        (json!({ "position": null }), "GPSLatitude"),
        (json!({ "position": [48.1, 11.5] }), "GPSLatitude"),
        (json!({ "title": "" }), "Our door"),
        (json!({ "caption": "" }), "under the mat"),
        (json!({ "caption": "At home" }), "under the mat"),
    ];
    for (change, text) in changes {
        let lake = Lake::with(&bytes);
        assert!(lake.visitor.photo(&lake.id, "download").body == bytes && lake.sends(text));
        lake.change(&lake.id, "", &change);
        assert!(!lake.sends(text), "{change}");
        lake.home.json(["undo"]);
        assert!(!lake.sends(text), "{change}");
    }
}

#[test]
fn a_part_that_is_cropped_away_is_not_sent_again_when_the_crop_is_reset() {
    let lake = Lake::with(&Shot::new(1).png());
    let width = || {
        let sent = lake.visitor.photo(&lake.id, "download").is(200).body;
        image::load_from_memory(&sent).unwrap().width()
    };
    assert_eq!(width(), 120);
    lake.change(
        &lake.id,
        "",
        &json!({ "adjustments": { "crop": [0.0, 0.0, 0.5, 1.0] } }),
    );
    assert_eq!(width(), 60);
    lake.change(&lake.id, "", &json!({ "adjustments": {} }));
    assert_eq!(width(), 60);
    lake.home.json(["held", "apply", "--all"]);
    assert_eq!(width(), 120);
}

#[test]
fn a_photo_that_another_program_crops_leaves_and_one_that_it_brightens_stays_as_it_was() {
    let shot = Shot::new(1).taken_at(Some(1));
    let lake = Lake::with(&shot.png());
    import(&lake.home, "Photos/a.png", &shot.brightened(30).png(), &[]);
    assert!(lake.visitor.photo(&lake.id, "download").body == shot.png());
    import(&lake.home, "Photos/a.png", &shot.cropped(0..80).png(), &[]);
    assert_eq!(lake.visitor.photo(&lake.id, "small").status, 404);
    assert_eq!(unshared(&lake.home)[0][0], "withdrawn");
}

#[test]
fn a_caption_that_is_undone_or_loses_words_leaves_the_link() {
    let lake = Lake::with(&file(1, &caption("Anna, 12 Elm Road, at the lake")));
    lake.change(&lake.id, "", &json!({ "caption": "Anna at the lake" }));
    assert_eq!(lake.page()[0]["caption"], "Anna at the lake");
    lake.change(&lake.id, "?share=yes", &json!({ "caption": "PIN 4711" }));
    assert!(lake.sends("4711"));
    lake.home.json(["undo"]);
    assert!(!lake.sends("4711") && !lake.sends("Elm"));
}

#[test]
fn an_original_is_not_sent_with_a_caption_that_its_sidecar_has_replaced() {
    for (inside, is_original) in [("Key under the mat", false), ("Garden", true)] {
        let lake = Lake::new();
        let bytes = file(2, &caption(inside));
        put(
            &lake.home.folder("2/b.png.xmp"),
            &packet(&caption("Garden")),
        );
        let id = import(&lake.home, "2/b.png", &bytes, &["--album", "Lake", "--yes"]);
        assert_eq!(
            lake.visitor.photo(&id, "download").body == bytes,
            is_original
        );
        assert!(!lake.sends("under the mat"));
    }
}

#[test]
fn turning_a_photo_does_not_publish_a_crop_that_was_reset_at_home() {
    let lake = Lake::with(&Shot::new(1).png());
    for adjustments in [json!({ "crop": [0.0, 0.0, 0.5, 1.0] }), json!({})] {
        lake.change(&lake.id, "", &json!({ "adjustments": adjustments }));
    }
    lake.change(
        &lake.id,
        "?share=yes",
        &json!({ "adjustments": { "rotate": 90 } }),
    );
    let photo = &lake.page()[0];
    assert_eq!(json!([photo["width"], photo["height"]]), json!([90, 60]));
}

#[test]
fn a_file_that_another_program_has_cropped_is_sent_as_a_copy() {
    let shot = Shot::new(1).taken_at(Some(1));
    let lake = Lake::with(&shot.png());
    let cropped = shot.cropped(0..80).png();
    let id = import(&lake.home, "Photos/a.png", &cropped, &[]);
    lake.home.json(["held", "apply", "--all"]);
    assert_eq!(
        lake.visitor
            .photo(&id, "download")
            .is(200)
            .header("content-type"),
        "image/jpeg"
    );
    assert_eq!(unshared(&lake.home), json!([]));
}

#[test]
fn a_panorama_is_sharp_on_a_visitors_screen() {
    let mut bytes = std::io::Cursor::new(Vec::new());
    let picture =
        image::GrayImage::from_fn(4_800, 800, |x, y| image::Luma([(x / 40 + y / 8) as u8]));
    picture
        .write_to(&mut bytes, image::ImageFormat::Png)
        .unwrap();
    let lake = Lake::with(bytes.get_ref());
    let sent = lake.visitor.photo(&lake.id, "screen").is(200).body;
    assert_eq!(image::load_from_memory(&sent).unwrap().height(), 800);
}

#[test]
fn a_removed_tag_is_not_sent_inside_an_original() {
    let lake = Lake::with(&file(1, "<dc:subject>Hospital</dc:subject>"));
    assert!(lake.sends("Hospital"));
    lake.home
        .run(["edit", &lake.id, "--remove-tag", "Hospital"])
        .succeeded();
    house::settle();
    assert!(!lake.sends("Hospital"));
}
