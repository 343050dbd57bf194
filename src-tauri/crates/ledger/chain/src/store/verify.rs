//! Hashes a whole ledger again and checks every signature, without writing anything.
//!
//! Hashes and signatures are checked on all processors, a few blocks ahead. Order, links and
//! members are checked block by block, so that faults are reported in the order of the chain.
//!
//! Uses only the files, whether or not a node is running on them. A record that is being written at
//! that moment counts as an incomplete end, not as a fault.

mod inspectors;

use std::cell::RefCell;
use std::collections::VecDeque;
use std::num::NonZeroUsize;
use std::path::Path;
use std::sync::Arc;
use std::thread;

use bytes::Bytes;

use crate::apply::KeyRing;
use crate::block::Block;
use crate::id::Height;
use crate::store::disk::{segment_path, segments};
use crate::store::fault::{Damage, StoreError};
use crate::store::files::SystemFiles;
use crate::store::pending::PendingLog;
use crate::store::replay::{Decision, Replay};
use crate::store::segment::{self, Corruption, Ending};
use crate::store::verify::inspectors::{Findings, Inspectors};
use crate::store::{Record, Recovered};

/// One fault in a ledger.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// What is faulty: "segment", "pending log".
    pub what: &'static str,
    /// Which one, and the position in it.
    pub place: String,
    /// What is wrong.
    pub detail: String,
}

/// The result of a verification.
#[derive(Debug, Default)]
pub struct Report {
    /// Number of valid blocks.
    pub blocks: u64,
    /// Number of edits in them.
    pub edits: u64,
    /// Length of an incomplete last record in bytes.
    pub torn_bytes: u64,
    /// All faults.
    pub faults: Vec<Fault>,
    /// The state at the end of the log.
    pub recovered: Recovered,
}

/// Verifies the ledger in `folder`. Each valid block is passed to `visit`.
pub fn verify(folder: &Path, visit: impl FnMut(&Block)) -> Report {
    let threads = thread::available_parallelism().unwrap_or(NonZeroUsize::MIN);
    verify_on(threads, folder, visit)
}

/// Like [`verify`], with `threads` threads that check hashes and signatures.
pub(crate) fn verify_on(
    threads: NonZeroUsize,
    folder: &Path,
    mut visit: impl FnMut(&Block),
) -> Report {
    let numbers = match segments(folder) {
        Ok(numbers) => numbers,
        Err(error) => {
            let mut report = Report::default();
            report.faults.push(unreadable("ledger", folder, &error));
            return report;
        }
    };
    Inspectors::with(threads, |inspectors| {
        let mut verification = Verification::new(inspectors, &mut visit);
        if numbers.is_empty() {
            let error = StoreError::MissingSegment {
                path: segment_path(folder, 0),
            };
            let fault = unreadable("ledger", folder, &error);
            verification.report.faults.push(fault);
        }
        for &number in &numbers {
            let path = segment_path(folder, number);
            match segment::read(&SystemFiles, &path) {
                Err(error) => {
                    let fault = unreadable("segment", &path, &error);
                    verification.report.faults.push(fault);
                }
                Ok(content) => {
                    let segment = Segment {
                        path: &path,
                        number,
                        last: Some(&number) == numbers.last(),
                        content: &content,
                    };
                    verification = segment.verify(verification);
                }
            }
        }
        verification.end(folder)
    })
}

/// An accepted block that is not decided yet must be valid, too.
fn check_undecided(known: &Recovered, report: &mut Report) {
    if let (Some(state), Some((_, block))) = (&known.state, &known.accepted)
        && let Err(refusal) = state.check(block)
    {
        report.faults.push(Fault {
            what: "undecided block",
            place: format!("height {}", block.height()),
            detail: refusal.to_string(),
        });
    }
}

fn unreadable(what: &'static str, path: &Path, error: &StoreError) -> Fault {
    Fault {
        what,
        place: path.display().to_string(),
        detail: error.to_string(),
    }
}

struct Segment<'a> {
    path: &'a Path,
    number: u32,
    last: bool,
    content: &'a Bytes,
}

impl Segment<'_> {
    fn verify<'a>(&self, verification: Verification<'a>) -> Verification<'a> {
        // Records and corruptions come from two callbacks, and are handled in their order in the
        // file.
        let shared = RefCell::new(verification);
        let (end, ending) = segment::walk(
            self.content,
            self.number,
            |record, offset, _| {
                shared.borrow_mut().take(self, Found::new(record, offset));
                Ok(())
            },
            |corruption| {
                shared
                    .borrow_mut()
                    .take(self, Found::Corruption(corruption));
                true
            },
        );
        let mut verification = shared.into_inner();
        // Blocks share the bytes of their segment, which must be freed before the next segment is
        // read.
        verification.catch_up(self, 0);
        if ending == Ending::Torn {
            let offset = end as u64;
            verification.report.torn_bytes = (self.content.len() - end) as u64;
            if !self.last {
                let damage = Damage::Incomplete;
                let fault = self.fault(&Corruption { offset, damage });
                verification.report.faults.push(fault);
            }
        }
        verification
    }

    fn fault(&self, corruption: &Corruption) -> Fault {
        Fault {
            what: "segment",
            place: format!("{} at byte {}", self.path.display(), corruption.offset),
            detail: corruption.damage.to_string(),
        }
    }
}

