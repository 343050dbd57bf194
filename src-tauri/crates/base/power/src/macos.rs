//! macOS tells about the battery through IOKit, and about the network through the Network framework.

#![expect(unsafe_code, reason = "no crate wraps the Network framework's monitor")]

use std::ffi::c_void;
use std::sync::{Condvar, Mutex, Once};
use std::time::Duration;

use block2::{DynBlock, RcBlock};
use dispatch2::DispatchQueue;
use objc2_io_kit::IOPSGetTimeRemainingEstimate;

/// `kIOPSTimeRemainingUnlimited`: the computer is plugged in.
const UNLIMITED: f64 = -2.0;

/// How long the monitor may take for its first report.
const FIRST_REPORT_TIME: Duration = Duration::from_secs(1);

/// The monitor's last report.
static IS_METERED: Mutex<Option<bool>> = Mutex::new(None);
static REPORTED: Condvar = Condvar::new();

type Monitor = *mut c_void;
type NetworkPath = *mut c_void;

#[link(name = "Network", kind = "framework")]
unsafe extern "C" {
    fn nw_path_monitor_create() -> Monitor;
    fn nw_path_monitor_set_queue(monitor: Monitor, queue: &DispatchQueue);
    fn nw_path_monitor_set_update_handler(
        monitor: Monitor,
        handler: &DynBlock<dyn Fn(NetworkPath)>,
    );
    fn nw_path_monitor_start(monitor: Monitor);
    fn nw_path_is_expensive(path: NetworkPath) -> bool;
    fn nw_path_is_constrained(path: NetworkPath) -> bool;
}

/// Whether the computer runs on its battery. A desktop with a UPS does so only in a power cut.
pub fn is_on_battery() -> bool {
    IOPSGetTimeRemainingEstimate() != UNLIMITED
}

/// Whether the internet connection is a phone's hotspot, or is in Low Data Mode.
pub fn is_metered() -> bool {
    static MONITOR: Once = Once::new();
    MONITOR.call_once(start_monitor);
    let report = IS_METERED.lock().ok().and_then(|report| {
        let waited =
            REPORTED.wait_timeout_while(report, FIRST_REPORT_TIME, |report| report.is_none());
        *waited.ok()?.0
    });
    report.unwrap_or(false)
}

/// Starts a monitor that runs until the process ends.
fn start_monitor() {
    let handler = RcBlock::new(|path: NetworkPath| {
        // SAFETY: The framework passes a path that is valid during this call.
        let is_metered = unsafe { nw_path_is_expensive(path) || nw_path_is_constrained(path) };
        if let Ok(mut report) = IS_METERED.lock() {
            *report = Some(is_metered);
            REPORTED.notify_all();
        }
    });
    let queue = DispatchQueue::new("app.kinfolio.network", None);
    // SAFETY: The monitor is never released. It copies the handler and retains the queue, and the handler uses only
    // statics that any thread may use.
    unsafe {
        let monitor = nw_path_monitor_create();
        nw_path_monitor_set_queue(monitor, &queue);
        nw_path_monitor_set_update_handler(monitor, &handler);
        nw_path_monitor_start(monitor);
    }
}
