//! Stores notes about uploads as rows of one table, and answers questions about them.

use std::collections::BTreeMap;

use kinfolio_chain::Height;
use kinfolio_edits::ids::FileHash;
use kinfolio_edits::upload_note::{InboxFile, SenderId, Sha1, UploadNote};

use crate::storage::ReadableTable;
use crate::view::View;
use crate::{CatalogError, tables};

// The first byte of a key says what follows.
/// Photo → its SHA-1.
const SHA1: u8 = 0;
/// SHA-1, photo.
const BY_SHA1: u8 = 1;
/// Sender, photo.
const RECEIVED: u8 = 2;
/// Sender → the time of its last upload.
const LAST_UPLOAD: u8 = 3;
/// Sender, path → photo and time.
const INBOX: u8 = 4;
/// Sender, session → height.
const SYNCED: u8 = 5;
/// Sender, name.
const ALBUM: u8 = 6;

/// A key with its value; `None` removes the row.
pub(super) type Row = (Vec<u8>, Option<Vec<u8>>);

fn key(kind: u8, first: &[u8], second: &[u8]) -> Vec<u8> {
    [&[kind], first, second].concat()
}

pub(super) fn rows(note: &UploadNote) -> Vec<Row> {
    match note {
        UploadNote::Sha1(photo, sha1) => {
            vec![
                (key(SHA1, &photo.0, &[]), Some(sha1.to_vec())),
                (key(BY_SHA1, sha1, &photo.0), Some(Vec::new())),
            ]
        }
        UploadNote::Received(sender, photo, at_ms) => vec![
            (key(RECEIVED, &sender.0, &photo.0), Some(Vec::new())),
            (
                key(LAST_UPLOAD, &sender.0, &[]),
                Some(at_ms.to_be_bytes().to_vec()),
            ),
        ],
        UploadNote::Inbox(sender, path, file) => {
            let value =
                file.map(|file| [&file.photo.0[..], &file.modified_ms.to_be_bytes()].concat());
            vec![(key(INBOX, &sender.0, path.as_bytes()), value)]
        }
        UploadNote::Album(sender, name) => {
            vec![(key(ALBUM, &sender.0, name.as_bytes()), Some(Vec::new()))]
        }
        UploadNote::Synced(sender, session, height) => {
            vec![(
                key(SYNCED, &sender.0, &session.to_be_bytes()),
                Some(height.to_be_bytes().to_vec()),
            )]
        }
    }
}

fn photo_at_end(key: &[u8]) -> Option<FileHash> {
    key.last_chunk().copied().map(FileHash)
}

fn inbox_file(value: &[u8]) -> Option<InboxFile> {
    Some(InboxFile {
        photo: FileHash(*value.first_chunk()?),
        modified_ms: i64::from_be_bytes(*value.last_chunk()?),
    })
}

impl View {
    fn note(&self, key: &[u8]) -> Result<Option<Vec<u8>>, CatalogError> {
        let table = self.transaction.open_table(tables::UPLOAD_NOTES)?;
        Ok(table.get(key)?.map(|value| value.value().to_vec()))
    }

    /// Up to `limit` rows whose keys begin with `prefix`.
    fn notes(
        &self,
        prefix: &[u8],
        limit: usize,
    ) -> Result<BTreeMap<Vec<u8>, Vec<u8>>, CatalogError> {
        let table = self.transaction.open_table(tables::UPLOAD_NOTES)?;
        let mut found = BTreeMap::new();
        for row in table.range(prefix..)? {
            let (key, value) = row?;
            if found.len() >= limit || !key.value().starts_with(prefix) {
                break;
            }
            found.insert(key.value().to_vec(), value.value().to_vec());
        }
        Ok(found)
    }

    /// Whether phones may upload. A pending change counts on its device.
    pub fn allows_phones(&self) -> Result<bool, CatalogError> {
        Ok(self.settings()?.phones)
    }

    /// The SHA-1 of an original, once it is recorded.
    pub fn sha1(&self, photo: &FileHash) -> Result<Option<Sha1>, CatalogError> {
        Ok(self
            .note(&key(SHA1, &photo.0, &[]))?
            .and_then(|sha1| sha1.try_into().ok()))
    }

