//! The photos that a person shows to others as they are now: through a link in a cloud, or on a TV.
//!
//! Both keep a list of ids, and both stop showing a photo by the rule of the links to albums, which is [`is_shown`].

use kinfolio_catalog::{FileHash, PhotoFile, View, instant};
use kinfolio_core::error::{Code, FeatureError, Result};
use kinfolio_core::gate::sent::is_shown;
use kinfolio_core::reading::selection::{self, Selection};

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
            let ids = albums::shared(library, &name).await?.to_vec();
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
                && let Some(photo) = view.photo(&id)?.filter(is_shown)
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

/// The current version of a photo that was chosen earlier, if other people may still see it.
pub(crate) fn still_shown(view: &View, id: &FileHash) -> Result<Option<PhotoFile>> {
    let photo = view.photo(&view.current(id)?)?;
    Ok(photo.filter(|photo| is_shown(photo) && !photo.purged))
}
