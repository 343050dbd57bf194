//! Plays photos on a TV. Its browser shows a short code, and a parent who enters that code chooses what it plays.
//!
//! The code gives no access: it only tells the parent's choice which browser is meant. The browser has a random ticket,
//! which may travel over plain HTTP, because a TV cannot trust the household's certificate. So a ticket opens only the
//! chosen photos, ends with the evening, and exists only in the memory of this process.

use std::collections::HashSet;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use kinfolio_catalog::{AlbumRef, FileHash, PublishedPhoto, View};
use kinfolio_common::hex_id;
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Next, Trigger, Worker};
use kinfolio_environment::{Deadline, now_ms, random};
use parking_lot::Mutex;
use sha2::{Digest, Sha256};

use crate::links::Shown;
use crate::showing::{self, Chosen};
use crate::{Library, albums};

/// How long a code can be entered.
pub const CODE_LIFETIME: Duration = Duration::from_mins(5);

/// How long a TV may play.
pub const SHOW_LIFETIME: Duration = Duration::from_hours(6);

/// Most codes that wait. A typing error then hits a stranger's code at most once in 10,000 times.
const WAITING_MAX: usize = 100;

/// Most codes for one address. A further one replaces its oldest.
const WAITING_PER_ADDRESS_MAX: usize = 3;

/// Most TVs that play. A further one ends the oldest.
const PLAYING_MAX: usize = 10;

hex_id!(
    /// Names what one TV plays. It gives no access.
    ShowId, 8, "the id of a show"
);

/// Says whether the person who has started a show still has access. A phone may be removed during the evening.
pub type Permit = Arc<dyn Fn(&Library) -> bool + Send + Sync>;

/// The browsers that wait for their code to be entered, and those that play. The oldest comes first.
#[derive(Default)]
pub(crate) struct Screens(Mutex<Vec<Screen>>);

struct Screen {
    ticket_hash: [u8; 32],
    address: IpAddr,
    deadline: Deadline,
    status: Status,
}

/// What a TV's browser does.
#[derive(Clone)]
pub enum Status {
    /// It shows this code.
    Waiting(String),
    /// It plays.
    Playing(Show),
}

/// What a TV plays.
#[derive(Clone)]
pub struct Show {
    /// Its id.
    pub id: ShowId,
    /// The name of the album or memory.
    pub title: String,
    /// When it ends, in Unix milliseconds.
    pub ends_ms: i64,
    album: Option<AlbumRef>,
    /// Its published list. What is taken away is removed from it, so that it does not return.
    photos: Arc<tokio::sync::Mutex<Vec<PublishedPhoto>>>,
    permit: Permit,
}

/// Why a TV cannot play.
#[derive(Debug, thiserror::Error)]
pub enum TvError {
    /// No browser shows this code.
    #[error(
        "no TV shows this code: enter the six digits that it shows now, and check that it has opened this PC's address"
    )]
    CodeUnknown,
    /// The ticket or the show has ended, or never existed.
    #[error("this TV plays nothing any more: load its page again for a new code")]
    Ended,
    /// The photo is not in the show.
    #[error("this photo is not shown on this TV: load its page again")]
    NotShown,
    /// Too many browsers wait.
    #[error("too many TVs are waiting for their code: try again in five minutes")]
    Busy,
}

impl FeatureError for TvError {
    fn code(&self) -> Code {
        match self {
            Self::CodeUnknown => Code::NotFound("tv_code_unknown"),
            Self::Ended => Code::NotFound("tv_ended"),
            Self::NotShown => Code::NotFound("not_shared"),
            Self::Busy => Code::Conflict("tv_busy"),
        }
    }
}

impl Screen {
    fn code(&self) -> Option<&str> {
        match &self.status {
            Status::Waiting(code) => Some(code),
            Status::Playing(_) => None,
        }
    }

    fn show(&self) -> Option<&Show> {
        match &self.status {
            Status::Waiting(_) => None,
            Status::Playing(show) => Some(show),
        }
    }
}

/// The screens that have not ended.
fn screens(library: &Library) -> parking_lot::MutexGuard<'_, Vec<Screen>> {
    let mut screens = library.inner.tv.0.lock();
    screens.retain(|screen| {
        !screen.deadline.has_passed() && screen.show().is_none_or(|show| (show.permit)(library))
    });
    screens
}

/// Removes the oldest of the screens that `is_meant` chooses, if there are `max` of them.
fn make_room(screens: &mut Vec<Screen>, max: usize, is_meant: impl Fn(&Screen) -> bool) {
    if screens.iter().filter(|screen| is_meant(screen)).count() >= max
        && let Some(oldest) = screens.iter().position(is_meant)
    {
        screens.remove(oldest);
    }
}

/// Gives the browser at this address a ticket and a code to show.
///
/// # Errors
/// [`TvError::Busy`].
pub fn wait(library: &Library, address: IpAddr) -> Result<(String, Status)> {
    let mut screens = screens(library);
    make_room(&mut screens, WAITING_PER_ADDRESS_MAX, |screen| {
        screen.address == address && screen.code().is_some()
    });
    if screens.iter().filter_map(Screen::code).count() >= WAITING_MAX {
        return Err(TvError::Busy.into());
    }
    let code = loop {
        let code = format!("{:06}", u64::from_be_bytes(random()) % 1_000_000);
        if screens.iter().all(|screen| screen.code() != Some(&code)) {
            break code;
        }
    };
    let ticket = hex::encode(random::<16>());
    let status = Status::Waiting(code);
    screens.push(Screen {
        ticket_hash: Sha256::digest(&ticket).into(),
        address,
        deadline: Deadline::after(CODE_LIFETIME),
        status: status.clone(),
    });
    Ok((ticket, status))
}

