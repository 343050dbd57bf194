//! Two workers that prepare the numbers of the household's status: `Counting` counts how many originals each device and
//! backup holds, and `Measuring` measures the free space on the library's disk.
//!
//! A count reads the record of every original, which is too slow for a request in a large library. So requests read the
//! last [`CopyCounts`] from `Copies::counts`. An old count must not call new photos safe, for example right after a
//! card was imported. [`refresh`] prevents that.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_catalog::{FileHash, Placement, Revision, View};
use kinfolio_node::DeviceId;
use tokio::time::{Instant, sleep};

use crate::Core;
use crate::backup_name::address_of;
use crate::copies::safety::{
    Absent, Copies, CopyHolders, FoldersInPlace, Recent, Safety, SafetyCounter, SafetyCounts,
    SharedDisk, Sightings,
};
use crate::error::{IoContext, Result};
use crate::household::settings;
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};

/// Time between measurements of the free disk space.
const MEASURE_EVERY: Duration = Duration::from_secs(10);

/// With fewer free bytes than this, the disk counts as full. The ledger, the catalogue and the index need that much for
/// their smallest write.
const FREE_BYTES_MIN: u64 = 1 << 20;

/// Minimum pause between two counts.
const PAUSE_MIN: Duration = Duration::from_secs(1);

/// The pause after a count is this many times as long as the count took. So while photos arrive,
/// counting uses at most a twentieth of one core.
const PAUSE_FACTOR: u32 = 20;

/// The longest time between two rounds of `Counting`. A disk or device becomes overdue by the passing of time alone,
/// which triggers no round.
const OVERDUE_EVERY: Duration = Duration::from_secs(600);

/// How long a request waits for the first count.
const FIRST_WAIT_MAX: Duration = Duration::from_millis(300);

/// [`refresh`] counts again only if the last count took less than this.
const QUICK_COUNT_MAX: Duration = Duration::from_millis(50);

/// How many waiting originals are read to estimate since when photos have waited for a second copy. Originals are
/// visited in the order of their hashes, so the first ones are a random sample.
const WAITING_SAMPLE: usize = 50;

/// The result of one count: how many originals each device and backup is known to hold.
#[derive(Clone, Debug, Default)]
pub struct CopyCounts {
    /// The counts for each device.
    devices: BTreeMap<DeviceId, Held>,
    /// The name of the current backup, and its counts.
    backup: Option<(String, BackupCounts)>,
    /// The counts for each of the disks that are rotated at the backup's address, by the disk's name in the ledger.
    pub disks: BTreeMap<String, OnDisk>,
    /// The devices and backups whose copies no longer count, because they were not seen for too long.
    pub overdue: Vec<Overdue>,
    /// When the oldest photo that depends on a single copy was added, in Unix milliseconds. This is estimated from a
    /// sample.
    pub unsafe_since_ms: Option<i64>,
    /// When the oldest photo that the backup lacks was added, estimated in the same way.
    pub not_backed_up_since_ms: Option<i64>,
    /// Why the backup's folder is no second copy of some folder in place of this device, if it is not.
    pub shared_disk: Option<SharedDisk>,
    /// The time of the newest verification of a copy on each device and in each backup.
    pub(crate) verified: Sightings,
    /// The number of originals that have neither a copy nor a file in place.
    lost: u64,
    /// The number of originals that are lost, or exist only as files in place.
    without_copy: u64,
    pub(crate) safety: SafetyCounts,
    /// The number of files outside the trash. `safety` counts whole photos instead, and a photo can have several files.
    files: u64,
    /// The state of the library that was counted.
    inputs: CountInputs,
    /// How long the count took.
    took: Duration,
}

/// Everything that a count depends on. While these inputs stay the same, the originals are not counted again.
#[derive(Clone, Debug, Default, PartialEq)]
struct CountInputs {
    revision: Revision,
    /// The backup's name in the ledger.
    backup: Option<String>,
    /// Whether the backup's folder is on this device's disk.
    is_on_own_disk: Option<bool>,
    leaves_out_history: bool,
    archive_revision: u64,
    /// On a restored device, the number of downloaded originals. Such a device does not record its copies in the
    /// catalogue yet, so `revision` does not change with a download.
    downloaded: u64,
    recent: Recent,
    /// The revision of the folders in place.
    in_place: u64,
}

