//! Where a file comes from, and what it may do because of that.
//!
//! An *uploader* may add photos but not edit them: a guest, or a token with the scope `phone` or `add`. It changes only
//! the photos that it has added itself. [`Origin::may_change`] decides that for all protocols.

use kinfolio_catalog::settings::Scope;
use kinfolio_catalog::{FileHash, ImportId, SenderId, View};
use kinfolio_core::error::Result;
use sha2::{Digest, Sha256};

/// Who brings a file, and whether they see hidden photos. It has no default, so every way in has to say it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Somebody of the household has asked for it: an import, a drop on the browser, or moving in.
    Person,
    /// The same over the network, from somebody who has not given the password for hidden photos.
    PersonWithoutKey,
    /// It has appeared in a watched folder.
    WatchedFolder,
    /// A phone or an app sends it by tus, WebDAV or Immich's protocol.
    Sender(SenderId, Scope),
    /// A token with the scope `add` sends it by the routes that a person's browser uses.
    Program(SenderId),
    /// A visitor of a shared album sends it.
    Guest(Guest),
}

/// The limits for a visitor's file.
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
    /// Whether *Undo* takes them out again. People who undo mean what they did themselves.
    pub(crate) is_undoable: bool,
    /// Whether they bring back a photo that was deleted for good.
    pub(crate) restores_purged: bool,
    /// Whether their tags, albums, people and captions count, and are shared with the other files of a photo.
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

    /// The phone or app, if it is one.
    pub(crate) fn sender(&self) -> Option<SenderId> {
        match self {
            Self::Sender(id, _) => Some(*id),
            _ => None,
        }
    }

    /// The uploader, if it is one.
    pub(crate) fn uploader(&self) -> Option<SenderId> {
        match self {
            Self::Person | Self::PersonWithoutKey | Self::WatchedFolder => None,
            Self::Sender(id, scope) => (!scope.allows(Scope::Edit)).then_some(*id),
            Self::Program(id) | Self::Guest(Guest { link: id, .. }) => Some(*id),
        }
    }

    /// The import that its files belong to. A token names that itself, and must not join one of the household's, which
    /// the next undo would then take out.
    pub(crate) fn own_import(&self, named: ImportId) -> ImportId {
        match self.uploader() {
            Some(token) if !matches!(self, Self::Guest(_)) => {
                let hash = Sha256::digest([token.0, named.0].concat());
                ImportId(std::array::from_fn(|at| hash[at]))
            }
            _ => named,
        }
    }

    /// Whether it may change an existing photo. Having its bytes is not enough, because whoever can see a photo can
    /// send it again.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn may_change(&self, view: &View, id: &FileHash) -> Result<bool> {
        let uploader = self.uploader();
        Ok(self.may_know(view, id)? && (uploader.is_none() || view.uploader(id)? == uploader))
    }

    /// Whether it may learn what is recorded about a photo whose bytes it has.
    pub(crate) fn may_know(&self, view: &View, id: &FileHash) -> Result<bool> {
        Ok(self.sees_hidden() || !view.is_hidden(id)?)
    }

    pub(crate) fn sees_hidden(&self) -> bool {
        matches!(self, Self::Person | Self::WatchedFolder)
    }

    /// Those of the albums that it may put photos into. A phone names albums by itself, and nobody can be asked there.
    /// So it gets none that a link shows.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn allowed_albums(&self, view: &View, mut albums: Vec<String>) -> Result<Vec<String>> {
        if matches!(self, Self::Sender(_, scope) if scope.is_phone()) && !albums.is_empty() {
            let shared = kinfolio_core::reading::labels::shared_albums(view)?;
            albums.retain(|name| !shared.contains_key(name));
        }
        Ok(albums)
    }
}
