//! This device's admin token, which allows everything. The app calls it the access code.
//!
//! The token is read from its file once and then kept in memory, where it can be renewed without a restart. It is also
//! the key that signs sessions (`sessions.rs`), so renewing it signs out all browsers of this device.

use std::path::{Path, PathBuf};

use kinfolio_core::error::Result;
use kinfolio_core::folder::token::Token;

use crate::Access;

/// The token, and the file to which a renewed token is written.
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

/// The current admin token. The first call reads the library's `api-token`, unless another file was chosen.
pub(crate) fn get(access: &Access) -> Result<Token> {
    let mut cached = access.state.admin_token.lock();
    if let Some(cached) = &*cached {
        return Ok(cached.token.clone());
    }
    let path = access.layout().token();
    let token = Token::read(&path)?;
    Ok(cached.insert(AdminToken { path, token }).token.clone())
}

/// Replaces the admin token and its file. The old one stops working at once, and all browsers are signed out.
///
/// # Errors
/// The file cannot be written.
pub async fn renew_admin_token(access: &Access) -> Result<Token> {
    let handle = access.clone();
    let renew = move || {
        let mut cached = handle.state.admin_token.lock();
        let path = cached.as_ref().map(|cached| cached.path.clone());
        let path = path.unwrap_or_else(|| handle.layout().token());
        let token = Token::create(&path)?;
        // Somebody who had the old token may have made a sign-in code with it.
        handle.state.codes.clear();
        // The node checks the same token when a program adds entries to the ledger over the network.
        handle.node().set_entry_token(token.secret());
        Ok(cached.insert(AdminToken { path, token }).token.clone())
    };
    access.tasks().blocking(renew).await
}
