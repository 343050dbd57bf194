//! What a visitor with a link may see and add.

use std::io;
use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use futures_util::{Stream, StreamExt, stream};
use hmac::{Hmac, Mac};
use kinfolio_access::password;
use kinfolio_catalog::{
    FileHash, ImportId, Kind, LabelKind, LabelRename, PhotoFile, SenderId, View,
};
use kinfolio_common::limits::{GUEST_FILE_BYTES_MAX, GUEST_UPLOADS_MAX, LINK_BYTES_MAX};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::stores::ByteStream;
use kinfolio_environment::PerProcess;
use kinfolio_export::{DownloadPermit, Exporter, Purpose};
use kinfolio_formats::sniff::sniff;
use kinfolio_ingest::upload::space::Space;
use kinfolio_ingest::upload::{self, Upload};
use kinfolio_ingest::{Guest, IngestError, Origin};
use kinfolio_sharing::lists::{self, List};
use sha2::Sha256;
use subtle::ConstantTimeEq;
use tokio::sync::Semaphore;

use super::{LinkError, Listed, Shown, hash, list};
use crate::{Library, showing};

/// The first bytes of a file, which show its kind.
const HEAD_BYTES: usize = 4 << 10;

/// Bounds the threads and the reserved space of all guests.
static UPLOADING: PerProcess<Semaphore> = PerProcess::new(|| Semaphore::new(GUEST_UPLOADS_MAX));

/// The access of somebody who has a valid link, and has entered its password.
pub struct Visit {
    listed: Listed,
    secret: String,
}

impl Visit {
    fn of(library: &Library, secret: &str) -> Result<Self, LinkError> {
        // A new device may not have replayed the block that revokes the link, or that hides one of its photos.
        library.core().projection().catching_up.expect_done()?;
        let hash = hash(secret);
        let paused = library.core().projection().view().paused_access();
        let is_paused = paused.map_err(LibraryError::from)?.hashes.contains(&hash);
        let listed = list(library)?
            .into_iter()
            .find(|listed| listed.hash == hash && !is_paused)
            .ok_or(LinkError::Unknown)?;
        if listed.is_expired() {
            Err(LinkError::Expired)
        } else {
            Ok(Self {
                listed,
                secret: secret.to_owned(),
            })
        }
    }

    /// Begins a visit.
    ///
    /// # Errors
    /// The link is unknown or expired, or this is not its password.
    pub async fn begin(
        library: &Library,
        secret: &str,
        given: Option<&str>,
    ) -> Result<Self, LinkError> {
        let visit = Self::of(library, secret)?;
        match (visit.listed.link.password_hash.clone(), given) {
            (None, _) => Ok(visit),
            (Some(hash), Some(given))
                if password::is_right(library.access(), hash.clone(), given).await? =>
            {
                Ok(visit)
            }
            (Some(_), _) => Err(LinkError::Password),
        }
    }

    /// Continues the visit with this [`Visit::ticket`].
    ///
    /// # Errors
    /// The link is unknown or expired by now, or the ticket was made without its password.
    pub fn resume(library: &Library, ticket: &str) -> Result<Self, LinkError> {
        let (secret, _) = ticket.split_once('.').ok_or(LinkError::Unknown)?;
        let visit = Self::of(library, secret)?;
        if bool::from(visit.ticket().as_bytes().ct_eq(ticket.as_bytes())) {
            Ok(visit)
        } else {
            Err(LinkError::Password)
        }
    }

    /// What a browser keeps instead of the password. Visitors cannot compute it, because they do not know the salt of
    /// the password's hash.
    pub fn ticket(&self) -> String {
        let key = self
            .listed
            .link
            .password_hash
            .as_deref()
            .unwrap_or_default();
        let signed = Hmac::<Sha256>::new_from_slice(key.as_bytes())
            .map(|mac| mac.chain_update(&self.secret).finalize());
        let proof = signed
            .map(|signed| hex::encode(signed.into_bytes()))
            .unwrap_or_default();
        format!("{}.{proof}", self.secret)
    }

    /// The link with its album.
    pub fn link(&self) -> &Listed {
        &self.listed
    }

