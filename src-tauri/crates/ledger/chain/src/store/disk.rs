//! The log on disk: append-only segments in one folder. Each closed segment has an index of its
//! blocks with a snapshot of the chain, so that only one segment is read when the log is opened.
//!
//! Only the segments are primary data. A deleted index is created again.

mod index;
mod reader;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use crate::apply::ChainState;
use crate::batch::Batch;
use crate::block::Block;
use crate::id::Height;
use crate::store::disk::index::Index;
pub use crate::store::disk::reader::BlockReader;
use crate::store::disk::reader::FramePosition;
use crate::store::end::{EndObserver, LogEnd};
use crate::store::fault::{Damage, StoreError, io};
use crate::store::files::{self, File, Files, SystemFiles};
use crate::store::pending::{PendingLog, StoredBatch};
use crate::store::replay::Replay;
use crate::store::segment::{self, Ending, Segment};
use crate::store::{Record, Recovered, Store};

/// A segment is closed after the first decision beyond this many bytes.
pub const SEGMENT_BYTES: u64 = 64 << 20;

/// The log in a folder. Only one process may use it, which the library's lock ensures.
#[derive(Debug)]
pub struct DiskStore {
    files: Arc<dyn Files>,
    folder: PathBuf,
    segment_bytes: u64,
    number: u32,
    segment: Segment,
    /// The state after all records so far, for the index of the segment.
    replay: Replay,
    blocks: BlockReader,
    pending: PendingLog,
    /// The end of the log when it was opened.
    opened_at: LogEnd,
    watcher: Option<Arc<dyn EndObserver>>,
}

impl DiskStore {
    /// Creates an empty log in `folder`, and the folder if necessary.
    ///
    /// # Errors
    /// [`StoreError::Exists`] if there is a log already, or an error of the file system.
    pub fn create(folder: &Path) -> Result<Self, StoreError> {
        Self::create_in(Arc::new(SystemFiles), folder)
    }

    /// Like [`DiskStore::create`], with other files than the system's.
    ///
    /// # Errors
    /// As [`DiskStore::create`].
    pub fn create_in(files: Arc<dyn Files>, folder: &Path) -> Result<Self, StoreError> {
        let made = files.create_folder(folder);
        made.map_err(io("could not create", folder))?;
        if !segments_in(&*files, folder)?.is_empty() {
            return Err(StoreError::Exists {
                path: folder.to_path_buf(),
            });
        }
        let segment = Segment::create(&*files, &segment_path(folder, 0), 0)?;
        files::sync_folder_of(&*files, folder)?;
        let blocks = BlockReader::default();
        blocks.add_file(0, segment.file());
        Ok(Self {
            pending: PendingLog::open_in(Arc::clone(&files), folder)?,
            files,
            folder: folder.to_path_buf(),
            segment_bytes: SEGMENT_BYTES,
            number: 0,
            segment,
            replay: Replay::default(),
            blocks,
            opened_at: LogEnd::default(),
            watcher: None,
        })
    }

    /// Opens the log in `folder` and returns its contents. An incomplete last record, as after a
    /// crash, is cut off. Anything else that is wrong is an error, and nothing is changed. All
    /// contents are durable when this returns.
    ///
    /// # Errors
    /// If a segment is missing or damaged, or the file system fails.
    pub fn open(folder: &Path) -> Result<(Self, Recovered), StoreError> {
        Self::open_with(folder, SEGMENT_BYTES)
    }

    /// Like [`DiskStore::open`], with a different segment size.
    ///
    /// # Errors
    /// As [`DiskStore::open`].
    pub fn open_with(folder: &Path, segment_bytes: u64) -> Result<(Self, Recovered), StoreError> {
        Self::open_in(Arc::new(SystemFiles), folder, segment_bytes)
    }

    /// Like [`DiskStore::open_with`], with other files than the system's.
    ///
    /// # Errors
    /// As [`DiskStore::open`].
    pub fn open_in(
        files: Arc<dyn Files>,
        folder: &Path,
        segment_bytes: u64,
    ) -> Result<(Self, Recovered), StoreError> {
        let numbers = segments_in(&*files, folder)?;
        let Some((&last, closed)) = numbers.split_last() else {
            return Err(StoreError::MissingSegment {
                path: segment_path(folder, 0),
            });
        };
        let blocks = BlockReader::default();
        let mut replay = Replay::default();
        for &number in closed {
            replay = open_closed(&*files, folder, number, replay, &blocks)?;
        }
        let path = segment_path(folder, last);
        let content = segment::read(&*files, &path)?;
        let (end, ending) = replay_segment(&path, last, &content, &mut replay, &blocks)?;
        replay.known.torn_bytes = (content.len() - end) as u64;
        if end == 0 && last == 0 {
            // A log is created completely or not at all, so this one was emptied.
            let damage = Damage::NoFounding;
            return Err(StoreError::Damaged {
                path,
                offset: 0,
                damage,
            });
        }
        let segment = if end == 0 {
            Segment::create(&*files, &path, last)?
        } else {
            Segment::reopen(&*files, &path, &content[..end], ending, replay.known.sealed)?
        };
        blocks.add_file(last, segment.file());
        let recovered = replay.known.clone();
        let mut store = Self {
            pending: PendingLog::open_in(Arc::clone(&files), folder)?,
            files,
            folder: folder.to_path_buf(),
            segment_bytes,
            number: last,
            segment,
            replay,
            blocks,
            opened_at: LogEnd::default(),
            watcher: None,
        };
        store.opened_at = store.end();
        Ok((store, recovered))
    }

