//! `kinfolio verify`: checks the chain and the originals. It writes nothing and needs no node. With `--backup` it tests
//! instead that a restore would work, and repairs the backup.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;

use kinfolio_api_types::rehearsal::RehearsalBody;
use kinfolio_library::verify::{Report, verify};
use serde::Serialize;
use tokio::time::Instant;

use crate::api::Api;
use crate::failure::Result;
use crate::output::{Output, counted, push_line, safe};
use clap::Args;

#[derive(Debug, Args)]
pub(crate) struct VerifyArgs {
    /// Also hash every stored original again, and compare the search index with the catalogue
    #[arg(long)]
    pub(crate) deep: bool,
    /// Test the backup instead: read all that a restore needs, with a sample of the originals, and repair it
    #[arg(long, conflicts_with = "deep")]
    pub(crate) backup: bool,
}

#[derive(Serialize)]
struct Verified {
    ok: bool,
    blocks: u64,
    edits: u64,
    originals: u64,
    faults: Vec<FaultBody>,
    seconds: f64,
}

#[derive(Serialize)]
struct FaultBody {
    what: String,
    #[serde(rename = "where")]
    place: String,
    detail: String,
}

pub(crate) fn run(root: &Path, args: &VerifyArgs, output: &Output) -> Result<ExitCode> {
    let begun = Instant::now();
    let report = verify(root, args.deep)?;
    let verified = shaped(report, begun.elapsed().as_secs_f64());
    output.print(&verified, |verified| describe(verified, args.deep))?;
    Ok(if verified.ok {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(1)
    })
}

pub(crate) async fn backup(root: &Path, output: &Output) -> Result<ExitCode> {
    let api = Api::open(root).await?;
    let tested = api.post("/api/v1/backup/rehearsal", &()).await;
    api.close().await;
    let tested: RehearsalBody = tested?;
    output.print(&tested, |tested| {
        let files = counted(tested.files, "file", "files");
        let mut text = format!("{files} of the ledger and a sample of the originals were read.\n");
        if tested.repaired > 0 {
            let repaired = counted(tested.repaired, "file was", "files were");
            push_line!(text, "{repaired} missing or damaged, and written again.");
        }
        match tested.lost_originals {
            0 => push_line!(text, "A restore would bring back everything that is backed up."),
            lost => push_line!(
                text,
                "{} missing or damaged. They are stored again while the app or `kinfolio serve` runs.",
                counted(lost, "original is", "originals are")
            ),
        }
        if tested.waiting_originals > 0 {
            push_line!(
                text,
                "{} not backed up yet: leave the app or `kinfolio serve` running. `kinfolio status` says whether the backup waits for an answer.",
                counted(tested.waiting_originals, "original is", "originals are")
            );
        }
        text
    })?;
    Ok(ExitCode::from(
        match (tested.ok, tested.waiting_originals) {
            (false, _) => 1,
            (true, 0) => 0,
            (true, _) => 3,
        },
    ))
}

fn shaped(report: Report, seconds: f64) -> Verified {
    let faults: Vec<_> = report
        .faults
        .into_iter()
        .map(|fault| FaultBody {
            what: fault.what,
            place: fault.place,
            detail: fault.detail,
        })
        .collect();
    Verified {
        ok: faults.is_empty(),
        blocks: report.blocks,
        edits: report.edits,
        originals: report.originals,
        faults,
        seconds,
    }
}

fn describe(verified: &Verified, deep: bool) -> String {
    let mut text = String::new();
    for fault in &verified.faults {
        let what = safe(&fault.what);
        let place = safe(&fault.place);
        let detail = safe(&fault.detail);
        push_line!(text, "FAULT  {what} at {place}: {detail}");
    }
    let originals = counted(verified.originals, "original", "originals");
    let looked = if deep {
        "hashed again"
    } else {
        "counted (--deep hashes them again)"
    };
    let checked = if verified.faults.iter().any(FaultBody::is_of_ledger) {
        "checked as far as possible"
    } else {
        "every hash and signature checked"
    };
    push_line!(
        text,
        "{}, {}: {checked}; {originals} {looked}; {:.1} s",
        counted(verified.blocks, "block", "blocks"),
        counted(verified.edits, "edit", "edits"),
        verified.seconds
    );
    let advice: BTreeSet<_> = verified.faults.iter().map(FaultBody::advice).collect();
    match verified.faults.len() {
        0 => push_line!(text, "No fault found."),
        count => {
            let advice = Vec::from_iter(advice).join(" ");
            push_line!(
                text,
                "{} found. {advice}",
                counted(count as u64, "fault", "faults")
            );
        }
    }
    text
}

impl FaultBody {
    fn is_of_ledger(&self) -> bool {
        !["original", "preview", "index"].contains(&self.what.as_str())
    }

    fn advice(&self) -> &'static str {
        // Windows translates its messages.
        let is_denied = cfg!(windows) && self.detail.contains("(os error 5)");
        if is_denied || self.detail.to_lowercase().contains("permission denied") {
            "Files that this account may not read were not checked: correct their permissions, and verify again."
        } else if self.what == "index" {
            "Searches may be wrong: close Kinfolio, and run `kinfolio reindex`."
        } else if self.is_of_ledger() {
            "The other devices repair a damaged ledger while Kinfolio runs. Without any, use `kinfolio restore`."
        } else {
            "Damaged or missing originals come back from other devices or the backup while Kinfolio runs. If no other \
            copy is left, import the files again."
        }
    }
}

#[cfg(test)]
mod tests {
    use kinfolio_library::verify::Fault;

    use super::*;

    #[test]
    fn the_advice_fits_the_fault() {
        let check = |what: &str, detail: &str, expect: &str| {
            let what = what.to_owned();
            let place = String::new();
            let detail = detail.to_owned();
            let report = Report {
                faults: vec![Fault {
                    what,
                    place,
                    detail,
                }],
                ..Report::default()
            };
            let text = describe(&shaped(report, 0.0), true);
            assert!(text.contains(expect), "{text}");
        };
        let denied =
            std::io::Error::from_raw_os_error(if cfg!(windows) { 5 } else { 13 }).to_string();
        check(
            "original",
            &denied,
            "found. Files that this account may not read",
        );
        check(
            "segment",
            &denied,
            "found. Files that this account may not read",
        );
        check(
            "block",
            "its hash is wrong",
            "found. The other devices repair",
        );
        check("block", "its hash is wrong", "checked as far as possible");
        check("index", "it is damaged", "run `kinfolio reindex`");
        check(
            "original",
            "it is missing",
            "found. Damaged or missing originals",
        );
    }
}
