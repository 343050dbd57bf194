//! What a visitor with a link may see and add.

use std::io;

use bytes::{Bytes, BytesMut};
use futures_util::{Stream, StreamExt, stream};
use hmac::{Hmac, Mac};
use kinfolio_access::password;
use kinfolio_catalog::{
    FileHash, ImportId, Kind, LabelKind, LabelRename, PhotoFile, SenderId, View,
};
use kinfolio_common::limits::{GUEST_FILE_BYTES_MAX, GUEST_UPLOADS_MAX, LINK_BYTES_MAX};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::gate::sent::is_shown;
use kinfolio_core::reading::photo;
use kinfolio_core::reading::query::Found;
use kinfolio_core::reading::selection::Selection;
use kinfolio_core::services::ByteStream;
use kinfolio_environment::PerProcess;
use kinfolio_export::{DownloadPermit, Purpose};
use kinfolio_formats::sniff::sniff;
use kinfolio_ingest::upload::space::Space;
use kinfolio_ingest::upload::{self, Upload};
use kinfolio_ingest::{Guest, IngestError, Origin};
use sha2::Sha256;
use subtle::ConstantTimeEq;
use tokio::sync::Semaphore;

use super::{LinkError, Listed, hash, list};
use crate::{Library, albums};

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

    /// Up to `limit` photos of the album in its order, after skipping `from`.
    ///
    /// # Errors
    /// The index fails.
    pub async fn page(
        &self,
        library: &Library,
        from: usize,
        limit: usize,
    ) -> Result<Found, LinkError> {
        let all = albums::shared(library, &self.listed.album).await?;
        let mut page = albums::page_of(library.core(), all, from, limit).await?;
        page.photos.retain(is_shown);
        Ok(page)
    }

    /// What this visitor's downloads are for.
    pub fn purpose(&self) -> Purpose {
        if self.listed.link.originals {
            Purpose::LinkOriginals
        } else {
            Purpose::LinkDownload
        }
    }

    /// All photos of the album as one ZIP.
    ///
    /// # Errors
    /// The index fails.
    pub async fn zip(self, library: &Library) -> Result<ByteStream, LinkError> {
        let photos = Selection::Ids(albums::shared(library, &self.listed.album).await?.to_vec());
        let purpose = self.purpose();
        let download = Download {
            library: library.clone(),
            visit: self,
        };
        Ok(kinfolio_export::zip(
            library.exporter(),
            photos,
            purpose,
            download,
        ))
    }

    /// A photo of the album.
    ///
    /// # Errors
    /// [`LinkError::NotShared`] for every other id, whether the library has it or not.
    pub async fn photo(&self, library: &Library, id: FileHash) -> Result<PhotoFile, LinkError> {
        // A page that is open still names the version that it has listed.
        let id = library
            .core()
            .read(move |view| Ok(view.current(&id)?))
            .await?;
        if !albums::shared(library, &self.listed.album)
            .await?
            .contains(&id)
        {
            return Err(LinkError::NotShared);
        }
        Some(photo::photo(library.core(), id).await?.value.what)
            .filter(is_shown)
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

/// A ZIP has the same rights as single downloads at each moment.
struct Download {
    library: Library,
    visit: Visit,
}

impl DownloadPermit for Download {
    fn is_valid(&self) -> bool {
        Visit::of(&self.library, &self.visit.secret).is_ok()
    }

    async fn includes(&self, id: FileHash) -> Result<bool> {
        // The album may have another name by now. If the link has ended, the visitor is told what they miss.
        let Ok(visit) = Visit::of(&self.library, &self.visit.secret) else {
            return Ok(self
                .library
                .core()
                .find_photo(id)
                .await?
                .as_ref()
                .is_some_and(is_shown));
        };
        match visit.photo(&self.library, id).await {
            Err(LinkError::Library(error)) => Err(error),
            photo => Ok(photo.is_ok()),
        }
    }
}
