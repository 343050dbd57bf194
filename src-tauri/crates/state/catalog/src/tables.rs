//! The tables with their keys and values. This module only creates and clears them.
//!
//! A new row changes a whole page. So the rows of photos that arrive together should be neighbours, which they are not
//! if a key starts with a hash. Only [`FIRST_HEIGHTS`] and [`PICTURES`] need such a key for every photo, and their
//! rows never change.

use kinfolio_chain::{BlockHash, EditId, Height};
use kinfolio_edits::ids::FileHash;
use redb::{ReadTransaction, WriteTransaction};

use crate::CatalogError;
use crate::listing::Day;
use crate::storage::{self, AnyTable, Key, ReadableTable as _, Table, TableDefinition, table};

/// The version of the tables and rows. Catalogues with another version are rebuilt. Unlike
/// [`storage::FILE_FORMAT`], it is a part of the state hash.
pub(super) const FORMAT: u64 = 36;

pub(super) type Id = &'static [u8; 32];
pub(super) type Device = &'static [u8; 16];
pub(super) type Link = &'static [u8; 8];
pub(super) type Action = &'static [u8; 8];

/// Photo → the height at which it was added first.
pub(super) const FIRST_HEIGHTS: TableDefinition<Id, u64> = table!("first_heights");
/// (Photo's first height, photo) → [`super::row::PhotoRow`].
pub(super) const PHOTOS: TableDefinition<(u64, Id), &[u8]> = table!("photos");
/// (Local time in ms, photo) → [`super::row::TimelineValue`], without the trash.
pub(super) const BY_TIME: TableDefinition<(i64, Id), &[u8]> = table!("by_time");
/// Day → number of photos, without the trash; never 0.
pub(super) const DAYS: TableDefinition<Day, u64> = table!("days");
/// (List, label) → number of photos, without the trash; never 0.
pub(super) const LABELS: TableDefinition<(u8, &str), u64> = table!("labels");
/// (List, label): labels that were created explicitly, with or without photos.
pub(super) const MADE: TableDefinition<(u8, &str), ()> = table!("made");
/// (List, label, photo's first height, photo), including the trash.
pub(super) const LABELLED: TableDefinition<(u8, &str, u64, Id), ()> = table!("labelled");
/// (Height, position of the edit in its block) → [`super::row::RelabelRow`], without undone edits.
pub(super) const RELABELS: TableDefinition<(u64, u32), &[u8]> = table!("relabels");
/// (Height, position in the block, photo): the photos whose labels the edit changed.
pub(super) const RELABELLED: TableDefinition<(u64, u32, Id), ()> = table!("relabelled");
/// (Photo's first height, photo, height, position of the edit in its block) → [`super::row::HistoryRow`].
pub(super) const HISTORY: TableDefinition<(u64, Id, u64, u32), &[u8]> = table!("history");
/// (Height, position in the block) → payload of an edit that added a photo, changed photos, or renamed a label. Each
/// payload is stored once, however many photos it affects. Keys are in chain order, so that new rows are appended.
pub(super) const EDITS: TableDefinition<(u64, u32), &[u8]> = table!("edits");
/// (Device, action, height, position in the block) → the photo that this edit of the action added, or no bytes if it
/// changed photos. Without undone actions.
pub(super) const STEPS: TableDefinition<(Device, Action, u64, u32), &[u8]> = table!("steps");
/// (Device, height and position of an action's last edit) → the action, without undone ones.
pub(super) const ACTIONS: TableDefinition<(Device, u64, u32), Action> = table!("actions");
/// An undo (device, counter and nonce of its incarnation, number of the edit) → [`kinfolio_edits::photo::Undone`].
pub(super) const UNDONE: TableDefinition<(Device, u64, u64, u64), &[u8]> = table!("undone");
/// (Height of a photo's last change, photo), used to update the search index.
pub(super) const CHANGED: TableDefinition<(u64, Id), ()> = table!("changed");
/// Photos whose files this version has to read again, without purged ones.
pub(super) const OUTDATED: TableDefinition<Id, ()> = table!("outdated");
/// (Device that added it, photo): photos whose pictures are not decoded yet, without purged ones.
pub(super) const UNDRAWN: TableDefinition<(Device, Id), ()> = table!("undrawn");
/// (Photo, backup's address) → when the backup's copy of its original was last verified, in Unix milliseconds.
pub(super) const STORED: TableDefinition<(Id, &str), i64> = table!("stored");
/// (Backup's address, photo, its generation) → the height since which the backup may still hold a purged original.
pub(super) const LEFTOVERS: TableDefinition<(&str, Id, u64), u64> = table!("leftovers");
/// (Device, first block) → the last block of a range whose originals the device has hashed, and when, in Unix
/// milliseconds.
pub(super) const VERIFIED: TableDefinition<(Device, u64), (u64, i64)> = table!("verified");
/// (Device, photo): originals of which the device has no good copy → whether it reads them from a person's folder.
pub(super) const ABSENT: TableDefinition<(Device, Id), bool> = table!("absent");
/// (Device, photo) → when the device downloaded and hashed the original, in Unix milliseconds. Takes precedence over
/// [`VERIFIED`].
pub(super) const HELD: TableDefinition<(Device, Id), i64> = table!("held");
/// (Height of the purge, photo).
pub(super) const PURGED: TableDefinition<(u64, Id), ()> = table!("purged");
/// (Photo, backup's address) → how often the backup's copy of its original was reported missing or damaged.
pub(super) const LOSSES: TableDefinition<(Id, &str), u64> = table!("losses");
/// [`SETTINGS_KEY`] → [`kinfolio_edits::settings::Settings`], absent while all have their defaults; [`LEVELS_KEY`] →
/// the state of `replay/levels.rs`; [`MEMBER_VERSIONS_KEY`] → [`crate::MemberVersions`];
/// [`WRITERS_KEY`] → the last writer of each setting; [`ALBUMS_KEY`] →
/// [`kinfolio_edits::album::AlbumLog`]; [`FOLDERS_KEY`] → the [`crate::BackupFolder`] of each device;
/// [`IN_PLACE_KEY`] → [`crate::FolderLog`]; [`STANDINGS_KEY`] → [`crate::Standings`]; [`CLOUD_LINKS_KEY`] →
/// [`kinfolio_edits::cloud_link::CloudLinks`]; [`PAUSED_ACCESS_KEY`] → [`crate::PausedAccess`]; and a row
/// for each held change.
pub(super) const SETTINGS: TableDefinition<&str, &[u8]> = table!("settings");
/// The members of the household.
pub(super) const MEMBERS: TableDefinition<Device, ()> = table!("members");
/// Device → its name.
pub(super) const DEVICES: TableDefinition<&[u8; 16], &str> = table!("devices");
/// Number of an epoch → the last height that it shares with the previous epoch.
pub(super) const FORKS: TableDefinition<u32, u64> = table!("forks");
/// (Key, photo): what files that belong together have in common, see [`kinfolio_edits::whole_photo`].
pub(super) const CLUES: TableDefinition<(u64, Id), ()> = table!("clues");
/// A file → the one to which it belongs; itself, if it is never shown on its own and belongs to none.
pub(super) const HEADS: TableDefinition<Id, Id> = table!("heads");
/// (File, another one that belongs to it).
pub(super) const PARTS: TableDefinition<(Id, Id), ()> = table!("parts");
/// As [`DAYS`], but only files in [`HEADS`].
pub(super) const PART_DAYS: TableDefinition<Day, u64> = table!("part_days");
/// As [`LABELS`], but only files in [`HEADS`].
pub(super) const PART_LABELS: TableDefinition<(u8, &str), u64> = table!("part_labels");
/// A file that a timeline may leave out → its entry in [`super::unlisted`], including the trash and purged files.
pub(super) const UNLISTED: TableDefinition<Id, &[u8]> = table!("unlisted");
/// The hidden ones among them.
pub(super) const HIDDEN: TableDefinition<Id, ()> = table!("hidden");
/// (Day, why they are left out, whether they are in [`HEADS`]) → the share of these files in [`DAYS`].
pub(super) const UNLISTED_DAYS: TableDefinition<(Day, u8, bool), u64> = table!("unlisted_days");
/// (List, label, whether they are in [`HEADS`]) → the share of hidden files in [`LABELS`].
pub(super) const HIDDEN_LABELS: TableDefinition<(u8, &str, bool), u64> = table!("hidden_labels");
/// The keys and values of [`super::upload_notes`].
pub(super) const UPLOAD_NOTES: TableDefinition<&[u8], &[u8]> = table!("upload_notes");
/// The first edit of each batch that was applied as an adopted copy.
pub(super) const ADOPTED: TableDefinition<(Device, u64, u64, u64), ()> = table!("adopted");
/// (Hash of a picture, file that has it), including purged files.
pub(super) const PICTURES: TableDefinition<(&[u8; 16], Id), ()> = table!("pictures");
/// A version that is not shown → the one that is.
pub(super) const VERSIONS: TableDefinition<Id, Id> = table!("versions");
/// (Link, version of a photo) → [`kinfolio_edits::publication::ListEntry`].
pub(super) const PUBLISHED: TableDefinition<(Link, Id), &[u8]> = table!("published");
/// The numbers listed below.
pub(super) const META: TableDefinition<&str, u64> = table!("meta");

