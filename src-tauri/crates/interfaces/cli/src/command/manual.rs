//! `kinfolio manual` and `kinfolio completions`: manual pages and shell completions, generated from the help texts.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, CommandFactory};
use clap_complete::Shell;
use serde::Serialize;

use super::usage::Usage;
use crate::failure::{Failure, Result};
use crate::output::{Output, safe};

#[derive(Debug, Args)]
pub(crate) struct CompletionsArgs {
    /// The shell that reads the script
    shell: Shell,
}

#[derive(Debug, Args)]
pub(crate) struct ManualArgs {
    /// Folder for the pages; created if it is missing
    #[arg(long, value_name = "DIR")]
    to: PathBuf,
}

#[derive(Serialize)]
struct Completions {
    script: String,
}

#[derive(Serialize)]
struct Written {
    path: String,
}

pub(crate) fn completions(args: &CompletionsArgs, output: &Output) -> Result<ExitCode> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut Usage::command(), "kinfolio", &mut script);
    let script = String::from_utf8_lossy(&script).into_owned();
    output.print(&Completions { script }, |made| made.script.clone())?;
    Ok(ExitCode::SUCCESS)
}

pub(crate) fn pages(args: &ManualArgs, output: &Output) -> Result<ExitCode> {
    std::fs::create_dir_all(&args.to)
        .and_then(|()| clap_mangen::generate_to(Usage::command(), &args.to))
        .map_err(|source| Failure::Io {
            doing: "write the manual pages into",
            path: args.to.clone(),
            source,
        })?;
    let path = args.to.display().to_string();
    output.print(&Written { path }, |written| {
        format!("The manual pages are in {}.\n", safe(&written.path))
    })?;
    Ok(ExitCode::SUCCESS)
}
