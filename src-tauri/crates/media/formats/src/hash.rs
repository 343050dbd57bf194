//! The hash that names a file.

use kinfolio_metadata::FileHash;
use ring::digest::{Context, SHA256};

/// Hashes an original incrementally. On processors without SHA instructions, `ring` is much faster than `sha2`.
#[derive(Clone, derive_more::Debug)]
#[debug("Hash")]
pub struct Hash(Context);

impl Default for Hash {
    fn default() -> Self {
        Self(Context::new(&SHA256))
    }
}

impl Hash {
    /// Adds data.
    pub fn update(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    /// The id of an original with this content.
    pub fn id(self) -> FileHash {
        let mut id = [0; 32];
        id.copy_from_slice(self.0.finish().as_ref());
        FileHash(id)
    }
}
