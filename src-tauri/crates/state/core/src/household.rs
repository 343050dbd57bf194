//! The household as this device sees it: its settings, the other devices, and their pending edits.

pub mod former_folders;
pub mod peers;
pub mod pending;
pub mod settings;
pub mod stolen;
