//! Logging for a node, headless or in a window: JSON lines with the field names of the Elastic Common Schema.

use std::fmt;
use std::io::{self, Write};
use std::path::Path;

use kinfolio_environment::PerProcess;
use parking_lot::Mutex;
use serde_json::{Map, Value};
use tracing::{Event, Subscriber};
use tracing_appender::non_blocking::{NonBlockingBuilder, WorkerGuard};
use tracing_appender::rolling::{RollingFileAppender, Rotation};
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::util::SubscriberInitExt;

use crate::fields::Fields;
use crate::telemetry::{SpanIds, Telemetry};

/// Number of daily log files to keep.
const LOGS_MAX: usize = 14;
/// Entries that may wait for the disk. The queue takes up its memory even while it is empty.
const QUEUED_MAX: usize = 16_000;

const ECS_VERSION: &str = "8.11.0";

/// Where the lines go. The simulated processes of a test share one subscriber, but not their files.
static OUTLETS: PerProcess<Mutex<Vec<Outlet>>> = PerProcess::new(Mutex::default);

type Outlet = Box<dyn Write + Send>;

/// Where entries go, besides the files.
#[derive(Clone, Default)]
pub struct Also {
    /// To stdout.
    pub stdout: bool,
    /// To an OpenTelemetry collector, with the spans.
    pub telemetry: Option<Telemetry>,
}

/// Logging ends when this is dropped.
pub struct Logging {
    _writers: Vec<Option<WorkerGuard>>,
}

/// Writes to the library's folder `logs/`, one file a day. Entries are dropped if they cannot be written at once, or if
/// the folder is not writable. `None` if this process logs already.
pub fn to(folder: &Path, also: &Also) -> Option<Logging> {
    if !OUTLETS.lock().is_empty() {
        return None;
    }
    let files = std::fs::create_dir_all(folder).ok().and_then(|()| {
        let builder = RollingFileAppender::builder()
            .rotation(Rotation::DAILY)
            .max_log_files(LOGS_MAX);
        builder
            .filename_prefix("kinfolio")
            .filename_suffix("jsonl")
            .build(folder)
            .ok()
    });
    let stdout = also.stdout.then(|| queued(kinfolio_environment::stdout()));
    let writers = files.map(queued).into_iter().chain(stdout);
    let (outlets, guards): (Vec<_>, Vec<_>) = writers.unzip();
    *OUTLETS.lock() = outlets;
    let lines = tracing_subscriber::fmt::layer()
        .event_format(Ecs)
        .with_writer(|| AllOutlets);
    let wanted = kinfolio_environment::text_variable("KINFOLIO_LOG").unwrap_or_default();
    let filter = EnvFilter::builder().parse_lossy(format!("info,{wanted}"));
    // If there is a subscriber already, it writes to the new outlets.
    let _ = tracing_subscriber::registry()
        .with(also.telemetry.clone())
        .with(lines)
        .with(filter)
        .try_init();
    Some(Logging { _writers: guards })
}

/// Leaves the writing to another thread, except in a simulated process, whose log is complete at any time.
fn queued(writer: impl Write + Send + 'static) -> (Outlet, Option<WorkerGuard>) {
    if kinfolio_environment::is_simulated() {
        return (Box::new(writer), None);
    }
    let (queue, guard) = NonBlockingBuilder::default()
        .buffered_lines_limit(QUEUED_MAX)
        .finish(writer);
    (Box::new(queue), Some(guard))
}

struct AllOutlets;

impl Write for AllOutlets {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        for outlet in OUTLETS.lock().iter_mut() {
            // There is nowhere to report this.
            let _ = outlet.write_all(line);
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

struct Ecs;

impl<S, N> FormatEvent<S, N> for Ecs
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
{
    fn format_event(
        &self,
        context: &FmtContext<'_, S, N>,
        mut out: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        let mut fields = Fields::default();
        event.record(&mut fields);
        let mut line: Map<_, _> = fields
            .0
            .into_iter()
            .map(|(name, value)| (ecs_name(name), value))
            .collect();
        let mut set = |name: &str, value: String| line.insert(name.to_owned(), value.into());
        set("@timestamp", format!("{:.3}", kinfolio_environment::now()));
        set(
            "log.level",
            event.metadata().level().as_str().to_lowercase(),
        );
        set("log.logger", event.metadata().target().to_owned());
        set("service.name", "kinfolio".to_owned());
        set("service.version", env!("CARGO_PKG_VERSION").to_owned());
        set("ecs.version", ECS_VERSION.to_owned());
        if let Some(ids) = context
            .parent_span()
            .and_then(|span| span.extensions().get::<SpanIds>().copied())
        {
            set("trace.id", hex::encode(ids.trace));
            set("span.id", hex::encode(ids.span));
        }
        writeln!(out, "{}", Value::Object(line))
    }
}

/// A name with a dot is one of ECS. Other fields are Kinfolio's own, and must not collide with those of ECS.
fn ecs_name(name: &str) -> String {
    match name {
        "message" => name.to_owned(),
        "error" | "source" => "error.message".to_owned(),
        _ if name.contains('.') => name.to_owned(),
        _ => format!("kinfolio.{name}"),
    }
}
