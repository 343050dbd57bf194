//! Connects the event loop with the code that carries its questions to the household's bucket.
//!
//! This module does not know what a bucket is. It gets an implementation of [`Registers`], and runs
//! the same acceptor on them that a device runs on its log.

mod acceptor;

use std::fmt;

use bytes::Bytes;
use kinfolio_chain::register::RegisterError;
use kinfolio_chain::{DeviceId, Height};
use kinfolio_consensus::Message;
use kinfolio_transport::Ledger;
use tokio::sync::mpsc;
use tokio::time::{Duration, sleep};

use crate::engine::{Event, Question};
use crate::node::Node;
pub use acceptor::Acceptor;
pub(crate) use acceptor::name;

/// How often the bucket is checked while there are no questions for it.
const IDLE: Duration = Duration::from_secs(60);

/// Maximum number of waiting questions. Each device repeats its question until it is answered.
const QUESTIONS_MAX: usize = 16;

/// The storage for a bucket's votes: objects that change only by compare-and-swap and are never
/// deleted, beside the blocks of the ledger. Every reader sees a write as soon as it is complete.
pub trait Registers: Send + Sync {
    /// Identifies the state of a register. Each state has a different one.
    type Version: Clone + Send + Sync;
    /// An error of the store, in words for users.
    type Error: fmt::Display + Send;

    /// A register's contents and version. `None` if it was never written.
    fn read(
        &self,
        name: &str,
    ) -> impl Future<Output = Result<Option<(Bytes, Self::Version)>, Self::Error>> + Send;

    /// Replaces a register's contents if they still have the version `expected` (`None`: if it was
    /// never written). Returns the new version, or `None` if they differ. After an error the
    /// contents may have been replaced, or may still be replaced later.
    fn swap(
        &self,
        name: &str,
        bytes: Bytes,
        expected: Option<Self::Version>,
    ) -> impl Future<Output = Result<Option<Self::Version>, Self::Error>> + Send;

    /// Makes sure that the store has the blocks of this device's ledger up to `height`.
    fn keep(&self, height: Height) -> impl Future<Output = Result<(), Self::Error>> + Send;

    /// The height after the highest block in the store, whichever device stored it.
    fn end(&self) -> impl Future<Output = Result<Height, Self::Error>> + Send;
}

/// Why the bucket has not voted.
#[derive(Debug, thiserror::Error)]
pub enum VoteError<E: fmt::Display> {
    /// Its store failed.
    #[error("{0}")]
    Store(E),
    /// Its vote cannot be read.
    #[error(
        "its vote on block {height} ({name}) cannot be used: {reason}. If the backup keeps older versions of its files, restore the last good one"
    )]
    Unreadable {
        /// The name of the register.
        name: String,
        /// The height.
        height: Height,
        /// What is wrong with it.
        reason: RegisterError,
    },
    /// One ballot names two blocks.
    #[error("at block {height} one device has proposed two different blocks to it in one ballot")]
    TwoBlocks {
        /// At which height.
        height: Height,
    },
}

/// An event for the event loop.
pub(crate) enum BucketEvent {
    Up(DeviceId, mpsc::Sender<Question>),
    Said(DeviceId, Message<Ledger>),
    Down(DeviceId, Option<String>),
}

/// The event loop's side.
pub(crate) struct BucketChannel {
    words: mpsc::UnboundedReceiver<BucketEvent>,
    serving: Option<(DeviceId, mpsc::Sender<Question>)>,
}

impl BucketChannel {
    pub(crate) fn new() -> (mpsc::UnboundedSender<BucketEvent>, Self) {
        let (sender, words) = mpsc::unbounded_channel();
        let serving = None;
        (sender, Self { words, serving })
    }

    /// The next event. Never returns if there can be no more.
    pub(crate) async fn next(&mut self) -> BucketEvent {
        match self.words.recv().await {
            Some(word) => word,
            None => std::future::pending().await,
        }
    }

