//! Reads the lists that links show, for snapshots and for writing. `replay/publishing.rs` says how they change.

use std::collections::{BTreeMap, BTreeSet};

use kinfolio_edits::narrowing::has_nothing_removed;
use kinfolio_edits::publication::{LinkId, ListEntry, PublishedList, PublishedPhoto};

use crate::household::read_or_default;
use crate::storage::ReadableTable;
use crate::tables::{Id, Link};
use crate::{
    CatalogError, EditId, FileHash, LabelKind, PhotoAdded, PhotoFile, Reframing, View, row, tables,
};

/// Links with what is known of their lists.
pub(super) type Lists = BTreeMap<[u8; 8], PublishedList>;

pub(super) fn entry(
    table: &impl ReadableTable<(Link, Id), &'static [u8]>,
    link: LinkId,
    file: &FileHash,
) -> Result<Option<ListEntry>, CatalogError> {
    let found = table.get((&link.0, &file.0))?;
    found
        .map(|found| row::decode(found.value(), "published"))
        .transpose()
}

/// A link that has a list.
#[derive(Clone, Debug)]
pub struct LinkList {
    /// What is known of the list.
    pub list: PublishedList,
    /// The current name of its album. `None` if the album was removed, or if the link has none.
    pub album: Option<String>,
}

/// An album, by which it is found again after renames. A list that is not in the ledger needs this.
#[derive(Clone, Debug)]
pub struct AlbumRef {
    name: String,
    /// The renames that had led to this name.
    known: BTreeSet<EditId>,
}

/// Methods fail only if the file cannot be read.
impl View {
    /// A reference to the album that has this name now.
    pub fn album_ref(&self, name: &str) -> Result<AlbumRef, CatalogError> {
        let known = self.renames()?.iter().map(|(by, _)| by.edit()).collect();
        Ok(AlbumRef {
            name: name.to_owned(),
            known,
        })
    }

    /// The name that this album has now. `None` if it was removed.
    pub fn album_now(&self, album: &AlbumRef) -> Result<Option<String>, CatalogError> {
        let mut name = Some(album.name.clone());
        for (by, rename) in self.renames()? {
            if rename.list == LabelKind::Albums
                && Some(&rename.from) == name.as_ref()
                && !album.known.contains(&by.edit())
            {
                name = rename.to;
            }
        }
        Ok(name)
    }

    /// The lists of the links that are not revoked.
    pub fn link_lists(&self) -> Result<BTreeMap<LinkId, LinkList>, CatalogError> {
        self.lists_under(tables::LISTS_KEY)
    }

    pub(super) fn lists_under(
        &self,
        key: &str,
    ) -> Result<BTreeMap<LinkId, LinkList>, CatalogError> {
        let lists: Lists = read_or_default(&self.transaction.open_table(tables::SETTINGS)?, key)?;
        if lists.is_empty() {
            return Ok(BTreeMap::new());
        }
        let renames = self.renames()?;
        let with_album = |(id, list): (_, PublishedList)| {
            let album = list.album(&renames);
            (LinkId(id), LinkList { list, album })
        };
        Ok(lists.into_iter().map(with_album).collect())
    }

    /// The links whose phone or token was removed.
    pub fn orphaned_links(&self) -> Result<Vec<LinkId>, CatalogError> {
        let mut lists = self.link_lists()?;
        lists.retain(|_, link| link.list.maker.is_some());
        if !lists.is_empty() {
            for hash in self.tokens()?.keys() {
                lists.retain(|_, link| {
                    !link
                        .list
                        .maker
                        .is_some_and(|maker| hash.starts_with(&maker.0))
                });
            }
        }
        Ok(lists.into_keys().collect())
    }

    /// All entries of a link's list, by the current versions of their photos.
    pub fn list_entries(
        &self,
        link: LinkId,
    ) -> Result<BTreeMap<FileHash, ListEntry>, CatalogError> {
        let table = self.transaction.open_table(tables::PUBLISHED)?;
        let has_versions = self.count_other_versions()? > 0;
        let mut entries = BTreeMap::new();
        for found in table.range((&link.0, &[0; 32])..=(&link.0, &[255; 32]))? {
            let (key, value) = found?;
            let file = FileHash(*key.value().1);
            let current = if has_versions {
                self.current(&file)?
            } else {
                file
            };
            let entry: ListEntry = row::decode(value.value(), "published")?;
            // Two photos can become versions of each other. The published one then stays.
            if entry.photo.is_some() || !entries.contains_key(&current) {
                entries.insert(current, entry);
            }
        }
        Ok(entries)
    }

    /// What a link has published of the photo that has this file as a version.
    pub fn published(
        &self,
        link: LinkId,
        id: &FileHash,
    ) -> Result<Option<PublishedPhoto>, CatalogError> {
        let table = self.transaction.open_table(tables::PUBLISHED)?;
        for file in self.versions(id)? {
            if let Some(photo) = entry(&table, link, &file)?.and_then(|entry| entry.photo) {
                return Ok(Some(photo));
            }
        }
        Ok(None)
    }

    /// How the picture of the version `to` is turned or cropped against that of `from`.
    pub fn reframing(
        &self,
        from: &FileHash,
        to: &FileHash,
    ) -> Result<Option<Reframing>, CatalogError> {
        if from == to {
            return Ok(None);
        }
        let rows = self.row(from)?.zip(self.row(to)?);
        Ok(rows.and_then(|(from, to)| to.reframing_from(&from)))
    }

    /// Whether the published file [has nothing](has_nothing_removed) that the photo has lost, as far as the ledger
    /// knows. A file that another program has cropped may still have the whole picture as its thumbnail.
    pub fn may_send_original(
        &self,
        published: &PublishedPhoto,
        now: &PhotoFile,
    ) -> Result<bool, CatalogError> {
        for earlier in now.versions.iter().take_while(|id| **id != published.file) {
            if self
                .reframing(earlier, &published.file)?
                .is_some_and(|by| !by.keeps_whole_picture())
            {
                return Ok(false);
            }
        }
        let inside = self.added(&published.file)?.map(PhotoAdded::into_values);
        Ok(inside.is_some_and(|inside| has_nothing_removed(&inside, published, now)))
    }

    /// What is [left](PublishedPhoto::narrowed) of a published photo, and the record of its current version.
    pub fn still_published(
        &self,
        published: &PublishedPhoto,
    ) -> Result<Option<(PublishedPhoto, PhotoFile)>, CatalogError> {
        let Some(now) = self.photo(&self.current(&published.file)?)? else {
            return Ok(None);
        };
        // Another file can come to be shown for the photo, such as an iPhone's cropped `IMG_E0001.JPG`.
        let shown = self.files_of_photo(&now.id)?[0];
        if shown != now.id
            && self
                .photo(&shown)?
                .is_none_or(|shown| shown.may_be_cropped())
        {
            return Ok(None);
        }
        let reframing = self.reframing(&published.file, &now.id)?;
        Ok(published.narrowed(&now, reframing).map(|left| (left, now)))
    }
}