/// Keys of [`SETTINGS`].
pub(super) const SETTINGS_KEY: &str = "household";
pub(super) const LEVELS_KEY: &str = "levels";
pub(super) const MEMBER_VERSIONS_KEY: &str = "member versions";
/// For each device, the height that it had seen when it wrote its last batch.
pub(super) const HEARD_KEY: &str = "heard";
pub(super) const ALBUMS_KEY: &str = "albums";
pub(super) const FOLDERS_KEY: &str = "backup folders";
pub(super) const IN_PLACE_KEY: &str = "folders in place";
pub(super) const STANDINGS_KEY: &str = "standings";
pub(super) const CLOUD_LINKS_KEY: &str = "cloud links";
/// The [`crate::published::Lists`] of the links that are not revoked.
pub(super) const LISTS_KEY: &str = "published lists";
/// The same for revoked links, after whose albums their guests are still named.
pub(super) const FORMER_LISTS_KEY: &str = "former lists";
/// When the next link or token expires, in Unix milliseconds.
pub(super) const NEXT_EXPIRY_KEY: &str = "next expiry";
pub(super) const PAUSED_ACCESS_KEY: &str = "paused access";
pub(super) const WRITERS_KEY: &str = "writers";
/// The [`kinfolio_edits::own_place::PlaceLog`], and the places that it results in.
pub(super) const PLACE_LOG_KEY: &str = "place log";
pub(super) const PLACES_KEY: &str = "places";
/// The edit from which on each device has named photos after areas.
pub(super) const AREAS_SINCE_KEY: &str = "areas since";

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
/// Number of files in [`VERSIONS`] that are not purged; never 0.
pub(super) const META_VERSIONS: &str = "versions";

