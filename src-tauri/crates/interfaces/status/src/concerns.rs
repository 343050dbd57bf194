//! What the status line can tell besides the photos that are at risk. Each function returns the most urgent of its
//! kind.

use kinfolio_api_types::ledger::summary::{Advice, AdviceId, Sentence, SentenceId, Tone};
use kinfolio_api_types::ledger::{LedgerStatus, MemberBody};
use kinfolio_api_types::safety::{AbsentBody, PlaceKind};
use kinfolio_api_types::tasks::{BucketBody, RefusedBody};
use kinfolio_api_types::theft::UnfinishedTheft;
use kinfolio_api_types::transfers::BehindBody;

/// A device is a few blocks behind for a moment after every change elsewhere, which is not worth a word.
const BLOCKS_BEHIND_MAX: u64 = 20;

pub(crate) struct Concern {
    pub(crate) tone: Tone,
    pub(crate) sentence: Sentence,
    pub(crate) advice: Option<Advice>,
    /// The first sentence, if the counts of safe photos do not tell the whole truth with this concern.
    pub(crate) verdict: Option<SentenceId>,
}

impl Concern {
    fn new(tone: Tone, sentence: impl Into<Sentence>) -> Self {
        Self {
            tone,
            sentence: sentence.into(),
            advice: None,
            verdict: None,
        }
    }

    fn advising(self, advice: impl Into<Advice>) -> Self {
        Self {
            advice: Some(advice.into()),
            ..self
        }
    }

    fn after(self, verdict: SentenceId) -> Self {
        Self {
            verdict: Some(verdict),
            ..self
        }
    }
}

/// What is wrong with this device's ledger, here or in the backup.
pub(crate) fn fault(status: &LedgerStatus) -> Option<Concern> {
    let own = status.members.iter().find(|one| one.id == status.device.id);
    let differs = |other: &MemberBody| {
        own.is_some_and(|own| {
            own.height == other.height
                && own.tip.is_some()
                && other.tip.is_some()
                && own.tip != other.tip
        })
    };
    let can_repair = |one: &MemberBody| one.role != "observer" && one.id != status.device.id;
    let (sentence, advice) = match status.standing.as_str() {
        "healing" if status.members.iter().any(can_repair) => {
            let repairing =
                Concern::new(Tone::Waiting, SentenceId::Repairing).advising(AdviceId::Repairing);
            return Some(repairing.after(SentenceId::Counting));
        }
        "healing" => (SentenceId::Copied, AdviceId::Copied),
        "superseded" => (SentenceId::Superseded, AdviceId::Superseded),
        "removed" => (SentenceId::Removed, AdviceId::Removed),
        "forked" => (SentenceId::Disagree, AdviceId::Disagree),
        _ if status
            .members
            .iter()
            .any(|one| one.reachable && differs(one)) =>
        {
            (SentenceId::Disagree, AdviceId::Disagree)
        }
        _ if status
            .bucket
            .as_ref()
            .is_some_and(|bucket| bucket.leaves_out_history) =>
        {
            (SentenceId::LeftOut, AdviceId::LeftOut)
        }
        _ if status.needs_update => {
            return Some(
                Concern::new(Tone::Trouble, SentenceId::Update).advising(AdviceId::Update),
            );
        }
        _ => return None,
    };
    Some(
        Concern::new(Tone::Trouble, sentence)
            .advising(advice)
            .after(SentenceId::Unsure),
    )
}

/// A new device knows only the beginning of the household's history. It cannot tell yet whether the photos are safe,
/// and a concern of that time may have ended years ago.
pub(crate) fn catching_up(status: &LedgerStatus) -> Option<Concern> {
    let progress = status.catching_up.as_ref()?;
    let sentence = SentenceId::CatchingUp.counting(percent(progress.height, progress.of));
    let concern = Concern::new(Tone::Waiting, sentence).advising(AdviceId::CatchingUp);
    Some(concern.after(SentenceId::Counting))
}

/// Damage comes before the photos that it has put at risk, because it may still be spreading.
pub(crate) fn damage(status: &LedgerStatus) -> Option<Concern> {
    let damage = status.damage.as_ref()?;
    let sentence = Sentence {
        count: Some(damage.files),
        ..SentenceId::Damage.naming(&damage.folder)
    };
    Some(if damage.many {
        Concern::new(Tone::Trouble, sentence)
            .advising(AdviceId::MuchDamage)
            .after(SentenceId::Unsure)
    } else {
        Concern::new(Tone::Warning, sentence)
    })
}