    /// Translates an event for the ledger.
    pub(crate) fn translate(&mut self, word: BucketEvent) -> Event {
        match word {
            BucketEvent::Up(bucket, questions) => {
                self.serving = Some((bucket, questions));
                Event::BucketUp(bucket)
            }
            BucketEvent::Said(bucket, message) => Event::BucketSaid(bucket, message),
            BucketEvent::Down(bucket, trouble) => {
                self.serving = None;
                Event::BucketDown(bucket, trouble)
            }
        }
    }

    /// The bucket that can be asked.
    pub(crate) fn up(&self) -> Option<DeviceId> {
        self.serving.as_ref().map(|(bucket, _)| *bucket)
    }

    /// Sends a question. If the queue is full, the question is lost, as any message may be.
    pub(crate) fn ask(&self, question: Question) {
        if let Some((_, questions)) = &self.serving {
            drop(questions.try_send(question));
        }
    }
}

/// Notifies the event loop when its questions are no longer carried to the bucket.
struct BucketTransport {
    words: mpsc::UnboundedSender<BucketEvent>,
    bucket: DeviceId,
    trouble: Option<String>,
}

impl BucketTransport {
    /// The event loop may have ended.
    fn say(&self, word: BucketEvent) {
        drop(self.words.send(word));
    }
}

impl Drop for BucketTransport {
    fn drop(&mut self) {
        let trouble = self.trouble.take();
        self.say(BucketEvent::Down(self.bucket, trouble));
    }
}

impl Node {
    /// The bucket that has a vote in the household, or is to get one. [`Node::watch_household`]
    /// notifies of changes.
    pub fn bucket_voter(&self) -> Option<DeviceId> {
        self.published.bucket()
    }

    /// Shows the reason why the household's bucket cannot be asked.
    pub fn bucket_is_away(&self, bucket: DeviceId, trouble: String) {
        let words = self.words.clone();
        let trouble = Some(trouble);
        drop(BucketTransport {
            words,
            bucket,
            trouble,
        });
    }

    /// Carries this device's questions to the household's bucket, and its votes back, until an
    /// error occurs or the future is dropped.
    ///
    /// # Errors
    /// An error of the store, or of the data in it.
    pub async fn vote_for<R: Registers>(
        &self,
        bucket: DeviceId,
        registers: R,
    ) -> Result<(), VoteError<R::Error>> {
        let mut acceptor = Acceptor::new(bucket, registers);
        acceptor.is_there().await?;
        let (asked, mut questions) = mpsc::channel(QUESTIONS_MAX);
        let mut bucket_transport = BucketTransport {
            words: self.words.clone(),
            bucket,
            trouble: None,
        };
        bucket_transport.say(BucketEvent::Up(bucket, asked));
        loop {
            let question = tokio::select! {
                question = questions.recv() => question,
                () = sleep(IDLE) => match acceptor.is_there().await {
                    Ok(()) => continue,
                    Err(error) => {
                        bucket_transport.trouble = Some(error.to_string());
                        return Err(error);
                    }
                },
            };
            let Some(question) = question else {
                return Ok(());
            };
            for question in latest(question, &mut questions) {
                match acceptor.answer(&question).await {
                    Ok(Some(message)) => bucket_transport.say(BucketEvent::Said(bucket, message)),
                    Ok(None) => {}
                    Err(error) => {
                        bucket_transport.trouble = Some(error.to_string());
                        return Err(error);
                    }
                }
            }
        }
    }
}

/// The last waiting question about a vote and the last one of a read. Earlier questions are
/// obsolete or will be repeated.
fn latest(first: Question, more: &mut mpsc::Receiver<Question>) -> impl Iterator<Item = Question> {
    let mut vote = None;
    let mut read = None;
    let mut next = Some(first);
    while let Some(question) = next {
        match question.message {
            Message::Ask { .. } => read = Some(question),
            _ => vote = Some(question),
        }
        next = more.try_recv().ok();
    }
    vote.into_iter().chain(read)
}
