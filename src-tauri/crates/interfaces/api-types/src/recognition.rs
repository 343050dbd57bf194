//! The state of recognition, its switches, and what was recognised in a photo.

use kinfolio_library::catalog::people;
use kinfolio_library::recognition::download::{Download, DownloadProblem};
use kinfolio_library::recognition::{self, Pause};
use kinfolio_library::vision::{Job, VisionError};
use serde::{Deserialize, Serialize};

/// How far recognition is.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RecognitionStatus {
    /// Each kind of recognition.
    pub jobs: Vec<JobStatus>,
    /// Why this device analyses nothing at the moment.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub waiting_for: Option<WaitingFor>,
    /// The number of cores on which this device analyses at the moment. It is left out if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cores: Option<usize>,
    /// The folder for models that people add.
    pub folder: String,
    /// The models that this device lacks and can get.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub download: Option<ModelDownload>,
}

/// Models that this device lacks and can get.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ModelDownload {
    /// The kinds of recognition that need them.
    pub jobs: Vec<JobName>,
    /// Their size.
    pub bytes: u64,
    /// How much of that has arrived.
    pub bytes_done: u64,
    /// The servers that they would come from.
    pub hosts: Vec<String>,
    /// Whether the download is running, or waits to continue.
    pub running: bool,
    /// The device of the household that sends them at the moment.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub device: Option<String>,
    /// What went wrong last.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub problem: Option<DownloadProblemBody>,
}

/// Why models have not arrived.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DownloadProblemBody {
    /// The kind of problem.
    pub code: DownloadProblemCode,
    /// What happened and what to do, in English.
    pub detail: String,
    /// For `no_space`: how many bytes must be freed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bytes: Option<u64>,
}

/// A kind of problem with a download.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum DownloadProblemCode {
    /// The source cannot be reached, or the connection was cut. The download continues by itself.
    Interrupted,
    /// A file did not have its hash, and was deleted.
    Altered,
    /// The disk is too full.
    NoSpace,
    /// The folder for models cannot be written.
    Unwritable,
}

impl From<Download> for ModelDownload {
    fn from(download: Download) -> Self {
        let problem = |problem: DownloadProblem| {
            let (code, bytes) = match problem {
                DownloadProblem::Interrupted { .. } => (DownloadProblemCode::Interrupted, None),
                DownloadProblem::Altered { .. } => (DownloadProblemCode::Altered, None),
                DownloadProblem::NoSpace { bytes } => (DownloadProblemCode::NoSpace, Some(bytes)),
                DownloadProblem::Unwritable(_) => (DownloadProblemCode::Unwritable, None),
            };
            DownloadProblemBody {
                code,
                detail: problem.to_string(),
                bytes,
            }
        };
        Self {
            jobs: super::bodies(download.jobs),
            bytes: download.bytes,
            bytes_done: download.bytes_done,
            hosts: download.hosts,
            running: download.is_running,
            device: download.device,
            problem: download.problem.map(problem),
        }
    }
}

/// Why a device waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum WaitingFor {
    /// It runs on its battery.
    Battery,
    /// It is importing.
    Import,
}

impl From<Pause> for WaitingFor {
    fn from(pause: Pause) -> Self {
        match pause {
            Pause::Battery => Self::Battery,
            Pause::Import => Self::Import,
        }
    }
}

/// A kind of recognition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum JobName {
    /// Faces.
    Faces,
    /// Things.
    Things,
    /// Text in pictures.
    Text,
    /// Search by description. It is on while things are.
    Scenes,
}

impl From<Job> for JobName {
    fn from(job: Job) -> Self {
        match job {
            Job::Faces => Self::Faces,
            Job::Things => Self::Things,
            Job::Text => Self::Text,
            Job::Scenes => Self::Scenes,
        }
    }
}

/// How far one kind of recognition is.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct JobStatus {
    /// The kind.
    pub job: JobName,
    /// Whether it is switched on.
    pub enabled: bool,
    /// Pictures that any device has analysed.
    pub done: u64,
    /// All pictures. For faces and scenes, videos count too.
    pub total: u64,
    /// Pictures that this device has analysed since it started.
    pub processed_here: u64,
    /// About how long it takes until all are analysed. It is left out while that is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seconds_left: Option<u64>,
    /// Identifies this device's model.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub model: Option<String>,
    /// Why this device cannot do the job. It still shows what others have found.
    #[cfg_attr(feature = "openapi", schema(required = true))]
    pub problem: Option<ModelProblem>,
    /// Names of the devices that have another model.
    pub other_models: Vec<String>,
}

/// Why a device cannot do a job.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ModelProblem {
    /// The kind of problem.
    pub code: ModelProblemCode,
    /// What is wrong, in English.
    pub detail: String,
}

/// A kind of problem with models.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum ModelProblemCode {
    /// The models are not installed.
    NoModel,
    /// ONNX Runtime is not installed.
    NoRuntime,
    /// A file is damaged or unsuitable.
    Unusable,
}

impl From<recognition::JobStatus> for JobStatus {
    fn from(status: recognition::JobStatus) -> Self {
        let problem = |error: &VisionError| ModelProblem {
            code: match error {
                VisionError::NoModel => ModelProblemCode::NoModel,
                VisionError::NoRuntime => ModelProblemCode::NoRuntime,
                VisionError::Unusable { .. }
                | VisionError::Picture(_)
                | VisionError::FailsOnPicture(_) => ModelProblemCode::Unusable,
            },
            detail: error.to_string(),
        };
        Self {
            job: status.job.into(),
            enabled: status.is_on,
            done: status.done,
            total: status.total,
            processed_here: status.processed,
            seconds_left: status.time_left.map(|time| time.as_secs()),
            model: status.model.as_ref().ok().map(ToString::to_string),
            problem: status.model.as_ref().err().map(problem),
            other_models: status.other_models,
        }
    }
}

/// Switches kinds of recognition on or off. What is left out stays.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct RecognitionChange {
    /// Faces.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub faces: Option<bool>,
    /// Things, similar photos and search by description.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub things: Option<bool>,
    /// Text in pictures.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<bool>,
}

impl From<RecognitionChange> for people::RecognitionChange {
    fn from(change: RecognitionChange) -> Self {
        Self {
            faces: change.faces,
            things: change.things,
            text: change.text,
        }
    }
}

/// A thing in a picture.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ThingBody {
    /// The value for `thing:`.
    pub id: String,
    /// Its English name.
    pub en: String,
    /// Its German name.
    pub de: String,
}

/// How old a person was.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Age {
    /// Full years.
    pub years: u32,
    /// Full months beyond them.
    pub months: u32,
}
