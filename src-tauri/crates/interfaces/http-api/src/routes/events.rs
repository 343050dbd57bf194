//! The stream of events (SSE). It begins with the changes that a returning client has missed, goes on with what
//! happens, and ends with the client's credentials.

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
use tokio::sync::broadcast::Receiver;
use tokio::time::sleep;
use tokio_stream::wrappers::BroadcastStream;

use crate::extract::Query;
use crate::{App, StaleEvents};

/// How often a quiet stream checks that its credentials are still valid.
const CHECK_INTERVAL: Duration = Duration::from_secs(5);

/// How long a stream with `stale` events stays silent at most.
const ALIVE_INTERVAL: Duration = Duration::from_secs(10);

/// Where to continue, and what to send.
#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::IntoParams))]
#[cfg_attr(feature = "openapi", into_params(parameter_in = Query))]
pub(crate) struct EventsParams {
    /// Begin with `photos` events for everything that has changed after this height.
    #[serde(default)]
    since: Option<u64>,
    /// Also send `stale` and `alive` events.
    #[serde(default)]
    stale: Option<bool>,
}

/// Streams events
///
/// `block` (a `BlockEvent`), `import` (an `ImportJob` without its ids and with the last 100 rejected files), `export`
/// (an `ExportJob` with the last 100 photos that failed; only in the app's window and on `api.sock`), `photos` (a
/// `PhotosEvent`), `devices` (a `DevicesEvent`), `recognition` (`{}`: more was recognised in photos), `changing`
/// (`{}`: a change of very many photos has begun, see `changing` in `GET /api/v1/ledger`).
/// A client that was too slow gets `photos` with `ids: null`.
///
/// With `stale=true`, each answer of a `StatusRoute` that the same credentials get while the stream is open is followed
/// by `stale` (a `StaleEvent`) when it has changed, or after five minutes. Read the route again to get the next one.
/// After ten seconds without an event, such a stream sends `alive` (`{}`).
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
    let last_id = headers.get("last-event-id");
    let last_id = last_id.and_then(|id| id.to_str().ok()?.parse().ok());
    // A stream outlasts a key to the hidden photos, so that key does not count here.
    let library = if app.is_for_commands {
        app.library.with_hidden()
    } else {
        app.library.clone()
    };
    let (stale, keep_alive) = if params.stale == Some(true) {
        // A page cannot see the comments that usually keep a stream alive, but must notice a PC that has gone to sleep.
        let alive = sse::Event::default().event("alive").data("{}");
        let keep_alive = KeepAlive::new().interval(ALIVE_INTERVAL).event(alive);
        (encode_stale(app.stale_events(&caller)).boxed(), keep_alive)
    } else {
        (stream::empty::<sse::Event>().boxed(), KeepAlive::default())
    };
    let listener = Listener { library, caller };

    // The subscription comes before the replay, so that no change falls between the two.
    let subscription = listener.library.events();
    let height = listener.library.core().projection().height();
    let beginning = match last_id.or(params.since) {
        Some(since) => listener.clone().replay(since).boxed(),
        // This event has only an id, from which the client can continue if it loses the connection at once.
        None => stream::iter([sse::Event::default().id(height.to_string())]).boxed(),
    };
    let live = listener.clone().live(subscription, height);
    let events = beginning.chain(stream::select(live, stale));

    // A revoked token gets no further event, and its stream also ends if nothing happens.
    let ended = listener.clone().ended();
    let events = events.take_while(move |_| ready(listener.is_allowed()));
    Sse::new(events.map(Ok).take_until(ended)).keep_alive(keep_alive)
}

fn encode_stale(events: StaleEvents) -> impl Stream<Item = sse::Event> {
    stream::unfold(events, |mut events| async move {
        let (name, value) = events.recv().await?.named();
        let event = sse::Event::default().event(name).data(value.to_string());
        Some((event, events))
    })
}

/// The client of one stream.
#[derive(Clone)]
struct Listener {
    /// The library as the client may see it.
    library: Library,
    caller: Caller,
}

impl Listener {
    /// The changes of photos after a height, with one event for each page of them.
    fn replay(self, since: u64) -> impl Stream<Item = sse::Event> {
        stream::unfold((self, Some(since)), async |(listener, since)| {
            let page = change_feed::since(listener.library.core(), since?, PHOTOS_NAMED_MAX).await;
            let (event, next) = match page {
                Ok(page) => {
                    let height = page.height;
                    let ids = Some(page.ids);
                    let event = listener.encode(&Event::Core(CoreEvent::Photos { height, ids }));
                    (event.id(height.to_string()), page.more.then_some(height))
                }
                Err(_) => (listener.encode(&listener.anything_changed()), None),
            };
            Some((event, (listener, next)))
        })
    }

    /// The events of a subscription that began at this height.
    fn live(self, subscription: Receiver<Event>, began_at: u64) -> impl Stream<Item = sse::Event> {
        let mut last_block = began_at;
        BroadcastStream::new(subscription).filter_map(move |received| {
            // A client that is too slow has missed events.
            let event = received.unwrap_or_else(|_| self.anything_changed());
            ready(match event {
                // An export names paths on the library's machine.
                Event::Export(_) if !self.caller.is_local() => None,
                // The event about a block's photos follows this one, so only the blocks before it are complete.
                Event::Core(CoreEvent::Block { height, .. }) => {
                    let complete = last_block.min(height.saturating_sub(1));
                    last_block = height;
                    Some(self.encode(&event).id(complete.to_string()))
                }
                _ => Some(self.encode(&event)),
            })
        })
    }

    /// The event after which a client reads everything again.
    fn anything_changed(&self) -> Event {
        let height = self.library.core().projection().height();
        Event::Core(CoreEvent::Photos { height, ids: None })
    }

    fn encode(&self, event: &Event) -> sse::Event {
        let (name, value) = named(event, &self.library, self.caller.is_admin());
        sse::Event::default().event(name).data(value.to_string())
    }

    fn is_allowed(&self) -> bool {
        self.caller.is_valid(&self.library)
    }

    /// Waits until the client's credentials have ended, or the library closes.
    async fn ended(self) {
        let revoked = async {
            while self.is_allowed() {
                sleep(CHECK_INTERVAL).await;
            }
        };
        let closing = self.library.core().tasks().closing();
        closing.run_until_cancelled(revoked).await;
    }
}