    /// Passes the appended records to the system. Returns a value that makes them durable, on
    /// another thread if necessary, as [`Store::sync`] would do now.
    ///
    /// # Errors
    /// As [`Store::sync`].
    pub fn begin_sync(&mut self) -> Result<Sync, StoreError> {
        self.segment.write()?;
        Ok(Sync {
            path: segment_path(&self.folder, self.number),
            file: self.segment.file(),
            end: self.end(),
            watcher: self.watcher.clone(),
        })
    }

    /// The end of the log when it was opened.
    pub fn opened_at(&self) -> LogEnd {
        self.opened_at
    }

    /// Notifies `watcher` of each durable end from now on.
    pub fn tell(&mut self, watcher: Arc<dyn EndObserver>) {
        self.watcher = Some(watcher);
    }

    /// The observer that is notified of durable ends.
    pub fn watcher(&self) -> Option<Arc<dyn EndObserver>> {
        self.watcher.clone()
    }

    fn end(&self) -> LogEnd {
        LogEnd {
            life: self.replay.known.incarnation.map_or(0, |life| life.counter),
            segment: self.number,
            bytes: self.segment.len(),
        }
    }

    fn has_reached(&self, end: LogEnd) {
        if let Some(watcher) = &self.watcher {
            watcher.reached(end);
        }
    }

    /// Refuses all further writes: a sync failed, so the state of its records is unknown.
    pub fn fail(&mut self) {
        self.segment.fail();
    }

    /// A reader of decided blocks for other threads.
    pub fn reader(&self) -> BlockReader {
        self.blocks.clone()
    }

    /// Closes the segment and starts the next one. Only done directly after a decision, so that the
    /// old segment has no votes about an open height.
    fn rotate(&mut self) -> Result<(), StoreError> {
        self.seal()?;
        let index = Index::of(&self.replay, self.number, &self.blocks);
        let files = &*self.files;
        let number = self.number + 1;
        self.segment = Segment::create(files, &segment_path(&self.folder, number), number)?;
        // The index is written last: if it exists, the segment after its own must exist, too.
        index.write(files, &index_path(&self.folder, self.number))?;
        self.number = number;
        self.blocks.add_file(number, self.segment.file());
        Ok(())
    }
}

impl Store for DiskStore {
    fn append(&mut self, record: &Record) -> Result<(), StoreError> {
        let (offset, length) = self.segment.append(record)?;
        let place = (
            u32::try_from(offset).unwrap_or(u32::MAX),
            u32::try_from(length).unwrap_or(u32::MAX),
        );
        let decisions = self.replay.follow(record, place).map_err(|damage| {
            let path = segment_path(&self.folder, self.number);
            StoreError::Damaged {
                path,
                offset,
                damage,
            }
        })?;
        let decided = !decisions.is_empty();
        if decided {
            // Readers read blocks from the file.
            self.segment.write()?;
        }
        for decision in decisions {
            let (offset, length) = decision.place;
            let place = FramePosition {
                segment: self.number,
                offset,
                length,
            };
            self.blocks.publish(decision.block.height(), place);
        }
        if decided && self.replay.is_between_heights() && self.segment.len() >= self.segment_bytes {
            self.rotate()?;
        }
        Ok(())
    }

    fn sync(&mut self) -> Result<(), StoreError> {
        self.segment.sync()?;
        self.has_reached(self.end());
        Ok(())
    }

    fn block(&self, height: Height) -> Result<Option<Block>, StoreError> {
        self.blocks.block(height)
    }

    fn set_aside(
        &mut self,
        batches: &[Batch],
        is_carried: bool,
    ) -> Result<Vec<Arc<StoredBatch>>, StoreError> {
        // The pending log may be a new file, which does not show that the folder was replaced.
        self.segment.expect_untouched()?;
        self.pending.add(batches, is_carried)
    }

    fn settle(&mut self, chain: &ChainState) -> Result<(), StoreError> {
        self.pending.settle(chain)
    }

    fn pending(&self) -> Vec<Arc<StoredBatch>> {
        self.pending.batches()
    }

    fn seal(&mut self) -> Result<(), StoreError> {
        self.segment.seal()?;
        self.has_reached(self.end());
        Ok(())
    }
}

/// The remaining work to make appended records durable.
#[derive(Debug)]
pub struct Sync {
    path: PathBuf,
    file: Arc<dyn File>,
    end: LogEnd,
    watcher: Option<Arc<dyn EndObserver>>,
}

