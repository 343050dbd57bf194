//! What people have reported about devices: that they are removed, or stolen.
//!
//! Until its removal is decided, a stolen device can still write through the backup, or through a device that does not
//! know of the theft. Every device that knows keeps the photos that it purges meanwhile, in the trash.

use std::collections::BTreeMap;

use kinfolio_catalog::{FileHash, Height, HistoryEvent, Report, Standings, View};

use crate::Core;
use crate::error::Result;
use crate::folder::files::StateFile;

/// The reports that count, including those of version 0.4 that are not in the ledger yet.
///
/// # Errors
/// They cannot be read.
pub fn read(core: &Core) -> Result<Standings> {
    // In this order, a report that is being migrated is in one of the two.
    let older = older_reports(core)?;
    let mut standings = core.projection().view().standings()?;
    for report in older {
        standings.add(core.device(), report);
    }
    Ok(standings)
}

/// Whether a device has purged a file after it was reported as stolen.
pub(crate) fn has_thief_purged(standings: &Standings, view: &View, id: &FileHash) -> Result<bool> {
    if *standings == Standings::default() || view.snapshot().contains_unpurged(id)? {
        return Ok(false);
    }
    let mut history = view.history(id)?.into_iter();
    let purge = history.rfind(|one| one.what == HistoryEvent::Purged && one.height.is_some());
    Ok(purge.is_some_and(|purge| {
        let theft = standings.theft_of(purge.edit.device);
        theft.is_some_and(|theft| purge.height > Some(theft.height))
    }))
}

/// The file in which version 0.4 has noted the ledger's height at each theft, by the id of the device.
pub(crate) fn older_file(core: &Core) -> StateFile<BTreeMap<String, Height>> {
    StateFile::json(core.layout().root().join("stolen.json"))
}

pub(crate) fn older_reports(core: &Core) -> Result<Vec<Report>> {
    let heights = older_file(core).read_if_intact()?.unwrap_or_default();
    let report = |(device, height): (String, Height)| {
        Some(Report {
            device: device.parse().ok()?,
            is_stolen: true,
            height,
            key: None,
        })
    };
    Ok(heights.into_iter().filter_map(report).collect())
}
