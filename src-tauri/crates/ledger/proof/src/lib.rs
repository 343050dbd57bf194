//! Verifies proofs about a household's chain. The only input that it trusts is the hash of a tip.
//!
//! It shares no code with the crates that create the proofs, and does not depend on any other crate
//! of the project. It was written from RFC 9162 and from the description of a header in [`header`].
//! It does not check who agreed on a block, or its signatures: if you trust a tip's hash, you trust
//! the devices that decided it.

pub mod header;
pub mod tree;

use serde::{Deserialize, Serialize};

pub use header::Header;
pub use tree::Hash;

/// Why a proof is not valid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Unproven {
    /// A field has the wrong format.
    #[error("{field} is not lower-case hexadecimal of the right length")]
    Hex {
        /// The field.
        field: &'static str,
    },
    /// The bytes are not a block's header.
    #[error("{field} is not a block's header: {detail}")]
    Header {
        /// The field.
        field: &'static str,
        /// What is wrong.
        detail: &'static str,
    },
    /// The proof is about another tip.
    #[error("the proof is for the tip {got}, not for {expected}")]
    Tip {
        /// The hash of the trusted tip.
        expected: String,
        /// The hash of the tip in the proof.
        got: String,
    },
    /// The block is not below the tip that should include it.
    #[error("block {height} is not below the tip at height {tip}")]
    Height {
        /// The block's.
        height: u64,
        /// The tip's.
        tip: u64,
    },
    /// A path does not lead to its root.
    #[error("{path} does not lead to {root}")]
    Path {
        /// The path.
        path: &'static str,
        /// The expected root.
        root: &'static str,
    },
}

/// Proves that an edit is in the chain of a tip. Hashes and bytes are in lower-case hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InclusionProof {
    /// The edit's canonical bytes.
    pub edit: String,
    /// Its position among the edits of its block.
    pub index: u64,
    /// The path from the edit to its block's edits root.
    pub edit_path: Vec<String>,
    /// The header of its block.
    pub header: String,
    /// The path from the block's hash to the tip's history root. Empty if the block is the tip.
    pub history_path: Vec<String>,
    /// The header of the tip.
    pub tip_header: String,
}

/// Proves that one tip continues another. Hashes and bytes are in lower-case hexadecimal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConsistencyProof {
    /// The header of the old tip.
    pub old_header: String,
    /// The header of the new tip.
    pub new_header: String,
    /// The path from the old tip's history root to the new one's.
    pub path: Vec<String>,
    /// The path from the old tip's hash to the new tip's history root.
    pub old_tip_path: Vec<String>,
}

/// The result of a valid [`InclusionProof`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Included {
    /// The edit's canonical bytes.
    pub edit: Vec<u8>,
    /// The height of its block.
    pub height: u64,
    /// The hash of its block.
    pub block: Hash,
    /// The height of the tip.
    pub tip_height: u64,
}

impl InclusionProof {
    /// Verifies the proof against the hash of a trusted tip.
    ///
    /// # Errors
    /// The first check that fails.
    pub fn verify(&self, tip: &Hash) -> Result<Included, Unproven> {
        let edit = bytes("edit", &self.edit)?;
        let header = Header::from_hex("header", &self.header)?;
        let top = Header::from_hex("tip_header", &self.tip_header)?;
        is_tip(&top, tip)?;
        let edit_path = hashes("edit_path", &self.edit_path)?;
        let edits = u64::from(header.edit_count);
        let leaf = tree::leaf(&edit);
        if !tree::is_included(&leaf, self.index, edits, &edit_path, &header.edits_root) {
            return Err(Unproven::Path {
                path: "edit_path",
                root: "the edits root of the header",
            });
        }
        let history_path = hashes("history_path", &self.history_path)?;
        if !(header == top && history_path.is_empty()) {
            is_below(&header, &top, "history_path", &history_path)?;
        }
        Ok(Included {
            edit,
            height: header.height,
            block: header.hash,
            tip_height: top.height,
        })
    }
}

impl ConsistencyProof {
    /// Verifies that the chain of the tip `old` is the beginning of the chain of the tip `new`.
    /// Returns both heights, the old one first.
    ///
    /// # Errors
    /// The first check that fails.
    pub fn verify(&self, old: &Hash, new: &Hash) -> Result<(u64, u64), Unproven> {
        let before = Header::from_hex("old_header", &self.old_header)?;
        let after = Header::from_hex("new_header", &self.new_header)?;
        is_tip(&before, old)?;
        is_tip(&after, new)?;
        let path = hashes("path", &self.path)?;
        let old_tip_path = hashes("old_tip_path", &self.old_tip_path)?;
        if before == after && path.is_empty() && old_tip_path.is_empty() {
            return Ok((before.height, after.height));
        }
        is_below(&before, &after, "old_tip_path", &old_tip_path)?;
        let first = before.height;
        let second = after.height;
        let roots = (&before.history_root, &after.history_root);
        if !tree::is_continued(first, second, roots.0, roots.1, &path) {
            return Err(Unproven::Path {
                path: "path",
                root: "the history roots of both headers",
            });
        }
        Ok((first, second))
    }
}

fn is_tip(header: &Header, tip: &Hash) -> Result<(), Unproven> {
    if header.hash == *tip {
        return Ok(());
    }
    Err(Unproven::Tip {
        expected: hex::encode(tip),
        got: hex::encode(header.hash),
    })
}

/// Checks that the history root of `top`, which covers all earlier blocks, covers the block of
/// `header`.
fn is_below(
    header: &Header,
    top: &Header,
    field: &'static str,
    path: &[Hash],
) -> Result<(), Unproven> {
    let height = header.height;
    let tip = top.height;
    if height >= tip {
        return Err(Unproven::Height { height, tip });
    }
    let leaf = tree::leaf(&header.hash);
    if tree::is_included(&leaf, height, tip, path, &top.history_root) {
        return Ok(());
    }
    Err(Unproven::Path {
        path: field,
        root: "the history root of the tip",
    })
}

fn bytes(field: &'static str, text: &str) -> Result<Vec<u8>, Unproven> {
    if text.bytes().any(|byte| byte.is_ascii_uppercase()) {
        return Err(Unproven::Hex { field });
    }
    hex::decode(text).map_err(|_| Unproven::Hex { field })
}

fn hashes(field: &'static str, texts: &[String]) -> Result<Vec<Hash>, Unproven> {
    let hashes = texts.iter().map(|text| {
        let bytes = bytes(field, text)?;
        Hash::try_from(bytes).map_err(|_| Unproven::Hex { field })
    });
    hashes.collect()
}
