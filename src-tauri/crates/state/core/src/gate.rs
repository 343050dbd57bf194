//! The one place that decides whether a change may make a photo or its details visible to more people.
//! `docs/internals/gate.md` explains it with examples.
//!
//! The gate predicts nothing. The catalogue applies the edits in memory, and [`exposure`] compares what each link sends
//! before and after. Who has caused the change then decides the [`Answer`]. Every edit passes here, because
//! `writing/submit.rs` and the adoption of other devices' work ask the gate themselves.

mod exposure;
mod holding;
mod others;
pub mod sent;

use std::collections::BTreeSet;

use bytes::Bytes;
use kinfolio_catalog::{DeviceId, FileHash, LibraryEdit, Source, View};
use kinfolio_environment::now_ms;
use kinfolio_environment::threads::block_in_place;
use kinfolio_messages::Message;

use crate::error::{Code, FeatureError, Result};
use crate::reading::query::Searcher;
use crate::{Core, messages};
pub use exposure::{Exposure, Kind};
use holding::{Holding, Step};

/// A person's action is tried in parts of about this many bytes, which is 20,000 photos. That bounds the memory.
const TRIAL_BYTES: usize = 600_000;

/// What a person has said about links.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Share {
    /// They want to be asked before a link shows more photos.
    Ask,
    /// Nothing. Released commands and routes have applied such a change, so only the worst is refused.
    Unsaid,
    /// They agree.
    Yes,
}

/// Who or what has caused some edits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A person, who can be asked.
    Person(Share),
    /// A program or a command has brought files or details, for these albums.
    Delivery(Vec<String>),
    /// Nobody can be asked now, as with a watched folder, a changed file or an import in the app. A person has named
    /// these albums for it.
    Unattended(Vec<String>),
    /// Another branch of the ledger or a stolen device, whose own gate cannot be relied on.
    Outsider,
}

/// What happens to a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Apply,
    /// Nothing is written, and the caller asks a person.
    Ask,
    /// It is recorded, and waits until a person applies it or the link ends.
    Hold,
}

