//! Recognises faces, things and text, once per household. `docs/recognition.md` explains it.
//!
//! Findings stay out of the ledger: each device stores them, and copies those of the others. What people decide about
//! faces is in the ledger. The groups of faces are computed from both.

mod analysing;
mod changed;
pub mod decisions;
mod error;
mod exchange;
mod grouping;
pub mod people;
pub(crate) mod search;
mod status;
mod store;

use std::path::{Path, PathBuf};

use kinfolio_catalog::people::{Recognition, RecognitionChange};
use kinfolio_catalog::{FeatureLevel, SettingsChange};
use kinfolio_vision::{Job, Models};
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::background;
use crate::edit::CommitState;
use crate::error::LibraryError;
use crate::features;
use crate::household::change_settings;
use crate::layout::Layout;
use crate::library::Library;
pub use error::RecognitionError;
pub(crate) use exchange::serve;
pub use status::{JobStatus, Pause, Status, status};

/// The state of recognition on this device.
pub(crate) struct State {
    models: Models,
    pub(crate) store: store::Store,
    /// Wakes the work.
    pub(crate) news: watch::Sender<()>,
    served: Mutex<exchange::Served>,
    activity: Mutex<status::Activity>,
    grouping: grouping::Grouping,
}

impl State {
    /// Reads nothing yet.
    pub(crate) fn new(layout: &Layout) -> Self {
        Self {
            models: Models::new(model_folders(layout)),
            store: store::Store::new(layout.recognised()),
            news: watch::Sender::new(()),
            served: Mutex::default(),
            activity: Mutex::default(),
            grouping: grouping::Grouping::default(),
        }
    }
}

/// What people have added comes before what was installed with the program.
fn model_folders(layout: &Layout) -> Vec<PathBuf> {
    let mut folders = vec![layout.models()];
    folders.extend(std::env::var_os("KINFOLIO_MODELS").map(PathBuf::from));
    if let Some(program) = std::env::current_exe()
        .ok()
        .as_deref()
        .and_then(Path::parent)
    {
        folders.extend([
            program.join("../lib/kinfolio/models"),
            program.join("models"),
        ]);
    }
    folders
}

/// Starts the background work of a device.
pub(crate) fn start(library: &Library) {
    background::start(library, analysing::Analysing::default());
    background::start(library, grouping::Regrouping);
}

/// The EXIF orientation that turns a picture by these quarters.
fn orientation(turns: u8) -> u8 {
    [1, 6, 3, 8][usize::from(turns % 4)]
}

/// The jobs that are switched on, the most wanted first.
fn jobs(on: Recognition) -> Vec<Job> {
    let jobs = [
        (Job::Faces, on.faces),
        (Job::Things, on.things),
        (Job::Scenes, on.things),
        (Job::Text, on.text),
    ];
    jobs.into_iter()
        .filter_map(|(job, is_on)| is_on.then_some(job))
        .collect()
}

/// Switches kinds of recognition on or off for the household. Each device deletes the findings of those that are off.
///
/// # Errors
/// The change is empty, other devices need an update, or the ledger cannot write.
pub async fn switch(
    library: &Library,
    recognition: RecognitionChange,
) -> Result<CommitState, LibraryError> {
    features::need(library, FeatureLevel::RECOGNITION).await?;
    let state = change_settings(
        library,
        SettingsChange {
            recognition,
            ..SettingsChange::default()
        },
    )
    .await?;
    let here = library.clone();
    library
        .read(move |view| {
            here.recognition()
                .store
                .keep_only(&jobs(view.recognition()?), &[])
        })
        .await?;
    Ok(state)
}
