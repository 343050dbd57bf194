//! Takes the pending edits of other devices, so that a household keeps working without a majority.
//!
//! For example, two PCs are never on at the same time, so they cannot decide a block. Each puts its pending batches
//! into the backup as *bundles*, and [`take`] lets the other PC show them. The backup and the devices in reach both
//! implement [`Source`]. Each batch passes the guard first, because it may come from a stolen device.
//! `docs/internals/ledger.md` has the design.

mod devices;

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_node::{Bundle, BundleError, BundlePlan, DeviceId, EditRange, Holding, Intake, Node};

use crate::error::{LibraryError, Result};
use crate::outsiders::Guard;
pub(crate) use devices::FromDevices;

pub use devices::{Offer, has_heard_all};

/// Somewhere to read bundles from: the backup, or another device.
pub trait Source: Sync {
    /// What identifies a bundle in this source, besides its range of edits.
    type Name: Ord + Send + Sync;

    /// The bytes of a bundle. `None` if it is gone.
    fn read(
        &self,
        range: EditRange,
        name: &Self::Name,
    ) -> impl Future<Output = Result<Option<Bytes>>> + Send;
}

/// The bundles of a source. The map's order puts the bundles of each device in the order in which they were written.
pub type Listing<Name> = BTreeMap<(EditRange, Name), Finding>;

/// What is known about a bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The bundle was not read yet, or its edits could not be taken yet.
    Open,
    /// The bundle is intact, and this device has all its edits.
    Good,
    /// The bundle is intact, but its author was removed before it was found.
    Late,
    /// The bundle cannot be used.
    Refused(BundleError),
}

/// Reads the bundles with [`Finding::Open`] that `is_wanted` accepts, and gives their new edits to the node if the
/// guard lets them pass. Updates the findings in `listing`, and returns whether any batch was taken.
pub async fn take<S: Source>(
    (node, guard): (&Node, &mut Guard),
    source: &S,
    listing: &mut Listing<S::Name>,
    intake: Intake,
    is_wanted: impl Fn(&EditRange, Holding) -> bool,
) -> Result<bool> {
    let holding = async |range| {
        let held = node
            .holding(vec![range])
            .await
            .map_err(LibraryError::Submit)?;
        Ok::<_, LibraryError>(held.first().copied().unwrap_or(Holding::Missing))
    };
    let mut wanted = Vec::new();
    for ((range, name), finding) in listing.iter() {
        if *finding == Finding::Open && is_wanted(range, holding(*range).await?) {
            wanted.push((*range, name));
        }
    }
    let stolen = note_reports(guard, source, wanted).await?;
    let mut taken = 0;
    // Devices build on each other's edits, so a bundle that has to wait in one pass may be taken in the next.
    loop {
        let before = taken;
        // The devices with a bundle that has to wait. Their later bundles are skipped in this pass.
        let mut blocked_devices = BTreeSet::new();
        let open = listing.iter_mut();
        let mut open = Vec::from_iter(open.filter(|(_, finding)| **finding == Finding::Open));
        // The family's work comes first, so that a thief's edit of the same photo cannot get ahead of it.
        open.sort_by_key(|((range, _), _)| stolen.contains(&range.author.device));
        for ((range, name), finding) in open {
            if blocked_devices.contains(&range.author.device)
                || !is_wanted(range, holding(*range).await?)
            {
                continue;
            }
            let Some(bytes) = source.read(*range, name).await? else {
                continue;
            };
            let carried = match Bundle::decode(&bytes, *range) {
                Ok(bundle) if !passes(guard, &bundle)? => Ok(0),
                Ok(bundle) => node
                    .carry(bundle, intake)
                    .await
                    .map_err(LibraryError::Submit)?,
                Err(error) => Err(error),
            };
            taken += carried.unwrap_or(0);
            match (carried, holding(*range).await?) {
                (Err(error), _) => *finding = Finding::Refused(error),
                (Ok(_), Holding::Decided | Holding::Pending) => *finding = Finding::Good,
                (Ok(_), Holding::Late) => *finding = Finding::Late,
                (Ok(_), Holding::Missing) => _ = blocked_devices.insert(range.author.device),
            }
        }
        if taken == before || blocked_devices.is_empty() {
            return Ok(taken > 0);
        }
    }
}

/// Gives the guard the reports and purges in all these bundles before any bundle is checked. One device may report the
/// theft of another device whose bundles come first in the listing, as when a restored PC finds both in the backup.
/// Returns the stolen devices, if there are bundles of several devices.
async fn note_reports<S: Source>(
    guard: &mut Guard,
    source: &S,
    bundles: Vec<(EditRange, &S::Name)>,
) -> Result<BTreeSet<DeviceId>> {
    let devices = BTreeSet::from_iter(bundles.iter().map(|(range, _)| range.author.device));
    if devices.len() < 2 {
        return Ok(BTreeSet::new());
    }
    for (range, name) in bundles {
        let bytes = source.read(range, name).await?.unwrap_or_default();
        for batch in Bundle::decode(&bytes, range)
            .iter()
            .flat_map(|bundle| &bundle.batches)
        {
            guard.note(batch)?;
        }
    }
    let mut stolen = BTreeSet::new();
    for device in devices {
        stolen.extend(guard.is_stolen(device)?.then_some(device));
    }
    Ok(stolen)
}

/// Whether the guard lets all batches of a bundle pass. A stolen device's bundle that does not pass stays where it is,
/// and a person is asked about it after the removal.
fn passes(guard: &mut Guard, bundle: &Bundle) -> Result<bool> {
    for batch in &bundle.batches {
        if !guard.may_carry(batch)? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Reads the batches that `plan` names from this device's pending log, and encodes them as a bundle.
pub async fn encode(node: &Node, plan: BundlePlan) -> Result<Bytes> {
    let read = tokio::task::spawn_blocking(move || plan.read().map(|bundle| bundle.encode())).await;
    read.map_err(|_| LibraryError::Closing)?
        .map_err(|error| LibraryError::Node(node.unreadable_batch(error)))
}
