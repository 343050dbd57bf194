//! Named tokens, with which programs and phones get access with a limited scope.
//!
//! The ledger records each token's name, scope, expiry and SHA-256, so every device of the household accepts the token.
//! The token itself is shown once and is not stored, so a backup does not reveal it.
//!
//! Revoking must work without a majority, as when a phone is lost while the second PC is off. So a revocation that
//! stays pending in the ledger is also written as a secret (`secrets.rs`), which devices pass on whenever they meet.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinfolio_catalog::settings::{NamedToken, TOKENS_MAX, TokenChanges, is_token_name};
use kinfolio_catalog::{Revision, SettingsChange, Span};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::writing::submit::CommitState;
use kinfolio_core::writing::submit::record_settings;
use kinfolio_environment::{now_ms, random};
use parking_lot::Mutex;
use sha2::{Digest, Sha256};

use crate::error::AccessError;
use crate::{Access, Scope, TokenHash, secrets};

/// Every named token begins with this, so that scanners for leaked secrets can recognise it.
const PREFIX: &str = "kf_";

/// The last use of a token is recorded at most this often, in milliseconds.
const USE_RECORD_INTERVAL_MS: i64 = 60_000;

/// The tokens, each with whether it is still pending.
type Tokens = BTreeMap<TokenHash, (NamedToken, bool)>;

/// The tokens as of one revision of the catalogue. They are cached because every request needs them.
#[derive(Default)]
pub(crate) struct Cache {
    cached: Mutex<Option<(Revision, Arc<Tokens>)>>,
    /// Locked while a token is created, so that this device gives a name only once.
    creating: tokio::sync::Mutex<()>,
}

/// A token in the household's list.
#[derive(Clone, Debug)]
pub struct Listed {
    /// The hash of its secret.
    pub hash: TokenHash,
    /// What the ledger records.
    pub token: NamedToken,
    /// Whether the token is decided or pending. While it is pending, only this device accepts it.
    pub state: CommitState,
    /// When the token was last used on this device, in Unix milliseconds.
    pub used_ms: Option<i64>,
}

/// Whether a text has the form of a named token.
pub fn is_named(given: &str) -> bool {
    given.starts_with(PREFIX)
}

pub(crate) fn hash(token: &str) -> TokenHash {
    Sha256::digest(token).into()
}

/// The household's tokens. They are read again only if the catalogue has changed.
fn all(access: &Access) -> Result<Arc<Tokens>> {
    let view = access.projection().view();
    let mut cache = access.state.tokens.cached.lock();
    match &*cache {
        Some((revision, tokens)) if *revision == view.revision() => Ok(Arc::clone(tokens)),
        _ => {
            let cached = (view.revision(), Arc::new(view.tokens()?));
            Ok(Arc::clone(&cache.insert(cached).1))
        }
    }
}

/// The scope of the token with this hash, unless it is unknown, revoked, expired or paused. Also records that the token
/// was used.
pub(crate) fn scope(access: &Access, hash: &TokenHash) -> Result<Scope, AccessError> {
    // The block that revokes the token may be among those that a new device has not replayed yet.
    access.projection().catching_up.expect_done()?;
    let tokens = all(access)?;
    let now = now_ms();
    let known = tokens
        .get(hash)
        .filter(|_| secrets::get(access, &revocation_name(hash)).is_none());
    let (token, _) = known.ok_or(AccessError::WrongToken)?;
    if token.is_expired(now) {
        let name = token.name.clone();
        return Err(AccessError::Expired { name });
    }
    let paused = access.projection().view().paused_access();
    if paused.map_err(LibraryError::from)?.hashes.contains(hash) {
        return Err(AccessError::Paused);
    }
    let mut record = access.state.record.content();
    let used = record.used_ms.entry(hex::encode(hash)).or_default();
    if used.abs_diff(now) >= USE_RECORD_INTERVAL_MS.unsigned_abs() {
        *used = now;
        let handle = access.clone();
        access.tasks().spawn_blocking(move || {
            if let Err(error) = handle.state.record.save() {
                tracing::warn!(%error, "the last use of a token was not saved");
            }
        });
    }
    Ok(token.scope)
}