/// All tables. The state hash has them in this order.
pub(super) static ALL: &[AnyTable] = &[
    PHOTOS.untyped(),
    BY_TIME.untyped(),
    DAYS.untyped(),
    LABELS.untyped(),
    HISTORY.untyped(),
    EDITS.untyped(),
    STEPS.untyped(),
    ACTIONS.untyped(),
    UNDONE.untyped(),
    CHANGED.untyped(),
    STORED.untyped(),
    VERIFIED.untyped(),
    ABSENT.untyped(),
    HELD.untyped(),
    PURGED.untyped(),
    SETTINGS.untyped(),
    MEMBERS.untyped(),
    DEVICES.untyped(),
    FORKS.untyped(),
    LEFTOVERS.untyped(),
    LOSSES.untyped(),
    MADE.untyped(),
    LABELLED.untyped(),
    RELABELS.untyped(),
    RELABELLED.untyped(),
    OUTDATED.untyped(),
    CLUES.untyped(),
    HEADS.untyped(),
    PARTS.untyped(),
    PART_DAYS.untyped(),
    PART_LABELS.untyped(),
    UPLOAD_NOTES.untyped(),
    ADOPTED.untyped(),
    UNLISTED.untyped(),
    HIDDEN.untyped(),
    UNLISTED_DAYS.untyped(),
    HIDDEN_LABELS.untyped(),
    FIRST_HEIGHTS.untyped(),
    UNDRAWN.untyped(),
    META.untyped(),
    PICTURES.untyped(),
    VERSIONS.untyped(),
    PUBLISHED.untyped(),
];

/// Creates every table, so that reads never find one missing.
pub(super) fn create(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    storage::write_header(transaction)?;
    for table in ALL {
        table.create(transaction)?;
    }
    let mut meta = META.write(transaction)?;
    meta.insert(META_FORMAT, FORMAT)?;
    meta.insert(META_NEXT, 0)?;
    Ok(())
}

/// Deletes every decided row.
pub(super) fn clear(transaction: &WriteTransaction) -> Result<(), CatalogError> {
    for table in ALL {
        table.delete(transaction)?;
    }
    create(transaction)
}

/// The version of the rows, and the next height.
pub(super) fn format_and_next(
    transaction: &ReadTransaction,
) -> Result<(u64, Height), CatalogError> {
    let meta = META.read(transaction)?;
    let number = |key| meta.get(key).map(|found| found.map(|guard| guard.value()));
    let format = number(META_FORMAT)?.ok_or(CatalogError::Row("meta"))?;
    let next = number(META_NEXT)?.ok_or(CatalogError::Row("meta"))?;
    Ok((format, next))
}

/// The part of a block's hash that [`META_TIP`] stores, enough to distinguish two chains.
pub(super) fn mark(hash: BlockHash) -> u64 {
    let [a, b, c, d, e, f, g, h, ..] = hash.0;
    u64::from_be_bytes([a, b, c, d, e, f, g, h])
}

/// The photo that an edit added, from a row of [`STEPS`].
pub(super) fn added(bytes: &[u8]) -> Result<Option<FileHash>, CatalogError> {
    if bytes.is_empty() {
        return Ok(None);
    }
    let id = bytes.try_into().map_err(|_| CatalogError::Row("steps"))?;
    Ok(Some(FileHash(id)))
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
pub(super) fn adjust<'k, K: Key<SelfType<'k>: Copy>>(
    table: &mut Table<'_, K, u64>,
    key: K::SelfType<'k>,
    by: i64,
) -> Result<(), CatalogError> {
    let before = table.get(key)?.map_or(0, |guard| guard.value());
    match before.saturating_add_signed(by) {
        0 => table.remove(key)?,
        now => table.insert(key, now)?,
    };
    Ok(())
}
