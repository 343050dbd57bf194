//! The rules by which an edit was written, and by which it is therefore merged.
//!
//! Each edit names its [`RulesVersion`]. So a new kind of edit can be written at once, and a changed merge rule leaves
//! the edits in existing ledgers as they were.

use kinfolio_chain::FORMAT_VERSION;
use serde::{Deserialize, Serialize};

/// The format version of the program that wrote an edit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RulesVersion(pub u32);

impl RulesVersion {
    /// Formats 1 to 5 did not name their rules. The catalogue works them out from the ledger.
    pub const UNNAMED: Self = Self(0);
    /// What this program writes.
    pub const TODAY: Self = Self(FORMAT_VERSION as u32);
}

impl Default for RulesVersion {
    fn default() -> Self {
        Self::TODAY
    }
}

/// The merge rules that have not always held. All of them hold for today's edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MergeRules {
    /// Removing a label affects only photos on which the author had seen it under that name. Renaming a label that
    /// another user has already renamed applies to its new name.
    pub labels_follow_renames: bool,
    /// A photo is not moved to the trash or purged if others worked on it and the author had not seen that.
    pub work_keeps_photos: bool,
    /// The work of all devices counts for that, in its exact order. Otherwise only that of the last two devices does,
    /// and the edits of one block count as simultaneous.
    pub all_work_counts: bool,
    /// Work on one file of a photo keeps all its files.
    pub work_keeps_whole_photos: bool,
    /// Hiding or archiving counts as work on a photo.
    pub hiding_is_work: bool,
    /// Of values that people set without knowing of each other, the one with the latest recorded time counts.
    pub later_change_counts: bool,
    /// Importing a copy again is no work on it, so it does not undo what Tidy up has done.
    pub tidying_stays: bool,
    /// A changed file can be a [version](crate::version) of its photo.
    pub has_versions: bool,
    /// A version can have an edited picture, or come from a phone.
    pub has_edited_versions: bool,
    /// The author saw the versions of a photo as one photo, so its removal means all of them.
    pub removes_all_versions: bool,
}

impl MergeRules {
    /// The rules of [`RulesVersion::TODAY`].
    pub const TODAY: Self = Self {
        labels_follow_renames: true,
        work_keeps_photos: true,
        all_work_counts: true,
        work_keeps_whole_photos: true,
        hiding_is_work: true,
        later_change_counts: true,
        tidying_stays: true,
        has_versions: true,
        has_edited_versions: true,
        removes_all_versions: true,
    };
}
