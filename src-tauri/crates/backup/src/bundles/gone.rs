//! The pending edits of devices that are gone. A removal and a restore take all that the backup has. Those that turn up
//! later may be a thief's, so a person decides about them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinfolio_bucket::Bucket;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::pending::{self, Finding};
use kinfolio_core::shown;
use kinfolio_node::{DeviceId, EditRange, Holding, Intake, Node};

use super::{InBucket, list};
use crate::error::BackupError;
use crate::link::LateChanges;
use crate::{Backup, new_blocks};

/// How long a removal waits for the backup. What is not taken by then is offered to a person later.
const REMOVAL_WAIT_MAX: Duration = Duration::from_secs(20);

pub(super) fn late_changes(
    backup: &Backup,
    late: impl Iterator<Item = EditRange>,
    names: &BTreeMap<DeviceId, String>,
) -> Vec<LateChanges> {
    let dismissed = backup.link().local().get().dismissed;
    let late = late.filter(|range| !dismissed.contains(&hex::encode(range.to_bytes())));
    let mut devices: Vec<_> = late.map(|range| range.author.device).collect();
    devices.dedup();
    devices
        .into_iter()
        .map(|device| LateChanges {
            device,
            name: names.get(&device).cloned().unwrap_or_default(),
        })
        .collect()
}

/// Takes the late changes of a removed device, or stops asking about them on this device. Either way they stay in the
/// backup until the ledger has them. Returns whether there were any.
///
/// # Errors
/// There is no backup, it cannot be read, or the ledger cannot write.
pub async fn settle_late_changes(backup: &Backup, device: DeviceId, accepts: bool) -> Result<bool> {
    let bucket = backup.link().open().await.ok_or(BackupError::NoBucket)??;
    let mut bundles = backup.state.bundles.lock().await;
    bundles.fetch(backup, &bucket).await?;
    let late: Vec<_> = bundles
        .with(Finding::Late)
        .filter(|range| range.author.device == device)
        .collect();
    if accepts {
        take_all_of(backup, &bucket, |range, holding| {
            range.author.device == device && holding == Holding::Late
        })
        .await?;
        bundles
            .listing
            .retain(|(range, _), _| range.author.device != device);
        bundles.fetch(backup, &bucket).await?;
    } else {
        let names = late.iter().map(|range| hex::encode(range.to_bytes()));
        backup
            .link()
            .local()
            .change(|local| local.dismissed.extend(names))?;
    }
    bundles.report(backup, &bucket)?;
    Ok(!late.is_empty())
}

/// Takes what a device has left in the backup, if that can be reached. A removal must not depend on it.
pub async fn take_before_removal(backup: &Backup, device: DeviceId) {
    let taking = async {
        let Some(bucket) = backup.link().open().await.transpose()? else {
            return Ok(());
        };
        new_blocks::fetch(backup).await?;
        super::fetch_all(backup, &bucket).await?;
        take_all_of(backup, &bucket, |range, holding| {
            range.author.device == device && holding == Holding::Missing
        })
        .await
    };
    if !matches!(
        tokio::time::timeout(REMOVAL_WAIT_MAX, taking).await,
        Ok(Ok(()))
    ) {
        tracing::warn!(%device, "the backup cannot be read; changes that the device has left there will be offered later");
    }
}

async fn take_all_of(
    backup: &Backup,
    bucket: &Bucket,
    is_wanted: impl Fn(&EditRange, Holding) -> bool,
) -> Result<()> {
    pending::take(
        backup.node(),
        &InBucket(bucket),
        &mut list(bucket).await?,
        Intake::Everything,
        is_wanted,
    )
    .await?;
    shown::update(backup).await
}

/// Gives a restored ledger the pending edits of all its members. Returns a sentence for each device and reason for
/// which some were left out.
pub(crate) async fn take_for_restore(
    node: &Node,
    bucket: &Bucket,
    names: &BTreeMap<DeviceId, String>,
) -> Result<Vec<String>> {
    let mut listing = list(bucket).await?;
    let source = &InBucket(bucket);
    let is_new = |_: &EditRange, holding| holding == Holding::Missing;
    pending::take(node, source, &mut listing, Intake::InOrder, is_new).await?;
    let in_order = listing.clone();
    pending::take(node, source, &mut listing, Intake::Everything, is_new).await?;
    let holdings = node
        .holding(listing.keys().map(|(range, _)| *range).collect())
        .await;

    let mut sentences = BTreeSet::new();
    for ((key, finding), holding) in listing
        .into_iter()
        .zip(holdings.map_err(LibraryError::Submit)?)
    {
        let name = names
            .get(&key.0.author.device)
            .map_or("an unknown device", String::as_str);
        sentences.insert(match (finding, holding) {
        (Finding::Refused(error), Holding::Missing | Holding::Late) => format!("a file with changes from {name} in the backup was left out, because {error}"),
        (_, Holding::Late) => format!("the removed device {name} has left photos or changes in the backup: start Kinfolio, and accept or dismiss them"),
        (Finding::Good, _) if in_order[&key] == Finding::Open => format!("some changes from {name} build on earlier ones that the backup lacks, so photos or edits may be missing"),
        _ => continue,
    });
    }
    Ok(sentences.into_iter().collect())
}
