//! Converts between a folder's path and its `file:` URL, which is the same text on every system.
//!
//! `E:\Backup` becomes `file:///E:/Backup`, and `\\nas\photos` becomes `file:///UNC/nas/photos`.

use std::path::PathBuf;

use kinfolio_common::platform::System;
use url::Url;

/// The folder that a `file:` URL names. If the folder belongs to another operating system, the result is its portable
/// path.
pub(crate) fn folder_at(url: &Url) -> PathBuf {
    url.to_file_path().unwrap_or_else(|()| {
        let path = percent_encoding::percent_decode_str(url.path()).decode_utf8_lossy();
        System::CURRENT
            .native_path(&path)
            .unwrap_or_else(|| path.into_owned())
            .into()
    })
}

/// The path in the form that it has in a URL, before escaping. A path that is not absolute on this system is returned
/// as it is, because [`folder_at`] has left it in that form.
pub(crate) fn portable(folder: &std::path::Path) -> String {
    let path = folder.to_string_lossy();
    if folder.is_absolute() {
        System::CURRENT.portable_path(&path)
    } else {
        path.into_owned()
    }
}

/// Percent-encodes only the characters that a URL parser would misread. The ledger identifies a backup by this text, so
/// spaces and other characters must stay as released versions wrote them.
pub(crate) fn escaped(path: &str) -> String {
    let characters = path.char_indices().map(|(index, character)| {
        let next_two = path.as_bytes().get(index + 1..index + 3);
        let is_misread = match character {
            '%' => next_two.is_some_and(|next| next.iter().all(u8::is_ascii_hexdigit)),
            // A parser drops a space at the end.
            ' ' => index + 1 == path.len(),
            other => matches!(other, '#' | '?' | '\\') || other.is_ascii_control(),
        };
        if is_misread {
            format!("%{:02X}", u32::from(character))
        } else {
            character.to_string()
        }
    });
    characters.collect()
}

/// Whether this is a Windows path while this device runs another system, or the reverse.
pub(crate) fn is_of_other_system(folder: &std::path::Path) -> bool {
    System::CURRENT.native_path(&portable(folder)).is_none()
}
