//! Where a file comes from, and what it may do because of that.

use kinfolio_catalog::SenderId;

/// Who brings a file.
#[derive(Clone, Debug, Default)]
pub enum Origin {
    /// Somebody of the household has asked for it: an import, a drop on the browser, or moving in.
    #[default]
    Person,
    /// It has appeared in a watched folder.
    WatchedFolder,
    /// A phone or an app sends it by tus, WebDAV or Immich's protocol.
    Sender(SenderId),
    /// A visitor of a shared album sends it.
    Guest(Guest),
}

/// The limits for a visitor's file.
#[derive(Clone, Debug)]
pub struct Guest {
    /// The album that a new photo is added to.
    pub album: String,
    /// The largest size in bytes.
    pub bytes_max: u64,
}

impl Guest {
    /// The folder of their files. It tells the household who has added them.
    pub(crate) const FOLDER: &str = "Guests";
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
            Self::Person =>        Rights { is_undoable: true,  restores_purged: true,  has_labels: true },
            Self::WatchedFolder => Rights { is_undoable: false, restores_purged: false, has_labels: true },
            Self::Sender(_) =>     Rights { is_undoable: false, restores_purged: false, has_labels: true },
            Self::Guest(_) =>      Rights { is_undoable: false, restores_purged: false, has_labels: false },
        }
    }

    /// The phone or app, if it is one.
    pub(crate) fn sender(&self) -> Option<SenderId> {
        match self {
            Self::Sender(id) => Some(*id),
            _ => None,
        }
    }
}

impl From<Option<SenderId>> for Origin {
    /// An upload without a sender comes from a person.
    fn from(sender: Option<SenderId>) -> Self {
        sender.map_or(Self::Person, Self::Sender)
    }
}
