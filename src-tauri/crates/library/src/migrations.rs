//! Brings a library that an earlier version has stored into today's form. No other code reads an earlier form of the
//! files in a library's folder. Only the ledger and the backup are read in all their forms, because they never change.
//!
//! [`MIGRATIONS`] is the list of steps, and `migrations.json` says how many of them a library has had. A library
//! without that file has had none. So a new, joined or restored library runs them all at its first start, and most find
//! nothing to do. Those that repair the ledger's content do find work in a library from an old backup.
//!
//! Each step must be safe to repeat, because a process can be killed before the step is noted as finished, and because
//! the file can be lost. So a step writes the new form durably before it deletes the old one.

mod caches;
mod device_store;
mod first_edit;
mod held_changes;
mod in_place;
mod old_files;
mod paths;
mod published_lists;
mod purges;
mod received_catalog;
mod reports;
mod transfers;
mod watched;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use kinfolio_catalog::Report;
use kinfolio_core::Core;
use kinfolio_core::error::{Code, FeatureError, Result, node_error};
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::reading::query::Searcher;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{self, Errors, Next, Trigger, Worker};
use serde::{Deserialize, Serialize};

pub(crate) use in_place::connected_paths;
pub(crate) use purges::has_cancelled_purge;

/// All steps. Libraries store their positions, so add a new one at the end, and never remove one.
const MIGRATIONS: &[Step] = &[
    Step::Files(caches::delete),
    Step::Files(received_catalog::remove),
    Step::Files(purges::cancel),
    Step::Files(in_place::convert),
    Step::Files(watched::delete_seen_files),
    Step::Files(watched::follow_folders_in_place),
    Step::Files(transfers::complete_records),
    Step::Files(reports::separate_removals),
    Step::Ledger(|core| first_edit::write(core).boxed()),
    Step::Ledger(|core| reports::record(core).boxed()),
    Step::Ledger(|core| held_changes::record(core).boxed()),
    // This empty step keeps the position of the next one. `ingest/reread.rs` dates photos by their names.
    Step::Files(|_| Ok(())),
    Step::Search(|searcher| published_lists::record(searcher).boxed()),
    Step::Files(device_store::move_files),
    Step::Files(paths::convert),
];

/// One migration.
enum Step {
    /// Changes files in the library's folder before anything else reads them. If it fails, the library does not open.
    Files(fn(&Layout) -> Result<()>),
    /// Writes edits, if possible before the features start. It returns false while this device may not write, for
    /// example after a restore, and is called again. The library opens meanwhile, and the later steps do not wait.
    Ledger(for<'a> fn(&'a Core) -> BoxFuture<'a, Result<bool>>),
    /// As [`Step::Ledger`], for work that needs searches. It runs before any folder is scanned.
    Search(for<'a> fn(&'a Searcher) -> BoxFuture<'a, Result<bool>>),
}

/// The content of `migrations.json`.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Progress {
    /// How many steps have begun. A version that has fewer refuses the library.
    number: usize,
    /// The positions of those that have not finished.
    #[serde(default)]
    unfinished: BTreeSet<usize>,
}

/// A later version has migrated the library.
#[derive(Debug, thiserror::Error)]
#[error(
    "a newer version of Kinfolio has used the library in {0}, so nothing was changed: update Kinfolio on this device to open it"
)]
struct NewerLibrary(PathBuf);

impl FeatureError for NewerLibrary {
    fn code(&self) -> Code {
        Code::Conflict("newer_library")
    }
}

impl Progress {
    fn file(layout: &Layout) -> StateFile<Self> {
        StateFile::json(layout.migrations())
    }

    /// Fails for the library of a later version.
    fn read(layout: &Layout) -> Result<Self> {
        let progress = Self::file(layout).read_if_intact()?.unwrap_or_default();
        if progress.number > MIGRATIONS.len() {
            return Err(NewerLibrary(layout.root().to_owned()).into());
        }
        Ok(progress)
    }

    /// The steps that have not finished, in their order, each with its position.
    fn steps(&self) -> Vec<(usize, &'static Step)> {
        let all = MIGRATIONS.iter().enumerate();
        all.filter(|(position, _)| self.unfinished.contains(position))
            .collect()
    }
}

/// Checks that no later version has migrated the library. This writes nothing.
pub(crate) fn refuse_later(layout: &Layout) -> Result<()> {
    Progress::read(layout).map(drop)
}

/// The migrations of a library that is being opened, and the worker that finishes those which have to wait.
pub(crate) struct Migrating(Progress);

impl Migrating {
    /// Runs the steps that change files. The caller has the library's lock, and has read none of its files. It blocks.
    pub(crate) fn begin(layout: &Layout) -> Result<Self> {
        let mut progress = Progress::read(layout)?;
        // Earlier versions must refuse the library before any file changes, or they would repair what they take for
        // damage. Versions up to 0.5 know no `migrations.json`, but they do refuse a ledger of a later format. This is
        // checked at each start, because somebody may have put an old copy of the ledger back.
        let root = layout.root();
        kinfolio_node::raise_ledger_version(root).map_err(|error| node_error(root, error))?;
        if progress.number < MIGRATIONS.len() {
            progress
                .unfinished
                .extend(progress.number..MIGRATIONS.len());
            progress.number = MIGRATIONS.len();
            Progress::file(layout).write(&progress)?;
        }
        let before = progress.unfinished.len();
        for (position, step) in progress.steps() {
            if let Step::Files(migrate) = step {
                migrate(layout)?;
                progress.unfinished.remove(&position);
            }
        }
        if progress.unfinished.len() < before {
            Progress::file(layout).write(&progress)?;
        }
        Ok(Self(progress))
    }

    /// The reports that the ledger may still lack. They have to count from the first moment: otherwise this device
    /// would delete the originals that a thief has purged, in the time until it may write the report of the theft.
    pub(crate) fn unrecorded_reports(&self, layout: &Layout) -> Result<Vec<Report>> {
        if self.0.unfinished.is_empty() {
            return Ok(Vec::new());
        }
        reports::read(layout)
    }

    /// Runs the steps that can write to the ledger now.
    pub(crate) async fn write_now(&mut self, core: &Core) {
        // The library opens also on a full disk. The worker tries again, and logs why it fails.
        let _ = self.write_edits(core, None).await;
    }

    /// The same, and leaves the other steps to the worker.
    pub(crate) async fn continue_in(mut self, searcher: &Searcher) {
        let _ = self.write_edits(searcher, Some(searcher)).await;
        if !self.0.unfinished.is_empty() {
            worker::start(searcher, self);
        }
    }

    async fn write_edits(&mut self, core: &Core, searcher: Option<&Searcher>) -> Result<()> {
        for (position, step) in self.0.steps() {
            let written = match (step, searcher) {
                (Step::Ledger(write), _) => write(core),
                (Step::Search(write), Some(searcher)) => write(searcher),
                _ => continue,
            };
            if written.await? {
                self.0.unfinished.remove(&position);
                Progress::file(core.layout()).write(&self.0)?;
            }
        }
        Ok(())
    }
}

impl Worker<Searcher> for Migrating {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Searcher> =
        Errors::Log("the migration of the library is not finished yet");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];
    /// A short command has ended by then.
    const DELAY: Duration = Duration::from_secs(5);

    async fn round(&mut self, searcher: &Searcher) -> Result<Next> {
        self.write_edits(searcher, Some(searcher)).await?;
        Ok(if self.0.unfinished.is_empty() {
            Next::Done
        } else {
            Next::Retry
        })
    }
}

#[cfg(test)]
mod tests;
