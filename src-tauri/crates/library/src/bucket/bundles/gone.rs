//! The pending edits of devices that are gone. A removal and a restore take all that the backup has. Those that turn up
//! later may be a thief's, so a person decides about them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinfolio_bucket::Bucket;
use kinfolio_node::{DeviceId, EditRange, Holding, Intake, Node};

use super::list;
use crate::error::LibraryError;
use crate::library::Library;
use crate::pending::{self, Finding};
use crate::shown;

/// How long a removal waits for the backup. What is not taken by then is offered to a person later.
const REMOVAL_WAIT_MAX: Duration = Duration::from_secs(20);

/// Changes of a removed device that were found in the backup after its removal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LateChanges {
    /// The device.
    pub device: DeviceId,
    /// Its last name.
    pub name: String,
}

pub(super) fn late_changes(
    library: &Library,
    late: impl Iterator<Item = EditRange>,
    names: &BTreeMap<DeviceId, String>,
) -> Vec<LateChanges> {
    let dismissed = library.bucket().local().get().dismissed;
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
pub async fn settle_late_changes(
    library: &Library,
    device: DeviceId,
    accepts: bool,
) -> Result<bool, LibraryError> {
    let bucket = library
        .bucket()
        .open()
        .await
        .ok_or(LibraryError::NoBucket)??;
    let mut bundles = library.bucket().bundles().lock().await;
    bundles.fetch(library, &bucket).await?;
    let late: Vec<_> = bundles
        .with(Finding::Late)
        .filter(|range| range.author.device == device)
        .collect();
    if accepts {
        take_all_of(library, &bucket, |range, holding| {
            range.author.device == device && holding == Holding::Late
        })
        .await?;
        bundles
            .listing
            .retain(|(range, _), _| range.author.device != device);
        bundles.fetch(library, &bucket).await?;
    } else {
        let names = late.iter().map(|range| hex::encode(range.to_bytes()));
        library
            .bucket()
            .local()
            .change(|local| local.dismissed.extend(names))?;
    }
    bundles.report(library, &bucket)?;
    Ok(!late.is_empty())
}

/// Takes what a device has left in the backup, if that can be reached. A removal must not depend on it.
pub(crate) async fn take_before_removal(library: &Library, device: DeviceId) {
    let taking = async {
        let Some(bucket) = library.bucket().open().await.transpose()? else {
            return Ok(());
        };
        crate::bucket::new_blocks::fetch(library).await?;
        super::fetch_all(library, &bucket).await?;
        take_all_of(library, &bucket, |range, holding| {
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
    library: &Library,
    bucket: &Bucket,
    is_wanted: impl Fn(&EditRange, Holding) -> bool,
) -> Result<(), LibraryError> {
    pending::take(
        library.node(),
        bucket,
        &mut list(bucket).await?,
        Intake::Everything,
        is_wanted,
    )
    .await?;
    shown::update(library).await
}

/// Gives a restored ledger the pending edits of all its members. Returns a sentence for each device and reason for
/// which some were left out.
pub(crate) async fn take_for_restore(
    node: &Node,
    bucket: &Bucket,
    names: &BTreeMap<DeviceId, String>,
) -> Result<Vec<String>, LibraryError> {
    let mut listing = list(bucket).await?;
    let is_new = |_: &EditRange, holding| holding == Holding::Missing;
    pending::take(node, bucket, &mut listing, Intake::InOrder, is_new).await?;
    let in_order = listing.clone();
    pending::take(node, bucket, &mut listing, Intake::Everything, is_new).await?;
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
