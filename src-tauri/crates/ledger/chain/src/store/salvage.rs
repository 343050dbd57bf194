//! Rebuilds a damaged log: reads its reliable parts and writes them into another folder. The other
//! devices send what is missing.
//!
//! The blocks before the first corruption are reliable, because each one names the one before it.
//! Of the votes only those at the open height count, and only if the log shows that no others were
//! lost. That is so if the log mentions a decision behind the last corruption. Then the lost votes
//! were at that height or below, because no device votes above an open height (invariant V).
//!
//! The blocks behind a corruption become [`OrphanedBlocks`]. Once the blocks in between are back,
//! the parents of the orphaned blocks show whether they belong to the chain.

mod edits;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use crate::apply::ChainState;
use crate::batch::Batch;
use crate::block::Block;
use crate::id::{BlockHash, Height, Incarnation};
use crate::store::disk::{DiskStore, segment_path, segments_found};
use crate::store::fault::{Damage, StoreError, io};
use crate::store::files::{File, Files};
use crate::store::record::{Frame, read_frame};
use crate::store::replay::Replay;
use crate::store::segment::{self, Corruption, Ending};
use crate::store::{Ballot, LogEnd, MissingVotes, Record, Store, pending};
pub use edits::missing_from;

/// More incarnations than a log can have lost by damage. No incarnation number may be used twice.
const LIVES_LOST_MAX: u64 = 1 << 20;

/// The reliable parts of a log.
#[derive(Debug, Default)]
pub struct Salvage {
    /// The chain at the last block before the first corruption. `None` if the first block is
    /// damaged.
    pub state: Option<ChainState>,
    /// The founding block, if it can be read.
    pub founding: Option<Arc<Block>>,
    /// The latest incarnation of the device in the log.
    pub incarnation: Option<Incarnation>,
    /// The votes that are lost.
    pub missing_votes: MissingVotes,
    /// The pending edits that can be read.
    pub pending: Vec<Batch>,
    /// The same for those that came from bundles.
    pub carried: Vec<Batch>,
    /// All corruptions in the order of the log.
    pub corruptions: Vec<StoreError>,
    /// The height above which the household continues on another branch, if it does.
    pub fork: Option<Height>,
    /// The end of the log.
    pub end: LogEnd,
}

impl Salvage {
    /// Reads the log in `folder` without changing it.
    ///
    /// # Errors
    /// If an existing file cannot be read at all.
    pub fn of(files: &dyn Files, folder: &Path) -> Result<Self, StoreError> {
        let mut tail = Tail::default();
        let mut found = Self::default();
        let whole = read_through(files, folder, &mut |seen| match seen {
            Seen::Record(record) => {
                tail.follow(record);
                if let Record::Incarnation(life) = record {
                    found.incarnation = found.incarnation.max(Some(*life));
                }
            }
            Seen::Block(block) if block.height() == 0 => found.founding = Some(block),
            Seen::Block(_) | Seen::Stray(..) => {}
            Seen::Corruption(corruption) => {
                tail = std::mem::take(&mut tail).on_corruption();
                found.corruptions.push(corruption);
            }
        })?;
        found.state = whole.known.state;
        found.end = end_of(files, folder)?;
        found.end.life = found.incarnation.map_or(0, |life| life.counter);
        // A rebuilt log starts with its missing votes, and continues with much higher incarnation
        // numbers.
        let is_rebuilt = found
            .incarnation
            .is_some_and(|life| life.counter >= LIVES_LOST_MAX);
        found.missing_votes = tail.missing_votes(is_rebuilt);
        let corruption = pending::salvage(files, folder, |batch, is_carried| {
            if is_carried {
                found.carried.push(batch);
            } else {
                found.pending.push(batch);
            }
        })?;
        found.corruptions.extend(corruption);
        Ok(found)
    }

    /// For a log whose blocks differ from those of the household: drops all blocks except the
    /// founding one. All of its votes count as lost.
    #[must_use]
    pub fn without_blocks(self) -> Self {
        Self {
            state: None,
            missing_votes: MissingVotes::Unknown,
            ..self
        }
    }

