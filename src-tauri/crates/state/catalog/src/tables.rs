//! The tables with their keys and values. This module only creates and clears them.
//!
//! A new row changes a whole page. So the rows of photos that arrive together should be neighbours, which they are not
//! if a key starts with a hash. Only [`FIRST_HEIGHTS`] needs such a key for every photo, and its rows never change.

use kinfolio_chain::{BlockHash, EditId, Height};
use kinfolio_edits::level::FeatureLevel;
use kinfolio_edits::photo_id::PhotoId;
use redb::{ReadTransaction, TableDefinition, TableError, WriteTransaction};

use crate::CatalogError;
use crate::layers::{self, ReadableTable as _};
use crate::listing::Day;

/// The version of the tables and rows. Catalogues with another version are rebuilt.
pub(super) const FORMAT: u64 = 32;

type Id = &'static [u8; 32];
type Device = &'static [u8; 16];
type Action = &'static [u8; 8];

/// Photo → the height at which it was added first.
pub(super) const FIRST_HEIGHTS: TableDefinition<'_, Id, u64> =
    TableDefinition::new("first_heights");
/// (Photo's first height, photo) → [`super::row::PhotoRow`].
pub(super) const PHOTOS: TableDefinition<'_, (u64, Id), &[u8]> = TableDefinition::new("photos");
/// (Local time in ms, photo) → [`super::row::TimelineValue`], without the trash.
pub(super) const BY_TIME: TableDefinition<'_, (i64, Id), &[u8]> = TableDefinition::new("by_time");
/// Day → number of photos, without the trash; never 0.
pub(super) const DAYS: TableDefinition<'_, Day, u64> = TableDefinition::new("days");
/// (List, label) → number of photos, without the trash; never 0.
pub(super) const LABELS: TableDefinition<'_, (u8, &str), u64> = TableDefinition::new("labels");
/// (List, label): labels that were created explicitly, with or without photos.
pub(super) const MADE: TableDefinition<'_, (u8, &str), ()> = TableDefinition::new("made");
/// (List, label, photo's first height, photo), including the trash.
pub(super) const LABELLED: TableDefinition<'_, (u8, &str, u64, Id), ()> =
    TableDefinition::new("labelled");
/// (Height, position of the edit in its block) → [`super::row::RelabelRow`], without undone edits.
pub(super) const RELABELS: TableDefinition<'_, (u64, u32), &[u8]> =
    TableDefinition::new("relabels");
/// (Height, position in the block, photo): the photos whose labels the edit changed.
pub(super) const RELABELLED: TableDefinition<'_, (u64, u32, Id), ()> =
    TableDefinition::new("relabelled");
/// (Photo's first height, photo, height, position of the edit in its block) → [`super::row::HistoryRow`].
pub(super) const HISTORY: TableDefinition<'_, (u64, Id, u64, u32), &[u8]> =
    TableDefinition::new("history");
/// (Height, position in the block) → payload of an edit that added a photo, changed photos, or renamed a label. Each
/// payload is stored once, however many photos it affects. Keys are in chain order, so that new rows are appended.
pub(super) const EDITS: TableDefinition<'_, (u64, u32), &[u8]> = TableDefinition::new("edits");
/// (Device, action, height, position in the block) → the photo that this edit of the action added, or no bytes if it
/// changed photos. Without undone actions.
pub(super) const STEPS: TableDefinition<'_, (Device, Action, u64, u32), &[u8]> =
    TableDefinition::new("steps");
/// (Device, height and position of an action's last edit) → the action, without undone ones.
pub(super) const ACTIONS: TableDefinition<'_, (Device, u64, u32), Action> =
    TableDefinition::new("actions");
/// An undo (device, counter and nonce of its incarnation, number of the edit) → [`kinfolio_edits::photo::Undone`].
pub(super) const UNDONE: TableDefinition<'_, (Device, u64, u64, u64), &[u8]> =
    TableDefinition::new("undone");
