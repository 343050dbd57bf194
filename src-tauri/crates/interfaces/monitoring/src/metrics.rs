//! The metrics of a device, for Prometheus and for OpenTelemetry. They name no photos.

use std::fmt::Write;
use std::sync::atomic::{AtomicI64, AtomicU64, Ordering};

use futures_util::future::BoxFuture;
use kinfolio_environment::PerProcess;
use kinfolio_library::node::engine::VotingStatus;
use kinfolio_library::node::{MemberStatus, Role};
use kinfolio_library::{Library, LibraryError, backup, import, ledger};

/// What this process counts itself.
pub struct Counters {
    /// Requests over HTTP.
    pub requests: AtomicU64,
    /// Responses with a status of 500 or more.
    pub server_errors: AtomicU64,
    /// The time until responses began, in microseconds.
    pub request_micros: AtomicU64,
    /// Wrong tokens and passwords.
    pub refused: AtomicU64,
    /// When the certificate from a file expires, in Unix seconds; 0 without one.
    pub certificate_end: AtomicI64,
}

/// The counters of this process.
pub static COUNTERS: Counters = Counters {
    requests: AtomicU64::new(0),
    server_errors: AtomicU64::new(0),
    request_micros: AtomicU64::new(0),
    refused: AtomicU64::new(0),
    certificate_end: AtomicI64::new(0),
};

/// Number of webhooks whose last call failed.
pub static WEBHOOKS_FAILING: PerProcess<AtomicU64> = PerProcess::new(AtomicU64::default);

