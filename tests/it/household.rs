//! Several devices with one library: what they share and agree on, edits that were made apart, and devices that fail or
//! are stolen.

mod concurrent_edits;
mod device_reports;
mod examples;
mod failing_device;
mod heavy_load;
mod long_absence;
pub(crate) mod nothing_lost;
mod offline_edits;
mod settings;
mod shared_library;
mod stolen;
