//! Follows the folders and files that were left in place, and keeps the ledger true about them.
//!
//! `core/stores/in_place.rs` finds out where they are. This module acts on that. A file that has changed is imported,
//! usually as a new version of its photo. What it means that files are gone is decided in [`absences`]. A disk that is
//! not connected changes nothing.
//!
//! A file in place is no copy, so a phone that has the same photo sends it until the household has one. Devices with a
//! release before 0.3 call such a photo lost until then.

mod absences;
mod deleted;
pub(crate) mod folders;
mod moves;
mod successors;

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::path::PathBuf;
use std::time::Duration;

use kinfolio_catalog::{FileHash, FolderId, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::{Absence, Instead, Mark};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use tokio::sync::watch;
use tokio::time::Instant;

use crate::import::{self, Request};
use crate::{Ingest, deleted_files, folder_records};

/// Files that are recorded together.
const STEP: usize = 1024;

/// The pause after a round is this many times as long as looking at the files took, within these limits.
const REST_PER_ROUND: u32 = 1200;
const REST: (Duration, Duration) = (Duration::from_secs(10), Duration::from_secs(3600));

/// How long a round hashes files whose times have changed, before it attends to the rest.
const HASHING_TIME: Duration = Duration::from_secs(10);

/// How long a file must stay changed or missing before that counts. Programs save in several steps.
const SETTLE_TIME: Duration = Duration::from_secs(3);

/// The same for a file whose end is missing.
const WRITING_TIME_MAX: Duration = Duration::from_secs(60);

/// A file whose end has been missing for this long is damaged.
const ABANDONED_TIME: Duration = Duration::from_mins(15);

/// If this many files go from a folder, it must stay as it is for this long before they count as deleted. A file
/// manager may be moving the whole folder, and be busy with a large video.
const MANY: (usize, Duration) = (5, Duration::from_secs(15));

#[derive(Default)]
pub(crate) struct FollowingFiles {
    /// What the last round has found at the paths of absent files, and since when.
    absent: HashMap<(FileHash, PathBuf), (Instead, Instant)>,
    /// The absent originals for which no moved and changed file was found.
    untraced: BTreeSet<FileHash>,
    /// How long the last round without any change took.
    quiet_round: Duration,
}

/// The absent files of one round.
struct Settled {
    /// Those that have stayed the same for long enough.
    absences: Vec<Absence>,
    /// The folders from which files are still going.
    changing: BTreeSet<FolderId>,
    /// Whether nothing else is absent, and no folder is changing.
    is_all: bool,
    /// Whether they are other files than in the round before.
    has_news: bool,
}

impl Worker<Ingest> for FollowingFiles {
    const WORK: Work = Work::Essential;
    const IS_BULK: bool = true;
    const ERRORS: Errors<Ingest> = Errors::Log("cannot check the files that were left in place");
    const COLLECT: Duration = Duration::from_secs(1);

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.stores().in_place.file_news())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        ingest.tasks().after_first_photos().await;
        let here = ingest.clone();
        ingest
            .read(move |view| folder_records::repair_list(&here, view))
            .await?;
        if ingest.stores().in_place.is_empty() {
            return Ok(Next::Change);
        }
        let began = Instant::now();
        let here = ingest.clone();
        let (absences, is_hashing) = ingest.tasks().blocking(move || look(&here)).await?;
        record_present(ingest).await?;
        let settled = self.settle(ingest, absences).await?;
        let mut paths = moves::record(ingest).await?;
        paths.extend(self.changed_files(ingest, &settled.absences).await?);
        // Hashing changed files takes far longer than the usual round.
        if !settled.has_news && !is_hashing && paths.is_empty() {
            self.quiet_round = began.elapsed();
        }
        // The first change of a restored device is for a person to make.
        if !paths.is_empty() && ingest.may_record() {
            let request = Request {
                paths: paths.into_iter().collect(),
                in_place: true,
                ..Request::default()
            };
            // What fails here is tried again in the next round.
            import::automatically(ingest, request).await;
        }
        let here = ingest.clone();
        let Settled {
            absences,
            changing,
            is_all,
            ..
        } = settled;
        let decide = move |view: &View| {
            let awaited = absences::settle(&here, view, absences, &changing)?;
            deleted_files::forget_returned(&here)?;
            Ok(awaited)
        };
        let awaited = ingest.read(decide).await?;
        deleted::follow_up(ingest, awaited).await?;
        Ok(if is_all && !is_hashing {
            Next::Within((self.quiet_round * REST_PER_ROUND).clamp(REST.0, REST.1))
        } else {
            Next::After(SETTLE_TIME)
        })
    }
}

