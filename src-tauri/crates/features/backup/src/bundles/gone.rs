//! The pending edits that a lost or removed device has left in the backup.
//!
//! A laptop may have uploaded its last photos as a bundle and then been lost. Nobody else can supply those edits, so a
//! removal and a restore both take all bundles that the backup has, even if earlier edits are missing. A bundle that
//! turns up only later is *foreign*: it counts as work of another branch, and `joining` decides about it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kinfolio_backup_branches::joining::read_bundle;
use kinfolio_backup_store::{BackupStore, BundleFile};
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::outsiders::Guard;
use kinfolio_core::pending::{self, Finding, Listing};
use kinfolio_core::projection::updating;
use kinfolio_messages::Message;
use kinfolio_node::{
    Bundle, BundleError, DeviceId, EditRange, Holding, Intake, Node, Payload, Signed, Signers,
};

use super::{StoredBundles, list};
use crate::messages::{self, about_device, why_refused};
use crate::{Backup, new_blocks};

/// How long a removal waits for the backup. Edits that are not taken by then are offered to a person later.
const REMOVAL_WAIT_MAX: Duration = Duration::from_secs(20);

/// Whether this device's chain cannot accept a bundle, although the bundle may be valid on another branch.
fn is_foreign(finding: Finding) -> bool {
    matches!(
        finding,
        Finding::Late | Finding::Refused(BundleError::Unknown | BundleError::Forged)
    )
}

/// The bundles for which [`is_foreign`] holds.
pub(super) fn foreign_bundles(listing: &Listing<BundleFile>) -> Vec<(EditRange, BundleFile)> {
    let foreign = listing.iter().filter(|(_, finding)| is_foreign(**finding));
    foreign.map(|(key, _)| key.clone()).collect()
}

/// What this device has of each bundle's edits, in the order of the listing.
async fn holdings(node: &Node, listing: &Listing<BundleFile>) -> Result<Vec<Holding>> {
    let ranges = listing.keys().map(|(range, _)| *range).collect();
    node.holding(ranges).await.map_err(LibraryError::Submit)
}

/// The listed bundles that may belong to another branch and are not adopted yet. Adopted bundles are marked as good.
pub(crate) async fn of_other_branches(backup: &Backup) -> Result<Vec<(EditRange, BundleFile)>> {
    let mut bundles = backup.state.bundles.lock().await;
    if foreign_bundles(&bundles.listing).is_empty() {
        return Ok(Vec::new());
    }
    let holdings = holdings(backup.node(), &bundles.listing).await?;
    for (finding, holding) in bundles.listing.values_mut().zip(holdings) {
        // A forged bundle may be named after edits that this device has. It stays refused, so that it is replaced.
        let is_adopted = *finding != Finding::Refused(BundleError::Forged)
            && matches!(holding, Holding::Decided | Holding::Pending);
        if is_foreign(*finding) && is_adopted {
            *finding = Finding::Good;
        }
    }
    Ok(foreign_bundles(&bundles.listing))
}

/// Takes the pending edits that `device` has left in the backup, before the device is removed. A failure is only
/// logged, because a removal must work without the backup.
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
            (backup.node(), &mut Guard::of(backup)),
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

/// The bundles of a backup that is being restored, and what has become of each.
pub(crate) struct RestoredBundles {
    /// The findings at the end.
    listing: Listing<BundleFile>,
    /// The findings after the first pass, which takes only bundles whose earlier edits are all present.
    in_order: Listing<BundleFile>,
}

impl RestoredBundles {
    /// The bundles that may belong to another branch.
    pub(crate) fn foreign_bundles(&self) -> Vec<(EditRange, BundleFile)> {
        foreign_bundles(&self.listing)
    }

    /// The photos that are hidden by the bundles which the guard has refused, or which follow a refused one.
    ///
    /// For example, the family's PC reports the laptop as stolen and then hides a photo, and the thief reports the PC.
    /// The restore cannot tell which report is true, so the PC's bundles may wait for a person. The photo must not be
    /// shown meanwhile. A thief gains nothing here, because a stolen device can hide photos until its removal anyway.
    ///
    /// If two devices have reported each other, all bundles count. The guard may then have let the thief's unhiding
    /// pass, because the PC's bundle that hides the photo was taken later.
    pub(crate) async fn hidden_by_waiting_bundles(
        &self,
        store: &BackupStore,
        view: &View,
        signers: &Signers,
    ) -> Result<BTreeSet<FileHash>> {
        let standings = view.standings()?;
        let is_disputed = standings
            .reports()
            .any(|(author, report)| report.is_stolen && standings.theft_of(author).is_some());
        let mut hidden = BTreeSet::new();
        for ((range, file), finding) in &self.listing {
            if *finding != Finding::Open && !is_disputed {
                continue;
            }
            let bytes = read_bundle(store, file).await?.unwrap_or_default();
            let Ok(bundle) = Bundle::decode(&bytes, *range) else {
                continue;
            };
            let batches = bundle.batches.iter();
            let signed =
                batches.filter(|batch| matches!(signers.check(batch, None), Signed::For(_)));
            for payload in signed.flat_map(|batch| &batch.payloads) {
                if let Payload::Opaque(edit) = payload {
                    hidden.extend(view.divide(edit, false)?.hidden);
                }
            }
        }
        Ok(hidden)
    }
}

/// Gives a restored ledger the pending edits of all its members: first those whose earlier edits are present, then the
/// rest.
pub(crate) async fn take_for_restore(
    node: &Node,
    view: &View,
    store: &BackupStore,
) -> Result<RestoredBundles> {
    let mut listing = list(store).await?;
    let source = &StoredBundles(store);
    // Both passes share one guard, because the second has to know the thefts that the first has found.
    let mut guard = Guard::new(view.clone(), node.status().device.id);
    let is_new = |_: &EditRange, holding| matches!(holding, Holding::Missing | Holding::Late);
    pending::take(
        (node, &mut guard),
        source,
        &mut listing,
        Intake::InOrder,
        is_new,
    )
    .await?;
    let in_order = listing.clone();
    let is_missing = |_: &EditRange, holding| holding == Holding::Missing;
    pending::take(
        (node, &mut guard),
        source,
        &mut listing,
        Intake::Everything,
        is_missing,
    )
    .await?;
    Ok(RestoredBundles { listing, in_order })
}

/// For each bundle because of which a restore lacks pending edits: a text that identifies the bundle, and a message.
/// The edits of devices that are `waiting` for a person do not count as missing.
pub(crate) async fn left_out_of_restore<T>(
    node: &Node,
    bundles: &RestoredBundles,
    name: &(impl Fn(DeviceId) -> String + Sync),
    waiting: &BTreeMap<DeviceId, T>,
) -> Result<Vec<(String, Message)>> {
    let holdings = holdings(node, &bundles.listing).await?;
    let mut gaps = Vec::new();
    for ((key, finding), holding) in bundles.listing.iter().zip(holdings) {
        let device = key.0.author.device;
        let name = name(device);
        let message = match (finding, holding) {
            _ if is_foreign(*finding) && waiting.contains_key(&device) => continue,
            (Finding::Refused(error), Holding::Missing | Holding::Late) => {
                about_device(messages::BUNDLE_LEFT_OUT, &name).with_part("why", why_refused(*error))
            }
            // Only the second pass has taken this bundle, so edits before it are missing.
            (Finding::Good, _) if bundles.in_order[key] == Finding::Open => {
                about_device(messages::CHANGES_INCOMPLETE, &name)
            }
            _ => continue,
        };
        gaps.push((hex::encode(key.0.to_bytes()), message));
    }
    Ok(gaps)
}
