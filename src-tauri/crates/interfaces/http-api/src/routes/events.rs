//! Event stream (SSE).

use std::convert::Infallible;
use std::future::ready;
use std::time::Duration;

use axum::Extension;
use axum::extract::State;
use axum::http::HeaderMap;
use axum::response::Sse;
use axum::response::sse::{self, KeepAlive};
use futures_util::{Stream, StreamExt, stream};
use kinfolio_api_types::event::named;
use kinfolio_http_access::Caller;
use kinfolio_library::PHOTOS_NAMED_MAX;
use kinfolio_library::{CoreEvent, Event, Library, change_feed};
use serde::Deserialize;
use tokio_stream::wrappers::BroadcastStream;

use crate::App;
use crate::extract::Query;

/// How often a quiet stream checks that its credentials are still valid.
const CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// Where to continue.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct EventsParams {
    /// Begin with `photos` events for everything that has changed after this height.
    #[serde(default)]
    since: Option<u64>,
}

/// Streams events
///
/// `block` (a `BlockEvent`), `import` (an `ImportJob` without its ids and with the last 100 rejected files), `export`
/// (an `ExportJob` with the last 100 photos that failed; only in the app's window and on `api.sock`), `photos` (a
/// `PhotosEvent`), `devices` (a `DevicesEvent`), `recognition` (`{}`: more was recognised in photos), `changing`
/// (`{}`: a change of very many photos has begun, see `changing` in `GET /api/v1/ledger`).
/// A client that was too slow gets `photos` with `ids: null`.
///
/// The id of an event is a height up to which all changes of photos were sent. A client that returns with it in
/// `Last-Event-ID` or `since` misses no change, but can get one twice.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = "/api/v1/events",
    tag = "events",
    params(EventsParams, ("Last-Event-ID" = Option<u64>, Header, description = "As `since`, which it overrides")),
    responses((status = 200, description = "Events", body = String, content_type = "text/event-stream"))
))]
pub(crate) async fn stream(
    State(app): State<App>,
    Extension(caller): Extension<Caller>,
    Query(params): Query<EventsParams>,
    headers: HeaderMap,
) -> Sse<impl Stream<Item = Result<sse::Event, Infallible>>> {
    let last = headers
        .get("last-event-id")
        .and_then(|id| id.to_str().ok()?.parse().ok());
    // A stream outlasts a key to the hidden photos, so that does not count here.
    let library = if app.is_for_commands {
        app.library.with_hidden()
    } else {
        app.library.clone()
    };
    let shown = library.clone();
    let is_local = caller.is_local();
    let is_admin = caller.is_admin();
    // Before the replay, so that nothing falls between the two.
    let events = BroadcastStream::new(library.events());
    let since = last.or(params.since);
    let mut announced = library.core().projection().height();
    let first = since
        .is_none()
        .then(|| sse::Event::default().id(announced.to_string()));
    let replayed = stream::iter(first).chain(replay(library.clone(), since));
    let live = events
        .map(move |event| {
            // After missed events, the client reads everything again.
            event.unwrap_or_else(|_| {
                Event::Core(CoreEvent::Photos {
                    height: library.core().projection().height(),
                    ids: None,
                })
            })
        })
        .filter(move |event| ready(is_local || !matches!(event, Event::Export(_))))
        .map(move |event| match event {
            // The event of its photos follows it, so only the blocks before it are complete.
            Event::Core(CoreEvent::Block { height, .. }) => {
                let complete =
                    std::mem::replace(&mut announced, height).min(height.saturating_sub(1));
                encoded(&event, &shown, is_admin).id(complete.to_string())
            }
            _ => encoded(&event, &shown, is_admin),
        });
    let library = app.library.clone();
    let watched = caller.clone();
    let ended = async move {
        while watched.is_valid(&library) && !library.core().tasks().closing().is_cancelled() {
            let _ = tokio::time::timeout(
                CHECK_INTERVAL,
                library.core().tasks().closing().cancelled_owned(),
            )
            .await;
        }
    };
    let events = replayed
        .chain(live)
        .take_while(move |_| ready(caller.is_valid(&app.library)));
    Sse::new(events.map(Ok).take_until(ended)).keep_alive(KeepAlive::default())
}

/// The changes after a height, a page at a time.
fn replay(library: Library, since: Option<u64>) -> impl Stream<Item = sse::Event> {
    stream::unfold((library, since), async |(library, since)| {
        let Ok(page) = change_feed::since(library.core(), since?, PHOTOS_NAMED_MAX).await else {
            let height = library.core().projection().height();
            let ids = None;
            return Some((
                encoded(
                    &Event::Core(CoreEvent::Photos { height, ids }),
                    &library,
                    false,
                ),
                (library, None),
            ));
        };
        let height = page.height;
        let ids = Some(page.ids);
        let event = encoded(
            &Event::Core(CoreEvent::Photos { height, ids }),
            &library,
            false,
        )
        .id(height.to_string());
        Some((event, (library, page.more.then_some(height))))
    })
}

fn encoded(event: &Event, library: &Library, is_admin: bool) -> sse::Event {
    let (name, value) = named(event, library, is_admin);
    sse::Event::default().event(name).data(value.to_string())
}
