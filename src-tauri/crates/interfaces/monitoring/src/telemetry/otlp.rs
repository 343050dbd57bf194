//! The JSON documents of OTLP. Source: opentelemetry-proto 1.x, and "JSON Protobuf Encoding" in its specification.

use jiff::Timestamp;
use kinfolio_library::{Library, household};
use serde_json::{Value, json};
use tracing::{Event, Level};

use super::{OpenSpan, SpanIds};
use crate::fields::Fields;
use crate::metrics::Metric;

const KIND_INTERNAL: u8 = 1;
const KIND_SERVER: u8 = 2;
const STATUS_ERROR: u8 = 2;
const CUMULATIVE: u8 = 2;

fn nanos(time: Timestamp) -> String {
    time.as_nanosecond().to_string()
}

fn attributes<'a>(pairs: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    let attribute = |(key, value): (&str, Value)| {
        let value = match value {
            Value::Bool(flag) => json!({ "boolValue": flag }),
            Value::Number(number) if number.is_i64() => json!({ "intValue": number.to_string() }),
            Value::String(text) => json!({ "stringValue": text }),
            other => json!({ "stringValue": other.to_string() }),
        };
        json!({ "key": key, "value": value })
    };
    pairs.into_iter().map(attribute).collect()
}

pub(super) fn resource(library: &Library) -> Value {
    let device = household::status(library.core()).device;
    let name = kinfolio_environment::text_variable("OTEL_SERVICE_NAME")
        .unwrap_or_else(|| "kinfolio".to_owned());
    let about = [
        ("service.name", name),
        ("service.version", env!("CARGO_PKG_VERSION").to_owned()),
        ("service.instance.id", device.id.to_string()),
        ("kinfolio.device.name", device.name),
    ];
    json!({ "attributes": attributes(about.map(|(key, text)| (key, text.into()))) })
}

fn scope() -> Value {
    json!({ "name": "kinfolio", "version": env!("CARGO_PKG_VERSION") })
}

pub(super) fn log(event: &Event<'_>, ids: Option<SpanIds>) -> Value {
    let mut fields = Fields::default();
    let level = *event.metadata().level();
    event.record(&mut fields);
    let severity = match level {
        Level::TRACE => 1,
        Level::DEBUG => 5,
        Level::INFO => 9,
        Level::WARN => 13,
        Level::ERROR => 17,
    };
    let now = nanos(kinfolio_environment::now());
    let message = fields.take("message");
    json!({
        "timeUnixNano": now,
        "observedTimeUnixNano": now,
        "severityNumber": severity,
        "severityText": level.as_str(),
        "body": { "stringValue": message.unwrap_or_else(|| "".into()) },
        "attributes": attributes(fields.0),
        "traceId": ids.map(|ids| hex::encode(ids.trace)).unwrap_or_default(),
        "spanId": ids.map(|ids| hex::encode(ids.span)).unwrap_or_default(),
    })
}

pub(super) fn logs(resource: &Value, logs: &[Value]) -> Value {
    json!({ "resourceLogs": [{ "resource": resource, "scopeLogs": [{ "scope": scope(), "logRecords": logs }] }] })
}

pub(super) fn span(name: &str, ids: SpanIds, mut open: OpenSpan) -> Value {
    let field = |wanted: &str| {
        open.fields
            .0
            .iter()
            .find(|(name, _)| *name == wanted)
            .map(|(_, value)| value)
    };
    let kind = field("http.request.method").map_or(KIND_INTERNAL, |_| KIND_SERVER);
    let has_failed = field("http.response.status_code").and_then(Value::as_u64) >= Some(500);
    json!({
        "traceId": hex::encode(ids.trace),
        "spanId": hex::encode(ids.span),
        "parentSpanId": open.parent.map(|parent| hex::encode(parent.span)).unwrap_or_default(),
        "name": open.fields.take("otel.name").unwrap_or_else(|| name.into()),
        "kind": kind,
        "startTimeUnixNano": nanos(open.started),
        "endTimeUnixNano": nanos(kinfolio_environment::now()),
        "attributes": attributes(open.fields.0),
        "status": { "code": if has_failed { STATUS_ERROR } else { 0 } },
    })
}

pub(super) fn spans(resource: &Value, spans: &[Value]) -> Value {
    json!({ "resourceSpans": [{ "resource": resource, "scopeSpans": [{ "scope": scope(), "spans": spans }] }] })
}

pub(super) fn metrics(resource: &Value, metrics: &[Metric], started: Timestamp) -> Value {
    let started = nanos(started);
    let now = nanos(kinfolio_environment::now());
    let metric = |metric: &Metric| {
        let points = metric.values.iter().map(|(labels, value)| {
            let labels = attributes(labels.iter().map(|(name, text)| (*name, text.as_str().into())));
            json!({ "attributes": labels, "startTimeUnixNano": started, "timeUnixNano": now, "asDouble": value })
        });
        let points: Value = points.collect();
        let (kind, data) = if metric.is_counter() {
            (
                "sum",
                json!({ "dataPoints": points, "aggregationTemporality": CUMULATIVE, "isMonotonic": true }),
            )
        } else {
            ("gauge", json!({ "dataPoints": points }))
        };
        json!({ "name": metric.name(), "description": metric.help, kind: data })
    };
    let metrics: Value = metrics.iter().map(metric).collect();
    json!({ "resourceMetrics": [{ "resource": resource, "scopeMetrics": [{ "scope": scope(), "metrics": metrics }] }] })
}
