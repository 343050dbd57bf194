//! WebDAV at `/dav/`: an inbox for each token that may upload, and the library's folders for those that may read. The
//! password is the token, with any user name.
//!
//! Empty files and temporary names in an inbox are not imported. A photo is imported when it gets its final name, and a
//! damaged file with the name of a photo is imported too. Replacing a file deletes no photo, but if the new file is a
//! longer form of the old one, the unfinished photo goes to the trash. Parts of a file (`Content-Range`) are refused.
//!
//! `X-OC-Mtime` sets the time of a file. So does `Win32LastModifiedTime`, which Windows Explorer sends after the bytes.
//! A photo without a better date then gets that time as a change in its history. A time before 1995 is not used as a
//! date.

mod entry;
mod file;
mod tree;
mod windows_time;
mod xml_limits;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use axum::body::{Body, HttpBody};
use axum::extract::Request;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use axum::{Extension, Router};
use base64::prelude::{BASE64_STANDARD, Engine};
use dav_server::DavHandler;
use dav_server::davpath::DavPath;
use dav_server::memls::MemLs;
use kinfolio_api_types::Problem;
use kinfolio_http_access::client::Client;
use kinfolio_http_access::{Guard, bearer};
use kinfolio_library::access::Scope;
use kinfolio_library::catalog::SenderId;
use kinfolio_library::folder_view::FolderView;
use kinfolio_library::phones::inbox::Content;
use kinfolio_library::phones::{self, PhoneError};
use kinfolio_library::{Library, upload};
use parking_lot::Mutex;

use tree::{Properties, Tree};

/// People choose the lines about HTTP with `KINFOLIO_LOG=kinfolio_http`.
const LOG_TARGET: &str = "kinfolio_http::dav";

const PREFIX: &str = "/dav";

/// The time of an uploaded file in Unix seconds, as ownCloud's clients, rclone and PhotoSync send it.
const MODIFIED: &str = "x-oc-mtime";

type LocksAndProperties = (Box<MemLs>, Arc<Properties>);

/// What lasts longer than a request. Locks and properties are lost at a restart, which clients expect of locks.
struct Shared {
    /// Without hidden photos.
    library: Library,
    guard: Arc<Guard>,
    senders: Mutex<HashMap<SenderId, LocksAndProperties>>,
    folders: FolderView,
}

/// The routes. Each request needs its [`Client`] among its extensions.
pub fn router(library: &Library, guard: Arc<Guard>) -> Router {
    let shared = Arc::new(Shared {
        library: library.without_hidden(),
        guard,
        senders: Mutex::default(),
        folders: FolderView::default(),
    });
    let route = any(
        move |Extension(client): Extension<Client>, request: Request| {
            answer(shared, client, request)
        },
    );
    Router::new()
        .route("/dav", route.clone())
        .route("/dav/", route.clone())
        .route("/dav/{*path}", route)
}

async fn answer(shared: Arc<Shared>, client: Client, request: Request) -> Response {
    let mut response = handle(shared, &client, request).await.into_response();
    let challenge = HeaderValue::from_static("Basic realm=\"Kinfolio\", charset=\"UTF-8\"");
    if response.status() == StatusCode::UNAUTHORIZED {
        response
            .headers_mut()
            .insert(header::WWW_AUTHENTICATE, challenge);
    }
    // A browser must not run an uploaded page as if it were Kinfolio's.
    response.headers_mut().insert(
        header::CONTENT_SECURITY_POLICY,
        HeaderValue::from_static("sandbox; default-src 'none'"),
    );
    response
}

async fn handle(
    shared: Arc<Shared>,
    client: &Client,
    request: Request,
) -> Result<Response, Problem> {
    phones::are_allowed(shared.library.core())
        .then_some(())
        .ok_or(PhoneError::Off)?;
    let token = token(request.headers()).or_else(|| shared.guard.is_local().then(String::new));
    // Before a client is asked for its password.
    if token.is_none() {
        client.expect_secure()?;
    }
    let token = token.ok_or_else(|| {
        Problem::unauthorized("this needs a token: give it as the password, with any user name")
    })?;
    let sender = shared.guard.sender(client, &token).await?;
    if !sender.may(Scope::Phone) {
        sender.expect(Scope::Read)?;
    }
    upload::check_length(shared.library.ingest(), announced_file(&request))?;
    let (request, xml) = xml_limits::checked(request).await?;
    let patched_time = windows_time::read(&xml).filter(|_| request.method() == "PROPPATCH");
    let path = DavPath::new(request.uri().path())
        .and_then(|mut path| path.set_prefix(PREFIX).map(|()| path))
        .ok();
    let seconds = request
        .headers()
        .get(MODIFIED)
        .and_then(|value| value.to_str().ok()?.split('.').next()?.parse::<u32>().ok());
    let modified =
        seconds.map(|seconds| SystemTime::UNIX_EPOCH + Duration::from_secs(seconds.into()));
    let (locks, properties) = shared
        .senders
        .lock()
        .entry(sender.id)
        .or_insert_with(|| (MemLs::new(), Arc::default()))
        .clone();
    let tree = Tree {
        shared,
        sender,
        modified,
        properties,
    };
    if request.method() == Method::GET
        && !sender.may(Scope::Read)
        && let Some(path) = &path
        && matches!(
            tree.entry(path).await.map(|entry| entry.content),
            Ok(Content::Photo(_))
        )
    {
        return Err(PhoneError::Scope.into());
    }
    let handler = DavHandler::builder()
        .strip_prefix(PREFIX)
        .filesystem(Box::new(tree.clone()))
        .locksystem(locks);
    let mut response = handler
        .read_buf_size(256 << 10)
        .build_handler()
        .handle(request)
        .await
        .map(Body::new);
    if response.status().is_success()
        && let Some((path, time)) = path.zip(patched_time)
        && let Err(error) = tree.set_time(&path, time).await
    {
        tracing::warn!(target: LOG_TARGET, %error, "a request by WebDAV failed");
        return Err(Problem::internal(
            "the file's time was not stored: send the file again",
        ));
    }
    if modified.is_some() && response.status().is_success() {
        response
            .headers_mut()
            .insert(MODIFIED, HeaderValue::from_static("accepted"));
    }
    Ok(response)
}

/// The length that a request announces for its file, or zero. The Finder announces it in a header of its own.
fn announced_file(request: &Request) -> u64 {
    if request.method() != Method::PUT {
        return 0;
    }
    let expected = request.headers().get("x-expected-entity-length");
    let expected = expected.and_then(|value| value.to_str().ok()?.parse().ok());
    expected
        .unwrap_or(0)
        .max(request.body().size_hint().lower())
}

fn token(headers: &HeaderMap) -> Option<String> {
    let basic = || {
        let (scheme, encoded) = headers
            .get(header::AUTHORIZATION)?
            .to_str()
            .ok()?
            .split_once(' ')?;
        let text = String::from_utf8(BASE64_STANDARD.decode(encoded.trim()).ok()?).ok()?;
        Some(
            text.rsplit_once(':')
                .filter(|_| scheme.eq_ignore_ascii_case("basic"))?
                .1
                .trim()
                .to_owned(),
        )
    };
    bearer(headers).map(str::to_owned).or_else(basic)
}