/// What the browser with this ticket does.
///
/// # Errors
/// [`TvError::Ended`].
pub fn status(library: &Library, ticket: &str) -> Result<Status> {
    let hash: [u8; 32] = Sha256::digest(ticket).into();
    let screens = screens(library);
    let screen = screens.iter().find(|screen| screen.ticket_hash == hash);
    Ok(screen.ok_or(TvError::Ended)?.status.clone())
}

/// Lets the browser that shows `code` play some photos. The code works only once. Without a `title`, an album has its
/// name.
///
/// # Errors
/// No browser shows this code, the album or a photo is unknown, or there are no photos or too many.
pub async fn play(
    library: &Library,
    code: &str,
    chosen: Chosen,
    title: Option<String>,
    permit: Permit,
) -> Result<Show> {
    let showing = showing::resolve(library, chosen).await?;
    let digits: String = code.chars().filter(char::is_ascii_digit).collect();
    let view = library.core().view();
    let show = Show {
        album: Some(&showing.title)
            .filter(|name| !name.is_empty())
            .map(|name| view.album_ref(name))
            .transpose()?,
        photos: Arc::new(showing.published(&view)?.into()),
        id: ShowId(random()),
        title: title.unwrap_or(showing.title),
        ends_ms: now_ms().saturating_add_unsigned(SHOW_LIFETIME.as_secs() * 1000),
        permit,
    };
    let mut screens = screens(library);
    let at = screens
        .iter()
        .position(|screen| screen.code() == Some(&digits));
    let waiting = screens.remove(at.ok_or(TvError::CodeUnknown)?);
    make_room(&mut screens, PLAYING_MAX, |screen| screen.show().is_some());
    screens.push(Screen {
        deadline: Deadline::after(SHOW_LIFETIME),
        status: Status::Playing(show.clone()),
        ..waiting
    });
    Ok(show)
}

/// What the TVs at this device play.
pub fn shows(library: &Library) -> Vec<Show> {
    screens(library)
        .iter()
        .filter_map(Screen::show)
        .cloned()
        .collect()
}

/// Ends a show, if it has not ended yet.
pub fn stop(library: &Library, id: ShowId) {
    screens(library).retain(|screen| screen.show().is_none_or(|show| show.id != id));
}

/// Takes from the lists of the TVs what the family takes away. A photo that is hidden and shown again between two
/// requests of a TV would otherwise return.
pub(crate) struct NarrowingShows;

impl Worker<Library> for NarrowingShows {
    const WORK: Work = Work::Essential;
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog];

    async fn round(&mut self, library: &Library) -> Result<Next> {
        for show in shows(library) {
            show.photos(library).await?;
        }
        Ok(Next::Change)
    }
}

impl Show {
    /// Its photos in their order, without what was taken away since it began.
    ///
    /// # Errors
    /// The catalogue or the index cannot be read.
    pub async fn photos(&self, library: &Library) -> Result<Vec<Shown>> {
        let mut published = self.photos.lock().await;
        *published = self.left_of(library, published.clone()).await?;
        showing::all_shown(library, published.clone()).await
    }

    /// One of its photos, by any of its versions.
    ///
    /// # Errors
    /// [`TvError::NotShown`] for every other id, whether the library has it or not.
    pub async fn photo(&self, library: &Library, id: FileHash) -> Result<Shown> {
        let versions = library
            .core()
            .read(move |view| Ok(view.versions(&id)?))
            .await?;
        let mut published = self.photos.lock().await;
        let at = published
            .iter()
            .position(|photo| versions.contains(&photo.file));
        let at = at.ok_or(TvError::NotShown)?;
        let left = self.left_of(library, vec![published[at].clone()]).await?;
        published.splice(at..=at, left.clone());
        Ok(showing::all_shown(library, left)
            .await?
            .pop()
            .ok_or(TvError::NotShown)?)
    }

    /// What is left of some of its photos.
    ///
    /// A caption stays only while the family has it too. A link keeps a caption that was replaced, and loses one that
    /// was undone. But this list is not in the ledger, and cannot tell the two apart.
    async fn left_of(
        &self,
        library: &Library,
        photos: Vec<PublishedPhoto>,
    ) -> Result<Vec<PublishedPhoto>> {
        let name = self
            .album
            .as_ref()
            .map(|mark| library.core().view().album_now(mark));
        let members = match name.transpose()? {
            Some(Some(name)) => Some(albums::members(library, &name).await?),
            Some(None) => return Ok(Vec::new()),
            None => None,
        };
        let read = move |view: &View| {
            let members = members.as_deref().map(HashSet::<_>::from_iter);
            let mut left = Vec::new();
            for photo in &photos {
                if let Some((mut photo, now)) = view.still_published(photo)?
                    && members
                        .as_ref()
                        .is_none_or(|members| members.contains(&now.id))
                {
                    if photo.caption != now.caption {
                        photo.caption.clear();
                    }
                    left.push(photo);
                }
            }
            Ok(left)
        };
        library.without_hidden().core().read(read).await
    }
}
