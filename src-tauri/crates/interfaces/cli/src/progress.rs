//! Shows long work at a terminal. Nothing is shown unless stderr is one.

use std::io::{IsTerminal, stderr};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_library::rebuilding::{Rebuilding, Reporter};
use tokio::time::sleep;

use crate::api::Api;

/// Shorter work is not shown.
const LONG: Duration = Duration::from_secs(1);

pub(crate) const OPENING: &str = "Opening the library";

const INDEXING: &str = "Preparing the search";

const REFRESH_INTERVAL: Duration = Duration::from_millis(500);

/// Waits for the answer to a request, and shows how far a large change or the search index is meanwhile.
pub(crate) async fn waiting<T>(api: &Api, answer: impl Future<Output = T>) -> T {
    let look = async || {
        let ledger = api.get::<LedgerStatus>("/api/v1/ledger").await;
        match ledger.map(|ledger| (ledger.changing, ledger.indexing)) {
            Ok((Some(at), _)) => ("Changing the photos", Some((at.done, at.of))),
            Ok((None, Some(at))) => (INDEXING, Some((at.done, at.of))),
            Ok((None, None)) | Err(_) => ("Working", None),
        }
    };
    show(answer, look).await
}

/// Runs `work`, and shows how far the catalogue or the search index is. `otherwise` names the rest of the work.
pub(crate) async fn rebuilding<T>(
    reporter: &Reporter,
    otherwise: &'static str,
    work: impl Future<Output = T>,
) -> T {
    let look = async || match *reporter.borrow() {
        Some(Rebuilding::Catalog(at)) => ("Reading the ledger", Some((at.done, at.of))),
        Some(Rebuilding::Index(at)) => (INDEXING, Some((at.done, at.of))),
        None => (otherwise, None),
    };
    show(work, look).await
}

/// Runs `work`, and shows what `look` returns: the name of the current step, and how much of how much is done.
async fn show<T>(
    work: impl Future<Output = T>,
    look: impl AsyncFn() -> (&'static str, Option<(u64, u64)>),
) -> T {
    if !stderr().is_terminal() {
        return work.await;
    }
    let showing = async {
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
    };
    tokio::select! {
        done = work => done,
        done = showing => done,
    }
}
