//! `kinfolio household`: shows the household's settings; its options change them.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::Path;

use clap::Args;
use kinfolio_api_types::State;
use kinfolio_api_types::backup::{BackupFolder, SharedDisk};
use kinfolio_api_types::household::{
    HouseholdBody, HouseholdChange, HouseholdChanged, SettingConflictBody, SettingValue,
};
use kinfolio_api_types::ledger::{LedgerStatus, MemberBody};
use kinfolio_environment::stderr;
use kinfolio_library::backup::setup::{Address, typed_address};
use kinfolio_library::restore::recovery_key;

use super::copies::{before_placing, counted_devices};
use super::devices::named;
use crate::api::{Api, with_parameters};
use crate::arguments::{OnOff, YesNo};
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, print_error, push_line, safe};

const HOUSEHOLD: &str = "/api/v1/household";

#[derive(Debug, Args)]
pub(crate) struct HouseholdArgs {
    /// The bucket: a folder, az://container/prefix or s3://bucket/prefix without secrets, or none
    #[arg(long, value_name = "URL")]
    pub(crate) bucket: Option<String>,
    /// Whether to encrypt what is stored in the bucket. Without it, a new backup is encrypted
    #[arg(long, value_name = "yes|no")]
    pub(crate) encrypt_bucket: Option<YesNo>,
    /// Whether the bucket has a vote. With it, each of two devices can confirm changes while the other is away
    #[arg(long, value_name = "on|off")]
    pub(crate) bucket_voter: Option<OnOff>,
    /// Start a new backup on the disk that is now connected at the bucket's folder, to rotate it with the others
    #[arg(long)]
    pub(crate) add_disk: bool,
    /// Start a backup on the disk that is now connected, instead of an old one. Of several, name it as `status` does
    #[arg(long, value_name = "DISK", num_args = 0..=1, default_missing_value = "old", conflicts_with = "add_disk")]
    pub(crate) replace_disk: Option<String>,
    /// Store the new versions of changed files that wait because they are so many
    #[arg(long)]
    pub(crate) back_up_versions: bool,
    /// How often each device checks its files for damage: 30d, 12h
    #[arg(long, value_name = "TIME")]
    pub(crate) scrub_every: Option<String>,
    /// How long a device can be offline before it stops counting towards the quorum: 30d, or never
    #[arg(long, value_name = "TIME")]
    pub(crate) prune_after: Option<String>,
    /// Where the family lives, for dates in UTC without a place: Europe/Berlin, or none
    #[arg(long, value_name = "ZONE")]
    pub(crate) time_zone: Option<String>,
    /// Where visitors of shared albums reach a device from outside: an https address, or none
    #[arg(long, value_name = "URL")]
    pub(crate) public_address: Option<String>,
    /// Which originals a device keeps: all, recent, recent:DAYS or on-demand; may be repeated
    #[arg(long = "placement", value_name = "DEVICE=WHICH", value_parser = placement)]
    pub(crate) placements: Vec<(String, String)>,
    /// Do not ask for confirmation
    #[arg(long)]
    pub(crate) yes: bool,
}

impl HouseholdArgs {
    pub(crate) fn changes_anything(&self) -> bool {
        self.bucket.is_some()
            || self.encrypt_bucket.is_some()
            || self.bucket_voter.is_some()
            || self.add_disk
            || self.replace_disk.is_some()
            || self.back_up_versions
            || self.scrub_every.is_some()
            || self.prune_after.is_some()
            || self.time_zone.is_some()
            || self.public_address.is_some()
            || !self.placements.is_empty()
    }
}

/// The text does not have the form `DEVICE=WHICH`.
#[derive(Debug, thiserror::Error)]
#[error("write DEVICE=WHICH, for example Laptop=recent or 1a2b=on-demand")]
struct ParsePlacementError;

fn placement(text: &str) -> Result<(String, String), ParsePlacementError> {
    let (device, which) = text.rsplit_once('=').ok_or(ParsePlacementError)?;
    Ok((device.to_owned(), which.to_owned()))
}

