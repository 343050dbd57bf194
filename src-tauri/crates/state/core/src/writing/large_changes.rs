//! Tracks the progress of this device's changes of very many photos, such as a tag on a whole library, so that the
//! status can show it. The writer calls [`begin`], and the status reads [`progress`].

use parking_lot::Mutex;

use crate::Core;
use crate::event::Event;
use crate::projection::rebuilding::Progress;

/// A change of fewer photos is done in a moment.
const PHOTOS_MIN: u64 = 5_000;

/// The large changes that are running. They count as one until all have ended.
#[derive(Default)]
pub(crate) struct LargeChanges(Mutex<Running>);

#[derive(Default)]
struct Running {
    changes: usize,
    photos: u64,
    /// The catalogue's count of changed photos when the first one began.
    changed_before: u64,
}

/// A large change. It has ended when this is dropped.
pub struct LargeChange<'a>(&'a LargeChanges);

impl Drop for LargeChange<'_> {
    fn drop(&mut self) {
        self.0.0.lock().changes -= 1;
    }
}

/// Notes that this number of photos is about to change. `None` if they are few.
pub fn begin(core: &Core, photos: u64) -> Option<LargeChange<'_>> {
    if photos < PHOTOS_MIN {
        return None;
    }
    let state = &core.writing().large_changes;
    let mut running = state.0.lock();
    if running.changes == 0 {
        running.photos = 0;
        running.changed_before = core.projection().catalog.photos_changed();
    }
    running.changes += 1;
    running.photos += photos;
    core.emit(Event::Changing);
    Some(LargeChange(state))
}

/// How far the large changes are, if any is running.
pub fn progress(core: &Core) -> Option<Progress> {
    let running = core.writing().large_changes.0.lock();
    // This includes what other devices and imports change meanwhile.
    let changed = core.projection().catalog.photos_changed() - running.changed_before;
    (running.changes > 0).then(|| Progress {
        done: changed.min(running.photos),
        of: running.photos,
    })
}
