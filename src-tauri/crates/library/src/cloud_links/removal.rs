//! Deletes the files that a link must no longer show. [`plan`] decides, and [`carry_out`] deletes and records that.
//!
//! The plan depends only on the ledger and the time, so any device with credentials for the cloud can do this work.
//! Deleting twice does no harm.
//!
//! While a link is not known to be finished, its files are deleted, but that is not recorded. Its PC may only be
//! asleep, and go on uploading before it hears of the revocation. A link that the ledger has forgotten could never be
//! ended.

use std::collections::HashMap;
use std::time::Duration;

use kinfolio_backup::link_files::{LinkFolder, store_error};
use kinfolio_catalog::cloud_link::{CloudLink, CloudLinkId, Step};
use kinfolio_catalog::narrowing::may_be_shown;
use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::tasks::worker::{Errors, Next, Trigger, Worker};
use kinfolio_environment::now_ms;

use super::{CloudLinkError, file_names, folder_of, record};
use crate::Library;
use crate::links::LinkId;

/// How long a person waits for the cloud. The worker goes on afterwards.
const WAIT_MAX: Duration = Duration::from_secs(20);

/// Timers stand still while a laptop sleeps, so the worker looks at the clock at least this often.
const LOOK_AGAIN: Duration = Duration::from_hours(1);

/// Why all files of a link have to go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// The cloud already refuses its addresses.
    Expired,
    /// A person has revoked it, has reported its device as stolen, or has removed its album or the token that made it.
    Revoked,
    /// Its upload was interrupted, so nobody has its address.
    Abandoned,
}

/// What this process has deleted of unfinished links: whether that was all, and else of which photos.
pub(super) type Unrecorded = HashMap<CloudLinkId, (bool, Vec<u32>)>;

/// A link, and what has to be deleted of it.
pub(super) struct Due {
    pub(super) link: CloudLink,
    /// The current name of its album.
    pub(super) album: Option<String>,
    pub(super) end: Option<End>,
    /// If it goes on: the positions of the photos that other people may no longer see.
    pub(super) photos: Vec<u32>,
    /// Whether more files may arrive.
    may_grow: bool,
    /// Whether this process has deleted these files, and could not record that yet.
    is_deleted: bool,
}

impl Due {
    pub(super) fn shows_too_much(&self) -> bool {
        !self.is_deleted && (self.end == Some(End::Revoked) || !self.photos.is_empty())
    }
}

/// What has to be deleted of each link.
pub(super) async fn plan(library: &Library) -> Result<Vec<Due>> {
    // An upload records its end before it is over. With the uploads read first, none is taken for abandoned.
    let running = library.inner.cloud_links.uploads.list();
    let running: Vec<_> = running
        .iter()
        .filter(|upload| upload.outcome.is_none())
        .map(|upload| upload.id.0)
        .collect();
    let unrecorded = library.inner.cloud_links.unrecorded.lock().clone();
    let here = library.with_hidden();
    let read = move |view: &View| {
        let links = view.cloud_links()?;
        if links.is_empty() {
            return Ok(Vec::new());
        }
        let standings = view.standings()?;
        let (mut lists, orphaned) = (view.link_lists()?, view.orphaned_links()?);
        let mut all = Vec::new();
        for link in links {
            let album = lists.remove(&LinkId(link.id)).and_then(|list| list.album);
            let is_orphaned = orphaned.contains(&LinkId(link.id))
                || album.is_none() && !link.contents.title.is_empty();
            let is_uploading = running.contains(&link.id)
                || here.inner.cloud_links.uploads.is_running(LinkId(link.id));
            let has_expired = link.contents.expires_ms <= now_ms();
            let is_abandoned =
                !link.progress.is_finished && link.author == here.core().device() && !is_uploading;
            let end = if has_expired {
                Some(End::Expired)
            } else if is_abandoned {
                Some(End::Abandoned)
            } else if link.progress.is_revoked
                || is_orphaned
                || standings.theft_of(link.author).is_some()
            {
                Some(End::Revoked)
            } else {
                None
            };
            let photos = match end {
                None => withdrawn_photos(view, LinkId(link.id), &link.contents.photos)?
                    .into_iter()
                    .filter(|at| !link.progress.removed_photos.contains(at))
                    .collect(),
                Some(_) => Vec::new(),
            };
            let may_grow = !(link.progress.is_finished || has_expired || is_abandoned);
            let is_deleted =
                may_grow && unrecorded.get(&link.id) == Some(&(end.is_some(), photos.clone()));
            all.push(Due {
                link,
                album,
                end,
                photos,
                may_grow,
                is_deleted,
            });
        }
        Ok(all)
    };
    library.with_hidden().core().read(read).await
}

