//! The fast decoder with the real ffmpeg, on tiles that its own encoder makes: sound ones, damaged ones, and with an
//! ffmpeg that crashes or hangs.

use std::process::Command;

use heifer::heifer_hevc_dec::decoder::{DecodeOptions, decode_picture};
use heifer::heifer_hevc_dec::nal::split_annex_b;

use super::*;

const TILE: (u32, u32) = (256, 256);
/// The last column and the last row of its tiles are only partly visible.
const FULL: (u32, u32) = (450, 400);
const PLACES: [(u32, u32); 4] = [(0, 0), (256, 0), (0, 256), (256, 256)];

/// ffmpeg, and so many tiles of noise. `None` without an ffmpeg that has x265.
fn tiles(count: usize) -> Option<(PathBuf, Vec<Vec<u8>>)> {
    let ffmpeg = crate::ffmpeg::find().ok()?;
    let mut command = Command::new(&ffmpeg);
    command.args([
        "-f",
        "lavfi",
        "-i",
        "testsrc2=size=256x256,noise=alls=20:allf=t",
    ]);
    command.args([
        "-frames:v",
        &count.to_string(),
        "-pix_fmt",
        "yuv420p",
        "-c:v",
        "libx265",
    ]);
    command.args([
        "-x265-params",
        "keyint=1:ctu=32:repeat-headers=1:info=0",
        "-f",
        "hevc",
        "-",
    ]);
    let made = command.stdin(Stdio::null()).output().ok()?;
    let mut tiles = Vec::<Vec<u8>>::new();
    for unit in split_annex_b(&made.stdout) {
        // Each picture begins with its video parameters.
        tiles.extend((unit[0] >> 1 == 32).then(Vec::new));
        tiles.last_mut()?.extend([&[0, 0, 0, 1], unit].concat());
    }
    (tiles.len() == count).then_some((ffmpeg, tiles))
}

fn by_heifer(tile: &[u8]) -> Option<Frame> {
    let options = DecodeOptions {
        skip_loop_filters: true,
        ..DecodeOptions::default()
    };
    decode_picture(tile, options).ok()
}

fn photo<'a>(decoder: &'a FastDecoder, tile: &[u8]) -> Option<PhotoDecoder<'a>> {
    decoder.begin(TileFormat::of(tile, TILE, FULL).expect("x265 writes the usual format"))
}

/// Decodes one photo, and returns how many of its tiles ffmpeg has given. Each has the samples that `heifer` gives.
fn tiles_by_ffmpeg(decoder: &FastDecoder, tiles: &[Vec<u8>]) -> usize {
    let Some(mut photo) = photo(decoder, &tiles[0]) else {
        return 0;
    };
    let given = tiles.iter().zip(PLACES).filter(|(tile, at)| {
        let frame = photo.tile(tile, *at);
        assert!(frame.is_none() || frame == by_heifer(tile));
        frame.is_some()
    });
    given.count()
}

#[test]
fn one_process_gives_the_samples_of_heifer_for_many_photos() {
    let Some((ffmpeg, tiles)) = tiles(12) else {
        return harness::skip::because("ffmpeg or its encoder for HEVC is missing");
    };
    let decoder = FastDecoder::new(ffmpeg);
    let mut processes = HashSet::new();
    for photo in tiles.chunks(4) {
        assert_eq!(tiles_by_ffmpeg(&decoder, photo), 4);
        processes.extend(
            decoder
                .state
                .lock()
                .idle
                .iter()
                .map(|one| one.child.lock().id()),
        );
    }
    assert_eq!(processes.len(), 1);
    // These look like what the process has written before.
    assert_eq!(tiles_by_ffmpeg(&decoder, &tiles[..4]), 0);
}

#[test]
fn system_a_damaged_tile_is_refused_and_never_shows_an_earlier_one() {
    const DAMAGED: usize = 60;
    let Some((ffmpeg, tiles)) = tiles(5) else {
        return harness::skip::because("ffmpeg or its encoder for HEVC is missing");
    };
    let decoder = FastDecoder::new(ffmpeg);
    let mut refused = 0;
    for number in 0..DAMAGED {
        *decoder.state.lock() = State::default();
        assert_eq!(tiles_by_ffmpeg(&decoder, &tiles[..4]), 4);
        let mut tile = tiles[4].clone();
        let at = 200 + (tile.len() - 250) * number / DAMAGED;
        tile[at] ^= 0x10;
        let frame = photo(&decoder, &tile).unwrap().tile(&tile, (0, 0));
        assert!(frame.is_none() || frame == by_heifer(&tile), "byte {at}");
        refused += usize::from(frame.is_none());
    }
    assert!(refused > DAMAGED / 2, "only {refused} were refused");
}

/// An ffmpeg whose first process runs `fault` after it has given two frames.
#[cfg(unix)]
fn failing_once(
    folder: &std::path::Path,
    ffmpeg: &std::path::Path,
    frame_bytes: usize,
    fault: &str,
) -> PathBuf {
    use std::os::unix::fs::PermissionsExt;

    let program = folder.join("ffmpeg");
    let (ffmpeg, folder) = (ffmpeg.display(), folder.display());
    let script = format!(
        "#!/bin/sh\nmkdir '{folder}/started' || exec '{ffmpeg}' \"$@\"\n\
         exec 3<&0\nmkfifo '{folder}/out'\n'{ffmpeg}' \"$@\" <&3 >'{folder}/out' &\n\
         dd bs={frame_bytes} count=2 iflag=fullblock <'{folder}/out'\nkill $!\n{fault}\n"
    );
    std::fs::write(&program, script).expect("the folder is writable");
    std::fs::set_permissions(&program, PermissionsExt::from_mode(0o755)).expect("it is our file");
    program
}

#[test]
#[cfg(unix)]
fn system_a_crash_or_a_hang_costs_only_the_rest_of_one_photo() {
    let Some((ffmpeg, tiles)) = tiles(8) else {
        return harness::skip::because("ffmpeg or its encoder for HEVC is missing");
    };
    let frame_bytes = TileFormat::of(&tiles[0], TILE, FULL).unwrap().frame_bytes();
    for fault in ["kill -SEGV $$", "exec sleep 600", "exec yes"] {
        let folder = tempfile::tempdir().unwrap();
        let decoder = FastDecoder::new(failing_once(folder.path(), &ffmpeg, frame_bytes, fault));
        assert_eq!(tiles_by_ffmpeg(&decoder, &tiles[..4]), 2, "{fault}");
        assert_eq!(tiles_by_ffmpeg(&decoder, &tiles[4..]), 4, "{fault}");
    }
}

#[test]
fn an_ffmpeg_that_never_works_is_tried_more_and_more_rarely() {
    let Some((_, tiles)) = tiles(1) else {
        return harness::skip::because("ffmpeg or its encoder for HEVC is missing");
    };
    let decoder = FastDecoder::new(PathBuf::from("no ffmpeg"));
    let tried = (0..100).filter(|_| photo(&decoder, &tiles[0]).is_some());
    assert_eq!(Vec::from_iter(tried), [0, 1, 5, 21, 85]);
}