    /// The photos whose SHA-1 begins with these bytes.
    pub fn with_sha1(&self, beginning: &[u8]) -> Result<Vec<FileHash>, CatalogError> {
        let prefix = key(BY_SHA1, beginning, &[]);
        Ok(self
            .notes(&prefix, usize::MAX)?
            .keys()
            .filter_map(|key| photo_at_end(key))
            .collect())
    }

    /// Whether a sender has uploaded a photo.
    pub fn is_from(&self, sender: SenderId, photo: &FileHash) -> Result<bool, CatalogError> {
        Ok(self.note(&key(RECEIVED, &sender.0, &photo.0))?.is_some())
    }

    /// The [`uploader`](crate::PhotoAdded::uploader) of a photo. Sending its bytes again does not change that.
    pub fn uploader(&self, photo: &FileHash) -> Result<Option<SenderId>, CatalogError> {
        Ok(self.row(photo)?.and_then(|row| row.clues().uploader))
    }

    /// The names of the albums that a sender's app fills.
    pub fn albums_of(&self, sender: SenderId) -> Result<Vec<String>, CatalogError> {
        let prefix = key(ALBUM, &sender.0, &[]);
        let keys = self.notes(&prefix, usize::MAX)?.into_keys();
        Ok(keys
            .filter_map(|mut key| String::from_utf8(key.split_off(prefix.len())).ok())
            .collect())
    }

    /// The uploads of a sender, by id.
    pub fn uploads(&self, sender: SenderId) -> Result<Vec<FileHash>, CatalogError> {
        let rows = self.notes(&key(RECEIVED, &sender.0, &[]), usize::MAX)?;
        Ok(rows.keys().filter_map(|key| photo_at_end(key)).collect())
    }

    /// The uploads of a sender that are not in the chain yet.
    pub fn pending_uploads(&self, sender: SenderId) -> Result<Vec<FileHash>, CatalogError> {
        let Some(table) = self
            .transaction
            .open_table(tables::UPLOAD_NOTES)?
            .into_pending()
        else {
            return Ok(Vec::new());
        };
        let [first, last] = [0, 255].map(|byte| key(RECEIVED, &sender.0, &[byte; 32]));
        let mut photos = Vec::new();
        for row in table.range(&first[..]..=&last[..])? {
            photos.extend(photo_at_end(row?.0.value()));
        }
        Ok(photos)
    }

    /// When a sender last uploaded, in Unix milliseconds.
    pub fn last_upload(&self, sender: SenderId) -> Result<Option<i64>, CatalogError> {
        let value = self.note(&key(LAST_UPLOAD, &sender.0, &[]))?;
        Ok(value
            .and_then(|value| value.try_into().ok())
            .map(i64::from_be_bytes))
    }

    /// The photo at a path of a sender's inbox.
    pub fn inbox_file(
        &self,
        sender: SenderId,
        path: &str,
    ) -> Result<Option<InboxFile>, CatalogError> {
        Ok(self
            .note(&key(INBOX, &sender.0, path.as_bytes()))?
            .and_then(|value| inbox_file(&value)))
    }

    /// Up to `limit` photos in a sender's inbox whose paths begin with `prefix`, each with the rest of its path.
    pub fn inbox(
        &self,
        sender: SenderId,
        prefix: &str,
        limit: usize,
    ) -> Result<Vec<(String, InboxFile)>, CatalogError> {
        let prefix = key(INBOX, &sender.0, prefix.as_bytes());
        let file = |(mut key, value): (Vec<u8>, Vec<u8>)| {
            Some((
                String::from_utf8(key.split_off(prefix.len())).ok()?,
                inbox_file(&value)?,
            ))
        };
        Ok(self
            .notes(&prefix, limit)?
            .into_iter()
            .filter_map(file)
            .collect())
    }

    /// The height up to which a session of a sender's app has received changes.
    pub fn synced(&self, sender: SenderId, session: u64) -> Result<Option<Height>, CatalogError> {
        let value = self.note(&key(SYNCED, &sender.0, &session.to_be_bytes()))?;
        Ok(value
            .and_then(|value| value.try_into().ok())
            .map(u64::from_be_bytes))
    }
}
