//! Runs one app per library: a second start passes its files to the running app and raises its window.
//!
//! This is only a convenience. The library's own lock keeps two processes out of one library.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use clap::Parser;
use kinfolio_common::platform::System;
use sha2::{Digest, Sha256};
use tauri::Wry;
use tauri::plugin::TauriPlugin;

use crate::desktop_entry::ID;
use crate::desktop_integration::DesktopIntegration;
use crate::events;
use crate::options::Options;
use crate::window::raise;

/// The plugin that ends this process if another one already shows the library in `data`.
pub fn per_library(data: &Path, desktop: Arc<DesktopIntegration>) -> TauriPlugin<Wry> {
    tauri_plugin_single_instance::Builder::new()
        .callback(move |app, arguments, folder| {
            // The second process has already parsed the same arguments successfully.
            let Ok(options) = Options::try_parse_from(arguments) else {
                return raise(app);
            };
            desktop.opened_files.add(&options.paths, Path::new(&folder));
            if !options.paths.is_empty() {
                events::tell_handed(app);
            }
            if !options.background {
                raise(app);
            }
        })
        .dbus_id(bus_name(data))
        .build()
}

/// The app's identifier. Outside Linux the plugin knows instances only by it, so each further library has its own.
pub fn app_id(system: System, data: &Path, usual: Option<&Path>) -> String {
    if system == System::Linux || usual.map(resolved) == Some(resolved(data)) {
        ID.to_owned()
    } else {
        bus_name(data)
    }
}

/// A name on the session bus that is the same for every spelling of a folder's path.
fn bus_name(data: &Path) -> String {
    let folder = resolved(data);
    let digest = Sha256::digest(folder.as_os_str().as_encoded_bytes());
    format!("{ID}.library_{}", hex::encode(&digest[..16]))
}

/// Resolves links and dots, as far as the folder exists.
fn resolved(data: &Path) -> PathBuf {
    let absolute = std::path::absolute(data).unwrap_or_else(|_| data.to_path_buf());
    for base in absolute.ancestors() {
        if let (Ok(real), Ok(rest)) = (fs::canonicalize(base), absolute.strip_prefix(base)) {
            return real.components().chain(rest.components()).collect();
        }
    }
    absolute
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_further_library_has_an_identifier_of_its_own_except_on_linux() {
        let are_usual = |data: &str| {
            System::ALL.map(|system| app_id(system, data.as_ref(), Some("usual".as_ref())) == ID)
        };
        assert_eq!(are_usual("./usual"), [true; 3]);
        assert_eq!(are_usual("other"), [true, false, false]);
    }

    #[cfg(unix)]
    #[test]
    fn one_library_has_one_name_however_its_path_is_written() {
        let folder = tempfile::tempdir().unwrap();
        let there = folder.path().join("photos");
        let named = bus_name(&there);
        let link = folder.path().join("link");
        std::os::unix::fs::symlink(folder.path(), &link).unwrap();
        fs::create_dir(folder.path().join("a")).unwrap();

        let check = |path: PathBuf, same: bool| {
            assert_eq!(bus_name(&path) == named, same, "{}", path.display());
        };
        check(link.join("photos"), true);
        check(
            folder.path().join("a").join("..").join("a").join("photos"),
            false,
        );
        check(folder.path().join("photos2"), false);
        fs::create_dir(&there).unwrap();
        check(there, true);
        check(link.join("photos"), true);
        check(folder.path().join("a").join("..").join("photos"), true);
    }
}
