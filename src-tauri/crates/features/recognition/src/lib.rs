//! Recognises faces, things and text, once per household. `docs/reference/organising.md` explains it.
//!
//! Findings stay out of the ledger: each device stores them, and copies those of the others. What people decide about
//! faces is in the ledger. The groups of faces are computed from both.

mod analysing;
mod changed;
pub mod decisions;
pub mod download;
mod error;
mod exchange;
mod grouping;
mod pace;
pub mod people;
mod search;
mod status;
mod store;
mod switches;
mod videos;

use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_core::Core;
use kinfolio_core::event::Listener;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::services::{PhotoFiles, Stacks};
use kinfolio_core::tasks::worker;
use kinfolio_vision::Models;
use parking_lot::Mutex;
use tokio::sync::watch;

pub use error::RecognitionError;
pub use exchange::serve;
pub use status::{JobStatus, Pause, Status, status};
pub use switches::switch;

/// The state of recognition on this device.
pub struct State {
    models: Models,
    pub(crate) store: store::Store,
    /// Wakes the work.
    pub(crate) news: watch::Sender<()>,
    served: Mutex<exchange::Served>,
    activity: Mutex<status::Activity>,
    /// Locked before the contents of the store.
    pictures: Mutex<changed::Pictures>,
    grouping: grouping::Grouping,
    downloads: download::Downloads,
}

impl State {
    /// Reads nothing yet.
    pub fn new(layout: &Layout) -> Self {
        Self {
            models: Models::new(model_folders(layout)),
            store: store::Store::new(layout.recognised()),
            news: watch::Sender::new(()),
            served: Mutex::default(),
            activity: Mutex::default(),
            pictures: Mutex::default(),
            grouping: grouping::Grouping::default(),
            downloads: download::Downloads::default(),
        }
    }
}

/// Where models are looked for. What people have added comes before what was installed with the program.
pub fn model_folders(layout: &Layout) -> Vec<PathBuf> {
    let mut folders = vec![layout.models()];
    folders.extend(kinfolio_environment::variable("KINFOLIO_MODELS").map(PathBuf::from));
    folders.extend(
        kinfolio_common::platform::bundled_folders()
            .iter()
            .map(|folder| folder.join("models")),
    );
    folders
}

/// Recognition in an open library; clones share it.
#[derive(Clone, derive_more::Deref)]
pub struct Recognizer {
    #[deref]
    core: Core,
    state: Arc<State>,
    files: Arc<dyn PhotoFiles>,
    stacks: Arc<dyn Stacks>,
    is_importing: Arc<dyn Fn() -> bool + Send + Sync>,
    listener: Listener<()>,
}

impl Recognizer {
    /// The work pauses while `is_importing`. `listener` hears of new findings and of pauses.
    pub fn new(
        core: Core,
        state: Arc<State>,
        files: Arc<dyn PhotoFiles>,
        stacks: Arc<dyn Stacks>,
        is_importing: Arc<dyn Fn() -> bool + Send + Sync>,
        listener: Listener<()>,
    ) -> Self {
        Self {
            core,
            state,
            files,
            stacks,
            is_importing,
            listener,
        }
    }

    /// The same recognition, with or without hidden photos. They are never analysed, and their faces are in no group.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            core: self.core.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }

    /// Starts the background work of a device.
    pub fn start(&self) {
        worker::start(self, analysing::Analysing::new(self));
        worker::start(self, grouping::Regrouping);
        download::start(self);
    }

    fn tell(&self) {
        (self.listener)(());
    }
}
