//! Windows tells about the battery and the cores through Win32, and about the network through its Network List Manager.

use std::time::Instant;

use windows::Win32::Foundation::FILETIME;
use windows::Win32::Networking::NetworkListManager::{
    INetworkCostManager, NLM_CONNECTION_COST_FIXED, NLM_CONNECTION_COST_OVERDATALIMIT,
    NLM_CONNECTION_COST_ROAMING, NLM_CONNECTION_COST_VARIABLE, NetworkListManager,
};
use windows::Win32::System::Com::{
    CLSCTX_ALL, COINIT_MULTITHREADED, CoCreateInstance, CoInitializeEx, CoUninitialize,
};
use windows::Win32::System::Power::{GetSystemPowerStatus, SYSTEM_POWER_STATUS};
use windows::Win32::System::Threading::{GetCurrentProcess, GetProcessTimes, GetSystemTimes};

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

/// Measures the cores that were idle or worked for this process. `sysinfo` reads performance counters for that, which
/// can be switched off, and which end the process under Wine.
#[derive(Debug, Default)]
pub(crate) struct CoreMeter(Option<(Instant, u64)>);

impl CoreMeter {
    /// Their mean number since the last call.
    #[expect(
        clippy::disallowed_methods,
        reason = "the system's counters follow the real clock"
    )]
    pub(crate) fn spare(&mut self) -> Option<f32> {
        const TICKS_PER_SECOND: f32 = 10_000_000.0;
        let ticks = idle_and_own_ticks()?;
        let (since, before) = self.0.replace((Instant::now(), ticks))?;
        Some(ticks.saturating_sub(before) as f32 / TICKS_PER_SECOND / since.elapsed().as_secs_f32())
    }
}

/// The time that all cores together have been idle or have worked for this process.
#[expect(unsafe_code, reason = "the standard library does not wrap these calls")]
fn idle_and_own_ticks() -> Option<u64> {
    let [mut idle, mut created, mut exited, mut kernel, mut user] = [FILETIME::default(); 5];
    // SAFETY: The calls only write into these variables, and the handle of the current process is always valid.
    unsafe {
        GetSystemTimes(Some(&raw mut idle), None, None).ok()?;
        GetProcessTimes(
            GetCurrentProcess(),
            &raw mut created,
            &raw mut exited,
            &raw mut kernel,
            &raw mut user,
        )
        .ok()?;
    }
    let ticks =
        |time: FILETIME| u64::from(time.dwHighDateTime) << 32 | u64::from(time.dwLowDateTime);
    Some(ticks(idle) + ticks(kernel) + ticks(user))
}
