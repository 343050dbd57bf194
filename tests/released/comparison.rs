//! The commands whose answers version 0.5 has left, given to today's program: an answer differs only where it was
//! corrected.
//!
//! `../shared/tools/compare-release` runs them on the same real photos. It prints a line for each value that has
//! changed, as `COMMAND: FIELD: OLD became NEW`.

use std::process::Command;

use harness::library::{kinfolio, ran};
use harness::skip;
use harness::tools::project;

use crate::release::FIFTH;

/// How the lines about answers that differ on purpose begin. Give each one an upgrade step in `CHANGELOG.md` too.
const CORRECTIONS: &[&str] = &[];

/// A check lists files in the order of their folder, and the answers were recorded on another file system.
const ORDER_OF_FILES: &str = "check IN: one_copy[].path:";

#[test]
fn system_answers_differ_only_where_corrected() {
    let tool = project("../shared/tools/compare-release");
    let recorded = project("../shared/released")
        .join(FIFTH.commit)
        .join("commands.json");
    if let Some(missing) = [&tool, &recorded].into_iter().find(|path| !path.exists()) {
        return skip::because(&format!("{} is missing", missing.display()));
    }
    let compared = ran(Command::new(tool)
        .arg(recorded)
        .arg(kinfolio().get_program()));
    let mut changes: Vec<_> = compared.stdout.lines().collect();
    // Its exit code is 1 both for a difference and for a failure of its own.
    let summary = changes.pop().unwrap_or_default();
    assert!(summary.ends_with(" answers changed"), "{compared:?}");

    changes.retain(|line| !line.starts_with(ORDER_OF_FILES));
    for correction in CORRECTIONS {
        let before = changes.len();
        changes.retain(|line| !line.starts_with(correction));
        assert!(changes.len() < before, "no answer shows {correction}");
    }
    assert!(
        changes.is_empty(),
        "restore these answers, or list them as corrections if they were wrong: {changes:#?}"
    );
}
