//! Which photos are not safe, and what gives them a second copy. The library has judged what is safe.

use kinfolio_api_types::backup::SharedDisk;
use kinfolio_api_types::ledger::summary::{
    Advice, AdviceId, Remedy, Risk, RiskKind, Sentence, SentenceId, Tone,
};
use kinfolio_api_types::ledger::{LedgerStatus, MemberBody};
use kinfolio_api_types::tasks::BucketBody;

use crate::concerns::{has_trouble, is_new_disk, paused_device, waits_for_network};

/// The worst one first.
pub(crate) fn of(status: &LedgerStatus) -> Vec<Risk> {
    // A PC that only looks at the backup does not count the copies there, and can make none.
    let Some(safety) = status.safety.filter(|_| !status.read_only) else {
        return Vec::new();
    };
    let in_place = status.in_place.unwrap_or(0);
    let only_in_place = in_place.saturating_sub(status.in_place_backed_up.unwrap_or(0));
    let one_copy = safety.one_copy.saturating_sub(in_place);
    let files_in_place = status.other_files_in_place.unwrap_or(0);
    let mut risks = Vec::new();
    if safety.lost > 0 {
        risks.push(risk(
            status,
            SentenceId::Lost.counting(safety.lost),
            AdviceId::Lost.into(),
        ));
    }
    let files_only_in_place = if only_in_place == in_place {
        files_in_place
    } else {
        0
    };
    if one_copy > 0 {
        // The photos in place count too. "4 photos are only on this PC" would tell a parent that the other 5 are safe.
        let count = one_copy + only_in_place;
        let files = status
            .other_files
            .unwrap_or(0)
            .saturating_sub(files_in_place);
        let sentence = Sentence {
            count: Some(count),
            what: subject(count, files + files_only_in_place, safety.photos),
            ..whereabouts(status, count)
        };
        risks.push(risk(status, sentence, for_one_copy(status)));
    } else if only_in_place > 1 && only_in_place == safety.photos {
        risks.push(risk(
            status,
            SentenceId::AllOnlyInFolders.into(),
            for_in_place(status),
        ));
    } else if only_in_place > 0 {
        let sentence = Sentence {
            what: subject(only_in_place, files_only_in_place, safety.photos),
            ..SentenceId::OnlyInFolders.counting(only_in_place)
        };
        risks.push(risk(status, sentence, for_in_place(status)));
    }
    risks
}

/// The tone and the remedy follow from the advice.
fn risk(status: &LedgerStatus, sentence: Sentence, mut advice: Advice) -> Risk {
    let copies = |id| {
        matches!(
            id,
            AdviceId::CopyingToDevice | AdviceId::CopyingToBackup | AdviceId::BackingUpFolders
        )
    };
    if let Some(paused) = paused_device(status).filter(|_| copies(advice.id)) {
        advice = AdviceId::Resume.naming(&paused.name);
    }
    Risk {
        kind: if advice.id == AdviceId::Lost {
            RiskKind::Lost
        } else {
            RiskKind::OnlyCopy
        },
        tone: match advice.id {
            AdviceId::Lost => Tone::Trouble,
            AdviceId::WaitForDevice | AdviceId::WaitForDisk => Tone::Waiting,
            AdviceId::Metered if !status.unsafe_for_days => Tone::Waiting,
            id if copies(id) => Tone::Waiting,
            _ => Tone::Warning,
        },
        copying: copies(advice.id),
        remedy: match advice.id {
            AdviceId::SetUp | AdviceId::SetUpOrTurnOn | AdviceId::SetUpForFolders => {
                Some(Remedy::SetUp)
            }
            AdviceId::WaitForDevice if status.bucket.is_none() => Some(Remedy::SetUp),
            AdviceId::SameDisk | AdviceId::UnknownDisk => Some(Remedy::Move),
            AdviceId::Repair | AdviceId::NewDisk => Some(Remedy::Show),
            _ => None,
        },
        sentence,
        advice,
    }
}

/// `files` of the `count` are no photos or videos. The whole library gets no number, because that includes the archive
/// and would differ from the total beside it.
fn subject(count: u64, files: u64, all: u64) -> Vec<Sentence> {
    if files >= count {
        return vec![SentenceId::Files.counting(count)];
    }
    if count > 1 && count == all {
        return vec![SentenceId::AllPhotos.into()];
    }
    let others = (files > 0).then(|| SentenceId::OtherFiles.counting(files));
    [SentenceId::Photos.counting(count - files)]
        .into_iter()
        .chain(others)
        .collect()
}

fn whereabouts(status: &LedgerStatus, count: u64) -> Sentence {
    match (status.only_here.unwrap_or(0), &holders(status)[..]) {
        // A browser shows the name, because "this PC" could be another one there.
        (here, _) if here == count => SentenceId::OnlyHere.naming(&status.device.name),
        (0, [holder]) if holder.sole_originals == Some(count) => {
            SentenceId::OnlyOn.naming(&holder.name)
        }
        _ => SentenceId::OneCopy.into(),
    }
}

