//! Encrypts the files of a link with AES-128-GCM, which browsers can decrypt. `ui/src/visit/decrypt.ts` is the reader.
//!
//! A file is cut into chunks of 1 MiB, each followed by its tag of 16 bytes, so that neither side needs a whole video
//! in memory. The last chunk is the only shorter one, and may be empty. A nonce is the file's number and the chunk's
//! number, as big-endian integers of 4 and 8 bytes. Each link has a new key and writes each file once, so no nonce is
//! used twice. The cloud can therefore neither exchange files or chunks, nor cut a file short.

use std::io;

use bytes::{Bytes, BytesMut};
use futures_util::stream::{self, BoxStream};
use futures_util::{StreamExt, TryStreamExt};
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, Nonce, UnboundKey};

const CHUNK_BYTES: usize = 1 << 20;

pub(super) type Pieces = BoxStream<'static, io::Result<Bytes>>;

/// The key of one link. It has no `Debug`, so that it cannot be logged.
pub(super) struct Key([u8; 16]);

impl Key {
    pub(super) fn random() -> Self {
        Self(kinfolio_environment::random())
    }

    /// The key as it stands after the `#`. Messengers would cut punctuation off the end of a link.
    pub(super) fn text(&self) -> String {
        hex::encode(self.0)
    }

    /// Encrypts the file with this number.
    pub(super) fn encrypt(&self, file: u32, plain: Pieces) -> Pieces {
        let Ok(key) = UnboundKey::new(&AES_128_GCM, &self.0) else {
            unreachable!("the key has 128 bits");
        };
        let chunks = Chunks {
            key: LessSafeKey::new(key),
            file,
            next: Some(0),
            plain: plain.fuse().boxed(),
            rest: BytesMut::new(),
        };
        stream::try_unfold(chunks, Chunks::next).boxed()
    }
}

struct Chunks {
    key: LessSafeKey,
    file: u32,
    /// The number of the next chunk; `None` after the last one.
    next: Option<u64>,
    plain: Pieces,
    rest: BytesMut,
}

impl Chunks {
    async fn next(mut self) -> io::Result<Option<(Bytes, Self)>> {
        let Some(number) = self.next else {
            return Ok(None);
        };
        while self.rest.len() < CHUNK_BYTES
            && let Some(piece) = self.plain.try_next().await?
        {
            self.rest.extend_from_slice(&piece);
        }
        let mut chunk = self
            .rest
            .split_to(self.rest.len().min(CHUNK_BYTES))
            .to_vec();
        self.next = (chunk.len() == CHUNK_BYTES).then_some(number + 1);
        let mut nonce = [0; 12];
        nonce[..4].copy_from_slice(&self.file.to_be_bytes());
        nonce[4..].copy_from_slice(&number.to_be_bytes());
        let nonce = Nonce::assume_unique_for_key(nonce);
        let sealed = self
            .key
            .seal_in_place_append_tag(nonce, Aad::empty(), &mut chunk);
        sealed.map_err(|_| io::Error::other("a chunk cannot be encrypted"))?;
        Ok(Some((chunk.into(), self)))
    }
}
