//! `kinfolio status`.

mod line;
pub(super) mod safety;

use kinfolio_api_types::import::Imports;
use kinfolio_api_types::ledger::{LedgerStatus, MemberBody, ReportBody};
use kinfolio_api_types::safety::WaitReasonBody;
use kinfolio_api_types::tasks::BucketBody;
use kinfolio_api_types::theft::TheftSteps;
use kinfolio_api_types::transfers::BehindBody;
use kinfolio_library::backup;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, counted, grouped, push_line, safe};

pub(crate) async fn run(api: &Api, output: &Output) -> Result<()> {
    if let Some(library) = api.library() {
        backup::look_at_folder(library.backup()).await;
    }
    let status = api.get::<LedgerStatus>("/api/v1/ledger").await;
    let imports = api.get::<Imports>("/api/v1/imports").await;
    let unfinished = imports
        .map(|imports| unfinished(&imports))
        .unwrap_or_default();
    let theft = api.get::<TheftSteps>("/api/v1/household/theft").await;
    let key = match theft {
        Ok(TheftSteps {
            device: Some(device),
            removing: false,
            needs_key: true,
            ..
        }) => format!(
            "theft      {} still has the recovery key: run `kinfolio recovery-key --replace`\n",
            safe(&device)
        ),
        _ => String::new(),
    };
    output.print(&status?, |status| describe(status) + &unfinished + &key)
}

/// Imports that are not finished. Some wait for a card, disk or folder that was removed.
fn unfinished(imports: &Imports) -> String {
    let all = imports.imports.iter().filter(|job| !job.state.is_over());
    all.fold(String::new(), |mut text, job| {
        for path in &job.waiting_for {
            push_line!(text,
                "import     waits for {}: connect it again while Kinfolio runs, or cancel the import: kinfolio \
                import --give-up",
                safe(path)
            );
        }
        if job.waiting_for.is_empty() {
            push_line!(text,
                "import     of {} is not finished: it continues while the app or `kinfolio serve` runs",
                safe(&job.paths.join(", "))
            );
        }
        text
    })
}

fn describe(status: &LedgerStatus) -> String {
    let device = &status.device;
    let quorum = if status.quorum { "yes" } else { "no" };
    let mut text = format!(
        "household  {}\ndevice     {} ({}, {})\nchain      block {}, tip {}\n\
         pending    {}\nquorum     {quorum}\nphotos     {}\n",
        safe(&status.household),
        safe(&device.name),
        device.role,
        device.id,
        grouped(status.height),
        status.tip,
        grouped(status.pending),
        grouped(status.photos),
    );
    text.push_str(&line::describe(&status.summary));
    text.push_str(&safety::describe(status, &status.summary));
    text.push_str(&safety::describe_folders(status));
    if let Some(damage) = &status.damage {
        let count = counted(damage.files, "file", "files");
        let cause = if damage.many {
            ", which can be ransomware or a failing disk"
        } else {
            ""
        };
        push_line!(
            text,
            "damaged    {count} in “{}”{cause}: run `kinfolio damaged`",
            safe(&damage.folder)
        );
    }
    text.push_str(&line::describe_sharing(status));
    for overdue in &status.overdue {
        push_line!(text, "not seen   {}", safety::last_seen(&overdue.place));
    }
    let scrub = &status.scrub;
    let now = if scrub.running { "running" } else { "idle" };
    let last = match &scrub.finished_at {
        Some(at) => format!("last completed {at}"),
        None => "not completed yet".to_owned(),
    };
    push_line!(
        text,
        "scrub      {now}; {} checked, {} repaired, {} missing; {last}",
        grouped(scrub.checked),
        grouped(scrub.repaired),
        grouped(scrub.missing),
    );
    if let Some(bucket) = &status.bucket {
        text.push_str(&in_bucket(bucket));
    }
    if let Some(progress) = &status.catching_up {
        push_line!(
            text,
            "replaying  the photos up to block {} of {} are shown",
            grouped(progress.height),
            grouped(progress.of),
        );
    }
    if let Some(coming) = status.coming.filter(|coming| *coming > 0) {
        push_line!(
            text,
            "originals  {} still to download",
            counted(coming, "original", "originals")
        );
    }
    text.push_str(&super::transfers::describe(&status.transfers));
    text.push_str(&super::transfers::describe_power(&status.power));
    if status.members.len() > 1 && !status.addresses.is_empty() {
        push_line!(text, "address    {}", status.addresses.join(", "));
    }
    // A removed device counts the originals of the others, not its own.
    let counts = !status.restored && status.standing != "removed";
    if let Some(lost) = status.lost.filter(|lost| *lost > 0 && counts) {
        push_line!(
            text,
            "lost       {} on no device of the household and not in its bucket: import the files again from their \
            source, from a backup, or from the folder `blobs` in the library of a removed device",
            counted(lost, "original is", "originals are")
        );
    }
    text.push_str(&versions(status));
    if status.read_only {
        push_line!(
            text,
            "restored   only to look at the backup: this device never writes there, and refuses changes"
        );
    } else if status.restored {
        push_line!(
            text,
            "restored   from a bucket: this device shows what the bucket held. The first change here makes this \
            device the household's only member, unless another restored device made one first; other devices can \
            then join again"
        );
    }
    if status.purge_cancelled {
        push_line!(
            text,
            "trash      the update has cancelled a purge that was waiting for another device, so its photos are still \
            in the trash: run `kinfolio purge` again if you want to delete them"
        );
    }
    for file in &status.lost_files {
        push_line!(text, "file       {}", safe(&file.detail));
    }
    if let Some(standing) = advice(&status.standing, &device.id, &status.members) {
        push_line!(text, "standing   {standing}");
    }
    for member in &status.members {
        let reach = if member.reachable {
            "reachable"
        } else {
            "away"
        };
        let height = member
            .height
            .map_or_else(String::new, |height| format!(", block {}", grouped(height)));
        push_line!(
            text,
            "member     {} ({}, {reach}{height}{})",
            safe(&member.name),
            member.role,
            told(member)
        );
        for trouble in remarks(member) {
            push_line!(text, "           {}", safe(&trouble));
        }
    }
    text
}

