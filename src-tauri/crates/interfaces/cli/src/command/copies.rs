//! Warns which originals would be lost or exist only once, before a device is removed or keeps fewer of them.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_api_types::ledger::{LedgerStatus, MemberBody};
use kinfolio_library::backup;
use kinfolio_library::household::Placement;
use tokio::time::Instant;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, counted, print_error, safe};

/// How long to wait until originals are counted. A library that this command opens starts the count first.
const TIMEOUT: Duration = Duration::from_secs(5);

const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The household's devices, with the number of originals on each.
pub(super) async fn counted_devices(api: &Api) -> Result<Vec<MemberBody>> {
    let begun = Instant::now();
    loop {
        let status: LedgerStatus = api.get("/api/v1/ledger").await?;
        let mut devices = status.members.iter().filter(|one| one.role != "bucket");
        if devices.all(|one| one.originals.is_some()) || begun.elapsed() > TIMEOUT {
            return Ok(status.members);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Asks before `device` is removed, and warns about originals that exist only there.
pub(super) async fn before_removal(device: &MemberBody, output: &Output, yes: bool) -> Result<()> {
    let name = safe(&device.name);
    if let Some(sole @ 1..) = device.sole_originals {
        let them = if sole == 1 { "it" } else { "them" };
        print_error(&format!(
            "kinfolio: {} only on “{name}”, as far as known: copy {them} to another device or a backup first, or \
            the household loses {them}. The files stay on that device's own disk.",
            counted(sole, "original is", "originals are"),
        ));
    }
    output
        .confirm(&format!("Remove “{name}” for good?"), yes)
        .await
}

/// Before devices change which originals they keep: asks if originals would then exist only once.
pub(super) async fn before_placing(
    api: &Api,
    placements: &BTreeMap<String, String>,
    output: &Output,
    yes: bool,
) -> Result<()> {
    // The API says what is wrong with a placement, so there is nothing to confirm.
    let is_wrong = |placement: &String| placement.parse::<Placement>().is_err();
    if placements.values().any(is_wrong) || placements.values().all(|placement| placement == "all")
    {
        return Ok(());
    }
    let mut told = false;
    let devices = counted_devices(api).await?;
    for device in &devices {
        let (Some(placement), Some(paired @ 1..)) =
            (placements.get(&device.id), device.paired_originals)
        else {
            continue;
        };
        if placement == "all" || *placement == device.placement {
            continue;
        }
        let up_to = if placement == "on-demand" {
            ""
        } else {
            "up to "
        };
        print_error(&format!(
            "kinfolio: once “{}” keeps fewer originals, {up_to}{} in one place only. To be safe, first let another \
            device keep all originals, or set up a backup.",
            safe(&device.name),
            counted(paired, "original is", "originals are"),
        ));
        told = true;
    }
    if !told && let Some(last) = last_to_keep_all(api, &devices, placements).await? {
        print_error(&format!(
            "kinfolio: after this, only {last} keeps all originals, so many exist in one place only. To be safe, \
            first let another device keep all originals, or set up a backup.",
        ));
        told = true;
    }
    if told {
        output.confirm("Change this now?", yes).await
    } else {
        Ok(())
    }
}

/// The only device that would still keep all originals, if there is no bucket and several devices keep them now. The
/// counts of each device are updated some seconds later, so they do not help if several devices change at once.
async fn last_to_keep_all(
    api: &Api,
    devices: &[MemberBody],
    placements: &BTreeMap<String, String>,
) -> Result<Option<String>> {
    let keeps_now = |one: &&MemberBody| one.placement == "all" && one.role != "bucket";
    let keeping: Vec<_> = devices.iter().filter(keeps_now).collect();
    let stays = |one: &&&MemberBody| placements.get(&one.id).is_none_or(|to| to == "all");
    let mut staying = keeping.iter().filter(stays);
    let (Some(last), None) = (staying.next(), staying.next()) else {
        return Ok(None);
    };
    let status: LedgerStatus = api.get("/api/v1/ledger").await?;
    let is_last = keeping.len() > 1 && status.bucket.is_none();
    Ok(is_last.then(|| format!("“{}”", safe(&last.name))))
}

/// Why the backup does not follow the library at the moment. `None` if it does, or if there is none.
pub(super) async fn why_no_backup(api: &Api) -> Option<String> {
    match api.library() {
        Some(library) => backup::status(library.backup()).map(|_| {
            "it is kept up to date only while the app or `kinfolio serve` runs".to_owned()
        }),
        None => {
            api.get::<LedgerStatus>("/api/v1/ledger")
                .await
                .ok()?
                .bucket?
                .trouble
        }
    }
}
