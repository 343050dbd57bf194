//! Each row of the table about changed files.

use kinfolio_catalog::{FileValues, Framing, PictureHash};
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