impl Sync {
    /// Returns when the records are durable.
    ///
    /// # Errors
    /// If the disk fails. The caller must then call [`DiskStore::fail`].
    pub fn run(&self) -> Result<(), StoreError> {
        self.file.sync().map_err(io("could not sync", &self.path))?;
        if let Some(watcher) = &self.watcher {
            watcher.reached(self.end);
        }
        Ok(())
    }
}

/// Reads a closed segment: from its index if that is intact, otherwise record by record.
fn open_closed(
    files: &dyn Files,
    folder: &Path,
    number: u32,
    replay: Replay,
    blocks: &BlockReader,
) -> Result<Replay, StoreError> {
    let path = segment_path(folder, number);
    let file = files.open(&path).map_err(io("could not open", &path))?;
    let length = file.len().map_err(io("could not read", &path))?;
    blocks.add_file(number, file);
    let first_height = replay
        .known
        .state
        .as_ref()
        .map_or(0, |state| state.height() + 1);
    let index = index_path(folder, number);
    if let Some(index) = Index::read(files, &index, number, length, first_height) {
        return Ok(index.resume(blocks));
    }
    let content = segment::read(files, &path)?;
    let mut replay = replay;
    let (end, ending) = replay_segment(&path, number, &content, &mut replay, blocks)?;
    if ending == Ending::Torn {
        let damage = Damage::Incomplete;
        return Err(StoreError::Damaged {
            path,
            offset: end as u64,
            damage,
        });
    }
    Index::of(&replay, number, blocks).write(files, &index)?;
    Ok(replay)
}

/// Replays one segment. The first corruption is an error.
fn replay_segment(
    path: &Path,
    number: u32,
    content: &Bytes,
    replay: &mut Replay,
    blocks: &BlockReader,
) -> Result<(usize, Ending), StoreError> {
    let mut corruption = None;
    let ended = segment::walk(
        content,
        number,
        |record, offset, length| {
            let place = (
                u32::try_from(offset).unwrap_or(u32::MAX),
                u32::try_from(length).unwrap_or(u32::MAX),
            );
            for decision in replay.follow(&record, place)? {
                let (offset, length) = decision.place;
                blocks.publish(
                    decision.block.height(),
                    FramePosition {
                        segment: number,
                        offset,
                        length,
                    },
                );
            }
            Ok(())
        },
        |first| {
            corruption = Some(first);
            false
        },
    );
    match corruption {
        None => Ok(ended),
        Some(corruption) => Err(StoreError::of_record(
            path,
            corruption.offset,
            corruption.damage,
        )),
    }
}

/// Gives all segments in `folder` the version of new segments, so that a program which knows only an earlier version
/// refuses the log. The log must not be open. It may be damaged or missing.
///
/// # Errors
/// [`StoreError::Newer`] if a segment has a later version, or an error of the file system.
pub fn raise_version(folder: &Path) -> Result<(), StoreError> {
    if !folder.is_dir() {
        return Ok(());
    }
    let (numbers, _) = segments_found(&SystemFiles, folder)?;
    // The last segment comes first, because that is the one which every program reads.
    for number in numbers.into_iter().rev() {
        segment::raise_version(&SystemFiles, &segment_path(folder, number), number)?;
    }
    Ok(())
}

/// The numbers of the segments in a folder of the system, without a gap.
pub(crate) fn segments(folder: &Path) -> Result<Vec<u32>, StoreError> {
    segments_in(&SystemFiles, folder)
}

fn segments_in(files: &dyn Files, folder: &Path) -> Result<Vec<u32>, StoreError> {
    let (numbers, missing) = segments_found(files, folder)?;
    match missing {
        Some(number) => Err(StoreError::MissingSegment {
            path: segment_path(folder, number),
        }),
        None => Ok(numbers),
    }
}

/// The numbers of the segments in a folder, and the first missing one. A segment must exist if
/// there is a later one or an index of the segment before it, because the index is written after
/// the next segment.
pub(super) fn segments_found(
    files: &dyn Files,
    folder: &Path,
) -> Result<(Vec<u32>, Option<u32>), StoreError> {
    let names = files.names(folder);
    let names = names.map_err(io("could not list", folder))?;
    let numbered = |suffix: &'static str| {
        let those = names
            .iter()
            .filter_map(move |name| name.strip_suffix(suffix));
        let mut numbers: Vec<u32> = those.filter_map(|name| name.parse().ok()).collect();
        numbers.sort_unstable();
        numbers
    };
    let (numbers, indexes) = (numbered(".log"), numbered(".index"));
    let after_index = indexes.last().map(|number| number + 1);
    let last = numbers.last().copied().max(after_index);
    let mut expected = last.map_or(0..=0, |last| 0..=last);
    let missing = expected.find(|number| numbers.binary_search(number).is_err());
    let missing = missing.filter(|_| last.is_some());
    Ok((numbers, missing))
}

/// The path of a segment.
pub(crate) fn segment_path(folder: &Path, number: u32) -> PathBuf {
    folder.join(segment_name(number))
}

fn segment_name(number: u32) -> String {
    format!("{number:08}.log")
}

fn index_path(folder: &Path, number: u32) -> PathBuf {
    folder.join(format!("{number:08}.index"))
}
