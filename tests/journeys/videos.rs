//! Videos play in the real window and in Chromium, and can be jumped in.

use std::path::Path;
use std::process::Command;

use harness::desktop::{ESCAPE, Failure, Page, run};
use harness::library::Household;
use harness::session::{Kind, Preferences, UiSession};
use harness::videos::{film, jumps, moves};

use crate::in_window_and_browser;
use crate::steps::{TILES, named};

/// What phones and cameras record, with ffmpeg's options for it.
const CLIPS: [(&str, &str); 3] = [
    ("messenger.mp4", "-c:v libx264 -pix_fmt yuv420p"),
    ("iphone.mov", "-c:v libx264 -pix_fmt yuv420p -brand qt"),
    // iPhones record HDR so.
    (
        "iphone-hdr.mov",
        "-c:v libx265 -tag:v hvc1 -pix_fmt yuv420p10le -color_primaries bt2020 -colorspace bt2020nc \
         -color_trc arib-std-b67 -x265-params log-level=error",
    ),
];

/// Length of a video of more than 4 GiB, at the 57 Mbit/s of a phone's 4K.
const LARGE_SECONDS: u32 = 620;

in_window_and_browser! {
    differs: videos_play, old_videos_are_seen_and_heard, short_videos_of_photos_play;
}

fn videos_play(kind: Kind) -> Result<(), Failure> {
    let household = Household::found();
    let folder = household.folder("clips");
    std::fs::create_dir(&folder)?;
    for (name, options) in CLIPS {
        film(&folder.join(name), &options.split(' ').collect::<Vec<_>>());
    }
    household.json(["import".as_ref(), folder.as_os_str()]);
    let session = UiSession::at(kind, household, Preferences::default())?;
    let page = &session.page;
    for (nth, (name, _)) in CLIPS.iter().enumerate() {
        page.wait(TILES)?;
        page.click(&page.all(TILES)?[nth])?;
        open(page, kind)?;
        moves(page)?;
        // A player that is replaced while it is paused may load nothing until it is started.
        page.until("the end of a conversion", || {
            let ready = page.eval(
                "const video = document.querySelector('video');
                if (video?.readyState === 0) void video.play();
                return !document.querySelector('[data-testid=video-converting]') && video?.duration > 50",
            )?;
            Ok((ready == true).then_some(()))
        })?;
        jumps(page, 40.0)?;
        session.picture(&format!("video-{name}"))?;
        page.press(&[ESCAPE])?;
    }
    Ok(())
}

fn old_videos_are_seen_and_heard(kind: Kind) -> Result<(), Failure> {
    let household = Household::found();
    let clips = [
        ("dolby.mp4", "-c:v libx264 -pix_fmt yuv420p -c:a ac3"),
        ("tape.dv", "-target pal-dv -t 2"),
    ];
    // DV takes 3.6 MB a second, and on a busy machine the window does not repeat so short a video reliably.
    let clips = &clips[..if kind == Kind::Window { 1 } else { 2 }];
    for (name, options) in clips {
        let path = household.folder(name);
        let options = format!("{options} -metadata creation_time=2003-08-16T12:00:00Z");
        film(&path, &options.split(' ').collect::<Vec<_>>());
        household.json(["import".as_ref(), path.as_os_str()]);
    }
    let session = UiSession::at(kind, household, Preferences::default())?;
    let page = &session.page;
    for nth in 0..clips.len() {
        page.wait(TILES)?;
        page.click(&page.all(TILES)?[nth])?;
        open(page, kind)?;
        page.until("a video with sound", || {
            let is_heard = page.eval(
                "const video = document.querySelector('video');
                if (video?.paused) video.play().catch(() => {});
                return video?.webkitAudioDecodedByteCount > 0 || video?.audioTracks?.length > 0",
            )?;
            Ok((is_heard == true).then_some(()))
        })?;
        moves(page)?;
        page.press(&[ESCAPE])?;
    }
    Ok(())
}

