//! The devices that were reported as stolen on this one.
//!
//! Until its removal is decided, a stolen device can still write through the backup or through a device that does not
//! know of the theft. This device keeps the photos that it purges meanwhile, in the trash.

use std::collections::BTreeMap;

use kinfolio_catalog::{FileHash, Height, HistoryEvent, View};
use kinfolio_node::DeviceId;
use serde::{Deserialize, Serialize};

use crate::Core;
use crate::error::Result;
use crate::folder::files::StateFile;

/// The ledger's height at each report, by the id of the device.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct StolenDevices(BTreeMap<String, Height>);

fn file(core: &Core) -> StateFile<StolenDevices> {
    StateFile::json(core.layout().stolen_devices())
}

impl StolenDevices {
    /// Reads the reports.
    pub fn read(core: &Core) -> Result<Self> {
        Ok(file(core).read_if_intact()?.unwrap_or_default())
    }

    /// Stores a report. A repeated one changes nothing.
    pub fn report(core: &Core, device: DeviceId) -> Result<()> {
        let mut all = Self::read(core)?;
        let height = core.projection().height();
        all.0.entry(device.to_string()).or_insert(height);
        file(core).write(&all)
    }

    /// Whether one of these devices has purged a file after its report.
    pub fn have_purged(&self, view: &View, id: &FileHash) -> Result<bool> {
        if self.0.is_empty() || view.snapshot().contains_unpurged(id)? {
            return Ok(false);
        }
        let mut history = view.history(id)?.into_iter();
        let purge = history.rfind(|one| one.what == HistoryEvent::Purged && one.height.is_some());
        Ok(purge.is_some_and(|purge| {
            let reported = self.0.get(&purge.edit.device.to_string());
            reported.is_some_and(|&height| purge.height > Some(height))
        }))
    }
}
