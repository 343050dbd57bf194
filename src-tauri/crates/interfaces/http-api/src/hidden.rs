//! Which requests see hidden photos: those of commands on this machine, and those with a key of the page *Hidden*.
//!
//! Handlers do not check this. The [`Library`] that they get knows hidden photos only while [`select`] says so.

// What a caller without a key gets, beyond 404 for a hidden photo's routes:
// - Edits about a hidden photo have no payload, and their proofs are refused. While any photo is hidden, so have edits
//   that rename or remove a label, set a birthday, or change the settings of an album.
// - The birthday of a person who is only in hidden photos is not listed. The undo of a renamed label that only hidden
//   photos have needs the key, also for its preview.
// - A search for the exact name of such a label gets no spelling suggestions and no near matches. That tells somebody
//   who guesses the name that the label exists.
// - An album, tag or person that was created on its own stays listed if only hidden photos have it.
// - The counts of an undo include hidden photos. So do the numbers of originals and of safe photos, because they must
//   cover everything.
// - The event stream sends `ids: null` when a photo is hidden.
// - Sending the file of a hidden photo again is answered as a duplicate. Unless the caller's lock is open, that
//   changes nothing, also in a ZIP file, and the answer never says that the photo is in the trash.
// - Unless the lock is open, a change of hidden photos cannot be undone. Otherwise Ctrl+Z would show them again.
//
// A key is checked when a request begins, so a download goes on after the page has locked.

use std::time::Duration;

use axum::extract::Request;
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::Next;
use axum::response::Response;
use kinfolio_api_types::Problem;
use kinfolio_environment::Deadline;
use kinfolio_http_access::Caller;
use kinfolio_library::access::{Grant, Scope, password};
use kinfolio_library::{Library, LibraryError};
use parking_lot::Mutex;
use sha2::{Digest, Sha256};

use crate::App;
use crate::parameter::take_parameter;

/// The key is in the address, because pictures and videos cannot send headers.
const PARAMETER: &str = "hidden";
const KEY_LIFETIME: Duration = Duration::from_secs(3600);
/// A further key ends the oldest one.
const KEYS_MAX: usize = 64;

tokio::task_local! {
    /// Set while a request that sees hidden photos is handled.
    static SEES_HIDDEN: ();
}

/// The library as the current request may see it.
pub(crate) fn library(app: &App) -> Library {
    match SEES_HIDDEN.try_with(|()| ()) {
        Ok(()) => app.library.with_hidden(),
        Err(_) => app.library.clone(),
    }
}

/// The keys that this router has handed out.
#[derive(Default)]
pub(crate) struct Keys(Mutex<Vec<(Key, Deadline)>>);

/// A key works only with the same credentials, and until the password changes.
#[derive(PartialEq)]
struct Key {
    hash: [u8; 32],
    grant: Option<Grant>,
    password: Option<i64>,
}

impl Key {
    fn new(library: &Library, caller: &Caller, key: &str) -> Self {
        Self {
            hash: Sha256::digest(key).into(),
            grant: caller.grant(),
            password: password::version(library.access()),
        }
    }
}

impl Keys {
    pub(crate) fn create(&self, library: &Library, caller: &Caller) -> String {
        let key = hex::encode(kinfolio_environment::random::<32>());
        let mut all = self.0.lock();
        all.truncate(KEYS_MAX - 1);
        all.insert(
            0,
            (
                Key::new(library, caller, &key),
                Deadline::after(KEY_LIFETIME),
            ),
        );
        key
    }

    pub(crate) fn end(&self, key: &str) {
        let hash: [u8; 32] = Sha256::digest(key).into();
        self.0.lock().retain(|(one, _)| one.hash != hash);
    }

    fn has(&self, key: &Key) -> bool {
        let all = self.0.lock();
        all.iter()
            .any(|(one, deadline)| one == key && !deadline.has_passed())
    }
}

/// What stands between a caller and a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lock {
    /// Nothing: the household has no password, and the caller is the PC itself or an admin.
    Open,
    /// The household's password.
    Password,
    /// The caller is a phone, or may not edit. It never gets a key.
    Phone,
    /// The household has no password. A scope below `admin` is not enough then, or a child's tablet would need nothing
    /// but its token.
    NotAdmin,
    /// The library was restored, and nobody has set or removed the password since.
    Restored,
}

impl Lock {
    pub(crate) fn of(library: &Library, caller: &Caller) -> Result<Self, LibraryError> {
        // A new device does not know yet whether the household has a password.
        library.core().projection().catching_up.expect_done()?;
        let may_edit = caller
            .grant()
            .is_some_and(|grant| grant.scope.allows(Scope::Edit));
        Ok(if !may_edit || caller.is_phone() {
            Self::Phone
        } else if password::version(library.access()).is_some() {
            Self::Password
        } else if !caller.is_admin() {
            Self::NotAdmin
        } else if password::is_undecided(library.access())? {
            Self::Restored
        } else {
            Self::Open
        })
    }
}

/// The library with hidden photos, if the caller could get a key without a password.
pub(crate) fn unless_locked(library: Library, caller: &Caller) -> Library {
    if matches!(Lock::of(&library, caller), Ok(Lock::Open)) {
        library.with_hidden()
    } else {
        library
    }
}

/// Decides whether a request sees hidden photos, and removes the key from its address.
pub(crate) async fn select(
    app: &App,
    caller: &Caller,
    mut request: Request,
    next: Next,
) -> Result<Response, Problem> {
    if !request.uri().path().starts_with("/api/v1/") {
        return Ok(next.run(request).await);
    }
    let Some(key) = take_parameter(request.uri_mut(), PARAMETER)? else {
        return Ok(if app.is_for_commands {
            SEES_HIDDEN
                .scope((), async { next.run(request).await })
                .await
        } else {
            next.run(request).await
        });
    };
    if !app.hidden_keys.has(&Key::new(&app.library, caller, &key)) {
        let detail = "the hidden photos are locked again: open the page Hidden once more";
        return Err(Problem::new(StatusCode::FORBIDDEN, "hidden_locked", detail));
    }
    let mut response = SEES_HIDDEN
        .scope((), async { next.run(request).await })
        .await;
    let headers = response.headers_mut();
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    Ok(response)
}
