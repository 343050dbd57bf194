//! The scrub: a worker that regularly reads everything on this device again. It checks each original by its hash, each
//! preview by its checksum, and each block by reading it. Damaged or missing files are replaced from another device or
//! the backup.
//!
//! Disks lose data silently, and most photos are not opened for years. Without the scrub, both copies of a photo could
//! rot before anybody notices the first.
//!
//! One full check is a *pass*, and it continues after a restart (`scrub/pass.rs`). At its end, the device records in
//! the ledger which originals it holds, so all devices know how many good copies there are. `downloads.rs` uses
//! [`record`] too, for the originals that arrive between two passes.

mod pass;

use std::collections::BTreeSet;
use std::time::Duration;

use kinfolio_catalog::{Cursor, FileHash, Height, LibraryEdit, PhotoFile, Placement, photos_added};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::{self, settings};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{self, Errors, Next, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_environment::now_ms;
use kinfolio_stores::{PreviewSize, original_check};
use tokio::time::sleep;

use crate::{Replication, attempt, original, reading, records};
use pass::Pass;

pub use pass::Status;

/// How often the worker checks whether a pass is due.
const DUE_CHECK_INTERVAL: Duration = Duration::from_secs(60);

/// How many blocks are checked before the progress is saved.
const BLOCKS_PER_STEP: usize = 64;

/// The scrub pauses after each original to stay below this rate, which is a fraction of what a disk can deliver.
const BYTES_PER_SECOND: u64 = 50_000_000;

/// Photos that one edit can list as missing, within the ledger's limit of 1 MiB.
const MISSING_PER_EDIT: usize = 20_000;

/// The status of the current or latest pass.
pub fn status(replication: &Replication) -> Status {
    *replication.state.scrub.borrow()
}

/// Starts the worker, which runs until the library closes.
pub(crate) fn start(replication: &Replication) {
    let pass = Pass::read(replication);
    // The start of the first wait is saved now. Otherwise a PC that is restarted every day would never reach its first
    // pass.
    if let Err(error) = pass.save(replication) {
        tracing::warn!(%error, "cannot save when the next scrub is due");
    }
    worker::start(replication, pass);
}

impl Worker<Replication> for Pass {
    const WORK: Work = Work::Optional;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Replication> =
        Errors::Log("the scrub was interrupted and will continue later");
    /// The delay keeps the scrub from slowing down the program's start.
    const DELAY: Duration = Duration::from_secs(5);

    async fn round(&mut self, replication: &Replication) -> Result<Next> {
        if self.is_due(now_ms(), settings(replication).scrub_every) {
            run_pass(replication, self).await?;
        }
        Ok(Next::After(DUE_CHECK_INTERVAL))
    }
}

/// Starts or continues a pass and runs it to its end.
async fn run_pass(replication: &Replication, pass: &mut Pass) -> Result<()> {
    let handle = replication.clone();
    replication
        .tasks()
        .blocking(move || handle.backup.request_scrub())
        .await?;
    pass.begin(replication.projection().height());
    let held_back = attempt::held_back(replication).await?;
    // `held_back` has the originals that were in the folders in place of a lost PC. Their disk may still exist, so a
    // person is first asked where each folder is now. Until then, such an original is not expected on this device, and
    // the scrub must not download it as a repair.
    let is_expected =
        |id: &FileHash| !held_back.contains(id) || replication.stores().originals.holds(id);
    while pass.looked_at < pass.height {
        let handle = replication.clone();
        let from = pass.looked_at + 1;
        let wanted = (pass.height - pass.looked_at).min(BLOCKS_PER_STEP as u64);
        // Reading detects damaged blocks. The node then repairs them with the help of the other devices.
        let read = move || {
            let blocks = handle.node().blocks(from, wanted as usize);
            blocks.map_err(LibraryError::Node)
        };
        let blocks = replication.tasks().blocking(read).await?;
        if blocks.is_empty() {
            break;
        }
        for block in &blocks {
            let added: BTreeSet<_> = photos_added(block).map(|(_, photo)| photo.id).collect();
            for id in added.into_iter().filter(is_expected) {
                check_photo(replication, pass, id, Some(block.height())).await?;
            }
        }
        pass.looked_at += blocks.len() as u64;
        pass.save(replication)?;
    }
    let pending =
        replication.read(|view| Ok(view.pending_changes(Cursor::default(), usize::MAX)?.0));
    for id in pending.await?.into_iter().filter(is_expected) {
        check_photo(replication, pass, id, None).await?;
    }
    // `belongs` is false on a restored device until its user makes the first edit. That edit starts a new branch, so
    // background work must not write before it.
    if replication.belongs() {
        record_present(replication, pass).await?;
    }
    pass.end(now_ms());
    pass.save(replication)?;
    tracing::info!(
        checked = pass.checked,
        repaired = pass.repaired,
        missing = pass.missing().len(),
        "the scrub is complete"
    );
    Ok(())
}

/// Hashes one original, checks its previews, and repairs what is damaged or missing. `height` is the block that is
/// being scrubbed, or `None` for a pending photo. A photo that several blocks have added is checked only at the block
/// that its record names.
async fn check_photo(
    replication: &Replication,
    pass: &mut Pass,
    id: FileHash,
    height: Option<Height>,
) -> Result<()> {
    // A pass takes hours, and the laptop may be unplugged in the middle of it.
    let _permit = replication.power().wait_for(Work::Optional).await;
    let found = replication
        .find_photo(id)
        .await?
        .filter(|photo| photo.block == height);
    let Some(photo) = found.filter(|photo| !photo.purged) else {
        return Ok(());
    };
    let is_partial = settings::placement(replication) != Placement::All;
    let is_needless = replication.projection().view().is_needless(&id)?;
    if (is_partial || is_needless || replication.stores().folders.contains(&id))
        && !replication.stores().originals.can_read(&id)
    {
        // This device need not have the original. If the ledger says that it does, `record_present` corrects that at
        // the end of the pass. Files in place have a worker of their own.
        return Ok(());
    }
    pass.checked += 1;
    let handle = replication.clone();
    let size = photo.size;
    let inspect = move || {
        Ok(original_check::inspect(
            &handle.stores().originals,
            id,
            size,
        ))
    };
    if let Some(fault) = replication.tasks().blocking(inspect).await? {
        repair(replication, pass, &photo, &format!("{fault:?}")).await?;
    }
    if !photo.metadata.thumbhash.is_empty() {
        for size in [PreviewSize::Small, PreviewSize::Large] {
            check_preview(replication, pass, id, size).await?;
        }
    }
    sleep(Duration::from_secs_f64(
        size as f64 / BYTES_PER_SECOND as f64,
    ))
    .await;
    Ok(())
}

/// Downloads a damaged or missing original again, and counts the result in `pass`.
async fn repair(
    replication: &Replication,
    pass: &mut Pass,
    photo: &PhotoFile,
    fault: &str,
) -> Result<()> {
    let id = photo.id;
    let name = &photo.name;
    match original::replace(replication, photo).await {
        Ok(()) => {
            tracing::warn!(%id, name, fault, "repaired a damaged original");
            pass.repaired += 1;
        }
        Err(error @ (LibraryError::DiskFull { .. } | LibraryError::Closing)) => return Err(error),
        Err(error) => {
            tracing::error!(%id, name, fault, %error, "an original is damaged or missing, and no other device has a good copy");
            pass.add_missing(id);
        }
    }
    Ok(())
}

/// Replaces a stored preview that fails its checksum. A preview that does not exist is left to other workers.
async fn check_preview(
    replication: &Replication,
    pass: &mut Pass,
    id: FileHash,
    size: PreviewSize,
) -> Result<()> {
    let handle = replication.clone();
    let is_damaged = move || {
        let exists = handle.stores().previews.path(&id, size).is_file();
        let is_intact = handle
            .stores()
            .previews
            .get(&id, size)
            .ok()
            .flatten()
            .is_some();
        Ok(exists && !is_intact)
    };
    if replication.tasks().blocking(is_damaged).await?
        && reading::preview(replication, id, size).await.is_ok()
    {
        tracing::warn!(%id, px = size.px(), "repaired a damaged preview");
        pass.repaired += 1;
    }
    Ok(())
}

/// Records at the end of a pass which originals are here. A device that keeps all originals records "all except these".
/// Any other device lists what it holds and what it has lost.
async fn record_present(replication: &Replication, pass: &Pass) -> Result<()> {
    let _held = replication.state.copies_lock.lock().await;
    let all = records::all(replication).await?;
    // A record of "all except these" would replace the records of the files in place, so a device with such files lists
    // its copies too.
    let is_partial = settings::placement(replication) != Placement::All
        || !replication.stores().folders.is_empty();
    let missing: BTreeSet<_> = pass.missing().into_iter().collect();
    let mut present = Vec::new();
    let mut gone = Vec::new();
    for (id, copy_locations) in all {
        if copy_locations.purged {
            continue;
        }
        let is_here = replication.stores().originals.holds(&id) && !missing.contains(&id);
        match (is_partial, is_here) {
            (true, true) => present.push(id),
            // "All except these" covers only blocks and replaces all earlier records, so pending photos are listed.
            (false, true) if copy_locations.added_ms.is_none() => present.push(id),
            (true, false) if copy_locations.held => gone.push(id),
            // A file may have been deleted since it was checked.
            (false, false) => gone.push(id),
            _ => {}
        }
    }
    if is_partial {
        record_missing(replication, pass.height, &gone).await?;
    } else {
        record(replication, 0, pass.height, &gone).await?;
    }
    records::record(replication, &present, &[]).await.map(drop)
}

/// Records in the ledger that this device does not hold these originals after all.
///
/// Each edit has `more: true`, which adds to the device's earlier records. With `from: 0` and `more: false`, the edit
/// would replace those records and say that the device holds all other originals.
async fn record_missing(
    replication: &Replication,
    height: Height,
    missing: &[FileHash],
) -> Result<()> {
    let verified_ms = now_ms();
    for part in missing.chunks(MISSING_PER_EDIT) {
        let edit = LibraryEdit::Verified {
            from: 0,
            height,
            verified_ms,
            missing: part.to_vec(),
            more: true,
        };
        send(replication, vec![edit.encode()]).await?;
    }
    Ok(())
}

/// Records in the ledger that this device holds every original that the blocks from `from` to `height` added, except
/// those in `missing`. A long list takes several edits, and `more` marks each edit that continues the list.
pub(crate) async fn record(
    replication: &Replication,
    from: Height,
    height: Height,
    missing: &[FileHash],
) -> Result<()> {
    let verified_ms = now_ms();
    let mut parts = missing.chunks(MISSING_PER_EDIT);
    let first = parts.next().unwrap_or_default();
    let edit = |missing: &[FileHash], more| {
        LibraryEdit::Verified {
            from,
            height,
            verified_ms,
            missing: missing.to_vec(),
            more,
        }
        .encode()
    };
    let mut edits = vec![edit(first, false)];
    edits.extend(parts.map(|part| edit(part, true)));
    send(replication, edits).await.map(drop)
}
