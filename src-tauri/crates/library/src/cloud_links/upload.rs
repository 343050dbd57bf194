//! Puts a link into the cloud: tries the cloud, uploads two encrypted files for each photo, and then the page.
//!
//! The ledger has the link before its first photo is uploaded, so the files are deleted even if this process is
//! killed. The page's list has only sizes and addresses. A photo's date, caption and name are in its preview's file,
//! so they vanish with the photo.

use std::io;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt, stream};
use kinfolio_access::Grant;
use kinfolio_backup::link_files::{BackupStoreError, LinkFolder, store_error};
use kinfolio_catalog::cloud_link::{Contents, Step};
use kinfolio_catalog::{LibraryEdit, PhotoFile, Precision, Publication, PublishedPhoto};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::tasks::jobs;
use kinfolio_core::tasks::power::Work;
use kinfolio_core::writing::publishing;
use kinfolio_core::writing::submit::send;
use kinfolio_environment::{activity, now_ms, random};
use kinfolio_export::{Purpose, exported_file};
use kinfolio_stores::PreviewSize;
use serde_json::{Value, json};
use tokio::sync::watch;
use tokio_util::io::ReaderStream;
use tokio_util::sync::CancellationToken;

use super::encryption::{Key, Pieces};
use super::{CloudLinkError, bucket, file_names, file_numbers, find, folder_of, record, removal};
use crate::links::{self, LinkId};
use crate::showing::{self, Chosen};
use crate::videos::{self, Playable};
use crate::{Library, pictures};

/// S3 signs for at most seven days.
const LIFETIME_MS: i64 = 7 * 86_400_000;

/// A visitor's browser has to download and decrypt a whole video before it plays. Larger ones are left out.
pub const VIDEO_BYTES_MAX: u64 = 500_000_000;

/// The usual size of a large preview.
const PREVIEW_BYTES: u64 = 130_000;

/// While one photo is drawn, another one is sent.
const PHOTOS_AT_ONCE: usize = 2;

/// Most links that have files in a cloud.
const LINKS_MAX: usize = 100;

/// Stands in for the page while the cloud is tried.
const TRIAL_PAGE: &str = "<!doctype html><title>Kinfolio</title>";

/// What a link would upload.
#[derive(Clone, Copy, Debug)]
pub struct Estimate {
    /// The number of photos and videos.
    pub photos: u64,
    /// About how many bytes.
    pub bytes: u64,
    /// The videos that are left out, because they are larger than [`VIDEO_BYTES_MAX`].
    pub large_videos: u64,
}

/// The status of an upload. It has no `Debug`, so that the address cannot be logged.
#[derive(Clone)]
pub struct Upload {
    /// The id of its link.
    pub id: LinkId,
    /// Who has started it.
    pub(super) owner: Grant,
    /// What it uploads.
    pub estimate: Estimate,
    /// The photos that are in the cloud.
    pub uploaded: u64,
    /// The photos that were left out, because no copy could be made or somebody has hidden or trashed them meanwhile.
    pub left_out: u64,
    /// `None` while it runs.
    pub outcome: Option<Outcome>,
}

/// How an upload has ended.
#[derive(Clone)]
pub enum Outcome {
    /// The link works at this address.
    Ready(String),
    /// There is no link.
    Failed {
        /// The stable code of the error.
        code: &'static str,
        /// Its text.
        detail: String,
    },
}

impl jobs::Job for Upload {
    type Id = LinkId;
    const ENDED_MAX: usize = 20;

    fn id(&self) -> LinkId {
        self.id
    }

    fn is_over(&self) -> bool {
        self.outcome.is_some()
    }
}

/// What a link to these photos would upload.
///
/// # Errors
/// The album or a photo is unknown, or there are no photos or too many.
pub async fn estimate(library: &Library, chosen: Chosen, edge: Option<u32>) -> Result<Estimate> {
    let mut showing = showing::resolve(library, chosen).await?;
    Ok(leave_out_large_videos(&mut showing.photos, edge))
}

fn leave_out_large_videos(photos: &mut Vec<PhotoFile>, edge: Option<u32>) -> Estimate {
    let chosen = photos.len();
    photos.retain(|photo| photo.is_picture() || photo.size <= VIDEO_BYTES_MAX);
    let bytes_of = |photo: &PhotoFile| {
        // A copy of a HEIC or raw file is a JPEG, which takes about a fifth of a byte for each pixel.
        let is_recoded = photo.is_picture() && photo.metadata.mime != "image/jpeg";
        let (width, height) = photo.shown_size();
        let copy = if is_recoded {
            u64::from(width) * u64::from(height) / 5
        } else {
            photo.size
        };
        let longest = width.max(height);
        let copy = match edge.filter(|edge| photo.is_picture() && *edge < longest) {
            Some(edge) => (copy as f64 * (f64::from(edge) / f64::from(longest)).powi(2)) as u64,
            None => copy,
        };
        copy + PREVIEW_BYTES.min(copy)
    };
    Estimate {
        photos: photos.len() as u64,
        bytes: photos.iter().map(bytes_of).sum(),
        large_videos: (chosen - photos.len()) as u64,
    }
}

