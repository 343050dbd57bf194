//! Exports: their photos and progress.

use kinfolio_library::catalog::FileHash;
use kinfolio_library::export::{self, Job, JobState, Purpose, SendOptions};
use kinfolio_library::import::path_text;
use serde::{Deserialize, Serialize};

use crate::Problem;
use crate::search::AlternativeBody;

selection_body! {
    /// The photos to export, selected by ids or by a query. A query finds hidden photos only if it has `is:hidden`, or
    /// if it is empty and the format is not `jpeg`.
    pub struct ExportBody {
        /// Whether all files that belong to these photos are meant as well, such as the video of a Live Photo.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        pub group: bool,
        /// The target folder, created if missing: an absolute path, or a `file://` URL.
        pub to: String,
        /// Path of each file in that folder, with `{yyyy}`, `{mm}`, `{dd}`, `{name}`, `{stem}`, `{ext}`, `{id}`,
        /// `{album}` or `{folder}`; `{name}` by default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub template: Option<String>,
        /// Whether to write each photo's tags, caption and other details to an XMP file beside it.
        #[serde(default)]
        pub sidecars: bool,
        /// Whether the XMP file of a raw file is called `Nikon.xmp`, as Lightroom expects, instead of `Nikon.NEF.xmp`.
        #[serde(default)]
        pub adobe_names: bool,
        /// Whether to write these details into the copies of JPEG, PNG and WebP files. Other files get an XMP file.
        #[serde(default)]
        pub embed: bool,
        /// Has no effect: `embed` always corrects or removes the date, place and caption in EXIF and IPTC.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        pub update_exif: bool,
        /// Whether each written file gets the time of its photo; true by default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub file_times: Option<bool>,
        /// The value of `{album}`. By default it is an album that the query names, or else a photo's first one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub album: Option<String>,
        /// With `{album}`: whether a photo is written into each of its albums. By default it is, unless `album` or the
        /// query names an album.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub every_album: Option<bool>,
        /// The form of the files. By default, edited photos are JPEG and all others their originals.
        #[serde(default)]
        pub files: FormatBody,
    }
}

selection_body! {
    /// The photos to download, selected by ids or by a query. Hidden photos are treated as in an export.
    pub struct NewDownload {
        /// Whether all files that belong to these photos are meant as well, such as the video of a Live Photo.
        #[serde(default)]
        pub group: bool,
        /// The name of the ZIP without its ending; `Photos` by default.
        #[serde(default)]
        pub name: Option<String>,
        /// The form of the files, as in an export.
        #[serde(default)]
        pub files: FormatBody,
    }
}

/// A prepared download.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct DownloadBody {
    /// The path of the ZIP.
    pub url: String,
    /// The hidden files in it.
    pub hidden: u64,
    /// If the query matches no photo: the same query with similar names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub did_you_mean: Vec<AlternativeBody>,
}

/// The form of exported files.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, utoipa::IntoParams))]
#[serde(deny_unknown_fields)]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub struct FormatBody {
    /// `shown` by default.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", param(inline))]
    pub format: FormatName,
    /// With `jpeg`: the longest edge at most, in px; the full size by default.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", param(minimum = 1))]
    #[cfg_attr(feature = "openapi", schema(minimum = 1))]
    pub size: Option<u32>,
    /// With `jpeg`: whether the copies have the position.
    #[serde(default)]
    pub place: bool,
    /// With `jpeg`: whether the copies have the names of people.
    #[serde(default)]
    pub people: bool,
    /// Has no effect: with `jpeg`, every video gets a new container.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub clean_videos: bool,
}

/// Which photos become JPEG.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum FormatName {
    /// Those that were edited.
    #[default]
    Shown,
    /// None: the originals, even of edited photos.
    Originals,
    /// All pictures, with only their date, camera and caption. Videos keep only picture, sound and date.
    Jpeg,
}

impl TryFrom<FormatBody> for Purpose {
    type Error = Problem;

    fn try_from(
        FormatBody {
            format,
            size,
            place,
            people,
            ..
        }: FormatBody,
    ) -> Result<Self, Problem> {
        match (format, size) {
            (FormatName::Shown, None) => Ok(Self::Export),
            (FormatName::Originals, None) => Ok(Self::Originals),
            (FormatName::Jpeg, None | Some(1..)) => Ok(Self::Send(SendOptions {
                edge: size,
                place,
                people,
            })),
            _ => {
                let detail = "a size needs the format jpeg and at least 1 pixel: correct it, or leave it out";
                Err(Problem::bad_request("bad_size", detail))
            }
        }
    }
}

