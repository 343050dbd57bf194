//! What an operator sees of a running device: its log, its metrics, and their export to OpenTelemetry.

mod fields;
pub mod log;
pub mod metrics;
pub mod outgoing;
pub mod telemetry;
