//! Which part of an edit takes effect. Work on photos always does. Whatever grants access, configures the household
//! or cannot be taken back needs a member whose own batch was decided.

use kinfolio_edits::album::AlbumSetting;
use kinfolio_edits::payload::LibraryEdit;
use kinfolio_edits::settings::SettingsChange;

/// What the edits of a batch may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rights {
    /// The batch is decided, or it is this device's own.
    All,
    /// It is another device's pending batch. A purge is shown, and deletes nothing yet.
    Carried,
    /// It is an adopted copy.
    Adopted,
    /// Its copy was applied before, so only what that left out remains.
    Remainder,
}

impl Rights {
    /// The part of an edit that takes effect.
    pub(super) fn allow(self, edit: LibraryEdit) -> Option<LibraryEdit> {
        match (self, edit) {
            (Self::All, edit) => Some(edit),
            (Self::Remainder, LibraryEdit::Settings(change)) => {
                Some(LibraryEdit::Settings(split(change).1))
            }
            (_, LibraryEdit::Settings(change)) => Some(LibraryEdit::Settings(split(change).0)),
            (rights, edit @ LibraryEdit::Purged { .. }) => {
                (rights != Self::Adopted).then_some(edit)
            }
            // Another branch did not know what this one has taken away. What it has replaced must not stay either, such
            // as a caption that its family has corrected. So those photos leave the link.
            (Self::Adopted, LibraryEdit::Publication(mut edit)) => {
                if !edit.is_migrated {
                    let replaced = edit.photos.iter().map(|photo| photo.file);
                    edit.withdrawn.extend(replaced);
                }
                Some(LibraryEdit::Publication(Box::new(edit.without_additions())))
            }
            (_, edit @ LibraryEdit::Publication(_)) => Some(edit),
            (rights, edit @ LibraryEdit::AccessResumed(_)) => {
                (rights == Self::Remainder).then_some(edit)
            }
            (rights, edit) => (rights != Self::Remainder).then_some(edit),
        }
    }
}

/// The part of a change that organises photos or revokes access, and the rest, to which any new setting belongs.
/// Revocations are in both, because the rest may create what they revoke.
pub(super) fn split(mut rest: SettingsChange) -> (SettingsChange, SettingsChange) {
    let mut harmless = SettingsChange {
        fields: std::mem::take(&mut rest.fields),
        searches: std::mem::take(&mut rest.searches),
        birthdays: std::mem::take(&mut rest.birthdays),
        albums: rest.albums.clone(),
        tokens: rest
            .tokens
            .clone()
            .into_iter()
            .filter(|(_, token)| token.is_none())
            .collect(),
        ..SettingsChange::default()
    };
    harmless
        .albums
        .retain(|(_, setting)| !matches!(setting, AlbumSetting::Link(_, Some(_))));
    rest.albums
        .retain(|(_, setting)| matches!(setting, AlbumSetting::Link(..)));
    (harmless, rest)
}
