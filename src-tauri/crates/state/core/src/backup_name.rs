//! Splits the name under which the ledger records a backup into its address and its disk id.
//!
//! A family can rotate several backup disks at one address, and the ledger has to record which disk holds an original.
//! So the first disk is named by the address alone, such as `file:///media/backup`, and each further disk by
//! `ADDRESS#DISK_ID`.

/// The disk id in a backup's name. `None` for the first disk at its address, and for cloud storage.
pub fn disk_of(name: &str) -> Option<&str> {
    name.split_once('#').map(|(_, disk)| disk)
}

/// The address in a backup's name.
pub fn address_of(name: &str) -> &str {
    name.split_once('#').map_or(name, |(address, _)| address)
}
