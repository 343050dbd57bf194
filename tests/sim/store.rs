//! The household's bucket in a simulated world: registers that change by compare-and-swap, and the
//! blocks of the ledger. It never forgets; what is asked of it takes time, and may be lost on the way
//! there or back, or carried out long after the caller was told that it failed.

use std::collections::BTreeMap;
use std::fmt;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll};

use bytes::Bytes;
use kinfolio_chain::{Block, DeviceId, EpochId, EpochStart, Height};
use kinfolio_node::Registers;

/// Names something that was asked of the store.
pub type RequestId = u64;

/// What a device may ask.
#[derive(Clone, Debug)]
enum Request {
    Read(String),
    Swap(String, Bytes, Option<u64>),
    /// Hold these blocks of a line.
    Keep(Stretch, Vec<Arc<Block>>),
    LogEnd(Stretch),
}

/// A line of history, and the height of its first block: each has segments of its own.
pub type Stretch = (EpochId, Height);

/// The one that a chain of these lines is on.
pub fn stretch(branches: &[EpochStart]) -> Stretch {
    let last = branches.last().copied();
    let from = |last: EpochStart| last.fork + u64::from(branches.len() > 1);
    last.map_or((EpochId([0; 32]), 0), |last| (last.epoch, from(last)))
}

#[derive(Clone, Debug)]
enum Answer {
    Found(Option<(Bytes, u64)>),
    Swapped(Option<u64>),
    Kept,
    LogEnd(Height),
    Failed(Trouble),
}

/// Why nothing came of it, as far as a device knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    NoAnswer,
    /// The bucket holds other blocks.
    OtherChain,
}

impl fmt::Display for Trouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NoAnswer => "the simulated store does not answer",
            Self::OtherChain => "the simulated store holds another chain",
        })
    }
}

#[derive(Debug, Default)]
struct Inner {
    objects: BTreeMap<String, (Bytes, u64)>,
    blocks: BTreeMap<Stretch, Vec<Arc<Block>>>,
    /// Whether it minds what a write expects.
    swaps: bool,
    next: RequestId,
    /// What was asked and is not on its way yet.
    new: Vec<RequestId>,
    requests: BTreeMap<RequestId, Request>,
    done: BTreeMap<RequestId, Answer>,
    told: BTreeMap<RequestId, Answer>,
}

/// A store, and a handle of it: clones are the same store.
#[derive(Clone, Debug)]
pub struct SimStore {
    inner: Arc<Mutex<Inner>>,
}

impl SimStore {
    pub fn new(swaps: bool) -> Self {
        let inner = Inner {
            swaps,
            ..Inner::default()
        };
        let inner = Arc::new(Mutex::new(inner));
        Self { inner }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// What was asked since the last time.
    pub fn set_out(&self) -> Vec<RequestId> {
        std::mem::take(&mut self.lock().new)
    }

    /// A request reaches the store and is carried out.
    pub fn carry_out(&self, request_id: RequestId) {
        let mut inner = self.lock();
        if let Some(request) = inner.requests.remove(&request_id) {
            let answer = inner.grant(request);
            inner.done.insert(request_id, answer);
        }
    }

    /// The answer comes back, or the caller gives up.
    pub fn come_back(&self, request_id: RequestId, is_lost: bool) {
        let mut inner = self.lock();
        let answer = match (is_lost, inner.done.get(&request_id)) {
            (false, Some(answer)) => answer.clone(),
            _ => Answer::Failed(Trouble::NoAnswer),
        };
        inner.told.insert(request_id, answer);
    }

    /// Stores blocks at once, as a device does that has time for it.
    pub fn keep(&self, branch: Stretch, blocks: Vec<Arc<Block>>) {
        self.lock().grant(Request::Keep(branch, blocks));
    }

    pub fn end(&self, branch: Stretch) -> Height {
        self.lock().end(branch)
    }

    /// The blocks of a line from a height on.
    pub fn blocks_from(&self, branch: Stretch, height: Height) -> Vec<Arc<Block>> {
        let inner = self.lock();
        let blocks = inner.blocks.get(&branch).into_iter().flatten();
        blocks
            .filter(|block| block.height() >= height)
            .cloned()
            .collect()
    }

    fn ask(&self, request: Request) -> Asked {
        let mut inner = self.lock();
        inner.next += 1;
        let request_id = inner.next;
        inner.new.push(request_id);
        inner.requests.insert(request_id, request);
        let store = self.clone();
        Asked { store, request_id }
    }
}

impl Inner {
    fn grant(&mut self, request: Request) -> Answer {
        match request {
            Request::Read(name) => Answer::Found(self.objects.get(&name).cloned()),
            Request::Swap(name, bytes, expected) => {
                let found = self.objects.get(&name).map(|(_, version)| *version);
                if self.swaps && found != expected {
                    return Answer::Swapped(None);
                }
                let version = found.unwrap_or(0) + 1;
                self.objects.insert(name, (bytes, version));
                Answer::Swapped(Some(version))
            }
            Request::Keep(branch, blocks) => {
                let kept = self.blocks.entry(branch).or_default();
                for block in blocks {
                    let place = (block.height() - branch.1) as usize;
                    match kept.get(place) {
                        Some(known) if known.hash() != block.hash() => {
                            return Answer::Failed(Trouble::OtherChain);
                        }
                        Some(_) => {}
                        None if place == kept.len() => kept.push(block),
                        None => return Answer::Failed(Trouble::NoAnswer),
                    }
                }
                Answer::Kept
            }
            Request::LogEnd(branch) => Answer::LogEnd(self.end(branch)),
        }
    }

