//! A library's folder on this device: its paths ([`layout`]), its lock and small files ([`files`]), this device's
//! settings ([`device_settings`]), its access rights ([`permissions`]) and the API's [`token`].

pub mod device_settings;
pub mod files;
pub mod layout;
pub mod permissions;
pub(crate) mod reserve;
pub mod token;

use kinfolio_common::files::FileLock;

use device_settings::DeviceSettings;
use layout::Layout;

/// The folder of an open library.
pub(crate) struct Folder {
    pub(crate) layout: Layout,
    pub(crate) settings: DeviceSettings,
    /// Held while the library is open. The system releases it when the process ends.
    pub(crate) _lock: FileLock,
}