/// The household's tokens, sorted by name and including expired ones.
///
/// # Errors
/// The catalogue cannot be read.
pub fn list(access: &Access) -> Result<Vec<Listed>> {
    let tokens = all(access)?;
    let record = access.state.record.content();
    let listed = tokens.iter().map(|(hash, (token, is_pending))| Listed {
        hash: *hash,
        token: token.clone(),
        state: if *is_pending {
            CommitState::Pending
        } else {
            CommitState::Committed
        },
        used_ms: record.used_ms.get(&hex::encode(hash)).copied(),
    });
    let mut listed: Vec<_> = listed.collect();
    listed.sort_by(|left, right| left.token.name.cmp(&right.token.name));
    Ok(listed)
}

/// Creates a token of 256 random bits, and returns its text and its entry in the list. The text cannot be recovered
/// later.
/// # Errors
/// The name is invalid or taken, there are too many tokens, or the ledger cannot be written.
pub async fn create(
    access: &Access,
    name: &str,
    scope: Scope,
    lifetime: Option<Span>,
) -> Result<(String, Listed), AccessError> {
    let name = name.trim().to_owned();
    if !is_token_name(&name) {
        return Err(AccessError::BadName);
    }
    let _creating = access.state.tokens.creating.lock().await;
    let known = all(access)?;
    if known.values().any(|(token, _)| token.name == name) {
        return Err(AccessError::NameTaken { name });
    }
    if known.len() >= TOKENS_MAX {
        let what = "tokens";
        let max = TOKENS_MAX;
        return Err(LibraryError::TooMany { what, max }.into());
    }
    let secret = format!("{PREFIX}{}", hex::encode(random::<32>()));
    let created_ms = now_ms();
    let token = NamedToken {
        name,
        scope,
        created_ms,
        has_expired: false,
        expires_ms: lifetime
            .map(|span| created_ms.saturating_add_unsigned(span.as_seconds() * 1000)),
    };
    let state = write(access, [(hash(&secret), Some(token.clone()))].into()).await?;
    let used_ms = None;
    let hash = hash(&secret);
    Ok((
        secret,
        Listed {
            hash,
            token,
            state,
            used_ms,
        },
    ))
}

/// Revokes the token with this name. That takes effect here at once, and on another device when it meets a device that
/// knows of the revocation.
/// # Errors
/// No token has this name, or the ledger cannot be written.
pub async fn revoke(access: &Access, name: &str) -> Result<CommitState, AccessError> {
    let known = all(access)?;
    // Two devices can each create a token with the same name while they are apart. All of them are revoked.
    let named = known.iter().filter(|(_, (token, _))| token.name == name);
    let hashes: Vec<_> = named.map(|(hash, _)| *hash).collect();
    if hashes.is_empty() {
        let name = name.to_owned();
        return Err(AccessError::TokenUnknown { name });
    }
    Ok(revoke_all(access, &hashes).await?)
}

/// Revokes these tokens, as [`revoke`] does.
///
/// # Errors
/// The ledger cannot write.
pub async fn revoke_all(access: &Access, hashes: &[TokenHash]) -> Result<CommitState> {
    let changes: TokenChanges = hashes.iter().map(|hash| (*hash, None)).collect();
    for hash in changes.keys() {
        let mut record = access.state.record.content();
        record.used_ms.remove(&hex::encode(hash));
    }
    let state = write(access, changes.clone()).await?;
    if state == CommitState::Pending {
        for hash in changes.keys() {
            secrets::set(access, &revocation_name(hash), Some(String::new())).await?;
        }
    }
    Ok(state)
}

/// The name of the secret whose existence revokes a token.
fn revocation_name(hash: &TokenHash) -> String {
    format!("revoked-token/{}", hex::encode(hash))
}

/// Records new tokens (`Some`) and revocations (`None`) in the ledger.
async fn write(access: &Access, tokens: TokenChanges) -> Result<CommitState> {
    let change = SettingsChange {
        tokens,
        ..SettingsChange::default()
    };
    record_settings(access, change).await
}
