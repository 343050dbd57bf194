//! `kinfolio init`: creates a new household.

use std::path::Path;
use std::process::ExitCode;

use kinfolio_library::{Founding, device_name, founding};
use serde::Serialize;

use crate::failure::Result;
use crate::output::{Output, safe};
use clap::Args;

#[derive(Debug, Args)]
pub(crate) struct InitArgs {
    /// Name of the household
    #[arg(long, value_name = "HOUSEHOLD")]
    pub(crate) name: String,
    /// Name of this device [default: the machine's name]
    #[arg(long, value_name = "NAME")]
    pub(crate) device: Option<String>,
}

#[derive(Serialize)]
struct Made<'a> {
    household: &'a str,
    device: &'a str,
    path: String,
}

pub(crate) fn run(root: &Path, args: &InitArgs, output: &Output) -> Result<ExitCode> {
    let device = args.device.clone().unwrap_or_else(device_name);
    let names = Founding {
        household: args.name.clone(),
        device,
    };
    founding::found(root, &names)?;
    let made = Made {
        household: &names.household,
        device: &names.device,
        path: root.display().to_string(),
    };
    output.print(&made, |made| {
        format!(
            "The household {:?} is created in {}; this device is {:?}.\n",
            safe(made.household),
            safe(&made.path),
            safe(made.device)
        )
    })?;
    Ok(ExitCode::SUCCESS)
}