/// An item in a segment, in the order of the file.
enum Found {
    Record {
        record: Box<Record>,
        offset: u64,
        findings: Option<Findings>,
    },
    Corruption(Corruption),
}

impl Found {
    fn new(record: Record, offset: u64) -> Self {
        Self::Record {
            record: Box::new(record),
            offset,
            findings: None,
        }
    }
}

/// A verification in progress.
struct Verification<'a> {
    inspectors: &'a Inspectors,
    visit: &'a mut dyn FnMut(&Block),
    /// The keys of all blocks so far, including those that are still being checked.
    ring: Arc<KeyRing>,
    under_way: VecDeque<Found>,
    replay: Replay,
    /// Whether a record did not follow from those before it. Errors in later records are then only
    /// consequences.
    broken: bool,
    /// The highest block that could not be checked because of that.
    unchecked: Option<Height>,
    report: Report,
}

impl<'a> Verification<'a> {
    fn new(inspectors: &'a Inspectors, visit: &'a mut dyn FnMut(&Block)) -> Self {
        Self {
            inspectors,
            visit,
            ring: Arc::default(),
            under_way: VecDeque::new(),
            replay: Replay::thorough(),
            broken: false,
            unchecked: None,
            report: Report::default(),
        }
    }

    /// Adds the next item of the segment. It may be evaluated later.
    fn take(&mut self, segment: &Segment<'_>, mut found: Found) {
        if let Found::Record {
            record, findings, ..
        } = &mut found
            && let Record::Accepted { block, .. } | Record::Learned(block) = record.as_ref()
        {
            if let Some(keys) = KeyRing::brought_by(block) {
                Arc::make_mut(&mut self.ring).extend(keys);
            }
            *findings = Some(self.inspectors.take(block, &self.ring));
        }
        self.under_way.push_back(found);
        self.catch_up(segment, self.inspectors.ahead());
    }

    /// Evaluates the items that were added, except the last `rest`.
    fn catch_up(&mut self, segment: &Segment<'_>, rest: usize) {
        while self.under_way.len() > rest {
            let Some(found) = self.under_way.pop_front() else {
                return;
            };
            if let Err(corruption) = self.judge(found) {
                self.report.faults.push(segment.fault(&corruption));
            }
        }
    }

    fn judge(&mut self, found: Found) -> Result<(), Corruption> {
        let (record, offset, findings) = match found {
            // A seal covers everything before it, including all faults found there.
            Found::Corruption(Corruption {
                damage: Damage::Seal,
                ..
            }) if !self.report.faults.is_empty() => return Ok(()),
            Found::Corruption(corruption) => return Err(corruption),
            Found::Record {
                record,
                offset,
                findings,
            } => (record, offset, findings),
        };
        let inspection = findings.map(Findings::wait);
        let decided = match self.replay.follow_inspected(&record, (0, 0), inspection) {
            Ok(decided) => decided,
            Err(_) if self.broken => {
                if let Record::Accepted { block, .. } | Record::Learned(block) = record.as_ref() {
                    self.unchecked = self.unchecked.max(Some(block.height()));
                }
                return Ok(());
            }
            Err(damage) => {
                self.broken = true;
                return Err(Corruption { offset, damage });
            }
        };
        for Decision { block, .. } in decided {
            self.report.blocks += 1;
            self.report.edits += block.edit_count();
            (self.visit)(&block);
        }
        Ok(())
    }

    fn end(mut self, folder: &Path) -> Report {
        if let Some(height) = self.unchecked {
            self.report.faults.push(Fault {
                what: "ledger",
                place: folder.display().to_string(),
                detail: format!(
                    "the following blocks, up to block {height}, cannot be checked because earlier \
                data is damaged or missing"
                ),
            });
        } else {
            check_undecided(&self.replay.known, &mut self.report);
        }
        if self.replay.known.state.is_none() && self.report.faults.is_empty() {
            self.report.faults.push(Fault {
                what: "ledger",
                place: folder.display().to_string(),
                detail: Damage::NoFounding.to_string(),
            });
        }
        if let Err(error) = PendingLog::check(folder) {
            let fault = unreadable("pending log", folder, &error);
            self.report.faults.push(fault);
        }
        self.report.recovered = self.replay.known;
        self.report
    }
}
