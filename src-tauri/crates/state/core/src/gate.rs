//! The gate decides whether a change may make a photo or its details visible to more people. `docs/internals/gate.md`
//! explains it with examples.
//!
//! For example, the grandparents have a link to the album *Lake*. Somebody writes a private caption into one of its
//! files in Lightroom, and a watched folder imports the file. Without the gate, the link would send that caption
//! although no person has agreed to it.
//!
//! The gate predicts nothing. It applies the edits to a view in memory, which is called a *trial*, and `exposure`
//! compares what each link sends before and after. The [`Cause`] of the change then decides whether it is applied,
//! refused until a person agrees, or *held*. `holding` splits a held edit into a harmless part and a part that waits.
//!
//! Every edit passes here: `writing/submit.rs` asks the gate for this device's edits, and `others` has the entry points
//! for the work of other branches and stolen devices.

mod exposure;
mod holding;
mod others;
pub mod sent;

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_catalog::album::Album;
use kinfolio_catalog::{DeviceId, FileHash, LibraryEdit, Source, View};
use kinfolio_environment::now_ms;
use kinfolio_environment::threads::block_in_place;
use kinfolio_messages::Message;

use crate::error::{Code, FeatureError, Result};
use crate::reading::query::Searcher;
use crate::{Core, messages};
pub use exposure::{Exposure, Kind};
use holding::{EditSplitter, Step};

/// A person's action is tried in parts of about this many bytes, which is 20,000 photos. That bounds the memory of a
/// trial.
const TRIAL_BYTES: usize = 600_000;

/// Whether the person who makes a change agrees that links show more because of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Share {
    /// The person wants to be asked before a link shows more photos.
    Ask,
    /// The request does not mention links. It comes from a script, which cannot answer and has chosen the photos
    /// itself. So it is refused only if a link would show a hidden, trashed or purged photo.
    Unspecified,
    /// The person agrees.
    Yes,
}

/// Who or what has caused some edits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A person, who can be asked.
    Person(Share),
    /// A program or a command has brought files or details. The list has the albums that it has named for them.
    Delivery(Vec<String>),
    /// Nobody can be asked now, as with a watched folder, a changed file or an import in the app. The list has the
    /// albums that a person has named for these files, and so has agreed to.
    Unattended(Vec<String>),
    /// Another branch of the ledger or a stolen device, whose own gate cannot be relied on.
    Outsider,
}

/// What happens to a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    /// The change is written.
    Apply,
    /// Nothing is written, and the caller asks a person.
    Ask,
    /// The change is recorded without effect, until a person applies it or the link ends.
    Hold,
}

impl Cause {
    /// Decides about one exposure. This is the table in `docs/internals/gate.md`, and the first matching arm counts.
    fn answer(&self, exposure: &Exposure) -> Answer {
        use Kind::{Details, FileChanged, Joins, NewPhoto, Returns, Unhides};
        let is_named = |albums: &[String]| albums.contains(&exposure.album);
        match (self, exposure.kind) {
            (Self::Outsider, _) => Answer::Hold,
            // Unhiding a photo needs consent only if it comes from an outsider. If a link would show the photo, that is
            // a separate exposure of the kind `Returns`.
            (Self::Person(Share::Yes), _) | (_, Unhides) => Answer::Apply,
            (Self::Person(_), Returns) | (Self::Person(Share::Ask), NewPhoto | Joins) => {
                Answer::Ask
            }
            (Self::Person(_), _) | (_, NewPhoto) => Answer::Apply,
            // From here on the cause is a delivery or unattended, so nobody can be asked.
            (_, FileChanged) => Answer::Hold,
            (Self::Delivery(albums) | Self::Unattended(albums), Joins | Returns)
                if is_named(albums) =>
            {
                Answer::Apply
            }
            (Self::Delivery(_), Joins | Details) => Answer::Apply,
            _ => Answer::Hold,
        }
    }
}

/// A change was refused, because a person has to be asked first.
#[derive(Debug, thiserror::Error)]
#[error(
    "nothing was changed, because {0}: revoke the link, or repeat the request with `share=yes`"
)]
pub struct ShowsMore(Message);

impl FeatureError for ShowsMore {
    fn code(&self) -> Code {
        Code::Conflict("shown_through_link")
    }

    fn said(&self) -> Option<Message> {
        Some(self.0.clone())
    }
}

/// The gate's result for some edits: the payloads to write.
#[derive(Debug, Default)]
pub struct Passed {
    /// For each given edit, in the same order, the part that is applied now. A payload is empty if the whole edit is
    /// held.
    pub now: Vec<Bytes>,
    /// Further edits to write: extra parts of the edits that were split, and the records of the held changes.
    pub more: Vec<Bytes>,
    /// What the edits would have exposed if nothing had been held.
    pub held: Vec<Exposure>,
}

