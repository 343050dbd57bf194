//! Windows tells about the battery through Win32, and about the network through the Windows Runtime.

use windows::Networking::Connectivity::{NetworkCostType, NetworkInformation};
use windows::Win32::System::Power::{GetSystemPowerStatus, SYSTEM_POWER_STATUS};

/// `ACLineStatus` of a computer that is not plugged in.
const OFFLINE: u8 = 0;

/// Whether the computer runs on its battery. A desktop with a UPS does so only in a power cut.
#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
pub fn is_on_battery() -> bool {
    let mut status = SYSTEM_POWER_STATUS::default();
    // SAFETY: The call only writes into `status`, which has the type that it expects.
    let answer = unsafe { GetSystemPowerStatus(&raw mut status) };
    answer.is_ok() && status.ACLineStatus == OFFLINE
}

/// Whether the internet connection is metered. Without a connection, it is not.
pub fn is_metered() -> bool {
    let ask = || -> windows::core::Result<bool> {
        let cost = NetworkInformation::GetInternetConnectionProfile()?.GetConnectionCost()?;
        let is_limited = matches!(
            cost.NetworkCostType()?,
            NetworkCostType::Fixed | NetworkCostType::Variable
        );
        Ok(is_limited || cost.Roaming()? || cost.OverDataLimit()?)
    };
    ask().unwrap_or(false)
}
