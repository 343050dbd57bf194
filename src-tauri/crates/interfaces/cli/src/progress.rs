//! Shows long work at a terminal. Nothing is shown unless stderr is one.

use std::convert::Infallible;
use std::io::{IsTerminal, stderr};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kinfolio_library::rebuilding::{Rebuilding, Reporter};
use tokio::time::sleep;

/// Shorter work is not shown.
const LONG: Duration = Duration::from_secs(1);

pub(crate) const OPENING: &str = "Opening the library";

pub(crate) const INDEXING: &str = "Preparing the search";

const REFRESH_INTERVAL: Duration = Duration::from_millis(500);

/// Runs `work`, and shows how far the catalogue or the search index is. `otherwise` names the rest of the work.
pub(crate) async fn rebuilding<T>(
    reporter: &Reporter,
    otherwise: &'static str,
    work: impl Future<Output = T>,
) -> T {
    beside(work, show_rebuilding(reporter, otherwise)).await
}

async fn show_rebuilding(reporter: &Reporter, otherwise: &'static str) -> Infallible {
    let look = async || match *reporter.borrow() {
        Some(Rebuilding::Catalog(at)) => ("Reading the ledger", Some((at.done, at.of))),
        Some(Rebuilding::Index(at)) => (INDEXING, Some((at.done, at.of))),
        None => (otherwise, None),
    };
    show(look).await
}

/// Runs `work`, and at a terminal also `showing`, until the work is done.
pub(crate) async fn beside<T>(
    work: impl Future<Output = T>,
    showing: impl Future<Output = Infallible>,
) -> T {
    if !stderr().is_terminal() {
        return work.await;
    }
    tokio::select! {
        done = work => done,
        never = showing => match never {},
    }
}

/// Keeps showing what `look` returns: the name of the current step, and how much of how much is done.
pub(crate) async fn show(look: impl AsyncFn() -> (&'static str, Option<(u64, u64)>)) -> Infallible {
    sleep(LONG).await;
    let bar = ProgressBar::new_spinner().with_finish(ProgressFinish::AndClear);
    bar.enable_steady_tick(Duration::from_millis(100));
    loop {
        let (step, progress) = look().await;
        let template = match progress {
            Some(_) => "{spinner} {bar:30} {percent} %  {wide_msg}",
            None => "{spinner} {wide_msg}",
        };
        let (done, of) = progress.unwrap_or_default();
        bar.set_length(of);
        bar.set_position(done);
        bar.set_message(step);
        if let Ok(style) = ProgressStyle::with_template(template) {
            bar.set_style(style);
        }
        sleep(REFRESH_INTERVAL).await;
    }
}
