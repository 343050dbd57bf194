//! Command-line arguments of the desktop app.

use std::path::PathBuf;

/// Kinfolio: a household's photo library, on its own devices.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "kinfolio-desktop", version)]
pub struct Options {
    /// Library folder (default: the platform's data folder).
    #[arg(long, value_name = "DIR", env = "KINFOLIO_DATA")]
    pub data: Option<PathBuf>,

    /// Starts without showing the window: in the tray if the app stays there, otherwise in the task bar.
    #[arg(long)]
    pub background: bool,

    /// Prints the manual page, for packages.
    #[arg(long, hide = true)]
    pub manual: bool,

    /// Photos and folders to import.
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
}
