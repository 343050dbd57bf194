//! Gives each link that an earlier version has made a published list with exactly what it showed, and then applies the
//! changes that were held because of links. They are at home from then on, and not shared yet.
//!
//! Until a link has its list, it shows nothing.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use kinfolio_catalog::cloud_link::CloudLink;
use kinfolio_catalog::{FileHash, LinkId, Publication, View, WaitingRecord};
use kinfolio_core::Core;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::query::{self, Searcher};
use kinfolio_core::writing::publishing::Audience;
use kinfolio_core::writing::{publishing, waiting};
use kinfolio_environment::threads::block_in_place;
use kinfolio_sharing::lists;

/// The most records that are in memory at a time.
const PHOTOS_PER_STEP: usize = 2_000;

pub(super) async fn record(searcher: &Searcher) -> Result<bool> {
    let core: &Core = searcher;
    let view = core.projection().view();
    let mut due = view.link_lists()?;
    due.retain(|_, link| link.list.awaits_migration);
    let mut audiences = publishing::audiences(&view)?;
    audiences.retain(|one| due.contains_key(&one.link));
    let mut in_cloud = view.cloud_links()?;
    in_cloud.retain(|link| due.contains_key(&LinkId(link.id)));
    let has_held = view.count_waiting()? > 0;
    drop(view);
    // A device that has just joined does not have the links yet.
    if core.projection().catching_up.expect_done().is_err() {
        return Ok(false);
    }
    if audiences.is_empty() && in_cloud.is_empty() && !has_held {
        return Ok(true);
    }
    if !core.may_record() {
        return Ok(false);
    }
    for audience in audiences {
        let title = Some(audience.album.clone());
        let photos = match shown(searcher, &audience.album).await {
            Err(LibraryError::BadQuery(_)) => Vec::new(),
            photos => photos?,
        };
        let publication = lists::publication(searcher, audience, photos).await?;
        publishing::write(
            core,
            vec![Publication {
                title,
                is_migrated: true,
                ..publication
            }],
        )
        .await?;
    }
    for CloudLink { id, contents, .. } in in_cloud {
        let link = LinkId(id);
        let album = due[&link].album.clone().unwrap_or_default();
        let view = core.view();
        let current = contents.photos.iter().map(|id| view.current(id));
        let photos = current.collect::<Result<_, _>>()?;
        drop(view);
        let audience = Audience {
            link,
            album,
            gets_originals: false,
        };
        let publication = lists::publication(searcher, audience, photos).await?;
        let title = Some(contents.title);
        publishing::write(
            core,
            vec![Publication {
                title,
                is_migrated: true,
                ..publication
            }],
        )
        .await?;
    }
    // Each PC applies what it has held itself, so that nothing is applied twice.
    let members = BTreeSet::from_iter(core.node().status().members.iter().map(|member| member.id));
    let here = core.device();
    let is_due = move |_: &View, WaitingRecord { change, .. }: &WaitingRecord| {
        Ok(!change.unhides && (change.holder == here || !members.contains(&change.holder)))
    };
    waiting::answer(core, true, is_due).await?;
    Ok(true)
}

/// The photos that the links of an album showed.
async fn shown(searcher: &Searcher, album: &String) -> Result<Vec<FileHash>> {
    let mut photos = lists::to_publish(searcher, album).await?;
    let view = searcher.view();
    if let Some(search) = view.albums()?.remove(album).and_then(|album| album.search) {
        let waiting = Box::pin(waiting(searcher, &view, (album, &search), &photos)).await?;
        photos.retain(|id| !waiting.contains(id));
    }
    Ok(photos)
}

/// Returns those of a smart album's `found` photos that its links did not show, because they match only since a place
/// got another name. What a version before 0.3 showed is computed from its towns in today's data.
async fn waiting(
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
