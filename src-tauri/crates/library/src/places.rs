//! The household's own places, and the smart albums that a change of place names concerns.
//!
//! A place called "Paris" is found together with the city, and `paris france` finds only the city. A change of a place
//! sends the event `photos` without ids, and `/changes` does not list the photos there.

use kinfolio_catalog::own_place::OWN_PLACES_MAX;
use kinfolio_catalog::{LibraryEdit, OwnPlace, PlaceChange};
use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::query;
use kinfolio_core::writing::submit::Done;
use kinfolio_search::folded;
pub use kinfolio_search::spots::Spot;

use crate::action::Action;
use crate::error::EditError;
use crate::{Library, albums};

/// The own places by name.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(core: &Core) -> Result<Vec<OwnPlace>> {
    let mut places = core.read(|view| Ok(view.own_places()?)).await?;
    places.sort_by_cached_key(|place| folded(&place.name));
    Ok(places)
}

/// The spots that people may want to name, the best one first.
///
/// # Errors
/// The index cannot be read.
pub async fn offers(core: &Core) -> Result<Vec<Spot>> {
    const OFFERS_MAX: usize = 12;
    let core = &core.showing_hidden(false);
    core.projection().wait_until_indexed().await?;
    let index = core.projection().index.clone();
    core.read(move |view| Ok(index.unnamed_spots(view, OFFERS_MAX)?))
        .await
}

/// Makes, changes or removes an own place. One undo reverts it.
///
/// # Errors
/// The place is unknown or not valid, its name is taken, or the ledger cannot write.
pub async fn change(library: &Library, change: PlaceChange) -> Result<Done> {
    let change = change.checked()?;
    let mut others = list(library.core()).await?;
    if let Some(name) = change.from.clone() {
        let at = others.iter().position(|place| place.name == name);
        others.remove(at.ok_or(EditError::PlaceUnknown { name })?);
    } else if others.len() >= OWN_PLACES_MAX {
        return Err(LibraryError::TooMany {
            what: "places",
            max: OWN_PLACES_MAX,
        });
    }
    let wanted = change.to.as_ref().map(|place| folded(&place.name));
    if let Some(OwnPlace { name, .. }) = others
        .into_iter()
        .find(|other| Some(folded(&other.name)) == wanted)
    {
        return Err(EditError::PlaceTaken { name }.into());
    }
    let action = Action::new(library, &[LibraryEdit::Place(change)]);
    action.write(library, 0).await
}

/// A smart album that people should look at. Setting its search again says that they have.
#[derive(Clone, Debug)]
pub struct Review {
    /// Its name.
    pub album: String,
    /// Its search.
    pub search: String,
    /// Number of its changes that are not shared yet.
    pub waiting: usize,
}

/// The smart albums about places from before the update.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn reviews(library: &Library) -> Result<Vec<Review>> {
    let mut reviews = Vec::new();
    for (album, settings) in albums::settings(library)?.iter() {
        let (Some(search), name) = (settings.search.clone(), album.clone()) else {
            continue;
        };
        let consent = library
            .core()
            .read(move |view| Ok(view.place_consent(&name)?))
            .await?;
        let (Some(consent), Ok(query)) = (consent, query::parse(library.core(), &search)) else {
            continue;
        };
        if consent.is_from_before_update() && query.names_place() {
            let waiting = kinfolio_sharing::unshared::list(&library.inner.sharing, Some(album))
                .await?
                .len();
            reviews.push(Review {
                album: album.clone(),
                search,
                waiting,
            });
        }
    }
    Ok(reviews)
}
