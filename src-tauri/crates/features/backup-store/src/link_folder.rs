//! Stores the files of a link in the backup's cloud, and signs the URLs with which a visitor reads them. So relatives
//! can see an album while all PCs are off. `library/cloud_links.rs` uses this module, and encrypts the files itself.
//!
//! Each link has the folder `links/<end>-<id>/`, where `<end>` is the Unix second at which the link expires. So any
//! device can delete an expired folder without knowing anything else about the link. A signature is valid for reading
//! one object only, so a link gives no access to the backup in the same bucket.

use std::io;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures_util::stream::{self, BoxStream};
use futures_util::{StreamExt, TryStreamExt};
use object_store::client::{HttpRequest, HttpRequestBody, HttpResponse};
use object_store::path::Path;
use object_store::signer::Method;
use object_store::{Attribute, Attributes, MultipartUpload, ObjectStore};
use reqwest::header::HeaderMap;
use url::{Host, Url};

use crate::cloud::Signing;
use crate::connection::{clock_difference, header, is_skewed};
use crate::error::BackupStoreError;
use crate::store::BackupStore;

const LINKS: &str = "links";
const PAGE: &str = "index.html";

/// A larger file is uploaded in parts of this size. R2 needs parts of equal size.
const PART_BYTES: usize = 8 << 20;

/// Azure refuses a signed URL until its own clock has reached the time of signing. If the clocks differ by at most this
/// much, [`LinkFolder::try_page`] waits and tries again.
const CLOCK_WAIT_MAX: Duration = Duration::from_mins(2);

/// Why a link would not work in this cloud, or would not stay private.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The credentials cannot sign, such as a SAS token.
    CannotSign,
    /// The credentials end before the link would.
    TemporaryCredentials,
    /// The endpoint has no TLS, and browsers decrypt only on secure pages.
    PlainHttp,
    /// This device's clock differs from the cloud's, so the link would begin or end at another time.
    Clock,
    /// The cloud refuses the signed address.
    Refused,
    /// The cloud sends the page as a download, or forbids its script.
    NoPages,
    /// The files can be read without a signature, so the link would never end.
    Public,
}

/// The folder of one link.
#[derive(Clone, Debug)]
pub struct LinkFolder {
    backup: BackupStore,
    path: Path,
}

impl BackupStore {
    /// The folder of the link with this id, which expires at the Unix second `expires_s`. `None` if the backup is not
    /// in a cloud.
    pub fn link_folder(&self, id: &[u8], expires_s: i64) -> Option<LinkFolder> {
        self.cloud.as_ref().map(|_| LinkFolder {
            backup: self.clone(),
            path: Path::from(format!("{LINKS}/{expires_s}-{}", hex::encode(id))),
        })
    }
}

