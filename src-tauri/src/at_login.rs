//! Start at login, if the user turned it on: an autostart entry for the session
//! (<https://specifications.freedesktop.org/autostart-spec/latest/>).
//!
//! `tauri-plugin-autostart` is not used, because it does not quote paths with spaces.

use std::io;
use std::path::PathBuf;

use crate::desktop_entry::{self, Launch};

/// Whether the session starts this library's app.
///
/// # Errors
/// There is no home folder.
pub fn is_enabled(launch: &Launch) -> io::Result<bool> {
    Ok(path(launch)?.exists())
}

/// Turns the start of this library's app at login on or off.
///
/// # Errors
/// The entry cannot be written or removed.
pub fn set_enabled(launch: &Launch, enabled: bool) -> io::Result<()> {
    let path = path(launch)?;
    if !enabled {
        return desktop_entry::remove(&path);
    }
    let entry = launch.entry("--background", &[("Terminal", "false")])?;
    desktop_entry::write(&path, entry.as_bytes())
}

fn path(launch: &Launch) -> io::Result<PathBuf> {
    let folder = desktop_entry::folder(dirs::config_dir())?;
    Ok(folder.join("autostart").join(launch.file_name()))
}