impl FollowingFiles {
    /// Notes what was found instead of files. Returns what has stayed the same for long enough.
    async fn settle(&mut self, ingest: &Ingest, absences: Vec<Absence>) -> Result<Settled> {
        let before = std::mem::take(&mut self.absent);
        let mut aged = Vec::new();
        let mut going = BTreeMap::<FolderId, Vec<Duration>>::new();
        let mut has_news = before.len() != absences.len();
        for absence in absences {
            let key = (absence.file.id, absence.file.path.clone());
            let known = before.get(&key).filter(|(was, _)| *was == absence.instead);
            has_news |= known.is_none();
            let since = known.map_or_else(Instant::now, |(_, since)| *since);
            self.absent.insert(key, (absence.instead, since));
            if absence.instead == Instead::Nothing && absence.file.mark() == Mark::Listed {
                going
                    .entry(absence.file.folder())
                    .or_default()
                    .push(since.elapsed());
            }
            aged.push((absence, since.elapsed()));
        }
        let ids = HashSet::<_>::from_iter(self.absent.keys().map(|(id, _)| id));
        self.untraced.retain(|id| ids.contains(id));
        going.retain(|_, ages| {
            let time = if ages.len() < MANY.0 {
                SETTLE_TIME
            } else {
                MANY.1
            };
            ages.iter().any(|age| *age < time)
        });
        let in_place = ingest.stores().in_place.clone();
        let settled = move || {
            let all = aged.len();
            aged.retain(|(absence, age)| match absence.instead {
                _ if *age < SETTLE_TIME => false,
                Instead::File(_) if *age < WRITING_TIME_MAX => {
                    let path = absence.file.path.clone();
                    let look = move || {
                        arriving::look_at(&path, &path)
                            .is_ok_and(|file| file != Arrival::Incomplete)
                    };
                    in_place.unless_hanging(&absence.file, look) == Some(true)
                }
                _ => true,
            });
            Ok(Settled {
                is_all: aged.len() == all && going.is_empty(),
                absences: aged.into_iter().map(|(absence, _)| absence).collect(),
                changing: going.into_keys().collect(),
                has_news,
            })
        };
        ingest.tasks().blocking(settled).await
    }

    /// The files to import: those that absent ones have become, and those whose sidecars have changed.
    async fn changed_files(
        &mut self,
        ingest: &Ingest,
        absences: &[Absence],
    ) -> Result<BTreeSet<PathBuf>> {
        let here = ingest.clone();
        let absences = absences.to_vec();
        let mut untraced = std::mem::take(&mut self.untraced);
        let old = self
            .absent
            .iter()
            .filter(|(_, (_, since))| since.elapsed() >= ABANDONED_TIME);
        let abandoned = HashSet::<_>::from_iter(old.map(|((_, path), _)| path.clone()));
        let find = ingest.read(move |view| {
            successors::note_encrypted(&here, &absences);
            let mut paths = successors::with_changed_sidecars(&here, view)?;
            for absence in absences {
                let id = absence.file.id;
                if successors::is_wanted(&here, view, &absence)? {
                    let path = absence.file.path;
                    if abandoned.contains(&path) || !successors::is_incomplete(&path) {
                        paths.insert(path);
                    }
                } else if absence.instead == Instead::Nothing && untraced.insert(id) {
                    paths.extend(successors::moved_and_changed(&here, view, id)?);
                }
            }
            Ok((paths, untraced))
        });
        let paths;
        (paths, self.untraced) = find.await?;
        Ok(paths)
    }
}

/// Looks at all files, and for those that are gone. Returns the absent ones, and whether some are still to be hashed.
fn look(ingest: &Ingest) -> Result<(Vec<Absence>, bool)> {
    let in_place = &ingest.stores().in_place;
    in_place.locate_all()?;
    in_place.list_older_copies()?;
    let survey = in_place.survey()?;
    let is_hashing = in_place.check(&survey, HASHING_TIME)?;
    if !in_place.search(&survey)? {
        return Ok((Vec::new(), true));
    }
    Ok((in_place.absences(&survey)?, is_hashing))
}

/// Brings the watched folders and the ledger up to date after a person's answer. A short command has no workers that
/// would do that.
///
/// # Errors
/// One of them cannot be written.
pub async fn record_answer(ingest: &Ingest) -> Result<()> {
    folders::publish(ingest).await?;
    record_present(ingest).await?;
    deleted::follow_up(ingest, HashSet::new()).await
}

async fn record_present(ingest: &Ingest) -> Result<()> {
    let here = ingest.clone();
    let present = ingest.read(move |view| unrecorded(&here, view)).await?;
    for step in present.chunks(STEP).filter(|_| ingest.may_record()) {
        send(ingest, LibraryEdit::left_in_place(step).into()).await?;
    }
    Ok(())
}

/// The originals of which the ledger lacks that they are in place. It blocks.
fn unrecorded(ingest: &Ingest, view: &View) -> Result<Vec<FileHash>> {
    let stores = ingest.stores();
    let recorded = HashSet::<_>::from_iter(view.in_place(ingest.device())?);
    let mut present = Vec::new();
    for id in stores.in_place.ids() {
        if stores.originals.holds(&id) {
            // The check records that this device has a copy.
            if view.contains_unpurged(&id)? && view.holders(&id, &[ingest.device()])?.is_empty() {
                ingest.copies().suspects.here(id);
            }
        } else if !recorded.contains(&id)
            && stores.in_place.is_there(&id)
            && view.contains_unpurged(&id)?
        {
            present.push(id);
        }
    }
    Ok(present)
}
