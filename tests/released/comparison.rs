//! The same commands, given to a released program and to today's: an answer differs only where it was corrected.
//!
//! `../shared/tools/compare-release` runs both on the same photos. It prints a line for each value that has changed,
//! as `COMMAND: FIELD: OLD became NEW`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::library::ran;
use harness::program::Program;
use harness::skip;
use harness::tools::project;

use crate::release::{FIFTH, FIRST, FOURTH, Release, SECOND, THIRD};

/// Answers that differ from those of a release on purpose.
struct Correction {
    commands: &'static [&'static str],
    /// How the names of the changed values begin.
    fields: &'static [&'static str],
    reason: &'static str,
}

/// The values of a search that finds more photos.
const RESULTS: &[&str] = &["total", "photos:", "facets."];

/// The answer to a command that the release refused: its exit code, and the whole document, which has no name.
const WHOLE_ANSWER: &[&str] = &["exit code: 2 became", ": None became"];

/// Corrections of 3a3d2fa. Give each new one an upgrade step in `CHANGELOG.md` too.
const SINCE_FIFTH: &[Correction] = &[];

/// Corrections of 68e0502 that 3a3d2fa has.
const SINCE_FOURTH: &[Correction] = &[];

/// Corrections of bbfd3aa that 68e0502 has.
const SINCE_THIRD: &[Correction] = &[Correction {
    commands: &["search --limit 100 -- holiday"],
    fields: &["descriptions"],
    reason: "a word for a trip asks where the family was, and describes no picture",
}];

/// Corrections of 088a1b0 that bbfd3aa has.
const SINCE_SECOND: &[Correction] = &[
    Correction {
        commands: &["import IN"],
        fields: &["found"],
        reason: "`found` includes the files that an import leaves out",
    },
    Correction {
        commands: &["search --limit 100 -- test"],
        fields: RESULTS,
        reason: "a word also finds the names of folders",
    },
    Correction {
        commands: &["search --limit 100 -- Anna in Italy"],
        fields: RESULTS,
        reason: "a search finds what a sentence means",
    },
    Correction {
        commands: &["search --limit 100 -- babies"],
        fields: RESULTS,
        reason: "a word also finds its other forms",
    },
];

/// Corrections of 72c6356 that 088a1b0 has.
const SINCE_FIRST: &[Correction] = &[
    Correction {
        commands: &[
            "search --limit 100 -- italy 2008",
            "search --limit 100 -- october 2008",
            "search --limit 100 -- 5 stars",
        ],
        fields: RESULTS,
        reason: "words without quotes also find dates and ratings",
    },
    Correction {
        commands: &[
            "edit DSCN0012.jpg --taken 1965",
            "export --originals --sidecars --to OUT/all",
            "export tag:holiday --jpeg --size 640 --to OUT/small",
            "purge is:trashed --yes",
        ],
        fields: WHOLE_ANSWER,
        reason: "the release refused a year as a date, and had no `--originals`, `--jpeg` or `purge --yes`",
    },
    Correction {
        commands: &["exported files"],
        fields: &[": 1 entries became"],
        reason: "the exports that the release refused write files",
    },
    Correction {
        commands: &["search --limit 100 -- taken:1965"],
        fields: RESULTS,
        reason: "the edit that the release refused dates a photo to 1965",
    },
    Correction {
        commands: &[
            "search --limit 100 -- ",
            "search --limit 100 -- holiday",
            "search --limit 100 -- Tuscany",
            "search --limit 100 -- Anna",
            "search --limit 100 -- tag:holiday",
            "search --limit 100 -- camera:nikon",
            "search --limit 100 -- near:43.467,11.885,1km",
        ],
        fields: &["photos[].", "facets.years"],
        reason: "the photo from 1965 moves to the end of each list, and adds a year",
    },
    Correction {
        commands: &[
            "search --limit 100 -- album:Best",
            "search --limit 100 -- is:trashed",
            "search --limit 100 -- DSCN0010.jpg",
        ],
        fields: &["photos[].position[]", "photos[].thumbhash"],
        reason: "the last digit of a position differs, and previews are drawn differently",
    },
];