/// The positions of those of a link's `photos` of which anything was taken away. Their files cannot be changed, because
/// no device has the key.
pub(super) fn withdrawn_photos(view: &View, link: LinkId, photos: &[FileHash]) -> Result<Vec<u32>> {
    let entries = view.list_entries(link)?;
    let mut positions = Vec::new();
    for (position, id) in (0..).zip(photos) {
        // The record of a new photo can reach this device later than that of the link.
        if !view.contains(id)? {
            continue;
        }
        let current = view.current(id)?;
        let is_intact = match entries.get(&current).map(|entry| &entry.photo) {
            Some(Some(photo)) => view
                .still_published(photo)?
                .is_some_and(|(left, _)| left == *photo),
            Some(None) => false,
            // The list follows the link's record, and a link from another branch has none.
            None => view.photo(&current)?.as_ref().is_some_and(may_be_shown),
        };
        positions.extend((!is_intact).then_some(position));
    }
    Ok(positions)
}

/// Deleting succeeds in any bucket of the right name. After a change of provider, the link would then count as ended
/// while its files are still at the old one. Two PCs may also reach one store at different addresses, so it is enough
/// if the link's files are there.
async fn expect_right_cloud(folder: &LinkFolder, link: &CloudLink) -> Result<()> {
    let is_elsewhere = folder
        .host()
        .await
        .is_some_and(|host| host != link.contents.host);
    if is_elsewhere && folder.is_empty().await.map_err(store_error)? {
        return Err(CloudLinkError::OtherCloud(link.contents.host.clone()).into());
    }
    Ok(())
}

async fn carry_out(library: &Library, due: Due) -> Result<()> {
    if due.is_deleted || due.end.is_none() && due.photos.is_empty() {
        return Ok(());
    }
    let id = LinkId(due.link.id);
    let folder = folder_of(library, id, &due.link.contents)?;
    if due.shows_too_much() {
        expect_right_cloud(&folder, &due.link).await?;
    }
    let deleted = match due.end {
        Some(_) => folder.delete_all().await,
        None => folder.delete(&file_names(&due.photos)).await,
    };
    deleted.map_err(store_error)?;
    if due.may_grow {
        let unrecorded = &library.inner.cloud_links.unrecorded;
        unrecorded
            .lock()
            .insert(id.0, (due.end.is_some(), due.photos));
    } else if due.end.is_some() {
        record(library, id, Step::Removed).await?;
        let others = folder.delete_expired_links(now_ms() / 1000).await;
        others.map_err(store_error)?;
    } else {
        record(library, id, Step::FilesRemoved(due.photos)).await?;
    }
    Ok(())
}

/// Deletes all that is due. One cloud that fails does not keep the links in another one open.
async fn remove_due(library: &Library) -> Result<Next> {
    // A device that was restored and has not written yet must change neither the cloud nor the household.
    if !library.core().may_record() {
        return Ok(Next::Change);
    }
    let _alone = library.inner.cloud_links.removing.lock().await;
    let all = plan(library).await?;
    let next_end_ms = all
        .iter()
        .filter(|due| due.end.is_none() || due.may_grow)
        .map(|due| due.link.contents.expires_ms)
        .min();
    let mut result = Ok(());
    for due in all {
        result = result.and(carry_out(library, due).await);
    }
    result?;
    Ok(next_end_ms.map_or(Next::Change, |end_ms| {
        let left = Duration::from_millis(end_ms.saturating_sub(now_ms()).try_into().unwrap_or(0));
        Next::Within(left.min(LOOK_AGAIN))
    }))
}

/// Deletes what is due while a person waits. What fails stays due, and the status says so.
pub(super) async fn try_now(library: &Library) {
    if let Ok(Err(error)) = tokio::time::timeout(WAIT_MAX, remove_due(library)).await {
        tracing::warn!(%error, "the files of a link are deleted later");
    }
}

/// Deletes the files of links in the background.
pub(crate) struct RemovingLinkFiles;

impl Worker<Library> for RemovingLinkFiles {
    const WORK: Work = Work::Essential;
    const ERRORS: Errors<Library> =
        Errors::Log("the files of a link are not deleted yet, and that will be tried again");
    const TRIGGERS: &'static [Trigger] = &[Trigger::Catalog, Trigger::Household];
    const COLLECT: Duration = Duration::from_millis(200);

    async fn round(&mut self, library: &Library) -> Result<Next> {
        remove_due(library).await
    }
}
