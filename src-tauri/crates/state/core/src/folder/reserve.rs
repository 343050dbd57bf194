//! Reserves some disk space in a file, so that a library still opens when its disk is full.
//!
//! The catalogue cannot be opened without writing to it. Without the reserve, a family whose disk has filled up could
//! not even start Kinfolio to see what is wrong. `lifecycle/opening.rs` releases the reserve step by step until the
//! catalogue opens, and fills it again once the disk has room.

use std::fs::File;
use std::io;

use fs4::fs_std::FileExt;

use crate::folder::layout::Layout;

/// The size of the full reserve.
const BYTES: u64 = 4 << 20;

/// The reserve is released in steps of this size, because other programs would take whatever is left over.
const STEP_BYTES: u64 = 256 << 10;

/// Nothing is set aside on a disk with less free space.
const FREE_MIN: u64 = 32 << 20;

/// Fills the reserve, if the disk has at least `FREE_MIN` bytes free.
pub(crate) fn fill(layout: &Layout) -> io::Result<()> {
    let is_filled = layout
        .reserve()
        .metadata()
        .is_ok_and(|found| found.len() >= BYTES);
    if !is_filled && fs4::available_space(layout.root())? >= FREE_MIN {
        File::create(layout.reserve())?.allocate(BYTES)?;
    }
    Ok(())
}

/// Releases one step of the reserve if the disk is full, for the small files that a node writes when it starts.
pub(crate) fn make_room(layout: &Layout) -> io::Result<()> {
    if fs4::available_space(layout.root())? < STEP_BYTES {
        release(layout)?;
    }
    Ok(())
}

/// Releases one step of the reserve. Returns false if the reserve was already empty.
pub(crate) fn release(layout: &Layout) -> io::Result<bool> {
    let file = File::options().write(true).open(layout.reserve())?;
    let left = file.metadata()?.len();
    file.set_len(left.saturating_sub(STEP_BYTES))?;
    Ok(left > 0)
}
