//! Tells a check whether an original has a second copy right now.
//!
//! The ledger only says where a copy once was. A backup disk may have been erased since, and deleting the card would
//! then leave one copy. So a connected backup is asked for each original that depends on it. For an unreachable device
//! or backup, a check can only say when that location was last seen.
//!
//! The check runs on a blocking thread, but the backup is read asynchronously. [`with_current`] connects the two.

use std::cell::RefCell;

use jiff::Timestamp;
use kinfolio_backup::Backup;
use kinfolio_backup::Presence;
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::copies::copy_counts;
use kinfolio_core::copies::safety::{Absent, Copies, CopyHolders, CopyLocation, Safety};
use kinfolio_core::error::Result;
use kinfolio_environment::{now_ms, threads};
use kinfolio_messages::Message;
use tokio::sync::{mpsc, oneshot};

use crate::{Ingest, messages};

/// Asks whether the backup has an original: its hash, its length, and the channel for the answer.
type BackupQuery = (FileHash, u64, oneshot::Sender<bool>);

/// The household's copies during one check. Its methods block.
pub(super) struct CurrentCopies {
    holders: CopyHolders,
    /// What was at the backup's address when the check started.
    backup: Presence,
    queries: mpsc::UnboundedSender<BackupQuery>,
    /// The locations that a verdict has depended on, and that could not be looked at.
    absent: RefCell<Vec<Absent>>,
}

/// Looks for the backup, runs `work` on a blocking thread, and answers that thread's queries until it ends.
pub(super) async fn with_current(
    ingest: Ingest,
    backup: Backup,
    work: impl FnOnce(&CurrentCopies) + Send + 'static,
) {
    let closing = ingest.tasks().closing();
    let presence = closing.run_until_cancelled(backup.look()).await;
    let presence = presence.unwrap_or(Presence::Away);
    // Counting finds out when other devices last saw the backup. If it fails, fewer copies count, which is the safe
    // side.
    if let Err(error) = copy_counts::count(&ingest).await {
        tracing::debug!(%error, "cannot count the originals before a check");
    }
    let (queries, mut query_receiver) = mpsc::unbounded_channel();
    let copies = CurrentCopies {
        holders: CopyHolders::of(&ingest),
        backup: presence.clone(),
        queries,
        absent: RefCell::default(),
    };
    let work = threads::spawn_streaming(move || work(&copies));
    let mut is_connected = true;
    let mut has_found_fault = false;
    while let Some((id, size, answer)) = query_receiver.recv().await {
        let ask = async {
            // Passing the current time makes a cloud check only the length, because a cloud charges for downloads.
            let holder = backup.holds_now(id, size, now_ms()).await;
            let is_answering = holder.is_ok() || backup.look().await == presence;
            let holder = holder.ok().flatten().map(Presence::Connected);
            (holder.as_ref() == Some(&presence), is_answering)
        };
        // Once the backup has stopped answering it is not asked again, because each query could take as long as a
        // timeout.
        let mut holds = false;
        if is_connected {
            (holds, is_connected) = closing.run_until_cancelled(ask).await.unwrap_or_default();
        }
        has_found_fault |= is_connected && !holds;
        // The thread waits for this answer, so sending does not fail.
        let _ = answer.send(holds);
    }
    if has_found_fault {
        // The backup lacks an original that it should have. The request for a check outlasts a command that ends now.
        backup.request_check();
    }
    if let Err(error) = work.await {
        tracing::error!(%error, "a check has failed");
    }
}

impl CurrentCopies {
    /// The copies of an original according to the ledger.
    pub(super) fn recorded(&self, view: &View, id: &FileHash) -> Result<Copies> {
        self.holders.copies(view, id)
    }

    /// The locations that a verdict has depended on, and that could not be looked at.
    pub(super) fn absent(&self) -> Vec<Absent> {
        self.absent.borrow().clone()
    }

