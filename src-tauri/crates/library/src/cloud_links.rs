//! Links for a week whose files are in the family's cloud, so that they work while every PC is off.
//!
//! A link is a snapshot. One device [uploads](upload) encrypted copies and a page, and shows the address once. The key
//! and the signatures are only in that address, so no device can change the page later. What any device can do is
//! [delete](removal) files, and the ledger records enough for that.

mod encryption;
mod error;
mod removal;
mod upload;

use kinfolio_access::{Grant, secrets};
use kinfolio_backup::link_files::{self, LinkFolder};
use kinfolio_catalog::LibraryEdit;
use kinfolio_catalog::cloud_link::{CloudLink, Contents, Step};
use kinfolio_core::error::Result;
use kinfolio_core::tasks::jobs::Jobs;
use kinfolio_core::writing::submit::{CommitState, edit_context, send};
use tokio_util::sync::CancellationToken;

use crate::Library;
use crate::links::LinkId;

pub use error::CloudLinkError;
pub(crate) use removal::RemovingLinkFiles;
pub use upload::{Estimate, Outcome, Upload, VIDEO_BYTES_MAX, estimate, start};

/// The household's secret that names another bucket than the backup.
const NAMED_BUCKET: &str = "link-bucket";

/// The uploads of this process, and its removals.
#[derive(Default)]
pub(crate) struct State {
    uploads: Jobs<Upload, CancellationToken>,
    /// Held while files are deleted.
    removing: tokio::sync::Mutex<()>,
    unrecorded: parking_lot::Mutex<removal::Unrecorded>,
}

/// A link that may still have files in the cloud.
#[derive(Clone, Debug)]
pub struct Listed {
    /// What the ledger records.
    pub link: CloudLink,
    /// The current name of its album. `None` if it has none, or if that was removed.
    pub album: Option<String>,
    /// Whether it was revoked or has expired.
    pub has_ended: bool,
    /// Whether its visitors see more than they should, until its files are deleted.
    pub shows_too_much: bool,
    /// How many of its photos were taken away, and are still in the cloud.
    pub photos_to_remove: usize,
}

/// The bucket for new links: the one that was named for them, or else the backup if that is in a cloud.
pub fn bucket(library: &Library) -> Option<String> {
    named_bucket(library).or_else(|| link_files::cloud_of_backup(library.backup()))
}

/// The bucket that was named for links.
pub fn named_bucket(library: &Library) -> Option<String> {
    secrets::get(library.access(), NAMED_BUCKET).map(|secret| secret.value)
}

/// Names a bucket for new links on all devices. With `None`, they go to the backup's cloud.
///
/// # Errors
/// The address is not that of a cloud, or it cannot be saved.
pub async fn name_bucket(library: &Library, address: Option<&str>) -> Result<()> {
    let address = address.map(link_files::cloud_address).transpose()?;
    secrets::set(library.access(), NAMED_BUCKET, address).await
}

/// The links that may still have files in the cloud, the oldest first.
///
/// # Errors
/// The catalogue cannot be read.
pub async fn list(library: &Library) -> Result<Vec<Listed>> {
    // A short command runs no worker.
    if !library.inner.is_node {
        removal::try_now(library).await;
    }
    let listed = |due: removal::Due| Listed {
        has_ended: due.end.is_some(),
        shows_too_much: due.shows_too_much(),
        photos_to_remove: if due.shows_too_much() {
            due.photos.len()
        } else {
            0
        },
        album: due.album,
        link: due.link,
    };
    Ok(removal::plan(library)
        .await?
        .into_iter()
        .map(listed)
        .collect())
}

/// The latest uploads that somebody has started in this process. Other people must not get their addresses.
pub fn uploads_of(library: &Library, grant: Grant) -> Vec<Upload> {
    let mut uploads = library.inner.cloud_links.uploads.list();
    uploads.retain(|upload| upload.owner == grant);
    uploads
}

/// How many links show more than they should, because files are still to be deleted.
pub(crate) async fn count_pending_removals(library: &Library) -> Result<u64> {
    let all = removal::plan(library).await?;
    Ok(all.iter().filter(|due| due.shows_too_much()).count() as u64)
}

/// Revokes a link, and deletes its files if the cloud answers. Otherwise any device does that later. Returns `None`
/// if no link in a cloud has this id.
///
/// # Errors
/// The ledger cannot write.
pub async fn revoke(library: &Library, id: LinkId) -> Result<Option<CommitState>> {
    if find(library, id)?.is_none() {
        return Ok(None);
    }
    let state = record(library, id, Step::Revoked).await?;
    if let Some(upload) = library.inner.cloud_links.uploads.find(id) {
        upload.stop.cancel();
        upload.ended().await?;
    }
    removal::try_now(library).await;
    Ok(Some(state))
}

fn find(library: &Library, id: LinkId) -> Result<Option<CloudLink>> {
    let links = library.core().projection().view().cloud_links()?;
    Ok(links.into_iter().find(|link| link.id == id.0))
}

async fn record(library: &Library, id: LinkId, step: Step) -> Result<CommitState> {
    let edit = LibraryEdit::CloudLink(id.0, step).encode_on(edit_context());
    Ok(send(library.core(), vec![edit]).await?.settled)
}

fn folder_of(library: &Library, id: LinkId, contents: &Contents) -> Result<LinkFolder> {
    link_files::open(
        library.backup(),
        &contents.bucket,
        &id.0,
        contents.expires_ms,
    )
}

/// The numbers of a photo's two files: its preview with date and caption, and its copy. A number is the name of a
/// file, and a part of its nonces. The page's list has the number 0.
fn file_numbers(position: u32) -> [u32; 2] {
    [2 * position + 1, 2 * position + 2]
}

fn file_names(positions: &[u32]) -> Vec<String> {
    let numbers = positions.iter().copied().flat_map(file_numbers);
    numbers.map(|number| number.to_string()).collect()
}
