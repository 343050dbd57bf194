//! `kinfolio export`: starts an export job and reports its progress until it ends.

mod updated;

use std::path::Path;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use kinfolio_api_types::export::{
    ExportBody, ExportJob, ExportState, FormatBody, FormatName, NotExported,
};
use kinfolio_api_types::search::AlternativeBody;
use kinfolio_library::export::TEMPLATE;
use kinfolio_library::export::Template;
use kinfolio_library::export::updated::BY_DATE;
use kinfolio_library::import::path_text;
use serde::Serialize;

use super::chosen::{NameMatch, PhotoSelection, chosen};
use super::search::{did_you_mean, with_query};
use crate::api::Api;
use crate::arguments::query;
use crate::failure::{Failure, PARTLY_DONE, Result};
use crate::job::watched;
use crate::output::{Output, counted, grouped, print_error, push_line, safe};

#[derive(Debug, Args)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "they are the flags of a command"
)]
pub(crate) struct ExportArgs {
    /// Photo ids or file names, or one query [default: every photo that is not in the trash]
    #[arg(value_name = "QUERY-or-ID", value_parser = query)]
    pub(crate) photos: Vec<String>,
    /// Folder to write them to; created if missing
    #[arg(long, value_name = "DIR")]
    pub(crate) to: PathBuf,
    /// Path of each file in that folder, with {yyyy}, {mm}, {dd}, {name}, {stem}, {ext}, {id}, {album}, {folder}
    #[arg(long, value_name = "T", default_value = TEMPLATE, default_value_if("keep_updated", "true", BY_DATE))]
    pub(crate) template: Template,
    /// Write each photo's tags, caption and other details to an XMP file beside it
    #[arg(long)]
    pub(crate) sidecars: bool,
    /// Name the XMP files of raw files `Nikon.xmp`, as Lightroom expects, instead of `Nikon.NEF.xmp`
    #[arg(long, requires = "sidecars")]
    pub(crate) adobe_names: bool,
    /// Write these details into the copies of JPEG, PNG and WebP files; others get an XMP file
    #[arg(long)]
    pub(crate) embed: bool,
    /// Has no effect: --embed always corrects EXIF and IPTC
    #[arg(long, requires = "embed", hide = true)]
    pub(crate) update_exif: bool,
    /// Give each file the time of its photo, by which TVs and file managers sort. This is the default
    #[arg(long, hide = true, overrides_with = "no_file_times")]
    pub(crate) file_times: bool,
    /// Give each file the time of the export instead of the time of its photo
    #[arg(long)]
    pub(crate) no_file_times: bool,
    /// Write a photo into the folder of each of its albums; a template without {album} goes below these folders
    #[arg(long)]
    pub(crate) every_album: bool,
    /// Also export the hidden photos that the query finds
    #[arg(long)]
    pub(crate) with_hidden: bool,
    /// Export the originals of edited photos too; otherwise these are written as JPEG
    #[arg(long, conflicts_with = "jpeg")]
    pub(crate) originals: bool,
    /// Write copies for other people: each photo as it is shown, as one JPEG or video without place and people
    #[arg(long, conflicts_with_all = ["sidecars", "embed"])]
    pub(crate) jpeg: bool,
    /// Longest edge of these, in pixels [default: the full size]
    #[arg(long, value_name = "PX", requires = "jpeg", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) size: Option<u32>,
    /// Keep the place in these
    #[arg(long, requires = "jpeg")]
    pub(crate) with_place: bool,
    /// Keep the names of people in these
    #[arg(long, requires = "jpeg")]
    pub(crate) with_people: bool,
    /// Has no effect: --jpeg always rewrites videos without their metadata
    #[arg(long, requires = "jpeg", hide = true)]
    pub(crate) clean_videos: bool,
    /// Keep all originals and their XMP files up to date in that folder from now on, by default by year and month
    #[arg(long, conflicts_with_all = ["photos", "jpeg", "embed", "adobe_names", "with_hidden"])]
    pub(crate) keep_updated: bool,
    /// Stop keeping that folder up to date; its files stay
    #[arg(long, conflicts_with_all = ["photos", "keep_updated"])]
    pub(crate) stop_updating: bool,
}

/// Words that every photo matches, and that make a query ask for hidden photos.
const HIDDEN_OR_NOT: &str = "(is:hidden OR -is:hidden)";

/// Result of an export.
#[derive(Serialize)]
struct Exported {
    /// Photos that the query found.
    found: u64,
    /// Of those, hidden ones.
    hidden: u64,
    /// Files that were left out, because they are hidden or may contain a hidden photo.
    hidden_left_out: u64,
    /// If the query matches no photo: the same query with similar names.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    did_you_mean: Vec<AlternativeBody>,
    /// Originals written.
    exported: u64,
    /// Of those, edited photos that were written as JPEG instead.
    edited: u64,
    /// Originals that already existed intact in the folder.
    there: u64,
    /// XMP files of other programs, which are not overwritten.
    sidecars_left: u64,
    /// Copies with the details in them.
    embedded: u64,
    /// Photos that got an XMP file because the details could not be written into the copy.
    not_embedded: u64,
    /// XMP files that were damaged when they were imported, and are beside the new ones.
    sidecars_damaged: u64,
    /// Originals that could not be read or written.
    failed: Vec<NotExported>,
    /// Copies that are not quite as asked for.
    warned: Vec<NotExported>,
    /// Total number of failures; `failed` may list only some of them.
    #[serde(skip)]
    failed_count: u64,
}