impl Correction {
    fn explains(&self, line: &str) -> bool {
        let commands = self.commands.iter();
        let mut changes =
            commands.filter_map(|command| line.strip_prefix(command)?.strip_prefix(": "));
        changes.any(|change| self.fields.iter().any(|field| change.starts_with(field)))
    }
}

#[test]
fn system_answers_of_the_first_release_differ_only_where_corrected() {
    compare(
        &FIRST,
        SINCE_FIRST,
        &[SINCE_SECOND, SINCE_THIRD, SINCE_FOURTH, SINCE_FIFTH],
    );
}

#[test]
fn system_answers_of_the_second_release_differ_only_where_corrected() {
    compare(
        &SECOND,
        SINCE_SECOND,
        &[SINCE_THIRD, SINCE_FOURTH, SINCE_FIFTH],
    );
}

#[test]
fn system_answers_of_the_third_release_differ_only_where_corrected() {
    compare(&THIRD, SINCE_THIRD, &[SINCE_FOURTH, SINCE_FIFTH]);
}

#[test]
fn system_answers_of_the_fourth_release_differ_only_where_corrected() {
    compare(&FOURTH, SINCE_FOURTH, &[SINCE_FIFTH]);
}

#[test]
fn system_answers_of_the_fifth_release_differ_only_where_corrected() {
    compare(&FIFTH, SINCE_FIFTH, &[]);
}

/// Checks that each changed answer is a correction of this release or of a later one, and that each of its `own`
/// corrections still changes an answer. A later one need not: this release may lack the command.
fn compare(release: &Release, own: &[Correction], later: &[&[Correction]]) {
    let Some(changes) = changed_answers(release) else {
        return;
    };
    let all: Vec<_> = own.iter().chain(later.iter().copied().flatten()).collect();
    let unexplained: Vec<_> = changes
        .iter()
        .filter(|line| !all.iter().any(|correction| correction.explains(line)))
        .collect();
    assert!(
        unexplained.is_empty(),
        "restore these answers, or list them as corrections if they were wrong: {unexplained:#?}"
    );
    for correction in own {
        assert!(
            changes.iter().any(|line| correction.explains(line)),
            "no answer shows any more that {}",
            correction.reason
        );
    }
}

/// The tool's lines about changed values. `None` if this machine lacks the tool or the released program.
fn changed_answers(release: &Release) -> Option<Vec<String>> {
    let tool = project("../shared/tools/compare-release");
    if !tool.exists() {
        return skip::none(&format!("{} is missing", tool.display()));
    }
    let dir = tempfile::tempdir().unwrap();
    let mut command = Command::new(tool);
    // A release whose program is not kept has left its answers instead.
    let recorded = project("../shared/released")
        .join(release.commit)
        .join("commands.json");
    if recorded.exists() {
        command.arg(&recorded);
    } else {
        command.arg(with_fresh_index(&release.program()?, dir.path()));
    }
    command.arg(Program::built().command().get_program());
    let compared = ran(&mut command);
    let mut lines: Vec<_> = compared.stdout.lines().map(str::to_owned).collect();
    // Its exit code is 1 both for a difference and for a failure of its own.
    let summary = lines.pop().unwrap_or_default();
    assert!(summary.ends_with(" answers changed"), "{compared:?}");
    // A check lists files in the order of their folder, and the answers were recorded on another file system.
    lines.retain(|line| !recorded.exists() || !line.starts_with("check IN: one_copy[].path:"));
    Some(lines)
}

/// A script in `folder` that runs a released program, and makes it rebuild its index for each command.
///
/// The indexes of the first three releases can keep the old entry of an edited photo, depending on when segments are
/// merged. Their searches and exports would then be wrong in some runs only.
fn with_fresh_index(released: &Program, folder: &Path) -> PathBuf {
    let script = folder.join("kinfolio");
    let program = PathBuf::from(released.command().get_program());
    let text = format!(
        "#!/bin/sh\nrm -rf \"${{KINFOLIO_DATA:?}}/index\"\nexec '{}' \"$@\"\n",
        program.display()
    );
    fs::write(&script, text).unwrap();
    ran(Command::new("chmod").arg("+x").arg(&script)).succeeded();
    script
}
