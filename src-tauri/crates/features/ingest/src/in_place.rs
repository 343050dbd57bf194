//! Follows the files that were left in place, and keeps the ledger true about them.
//!
//! A file that has moved is found again. One that has changed is imported, usually as a new version of its photo. One
//! that is gone is recorded as lost, and its original is downloaded if the household has a copy and no version has
//! taken its place. A disk that is not connected changes nothing.
//!
//! An overwritten file is no loss if a later version has all its parts. If the other program has dropped a part, such
//! as the video of a motion photo, the earlier version is downloaded, and it is lost if there is no copy. A file in the
//! system's trash counts as deleted. Another disk at the same path is taken for the same one with changed files.
//!
//! A file in place is no copy, so a phone that has the same photo sends it until the household has one. Devices with a
//! release before 0.3 call such a photo lost until then.

mod moves;
mod successors;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use kinfolio_catalog::{FileHash, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::Presence;
use kinfolio_core::tasks::worker::{Errors, Next, Worker};
use kinfolio_core::writing::submit::send;
use kinfolio_ingest_pipeline::arriving::{self, Arrival};
use tokio::sync::watch;
use tokio::time::Instant;

use crate::import::{self, Request};
use crate::{Ingest, deleted_files};

/// Files that are looked at and recorded together.
const STEP: usize = 1024;

/// The pause after a round is this many times as long as looking at the files took, within these limits.
const REST_PER_ROUND: u32 = 600;
const REST: (Duration, Duration) = (Duration::from_secs(10), Duration::from_secs(3600));

/// How long a file must stay changed or missing before that counts. Programs save in several steps.
const SETTLE_TIME: Duration = Duration::from_secs(3);

/// The same for a file whose end is missing.
const WRITING_TIME_MAX: Duration = Duration::from_secs(60);

#[derive(Default)]
pub(crate) struct FollowingFiles {
    /// What the last round has found instead of the missing originals, and since when.
    missing: BTreeMap<FileHash, (Presence, Instant)>,
    /// The missing originals for which no moved and changed file was found.
    untraced: BTreeSet<FileHash>,
    /// How long the last round without any change took.
    quiet_round: Duration,
}

/// What to do about some of the originals.
#[derive(Default)]
struct Findings {
    /// The ledger lacks that they are in place.
    present: Vec<FileHash>,
    /// The ledger still says so.
    gone: Vec<FileHash>,
    /// Somebody has deleted their files.
    deleted: Vec<FileHash>,
    /// This device has a recorded copy now, or another version has taken their place.
    done: Vec<FileHash>,
}

impl Worker<Ingest> for FollowingFiles {
    const ERRORS: Errors<Ingest> = Errors::Log("cannot check the files that were left in place");
    const COLLECT: Duration = Duration::from_secs(1);

    fn own_changes(ingest: &Ingest) -> Option<watch::Receiver<()>> {
        Some(ingest.stores().in_place.news())
    }

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        ingest.tasks().after_first_photos().await;
        let began = Instant::now();
        let here = ingest.clone();
        let ids = ingest.read(move |view| followed(&here, view)).await?;
        if ids.is_empty() {
            return Ok(Next::Change);
        }
        let mut missing = BTreeMap::new();
        for step in ids.chunks(STEP) {
            let here = ingest.clone();
            let step = step.to_vec();
            let (findings, absent) = ingest.tasks().blocking(move || look(&here, &step)).await?;
            missing.extend(absent);
            record(ingest, findings).await?;
        }
        let has_news = missing.keys().ne(self.missing.keys());
        let settled = self.settle(ingest, missing).await?;
        let is_settled = settled.len() == self.missing.len();
        let mut paths = moves::record(ingest).await?;
        paths.extend(self.changed_files(ingest, &settled).await?);
        // Hashing changed files takes far longer than the usual round.
        if !has_news && paths.is_empty() {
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
        for step in settled.chunks(STEP) {
            let here = ingest.clone();
            let step = step.to_vec();
            let findings = ingest.read(move |view| judge(&here, view, step)).await?;
            record(ingest, findings).await?;
        }
        Ok(if is_settled {
            Next::Within((self.quiet_round * REST_PER_ROUND).clamp(REST.0, REST.1))
        } else {
            Next::After(SETTLE_TIME)
        })
    }
}

impl FollowingFiles {
    /// Notes what was found instead of originals. Returns what has stayed the same for long enough.
    async fn settle(
        &mut self,
        ingest: &Ingest,
        missing: BTreeMap<FileHash, Presence>,
    ) -> Result<Vec<(FileHash, Presence)>> {
        let before = std::mem::take(&mut self.missing);
        for (id, presence) in missing {
            let known = before.get(&id).filter(|(was, _)| *was == presence);
            let since = known.map_or_else(Instant::now, |(_, since)| *since);
            self.missing.insert(id, (presence, since));
        }
        self.untraced.retain(|id| self.missing.contains_key(id));
        let missing = self.missing.iter();
        let missing =
            missing.map(|(id, (presence, since))| (*id, presence.clone(), since.elapsed()));
        let mut missing = Vec::from_iter(missing);
        let settled = move || {
            missing.retain(|(_, presence, age)| match presence {
                _ if *age < SETTLE_TIME => false,
                Presence::Changed(path, _) if *age < WRITING_TIME_MAX => {
                    arriving::look_at(path, path).is_ok_and(|file| file != Arrival::Incomplete)
                }
                _ => true,
            });
            let settled = missing.into_iter().map(|(id, presence, _)| (id, presence));
            Ok(settled.collect())
        };
        ingest.tasks().blocking(settled).await
    }

