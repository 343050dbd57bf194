//! Defines what a link sends to its visitors: which photos of an album, and which version of each file.
//!
//! The gate uses these rules to compare two views, and the code that serves a link uses the same rules to answer
//! visitors. If the two differed, a link could send something that the gate has never checked.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{FileHash, FileValues, Kind, Naming, PhotoAdded, PhotoFile, View};
use kinfolio_environment::threads::block_in_place;

use crate::error::Result;
use crate::reading::query::{self, Searcher};

/// The most records that are in memory at a time.
pub(super) const PHOTOS_PER_STEP: usize = 2_000;

/// Whether the links of an album show a photo that is in it. Documents and other files are not shared.
pub fn is_shown(photo: &PhotoFile) -> bool {
    !photo.trashed && photo.is_current() && !photo.hidden && photo.metadata.kind != Kind::File
}

/// For each album, returns those of `photos` that its links show in `view`. If a smart album's search cannot be run, it
/// is assumed to find the `doubtful` photos.
pub(super) async fn among(
    searcher: Option<&Searcher>,
    view: &View,
    albums: &[(String, Album)],
    photos: &[PhotoFile],
    doubtful: &BTreeSet<FileHash>,
) -> Result<Vec<HashSet<FileHash>>> {
    let mut shown = Vec::new();
    let mut all = vec![HashSet::new(); albums.len()];
    block_in_place(|| {
        for photo in photos.iter().filter(|photo| is_shown(photo)) {
            // A part, such as the video of a Live Photo, is not shown on its own. But its albums count for its photo.
            if view.is_part(&photo.id)? {
                continue;
            }
            let parts = view.photos(&view.files_of_photo(&photo.id)?[1..])?;
            for ((name, _), members) in albums.iter().zip(&mut all) {
                let is_added = parts
                    .iter()
                    .chain([photo])
                    .any(|file| file.albums.contains(name));
                members.extend(is_added.then_some(photo.id));
            }
            shown.push(photo.clone());
        }
        Result::<()>::Ok(())
    })?;
    // Smart albums also show what their searches find.
    let smart = albums.iter().zip(&mut all);
    let smart = smart.filter_map(|((name, album), all)| Some((name, album.search.as_ref()?, all)));
    let smart = Vec::from_iter(smart);
    if smart.is_empty() || shown.is_empty() {
        return Ok(all);
    }
    let searches = Vec::from_iter(smart.iter().map(|(_, search, _)| search.as_str()));
    let found = match searcher {
        Some(searcher) => query::matching(searcher, view, &searches, &shown, Naming::Current)
            .await
            .ok(),
        None => None,
    };
    for (at, (name, search, members)) in smart.into_iter().enumerate() {
        let Some((searcher, found)) = searcher.zip(found.as_ref()) else {
            members.extend(
                shown
                    .iter()
                    .map(|photo| photo.id)
                    .filter(|id| doubtful.contains(id)),
            );
            continue;
        };
        let waiting = Box::pin(waiting(searcher, view, (name, search), &found[at])).await?;
        members.extend(found[at].iter().filter(|id| !waiting.contains(id)));
    }
    Ok(all)
}

/// Returns those of a smart album's `found` photos that its links do not show yet, because they match only since a
/// place got another name. A person has not agreed to share these photos.
///
/// "Later" is the order of the ledger, so a photo that a PC imported while it was away counts from when the devices
/// meet. What a version before 0.3 showed is computed from its towns in today's data. A few of them are gone, so a link
/// can hold back a photo that it showed, or show one from the next village. About 1,200 small towns have corrected
/// positions since 0.3, and a link that names one of them or its neighbour follows these without asking.
///
/// # Errors
/// The search is not valid, or the catalogue or the index cannot be read.
pub async fn waiting(
    searcher: &Searcher,
    view: &View,
    (album, search): (&String, &str),
    found: &[FileHash],
) -> Result<HashSet<FileHash>> {
    let mut waiting = HashSet::new();
    if found.is_empty() {
        return Ok(waiting);
    }
    let parsed = query::parse(searcher, search)?;
    let depends_on_names = parsed.has_words() || parsed.names_place();
    let consent = view.place_consent(album)?;
    let Some(consent) = consent.filter(|consent| depends_on_names && !consent.is_complete()) else {
        return Ok(waiting);
    };
    for chunk in found.chunks(PHOTOS_PER_STEP) {
        let mut doubtful = BTreeMap::<_, Vec<_>>::new();
        block_in_place(|| {
            for photo in view.photos(chunk)? {
                if !photo.albums.contains(album)
                    && let Some((naming, photo)) =
                        consent.as_agreed(view, photo, parsed.excludes_by_name())?
                {
                    doubtful.entry(naming).or_default().push(photo);
                }
            }
            Result::<()>::Ok(())
        })?;
        // Run the search again with the names that were agreed to. A photo that it still finds need not wait.
        for (naming, photos) in doubtful {
            waiting.extend(photos.iter().map(|photo| photo.id));
            for id in query::matching(searcher, view, &[search], &photos, naming)
                .await?
                .concat()
            {
                waiting.remove(&id);
            }
        }
    }
    Ok(waiting)
}

