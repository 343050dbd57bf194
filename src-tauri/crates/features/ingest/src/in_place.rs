//! A worker that follows the files that were left in place, and keeps the ledger true about them.
//!
//! People go on editing, moving and deleting these files. `core/stores/in_place.rs` finds out where the files are, and
//! each round of [`FollowingFiles`] acts on the result:
//!
//! 1. It waits until a change has settled, because programs save in several steps.
//! 2. It records the new folders and names of moved files ([`moves`]).
//! 3. It imports changed files, usually as new versions of their photos ([`successors`]).
//! 4. It decides whether the files that are still absent were deleted, or have moved with their folder ([`absences`]).
//! 5. It tells the ledger about deleted files, and gets their originals back from a copy ([`deleted`]).
//!
//! A disk that is not connected changes nothing.
//!
//! A file in place does not count as a copy, so a phone that has the same photo sends it until the household has a
//! copy.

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

/// The most files in one edit.
const STEP: usize = 1024;

/// The pause after a round is this many times as long as a quiet round took, from [`REST_MIN`] to [`REST_MAX`].
const REST_PER_ROUND: u32 = 1200;
const REST_MIN: Duration = Duration::from_secs(10);
const REST_MAX: Duration = Duration::from_secs(3600);

/// How long a round hashes files whose times have changed, before it attends to the rest.
const HASHING_TIME: Duration = Duration::from_secs(10);

/// How long a file must stay changed or missing before that counts. Programs save in several steps.
const SETTLE_TIME: Duration = Duration::from_secs(3);

/// How long a changed file whose end is missing may still be written, before the change counts.
const WRITING_TIME_MAX: Duration = Duration::from_secs(60);

/// A file whose end has been missing for this long is passed to the import, which reports it as damaged.
const ABANDONED_TIME: Duration = Duration::from_mins(15);

/// If this many files disappear from a folder, they count as deleted only after [`MANY_FILES_SETTLE_TIME`] without a
/// further disappearance. A file manager may be moving the whole folder, and be busy with a large video.
const MANY_FILES: usize = 5;
const MANY_FILES_SETTLE_TIME: Duration = Duration::from_secs(15);

#[derive(Default)]
pub(crate) struct FollowingFiles {
    /// For each absent file: what the last round has found at its path, and since when that has been there.
    absent: HashMap<(FileHash, PathBuf), (Instead, Instant)>,
    /// The absent originals that were already searched for as moved and changed files. Each is searched for once.
    untraced: BTreeSet<FileHash>,
    /// How long the last round without any change took. The pause between rounds depends on it.
    quiet_round: Duration,
}

/// The absent files of one round.
struct SettledAbsences {
    /// The absences that have stayed the same for long enough to act on them.
    absences: Vec<Absence>,
    /// The folders from which files are still disappearing.
    changing: BTreeSet<FolderId>,
    /// Whether all absences have settled, and no folder is changing.
    is_all_settled: bool,
    /// Whether the absences differ from those of the round before.
    has_changed: bool,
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
        let started_at = Instant::now();
        let here = ingest.clone();
        let (absences, is_hashing) = ingest.tasks().blocking(move || survey_files(&here)).await?;
        record_present(ingest).await?;
        let settled = self.settle(ingest, absences).await?;
        let mut paths = moves::record(ingest).await?;
        paths.extend(self.changed_files(ingest, &settled.absences).await?);
        // Only a quiet round is measured, because hashing changed files takes far longer than the usual round.
        if !settled.has_changed && !is_hashing && paths.is_empty() {
            self.quiet_round = started_at.elapsed();
        }
        // Background work must not make the first change of a restored device. A person has to decide that.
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
        let SettledAbsences {
            absences,
            changing,
            is_all_settled,
            ..
        } = settled;
        let decide = move |view: &View| {
            let awaited = absences::decide_and_mark(&here, view, absences, &changing)?;
            deleted_files::forget_returned(&here)?;
            Ok(awaited)
        };
        let awaited = ingest.read(decide).await?;
        deleted::follow_up(ingest, awaited).await?;
        Ok(if is_all_settled && !is_hashing {
            Next::Within((self.quiet_round * REST_PER_ROUND).clamp(REST_MIN, REST_MAX))
        } else {
            Next::After(SETTLE_TIME)
        })
    }
}

