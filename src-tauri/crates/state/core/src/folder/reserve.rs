//! Disk space that is set aside, so that a library still opens when its disk is full. The catalogue cannot be opened
//! without writing to it.

use std::fs::File;
use std::io;

use fs4::fs_std::FileExt;

use crate::folder::layout::Layout;

const BYTES: u64 = 4 << 20;

/// It is released in steps, because other programs take what is left over.
const STEP_BYTES: u64 = 256 << 10;

/// Nothing is set aside on a disk with less free space.
const FREE_MIN: u64 = 32 << 20;

/// Sets the space aside, if there is enough.
pub(crate) fn fill(layout: &Layout) -> io::Result<()> {
    let is_full = layout
        .reserve()
        .metadata()
        .is_ok_and(|found| found.len() >= BYTES);
    if !is_full && fs4::available_space(layout.root())? >= FREE_MIN {
        File::create(layout.reserve())?.allocate(BYTES)?;
    }
    Ok(())
}

/// Releases some of it if the disk is full, for the small files that a node writes when it starts.
pub(crate) fn make_room(layout: &Layout) -> io::Result<()> {
    if fs4::available_space(layout.root())? < STEP_BYTES {
        release(layout)?;
    }
    Ok(())
}

/// Releases some of it. Returns whether any was left.
pub(crate) fn release(layout: &Layout) -> io::Result<bool> {
    let file = File::options().write(true).open(layout.reserve())?;
    let left = file.metadata()?.len();
    file.set_len(left.saturating_sub(STEP_BYTES))?;
    Ok(left > 0)
}
