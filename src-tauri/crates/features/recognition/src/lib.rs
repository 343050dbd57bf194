//! Recognises faces, things and text in photos, on the household's own devices. `docs/reference/organising.md`
//! describes it for users, and the crate `vision` has the models.
//!
//! A *job* is one kind of analysis: faces, things, text, or scenes, which serves searches by description. *Findings*
//! are the result of one job for one photo. An *embedding* is a vector by which two faces or pictures are compared.
//!
//! - `analysing` runs the models on this device's share of the photos. Each photo is analysed once per household.
//! - `store` keeps the findings in a file. They stay out of the ledger, because they are large and can be computed
//!   again.
//! - `exchange` copies findings between devices, and lets the devices agree on their shares.
//! - [`decisions`] writes what people decide about faces, such as names, into the ledger.
//! - `grouping` computes the groups of faces from findings and decisions, and [`people`] presents them to the app.
//! - `search` answers queries from the findings, and [`download`] fetches missing models.

mod analysing;
mod changed;
pub mod decisions;
pub mod download;
mod error;
mod exchange;
mod grouping;
mod looks;
mod pace;
pub mod people;
mod search;
mod stacks;
mod status;
mod store;
mod switches;
mod videos;

use std::path::PathBuf;
use std::sync::Arc;

use kinfolio_core::Core;
use kinfolio_core::event::Listener;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::tasks::worker;
use kinfolio_replication::Replication;
use kinfolio_vision::Models;
use parking_lot::Mutex;
use tokio::sync::watch;

pub use error::RecognitionError;
pub use exchange::serve;
pub use looks::Look;
pub use stacks::Stacks;
pub use status::{JobStatus, Pause, Status, status};
pub use switches::switch;

/// The state of recognition on this device. It is separate from [`Recognizer`], because the node needs it to answer
/// other devices before the rest of the library is open.
pub struct State {
    models: Models,
    pub(crate) store: store::Store,
    /// Wakes the worker that analyses photos.
    pub(crate) news: watch::Sender<()>,
    /// What the analysis shares with the code that answers other devices.
    served: Mutex<exchange::Served>,
    activity: Mutex<status::Activity>,
    /// The photos to analyse. To avoid a deadlock, lock this before the contents of the store.
    pictures: Mutex<changed::Pictures>,
    grouping: grouping::Grouping,
    downloads: download::Downloads,
}

impl State {
    /// Creates the state for a library's folder. Findings and models are not read until they are needed.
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

/// The folders in which models are looked for, in this order: the library's own, `$KINFOLIO_MODELS`, and those that
/// were installed with the program.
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

/// The handle of this feature in an open library. Clones share the state.
#[derive(Clone, derive_more::Deref)]
pub struct Recognizer {
    #[deref]
    core: Core,
    state: Arc<State>,
    replication: Replication,
    stacks: Arc<dyn Stacks>,
    is_importing: Arc<dyn Fn() -> bool + Send + Sync>,
    listener: Listener<()>,
}

impl Recognizer {
    /// Creates the handle, and starts nothing yet. The analysis pauses while `is_importing` returns true. `listener` is
    /// called when there are new findings, or when a pause or a download changes.
    pub fn new(
        core: Core,
        state: Arc<State>,
        replication: Replication,
        stacks: Arc<dyn Stacks>,
        is_importing: Arc<dyn Fn() -> bool + Send + Sync>,
        listener: Listener<()>,
    ) -> Self {
        Self {
            core,
            state,
            replication,
            stacks,
            is_importing,
            listener,
        }
    }

    /// A handle that knows hidden photos, or does not. Either way, hidden photos are never analysed, and their faces
    /// are in no group.
    #[must_use]
    pub fn showing_hidden(&self, shows_hidden: bool) -> Self {
        Self {
            core: self.core.showing_hidden(shows_hidden),
            ..self.clone()
        }
    }

    /// Starts the workers that analyse photos, group faces and download models.
    pub fn start(&self) {
        worker::start(self, analysing::Analysing::new(self));
        worker::start(self, grouping::Regrouping);
        download::start(self);
    }

    /// Tells the listener that something has changed which the app shows.
    fn notify_listener(&self) {
        (self.listener)(());
    }
}