pub(crate) async fn run(
    api: &Api,
    root: &Path,
    args: &HouseholdArgs,
    output: &Output,
) -> Result<()> {
    let before: HouseholdBody = api.get(HOUSEHOLD).await?;
    if !args.changes_anything() {
        return output.print(&before, describe);
    }
    let typed = args.bucket.as_deref().filter(|bucket| *bucket != "none");
    let address = typed.map(typed_address).and_then(Result::ok);
    // The API says what is wrong with an address.
    let bucket = address
        .as_ref()
        .map(Address::to_string)
        .or(typed.map(str::to_owned));
    let change = change(api, args, bucket).await?;
    confirm(api, &before, &change, output, args.yes).await?;
    let changed: HouseholdChanged = api.patch(HOUSEHOLD, &change).await?;
    if let Some(folder) = address.as_ref().and_then(Address::folder) {
        warn_about(api, folder).await;
    }
    if changed.state == State::Pending {
        print_error(match args.bucket {
            Some(_) => {
                "kinfolio: this device uses its new backup setting at once, and the others as soon as a majority can be reached"
            }
            None => {
                "kinfolio: this takes effect as soon as a majority of the household's devices can be reached"
            }
        });
    }
    let agreed: HouseholdBody = api.get(HOUSEHOLD).await?;
    output.print(&agreed, describe)?;
    let is_new = agreed.bucket != before.bucket || !before.bucket_encrypted;
    if agreed.bucket.is_some() && agreed.bucket_encrypted && is_new {
        show_key(root, output)?;
    }
    Ok(())
}

/// The change that the options ask for. `bucket` is the address of `--bucket`, unless that is `none`.
async fn change(
    api: &Api,
    args: &HouseholdArgs,
    bucket: Option<String>,
) -> Result<HouseholdChange> {
    let unless_none = |text: String| Some(text).filter(|text| text != "none");
    Ok(HouseholdChange {
        bucket: args.bucket.is_some().then_some(bucket),
        bucket_encrypted: args.encrypt_bucket.map(Into::into),
        bucket_voter: args.bucket_voter.map(Into::into),
        add_disk: args.add_disk.then_some(true),
        replace_disk: args.replace_disk.clone(),
        back_up_versions: args.back_up_versions.then_some(true),
        scrub_every: args.scrub_every.clone(),
        prune_after: args.prune_after.clone(),
        time_zone: args.time_zone.clone().map(unless_none),
        public_address: args.public_address.clone().map(unless_none),
        placements: placements(api, &args.placements).await?,
    })
}

/// Asks about each part of a change that leaves photos with fewer copies.
async fn confirm(
    api: &Api,
    before: &HouseholdBody,
    change: &HouseholdChange,
    output: &Output,
    yes: bool,
) -> Result<()> {
    if let (Some(bucket), Some(None)) = (&before.bucket, &change.bucket) {
        print_error(&format!(
            "kinfolio: nothing more will be stored in {}, and its copies will no longer count. Photos that are only \
            there will count as lost. Nothing is deleted from it.",
            safe(bucket)
        ));
        output.confirm("Switch the backup off?", yes).await?;
    }
    before_placing(api, &change.placements, output, yes).await?;
    match &change.replace_disk {
        Some(old) => before_replacing(api, old, output, yes).await,
        None => Ok(()),
    }
}

/// Asks if originals exist only on the disk that is replaced.
async fn before_replacing(api: &Api, old: &str, output: &Output, yes: bool) -> Result<()> {
    counted_devices(api).await?;
    let status: LedgerStatus = api.get("/api/v1/ledger").await?;
    let disks = status.bucket.iter().flat_map(|bucket| &bucket.disks);
    let replaced = disks.filter(|disk| disk.disk == old || old == "old" && !disk.here);
    let sole @ 1.. = replaced.map(|disk| disk.sole_originals).sum::<u64>() else {
        return Ok(());
    };
    print_error(&format!(
        "kinfolio: {} only on the old disk, and will count as lost. If that disk still works, keep it: connect it \
        again, and let a device keep all originals.",
        counted(sole, "original is", "originals are"),
    ));
    output.confirm("Replace the disk now?", yes).await
}