    /// The name of the album, as it is published.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub fn title(&self, library: &Library) -> Result<String, LinkError> {
        let mut lists = library
            .core()
            .view()
            .link_lists()
            .map_err(LibraryError::from)?;
        Ok(lists
            .remove(&self.listed.id())
            .ok_or(LinkError::Unknown)?
            .list
            .title)
    }

    async fn list(&self, library: &Library) -> Result<Arc<List>> {
        lists::of(&library.inner.sharing, self.listed.id(), &self.listed.album).await
    }

    /// Up to `limit` published photos in the album's order, after skipping `from`, and where the next page begins.
    ///
    /// # Errors
    /// The index fails.
    pub async fn page(
        &self,
        library: &Library,
        from: usize,
        limit: usize,
    ) -> Result<(Vec<Shown>, Option<usize>), LinkError> {
        let list = self.list(library).await?;
        let end = from.saturating_add(limit).min(list.order.len());
        let photos = list.order[from.min(end)..end]
            .iter()
            .map(|id| list.photos[id].clone());
        let page = showing::all_shown(library, photos.collect()).await?;
        Ok((page, (end < list.order.len()).then_some(end)))
    }

    /// What this visitor's download of a photo is for.
    ///
    /// # Errors
    /// The catalogue cannot be read.
    pub async fn purpose(&self, library: &Library, shown: Shown) -> Result<Purpose> {
        if !self.listed.link.originals {
            return Ok(Purpose::LinkDownload);
        }
        let core = library.core().clone();
        let has_original = library
            .core()
            .read(move |view| shown.has_original(&core, view));
        Ok(if has_original.await? {
            Purpose::LinkOriginals
        } else {
            Purpose::LinkCopy
        })
    }

    /// All published photos as one ZIP.
    ///
    /// # Errors
    /// The index fails.
    pub async fn zip(self, library: &Library) -> Result<ByteStream, LinkError> {
        let list = self.list(library).await?;
        let photos = Selection::Ids(list.order.clone());
        let download = Download {
            library: library.clone(),
            visit: self,
            list,
        };
        Ok(kinfolio_export::zip(
            library.exporter(),
            photos,
            Purpose::LinkDownload,
            download,
        ))
    }

    /// A published photo, by any of its versions.
    ///
    /// # Errors
    /// [`LinkError::NotShared`] for every other id, whether the library has it or not.
    pub async fn photo(&self, library: &Library, id: FileHash) -> Result<Shown, LinkError> {
        let list = self.list(library).await?;
        shown_in(library, &list, id)
            .await?
            .ok_or(LinkError::NotShared)
    }

    /// Adds a guest's file of `size` bytes, if that is known, to the album. If this fails, nothing of it is kept. A
    /// photo that the library has already stays as it is, and does not join the album.
    ///
    /// # Errors
    /// The link allows no uploads, the file is too large or no photo, the stream fails, or the ledger cannot write.
    pub async fn add<S>(
        &self,
        library: &Library,
        name: &str,
        size: Option<u64>,
        bytes: S,
    ) -> Result<(), LinkError>
    where
        S: Stream<Item = io::Result<Bytes>> + Send,
    {
        if !self.listed.link.uploads {
            return Err(LinkError::NoUploads);
        }
        let refusal = |size: u64| {
            if size > GUEST_FILE_BYTES_MAX {
                LinkError::TooLarge
            } else {
                LinkError::Full
            }
        };
        if let Some(size) = size.filter(|size| *size > GUEST_FILE_BYTES_MAX) {
            return Err(refusal(size));
        }
        let _turn = UPLOADING.acquire().await;
        let space = Space::measure(library.ingest()).await?;
        let used = self.used(library).await? + space.reserved_for(self.import());
        let quota = LINK_BYTES_MAX.saturating_sub(used);
        let room = quota.min(space.for_guests()).min(GUEST_FILE_BYTES_MAX);
        if size.is_some_and(|size| size > room) {
            return Err(LinkError::Full);
        }
        let room = size.unwrap_or(room);
        let _reserved = space.reserve(room, Some(self.import()));
        let mut bytes = Box::pin(bytes);
        let mut head = BytesMut::new();
        while head.len() < HEAD_BYTES
            && let Some(piece) = bytes.next().await
        {
            head.extend_from_slice(&piece.map_err(|error| LibraryError::UploadBroken {
                detail: error.to_string(),
            })?);
        }
        if sniff(&head).kind == Kind::File {
            return Err(LinkError::NotAPhoto);
        }
        let origin = Origin::Guest(Guest {
            link: SenderId(self.listed.id().0),
            album: self.listed.album.clone(),
            bytes_max: room,
        });
        let about = Upload {
            import: Some(self.import()),
            ..Upload::new(origin, name.rsplit(['/', '\\']).next().unwrap_or_default())
        };
        match upload::store(
            library.ingest(),
            about,
            stream::iter([Ok(head.freeze())]).chain(bytes),
        )
        .await
        {
            Err(ref error)
                if let Some(IngestError::UploadTooLarge { max }) = error.of_feature() =>
            {
                Err(refusal(max + 1))
            }
            stored => Ok(stored.map(drop)?),
        }
    }

    /// All files of a link's guests are one import.
    fn import(&self) -> ImportId {
        ImportId(self.listed.id().0)
    }

    /// How many bytes guests have added.
    async fn used(&self, library: &Library) -> Result<u64> {
        let album = LabelRename {
            list: LabelKind::Albums,
            from: self.listed.album.clone(),
            to: None,
        };
        let import = self.import();
        let read = move |view: &View| {
            let mut used = 0;
            for id in view.labelled(&album)? {
                if view.added_by_import(&id)? == Some(import) {
                    used += view.photo(&id)?.map_or(0, |photo| photo.size);
                }
            }
            Ok(used)
        };
        library.core().read(read).await
    }
}

async fn shown_in(library: &Library, list: &List, id: FileHash) -> Result<Option<Shown>> {
    let id = library
        .core()
        .read(move |view| Ok(view.current(&id)?))
        .await?;
    let published = Vec::from_iter(list.photos.get(&id).cloned());
    Ok(showing::all_shown(library, published).await?.pop())
}

/// A ZIP has the same rights as single downloads at each moment.
struct Download {
    library: Library,
    visit: Visit,
    /// What the link showed when the download began.
    list: Arc<List>,
}

impl DownloadPermit for Download {
    fn is_valid(&self) -> bool {
        Visit::of(&self.library, &self.visit.secret).is_ok()
    }

    async fn source(
        &self,
        _: &Exporter,
        id: FileHash,
        _: Purpose,
    ) -> Result<Option<(PhotoFile, Purpose)>> {
        // The album may have another name by now. If the link has ended, the visitor is told what they miss.
        let list = match Visit::of(&self.library, &self.visit.secret) {
            Ok(visit) => visit.list(&self.library).await?,
            Err(_) => self.list.clone(),
        };
        let Some(shown) = shown_in(&self.library, &list, id).await? else {
            return Ok(None);
        };
        let purpose = self.visit.purpose(&self.library, shown.clone()).await?;
        Ok(Some((shown.photo, purpose)))
    }
}
