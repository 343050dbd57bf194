//! Lists, applies and discards the changes that the [gate](crate::gate) has held because a link would have shown more.
//!
//! A person can [`answer`] a held change at any time. Otherwise the worker [`Releasing`] applies it once it exposes
//! nothing any more. For example, a caption that was held because of the grandparents' link is applied when that link
//! expires. Only the device that has held a change releases it, so that it is applied once. If that device has left the
//! household, any device does.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use bytes::Bytes;
use kinfolio_catalog::{FileHash, Held, HeldId, LibraryEdit, View};
use kinfolio_environment::now_ms;

use crate::Core;
use crate::error::Result;
use crate::gate::{Cause, Gate, Kind, Share};
use crate::reading::labels::shared_albums;
use crate::tasks::power::Work;
use crate::tasks::worker::{Errors, Next, Trigger, Worker};
use crate::writing::submit::{CommitState, edit_context, send_for};

/// Changes are answered in batches of about this many bytes.
const BATCH_BYTES: usize = 500_000;

/// The held changes that would still have an effect, the oldest first. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn list(view: &View) -> Result<Vec<Held>> {
    let mut all = view.held(|_| true)?;
    all.retain(|held| !held.edits.is_empty());
    Ok(all)
}

/// The files that a held change names.
pub fn files_of(held: &Held) -> impl Iterator<Item = &FileHash> {
    held.edits.iter().flat_map(LibraryEdit::changed_files)
}

/// Whether a held change concerns a hidden photo. A caller who cannot see hidden photos must neither see nor answer
/// such a change.
///
/// # Errors
/// The catalogue cannot be read.
pub fn is_about_hidden(view: &View, held: &Held) -> Result<bool> {
    // An undo or a renamed label may be about any photo.
    let mut is_hidden = held.change.unhides
        || files_of(held).next().is_none() && view.clone().without_hidden().withholds_any()?;
    for id in files_of(held) {
        is_hidden |= view.is_hidden(id)?;
    }
    Ok(is_hidden)
}

/// Applies the held changes that `is_chosen` accepts, or discards them if `applies` is false. Returns their number, and
/// whether the answer is decided or pending.
///
/// # Errors
/// The ledger cannot write.
pub async fn answer(
    core: &Core,
    applies: bool,
    is_chosen: impl Fn(&View, &Held) -> Result<bool> + Send + 'static,
) -> Result<(u64, CommitState)> {
    let core = &core.showing_hidden(true);
    let _alone = core.writing().exclusive().await;
    let choose = move |view: &View| {
        let mut chosen = Vec::new();
        for held in list(view)? {
            if is_chosen(view, &held)? {
                chosen.push(held);
            }
        }
        Ok(chosen)
    };
    let mut chosen = core.read(choose).await?;
    if !applies {
        chosen.iter_mut().for_each(|held| held.edits.clear());
    }
    let state = write(core, &Cause::Person(Share::Yes), &chosen).await?;
    Ok((chosen.len() as u64, state))
}

fn payloads(held: &Held) -> impl Iterator<Item = Bytes> {
    held.edits.iter().map(|edit| edit.encode_on(edit_context()))
}

/// Writes the edits of the held changes. Each change is in the same submission as the record that it is answered, so a
/// crash cannot apply it twice.
async fn write(core: &Core, cause: &Cause, all: &[Held]) -> Result<CommitState> {
    let mut state = CommitState::Committed;
    let mut all = all.iter().peekable();
    while all.peek().is_some() {
        let (mut ids, mut edits, mut bytes) = (Vec::new(), Vec::new(), 0);
        while let Some(held) = all.next_if(|_| bytes < BATCH_BYTES) {
            ids.push(held.change.id);
            edits.extend(payloads(held));
            bytes += held.change.edit.len();
        }
        edits.push(LibraryEdit::Answered(ids).encode_on(edit_context()));
        state = send_for(core, cause, edits).await?.0.settled;
    }
    Ok(state)
}

/// Runs one round of [`Releasing`] after a link has ended, for a process in which that worker does not run. Errors are
/// only logged.
pub async fn release(core: &Core) {
    if let Err(error) = Releasing::default().round(core).await {
        tracing::warn!(%error, "the changes that have waited for a link stay in their list");
    }
}