/// (Height of a photo's last change, photo), used to update the search index.
pub(super) const CHANGED: TableDefinition<'_, (u64, Id), ()> = TableDefinition::new("changed");
/// Photos whose files this version has to read again, without purged ones.
pub(super) const OUTDATED: TableDefinition<'_, Id, ()> = TableDefinition::new("outdated");
/// (Device that added it, photo): photos whose pictures are not decoded yet, without purged ones.
pub(super) const UNDRAWN: TableDefinition<'_, (Device, Id), ()> = TableDefinition::new("undrawn");
/// (Photo, bucket's address) → when the bucket's copy of its original was last verified, in Unix milliseconds.
pub(super) const STORED: TableDefinition<'_, (Id, &str), i64> = TableDefinition::new("stored");
/// (Bucket's address, photo, its generation) → the height since which the bucket may still hold a purged original.
pub(super) const LEFTOVERS: TableDefinition<'_, (&str, Id, u64), u64> =
    TableDefinition::new("leftovers");
/// (Device, first block) → the last block of a range whose originals the device has hashed, and when, in Unix
/// milliseconds.
pub(super) const VERIFIED: TableDefinition<'_, (Device, u64), (u64, i64)> =
    TableDefinition::new("verified");
/// (Device, photo): originals of which the device has no good copy → whether it reads them from a person's folder.
pub(super) const ABSENT: TableDefinition<'_, (Device, Id), bool> = TableDefinition::new("absent");
/// (Device, photo) → when the device downloaded and hashed the original, in Unix milliseconds. Takes precedence over
/// [`VERIFIED`].
pub(super) const HELD: TableDefinition<'_, (Device, Id), i64> = TableDefinition::new("held");
/// (Height of the purge, photo).
pub(super) const PURGED: TableDefinition<'_, (u64, Id), ()> = TableDefinition::new("purged");
/// (Photo, bucket's address) → how often the bucket's copy of its original was reported missing or damaged.
pub(super) const LOSSES: TableDefinition<'_, (Id, &str), u64> = TableDefinition::new("losses");
/// [`SETTINGS_KEY`] → [`kinfolio_edits::settings::Settings`], absent while all have their defaults; [`LEVELS_KEY`] →
/// [`kinfolio_edits::level::Levels`]; [`WRITERS_KEY`] → the last writer of each setting; [`ALBUMS_KEY`] →
/// [`kinfolio_edits::album::AlbumLog`]; [`FOLDERS_KEY`] → the [`crate::BackupFolder`] of each device.
pub(super) const SETTINGS: TableDefinition<'_, &str, &[u8]> = TableDefinition::new("settings");
/// The members of the household.
pub(super) const MEMBERS: TableDefinition<'_, Device, ()> = TableDefinition::new("members");
/// Device → its name.
pub(super) const DEVICES: TableDefinition<'_, &[u8; 16], &str> = TableDefinition::new("devices");
/// Number of an epoch → the last height that it shares with the previous epoch.
pub(super) const FORKS: TableDefinition<'_, u32, u64> = TableDefinition::new("forks");
/// (Key, photo): what files that belong together have in common, see [`kinfolio_edits::item`].
pub(super) const CLUES: TableDefinition<'_, (u64, Id), ()> = TableDefinition::new("clues");
/// A file → the one to which it belongs; itself, if it is never shown on its own and belongs to none.
pub(super) const HEADS: TableDefinition<'_, Id, Id> = TableDefinition::new("heads");
/// (File, another one that belongs to it).
pub(super) const PARTS: TableDefinition<'_, (Id, Id), ()> = TableDefinition::new("parts");
/// As [`DAYS`], but only files in [`HEADS`].
pub(super) const PART_DAYS: TableDefinition<'_, Day, u64> = TableDefinition::new("part_days");
/// As [`LABELS`], but only files in [`HEADS`].
pub(super) const PART_LABELS: TableDefinition<'_, (u8, &str), u64> =
    TableDefinition::new("part_labels");
