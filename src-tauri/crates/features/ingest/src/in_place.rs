//! Follows the files that were left in place, and keeps the ledger true about them.
//!
//! A file that has moved is found again. One that is gone is recorded as lost, and its original is downloaded if the
//! household has a copy. One that has changed is imported as a new version, too. A disk that is not connected changes
//! nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use kinfolio_catalog::{FileHash, LibraryEdit, View};
use kinfolio_core::error::Result;
use kinfolio_core::stores::in_place::Presence;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_core::writing::submit::send;
use tokio::time::Instant;

use crate::Ingest;
use crate::import::{self, Request};

/// Files that are looked at and recorded together.
const STEP: usize = 1024;

/// The pause after a round is this many times as long as the round took, within these limits.
const REST_PER_ROUND: u32 = 200;
const REST: (Duration, Duration) = (Duration::from_secs(10), Duration::from_secs(3600));

/// How long a changed file must stay the same before it is imported.
const SETTLE_TIME: Duration = Duration::from_secs(3);

#[derive(Default)]
pub(crate) struct FollowingFiles {
    /// The hashes of the changed files that the last round has seen.
    changed: BTreeSet<FileHash>,
}

/// What to do about some of the originals.
#[derive(Default)]
struct Findings {
    /// The ledger lacks that they are in place.
    present: Vec<FileHash>,
    /// The ledger still says so.
    gone: Vec<FileHash>,
    /// This device has a recorded copy now.
    stored: Vec<FileHash>,
    /// The changed files by their hashes.
    new_versions: BTreeMap<FileHash, PathBuf>,
}

impl Worker<Ingest> for FollowingFiles {
    const ERRORS: Errors<Ingest> = Errors::Log("cannot check the files that were left in place");
    const TRIGGERS: &'static [Trigger] = &[Trigger::InPlace];

    async fn round(&mut self, ingest: &Ingest) -> Result<Next> {
        ingest.tasks().after_first_photos().await;
        let began = Instant::now();
        let here = ingest.clone();
        let ids = ingest.read(move |view| followed(&here, view)).await?;
        if ids.is_empty() {
            return Ok(Next::Change);
        }
        let mut new_versions = BTreeMap::new();
        for step in ids.chunks(STEP) {
            let here = ingest.clone();
            let step = step.to_vec();
            let mut findings = ingest.tasks().blocking(move || look(&here, &step)).await?;
            new_versions.append(&mut findings.new_versions);
            record(ingest, findings).await?;
        }
        let rest = (began.elapsed() * REST_PER_ROUND).clamp(REST.0, REST.1);
        let seen = new_versions.keys().copied().collect();
        let before = std::mem::replace(&mut self.changed, seen);
        new_versions.retain(|id, _| before.contains(id));
        let is_settled = new_versions.len() >= self.changed.len();
        // The first change of a restored device is for a person to make.
        if !new_versions.is_empty() && ingest.may_record() {
            let request = Request {
                paths: new_versions.into_values().collect(),
                in_place: true,
                ..Request::default()
            };
            // What fails here is tried again in the next round.
            import::automatically(ingest, request).await;
        }
        Ok(Next::After(if is_settled { rest } else { SETTLE_TIME }))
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

fn look(ingest: &Ingest, ids: &[FileHash]) -> Result<Findings> {
    let mut presences = BTreeMap::new();
    for &id in ids {
        presences.extend(
            ingest
                .stores()
                .in_place
                .find(id)?
                .map(|presence| (id, presence)),
        );
    }
    // Finding may have taken long, so the catalogue is read afterwards.
    let view = ingest.projection().view();
    let mut findings = Findings::default();
    for (id, copies) in view.copy_locations(ids, ingest.device())? {
        let Some(presence) = presences.remove(&id).filter(|_| !copies.purged) else {
            continue;
        };
        let new_version = new_version(&view, id, &presence)?;
        let may_return = matches!(presence, Presence::Here | Presence::Away);
        if ingest.stores().originals.holds(&id) {
            if !copies.held {
                ingest.copies().suspects.here(id);
            } else if new_version.is_none() && presence != Presence::Away {
                findings.stored.push(id);
            }
        } else if may_return {
            findings.present.extend((!copies.in_place).then_some(id));
        } else {
            findings.gone.extend(copies.in_place.then_some(id));
            if copies.held_elsewhere {
                ingest.copies().suspects.here(id);
            }
        }
        findings.new_versions.extend(new_version);
    }
    Ok(findings)
}

/// The file that has taken the place of an original, unless the library knows it or nobody wants the photo.
fn new_version(
    view: &View,
    earlier: FileHash,
    presence: &Presence,
) -> Result<Option<(FileHash, PathBuf)>> {
    let Presence::Changed(path, id) = presence else {
        return Ok(None);
    };
    let is_wanted = view.photo(&earlier)?.is_some_and(|photo| !photo.trashed);
    Ok((is_wanted && !view.contains(id)?).then(|| (*id, path.clone())))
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
    if !edits.is_empty() && ingest.may_record() {
        send(ingest, edits).await?;
    }
    let here = ingest.clone();
    ingest
        .tasks()
        .blocking(move || here.stores().in_place.forget(findings.stored))
        .await
}
