//! The household's named tokens, as the ledger records them. A token itself is never recorded, only its hash.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::settings_error::TOKEN_NAME_CHARS_MAX;

/// Maximum number of tokens.
pub const TOKENS_MAX: usize = 200;

/// The SHA-256 of a token.
pub type TokenHash = [u8; 32];

/// Tokens to create, or to revoke (`None`). Two devices can create tokens with one name, so the hash is the key.
pub type TokenChanges = BTreeMap<TokenHash, Option<NamedToken>>;

/// What a token allows. From `Metrics` on, each scope includes the ones before it, and `Add` includes `Phone`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Scope {
    /// Uploading, and asking about uploads. It shows no photos.
    Phone,
    /// Reading metrics.
    Metrics,
    /// Seeing photos.
    Read,
    /// Adding photos.
    Add,
    /// The phone of a family member. It may do what `Edit` allows, but it [is a phone](Self::is_phone).
    Family,
    /// Changing photos, tags and albums.
    Edit,
    /// Everything.
    Admin,
}

impl Scope {
    /// Whether it includes another one.
    pub fn allows(self, needed: Scope) -> bool {
        match needed {
            Self::Phone => self == Self::Phone || self >= Self::Add,
            Self::Edit => self >= Self::Family,
            _ => self >= needed,
        }
    }

    /// Whether it is that of a phone. Those work only while the household allows phones, and never get hidden photos.
    pub fn is_phone(self) -> bool {
        matches!(self, Self::Phone | Self::Family)
    }
}

/// A token that every device of the household accepts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedToken {
    /// What people call it.
    pub name: String,
    /// What it allows.
    pub scope: Scope,
    /// When it was created, in Unix milliseconds.
    pub created_ms: i64,
    /// When it expires, in Unix milliseconds; `None`: never.
    pub expires_ms: Option<i64>,
    /// Whether the ledger has an edit from after that time. Only the catalogue sets this.
    pub has_expired: bool,
}

impl NamedToken {
    /// Whether its time is over, by this clock or by an earlier one.
    pub fn is_expired(&self, now_ms: i64) -> bool {
        self.has_expired || self.expires_ms.is_some_and(|end| end <= now_ms)
    }
}

/// Whether a token can have this name.
pub fn is_token_name(name: &str) -> bool {
    (1..=TOKEN_NAME_CHARS_MAX).contains(&name.chars().count())
        && name.trim() == name
        && !name.chars().any(char::is_control)
        // It is a segment of a URL's path.
        && !matches!(name, "." | "..")
}