/// Checks that the cloud allows links, and starts the upload. `edge` is the longest edge of its pictures at most, in
/// pixels, and `page` is the HTML of the page for visitors.
///
/// # Errors
/// As [`estimate`]; the household has no cloud; the cloud or the credentials do not allow links; or the ledger cannot
/// write.
pub async fn start(
    library: &Library,
    chosen: Chosen,
    edge: Option<u32>,
    owner: Grant,
    page: String,
) -> Result<Upload> {
    let bucket = bucket(library).ok_or(CloudLinkError::NoCloud)?;
    let mut showing = showing::resolve(library, chosen).await?;
    let estimate = leave_out_large_videos(&mut showing.photos, edge);
    if estimate.photos == 0 {
        return Err(CloudLinkError::OnlyLargeVideos.into());
    }
    if library.core().projection().view().cloud_links()?.len() >= LINKS_MAX {
        let what = "links";
        let max = LINKS_MAX;
        return Err(LibraryError::TooMany { what, max });
    }
    let id = LinkId(random());
    let photos = showing.published(&library.core().view())?;
    let created_ms = now_ms();
    let mut contents = Contents {
        title: showing.title,
        bucket,
        host: String::new(),
        created_ms,
        expires_ms: created_ms + LIFETIME_MS,
        photos: showing.photos.iter().map(|photo| photo.id).collect(),
    };
    let folder = folder_of(library, id, &contents)?;
    contents.host = folder.host().await.unwrap_or_default();
    let upload = Upload {
        id,
        owner,
        estimate,
        uploaded: 0,
        left_out: 0,
        outcome: None,
    };
    let (status, watcher) = watch::channel(upload.clone());
    let uploader = Uploader {
        library: library.without_hidden(),
        id,
        folder,
        contents,
        photos,
        edge,
        key: Key::random(),
        status,
    };
    uploader.try_cloud().await?;
    let stop = library.core().tasks().closing().child_token();
    library.inner.cloud_links.uploads.add(watcher, stop.clone());
    // Only the task ends the upload, so it has to write the record too: this request can be dropped at any time.
    let (begun, has_begun) = tokio::sync::oneshot::channel();
    let work = async move {
        let recorded = uploader.begin(owner).await;
        let _ = begun.send(());
        uploader.run(recorded, &page, stop).await;
    };
    library.core().tasks().spawn(activity::track("link", work));
    let _ = has_begun.await;
    Ok(upload)
}

struct Uploader {
    /// Without hidden photos.
    library: Library,
    id: LinkId,
    contents: Contents,
    /// What is published of each photo in `contents`.
    photos: Vec<PublishedPhoto>,
    /// The size that was chosen for the copies of pictures.
    edge: Option<u32>,
    folder: LinkFolder,
    key: Key,
    status: watch::Sender<Upload>,
}

/// A photo whose files are in the cloud.
struct Uploaded {
    position: u32,
    /// What the page needs to lay it out.
    entry: Value,
}

impl Uploader {
    /// Records the link with its published list.
    async fn begin(&self, owner: Grant) -> Result<()> {
        let begun = LibraryEdit::CloudLink(self.id.0, Step::Begun(Box::new(self.contents.clone())));
        send(
            self.library.core(),
            vec![begun.encode_on(links::context_of(owner))],
        )
        .await?;
        let publication = Publication {
            photos: self.photos.clone(),
            ..Publication::of(self.id)
        };
        publishing::write(self.library.core(), vec![publication])
            .await
            .map(drop)
    }

    /// Finds out with a tiny page whether a link would work here, and whether it could be revoked.
    async fn try_cloud(&self) -> Result<()> {
        self.folder
            .sign_page(self.time_left())
            .await
            .map_err(CloudLinkError::Unfit)?;
        let tried = self.publish(TRIAL_PAGE.into()).await;
        let deleted = self.folder.delete_all().await.map_err(store_error);
        tried.and(deleted)
    }

