//! A checksum in exported XMP, which shows whether somebody has changed it with a program that does not name itself.

use crate::hash::Hash;

const BEGIN: &str = "<!-- Kinfolio checksum ";

/// The packet with a checksum of all before it.
pub fn with_checksum(mut packet: String) -> String {
    if let Some(end) = packet.rfind("</x:xmpmeta>") {
        packet.insert_str(end, &format!("{BEGIN}{} -->\n", checksum(&packet[..end])));
    }
    packet
}

/// Whether Kinfolio wrote a packet, and nobody has changed it. Those of versions before bbfd3aa have no checksum.
pub fn is_unchanged(packet: &str) -> bool {
    super::writer::is_own_sidecar(packet)
        && packet
            .rsplit_once(BEGIN)
            .is_none_or(|(before, rest)| rest.starts_with(&checksum(before)))
}

fn checksum(text: &str) -> String {
    let mut hash = Hash::default();
    hash.update(text.as_bytes());
    format!("{:.16}", hash.id().to_string())
}
