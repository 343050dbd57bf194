//! Originals and videos, which the app needs once it has deleted its own files to free up space.
//!
//! A token gets only files whose bytes it has sent itself. Knowing a checksum is not enough, and a later version of the
//! photo is not sent instead, because it may hold what the household has added since.

use axum::Extension;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, HeaderValue, header};
use axum::response::Response;
use futures_util::future::BoxFuture;
use kinfolio_library::catalog::PhotoFile;
use kinfolio_library::{Library, LibraryError};

use crate::Refusal;
use crate::assets::own;
use crate::request::User;

/// The containers that phones record in. Their players take these as they are, without a wait for a conversion.
const OF_PHONES: [&str; 3] = ["video/mp4", "video/quicktime", "video/3gpp"];

/// The form in which a file is sent.
#[derive(Clone, Copy, Debug)]
pub enum Form {
    /// The bytes as they arrived.
    Original,
    /// A video that every player takes.
    Converted,
}

/// Answers a request with these headers, such as `Range`. The server sends files in the same way for all its protocols.
#[derive(Clone, Copy, Debug)]
pub struct SendFile(pub fn(Library, PhotoFile, Form, HeaderMap) -> Sending);

/// The answer with a file, once its first bytes are there.
pub type Sending = BoxFuture<'static, Result<Response, Refusal>>;

pub(crate) async fn original(
    State(library): State<Library>,
    Extension(send): Extension<SendFile>,
    user: User,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let photo = kept(&library, &user, id).await?;
    (send.0)(library, photo, Form::Original, headers)
        .await
        .map(asking_again)
}

pub(crate) async fn playback(
    State(library): State<Library>,
    Extension(send): Extension<SendFile>,
    user: User,
    Path(id): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let photo = kept(&library, &user, id).await?;
    let form = if OF_PHONES.contains(&&*photo.metadata.mime) {
        Form::Original
    } else {
        Form::Converted
    };
    (send.0)(library, photo, form, headers)
        .await
        .map(asking_again)
}

/// The user's own file with this id, unless it is purged. Its bytes may still be on a disk then.
async fn kept(library: &Library, user: &User, id: String) -> Result<PhotoFile, Refusal> {
    let (photo, _) = own(library, user.sender.id, id).await?;
    if photo.purged {
        return Err(LibraryError::Purged { id: photo.id }.into());
    }
    Ok(photo)
}

/// The photo may be hidden by the next time that the app shows it.
fn asking_again(mut response: Response) -> Response {
    let value = HeaderValue::from_static("private, no-cache");
    response.headers_mut().insert(header::CACHE_CONTROL, value);
    response
}
