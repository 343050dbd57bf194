//! Takes copies off the ledger's list of what a backup holds, so that they stop counting on all devices.
//!
//! A disk is *missed* when a disk without a backup is connected in its place (`connection/finding.rs`). That may be a
//! new disk, but formatting gives the old disk a new serial number too. So the copies on a missed disk are recorded as
//! lost at once, and not only after a person has said what the connected disk is for.
//!
//! `doubts` keeps what was taken off the list. It is put back when the disk returns with its backup, or when a person
//! says that the connected disk is another one. Otherwise one blank stick would cost hours of reading the whole backup
//! back.

use std::collections::BTreeMap;

use kinfolio_backup_store::Inventory;
use kinfolio_catalog::{Cursor, FileHash, LibraryEdit};
use kinfolio_core::error::Result;
use kinfolio_core::known_backup::KnownBackup;
use kinfolio_core::writing::submit::{PHOTOS_PER_PAYLOAD, send};

use crate::Backup;
use crate::doubts::MissedCopy;
use crate::original_check::original_id;

/// Records in the ledger that the backup does not hold these originals.
pub(crate) async fn record_lost(backup: &Backup, name: &str, missing: &[FileHash]) -> Result<()> {
    for chunk in missing.chunks(PHOTOS_PER_PAYLOAD) {
        let edit = LibraryEdit::Lost {
            originals: chunk.to_vec(),
            backup: Some(name.to_owned()),
        };
        send(backup, vec![edit.encode()]).await?;
    }
    Ok(())
}

/// Records the copies on the missed disks as lost. A restored device must not write before its first change, and keeps
/// its doubt to itself until then.
pub(crate) async fn record_missed(backup: &Backup) -> Result<()> {
    let connection = backup.connection();
    if connection.doubts.still_listed().is_empty() || !backup.may_record() {
        return Ok(());
    }
    let _guard = backup.state.check_lock.lock().await;
    for (name, is_erased) in connection.doubts.still_listed() {
        if connection.connected_name().as_ref() != Some(&name) {
            let copies = copies_to_give_up(backup, name.clone(), is_erased).await?;
            connection.doubts.keep_copies(&name, &copies);
            let originals = Vec::from_iter(copies.iter().map(|copy| FileHash(copy.id)));
            record_lost(backup, &name, &originals).await?;
        }
        connection.doubts.trust_records(&name);
        connection.notify_disk_change();
    }
    Ok(())
}

/// The copies that the ledger lists on the disk `name`.
///
/// Unless the disk is certainly erased, the last copy of an original is left out. That copy makes no photo safe, and a
/// blank stick is no reason to tell the family that photos are lost.
async fn copies_to_give_up(
    backup: &Backup,
    name: String,
    is_erased: bool,
) -> Result<Vec<MissedCopy>> {
    let members = backup.node().status().members;
    let devices = Vec::from_iter(members.iter().map(|member| member.id));
    let read = backup.read(move |view| {
        let mut copies = Vec::new();
        for id in view.changes(Cursor::default(), usize::MAX)?.0 {
            let recorded = view.recorded_copies(&id, &devices)?;
            let on_disk = recorded.backups.iter().find(|(holder, _)| *holder == name);
            let is_last = recorded.devices.is_empty() && recorded.in_place.is_empty();
            if let Some(&(_, verified_ms)) = on_disk.filter(|_| is_erased || !is_last)
                && let Some(photo) = view.photo(&id)?
            {
                copies.push(MissedCopy {
                    id: id.0,
                    size: photo.size,
                    generation: view.generation(&id)?,
                    verified_ms,
                });
            }
        }
        Ok(copies)
    });
    read.await
}

/// Puts those copies of a missed disk back on the list that its `inventory` still has. The caller holds `check_lock`.
pub(crate) async fn take_back(backup: &Backup, name: &str, inventory: &Inventory) -> Result<()> {
    let doubts = &backup.connection().doubts;
    // A disk that is listed and missed has been erased since it was opened.
    let returned = || doubts.missed(name).filter(|disk| !disk.is_listed);
    let Some(mut disk) = returned() else {
        return Ok(());
    };
    disk.copies
        .retain(|copy| inventory.has(original_id(FileHash(copy.id), copy.generation), copy.size));
    list_again(backup, name, &disk.copies).await?;
    if returned().is_some() {
        doubts.forget_missed(name);
    }
    Ok(())
}

/// Ends the doubt about the missed disks at `address`, because a person has said that the connected disk is none of
/// them. A disk that was recognised by its serial number stays erased, whatever the answer.
pub(crate) async fn clear_of_doubt(backup: &Backup, address: &str) -> Result<()> {
    let doubts = &backup.connection().doubts;
    let _guard = backup.state.check_lock.lock().await;
    for name in doubts.missed_at(address) {
        if let Some(disk) = doubts.missed(&name).filter(|disk| !disk.is_erased) {
            list_again(backup, &name, &disk.copies).await?;
            doubts.forget_missed(&name);
        }
    }
    backup.connection().notify_disk_change();
    Ok(())
}

/// Records `copies` on the disk `name` again.
async fn list_again(backup: &Backup, name: &str, copies: &[MissedCopy]) -> Result<()> {
    let mut by_generation = BTreeMap::<_, Vec<_>>::new();
    for copy in copies {
        by_generation.entry(copy.generation).or_default().push(copy);
    }
    for (generation, copies) in by_generation {
        for chunk in copies.chunks(PHOTOS_PER_PAYLOAD) {
            // Nothing was hashed now, so the records keep their age.
            let verified_ms = chunk.iter().map(|copy| copy.verified_ms).max();
            let edit = LibraryEdit::Stored {
                backup: name.to_owned(),
                originals: chunk.iter().map(|copy| FileHash(copy.id)).collect(),
                generation,
                verified_ms: verified_ms.unwrap_or_default(),
            };
            send(backup, vec![edit.encode()]).await?;
        }
    }
    Ok(())
}
