//! The name of a backup in the ledger: its address, and behind a `#` the id of its disk.

/// The disk id in a backup's name. `None` for the first disk at its address, and for cloud storage.
pub fn disk_of(name: &str) -> Option<&str> {
    name.split_once('#').map(|(_, disk)| disk)
}

/// The address in a backup's name.
pub fn address_of(name: &str) -> &str {
    name.split_once('#').map_or(name, |(address, _)| address)
}
