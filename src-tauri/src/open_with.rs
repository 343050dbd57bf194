//! *Open with* Kinfolio, if the user turned it on: an application entry through which file managers offer Kinfolio
//! for photos.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, io};

use crate::desktop_entry::{self, ID, Launch};

/// The MIME types that Kinfolio can import.
const TYPES: [&str; 28] = [
    "image/jpeg",
    "image/png",
    "image/webp",
    "image/gif",
    "image/bmp",
    "image/tiff",
    "image/jxl",
    "image/avif",
    "image/heif",
    "image/heic",
    "image/x-adobe-dng",
    "image/x-canon-cr2",
    "image/x-canon-cr3",
    "image/x-fuji-raf",
    "image/x-nikon-nef",
    "image/x-olympus-orf",
    "image/x-panasonic-rw2",
    "image/x-pentax-pef",
    "image/x-samsung-srw",
    "image/x-sony-arw",
    "video/mp4",
    "video/quicktime",
    "video/3gpp",
    "video/mpeg",
    "video/mp2t",
    "video/webm",
    "video/x-matroska",
    "video/x-msvideo",
];

/// On Windows the installer registers the app, and on macOS its `Info.plist` does.
pub const IS_OPTIONAL: bool = cfg!(target_os = "linux");

const ICON: &[u8] = include_bytes!("../../icons/128x128.png");

/// Whether file managers offer this library's app.
///
/// # Errors
/// There is no home folder.
pub fn is_enabled(launch: &Launch) -> io::Result<bool> {
    Ok(applications()?.join(launch.file_name()).exists())
}

/// Adds this library's app to file managers, or removes it.
///
/// # Errors
/// The entry or its icon cannot be written or removed.
pub fn set_enabled(launch: &Launch, enabled: bool) -> io::Result<()> {
    let applications = applications()?;
    let path = applications.join(launch.file_name());
    if enabled {
        desktop_entry::write(&icon()?, ICON)?;
        desktop_entry::write(&path, entry(launch)?.as_bytes())?;
    } else {
        desktop_entry::remove(&path)?;
        if !is_any_left(&applications) {
            desktop_entry::remove(&icon()?)?;
        }
    }
    index(&applications);
    Ok(())
}

fn entry(launch: &Launch) -> io::Result<String> {
    let types = TYPES.map(|name| format!("{name};")).concat();
    let lines = [
        ("Icon", ID),
        ("Categories", "Graphics;Photography;"),
        ("Terminal", "false"),
        ("StartupNotify", "true"),
        ("MimeType", types.as_str()),
    ];
    launch.entry("%F", &lines)
}

fn applications() -> io::Result<PathBuf> {
    let data = desktop_entry::folder(dirs::data_dir())?;
    Ok(data.join("applications"))
}

fn icon() -> io::Result<PathBuf> {
    let data = desktop_entry::folder(dirs::data_dir())?;
    let size = "icons/hicolor/128x128/apps";
    Ok(data.join(size).join(format!("{ID}.png")))
}

/// Whether an entry of another library still needs the icon.
fn is_any_left(applications: &Path) -> bool {
    let ours = |name: &str| name.starts_with(ID) && name.ends_with(".desktop");
    let entries = fs::read_dir(applications).into_iter().flatten().flatten();
    entries
        .filter_map(|entry| entry.file_name().into_string().ok())
        .any(|name| ours(&name))
}

/// Updates the index that file managers read. Without this program, some of them find the entry only after the next
/// login.
fn index(applications: &Path) {
    let mut index = Command::new("update-desktop-database");
    match index.arg("-q").arg(applications).status() {
        Ok(ended) if ended.success() => {}
        Ok(ended) => tracing::warn!(%ended, "the index of applications was not updated"),
        Err(error) => tracing::info!(%error, "the index of applications was not updated"),
    }
}
