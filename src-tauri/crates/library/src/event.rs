//! Events of a library, sent to all listeners. A listener that is too slow misses events, and the
//! channel reports that to it. The current state can always be read from the library.

pub use kinfolio_core::event::Event as CoreEvent;

/// An event.
#[derive(Clone, Debug)]
pub enum Event {
    /// Blocks, photos or devices have changed.
    Core(CoreEvent),
    /// An import has made progress or ended.
    Import(Box<kinfolio_ingest::import::Job>),
    /// An export has made progress or ended.
    Export(Box<kinfolio_export::Job>),
    /// More was recognised in photos, or the state of that work has changed.
    Recognition,
}
