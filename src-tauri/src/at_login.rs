//! Start at login, if the user turned it on.
//!
//! `tauri-plugin-autostart` does not quote the program's path, which has a space for many users. So Linux gets an entry
//! from here (<https://specifications.freedesktop.org/autostart-spec/latest/>), and the other systems use the library
//! behind that plugin.

use std::io;

use crate::desktop_entry::Launch;

/// Whether the session starts this library's app.
///
/// # Errors
/// The session's entries cannot be read.
pub fn is_enabled(launch: &Launch) -> io::Result<bool> {
    entry(launch)?.is_enabled().map_err(io::Error::other)
}

/// Turns the start of this library's app at login on or off.
///
/// # Errors
/// The entry cannot be written or removed.
pub fn set_enabled(launch: &Launch, enabled: bool) -> io::Result<()> {
    let entry = entry(launch)?;
    let changed = if enabled {
        entry.enable()
    } else {
        entry.disable()
    };
    changed.map_err(io::Error::other)
}

#[cfg(not(target_os = "linux"))]
fn entry(launch: &Launch) -> io::Result<auto_launch::AutoLaunch> {
    let mut words = launch.words(kinfolio_common::platform::System::CURRENT)?;
    words.push("--background".to_owned());
    auto_launch::AutoLaunchBuilder::new()
        .set_app_name(&launch.id())
        .set_app_path(&words[0])
        .set_args(&words[1..])
        .set_bundle_identifiers(&[crate::desktop_entry::ID])
        .set_macos_launch_mode(auto_launch::MacOSLaunchMode::LaunchAgent)
        // By default a launch agent cannot read files that are only in iCloud, so "Download and import" would fail.
        // See launchd.plist(5) and setiopolicy_np(3).
        .set_agent_extra_config("<key>MaterializeDatalessFiles</key><true/>")
        .set_windows_enable_mode(auto_launch::WindowsEnableMode::CurrentUser)
        .build()
        .map_err(io::Error::other)
}

#[cfg(target_os = "linux")]
fn entry(launch: &Launch) -> io::Result<Autostart<'_>> {
    let folder = crate::desktop_entry::folder(dirs::config_dir())?;
    Ok(Autostart {
        launch,
        path: folder.join("autostart").join(launch.file_name()),
    })
}

#[cfg(target_os = "linux")]
struct Autostart<'a> {
    launch: &'a Launch,
    path: std::path::PathBuf,
}

#[cfg(target_os = "linux")]
impl Autostart<'_> {
    fn is_enabled(&self) -> io::Result<bool> {
        Ok(self.path.exists())
    }

    fn enable(&self) -> io::Result<()> {
        let entry = self
            .launch
            .entry("--background", &[("Terminal", "false")])?;
        crate::desktop_entry::write(&self.path, entry.as_bytes())
    }

    fn disable(&self) -> io::Result<()> {
        crate::desktop_entry::remove(&self.path)
    }
}

#[cfg(test)]
#[cfg(windows)]
mod tests {
    use super::*;

    #[test]
    fn the_start_at_login_is_turned_on_and_off_in_the_registry() {
        let library = tempfile::tempdir().unwrap();
        let launch = Launch::new(library.path()).unwrap();
        for enabled in [false, true, false] {
            set_enabled(&launch, enabled).unwrap();
            assert_eq!(is_enabled(&launch).unwrap(), enabled);
        }
    }
}
