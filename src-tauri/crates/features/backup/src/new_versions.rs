//! Asks a person before many new versions go into the backup.
//!
//! A program that tags a whole archive in place makes a new version of every file. Storing them would double the backup
//! and its cost, although the backup has the pictures already. So above a limit, `upload_queue` holds back the versions
//! for which [`has_picture`] holds, until [`allow_new_versions`] is called.

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;
use kinfolio_device_store::Value;

use crate::Backup;

/// The lower and upper limit of how many new versions need no question. In between, it is a tenth of the photos.
const FREE_VERSIONS: (u64, u64) = (10, 300);

/// How many versions the library had when a person last agreed on this device.
fn agreed(backup: &Backup) -> Value<u64> {
    backup.layout().store().json("versions-allowed")
}

/// Whether further new versions have to wait until a person agrees. It blocks.
pub(crate) fn needs_consent(backup: &Backup, view: &View) -> Result<bool> {
    let versions = view.count_other_versions()?;
    let free = (view.count()? / 10).clamp(FREE_VERSIONS.0, FREE_VERSIONS.1);
    if versions <= free {
        return Ok(false);
    }
    // If the answer is lost, people are asked again.
    let allowed = agreed(backup).read().ok().flatten().unwrap_or(0);
    Ok(versions > allowed + free)
}

/// Whether the backup `name` has a version of the file `id` with the same picture, all its parts and the same
/// orientation.
pub(crate) fn has_picture(view: &View, name: &str, id: &FileHash) -> Result<bool> {
    let versions = view.versions(id)?;
    if versions.len() < 2 {
        return Ok(false);
    }
    let files = view.photos(&versions)?;
    let own = files.iter().find(|file| file.id == *id);
    let Some(own) = own.and_then(|file| file.metadata.picture()) else {
        return Ok(false);
    };
    for file in &files {
        if file
            .metadata
            .picture()
            .is_some_and(|other| other.has_all_of(own) && other.orientation == own.orientation)
            && view
                .stored(&file.id)?
                .iter()
                .any(|(holder, _)| holder == name)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Lets this device store the new versions that wait.
///
/// # Errors
/// The catalogue cannot be read, or the answer cannot be saved.
pub async fn allow_new_versions(backup: &Backup) -> Result<()> {
    let agreed = agreed(backup);
    let save = move |view: &View| Ok(agreed.write(&view.count_other_versions()?)?);
    backup.read(save).await?;
    backup.state.versions_allowed.send_replace(());
    Ok(())
}