fn for_one_copy(status: &LedgerStatus) -> Advice {
    let is_here = status.only_here > Some(0);
    let holders = holders(status);
    if let Some(away) = holders.iter().find(|one| !one.reachable) {
        return for_absent(status, away, AdviceId::TurnOn);
    }
    let receivers = holders
        .first()
        .into_iter()
        .flat_map(|holder| keepers(status, &holder.id));
    let receivers = Vec::from_iter(receivers.filter(|one| !one.disk_full));
    if let Some(receiver) = receivers.iter().find(|one| one.reachable) {
        return AdviceId::CopyingToDevice.naming(&receiver.name);
    }
    let lacking = status
        .bucket
        .as_ref()
        .filter(|bucket| is_here || bucket.waiting != Some(0));
    if let Some(advice) = lacking.and_then(|bucket| for_stopped_backup(status, bucket)) {
        return advice;
    }
    match &status.bucket {
        _ if !is_here && awaits_folder(status) => AdviceId::AwaitFolder.into(),
        _ if !is_here && status.coming > Some(0) => {
            let stopped = status
                .bucket
                .as_ref()
                .and_then(|bucket| for_stopped_backup(status, bucket));
            stopped.unwrap_or_else(|| AdviceId::CopyingToDevice.naming(&status.device.name))
        }
        None => match receivers.first() {
            Some(off) => for_absent(status, off, AdviceId::SetUpOrTurnOn),
            None => AdviceId::SetUp.into(),
        },
        Some(bucket) if bucket.on_library_disk => for_shared_disk(bucket).into(),
        Some(bucket) if bucket.waiting == Some(0) && !is_here => AdviceId::KeepOriginals.into(),
        Some(_) => AdviceId::CopyingToBackup.into(),
    }
}

/// Photos in place need a backup on another disk.
fn for_in_place(status: &LedgerStatus) -> Advice {
    let Some(bucket) = &status.bucket else {
        return AdviceId::SetUpForFolders.into();
    };
    let lacks_some = bucket.waiting != Some(0);
    if let Some(advice) =
        for_stopped_backup(status, bucket).filter(|_| lacks_some || !bucket.disconnected)
    {
        return advice;
    }
    Advice::from(if bucket.new_versions > 0 {
        AdviceId::NewVersions
    } else if lacks_some {
        AdviceId::BackingUpFolders
    } else if awaits_folder(status) {
        AdviceId::AwaitFolder
    } else if bucket.shared_disk.is_some() {
        for_shared_disk(bucket)
    } else if keepers(status, &status.device.id).next().is_some() {
        AdviceId::FoldersAndOtherPc
    } else {
        AdviceId::FoldersAndOnePc
    })
}

/// For a backup that one broken disk may destroy together with the photos.
fn for_shared_disk(bucket: &BucketBody) -> AdviceId {
    if bucket.shared_disk == Some(SharedDisk::Unknown) {
        AdviceId::UnknownDisk
    } else {
        AdviceId::SameDisk
    }
}

/// A PC that is off is normal life, until photos have waited for it for days.
fn for_absent(status: &LedgerStatus, device: &MemberBody, after_days: AdviceId) -> Advice {
    let id = if status.unsafe_for_days {
        after_days
    } else {
        AdviceId::WaitForDevice
    };
    id.naming(&device.name)
}

/// `None` while the backup works.
fn for_stopped_backup(status: &LedgerStatus, bucket: &BucketBody) -> Option<Advice> {
    let has_failed = bucket.failed > 0 && Some(bucket.failed) == bucket.waiting;
    Some(Advice::from(match bucket.disconnected {
        true if bucket.on_library_disk => for_shared_disk(bucket),
        true if status.unsafe_for_days => AdviceId::ConnectDisk,
        true => AdviceId::WaitForDisk,
        false if is_new_disk(bucket) => AdviceId::NewDisk,
        false if has_trouble(bucket) || has_failed => AdviceId::Repair,
        false if waits_for_network(bucket, status) => AdviceId::Metered,
        false => return None,
    }))
}

/// Whether the backup has all photos, and some wait for their folder. No setting gives those another copy.
fn awaits_folder(status: &LedgerStatus) -> bool {
    let has_all = status
        .bucket
        .as_ref()
        .is_some_and(|bucket| bucket.waiting.unwrap_or(0) == 0);
    has_all && status.folder_questions + status.files_to_get_back > 0
}

/// The devices that have the only copy of a photo. This device's own photos are dealt with first.
fn holders(status: &LedgerStatus) -> Vec<&MemberBody> {
    let holds = |one: &&MemberBody| match status.only_here {
        Some(1..) => one.id == status.device.id,
        _ => one.role != "bucket" && one.sole_originals > Some(0),
    };
    status.members.iter().filter(holds).collect()
}

/// The other devices that keep all originals and are on from time to time.
fn keepers<'s>(status: &'s LedgerStatus, besides: &'s str) -> impl Iterator<Item = &'s MemberBody> {
    let devices = status.members.iter().filter(|one| one.role != "bucket");
    devices.filter(move |one| one.id != besides && one.placement == "all" && !one.pruned)
}
