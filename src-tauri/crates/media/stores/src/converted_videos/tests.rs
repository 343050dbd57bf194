//! Tests with videos that `ffmpeg` makes.

use std::process;

use parking_lot::Mutex;

use super::*;

/// A video of three seconds in a type that no browser plays, with pixels that are wider than high.
fn made(folder: &Path) -> PathBuf {
    let path = folder.join("video.avi");
    let made = process::Command::new("ffmpeg")
        .args(["-nostdin", "-loglevel", "error", "-f", "lavfi"])
        .args([
            "-i",
            "testsrc=size=144x108:rate=10:duration=3",
            "-vf",
            "setsar=4/3",
        ])
        .args(["-c:v", "mpeg4"])
        .arg(&path)
        .status();
    assert!(made.unwrap().success());
    path
}

/// The names of the boxes of an MP4 file.
fn boxes(mut file: &[u8]) -> Vec<String> {
    let mut names = Vec::new();
    while let Some((size, rest)) = file.split_first_chunk() {
        names.push(String::from_utf8_lossy(&rest[..4]).into_owned());
        file = &file[u32::from_be_bytes(*size) as usize..];
    }
    names
}

#[tokio::test]
async fn a_video_can_be_read_while_it_is_converted_and_has_an_index_afterwards() {
    let folder = tempfile::tempdir().unwrap();
    let videos = ConvertedVideos::open(folder.path()).unwrap();
    let id = FileHash([7; 32]);
    assert!(videos.get(&id).unwrap().is_none());
    let draft = videos.draft().unwrap();
    let sizes = Mutex::new(Vec::new());
    let original = made(folder.path());
    let converted = videos.convert(&id, (&original, None), &draft, false, |bytes| {
        sizes.lock().push(bytes);
    });
    converted.await.unwrap();

    let mut streamed = Vec::new();
    io::Read::read_to_end(&mut draft.open().unwrap(), &mut streamed).unwrap();
    assert_eq!(sizes.lock().last(), Some(&(streamed.len() as u64)));
    assert_eq!(boxes(&streamed)[..4], ["ftyp", "moov", "moof", "mdat"]);

    let finished = fs::read(videos.path(&id)).unwrap();
    assert!(videos.get(&id).unwrap().is_some());
    let order = boxes(&finished);
    let at = |name: &str| order.iter().position(|one| one == name);
    assert!(at("moov") < at("mdat") && at("moof").is_none(), "{order:?}");
    let length = kinfolio_pixels::playback::duration(&videos.path(&id)).unwrap();
    assert!((2900..3200).contains(&length.as_millis()), "{length:?}");
    // The width and height in the track header, with 16 bits after the point.
    let size = [192_u32 << 16, 108 << 16].map(u32::to_be_bytes).concat();
    assert!(finished.windows(8).any(|bytes| bytes == size));

    drop(draft);
    let left = fs::read_dir(folder.path().join("thumbs")).unwrap().count();
    assert_eq!(left, 1, "only the folder of finished videos is left");
    videos.remove(&id).unwrap();
    assert_eq!(videos.size().unwrap(), 0);
}

#[tokio::test]
async fn a_non_video_file_is_rejected_with_a_reason() {
    let folder = tempfile::tempdir().unwrap();
    let videos = ConvertedVideos::open(folder.path()).unwrap();
    let id = FileHash([7; 32]);
    let path = folder
        .path()
        .join(kinfolio_common::platform::System::CURRENT.stored_name("-i concat:a|b.avi"));
    fs::write(&path, "no video").unwrap();
    let draft = videos.draft().unwrap();
    let converted = videos
        .convert(&id, (&path, None), &draft, true, |_| ())
        .await;
    assert!(
        matches!(converted, Err(FfmpegError::Damaged)),
        "{converted:?}"
    );
    assert!(videos.get(&id).unwrap().is_none());
}

#[test]
fn the_least_recently_used_videos_are_evicted() {
    let folder = tempfile::tempdir().unwrap();
    let videos = ConvertedVideos::open(folder.path()).unwrap();
    let ids = [1, 2, 3, 4].map(|number| FileHash([number; 32]));
    for (age, id) in ids.iter().enumerate() {
        fs::write(videos.path(id), [0; 100]).unwrap();
        let used = SystemTime::from(kinfolio_environment::now())
            - Duration::from_secs(1000 * (age as u64 + 1));
        let file = File::options().append(true).open(videos.path(id));
        file.unwrap().set_modified(used).unwrap();
    }
    videos.get(&ids[3]).unwrap();
    videos.limit(200, &ids[2]).unwrap();
    let left = ids.map(|id| videos.path(&id).exists());
    assert_eq!(left, [false, false, true, true]);
    videos.limit(0, &ids[2]).unwrap();
    assert_eq!(videos.size().unwrap(), 100);
}

#[tokio::test]
async fn a_playlist_does_not_show_the_video_that_it_names() {
    let folder = tempfile::tempdir().unwrap();
    let videos = ConvertedVideos::open(folder.path()).unwrap();
    let list = made(folder.path()).with_file_name("list");
    fs::write(&list, "ffconcat version 1.0\nfile video.avi\n").unwrap();
    let id = FileHash([7; 32]);
    let draft = videos.draft().unwrap();
    let converted = videos.convert(&id, (&list, None), &draft, false, |_| ());
    assert!(converted.await.is_err());
    assert_eq!(draft.open().unwrap().metadata().unwrap().len(), 0);
}