    /// Returns `Ok` with the reason if an original is safe, and `Err` with the reason if it is not.
    pub(super) fn second_copy(
        &self,
        id: FileHash,
        size: u64,
        mut copies: Copies,
    ) -> Result<Message, Message> {
        let connected = match &self.backup {
            Presence::Connected(name) => Some(name.as_str()),
            Presence::Lacking | Presence::Away => None,
        };
        // Copies on reachable devices are tried first, because they need no read of the backup.
        if self.in_reach(&copies, None) == Safety::Safe {
            return Ok(messages::HAS_TWO_COPIES.into());
        }
        let gone = self.leave_out_gone(id, size, &mut copies);
        if self.in_reach(&copies, connected) == Safety::Safe {
            return Ok(messages::HAS_TWO_COPIES.into());
        }
        // The verdict now depends on locations that are out of reach. They count unless they are overdue.
        let absent = self.holders.absent(&copies, connected);
        self.note(&absent);
        let latest = |is_overdue| {
            let alike = absent
                .iter()
                .filter(|location| location.is_overdue == is_overdue);
            alike
                .max_by_key(|location| location.seen_ms)
                .and_then(last_seen)
        };
        if self.holders.safety(&copies) == Safety::Safe {
            return Ok(latest(false).unwrap_or_else(|| messages::HAS_TWO_COPIES.into()));
        }
        let other = match copies.count() {
            0 | 1 => messages::HAS_ONE_COPY,
            _ => messages::SAME_DISK,
        };
        Err(gone
            .or_else(|| latest(true))
            .unwrap_or_else(|| other.into()))
    }

    /// How safe an original is if only reachable devices and the backup with the name `connected` count.
    fn in_reach(&self, copies: &Copies, connected: Option<&str>) -> Safety {
        let mut present = copies.clone();
        for absent in self.holders.absent(copies, connected) {
            leave_out(&mut present, &absent.place);
        }
        self.holders.safety(&present)
    }

    /// Removes a backup from `copies` if the ledger lists it but its copy cannot be found. Returns the reason in that
    /// case.
    fn leave_out_gone(&self, id: FileHash, size: u64, copies: &mut Copies) -> Option<Message> {
        let (place, reason) = match &self.backup {
            Presence::Connected(name)
                if copies.in_backup(name).is_some() && !self.is_in_backup(id, size) =>
            {
                (CopyLocation::Backup(name.clone()), messages::NOT_IN_BACKUP)
            }
            // The disk at the backup's address has no backup. It may be one of the household's disks that was erased,
            // so the disk that was seen last does not count.
            Presence::Lacking => {
                let absent = self.holders.absent(copies, None).into_iter();
                let disks = absent.filter(|disk| matches!(disk.place, CopyLocation::Backup(_)));
                let Some(latest) = disks.max_by_key(|disk| disk.seen_ms) else {
                    return Some(messages::BACKUP_LACKING.into());
                };
                (latest.place, messages::BACKUP_LACKING)
            }
            Presence::Connected(_) | Presence::Away => return None,
        };
        leave_out(copies, &place);
        Some(reason.into())
    }

    fn is_in_backup(&self, id: FileHash, size: u64) -> bool {
        let (answer, answered) = oneshot::channel();
        self.queries.send((id, size, answer)).is_ok() && threads::wait(answered) == Ok(true)
    }

    /// Remembers absent locations for the check's result, each once.
    fn note(&self, absent: &[Absent]) {
        let mut known = self.absent.borrow_mut();
        for location in absent {
            if known.iter().all(|other| other.place != location.place) {
                known.push(location.clone());
            }
        }
    }
}

fn leave_out(copies: &mut Copies, place: &CopyLocation) {
    match place {
        CopyLocation::Device(device, _) => copies.devices.retain(|(holder, _)| holder != device),
        CopyLocation::Backup(name) => copies.backups.retain(|(holder, _)| holder != name),
    }
}

/// A message that says when a location was last seen. `None` if that is not known.
fn last_seen(absent: &Absent) -> Option<Message> {
    let day = Timestamp::from_millisecond(absent.seen_ms?).ok()?;
    let message = match (&absent.place, absent.is_overdue) {
        (CopyLocation::Device(_, name), false) => messages::SECOND_ON_DEVICE.with("device", name),
        (CopyLocation::Device(_, name), true) => messages::DEVICE_OVERDUE.with("device", name),
        (CopyLocation::Backup(_), false) => messages::SECOND_IN_BACKUP.into(),
        (CopyLocation::Backup(_), true) => messages::BACKUP_OVERDUE.into(),
    };
    Some(message.with("day", day.strftime("%Y-%m-%d")))
}