    /// For a log whose household continues on another branch after the block at `fork`: drops the
    /// blocks above it. Their edits are stored as pending with the others. None of its votes counts
    /// on the other branch, and votes on the common part no longer matter.
    ///
    /// # Errors
    /// If an existing file cannot be read at all.
    pub fn cut_at_fork(
        mut self,
        files: &dyn Files,
        folder: &Path,
        fork: Height,
    ) -> Result<Self, StoreError> {
        let mut edits = edits::edits_of(files, folder, |block, _| block.height() > fork)?;
        let waiting = std::mem::take(&mut self.pending).into_iter();
        edits.extend(waiting.map(|batch| ((batch.author, batch.first_seq), batch)));
        Ok(Self {
            missing_votes: MissingVotes::Unknown,
            pending: edits.into_values().collect(),
            fork: Some(fork),
            ..self
        })
    }

    /// Writes a new log into `to`, durably, with the contents found in `from`.
    ///
    /// # Errors
    /// If `founding` is not the first block that was found, or the file system fails.
    pub fn rebuild(
        &self,
        files: &Arc<dyn Files>,
        from: &Path,
        to: &Path,
        founding: &Arc<Block>,
    ) -> Result<(), StoreError> {
        let mut store = DiskStore::create_in(Arc::clone(files), to)?;
        let last = self.incarnation.map_or(0, |life| life.counter);
        store.append(&Record::Incarnation(Incarnation {
            counter: last + LIVES_LOST_MAX,
            nonce: 0,
        }))?;
        store.append(&Record::MissingVotes(self.missing_votes.clone()))?;
        store.append(&Record::Learned(Arc::clone(founding)))?;
        let last = self.state.as_ref().map_or(0, ChainState::height);
        let last = self.fork.map_or(last, |fork| last.min(fork));
        let mut written = Ok(());
        if last > 0 {
            read_through(&**files, from, &mut |seen| {
                if let Seen::Block(block) = seen
                    && (1..=last).contains(&block.height())
                    && written.is_ok()
                {
                    written = store.append(&Record::Learned(block));
                }
            })?;
        }
        written?;
        for (batches, is_carried) in [(&self.pending, false), (&self.carried, true)] {
            if !batches.is_empty() {
                store.set_aside(batches, is_carried)?;
            }
        }
        store.seal()
    }
}

/// The blocks behind the first corruption of a damaged log.
#[derive(Debug, Default)]
pub struct OrphanedBlocks {
    /// The positions of the frames of blocks. There may be several at one height if several blocks
    /// were accepted.
    places: BTreeMap<Height, Vec<FrameInFile>>,
    /// The blocks that the log records as decided.
    decided: BTreeMap<Height, BlockHash>,
}

/// The position of a frame: file, offset and length.
#[derive(Debug)]
struct FrameInFile {
    file: Arc<dyn File>,
    offset: u64,
    length: usize,
}

impl OrphanedBlocks {
    /// Searches the log in `folder` for such blocks.
    ///
    /// # Errors
    /// If an existing file cannot be read at all.
    pub fn of(files: &dyn Files, folder: &Path) -> Result<Self, StoreError> {
        let mut opened: BTreeMap<PathBuf, Arc<dyn File>> = BTreeMap::new();
        let mut places: BTreeMap<Height, Vec<_>> = BTreeMap::new();
        let mut decided = BTreeMap::new();
        let mut failed = None;
        read_through(files, folder, &mut |seen| {
            if let Seen::Record(Record::Decided { height, hash }) = seen {
                decided.insert(*height, *hash);
            }
            if let Seen::Stray(block, path, offset, length) = seen {
                if !opened.contains_key(path) {
                    match files.open(path).map_err(io("could not open", path)) {
                        Ok(file) => drop(opened.insert(path.to_path_buf(), file)),
                        Err(error) => failed = Some(error),
                    }
                }
                if let Some(file) = opened.get(path) {
                    let file = Arc::clone(file);
                    let place = FrameInFile {
                        file,
                        offset,
                        length,
                    };
                    places.entry(block.height()).or_default().push(place);
                }
            }
        })?;
        failed.map_or(Ok(Self { places, decided }), Err)
    }

