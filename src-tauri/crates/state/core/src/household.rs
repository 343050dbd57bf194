//! The household as this device sees it: its settings, the other devices and their standing.

pub mod former_folders;
pub mod peers;
pub mod settings;
pub mod standing;
