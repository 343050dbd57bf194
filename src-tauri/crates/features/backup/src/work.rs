//! The kinds of work with the backup, in the order in which their problems are reported.

/// The kinds of work with the backup. Each has its own problems.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Work {
    /// Not a kind of work: a restore would leave out this device's history. Reported before everything else.
    LeftOut,
    /// Whether the backup can be reached.
    Reach,
    Originals,
    /// Originals that the household has stored there are missing.
    Lost,
    /// Its provider has archived originals.
    Archived,
    /// Whether everything is still there.
    Check,
    Purge,
    Ledger,
    Loss,
    Rehearsal,
    Vote,
    NewBlocks,
    Bundles,
    /// It has pending edits that cannot be taken.
    UnusedBundles,
    /// Originals are only in an earlier backup.
    Moving,
    Checkpoints,
    /// Not a kind of work: another branch of the ledger is in use.
    Diverged,
    /// Whether its encryption matches the household's setting. Stays until the setting changes.
    Setting,
    /// This device's credentials end soon.
    Expiry,
    /// Whether this device may delete there. Everything is stored even if it may not.
    Delete,
}
