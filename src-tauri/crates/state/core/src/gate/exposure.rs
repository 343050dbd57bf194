//! Compares what links send in two views. Only the photos that differ are looked at.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_catalog::album::Album;
use kinfolio_catalog::{FileHash, LabelKind, LabelRename, PhotoFile, View};
use kinfolio_environment::threads::block_in_place;

use super::{Gate, sent};
use crate::error::Result;
use crate::reading::labels::shared_albums;
use crate::reading::query;

/// Somebody would get what they do not get now.
#[derive(Clone, Debug)]
pub struct Exposure {
    /// What that is.
    pub kind: Kind,
    /// The album whose link would send it, by its name before the change. Empty for [`Kind::Unhides`].
    pub album: String,
    /// The file that would be shown for the photo.
    pub photo: FileHash,
    /// The files whose edits can be the reason: all of the photo in both views, with their versions and copies.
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

/// An album with a link after a change, and the album that had this link before.
struct Shared {
    after: (String, Album),
    before: Option<(String, Album)>,
}

/// All that is exposed in `after`, in which these files have changed.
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
    let mut redefined = BTreeSet::new();
    for one in &shared {
        redefined.extend(gained(gate, after, one).await?);
    }
    files.extend(&redefined);
    let mut photos = BTreeSet::new();
    block_in_place(|| {
        for id in &files {
            photos.extend(after.files_of_photo(id)?.first());
        }
        Result::<()>::Ok(())
    })?;
    redefined.extend(changed);
    for some in Vec::from_iter(photos).chunks(sent::PHOTOS_PER_STEP) {
        exposed.extend(compare(gate, after, &shared, some, &redefined).await?);
    }
    Ok(exposed)
}

/// The albums with links in `after`. One whose links come from several albums is listed for each of those.
fn shared_in(before: &View, after: &View) -> Result<Vec<Shared>> {
    let earlier = shared_albums(before)?;
    // A new link is what a person wants, but an undo can also bring back one that had ended with its album.
    let known = before.link_hashes()?;
    let mut all = BTreeMap::new();
    for (name, album) in shared_albums(after)? {
        for hash in album.links.keys().filter(|hash| known.contains(hash)) {
            let before = earlier.iter().find(|(_, one)| one.links.contains_key(hash));
            all.entry((name.clone(), before.map(|(name, _)| name)))
                .or_insert_with(|| Shared {
                    after: (name.clone(), album.clone()),
                    before: before.map(|(name, album)| (name.clone(), album.clone())),
                });
        }
    }
    Ok(all.into_values().collect())
}

/// The photos that a link may gain without a change of theirs, because it has another album or another search.
async fn gained(gate: &Gate, after: &View, shared: &Shared) -> Result<BTreeSet<FileHash>> {
    let (name, album) = &shared.after;
    let before = shared.before.as_ref();
    let mut files = BTreeSet::new();
    if before.map(|(name, _)| name) != Some(name) {
        files = after.labelled(&LabelRename {
            list: LabelKind::Albums,
            from: name.clone(),
            to: None,
        })?;
    }
    // Setting the same search again agrees to the photos that have waited because a place got another name.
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
        let all = || block_in_place(|| Ok(after.changed_since(None, usize::MAX)?.0));
        files.extend(found.map_or_else(all, Result::<_>::Ok)?);
    }
    Ok(files)
}

/// What the links expose of some photos. Without an index, the `changed` ones are taken to begin to match each search.
async fn compare(
    gate: &Gate,
    after: &View,
    shared: &[Shared],
    ids: &[FileHash],
    changed: &BTreeSet<FileHash>,
) -> Result<Vec<Exposure>> {
    let before = &gate.view;
    let (now, earlier) = block_in_place(|| {
        let now = after.photos(ids)?;
        let mut earlier = BTreeMap::new();
        for photo in &now {
            earlier.extend(as_it_was(before, after, photo)?.map(|was| (photo.id, was)));
        }
        Result::<_>::Ok((now, earlier))
    })?;
    let searcher = gate.searcher.as_ref();
    let albums = Vec::from_iter(shared.iter().map(|one| one.after.clone()));
    let shown_now = sent::among(searcher, after, &albums, &now, changed).await?;
    let albums = Vec::from_iter(
        shared
            .iter()
            .map(|one| one.before.clone().unwrap_or_default()),
    );
    let records = Vec::from_iter(earlier.values().cloned());
    let shown_before = sent::among(searcher, before, &albums, &records, &BTreeSet::new()).await?;
    let mut exposed = Vec::new();
    for (link, (shown_now, shown_before)) in shared.iter().zip(shown_now.iter().zip(&shown_before))
    {
        let album = &link.after.1;
        let (name, _) = link.before.as_ref().unwrap_or(&link.after);
        for photo in now.iter().filter(|photo| shown_now.contains(&photo.id)) {
            let kind = match earlier.get(&photo.id) {
                None if is_of_removed_picture(&photo.id, (before, after))? => Kind::Returns,
                None => Kind::NewPhoto,
                Some(was) if was.hidden || was.trashed || was.purged => Kind::Returns,
                Some(was) if !shown_before.contains(&was.id) || has_new_picture(was, photo) => {
                    Kind::Joins
                }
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

/// The record that was shown for a photo before. A new file may have joined a known one, as a JPEG joins its RAW file.
fn as_it_was(before: &View, after: &View, photo: &PhotoFile) -> Result<Option<PhotoFile>> {
    let files = after.files_of_photo(&photo.id)?;
    for id in photo.versions.iter().chain(&files) {
        if let Some(was) = before.photo(&before.current(id)?)? {
            return Ok(Some(was));
        }
    }
    Ok(None)
}

/// An edit can show anything: a crop may be gone, or somebody may have written into the picture.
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

/// Removing a value exposes nothing. Names reach visitors only inside another version of an original.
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
