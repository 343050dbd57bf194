//! What `kinfolio status` says about the copies of photos.

use kinfolio_api_types::backup::SharedDisk;
use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::ledger::summary::{AdviceId, Summary};
use kinfolio_api_types::safety::{AbsentBody, PlaceKind};

use crate::output::{counted, grouped, safe};

const UNKNOWN_DISK: &str = "the system cannot tell whether the backup is on another disk, so choose another disk, a network share or a cloud";

/// How many photos are safe, and what to do about the others.
pub(super) fn describe(status: &LedgerStatus, summary: &Summary) -> String {
    let Some(safety) = status
        .safety
        .filter(|safety| safety.photos > 0 && status.standing != "removed")
    else {
        return String::new();
    };
    let mut safe = format!(
        "safety     {} of {} safe",
        grouped(safety.safe),
        grouped(safety.photos)
    );
    let in_place = status.in_place.unwrap_or(0);
    let backed_up = status.in_place_backed_up.unwrap_or(0);
    if backed_up > 0 {
        safe += &format!(
            "; {} in your folders and in the backup",
            counted(backed_up, "photo is", "photos are")
        );
    }
    if in_place > backed_up {
        let backup = status.bucket.as_ref();
        let remedy = match backup.and_then(|bucket| bucket.shared_disk) {
            _ if backup.is_some_and(|bucket| bucket.new_versions > 0) => {
                "back up their changed files with `kinfolio household --back-up-versions`"
            }
            Some(SharedDisk::Unknown) => UNKNOWN_DISK,
            Some(_) => "the backup is on the same disk as your photos, so move it to another one",
            None => {
                "those files do not count, so a backup and another device must have them, or import them again as copies"
            }
        };
        safe += &format!(
            "; {} left in place (is:only-copy): {remedy}",
            counted(in_place - backed_up, "photo was", "photos were")
        );
    }
    let one_copy = safety.one_copy.saturating_sub(in_place);
    if one_copy == 0 {
        return safe + "\n";
    }
    let place = if status.only_here == Some(one_copy) {
        "on this device"
    } else {
        "in one place"
    };
    let is_overdue = status.overdue.iter().any(|one| one.unsafe_originals > 0);
    let remedy = match summary.risks.last().map(|risk| risk.advice.id) {
        _ if is_overdue => "their other copies were not seen for too long",
        Some(AdviceId::SetUp) => "set up a backup with `kinfolio household --bucket FOLDER`",
        Some(AdviceId::SetUpOrTurnOn) => {
            "set up a backup with `kinfolio household --bucket FOLDER`, or switch on another device"
        }
        Some(AdviceId::TurnOn | AdviceId::WaitForDevice) => "switch on the other device",
        Some(AdviceId::SameDisk) => {
            "the backup is on the library's own disk, so move it to another one"
        }
        Some(AdviceId::UnknownDisk) => UNKNOWN_DISK,
        Some(AdviceId::KeepOriginals | AdviceId::AwaitFolder) => {
            "they need a copy on a device as well as in the backup"
        }
        Some(AdviceId::ConnectDisk | AdviceId::WaitForDisk) => "connect the backup disk",
        Some(AdviceId::Repair | AdviceId::NewDisk) => "correct the problem with the backup below",
        Some(AdviceId::Resume) => "run `kinfolio transfers --resume` on the device that is paused",
        Some(AdviceId::Metered) => {
            "leave the metered network, or run `kinfolio transfers --continue-anyway metered`"
        }
        Some(AdviceId::CopyingToDevice) => {
            "keep the app or `kinfolio serve` running until they are copied"
        }
        _ => {
            "keep the app or `kinfolio serve` running on the device that has them, with the backup connected"
        }
    };
    format!(
        "{safe}; {} only {place} (is:only-copy): {remedy}\n",
        counted(one_copy, "photo is", "photos are")
    )
}

/// What needs attention among the folders in place.
pub(super) fn describe_folders(status: &LedgerStatus) -> String {
    let away = status
        .safety
        .and_then(|safety| safety.folders_away)
        .unwrap_or(0);
    let lines = [
        (
            status.folder_questions,
            ["folder", "folders"],
            "in place cannot be found: `kinfolio in-place` asks where",
        ),
        (
            status.folders_with_trouble,
            ["followed folder has", "followed folders have"],
            "photos that cannot be imported: `kinfolio import --watch` says why",
        ),
        (
            status.files_to_get_back,
            ["file is", "files are"],
            "still to be written from the backup",
        ),
        (
            away,
            ["folder in place is", "folders in place are"],
            "on a disk that is not connected",
        ),
    ];
    let shown = lines.into_iter().filter(|(count, ..)| *count > 0);
    let line = |(count, [one, many], rest): (u64, [&str; 2], &str)| {
        format!("folders    {} {rest}\n", counted(count, one, many))
    };
    shown.map(line).collect()
}

/// Says when a device or backup was last seen, and asks for it if that is too long ago.
pub(crate) fn last_seen(absent: &AbsentBody) -> String {
    let name = safe(&absent.name);
    let id = absent.id.as_deref().unwrap_or_default();
    let (what, advice) = match absent.kind {
        PlaceKind::Device => (
            format!("the device {name}"),
            "start Kinfolio there, or remove it with `kinfolio devices remove`".to_owned(),
        ),
        PlaceKind::Disk => (
            format!("the backup disk {id} at {name}"),
            format!(
                "connect it while Kinfolio runs. If it is gone, connect another disk and run `kinfolio household \
                --replace-disk {id}`"
            ),
        ),
        PlaceKind::Cloud => (
            format!("the backup {name}"),
            "make sure that Kinfolio runs and can reach it".to_owned(),
        ),
    };
    let day = absent
        .seen_at
        .as_deref()
        .and_then(|at| at.split('T').next());
    match (day, absent.overdue) {
        (None, _) => format!("{what} was never seen here"),
        (Some(day), false) => format!("{what} was last seen on {day}"),
        (Some(day), true) => {
            format!("{what} was last seen on {day}, so its copies no longer count: {advice}")
        }
    }
}