/// A file that a timeline may leave out → its entry in [`super::unlisted`], including the trash and purged files.
pub(super) const UNLISTED: TableDefinition<'_, Id, &[u8]> = TableDefinition::new("unlisted");
/// The hidden ones among them.
pub(super) const HIDDEN: TableDefinition<'_, Id, ()> = TableDefinition::new("hidden");
/// (Day, why they are left out, whether they are in [`HEADS`]) → the share of these files in [`DAYS`].
pub(super) const UNLISTED_DAYS: TableDefinition<'_, (Day, u8, bool), u64> =
    TableDefinition::new("unlisted_days");
/// (List, label, whether they are in [`HEADS`]) → the share of hidden files in [`LABELS`].
pub(super) const HIDDEN_LABELS: TableDefinition<'_, (u8, &str, bool), u64> =
    TableDefinition::new("hidden_labels");
/// The keys and values of [`super::upload_notes`].
pub(super) const UPLOAD_NOTES: TableDefinition<'_, &[u8], &[u8]> =
    TableDefinition::new("upload_notes");
/// The first edit of each batch that was applied as an adopted copy.
pub(super) const ADOPTED: TableDefinition<'_, (Device, u64, u64, u64), ()> =
    TableDefinition::new("adopted");
/// The numbers listed below.
pub(super) const META: TableDefinition<'_, &str, u64> = TableDefinition::new("meta");

/// Keys of [`SETTINGS`].
pub(super) const SETTINGS_KEY: &str = "household";
pub(super) const LEVELS_KEY: &str = "levels";
/// For each device, the height that it had seen when it wrote its last batch.
pub(super) const HEARD_KEY: &str = "heard";
pub(super) const ALBUMS_KEY: &str = "albums";
pub(super) const FOLDERS_KEY: &str = "backup folders";
pub(super) const WRITERS_KEY: &str = "writers";
/// The [`kinfolio_edits::own_place::PlaceLog`], and the places that it results in.
pub(super) const PLACE_LOG_KEY: &str = "place log";
pub(super) const PLACES_KEY: &str = "places";
/// The edit with which each device first announced [`FeatureLevel::OWN_PLACES`].
pub(super) const UPDATES_KEY: &str = "updates";

/// Keys of [`META`].
pub(super) const META_FORMAT: &str = "format";
/// The height plus one.
pub(super) const META_NEXT: &str = "next";
/// The first eight bytes of the last block's hash; absent before the founding block.
pub(super) const META_TIP: &str = "tip";
/// Number of edits that this version could not read.
pub(super) const META_UNKNOWN: &str = "unknown";
/// Number of edits that only a newer version can read completely.
pub(super) const META_NEWER: &str = "newer";
/// The highest feature level supported by the version that wrote the rows.
pub(super) const META_SUPPORTS: &str = "supports";

/// Calls `$visit!(number, TABLE)` for each table, always in this order.
macro_rules! for_each_table {
    ($visit:ident) => {
        $visit!(0, PHOTOS);
        $visit!(1, BY_TIME);
        $visit!(2, DAYS);
        $visit!(3, LABELS);
        $visit!(4, HISTORY);
        $visit!(5, EDITS);
        $visit!(6, STEPS);
        $visit!(7, ACTIONS);
        $visit!(8, UNDONE);
        $visit!(9, CHANGED);
        $visit!(10, STORED);
        $visit!(11, VERIFIED);
        $visit!(12, ABSENT);
        $visit!(13, HELD);
        $visit!(14, PURGED);
        $visit!(15, SETTINGS);
        $visit!(16, MEMBERS);
        $visit!(17, DEVICES);
        $visit!(18, FORKS);
        $visit!(19, LEFTOVERS);
        $visit!(20, LOSSES);
        $visit!(21, MADE);
        $visit!(22, LABELLED);
        $visit!(23, RELABELS);
        $visit!(24, RELABELLED);
        $visit!(25, OUTDATED);
        $visit!(26, CLUES);
        $visit!(27, HEADS);
        $visit!(28, PARTS);
        $visit!(29, PART_DAYS);
        $visit!(30, PART_LABELS);
        $visit!(31, UPLOAD_NOTES);
        $visit!(32, ADOPTED);
        $visit!(33, UNLISTED);
        $visit!(34, HIDDEN);
        $visit!(35, UNLISTED_DAYS);
        $visit!(36, HIDDEN_LABELS);
        $visit!(37, FIRST_HEIGHTS);
        $visit!(38, UNDRAWN);
        $visit!(39, META);
    };
}
pub(super) use for_each_table;

