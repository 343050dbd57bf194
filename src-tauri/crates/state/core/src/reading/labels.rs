//! Reads the household's labels, which are its tags, albums and people: their lists, their spellings, and which albums
//! have links.

use std::cell::LazyCell;
use std::collections::{BTreeMap, HashMap, HashSet};

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{LabelCount, LabelKind, View};
use kinfolio_search::name_key;

use crate::Core;
use crate::error::Result;
use crate::reading::At;

pub use kinfolio_search::is_same_name;

/// All labels of a list, with their number of photos. Includes labels without photos. With `of_whole_photos`, files
/// that belong together count as one.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(
    core: &Core,
    list: LabelKind,
    of_whole_photos: bool,
) -> Result<At<Vec<LabelCount>>> {
    let read = move |catalog: &View| {
        if of_whole_photos {
            Ok(catalog.whole_photo_labels(list)?)
        } else {
            Ok(catalog.labels(list)?)
        }
    };
    core.read_at(read).await
}

/// The albums with a link that has not expired, by name.
pub fn shared_albums(view: &View) -> Result<BTreeMap<String, Album>> {
    let mut albums = view.albums()?;
    let now = kinfolio_environment::now_ms();
    albums.retain(|_, album| album.links.values().any(|link| !link.is_expired(now)));
    Ok(albums)
}

/// Gives labels the spelling that the household already uses, and removes duplicates. For example, `sea` becomes `Sea`
/// if the household has only `Sea`. `Bà` stays, although the household has `Ba`.
pub fn as_known(view: &View, list: LabelKind, labels: Vec<String>) -> Result<Vec<String>> {
    if labels.is_empty() {
        return Ok(labels);
    }
    let known = view.labels(list)?;
    let exact: HashSet<_> = known
        .iter()
        .map(|existing| existing.name.as_str())
        .collect();
    // Reversed, so that the first of several spellings stays.
    let by_key = known
        .iter()
        .rev()
        .map(|existing| (name_key(&existing.name), existing));
    let by_key = LazyCell::new(|| by_key.collect::<HashMap<_, _>>());
    let as_known = |label: String| {
        if exact.contains(label.as_str()) {
            return label;
        }
        let alike = by_key.get(&name_key(&label));
        alike.map_or(label, |existing| existing.name.clone())
    };
    let mut labels: Vec<_> = labels.into_iter().map(as_known).collect();
    let mut seen = HashSet::new();
    labels.retain(|label| seen.insert(label.clone()));
    Ok(labels)
}

/// The labels in every spelling that the household uses. Imports keep the spelling of each file, so a photo can have
/// `Sea` while another one has `sea`.
pub fn spellings(view: &View, list: LabelKind, labels: &[String]) -> Result<Vec<String>> {
    if labels.is_empty() {
        return Ok(Vec::new());
    }
    let keys: HashSet<_> = labels.iter().map(|label| name_key(label)).collect();
    let known = view.labels(list)?.into_iter().map(|label| label.name);
    Ok(known
        .filter(|name| keys.contains(&name_key(name)))
        .collect())
}

/// As [`as_known`], for one label.
pub async fn known(core: &Core, list: LabelKind, label: String) -> Result<String> {
    let asked = vec![label.clone()];
    let found = core.read(move |view| as_known(view, list, asked));
    Ok(found.await?.pop().unwrap_or(label))
}

/// Whether a link may show a photo, as far as that is known without a search.
///
/// # Errors
/// The catalogue cannot be read.
pub fn may_be_shared(view: &View, photo: &kinfolio_catalog::PhotoFile) -> Result<bool> {
    let mut albums = shared_albums(view)?.into_iter();
    Ok(albums.any(|(name, album)| album.search.is_some() || photo.albums.contains(&name)))
}
