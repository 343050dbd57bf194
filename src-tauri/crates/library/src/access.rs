//! Who may use the library over the network: the admin token, named tokens, the household's password, and the browsers
//! that are signed in. Does not know how a request carries these.

mod admin_token;
mod device_record;
mod error;
pub mod password;
pub mod sessions;
pub mod tokens;

use parking_lot::Mutex;

pub use admin_token::{renew_admin_token, use_admin_token};
pub use error::AccessError;
pub use kinfolio_catalog::settings::{Scope, TokenHash};

use crate::layout::Layout;
use crate::library::Library;

/// What a library keeps in memory about access.
pub(crate) struct AccessState {
    admin_token: Mutex<Option<admin_token::AdminToken>>,
    record: device_record::DeviceRecord,
    tokens: tokens::Cache,
    codes: sessions::Codes,
}

impl AccessState {
    pub(crate) fn read(layout: &Layout) -> Self {
        Self {
            admin_token: Mutex::default(),
            record: device_record::DeviceRecord::read(layout.access()),
            tokens: tokens::Cache::default(),
            codes: sessions::Codes::default(),
        }
    }
}

/// What somebody has shown to get access.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Credential {
    /// This device's `api-token`.
    AdminToken,
    /// A named token.
    Token(TokenHash),
    /// The household's password, with a number that changes with it.
    Password(i64),
}

/// What somebody may do, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grant {
    /// It ends when this is no longer valid.
    pub credential: Credential,
    /// What it allows.
    pub scope: Scope,
}

impl Grant {
    /// What the admin token allows.
    pub const ADMIN: Self = Self {
        credential: Credential::AdminToken,
        scope: Scope::Admin,
    };
}

/// What a token allows, whether it is the admin's or a named one.
///
/// # Errors
/// It is unknown, revoked or expired, or the catalogue cannot be read.
pub fn check_token(library: &Library, given: &str) -> Result<Grant, AccessError> {
    if admin_token::get(library)?.accepts(given) {
        return Ok(Grant::ADMIN);
    }
    let hash = tokens::hash(given);
    Ok(Grant {
        credential: Credential::Token(hash),
        scope: tokens::scope(library, &hash)?,
    })
}
