//! The rules that are the same for all files of one import or upload: who brings them, and what that caller asked for.
//!
//! The methods of [`Policy`] only answer questions. They queue nothing and write nothing.

use kinfolio_catalog::{ActionId, EditContext, ImportId, LabelKind};
use kinfolio_core::reading::photo::GUEST_FOLDER;
use kinfolio_core::writing::submit::edit_context;
use kinfolio_formats::Described;
use kinfolio_stores::FileInPlace;

use crate::origin::{Origin, Rights};
use crate::{Ingest, record};

/// Who brings the files of an admission, and with which options. The caller sets the options before the first file.
pub(crate) struct Policy {
    /// The import that the new records belong to. See [`Origin::own_import`].
    pub(super) import: ImportId,
    pub(super) origin: Origin,
    /// The rights of `origin`.
    pub(super) rights: Rights,
    /// The folder that is recorded for every new photo, instead of the folder of its file. Only guests have one.
    pub(super) forced_folder: Option<&'static str>,
    /// Tags for new photos, in normal form.
    pub(crate) tags: Vec<String>,
    /// Albums for the photo of every file, new or duplicate, in normal form.
    pub(crate) albums: Vec<String>,
    /// Whether the photos are published through the links of `albums`. A guest adds photos for the other visitors.
    pub(crate) shares: bool,
    /// The path at which a phone has put the file in its inbox.
    pub(crate) inbox_path: Option<String>,
}

impl Policy {
    /// The policy of an origin without options. A guest's photos go into the album of the guest's link.
    pub(super) fn new(import: ImportId, origin: &Origin) -> Self {
        Self {
            import: origin.own_import(import),
            origin: origin.clone(),
            rights: origin.rights(),
            forced_folder: matches!(origin, Origin::Guest(_)).then_some(GUEST_FOLDER),
            tags: Vec::new(),
            albums: match origin {
                Origin::Guest(guest) => vec![guest.album.clone()],
                _ => Vec::new(),
            },
            shares: matches!(origin, Origin::Guest(_)),
            inbox_path: None,
        }
    }

    /// Whether background work has found the files, so that no person looks at the result.
    pub(super) fn is_automatic(&self) -> bool {
        self.origin == Origin::WatchedFolder
    }

    /// The context for edits that belong to the import. If the import can be undone, they share its id as their action,
    /// so that one *Undo* takes back all of them.
    pub(super) fn import_context(&self) -> EditContext {
        EditContext {
            action: self.rights.is_undoable.then_some(ActionId(self.import.0)),
            ..edit_context()
        }
    }

    /// The folder to record for a file in place that background work has found. `None` for other origins.
    ///
    /// Background work imports single files, so the pipeline does not know their whole folder. This returns the folder
    /// that an import of the whole folder in place would record, such as `Pictures/2019`.
    pub(super) fn folder_in_place(&self, ingest: &Ingest, file: &FileInPlace) -> Option<String> {
        if !self.is_automatic() {
            return None;
        }
        ingest.stores().folders.listed_folder(&file.path)
    }

    /// Returns the details of a new file that may go into its record. `must_hide` hides the photo for every origin.
    pub(super) fn details_for_record(
        &self,
        mut described: Described,
        must_hide: bool,
    ) -> Described {
        if self.rights.has_labels {
            described.hidden |= must_hide;
            self.restrict_albums(described)
        } else {
            // The details in a guest's file do not count, but a guest's copy of a hidden photo is hidden too.
            Described {
                hidden: must_hide,
                ..Described::default()
            }
        }
    }

    /// Brings the albums of a file into their normal form. An uploader may not set an album's order, cover or folder.
    pub(super) fn restrict_albums(&self, mut described: Described) -> Described {
        described.albums = record::merge_labels(LabelKind::Albums, &[], &described.albums);
        if self.origin.uploader().is_some() {
            described.album_places.clear();
        }
        described
    }
}
