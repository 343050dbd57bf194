//! The pending edits of devices that are gone. A removal and a restore take all that the backup has. Those that turn up
//! later belong to another branch, and `joining` decides about them.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_backup_store::{BackupStore, BundleFile};
use kinfolio_catalog::View;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::gate::Gate;
use kinfolio_core::pending::{self, Finding, Listing};
use kinfolio_core::projection::updating;
use kinfolio_messages::Message;
use kinfolio_node::{BundleError, DeviceId, EditRange, Holding, Intake, Node};

use super::{StoredBundles, list};
use crate::messages::{self, about_device, why_refused};
use crate::{Backup, new_blocks};

/// How long a removal waits for the backup. What is not taken by then is offered to a person later.
const REMOVAL_WAIT_MAX: Duration = Duration::from_secs(20);

/// Whether the own chain cannot judge a bundle, though another branch may.
fn is_stranger(finding: Finding) -> bool {
    matches!(
        finding,
        Finding::Late | Finding::Refused(BundleError::Unknown | BundleError::Forged)
    )
}

pub(super) fn strangers(listing: &Listing<BundleFile>) -> Vec<(EditRange, BundleFile)> {
    let strangers = listing.iter().filter(|(_, finding)| is_stranger(**finding));
    strangers.map(|(key, _)| key.clone()).collect()
}

async fn holdings(node: &Node, listing: &Listing<BundleFile>) -> Result<Vec<Holding>> {
    let ranges = listing.keys().map(|(range, _)| *range).collect();
    node.holding(ranges).await.map_err(LibraryError::Submit)
}

/// The listed bundles that may belong to another branch, and are not adopted yet.
pub(crate) async fn of_other_branches(backup: &Backup) -> Result<Vec<(EditRange, BundleFile)>> {
    let mut bundles = backup.state.bundles.lock().await;
    if strangers(&bundles.listing).is_empty() {
        return Ok(Vec::new());
    }
    let holdings = holdings(backup.node(), &bundles.listing).await?;
    for (finding, holding) in bundles.listing.values_mut().zip(holdings) {
        // A member's bundle that is refused stays so, and is replaced.
        let is_adopted = *finding != Finding::Refused(BundleError::Forged)
            && matches!(holding, Holding::Decided | Holding::Pending);
        if is_stranger(*finding) && is_adopted {
            *finding = Finding::Good;
        }
    }
    Ok(strangers(&bundles.listing))
}

/// Takes what a device has left in the backup, if that can be reached. A removal must not depend on it.
pub async fn take_before_removal(backup: &Backup, device: DeviceId) {
    let taking = async {
        let Some(store) = backup.connection().open().await.transpose()? else {
            return Ok(());
        };
        new_blocks::fetch(backup).await?;
        super::fetch_all(backup, &store).await?;
        let is_wanted = |range: &EditRange, holding| {
            range.author.device == device && holding == Holding::Missing
        };
        let source = &StoredBundles(&store);
        let listing = &mut list(&store).await?;
        pending::take(
            (backup.node(), &mut Gate::of(backup)),
            source,
            listing,
            Intake::Everything,
            is_wanted,
        )
        .await?;
        updating::update(backup).await
    };
    if !matches!(
        tokio::time::timeout(REMOVAL_WAIT_MAX, taking).await,
        Ok(Ok(()))
    ) {
        tracing::warn!(%device, "the backup cannot be read; changes that the device has left there will be offered later");
    }
}

/// The bundles in a backup that is being restored.
pub(crate) struct Taken {
    listing: Listing<BundleFile>,
    /// The same before those were taken that lack something.
    in_order: Listing<BundleFile>,
}

impl Taken {
    /// Those that may belong to another branch.
    pub(crate) fn strangers(&self) -> Vec<(EditRange, BundleFile)> {
        strangers(&self.listing)
    }
}

/// Gives a restored ledger the pending edits of all its members.
pub(crate) async fn take_for_restore(
    node: &Node,
    view: &View,
    store: &BackupStore,
) -> Result<Taken> {
    let mut listing = list(store).await?;
    let source = &StoredBundles(store);
    // The second pass has to know the thefts that the first one has found.
    let mut gate = Gate::without_index(view.clone(), node.status().device.id);
    let is_new = |_: &EditRange, holding| matches!(holding, Holding::Missing | Holding::Late);
    pending::take(
        (node, &mut gate),
        source,
        &mut listing,
        Intake::InOrder,
        is_new,
    )
    .await?;
    let in_order = listing.clone();
    let is_members = |_: &EditRange, holding| holding == Holding::Missing;
    pending::take(
        (node, &mut gate),
        source,
        &mut listing,
        Intake::Everything,
        is_members,
    )
    .await?;
    Ok(Taken { listing, in_order })
}

/// The name of each bundle for which pending edits are missing after a restore, and a sentence about it. Those of the
/// devices that are `waiting` for a person are not missing.
pub(crate) async fn left_out_of_restore<T>(
    node: &Node,
    taken: &Taken,
    name: &(impl Fn(DeviceId) -> String + Sync),
    waiting: &BTreeMap<DeviceId, T>,
) -> Result<Vec<(String, Message)>> {
    let holdings = holdings(node, &taken.listing).await?;
    let mut sentences = Vec::new();
    for ((key, finding), holding) in taken.listing.iter().zip(holdings) {
        let device = key.0.author.device;
        let name = name(device);
        let sentence = match (finding, holding) {
            _ if is_stranger(*finding) && waiting.contains_key(&device) => continue,
            (Finding::Refused(error), Holding::Missing | Holding::Late) => {
                about_device(messages::BUNDLE_LEFT_OUT, &name).with_part("why", why_refused(*error))
            }
            (Finding::Good, _) if taken.in_order[key] == Finding::Open => {
                about_device(messages::CHANGES_INCOMPLETE, &name)
            }
            _ => continue,
        };
        sentences.push((hex::encode(key.0.to_bytes()), sentence));
    }
    Ok(sentences)
}
