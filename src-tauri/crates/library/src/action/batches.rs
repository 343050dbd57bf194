//! Writes an action that is too large for one block as several, one after the other. One undo reverts them all.
//!
//! Other edits pass between the parts.

use bytes::Bytes;
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::writing::large_changes;
use kinfolio_core::writing::submit::{Done, send};

use crate::Library;

/// Most bytes that are submitted as a whole. The ledger takes 4 MiB.
const WHOLE_BYTES_MAX: usize = 3_900_000;

/// Most bytes of a part. Other edits wait for it, so it is as small as the largest payload.
const PART_BYTES_MAX: usize = 1 << 20;

/// Why an action in parts was not finished.
#[derive(Debug, thiserror::Error)]
pub enum PartsError {
    /// The first parts were written.
    #[error(
        "only about {percent} % of the photos were changed. Repeat the change to finish it, or undo it ({why})"
    )]
    Stopped {
        /// How many of the parts.
        percent: usize,
        /// The reason.
        why: String,
    },
}

impl FeatureError for PartsError {
    fn code(&self) -> Code {
        Code::Conflict("partly_changed")
    }
}

/// Groups payloads into parts. There is one part if they fit into a block.
pub(super) fn split(payloads: Vec<Bytes>) -> Vec<Vec<Bytes>> {
    // The ledger adds a few bytes to each.
    let size = |payload: &Bytes| payload.len() + 8;
    if payloads.iter().map(size).sum::<usize>() <= WHOLE_BYTES_MAX {
        return vec![payloads];
    }
    let mut parts = Vec::<Vec<Bytes>>::new();
    let mut room = 0;
    for payload in payloads {
        match parts.last_mut() {
            Some(part) if size(&payload) <= room => {
                room -= size(&payload);
                part.push(payload);
            }
            _ => {
                room = PART_BYTES_MAX.saturating_sub(size(&payload));
                parts.push(vec![payload]);
            }
        }
    }
    parts
}

/// Writes parts that together change these numbers of files and of photos as people see them.
pub(super) async fn write(
    library: &Library,
    parts: Vec<Vec<Bytes>>,
    files: u64,
    photos: u64,
) -> Result<Done> {
    let count = parts.len();

    let _changing = large_changes::begin(library.core(), files);
    let mut done = Done::nothing(library.core());

    for (written, part) in parts
        .into_iter()
        .filter(|part| !part.is_empty())
        .enumerate()
    {
        let stopped = |why| PartsError::Stopped {
            percent: 100 * written / count,
            why,
        };

        let shown_before = library.core().projection().view().revision();
        let sent = send(library.core(), part)
            .await
            .map_err(|error| match written {
                0 => error,
                _ => stopped(error.to_string()).into(),
            })?;

        done = sent.done(photos);
        if written > 0 {
            // The index may be one part behind: searches stay close to the change, and no old snapshot keeps the
            // catalogue from reusing its pages. If the index fails, it reports that itself.
            let _ = library
                .core()
                .projection()
                .wait_until_indexed_from(shown_before)
                .await;
        }
    }
    Ok(done)
}

#[cfg(test)]
mod tests;
