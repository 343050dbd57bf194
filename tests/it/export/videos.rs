//! Videos keep their picture, sound and colours when they are sent or converted.

use std::fs;
use std::path::Path;
use std::process::Command;

use harness::library::Household;

use super::{exiftool, export, ids, import, make, tag};

/// What ffmpeg decodes of a file.
fn decoded(path: &Path, options: &str) -> Vec<u8> {
    let mut ffmpeg = Command::new("ffmpeg");
    let output = ffmpeg
        .args(["-nostdin", "-i"])
        .arg(path)
        .args(options.split(' '))
        .arg("-")
        .output()
        .unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    output.stdout
}

#[test]
fn a_sent_video_has_the_same_frames_and_rotation_and_the_sound_that_can_be_decoded() {
    let home = Household::found();
    let original = home.folder("in/a.mp4");
    make(
        &original,
        "-map 0 -map 1 -map 1 -pix_fmt yuv420p -c:a:0 alac",
    );
    tag(&original, "-Rotation=90");
    // An iPhone's first track is spatial audio.
    let mut bytes = fs::read(&original).unwrap();
    while let Some(at) = bytes.windows(4).position(|name| name == b"alac") {
        bytes[at..at + 4].copy_from_slice(b"apac");
    }
    fs::write(&original, bytes).unwrap();
    import(&home, &original);
    let node = home.serve();
    assert_eq!(export(&home, "out", "--jpeg")["exported"], 1);
    assert_eq!(export(&home, "out", "--jpeg")["there"], 1);
    let sent = home.folder("out/a.mp4");
    let played = home.folder("played.mp4");
    assert!(decoded(&sent, "-f rawvideo") == decoded(&original, "-f rawvideo"));
    assert_eq!(exiftool(&sent)["Rotation"], 90);
    fs::write(
        &played,
        node.client()
            .get(&format!("/api/v1/photos/{}/video", ids(&home, "")[0]))
            .is(200)
            .body,
    )
    .unwrap();
    for video in [sent, played] {
        assert!(
            decoded(&video, "-f s16le")
                .iter()
                .any(|sample| *sample != 0)
        );
    }
}

#[test]
fn an_iphones_video_is_sent_as_mp4_with_the_same_frames() {
    let home = Household::found();
    let original = home.folder("in/IMG_0001.MOV");
    make(&original, "-pix_fmt yuv420p");
    import(&home, &original);
    let node = home.serve();
    let path = format!("/api/v1/photos/{}/export?format=jpeg", ids(&home, "")[0]);
    let answer = node.client().get(&path).is(200);
    assert_eq!(answer.header("content-type"), "video/mp4");
    let disposition = answer.header("content-disposition");
    assert!(disposition.ends_with("IMG_0001.mp4"), "{disposition}");

    let sent = home.folder("sent");
    fs::write(&sent, &answer.body).unwrap();
    assert_eq!(exiftool(&sent)["FileType"], "MP4");
    assert!(decoded(&sent, "-f rawvideo") == decoded(&original, "-f rawvideo"));
}

#[test]
fn an_hdr_video_is_converted_again_and_has_the_colours_of_its_tile() {
    let home = Household::found();
    for transfer in ["arib-std-b67", "smpte2084"] {
        let colours = format!("-color_primaries bt2020 -colorspace bt2020nc -color_trc {transfer}");
        make(
            &home.folder(&format!("in/{transfer}.mov")),
            &format!("-vf drawbox=c=0x806858:t=fill -pix_fmt yuv420p10le {colours}"),
        );
    }
    import(&home, &home.folder("in"));
    let videos = ids(&home, "");
    let node = home.serve();
    for id in videos {
        let [tile, video] = ["thumbnail", "video"].map(|route| {
            fs::write(
                home.folder(route),
                node.client()
                    .get(&format!("/api/v1/photos/{id}/{route}"))
                    .is(200)
                    .body,
            )
            .unwrap();
            decoded(
                &home.folder(route),
                "-frames:v 1 -pix_fmt rgb24 -f rawvideo",
            )[..3]
                .to_vec()
        });
        assert!(
            tile.iter()
                .zip(&video)
                .all(|(one, other)| one.abs_diff(*other) <= 6),
            "{tile:?} and {video:?}"
        );
    }
}

#[test]
fn footage_that_was_trimmed_away_is_not_sent() {
    let home = Household::found();
    let whole = home.folder("whole.mp4");
    let trimmed = home.folder("a.mp4");
    make(&whole, "-r 30 -an -pix_fmt yuv420p");
    harness::library::ran(
        Command::new("ffmpeg")
            .args(["-ss", "0.5", "-i"])
            .arg(whole)
            .args(["-c", "copy"])
            .arg(&trimmed),
    )
    .succeeded();
    import(&home, &trimmed);
    export(&home, "out", "--jpeg");
    let has_skipped = |video: &Path| {
        String::from_utf8_lossy(&decoded(video, "-c copy -f framecrc")).contains("F=0x4")
    };
    assert!(has_skipped(&trimmed) && !has_skipped(&home.folder("out/a.mp4")));
}
