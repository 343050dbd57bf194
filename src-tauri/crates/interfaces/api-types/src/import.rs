//! Imports: their sources and progress.

use std::collections::HashSet;

use kinfolio_library::catalog::View;
use kinfolio_library::file_list::FileList;
use kinfolio_library::import::{Job, JobState, Remark, path_text};
use kinfolio_library::messages::{Message, REMARKS_ON_HIDDEN, united};
use serde::{Deserialize, Serialize};

use super::said::SaidBody;

/// What to import.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct ImportBody {
    /// Absolute paths of files and folders, or `file://` URLs. The URLs are percent-encoded, so they can contain any
    /// bytes.
    pub paths: Vec<String>,
    /// Tags for every photo that is added.
    #[serde(default)]
    pub tags: Vec<String>,
    /// Albums for every photo, including photos that are already in the library.
    #[serde(default)]
    pub albums: Vec<String>,
    /// Whether files that are only in OneDrive or iCloud are downloaded. Otherwise they are rejected.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// Whether archives of photos are unpacked; true by default. Those of a Google Takeout always are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unpack: Option<bool>,
    /// Whether the files stay where they are, as this device's originals. They do not count as copies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub in_place: bool,
    /// An Immich server to copy photos from, in place of `paths`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub immich: Option<ImmichSource>,
}

/// How much room an import needs if all its files are new, and how much there is.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ImportRoom {
    /// The number of files.
    pub files: u64,
    /// Bytes for copies and previews.
    pub needed: u64,
    /// Bytes if the files are left in place.
    pub needed_in_place: u64,
    /// False if there are more files than could be counted in five seconds.
    pub complete: bool,
    /// Free bytes on the library's disk.
    pub free: u64,
    /// The backups of Kinfolio that the paths contain or are parts of, as far as they were found in that time.
    #[serde(default)]
    pub backups: Vec<FoundBackup>,
}

/// A backup of Kinfolio among the files to import.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct FoundBackup {
    /// Its folder.
    pub path: String,
    /// If true, no import takes its files, and they are not counted.
    pub encrypted: bool,
}

/// An account on an Immich server.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct ImmichSource {
    /// Such as `http://nas.local:2283`.
    pub address: String,
    /// An API key that may read and download. It is not stored.
    pub key: String,
}

/// All imports since the node started.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Imports {
    /// Oldest first.
    pub imports: Vec<ImportJob>,
}