/// The originals on one backup disk.
#[derive(Clone, Copy, Debug, Default)]
pub struct OnDisk {
    /// The number of originals on the disk.
    pub originals: u64,
    /// The number of originals that are neither on a device nor on another disk.
    pub sole: u64,
    /// The time of the latest verification in Unix milliseconds, and the original that was verified then.
    pub last_verified: Option<(i64, FileHash)>,
}

/// A device or backup that was not seen for too long, so that its copies make no photo safe.
#[derive(Clone, Debug)]
pub struct Overdue {
    /// The device or backup, and when it was last seen.
    pub absent: Absent,
    /// The number of its originals outside the trash that are not safe without it.
    pub unsafe_originals: u64,
}

/// Number of originals on one device.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Held {
    /// The number of originals of which the device has a copy.
    pub originals: u64,
    /// The number of originals that are neither on another device nor in the backup. The device's files in place are
    /// included.
    pub sole: u64,
    /// The number of the device's copies for which exactly one other copy exists.
    pub paired: u64,
}

/// How many of the originals a backup is known to hold, and how many not.
#[derive(Clone, Copy, Debug, Default)]
pub struct BackupCounts {
    /// The number of originals that the ledger records as stored in this backup.
    pub stored: u64,
    /// The number of all other originals.
    pub waiting: u64,
}

impl CopyCounts {
    /// Counts all originals by their records in the catalogue, without looking at any file. `empty` has the members and
    /// the backup, each with zero counts.
    fn of(view: &View, holders: &CopyHolders, empty: &Self, here: DeviceId) -> Result<Self> {
        let mut counts = empty.clone();
        let mut safety = SafetyCounter::default();
        let folders = FoldersInPlace::of(holders, view)?;
        counts.shared_disk = folders.shared_disk();
        let (mut at_risk, mut not_backed_up) = (Vec::new(), Vec::new());
        holders.visit(view, |original, copies| {
            let is_backed_up = folders.is_backed_up(holders, &original.id, &copies);
            safety.add(original, &copies, here, is_backed_up);
            counts.files += u64::from(!original.is_trashed);
            for absent in holders.overdue(&copies) {
                let is_unsafe = !original.is_trashed && copies.safety != Safety::Safe;
                counts.add_overdue(absent, is_unsafe);
            }
            let is_at_risk = copies.safety == Safety::OneCopy && !is_backed_up;
            for (sample, waits) in [
                (&mut at_risk, is_at_risk),
                (&mut not_backed_up, copies.backups.is_empty()),
            ] {
                if waits && !original.is_trashed && sample.len() < WAITING_SAMPLE {
                    sample.push(original.id);
                }
            }
            counts.add(original.id, copies);
        })?;
        counts.unsafe_since_ms = first_arrival(view, &at_risk)?;
        counts.not_backed_up_since_ms = first_arrival(view, &not_backed_up)?;
        counts.safety = safety.finish();
        Ok(counts)
    }

    /// Adds one original to the entry of an overdue device or backup.
    fn add_overdue(&mut self, absent: Absent, is_unsafe: bool) {
        let mut known = self.overdue.iter_mut();
        match known.find(|overdue| overdue.absent.place == absent.place) {
            Some(known) => {
                known.absent.seen_ms = known.absent.seen_ms.max(absent.seen_ms);
                known.unsafe_originals += u64::from(is_unsafe);
            }
            None => self.overdue.push(Overdue {
                absent,
                unsafe_originals: is_unsafe.into(),
            }),
        }
    }

