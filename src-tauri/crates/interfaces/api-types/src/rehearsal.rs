//! Testing the backup.

use kinfolio_library::backup::rehearsal::Rehearsed;
use serde::{Deserialize, Serialize};

/// The result of a test of the backup.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RehearsalBody {
    /// Whether a restore would now bring back everything that is backed up.
    pub ok: bool,
    /// The files of the ledger that were read.
    pub files: u64,
    /// The files that were missing or damaged, and were written again.
    pub repaired: u64,
    /// The originals that are missing or damaged. They are stored again while a device runs that has them.
    pub lost_originals: u64,
    /// The other originals that are not in the backup yet.
    pub waiting_originals: u64,
}

impl From<Rehearsed> for RehearsalBody {
    fn from(rehearsed: Rehearsed) -> Self {
        Self {
            ok: rehearsed.lost_originals == 0,
            files: rehearsed.files,
            repaired: rehearsed.repaired,
            lost_originals: rehearsed.lost_originals,
            waiting_originals: rehearsed.waiting_originals,
        }
    }
}
