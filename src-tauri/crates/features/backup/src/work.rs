//! The keys under which the connection keeps the backup's problems. Each kind of work sets and clears its own problem,
//! so a successful upload does not hide that purging fails.

/// A kind of work with the backup, or another source of a problem. The status shows only one problem: that of the first
/// variant that has one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Work {
    /// A restore would leave out this device's history.
    LeftOut,
    /// Reading other branches, which also shows whether the backup can be reached.
    Reach,
    /// Uploading originals. An invalid address is reported here too.
    Originals,
    /// Originals that the ledger lists in the backup are missing there.
    OriginalsLost,
    /// The provider has archived originals.
    Archived,
    /// Checking that all originals are still there.
    Check,
    /// Deleting purged originals.
    Purge,
    /// Storing blocks.
    Ledger,
    /// Segments that were in the backup are gone.
    SegmentsLost,
    /// Testing and repairing what a restore needs.
    Rehearsal,
    /// The backup's vote.
    Vote,
    /// Downloading blocks.
    NewBlocks,
    /// Exchanging pending edits.
    Bundles,
    /// The backup has pending edits that cannot be taken.
    UnusedBundles,
    /// Originals are only in an earlier backup.
    Moving,
    /// Another branch of the ledger is in use, or has forged changes.
    Diverged,
    /// The backup's encryption differs from the household's setting. This stays until the setting changes.
    Setting,
    /// This device's credentials expire soon.
    Expiry,
    /// The backup refuses deletions. Everything is stored all the same.
    Delete,
}
