//! The use cases of a photo library: import, browse, edit, search, verify.
//!
//! This crate connects the core and the features of one library folder, and adds browsing, editing, and the use cases
//! that need several features. It contains no protocol or interface: no HTTP, JSON, windows or terminals.
//!
//! Invariants:
//! * One process owns a library. [`Library::open`] takes its lock, which is released when the
//!   process ends.
//! * An original is durable before its record is submitted to the ledger.
//! * The catalogue and the index are derived data. If they are damaged, they are deleted and
//!   rebuilt.
//! * A durably pending edit is shown exactly once, from its acknowledgement on.

mod action;
pub mod albums;
pub mod alike;
pub mod arrivals;
pub mod browse;
mod choosing;
pub mod cloud_links;
pub mod damage;
mod days;
pub mod edit;
mod error;
mod event;
pub mod fields;
pub mod folder_view;
pub mod highlights;
pub mod household;
pub mod household_tasks;
pub mod in_place;
pub mod labels;
pub mod ledger;
pub mod links;
pub mod location;
pub mod memories;
pub mod messages;
mod migrations;
pub mod offline;
mod opening;
pub mod pictures;
pub mod places;
pub mod purge;
pub mod reindex;
pub mod shift;
pub mod showing;
pub mod suggest;
pub mod tidy;
pub mod tv;
pub mod undo;
pub mod verify;
pub mod versions;
pub mod waiting;
pub mod withheld;

use std::sync::Arc;

use tokio::sync::{Mutex, broadcast};

pub use error::HouseholdError;
pub use event::{CoreEvent, Event};
pub use kinfolio_access as access;
pub use kinfolio_access::secrets;
pub use kinfolio_backup as backup;
pub use kinfolio_backup::restore;
pub use kinfolio_catalog as catalog;
pub use kinfolio_core::Core;
pub use kinfolio_core::copies::safety;
pub use kinfolio_core::error::{Code, LibraryError};
pub use kinfolio_core::event::PHOTOS_NAMED_MAX;
pub use kinfolio_core::folder::device_settings::{DeviceSettings, Limits};
pub use kinfolio_core::folder::files::small_files;
pub use kinfolio_core::folder::layout::{self, device_name};
pub use kinfolio_core::folder::permissions::FolderError;
pub use kinfolio_core::folder::token::Token;
pub use kinfolio_core::lifecycle::founding::{self, Founding};
pub use kinfolio_core::outgoing;
pub use kinfolio_core::projection::rebuilding;
pub use kinfolio_core::reading::{change_feed, file_names, query, whole_photos};
pub use kinfolio_core::tasks::power;
pub use kinfolio_core::writing::wrong_clock;
pub use kinfolio_export as export;
pub use kinfolio_formats::details::LibraryEntry;
pub use kinfolio_ingest::{
    Origin, check, deleted_files, delivered, file_list, import, upload, watched,
};
pub use kinfolio_node as node;
pub use kinfolio_phones as phones;
pub use kinfolio_recognition as recognition;
pub use kinfolio_replication::scrub;
pub use kinfolio_samples as sample;
pub use kinfolio_streets as streets;
pub use kinfolio_videos as videos;
pub use kinfolio_vision as vision;

/// An open library; clones share it.
#[derive(Clone)]
pub struct Library {
    inner: Arc<Inner>,
    shows_hidden: bool,
    /// The phone whose request this handle serves.
    phone: Option<catalog::SenderId>,
}

/// The features whose answers depend on whether the caller may see hidden photos. The others always work on all photos.
struct Readers {
    exporter: export::Exporter,
    phones: phones::Phones,
    recognizer: recognition::Recognizer,
    searcher: query::Searcher,
    videos: videos::Videos,
}

struct Inner {
    /// Without hidden photos, and with them.
    readers: [Readers; 2],
    access: access::Access,
    backup: backup::Backup,
    ingest: kinfolio_ingest::Ingest,
    replication: kinfolio_replication::Replication,
    tidy: kinfolio_tidy::Tidy,
    sharing: kinfolio_sharing::Sharing,
    streets: streets::Streets,
    events: broadcast::Sender<Event>,
    /// Whether this process stays open and runs all workers, unlike a short command.
    is_node: bool,
    albums: albums::Cache,
    suggestions: in_place::Suggestions,
    cloud_links: cloud_links::State,
    tv: tv::Screens,
    offline: offline::Cache,
    network: parking_lot::Mutex<household::network::NetworkSettings>,
    redo: Mutex<undo::RedoStack>,
    /// Held while a device is removed, or an interrupted removal is finished.
    removing: tokio::sync::Mutex<()>,
}

impl Library {
    /// The same library, in which hidden photos are unknown to browsing, searching, editing and exporting.
    #[must_use]
    pub fn without_hidden(&self) -> Self {
        Self {
            shows_hidden: false,
            ..self.clone()
        }
    }

    /// The same library with all photos.
    #[must_use]
    pub fn with_hidden(&self) -> Self {
        Self {
            shows_hidden: true,
            ..self.clone()
        }
    }

    /// The same library, whose changes are recorded as those of `grant`, if that is a phone's.
    #[must_use]
    pub fn acting_for(&self, grant: access::Grant) -> Self {
        Self {
            phone: grant.scope.is_phone().then(|| phones::id_of(grant)),
            ..self.clone()
        }
    }

    /// Records what an edit has taken out of shared smart albums, in a short command, which runs no worker for that.
    async fn follow_smart_albums(&self) {
        if !self.inner.is_node {
            // The edit is made either way, and visitors do not get these photos.
            let _ = kinfolio_sharing::lists::follow_searches(&self.inner.sharing).await;
        }
    }

    fn readers(&self) -> &Readers {
        &self.inner.readers[usize::from(self.shows_hidden)]
    }

    /// Its core, with hidden photos only if this handle has them.
    pub fn core(&self) -> &Core {
        self.searcher()
    }

    /// Who may use it.
    pub fn access(&self) -> &access::Access {
        &self.inner.access
    }

    /// Its backup.
    pub fn backup(&self) -> &backup::Backup {
        &self.inner.backup
    }

    /// The ways out.
    pub fn exporter(&self) -> &export::Exporter {
        &self.readers().exporter
    }

    /// The ways in.
    pub fn ingest(&self) -> &kinfolio_ingest::Ingest {
        &self.inner.ingest
    }

    /// Its phones, and the apps that upload to it.
    pub fn phones(&self) -> &phones::Phones {
        &self.readers().phones
    }

    /// Its street maps.
    pub fn streets(&self) -> &streets::Streets {
        &self.inner.streets
    }

    /// The versions of its videos for browsers.
    pub fn videos(&self) -> &videos::Videos {
        &self.readers().videos
    }

    /// What is recognised in its photos.
    pub fn recognizer(&self) -> &recognition::Recognizer {
        &self.readers().recognizer
    }

    /// The copies of its files.
    pub fn replication(&self) -> &kinfolio_replication::Replication {
        &self.inner.replication
    }

    /// Its folders, and the proposals for sorting it.
    pub fn tidy(&self) -> &kinfolio_tidy::Tidy {
        &self.inner.tidy
    }

    /// Its search.
    pub fn searcher(&self) -> &query::Searcher {
        &self.readers().searcher
    }

    /// Events from now on.
    pub fn events(&self) -> broadcast::Receiver<Event> {
        self.inner.events.subscribe()
    }
}

impl kinfolio_core::tasks::worker::Host for Library {
    fn core(&self) -> &Core {
        Self::core(self)
    }
}

#[cfg(test)]
mod tests;
