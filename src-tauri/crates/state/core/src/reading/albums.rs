//! Finds the photos of an album, in its order.

use std::collections::HashMap;

use kinfolio_catalog::album::{Album, AlbumOrder};
use kinfolio_catalog::{FileHash, LabelKind, LabelRename, View, instant};

use super::query::{self, Searcher};
use crate::error::Result;

/// The query for the photos of an album.
pub fn query(name: &str, album: &Album) -> String {
    let added = query::term("album", name);
    match &album.search {
        Some(search) => format!("({added} OR ({search})) -is:trashed"),
        None => added,
    }
}

/// The photos of the album with exactly this name. Hidden photos are never among them.
///
/// # Errors
/// Its search is not valid, or the catalogue or the index cannot be read.
pub async fn members(searcher: &Searcher, name: &str, album: Album) -> Result<Vec<FileHash>> {
    let photos = newest_first(searcher, name, &album).await?;
    searcher
        .read(move |view| in_order(view, &album, photos))
        .await
}

/// The same without the album's order, which takes a look at each photo.
///
/// # Errors
/// As for [`members`].
pub async fn newest_first(searcher: &Searcher, name: &str, album: &Album) -> Result<Vec<FileHash>> {
    let searcher = &searcher.showing_hidden(false);
    let found = query::all(searcher, &query(name, album), true).await?;
    let matching = match &album.search {
        Some(search) => query::all(searcher, search, true).await?,
        None => Vec::new(),
    };
    let label = LabelRename {
        list: LabelKind::Albums,
        from: name.to_owned(),
        to: None,
    };
    let read = move |view: &View| {
        // If this album has no photos, the search finds an album whose name differs only in case.
        let mut members = view.labelled(&label)?;
        members.extend(matching);
        let mut photos = Vec::with_capacity(found.len());
        for id in found {
            if members.contains(&id)
                || view
                    .files_of_photo(&id)?
                    .iter()
                    .any(|file| members.contains(file))
            {
                photos.push(id);
            }
        }
        Ok(photos)
    };
    searcher.read(read).await
}

/// Sorts photos that are given newest first by their local times. It blocks.
///
/// # Errors
/// The catalogue cannot be read.
pub fn in_order(view: &View, album: &Album, photos: Vec<FileHash>) -> Result<Vec<FileHash>> {
    let timed = photos.into_iter().map(|id| Ok((id, view.taken_at(&id)?)));
    let mut timed = timed.collect::<Result<Vec<_>>>()?;
    instant::sort_newest_first(&mut timed, |(_, taken_at)| *taken_at);
    let mut photos = Vec::from_iter(timed.into_iter().map(|(id, _)| id));
    if album.order != AlbumOrder::Newest {
        photos.reverse();
    }
    match album.order {
        AlbumOrder::Oldest | AlbumOrder::Newest => {}
        AlbumOrder::Name => {
            let names = photos
                .iter()
                .map(|id| Ok((*id, view.photo(id)?.map(|photo| natural(&photo.name)))));
            let names = names.collect::<Result<HashMap<_, _>>>()?;
            photos.sort_by_key(|id| &names[id]);
        }
        AlbumOrder::Manual => {
            let places: HashMap<_, _> = album.sequence.iter().zip(0_usize..).collect();
            photos.sort_by_key(|id| places.get(id).copied().unwrap_or(usize::MAX));
        }
    }
    Ok(photos)
}

/// A key that sorts `Scan 2` before `scan 10`.
fn natural(name: &str) -> String {
    let letters: Vec<char> = name.to_lowercase().chars().collect();
    let runs = letters.chunk_by(|one, other| one.is_ascii_digit() == other.is_ascii_digit());
    let padded = |run: &[char]| {
        if run[0].is_ascii_digit() {
            format!("{:0>20}", String::from_iter(run))
        } else {
            String::from_iter(run)
        }
    };
    runs.map(padded).collect()
}