    /// Adds the copies of one original to all counters except `safety`.
    fn add(&mut self, id: FileHash, copies: Copies) {
        self.verified.add(
            copies.devices.iter().map(|(device, ms)| (device, ms)),
            copies.backups.iter().map(|(name, ms)| (name, ms)),
        );
        self.lost += u64::from(copies.safety == Safety::Lost);
        self.without_copy += u64::from(copies.count() == 0);
        // A file in place is no copy, but a photo that has nothing else is lost with that device.
        for device in &copies.in_place {
            self.devices.entry(*device).or_default().sole += u64::from(copies.count() == 0);
        }
        for (device, _) in &copies.devices {
            let held = self.devices.entry(*device).or_default();
            held.originals += 1;
            held.sole += u64::from(copies.count() == 1);
            held.paired += u64::from(copies.count() == 2);
        }
        match &mut self.backup {
            Some((name, backup)) if copies.in_backup(name).is_some() => backup.stored += 1,
            Some((_, backup)) => backup.waiting += 1,
            None => {}
        }
        let is_sole = copies.devices.is_empty() && copies.backups.len() == 1;
        for (name, verified_ms) in copies.backups {
            let disk = self.disks.entry(name).or_default();
            disk.originals += 1;
            disk.sole += u64::from(is_sole);
            disk.last_verified = disk.last_verified.max(Some((verified_ms, id)));
        }
    }

    /// Adjusts the counts for the files that were added after the count, which are assumed to have one copy and no
    /// backup. `files` and `trashed` are the current numbers of files outside and inside the trash.
    fn add_newer(&mut self, files: u64, trashed: u64) {
        self.safety.one_copy += files.saturating_sub(self.files);
        self.files = self.files.max(files);
        if let Some((_, backup)) = &mut self.backup {
            backup.waiting = backup
                .waiting
                .max((files + trashed).saturating_sub(backup.stored));
        }
    }

    /// The counts for a device. `None` if the device was not a member at the time of the count.
    pub fn on(&self, device: DeviceId) -> Option<Held> {
        self.devices.get(&device).copied()
    }

    /// The number of originals that have neither a copy nor a file in place anywhere in the household.
    pub fn lost(&self) -> u64 {
        self.lost
    }

    /// The number of originals that are lost, or only in place.
    pub fn without_copy(&self) -> u64 {
        self.without_copy
    }

    /// The counts for the backup with this address. `None` if another backup was counted.
    pub fn backup(&self, address: &str) -> Option<BackupCounts> {
        let counted = self.backup.as_ref();
        counted.and_then(|(backup, count)| (backup == address).then_some(*count))
    }
}

/// When the oldest of these photos was added. A photo without a known time counts as very old, so that the warning
/// about it is not postponed for ever.
fn first_arrival(view: &View, ids: &[FileHash]) -> Result<Option<i64>> {
    let photos = view.photos(ids)?;
    Ok(photos
        .iter()
        .map(|photo| photo.arrived_ms.unwrap_or(0))
        .min())
}

/// Waits a short time for the first count of the originals and the first search for missing ones.
pub async fn wait_for_first(core: &Core) {
    // Neither begins before a new device has caught up.
    if core.projection().catching_up.is_under_way() {
        return;
    }
    core.tasks().start_background_work();
    let mut counts = core.copies().counts.subscribe();
    let mut downloads = core.copies().downloads.subscribe();
    let downloads_all = settings::placement(core) == Placement::All;
    let both_known = async {
        let _ = counts.wait_for(Option::is_some).await;
        if downloads_all {
            let _ = downloads
                .wait_for(|downloads| downloads.missing.is_some())
                .await;
        }
    };
    // After a timeout, the status says that the counts are not known yet.
    let _ = tokio::time::timeout(FIRST_WAIT_MAX, both_known).await;
}

/// Makes sure that the counts do not call a photo safe that was added after them. A small library is counted again. In
/// a large library, the new photos are assumed to have one copy until the next count.
pub async fn refresh(core: &Core) -> Result<()> {
    let core = &core.showing_hidden(true);
    let took = core
        .copies()
        .counts
        .borrow()
        .as_ref()
        .map(|counts| counts.took);
    if took.is_some_and(|took| took < QUICK_COUNT_MAX) {
        return count(core).await.map(drop);
    }
    let (files, trashed) = core
        .read(|view| Ok((view.count()?, view.count_trashed()?)))
        .await?;
    core.copies().counts.send_modify(|counts| {
        if let Some(counts) = counts {
            counts.add_newer(files, trashed);
        }
    });
    Ok(())
}

/// The worker that measures the free space on the library's disk and reports it to the node.
pub(crate) struct Measuring;

