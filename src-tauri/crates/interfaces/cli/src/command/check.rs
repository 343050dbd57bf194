//! `kinfolio check`: says whether a folder, card or archive can be deleted.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use kinfolio_api_types::check::{CheckBody, CheckJob, ListName};
use kinfolio_api_types::import::ImportState;
use kinfolio_api_types::safety::AbsentBody;
use kinfolio_environment::stdout;
use kinfolio_library::import::path_text;
use serde::Serialize;

use crate::api::Api;
use crate::failure::{PARTLY_DONE, Result};
use crate::file_list::FileList;
use crate::job::watched;
use crate::output::{Output, counted, grouped, push_line};

#[derive(Debug, Args)]
pub(crate) struct CheckArgs {
    /// Files, folders, and archives (.zip, .tgz)
    #[arg(required = true, value_name = "PATH")]
    paths: Vec<PathBuf>,
}

#[derive(Serialize)]
struct Report {
    state: ImportState,
    all_safe: bool,
    rest_safe: bool,
    absent: Vec<AbsentBody>,
    found: u64,
    #[serde(flatten)]
    lists: BTreeMap<ListName, FileList>,
}

pub(crate) async fn run(root: &Path, args: &CheckArgs, output: &Output) -> Result<ExitCode> {
    let paths = super::import::located(&args.paths)?
        .iter()
        .map(|path| path_text::write(path))
        .collect();
    let api = Api::open(root).await?;
    let report = report(&api, &CheckBody { paths }, output).await;
    api.close().await;
    let report = report?;
    // The worst come last, where they are seen.
    for (name, list) in report.lists.iter().rev().filter(|_| !output.is_json()) {
        list.print(words(*name), stdout())?;
    }
    output.print_large(&report, describe)?;
    Ok(if report.all_safe {
        ExitCode::SUCCESS
    } else {
        ExitCode::from(PARTLY_DONE)
    })
}

async fn report(api: &Api, body: &CheckBody, output: &Output) -> Result<Report> {
    let job = watched::<CheckJob>(api, body, output).await?;
    let mut lists = BTreeMap::new();
    for list in job.lists {
        lists.insert(
            list.name,
            FileList::of(api, &job.id, list.name, list.count, list.files).await,
        );
    }
    Ok(Report {
        state: job.state,
        all_safe: job.all_safe,
        rest_safe: job.rest_safe,
        absent: job.absent,
        found: job.found,
        lists,
    })
}

fn words(name: ListName) -> &'static str {
    match name {
        ListName::NotInLibrary => "not in the library",
        ListName::Rejected => "not checked",
        ListName::OneCopy => "with only one copy",
        ListName::Trashed => "in the trash",
        ListName::LeftOut => "left out",
        ListName::Safe => "safe",
    }
}

fn describe(report: &Report) -> String {
    let lists = report
        .lists
        .iter()
        .rev()
        .filter(|(name, list)| list.count > 0 || **name == ListName::Safe);
    let counts: Vec<_> = lists
        .map(|(name, list)| format!("{} {}", grouped(list.count), words(*name)))
        .collect();
    let advice = match report.state {
        ImportState::Done
            if report.all_safe
                && report
                    .lists
                    .get(&ListName::LeftOut)
                    .is_none_or(|list| list.count == 0) =>
        {
            "You can delete these files."
        }
        ImportState::Done if report.all_safe => {
            "You can delete these files. Those that are left out have no copy."
        }
        ImportState::Done if report.found == 0 => {
            "There are no files: check that the disk is connected."
        }
        ImportState::Done if report.rest_safe => {
            "All photos that could be read are safe. Do not delete these files yet: see to those that were not checked."
        }
        ImportState::Done => "Do not delete these files yet.",
        _ => "The check was cancelled: do not delete these files yet.",
    };
    let mut text = String::new();
    for absent in &report.absent {
        push_line!(
            text,
            "not in reach: {}",
            super::status::safety::last_seen(absent)
        );
    }
    format!(
        "{text}{} found: {}\n{advice}\n",
        counted(report.found, "file", "files"),
        counts.join(" + ")
    )
}
