//! Finds out what a change would reveal, by comparing what links send in the view before the change and in the view
//! after it. The gate calls [`find`] for each trial, and then decides about each [`Exposure`].
//!
//! Only the photos that can differ are compared: the changed files, the files that are related to them, and the photos
//! that a link gains because its album was renamed or got another search.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{FileHash, LabelKind, LabelRename, PhotoFile, View};
use kinfolio_environment::threads::block_in_place;

use super::{Gate, sent};
use crate::error::Result;
use crate::reading::labels::shared_albums;
use crate::reading::query;

/// One photo, or a detail of it, that somebody would get after a change and does not get now.
#[derive(Clone, Debug)]
pub struct Exposure {
    /// What is exposed.
    pub kind: Kind,
    /// The album whose link would send it, by its name before the change. Empty for [`Kind::Unhides`].
    pub album: String,
    /// The file that would be shown for the photo.
    pub photo: FileHash,
    /// The files whose edits can have caused the exposure: all files of the photo in both views, with their versions.
    /// If the photo returns or is unhidden, the files with the same picture are included.
    pub(crate) files: BTreeSet<FileHash>,
}

/// What is exposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A link shows a photo that is new to the library.
    NewPhoto,
    /// A link shows a photo that the library had, or another picture for one that it showed.
    Joins,
    /// A link shows a photo that was hidden, in the trash or purged.
    Returns,
    /// A link sends a caption, title, position or name that it did not send.
    Details,
    /// [`Kind::Joins`] or [`Kind::Details`], because another program has changed or moved a file.
    FileChanged,
    /// A hidden photo is shown to phones and tokens.
    Unhides,
}

/// An album that has a link after a change, and the album that had this link before. Each comes with its name.
struct SharedAlbum {
    after: (String, Album),
    before: Option<(String, Album)>,
}

/// Lists everything that the view `after` exposes in comparison with the gate's view. `changed` has the files that
/// differ between the two.
pub(super) async fn find(
    gate: &Gate,
    after: &View,
    changed: Vec<FileHash>,
) -> Result<Vec<Exposure>> {
    let before = &gate.view;
    let shared = shared_in(before, after)?;
    let mut files = BTreeSet::from_iter(changed.iter().copied());
    files.extend(block_in_place(|| after.alike_files(&changed))?);
    let mut exposed = Vec::new();
    // Unhiding a photo exposes it even if there is no link.
    if before.clone().without_hidden().withholds_any()? {
        for id in &files {
            if before.is_hidden(id)? && !after.is_hidden(id)? {
                exposed.push(exposure(Kind::Unhides, "", *id, (before, after))?);
            }
        }
    }
    if shared.is_empty() {
        return Ok(exposed);
    }
    let mut gained_or_changed = BTreeSet::new();
    for album in &shared {
        gained_or_changed.extend(gained(gate, after, album).await?);
    }
    files.extend(&gained_or_changed);
    // Links send whole photos, so each file is replaced by the file that is shown for its photo.
    let mut photos = BTreeSet::new();
    block_in_place(|| {
        for id in &files {
            photos.extend(after.files_of_photo(id)?.first());
        }
        Result::<()>::Ok(())
    })?;
    gained_or_changed.extend(changed);
    for chunk in Vec::from_iter(photos).chunks(sent::PHOTOS_PER_STEP) {
        exposed.extend(compare(gate, after, &shared, chunk, &gained_or_changed).await?);
    }
    Ok(exposed)
}

