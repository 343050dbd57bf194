//! What a visitor with a link may see and add.

use std::io;
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use futures_util::{Stream, StreamExt, stream};
use hmac::{Hmac, Mac};
use kinfolio_access::password;
use kinfolio_catalog::{Change, ImportId, Kind, LabelKind, LabelRename, Photo, PhotoId, View};
use kinfolio_core::error::{IoContext, LibraryError, Result};
use kinfolio_core::photo;
use kinfolio_core::query::Found;
use kinfolio_core::submit::{edit_context, payloads, send};
use kinfolio_ingest::upload::{self, Upload};
use kinfolio_ingest::{Guest, IngestError, Origin};
use kinfolio_photos::sniff::sniff;
use sha2::Sha256;
use subtle::ConstantTimeEq;
use tokio::sync::Semaphore;

use super::{LinkError, Listed, hash, list};
use crate::{Library, albums};

/// Largest file of a guest, in bytes.
pub const FILE_BYTES_MAX: u64 = 2_000_000_000;

/// Most bytes that guests can add with one link.
pub(super) const LINK_BYTES_MAX: u64 = 20_000_000_000;

/// Guests cannot fill the last bytes of the disk.
const FREE_BYTES_MIN: u64 = 1_000_000_000;

/// The first bytes of a file, which show its kind.
const HEAD_BYTES: usize = 4 << 10;

/// An upload that sends nothing for this long has failed.
const SILENCE_MAX: Duration = Duration::from_secs(60);

/// Each upload may use the room that is left, so only a few run at a time.
static UPLOADING: Semaphore = Semaphore::const_new(4);

/// The access of somebody who has a valid link, and has entered its password.
pub struct Visit {
    listed: Listed,
    secret: String,
}

impl Visit {
    fn of(library: &Library, secret: &str) -> Result<Self, LinkError> {
        let hash = hash(secret);
        let listed = list(library)?
            .into_iter()
            .find(|listed| listed.hash == hash)
            .ok_or(LinkError::Unknown)?;
        match listed.is_expired() {
            true => Err(LinkError::Expired),
            false => Ok(Self {
                listed,
                secret: secret.to_owned(),
            }),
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
        match bool::from(visit.ticket().as_bytes().ct_eq(ticket.as_bytes())) {
            true => Ok(visit),
            false => Err(LinkError::Password),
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
        let all = albums::photos(library, &self.listed.album).await?;
        let mut page = albums::page_of(library, all, from, limit).await?;
        page.photos.retain(is_shown);
        Ok(page)
    }

    /// A photo of the album.
    ///
    /// # Errors
    /// [`LinkError::NotShared`] for every other id, whether the library has it or not.
    pub async fn photo(&self, library: &Library, id: PhotoId) -> Result<Photo, LinkError> {
        if !albums::photos(library, &self.listed.album)
            .await?
            .contains(&id)
        {
            return Err(LinkError::NotShared);
        }
        Some(photo::photo(library, id).await?.value.what)
            .filter(is_shown)
            .ok_or(LinkError::NotShared)
    }

    /// Adds a guest's file of `size` bytes, if that is known, to the album. If this fails, nothing of it is kept. The
    /// result does not tell whether the library had the file already.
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
            if size > FILE_BYTES_MAX {
                LinkError::TooLarge
            } else {
                LinkError::Full
            }
        };
        if let Some(size) = size.filter(|size| *size > FILE_BYTES_MAX) {
            return Err(refusal(size));
        }
        let _turn = UPLOADING.acquire().await;
        let room = self.room(library).await?.min(FILE_BYTES_MAX);
        if size.is_some_and(|size| size > room) {
            return Err(LinkError::Full);
        }
        let bytes = tokio_stream::StreamExt::timeout(bytes, SILENCE_MAX);
        let mut bytes = Box::pin(
            bytes.map(|piece| piece.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))),
        );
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
        let about = Upload {
            import: Some(self.import()),
            origin: Origin::Guest(Guest {
                album: self.listed.album.clone(),
                bytes_max: room,
            }),
            ..Upload::named(name.rsplit(['/', '\\']).next().unwrap_or_default())
        };
        let stored = match upload::store(
            library.ingest(),
            about,
            stream::iter([Ok(head.freeze())]).chain(bytes),
        )
        .await
        {
            Err(ref error)
                if let Some(IngestError::UploadTooLarge { max }) = error.of_feature() =>
            {
                return Err(refusal(max + 1));
            }
            stored => stored?,
        };
        if !stored.new && !stored.trashed {
            let change = Change {
                add_albums: vec![self.listed.album.clone()],
                ..Change::default()
            };
            send(
                library,
                payloads(&[stored.id], &change, edit_context()).collect(),
            )
            .await?;
        }
        Ok(())
    }

    /// All files of a link's guests are one import.
    fn import(&self) -> ImportId {
        ImportId(self.listed.id().0)
    }

    /// How many bytes guests can still add.
    async fn room(&self, library: &Library) -> Result<u64> {
        let album = LabelRename {
            list: LabelKind::Albums,
            from: self.listed.album.clone(),
            to: None,
        };
        let (import, root) = (self.import(), library.layout().root().to_path_buf());
        let read = move |view: &View| {
            let mut used = 0;
            for id in view.labelled(&album)? {
                if view.added_by_import(&id)? == Some(import) {
                    used += view.photo(&id)?.map_or(0, |photo| photo.size);
                }
            }
            let free = fs4::available_space(&root).doing("measure", &root)?;
            Ok(LINK_BYTES_MAX
                .saturating_sub(used)
                .min(free.saturating_sub(FREE_BYTES_MIN)))
        };
        library.read(read).await
    }
}

/// Documents and other files in an album are not shared.
fn is_shown(photo: &Photo) -> bool {
    !photo.trashed && !photo.purged && photo.metadata.kind != Kind::File
}
