//! `kinfolio recognition`: says how many photos are analysed, switches faces, things and text on or off, and
//! downloads models.

use std::time::Duration;

use clap::Args;
use kinfolio_api_types::labels::Defined;
use kinfolio_api_types::recognition::{
    JobName, ModelDownload, RecognitionChange, RecognitionStatus, WaitingFor,
};

use crate::api::Api;
use crate::arguments::OnOff;
use crate::failure::{Failure, Result};
use crate::output::{Output, bytes, grouped, push_line, safe};

const PATH: &str = "/api/v1/recognition";
const DOWNLOAD: &str = "/api/v1/recognition/download";
const PROGRESS_INTERVAL: Duration = Duration::from_millis(500);

#[derive(Debug, Args)]
pub(crate) struct RecognitionArgs {
    /// Find and group faces. Switching off deletes what was found, on all devices. Names stay
    #[arg(long, value_name = "on|off", hide_possible_values = true)]
    faces: Option<OnOff>,
    /// Find things and similar photos
    #[arg(long, value_name = "on|off", hide_possible_values = true)]
    things: Option<OnOff>,
    /// Read the text in pictures
    #[arg(long, value_name = "on|off", hide_possible_values = true)]
    text: Option<OnOff>,
    /// Download the models that this device lacks from their publishers, and wait for them
    #[arg(long)]
    download: bool,
    /// Stop downloading models, also from other devices, and delete what is incomplete
    #[arg(long, conflicts_with = "download")]
    stop_download: bool,
}

pub(crate) async fn run(api: &Api, args: &RecognitionArgs, output: &Output) -> Result<()> {
    let [faces, things, text] = [args.faces, args.things, args.text].map(|one| one.map(bool::from));
    let change = RecognitionChange {
        faces,
        things,
        text,
    };
    if change != RecognitionChange::default() {
        let _: Defined = api.patch(PATH, &change).await?;
    }
    if args.download {
        download(api, output).await?;
    } else if args.stop_download {
        let _: RecognitionStatus = api.delete(DOWNLOAD).await?;
    }
    output.print(&api.get(PATH).await?, |status| {
        describe(status, api.is_running_node())
    })
}

async fn download(api: &Api, output: &Output) -> Result<()> {
    let mut status: RecognitionStatus = api.post(DOWNLOAD, &()).await?;
    let bar = output.bar("{bar:30} {decimal_bytes} of {decimal_total_bytes}");
    while let Some(download) = status.download {
        if let Some(problem) = download.problem {
            return Err(Failure::NoDownload(problem.detail));
        } else if !download.running {
            return Err(Failure::NoDownload(
                "somebody has stopped the download".to_owned(),
            ));
        }
        bar.set_length(download.bytes);
        bar.set_position(download.bytes_done);
        tokio::time::sleep(PROGRESS_INTERVAL).await;
        status = api.get(PATH).await?;
    }
    bar.finish_and_clear();
    Ok(())
}

fn name(job: JobName) -> &'static str {
    match job {
        JobName::Faces => "faces",
        JobName::Things => "things",
        JobName::Text => "text",
        JobName::Scenes => "scenes",
    }
}

fn describe_download(download: &ModelDownload) -> String {
    let jobs = Vec::from_iter(download.jobs.iter().copied().map(name)).join(" and ");
    let hosts = download.hosts.join(" and ");
    let size = bytes(download.bytes);
    let state = if download.running {
        let done = bytes(download.bytes_done);
        let from = download.device.as_ref().unwrap_or(&hosts);
        format!("The models for {jobs} are coming from {from}: {done} of {size}.")
    } else {
        format!(
            "`kinfolio recognition --download` gets the models for {jobs} from {hosts} ({size})."
        )
    };
    match &download.problem {
        Some(problem) => format!("{state} Last problem: {}.", problem.detail),
        None => state,
    }
}

fn describe(status: &RecognitionStatus, is_running: bool) -> String {
    let mut text = String::new();
    for job in &status.jobs {
        let mut parts = vec![format!(
            "{} of {} photos",
            grouped(job.done),
            grouped(job.total)
        )];
        parts.extend(job.seconds_left.map(|seconds| match seconds {
            0..60 => format!("about {} s left", seconds.max(1)),
            _ => format!("about {} min left", (seconds + 30) / 60),
        }));
        parts.extend(
            job.problem
                .iter()
                .map(|problem| format!("on this device {}", problem.detail)),
        );
        parts.extend(
            job.other_models
                .iter()
                .map(|device| format!("{device} has another model")),
        );
        let state = if job.enabled {
            parts.join("; ")
        } else {
            "off".to_owned()
        };
        push_line!(text, "{:<7} {}", name(job.job), safe(&state));
    }
    push_line!(text, "models  {}", safe(&status.folder));
    if let Some(download) = &status.download {
        push_line!(text, "{}", safe(&describe_download(download)));
    }
    text + match status.waiting_for {
        Some(WaitingFor::Battery) => "This device waits until it is plugged in.\n",
        Some(WaitingFor::Import) => "This device waits until its import is done.\n",
        None if is_running => "",
        None => "Photos are analysed while the app or `kinfolio serve` runs.\n",
    }
}