impl LinkFolder {
    /// Writes the link's page, or replaces it.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn put_page(&self, html: Bytes) -> Result<(), BackupStoreError> {
        let path = self.file(PAGE);
        let options = attributes("text/html; charset=utf-8").into();
        let put = self
            .backup
            .store
            .put_opts(&path, html.into(), options)
            .await;
        put.map(drop)
            .map_err(|error| self.backup.error_writing(&path, &error))
    }

    /// Writes a file. Only one part of it is in memory at a time.
    ///
    /// # Errors
    /// [`BackupStoreError::Source`] if `pieces` fails, or a problem with the backup.
    pub async fn put(
        &self,
        name: &str,
        pieces: BoxStream<'_, io::Result<Bytes>>,
    ) -> Result<(), BackupStoreError> {
        let path = self.file(name);
        let failed = |error| self.backup.error_writing(&path, &error);
        let attributes = attributes("application/octet-stream");
        let mut parts = Parts {
            pieces: pieces.fuse().boxed(),
            buffer: BytesMut::new(),
        };
        let first = self.next_part(&path, &mut parts).await?;
        if first.len() < PART_BYTES {
            let put = self
                .backup
                .store
                .put_opts(&path, first.into(), attributes.into());
            return put.await.map(drop).map_err(failed);
        }
        let upload = self
            .backup
            .store
            .put_multipart_opts(&path, attributes.into());
        let mut upload = upload.await.map_err(failed)?;
        let sent = self.send_parts(&path, &mut *upload, first, parts).await;
        if sent.is_err() {
            // If this fails too, deleting the folder aborts the upload.
            let _ = upload.abort().await;
        }
        sent
    }

    /// Uploads `first` and the remaining parts one after the other, and completes the upload.
    async fn send_parts(
        &self,
        path: &Path,
        upload: &mut dyn MultipartUpload,
        first: Bytes,
        mut parts: Parts<'_>,
    ) -> Result<(), BackupStoreError> {
        let failed = |error| self.backup.error_writing(path, &error);
        let mut part = first;
        while !part.is_empty() {
            upload.put_part(part.into()).await.map_err(failed)?;
            part = self.next_part(path, &mut parts).await?;
        }
        upload.complete().await.map(drop).map_err(failed)
    }

    /// The next part of a file. It is shorter than [`PART_BYTES`] only at the end.
    async fn next_part(
        &self,
        path: &Path,
        parts: &mut Parts<'_>,
    ) -> Result<Bytes, BackupStoreError> {
        let unreadable = |source| BackupStoreError::Source {
            backup: self.backup.name.to_string(),
            object: path.to_string(),
            source,
        };
        while parts.buffer.len() < PART_BYTES
            && let Some(piece) = parts.pieces.try_next().await.map_err(unreadable)?
        {
            parts.buffer.extend_from_slice(&piece);
        }
        Ok(parts
            .buffer
            .split_to(parts.buffer.len().min(PART_BYTES))
            .freeze())
    }

    /// Signed URLs with which anybody can read these files until `time` has passed. The order is that of `names`.
    ///
    /// # Errors
    /// [`Obstacle::CannotSign`].
    pub async fn sign(&self, names: &[String], time: Duration) -> Result<Vec<Url>, Obstacle> {
        let signing = self.signing()?;
        // The signer does not add the backup's prefix, as the store does.
        let with_prefix = |name: &String| {
            signing
                .prefix
                .parts()
                .chain(self.file(name).parts())
                .collect()
        };
        let paths: Vec<Path> = names.iter().map(with_prefix).collect();
        let signed = signing.signer.signed_urls(Method::GET, &paths, time).await;
        signed.map_err(|_| Obstacle::CannotSign)
    }

    /// The signed URL of the page, if the credentials and the endpoint are suitable for a link. Writes nothing.
    /// # Errors
    /// The [`Obstacle`] that makes them unsuitable.
    pub async fn sign_page(&self, time: Duration) -> Result<Url, Obstacle> {
        let url = self
            .sign(&[PAGE.to_owned()], time)
            .await?
            .pop()
            .ok_or(Obstacle::CannotSign)?;
        if url
            .query_pairs()
            .any(|(name, _)| name == "X-Amz-Security-Token")
        {
            return Err(Obstacle::TemporaryCredentials);
        }
        if url.scheme() != "https" && !is_loopback(&url) {
            return Err(Obstacle::PlainHttp);
        }
        Ok(url)
    }

    /// The host and port that this device's credentials lead to. `None` if they cannot sign.
    pub async fn host(&self) -> Option<String> {
        let mut urls = self
            .sign(&[PAGE.to_owned()], Duration::from_secs(1))
            .await
            .ok()?;
        Some(urls.pop()?.authority().to_owned())
    }

    /// Whether the folder has no file.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn is_empty(&self) -> Result<bool, BackupStoreError> {
        let first = self.backup.store.list(Some(&self.path)).try_next().await;
        Ok(first
            .map_err(|error| self.backup.error_listing(&error))?
            .is_none())
    }

    /// Fetches the page from its signed `url` as a visitor would, without credentials. Returns what keeps the link from
    /// working or from staying private, or `None` if all is well.
    ///
    /// # Errors
    /// The cloud does not answer.
    pub async fn try_page(&self, url: &Url) -> Result<Option<Obstacle>, BackupStoreError> {
        let Ok(signing) = self.signing() else {
            return Ok(Some(Obstacle::CannotSign));
        };
        let mut response = self.fetch(signing, url).await?;
        let clock_offset = clock_difference(response.headers()).unwrap_or_default();
        if !response.status().is_success() && clock_offset <= CLOCK_WAIT_MAX {
            // The cloud's clock may not have reached the time of signing yet. The extra second is needed because the
            // header `Date` has only whole seconds.
            tokio::time::sleep(clock_offset + Duration::from_secs(1)).await;
            response = self.fetch(signing, url).await?;
        }
        let is_refused = !response.status().is_success();
        if is_skewed(response.headers()) || is_refused && clock_offset > CLOCK_WAIT_MAX {
            return Ok(Some(Obstacle::Clock));
        }
        if is_refused {
            return Ok(Some(Obstacle::Refused));
        }
        if !runs_as_page(response.headers()) {
            return Ok(Some(Obstacle::NoPages));
        }
        // Without the signature, the cloud must refuse the page.
        let mut unsigned = url.clone();
        unsigned.set_query(None);
        let is_public = self.fetch(signing, &unsigned).await?.status().is_success();
        Ok(is_public.then_some(Obstacle::Public))
    }

    async fn fetch(&self, signing: &Signing, url: &Url) -> Result<HttpResponse, BackupStoreError> {
        // The cause of a failure is dropped, because its text can contain the signature.
        let unreachable = || BackupStoreError::Unreachable {
            backup: self.backup.name.to_string(),
            detail: "no connection".to_owned(),
        };
        let mut request = HttpRequest::new(HttpRequestBody::empty());
        *request.uri_mut() = url.as_str().parse().map_err(|_| unreachable())?;
        signing
            .client
            .execute(request)
            .await
            .map_err(|_| unreachable())
    }

    /// Deletes files. Those that do not exist count as deleted.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn delete(&self, names: &[String]) -> Result<(), BackupStoreError> {
        self.delete_objects(names.iter().map(|name| self.file(name)).collect())
            .await
    }

    /// Deletes the whole folder.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn delete_all(&self) -> Result<(), BackupStoreError> {
        let listed = self
            .backup
            .store
            .list(Some(&self.path))
            .map_ok(|found| found.location);
        let paths = listed
            .try_collect()
            .await
            .map_err(|error| self.backup.error_listing(&error))?;
        self.delete_objects(paths).await?;
        // A failure is ignored: nobody can read the parts of an unfinished upload, and not every key may list them.
        let _ = self
            .backup
            .abort_uploads(&self.path, |stored_name, _| {
                stored_name.prefix_matches(&self.path)
            })
            .await;
        Ok(())
    }

    /// Deletes the folders of all links in this backup that have expired before the Unix second `now_s`. This also
    /// finds links that the ledger lacks, such as one whose PC broke down during the upload.
    ///
    /// # Errors
    /// A request to the backup fails.
    pub async fn delete_expired_links(&self, now_s: i64) -> Result<(), BackupStoreError> {
        let listed = self
            .backup
            .store
            .list_with_delimiter(Some(&Path::from(LINKS)))
            .await;
        for path in listed
            .map_err(|error| self.backup.error_listing(&error))?
            .common_prefixes
        {
            if path
                .filename()
                .and_then(expiry_of)
                .is_some_and(|end| end < now_s)
            {
                let backup = self.backup.clone();
                Self { backup, path }.delete_all().await?;
            }
        }
        Ok(())
    }

    async fn delete_objects(&self, paths: Vec<Path>) -> Result<(), BackupStoreError> {
        let mut deleted = self
            .backup
            .store
            .delete_stream(stream::iter(paths).map(Ok).boxed());
        while let Some(result) = deleted.next().await {
            match result {
                Ok(_) | Err(object_store::Error::NotFound { .. }) => {}
                Err(error) => {
                    return Err(self.backup.error_writing(&self.path, &error).for_deletion());
                }
            }
        }
        Ok(())
    }

    fn file(&self, name: &str) -> Path {
        Path::from(format!("{}/{name}", self.path))
    }

    fn signing(&self) -> Result<&Signing, Obstacle> {
        let cloud = self.backup.cloud.as_ref();
        cloud
            .and_then(|cloud| cloud.signing.as_ref())
            .ok_or(Obstacle::CannotSign)
    }
}

