//! `kinfolio ledger dump`: prints the chain for other programs. It writes nothing and needs no node.

use std::io::{BufWriter, Write};
use std::path::Path;
use std::process::ExitCode;

use clap::Subcommand;
use kinfolio_environment::stdout;
use kinfolio_library::verify;

use crate::failure::{Failure, Result};
use crate::output::{counted, print_error, safe};

#[derive(Debug, Subcommand)]
pub(crate) enum Ledger {
    /// Print every block with its original bytes, as JSON lines; writes nothing
    Dump,
}

/// Prints a line for each block, and a last one that shows that the dump is complete.
pub(crate) fn dump(root: &Path) -> Result<ExitCode> {
    let mut out = BufWriter::new(stdout());
    let mut printed = Ok(());
    let mut tip = None;
    let report = verify::ledger(root, |block| {
        let height = block.height();
        let hash = block.hash();
        tip = Some(hash);
        if printed.is_ok() {
            let bytes = hex::encode(block.encode());
            printed = writeln!(
                out,
                r#"{{"height":{height},"hash":"{hash}","bytes":"{bytes}"}}"#
            );
        }
    })?;
    printed.and_then(|()| out.flush()).map_err(Failure::Print)?;
    let blocks = report.blocks;
    let edits = report.edits;
    if let Some(fault) = report.faults.first() {
        print_error(&safe(&format!(
            "kinfolio: the dump is incomplete after {} ({} at {}: {}): run `kinfolio verify` for all faults",
            counted(blocks, "block", "blocks"),
            fault.what,
            fault.place,
            fault.detail
        )));
        return Ok(ExitCode::from(1));
    }
    let tip = tip.map(|tip| tip.to_string()).unwrap_or_default();
    writeln!(
        out,
        r#"{{"blocks":{blocks},"edits":{edits},"tip":"{tip}"}}"#
    )
    .and_then(|()| out.flush())
    .map_err(Failure::Print)?;
    Ok(ExitCode::SUCCESS)
}
