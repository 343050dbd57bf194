//! Writes the *report* with which a person marks a device as removed or stolen. [`crate::household::standing`] reads
//! the reports.
//!
//! A report is an ordinary edit, so it takes effect while it is pending. That matters after a theft, because the
//! removal itself needs a majority, which may be out of reach for days.

use kinfolio_catalog::{LibraryEdit, Report};
use kinfolio_node::DeviceId;

use super::submit::{edit_context, send};
use crate::Core;
use crate::error::Result;
use crate::household::standing::{older_file, older_reports};
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};

/// Records a report, unless this device has made it before. That needs no majority.
///
/// # Errors
/// The ledger cannot write.
pub async fn report(core: &Core, device: DeviceId, is_stolen: bool) -> Result<()> {
    let report = Report {
        device,
        is_stolen,
        height: core.projection().height(),
        key: Some(core.node().public_recovery_key().to_bytes()),
    };
    record(core, report).await
}

async fn record(core: &Core, report: Report) -> Result<()> {
    let known = core.projection().view().standings()?;
    if !known.has(core.device(), report.device, report.is_stolen) {
        send(
            core,
            vec![LibraryEdit::Reported(report).encode_on(edit_context())],
        )
        .await?;
    }
    Ok(())
}

/// The worker that moves the thefts from version 0.4's file `stolen.json` into the ledger, and then deletes that file.
pub(crate) struct Migrating;

impl Worker for Migrating {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors =
        Errors::Log("cannot record the thefts that an earlier version has noted");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Household];

    async fn round(&mut self, core: &Core) -> Result<Next> {
        for report in older_reports(core)? {
            if !core.may_record() {
                return Ok(Next::Change);
            }
            record(core, report).await?;
        }
        older_file(core).remove()?;
        Ok(Next::Done)
    }
}
