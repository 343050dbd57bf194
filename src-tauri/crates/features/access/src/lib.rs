//! Who may use the library over the network: the admin token, named tokens, the household's password, and the browsers
//! that are signed in. Does not know how a request carries these.

mod admin_token;
mod device_record;
mod error;
pub mod password;
pub mod secrets;
pub mod sessions;
pub mod tokens;
pub mod webhooks;

use std::sync::Arc;

use kinfolio_core::Core;
use kinfolio_core::tasks::worker;
use parking_lot::Mutex;

use secrets::Secrets;

pub use admin_token::{renew_admin_token, use_admin_token};
pub use error::AccessError;
pub use kinfolio_catalog::settings::{Scope, TokenHash};

/// What a library keeps in memory about access.
struct State {
    admin_token: Mutex<Option<admin_token::AdminToken>>,
    record: device_record::DeviceRecord,
    tokens: tokens::Cache,
    codes: sessions::Codes,
}

/// Who may use an open library; clones share it.
#[derive(Clone, derive_more::Deref)]
pub struct Access {
    #[deref]
    core: Core,
    secrets: Arc<Secrets>,
    state: Arc<State>,
}

impl Access {
    /// In a process that `is_node`, this starts to fetch the secrets of other devices.
    pub fn start(core: Core, secrets: Arc<Secrets>, is_node: bool) -> Self {
        let state = Arc::new(State {
            admin_token: Mutex::default(),
            record: device_record::DeviceRecord::read(core.layout().access()),
            tokens: tokens::Cache::default(),
            codes: sessions::Codes::default(),
        });
        let access = Self {
            core,
            secrets,
            state,
        };
        if is_node {
            worker::start(&access, secrets::Fetching::default());
        }
        access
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
pub fn check_token(access: &Access, given: &str) -> Result<Grant, AccessError> {
    if admin_token::get(access)?.accepts(given) {
        return Ok(Grant::ADMIN);
    }
    let hash = tokens::hash(given);
    Ok(Grant {
        credential: Credential::Token(hash),
        scope: tokens::scope(access, &hash)?,
    })
}
