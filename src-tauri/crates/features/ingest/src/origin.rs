//! Says who brings a file, and what the file may do because of that.
//!
//! A file can do more than add a photo: its sidecar can change an existing photo, and its bytes can bring back a purged
//! one. That is right for a parent who imports a card, but not for a guest who uploads to a shared album. Admission and
//! the upload protocols ask this module, so that they all apply the same rules.
//!
//! An *uploader* may add photos but not edit them: a guest, or a token with the scope `phone` or `add`. An uploader
//! changes only the photos that it has added itself. [`Origin::may_change`] decides that for all protocols.

use kinfolio_catalog::settings::Scope;
use kinfolio_catalog::{FileHash, ImportId, SenderId, View};
use kinfolio_core::error::Result;
use sha2::{Digest, Sha256};

/// Who brings a file, and whether that caller sees hidden photos. There is no default, so every way in has to choose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A person of the household has asked for the file: by an import, a drop on the browser, or a copy from a server.
    Person,
    /// A person of the household sends the file over the network, and has not given the password for hidden photos.
    PersonWithoutKey,
    /// Background work has found the file in a watched folder or a folder in place.
    WatchedFolder,
    /// A phone or an app sends the file by tus, WebDAV or Immich's protocol.
    Sender(SenderId, Scope),
    /// A token with the scope `add` sends the file by the routes that a person's browser uses.
    Program(SenderId),
    /// A visitor of a shared album sends the file.
    Guest(Guest),
}

/// The link through which a visitor uploads, and its limits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guest {
    /// The id of the link. All its guests are one uploader.
    pub link: SenderId,
    /// The album that a new photo is added to.
    pub album: String,
    /// The largest size in bytes.
    pub bytes_max: u64,
}

/// What the files of an origin may do.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rights {
    /// Whether *Undo* takes the files out again. A person who presses Ctrl+Z means their own last action, and not what
    /// a phone has sent meanwhile.
    pub(crate) is_undoable: bool,
    /// Whether a file brings back a photo that was purged.
    pub(crate) restores_purged: bool,
    /// Whether the tags, albums, people and captions in a file count, and are shared with the other files of its photo.
    pub(crate) has_labels: bool,
}

impl Origin {
    #[rustfmt::skip]
    pub(crate) fn rights(&self) -> Rights {
        match self {
            Self::Person | Self::PersonWithoutKey =>
                                   Rights { is_undoable: true,  restores_purged: true,  has_labels: true },
            Self::WatchedFolder => Rights { is_undoable: false, restores_purged: false, has_labels: true },
            Self::Program(_) =>    Rights { is_undoable: true,  restores_purged: false, has_labels: true },
            Self::Sender(..) =>    Rights { is_undoable: false, restores_purged: false, has_labels: true },
            Self::Guest(_) =>      Rights { is_undoable: false, restores_purged: false, has_labels: false },
        }
    }

    /// The id of the phone or app. `None` for all other origins.
    pub(crate) fn sender(&self) -> Option<SenderId> {
        match self {
            Self::Sender(id, _) => Some(*id),
            _ => None,
        }
    }

    /// The id of the token or link, if this origin may add photos but not edit them.
    pub(crate) fn uploader(&self) -> Option<SenderId> {
        match self {
            Self::Person | Self::PersonWithoutKey | Self::WatchedFolder => None,
            Self::Sender(id, scope) => (!scope.allows(Scope::Edit)).then_some(*id),
            Self::Program(id) | Self::Guest(Guest { link: id, .. }) => Some(*id),
        }
    }

    /// The import that the files belong to, when the caller has `named` one.
    ///
    /// A token chooses the id itself. If it could name one of the household's imports, undoing that import would take
    /// out the token's photos too. So the id is hashed together with the token.
    pub(crate) fn own_import(&self, named: ImportId) -> ImportId {
        match self.uploader() {
            Some(token) if !matches!(self, Self::Guest(_)) => {
                let hash = Sha256::digest([token.0, named.0].concat());
                ImportId(std::array::from_fn(|at| hash[at]))
            }
            _ => named,
        }
    }

    /// Whether this origin may change an existing photo. Having the photo's bytes is not enough, because anybody who
    /// can see a photo can send it again.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn may_change(&self, view: &View, id: &FileHash) -> Result<bool> {
        let uploader = self.uploader();
        Ok(self.may_know(view, id)? && (uploader.is_none() || view.uploader(id)? == uploader))
    }

    /// Whether this origin may learn what is recorded about a photo, such as that it is in the trash.
    pub(crate) fn may_know(&self, view: &View, id: &FileHash) -> Result<bool> {
        Ok(self.sees_hidden() || !view.is_hidden(id)?)
    }

    /// Whether this origin may know of hidden photos. Only these origins bring files from paths on this device, so
    /// admission also uses this to decide whether it follows paths.
    pub(crate) fn sees_hidden(&self) -> bool {
        matches!(self, Self::Person | Self::WatchedFolder)
    }
}
