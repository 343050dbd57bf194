//! What a restore keeps closed until a person opens it.
//!
//! A backup can be older than a revocation. For example, a lost phone is removed while the backup disk is in a drawer.
//! A restore from that disk brings the phone's token back, and nothing on the disk says that it was revoked.
//!
//! The pause is in the ledger, so that it also holds on a PC that joins the restored one.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

/// The hashes of the secrets of tokens and links.
pub type SecretHashes = BTreeSet<[u8; 32]>;

/// What one restore has closed, or what is still closed after all of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PausedAccess {
    /// The tokens and links that do not work.
    pub hashes: SecretHashes,
    /// Whether hidden photos came back without the password that may have protected them. This is never cleared: the
    /// lock ends with a person's choice of a password or of none, which is among the household's secrets.
    pub locks_hidden: bool,
}

impl PausedAccess {
    /// Adds what a further restore has closed.
    pub fn pause(&mut self, more: Self) {
        self.hashes.extend(more.hashes);
        self.locks_hidden |= more.locks_hidden;
    }

    /// Lets these tokens and links work again.
    pub fn resume(&mut self, hashes: &SecretHashes) {
        self.hashes.retain(|hash| !hashes.contains(hash));
    }
}
