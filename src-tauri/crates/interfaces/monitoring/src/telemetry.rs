//! Sends logs, spans and metrics to an OpenTelemetry collector, as OTLP over HTTP with JSON.
//!
//! OpenTelemetry's own crates would add minutes to the first build, for three kinds of JSON document. What cannot be
//! sent is dropped: the log files stay complete.

mod otlp;

use std::sync::Arc;
use std::time::Duration;

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use futures_util::future::BoxFuture;
use jiff::Timestamp;
use kinfolio_environment::random;
use kinfolio_library::Library;
use parking_lot::Mutex;
use percent_encoding::percent_decode_str;
use serde_json::Value;
use tokio::time::Instant;
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;
use tracing_subscriber::registry::LookupSpan;
use url::Url;

use crate::fields::Fields;
use crate::{metrics, outgoing};

/// People choose the lines about HTTP with `KINFOLIO_LOG=kinfolio_http`.
const LOG_TARGET: &str = "kinfolio_http::telemetry";

/// Logs, and spans, that wait to be sent; further ones are dropped.
const WAITING_MAX: usize = 4096;
const SEND_INTERVAL: Duration = Duration::from_secs(2);
const METRICS_INTERVAL: Duration = Duration::from_secs(60);
/// How long the end of the process waits for the collector.
const LAST_SEND_TIME: Duration = Duration::from_secs(2);

/// The settings of a collector are not valid.
#[derive(Debug, thiserror::Error)]
pub enum TelemetryError {
    /// It is no web address.
    #[error(
        "the collector's address must begin with http:// or https://: give its port for OTLP over HTTP, often 4318"
    )]
    Address,
    /// The headers are not valid.
    #[error(
        "OTEL_EXPORTER_OTLP_HEADERS is not valid: write NAME=VALUE, with commas between several"
    )]
    Headers,
}

/// A collector, with what waits to be sent to it. Clones share that.
#[derive(Clone)]
pub struct Telemetry(Arc<Shared>);

struct Shared {
    endpoint: String,
    headers: HeaderMap,
    started: Timestamp,
    logs: Mutex<Vec<Value>>,
    spans: Mutex<Vec<Value>>,
}

/// Identifies a span.
#[derive(Clone, Copy)]
pub(crate) struct SpanIds {
    pub(crate) trace: [u8; 16],
    pub(crate) span: [u8; 8],
}

impl SpanIds {
    /// Parses a `traceparent` header of W3C Trace Context.
    fn parse(header: &str) -> Option<Self> {
        let mut parts = header.strip_prefix("00-")?.split('-').map(hex::decode);
        let trace = parts.next()?.ok()?.try_into().ok()?;
        let span = parts.next()?.ok()?.try_into().ok()?;
        (trace != [0; 16] && span != [0; 8]).then_some(Self { trace, span })
    }
}

/// A span that has not ended.
struct OpenSpan {
    parent: Option<SpanIds>,
    started: Timestamp,
    fields: Fields,
}

impl Telemetry {
    /// `headers` has the form of `OTEL_EXPORTER_OTLP_HEADERS`.
    ///
    /// # Errors
    /// One of the two is not valid.
    pub fn new(endpoint: &str, headers: &str) -> Result<Self, TelemetryError> {
        if !Url::parse(endpoint).is_ok_and(|url| matches!(url.scheme(), "http" | "https")) {
            return Err(TelemetryError::Address);
        }
        let header = |pair: &str| {
            let (name, value) = pair.split_once('=')?;
            let value: Vec<u8> = percent_decode_str(value.trim()).collect();
            Some((
                HeaderName::try_from(name.trim()).ok()?,
                HeaderValue::try_from(value).ok()?,
            ))
        };
        let pairs = headers.split(',').filter(|pair| !pair.trim().is_empty());
        Ok(Self(Arc::new(Shared {
            endpoint: endpoint.trim_end_matches('/').to_owned(),
            headers: pairs
                .map(header)
                .collect::<Option<_>>()
                .ok_or(TelemetryError::Headers)?,
            started: kinfolio_environment::now(),
            logs: Mutex::default(),
            spans: Mutex::default(),
        })))
    }

