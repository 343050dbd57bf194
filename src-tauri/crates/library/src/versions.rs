//! The versions of a photo, and what people decide about them.

use kinfolio_catalog::{
    Answer, FileHash, LibraryEdit, PhotoChange, PhotoFile, PictureEdit, VersionStep, View,
};
use kinfolio_core::Core;
use kinfolio_core::copies::substitutes::is_within_reach;
use kinfolio_core::error::{Code, FeatureError, LibraryError, Result};
use kinfolio_core::writing::publishing::Share;
use kinfolio_core::writing::submit::Done;
use kinfolio_tidy::Card;

use crate::Library;
use crate::action::Action;

/// One version of a photo.
#[derive(Clone, Debug)]
pub struct Version {
    /// Its record, with the adjustments that it would be shown with.
    pub file: PhotoFile,
    /// Whether it has another picture than the version before it. Otherwise only its details differ.
    pub is_edited: bool,
    /// When Kinfolio got it, in Unix milliseconds; `None` while that is pending.
    pub added_ms: Option<i64>,
    /// Whether a device or a backup has its file.
    pub is_available: bool,
    /// Whether another version has another picture, so that it can be another photo.
    pub can_be_separated: bool,
}

/// What a person can decide about a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// It is shown for its photo.
    Use,
    /// It is another photo.
    Separate,
}

/// Why that is refused.
#[derive(Debug, thiserror::Error)]
pub enum VersionError {
    /// Only the overwritten file had it.
    #[error(
        "nothing was changed, because no device and no backup has this version: choose another one"
    )]
    Gone,
    /// All versions have the same picture.
    #[error("nothing was changed, because this photo has no version with another picture")]
    OnePicture,
}

impl FeatureError for VersionError {
    fn code(&self) -> Code {
        match self {
            Self::Gone => Code::Conflict("version_gone"),
            Self::OnePicture => Code::Conflict("one_picture"),
        }
    }
}

/// All versions of a file's photo, the latest one last.
///
/// # Errors
/// The photo is unknown or purged.
pub async fn list(library: &Library, id: FileHash) -> Result<Vec<Version>> {
    let core = library.core().clone();
    library
        .core()
        .read(move |view| listed(&core, view, id))
        .await
}

fn listed(core: &Core, view: &View, id: FileHash) -> Result<Vec<Version>> {
    if view
        .photo(&id)?
        .ok_or(LibraryError::PhotoUnknown { id })?
        .purged
    {
        return Err(LibraryError::Purged { id });
    }
    let mut files = view.photos(&view.versions(&id)?)?;
    files.retain(|file| !file.purged);
    let differ = |one: &PhotoFile, other: &PhotoFile| !one.metadata.has_picture_of(&other.metadata);
    let has_edits = files.windows(2).any(|pair| differ(&pair[0], &pair[1]));
    let mut all = Vec::<Version>::new();
    for file in files {
        all.push(Version {
            is_edited: all.last().is_some_and(|before| differ(&before.file, &file)),
            added_ms: view.version_added_ms(&file.id)?,
            is_available: view.copies_in_household(&file.id)?.is_anywhere()
                || is_within_reach(core, view, &file.id)?,
            can_be_separated: has_edits,
            file,
        });
    }
    Ok(all)
}

/// Records a choice as one action.
///
/// # Errors
/// [`VersionError`], or the ledger cannot write.
pub async fn choose(library: &Library, id: FileHash, choice: Choice, share: Share) -> Result<Done> {
    let all = list(library, id).await?;
    let own = all
        .iter()
        .find(|one| one.file.id == id)
        .ok_or(LibraryError::Purged { id })?;
    let shown = own.file.current();
    let mut change = PhotoChange::default();
    change.version = Some(match choice {
        Choice::Use if shown == id => return Ok(Done::nothing(library.core())),
        Choice::Use if !own.is_available => return Err(VersionError::Gone.into()),
        Choice::Use => VersionStep::Show { instead_of: shown },
        Choice::Separate => {
            let mut others = all.iter().rev().map(|one| &one.file);
            let stays = others
                .find(|file| file.id != id && !file.metadata.has_picture_of(&own.file.metadata));
            // It may be hidden only because another file of its photo is.
            change.hidden = own.file.hidden.then_some(true);
            // Otherwise Tidy up would propose to join them again.
            change.answer = Some(Answer {
                topic: Card::Twins.topic(""),
                accepted: false,
            });
            VersionStep::Separate {
                from: stays.ok_or(VersionError::OnePicture)?.id,
                was_shown: shown == id,
            }
        }
    });
    let photos = vec![id];
    let action = Action::on_chosen(library, vec![LibraryEdit::Change { photos, change }], share)?;
    action.write(library, 1).await
}

/// The step that makes a photo a later version of the photo of `earlier`, from whose picture `edit` leads to its own.
pub(crate) fn joining(view: &View, earlier: FileHash, edit: PictureEdit) -> Result<VersionStep> {
    // An undo takes out all versions after the latest one, which need not be the one that is shown.
    let latest = view.versions(&earlier)?.pop().unwrap_or(earlier);
    let before = view.edit_between(&latest, &earlier)?.unwrap_or_default();
    let edit = PictureEdit {
        framing: before
            .framing
            .zip(edit.framing)
            .map(|(outer, inner)| outer.then(inner)),
        has_same_tones: before.has_same_tones && edit.has_same_tones,
    };
    Ok(VersionStep::Join {
        earlier: latest,
        edit,
    })
}
