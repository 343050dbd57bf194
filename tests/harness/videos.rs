//! Videos, and whether they move on a page.

use std::path::Path;
use std::process::Command;

use crate::desktop::{Failure, Page};
use crate::generated;
use crate::library::ran;

/// Writes a minute of moving pictures and sound, encoded with these options of ffmpeg.
pub fn film(path: &Path, codecs: &[&str]) {
    let sources = [
        crate::size(
            "testsrc=size=160x90:rate=5:duration=60",
            "testsrc=size=320x180:rate=10:duration=60",
        ),
        // ffmpeg takes five times as long to encode a pure tone as AAC.
        "anoisesrc=duration=60:amplitude=0.1:seed=1",
    ];
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args(["-nostdin", "-loglevel", "error"]);
    for source in sources {
        ffmpeg.args(["-f", "lavfi", "-i", source]);
    }
    ffmpeg.args(codecs).args(["-preset", "ultrafast"]);
    generated::copy(format!("{ffmpeg:?}"), path, |to| {
        ran(ffmpeg.arg(to)).succeeded();
    });
}

/// Plays the video on the page until it has shown some new pictures, however slowly, and then pauses it. Returns the
/// time of the first of them, in seconds.
///
/// # Errors
/// It does not move.
pub fn moves(page: &Page) -> Result<f64, Failure> {
    moves_from(page, 0.0)
}

fn moves_from(page: &Page, from: f64) -> Result<f64, Failure> {
    page.eval("window.seen = []")?;
    let moved = page.until("a video that moves", || {
        // The player is replaced when a conversion begins, and when it is finished.
        let seen = page.eval(
            "const video = document.querySelector('video');
            const see = (_, { mediaTime }) => {
                window.seen.push(mediaTime);
                video.requestVideoFrameCallback(see);
            };
            if (video && video !== window.watched) video.requestVideoFrameCallback(see);
            if (video?.duration < 10) video.loop = true;
            if (video?.paused) void video.play();
            window.watched = video;
            return window.seen",
        )?;
        let mut seen: Vec<f64> = serde_json::from_value(seen).unwrap_or_default();
        let is_on_the_way = |at: &f64| (from - 10.0..from - 5.0).contains(at);
        assert!(
            !seen.iter().any(is_on_the_way),
            "it has played up to {from} s, and did not jump: {seen:?}"
        );
        seen.retain(|at| *at >= from);
        seen.dedup();
        Ok((seen.len() >= 5).then(|| seen[0]))
    });
    let state = page.eval(
        "const video = document.querySelector('video');
        const { currentTime, duration, paused, seeking, readyState, networkState, error } = video ?? {};
        video?.pause();
        return { currentTime, duration, paused, seeking, readyState, networkState, error: error?.message, seen }",
    )?;
    moved.inspect_err(|_| eprintln!("the player, which should be at {from} s: {state}"))
}

/// Jumps to this second, and waits until the video moves there.
///
/// # Errors
/// It does not move.
///
/// # Panics
/// It moves elsewhere.
pub fn jumps(page: &Page, to: f64) -> Result<(), Failure> {
    page.eval(&format!(
        "document.querySelector('video').currentTime = {to}"
    ))?;
    moves_from(page, to).map(drop)
}
