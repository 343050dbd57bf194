//! Records outside the library how far the ledger is durable. The log reports this with each sync, before any code
//! relies on that sync.
//!
//! A ledger that ends before the recorded position was put back from an earlier copy, and has lost votes. The token of
//! `folder_marks` cannot show that if the copy was made during the last run, for example by a nightly backup program.
//!
//! The record is one small write that is not synced itself. It survives a crash of the process; a power cut may lose
//! the last half minute of it. It never claims more than the ledger contains, so a restart is never mistaken for an
//! earlier copy.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use kinfolio_chain::DeviceId;
use kinfolio_chain::store::{EndObserver, LogEnd};
use kinfolio_common::platform;
use parking_lot::Mutex;

use crate::error::{NodeError, io};

/// The open file with the durable end of one device's ledger.
#[derive(Debug)]
pub(crate) struct DurableMark {
    file: File,
    /// The highest end that was reported.
    last: Mutex<LogEnd>,
}

impl DurableMark {
    /// The recorded end of the ledger of `device`. It is the start of the log if there is no readable record.
    pub(crate) fn read(folder: &Path, device: DeviceId) -> LogEnd {
        let text = fs::read_to_string(path(folder, device)).unwrap_or_default();
        parse(&text).unwrap_or_default()
    }

    /// Records from now on how far the ledger is durable, starting with the current end.
    pub(crate) fn begin(folder: &Path, device: DeviceId, end: LogEnd) -> Result<Self, NodeError> {
        let path = path(folder, device);
        let mut options = platform::private_file();
        let file = options.create(true).truncate(false);
        let file = file.open(&path).map_err(io("could not write", &path))?;
        let written = platform::write_all_at(&file, text(end).as_bytes(), 0);
        written
            .and_then(|()| file.sync_all())
            .map_err(io("could not write", &path))?;
        let last = Mutex::new(end);
        Ok(Self { file, last })
    }
}

impl EndObserver for DurableMark {
    fn reached(&self, end: LogEnd) {
        let mut last = self.last.lock();
        if end <= *last {
            return;
        }
        *last = end;
        if let Err(error) = platform::write_all_at(&self.file, text(end).as_bytes(), 0) {
            // Then only the peers can detect that this device went back in time.
            tracing::debug!(%error, "could not record how far the ledger is durable");
        }
    }

    fn last(&self) -> LogEnd {
        *self.last.lock()
    }
}

fn path(folder: &Path, device: DeviceId) -> PathBuf {
    folder.join(format!("{device}.end"))
}

/// The text of a record. It always has the same length, so that it overwrites an earlier record completely.
fn text(end: LogEnd) -> String {
    format!("{:020} {:010} {:020}\n", end.life, end.segment, end.bytes)
}

fn parse(text: &str) -> Option<LogEnd> {
    let mut words = text.split_whitespace();
    Some(LogEnd {
        life: words.next()?.parse().ok()?,
        segment: words.next()?.parse().ok()?,
        bytes: words.next()?.parse().ok()?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mark_keeps_the_highest_end_and_a_damaged_one_is_ignored() {
        let dir = tempfile::tempdir().unwrap();
        let device = DeviceId([7; 16]);
        let read = || DurableMark::read(dir.path(), device);
        assert_eq!(read(), LogEnd::default());
        let end = |life, segment, bytes| LogEnd {
            life,
            segment,
            bytes,
        };
        let durable_mark = DurableMark::begin(dir.path(), device, end(3, 1, 70_000)).unwrap();
        assert_eq!(read(), end(3, 1, 70_000));
        durable_mark.reached(end(3, 2, 20));
        durable_mark.reached(end(3, 1, 90_000));
        assert_eq!(
            (read(), durable_mark.last()),
            (end(3, 2, 20), end(3, 2, 20))
        );
        // After a restore the record starts again at the end of the ledger.
        drop(DurableMark::begin(dir.path(), device, end(2, 0, 40)).unwrap());
        assert_eq!(read(), end(2, 0, 40));
        fs::write(path(dir.path(), device), "00000").unwrap();
        assert_eq!(read(), LogEnd::default());
    }
}
