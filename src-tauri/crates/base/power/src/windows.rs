//! Windows tells about the battery through Win32, and about the network through its Network List Manager.

use windows::Win32::Networking::NetworkListManager::{
    INetworkCostManager, NLM_CONNECTION_COST_FIXED, NLM_CONNECTION_COST_OVERDATALIMIT,
    NLM_CONNECTION_COST_ROAMING, NLM_CONNECTION_COST_VARIABLE, NetworkListManager,
};
use windows::Win32::System::Com::{
    CLSCTX_ALL, COINIT_MULTITHREADED, CoCreateInstance, CoInitializeEx, CoUninitialize,
};
use windows::Win32::System::Power::{GetSystemPowerStatus, SYSTEM_POWER_STATUS};

/// `ACLineStatus` of a computer that is not plugged in.
const OFFLINE: u8 = 0;

/// The flags of a connection's cost that mean that data is limited or paid for.
const METERED: u32 = (NLM_CONNECTION_COST_FIXED.0
    | NLM_CONNECTION_COST_VARIABLE.0
    | NLM_CONNECTION_COST_ROAMING.0
    | NLM_CONNECTION_COST_OVERDATALIMIT.0)
    .cast_unsigned();

/// Whether the computer runs on its battery. A desktop with a UPS does so only in a power cut.
#[expect(unsafe_code, reason = "the standard library does not wrap this call")]
pub fn is_on_battery() -> bool {
    let mut status = SYSTEM_POWER_STATUS::default();
    // SAFETY: The call only writes into `status`, which has the type that it expects.
    let answer = unsafe { GetSystemPowerStatus(&raw mut status) };
    answer.is_ok() && status.ACLineStatus == OFFLINE
}

/// Whether the internet connection is metered. Without a connection, it is not.
#[expect(unsafe_code, reason = "the standard library does not wrap these calls")]
pub fn is_metered() -> bool {
    // SAFETY: The first argument is reserved and must be empty.
    let started_com = unsafe { CoInitializeEx(None, COINIT_MULTITHREADED) }.is_ok();
    let mut cost = 0;
    // SAFETY: `GetCost` only writes into `cost`. Without an address, it answers for the internet connection.
    let answer = unsafe {
        CoCreateInstance::<_, INetworkCostManager>(&NetworkListManager, None, CLSCTX_ALL)
            .and_then(|manager| manager.GetCost(&raw mut cost, std::ptr::null()))
    }
    .is_ok();
    if started_com {
        // SAFETY: This ends the call above, on the same thread, and the manager has been released.
        unsafe { CoUninitialize() };
    }
    answer && cost & METERED != 0
}
