//! Each row of the table about changed files.

use kinfolio_catalog::{FileValues, PictureHash};
use kinfolio_formats::messages;

use super::*;

const TAKEN: &str = "2019-07-20T15:03:07.250";

/// A photo from a camera, with the picture data `data`.
fn shot(data: u8, taken: Option<&str>) -> Metadata {
    let picture = Picture {
        hash: PictureHash([data; 16]),
        extras: Vec::new(),
        profile: 0,
        orientation: 1,
    };
    let values = FileValues {
        taken: taken.map(|text| text.parse().unwrap()),
        ..FileValues::default()
    };
    Metadata {
        kind: Kind::Photo,
        mime: "image/jpeg".to_owned(),
        width: 4000,
        height: 3000,
        camera_model: "EOS 80D".to_owned(),
        thumbhash: vec![data],
        likeness: Some(data.into()),
        contents: Some(Contents {
            picture: Some(picture),
            values,
        }),
        ..Metadata::default()
    }
}

/// What a file is to `shot(1, TAKEN)`, which has 100 bytes.
fn verdict(now: &Metadata, size: u64, trace: Trace, agreement: Option<Agreement>) -> Relation {
    let found = agreement.map(|agreement| Alignment {
        agreement,
        framing: Framing::SAME,
        has_same_tones: true,
        is_paper: false,
    });
    let was = shot(1, Some(TAKEN));
    match relation(
        Content::new(100, &was),
        Content::new(size, now),
        trace,
        || found,
    ) {
        Relation::Edited(_) => EDITED,
        other => other,
    }
}

const EDITED: Relation = Relation::Edited(PictureEdit::INVISIBLE);

#[test]
fn the_capture_time_says_how_well_the_pictures_have_to_agree() {
    use Relation::{Other, Unclear};
    let pictures = [
        Some(Agreement::Same),
        Some(Agreement::Similar),
        Some(Agreement::Different),
        None,
    ];
    for (taken, expected) in [
        (Some(TAKEN), [EDITED, EDITED, Unclear, EDITED]),
        (
            Some("2019-07-20T15:03:07"),
            [EDITED, EDITED, Unclear, EDITED],
        ),
        (None, [EDITED, Unclear, Other, Unclear]),
        (Some("2019-07-20T15:03:07.400"), [Other; 4]),
        (Some("2019-07-20T15:03:08"), [Other; 4]),
        (Some("2019-07-20T17:03:07"), [Unclear, Other, Other, Other]),
    ] {
        let found =
            pictures.map(|agreement| verdict(&shot(2, taken), 90, Trace::Written, agreement));
        assert_eq!(found, expected, "{taken:?}");
    }
}

#[test]
fn a_scan_is_an_edit_only_if_no_spot_differs_and_the_edit_can_be_seen() {
    let turned = Framing::of_orientation(3);
    for (camera, taken) in [("", None), ("CanoScan", Some(TAKEN)), ("Acme", Some(TAKEN))] {
        let [was, now] = [1, 2].map(|data| Metadata {
            camera_model: camera.to_owned(),
            ..shot(data, taken)
        });
        for (agreement, framing, is_edit) in [
            (Agreement::Identical, Framing::SAME, true),
            (Agreement::Exact, turned, true),
            (Agreement::Exact, Framing::SAME, false),
            (Agreement::Same, turned, false),
        ] {
            let found = Some(Alignment {
                agreement,
                framing,
                has_same_tones: false,
                is_paper: true,
            });
            let (was, now) = (Content::new(100, &was), Content::new(90, &now));
            let relation = relation(was, now, Trace::Written, || found);
            let is_joined = matches!(relation, Relation::Edited(_));
            assert_eq!(is_joined, is_edit, "{camera} {found:?}");
            assert!(!is_worth_asking(was, now, found));
        }
    }
}

#[test]
fn a_picture_of_another_size_is_no_shot_of_the_same_burst() {
    let cropped = Metadata {
        width: 500,
        ..shot(2, Some(TAKEN))
    };
    let different = Some(Agreement::Different);
    assert_eq!(verdict(&cropped, 90, Trace::Written, different), EDITED);
}