/// The worker that applies held changes once no link would show more because of them.
#[derive(Default)]
pub struct Releasing {
    /// The shared albums at the last round, each with its search and the number of its valid links.
    links: BTreeMap<String, (Option<String>, usize)>,
    /// The changes that have to wait as long as `links` stays the same. They are not tried again until then.
    waiting: BTreeSet<HeldId>,
}

impl Worker for Releasing {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors = Errors::Log("cannot apply the changes that have waited for a link");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_secs(1);

    async fn round(&mut self, core: &Core) -> Result<Next> {
        let core = &core.showing_hidden(true);
        if !core.may_record() || core.read(|view| Ok(view.count_held()?)).await? == 0 {
            return Ok(Next::Change);
        }
        let _alone = core.writing().exclusive().await;
        let gate = Gate::of(core);
        let mut links = BTreeMap::new();
        let mut ends_ms = Vec::new();
        for (name, album) in shared_albums(gate.view())? {
            let ends = album.links.values().map(|link| link.expires_ms - now_ms());
            let ends = Vec::from_iter(ends.filter(|ms| *ms > 0));
            links.insert(name, (album.search, ends.len()));
            ends_ms.extend(ends);
        }
        if std::mem::replace(&mut self.links, links) != self.links {
            self.waiting.clear();
        }
        let members =
            BTreeSet::from_iter(core.node().status().members.iter().map(|member| member.id));
        let (here, waiting, view) = (core.device(), self.waiting.clone(), gate.view().clone());
        let own = core.tasks().blocking(move || {
            Ok(view.held(|change| {
                !waiting.contains(&change.id)
                    && (change.holder == here || !members.contains(&change.holder))
            })?)
        });
        let (due, waiting) = split_due(&gate, own.await?).await?;
        write(core, &Cause::Unattended(Vec::new()), &due).await?;
        self.waiting.extend(waiting);
        // Wake up when the next link expires, but at least every hour, because the clock that measures pauses stands
        // still while the PC sleeps.
        let pause = ends_ms
            .into_iter()
            .min()
            .map(|ms| ms.min(3_600_000).unsigned_abs());
        Ok(pause.map_or(Next::Change, |ms| Next::Within(Duration::from_millis(ms))))
    }
}

/// Splits held changes into those that expose nothing any more, and the ids of those that have to wait.
async fn split_due(gate: &Gate, all: Vec<Held>) -> Result<(Vec<Held>, Vec<HeldId>)> {
    let shared = shared_albums(gate.view())?;
    let (mut waiting, mut open) = (Vec::new(), Vec::new());
    for held in all {
        let is_for_person = held.change.unhides && !held.edits.is_empty();
        let albums = held.change.albums.iter();
        let linked = Vec::from_iter(albums.filter_map(|name| shared.get(name)));
        // The photo may be missing from such an album only until its new version is analysed.
        let may_return = linked.iter().any(|album| gate.depends_on_findings(album));
        if is_for_person || may_return || !linked.is_empty() && is_out_of_sight(gate.view(), &held)?
        {
            waiting.push(held.change.id);
        } else {
            open.push(held);
        }
    }
    let mut due = Vec::new();
    // Changes that name files are tried together, because the files show which change has exposed a photo. A change
    // without files is tried alone.
    let names_files = |held: &Held| files_of(held).next().is_some();
    for group in Vec::from_iter(open.chunk_by(|held, next| names_files(held) && names_files(next)))
    {
        let edits = Vec::from_iter(group.iter().flat_map(payloads));
        let mut exposed = gate.exposed_by(&edits).await?;
        // The gate itself has hidden these photos, so showing them again is what the change is for.
        exposed.retain(|exposure| exposure.kind != Kind::Unhides);
        let files = BTreeSet::from_iter(exposed.iter().flat_map(|exposure| &exposure.files));
        for held in group {
            if files_of(held).any(|id| files.contains(id))
                || !names_files(held) && !exposed.is_empty()
            {
                waiting.push(held.change.id);
            } else {
                due.push(held.clone());
            }
        }
    }
    Ok((due, waiting))
}

/// Whether any photo of a change is in the trash or hidden. The change exposes nothing of that photo now, but would
/// when the photo returns.
fn is_out_of_sight(view: &View, held: &Held) -> Result<bool> {
    let photos = view.photos(&Vec::from_iter(files_of(held).copied()))?;
    Ok(photos.iter().any(|photo| photo.trashed || photo.hidden))
}
