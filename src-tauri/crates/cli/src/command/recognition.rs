//! `kinfolio recognition`: says how many photos are analysed, and switches faces, things and text on or off.

use clap::Args;
use kinfolio_http::dto::labels::Defined;
use kinfolio_http::dto::recognition::{
    JobName, ModelProblemCode, RecognitionChange, RecognitionStatus, WaitingFor,
};

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, grouped, push_line, safe};
use crate::usage::OnOff;

const PATH: &str = "/api/v1/recognition";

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
    output.print(&api.get(PATH).await?, |status| {
        describe(status, api.is_running_node())
    })
}

fn describe(status: &RecognitionStatus, is_running: bool) -> String {
    let mut text = String::new();
    for job in &status.jobs {
        let is_missing = job
            .problem
            .as_ref()
            .is_some_and(|problem| problem.code == ModelProblemCode::NoModel);
        let name = match job.job {
            JobName::Faces => "faces",
            JobName::Things => "things",
            JobName::Text => "text",
            JobName::Scenes if is_missing => continue,
            JobName::Scenes => "scenes",
        };
        let mut parts = vec![format!(
            "{} of {} photos",
            grouped(job.done),
            grouped(job.total)
        )];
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
        push_line!(text, "{name:<7} {}", safe(&state));
    }
    push_line!(text, "models  {}", safe(&status.folder));
    text + match status.waiting_for {
        Some(WaitingFor::Battery) => "This device waits until it is plugged in.\n",
        Some(WaitingFor::Import) => "This device waits until its import is done.\n",
        None if is_running => "",
        None => "Photos are analysed while the app or `kinfolio serve` runs.\n",
    }
}
