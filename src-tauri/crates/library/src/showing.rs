//! The photos that a person chooses for a link in a cloud or a TV. Both publish them as they are now.

use kinfolio_catalog::narrowing::may_be_shown;
use kinfolio_catalog::{PhotoFile, PublishedPhoto, View, instant};
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::reading::selection::{self, Selection};
use kinfolio_core::writing::publishing::is_in_album;
use kinfolio_sharing::lists;
use kinfolio_sharing::shown::{self, Shown};

use crate::{Library, albums};

/// Most photos that are shown at once. The record of a link names all of them in one edit.
pub const PHOTOS_MAX: usize = 10_000;

/// What a person has chosen.
#[derive(Clone, Debug)]
pub enum Chosen {
    /// An album, in its order.
    Album(String),
    /// Some photos, the oldest first.
    Photos(Selection),
}

/// The photos of a choice that other people may see.
#[derive(Debug)]
pub(crate) struct Showing {
    /// The album's name, or empty.
    pub(crate) title: String,
    pub(crate) photos: Vec<PhotoFile>,
}

/// Why a choice cannot be shown.
#[derive(Debug, thiserror::Error)]
pub enum ShowingError {
    /// Nothing is left of it.
    #[error(
        "there is no photo to show, because hidden photos, the trash and other files are never shared: choose other photos"
    )]
    Nothing,
    /// It has this many photos.
    #[error("these are {0} photos, and at most {PHOTOS_MAX} can be shown at once: choose fewer")]
    TooMany(usize),
}

impl FeatureError for ShowingError {
    fn code(&self) -> Code {
        match self {
            Self::Nothing => Code::Conflict("nothing_to_show"),
            Self::TooMany(_) => Code::Conflict("too_many_to_show"),
        }
    }
}

/// Finds the photos of a choice.
pub(crate) async fn resolve(library: &Library, chosen: Chosen) -> Result<Showing> {
    let (title, ids) = match chosen {
        Chosen::Album(name) => {
            let name = albums::known(library, &name).await?;
            let ids = lists::to_publish(library.searcher(), &name).await?;
            (name, ids)
        }
        Chosen::Photos(photos) => (
            String::new(),
            selection::resolve(library.searcher(), photos).await?.files,
        ),
    };
    let read = move |view: &View| {
        let mut photos = Vec::new();
        let mut count = 0;
        for id in ids {
            if !view.is_part(&id)?
                && let Some(photo) = view.photo(&id)?.filter(may_be_shown)
            {
                count += 1;
                photos.extend((count <= PHOTOS_MAX).then_some(photo));
            }
        }
        Ok((photos, count))
    };
    let (mut photos, count) = library.without_hidden().core().read(read).await?;
    match count {
        0 => return Err(ShowingError::Nothing.into()),
        1..=PHOTOS_MAX => {}
        _ => return Err(ShowingError::TooMany(count).into()),
    }
    if title.is_empty() {
        instant::sort_newest_first(&mut photos, |photo| photo.taken_at);
        photos.reverse();
    }
    Ok(Showing { title, photos })
}

impl Showing {
    /// The photos as they are published.
    pub(crate) fn published(&self, view: &View) -> Result<Vec<PublishedPhoto>> {
        let publish = |photo| {
            Ok(PublishedPhoto {
                is_added: is_in_album(view, photo, &self.title)?,
                ..PublishedPhoto::of(photo)
            })
        };
        self.photos.iter().map(publish).collect()
    }
}

/// What other people get of these published photos now, in the same order.
pub(crate) async fn all_shown(
    library: &Library,
    photos: Vec<PublishedPhoto>,
) -> Result<Vec<Shown>> {
    let core = library.core().showing_hidden(false);
    let here = core.clone();
    let read = move |view: &View| {
        photos
            .iter()
            .filter_map(|photo| shown::of(&here, view, photo).transpose())
            .collect()
    };
    core.read(read).await
}
