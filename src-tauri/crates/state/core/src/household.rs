//! The household as this device sees it: the shared [`settings`], the other devices ([`peers`]), the reports of removed
//! and stolen devices ([`standing`]), and the folders in place that lost devices have left behind ([`former_folders`]).

pub mod former_folders;
pub mod peers;
pub mod settings;
pub mod standing;