/// A file that is being cut into parts.
struct Parts<'a> {
    pieces: BoxStream<'a, io::Result<Bytes>>,
    /// The bytes that were read and belong to no part yet.
    buffer: BytesMut,
}

/// The headers with which the cloud serves a file. Browsers must not cache the file, or they would show it after the
/// link was revoked.
fn attributes(content_type: &'static str) -> Attributes {
    Attributes::from_iter([
        (Attribute::ContentType, content_type),
        (Attribute::CacheControl, "no-store"),
    ])
}

/// The Unix second at which the link with this folder name expires. `None` if the name is not that of a link, so that a
/// family's own folder such as `links/2019-holidays` is never deleted.
fn expiry_of(folder: &str) -> Option<i64> {
    let (end, id) = folder.split_once('-')?;
    let is_id = id.len() == 16 && id.bytes().all(|byte| byte.is_ascii_hexdigit());
    end.parse().ok().filter(|_| is_id && end.len() >= 10)
}

fn is_loopback(url: &Url) -> bool {
    match url.host() {
        Some(Host::Ipv4(ip)) => ip.is_loopback(),
        Some(Host::Ipv6(ip)) => ip.is_loopback(),
        host => host == Some(Host::Domain("localhost")),
    }
}

/// Whether a browser shows a response with these headers as a page, and runs its inline script.
fn runs_as_page(headers: &HeaderMap) -> bool {
    let text = |name| {
        header(headers, name)
            .unwrap_or_default()
            .to_ascii_lowercase()
    };
    let policy = text("content-security-policy");
    let directive = |name: &str| {
        policy
            .split(';')
            .map(str::trim)
            .find(|entry| entry.starts_with(name))
    };
    let scripts = directive("script-src").or_else(|| directive("default-src"));
    let kind = text("content-type").parse::<mime::Mime>();
    kind.is_ok_and(|kind| kind.essence_str() == "text/html")
        && !text("content-disposition").starts_with("attachment")
        && directive("sandbox").is_none()
        && scripts.is_none_or(|allowed| allowed.contains("'unsafe-inline'"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_download_and_a_policy_against_scripts_are_no_page() {
        for (name, value, runs) in [
            ("content-disposition", "inline", true),
            (
                "content-disposition",
                "attachment; filename=index.html",
                false,
            ),
            ("content-type", "text/plain", false),
            ("content-security-policy", "block-all-mixed-content", true),
            ("content-security-policy", "sandbox", false),
            (
                "content-security-policy",
                "img-src *; default-src 'none'",
                false,
            ),
            (
                "content-security-policy",
                "default-src *; script-src 'unsafe-inline'",
                true,
            ),
        ] {
            let mut headers = HeaderMap::new();
            headers.insert("content-type", "text/html; charset=utf-8".parse().unwrap());
            headers.insert(name, value.parse().unwrap());
            assert_eq!(runs_as_page(&headers), runs, "{name}: {value}");
        }
    }

    #[test]
    fn only_folders_of_links_have_an_end() {
        assert_eq!(
            expiry_of("1800000000-0123456789abcdef"),
            Some(1_800_000_000)
        );
        for name in ["2019-holidays", "2019-0123456789abcdef", "bookmarks"] {
            assert_eq!(expiry_of(name), None, "{name}");
        }
    }
}
