//! Answers the page while the folder has no library: with the page itself and the requests that create a library. All
//! other API routes return `no_library`. The window and `kinfolio serve --welcome` share this.

mod browser;
mod joining;

use std::path::PathBuf;
use std::sync::Arc;

use axum::extract::{FromRef, State};
use axum::http::StatusCode;
use axum::routing::{any, get, post};
use axum::{Json, Router, middleware};
use futures_util::future::BoxFuture;
use kinfolio_api_types::Problem;
use kinfolio_api_types::backup::CloudCredentials;
use kinfolio_api_types::said::SaidBody;
use kinfolio_http_api::routes::backup::Root;
use kinfolio_http_api::{extract, routes};
use kinfolio_http_server::handler::boxed;
use kinfolio_library::backup::setup::OwnFolders;
use kinfolio_library::founding;
use kinfolio_library::layout::Layout;
use kinfolio_library::node::{KeyError, NearbySearch};
use kinfolio_library::restore::{self, NOT_RESTORED};
use kinfolio_library::{Founding, LibraryError, Token, location};
use serde::{Deserialize, Serialize};
use tokio::sync::{Mutex, Notify, watch};
use tokio::task::spawn_blocking;

use crate::{TrustedProxy, add_headers};

/// The first start in one data folder.
pub struct Welcome {
    data: PathBuf,
    /// Locked while a library is made, so that two requests never overlap.
    making: Mutex<()>,
    /// Number of ledger blocks restored so far; `None` if no restore is running.
    restoring: watch::Sender<Option<u64>>,
    /// The check words that the user has to compare before the current join continues.
    to_compare: watch::Sender<Option<joining::Comparison>>,
    nearby: NearbySearch,
    /// Cancels the current restore or join.
    stop: Notify,
}

/// The program that offers the first start.
pub trait Host: Send + Sync + 'static {
    /// Takes over the library that was just made. Returns the token with which the page signs in, if it needs one.
    fn made(&self) -> BoxFuture<'_, Result<Option<Token>, LibraryError>>;
}

#[derive(Clone)]
struct Shared {
    welcome: Arc<Welcome>,
    host: Arc<dyn Host>,
}

impl FromRef<Shared> for Root {
    fn from_ref(Shared { welcome, .. }: &Shared) -> Self {
        let root = location::intended(&welcome.data).unwrap_or_else(|_| welcome.data.clone());
        Self(OwnFolders::before_restore(&root))
    }
}

impl Welcome {
    /// The first start in `data`.
    pub fn new(data: PathBuf) -> Arc<Self> {
        Arc::new(Self {
            data,
            making: Mutex::default(),
            restoring: watch::Sender::new(None),
            to_compare: watch::Sender::new(None),
            nearby: NearbySearch::default(),
            stop: Notify::new(),
        })
    }

    /// The routes for the app's window.
    pub fn for_window(self: Arc<Self>, host: Arc<dyn Host>) -> Router {
        with_page(
            self.routes(host)
                .layer(middleware::from_fn(kinfolio_http_access::check_window)),
        )
    }

    /// The routes for a browser, which signs in with `code`.
    pub fn for_browser(
        self: Arc<Self>,
        host: Arc<dyn Host>,
        code: Token,
        proxies: Vec<TrustedProxy>,
    ) -> Router {
        with_page(browser::guarded(self.routes(host), code, proxies))
    }

    /// Cancels the current restore or join, and waits until no library is being made.
    pub async fn end(&self) {
        self.stop.notify_waiters();
        drop(self.making.lock().await);
    }

    fn routes(self: Arc<Self>, host: Arc<dyn Host>) -> Router {
        routes::without_library()
            .route("/api/v1/household", post(boxed(found)))
            .route(
                "/api/v1/household/join",
                post(boxed(joining::join))
                    .get(boxed(joining::state))
                    .delete(boxed(stop)),
            )
            .route(
                "/api/v1/household/join/confirm",
                post(boxed(joining::confirm)),
            )
            .route("/api/v1/household/nearby", get(boxed(joining::nearby)))
            .route(
                "/api/v1/household/restore",
                post(boxed(restore))
                    .get(boxed(restoring))
                    .delete(boxed(stop)),
            )
            .route("/api/v1/{*rest}", any(boxed(no_library)))
            .with_state(Shared {
                welcome: self,
                host,
            })
    }
}

fn with_page(routes: Router) -> Router {
    routes
        .layer(middleware::from_fn(add_headers))
        .fallback_service(crate::ui())
}

/// The answer to a request that has made a library.
#[derive(Serialize)]
struct Made<T> {
    #[serde(flatten)]
    body: T,
    #[serde(skip_serializing_if = "Option::is_none")]
    token: Option<String>,
}

type Created<T> = Result<(StatusCode, Json<Made<T>>), Problem>;

async fn created<T>(host: &dyn Host, body: T) -> Created<T> {
    let token = host.made().await?.map(|token| token.secret().to_owned());
    Ok((StatusCode::CREATED, Json(Made { body, token })))
}

