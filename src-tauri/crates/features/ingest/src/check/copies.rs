//! Whether an original has a second copy now. A backup that is connected is read. Of other places a check can only say
//! when they were last seen.

use std::cell::RefCell;
use std::sync::Arc;

use jiff::Timestamp;
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::copies::copy_counts;
use kinfolio_core::copies::safety::{Absent, Copies, CopyHolders, CopyLocation, Safety};
use kinfolio_core::error::Result;
use kinfolio_core::services::{BackupCopies, Presence};
use kinfolio_environment::{now_ms, threads};
use kinfolio_messages::Message;
use tokio::sync::{mpsc, oneshot};

use crate::{Ingest, messages};

/// An original with its length, and where to say whether the backup has it.
type Question = (FileHash, u64, oneshot::Sender<bool>);

/// The household's copies during one check. Its methods block.
pub(super) struct CurrentCopies {
    places: CopyHolders,
    backup: Presence,
    questions: mpsc::UnboundedSender<Question>,
    absent: RefCell<Vec<Absent>>,
}

/// Looks for the backup, runs `work` on a thread, and reads the backup for it.
pub(super) async fn with_current(
    ingest: Ingest,
    backup: Arc<dyn BackupCopies>,
    work: impl FnOnce(&CurrentCopies) + Send + 'static,
) {
    let closing = ingest.tasks().closing();
    let presence = closing.run_until_cancelled(backup.look()).await;
    let presence = presence.unwrap_or(Presence::Away);
    // The count finds out when other devices have seen the backup. Without it, fewer copies count.
    if let Err(error) = copy_counts::count(&ingest).await {
        tracing::debug!(%error, "cannot count the originals before a check");
    }
    let (questions, mut asked) = mpsc::unbounded_channel();
    let copies = CurrentCopies {
        places: CopyHolders::of(&ingest),
        backup: presence.clone(),
        questions,
        absent: RefCell::default(),
    };
    let work = threads::spawn_streaming(move || work(&copies));
    let mut is_connected = true;
    let mut has_found_fault = false;
    while let Some((id, size, answer)) = asked.recv().await {
        let ask = async {
            // With this time, a cloud is only asked for the length, because it charges for downloads.
            let holder = backup.holds_now(id, size, now_ms()).await;
            let is_answering = holder.is_ok() || backup.look().await == presence;
            let holder = holder.ok().flatten().map(Presence::Connected);
            (holder.as_ref() == Some(&presence), is_answering)
        };
        // Each further question to a backup that has gone could take as long as a timeout.
        let mut holds = false;
        if is_connected {
            (holds, is_connected) = closing.run_until_cancelled(ask).await.unwrap_or_default();
        }
        has_found_fault |= is_connected && !holds;
        // The thread waits for this answer.
        let _ = answer.send(holds);
    }
    if has_found_fault {
        // This request outlasts a command that ends now.
        backup.request_check();
    }
    if let Err(error) = work.await {
        tracing::error!(%error, "a check has failed");
    }
}

impl CurrentCopies {
    pub(super) fn recorded(&self, view: &View, id: &FileHash) -> Result<Copies> {
        self.places.copies(view, id)
    }

    /// The places that an answer has depended on, and that could not be looked at.
    pub(super) fn absent(&self) -> Vec<Absent> {
        self.absent.borrow().clone()
    }

    /// Why an original is safe, or as an error, why it is not.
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
        if self.in_reach(&copies, None) == Safety::Safe {
            return Ok(messages::HAS_TWO_COPIES.into());
        }
        let gone = self.leave_out_gone(id, size, &mut copies);
        if self.in_reach(&copies, connected) == Safety::Safe {
            return Ok(messages::HAS_TWO_COPIES.into());
        }
        let absent = self.places.absent(&copies, connected);
        self.note(&absent);
        let latest = |is_overdue| {
            let alike = absent.iter().filter(|one| one.is_overdue == is_overdue);
            alike.max_by_key(|one| one.seen_ms).and_then(last_seen)
        };
        if self.places.safety(&copies) == Safety::Safe {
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

    /// What the copies amount to that are on devices in reach, and in the backup with the name `connected`.
    fn in_reach(&self, copies: &Copies, connected: Option<&str>) -> Safety {
        let mut present = copies.clone();
        for absent in self.places.absent(copies, connected) {
            leave_out(&mut present, &absent.place);
        }
        self.places.safety(&present)
    }

    /// Leaves out a copy in the backup that is recorded and cannot be found, and says so.
    fn leave_out_gone(&self, id: FileHash, size: u64, copies: &mut Copies) -> Option<Message> {
        let (place, reason) = match &self.backup {
            Presence::Connected(name)
                if copies.in_backup(name).is_some() && !self.is_in_backup(id, size) =>
            {
                (CopyLocation::Backup(name.clone()), messages::NOT_IN_BACKUP)
            }
            // It may be any of the household's disks, after it was erased.
            Presence::Lacking => {
                let absent = self.places.absent(copies, None).into_iter();
                let disks = absent.filter(|one| matches!(one.place, CopyLocation::Backup(_)));
                let latest = disks.max_by_key(|one| one.seen_ms)?;
                (latest.place, messages::BACKUP_LACKING)
            }
            Presence::Connected(_) | Presence::Away => return None,
        };
        leave_out(copies, &place);
        Some(reason.into())
    }

    fn is_in_backup(&self, id: FileHash, size: u64) -> bool {
        let (answer, answered) = oneshot::channel();
        self.questions.send((id, size, answer)).is_ok() && threads::wait(answered) == Ok(true)
    }

    fn note(&self, absent: &[Absent]) {
        let mut known = self.absent.borrow_mut();
        for one in absent {
            if known.iter().all(|other| other.place != one.place) {
                known.push(one.clone());
            }
        }
    }
}

fn leave_out(copies: &mut Copies, place: &CopyLocation) {
    match place {
        CopyLocation::Device(device, _) => copies.devices.retain(|(one, _)| one != device),
        CopyLocation::Backup(name) => copies.backups.retain(|(one, _)| one != name),
    }
}

/// Says when a place was last seen. `None` if that is not known.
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
