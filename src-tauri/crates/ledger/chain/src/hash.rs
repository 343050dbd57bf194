//! SHA-256 for what is hashed with every edit and block.
//!
//! `sha2` uses the processor's SHA instructions, and costs less for each short input. Without them `ring` is faster,
//! because it has assembly for older processors.

use ring::digest::{Context, SHA256};

/// The hash of these parts, one after the other.
pub(crate) fn sha256(parts: &[&[u8]]) -> [u8; 32] {
    #[cfg(target_arch = "x86_64")]
    if is_x86_feature_detected!("sha") {
        return by_sha2(parts);
    }
    by_ring(parts)
}

#[cfg(any(test, target_arch = "x86_64"))]
fn by_sha2(parts: &[&[u8]]) -> [u8; 32] {
    use sha2::{Digest, Sha256};

    parts
        .iter()
        .fold(Sha256::new(), Digest::chain_update)
        .finalize()
        .into()
}

fn by_ring(parts: &[&[u8]]) -> [u8; 32] {
    let mut context = Context::new(&SHA256);
    parts.iter().for_each(|part| context.update(part));
    let mut hash = [0; 32];
    hash.copy_from_slice(context.finish().as_ref());
    hash
}

#[cfg(test)]
mod tests {
    #[test]
    fn both_libraries_give_the_same_hash() {
        let bytes: Vec<u8> = (0..=255).collect();
        for length in 0..bytes.len() {
            let parts = [&[1], &bytes[..length / 2], &bytes[length / 2..length]];
            assert_eq!(super::by_ring(&parts), super::by_sha2(&parts));
        }
    }
}
