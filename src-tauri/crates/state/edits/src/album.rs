//! The settings of albums: order, cover, folder, search, and the links that share them.
//!
//! An album is a label, and has no id. Each setting is therefore stored under the name that its author used, and is
//! assigned to an album when it is read, by the renames since. If a rename or a removal is undone, the settings return
//! with it. The later value of a setting counts.

use std::collections::{BTreeMap, HashSet};
use std::mem::discriminant;

use kinfolio_chain::DeviceId;
use serde::{Deserialize, Serialize};

pub use crate::author::Renames;
use crate::author::{Author, Stamp};
use crate::ids::FileHash;
use crate::label::LabelKind;
pub use crate::settings_error::SEQUENCE_MAX;
use crate::settings_error::{SEARCH_CHARS_MAX, SettingsError};
use crate::writer::{Writer, supersede};

/// Maximum length of a password's hash in bytes.
const PASSWORD_HASH_BYTES_MAX: usize = 200;

/// The SHA-256 of a link's secret.
pub type LinkHash = [u8; 32];

/// The order of an album's photos.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum AlbumOrder {
    /// Earliest capture time first.
    #[default]
    Oldest,
    /// Latest capture time first.
    Newest,
    /// By file name.
    Name,
    /// [`Album::sequence`], then the oldest of the others.
    Manual,
}

impl AlbumOrder {
    /// Its name in exported sidecars.
    pub fn name(self) -> &'static str {
        match self {
            Self::Oldest => "oldest",
            Self::Newest => "newest",
            Self::Name => "name",
            Self::Manual => "manual",
        }
    }

    /// The order with this name, or the default one.
    pub fn named(name: &str) -> Self {
        [Self::Newest, Self::Name, Self::Manual]
            .into_iter()
            .find(|order| order.name() == name)
            .unwrap_or_default()
    }
}

/// A link with which visitors see an album. Its secret and its password are never recorded, only their hashes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// When it was created, in Unix milliseconds.
    pub created_ms: i64,
    /// When it expires, in Unix milliseconds.
    pub expires_ms: i64,
    /// Whether the ledger has an edit from after that time. Only the catalogue sets this.
    pub has_expired: bool,
    /// Argon2id, as a PHC string.
    pub password_hash: Option<String>,
    /// Whether visitors may add photos.
    pub uploads: bool,
    /// Whether visitors may download originals.
    pub originals: bool,
}

impl Link {
    /// Whether its time is over, by this clock or by an earlier one.
    pub fn is_expired(&self, now_ms: i64) -> bool {
        self.has_expired || self.expires_ms <= now_ms
    }
}

/// All settings of an album.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Album {
    /// The order of its photos.
    pub order: AlbumOrder,
    /// The photo that people chose as its cover.
    pub cover: Option<FileHash>,
    /// The folder that it is listed in.
    pub folder: Option<String>,
    /// A query whose results belong to it too.
    pub search: Option<String>,
    /// The photos that come first in the manual order.
    pub sequence: Vec<FileHash>,
    /// Its links, including expired ones.
    pub links: BTreeMap<LinkHash, Link>,
}

/// A new value of one setting of an [`Album`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AlbumSetting {
    /// [`Album::order`]
    Order(AlbumOrder),
    /// [`Album::cover`]
    Cover(Option<FileHash>),
    /// [`Album::folder`]
    Folder(Option<String>),
    /// [`Album::search`]
    Search(Option<String>),
    /// [`Album::sequence`]
    Sequence(Vec<FileHash>),
    /// How the sequence in the same edit came about, so that the moves of several people all count.
    Moved {
        /// The photos that were moved.
        photos: Vec<FileHash>,
        /// Whether the order was manual before.
        was_manual: bool,
    },
    /// Creates a link, or revokes it (`None`).
    Link(LinkHash, Option<Link>),
}

impl AlbumSetting {
    /// Validates the value, and normalises the name of a folder like that of an album.
    pub fn checked(self) -> Result<Self, SettingsError> {
        let is_too_long = |link: &Link| {
            link.password_hash
                .as_ref()
                .is_some_and(|hash| hash.len() > PASSWORD_HASH_BYTES_MAX)
        };
        match self {
            Self::Folder(Some(folder)) => {
                let folder = LabelKind::Albums
                    .label(&folder)
                    .map_err(|_| SettingsError::Folder)?;
                Ok(Self::Folder(Some(folder)))
            }
            Self::Search(Some(query))
                if query.trim().is_empty() || query.chars().count() > SEARCH_CHARS_MAX =>
            {
                Err(SettingsError::AlbumSearch)
            }
            Self::Sequence(photos) | Self::Moved { photos, .. } if photos.len() > SEQUENCE_MAX => {
                Err(SettingsError::Sequence)
            }
            Self::Link(_, Some(link)) if is_too_long(&link) => Err(SettingsError::Album),
            valid => Ok(valid),
        }
    }
}

/// The settings of all albums. The last value of each counts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct AlbumLog(Vec<Entry>);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Entry {
    by: Writer,
    album: String,
    setting: AlbumSetting,
}

impl Entry {
    /// The album's current name; `None` if it was removed.
    fn album(&self, renames: &Renames) -> Option<String> {
        self.by
            .stamp
            .name_now(&self.by.seen, LabelKind::Albums, &self.album, renames)
    }

    fn is_same_setting(&self, other: &Entry, renames: &Renames) -> bool {
        match (&self.setting, &other.setting) {
            (AlbumSetting::Link(hash, _), AlbumSetting::Link(other, _)) => hash == other,
            // A value under an earlier name is needed again if the rename is undone.
            (one, another) => {
                discriminant(one) == discriminant(another)
                    && self.album == other.album
                    && self.album(renames) == other.album(renames)
            }
        }
    }
}

