//! Tasks that only one device does for the household: which device has which task, and for how
//! long.

use kinfolio_core::Core;
use kinfolio_core::error::Result;
use kinfolio_environment::now_ms;
use kinfolio_node::{DeviceId, Height};

/// A task that a device has claimed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claimed {
    /// The task's name.
    pub task: String,
    /// The device that has it.
    pub by: DeviceId,
    /// That device's name; `None` if it has left the household.
    pub name: Option<String>,
    /// When the claim expires if it is not renewed, in Unix milliseconds.
    pub until_ms: i64,
    /// The height of the claim. It invalidates earlier claims to the task.
    pub token: Height,
}

/// The claimed tasks at this device's tip, by name, without those that have expired by its clock.
///
/// # Errors
/// The ledger cannot be read.
pub async fn list(core: &Core) -> Result<Vec<Claimed>> {
    let held = core.node().tasks().await;
    let held = held.map_err(|error| core.submit_error(error))?;
    let members = core.node().status().members;
    let name = |by: DeviceId| {
        let member = members.iter().find(|member| member.id == by);
        member.map(|member| member.name.clone())
    };
    let now_ms = now_ms();
    let claims = held.into_iter().filter_map(|(task, holding)| {
        let term_ms = i64::try_from(holding.term.ms()).unwrap_or(i64::MAX);
        (!holding.is_lapsed(now_ms)).then(|| Claimed {
            task: task.to_string(),
            by: holding.holder,
            name: name(holding.holder),
            until_ms: holding.since_ms.saturating_add(term_ms),
            token: holding.token,
        })
    });
    Ok(claims.collect())
}
