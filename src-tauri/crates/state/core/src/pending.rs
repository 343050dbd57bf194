//! Takes the pending edits of other devices from bundles, wherever those are. `docs/internals/ledger.md` has the
//! design.

mod devices;

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use kinfolio_catalog::FeatureLevel;
use kinfolio_node::{
    Bundle, BundleError, BundlePlan, DeviceId, EditRange, Holding, Intake, Node, Role,
};

use crate::Core;
use crate::error::{LibraryError, Result};
use crate::gate::Gate;
pub(crate) use devices::FromDevices;

pub use devices::{Offer, has_heard_all};

/// A place with bundles.
pub trait Source: Sync {
    /// What it calls a bundle.
    type Name: Ord + Send + Sync;

    /// The bytes of a bundle. `None` if it is gone.
    fn read(
        &self,
        range: EditRange,
        name: &Self::Name,
    ) -> impl Future<Output = Result<Option<Bytes>>> + Send;
}

/// The bundles of a source, those of each device in the order in which they were written.
pub type Listing<Name> = BTreeMap<(EditRange, Name), Finding>;

/// What is known about a bundle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// It was not read, or it builds on edits that are not here.
    Open,
    /// It is intact, and this device has all its edits.
    Good,
    /// It is intact, but its author was removed before it was found.
    Late,
    /// It cannot be used.
    Refused(BundleError),
}

/// Reads the open bundles that `is_wanted` accepts, and takes their new edits if the gate lets them pass. Returns
/// whether there were any.
pub async fn take<S: Source>(
    (node, gate): (&Node, &mut Gate),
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
    hear_reports(gate, source, wanted).await?;
    let mut taken = 0;
    // Devices build on each other's edits, so each pass can open the way for another one.
    loop {
        let before = taken;
        let mut held_up = BTreeSet::new();
        for ((range, name), finding) in listing
            .iter_mut()
            .filter(|(_, finding)| **finding == Finding::Open)
        {
            if held_up.contains(&range.author.device) || !is_wanted(range, holding(*range).await?) {
                continue;
            }
            let Some(bytes) = source.read(*range, name).await? else {
                continue;
            };
            let carried = match Bundle::decode(&bytes, *range) {
                Ok(bundle) if !passes(gate, &bundle).await? => Ok(0),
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
                (Ok(_), Holding::Missing) => _ = held_up.insert(range.author.device),
            }
        }
        if taken == before || held_up.is_empty() {
            return Ok(taken > 0);
        }
    }
}

/// One device may report the theft of another whose bundles come first. A restored PC finds both in the backup.
async fn hear_reports<S: Source>(
    gate: &mut Gate,
    source: &S,
    bundles: Vec<(EditRange, &S::Name)>,
) -> Result<()> {
    let devices = BTreeSet::from_iter(bundles.iter().map(|(range, _)| range.author.device));
    if devices.len() < 2 {
        return Ok(());
    }
    for (range, name) in bundles {
        let bytes = source.read(range, name).await?.unwrap_or_default();
        for batch in Bundle::decode(&bytes, range)
            .iter()
            .flat_map(|bundle| &bundle.batches)
        {
            gate.hear_reports(batch)?;
        }
    }
    gate.expect(&devices)
}

/// A stolen device's bundle that does not pass stays where it is. A person is asked about it after the removal.
async fn passes(gate: &mut Gate, bundle: &Bundle) -> Result<bool> {
    for batch in &bundle.batches {
        if !gate.may_carry(batch).await? {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The name of a voter that may run a version which merges without notes. As long as there is one, no pending edits
/// of others are taken. `updated` are devices that have just shown that they know bundles.
pub fn outdated_voter(core: &Core, updated: &BTreeSet<DeviceId>) -> Result<Option<String>> {
    let view = core.projection().view();
    let status = core.node().status();
    let levels = view.levels()?;
    let is_updated = |device| {
        device == status.device.id
            || updated.contains(&device)
            || levels.announced_by(device).max(Some(levels.level()))
                >= Some(FeatureLevel::SEEN_PENDING)
    };
    let outdated = status
        .members
        .iter()
        .find(|one| one.role == Role::Voter && !is_updated(one.id));
    Ok(outdated.map(|one| one.name.clone()))
}

/// The bytes of a bundle of this device's pending log.
pub async fn encode(node: &Node, plan: BundlePlan) -> Result<Bytes> {
    let read = tokio::task::spawn_blocking(move || plan.read().map(|bundle| bundle.encode())).await;
    read.map_err(|_| LibraryError::Closing)?
        .map_err(|error| LibraryError::Node(node.unreadable_batch(error)))
}