/// Returns those of a smart album's `found` photos that its links do not show yet, because recognition may still find
/// something that the search excludes. For example, a new photo of Anna matches `-person:anna` until its faces are
/// analysed.
///
/// [`among`] counts these photos as shown, because they appear later without another change that the gate could hold.
///
/// # Errors
/// The search is not valid, or the catalogue or the findings cannot be read.
pub fn unanalysed(
    searcher: &Searcher,
    view: &View,
    (album, search): (&String, &str),
    found: &[FileHash],
) -> Result<HashSet<FileHash>> {
    let mut unanalysed = HashSet::new();
    for kind in query::parse(searcher, search)?.excludes_by() {
        let not_analysed = searcher.findings.unanalysed(view, kind, found)?;
        for chunk in not_analysed.chunks(PHOTOS_PER_STEP) {
            let only_found = view.photos(chunk)?.into_iter();
            let only_found = only_found.filter(|photo| !photo.albums.contains(album));
            unanalysed.extend(only_found.map(|photo| photo.id));
        }
    }
    Ok(unanalysed)
}

/// Whether the search of a smart album asks for findings of recognition, as `thing:dog` and plain words do. Without a
/// `searcher`, any search is assumed to.
///
/// A photo can leave such an album and return to it without any edit that the gate could hold. For example, the new
/// version of a dog's photo has no findings until the laptop is plugged in and analyses it.
pub(super) fn depends_on_findings(searcher: Option<&Searcher>, album: &Album) -> bool {
    let Some((searcher, search)) = searcher.zip(album.search.as_ref()) else {
        return album.search.is_some();
    };
    query::parse(searcher, search).is_ok_and(|query| !query.asks_for().is_empty())
}

/// Returns those of `photos` that a smart album may miss only because their current version is not analysed yet.
///
/// For example, a photo of a dog leaves the album `thing:dog` when another program saves its file, and returns when
/// the new version is analysed. A caption that arrives in between would return with the photo.
pub(super) fn awaiting_findings(
    searcher: Option<&Searcher>,
    view: &View,
    album: &Album,
    photos: &[PhotoFile],
) -> HashSet<FileHash> {
    let mut awaiting = HashSet::new();
    // Without a searcher, `among` already counts every changed photo as shown.
    let Some((searcher, search)) = searcher.zip(album.search.as_ref()) else {
        return awaiting;
    };
    // A photo with only one version has not left the album. Hidden and trashed photos are never analysed, so their
    // missing findings say nothing about the album.
    let changed = photos
        .iter()
        .filter(|photo| photo.versions.len() > 1 && is_shown(photo));
    let changed = Vec::from_iter(changed.map(|photo| photo.id));
    // A search that is not valid finds nothing.
    if !changed.is_empty()
        && let Ok(query) = query::parse(searcher, search)
    {
        for kind in query.asks_for() {
            // Unreadable findings must not stop an edit such as hiding a photo, so all these photos then count.
            let unanalysed = searcher.findings.unanalysed(view, kind, &changed);
            awaiting.extend(unanalysed.unwrap_or_else(|_| changed.clone()));
        }
    }
    awaiting
}

/// The version of a photo that a link sends as its original. That is the latest version into which no other program has
/// written a caption, title, position or name that the photo lacks. So the link keeps sending the earlier file while a
/// change is held, and also after the change was discarded.
///
/// Returns `None` if that earlier version must not be sent either, because it has another picture or a value that the
/// photo lacks. For example, the family has removed the position from a file before it shared the photo, and a later
/// caption must not make the link send the first version. For the same reason a link never sends a version from before
/// a crop.
///
/// # Errors
/// The catalogue cannot be read.
pub fn version(view: &View, photo: &PhotoFile) -> Result<Option<FileHash>> {
    let mut files = Vec::new();
    for id in photo.versions.iter().take_while(|id| **id != photo.id) {
        files.extend(view.added(id)?);
    }
    let Some(shown) = view.added(&photo.id)?.filter(|_| !files.is_empty()) else {
        return Ok(Some(photo.id));
    };
    files.push(shown);
    let values = |file: &PhotoAdded| file.metadata.contents.clone().unwrap_or_default().values;
    // Go through the versions from the first to the shown one, and remember the latest that may be sent.
    let mut agreed = &files[0];
    // A value that the photo lacks is harmless only if each version since the agreed one has had it.
    let mut earlier = values(agreed);
    for file in &files[1..] {
        let own = values(file);
        // With a sidecar, the recorded values are the sidecar's. The file itself may contain other values.
        if !own.has_sidecar && has_only_values_of(&own, photo, &earlier) {
            (earlier, agreed) = (own, file);
        } else {
            earlier = FileValues::default();
        }
    }
    let is_harmless = agreed.metadata.has_picture_of(&photo.metadata)
        && has_only_values_of(&values(agreed), photo, &FileValues::default());
    Ok((agreed.id == photo.id || is_harmless).then_some(agreed.id))
}

/// Whether each caption, title, position and name in `file` is also in the photo's record or in the `earlier` file.
fn has_only_values_of(file: &FileValues, photo: &PhotoFile, earlier: &FileValues) -> bool {
    let is_known = |text: &String, known: [&String; 2]| text.is_empty() || known.contains(&text);
    let is_named = |name| photo.people.contains(name) || earlier.people.contains(name);
    is_known(&file.caption, [&photo.caption, &earlier.caption])
        && is_known(&file.title, [&photo.title, &earlier.title])
        && [None, photo.position, earlier.position].contains(&file.position)
        && file.people.iter().all(is_named)
}
