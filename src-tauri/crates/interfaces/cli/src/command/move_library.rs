//! `kinfolio move`: puts the library on another disk.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use kinfolio_library::backup::setup::shares_disk_with_backup;
use kinfolio_library::location;
use serde::Serialize;

use crate::failure::Result;
use crate::output::{Output, print_error, safe};

#[derive(Debug, Args)]
pub(crate) struct MoveArgs {
    /// The new folder. If it exists, the library gets a folder of its own in it
    #[arg(long, value_name = "DIR")]
    to: PathBuf,
}

#[derive(Serialize)]
struct Moved {
    folder: String,
}

pub(crate) fn run(data: &Path, args: &MoveArgs, output: &Output) -> Result<ExitCode> {
    let bar = output.bar("{bar:30} {bytes} of {total_bytes}");
    let folder = location::choose(data, &args.to, &|copied| {
        bar.set_length(copied.of);
        bar.set_position(copied.done);
        true
    });
    bar.finish_and_clear();
    let folder = folder?;
    if shares_disk_with_backup(&folder) {
        print_error(
            "kinfolio: the backup is on the same disk as the library now. If that disk fails, both are lost: choose \
            another disk with `kinfolio household --bucket FOLDER`",
        );
    }
    let folder = folder.display().to_string();
    output.print(&Moved { folder }, |Moved { folder }| {
        format!(
            "The library's folder is {} now. Commands and the app find it as before.\n",
            safe(folder)
        )
    })?;
    Ok(ExitCode::SUCCESS)
}