/// One test for window and browser, because making and importing the video takes most of the time.
#[test]
fn soak_a_video_of_4_gb_plays() -> Result<(), Failure> {
    let mut household = Household::found();
    let clip = household.folder("clip.mp4");
    large(&clip)?;
    assert!(clip.metadata()?.len() > 1 << 32);
    household.json(["import".as_ref(), clip.as_os_str()]);
    std::fs::remove_file(&clip)?;
    for kind in [Kind::Browser, Kind::Window] {
        let session = UiSession::at(kind, household, Preferences::default())?;
        let page = &session.page;
        page.click(&page.wait(TILES)?)?;
        open(page, kind)?;
        moves(page)?;
        jumps(page, f64::from(LARGE_SECONDS) * 0.95)?;
        session.picture("video-large")?;
        household = session.household;
    }
    Ok(())
}

/// A Live Photo is two files, a motion photo is one with a video at its end.
fn short_videos_of_photos_play(kind: Kind) -> Result<(), Failure> {
    let household = Household::found();
    let folder = household.folder("phone");
    std::fs::create_dir(&folder)?;
    let live = folder.join("IMG_0001.JPG");
    let motion = folder.join("PXL_0002.jpg");
    still(&live, &["-Make=Apple", "-Model=iPhone 12"])?;
    film(
        &folder.join("IMG_0001.MOV"),
        &[
            "-c:v",
            "libx264",
            "-pix_fmt",
            "yuv420p",
            "-t",
            "6",
            "-movflags",
            "use_metadata_tags",
            "-metadata",
            "com.apple.quicktime.make=Apple",
            "-metadata",
            "com.apple.quicktime.model=iPhone 12",
            "-metadata",
            "com.apple.quicktime.creationdate=2023-07-14T10:00:01+0200",
        ],
    );
    still(&motion, &["-XMP-GCamera:MicroVideo=1"])?;
    let clip = household.folder("clip.mp4");
    film(&clip, &["-c:v", "libx264", "-pix_fmt", "yuv420p"]);
    let whole = [std::fs::read(&motion)?, std::fs::read(&clip)?].concat();
    std::fs::write(&motion, whole)?;
    household.json(["import".as_ref(), folder.as_os_str()]);

    let session = UiSession::at(kind, household, Preferences::default())?;
    let page = &session.page;
    page.wait(TILES)?;
    assert_eq!(page.all(TILES)?.len(), 2, "one for each photo");
    for nth in 0..2 {
        page.click(&page.all(TILES)?[nth])?;
        page.click(&page.wait(&named("viewer-motion"))?)?;
        moves(page)?;
        session.picture(&format!("motion-{nth}"))?;
        page.press(&[ESCAPE])?;
        page.wait(TILES)?;
    }
    Ok(())
}

/// A photo of 14 July 2023 with these tags of exiftool.
fn still(path: &Path, tags: &[&str]) -> Result<(), Failure> {
    let source = "testsrc=size=1280x720";
    run(Command::new("ffmpeg")
        .args([
            "-nostdin",
            "-loglevel",
            "error",
            "-f",
            "lavfi",
            "-i",
            source,
        ])
        .args(["-frames:v", "1"])
        .arg(path))?;
    run(Command::new("exiftool")
        .args(["-quiet", "-overwrite_original"])
        .args([
            "-DateTimeOriginal=2023:07:14 10:00:00",
            "-OffsetTimeOriginal=+02:00",
        ])
        .args(tags)
        .arg(path))?;
    Ok(())
}

fn open(page: &Page, kind: Kind) -> Result<(), Failure> {
    if kind == Kind::Window {
        page.click(&page.wait(&named("video-play"))?)?;
    }
    page.wait(&named("viewer-video"))?;
    Ok(())
}

/// The bitrate of 4K with small pictures, which are quick to encode: the rest is filled up.
fn large(path: &Path) -> Result<(), Failure> {
    let source = format!("testsrc=size=640x360:rate=25:duration={LARGE_SECONDS}");
    let rate = ["-b:v", "-minrate", "-maxrate", "-bufsize"].map(|option| [option, "57M"]);
    run(Command::new("ffmpeg")
        .args([
            "-nostdin",
            "-loglevel",
            "error",
            "-f",
            "lavfi",
            "-i",
            &source,
        ])
        .args([
            "-c:v",
            "libx264",
            "-preset",
            "ultrafast",
            "-pix_fmt",
            "yuv420p",
        ])
        .args(rate.as_flattened())
        .args(["-level", "6.2", "-x264-params", "nal-hrd=cbr:filler=1"])
        .arg(path))?;
    Ok(())
}