/// A household to create on this device; the response has the same form.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Household {
    household: String,
    device: String,
}

async fn found(
    State(Shared { welcome, host }): State<Shared>,
    extract::Json(request): extract::Json<Household>,
) -> Created<Household> {
    let _making = welcome.making.lock().await;
    let root = location::root(&welcome.data)?;
    let Household { household, device } = request.clone();
    let founded = spawn_blocking(move || founding::found(&root, &Founding { household, device }));
    founded.await.map_err(|_| LibraryError::Closing)??;
    created(&*host, request).await
}

/// Shows a value until its request ends, which a browser that leaves can cause at any time.
struct Shown<'a, T>(&'a watch::Sender<Option<T>>);

impl<'a, T> Shown<'a, T> {
    fn new(place: &'a watch::Sender<Option<T>>, value: Option<T>) -> Self {
        place.send_replace(value);
        Self(place)
    }
}

impl<T> Drop for Shown<'_, T> {
    fn drop(&mut self) {
        self.0.send_replace(None);
    }
}

/// What to restore from. It holds the recovery key, so never show or log it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Source {
    bucket: String,
    credentials: Option<CloudCredentials>,
    recovery_key: String,
    device: String,
    /// Only look at the backup: never write to it, and refuse changes.
    #[serde(default)]
    read_only: bool,
    /// Copy no photo that was left in place before a person has said where its folder is now.
    #[serde(default)]
    ask_for_folders: bool,
}

/// The restored household. Its originals are downloaded afterwards.
#[derive(Serialize)]
struct RestoredBody {
    household: String,
    device: String,
    /// When the newest ledger entry in the bucket was made, in Unix milliseconds.
    as_of_ms: Option<i64>,
    /// Descriptions of other branches of the household's history in the bucket.
    others: Vec<String>,
    /// What is missing in the bucket, and what waits for a person.
    left_out: Vec<String>,
    /// The same for translation.
    left_out_said: Vec<SaidBody>,
    /// What no backup holds.
    not_restored: &'static [&'static str],
}

/// Progress of a restore in ledger blocks.
#[derive(Serialize)]
struct RestoringBody {
    running: bool,
    blocks: Option<u64>,
}

async fn restore(
    State(Shared { welcome, host }): State<Shared>,
    extract::Json(source): extract::Json<Source>,
) -> Created<RestoredBody> {
    let key = source.recovery_key.parse();
    let key =
        key.map_err(|error: KeyError| Problem::unprocessable("bad_key", error.to_string()))?;
    let url = source.bucket.trim();
    let credentials = source.credentials.map(Into::into);
    let _making = welcome.making.lock().await;
    let root = location::root(&welcome.data)?;
    let stopped = welcome.stop.notified();
    let _shown = Shown::new(&welcome.restoring, Some(0));
    let show = |blocks| {
        welcome.restoring.send_replace(Some(blocks));
    };
    let device = restore::NewDevice {
        name: &source.device,
        mode: restore::RestoreMode::of(source.read_only, source.ask_for_folders),
    };
    let restored = tokio::select! {
        restored = restore::restore(&root, url, credentials, &key, device, &show) => restored?,
        () = stopped => {
            let detail = "the restore was cancelled and nothing was created; you can start it again";
            return Err(Problem::new(StatusCode::CONFLICT, "restoring_stopped", detail));
        }
    };
    let body = RestoredBody {
        household: restored.household,
        device: source.device,
        as_of_ms: restored.as_of_ms,
        others: restored.others,
        left_out: restored.left_out.iter().map(ToString::to_string).collect(),
        left_out_said: restored.left_out.iter().map(SaidBody::from).collect(),
        not_restored: &NOT_RESTORED,
    };
    created(&*host, body).await
}

async fn restoring(State(Shared { welcome, .. }): State<Shared>) -> Json<RestoringBody> {
    let blocks = *welcome.restoring.borrow();
    let running = blocks.is_some();
    Json(RestoringBody { running, blocks })
}

async fn stop(State(Shared { welcome, .. }): State<Shared>) -> StatusCode {
    welcome.stop.notify_waiters();
    StatusCode::NO_CONTENT
}

/// The problem, a suggested name for this device, and whether a restore was started here.
#[derive(Serialize)]
struct NoLibrary {
    #[serde(flatten)]
    problem: Problem,
    device: String,
    restoring: bool,
}

async fn no_library(State(Root(own)): State<Root>) -> (StatusCode, Json<NoLibrary>) {
    let status = StatusCode::SERVICE_UNAVAILABLE;
    let detail = "this folder has no library yet: create or join a household first";
    let problem = Problem::new(status, "no_library", detail);
    (
        status,
        Json(NoLibrary {
            problem,
            device: kinfolio_library::device_name(),
            restoring: Layout::new(&own.root).is_half_restored(),
        }),
    )
}
