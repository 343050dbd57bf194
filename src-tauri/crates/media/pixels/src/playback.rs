//! What a player needs to know about a video before it plays: its length, and whether browsers play its picture
//! and its sound.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom};
use std::path::Path;
use std::time::Duration;

use kinfolio_formats::containers::movie;

use crate::ffmpeg::FfmpegError;
use crate::ffmpeg::video::Video;

/// Codecs of MP4 and QuickTime files that browsers play: H.264, VP8, VP9 and AV1.
const PLAYED: [&[u8; 4]; 5] = [b"avc1", b"avc3", b"vp08", b"vp09", b"av01"];

/// Codecs of sound that most browsers play, by ffmpeg's names.
const HEARD: [&str; 10] = [
    "aac",
    "mp3",
    "opus",
    "vorbis",
    "flac",
    "pcm_u8",
    "pcm_s16le",
    "pcm_s16be",
    "pcm_s24le",
    "pcm_s24be",
];

/// How nearly all phones and cameras mark their sound in MP4 and QuickTime files: AAC or PCM.
const USUAL_SOUND: [&[u8; 4]; 3] = [b"mp4a", b"sowt", b"twos"];

const OPEN_TIMEOUT: Duration = Duration::from_secs(20);

/// Boxes around the description of a track.
const AROUND: [&[u8; 4]; 5] = [b"moov", b"trak", b"mdia", b"minf", b"stbl"];

/// Maximum number of boxes that are read.
const BOXES_MAX: usize = 4096;

/// The sound of a video.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sound {
    /// Most browsers play it.
    Common,
    /// Most browsers play the video in silence, and report no error.
    Rare,
}

/// The sound of a video in any container; `None` if a converted version would be silent too.
///
/// # Errors
/// ffmpeg is missing, or does not answer.
pub async fn sound(path: &Path) -> Result<Option<Sound>, FfmpegError> {
    let video = Video::open(path, None, OPEN_TIMEOUT).await?;
    Ok(video.sound_codec().map(|codec| {
        if HEARD.contains(&codec) {
            Sound::Common
        } else {
            Sound::Rare
        }
    }))
}

/// Whether an MP4 or QuickTime file has several tracks, but not the usual sound. Unlike [`sound`], this is quick enough
/// for all videos of a library.
pub fn may_have_rare_sound(path: &Path) -> bool {
    let codecs = File::open(path).and_then(|mut file| codecs(&mut file));
    codecs.is_ok_and(|codecs| {
        codecs.len() > 1 && !codecs.iter().any(|codec| USUAL_SOUND.contains(&codec))
    })
}

/// How long a video lasts, if it is an MP4 or a QuickTime file. Reads only its header.
pub fn duration(path: &Path) -> Option<Duration> {
    let mut file = File::open(path).ok()?;
    let movie = movie::read(&mut file).ok()??;
    movie.duration_ms.map(Duration::from_millis)
}

/// Whether browsers play the picture of a video of this media type.
pub fn plays_in_browsers(path: &Path, mime: &str) -> bool {
    match mime {
        "video/webm" => true,
        "video/mp4" | "video/quicktime" | "video/3gpp" => {
            let codecs = File::open(path).and_then(|mut file| codecs(&mut file));
            codecs.is_ok_and(|codecs| codecs.iter().any(|codec| PLAYED.contains(&codec)))
        }
        _ => false,
    }
}

/// The codecs of all tracks of an MP4 or QuickTime file.
fn codecs(file: &mut (impl Read + Seek)) -> io::Result<Vec<[u8; 4]>> {
    let end = file.seek(SeekFrom::End(0))?;
    let mut codecs = Vec::new();
    let mut at = 0;
    for _ in 0..BOXES_MAX {
        if at + 8 > end {
            break;
        }
        file.seek(SeekFrom::Start(at))?;
        let mut size = u64::from(u32::from_be_bytes(read(file)?));
        let name = read(file)?;
        let mut body = at + 8;
        if size == 1 {
            size = u64::from_be_bytes(read(file)?);
            body += 8;
        }
        if &name == b"stsd" {
            // Version, number of entries, and the size of the first entry stand before its codec.
            let _: [u8; 12] = read(file)?;
            codecs.push(read(file)?);
        }
        at = match size {
            _ if AROUND.contains(&&name) => body,
            0 => end,
            _ if size < body - at => break,
            _ => at.saturating_add(size),
        };
    }
    Ok(codecs)
}

fn read<const N: usize>(file: &mut impl Read) -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    file.read_exact(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn boxed(name: &[u8; 4], body: &[u8]) -> Vec<u8> {
        [&(body.len() as u32 + 8).to_be_bytes(), &name[..], body].concat()
    }

    fn track(codec: &[u8; 4]) -> Vec<u8> {
        let entries = [&[0, 0, 0, 0, 0, 0, 0, 1][..], &boxed(codec, &[0; 70])].concat();
        let table = boxed(b"stbl", &boxed(b"stsd", &entries));
        boxed(
            b"trak",
            &boxed(
                b"mdia",
                &[boxed(b"mdhd", &[0; 24]), boxed(b"minf", &table)].concat(),
            ),
        )
    }

    #[test]
    fn only_unusual_tracks_may_be_rare_sound() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("video");
        for (second, expected) in [
            (vec![], false),
            (track(b"mp4a"), false),
            (track(b"ac-3"), true),
            (track(b"samr"), true),
        ] {
            std::fs::write(&path, boxed(b"moov", &[track(b"avc1"), second].concat())).unwrap();
            assert_eq!(may_have_rare_sound(&path), expected);
        }
    }

    #[test]
    fn the_codecs_tell_whether_browsers_play_a_video() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("video");
        let check = |tracks: &[&[u8; 4]], expect: bool| {
            let tracks: Vec<_> = tracks.iter().map(|codec| track(codec)).collect();
            // Media data of more than 4 GB has its size after the name.
            let data = [
                &1_u32.to_be_bytes(),
                &b"mdat"[..],
                &100_u64.to_be_bytes(),
                &[7; 84],
            ]
            .concat();
            let file = [
                boxed(b"ftyp", b"isom"),
                data,
                boxed(b"moov", &tracks.concat()),
            ]
            .concat();
            std::fs::write(&path, &file).unwrap();
            for mime in ["video/mp4", "video/quicktime"] {
                assert_eq!(plays_in_browsers(&path, mime), expect, "{tracks:?}");
            }
            for cut in 0..file.len() {
                // A damaged file may be converted for nothing, but does no harm.
                std::fs::write(&path, &file[..cut]).unwrap();
                plays_in_browsers(&path, "video/mp4");
            }
        };
        check(&[b"mp4a", b"avc1"], true);
        check(&[b"av01"], true);
        check(&[b"hvc1", b"mp4a"], false);
        check(&[b"hev1", b"mp4a", b"mebx"], false);
        check(&[b"mp4v"], false);
        check(&[], false);
        assert!(plays_in_browsers(&path, "video/webm"));
        assert!(!plays_in_browsers(&path, "video/x-msvideo"));
    }
}