impl Worker for Measuring {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot measure the free disk space");
    const NEEDS_WHOLE_CATALOG: bool = false;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let root = core.layout().root().to_path_buf();
        // A disconnected disk may not answer for a long time.
        let measured = tokio::task::spawn_blocking(move || {
            fs4::available_space(&root).doing("measure", &root)
        });
        let free_bytes = measured.await??;
        let full = free_bytes < FREE_BYTES_MIN || core.projection().is_out_of_room();
        core.node().set_disk_space(free_bytes, full).await;
        Ok(Next::After(MEASURE_EVERY))
    }
}

/// The worker that counts the originals again whenever their copies may have changed.
pub(crate) struct Counting;

impl Worker for Counting {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot count the originals");
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Catalog,
        Trigger::BackupDisk,
        Trigger::Household,
        Trigger::FolderInPlace,
    ];

    async fn round(&mut self, core: &Core) -> Result<Next> {
        core.tasks().after_first_photos().await;
        if let Some(took) = count(core).await? {
            sleep(PAUSE_MIN.max(took * PAUSE_FACTOR)).await;
        }
        // Downloads to a restored device change nothing in the catalogue and so trigger no round. Poll for them.
        Ok(if core.node().is_restored() {
            Next::Within(MEASURE_EVERY)
        } else {
            Next::Within(OVERDUE_EVERY)
        })
    }
}

/// Counts the originals, stores the result in `Copies::counts`, and returns how long that took. Returns `None` without
/// counting if the last count is still current.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn count(core: &Core) -> Result<Option<Duration>> {
    let name = core.copies().known_backup.name();
    let address = core
        .copies()
        .known_backup
        .address_in_ledger()
        .unwrap_or_default();
    let downloaded = if core.node().is_restored() {
        core.copies().downloads.borrow().here
    } else {
        0
    };
    let revision = core.projection().view().revision();
    let known_backup = &*core.copies().known_backup;
    let mut holders = CopyHolders::of(core);
    let inputs = CountInputs {
        revision,
        backup: name.clone(),
        is_on_own_disk: known_backup.is_on_own_disk(&address),
        leaves_out_history: name
            .as_ref()
            .is_some_and(|name| known_backup.leaves_out_history(name)),
        archive_revision: known_backup.archive_revision(),
        downloaded,
        recent: holders.recent(),
        in_place: core.stores().folders.revision(),
    };
    let last_counts = &core.copies().counts;
    let is_current = last_counts
        .borrow()
        .as_ref()
        .is_some_and(|counts| counts.inputs == inputs);
    if is_current {
        return Ok(None);
    }
    let status = core.node().status();
    let counted = core.read(move |view| {
        let began = Instant::now();
        let empty = CopyCounts {
            inputs,
            devices: status
                .members
                .iter()
                .map(|member| (member.id, Held::default()))
                .collect(),
            backup: name.map(|name| (name, BackupCounts::default())),
            ..CopyCounts::default()
        };
        let mut counts = CopyCounts::of(view, &holders, &empty, status.device.id)?;
        // The records may show that another device has recently verified a copy in a location that seemed overdue here.
        // The location then counts again, so the count is repeated.
        holders.add_sightings(&counts.verified);
        if !counts.overdue.is_empty() && holders.recent() != empty.inputs.recent {
            counts = CopyCounts::of(view, &holders, &empty, status.device.id)?;
        }
        counts.inputs.recent = holders.recent();
        // Only the disks at the current address are listed, and a cloud has no disks.
        counts
            .disks
            .retain(|name, _| address.starts_with("file:") && address_of(name) == address);
        counts.took = began.elapsed();
        Ok(counts)
    });
    let counts = counted.await?;
    let took = counts.took;
    core.copies().counts.send_modify(|known| {
        // A count that began later may have ended first.
        if known
            .as_ref()
            .is_none_or(|known| known.inputs.revision <= counts.inputs.revision)
        {
            *known = Some(counts);
        }
    });
    Ok(Some(took))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_newer_files_make_a_safe_library_of_live_photos_unsafe() {
        let mut counts = CopyCounts {
            files: 6,
            safety: SafetyCounts {
                safe: 3,
                ..SafetyCounts::default()
            },
            ..CopyCounts::default()
        };
        for (files, one_copy) in [(6, 0), (7, 1), (7, 1)] {
            counts.add_newer(files, 0);
            assert_eq!(counts.safety.one_copy, one_copy, "{files}");
        }
    }
}