    /// The files to import: those that missing originals have become, and those whose sidecars have changed.
    async fn changed_files(
        &mut self,
        ingest: &Ingest,
        missing: &[(FileHash, Presence)],
    ) -> Result<BTreeSet<PathBuf>> {
        let here = ingest.clone();
        let missing = missing.to_vec();
        let mut untraced = std::mem::take(&mut self.untraced);
        let find = ingest.read(move |view| {
            let mut paths = successors::with_changed_sidecars(&here, view)?;
            for (id, presence) in missing {
                if let Presence::Changed(path, now) = &presence
                    && successors::is_wanted(&here, view, id, path, *now)?
                {
                    paths.insert(path.clone());
                } else if presence == Presence::Gone && untraced.insert(id) {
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

/// The originals that this device or the ledger lists as in place.
fn followed(ingest: &Ingest, view: &View) -> Result<Vec<FileHash>> {
    let in_place = &ingest.stores().in_place;
    for id in view.in_place(ingest.device())? {
        if !in_place.contains(&id)
            && let Some(photo) = view.photo(&id)?
        {
            in_place.expect(id, photo.size);
        }
    }
    in_place.search_again();
    Ok(Vec::from_iter(in_place.ids()))
}

/// Looks for the files of some originals. Returns what to do about those that are there, and the missing ones.
fn look(ingest: &Ingest, ids: &[FileHash]) -> Result<(Findings, Vec<(FileHash, Presence)>)> {
    let mut presences = Vec::new();
    for &id in ids {
        let presence = ingest.stores().in_place.find(id)?;
        presences.extend(presence.map(|presence| (id, presence)));
    }
    // Finding may have taken long, so the catalogue is read afterwards.
    let view = ingest.projection().view();
    let mut findings = Findings::default();
    let mut missing = Vec::new();
    for (id, presence) in presences {
        let is_recorded = view.is_in_place(ingest.device(), &id)?;
        let is_held = ingest.stores().originals.holds(&id);
        let is_there = matches!(presence, Presence::Here | Presence::Away);
        if is_there && is_recorded && !is_held || !view.contains_unpurged(&id)? {
            continue;
        }
        if !is_there {
            missing.push((id, presence));
        } else if !is_held {
            findings.present.push(id);
        } else if view.holders(&id, &[ingest.device()])?.is_empty() {
            ingest.copies().suspects.here(id);
        } else if presence == Presence::Here {
            findings.done.push(id);
        }
    }
    Ok((findings, missing))
}

/// What to do about missing originals, after their changed files were imported.
fn judge(ingest: &Ingest, view: &View, missing: Vec<(FileHash, Presence)>) -> Result<Findings> {
    let mut findings = Findings::default();
    for (id, presence) in missing {
        let copies = view.copy_locations(&[id], ingest.device())?.pop();
        // The import may have brought the file back.
        let is_back = ingest.stores().in_place.find(id)? == Some(Presence::Here);
        let Some((_, copies)) = copies.filter(|(_, copies)| !copies.purged && !is_back) else {
            continue;
        };
        if ingest.stores().originals.holds(&id) {
            let is_awaited = matches!(&presence, Presence::Changed(path, now)
                if successors::is_wanted(ingest, view, id, path, *now)?);
            if !copies.held {
                ingest.copies().suspects.here(id);
            } else if !is_awaited {
                findings.done.push(id);
            }
            continue;
        }
        findings.gone.extend(copies.in_place.then_some(id));
        if let Some(substitute) = view.copies_in_household(&id)?.substitute {
            if view.current(&id)? != id {
                findings.done.push(id);
                continue;
            }
            // The photo depends on an earlier version now.
            if !ingest.stores().originals.can_read(&substitute) {
                ingest.copies().suspects.here(substitute);
            }
        }
        if presence == Presence::Gone {
            findings.deleted.push(id);
        }
        if copies.held_elsewhere {
            ingest.copies().suspects.here(id);
        }
    }
    Ok(findings)
}

async fn record(ingest: &Ingest, findings: Findings) -> Result<()> {
    let mut edits = Vec::new();
    if !findings.present.is_empty() {
        edits.extend(LibraryEdit::left_in_place(&findings.present));
    }
    if !findings.gone.is_empty() {
        tracing::warn!(
            count = findings.gone.len(),
            "files in place were changed or deleted"
        );
        let lost = LibraryEdit::Lost {
            originals: findings.gone,
            bucket: None,
        };
        edits.push(lost.encode());
    }
    if !edits.is_empty() {
        if !ingest.may_record() {
            return Ok(());
        }
        send(ingest, edits).await?;
    } else if findings.deleted.is_empty() && findings.done.is_empty() {
        return Ok(());
    }
    let here = ingest.clone();
    let note = move || {
        deleted_files::note(&here, &findings.deleted, &findings.present)?;
        here.stores().in_place.forget(findings.done)
    };
    ingest.tasks().blocking(note).await
}
