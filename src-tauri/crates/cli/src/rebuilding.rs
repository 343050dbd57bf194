//! Shows at a terminal how far the catalogue or the search index is, while they are built from the ledger.

use std::pin::pin;

use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use kinfolio_library::rebuilding::{Rebuilding, Reporter};

/// Runs `work`, and shows on stderr what it reports.
pub(crate) async fn shown<T>(reporter: &Reporter, work: impl Future<Output = T>) -> T {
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
        bar.set_position(progress.height);
    }
}

/// It is hidden unless stderr is a terminal.
fn new_bar() -> ProgressBar {
    let bar = ProgressBar::no_length().with_finish(ProgressFinish::AndClear);
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {percent} %  {wide_msg}") {
        bar.set_style(style);
    }
    bar
}