pub(crate) async fn run(root: &Path, args: &ExportArgs, output: &Output) -> Result<ExitCode> {
    let api = Api::open(root).await?;
    if args.keep_updated || args.stop_updating {
        let done = updated::run(&api, args, output).await;
        api.close().await;
        return done;
    }
    let job = exporting(&api, args, output).await;
    api.close().await;
    report(job?, output)
}

/// Prints the result of an export.
pub(super) fn report(job: ExportJob, output: &Output) -> Result<ExitCode> {
    let state = job.state;
    let error = job.error.clone();
    let done = exported(job);
    output.print(&done, describe)?;
    for one in done.warned.iter().chain(&done.failed) {
        print_error(&format!("{}: {}", safe(&one.name), safe(&one.reason)));
    }
    match done.failed_count.saturating_sub(done.failed.len() as u64) {
        0 => {}
        more => print_error(&format!("and {} more", grouped(more))),
    }
    match state {
        ExportState::Failed => {
            let reason = error.unwrap_or_else(|| "no reason was reported".to_owned());
            Err(Failure::ExportStopped { reason })
        }
        ExportState::Cancelled => {
            let reason = "it was cancelled; files already exported stay".to_owned();
            Err(Failure::ExportStopped { reason })
        }
        _ if done.failed_count == 0 => Ok(ExitCode::SUCCESS),
        _ => Ok(ExitCode::from(PARTLY_DONE)),
    }
}

async fn exporting(api: &Api, args: &ExportArgs, output: &Output) -> Result<ExportJob> {
    let body = asked(api, args).await?;
    let job = watched::<ExportJob>(api, &body, output).await;
    job.map_err(|failure| with_query(failure, body.query.as_deref().unwrap_or_default()))
}

/// Builds the request. Paths become absolute, because the node has another working directory.
async fn asked(api: &Api, args: &ExportArgs) -> Result<ExportBody> {
    let named = &args.photos;
    let (ids, query) = if named.iter().all(|text| text.trim().is_empty()) {
        (None, Some(String::new()))
    } else {
        let meant = if args.with_hidden {
            NameMatch::Kept
        } else {
            NameMatch::Shown
        };
        match chosen(api, named, meant).await? {
            PhotoSelection::Photos(ids) => (Some(ids), None),
            PhotoSelection::QueryWords(words) => {
                words.tell();
                (None, Some(words.query))
            }
        }
    };
    let query = query.map(|query| {
        if args.with_hidden {
            format!("{query} {HIDDEN_OR_NOT}")
        } else {
            query
        }
    });
    let to = std::path::absolute(&args.to).map_err(|source| Failure::Io {
        doing: "create",
        path: args.to.clone(),
        source,
    })?;
    Ok(ExportBody {
        ids,
        query,
        except: None,
        group: false,
        to: path_text::write(&to),
        template: Some(if args.every_album && !args.template.has_album() {
            format!("{{album}}/{}", args.template)
        } else {
            args.template.to_string()
        }),
        sidecars: args.sidecars,
        adobe_names: args.adobe_names,
        embed: args.embed,
        update_exif: args.update_exif,
        file_times: Some(args.file_times || !args.no_file_times),
        album: None,
        every_album: args.every_album.then_some(true),
        files: FormatBody {
            format: match (args.jpeg, args.originals) {
                (true, _) => FormatName::Jpeg,
                (_, true) => FormatName::Originals,
                _ => FormatName::Shown,
            },
            size: args.size,
            place: args.with_place,
            people: args.with_people,
            clean_videos: args.clean_videos,
        },
    })
}

fn exported(job: ExportJob) -> Exported {
    Exported {
        found: job.found,
        hidden: job.hidden,
        hidden_left_out: job.hidden_left_out,
        did_you_mean: job.did_you_mean,
        exported: job.exported,
        there: job.present,
        edited: job.edited,
        sidecars_left: job.sidecars_left,
        embedded: job.embedded,
        not_embedded: job.not_embedded,
        sidecars_damaged: job.sidecars_damaged,
        failed: job.failed,
        warned: job.warned,
        failed_count: job.failed_count,
    }
}

fn describe(done: &Exported) -> String {
    let mut text = format!("{} exported", counted(done.exported, "photo", "photos"));
    if done.there > 0 {
        text.push_str(&format!(", {} already there", done.there));
    }
    if done.failed_count > 0 {
        text.push_str(&format!(", {} failed", done.failed_count));
    }
    push_line!(text, ", of {} found.", done.found);
    text += &did_you_mean(&done.did_you_mean);
    if done.hidden > 0 {
        let hidden = counted(done.hidden, "hidden photo", "hidden photos");
        push_line!(
            text,
            "The export includes {hidden}. Everybody who opens the folder can see them."
        );
    }
    if done.hidden_left_out > 0 {
        let left_out = counted(done.hidden_left_out, "file was", "files were");
        push_line!(
            text,
            "{left_out} left out to keep hidden photos hidden. To export them, add --with-hidden."
        );
    }
    if done.edited > 0 {
        let edited = counted(done.edited, "edited photo was", "edited photos were");
        push_line!(
            text,
            "{edited} written as JPEG. To get the originals, add --originals."
        );
    }
    if done.sidecars_left > 0 {
        push_line!(
            text,
            "{} of other programs were not overwritten.",
            counted(done.sidecars_left, "sidecar", "sidecars")
        );
    }
    if done.not_embedded > 0 {
        push_line!(
            text,
            "{} cannot contain the details and got an XMP file instead.",
            counted(done.not_embedded, "file", "files")
        );
    }
    if done.sidecars_damaged > 0 {
        push_line!(
            text,
            "{} exported as imported, beside the new one, with the ending .damaged.",
            counted(
                done.sidecars_damaged,
                "damaged sidecar was",
                "damaged sidecars were"
            )
        );
    }
    text
}
