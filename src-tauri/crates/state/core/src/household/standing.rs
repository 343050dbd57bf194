//! Reads the *reports* with which people mark a device as removed or stolen. `writing/reports.rs` writes them.
//!
//! A removal needs a majority, and until then a stolen device can still write through the backup, or through a device
//! that does not know of the theft. A thief could use that time to purge the family's photos. So a report counts at
//! once, and every device that knows of a theft keeps the originals that the stolen device purges afterwards, and puts
//! their photos back into the trash.

use kinfolio_catalog::{FileHash, HistoryEvent, Standings, View};

use crate::Core;
use crate::error::Result;

/// The reports that count, including those that a migration has not written to the ledger yet.
///
/// # Errors
/// They cannot be read.
pub fn read(core: &Core) -> Result<Standings> {
    let mut standings = core.projection().view().standings()?;
    for &report in &core.inner.unrecorded_reports {
        standings.add(core.device(), report);
    }
    Ok(standings)
}

/// The name of a device that is reported as stolen, and whose removal still waits.
///
/// # Errors
/// The reports cannot be read.
pub fn stolen_member(core: &Core) -> Result<Option<String>> {
    let standings = read(core)?;
    let mut members = core.node().status().members.into_iter();
    let stolen = members.find(|member| standings.theft_of(member.id).is_some());
    Ok(stolen.map(|member| member.name))
}

/// Whether the last decided purge of a file was made by a stolen device after the report of its theft.
pub(crate) fn has_thief_purged(standings: &Standings, view: &View, id: &FileHash) -> Result<bool> {
    if *standings == Standings::default() || view.snapshot().contains_unpurged(id)? {
        return Ok(false);
    }
    let mut history = view.history(id)?.into_iter();
    let purge = history.rfind(|entry| entry.what == HistoryEvent::Purged && entry.height.is_some());
    Ok(purge.is_some_and(|purge| {
        let theft = standings.theft_of(purge.edit.device);
        theft.is_some_and(|theft| purge.height > Some(theft.height))
    }))
}