    /// The decided block at a height, as far as this log shows: the decision is recorded, or a
    /// block above has it as its parent. No device accepts that block before the parent is decided.
    pub fn decided(&self, height: Height) -> Option<Arc<Block>> {
        let written = self.decided.get(&height).copied();
        let parent = || {
            self.blocks(height + 1)
                .next()
                .map(|above| above.header().prev)
        };
        let hash = written.or_else(parent)?;
        self.blocks(height).find(|block| block.hash() == hash)
    }

    /// The blocks at a height. Only their checksums were checked. Blocks that cannot be read any
    /// more are omitted.
    fn blocks(&self, height: Height) -> impl Iterator<Item = Arc<Block>> + '_ {
        let places = self.places.get(&height).into_iter().flatten();
        places.filter_map(|place| {
            let mut bytes = vec![0; place.length];
            place.file.read_at(&mut bytes, place.offset).ok()?;
            match read_frame(&Bytes::from(bytes)) {
                Frame::Whole(record, _) => match *record {
                    Record::Accepted { block, .. } | Record::Learned(block) => Some(block),
                    _ => None,
                },
                _ => None,
            }
        })
    }

    /// Removes the blocks at this height and below.
    pub fn settle(&mut self, height: Height) {
        self.places = self.places.split_off(&(height + 1));
    }
}

/// The last existing segment and its length.
fn end_of(files: &dyn Files, folder: &Path) -> Result<LogEnd, StoreError> {
    let numbers = match files.names(folder) {
        Ok(_) => segments_found(files, folder)?.0,
        Err(_) => Vec::new(),
    };
    let Some(&segment) = numbers.last() else {
        return Ok(LogEnd::default());
    };
    let path = segment_path(folder, segment);
    let length = files.open(&path).and_then(|file| file.len());
    Ok(LogEnd {
        life: 0,
        segment,
        bytes: length.map_err(io("could not read", &path))?,
    })
}

/// A block found in a log.
enum Seen<'a> {
    Record(&'a Record),
    /// The next decided block, before the first corruption.
    Block(Arc<Block>),
    /// A block behind the first corruption, and the position of its frame.
    Stray(&'a Block, &'a Path, u64, usize),
    Corruption(StoreError),
}

/// Reads all segments, with one at a time in memory. Returns the state after the records before the
/// first corruption.
fn read_through(
    files: &dyn Files,
    folder: &Path,
    visit: &mut dyn FnMut(Seen<'_>),
) -> Result<Replay, StoreError> {
    let (numbers, missing) = match files.names(folder) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => (Vec::new(), Some(0)),
        _ => segments_found(files, folder)?,
    };
    let missing = missing.or(numbers.is_empty().then_some(0));
    let mut through = Through {
        visit,
        replay: Some(Replay::default()),
        whole: None,
    };
    let mut next = 0;
    for &number in &numbers {
        let path = segment_path(folder, number);
        if number != next {
            let path = segment_path(folder, next);
            through.on_corruption(StoreError::MissingSegment { path });
        }
        next = number + 1;
        let content = segment::read(files, &path)?;
        let mut hurt = false;
        let shared = RefCell::new(&mut through);
        let (end, ending) = segment::walk(
            &content,
            number,
            |record, offset, length| {
                shared.borrow_mut().record(&path, &record, offset, length);
                Ok(())
            },
            |corruption| {
                // A seal that does not match because of an earlier corruption is no new
                // information.
                if !(hurt && corruption.damage == Damage::Seal) {
                    shared
                        .borrow_mut()
                        .on_corruption(damaged(&path, corruption));
                }
                hurt = true;
                true
            },
        );
        let last = Some(&number) == numbers.last();
        if ending == Ending::Torn && !last {
            let (offset, damage) = (end as u64, Damage::Incomplete);
            through.on_corruption(damaged(&path, Corruption { offset, damage }));
        }
    }
    if missing.is_some_and(|number| number >= next) {
        let path = segment_path(folder, next);
        through.on_corruption(StoreError::MissingSegment { path });
    }
    Ok(through.replay.or(through.whole).unwrap_or_default())
}

struct Through<'a> {
    visit: &'a mut dyn FnMut(Seen<'_>),
    /// `None` after the first corruption.
    replay: Option<Replay>,
    /// The state at the first corruption.
    whole: Option<Replay>,
}