pub(crate) type Labels = Vec<(&'static str, String)>;

/// A metric with at least one value.
pub(crate) struct Metric {
    /// Without `kinfolio_`.
    name: &'static str,
    pub(crate) help: &'static str,
    pub(crate) values: Vec<(Labels, f64)>,
}

impl Metric {
    pub(crate) fn name(&self) -> String {
        format!("kinfolio_{}", self.name)
    }

    /// Whether it counts up from the start of the process.
    pub(crate) fn is_counter(&self) -> bool {
        self.name.ends_with("_total")
    }
}

#[derive(Default)]
struct Metrics(Vec<Metric>);

impl Metrics {
    fn labelled(&mut self, name: &'static str, help: &'static str, values: Vec<(Labels, f64)>) {
        if !values.is_empty() {
            self.0.push(Metric { name, help, values });
        }
    }

    /// Leaves the metric out while its value is unknown.
    fn real(&mut self, name: &'static str, help: &'static str, value: Option<f64>) {
        self.labelled(
            name,
            help,
            value.map(|value| (Vec::new(), value)).into_iter().collect(),
        );
    }

    fn count(&mut self, name: &'static str, help: &'static str, value: impl Into<Option<u64>>) {
        self.real(name, help, value.into().map(|value| value as f64));
    }

    fn flag(&mut self, name: &'static str, help: &'static str, value: bool) {
        self.count(name, help, u64::from(value));
    }
}

pub(crate) async fn collect(library: &Library) -> Result<Vec<Metric>, LibraryError> {
    let status = ledger::status(library).await?;
    let mut all = Metrics::default();
    ledger_metrics(&mut all, &status);
    device_metrics(&mut all, &status);
    photo_metrics(&mut all, &status, library);
    process_metrics(&mut all);
    let pauses = library.core().tasks().worker_pauses().into_iter();
    let pauses = pauses.map(|(worker, count)| (vec![("worker", worker.to_owned())], count as f64));
    all.labelled(
        "worker_pauses_total",
        "How often a background worker has done all that it could.",
        pauses.collect(),
    );
    all.flag(
        "bucket_configured",
        "Whether the household has a backup.",
        status.backup.is_some(),
    );
    if let Some(status) = &status.backup {
        bucket_metrics(&mut all, status);
    }
    Ok(all.0)
}

#[rustfmt::skip]
fn ledger_metrics(all: &mut Metrics, status: &ledger::Status) {
    let node = &status.node;
    let counts = &status.node.counts;
    all.count("blocks", "Blocks in this device's chain.", node.tip.height + 1);
    all.count("edits_pending", "Edits that are not in the chain yet.", node.pending);
    all.flag("quorum", "Whether a majority of the voters is within reach.", node.quorum);
    all.flag("standing_good", "Whether nothing keeps this device from voting.", node.standing == VotingStatus::Good);
    all.count("ballots_total", "Ballots started by this device.", counts.ballots);
    all.count("duels_total", "Ballots started by this device that met a higher one.", counts.duels);
    all.count("refused_total", "Messages from other devices that were refused.", counts.refused);
    all.count("rejected_total", "Connections refused because they came from no member.", counts.rejected);
    all.count("dropped_total", "Messages that were dropped because a device sent too many.", counts.dropped);
    all.count("blocks_damaged_total", "Blocks that this device could not read for another one.", counts.damaged);
    all.count("ledger_healed_total", "How often this device rebuilt its damaged ledger.", counts.healed);
}

#[rustfmt::skip]
fn device_metrics(all: &mut Metrics, status: &ledger::Status) {
    let members = || status.devices.iter().map(|device| &device.member);
    let count = |is: fn(&MemberStatus) -> bool| members().filter(|member| is(member)).count() as u64;
    all.count("devices", "Members of the household.", count(|_| true));
    all.count("devices_reachable", "Members within reach, including this device.", count(|one| one.reachable));
    all.count("voters", "Members that vote.", count(|one| matches!(one.role, Role::Voter | Role::Bucket)));
    let each = |value: fn(&MemberStatus) -> Option<f64>| {
        let labels = |one: &MemberStatus| vec![("device", one.id.to_string()), ("name", one.name.clone())];
        members().filter_map(|one| Some((labels(one), value(one)?))).collect()
    };
    all.labelled("device_reachable", "Whether it is within reach.", each(|one| Some(one.reachable.into())));
    all.labelled("device_disk_full", "Whether its disk is full.", each(|one| Some(one.disk_full.into())));
    let free = each(|one| Some(one.free_bytes? as f64));
    all.labelled("device_disk_free_bytes", "Free space on the disk of its library.", free);
    let ahead = each(|one| Some(one.clock_ahead_ms.unwrap_or(0) as f64 / 1000.0));
    all.labelled("device_clock_ahead_seconds", "How far its clock is ahead of the others; 0 if little.", ahead);
}

#[rustfmt::skip]
fn photo_metrics(all: &mut Metrics, status: &ledger::Status, library: &Library) {
    let jobs = import::list(library.ingest());
    let scrub = &status.scrub;
    all.count("photos", "Known photos, including the trash.", status.photos);
    all.count("imports_running", "Running imports.", jobs.iter().filter(|job| !job.state.is_over()).count() as u64);
    all.count("imports_total", "Imports.", jobs.len() as u64);
    all.count("originals_to_download", "Originals that this device keeps but does not have yet.", status.coming);
    all.count("originals_lost", "Originals that no device and no backup is known to hold.", status.lost);
    all.count("photos_safe", "Photos with verified copies on two disks.", status.safety.map(|safety| safety.safe));
    all.count("photos_one_copy", "Photos with a copy, but not safe.", status.safety.map(|safety| safety.one_copy));
    all.flag("scrub_running", "Whether this device is checking its originals.", scrub.running);
    let finished = scrub.finished_ms.map(|ms| ms as f64 / 1000.0);
    all.real("scrub_finished_timestamp_seconds", "When the latest check ended.", finished);
    all.count("scrub_checked", "Originals that the latest check has hashed.", scrub.checked);
    all.count("scrub_repaired", "Originals and previews that it has repaired.", scrub.repaired);
    all.count("scrub_missing", "Damaged or missing originals for which it found no other copy.", scrub.missing);
}

#[rustfmt::skip]
fn process_metrics(all: &mut Metrics) {
    let read = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
    all.count("http_requests_total", "Requests.", read(&COUNTERS.requests));
    all.count("http_server_errors_total", "Responses with a status of 500 or more.", read(&COUNTERS.server_errors));
    let seconds = read(&COUNTERS.request_micros) as f64 / 1e6;
    all.real("http_request_seconds_total", "Time until the responses began.", Some(seconds));
    all.count("credentials_refused_total", "Wrong tokens and passwords.", read(&COUNTERS.refused));
    all.count("webhooks_failing", "Webhooks whose last call failed.", read(&WEBHOOKS_FAILING));
    let end = Some(COUNTERS.certificate_end.load(Ordering::Relaxed) as f64).filter(|end| *end > 0.0);
    all.real("certificate_expiry_timestamp_seconds", "When the certificate in --tls-cert expires.", end);
}

/// The bucket's current problem is a label.
#[rustfmt::skip]
fn bucket_metrics(all: &mut Metrics, status: &backup::Status) {
    let label = |text: &Option<String>| text.clone().unwrap_or_default();
    let trouble = status.trouble.as_ref().map(ToString::to_string);
    let labels = vec![("bucket", label(&status.backup)), ("trouble", label(&trouble))];
    let up = vec![(labels, status.trouble.is_none().into())];
    all.labelled("bucket_up", "Whether nothing is known to be wrong with the bucket.", up);
    all.count("bucket_originals_waiting", "Originals that the bucket is not known to hold.", status.waiting);
    all.count("bucket_originals_lost", "Originals that were stored there and are missing.", status.lost);
    all.count("bucket_originals_stored_total", "Originals that this device stored there.", status.stored);
    all.count("bucket_originals_failed_total", "Damaged originals that it could not store.", status.failed);
    all.count("bucket_blocks", "Blocks of the ledger that the bucket holds.", status.blocks);
    all.count("bucket_blocks_behind", "Blocks of this device's chain that it lacks.", status.blocks_behind);
}

/// The metrics in Prometheus' text format.
pub fn for_prometheus(library: &Library) -> BoxFuture<'_, Result<String, LibraryError>> {
    Box::pin(async { Ok(as_text(&collect(library).await?)) })
}

fn as_text(metrics: &[Metric]) -> String {
    let mut text = String::new();
    for metric in metrics {
        let name = metric.name();
        let kind = if metric.is_counter() {
            "counter"
        } else {
            "gauge"
        };
        // Writing to a String cannot fail.
        let _ = writeln!(text, "# HELP {name} {}\n# TYPE {name} {kind}", metric.help);
        for (labels, value) in &metric.values {
            let escaped = |text: &str| {
                text.replace('\\', "\\\\")
                    .replace('"', "\\\"")
                    .replace('\n', "\\n")
            };
            let pairs = labels
                .iter()
                .map(|(name, text)| format!("{name}=\"{}\"", escaped(text)));
            let _ = match pairs.collect::<Vec<_>>().join(",").as_str() {
                "" => writeln!(text, "{name} {value}"),
                pairs => writeln!(text, "{name}{{{pairs}}} {value}"),
            };
        }
    }
    text
}
