//! Counts how many originals each device and the backup hold, and measures the free disk space
//! here. This runs in the background, so that requests for the household's status do not wait for
//! it.

use std::collections::BTreeMap;
use std::time::Duration;

use kinfolio_catalog::{FileHash, Placement, Revision, View};
use kinfolio_node::DeviceId;
use tokio::time::{Instant, sleep};

use crate::Core;
use crate::backup_name::address_of;
use crate::copies::safety::{
    Absent, Copies, CopyHolders, FoldersInPlace, Recent, Safety, SafetyCounter, SafetyCounts,
    Sightings,
};
use crate::error::{IoContext, Result};
use crate::household::settings;
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};

/// Time between measurements of the free disk space.
const MEASURE_EVERY: Duration = Duration::from_secs(10);

/// With less free space than this, in bytes, nothing works: the ledger, the catalogue and the index
/// need it for the smallest step.
const ROOM_MIN: u64 = 1 << 20;

/// Minimum pause between two counts.
const REST_MIN: Duration = Duration::from_secs(1);

/// The pause after a count is this many times as long as the count took. So while photos arrive,
/// counting uses at most a twentieth of one core.
const REST_PER_COUNT: u32 = 20;

/// Time between looks at whether a disk or device has not been seen for too long by now.
const OVERDUE_EVERY: Duration = Duration::from_secs(600);

/// How long a request waits for the first count.
const FIRST_WAIT_MAX: Duration = Duration::from_millis(300);

/// A request waits for a new count if the last one took less than this.
const QUICK: Duration = Duration::from_millis(50);

/// The records of this many originals are read to tell since when they wait for a copy. The originals come in the order
/// of their hashes, so these are a random sample.
const WAITING_SAMPLE: usize = 50;

/// How many originals each place is known to hold.
#[derive(Clone, Debug, Default)]
pub struct CopyCounts {
    /// On each device.
    devices: BTreeMap<DeviceId, Held>,
    /// In the backup with this address.
    backup: Option<(String, BackupCounts)>,
    /// On each of the disks that alternate at the backup's address, by name.
    pub disks: BTreeMap<String, OnDisk>,
    /// The places whose copies no longer count, because they were not seen for too long.
    pub overdue: Vec<Overdue>,
    /// When the oldest of the photos that are at risk was added, in Unix milliseconds.
    pub unsafe_since_ms: Option<i64>,
    /// The same for the photos that the backup lacks.
    pub not_backed_up_since_ms: Option<i64>,
    /// The newest verification of a copy in each place.
    pub(crate) verified: Sightings,
    /// Neither on a device nor in the backup.
    lost: u64,
    /// Those, and the ones that are only in place.
    without_copy: u64,
    pub(crate) safety: SafetyCounts,
    /// The files that `safety` is about. A photo can have several.
    files: u64,
    /// What was counted, and how long that took.
    of: Subject,
    took: Duration,
}

/// Everything that a count depends on.
#[derive(Clone, Debug, Default, PartialEq)]
struct Subject {
    revision: Revision,
    /// The backup's name, and whether it is on this device's disk.
    backup: Option<String>,
    is_on_own_disk: Option<bool>,
    leaves_out_history: bool,
    archive_revision: u64,
    /// On a restored device, the number of downloads.
    downloaded: u64,
    recent: Recent,
    /// The revision of the folders in place.
    in_place: u64,
}

/// The originals on one backup disk.
#[derive(Clone, Copy, Debug, Default)]
pub struct OnDisk {
    /// All of them.
    pub originals: u64,
    /// Those that are neither on a device nor on another disk.
    pub sole: u64,
    /// The one that was verified last, after the time of that in Unix milliseconds.
    pub last_verified: Option<(i64, FileHash)>,
}

/// A place that was not seen for too long.
#[derive(Clone, Debug)]
pub struct Overdue {
    /// The place, and when it was last seen.
    pub absent: Absent,
    /// The number of its originals outside the trash that are not safe without it.
    pub unsafe_originals: u64,
}

/// Number of originals on one device.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Held {
    /// All of them.
    pub originals: u64,
    /// Those that are neither on another device nor in the backup, including files in place.
    pub sole: u64,
    /// Those with exactly one other copy.
    pub paired: u64,
}

/// How many of the originals a backup is known to hold, and how many not.
#[derive(Clone, Copy, Debug, Default)]
pub struct BackupCounts {
    /// Those recorded as stored there.
    pub stored: u64,
    /// Those not recorded as stored there, wherever they are.
    pub waiting: u64,
}

