//! Decides who may use the library over the network, and with which scope. The crate `http-access` takes credentials
//! out of requests and calls this crate, which knows nothing about HTTP.
//!
//! There are three kinds of [`Credential`]:
//!
//! - Each device has its own admin token in a file (`admin_token.rs`).
//! - Named tokens are for programs and phones, and work on all devices of the household ([`tokens`]).
//! - The household's password is for people ([`password`]).
//!
//! Checking a credential gives a [`Grant`]. A browser exchanges its grant for a session ([`sessions`]). The crate also
//! keeps what must stay out of the ledger, such as the password's hash ([`secrets`]).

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
    /// `None` until the token is first needed or another file is chosen for it.
    admin_token: Mutex<Option<admin_token::AdminToken>>,
    record: device_record::DeviceRecord,
    tokens: tokens::Cache,
    codes: sessions::Codes,
}

/// The handle of this feature for one open library. Clones share its state.
#[derive(Clone, derive_more::Deref)]
pub struct Access {
    #[deref]
    core: Core,
    secrets: Arc<Secrets>,
    state: Arc<State>,
}

impl Access {
    /// Creates the handle. If `is_node` is set, this also starts the worker that fetches the secrets of other devices.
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
    /// The household's password, with the [`password::version`] that it had when it was checked.
    Password(i64),
}

/// What somebody may do, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Grant {
    /// The credential behind the grant. The grant ends when this credential is revoked or replaced.
    pub credential: Credential,
    /// What the grant allows.
    pub scope: Scope,
}

impl Grant {
    /// What the admin token allows.
    pub const ADMIN: Self = Self {
        credential: Credential::AdminToken,
        scope: Scope::Admin,
    };
}

/// Checks the admin token or a named token, and returns what it allows.
/// # Errors
/// The token is unknown, revoked or expired, or the admin token's file or the catalogue cannot be read.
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