impl Through<'_> {
    fn record(&mut self, path: &Path, record: &Record, offset: u64, length: usize) {
        let decided = self
            .replay
            .as_mut()
            .map_or(Ok(Vec::new()), |replay| replay.follow(record, (0, 0)));
        match decided {
            Ok(decisions) => {
                for decision in decisions {
                    (self.visit)(Seen::Block(decision.block));
                }
                if self.replay.is_none()
                    && let Record::Accepted { block, .. } | Record::Learned(block) = record
                {
                    (self.visit)(Seen::Stray(block, path, offset, length));
                }
                (self.visit)(Seen::Record(record));
            }
            Err(damage) => self.on_corruption(damaged(path, Corruption { offset, damage })),
        }
    }

    fn on_corruption(&mut self, corruption: StoreError) {
        if let Some(replay) = self.replay.take() {
            self.whole = Some(replay);
        }
        (self.visit)(Seen::Corruption(corruption));
    }
}

fn damaged(path: &Path, corruption: Corruption) -> StoreError {
    StoreError::of_record(path, corruption.offset, corruption.damage)
}

/// What the records since the last corruption show about votes at the open height.
#[derive(Default)]
struct Tail {
    /// The highest height that is known to be decided.
    decided: Option<Height>,
    /// The height of the last accepted block.
    proposed: Option<Height>,
    promised: Option<Ballot>,
    accepted: Option<(Ballot, Arc<Block>)>,
    /// The missing votes of an earlier loss, if they can be read.
    earlier: Option<MissingVotes>,
}

impl Tail {
    /// Earlier records no longer show the votes at the open height.
    fn on_corruption(self) -> Self {
        Self {
            earlier: self.earlier,
            ..Self::default()
        }
    }

    fn follow(&mut self, record: &Record) {
        match record {
            Record::Decided { height, .. } => self.decide(*height),
            Record::Learned(block) => self.decide(block.height()),
            Record::Accepted { ballot, block } => {
                let height = block.height();
                // A block above an accepted one decides it.
                if self.proposed.is_some_and(|below| below + 1 == height) {
                    self.decide(height - 1);
                }
                self.proposed = Some(height);
                if self.is_open(height) {
                    let before = self.accepted.as_ref().map(|(before, _)| *before);
                    if before <= Some(*ballot) {
                        self.accepted = Some((*ballot, Arc::clone(block)));
                    }
                    self.promised = self.promised.max(Some(*ballot));
                }
            }
            Record::Promise { height, ballot } if self.is_open(*height) => {
                self.promised = self.promised.max(Some(*ballot));
            }
            Record::MissingVotes(missing_votes) => self.earlier = Some(missing_votes.clone()),
            Record::Promise { .. }
            | Record::Incarnation(_)
            | Record::Pending(_)
            | Record::Carried(_)
            | Record::Seal { .. } => {}
        }
    }

    fn is_open(&self, height: Height) -> bool {
        self.decided.is_some_and(|decided| decided + 1 == height)
    }

    fn decide(&mut self, height: Height) {
        if self.decided < Some(height) {
            self.decided = Some(height);
            self.promised = None;
            self.accepted = None;
        }
    }

    /// The votes that are lost. If there was an earlier loss of unknown size, the blocks behind the
    /// last corruption prove nothing: other devices sent them, up to any height.
    fn missing_votes(self, is_rebuilt: bool) -> MissingVotes {
        let earlier = self.earlier.unwrap_or(if is_rebuilt {
            MissingVotes::Unknown
        } else {
            MissingVotes::Nothing
        });
        match (earlier, self.decided) {
            (MissingVotes::Nothing, Some(decided)) => MissingVotes::Below {
                height: decided + 1,
                promised: self.promised,
                accepted: self.accepted,
            },
            (MissingVotes::Below { height, .. }, Some(decided)) if decided + 1 > height => {
                MissingVotes::Below {
                    height: decided + 1,
                    promised: self.promised,
                    accepted: self.accepted,
                }
            }
            (still @ MissingVotes::Below { .. }, Some(_)) => still,
            _ => MissingVotes::Unknown,
        }
    }
}