impl Cause {
    fn answer(&self, exposure: &Exposure) -> Answer {
        use Kind::{Details, FileChanged, Joins, NewPhoto, Returns, Unhides};
        let is_named = |albums: &[String]| albums.contains(&exposure.album);
        match (self, exposure.kind) {
            (Self::Outsider, _) => Answer::Hold,
            (Self::Person(Share::Yes), _) | (_, Unhides) => Answer::Apply,
            (Self::Person(_), Returns) | (Self::Person(Share::Ask), NewPhoto | Joins) => {
                Answer::Ask
            }
            (Self::Person(_), _) | (_, NewPhoto) => Answer::Apply,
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

/// What may be written of some edits.
#[derive(Debug, Default)]
pub struct Passed {
    /// For each of them, what is applied now. That is empty if all of it waits.
    pub now: Vec<Bytes>,
    /// Further edits, with the records of what waits.
    pub more: Vec<Bytes>,
    /// What the edits would have exposed.
    pub held: Vec<Exposure>,
}

/// The gate for one state of a library.
pub struct Gate {
    /// Always with hidden photos.
    view: View,
    /// `None` during a restore, and while the library opens. Any changed photo may match a smart album then.
    searcher: Option<Searcher>,
    here: DeviceId,
    /// The files of the adopted changes that are held, once [`Gate::adopt`] has needed them.
    held_files: Option<BTreeSet<FileHash>>,
    /// Whether the batches of a stolen device will be judged, which may build on those of trusted ones.
    expects_thief: bool,
}

impl Gate {
    /// The gate for what a library shows now.
    pub fn of(core: &Core) -> Self {
        Self {
            view: core.projection().view(),
            searcher: core.searcher(),
            here: core.device(),
            held_files: None,
            expects_thief: false,
        }
    }

    /// The gate of a library that is not open yet.
    pub fn without_index(view: View, here: DeviceId) -> Self {
        Self {
            view,
            searcher: None,
            here,
            held_files: None,
            expects_thief: false,
        }
    }

    /// What the library shows, with the edits that [`Gate::adopt`] has passed.
    pub fn view(&self) -> &View {
        &self.view
    }

    /// Checks all edits of one action, before the first of them is written. Returns the cause to write them with.
    ///
    /// # Errors
    /// [`ShowsMore`], or the catalogue cannot be read.
    pub async fn ask(&self, share: Share, payloads: &[Bytes]) -> Result<Cause> {
        let cause = Cause::Person(share);
        let source = self.view.own_source(self.here)?;
        let mut exposed = Vec::new();
        let mut bytes = 0;
        let is_same_part = |one: &Bytes, _: &Bytes| {
            bytes += one.len();
            bytes < TRIAL_BYTES || std::mem::take(&mut bytes) == 0
        };
        for part in Vec::from_iter(payloads.chunk_by(is_same_part)) {
            if self.may_expose(&cause, part)? {
                exposed.extend(self.objections(&cause, &source, part).await?.0);
            }
        }
        let albums = BTreeSet::from_iter(exposed.iter().map(|one| one.album.as_str()));
        let albums = Vec::from_iter(albums).join(", ");
        let warning = match BTreeSet::from_iter(exposed.iter().map(|one| one.photo)).len() {
            0 => return Ok(Cause::Person(Share::Yes)),
            1 => messages::LINK_SHOWS_ONE_MORE.with("albums", albums),
            count => messages::LINK_SHOWS_MORE
                .with("albums", albums)
                .with("count", count),
        };
        Err(ShowsMore(warning).into())
    }

    /// Decides about edits that this device is about to write.
    pub(crate) async fn pass(&self, cause: &Cause, payloads: Vec<Bytes>) -> Result<Passed> {
        if let Cause::Person(share) = cause {
            self.ask(*share, &payloads).await?;
        } else if self.may_expose(cause, &payloads)? {
            let source = self.view.own_source(self.here)?;
            return Ok(self.hold(cause, &source, payloads).await?.0);
        }
        Ok(Passed::all(payloads))
    }

    /// Holds more and more of the edits, until the rest exposes nothing. Also returns the view after that rest.
    async fn hold(
        &self,
        cause: &Cause,
        source: &Source,
        payloads: Vec<Bytes>,
    ) -> Result<(Passed, View)> {
        let (mut exposed, mut after) = self.objections(cause, source, &payloads).await?;
        if exposed.is_empty() {
            return Ok((Passed::all(payloads), after));
        }
        let mut holding = Holding::new(payloads, exposed.clone());
        for step in Step::ALL {
            if !exposed.is_empty() && holding.take(step, &exposed, (&self.view, &after))? {
                (exposed, after) = self.objections(cause, source, &holding.applied()).await?;
            }
        }
        Ok((holding.finish(self.here, *cause == Cause::Outsider), after))
    }

    /// What these edits of this device would expose now, without regard to their cause.
    pub(crate) async fn exposed_by(&self, payloads: &[Bytes]) -> Result<Vec<Exposure>> {
        let source = self.view.own_source(self.here)?;
        Ok(self
            .objections(&Cause::Outsider, &source, payloads)
            .await?
            .0)
    }

    /// What edits expose although their cause does not allow that, and the view after them.
    async fn objections(
        &self,
        cause: &Cause,
        source: &Source,
        payloads: &[Bytes],
    ) -> Result<(Vec<Exposure>, View)> {
        let (after, changed) = block_in_place(|| self.view.after(source, payloads))?;
        let mut exposed = exposure::find(self, &after, changed).await?;
        let edits = payloads
            .iter()
            .filter_map(|one| LibraryEdit::decode(one).ok());
        let by_file = BTreeSet::from_iter(edits.flat_map(|edit| changed_elsewhere(&edit)));
        for one in &mut exposed {
            let is_by_file = one.files.iter().any(|id| by_file.contains(id));
            if is_by_file && !matches!(one.kind, Kind::Returns | Kind::Unhides) {
                one.kind = Kind::FileChanged;
            }
        }
        exposed.retain(|one| cause.answer(one) != Answer::Apply);
        Ok((exposed, after))
    }

    /// Whether edits need a trial. Without a link, this device's own edits cost one look at the albums.
    fn may_expose(&self, cause: &Cause, payloads: &[Bytes]) -> Result<bool> {
        if *cause == Cause::Person(Share::Yes) {
            return Ok(false);
        }
        let has_links = self.view.has_links(now_ms())?;
        if *cause == Cause::Outsider {
            return Ok(has_links || self.view.clone().without_hidden().withholds_any()?);
        }
        if !has_links {
            return Ok(false);
        }
        let albums = crate::reading::labels::shared_albums(&self.view)?;
        let has_search = albums.values().any(|album| album.search.is_some());
        for edit in payloads
            .iter()
            .filter_map(|one| LibraryEdit::decode(one).ok())
        {
            let edits = match edit {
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

    /// Whether an edit, or its undo, can do anything that its cause does not allow. If in doubt, it can.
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
                photo.change.is_some() || has_copies || self.view.contains(&photo.id)?
            }
            LibraryEdit::LabelMoved(_) | LibraryEdit::Settings(_) => true,
            edit => !edit.changed_files().is_empty(),
        })
    }
}

impl Passed {
    fn all(now: Vec<Bytes>) -> Self {
        Self {
            now,
            ..Self::default()
        }
    }
}

/// The files of an edit that follows what another program has done to them.
fn changed_elsewhere(edit: &LibraryEdit) -> Vec<FileHash> {
    match edit {
        LibraryEdit::PhotoAdded(photo) if photo.change.is_none() => Vec::new(),
        LibraryEdit::PhotoAdded(_) | LibraryEdit::FileChanged(_) | LibraryEdit::FilesMoved(_) => {
            edit.changed_files().to_vec()
        }
        _ => Vec::new(),
    }
}
