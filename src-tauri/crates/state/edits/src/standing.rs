//! Whose work counts: what people have reported about the devices that they remove.
//!
//! A report takes effect while it is pending, so a thief can write one too. It therefore only holds work back, and it
//! stops counting once the family has removed its author as stolen.

use kinfolio_chain::{DeviceId, Height};
use serde::{Deserialize, Serialize};

/// A person removes a device, or says that it is in other hands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The device.
    pub device: DeviceId,
    /// Whether it is in other hands.
    pub is_stolen: bool,
    /// The height of the author's ledger at the report. What the device has done up to there was the family's work.
    pub height: Height,
    /// The public half of the recovery key that the device has. Version 0.4 did not record it.
    pub key: Option<[u8; 32]>,
}

/// The reports in the ledger's order, each with its author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Standings(Vec<(DeviceId, Report)>);

impl Standings {
    /// Records a report, unless its author has made the same one before.
    pub fn add(&mut self, author: DeviceId, report: Report) {
        if !self.has(author, report.device, report.is_stolen) {
            self.0.push((author, report));
        }
    }

    /// Whether `author` has reported a device in this way, or as stolen.
    pub fn has(&self, author: DeviceId, device: DeviceId, is_stolen: bool) -> bool {
        let mut own = self.0.iter().filter(|(by, _)| *by == author);
        own.any(|(_, report)| report.device == device && report.is_stolen >= is_stolen)
    }

    /// Only the reports that count in a household with these `members`, in which `known` devices have ever been.
    ///
    /// A report about a member needs an author that the family can answer by removing it as stolen. A report about a
    /// former member always counts: after a restore, both the stolen PC and the one that reported it are former ones.
    #[must_use]
    pub fn counting(&self, members: &[DeviceId], known: &[DeviceId]) -> Self {
        let is_removed_thief =
            |device: &DeviceId| !members.contains(device) && self.theft_of(*device).is_some();
        let counts = |(author, report): &&(DeviceId, Report)| {
            !members.contains(&report.device) || known.contains(author) && !is_removed_thief(author)
        };
        Self(self.0.iter().filter(counts).copied().collect())
    }

    /// The reports, each with its author.
    pub fn reports(&self) -> impl DoubleEndedIterator<Item = (DeviceId, Report)> {
        self.0.iter().copied()
    }

    /// The earliest report that a device is stolen.
    pub fn theft_of(&self, device: DeviceId) -> Option<Report> {
        let reports = self.reports().map(|(_, report)| report);
        let thefts = reports.filter(|report| report.device == device && report.is_stolen);
        thefts.min_by_key(|report| report.height)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PC: DeviceId = DeviceId([1; 16]);
    const LAPTOP: DeviceId = DeviceId([2; 16]);
    const RESTORED: DeviceId = DeviceId([3; 16]);

    fn report_each_other() -> Standings {
        let mut standings = Standings::default();
        for (author, device) in [(PC, LAPTOP), (LAPTOP, PC)] {
            let report = Report {
                device,
                is_stolen: true,
                height: 7,
                key: None,
            };
            standings.add(author, report);
        }
        standings
    }

    fn stolen(members: &[DeviceId], known: &[DeviceId]) -> [bool; 2] {
        let counting = report_each_other().counting(members, known);
        [PC, LAPTOP].map(|device| counting.theft_of(device).is_some())
    }

    #[test]
    fn two_members_that_report_each_other_are_both_held_until_one_is_removed() {
        assert_eq!(stolen(&[PC, LAPTOP], &[PC, LAPTOP]), [true, true]);
        assert_eq!(stolen(&[PC], &[PC, LAPTOP]), [false, true]);
    }

    #[test]
    fn a_restore_keeps_a_theft_that_the_thief_has_answered() {
        assert_eq!(stolen(&[RESTORED], &[PC, LAPTOP, RESTORED]), [true, true]);
    }

    #[test]
    fn a_device_that_was_never_a_member_cannot_report_one() {
        assert_eq!(stolen(&[PC], &[PC]), [false, true]);
    }
}
