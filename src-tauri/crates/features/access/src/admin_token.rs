//! This device's admin token, which can be renewed while the device runs.

use std::path::{Path, PathBuf};

use kinfolio_core::error::Result;
use kinfolio_core::folder::token::Token;

use crate::Access;

#[derive(Clone)]
pub(crate) struct AdminToken {
    path: PathBuf,
    token: Token,
}

/// Accepts the token in this file instead of the one in the library's `api-token`.
///
/// # Errors
/// The file cannot be read, or its token is too short.
pub fn use_admin_token(access: &Access, path: &Path) -> Result<()> {
    let (path, token) = (path.to_owned(), Token::read(path)?);
    *access.state.admin_token.lock() = Some(AdminToken { path, token });
    Ok(())
}

pub(crate) fn get(access: &Access) -> Result<Token> {
    let mut known = access.state.admin_token.lock();
    if let Some(known) = &*known {
        return Ok(known.token.clone());
    }
    let path = access.layout().token();
    let token = Token::read(&path)?;
    Ok(known.insert(AdminToken { path, token }).token.clone())
}

/// Replaces the admin token and its file. The old one stops working at once, and all browsers are signed out.
///
/// # Errors
/// The file cannot be written.
pub async fn renew_admin_token(access: &Access) -> Result<Token> {
    let here = access.clone();
    let renew = move || {
        let mut known = here.state.admin_token.lock();
        let path = known.as_ref().map(|known| known.path.clone());
        let path = path.unwrap_or_else(|| here.layout().token());
        let token = Token::create(&path)?;
        here.node().set_entry_token(token.secret());
        Ok(known.insert(AdminToken { path, token }).token.clone())
    };
    access.tasks().blocking(renew).await
}
