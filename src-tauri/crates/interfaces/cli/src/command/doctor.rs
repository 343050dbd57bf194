//! `kinfolio doctor`: tries what depends on this computer, and saves a report.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use kinfolio_doctor::{self as doctor, Finding};
use kinfolio_library::LibraryError;
use serde::Serialize;

use crate::failure::Result;
use crate::output::{Output, safe};

#[derive(Debug, Args)]
pub(crate) struct DoctorArgs {
    /// Where to save the report
    #[arg(long, value_name = "FILE", default_value = doctor::FILE_NAME)]
    to: PathBuf,
}

#[derive(Serialize)]
struct Examined<'a> {
    ok: bool,
    findings: &'a [Finding],
}

pub(crate) async fn run(
    root: Option<&Path>,
    args: &DoctorArgs,
    output: &Output,
) -> Result<ExitCode> {
    let report = doctor::examine(root).await;
    let text = report.text();
    let examined = Examined {
        ok: !report.has_failure(),
        findings: &report.findings,
    };
    let saved = report.save(&args.to);
    // The results are printed also if the file cannot be written.
    output.print(&examined, |_| match &saved {
        Ok(()) => format!(
            "{text}\nThis report is saved in {}. Nothing was sent.\n",
            safe(&args.to.display().to_string())
        ),
        Err(_) => text.clone(),
    })?;
    saved.map_err(|error| LibraryError::io("write", &args.to, error))?;
    Ok(ExitCode::from(u8::from(report.has_failure())))
}
