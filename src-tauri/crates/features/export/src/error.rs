//! The errors of exports: why an export cannot start, and why a photo cannot be exported. The variants that are marked
//! as warnings describe a copy that was written, but not quite as asked for.

use std::io;
use std::path::PathBuf;

use kinfolio_core::error::{Code, FeatureError};
use kinfolio_messages::{Message, MessageText};

use crate::ExportId;
use crate::messages::FOLDER_MISSING;
use crate::template::ParseTemplateError;

/// Why an export failed.
#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    /// A folder that is kept up to date is not there, or the file in it that lists what this device has exported there
    /// (`updated/own_files.rs`) is missing or was changed.
    #[error("{}", FOLDER_MISSING.with("path", .0.display()))]
    FolderMissing(PathBuf),
    /// A folder that is kept up to date, or a file in it, was not touched, for this reason.
    #[error("{}", .1.with("path", .0.display()))]
    LeftAlone(PathBuf, MessageText),
    /// No export has this id.
    #[error("there is no export with the id {id}: start it again")]
    Unknown {
        /// The requested id.
        id: ExportId,
    },
    /// The target folder does not exist and cannot be created.
    #[error("cannot create {path} ({source}): choose another folder")]
    Folder {
        /// The folder.
        path: PathBuf,
        /// The system's error.
        source: io::Error,
    },
    /// The target folder is on another disk than at the start of the export.
    #[error(
        "{path} is on another disk than when this export began: connect the first disk again and repeat the export"
    )]
    OtherDisk {
        /// The folder.
        path: PathBuf,
    },
    /// A video has to be rewritten to remove its metadata, and ffmpeg is not installed.
    #[error(
        "this video may contain its place, and ffmpeg is needed to remove it: install ffmpeg, or export the original"
    )]
    NoFfmpeg,
    /// ffmpeg has failed, for this reason.
    #[error(
        "no copy of this video can be made ({0}): export the original, which may contain its place"
    )]
    VideoNotCopied(String),
    /// A picture cannot be drawn, for this reason.
    #[error("no JPEG copy of this photo can be made ({0}): export the original")]
    NotDrawn(String),
    /// A file is no photo or video, so Kinfolio cannot remove a place or names from it.
    #[error(
        "this file is not a photo or a video, and may contain a place or names: export the original if you need it"
    )]
    UnknownContent,
    /// The target's file system cannot store a file of this size.
    #[error(
        "this file is too large for the disk, as files above 4 GB are for FAT: use a disk with exFAT or NTFS"
    )]
    TooLargeForDisk,
    /// The token or link of a download was revoked or has expired while it ran.
    #[error("your access ended during the download: ask the person who shared the photos")]
    AccessEnded,
    /// A warning: a copy has fewer pixels than were asked for.
    #[error(
        "this raw file's copy has only {width} × {height} pixels, like the JPEG in it: use the original for more"
    )]
    Smaller {
        /// The copy's width.
        width: u32,
        /// Its height.
        height: u32,
    },
    /// A warning: the original is animated or has several pages, and the JPEG copy has only the first.
    #[error("the copy has only the first frame or page: use the original for the others")]
    FirstFrame,
    /// A warning: the version that is shown is lost or out of reach, so another version was exported.
    #[error(
        "another version of it was exported, because the one that is shown cannot be read: connect its disk or start its PC, and export again"
    )]
    OtherVersion,
    /// A warning: a sidecar was not written, because another program has written or changed the file at its path.
    #[error(
        "its XMP file was changed or is from another program, and stays: delete it to get a new one"
    )]
    SidecarLeft,
    /// A warning: a copy got this name instead of its own.
    #[error(
        "its original, a changed copy or another file has this name there, and stays: look for the copy under {0}"
    )]
    NameTaken(String),
    /// A warning: a copy has another time than the photo.
    #[error(
        "the disk cannot give a file this date, as FAT cannot before 1980: use another disk to sort by file time"
    )]
    TimeNotSet,
    /// A warning: the EXIF of a copy could not be corrected, and still has the old date, place or caption.
    #[error(
        "the corrected date, place or caption is only in the XMP file beside it: use Share or --jpeg for other people"
    )]
    ExifNotUpdated,
    /// The template for the paths is not valid.
    #[error("the template is not valid: {0}")]
    Template(#[from] ParseTemplateError),
}

impl FeatureError for ExportError {
    fn said(&self) -> Option<Message> {
        match self {
            Self::FolderMissing(path) => Some(FOLDER_MISSING.with("path", path.display())),
            Self::LeftAlone(path, why) => Some(why.with("path", path.display())),
            _ => None,
        }
    }

    fn code(&self) -> Code {
        match self {
            Self::Unknown { .. } => Code::NotFound("export_unknown"),
            Self::Folder { .. }
            | Self::FolderMissing(_)
            | Self::LeftAlone(..)
            | Self::OtherDisk { .. } => Code::Conflict("export_folder"),
            Self::NoFfmpeg => Code::Conflict("copy_needs_ffmpeg"),
            Self::VideoNotCopied(_) => Code::Conflict("video_not_copied"),
            Self::NotDrawn(_) => Code::NotFound("no_preview"),
            Self::UnknownContent => Code::Conflict("unknown_content"),
            Self::TooLargeForDisk => Code::Conflict("too_large_for_disk"),
            Self::AccessEnded => Code::Conflict("access_ended"),
            Self::Smaller { .. } => Code::Conflict("copy_smaller"),
            Self::NameTaken(_) => Code::Conflict("copy_renamed"),
            Self::FirstFrame => Code::Conflict("copy_first_frame"),
            Self::OtherVersion => Code::Conflict("other_version"),
            Self::SidecarLeft => Code::Conflict("sidecar_left"),
            Self::TimeNotSet => Code::Conflict("time_not_set"),
            Self::ExifNotUpdated => Code::Conflict("exif_not_updated"),
            Self::Template(_) => Code::BadInput("bad_template"),
        }
    }
}