/// Checks edits against one view of a library.
pub struct Gate {
    /// The state against which edits are checked. It always includes hidden photos.
    view: View,
    /// `None` during a restore, and while the library opens. Any changed photo is then assumed to match a smart album.
    searcher: Option<Searcher>,
    here: DeviceId,
    /// The files that held changes from other branches are about. [`Gate::adopt`] reads them when it first needs them.
    held_files: Option<BTreeSet<FileHash>>,
    /// Whether batches of a stolen device will be checked. They may build on the batches of trusted devices, so those
    /// have to be applied to `view` too.
    expects_stolen_device: bool,
}

impl Gate {
    /// The gate for what a library shows now.
    pub fn of(core: &Core) -> Self {
        Self {
            view: core.projection().view(),
            searcher: core.searcher(),
            here: core.device(),
            held_files: None,
            expects_stolen_device: false,
        }
    }

    /// The gate of a library that is not open yet.
    pub fn without_index(view: View, here: DeviceId) -> Self {
        Self {
            view,
            searcher: None,
            here,
            held_files: None,
            expects_stolen_device: false,
        }
    }

    /// What the library shows, with the edits that [`Gate::adopt`] has passed.
    pub fn view(&self) -> &View {
        &self.view
    }

    /// Checks all edits of a person's action before the first of them is written, so that the action is not left half
    /// done. Returns the cause with which to write the edits, which spares them a second trial.
    ///
    /// # Errors
    /// [`ShowsMore`], or the catalogue cannot be read.
    pub async fn ask(&self, share: Share, payloads: &[Bytes]) -> Result<Cause> {
        let cause = Cause::Person(share);
        let source = self.view.own_source(self.here)?;
        let mut exposed = Vec::new();
        let mut bytes = 0;
        // Ends a part once it has `TRIAL_BYTES`, and resets the counter for the next part.
        let is_same_part = |payload: &Bytes, _: &Bytes| {
            bytes += payload.len();
            bytes < TRIAL_BYTES || std::mem::take(&mut bytes) == 0
        };
        for part in Vec::from_iter(payloads.chunk_by(is_same_part)) {
            if self.may_expose(&cause, part)? {
                exposed.extend(self.forbidden_exposures(&cause, &source, part).await?.0);
            }
        }
        let albums = BTreeSet::from_iter(exposed.iter().map(|exposure| exposure.album.as_str()));
        let albums = Vec::from_iter(albums).join(", ");
        let warning = match BTreeSet::from_iter(exposed.iter().map(|exposure| exposure.photo)).len()
        {
            0 => return Ok(Cause::Person(Share::Yes)),
            1 => messages::LINK_SHOWS_ONE_MORE.with("albums", albums),
            count => messages::LINK_SHOWS_MORE
                .with("albums", albums)
                .with("count", count),
        };
        Err(ShowsMore(warning).into())
    }

    /// Decides about edits that this device is about to write. A person's edits pass as a whole or fail with
    /// [`ShowsMore`]. The edits of any other cause are never refused, but parts of them may be held.
    pub(crate) async fn pass(&self, cause: &Cause, payloads: Vec<Bytes>) -> Result<Passed> {
        if let Cause::Person(share) = cause {
            self.ask(*share, &payloads).await?;
        } else if self.may_expose(cause, &payloads)? {
            let source = self.view.own_source(self.here)?;
            return Ok(self.hold(cause, &source, payloads).await?.0);
        }
        Ok(Passed::all(payloads))
    }

    /// Holds more of the edits with each [`Step`], until the rest exposes nothing. Also returns the view in which that
    /// rest is applied.
    async fn hold(
        &self,
        cause: &Cause,
        source: &Source,
        payloads: Vec<Bytes>,
    ) -> Result<(Passed, View)> {
        let (mut exposed, mut after) = self.forbidden_exposures(cause, source, &payloads).await?;
        if exposed.is_empty() {
            return Ok((Passed::all(payloads), after));
        }
        let mut splitter = EditSplitter::new(payloads, exposed.clone());
        for step in Step::ALL {
            if !exposed.is_empty() && splitter.take(step, &exposed, (&self.view, &after))? {
                (exposed, after) = self
                    .forbidden_exposures(cause, source, &splitter.applied())
                    .await?;
            }
        }
        Ok((splitter.finish(self.here, *cause == Cause::Outsider), after))
    }

    /// Whether recognition decides which photos an album shows. A trial then cannot prove that a photo stays out of it.
    pub(crate) fn depends_on_findings(&self, album: &Album) -> bool {
        sent::depends_on_findings(self.searcher.as_ref(), album)
    }