    /// Writes the page, and returns its address once a request without credentials has got it.
    async fn publish(&self, page: Bytes) -> Result<String> {
        self.folder.put_page(page).await.map_err(store_error)?;
        let url = self
            .folder
            .sign_page(self.time_left())
            .await
            .map_err(CloudLinkError::Unfit)?;
        match self.folder.try_page(&url).await.map_err(store_error)? {
            Some(obstacle) => Err(CloudLinkError::Unfit(obstacle).into()),
            None => Ok(url.into()),
        }
    }

    fn time_left(&self) -> Duration {
        let left_ms = (self.contents.expires_ms - now_ms()).clamp(1000, LIFETIME_MS);
        Duration::from_millis(left_ms.unsigned_abs())
    }

    async fn run(self, recorded: Result<()>, page: &str, stop: CancellationToken) {
        let uploading = async {
            recorded?;
            self.upload_all(page).await
        };
        let result = stop.run_until_cancelled(uploading).await;
        let outcome = match result.unwrap_or_else(|| Err(CloudLinkError::Revoked.into())) {
            Ok(url) => Outcome::Ready(url),
            Err(error) => Outcome::Failed {
                code: error.code().name(),
                detail: error.to_string(),
            },
        };
        let has_failed = matches!(outcome, Outcome::Failed { .. });
        self.status
            .send_modify(|upload| upload.outcome = Some(outcome));
        if has_failed {
            // Another device may have recorded the link as removed while files were still arriving.
            let clean = async {
                let _ = self.folder.delete_all().await;
                removal::try_now(&self.library).await;
            };
            self.library
                .core()
                .tasks()
                .closing()
                .run_until_cancelled(clean)
                .await;
        }
    }

    async fn upload_all(&self, page: &str) -> Result<String> {
        let photos = stream::iter((0..).zip(self.photos.clone()));
        let uploads = photos.map(|(position, photo)| async move {
            let _permit = self
                .library
                .core()
                .power()
                .wait_for(Work::InternetTransfer)
                .await;
            self.upload_photo(position, photo).await
        });
        let uploaded: Vec<_> = uploads.buffered(PHOTOS_AT_ONCE).try_collect().await?;
        let uploaded = self
            .without_withdrawn(uploaded.into_iter().flatten().collect())
            .await?;
        if uploaded.is_empty() {
            return Err(CloudLinkError::NothingReadable.into());
        }
        let list = self.list(uploaded).await?;
        let page = format!("{page}<script type=\"text/plain\" id=\"list\">{list}</script>\n");
        let url = self.publish(page.into()).await?;
        self.expect_wanted()?;
        record(&self.library, self.id, Step::Finished).await?;
        // Browsers do not send the part after `#`, so the cloud never learns the key.
        Ok(format!("{url}#{}", self.key.text()))
    }

    /// Fails if another device has revoked the link.
    fn expect_wanted(&self) -> Result<()> {
        match find(&self.library, self.id)? {
            Some(link) if !link.progress.is_revoked => Ok(()),
            _ => Err(CloudLinkError::Revoked.into()),
        }
    }

    /// `None` if the photo is left out. Only a problem with the cloud ends the whole upload.
    async fn upload_photo(
        &self,
        position: u32,
        published: PublishedPhoto,
    ) -> Result<Option<Uploaded>> {
        self.expect_wanted()?;
        let id = published.file;
        let photo = showing::all_shown(&self.library, vec![published])
            .await?
            .pop()
            .map(|shown| shown.photo);
        let mut uploaded = None;
        if let Some(photo) = photo {
            match self.put_files(position, &photo).await {
                Ok(()) => {
                    let (width, height) = photo.shown_size();
                    let kind = if photo.is_picture() { "photo" } else { "video" };
                    let entry = json!({ "position": position, "kind": kind, "width": width, "height": height });
                    uploaded = Some(Uploaded { position, entry });
                }
                Err(Failure::Cloud(error)) => return Err(store_error(error)),
                Err(Failure::Photo(reason)) => {
                    tracing::warn!(%id, reason, "a photo is left out of a link");
                }
            }
        }
        self.status.send_modify(|upload| {
            upload.uploaded += u64::from(uploaded.is_some());
            upload.left_out += u64::from(uploaded.is_none());
        });
        Ok(uploaded)
    }

    async fn put_files(&self, position: u32, photo: &PhotoFile) -> Result<(), Failure> {
        let [preview_number, copy_number] = file_numbers(position);
        let preview = pictures::preview(
            &self.library,
            photo.id,
            PreviewSize::Large,
            photo.adjustments,
        )
        .await?;
        let (name, copy) = self.copy(photo).await?;
        self.put(copy_number, copy).await?;
        let precision = match photo.taken_at.precision {
            Precision::Year => "year",
            Precision::Month => "month",
            _ => "day",
        };
        let details = json!({
            "name": name,
            "caption": photo.caption,
            "taken_at": format!("{:.10}", photo.taken_at.to_string()),
            "taken_precision": precision,
        });
        // JSON has no line breaks, so the first one ends the details.
        let pieces = [Ok(format!("{details}\n").into()), Ok(preview)];
        self.put(preview_number, stream::iter(pieces).boxed()).await
    }

