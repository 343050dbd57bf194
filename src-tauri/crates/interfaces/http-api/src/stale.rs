//! Tells a page when a status that it has read is out of date.
//!
//! A status depends on many workers and on the time, so nothing here knows what changes it. If a caller that listens
//! reads a [`StatusRoute`], its request is repeated in this process until the answer is another one. The caller then
//! gets one event, and its next request begins the next watch. So only what somebody shows is watched, and a caller
//! learns nothing that its own request would not have told it.

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::extract::Request;
use axum::http::Method;
use axum::http::request::Parts;
use axum::middleware::Next;
use axum::response::Response;
use kinfolio_api_types::Problem;
use kinfolio_api_types::event::{StaleEvent, StatusRoute};
use kinfolio_http_access::Caller;
use kinfolio_library::access::Grant;
use parking_lot::Mutex;
use serde_json::Value;
use sha2::{Digest, Sha256};
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::broadcast::{self, Receiver, Sender};
use tokio::time::{Instant, sleep, timeout};

use crate::{App, respond};

/// The pause between two requests grows with the age of the answer, because one change is often followed by more.
const PAUSE_MIN: Duration = Duration::from_millis(500);
const PAUSE_MAX: Duration = Duration::from_secs(5);
/// The pause is at least so many times as long as the last request took, which spares a large or busy library. The
/// factor grows by one for each second that the answer has stayed the same, so a library at rest costs almost nothing.
const PAUSE_PER_WORK: u32 = 10;
/// A page does not say when it stops showing a status. So each answer counts as stale at this age, and only a page
/// that still shows it asks again.
const AGE_MAX: Duration = Duration::from_secs(300);
/// A stream without any event for this long is told that everything is stale. All devices answer to the household's
/// name, so a phone's requests may have gone to another one than its stream.
const SILENCE_MAX: Duration = Duration::from_secs(360);
/// A listener that is further behind is told that everything is stale.
const UNREAD_MAX: usize = 64;

/// The fields whose values drift while nothing happens. Only whether they are `null` counts as a change.
const DRIFTING: [&str; 7] = [
    "bytes_per_second",
    "clock_ahead_seconds",
    "free_bytes",
    "last_seen",
    "prune_at",
    "seen_at",
    "silent_seconds",
];

/// The callers of one router that listen.
#[derive(Default)]
pub(crate) struct Listeners(Mutex<Vec<Arc<Listener>>>);

/// All streams with one grant. They get the same answers, so they share their watches.
struct Listener {
    grant: Option<Grant>,
    events: Sender<StatusRoute>,
    watched: Mutex<Vec<(StatusRoute, Fingerprint)>>,
}

type Fingerprint = [u8; 32];

/// The `stale` events of one stream. Its caller's requests are watched for as long as it exists.
pub struct StaleEvents(Receiver<StatusRoute>);

impl StaleEvents {
    /// The next event; `None` once the router is gone. Cancelling it loses no event.
    pub async fn recv(&mut self) -> Option<StaleEvent> {
        match timeout(SILENCE_MAX, self.0.recv()).await {
            Ok(Ok(route)) => Some(StaleEvent { route: Some(route) }),
            Ok(Err(RecvError::Lagged(_))) | Err(_) => Some(StaleEvent { route: None }),
            Ok(Err(RecvError::Closed)) => None,
        }
    }
}

impl Listeners {
    pub(crate) fn subscribe(&self, caller: &Caller) -> StaleEvents {
        let grant = caller.grant();
        let mut all = self.0.lock();
        all.retain(|one| one.is_listening());
        if let Some(known) = all.iter().find(|one| one.grant == grant) {
            return StaleEvents(known.events.subscribe());
        }
        let (events, receiver) = broadcast::channel(UNREAD_MAX);
        all.push(Arc::new(Listener {
            grant,
            events,
            watched: Mutex::default(),
        }));
        StaleEvents(receiver)
    }