    /// Everything that these edits of this device would expose now, whatever their cause.
    pub(crate) async fn exposed_by(&self, payloads: &[Bytes]) -> Result<Vec<Exposure>> {
        let source = self.view.own_source(self.here)?;
        // An outsider is allowed nothing, so no exposure is filtered out.
        Ok(self
            .forbidden_exposures(&Cause::Outsider, &source, payloads)
            .await?
            .0)
    }

    /// Tries the edits in memory. Returns the exposures that their cause does not allow, and the view after the edits.
    async fn forbidden_exposures(
        &self,
        cause: &Cause,
        source: &Source,
        payloads: &[Bytes],
    ) -> Result<(Vec<Exposure>, View)> {
        let (after, changed) = block_in_place(|| self.view.after(source, payloads))?;
        let mut exposed = exposure::find(self, &after, changed).await?;
        let edits = payloads
            .iter()
            .filter_map(|payload| LibraryEdit::decode(payload).ok());
        // Nobody in Kinfolio has chosen what another program does to a file, so such exposures get a stricter kind.
        let by_file = BTreeSet::from_iter(edits.flat_map(|edit| changed_elsewhere(&edit)));
        for exposure in &mut exposed {
            let is_by_file = exposure.files.iter().any(|id| by_file.contains(id));
            if is_by_file && !matches!(exposure.kind, Kind::Returns | Kind::Unhides) {
                exposure.kind = Kind::FileChanged;
            }
        }
        exposed.retain(|exposure| cause.answer(exposure) != Answer::Apply);
        Ok((exposed, after))
    }

    /// A quick check whether the edits need a trial at all. Without a link, this device's own edits cost only one look
    /// at the albums.
    fn may_expose(&self, cause: &Cause, payloads: &[Bytes]) -> Result<bool> {
        if *cause == Cause::Person(Share::Yes) {
            return Ok(false);
        }
        let has_links = self.view.has_links(now_ms())?;
        if *cause == Cause::Outsider {
            // An outsider must not unhide a photo either, even if there is no link.
            return Ok(has_links || self.view.clone().without_hidden().withholds_any()?);
        }
        if !has_links {
            return Ok(false);
        }
        let albums = crate::reading::labels::shared_albums(&self.view)?;
        let has_search = albums.values().any(|album| album.search.is_some());
        for edit in payloads
            .iter()
            .filter_map(|payload| LibraryEdit::decode(payload).ok())
        {
            let edits = match edit {
                // The ledger records only which action is undone, so look at the edits of that action.
                LibraryEdit::Undo(name) => self.view.repetition(name)?,
                edit => vec![edit],
            };
            for edit in &edits {
                if self.may_show(cause, edit, has_search)? {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }

    /// Whether an edit, or its undo, could expose something that its cause does not allow. If in doubt, the answer is
    /// yes. `has_search` says whether any album with a link is a smart album.
    fn may_show(&self, cause: &Cause, edit: &LibraryEdit, has_search: bool) -> Result<bool> {
        Ok(match edit {
            LibraryEdit::Change { change, .. } if matches!(cause, Cause::Person(_)) => {
                let may_return = change.trash.or(change.hidden).or(change.separate).is_some()
                    || change.version.is_some();
                let has_albums = !change.add_albums.is_empty() || !change.remove_albums.is_empty();
                may_return || *cause == Cause::Person(Share::Ask) && (has_search || has_albums)
            }
            LibraryEdit::PhotoAdded(photo) => {
                let picture = photo
                    .metadata
                    .picture()
                    .map(|picture| self.view.with_picture(picture.hash));
                let has_copies = picture
                    .transpose()?
                    .is_some_and(|copies| !copies.is_empty());
                // A file that is entirely new to the library is always allowed. A trial is needed only for a new
                // version, a copy of a known picture, or a file that is added again.
                photo.change.is_some() || has_copies || self.view.contains(&photo.id)?
            }
            LibraryEdit::LabelMoved(_) | LibraryEdit::Settings(_) => true,
            edit => !edit.changed_files().is_empty(),
        })
    }
}

impl Passed {
    /// The result if nothing is held.
    fn all(now: Vec<Bytes>) -> Self {
        Self {
            now,
            ..Self::default()
        }
    }
}

/// The files of an edit, if the edit records that another program has changed or moved them.
fn changed_elsewhere(edit: &LibraryEdit) -> Vec<FileHash> {
    match edit {
        LibraryEdit::PhotoAdded(photo) if photo.change.is_none() => Vec::new(),
        LibraryEdit::PhotoAdded(_) | LibraryEdit::FileChanged(_) | LibraryEdit::FilesMoved(_) => {
            edit.changed_files().to_vec()
        }
        _ => Vec::new(),
    }
}