    async fn put(&self, number: u32, plain: Pieces) -> Result<(), Failure> {
        match self
            .folder
            .put(&number.to_string(), self.key.encrypt(number, plain))
            .await
        {
            Err(BackupStoreError::Source { source, .. }) => Err(Failure::Photo(source.to_string())),
            put => put.map_err(Failure::Cloud),
        }
    }

    /// The name and the bytes of what the visitor of a link to an album would download, or play if it is a video.
    async fn copy(&self, photo: &PhotoFile) -> Result<(String, Pieces), Failure> {
        let exporter = self.library.exporter();
        if photo.is_picture() {
            let small = self
                .edge
                .map(|edge| Purpose::link_small(photo.shown_size(), edge));
            let copy = exported_file::make(
                exporter,
                photo.clone(),
                small.unwrap_or(Purpose::LinkDownload),
            )
            .await?;
            let pieces = copy.pieces(exporter).await?.map_err(io::Error::other);
            return Ok((copy.photo.name, pieces.boxed()));
        }
        let name = exported_file::name(photo, Purpose::LinkDownload);
        let name = format!(
            "{}.mp4",
            name.rsplit_once('.')
                .map_or(name.as_str(), |(stem, _)| stem)
        );
        let mut playable = videos::playable(self.library.videos(), photo.id).await?;
        if let Playable::Converting(conversion) = playable {
            // Players can jump only in the finished file.
            conversion.stream()?.try_for_each(async |_| Ok(())).await?;
            playable = videos::playable(self.library.videos(), photo.id).await?;
        }
        let Playable::Ready { file, .. } = playable else {
            return Err(Failure::Photo("its conversion was stopped".to_owned()));
        };
        Ok((
            name,
            ReaderStream::new(tokio::fs::File::from_std(file)).boxed(),
        ))
    }

    /// Deletes the photos that somebody has taken away during the upload, before anybody has the address.
    async fn without_withdrawn(&self, uploaded: Vec<Uploaded>) -> Result<Vec<Uploaded>> {
        let (link, ids) = (self.id, self.contents.photos.clone());
        let read = self.library.with_hidden();
        let mut withdrawn = read
            .core()
            .read(move |view| removal::withdrawn_photos(view, link, &ids))
            .await?;
        let (gone, shown): (Vec<_>, Vec<_>) = uploaded
            .into_iter()
            .partition(|photo| withdrawn.binary_search(&photo.position).is_ok());
        withdrawn = gone.iter().map(|photo| photo.position).collect();
        self.folder
            .delete(&file_names(&withdrawn))
            .await
            .map_err(store_error)?;
        self.status.send_modify(|upload| {
            upload.uploaded -= withdrawn.len() as u64;
            upload.left_out += withdrawn.len() as u64;
        });
        Ok(shown)
    }

    /// The encrypted list of the photos with their signed addresses, in base64.
    async fn list(&self, uploaded: Vec<Uploaded>) -> Result<String> {
        let positions: Vec<_> = uploaded.iter().map(|photo| photo.position).collect();
        let urls = self
            .folder
            .sign(&file_names(&positions), self.time_left())
            .await;
        let urls = urls.map_err(CloudLinkError::Unfit)?;
        let entries = uploaded
            .into_iter()
            .zip(urls.chunks(2))
            .map(|(mut photo, urls)| {
                photo.entry["preview"] = urls[0].as_str().into();
                photo.entry["copy"] = urls[1].as_str().into();
                photo.entry
            });
        let list = json!({
            "title": self.contents.title,
            "expires_ms": self.contents.expires_ms,
            "photos": entries.collect::<Vec<_>>(),
        });
        let plain = stream::iter([Ok(list.to_string().into())]).boxed();
        let chunks: io::Result<Vec<Bytes>> = self.key.encrypt(0, plain).try_collect().await;
        let chunks = chunks
            .map_err(|source| LibraryError::io("encrypt", "the list of a link".as_ref(), source))?;
        Ok(STANDARD.encode(chunks.concat()))
    }
}

/// Why a photo is not in the cloud.
enum Failure {
    /// No copy of it can be made now.
    Photo(String),
    Cloud(BackupStoreError),
}

impl From<LibraryError> for Failure {
    fn from(error: LibraryError) -> Self {
        Self::Photo(error.to_string())
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Photo(error.to_string())
    }
}