    /// Sends until the library closes, and then once more.
    pub fn send_all(self, library: Library) -> BoxFuture<'static, ()> {
        Box::pin(self.keep_sending(library))
    }

    async fn keep_sending(self, library: Library) {
        let mut metrics_due = Instant::now();
        let mut works = true;
        let resource = otlp::resource(&library);
        let work = async {
            loop {
                let mut sent = self.send_waiting(&resource).await;
                if metrics_due <= Instant::now()
                    && let Ok(metrics) = metrics::collect(&library).await
                {
                    let body = otlp::metrics(&resource, &metrics, self.0.started);
                    sent = sent.and(self.send("metrics", &body).await.map(|()| true));
                    metrics_due = Instant::now()
                        + if sent.is_ok() {
                            METRICS_INTERVAL
                        } else {
                            SEND_INTERVAL
                        };
                }
                match sent {
                    Err(error) if works => {
                        tracing::warn!(target: LOG_TARGET, error, "the OpenTelemetry collector cannot be reached");
                        works = false;
                    }
                    sent => works |= sent == Ok(true),
                }
                tokio::time::sleep(SEND_INTERVAL).await;
            }
        };
        library
            .core()
            .tasks()
            .closing()
            .run_until_cancelled(work)
            .await;
        let _ = tokio::time::timeout(LAST_SEND_TIME, self.send_waiting(&resource)).await;
    }

    /// Returns whether there was anything.
    async fn send_waiting(&self, resource: &Value) -> Result<bool, String> {
        let logs = std::mem::take(&mut *self.0.logs.lock());
        let spans = std::mem::take(&mut *self.0.spans.lock());
        if !logs.is_empty() {
            self.send("logs", &otlp::logs(resource, &logs)).await?;
        }
        if !spans.is_empty() {
            self.send("traces", &otlp::spans(resource, &spans)).await?;
        }
        Ok(!logs.is_empty() || !spans.is_empty())
    }

    async fn send(&self, signal: &str, body: &Value) -> Result<(), String> {
        let request = outgoing::client()?.post(format!("{}/v1/{signal}", self.0.endpoint));
        let request = request
            .headers(self.0.headers.clone())
            .header(header::CONTENT_TYPE, "application/json");
        outgoing::send(request.body(body.to_string())).await
    }
}

fn push(waiting: &Mutex<Vec<Value>>, item: Value) {
    let mut waiting = waiting.lock();
    if waiting.len() < WAITING_MAX {
        waiting.push(item);
    }
}

/// Sending logs what other crates do, which would be sent again.
fn is_own(target: &str) -> bool {
    target.starts_with("kinfolio")
}

impl<S: Subscriber + for<'a> LookupSpan<'a>> Layer<S> for Telemetry {
    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        let Some(span) = context
            .span(id)
            .filter(|span| is_own(span.metadata().target()))
        else {
            return;
        };
        let mut fields = Fields::default();
        attributes.record(&mut fields);
        let remote = fields
            .take("traceparent")
            .and_then(|header| SpanIds::parse(header.as_str()?));
        let parent = remote.or_else(|| span.parent()?.extensions().get().copied());
        let trace = parent.map_or_else(random, |parent| parent.trace);
        let started = kinfolio_environment::now();
        let mut extensions = span.extensions_mut();
        extensions.insert(SpanIds {
            trace,
            span: random(),
        });
        extensions.insert(OpenSpan {
            parent,
            started,
            fields,
        });
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        if let Some(span) = context.span(id)
            && let Some(open) = span.extensions_mut().get_mut::<OpenSpan>()
        {
            values.record(&mut open.fields);
        }
    }

    fn on_close(&self, id: Id, context: Context<'_, S>) {
        let Some(span) = context.span(&id) else {
            return;
        };
        let mut extensions = span.extensions_mut();
        if let (Some(ids), Some(open)) = (extensions.remove(), extensions.remove()) {
            push(&self.0.spans, otlp::span(span.name(), ids, open));
        }
    }

    fn on_event(&self, event: &Event<'_>, context: Context<'_, S>) {
        if is_own(event.metadata().target()) {
            let ids = context
                .event_span(event)
                .and_then(|span| span.extensions().get().copied());
            push(&self.0.logs, otlp::log(event, ids));
        }
    }
}

impl Fields {
    fn take(&mut self, wanted: &str) -> Option<Value> {
        let at = self.0.iter().position(|(name, _)| *name == wanted)?;
        Some(self.0.remove(at).1)
    }
}
