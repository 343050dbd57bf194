//! Sidecars as they were imported, packed so that the ledger can keep them.

use std::io::{Read, Write};

use bytes::Bytes;
use flate2::Compression;
use flate2::read::ZlibDecoder;
use flate2::write::ZlibEncoder;
use kinfolio_common::limits::SIDECAR_BYTES_MAX;

use super::writer::is_own_sidecar;

/// Maximum size of a packed sidecar in bytes. Most have a few thousand; only masks and tables of raw converters are
/// large.
pub const PACKED_MAX: usize = 256 << 10;

/// The first bytes of a sidecar, which show what program wrote it.
const HEAD_BYTES: usize = 4 << 10;

/// Packs a sidecar. Returns its packed size if that is too large.
pub fn pack(sidecar: &[u8]) -> Result<Bytes, usize> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::best());
    // Writing to memory cannot fail.
    let packed = encoder.write_all(sidecar).and_then(|()| encoder.finish());
    match packed.unwrap_or_default() {
        packed if packed.len() <= PACKED_MAX => Ok(packed.into()),
        packed => Err(packed.len()),
    }
}

/// Unpacks a sidecar. `None` if it is damaged or larger than any that is read.
pub fn unpack(packed: &[u8]) -> Option<Vec<u8>> {
    let mut sidecar = Vec::new();
    let mut inflating = ZlibDecoder::new(packed).take(SIDECAR_BYTES_MAX as u64 + 1);
    inflating.read_to_end(&mut sidecar).ok()?;
    (sidecar.len() <= SIDECAR_BYTES_MAX).then_some(sidecar)
}

/// Whether a packed sidecar is from Kinfolio and no other program has changed it since.
pub fn is_own(packed: &[u8]) -> bool {
    let mut head = Vec::new();
    let read = ZlibDecoder::new(packed)
        .take(HEAD_BYTES as u64)
        .read_to_end(&mut head);
    read.is_ok() && is_own_sidecar(&String::from_utf8_lossy(&head))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sidecars_round_trip_unchanged() {
        for sidecar in [&b""[..], b"\xff\xfe<\0", &b"<x:xmpmeta/>".repeat(90_000)] {
            let packed = pack(sidecar).unwrap();
            assert_eq!(unpack(&packed).as_deref(), Some(sidecar));
        }
        assert_eq!(unpack(b"not packed"), None);
        let bomb = pack(&vec![b' '; SIDECAR_BYTES_MAX + 1]).unwrap();
        assert_eq!(unpack(&bomb), None);
        // Numbers without a pattern cannot be packed.
        let mut state = 1_u32;
        let mut random = || {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (state >> 24) as u8
        };
        let large: Vec<u8> = (0..PACKED_MAX + 1).map(|_| random()).collect();
        assert!(pack(&large).unwrap_err() > PACKED_MAX);
    }
}
