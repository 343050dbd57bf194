//! Provides the web UI, whose files in `ui/dist` are embedded in this crate. That folder is not in the repository. If
//! it is missing, as in `cargo install --git`, it is built with npm while cargo compiles other crates.

#![allow(clippy::disallowed_methods, reason = "it runs while building")]
// Build scripts send instructions to cargo on stdout.
#![allow(clippy::print_stdout)]

use std::fs::{self, File};
use std::io;
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};
use std::time::{Duration, SystemTime};

/// If this variable is `off`, a missing web UI is not built.
const SWITCH: &str = "KINFOLIO_WEB_UI";

/// How long before the start of this script cargo may have noted the time.
const START_DELAY_MAX: Duration = Duration::from_secs(10);

fn main() -> ExitCode {
    let ui = Path::new("../../../../ui");
    let dist = ui.join("dist");
    let is_off = std::env::var_os(SWITCH).is_some_and(|value| value == "off");
    if !is_off
        && !dist.join("index.html").exists()
        && let Err(error) = build(ui)
    {
        println!(
            "cargo::error=cannot build Kinfolio's web UI ({error}). It needs Node.js 20.19 or newer, with npm. \
            Install it, or set {SWITCH}=off to build Kinfolio without the web UI"
        );
        return ExitCode::FAILURE;
    }
    let watched = if dist.is_dir() {
        dist
    } else {
        ui.join("package.json")
    };
    println!("cargo::rerun-if-changed={}", watched.display());
    println!("cargo::rerun-if-env-changed={SWITCH}");
    ExitCode::SUCCESS
}

fn build(ui: &Path) -> io::Result<()> {
    let began = SystemTime::now();
    let modules = ui.join("node_modules");
    let has_modules = modules.exists();
    if !has_modules {
        npm(ui, &["ci", "--include=dev", "--no-audit", "--no-fund"])?;
    }
    let built = npm(ui, &["run", "build"]);
    if !has_modules {
        // They would stay in cargo's copy of the repository.
        fs::remove_dir_all(modules)?;
    }
    built?;
    // Cargo compiles this crate again if a watched file is newer than the start of this script. If the times cannot
    // be set, that happens once.
    let _ = set_times(&ui.join("dist"), began - START_DELAY_MAX);
    Ok(())
}

fn npm(folder: &Path, args: &[&str]) -> io::Result<()> {
    let mut npm = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" });
    npm.args(args).current_dir(folder);
    let ended = npm.stdin(Stdio::null()).stdout(io::stderr()).status();
    let failed = |why: String| io::Error::other(format!("`npm {}`: {why}", args.join(" ")));
    match ended {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(failed(status.to_string())),
        Err(error) => Err(failed(error.to_string())),
    }
}

/// Sets the time of a file, or of a folder and everything in it.
fn set_times(path: &Path, time: SystemTime) -> io::Result<()> {
    if path.is_dir() {
        for entry in fs::read_dir(path)? {
            set_times(&entry?.path(), time)?;
        }
    }
    File::open(path)?.set_modified(time)
}
