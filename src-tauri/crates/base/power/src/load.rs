//! Measures the cores and the memory that other programs leave unused.

use std::num::NonZero;
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

use sysinfo::{MemoryRefreshKind, System};

#[cfg(windows)]
use crate::windows::CoreMeter;

/// The system counts processor time in steps of up to 16 ms, so a shorter measurement would be mostly noise.
const MEASURED_MIN: Duration = Duration::from_secs(1);

/// What this process could use without taking it from other programs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spare {
    /// The cores that were idle, or that this process has used itself.
    pub cores: usize,
    /// The memory that the system can hand out without swapping.
    pub memory_bytes: u64,
}

impl Default for Spare {
    /// What is assumed of a system that does not answer.
    fn default() -> Self {
        Self {
            cores: 1,
            memory_bytes: 0,
        }
    }
}

/// Compares the system's counters with those of its last measurement.
#[derive(Debug, Default)]
pub struct LoadMeter {
    system: Option<System>,
    cores: CoreMeter,
    last: Option<(Instant, Spare)>,
}

impl LoadMeter {
    /// What was spare since the last call. The first call has nothing to compare with, and reports one core.
    #[expect(
        clippy::disallowed_methods,
        reason = "the system's counters follow the real clock"
    )]
    pub fn measure(&mut self) -> Spare {
        if let Some((at, spare)) = self.last
            && at.elapsed() < MEASURED_MIN
        {
            return spare;
        }
        if self.system.is_none() {
            self.system = System::new().ok();
        }
        let Some(system) = &mut self.system else {
            return Spare::default();
        };
        // A container sees all cores of its host, but may use only some of them.
        let allowed = available_parallelism().map_or(1, NonZero::get);
        let cores = allowed.min(self.cores.spare().unwrap_or(1.0).round() as usize);
        let spare = Spare {
            cores: if self.last.is_some() { cores } else { 1 },
            memory_bytes: free_memory(system),
        };
        self.last = Some((Instant::now(), spare));
        spare
    }
}

/// Measures the cores that were idle or worked for this process.
#[cfg(not(windows))]
#[derive(Debug, Default)]
struct CoreMeter(Option<System>);

#[cfg(not(windows))]
impl CoreMeter {
    /// Their mean number since the last call.
    fn spare(&mut self) -> Option<f32> {
        use sysinfo::{ProcessRefreshKind, ProcessesToUpdate, get_current_pid};

        self.0 = self.0.take().or_else(|| System::new().ok());
        let (system, pid) = (self.0.as_mut()?, get_current_pid().ok()?);
        system.refresh_cpu_usage();
        let only_time = ProcessRefreshKind::nothing().with_cpu().without_tasks();
        system.refresh_processes_specifics(ProcessesToUpdate::Some(&[pid]), false, only_time);
        // The system's percentage is of all cores, and that of a process is of one core.
        let idle_percent = (100.0 - system.global_cpu_usage()) * system.cpus().len() as f32;
        Some((idle_percent + system.process(pid)?.cpu_usage()) / 100.0)
    }
}

fn free_memory(system: &mut System) -> u64 {
    system.refresh_memory_specifics(MemoryRefreshKind::nothing().with_ram());
    // A container's own figure for free memory counts cached files as used, although the system can drop them.
    let in_container = system
        .cgroup_limits()
        .map(|limits| limits.total_memory.saturating_sub(limits.rss));
    system
        .available_memory()
        .min(in_container.unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_measurement_has_the_free_memory_and_one_core() {
        let spare = LoadMeter::default().measure();
        assert_eq!(spare.cores, 1);
        assert!(spare.memory_bytes > 0);
    }
}
