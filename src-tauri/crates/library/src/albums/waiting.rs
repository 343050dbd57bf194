//! The photos that a smart album's links do not show yet, because only a later change of place names brought them in.
//!
//! "Later" is the order of the ledger, so a photo that a PC imported while it was away counts from when the devices
//! meet. What a version before 0.3 showed is computed from its towns in today's data. A few of them are gone, so a link
//! can hold back a photo that it showed, or show one from the next village. About 1,200 small towns have corrected
//! positions since 0.3, and a link that names one of them or its neighbour follows these without asking.

use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

use kinfolio_catalog::FileHash;
use kinfolio_core::error::Result;
use kinfolio_core::reading::query;

use crate::Library;

/// Records that are in memory at a time.
const PHOTOS_PER_STEP: usize = 2_000;

/// Those of the album's photos that nobody has added, and that its search does not find by the agreed names.
pub(super) async fn among(
    library: &Library,
    album: &str,
    search: &str,
    all: &[FileHash],
) -> Result<HashSet<FileHash>> {
    let name = album.to_owned();
    let mut waiting = HashSet::new();
    let consent = library
        .core()
        .read(move |view| Ok(view.place_consent(&name)?))
        .await?;
    let parsed = query::parse(library.core(), search)?;
    let depends_on_names = parsed.has_words() || parsed.names_place();
    let Some(consent) = consent
        .filter(|consent| depends_on_names && !consent.is_complete())
        .map(Arc::new)
    else {
        return Ok(waiting);
    };
    let excludes = parsed.excludes_by_name();
    for some in all.chunks(PHOTOS_PER_STEP) {
        let some = some.to_vec();
        let consent = consent.clone();
        let name = album.to_owned();
        let doubtful = library.core().read(move |view| {
            let mut doubtful = BTreeMap::<_, Vec<_>>::new();
            for photo in view
                .photos(&some)?
                .into_iter()
                .filter(|photo| !photo.albums.contains(&name))
            {
                if let Some((naming, photo)) = consent.as_agreed(view, photo, excludes)? {
                    doubtful.entry(naming).or_default().push(photo);
                }
            }
            Ok(doubtful)
        });
        for (naming, photos) in doubtful.await? {
            waiting.extend(photos.iter().map(|photo| photo.id));
            for id in query::matching(library.searcher(), search, photos, naming).await? {
                waiting.remove(&id);
            }
        }
    }
    Ok(waiting)
}
