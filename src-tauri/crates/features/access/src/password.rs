//! The household's password, with which people sign in at a browser. It gives the scope `Edit`, never `Admin`.
//!
//! Only its Argon2id hash is kept, among the household's secrets (`secrets.rs`), so the password works on every device.
//! Links with a password of their own use [`hashed`] and [`is_right`] too.

use argon2::password_hash::{PasswordHash, SaltString};
use argon2::{Argon2, PasswordHasher, PasswordVerifier};
use kinfolio_core::error::Result;
use kinfolio_core::household::standing;
use kinfolio_environment::PerProcess;
use kinfolio_environment::random;
use tokio::sync::Semaphore;
use unicode_normalization::UnicodeNormalization;

use crate::error::{AccessError, CHARS_MAX, CHARS_MIN};
use crate::{Access, Credential, Grant, Scope, secrets};

/// Each hash takes 19 MiB and a processor, so hashes are computed one at a time. Otherwise a flood of sign-in attempts
/// could exhaust the memory.
static HASHING: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(1));

/// The names of the secrets with the hashes of passwords that a stolen device knows begin with this.
const STOLEN: &str = "stolen-password/";

/// A number that changes whenever the password does, or `None` if the household has no password. A session contains
/// this number, and so ends with the password.
pub fn version(access: &Access) -> Option<i64> {
    secrets::get(access, secrets::PASSWORD).map(|secret| secret.written_ms)
}

/// Whether a restore has brought back hidden photos, and nobody has set or removed the password since.
///
/// No backup holds the password, so a restored library cannot know whether there was one. If it assumed that there was
/// none, a child at the new PC could open the photos that the password had protected.
/// # Errors
/// The catalogue cannot be read.
pub fn is_undecided(access: &Access) -> Result<bool> {
    Ok(!secrets::was_ever_written(access, secrets::PASSWORD)
        && access.projection().view().paused_access()?.locks_hidden)
}

/// Whether a stolen device may know the current password. Until that device is removed, it can fetch a new one too.
/// # Errors
/// The reports of thefts cannot be read.
pub fn is_stolen(access: &Access) -> Result<bool> {
    let Some(written_ms) = version(access) else {
        return Ok(false);
    };
    Ok(secrets::is_before_theft(access, written_ms) || standing::stolen_member(access)?.is_some())
}

/// Sets the password, or removes it with `None`. Browsers that signed in with the earlier password are signed out.
/// # Errors
/// The password is too short or too long, a stolen device may know it, or it cannot be stored.
pub async fn set(access: &Access, password: Option<&str>) -> Result<(), AccessError> {
    // The stolen hash is kept. Otherwise removing the password and setting it again would count as replacing it.
    if let Some(current) = secrets::get(access, secrets::PASSWORD)
        && !secrets::is_password_unknown(access)
        && is_stolen(access)?
    {
        let name = format!("{STOLEN}{}", current.written_ms);
        secrets::set(access, &name, Some(current.value)).await?;
    }
    let Some(password) = password else {
        return Ok(secrets::set(access, secrets::PASSWORD, None).await?);
    };
    for stolen in secrets::all(access, STOLEN).into_values() {
        if is_right(access, stolen.value, password).await? {
            return Err(AccessError::StolenPassword);
        }
    }
    let hash = hashed(access, password).await?;
    Ok(secrets::set(access, secrets::PASSWORD, Some(hash)).await?)
}

/// Checks `given` against the household's password, and returns what that allows.
/// # Errors
/// [`AccessError::WrongPassword`], also if the household has no password.
pub async fn check(access: &Access, given: &str) -> Result<Grant, AccessError> {
    // A new device fetches the secrets only once it has caught up, and would call the right password wrong.
    access.projection().catching_up.expect_done()?;
    let secret = secrets::get(access, secrets::PASSWORD).ok_or(AccessError::WrongPassword)?;
    let grant = Grant {
        credential: Credential::Password(secret.written_ms),
        scope: Scope::Edit,
    };
    is_right(access, secret.value, given)
        .await?
        .then_some(grant)
        .ok_or(AccessError::WrongPassword)
}

/// Checks the length of a new password, and returns its salted hash as a PHC string.
pub async fn hashed(access: &Access, password: &str) -> Result<String, AccessError> {
    let password = normalised(password).ok_or(AccessError::BadPassword)?;
    let _hashing = HASHING.acquire().await;
    access
        .tasks()
        .blocking(move || Ok(hash(&password)))
        .await?
        .ok_or(AccessError::BadPassword)
}

/// Whether `given` matches a hash from [`hashed`]. No password matches a hash that cannot be parsed.
pub async fn is_right(access: &Access, hash: String, given: &str) -> Result<bool> {
    let Some(given) = normalised(given) else {
        return Ok(false);
    };
    let hashing = HASHING.acquire().await;
    let is_right = access.tasks().blocking(move || {
        // The permit moves into the thread, because the hashing goes on even if the caller stops waiting.
        let _hashing = hashing;
        let verify = |hash| Argon2::default().verify_password(given.as_bytes(), &hash);
        Ok(PasswordHash::new(&hash).and_then(verify).is_ok())
    });
    is_right.await
}

/// The password in Unicode's form NFKC, because keyboards write an umlaut as one character or as two. `None` if it is
/// too short or too long.
fn normalised(password: &str) -> Option<String> {
    let password: String = password.nfkc().take(CHARS_MAX + 1).collect();
    (CHARS_MIN..=CHARS_MAX)
        .contains(&password.chars().count())
        .then_some(password)
}

fn hash(password: &str) -> Option<String> {
    let salt = SaltString::encode_b64(&random::<16>()).ok()?;
    let hash = Argon2::default().hash_password(password.as_bytes(), &salt);
    Some(hash.ok()?.to_string())
}
