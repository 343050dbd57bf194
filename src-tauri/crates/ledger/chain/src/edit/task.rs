//! Edits about tasks: jobs that only one device of the household should do.
//! [`ChainState`](crate::ChainState) decides which claim wins.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;

use crate::id::Height;
use crate::wire::{Reader, WireError, Writer};

/// Maximum length of the name of a task, in bytes.
pub const TASK_NAME_BYTES_MAX: usize = 200;

/// Minimum term of a claim, in milliseconds.
pub const TERM_MS_MIN: u32 = 1_000;

/// Maximum term of a claim, in milliseconds: a day.
pub const TERM_MS_MAX: u32 = 86_400_000;

/// The name of a task: 1 to [`TASK_NAME_BYTES_MAX`] bytes without a meaning here.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TaskName(Arc<[u8]>);

impl TaskName {
    /// Creates a name from these bytes. They are copied, so that a name does not keep a whole block
    /// in memory.
    ///
    /// # Errors
    /// [`TaskLimit::Name`] if it is empty or too long.
    pub fn new(bytes: &[u8]) -> Result<Self, TaskLimit> {
        match bytes.len() {
            1..=TASK_NAME_BYTES_MAX => Ok(Self(Arc::from(bytes))),
            bytes => Err(TaskLimit::Name { bytes }),
        }
    }

    /// The name's bytes.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Writes the canonical form.
    pub(crate) fn encode(&self, to: &mut Writer) {
        to.blob(&self.0);
    }

    /// Reads the canonical form.
    pub(crate) fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let bytes = from.blob("a task's name", TASK_NAME_BYTES_MAX)?;
        Self::new(&bytes).map_err(|_| WireError::Unknown {
            what: "the length of a task's name",
            value: bytes.len() as u64,
        })
    }
}

impl fmt::Display for TaskName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match std::str::from_utf8(&self.0) {
            Ok(text) if !text.chars().any(char::is_control) => f.write_str(text),
            _ => write!(f, "{}", self.0.escape_ascii()),
        }
    }
}

/// How long a task is claimed: [`TERM_MS_MIN`] to [`TERM_MS_MAX`].
///
/// It is measured with the clocks of the proposers. So it should be longer than the clocks of a
/// household differ: minutes rather than seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term {
    ms: u32,
}

impl Term {
    /// Creates a term of `ms` milliseconds.
    ///
    /// # Errors
    /// [`TaskLimit::Term`] if it is outside the limits.
    pub fn from_ms(ms: u64) -> Result<Self, TaskLimit> {
        match u32::try_from(ms) {
            Ok(ms @ TERM_MS_MIN..=TERM_MS_MAX) => Ok(Self { ms }),
            _ => Err(TaskLimit::Term { ms }),
        }
    }

    /// The term in milliseconds.
    pub fn ms(self) -> u64 {
        self.ms.into()
    }

    /// Writes the canonical form.
    pub(crate) fn encode(self, to: &mut Writer) {
        to.u32(self.ms);
    }

    /// Reads the canonical form.
    pub(crate) fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let ms = from.u32("a claim's term")?;
        Self::from_ms(ms.into()).map_err(|_| WireError::Unknown {
            what: "a claim's term",
            value: ms.into(),
        })
    }
}

impl TryFrom<Duration> for Term {
    type Error = TaskLimit;

    fn try_from(time: Duration) -> Result<Self, TaskLimit> {
        Self::from_ms(u64::try_from(time.as_millis()).unwrap_or(u64::MAX))
    }
}

/// A task's name or term that is outside the limits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum TaskLimit {
    /// An empty or too long name.
    #[error("a task's name has {bytes} bytes; 1 to {TASK_NAME_BYTES_MAX} are allowed")]
    Name {
        /// Its length.
        bytes: usize,
    },
    /// A term that is too short or too long.
    #[error("a claim lasts {ms} ms; {TERM_MS_MIN} to {TERM_MS_MAX} are allowed")]
    Term {
        /// The term in milliseconds.
        ms: u64,
    },
}

/// An edit about a task.
#[derive(Clone, Debug, PartialEq, Eq, derive_more::Display)]
pub enum Task {
    /// The device wants to do the task.
    #[display("claims “{task}” for {} ms", term.ms)]
    Claim {
        /// The task.
        task: TaskName,
        /// How long no other device may start it.
        term: Term,
    },
    /// The device is still working on the task.
    #[display("renews “{task}”, claimed at {token}, for {} ms", term.ms)]
    Renew {
        /// The task.
        task: TaskName,
        /// The height of the block with the claim.
        token: Height,
        /// The new term from now on.
        term: Term,
    },
    /// The device has done the task.
    #[display("has done “{task}”, claimed at {token}")]
    Done {
        /// The task.
        task: TaskName,
        /// The height of the block with the claim.
        token: Height,
    },
}

impl Task {
    pub(super) fn encode(&self) -> Vec<u8> {
        let mut to = Writer::new();
        match self {
            Self::Claim { task, term } => {
                to.u8(1);
                task.encode(&mut to);
                term.encode(&mut to);
            }
            Self::Renew { task, token, term } => {
                to.u8(2);
                task.encode(&mut to);
                to.u64(*token);
                term.encode(&mut to);
            }
            Self::Done { task, token } => {
                to.u8(3);
                task.encode(&mut to);
                to.u64(*token);
            }
        }
        to.finish()
    }

    pub(super) fn decode(bytes: Bytes) -> Result<Self, WireError> {
        let mut from = Reader::new(bytes);
        let kind = from.u8("a task edit's kind")?;
        let task = TaskName::decode(&mut from)?;
        let edit = match kind {
            1 => Self::Claim {
                task,
                term: Term::decode(&mut from)?,
            },
            2 => Self::Renew {
                task,
                token: from.u64("a claim's token")?,
                term: Term::decode(&mut from)?,
            },
            3 => Self::Done {
                task,
                token: from.u64("a claim's token")?,
            },
            value => {
                return Err(WireError::Unknown {
                    what: "a task edit's kind",
                    value: value.into(),
                });
            }
        };
        from.end("a task edit")?;
        Ok(edit)
    }
}