/// Creates every table, so that reads never find one missing.
pub(super) fn create(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    macro_rules! open {
        ($number:literal, $table:ident) => {
            transaction.open_table($table)?;
        };
    }
    for_each_table!(open);
    let mut meta = transaction.open_table(META)?;
    meta.insert(META_FORMAT, FORMAT)?;
    meta.insert(META_NEXT, 0)?;
    Ok(())
}

/// Records that a version with this feature level would have written the same rows.
pub(super) fn note_support(
    transaction: &WriteTransaction,
    supports: FeatureLevel,
) -> Result<(), CatalogError> {
    let mut meta = transaction.open_table(META)?;
    meta.insert(META_SUPPORTS, u64::from(supports.0))?;
    Ok(())
}

/// Deletes every row.
pub(super) fn clear(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    macro_rules! delete {
        ($number:literal, $table:ident) => {
            transaction.delete_table($table)?;
        };
    }
    for_each_table!(delete);
    super::pending::clear(transaction)?;
    create(transaction)
}

/// The version and the next height; `None` in a new file.
pub(super) fn format_and_next(
    transaction: &ReadTransaction,
) -> Result<Option<(u64, Height)>, CatalogError> {
    let meta = match transaction.open_table(META) {
        Ok(meta) => meta,
        Err(TableError::TableDoesNotExist(_)) => return Ok(None),
        Err(error) => return Err(error.into()),
    };
    let number = |key| meta.get(key).map(|found| found.map(|guard| guard.value()));
    let format = number(META_FORMAT)?.ok_or(CatalogError::Row("meta"))?;
    let next = number(META_NEXT)?.ok_or(CatalogError::Row("meta"))?;
    Ok(Some((format, next)))
}

/// The part of a block's hash that [`META_TIP`] stores, enough to distinguish two chains.
pub(super) fn mark(hash: BlockHash) -> u64 {
    let [a, b, c, d, e, f, g, h, ..] = hash.0;
    u64::from_be_bytes([a, b, c, d, e, f, g, h])
}

/// The photo that an edit added, from a row of [`STEPS`].
pub(super) fn added(bytes: &[u8]) -> Result<Option<PhotoId>, CatalogError> {
    if bytes.is_empty() {
        return Ok(None);
    }
    let id = bytes.try_into().map_err(|_| CatalogError::Row("steps"))?;
    Ok(Some(PhotoId(id)))
}

/// The key of an edit in [`UNDONE`] and [`ADOPTED`].
pub(super) fn edit_key(edit: &EditId) -> (&[u8; 16], u64, u64, u64) {
    let generation = edit.incarnation;
    (
        &edit.device.0,
        generation.counter,
        generation.nonce,
        edit.seq,
    )
}

/// Changes a count, and removes it at zero.
pub(super) fn adjust<'k, K: redb::Key + 'static>(
    table: &mut layers::Table<'_, K, u64>,
    key: impl std::borrow::Borrow<K::SelfType<'k>>,
    by: i64,
) -> Result<(), CatalogError> {
    let before = table.get(key.borrow())?.map_or(0, |guard| guard.value());
    match before.saturating_add_signed(by) {
        0 => table.remove(key.borrow())?,
        now => table.insert(key.borrow(), now)?,
    };
    Ok(())
}
