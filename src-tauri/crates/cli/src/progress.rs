//! Shows long work at a terminal. Nothing is shown unless stderr is one.

use std::pin::pin;
use std::time::Duration;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kinfolio_library::rebuilding::{Rebuilding, Reporter};

/// Shorter work is not shown.
const LONG: Duration = Duration::from_secs(1);

/// Runs `work`, which cannot tell how far it is, and shows that it goes on.
pub(crate) async fn busy<T>(what: &'static str, work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    if let Ok(done) = tokio::time::timeout(LONG, &mut work).await {
        return done;
    }
    let spinner = ProgressBar::new_spinner()
        .with_message(what)
        .with_finish(ProgressFinish::AndClear);
    spinner.enable_steady_tick(Duration::from_millis(100));
    work.await
}

/// Runs `work`, and shows how far the catalogue or the search index is.
pub(crate) async fn rebuilding<T>(reporter: &Reporter, work: impl Future<Output = T>) -> T {
    let mut reports = reporter.subscribe();
    let mut work = pin!(work);
    let mut bar = None;
    loop {
        tokio::select! {
            done = &mut work => return done,
            Ok(()) = reports.changed() => {}
        }
        let (what, progress) = match *reports.borrow_and_update() {
            Some(Rebuilding::Catalog(progress)) => ("Reading the ledger", progress),
            Some(Rebuilding::Index(progress)) => ("Preparing the search", progress),
            None => continue,
        };
        let bar = bar.get_or_insert_with(new_bar);
        bar.set_message(what);
        bar.set_length(progress.of);
        bar.set_position(progress.done);
    }
}

fn new_bar() -> ProgressBar {
    let bar = ProgressBar::no_length().with_finish(ProgressFinish::AndClear);
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {percent} %  {wide_msg}") {
        bar.set_style(style);
    }
    bar
}
