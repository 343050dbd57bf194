//! This device's admin token, which is stored in the file `api-token`. Anyone who has the token can use the API over
//! the network.
//!
//! This module creates, reads and compares the token. It does not know HTTP.

use std::path::Path;

use kinfolio_environment::random;
use subtle::ConstantTimeEq;

use crate::error::{IoContext, LibraryError, Result};
use crate::folder::files::{small_files, write_durably};

/// A secret for HTTP clients. `Debug` does not print it.
#[derive(Clone, PartialEq, Eq, derive_more::Debug)]
#[debug("Token(…)")]
pub struct Token(String);

impl Token {
    /// Creates a token of 32 random bytes in hex, and writes it to `path` with mode 0600 and
    /// synced.
    pub fn create(path: &Path) -> Result<Self> {
        let token = Self::temporary();
        write_durably(path, format!("{}\n", token.0).as_bytes())?;
        Ok(token)
    }

    /// Creates a new token if the file is missing or damaged, because no server starts without a token. An error is
    /// ignored here, and is reported when the token is read.
    pub(crate) fn replace_if_lost(path: &Path) {
        let is_lost = match std::fs::read(path) {
            Ok(content) => !small_files::may_be_token(&content),
            Err(error) => error.kind() == std::io::ErrorKind::NotFound,
        };
        if is_lost {
            let _ = Self::create(path);
        }
    }

    /// Creates a token that is never stored.
    pub fn temporary() -> Self {
        Self(hex::encode(random::<32>()))
    }

    /// Reads the token from the file at `path`, without surrounding white space.
    ///
    /// # Errors
    /// The file cannot be read, or holds fewer than 16 characters.
    pub fn read(path: &Path) -> Result<Self> {
        let text = std::fs::read(path).doing("read", path)?;
        let text = kinfolio_common::text::decode(&text).unwrap_or_default();
        let token = text.trim();
        if token.len() < 16 {
            return Err(LibraryError::TokenTooShort {
                path: path.to_path_buf(),
            });
        }
        Ok(Self(token.to_owned()))
    }

    /// Whether `given` is this token. Takes constant time, so that it does not reveal how much was
    /// right.
    pub fn accepts(&self, given: &str) -> bool {
        self.0.as_bytes().ct_eq(given.as_bytes()).into()
    }

    /// The secret itself, for deriving session keys. Never log or show it.
    pub fn secret(&self) -> &str {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    #[cfg(unix)]
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn a_token_is_private_and_accepts_only_itself() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("api-token");
        let made = Token::create(&path).unwrap();
        #[cfg(unix)]
        assert_eq!(
            std::fs::metadata(&path).unwrap().permissions().mode() & 0o777,
            0o600
        );
        let read = Token::read(&path).unwrap();
        assert_eq!(made, read);
        assert!(read.accepts(made.secret()));
        let mut wrong = made.secret().to_owned();
        let last = if wrong.ends_with('0') { '1' } else { '0' };
        wrong.pop();
        wrong.push(last);
        for given in ["", "a", &wrong, &format!("{}0", made.secret())] {
            assert!(!read.accepts(given), "{given:?}");
        }
        assert!(!format!("{read:?}").contains(made.secret()));
    }

    #[test]
    fn a_short_or_damaged_token_file_is_refused() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("t");
        for bytes in [&b"short\n"[..], &[0xff; 64]] {
            std::fs::write(&path, bytes).unwrap();
            let error = Token::read(&path).unwrap_err();
            assert!(matches!(error, LibraryError::TokenTooShort { .. }));
        }
    }
}
