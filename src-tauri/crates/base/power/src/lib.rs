//! The operating system's calls about power: the battery, the cost of the network, staying awake, and idle cores.
//!
//! Every function may block. Only `environment/power.rs` calls them, and `core/tasks/power.rs` decides what follows
//! from the answers.

mod awake;
#[cfg(target_os = "linux")]
mod linux;
mod load;
#[cfg(target_os = "macos")]
mod macos;
pub mod supplies;
#[cfg(windows)]
mod windows;

pub use awake::{Awake, stay_awake};
#[cfg(target_os = "linux")]
pub use linux::{is_metered, is_on_battery};
pub use load::{LoadMeter, Spare};
#[cfg(target_os = "macos")]
pub use macos::{is_metered, is_on_battery};

#[cfg(windows)]
pub use self::windows::{is_metered, is_on_battery};