/// Progress of an import.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ImportJob {
    /// Sixteen hex digits.
    pub id: String,
    /// Its current state.
    pub state: ImportState,
    /// Whether it leaves files in place.
    #[serde(default)]
    pub in_place: bool,
    /// Files found so far.
    pub found: u64,
    /// Processed files: `added + duplicate + left_out_count + rejected_count`.
    pub processed: u64,
    /// Photos added.
    pub added: u64,
    /// Once it is over: how many of those are new versions of photos that were there.
    #[serde(default)]
    pub versions: u64,
    /// Once it is over: how many of the others belong to another file, such as the video of a Live Photo.
    #[serde(default)]
    pub parts: u64,
    /// How many of the rest are no photos or videos.
    #[serde(default)]
    pub other_files: u64,
    /// While all files are stored but some previews are missing: how many photos lacked them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub previews: Option<u64>,
    /// How many of those are done.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub previews_done: Option<u64>,
    /// Files that are already in the library.
    pub duplicate: u64,
    /// How many of the duplicates have photos in the trash, which stay there.
    pub trashed: u64,
    /// How many of the duplicates had no original on any device; their originals are restored.
    pub returned: u64,
    /// How many of the duplicates were damaged on this device; their originals are repaired.
    #[serde(default)]
    pub mended: u64,
    /// How many of the duplicates supplied details, for example a caption or a place, that their photos lacked or
    /// that were only estimated.
    #[serde(default)]
    pub completed: u64,
    /// How many of the duplicates have details that differ from their photos'. The photos keep their own.
    #[serde(default)]
    pub differing_count: u64,
    /// The first thousand of those, each with its differing details; empty in events.
    #[serde(default)]
    pub differing: Vec<Rejected>,
    /// Files that were found but not imported, because the import was cancelled.
    pub left: u64,
    /// Number of rejected files; `rejected` has the first thousand.
    pub rejected_count: u64,
    /// Files that could not be imported, each with the reason.
    pub rejected: Vec<Rejected>,
    /// Number of files that were left out on purpose, or only read with their photos.
    #[serde(default)]
    pub left_out_count: u64,
    /// The first thousand of those, each with the reason. Empty without the scope `admin`.
    #[serde(default)]
    pub left_out: Vec<Rejected>,
    /// Number of rejected files that `download` would import.
    #[serde(default)]
    pub online_only: u64,
    /// Number of files that were imported although some of their metadata could not be read.
    pub warned_count: u64,
    /// The first thousand of those, each with the problem; empty in events.
    pub warned: Vec<Rejected>,
    /// Processed bytes.
    pub bytes: u64,
    /// Seconds since the start, or the total duration.
    pub seconds: f64,
    /// The last processed file.
    pub current: Option<String>,
    /// The reason, if it failed.
    pub error: Option<String>,
    /// Stable name of the kind of failure, if it failed.
    pub code: Option<String>,
    /// Ids of the added photos once it is done; empty in events.
    pub ids: Vec<String>,
    /// The imported paths.
    pub paths: Vec<String>,
    /// Cards, disks and folders that were removed. While there are any, the import waits, and continues by itself
    /// once one is connected again. Deleting the import cancels it. Its state stays `scanning` or `running`.
    #[serde(default)]
    pub waiting_for: Vec<String>,
    /// Messages about the whole import.
    #[serde(default)]
    pub notes: Vec<Note>,
}

/// A message about an import.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Note {
    /// In English.
    pub text: String,
    /// The same message for translation.
    pub said: SaidBody,
}

/// The state of an import.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum ImportState {
    /// Searching for files; those already found are being imported.
    Scanning,
    /// All files are found, but not all are imported.
    Running,
    /// All files are processed.
    Done,
    /// Cancelled by the user; photos already added stay.
    Cancelled,
    /// Stopped by an error; photos already added stay.
    Failed,
}

impl ImportState {
    /// Whether the import has ended.
    pub fn is_over(self) -> bool {
        matches!(self, Self::Done | Self::Cancelled | Self::Failed)
    }
}

/// Files, each with the messages about it.
fn named<'r>(remarks: impl IntoIterator<Item = &'r Remark>) -> Vec<Rejected> {
    let remarks = remarks.into_iter();
    remarks
        .map(|remark| Rejected::new(&remark.path, &remark.messages))
        .collect()
}

/// What the name of a photo shares with those of its sidecars: `IMG_1` for `Photos/IMG_1.JPG.json`.
fn stem(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    name.split('.').next().unwrap_or(name)
}

/// A file that could not be imported, or has a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Rejected {
    /// Its path; bytes that are not UTF-8 are escaped.
    pub path: String,
    /// The reason or problem.
    pub reason: String,
    /// The same as separate messages, for translation.
    pub said: Vec<SaidBody>,
}

impl ImportJob {
    /// Converts what a caller may know of a job. Only admins get the paths of files that were left out, which can name
    /// anything on the disk, and the paths that may turn out to be those of hidden photos.
    pub fn shown_to(job: &Job, view: &View, is_admin: bool) -> Self {
        let mut body = Self::new(job);
        if view.withholds_any().unwrap_or(true) {
            body.leave_out_hidden(job, view);
        }
        if is_admin {
            return body;
        }
        body.left_out.clear();
        // Nobody knows yet whether a running import brings hidden photos.
        let may_name_purged = view.has_purged_any().unwrap_or(true);
        if !body.state.is_over() || view.withholds_any().unwrap_or(true) || may_name_purged {
            (body.differing, body.rejected, body.warned) = Default::default();
            (body.current, body.paths, body.waiting_for, body.notes) = Default::default();
        }
        body
    }

