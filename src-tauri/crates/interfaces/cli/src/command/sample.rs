//! `kinfolio sample`: writes generated photos.

use std::process::ExitCode;

use kinfolio_library::sample::{SampleOptions, generate, mess};
use serde::Serialize;

use crate::failure::Result;
use crate::output::{Output, bytes, counted, safe};
use clap::Args;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct SampleArgs {
    /// Number of photos [default with --mess: 2000]
    #[arg(long, value_name = "N", required_unless_present = "mess")]
    pub(crate) count: Option<u32>,
    /// Write ten unsorted years of a family into DIR/Photos, and what is true about them into DIR/truth.json
    #[arg(long)]
    pub(crate) mess: bool,
    /// Folder to write them to; created if missing
    #[arg(long, value_name = "DIR")]
    pub(crate) to: PathBuf,
    /// Seed; the same seed generates the same photos
    #[arg(long, value_name = "S", default_value_t = 1)]
    pub(crate) seed: u64,
    /// Approximate number of pixels per photo, for benchmarks
    #[arg(long, value_name = "N", hide = true)]
    pub(crate) pixels: Option<u64>,
}

#[derive(Serialize)]
struct Made {
    count: u64,
    bytes: u64,
    to: String,
    seed: u64,
}

pub(crate) fn run(args: &SampleArgs, output: &Output) -> Result<ExitCode> {
    let count = u64::from(args.count.unwrap_or(2_000));
    let small = SampleOptions::new(count, args.seed);
    let options = SampleOptions {
        pixels: args.pixels.unwrap_or(if args.mess {
            mess::PIXELS
        } else {
            small.pixels
        }),
        ..small
    };
    let bytes_made = if args.mess {
        mess::generate(&args.to, &options)?
    } else {
        generate(&args.to, &options)?
    };
    let to = args.to.display().to_string();
    let made = Made {
        count,
        bytes: bytes_made,
        to,
        seed: args.seed,
    };
    output.print(&made, |made| {
        let photos = counted(made.count, "photo", "photos");
        format!("{photos} ({}) in {}\n", bytes(made.bytes), safe(&made.to))
    })?;
    Ok(ExitCode::SUCCESS)
}
