//! A device that has joined a household replays the ledger from its first block, and shows the photos so far. Until it
//! has reached the height at which it joined, it is *catching up*, and its catalogue is a state of the past.
//!
//! People at the device may look at that state and edit it, as on a laptop that was off. Nothing else may rely on it.
//! For example, the catalogue of 2019 has a link that was revoked in 2020, and names a backup that was given up since.
//! So workers and watched folders [`wait`](CatchingUp::wait), and tokens, links, the password and purges are
//! [refused](CatchingUp::expect_done). A household that hides photos shows no state of the past (`replay::catch_up`).

use std::path::{Path, PathBuf};

use kinfolio_catalog::View;
use kinfolio_environment::activity::idle;
use tokio::sync::watch;

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::projection::rebuilding::Progress;

/// Whether this device is catching up. Once that has ended, it does not begin again while the library is open.
pub struct CatchingUp {
    /// The height that the catalogue has to reach. `None` once it has.
    goal: watch::Sender<Option<u64>>,
    root: PathBuf,
}

impl CatchingUp {
    /// The state of the library in `root`, which opens with `view`.
    pub(crate) fn of(root: &Path, view: &View) -> Self {
        let catching_up = Self {
            goal: watch::Sender::new(kinfolio_node::joined_at(root)),
            root: root.to_owned(),
        };
        catching_up.note_shown(view.height().unwrap_or(0));
        catching_up
    }

    /// The height at which this device has joined. `None` once it shows that.
    pub(crate) fn goal(&self) -> Option<u64> {
        *self.goal.borrow()
    }

    /// Whether this device is still catching up.
    pub fn is_under_way(&self) -> bool {
        self.goal().is_some()
    }

    /// Checks that this device has caught up.
    ///
    /// # Errors
    /// [`LibraryError::CatchingUp`].
    pub fn expect_done(&self) -> Result<()> {
        if self.is_under_way() {
            Err(LibraryError::CatchingUp)
        } else {
            Ok(())
        }
    }

    /// Waits until this device has caught up. That may be never, if the other devices stay off.
    pub async fn wait(&self) {
        if self.is_under_way() {
            // The sender is a part of `self`, so the wait cannot fail.
            let _ = idle(self.goal.subscribe().wait_for(Option::is_none)).await;
        }
    }

    /// Ends catching up if the catalogue, which now shows `height`, has reached its goal. The household's settings must
    /// be those of that height, because the workers begin at once.
    pub(crate) fn note_shown(&self, height: u64) {
        let reach = |goal: &mut Option<u64>| goal.take_if(|goal| *goal <= height).is_some();
        // The device may later follow a branch that is shorter, and must not wait for that height again.
        if self.goal.send_if_modified(reach)
            && let Err(error) = kinfolio_node::forget_joined_at(&self.root)
        {
            tracing::debug!(%error, "the next start notes that this device has caught up");
        }
    }
}

/// How many blocks this device shows, and how many it has to show. `None` once it has caught up.
pub fn progress(core: &Core) -> Option<Progress> {
    let goal = core.projection().catching_up.goal()?;
    Some(Progress {
        done: core.projection().height(),
        of: goal.max(core.node().tip().height),
    })
}
