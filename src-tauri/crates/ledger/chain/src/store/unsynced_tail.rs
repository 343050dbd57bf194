//! The end of a log in which a power cut has left gaps. Any page written since the last sync may be
//! missing, while later pages exist. No code relies on that data yet, so it may be cut off like an
//! incomplete last record. But it looks like damage to acknowledged data, which must not be cut
//! off.
//!
//! If one device decides alone, the log itself shows the difference: a synced block is decided, and
//! the next record says so. So nothing after a gap was acknowledged if no record behind it mentions
//! a decision about a block that is not before it. If other devices vote, too, the gap may have
//! contained a promise to them. Then the log counts as damaged.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;

use crate::batch::Batch;
use crate::id::Height;
use crate::store::disk::{segment_path, segments_found};
use crate::store::end::LogEnd;
use crate::store::fault::{StoreError, io};
use crate::store::files::{self, Files};
use crate::store::pending::{self, PendingLog};
use crate::store::record::{Frame, read_frame};
use crate::store::{Record, segment};

/// Size of the units that may be missing.
const PAGE_BYTES: usize = 4096;

/// This many zeros at the end of a page are no coincidence.
const ZEROS_MIN: usize = 64;

/// An unacknowledged end of a log with a gap.
#[derive(Debug)]
pub struct UnsyncedTail {
    path: PathBuf,
    content: Bytes,
    /// The end of the last intact record before the gap.
    offset: usize,
    /// The edits that can still be read behind the gap.
    edits: Vec<Batch>,
}

impl UnsyncedTail {
    /// Searches the log in `folder`, whose device decides alone, and then the edits that wait
    /// there. The log is known to have been durable up to `noted`.
    ///
    /// # Errors
    /// If a file cannot be read at all.
    pub fn of(files: &dyn Files, folder: &Path, noted: LogEnd) -> Result<Option<Self>, StoreError> {
        let (numbers, missing) = segments_found(files, folder)?;
        let (Some(&number), None) = (numbers.last(), missing) else {
            return Ok(None);
        };
        let path = segment_path(folder, number);
        let content = segment::read(files, &path)?;
        if let Some((offset, highest)) = corruption(&content, number) {
            let relied_on = (noted.segment, noted.bytes) > (number, offset as u64);
            return Ok(if relied_on {
                None
            } else {
                Self::at(path, content, offset, highest)
            });
        }
        // Pending edits are synced before they are acknowledged, and none of them decides anything.
        let path = folder.join(pending::FILE);
        let Some(content) = files::read_if_there(files, &path)? else {
            return Ok(None);
        };
        let corruption = corruption(&content, pending::NUMBER);
        Ok(corruption.and_then(|(offset, highest)| Self::at(path, content, offset, highest)))
    }

    fn at(path: PathBuf, content: Bytes, offset: usize, highest: Option<Height>) -> Option<Self> {
        let is_hole = offset > 0 && has_empty_page(&content, offset);
        let edits = is_hole.then(|| unacknowledged(&content, offset, highest))??;
        Some(Self {
            path,
            content,
            offset,
            edits,
        })
    }

    /// Number of bytes to cut off.
    pub fn bytes(&self) -> usize {
        self.content.len() - self.offset
    }

    /// Cuts off the log at the gap, durably. The original file is kept in the folder `kept`, and
    /// the edits that can be read behind the gap are stored as pending.
    ///
    /// # Errors
    /// If the file system fails. Then nothing was cut, or the operation can be repeated.
    pub fn cut(&self, files: &Arc<dyn Files>, kept: &Path) -> Result<(), StoreError> {
        files
            .create_folder(kept)
            .map_err(io("could not create", kept))?;
        let copy = kept.join(self.path.file_name().unwrap_or_default());
        let written = files.create(&copy).and_then(|file| {
            file.write_at(&self.content, 0)?;
            file.sync()
        });
        written.map_err(io("could not write", &copy))?;
        files::sync_folder_of(&**files, &copy)?;
        files::sync_folder_of(&**files, kept)?;
        let cut = files.open(&self.path).and_then(|file| {
            file.set_len(self.offset as u64)?;
            file.sync()
        });
        cut.map_err(io("could not cut", &self.path))?;
        if !self.edits.is_empty() {
            let folder = self.path.parent().unwrap_or(Path::new("."));
            PendingLog::open_in(Arc::clone(files), folder)?.add(&self.edits, false)?;
        }
        Ok(())
    }
}

/// The position of the first bytes that are not a record, and the highest block before it.
fn corruption(content: &Bytes, number: u32) -> Option<(usize, Option<Height>)> {
    let (mut highest, mut corruption) = (None, None);
    segment::walk(
        content,
        number,
        |record, _, _| {
            if let Record::Accepted { block, .. } | Record::Learned(block) = record {
                highest = highest.max(Some(block.height()));
            }
            Ok(())
        },
        |first| {
            corruption = usize::try_from(first.offset).ok();
            false
        },
    );
    corruption.map(|offset| (offset, highest))
}

/// Whether the rest of a page is empty from some position after `offset` on.
fn has_empty_page(content: &[u8], offset: usize) -> bool {
    let pages = (offset / PAGE_BYTES..).map(|page| (page * PAGE_BYTES, (page + 1) * PAGE_BYTES));
    let mut pages = pages.take_while(|(from, _)| *from < content.len());
    pages.any(|(from, to)| {
        let rest = &content[from.max(offset)..to.min(content.len())];
        let zeros = rest.iter().rev().take_while(|&&byte| byte == 0).count();
        zeros >= ZEROS_MIN.min(rest.len()) && zeros > 0
    })
}

/// The edits after `offset`. `None` if a record there mentions a decision about a block above
/// `highest`, the last one before it.
fn unacknowledged(content: &Bytes, offset: usize, highest: Option<Height>) -> Option<Vec<Batch>> {
    let mut edits = Vec::new();
    let mut at = offset + 1;
    while at < content.len() {
        let Frame::Whole(record, length) = read_frame(&content.slice(at..)) else {
            at += 1;
            continue;
        };
        at += length;
        match *record {
            Record::Accepted { block, .. } => {
                if highest.is_none_or(|highest| block.height() > highest + 1) {
                    return None;
                }
                edits.extend(block.batches().iter().cloned());
            }
            Record::Decided { height, .. } if highest.is_none_or(|highest| height > highest) => {
                return None;
            }
            Record::Pending(batch) => edits.push(*batch),
            // They are still where they came from.
            Record::Carried(_) => {}
            // The log was closed, or the device followed others: all of it was synced.
            Record::Learned(_) | Record::Seal { .. } => return None,
            _ => {}
        }
    }
    Some(edits)
}
