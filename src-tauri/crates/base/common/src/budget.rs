//! What a reader of other programs' files may build from them. A few bytes of an archive, a database or a list can
//! stand for very many entries, levels or copies of a text, so each reader counts these before it builds them.

use std::cell::Cell;

use crate::limits::READER_DEPTH_MAX;

/// The entries and bytes that are left. Nothing is given back, so it also bounds the reader's time.
#[derive(Debug)]
pub struct Budget {
    entries: Cell<u64>,
    bytes: Cell<u64>,
}

/// The limit that an input has passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Excess {
    /// Files, rows or the like.
    #[error("it has too many entries")]
    Entries,
    /// Levels of folders or of elements.
    #[error("it has more than {READER_DEPTH_MAX} levels")]
    Depth,
    /// The size of what is built.
    #[error("it is too large")]
    Bytes,
}

impl Budget {
    /// A budget with both limits.
    pub fn new(entries: u64, bytes: u64) -> Self {
        Self {
            entries: Cell::new(entries),
            bytes: Cell::new(bytes),
        }
    }

    /// A budget for a reader whose entries all take some bytes.
    pub fn of_bytes(bytes: usize) -> Self {
        Self::new(u64::MAX, bytes as u64)
    }

    /// Counts an entry that takes this many bytes.
    ///
    /// # Errors
    /// It does not fit.
    pub fn take_entry(&self, bytes: u64) -> Result<(), Excess> {
        take(&self.entries, 1).ok_or(Excess::Entries)?;
        self.take_bytes(bytes)
    }

    /// Counts bytes that belong to no new entry, such as a copy of a text.
    ///
    /// # Errors
    /// They do not fit.
    pub fn take_bytes(&self, bytes: u64) -> Result<(), Excess> {
        take(&self.bytes, bytes).ok_or(Excess::Bytes)
    }

    /// Checks the number of levels above an entry. All readers have the same limit.
    ///
    /// # Errors
    /// There are too many.
    pub fn check_depth(levels: usize) -> Result<(), Excess> {
        if levels > READER_DEPTH_MAX {
            return Err(Excess::Depth);
        }
        Ok(())
    }
}

fn take(left: &Cell<u64>, amount: u64) -> Option<()> {
    left.set(left.get().checked_sub(amount)?);
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_limit_is_reached_exactly() {
        let budget = Budget::new(2, 10);
        assert_eq!(budget.take_entry(4), Ok(()));
        assert_eq!(budget.take_bytes(7), Err(Excess::Bytes));
        assert_eq!(budget.take_entry(6), Ok(()));
        assert_eq!(budget.take_entry(0), Err(Excess::Entries));
        assert_eq!(Budget::check_depth(READER_DEPTH_MAX), Ok(()));
        assert_eq!(
            Budget::check_depth(READER_DEPTH_MAX + 1),
            Err(Excess::Depth)
        );
    }
}