selection_body! {
    /// The photos to list, selected by ids or by a query. A query finds hidden photos only if it has `is:hidden`, or if
    /// it is empty and there is no limit.
    #[derive(Default)]
    pub struct ListBody {
        /// Whether files that belong together, such as a Live Photo and its video, are one photo.
        #[serde(default)]
        pub group: bool,
        /// Maximum number of photos; all by default.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub limit: Option<u64>,
        /// Whether to write `1,5;2` instead of `1.5,2`, as spreadsheets expect in countries with a decimal comma.
        #[serde(default)]
        pub decimal_comma: bool,
        /// The file to write, an absolute path. Only for the app's window and the socket `api.sock`. Without it, the
        /// list is the response.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pub to: Option<String>,
    }
}

/// All exports since the node started. Only the last twenty finished ones are kept.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Exports {
    /// Oldest first.
    pub exports: Vec<ExportJob>,
}

/// Progress of an export.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct ExportJob {
    /// Sixteen hex digits.
    pub id: String,
    /// Its current state.
    pub state: ExportState,
    /// Photos to export.
    pub found: u64,
    /// Of those, hidden ones.
    #[serde(default)]
    pub hidden: u64,
    /// Files that the query finds and that are left out, because they are hidden or may contain a hidden photo.
    #[serde(default)]
    pub hidden_left_out: u64,
    /// If the query matches no photo: the same query with similar names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub did_you_mean: Vec<AlternativeBody>,
    /// Processed photos: `exported + present + failed_count`.
    pub processed: u64,
    /// Originals written.
    pub exported: u64,
    /// Of those, edited photos that were written as JPEG instead.
    #[serde(default)]
    pub edited: u64,
    /// Originals that already existed intact in the folder.
    pub present: u64,
    /// XMP files of other programs, which are not overwritten.
    pub sidecars_left: u64,
    /// Copies with the details in them.
    #[serde(default)]
    pub embedded: u64,
    /// Photos that got an XMP file because the details could not be written into the copy.
    #[serde(default)]
    pub not_embedded: u64,
    /// XMP files that were damaged when they were imported. They are beside the new ones, with the ending `.damaged`.
    #[serde(default)]
    pub sidecars_damaged: u64,
    /// Number of photos that could not be read or written; `failed` may contain only some of them.
    pub failed_count: u64,
    /// The first ten thousand of those, each with the reason; in events, the last hundred of these.
    pub failed: Vec<NotExported>,
    /// Photos whose copies are not quite as asked for, such as under another name. The same limits apply.
    #[serde(default)]
    pub warned: Vec<NotExported>,
    /// Bytes of originals written.
    pub bytes: u64,
    /// Seconds since the start, or the total duration.
    pub seconds: f64,
    /// The name of the photo that was started last.
    pub current: Option<String>,
    /// The reason, if it failed.
    pub error: Option<String>,
    /// The stable code of that error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The target folder.
    pub to: String,
}

/// The state of an export.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum ExportState {
    /// Some photos are not processed yet.
    Running,
    /// All photos are processed.
    Done,
    /// Cancelled by the user; files already written stay.
    Cancelled,
    /// Stopped by an error; files already written stay.
    Failed,
}

/// A photo that was not exported, or not as asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct NotExported {
    /// Its id.
    pub id: String,
    /// Its file name, or its id if there is no such photo.
    pub name: String,
    /// The reason.
    pub reason: String,
    /// The stable code of the error.
    #[serde(default)]
    pub code: String,
}

impl From<&Job> for ExportJob {
    fn from(job: &Job) -> Self {
        Self {
            id: job.id.to_string(),
            state: match job.state {
                JobState::Running => ExportState::Running,
                JobState::Done => ExportState::Done,
                JobState::Cancelled => ExportState::Cancelled,
                JobState::Failed => ExportState::Failed,
            },
            found: job.found,
            hidden: job.hidden.included,
            hidden_left_out: job.hidden.left_out,
            did_you_mean: crate::bodies(job.near_misses.clone()),
            processed: job.processed(),
            exported: job.exported,
            present: job.present,
            edited: job.edited,
            sidecars_left: job.sidecars_left,
            embedded: job.embedded,
            not_embedded: job.not_embedded,
            sidecars_damaged: job.sidecars_damaged,
            failed_count: job.failed_count,
            failed: job.failed.iter().map(NotExported::from).collect(),
            warned: job.warned.iter().map(NotExported::from).collect(),
            bytes: job.bytes,
            seconds: job.seconds,
            current: job.current.clone(),
            error: job.error.clone(),
            code: job.error_code.map(str::to_owned),
            to: path_text::write(&job.to),
        }
    }
}

impl From<&export::Failed> for NotExported {
    fn from(failed: &export::Failed) -> Self {
        Self {
            id: failed.id.to_string(),
            name: failed.name.clone(),
            reason: failed.reason.clone(),
            code: failed.code.to_owned(),
        }
    }
}
