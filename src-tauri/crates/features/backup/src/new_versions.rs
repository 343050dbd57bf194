//! Asks before many new versions go into the backup. A program that tags a whole archive makes a new version of every
//! file, and storing them would double the backup and its cost. The backup has the pictures already.

use kinfolio_catalog::{FileHash, View};
use kinfolio_core::error::Result;
use kinfolio_core::folder::files::StateFile;

use crate::Backup;

/// So many new versions need no question: those of a tenth of the photos, within these limits.
const UNASKED: (u64, u64) = (10, 300);

/// How many versions the library had when people last agreed on this device.
fn file(backup: &Backup) -> StateFile<u64> {
    StateFile::json(backup.layout().versions_allowed())
}

/// Whether further new versions have to wait for an answer. It blocks.
pub(crate) fn need_answer(backup: &Backup, view: &View) -> Result<bool> {
    let versions = view.count_other_versions()?;
    let unasked = (view.count()? / 10).clamp(UNASKED.0, UNASKED.1);
    if versions <= unasked {
        return Ok(false);
    }
    // Without the file, people are asked again.
    let allowed = file(backup).read().ok().flatten().unwrap_or(0);
    Ok(versions > allowed + unasked)
}

/// Whether the backup with this name has another version of a file, with its picture and all its parts, and turned the
/// same way.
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
            .is_some_and(|one| one.has_all_of(own) && one.orientation == own.orientation)
            && view.stored(&file.id)?.iter().any(|(one, _)| one == name)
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
    let file = file(backup);
    let save = move |view: &View| file.write(&view.count_other_versions()?);
    backup.read(save).await?;
    backup.state.versions_allowed.send_replace(());
    Ok(())
}
