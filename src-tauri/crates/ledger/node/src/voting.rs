//! Carries the engine's questions to the household's backup, and the backup's votes back to the event loop.
//!
//! The backup feature calls [`Node::vote_for`] with an implementation of [`Registers`], so this module does not know
//! whether the backup is a folder or a cloud. That call runs outside the event loop, which therefore never waits for a
//! cloud. `acceptor` works out each vote, and `engine/backup_vote.rs` decides when to ask.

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

/// How often the backup is checked while there are no questions for it.
const IDLE: Duration = Duration::from_secs(60);

/// Maximum number of waiting questions. Each device repeats its question until it is answered.
const QUESTIONS_MAX: usize = 16;

/// The storage for the backup's votes: objects that change only by compare-and-swap and are never deleted, beside the
/// blocks of the ledger. Every reader sees a write as soon as it is complete.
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

    /// Replaces a register's contents if they still have the version `expected` (`None`: if it was never written).
    /// Returns the new version, or `None` if they differ. After an error the contents may have been replaced, or may
    /// still be replaced later.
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

/// Why the backup has not voted.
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

/// What [`Node::vote_for`] reports to the event loop about the backup with this id.
pub(crate) enum BackupEvent {
    /// The backup can be asked through this channel.
    Up(DeviceId, mpsc::Sender<Question>),
    /// The backup has answered a question.
    Answered(DeviceId, Message<Ledger>),
    /// The backup can no longer be asked, with the reason if there is one.
    Down(DeviceId, Option<String>),
}

/// The event loop's end of the channels to and from [`Node::vote_for`].
pub(crate) struct BackupChannel {
    events: mpsc::UnboundedReceiver<BackupEvent>,
    /// The backup's id and the channel for questions, while it can be asked.
    serving: Option<(DeviceId, mpsc::Sender<Question>)>,
}

impl BackupChannel {
    pub(crate) fn new() -> (mpsc::UnboundedSender<BackupEvent>, Self) {
        let (sender, events) = mpsc::unbounded_channel();
        let serving = None;
        (sender, Self { events, serving })
    }

    /// The next event. Never returns if there can be no more.
    pub(crate) async fn next(&mut self) -> BackupEvent {
        match self.events.recv().await {
            Some(event) => event,
            None => std::future::pending().await,
        }
    }

    /// Notes whether the backup can be asked, and returns the event for the engine.
    pub(crate) fn translate(&mut self, event: BackupEvent) -> Event {
        match event {
            BackupEvent::Up(backup, questions) => {
                self.serving = Some((backup, questions));
                Event::BucketUp(backup)
            }
            BackupEvent::Answered(backup, message) => Event::BucketSaid(backup, message),
            BackupEvent::Down(backup, trouble) => {
                self.serving = None;
                Event::BucketDown(backup, trouble)
            }
        }
    }

    /// The backup that can be asked.
    pub(crate) fn up(&self) -> Option<DeviceId> {
        self.serving.as_ref().map(|(backup, _)| *backup)
    }

    /// Sends a question. If the queue is full, the question is lost, as any message may be.
    pub(crate) fn ask(&self, question: Question) {
        if let Some((_, questions)) = &self.serving {
            drop(questions.try_send(question));
        }
    }
}

/// Sends events to the event loop, and reports the backup as down when it is dropped. So the engine stops counting on
/// the backup even if the future of [`Node::vote_for`] is cancelled.
struct BackupReporter {
    events: mpsc::UnboundedSender<BackupEvent>,
    backup: DeviceId,
    trouble: Option<String>,
}

impl BackupReporter {
    /// Sends an event. It is dropped if the event loop has ended.
    fn report(&self, event: BackupEvent) {
        drop(self.events.send(event));
    }
}

impl Drop for BackupReporter {
    fn drop(&mut self) {
        let trouble = self.trouble.take();
        self.report(BackupEvent::Down(self.backup, trouble));
    }
}

impl Node {
    /// The backup that has a vote in the household, or is to get one. [`Node::watch_household`] notifies of changes.
    pub fn bucket_voter(&self) -> Option<DeviceId> {
        self.published.backup_voter()
    }

    /// Reports that the household's backup cannot be asked for its vote. The status shows `trouble` as the reason.
    pub fn bucket_is_away(&self, backup: DeviceId, trouble: String) {
        let events = self.backup_events.clone();
        let trouble = Some(trouble);
        // Dropping the reporter sends the event.
        drop(BackupReporter {
            events,
            backup,
            trouble,
        });
    }

    /// Carries this device's questions to the household's backup, and its votes back, until an error occurs or the
    /// future is dropped.
    ///
    /// # Errors
    /// An error of the store, or of the data in it.
    pub async fn vote_for<R: Registers>(
        &self,
        backup: DeviceId,
        registers: R,
    ) -> Result<(), VoteError<R::Error>> {
        let mut acceptor = Acceptor::new(backup, registers);
        acceptor.is_there().await?;
        let (question_sender, mut questions) = mpsc::channel(QUESTIONS_MAX);
        let mut reporter = BackupReporter {
            events: self.backup_events.clone(),
            backup,
            trouble: None,
        };
        reporter.report(BackupEvent::Up(backup, question_sender));
        loop {
            let question = tokio::select! {
                question = questions.recv() => question,
                () = sleep(IDLE) => match acceptor.is_there().await {
                    Ok(()) => continue,
                    Err(error) => {
                        reporter.trouble = Some(error.to_string());
                        return Err(error);
                    }
                },
            };
            let Some(question) = question else {
                return Ok(());
            };
            for question in latest_questions(question, &mut questions) {
                match acceptor.answer(&question).await {
                    Ok(Some(message)) => reporter.report(BackupEvent::Answered(backup, message)),
                    Ok(None) => {}
                    Err(error) => {
                        reporter.trouble = Some(error.to_string());
                        return Err(error);
                    }
                }
            }
        }
    }
}

/// Empties the queue, and returns only the last question about a vote and the last question of a read. Earlier
/// questions are obsolete or will be repeated.
fn latest_questions(
    first: Question,
    more: &mut mpsc::Receiver<Question>,
) -> impl Iterator<Item = Question> {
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