/// The albums that have links in `after`. An album whose links come from several earlier albums, as after a merge, is
/// listed once for each of those.
fn shared_in(before: &View, after: &View) -> Result<Vec<SharedAlbum>> {
    let earlier = shared_albums(before)?;
    // Links that the change creates are left out, because a person wants a new link to show its album. A known link
    // that had ended with its album counts, because an undo can bring it back.
    let known = before.link_hashes()?;
    let mut all = BTreeMap::new();
    for (name, album) in shared_albums(after)? {
        for hash in album.links.keys().filter(|hash| known.contains(hash)) {
            let before = earlier
                .iter()
                .find(|(_, candidate)| candidate.links.contains_key(hash));
            all.entry((name.clone(), before.map(|(name, _)| name)))
                .or_insert_with(|| SharedAlbum {
                    after: (name.clone(), album.clone()),
                    before: before.map(|(name, album)| (name.clone(), album.clone())),
                });
        }
    }
    Ok(all.into_values().collect())
}

/// The photos that a link may gain although they have not changed, because the link now belongs to another album or its
/// album has another search.
async fn gained(gate: &Gate, after: &View, shared: &SharedAlbum) -> Result<BTreeSet<FileHash>> {
    let (name, album) = &shared.after;
    let before = shared.before.as_ref();
    let mut files = BTreeSet::new();
    if before.map(|(name, _)| name) != Some(name) {
        // This only reads the photos of the album. Nothing is renamed.
        files = after.labelled(&LabelRename {
            list: LabelKind::Albums,
            from: name.clone(),
            to: None,
        })?;
    }
    // Setting the same search again is how a person agrees to the photos that were withheld because a place got another
    // name.
    let is_agreed = |view: &View| {
        let consent = view.place_consent(name)?;
        Result::<_>::Ok(consent.is_none_or(|consent| consent.is_complete()))
    };
    if let Some(search) = &album.search
        && (before.is_none_or(|(_, before)| before.search != album.search)
            || !is_agreed(&gate.view)? && is_agreed(after)?)
    {
        let found = match &gate.searcher {
            Some(searcher) => query::all(searcher, search, true).await.ok(),
            None => None,
        };
        // If the search cannot be run, any photo may match it.
        let all = || block_in_place(|| Ok(after.changed_since(None, usize::MAX)?.0));
        files.extend(found.map_or_else(all, Result::<_>::Ok)?);
    }
    Ok(files)
}

/// Compares what each link sends of the photos `ids` before and after the change. Without an index, the `changed`
/// photos are assumed to match each smart album now and not to have matched it before.
async fn compare(
    gate: &Gate,
    after: &View,
    shared: &[SharedAlbum],
    ids: &[FileHash],
    changed: &BTreeSet<FileHash>,
) -> Result<Vec<Exposure>> {
    let before = &gate.view;
    let (now, earlier) = block_in_place(|| {
        let now = after.photos(ids)?;
        let mut earlier = BTreeMap::new();
        for photo in &now {
            earlier.extend(earlier_record(before, after, photo)?.map(|was| (photo.id, was)));
        }
        Result::<_>::Ok((now, earlier))
    })?;
    let searcher = gate.searcher.as_ref();
    let albums = Vec::from_iter(shared.iter().map(|link| link.after.clone()));
    let shown_now = sent::among(searcher, after, &albums, &now, changed).await?;
    let albums = Vec::from_iter(
        shared
            .iter()
            .map(|link| link.before.clone().unwrap_or_default()),
    );
    let records = Vec::from_iter(earlier.values().cloned());
    let shown_before = sent::among(searcher, before, &albums, &records, &BTreeSet::new()).await?;
    let mut exposed = Vec::new();
    for (link, (shown_now, shown_before)) in shared.iter().zip(shown_now.iter().zip(&shown_before))
    {
        let album = &link.after.1;
        let (name, _) = link.before.as_ref().unwrap_or(&link.after);
        let depends_on_findings = sent::depends_on_findings(searcher, album);
        let awaiting =
            block_in_place(|| sent::awaiting_findings(searcher, before, album, &records));
        // A new version has no findings yet, so the search can miss a photo that will return to the link after its
        // analysis. That concerns a photo that the link has shown until now, and one that was already waiting.
        let may_return = |was: &PhotoFile, photo: &PhotoFile| {
            let gets_new_picture = shown_before.contains(&was.id) && has_new_picture(was, photo);
            depends_on_findings
                && sent::is_shown(photo)
                && (gets_new_picture || awaiting.contains(&was.id))
        };
        for photo in &now {
            let was = earlier.get(&photo.id);
            let is_in_album = shown_now.contains(&photo.id);
            if !is_in_album && !was.is_some_and(|was| may_return(was, photo)) {
                continue;
            }
            let kind = match was {
                None if is_of_removed_picture(&photo.id, (before, after))? => Kind::Returns,
                None => Kind::NewPhoto,
                Some(was) if was.hidden || was.trashed || was.purged => Kind::Returns,
                Some(was) if is_in_album && !shown_before.contains(&was.id) => Kind::Joins,
                Some(was) if has_new_picture(was, photo) => Kind::Joins,
                Some(was) if has_new_details((before, was), (after, photo), album)? => {
                    Kind::Details
                }
                Some(_) => continue,
            };
            exposed.push(exposure(kind, name, photo.id, (before, after))?);
        }
    }
    Ok(exposed)
}

