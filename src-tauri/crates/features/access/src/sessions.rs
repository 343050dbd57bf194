//! The sessions of signed-in browsers, and the one-time codes with which a signed-in person signs in another browser.
//!
//! A session is the text `<id>.<expiry>.<scope>.<credential>.<signature>`. This device signs it and does not store it,
//! so it survives a restart, and works only at this device.
//!
//! A session names the credential that began it, and that credential is checked again on every request. Otherwise a
//! tablet that signed in with a token would keep its access for a month after the token was revoked.

use std::collections::VecDeque;
use std::time::Duration;

use hmac::{Hmac, Mac};
use kinfolio_core::error::Result;
use kinfolio_environment::{Deadline, now_ms, random};
use parking_lot::Mutex;
use sha2::Sha256;

use crate::error::AccessError;
use crate::{Access, Credential, Grant, Scope, TokenHash, admin_token, password, secrets, tokens};

/// How long a session lasts.
pub const LIFETIME: Duration = Duration::from_secs(30 * 24 * 60 * 60);

/// How long a sign-in code works.
pub const CODE_LIFETIME: Duration = Duration::from_secs(5 * 60);

/// How many unused codes are kept. A further code replaces the oldest.
const CODES_MAX: usize = 32;

/// How many sessions are remembered as signed out. Above that, all sessions are ended, which empties the list.
const SIGNED_OUT_MAX: usize = 10_000;

/// A session stores its scope as an index into this list, so new scopes must go to the end.
const SCOPES: [Scope; 7] = [
    Scope::Metrics,
    Scope::Read,
    Scope::Add,
    Scope::Edit,
    Scope::Admin,
    Scope::Phone,
    Scope::Family,
];

/// The hashes of the unused sign-in codes, each with its expiry and its grant, the oldest first.
#[derive(Default)]
pub(crate) struct Codes(Mutex<VecDeque<(TokenHash, Deadline, Grant)>>);

impl Codes {
    /// Withdraws all unused codes.
    pub(crate) fn clear(&self) {
        self.0.lock().clear();
    }
}

/// The parsed text of a session.
struct Session {
    id: String,
    /// When the session expires, in Unix milliseconds.
    end_ms: i64,
    grant: Grant,
}

/// Begins a session and returns its text.
///
/// # Errors
/// The admin token cannot be read.
pub fn begin(access: &Access, grant: Grant) -> Result<String> {
    let end_ms = now_ms().saturating_add_unsigned(LIFETIME.as_secs() * 1000);
    assert!(
        SCOPES.contains(&grant.scope),
        "every scope needs a position in SCOPES"
    );
    let scope = SCOPES
        .iter()
        .position(|scope| *scope == grant.scope)
        .unwrap_or(0);
    let credential = match grant.credential {
        Credential::AdminToken => "a".to_owned(),
        Credential::Token(hash) => format!("t{}", hex::encode(hash)),
        Credential::Password(version) => format!("p{version}"),
    };
    let text = format!(
        "{}.{end_ms}.{scope}.{credential}",
        hex::encode(random::<12>())
    );
    let signature = mac(access, &text)?.finalize().into_bytes();
    Ok(format!("{text}.{}", hex::encode(signature)))
}

/// Verifies the text of a session, and returns what the session allows now.
/// # Errors
/// The session has ended, its credential is no longer valid, or this device never began it.
pub fn check(access: &Access, text: &str) -> Result<Grant, AccessError> {
    still_valid(access, read(access, text)?.grant)
}

/// Ends a session. Does nothing if it has ended already.
///
/// # Errors
/// The device's record cannot be written.
pub async fn end(access: &Access, text: &str) -> Result<()> {
    let Ok(session) = read(access, text) else {
        return Ok(());
    };
    {
        let mut record = access.state.record.content();
        record.signed_out.insert(session.id, session.end_ms);
        if record.signed_out.len() > SIGNED_OUT_MAX {
            record.end_all_sessions();
        }
    }
    save(access).await
}

/// Ends all sessions with this device, and withdraws its unused sign-in codes.
///
/// # Errors
/// The device's record cannot be written.
pub async fn end_all(access: &Access) -> Result<()> {
    access.state.record.content().end_all_sessions();
    access.state.codes.clear();
    save(access).await
}