impl FollowingFiles {
    /// Updates how long each absence has lasted, and returns those that have stayed the same for long enough.
    async fn settle(&mut self, ingest: &Ingest, absences: Vec<Absence>) -> Result<SettledAbsences> {
        let before = std::mem::take(&mut self.absent);
        let mut aged = Vec::new();
        let mut disappearances = BTreeMap::<FolderId, Vec<Duration>>::new();
        let mut has_changed = before.len() != absences.len();
        for absence in absences {
            let key = (absence.file.id, absence.file.path.clone());
            let known = before.get(&key).filter(|(was, _)| *was == absence.instead);
            has_changed |= known.is_none();
            let since = known.map_or_else(Instant::now, |(_, since)| *since);
            self.absent.insert(key, (absence.instead, since));
            if absence.instead == Instead::Nothing && absence.file.mark() == Mark::Listed {
                disappearances
                    .entry(absence.file.folder())
                    .or_default()
                    .push(since.elapsed());
            }
            aged.push((absence, since.elapsed()));
        }
        let ids = HashSet::<_>::from_iter(self.absent.keys().map(|(id, _)| id));
        self.untraced.retain(|id| ids.contains(id));
        // A folder is changing while its latest disappearance is recent.
        disappearances.retain(|_, ages| {
            let time = if ages.len() < MANY_FILES {
                SETTLE_TIME
            } else {
                MANY_FILES_SETTLE_TIME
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
                        arriving::inspect_content(&path, &path)
                            .is_ok_and(|file| file != Arrival::Incomplete)
                    };
                    in_place.unless_hanging(&absence.file, look) == Some(true)
                }
                _ => true,
            });
            Ok(SettledAbsences {
                is_all_settled: aged.len() == all && disappearances.is_empty(),
                absences: aged.into_iter().map(|(absence, _)| absence).collect(),
                changing: disappearances.into_keys().collect(),
                has_changed,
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
        // Encrypted files are listed as damaged first, so that the later steps see them as such.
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

/// Looks at all files in place, and searches for those that are gone. Returns the absences, and whether work is left
/// for the next round: files to hash, or a search that could not run. It blocks.
fn survey_files(ingest: &Ingest) -> Result<(Vec<Absence>, bool)> {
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

/// Brings the watched folders and the ledger up to date after a person has answered "Where is this folder now?". A
/// short command has no workers that would do that.
///
/// # Errors
/// The list of watched folders or the ledger cannot be written.
pub async fn record_answer(ingest: &Ingest) -> Result<()> {
    folders::publish(ingest).await?;
    record_present(ingest).await?;
    deleted::follow_up(ingest, HashSet::new()).await
}

/// Tells the ledger about files that are in place here but not recorded so, such as a deleted file that is back.
async fn record_present(ingest: &Ingest) -> Result<()> {
    let here = ingest.clone();
    let present = ingest.read(move |view| unrecorded(&here, view)).await?;
    for step in present.chunks(STEP).filter(|_| ingest.may_record()) {
        send(ingest, LibraryEdit::left_in_place(step).into()).await?;
    }
    Ok(())
}

/// The originals that are in place on this device, although the ledger does not say so. It blocks.
fn unrecorded(ingest: &Ingest, view: &View) -> Result<Vec<FileHash>> {
    let stores = ingest.stores();
    let recorded = HashSet::<_>::from_iter(view.in_place(ingest.device())?);
    let mut present = Vec::new();
    for id in stores.in_place.ids() {
        if stores.originals.holds(&id) {
            // The library has its own copy. If the ledger lacks that, the check of suspect copies records it.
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