/// The record that was shown for a photo before the change. `None` if the photo is new. The record can be of another
/// file, because a new file may have joined a known photo, as a JPEG joins its RAW file.
fn earlier_record(before: &View, after: &View, photo: &PhotoFile) -> Result<Option<PhotoFile>> {
    let files = after.files_of_photo(&photo.id)?;
    for id in photo.versions.iter().chain(&files) {
        if let Some(was) = before.photo(&before.current(id)?)? {
            return Ok(Some(was));
        }
    }
    Ok(None)
}

/// Whether the photo now shows another version with other picture data. Such a version can reveal anything: a crop may
/// be gone, or somebody may have written into the picture.
fn has_new_picture(was: &PhotoFile, now: &PhotoFile) -> bool {
    let are_versions = now.versions.contains(&was.id) || was.versions.contains(&now.id);
    // Without a hash of the picture data, an equal preview says nothing about the other frames of a GIF.
    let is_same = now.metadata.picture().is_some() && now.metadata.has_picture_of(&was.metadata);
    was.id != now.id && are_versions && !is_same
}

/// Whether the library had the picture of a new file only in the trash, or has purged it.
fn is_of_removed_picture(id: &FileHash, (before, after): (&View, &View)) -> Result<bool> {
    let copies = before.photos(&after.with_picture_of(id)?)?;
    Ok(!copies.is_empty() && copies.iter().all(|copy| copy.trashed || copy.purged))
}

/// Whether the links of `album` would send a caption, title, position or name that they did not send before.
///
/// Removing a value exposes nothing. Names reach visitors only inside an original, so they matter only if a link sends
/// originals and would send another version than before.
fn has_new_details(
    (before, was): (&View, &PhotoFile),
    (after, now): (&View, &PhotoFile),
    album: &Album,
) -> Result<bool> {
    let is_new = |was: &String, now: &String| !now.is_empty() && now != was;
    let may_send_new_name = now.people.iter().any(|name| !was.people.contains(name))
        && album.links.values().any(|link| link.originals);
    Ok(is_new(&was.caption, &now.caption)
        || is_new(&was.title, &now.title)
        || now.position.is_some() && now.position != was.position
        || may_send_new_name && sent::version(after, now)? != sent::version(before, was)?)
}

/// Builds an exposure, and collects its files from both views.
fn exposure(kind: Kind, album: &str, photo: FileHash, views: (&View, &View)) -> Result<Exposure> {
    let mut files = BTreeSet::new();
    for view in [views.0, views.1] {
        for file in view.files_of_photo(&photo)? {
            for version in view.versions(&file)? {
                files.insert(version);
                if matches!(kind, Kind::Returns | Kind::Unhides) {
                    files.extend(view.with_picture_of(&version)?);
                }
            }
        }
    }
    Ok(Exposure {
        kind,
        album: album.to_owned(),
        photo,
        files,
    })
}
