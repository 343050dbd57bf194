//! Converts videos before somebody opens them: those that browsers do not play and that this device added, so that the
//! household converts each only once. Uses one thread, and only time that no other program needs.

use std::collections::{HashSet, VecDeque};
use std::time::Duration;

use kinfolio_catalog::{FileHash, PhotoFile};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::query::{self, Wanted};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_pixels::{ffmpeg, playback};

use crate::{BYTES_MAX, Conversion, Sound, State, Videos, convert};

/// Videos that are looked up at once.
const PAGE: usize = 200;

/// Pause while `ffmpeg` is missing or the space for converted videos is used up.
const LONG_PAUSE: Duration = Duration::from_secs(600);

/// Pause after a conversion was stopped because somebody opened another video or unplugged the laptop.
const PAUSE: Duration = Duration::from_secs(60);

/// Free space on the disk that is left to other files, in bytes.
const FREE_BYTES_MIN: u64 = 10 << 30;

/// Converts one video after the other.
#[derive(Default)]
pub(crate) struct Converting {
    /// The videos that were looked at.
    seen: HashSet<FileHash>,
    /// How many videos the library had then. Other changes, such as tags, need no new look.
    total: u64,
    /// Those that are still to be converted, the latest first.
    queue: VecDeque<FileHash>,
}

impl Worker<Videos> for Converting {
    const WORK: Work = Work::Optional;
    const ERRORS: Errors<Videos> = Errors::Log("videos are not converted for browsers yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog];
    /// An import should not have to share the processor.
    const COLLECT: Duration = Duration::from_secs(30);
    const DELAY: Duration = Duration::from_secs(60);

    async fn round(&mut self, videos: &Videos) -> Result<Next> {
        if self.queue.is_empty() {
            self.find_new(videos).await?;
        }
        let Some(&id) = self.queue.front() else {
            return Ok(Next::Change);
        };
        // Somebody may have opened or deleted it while it waited.
        let photo = videos.find_photo(id).await?;
        if !matches!(&photo, Some(photo) if is_wanted(videos, photo).await?) {
            self.queue.pop_front();
            return Ok(Next::Now);
        }
        if ffmpeg::find().is_err() || !has_room(videos).await? {
            return Ok(Next::After(LONG_PAUSE));
        }
        // Only the state is kept: a conversion that is kept whole counts as watched.
        let Conversion {
            mut state,
            stop,
            gently,
            ..
        } = convert(videos, id, None, true, None)?;
        let is_stopped = tokio::select! {
            ended = state.wait_for(|state| !matches!(state, State::Written(_))) => ended.is_err(),
            // A conversion that is not gentle belongs to somebody who has opened the video.
            () = videos.power().forbids(Work::Optional), if gently => {
                stop.cancel();
                true
            }
        };
        if is_stopped {
            return Ok(Next::After(PAUSE));
        }
        self.queue.pop_front();
        Ok(Next::Now)
    }
}

impl Converting {
    /// Adds the videos that were not looked at yet to the queue.
    async fn find_new(&mut self, videos: &Videos) -> Result<()> {
        let mut cursor = None;
        loop {
            let wanted = Wanted {
                without_archive: false,
                forms: false,
                query: "is:video".to_owned(),
                limit: PAGE,
                cursor,
                sort: None,
                of_whole_photos: false,
            };
            let found = query::search(&videos.searcher, wanted).await?;
            if found.total == self.total {
                return Ok(());
            }
            let ids = found.photos.iter().map(|photo| photo.id);
            self.queue.extend(ids.filter(|id| self.seen.insert(*id)));
            cursor = found.next;
            if cursor.is_none() {
                self.total = found.total;
                return Ok(());
            }
        }
    }
}

/// Whether this device has to convert a video.
async fn is_wanted(videos: &Videos, photo: &PhotoFile) -> Result<bool> {
    let id = photo.id;
    let mime = photo.metadata.mime.clone();
    if photo.added_by != videos.device()
        || !photo.is_current()
        || !videos.stores().originals.can_read(&id)
    {
        return Ok(false);
    }
    let here = videos.clone();
    let look = move || {
        let path = here.stores().originals.path(&id);
        if here.stores().converted_videos.path(&id).is_file() {
            return Ok((false, false));
        }
        Ok((
            !playback::plays_in_browsers(&path, &mime),
            playback::may_have_rare_sound(&path),
        ))
    };
    let (is_unplayable, may_be_silent) = videos.tasks().blocking(look).await?;
    if is_unplayable || !may_be_silent {
        return Ok(is_unplayable);
    }
    let sound = playback::sound(&videos.stores().originals.path(&id)).await;
    Ok(matches!(sound, Ok(Some(Sound::Rare))))
}

/// Whether there is space for another video without deleting one.
async fn has_room(videos: &Videos) -> Result<bool> {
    let here = videos.clone();
    let measure = move || {
        let root = here.layout().root();
        let failed = |source| LibraryError::io("measure the videos in", root, source);
        let used = here.stores().converted_videos.size().map_err(failed)?;
        let free = fs4::available_space(root).map_err(failed)?;
        Ok(used < BYTES_MAX / 10 * 9 && free > FREE_BYTES_MIN)
    };
    videos.tasks().blocking(measure).await
}
