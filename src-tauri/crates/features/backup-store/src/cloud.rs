//! The parts of a cloud backup that the `ObjectStore` trait does not offer: facts from the cloud's responses, the list
//! of unfinished uploads, and signed URLs. `opening.rs` builds them.
//!
//! This header also explains how the documented numbers of requests were calculated.
//!
//! The requests for 50 GB in `docs/reference/backup.md` are calculated for 10,000 photos of 4 MB and 100 videos of 100
//! MB. A photo takes three requests: it is looked for, written and read back. A video takes 17, of which 12 are parts,
//! and two more without encryption. Each segment of the ledger is written twice, after its spare was looked for. The
//! figures assume 10,000 segments, because there is about one for each photo on a slow line, and fewer on a fast one.
//!
//! A scrub takes 70 requests for its listing and its sample, and then reads each segment and its spare. It reads 300
//! segments a day, which takes up to 900 requests, so for such a library it lasts most of the month.
//!
//! The expiry of an Azure SAS token is read from the token. If a stored access policy sets it, no date is known.

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use object_store::aws::AmazonS3;
use object_store::client::{HttpClient, HttpRequest, HttpRequestBody};
use object_store::path::Path;
use object_store::signer::{Method, SignedUrlOptions, Signer};

use crate::connection::Observed;

/// What a `BackupStore` in a cloud has besides its `ObjectStore`.
#[derive(derive_more::Debug)]
#[debug("Cloud")]
pub(crate) struct Cloud {
    pub(crate) observed: Arc<Observed>,
    /// `None` for Azure, which deletes the parts of an unfinished upload after a week, and for S3 without credentials.
    pub(crate) uploads: Option<Uploads>,
    /// `None` if the credentials cannot sign, such as a SAS token.
    pub(crate) signing: Option<Signing>,
}

/// Signs the URLs of a link's files, and fetches them as a visitor would (`link_folder.rs`).
pub(crate) struct Signing {
    pub(crate) signer: Arc<dyn Signer>,
    /// The store's HTTP client. It adds no credentials to a request.
    pub(crate) client: HttpClient,
    /// The prefix of all objects.
    pub(crate) prefix: Path,
}

/// Access to the unfinished multipart uploads in an S3 bucket (`unfinished.rs`).
pub(crate) struct Uploads {
    pub(crate) store: AmazonS3,
    /// The store's HTTP client. It is used directly, because `object_store` has no request that lists uploads.
    pub(crate) client: HttpClient,
    /// The prefix of all objects.
    pub(crate) prefix: Path,
}

impl Uploads {
    /// Sends `ListMultipartUploads` for the names that begin with `under`, and returns the XML of the response.
    pub(crate) async fn list(&self, under: &Path) -> object_store::Result<String> {
        let prefix: Path = self.prefix.parts().chain(under.parts()).collect();
        let query = [("uploads", ""), ("prefix", prefix.as_ref())];
        let options = SignedUrlOptions::new().with_query(query);
        let whole_bucket = Path::default();
        let url =
            self.store
                .signed_url_opts(Method::GET, &whole_bucket, SIGNATURE_LIFETIME, &options);
        let mut request = HttpRequest::new(HttpRequestBody::empty());
        *request.uri_mut() = url.await?.as_str().parse().map_err(s3_error)?;
        let response = self.client.execute(request).await.map_err(s3_error)?;
        let status = response.status();
        let body = response.into_body().bytes().await.map_err(s3_error)?;
        let body = String::from_utf8_lossy(&body).into_owned();
        if status.is_success() {
            Ok(body)
        } else {
            Err(s3_error(format!("status code: {status}: {body}")))
        }
    }
}

fn s3_error(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> object_store::Error {
    object_store::Error::Generic {
        store: "S3",
        source: error.into(),
    }
}

/// How long the signature of a request is valid. It allows for a clock that is behind.
const SIGNATURE_LIFETIME: Duration = Duration::from_mins(20);

/// The time at which a SAS token expires, from its field `se`. Azure accepts a date, and a time with or without
/// seconds, in UTC.
pub(crate) fn token_end(token: &str) -> Option<SystemTime> {
    let mut fields = url::form_urlencoded::parse(token.trim_start_matches('?').as_bytes());
    let (_, end) = fields.find(|(name, _)| name == "se")?;
    let end = end.trim_end_matches('Z');
    // Fill in the time or the seconds if they are left out.
    let padding = "0000-00-00T00:00:00".get(end.len()..).unwrap_or_default();
    humantime::parse_rfc3339_weak(&format!("{end}{padding}")).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_end_of_a_token_is_read_in_each_form() {
        for (token, expected) in [
            ("?se=2030-05-06&sig=x", Some("2030-05-06T00:00:00Z")),
            ("sp=r&se=2030-05-06T07:08Z", Some("2030-05-06T07:08:00Z")),
            ("se=2030-05-06T07%3A08%3A09Z", Some("2030-05-06T07:08:09Z")),
            ("se=2030-05-06T07:08:09.12Z", Some("2030-05-06T07:08:09Z")),
            ("si=policy&sig=x", None),
            ("se=soon", None),
        ] {
            let end =
                token_end(token).map(|end| humantime::format_rfc3339_seconds(end).to_string());
            assert_eq!(end.as_deref(), expected, "{token}");
        }
    }
}
