//! Errors of commands, with their messages and exit codes.

use std::io;
use std::path::PathBuf;

use kinfolio_api_types::Problem;
use kinfolio_library::LibraryError;
use kinfolio_library::node::{KeyError, NodeError};
use kinfolio_library::sample::SampleError;

/// Exit code for a failed command.
const FAILED: u8 = 1;

/// Exit code for wrong usage.
const WRONG_USAGE: u8 = 2;

/// Exit code for a command that did only part of its work.
pub(crate) const PARTLY_DONE: u8 = 3;

/// Why a command failed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Failure {
    /// The async runtime did not start.
    #[error("cannot start: {0}")]
    Runtime(io::Error),
    /// Neither the user nor the platform specifies a library folder.
    #[error(
        "this platform has no default data folder: give the library's folder with --data DIR or KINFOLIO_DATA"
    )]
    NoDataFolder,
    /// An empty argument, which would select every photo.
    #[error(
        "no photos are selected: give photo ids or a query; `-is:trashed` selects every photo that is not in \
        the trash"
    )]
    NoPhotos,
    /// Both ids and a query were given.
    #[error("photo ids and file names cannot be combined with a query: use one or the other")]
    MixedPhotos,
    /// An argument looks like a file name, but no photo has it.
    #[error("{0}")]
    NoSuchName(String),
    /// The models have not arrived. The text says why.
    #[error("{0}")]
    NoDownload(String),
    /// The upload of a link has failed. The text says why.
    #[error("{0}")]
    NoLink(String),
    /// The user declined the confirmation.
    #[error("nothing was changed")]
    NotAgreed,
    /// The change needs a confirmation, and nobody can be asked.
    #[error("nothing was changed: to go ahead, repeat the command with --yes")]
    NeedsYes,
    /// This many ids are not those of held changes.
    #[error("no change waits under {0} of these ids: `kinfolio held` lists those that do")]
    NotHeld(u64),
    /// The library returned an error.
    #[error(transparent)]
    Library(#[from] LibraryError),
    /// The file with the recovery key cannot be read.
    #[error("cannot read the recovery key from {path} ({source}): check the path")]
    KeyUnread { path: String, source: io::Error },
    /// The file with the invitation cannot be read.
    #[error(
        "cannot read the invitation from {from} ({source}): check that this account may read it, and that it holds the output of `kinfolio invite`"
    )]
    InvitationUnread { from: String, source: io::Error },
    /// A server cannot join with the invitation in its file.
    #[error("cannot join with the invitation in {path}: {source}")]
    CannotJoin {
        path: PathBuf,
        source: Box<LibraryError>,
    },
    /// There is no folder for the record of the last run.
    #[error(
        "there is no folder for the record of this device's last run, because this account has no home folder: set \
        XDG_STATE_HOME to a writable folder beside the library that is kept between runs"
    )]
    NoStateFolder,
    /// The file does not contain a recovery key.
    #[error(transparent)]
    BadKey(KeyError),
    /// No device, or more than one, matches.
    #[error("{0}")]
    WhichDevice(String),
    /// There is no usable certificate.
    #[error(transparent)]
    Tls(#[from] kinfolio_http_server::tls::TlsError),
    /// The settings for OpenTelemetry are not valid.
    #[error(transparent)]
    Telemetry(#[from] kinfolio_monitoring::telemetry::TelemetryError),
    /// A sign-in code is only in the memory of a node.
    #[error("a sign-in code needs a running node: start `kinfolio serve` first")]
    NotServing,
    /// Background work runs only in a node.
    #[error(
        "no work is waiting, because Kinfolio is not running: start the app or `kinfolio serve` first"
    )]
    NothingWaits,
    /// No password was typed.
    #[error("{0}")]
    NoPassword(String),
    /// The API returned an error.
    #[error("{}", .0.detail)]
    Api(Box<Problem>),
    /// The query has a syntax error; shown with its position.
    #[error("{}", .problem.detail)]
    BadQuery {
        query: String,
        problem: Box<Problem>,
    },
    /// The node stopped during a request.
    #[error(
        "Kinfolio stopped answering at {path} ({detail}): start it again, and check whether the command took effect"
    )]
    NodeGone { path: PathBuf, detail: String },
    /// A node runs but cannot be reached.
    #[error("Kinfolio runs but cannot be reached at {path} ({source}): restart it")]
    NodeUnreachable { path: PathBuf, source: io::Error },
    /// The node that owns the library has another version than this command.
    #[error(
        "Kinfolio {running} is running, but this command is Kinfolio {own}: restart the app or `kinfolio serve` with \
        the same version, then try again",
        own = env!("CARGO_PKG_VERSION")
    )]
    OtherVersion { running: String },
    /// The API returned an invalid response.
    #[error(
        "the running Kinfolio sent an unexpected answer ({detail}): restart it, then try again"
    )]
    NotUnderstood { detail: String },
    /// A path to import or check does not exist.
    #[error("cannot read {path} ({source}): check the path")]
    BadPath { path: String, source: io::Error },
    /// No folder in place has a name, or several have it.
    #[error(
        "{count} folders in place are called “{name}” on this device: give the id that `kinfolio in-place` lists"
    )]
    WhichFolder { name: String, count: usize },
    /// Files could not be written into a folder in place, or its copies not be deleted.
    #[error(
        "the work for {path} is not finished: {reason}. Kinfolio goes on writing files while the app or `kinfolio serve` runs, and `kinfolio in-place` shows what is left"
    )]
    FolderUnfinished { path: String, reason: String },
    /// Cannot listen on the address.
    #[error("cannot listen on {address}: {source}; choose another address with {option} ADDR")]
    CannotListen {
        address: String,
        option: &'static str,
        source: io::Error,
    },
    /// A benchmark cannot continue.
    #[error("the benchmark stopped: {0}")]
    Bench(String),
    /// A node of a benchmark failed.
    #[error("a node of the benchmark stopped: {0}")]
    Node(#[from] NodeError),
    /// An operation on a file or socket of the library failed.
    #[error("cannot {doing} {path}: {source}")]
    Io {
        doing: &'static str,
        path: PathBuf,
        source: io::Error,
    },
    /// The import ended early.
    #[error("the import stopped: {reason}")]
    ImportStopped { reason: String },
    /// The export ended early.
    #[error("the export stopped: {reason}")]
    ExportStopped { reason: String },
    /// Writing to stdout failed.
    #[error("cannot print: {0}")]
    Print(io::Error),
    /// The sample photos could not be generated.
    #[error(transparent)]
    Sample(#[from] SampleError),
}

pub(crate) type Result<T, E = Failure> = std::result::Result<T, E>;

impl Failure {
    pub(crate) fn not_understood<E: std::error::Error>(error: E) -> Self {
        let detail = error.to_string();
        Self::NotUnderstood { detail }
    }

    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::BadQuery { .. } | Self::BadPath { .. } => WRONG_USAGE,
            Self::NoPhotos | Self::MixedPhotos | Self::WhichFolder { .. } => WRONG_USAGE,
            Self::Api(problem) if matches!(problem.status, 400 | 422) => WRONG_USAGE,
            Self::Library(LibraryError::BadName { .. }) => WRONG_USAGE,
            Self::BadKey(_) | Self::KeyUnread { .. } => WRONG_USAGE,
            _ => FAILED,
        }
    }
}
