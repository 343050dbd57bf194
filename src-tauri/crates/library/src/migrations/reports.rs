//! Moves into the ledger the thefts that version 0.4 has noted in `stolen.json`, and the removals of devices that it
//! has noted in `backup-ledgers.json`.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::{DeviceId, Height, Report};
use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;
use kinfolio_core::folder::layout::Layout;
use kinfolio_core::writing::reports;
use serde_json::{Map, Value};

use super::old_files;

/// The ledger's height at each theft, by the id of the device.
const THEFTS: &str = "stolen.json";

/// The ids of the removed devices, until the ledger has them.
const REMOVALS: &str = "unrecorded-removals.json";

/// Takes the removals out of `backup-ledgers.json`. The backup rewrites that file without them, and may do so before
/// this device can write to the ledger.
pub(super) fn separate_removals(layout: &Layout) -> Result<()> {
    let file = StateFile::<Map<String, Value>>::json(layout.root().join("backup-ledgers.json"));
    let mut knowledge = file.read_if_intact()?.unwrap_or_default();
    if let Some(removed) = knowledge.remove("removed") {
        if removed.as_array().is_some_and(|ids| !ids.is_empty()) {
            StateFile::json(layout.root().join(REMOVALS)).write(&removed)?;
        }
        file.write(&knowledge)?;
    }
    Ok(())
}

/// The reports in both files.
pub(super) fn read(layout: &Layout) -> Result<Vec<Report>> {
    let thefts = old_files::read::<BTreeMap<String, Height>>(layout, THEFTS, StateFile::json)?;
    let thefts = thefts.into_iter().flatten();
    let thefts = thefts.filter_map(|(device, height)| Some((device.parse().ok()?, true, height)));
    let removals = old_files::read::<BTreeSet<DeviceId>>(layout, REMOVALS, StateFile::json)?;
    // The height of a removal was not noted. Only that of a theft decides anything.
    let removals = removals
        .into_iter()
        .flatten()
        .map(|device| (device, false, 0));
    let report = |(device, is_stolen, height)| Report {
        device,
        is_stolen,
        height,
        key: None,
    };
    Ok(thefts.chain(removals).map(report).collect())
}

/// The ledger's writer skips a report that this device has made before, so none is recorded twice.
pub(super) async fn record(core: &Core) -> Result<bool> {
    for report in read(core.layout())? {
        if !core.may_record() {
            return Ok(false);
        }
        if report.is_stolen {
            reports::record(core, report).await?;
        } else {
            reports::report(core, report.device, false).await?;
        }
    }
    old_files::remove(core.layout(), THEFTS)?;
    old_files::remove(core.layout(), REMOVALS)?;
    Ok(true)
}
