//! What every device has to know so that a phone can upload to any of them: who has sent which photo, under which
//! name, and the SHA-1 by which apps recognise it.

use kinfolio_chain::Height;

use crate::ids::FileHash;

kinfolio_common::hex_id!(
    /// Identifies a phone, a program or the guests of a link: the beginning of the hash of the token or link.
    SenderId, 8, "the id of a phone"
);

/// The SHA-1 of an original.
pub type Sha1 = [u8; 20];

/// A photo in a sender's inbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InboxFile {
    /// Its content.
    pub photo: FileHash,
    /// Its time as the sender gave it, in Unix milliseconds.
    pub modified_ms: i64,
}

/// One fact. Of two about the same thing, the later one in the chain counts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UploadNote {
    /// An original has this SHA-1.
    Sha1(FileHash, Sha1),
    /// A sender has uploaded a photo, whether it was new or not, at this time in Unix milliseconds.
    Received(SenderId, FileHash, i64),
    /// A sender's inbox has this file at a path, or none any more.
    Inbox(SenderId, String, Option<InboxFile>),
    /// A session of a sender's app has received the changes up to a height.
    Synced(SenderId, u64, Height),
    /// A sender's app fills the album with this name.
    Album(SenderId, String),
}