impl AlbumLog {
    /// Records new values, and forgets those that they replace.
    pub fn write(
        &mut self,
        author: &Author,
        settings: Vec<(String, AlbumSetting)>,
        renames: &Renames,
    ) {
        let mut last_move = None;
        for (album, setting) in settings {
            let mut entry = Entry {
                by: Writer::of(author),
                album,
                setting,
            };
            match &entry.setting {
                // A revoked link stays revoked, whatever the clocks say.
                AlbumSetting::Link(..) => entry.by = entry.by.untimed(),
                AlbumSetting::Moved { photos, was_manual } => {
                    last_move = Some((photos.clone(), *was_manual));
                    continue;
                }
                AlbumSetting::Sequence(result) => {
                    if let Some((photos, was_manual)) = last_move.take()
                        && let Some((by, current)) =
                            self.sequence(entry.album(renames).as_deref(), renames)
                        && (was_manual || !author.has_seen(by))
                    {
                        entry.setting = AlbumSetting::Sequence(with_move(current, &photos, result));
                        entry.by = entry.by.untimed();
                    }
                }
                _ => {}
            }
            let at = supersede(&mut self.0, &entry.by, |other| {
                entry.is_same_setting(other, renames).then_some(&other.by)
            });
            if !matches!(entry.setting, AlbumSetting::Link(_, None)) {
                self.0.insert(at, entry);
            }
        }
    }

    /// The links that are not revoked. Those of removed albums are included, because an undo brings them back.
    pub fn links(&self) -> impl Iterator<Item = (&LinkHash, &Link)> {
        self.0.iter().filter_map(|entry| match &entry.setting {
            AlbumSetting::Link(hash, Some(link)) => Some((hash, link)),
            _ => None,
        })
    }

    /// Marks the links whose time is over, and returns them.
    pub fn expire_links(&mut self, now_ms: i64) -> Vec<LinkHash> {
        let mut expired = Vec::new();
        for entry in &mut self.0 {
            if let AlbumSetting::Link(hash, Some(link)) = &mut entry.setting
                && link.is_expired(now_ms)
            {
                link.has_expired = true;
                expired.push(*hash);
            }
        }
        expired
    }

    /// Leaves out the links that some devices have made.
    pub fn forget_links_of(&mut self, is_meant: impl Fn(DeviceId) -> bool) {
        self.0.retain(|entry| {
            !matches!(entry.setting, AlbumSetting::Link(..))
                || !is_meant(entry.by.stamp.edit().device)
        });
    }

    /// The links that a device has made, each with the name that its album had then.
    pub fn links_made_on(self, device: DeviceId) -> Vec<(String, LinkHash)> {
        let own = self
            .0
            .into_iter()
            .filter(|entry| entry.by.stamp.edit().device == device);
        let links = own.filter_map(|entry| match entry.setting {
            AlbumSetting::Link(hash, _) => Some((entry.album, hash)),
            _ => None,
        });
        links.collect()
    }

    /// Who has set an album's search, and who has made each of its links.
    pub fn sharers(self, album: &str, renames: &Renames) -> (Option<Writer>, Vec<Writer>) {
        let mut search = None;
        let mut links = Vec::new();
        for entry in self
            .0
            .into_iter()
            .filter(|entry| entry.album(renames).as_deref() == Some(album))
        {
            match entry.setting {
                AlbumSetting::Search(_) => search = Some(entry.by),
                AlbumSetting::Link(..) => links.push(entry.by),
                _ => {}
            }
        }
        (search, links)
    }

    /// The sequence that counts for an album, with the edit that wrote it.
    fn sequence(&self, album: Option<&str>, renames: &Renames) -> Option<(&Stamp, &[FileHash])> {
        self.0.iter().rev().find_map(|entry| match &entry.setting {
            AlbumSetting::Sequence(photos) if entry.album(renames).as_deref() == album => {
                Some((&entry.by.stamp, &photos[..]))
            }
            _ => None,
        })
    }

    /// The albums that have settings, by their current names.
    pub fn albums(self, renames: &Renames) -> BTreeMap<String, Album> {
        let mut albums = BTreeMap::<String, Album>::new();
        for entry in self.0 {
            let Some(name) = entry.album(renames) else {
                continue;
            };
            let album = albums.entry(name).or_default();
            match entry.setting {
                AlbumSetting::Order(order) => album.order = order,
                AlbumSetting::Cover(cover) => album.cover = cover,
                AlbumSetting::Folder(folder) => album.folder = folder,
                AlbumSetting::Search(search) => album.search = search,
                AlbumSetting::Sequence(sequence) => album.sequence = sequence,
                AlbumSetting::Moved { .. } => {}
                AlbumSetting::Link(hash, link) => album.links.extend(link.map(|link| (hash, link))),
            }
        }
        albums
    }
}

/// Repeats a move in the `current` sequence. `result` is what the move gave its author.
fn with_move(current: &[FileHash], moved: &[FileHash], result: &[FileHash]) -> Vec<FileHash> {
    let mut placed: HashSet<_> = moved.iter().collect();
    let next = result
        .iter()
        .rev()
        .take_while(|id| !placed.contains(id))
        .last();
    let mut all: Vec<_> = current
        .iter()
        .chain(result)
        .filter(|id| placed.insert(id))
        .copied()
        .collect();
    let at = all
        .iter()
        .position(|id| Some(id) == next)
        .unwrap_or(all.len());
    all.splice(at..at, moved.iter().copied());
    if all.len() > SEQUENCE_MAX {
        let members: HashSet<_> = result.iter().collect();
        all.retain(|id| members.contains(id));
    }
    all
}