/// Prints the recovery key. It goes to stderr if stdout has to be one JSON document.
fn show_key(root: &Path, output: &Output) -> Result<()> {
    let text = format!(
        "\nThe backup is encrypted, and only this recovery key opens it. Write it down, and keep it outside your home \
        and away from the backup:\n{}\n",
        recovery_key(root)?.to_text()
    );
    if output.is_json() {
        stderr().write_all(text.as_bytes()).map_err(Failure::Print)
    } else {
        output.print(&text, String::clone)
    }
}

/// Says why the chosen folder does not make photos safe, if it does not. The status repeats that.
async fn warn_about(api: &Api, folder: &Path) {
    let path = folder.to_string_lossy();
    let route = with_parameters("/api/v1/backup/folder", &[("path", &path)]);
    let described = api.get::<BackupFolder>(&route).await;
    let warning = match described.ok().and_then(|found| found.shared_disk) {
        _ if !folder.is_dir() => {
            "does not exist, so nothing is backed up yet: connect its disk, or create the folder"
        }
        Some(SharedDisk::Library) => {
            "is on the same disk as the library. If that disk fails, both are lost: choose another disk"
        }
        Some(SharedDisk::Folders) => {
            "is on the same disk as a folder in place. If that disk fails, both are lost: choose another disk"
        }
        Some(SharedDisk::Unknown) => {
            "does not count as a second copy, because the system cannot tell whether it is on another disk than the library: choose another disk, a network share or a cloud"
        }
        None => return,
    };
    print_error(&format!("kinfolio: {} {warning}", safe(&path)));
}

/// Resolves device names and id prefixes to devices.
async fn placements(api: &Api, given: &[(String, String)]) -> Result<BTreeMap<String, String>> {
    if given.is_empty() {
        return Ok(BTreeMap::new());
    }
    let devices: Vec<MemberBody> = api.get("/api/v1/devices").await?;
    let placements = given.iter().map(|(device, placement)| {
        let mut called = devices.iter().filter(|one| one.name == *device);
        let device = match (called.next(), called.next()) {
            (Some(one), None) => one,
            _ => named(&devices, device)?,
        };
        Ok((device.id.clone(), placement.clone()))
    });
    placements.collect()
}

fn describe(agreed: &HouseholdBody) -> String {
    let mut text = format!("{}\n", safe(&agreed.household));
    let bucket = match (&agreed.bucket, agreed.bucket_encrypted) {
        (None, _) => "none".to_owned(),
        (Some(bucket), true) => format!("{}, encrypted", safe(bucket)),
        (Some(bucket), false) => format!("{}, not encrypted", safe(bucket)),
    };
    push_line!(text, "bucket       {bucket}");
    let vote = if agreed.bucket_voter { "yes" } else { "no" };
    push_line!(text, "bucket votes {vote}");
    push_line!(text, "scrub every  {}", agreed.scrub_every);
    push_line!(text, "prune after  {}", agreed.prune_after);
    let zone = agreed.time_zone.as_deref().unwrap_or("none");
    push_line!(text, "time zone    {}", safe(zone));
    if let Some(address) = &agreed.public_address {
        push_line!(text, "public at    {}", safe(address));
    }
    for device in &agreed.placements {
        push_line!(
            text,
            "originals    {} on {}",
            device.placement,
            safe(&device.name)
        );
    }
    for conflict in &agreed.conflicts {
        push_line!(text, "{}", disagreement(conflict));
    }
    text
}

/// Reports which value replaced which, for the user whose value was lost.
fn disagreement(conflict: &SettingConflictBody) -> String {
    let told = |one: &SettingValue| {
        let value = one.value.as_deref().unwrap_or("none").replace('\n', " ");
        let by = one.device_name.as_ref().unwrap_or(&one.device);
        format!("{} ({})", safe(&value), safe(by))
    };
    let setting = conflict.setting.replace('_', " ");
    let name = conflict.name.as_ref();
    let name = name.map_or(String::new(), |name| format!(" `{}`", safe(name)));
    let replaced: Vec<_> = conflict.replaced.iter().map(told).collect();
    format!(
        "Two devices changed this at the same time: {setting}{name} is {}; the other value was {}. Set it again to \
        decide.",
        told(&conflict.kept),
        replaced.join(", ")
    )
}