/// Creates a code that signs in one browser within [`CODE_LIFETIME`]. That browser gets the scope of `grant`, but at
/// most `Edit`.
pub fn new_code(access: &Access, grant: Grant) -> String {
    let code = hex::encode(random::<16>());
    let scope = grant.scope.min(Scope::Edit);
    let mut codes = access.state.codes.0.lock();
    if codes.len() >= CODES_MAX {
        codes.pop_front();
    }
    codes.push_back((
        tokens::hash(&code),
        Deadline::after(CODE_LIFETIME),
        Grant { scope, ..grant },
    ));
    code
}

/// Uses up a sign-in code, and returns what it allows.
/// # Errors
/// The code is unknown, used or expired, or the credential of its creator is no longer valid.
pub fn take_code(access: &Access, code: &str) -> Result<Grant, AccessError> {
    let hash = tokens::hash(code);
    let taken = {
        let mut codes = access.state.codes.0.lock();
        codes.retain(|(_, deadline, _)| !deadline.has_passed());
        let index = codes.iter().position(|(known, ..)| *known == hash);
        index.and_then(|index| codes.remove(index))
    };
    still_valid(access, taken.ok_or(AccessError::WrongCode)?.2)
}

/// Returns the grant if its credential has not been revoked, replaced or expired.
fn still_valid(access: &Access, grant: Grant) -> Result<Grant, AccessError> {
    match grant.credential {
        // Renewing the admin token withdraws the codes, and ends the sessions through their signatures.
        Credential::AdminToken => Ok(grant),
        Credential::Token(hash) => tokens::scope(access, &hash).map(|_| grant),
        Credential::Password(version) if password::version(access) == Some(version) => Ok(grant),
        Credential::Password(_) => Err(AccessError::SignedOut),
    }
}

/// Parses a session whose signature is right and that has neither expired nor been signed out. Its credential is not
/// checked.
fn read(access: &Access, text: &str) -> Result<Session, AccessError> {
    let (text, signature) = text.rsplit_once('.').ok_or(AccessError::SignedOut)?;
    let signature = hex::decode(signature).map_err(|_| AccessError::SignedOut)?;
    let is_signed = mac(access, text)?.verify_slice(&signature).is_ok();
    let is_running = |session: &Session| {
        let record = access.state.record.content();
        now_ms() < session.end_ms && !record.signed_out.contains_key(&session.id)
    };
    let session = parse(text).filter(|session| is_signed && is_running(session));
    session.ok_or(AccessError::SignedOut)
}

fn parse(text: &str) -> Option<Session> {
    let mut parts = text.split('.');
    let id = parts.next()?.to_owned();
    let end_ms = parts.next()?.parse().ok()?;
    let scope = *SCOPES.get(parts.next()?.parse::<usize>().ok()?)?;
    let credential = match parts.next()?.split_at_checked(1)? {
        ("a", "") => Credential::AdminToken,
        ("t", hash) => Credential::Token(hex::decode(hash).ok()?.try_into().ok()?),
        ("p", version) => Credential::Password(version.parse().ok()?),
        _ => return None,
    };
    let grant = Grant { credential, scope };
    Some(Session { id, end_ms, grant })
}

/// The HMAC that signs a session's text. Three things go into it besides the text, and changing any of them ends the
/// sessions: the admin token, this device's `generation`, and the household's secret `SESSIONS`.
fn mac(access: &Access, text: &str) -> Result<Hmac<Sha256>> {
    let key = admin_token::get(access)?;
    // Reporting a theft replaces this secret, which ends the sessions on all devices.
    let household_secret = secrets::get(access, secrets::SESSIONS).map(|secret| secret.value);
    Ok(Hmac::<Sha256>::new_from_slice(key.secret().as_bytes())
        .expect("HMAC takes keys of any length")
        .chain_update("kinfolio session v3\0")
        .chain_update(&access.state.record.content().generation)
        .chain_update(household_secret.unwrap_or_default())
        .chain_update("\0")
        .chain_update(text))
}

async fn save(access: &Access) -> Result<()> {
    let handle = access.clone();
    access
        .tasks()
        .blocking(move || handle.state.record.save())
        .await
}