    /// Takes out the photos that `view` withholds, and whatever names them. The counts stay, because people compare
    /// them with their card.
    fn leave_out_hidden(&mut self, job: &Job, view: &View) {
        let ids = view
            .shown_among(job.ids.iter().copied())
            .unwrap_or_default();
        self.ids = ids.iter().map(ToString::to_string).collect();

        let is_shown = |remark: &&Remark| matches!(view.withholds(&remark.photo), Ok(false));
        self.differing = named(job.differing.iter().filter(is_shown));
        self.warned = named(job.warned.iter().filter(is_shown));
        if self.differing.len() + self.warned.len() < job.differing.len() + job.warned.len() {
            self.notes.push(Note::new(&REMARKS_ON_HIDDEN.into()));
        }

        let shown = HashSet::<_>::from_iter(&ids);
        let hidden = Vec::from_iter(job.ids.iter().copied().filter(|id| !shown.contains(id)));
        let hidden = view
            .clone()
            .with_hidden()
            .photos(&hidden)
            .unwrap_or_default();
        let mut stems = HashSet::<_>::from_iter(hidden.iter().map(|photo| stem(&photo.name)));
        let remarks = job.differing.iter().chain(&job.warned);
        stems.extend(
            remarks
                .filter(|remark| !is_shown(remark))
                .map(|remark| stem(&remark.path)),
        );
        self.left_out
            .retain(|file| !stems.contains(stem(&file.path)));
        self.paths.retain(|path| !stems.contains(stem(path)));
    }

    /// Converts the whole job.
    pub fn new(job: &Job) -> Self {
        Self {
            id: job.id.to_string(),
            state: job.state.into(),
            in_place: job.in_place,
            found: job.found,
            processed: job.processed(),
            added: job.added,
            versions: job.versions,
            parts: job.parts,
            other_files: job.other_files,
            previews: job.previews.map(|progress| progress.of),
            previews_done: job.previews.map(|progress| progress.done),
            duplicate: job.duplicate,
            trashed: job.trashed,
            returned: job.returned,
            mended: job.repaired,
            completed: job.completed,
            differing_count: job.differing_count,
            differing: named(&job.differing),
            left: job.left,
            online_only: job.online_only,
            rejected_count: job.rejected.count(),
            rejected: Rejected::first_of(&job.rejected),
            left_out_count: job.left_out.count(),
            left_out: Rejected::first_of(&job.left_out),
            warned_count: job.warned_count,
            warned: named(&job.warned),
            bytes: job.bytes,
            seconds: job.seconds,
            current: job.current.clone(),
            error: job.error.clone(),
            code: job.error_code.map(str::to_owned),
            ids: job.ids.iter().map(ToString::to_string).collect(),
            paths: job
                .paths
                .iter()
                .map(|path| path_text::write(path))
                .collect(),
            waiting_for: job
                .waiting_for
                .iter()
                .map(|path| path_text::write(path))
                .collect(),
            notes: job.notes.iter().map(Note::new).collect(),
        }
    }
}

impl Note {
    fn new(said: &Message) -> Self {
        Self {
            text: said.to_string(),
            said: said.into(),
        }
    }
}

impl Rejected {
    /// The first files of a list.
    pub fn first_of(list: &FileList) -> Vec<Self> {
        list.first()
            .iter()
            .map(|(path, reason)| Self::new(path, std::slice::from_ref(reason)))
            .collect()
    }

    /// A file with the reasons why it is listed.
    pub fn new(path: &str, reasons: &[Message]) -> Self {
        Self {
            path: path.to_owned(),
            reason: united(reasons).unwrap_or_default(),
            said: reasons.iter().map(Into::into).collect(),
        }
    }
}

impl From<JobState> for ImportState {
    fn from(state: JobState) -> Self {
        match state {
            JobState::Scanning => Self::Scanning,
            JobState::Running => Self::Running,
            JobState::Done => Self::Done,
            JobState::Cancelled => Self::Cancelled,
            JobState::Failed => Self::Failed,
        }
    }
}
