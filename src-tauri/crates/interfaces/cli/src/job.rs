//! Starts jobs of the library and reports their progress until they end.

use std::time::Duration;

use kinfolio_api_types::check::CheckJob;
use kinfolio_api_types::export::{ExportJob, ExportState};
use kinfolio_api_types::import::ImportJob;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, safe};

/// First polling interval. It is short, so that small jobs are reported at once.
const LOOK_FIRST: Duration = Duration::from_millis(20);
const LOOK_LATER: Duration = Duration::from_millis(250);

/// A job whose progress can be reported.
pub(crate) trait Job: DeserializeOwned {
    /// Route that lists the jobs of this kind.
    const PATH: &str;
    /// The template of its progress bar.
    const BAR: &str = "{bar:30} {human_pos}/{human_len}  {per_sec}  {eta} left  {wide_msg}";

    /// The job's id on that route.
    fn id(&self) -> &str;

    /// Whether the job has ended.
    fn is_over(&self) -> bool;

    /// Whether the job waits for the user.
    fn is_waiting(&self) -> bool {
        false
    }

    /// Number of processed items, and the total.
    fn progress(&self) -> (u64, u64);

    /// The item that was started last.
    fn current(&self) -> Option<&str>;
}

impl Job for ImportJob {
    const PATH: &str = "/api/v1/imports";

    fn id(&self) -> &str {
        &self.id
    }

    fn is_over(&self) -> bool {
        self.state.is_over()
    }

    fn is_waiting(&self) -> bool {
        !self.waiting_for.is_empty()
    }

    fn progress(&self) -> (u64, u64) {
        self.previews_done
            .zip(self.previews)
            .unwrap_or((self.processed, self.found))
    }

    fn current(&self) -> Option<&str> {
        self.previews
            .map(|_| "All files are added. Making previews.")
            .or(self.current.as_deref())
    }
}

impl Job for CheckJob {
    const PATH: &str = "/api/v1/checks";
    const BAR: &str = "{spinner} {human_pos} files checked";

    fn id(&self) -> &str {
        &self.id
    }

    fn is_over(&self) -> bool {
        self.state.is_over()
    }

    fn progress(&self) -> (u64, u64) {
        (self.found, self.found)
    }

    fn current(&self) -> Option<&str> {
        None
    }
}

impl Job for ExportJob {
    const PATH: &str = "/api/v1/exports";

    fn id(&self) -> &str {
        &self.id
    }

    fn is_over(&self) -> bool {
        self.state != ExportState::Running
    }

    fn progress(&self) -> (u64, u64) {
        (self.processed, self.found)
    }

    fn current(&self) -> Option<&str> {
        self.current.as_deref()
    }
}

/// Starts a job and polls it until it ends or waits for the user. Ctrl-C cancels it cleanly.
pub(crate) async fn watched<J: Job>(
    api: &Api,
    body: &impl Serialize,
    output: &Output,
) -> Result<J> {
    follow(api, api.post(J::PATH, body).await?, output).await
}

/// The same for a job that has begun.
pub(crate) async fn follow<J: Job>(api: &Api, mut job: J, output: &Output) -> Result<J> {
    let path = format!("{}/{}", J::PATH, job.id());
    let bar = output.bar(J::BAR);
    let interrupted = kinfolio_environment::interrupted();
    tokio::pin!(interrupted);
    let mut pause = LOOK_FIRST;
    while !job.is_over() && !job.is_waiting() {
        tokio::select! {
            _ = &mut interrupted => {
                job = api.delete(&path).await?;
                break;
            }
            () = tokio::time::sleep(pause) => job = api.get(&path).await?,
        }
        let (done, all) = job.progress();
        if done < bar.position() {
            bar.reset();
        }
        bar.set_length(all);
        bar.set_position(done);
        bar.set_message(safe(job.current().unwrap_or_default()));
        pause = (pause * 2).min(LOOK_LATER);
    }
    bar.finish_and_clear();
    Ok(job)
}