impl CopyCounts {
    /// Counts all originals by their records.
    fn of(view: &View, places: &CopyHolders, empty: &Self, here: DeviceId) -> Result<Self> {
        let mut counts = empty.clone();
        let mut safety = SafetyCounter::default();
        let folders = FoldersInPlace::of(places, view)?;
        let (mut at_risk, mut not_backed_up) = (Vec::new(), Vec::new());
        places.visit(view, |original, copies| {
            let is_backed_up = folders.is_backed_up(places, &original.id, &copies);
            safety.add(original, &copies, here, is_backed_up);
            counts.files += u64::from(!original.is_trashed);
            for absent in places.overdue(&copies) {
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

    fn add_overdue(&mut self, absent: Absent, is_unsafe: bool) {
        let mut known = self.overdue.iter_mut();
        match known.find(|one| one.absent.place == absent.place) {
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

    fn add(&mut self, id: FileHash, copies: Copies) {
        self.verified.add(
            copies.devices.iter().map(|(device, ms)| (device, ms)),
            copies.backups.iter().map(|(name, ms)| (name, ms)),
        );
        self.lost += u64::from(copies.safety == Safety::Lost);
        self.without_copy += u64::from(copies.count() == 0);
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

    /// Takes the files that came after the count to have one copy. The library now has these numbers of files outside
    /// and inside the trash.
    fn add_newer(&mut self, files: u64, trashed: u64) {
        self.safety.one_copy += files.saturating_sub(self.files);
        self.files = self.files.max(files);
        if let Some((_, backup)) = &mut self.backup {
            backup.waiting = backup
                .waiting
                .max((files + trashed).saturating_sub(backup.stored));
        }
    }

    /// The number of originals on a device. `None` if it was not a member when they were counted.
    pub fn on(&self, device: DeviceId) -> Option<Held> {
        self.devices.get(&device).copied()
    }

    /// The number of originals that no place in the household is known to hold any more.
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

/// A photo of which nobody knows when it came counts as very old, so that its warning is not put off for ever.
fn first_arrival(view: &View, ids: &[FileHash]) -> Result<Option<i64>> {
    let photos = view.photos(ids)?;
    Ok(photos
        .iter()
        .map(|photo| photo.arrived_ms.unwrap_or(0))
        .min())
}

/// Waits a short time for the first count of the originals and the first search for missing ones.
pub async fn wait_for_first(core: &Core) {
    core.tasks().start_background_work();
    let mut counts = core.copies().counts.subscribe();
    let mut coming = core.copies().downloads.subscribe();
    let is_looked_for = settings::placement(core) == Placement::All
        && core.projection().verification.borrow().is_none();
    let begun = async {
        let _ = counts.wait_for(Option::is_some).await;
        if is_looked_for {
            let _ = coming.wait_for(|coming| coming.missing.is_some()).await;
        }
    };
    // After a timeout, the status says that the counts are not known yet.
    let _ = tokio::time::timeout(FIRST_WAIT_MAX, begun).await;
}

/// Makes sure that the counts do not reassure anyone about photos that came after them. A small library is counted
/// again. In a large one, these photos have one copy until the next count.
pub async fn refresh(core: &Core) -> Result<()> {
    let core = &core.showing_hidden(true);
    let took = core
        .copies()
        .counts
        .borrow()
        .as_ref()
        .map(|counts| counts.took);
    if took.is_some_and(|took| took < QUICK) {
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

/// Measures the free disk space.
pub(crate) struct Measuring;

impl Worker for Measuring {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot measure the free disk space");
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let root = core.layout().root().to_path_buf();
        // A disconnected disk may not answer for a long time.
        let measured = tokio::task::spawn_blocking(move || {
            fs4::available_space(&root).doing("measure", &root)
        });
        let free_bytes = measured.await??;
        let full = free_bytes < ROOM_MIN || core.projection().is_out_of_room();
        core.node().set_disk_space(free_bytes, full).await;
        Ok(Next::After(MEASURE_EVERY))
    }
}

/// Counts the originals.
pub(crate) struct Counting;

impl Worker for Counting {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot count the originals");
    const TRIGGERS: &'static [Trigger] = &[
        Trigger::Catalogue,
        Trigger::BackupDisk,
        Trigger::Household,
        Trigger::FolderInPlace,
    ];
    const NEEDS_PROOF: bool = false;

    async fn round(&mut self, core: &Core) -> Result<Next> {
        core.tasks().after_first_photos().await;
        if let Some(took) = count(core).await? {
            sleep(REST_MIN.max(took * REST_PER_COUNT)).await;
        }
        // The downloads of a restored device change nothing in the catalogue.
        Ok(if core.node().is_restored() {
            Next::Within(MEASURE_EVERY)
        } else {
            Next::Within(OVERDUE_EVERY)
        })
    }
}

/// Counts the originals if anything has changed. Returns how long that took.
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
    let place = &*core.copies().known_backup;
    let mut places = CopyHolders::of(core);
    let of = Subject {
        revision,
        backup: name.clone(),
        is_on_own_disk: place.is_on_own_disk(&address),
        leaves_out_history: name
            .as_ref()
            .is_some_and(|name| place.leaves_out_history(name)),
        archive_revision: place.archive_revision(),
        downloaded,
        recent: places.recent(),
        in_place: core.stores().in_place.revision(),
    };
    if core
        .copies()
        .counts
        .borrow()
        .as_ref()
        .is_some_and(|counts| counts.of == of)
    {
        return Ok(None);
    }
    let status = core.node().status();
    let counted = core.read(move |view| {
        let began = Instant::now();
        let empty = CopyCounts {
            of,
            devices: status
                .members
                .iter()
                .map(|member| (member.id, Held::default()))
                .collect(),
            backup: name.map(|name| (name, BackupCounts::default())),
            ..CopyCounts::default()
        };
        let mut counts = CopyCounts::of(view, &places, &empty, status.device.id)?;
        // The records may show that another device has seen a place which this one has not.
        places.add_sightings(&counts.verified);
        if !counts.overdue.is_empty() && places.recent() != empty.of.recent {
            counts = CopyCounts::of(view, &places, &empty, status.device.id)?;
        }
        counts.of.recent = places.recent();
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
            .is_none_or(|known| known.of.revision <= counts.of.revision)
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
