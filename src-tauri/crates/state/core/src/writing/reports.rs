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

/// As [`report`], for a report that was made earlier.
///
/// # Errors
/// The ledger cannot write.
pub async fn record(core: &Core, report: Report) -> Result<()> {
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
