//! `kinfolio damaged`: lists the files that have gone bad in this device's folders, and gets the good ones back.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Subcommand};
use kinfolio_api_types::damage::{DamageDismissed, DamagedFolder, DamagedFolders, GoodFilesWanted};
use kinfolio_api_types::export::ExportJob;

use super::export;
use crate::api::Api;
use crate::failure::Result;
use crate::job::follow;
use crate::output::{Output, counted, push_line, safe};

const PATH: &str = "/api/v1/damaged-files";

#[derive(Debug, Args)]
pub(crate) struct DamagedArgs {
    #[command(subcommand)]
    command: Option<DamagedCommand>,
}

#[derive(Debug, Subcommand)]
enum DamagedCommand {
    /// Write the good originals into a folder, with the folders and names that they had
    GetBack {
        /// The folder with the damaged files
        folder: PathBuf,
        /// The folder to write to; no file in it is replaced
        place: PathBuf,
    },
    /// End the report about a folder, and follow that again
    Dismiss {
        /// The folder with the damaged files
        folder: PathBuf,
    },
}

pub(crate) async fn run(root: &Path, args: &DamagedArgs, output: &Output) -> Result<ExitCode> {
    let api = Api::open(root).await?;
    let done = answer(&api, args, output).await;
    api.close().await;
    done
}

async fn answer(api: &Api, args: &DamagedArgs, output: &Output) -> Result<ExitCode> {
    let absolute = |path: &PathBuf| {
        let path = std::path::absolute(path).unwrap_or_else(|_| path.clone());
        path.to_string_lossy().into_owned()
    };
    let folders = match &args.command {
        None => api.get(PATH).await?,
        Some(DamagedCommand::Dismiss { folder }) => {
            let folder = absolute(folder);
            api.post(&format!("{PATH}/dismiss"), &DamageDismissed { folder })
                .await?
        }
        Some(DamagedCommand::GetBack { folder, place }) => {
            let (folder, to) = (absolute(folder), absolute(place));
            let job: ExportJob = api
                .post(&format!("{PATH}/get-back"), &GoodFilesWanted { folder, to })
                .await?;
            return export::report(follow(api, job, output).await?, output);
        }
    };
    output.print(&folders, describe)?;
    Ok(ExitCode::SUCCESS)
}

fn describe(all: &DamagedFolders) -> String {
    if all.folders.is_empty() {
        return "No damaged files are reported.\n".to_owned();
    }
    let mut text = String::from_iter(all.folders.iter().map(describe_folder));
    push_line!(
        text,
        "`kinfolio damaged get-back FOLDER PLACE` writes the good files into PLACE."
    );
    push_line!(
        text,
        "`kinfolio damaged dismiss FOLDER` ends a report, and follows the folder again."
    );
    text
}

fn describe_folder(folder: &DamagedFolder) -> String {
    let mut text = String::new();
    let count = counted(folder.files, "damaged file", "damaged files");
    push_line!(
        text,
        "{}: {count}, {} with a good original",
        safe(&folder.path),
        folder.files - folder.lost
    );
    for name in &folder.names {
        push_line!(text, "  {}", safe(name));
    }
    if folder.many {
        push_line!(
            text,
            "This can be ransomware or a failing disk. Unplug the backup until this PC is checked."
        );
    }
    if folder.stopped {
        push_line!(text, "Kinfolio has stopped following this folder.");
    }
    text
}