/// Changes and settings that need a newer version of Kinfolio.
fn versions(status: &LedgerStatus) -> String {
    let mut text = String::new();
    if status.needs_update {
        push_line!(
            text,
            "update     another device runs a newer version of Kinfolio: update this one; nothing is lost"
        );
    }
    if !status.unknown_settings.is_empty() {
        push_line!(
            text,
            "settings   library.toml has settings that this version does not know and ignores: {}",
            safe(&status.unknown_settings.join(", "))
        );
    }
    text
}

/// The state of the bucket, as this device sees it.
fn in_bucket(bucket: &BucketBody) -> String {
    let address = bucket.bucket.as_deref().unwrap_or("set, but not usable");
    let kind = match (bucket.encrypted, bucket.votes) {
        (true, true) => "encrypted, votes",
        (true, false) => "encrypted",
        (false, true) => "not encrypted, votes",
        (false, false) => "not encrypted",
    };
    let originals = match (bucket.originals, bucket.waiting) {
        (Some(stored), Some(waiting)) => format!(
            "{} stored, {} waiting",
            counted(stored, "original", "originals"),
            grouped(waiting)
        ),
        _ => "originals not counted yet".to_owned(),
    };
    let ledger = match bucket.blocks_behind {
        None => "ledger not checked yet".to_owned(),
        Some(0) => "ledger up to date".to_owned(),
        Some(1) if bucket.changes_behind > 0 => format!(
            "{} not stored yet",
            counted(bucket.changes_behind, "change", "changes")
        ),
        Some(behind) => format!("{} behind", counted(behind, "block", "blocks")),
    };
    let mut text = format!(
        "bucket     {} ({kind}); {originals}; {ledger}\n",
        safe(address)
    );
    if bucket.new_versions > 0 {
        push_line!(
            text,
            "           another program has changed {} ({}). The backup has their pictures, and gets the files with `kinfolio household --back-up-versions`",
            counted(bucket.new_versions, "file", "files"),
            crate::output::bytes(bucket.new_version_bytes)
        );
    }
    for disk in bucket.disks.iter().filter(|_| bucket.disks.len() > 1) {
        let here = match (disk.here, &disk.seen_at) {
            (true, _) => "connected".to_owned(),
            (false, Some(seen_at)) => format!("last here {seen_at}"),
            (false, None) => "never connected to this device".to_owned(),
        };
        let originals = counted(disk.originals, "original", "originals");
        push_line!(text, "           disk {}: {originals}, {here}", disk.disk);
    }
    if let Some(at) = &bucket.rehearsed_at {
        push_line!(text, "           last tested {at}");
    }
    for late in &bucket.late {
        let name = safe(&late.name);
        let what = match late.reason {
            WaitReasonBody::Removed => format!(
                "the removed device {name} has left photos or changes here that the library lacks: if they are your \
                family's"
            ),
            WaitReasonBody::OldKey => format!(
                "{name} has stored photos or changes here with a recovery key that was replaced: if they are your \
                family's"
            ),
            WaitReasonBody::ShowsMore => format!(
                "changes from {name} could unhide photos or make a link show more: if you want that"
            ),
        };
        push_line!(
            text,
            "           {what}, run `kinfolio devices accept {0}`, otherwise `kinfolio devices dismiss {0}`",
            late.device
        );
    }
    for remark in &bucket.remarks {
        push_line!(text, "           {}", safe(&remark.text));
    }
    if let Some(trouble) = &bucket.trouble {
        push_line!(text, "           {}", safe(trouble));
    }
    text
}

