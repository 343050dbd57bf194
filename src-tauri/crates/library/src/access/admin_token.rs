//! This device's admin token, which can be renewed while the device runs.

use std::path::{Path, PathBuf};

use crate::error::LibraryError;
use crate::library::Library;
use crate::token::Token;

#[derive(Clone)]
pub(super) struct AdminToken {
    path: PathBuf,
    token: Token,
}

/// Accepts the token in this file instead of the one in the library's `api-token`.
///
/// # Errors
/// The file cannot be read, or its token is too short.
pub fn use_admin_token(library: &Library, path: &Path) -> Result<(), LibraryError> {
    let (path, token) = (path.to_owned(), Token::read(path)?);
    *library.access().admin_token.lock() = Some(AdminToken { path, token });
    Ok(())
}

pub(super) fn get(library: &Library) -> Result<Token, LibraryError> {
    let mut known = library.access().admin_token.lock();
    if let Some(known) = &*known {
        return Ok(known.token.clone());
    }
    let path = library.layout().token();
    let token = Token::read(&path)?;
    Ok(known.insert(AdminToken { path, token }).token.clone())
}

/// Replaces the admin token and its file. The old one stops working at once, and all browsers are signed out.
///
/// # Errors
/// The file cannot be written.
pub async fn renew_admin_token(library: &Library) -> Result<Token, LibraryError> {
    let here = library.clone();
    let renew = move || {
        let mut known = here.access().admin_token.lock();
        let path = known.as_ref().map(|known| known.path.clone());
        let path = path.unwrap_or_else(|| here.layout().token());
        let token = Token::create(&path)?;
        here.node().set_entry_token(token.secret());
        Ok(known.insert(AdminToken { path, token }).token.clone())
    };
    library.blocking(renew).await
}