#[test]
fn a_kept_time_alone_is_no_sign_of_damage() {
    let (tagged, edited) = (shot(1, Some(TAKEN)), shot(2, Some(TAKEN)));
    let same = Some(Agreement::Same);
    assert_eq!(
        verdict(&tagged, 100, Trace::SameTime, same),
        Relation::Version
    );
    assert_eq!(verdict(&tagged, 100, Trace::None, same), Relation::Damage);
    assert_eq!(
        verdict(&edited, 100, Trace::SameTime, same),
        Relation::Damage
    );
    assert_eq!(
        verdict(&edited, 100, Trace::Written, same),
        Relation::Damage
    );
    assert_eq!(verdict(&edited, 101, Trace::Written, same), EDITED);
}

#[test]
fn a_file_that_cannot_be_decoded_is_damage_unless_a_decoder_is_missing() {
    let undecoded = |taken, warning: kinfolio_messages::MessageText| Metadata {
        thumbhash: Vec::new(),
        warnings: vec![warning.into()],
        ..shot(2, Some(taken))
    };
    for (now, expected) in [
        (Metadata::default(), Relation::Damage),
        (undecoded(TAKEN, messages::FILE_CUT), Relation::Damage),
        (
            undecoded("2021-01-02T10:00:01", messages::FILE_CUT),
            Relation::Unclear,
        ),
        (
            undecoded(TAKEN, messages::PICTURE_DAMAGED),
            Relation::Damage,
        ),
        (
            Metadata {
                warnings: vec![messages::PICTURE_DAMAGED.with("error", "JBIG is not supported")],
                ..undecoded(TAKEN, messages::PICTURE_DAMAGED)
            },
            Relation::Unclear,
        ),
        (undecoded(TAKEN, messages::NO_FFMPEG), Relation::Unclear),
    ] {
        assert_eq!(
            verdict(&now, 90, Trace::Written, None),
            expected,
            "{:?}",
            now.warnings
        );
    }
}

#[test]
fn the_length_of_a_file_tells_damage_only_where_an_edit_would_change_it() {
    let of = |kind, mime: &str, size, has_hash: bool| {
        let file = |data| {
            let mut file = Metadata {
                kind,
                mime: mime.to_owned(),
                ..shot(data, Some(TAKEN))
            };
            file.contents
                .as_mut()
                .unwrap()
                .picture
                .take_if(|_| !has_hash);
            file
        };
        let (was, now) = (file(1), file(if has_hash { 2 } else { 1 }));
        match relation(
            Content::new(100_000, &was),
            Content::new(size, &now),
            Trace::Written,
            || None,
        ) {
            Relation::Edited(_) => EDITED,
            other => other,
        }
    };
    assert_eq!(of(Kind::Photo, "image/tiff", 100_000, true), EDITED);
    assert_eq!(of(Kind::Photo, "image/jpeg", 100_256, true), EDITED);
    assert_eq!(
        of(Kind::Video, "video/mp4", 100_256, true),
        Relation::Damage
    );
    assert_eq!(of(Kind::Video, "video/mp4", 60_000, true), EDITED);
    for (kind, mime, size, has_hash, expected) in [
        (Kind::Video, "video/mp4", 165_536, true, Relation::Damage),
        (Kind::Video, "video/mp4", 105_000, true, Relation::Unclear),
        (Kind::Photo, "image/heic", 104_096, true, Relation::Damage),
        (Kind::Photo, "image/tiff", 99_488, true, Relation::Damage),
        (Kind::Photo, "image/webp", 100_000, true, Relation::Damage),
        (Kind::Photo, "image/jpeg", 104_096, true, EDITED),
        (
            Kind::Raw,
            "image/x-fuji-raf",
            100_000,
            false,
            Relation::Unclear,
        ),
        (Kind::Raw, "image/x-fuji-raf", 100_300, false, EDITED),
    ] {
        assert_eq!(of(kind, mime, size, has_hash), expected, "{mime} {size}");
    }
    assert_eq!(
        of(Kind::Raw, "image/x-fuji-raf", 60_000, false),
        Relation::Damage
    );
    assert_eq!(
        of(Kind::Photo, "image/gif", 60_000, false),
        Relation::Unclear
    );
}

#[test]
fn two_videos_from_a_camera_without_a_clock_are_not_joined() {
    let [was, now] = [1, 2].map(|data| Metadata {
        kind: Kind::Video,
        ..shot(data, Some("2015-01-01T00:00:00"))
    });
    let found = relation(
        Content::new(100, &was),
        Content::new(100, &now),
        Trace::Written,
        || None,
    );
    assert_eq!(found, Relation::Unclear);
}