/// Problems of a device, as far as this device knows them.
pub(super) fn troubles(member: &MemberBody) -> Vec<String> {
    let name = &member.name;
    let trouble = member.trouble.as_ref();
    let trouble = trouble.map(|trouble| format!("{name}: {trouble}"));
    let full = member.disk_full.then(|| {
        format!("{name}: the disk is full, so this device neither stores nor shows new changes: free some space \
            there")
    });
    let clock = member.clock_ahead_seconds.map(|ahead| {
        let way = if ahead < 0 { "behind" } else { "ahead of" };
        let far = length(ahead.unsigned_abs());
        if member.clock_wrong {
            return format!(
                "the clock of {name} is at least {far} {way} the correct time: correct it"
            );
        }
        format!("the clock of {name} is {far} {way} the clocks of the other devices: correct the wrong one")
    });
    let outdated = member
        .outdated
        .then(|| format!("{name} runs an older version of Kinfolio, so the two exchange nothing: update and start it"));
    let reported = member.reported.map(|report| match report {
        ReportBody::Unused => format!("the removal of {name} waits for a majority: start the other devices"),
        ReportBody::Stolen => format!(
            "{name} is reported as stolen, and its removal waits for a majority: start the other devices"
        ),
    });
    let troubles = [reported, outdated.or(trouble), full, clock];
    troubles.into_iter().flatten().collect()
}

/// Its problems, and why it is behind.
pub(super) fn remarks(member: &MemberBody) -> impl Iterator<Item = String> {
    let entered = member
        .address
        .as_ref()
        .map(|address| format!("the address that was entered for it is {address}"));
    let why = member
        .behind
        .filter(|_| member.reported.is_none())
        .map(|why| format!("{} {}", member.name, behind(why)));
    troubles(member).into_iter().chain(why).chain(entered)
}

/// Why a device is behind. It follows the device's name.
fn behind(why: BehindBody) -> &'static str {
    match why {
        BehindBody::NoNetwork => {
            "cannot be reached, because this PC is not in a network: connect it"
        }
        BehindBody::Unreachable => {
            "cannot be reached: if Kinfolio runs there, connect both PCs to one network, allow Kinfolio in the \
             firewall of one of them, or enter its address with `kinfolio devices address`"
        }
        BehindBody::CatchingUp => "is fetching the latest changes",
        BehindBody::Paused => {
            "is paused, so it copies no photos: run `kinfolio transfers --resume` on it"
        }
        BehindBody::PausedElsewhere => {
            "lacks originals, and gets none from the device that is paused"
        }
        BehindBody::Copying => {
            "has originals to fetch: leave it on, together with a device or backup that has them"
        }
    }
}

/// A rounded duration. It is always more than ten minutes, because smaller differences can come from network delay.
fn length(seconds: u64) -> String {
    let about = |unit: u64| (seconds + unit / 2) / unit;
    match seconds {
        0..7200 => counted(about(60), "minute", "minutes"),
        7200..172_800 => counted(about(3600), "hour", "hours"),
        _ => counted(about(86_400), "day", "days"),
    }
}

/// What is pending on a device, what it stores, and its free space.
fn told(member: &MemberBody) -> String {
    let pending = member.pending.filter(|pending| *pending > 0);
    let pending = pending.map(|pending| format!("{} pending", grouped(pending)));
    let originals = member
        .originals
        .map(|count| counted(count, "original", "originals"));
    let free = member
        .free_bytes
        .map(|bytes| format!("{} GB free", grouped(bytes / 1_000_000_000)));
    let told = [pending, originals, free].into_iter().flatten();
    told.fold(String::new(), |text, one| format!("{text}, {one}"))
}

