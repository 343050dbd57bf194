//! What a caller may not read of the ledger's raw edits: anything about a photo that is hidden from them, the details
//! of a purged photo, and how others get access.

use kinfolio_catalog::album::AlbumSetting;
use kinfolio_catalog::{FileHash, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_node::Payload;

/// The length of an id, which is also the byte before it in protobuf.
const ID_BYTES: u8 = 32;

/// Whether somebody who has this view of the library must not get a payload.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_withheld(view: &View, payload: &Payload, is_admin: bool) -> Result<bool> {
    let bytes = match payload {
        Payload::Opaque(bytes) if LibraryEdit::is_library_edit(bytes) => bytes,
        Payload::Task(task) => return is_in_text(view, &task.to_string()),
        _ => return Ok(false),
    };
    let edit = LibraryEdit::decode(bytes);
    let has_details = !matches!(edit, Ok(LibraryEdit::Purged { .. }));
    let is_secret = match edit {
        Ok(LibraryEdit::Settings(change)) => {
            let mut albums = change.albums.iter();
            let has_link = albums.any(|(_, setting)| matches!(setting, AlbumSetting::Link(..)));
            let has_labels = !change.albums.is_empty() || !change.birthdays.is_empty();
            !is_admin && (has_link || !change.tokens.is_empty())
                || has_labels && view.withholds_any()?
        }
        // These name a file that has left an inbox, or a label, without the ids of the photos.
        Ok(LibraryEdit::Uploads(_)) => {
            view.withholds_any()? || !is_admin && view.has_purged_any()?
        }
        Ok(LibraryEdit::LabelMoved(_)) => view.withholds_any()?,
        // A path tells what a PC has, and its name or albums may be those of hidden photos.
        Ok(LibraryEdit::FolderInPlace { .. }) => !is_admin || view.withholds_any()?,
        // It can contain any of these, and what nobody has agreed to yet.
        Ok(LibraryEdit::Waiting(_)) => !is_admin || view.withholds_any()?,
        // Its steps tell which photo of a link was hidden.
        Ok(LibraryEdit::CloudLink(..)) => !is_admin || view.withholds_any()?,
        // They have the hashes of tokens and links.
        Ok(LibraryEdit::AccessPaused(_) | LibraryEdit::AccessResumed(_)) => !is_admin,
        Ok(_) => false,
        Err(_) => !is_admin,
    };
    // The ids are found without knowing the kind of edit, so this also holds for kinds that are added later.
    let fields = bytes.windows(usize::from(ID_BYTES) + 1);
    let ids = fields.filter_map(|field| field.strip_prefix(&[ID_BYTES])?.try_into().ok());
    let ids = ids.map(FileHash);
    Ok(is_secret
        || is_among(view, ids.clone())?
        || !is_admin && has_details && has_purged(view, ids)?)
}

/// Whether one of these photos is purged. Only an admin is told its name, caption or position.
///
/// # Errors
/// The catalogue cannot be read.
pub fn has_purged(view: &View, ids: impl Iterator<Item = FileHash>) -> Result<bool> {
    for id in ids {
        if !view.contains_unpurged(&id)? && view.contains(&id)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a text has the id of a photo that the view leaves out.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_in_text(view: &View, text: &str) -> Result<bool> {
    let words = text.split(|letter: char| !letter.is_ascii_hexdigit());
    is_among(view, words.filter_map(|word| word.parse().ok()))
}

/// Whether the view leaves out one of these photos.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_among(view: &View, ids: impl Iterator<Item = FileHash>) -> Result<bool> {
    if !view.withholds_any()? {
        return Ok(false);
    }
    let ids: Vec<_> = ids.collect();
    Ok(ids.len() > view.shown_among(ids)?.len())
}