    fn end(&self, branch: Stretch) -> Height {
        branch.1 + self.blocks.get(&branch).map_or(0, Vec::len) as Height
    }
}

/// An answer that is waited for.
struct Asked {
    store: SimStore,
    request_id: RequestId,
}

impl Future for Asked {
    type Output = Answer;

    /// The world asks again whenever something has come back.
    fn poll(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Answer> {
        match self.store.lock().told.remove(&self.request_id) {
            Some(answer) => Poll::Ready(answer),
            None => Poll::Pending,
        }
    }
}

/// What a device reads its own blocks with.
pub type OwnBlocks = Arc<dyn Fn(Height) -> Option<Block> + Send + Sync>;

/// The registers of one voter, as one device reaches them.
#[derive(Clone)]
pub struct Counter {
    pub store: SimStore,
    pub voter: DeviceId,
    pub branch: Stretch,
    pub own: OwnBlocks,
}

impl Registers for Counter {
    type Version = u64;
    type Error = Trouble;

    async fn read(&self, name: &str) -> Result<Option<(Bytes, u64)>, Trouble> {
        let name = format!("{}/{name}", self.voter);
        match self.store.ask(Request::Read(name)).await {
            Answer::Found(found) => Ok(found),
            other => Err(trouble(&other)),
        }
    }

    async fn swap(
        &self,
        name: &str,
        bytes: Bytes,
        expected: Option<u64>,
    ) -> Result<Option<u64>, Trouble> {
        let name = format!("{}/{name}", self.voter);
        match self.store.ask(Request::Swap(name, bytes, expected)).await {
            Answer::Swapped(version) => Ok(version),
            other => Err(trouble(&other)),
        }
    }

    async fn keep(&self, height: Height) -> Result<(), Trouble> {
        let end = match self.store.ask(Request::LogEnd(self.branch)).await {
            Answer::LogEnd(end) => end,
            other => return Err(trouble(&other)),
        };
        // The last block that both have stands for all below it.
        let from = end.saturating_sub(1).min(height).max(self.branch.1);
        let blocks = (from..=height).map(|height| (self.own)(height).map(Arc::new));
        let blocks = blocks.collect::<Option<Vec<_>>>();
        let blocks = blocks.ok_or(Trouble::NoAnswer)?;
        match self.store.ask(Request::Keep(self.branch, blocks)).await {
            Answer::Kept => Ok(()),
            other => Err(trouble(&other)),
        }
    }

    async fn end(&self) -> Result<Height, Trouble> {
        match self.store.ask(Request::LogEnd(self.branch)).await {
            Answer::LogEnd(end) => Ok(end),
            other => Err(trouble(&other)),
        }
    }
}

fn trouble(answer: &Answer) -> Trouble {
    match answer {
        Answer::Failed(trouble) => *trouble,
        _ => Trouble::NoAnswer,
    }
}