/// What matters more than photos with one copy: why the app does less than usual, or what gives them a second one.
pub(crate) fn before_risks(status: &LedgerStatus) -> Option<Concern> {
    let warn = |id: SentenceId| Concern::new(Tone::Warning, id);
    let bucket = status.bucket.as_ref();
    let folders = folders(status);
    let needed = status.overdue.iter().find(|one| one.unsafe_originals > 0);
    let is_awaited = |one: &&MemberBody| one.outdated && one.reported.is_none();
    let older = status.members.iter().find(is_awaited);
    // The index catches up with each part of a large change, so its progress would begin again and again.
    let indexing = status
        .indexing
        .as_ref()
        .filter(|_| status.changing.is_none());
    Some(if status.read_only {
        Concern::new(Tone::Good, SentenceId::ReadOnly)
            .advising(AdviceId::ReadOnly)
            .after(SentenceId::InBackup)
    } else if let Some(theft) = &status.theft {
        after_theft(theft)
    } else if status.lost_files.iter().any(|file| !file.repaired) {
        warn(SentenceId::FileLost)
    } else if let Some(older) = older {
        Concern::new(Tone::Warning, SentenceId::UpdateOther.naming(&older.name))
            .advising(AdviceId::UpdateOther.naming(&older.name))
            .after(SentenceId::Unsure)
    } else if status.access_paused {
        warn(SentenceId::AccessPaused).advising(AdviceId::AccessPaused)
    } else if status.links_to_clean > 0 {
        warn(SentenceId::LinksToClean).advising(AdviceId::LinksToClean)
    } else if folders
        .as_ref()
        .is_some_and(|one| one.tone == Tone::Warning)
    {
        folders?
    } else if bucket.is_some_and(is_new_disk) {
        warn(SentenceId::NewDisk).advising(AdviceId::NewDisk)
    } else if bucket.is_some_and(|bucket| bucket.new_versions > 0) {
        warn(SentenceId::NewVersions).advising(AdviceId::NewVersions)
    } else if let Some(needed) = needed {
        ask_for(&needed.place)
    } else if let Some(indexing) = indexing {
        Concern::new(
            Tone::Waiting,
            SentenceId::Indexing.counting(percent(indexing.done, indexing.of)),
        )
    } else {
        folders?
    })
}

/// Until the key and the password are replaced, a thief can read new photos in the backup, and may sign in.
fn after_theft(theft: &UnfinishedTheft) -> Concern {
    if let Some(name) = &theft.removing {
        return Concern::new(Tone::Trouble, SentenceId::Stolen.naming(name))
            .advising(AdviceId::Stolen);
    }
    let sentence = match (theft.needs_key, theft.needs_password) {
        (true, true) => SentenceId::OldKeyAndPassword,
        (true, false) => SentenceId::OldKey,
        (false, _) => SentenceId::OldPassword,
    };
    Concern::new(Tone::Trouble, sentence).advising(AdviceId::OldSecrets)
}

fn folders(status: &LedgerStatus) -> Option<Concern> {
    let questions = status.folder_questions.max(status.folders_overdue);
    let warn = |id: SentenceId, count| Concern::new(Tone::Warning, id.counting(count));
    Some(if questions > status.folders_overdue {
        // The folder may have got new photos where it is now.
        warn(SentenceId::FoldersMissing, questions)
            .advising(AdviceId::FoldersMissing)
            .after(SentenceId::Unsure)
    } else if questions > 0 {
        warn(SentenceId::FoldersOverdue, questions)
            .advising(AdviceId::FoldersOverdue)
            .after(SentenceId::Unsure)
    } else if status.folders_with_trouble > 0 {
        let trouble = warn(SentenceId::FoldersTrouble, status.folders_with_trouble);
        trouble
            .advising(AdviceId::FoldersTrouble)
            .after(SentenceId::NotSafe)
    } else if status.files_to_get_back > 0 {
        let coming = Concern::new(
            Tone::Waiting,
            SentenceId::FoldersComing.counting(status.files_to_get_back),
        );
        coming
            .advising(AdviceId::FoldersComing)
            .after(SentenceId::NotSafe)
    } else {
        return None;
    })
}

/// Asks for a PC or backup that was not seen for so long that its copies do not count.
fn ask_for(place: &AbsentBody) -> Concern {
    let (sentence, advice) = match (place.kind, place.id.as_deref()) {
        (PlaceKind::Device, _) => (
            SentenceId::TurnOn.naming(&place.name),
            AdviceId::DeviceOverdue,
        ),
        (PlaceKind::Disk, None | Some("first")) => {
            (SentenceId::ConnectDisk.into(), AdviceId::DiskOverdue)
        }
        (PlaceKind::Disk, Some(id)) => (
            SentenceId::ConnectOtherDisk.naming(id),
            AdviceId::DiskOverdue,
        ),
        (PlaceKind::Cloud, _) => (SentenceId::CheckBackup.into(), AdviceId::CloudOverdue),
    };
    Concern::new(Tone::Warning, sentence).advising(Advice {
        seen_at: place.seen_at.clone(),
        ..advice.into()
    })
}