    fn find(&self, caller: &Caller) -> Option<Arc<Listener>> {
        let grant = caller.grant();
        let all = self.0.lock();
        all.iter()
            .find(|one| one.grant == grant && one.is_listening())
            .cloned()
    }
}

impl Listener {
    fn is_listening(&self) -> bool {
        self.events.receiver_count() > 0
    }

    /// Notes an answer as watched. Returns `false` if it is watched already.
    fn begin_watch(&self, answer: (StatusRoute, Fingerprint)) -> bool {
        let mut watched = self.watched.lock();
        let is_new = !watched.contains(&answer);
        if is_new {
            watched.push(answer);
        }
        is_new
    }

    fn end_watch(&self, answer: (StatusRoute, Fingerprint)) {
        // The event comes last, so that the request which it causes begins a new watch.
        self.watched.lock().retain(|one| *one != answer);
        let _ = self.events.send(answer.0);
    }
}

/// Answers a request, and watches the answer if it is a status and the caller listens.
pub(crate) async fn respond_and_watch(
    app: App,
    caller: Caller,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    let is_get = request.method() == Method::GET;
    let route = StatusRoute::of_path(request.uri().path()).filter(|_| is_get);
    let wanted = route.and_then(|route| Some((route, app.listeners.find(&caller)?)));
    let Some((route, listener)) = wanted else {
        return respond(&app, &caller, request, next).await;
    };

    let (head, _) = request.into_parts();
    let watch = Watch {
        app,
        caller,
        head,
        next,
        listener,
    };
    let response = watch.ask().await?;
    if !response.status().is_success() {
        return Ok(response);
    }
    let (head, body) = response.into_parts();
    let body = to_bytes(body, usize::MAX).await;
    let body = body.map_err(|_| Problem::internal("the status could not be read: try again"))?;
    let answer = (route, fingerprint(&body));
    if watch.listener.begin_watch(answer) {
        tokio::spawn(watch.run(answer));
    }
    Ok(Response::from_parts(head, Body::from(body)))
}

/// A request that can be repeated. It has passed the guard once, and a stream ends with its credentials.
struct Watch {
    app: App,
    caller: Caller,
    head: Parts,
    next: Next,
    listener: Arc<Listener>,
}

impl Watch {
    async fn run(self, answer: (StatusRoute, Fingerprint)) {
        let closing = self.app.library.core().tasks().closing();
        let changed = timeout(AGE_MAX, self.until_changed(answer.1));
        let _ = closing.run_until_cancelled(changed).await;
        self.listener.end_watch(answer);
    }

    /// Also returns when nobody listens any more.
    async fn until_changed(&self, known: Fingerprint) {
        let began = Instant::now();
        let mut pause = PAUSE_MIN;
        loop {
            sleep(pause).await;
            let asked = Instant::now();
            if !self.listener.is_listening() || self.current().await != Some(known) {
                return;
            }
            let by_age = (began.elapsed() / 4).clamp(PAUSE_MIN, PAUSE_MAX);
            let factor = PAUSE_PER_WORK + began.elapsed().as_secs() as u32;
            pause = by_age.max(asked.elapsed() * factor);
        }
    }

    async fn current(&self) -> Option<Fingerprint> {
        let response = self.ask().await.ok()?;
        let body = to_bytes(response.into_body(), usize::MAX).await.ok()?;
        Some(fingerprint(&body))
    }

    async fn ask(&self) -> Result<Response, Problem> {
        let request = Request::from_parts(self.head.clone(), Body::empty());
        respond(&self.app, &self.caller, request, self.next.clone()).await
    }
}

fn fingerprint(json: &[u8]) -> Fingerprint {
    let mut value: Value = serde_json::from_slice(json).unwrap_or_default();
    remove_drift(&mut value);
    Sha256::digest(value.to_string()).into()
}

fn remove_drift(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(remove_drift),
        Value::Object(fields) => {
            for (name, field) in fields {
                if DRIFTING.contains(&name.as_str()) {
                    *field = Value::Bool(field.is_null());
                } else {
                    remove_drift(field);
                }
            }
        }
        _ => {}
    }
}
