//! `kinfolio reindex`: rebuilds the catalogue and the search index from the ledger.

use std::path::Path;
use std::process::ExitCode;

use kinfolio_library::rebuilding::Reporter;
use kinfolio_library::reindex::{Reindexed, reindex};
use serde::Serialize;
use tokio::time::Instant;

use crate::failure::Result;
use crate::output::{Output, counted};
use crate::progress;

#[derive(Serialize)]
struct ReindexedBody {
    /// Null if the old catalogue could not be read.
    state_hash_before: Option<String>,
    state_hash_after: String,
    photos: u64,
    seconds: f64,
}

pub(crate) async fn run(root: &Path, output: &Output) -> Result<ExitCode> {
    let begun = Instant::now();
    let reporter = Reporter::default();
    let Reindexed {
        before,
        after,
        photos,
    } = progress::rebuilding(
        &reporter,
        "Checking the catalogue",
        reindex(root, &reporter),
    )
    .await?;
    let body = ReindexedBody {
        state_hash_before: before.map(hex::encode),
        state_hash_after: hex::encode(after),
        photos,
        seconds: begun.elapsed().as_secs_f64(),
    };
    output.print(&body, describe)?;
    Ok(ExitCode::SUCCESS)
}

fn describe(body: &ReindexedBody) -> String {
    let before = body.state_hash_before.as_deref();
    format!(
        "before  {}\nafter   {}\nCatalogue and search index of {} rebuilt from the ledger in {:.1} s.\n",
        before.unwrap_or("could not be read"),
        body.state_hash_after,
        counted(body.photos, "photo", "photos"),
        body.seconds
    )
}