/// What this device is fetching.
pub(crate) fn progress(status: &LedgerStatus) -> Option<Concern> {
    let heard = status.members.iter().filter(|one| one.reachable);
    let longest = heard.filter_map(|one| one.height).max().unwrap_or(0);
    if longest > status.height + BLOCKS_BEHIND_MAX {
        return Some(Concern::new(
            Tone::Waiting,
            SentenceId::CatchingUp.counting(percent(status.height, longest)),
        ));
    }
    let coming = status.coming.filter(|count| *count > 0)?;
    Some(match paused_device(status) {
        Some(paused) => Concern::new(Tone::Warning, SentenceId::Paused)
            .advising(AdviceId::Resume.naming(&paused.name)),
        None => Concern::new(Tone::Waiting, SentenceId::Downloading.counting(coming)),
    })
}

/// What is left to say when no photo is at risk and nothing is being fetched.
pub(crate) fn at_rest(status: &LedgerStatus) -> Option<Concern> {
    status.safety?;
    let bucket = status.bucket.as_ref();
    if status.held_changes > status.unshared_changes
        || bucket.is_some_and(|bucket| !bucket.late.is_empty())
    {
        return Some(Concern::new(Tone::Warning, SentenceId::Decide));
    }
    if status.deleted_files > 0 {
        return Some(Concern::new(
            Tone::Warning,
            SentenceId::Deleted.counting(status.deleted_files),
        ));
    }
    if status.restored {
        return Some(Concern::new(Tone::Good, SentenceId::Restored));
    }
    if let Some(overdue) = status.overdue.first() {
        return Some(ask_for(&overdue.place));
    }
    if status.pending > 0 && status.quorum {
        return Some(Concern::new(Tone::Waiting, SentenceId::Saving));
    }
    if let Some(concern) = bucket.and_then(|bucket| backup(bucket, status)) {
        return Some(concern);
    }
    // A backup on another disk carries the changes to the other PCs.
    if status.pending == 0 || bucket.is_some_and(|bucket| !bucket.on_library_disk) {
        return None;
    }
    let away = Vec::from_iter(
        status
            .members
            .iter()
            .filter(|one| one.role == "voter" && !one.reachable),
    );
    let sentence = match away[..] {
        [one] => SentenceId::ChangesWait.naming(&one.name),
        _ => SentenceId::ChangesWaitForAll.into(),
    };
    Some(Concern::new(Tone::Waiting, sentence))
}

/// `None` if the backup is connected and has everything.
fn backup(bucket: &BucketBody, status: &LedgerStatus) -> Option<Concern> {
    let waiting = |id: SentenceId| Concern::new(Tone::Waiting, id);
    Some(match (bucket.waiting, bucket.blocks_behind) {
        (Some(0), _) if bucket.disconnected => Concern::new(Tone::Good, SentenceId::DiskAway),
        (Some(_), _) if bucket.disconnected && status.not_backed_up_for_days => {
            Concern::new(Tone::Warning, SentenceId::ConnectDisk).advising(AdviceId::ConnectDisk)
        }
        (Some(_), _) if bucket.disconnected => waiting(SentenceId::DiskAwayBehind),
        _ if has_trouble(bucket) => {
            Concern::new(Tone::Warning, SentenceId::CheckBackup).advising(AdviceId::Repair)
        }
        _ if waits_for_network(bucket, status) => {
            let tone = if status.not_backed_up_for_days {
                Tone::Warning
            } else {
                Tone::Waiting
            };
            Concern::new(tone, SentenceId::Metered).advising(AdviceId::Metered)
        }
        (Some(0), Some(0)) => return None,
        (_, None) | (None, Some(0)) => waiting(SentenceId::CheckingBackup),
        _ => waiting(SentenceId::BackingUp),
    })
}

/// Whether originals wait for a backup in a cloud because this device's network is metered.
pub(crate) fn waits_for_network(bucket: &BucketBody, status: &LedgerStatus) -> bool {
    status.power.waits_for_network && bucket.waiting > Some(0) && bucket.is_cloud()
}

/// Whether somebody has to repair the backup. It still works if another PC merely goes on separately in it.
pub(crate) fn has_trouble(bucket: &BucketBody) -> bool {
    let is_shared = bucket.trouble_code.as_deref() == Some("two_ledgers");
    let fails = bucket.refused.is_some() || bucket.trouble.is_some() && !is_shared;
    bucket.leaves_out_history || fails && !bucket.disconnected
}

/// Whether a disk without a backup is connected in the backup's place, so that a person must say what it is for.
pub(crate) fn is_new_disk(bucket: &BucketBody) -> bool {
    bucket.other_disk && bucket.refused != Some(RefusedBody::OtherHousehold)
}

pub(crate) fn paused_device(status: &LedgerStatus) -> Option<&MemberBody> {
    status
        .members
        .iter()
        .find(|one| matches!(one.behind, Some(BehindBody::Paused)))
}

fn percent(done: u64, of: u64) -> u64 {
    100 * done / of.max(1)
}
