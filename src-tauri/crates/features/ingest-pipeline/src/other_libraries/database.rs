//! Opens another program's SQLite database with limits on time, rows and memory. All readers in `other_libraries` query
//! through [`Database`].
//!
//! The file is untrusted input, and a small database can produce endless rows or huge values. Without the limits, one
//! such file in an imported folder could hang the import or exhaust the memory.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread;
use std::time::Duration;

use kinfolio_common::budget::Budget;
use kinfolio_common::limits::{DATABASE_GROWTH_MAX, DATABASE_MEMORY_BYTES_MAX, DATABASE_ROWS_MAX};
use kinfolio_environment::TimeLimit;
use rusqlite::config::DbConfig;
use rusqlite::{Connection, Error, ErrorCode, Params, Result, Row, ffi};

/// The bytes that each value costs in the budget, in addition to the length of its text.
pub(super) const VALUE_BYTES: usize = 16;

/// The time between interrupts once the time is up. An interrupt ends only the running query, so it is repeated.
const INTERRUPT_INTERVAL: Duration = Duration::from_millis(100);

/// An open database. Its methods fail with an error that [`is_excess`] recognises once a limit is exceeded.
pub(super) struct Database {
    connection: Connection,
    /// The rows and bytes that may still be read.
    budget: Budget,
    is_time_up: Arc<AtomicBool>,
    /// Dropping this sender ends the watchdog thread, which enforces the time limit.
    _watchdog_guard: Sender<()>,
}

impl Database {
    /// Opens a database that can be queried for at most `time`. The limit on bytes is proportional to `size`, the size
    /// of its files.
    #[expect(clippy::disallowed_methods, reason = "this limits real work")]
    pub(super) fn open(path: &Path, size: u64, time: Duration) -> Result<Self> {
        let connection = Connection::open(path)?;
        let interrupt = connection.get_interrupt_handle();
        let (open, closed) = channel();
        let is_time_up = Arc::new(AtomicBool::new(time.is_zero()));
        let alarm = Arc::clone(&is_time_up);
        thread::spawn(move || {
            let mut wait = time;
            while TimeLimit::new(wait).receive(&closed) == Err(RecvTimeoutError::Timeout) {
                alarm.store(true, Ordering::Relaxed);
                interrupt.interrupt();
                wait = INTERRUPT_INTERVAL;
            }
        });
        // A view could put an arbitrary query behind the name of an expected table.
        connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_VIEW, false)?;
        // This limit applies to the whole process, which uses SQLite for nothing else.
        let heap_limit = format!("PRAGMA hard_heap_limit = {DATABASE_MEMORY_BYTES_MAX}");
        connection.query_row(&heap_limit, [], |_| Ok(()))?;
        Ok(Self {
            connection,
            budget: Budget::new(DATABASE_ROWS_MAX, size.saturating_mul(DATABASE_GROWTH_MAX)),
            is_time_up,
            _watchdog_guard: open,
        })
    }

    /// Runs a query, and converts each row with `read`. The query must not sort large tables, because SQLite sorts on
    /// disk before the first row is charged to the budget.
    pub(super) fn rows<T, C: FromIterator<T>>(
        &self,
        query: &str,
        read: impl Fn(&Row<'_>) -> Result<T>,
    ) -> Result<C> {
        let mut statement = self.connection.prepare(query)?;
        let columns = statement.column_count();
        let rows = statement.query_map([], |row| {
            self.budget.take_entry(0).map_err(|_| excess())?;
            let values = (0..columns).filter_map(|at| row.get_ref(at).ok());
            self.charge(
                values
                    .map(|value| VALUE_BYTES + value.as_bytes().map_or(0, <[u8]>::len))
                    .sum(),
            )?;
            read(row)
        })?;
        rows.collect()
    }

    /// Runs a query for two texts, and returns its first row.
    pub(super) fn first(&self, query: &str, values: impl Params) -> Result<(String, String)> {
        self.connection
            .query_row(query, values, |row| Ok((row.get(0)?, row.get(1)?)))
    }

    /// Charges `bytes` to the budget, and checks the time limit. Readers also call this for the values that they copy.
    pub(super) fn charge(&self, bytes: usize) -> Result<()> {
        if self.is_time_up.load(Ordering::Relaxed) {
            return Err(excess());
        }
        self.budget.take_bytes(bytes as u64).map_err(|_| excess())
    }
}

/// The error for an exceeded limit.
fn excess() -> Error {
    Error::SqliteFailure(ffi::Error::new(ffi::SQLITE_TOOBIG), None)
}

/// Whether an error comes from a limit.
pub(super) fn is_excess(error: &Error) -> bool {
    matches!(
        error.sqlite_error_code(),
        Some(ErrorCode::TooBig | ErrorCode::OutOfMemory | ErrorCode::OperationInterrupted)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endless_queries_end_with_and_without_rows() {
        for (condition, time_ms) in [("i < 0", 50), ("i > 0", u32::MAX)] {
            let query = format!(
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n WHERE {condition}"
            );
            let time = Duration::from_millis(time_ms.into());
            let read: Result<()> =
                Database::open(Path::new(":memory:"), u64::MAX, time).and_then(|mut database| {
                    database.budget = Budget::new(1000, u64::MAX);
                    database.rows(&query, |_| Ok(()))
                });
            assert!(is_excess(&read.unwrap_err()), "{condition}");
        }
    }
}