/// Explains why a device does not vote and what to do. `members` are all devices that it knows.
pub(super) fn advice(standing: &str, device: &str, members: &[MemberBody]) -> Option<String> {
    let text = match standing {
        "healing" => {
            let others = |one: &&MemberBody| one.role != "observer" && one.id != device;
            let mut others = members.iter().filter(others).peekable();
            if others.peek().is_none() {
                return Some("recovering: this folder was restored from an earlier state, copied or moved, and no \
                    other device can supply what may be missing. You can view and edit here, but changes wait. If \
                    another copy of the folder is still in use, stop one of the two; otherwise, continue with this \
                    one: kinfolio devices recover".to_owned());
            }
            let more = if others.all(|one| one.reachable) {
                "all are reachable: if this lasts, they do not vote either. If no voting device is left, \
                    continue from one of them: kinfolio devices recover"
            } else {
                "start them"
            };
            return Some(format!(
                "recovering: the ledger was damaged, or the folder was restored from an earlier state, copied or \
                moved. This device syncs and accepts edits. It votes again once it has reached more than half of \
                the other voting devices: {more}. If the original folder is also in use, stop one of the two"
            ));
        }
        "superseded" => {
            "superseded: a copy of this device, or a later state of its disk, is in use: stop one of the two and \
            restart the other"
        }
        "removed" => {
            "removed: the household has removed this device, and changes made here are not sent to the others. Its \
            photos are still in this folder: import any that the others lack from its folder `blobs`. To join \
            again, it needs an invitation and a new folder"
        }
        "forked" => {
            "forked: another device has different blocks, and no majority confirms either version: keep both \
            folders"
        }
        _ => return None,
    };
    Some(text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_device_problem_is_reported_with_the_device_name_and_advice() {
        let check = |more: serde_json::Value, expected: &[&str]| {
            let mut member = json!({
                "id": "aa", "name": "Tiny", "role": "voter", "reachable": true, "placement": "all",
                "silent_seconds": 0, "pruned": false, "disk_full": false,
            });
            for (key, value) in more.as_object().unwrap() {
                member[key] = value.clone();
            }
            let member: MemberBody = serde_json::from_value(member).unwrap();
            assert_eq!(troubles(&member), expected, "{more}");
        };
        let full = "Tiny: the disk is full, so this device neither stores nor shows new changes: free some space \
            there";
        check(json!({}), &[]);
        check(json!({ "trouble": "it is old" }), &["Tiny: it is old"]);
        check(json!({ "disk_full": true }), &[full]);
        let ahead = |seconds: i64| json!({ "clock_ahead_seconds": seconds });
        let off = |far: &str| {
            format!(
                "the clock of Tiny is {far} the clocks of the other devices: correct the wrong one"
            )
        };
        check(ahead(365 * 86_400), &[&off("365 days ahead of")]);
        check(ahead(365 * 86_400 - 1), &[&off("365 days ahead of")]);
        check(ahead(-86_400), &[&off("24 hours behind")]);
        check(ahead(-660), &[&off("11 minutes behind")]);
    }

    #[test]
    fn a_non_voting_device_is_shown_advice() {
        let member = |id: &str, reachable: bool| {
            let member = json!({
                "id": id, "name": id, "role": "voter", "reachable": reachable, "placement": "all",
                "silent_seconds": 0, "pruned": false, "disk_full": false,
            });
            serde_json::from_value::<MemberBody>(member).unwrap()
        };
        let check = |standing: &str, members: &[(&str, bool)], expected: Option<&str>| {
            let members: Vec<_> = members.iter().map(|(id, up)| member(id, *up)).collect();
            let told = advice(standing, "me", &members);
            let says = |told: &String| expected.is_some_and(|text| told.contains(text));
            assert_eq!(told.as_ref().map(says), expected.map(|_| true), "{told:?}");
        };
        check("good", &[("me", true), ("you", false)], None);
        let away = [("me", true), ("you", false)];
        check("healing", &away, Some("voting devices: start them"));
        let there = [("me", true), ("you", true)];
        check("healing", &there, Some("continue from one of them"));
        let alone = [("me", true)];
        check("healing", &alone, Some("otherwise, continue with this one"));
        check("superseded", &there, Some("stop one of the two"));
    }
}
