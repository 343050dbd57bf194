//! Encrypts a backup on the device. The provider of an encrypted backup, or the finder of its disk, can read neither
//! contents nor names. To *seal* means to encrypt and authenticate, and to *open* means to decrypt and verify.
//!
//! An object is split into chunks of 1 MiB. Each is encrypted with XChaCha20-Poly1305 in the STREAM construction
//! (Hoang, Reyhanitabar, Rogaway, Vizár: "Online Authenticated-Encryption and its Nonce-Reuse Misuse-Resistance",
//! 2015). A chunk's nonce contains its number and whether it is the last one, so that no chunk can be modified, left
//! out, moved or cut off. The object's name is authenticated, so that no object can replace another one. Each chunk can
//! be decrypted separately. The keys are derived from the backup's key with HKDF-SHA256 (RFC 5869). An object's stored
//! name is the HMAC-SHA256 of the real name.
//!
//! An object consists of a header of 35 bytes and its chunks, each 16 bytes longer than its content. The header is
//! `kinfolio`, 8 bytes that identify the key, and 19 bytes of nonce. The backup can still see how many objects there
//! are, how long they are, and when they are written and deleted.
//!
//! When the key is replaced, names stay those of the first key. The newest key encrypts, and each object is decrypted
//! with the key that its header identifies.
//!
//! `docs/reference/backup.md` has the layout of a nonce and derives the keys `contents` and `names` and the key id. The
//! key `proofs` has 64 bytes, is derived in the same way, and confirms a branch (`backup-branches/entries.rs`). A spare
//! copy is an object like any other, whose real name begins with `spare/`.
//!
//! The text of a recovery key has up to 1,023 characters. Case and white space have no meaning in it. To test a program
//! of your own, use this key with one secret. The last line is where it stores `kinfolio-backup`.
//!
//! ```text
//! key       kinfolio-key1qqqqwrs4rs3j5vfc8ary64zmvf5hqam7skxf8x4p4zhmd0wye0fdj7regk8
//! secret    00070e151c232a31383f464d545b626970777e858c939aa1a8afb6bdc4cbd2d9
//! root      7ab8229bbde55c594f34fab2fce8d7e55a0e09e5d103979a29a36cc6c9045760
//! contents  32b4afe39d6e20a61249e8c2f97f2dd9de728de9248e16bcf070bebae6b91b2e
//! key id    309ea1ebd88c06e0
//! marker    sealed/4d/b0/4db00aaa03f157067bf69dd63194be207ae52ce7204da193abb0336f03c24710
//! ```

use aead_stream::{NewStream, StreamBE32, StreamPrimitive, aead::Payload};
use bytes::{Bytes, BytesMut};
use chacha20poly1305::XChaCha20Poly1305;
use hkdf::Hkdf;
use hmac::digest::KeyInit;
use hmac::{Hmac, Mac};
use kinfolio_environment::random;
use object_store::path::Path;
use parking_lot::RwLock;
use sha2::Sha256;

use crate::layout::CHUNK_BYTES;

/// The first bytes of every encrypted object.
const MAGIC: &[u8; 8] = b"kinfolio";
const KEY_ID_BYTES: usize = 8;
const NONCE_BYTES: usize = 19;

/// The folder with all encrypted objects.
pub(crate) const SEALED: &str = "sealed";

/// The length of the header: [`MAGIC`], the key id and the nonce.
pub(crate) const HEADER_BYTES: u64 = 8 + KEY_ID_BYTES as u64 + NONCE_BYTES as u64;

/// The length of the authentication tag at the end of each encrypted chunk.
pub(crate) const TAG_BYTES: u64 = 16;

/// The keys with which a household encrypts its backups. All `BackupStore`s that share this value use a new key as soon
/// as it is set.
pub struct BackupKeys {
    /// The HMAC key that turns real names into stored names. It never changes, so no object has to be renamed when the
    /// recovery key is replaced.
    names: [u8; 64],
    pub(crate) keys: RwLock<Keys>,
}

/// The keys for contents, one for each recovery key that the household has had.
#[derive(Clone)]
pub(crate) struct Keys {
    /// The earlier keys, the oldest first. They only decrypt.
    pub(crate) replaced: Vec<ContentKey>,
    pub(crate) newest: ContentKey,
    /// The notice that is left in a backup for devices that have only a replaced key (`replaced_keys.rs`).
    pub(crate) notice: Option<Bytes>,
}

/// What is derived from one secret of the recovery key.
#[derive(Clone, Copy)]
pub(crate) struct ContentKey {
    /// The key that encrypts chunks.
    contents: [u8; 32],
    /// The HMAC key with which a device proves that it has this secret.
    pub(crate) proofs: [u8; 64],
    /// Identifies the key without revealing it.
    pub(crate) id: [u8; KEY_ID_BYTES],
}

/// Why an object cannot be encrypted or decrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SealError {
    /// The object was encrypted with a key that this device does not have.
    WrongKey,
    /// The object is damaged, or was encrypted under another name.
    Altered,
    /// Encrypting has failed, because the object has too many chunks or the cipher has refused a chunk.
    CannotEncrypt,
}

/// The cipher of one object.
pub(crate) struct Cipher {
    stream: StreamBE32<XChaCha20Poly1305>,
    /// The object's real name, which is the associated data of each chunk.
    name: String,
}

/// Derives a key of `N` bytes for the purpose `info` with HKDF-SHA256.
fn derive_key<const N: usize>(key: &[u8; 32], info: &str) -> [u8; N] {
    let mut out = [0; N];
    Hkdf::<Sha256>::new(Some(b"kinfolio bucket v1"), key)
        .expand(info.as_bytes(), &mut out)
        .expect("HKDF gives up to 255 hashes");
    out
}

/// The HMAC-SHA256 of `text`.
pub(crate) fn mac(key: &[u8; 64], text: &str) -> [u8; 32] {
    let hmac = <Hmac<Sha256> as KeyInit>::new(&(*key).into());
    hmac.chain_update(text).finalize().into_bytes().into()
}

impl ContentKey {
    fn new(key: &[u8; 32]) -> Self {
        Self {
            contents: derive_key(key, "contents"),
            proofs: derive_key(key, "proofs"),
            id: derive_key(key, "tell"),
        }
    }

    fn cipher(&self, real_name: &Path, nonce: &[u8; NONCE_BYTES]) -> Cipher {
        Cipher {
            stream: StreamBE32::new(&self.contents.into(), &(*nonce).into()),
            name: real_name.to_string(),
        }
    }
}

impl Keys {
    /// All keys, the oldest first.
    pub(crate) fn all(&self) -> impl Iterator<Item = ContentKey> {
        self.replaced.iter().copied().chain([self.newest])
    }
}

impl BackupKeys {
    /// Derives the keys from the household's first secret key.
    pub fn new(key: &[u8; 32]) -> Self {
        Self {
            names: derive_key(key, "names"),
            keys: RwLock::new(Keys {
                replaced: Vec::new(),
                newest: ContentKey::new(key),
                notice: None,
            }),
        }
    }

    /// Sets the keys that have followed the first one, the oldest first. [`crate::BackupStore::reach`] leaves `notice`
    /// in the backup, unencrypted, for devices that lack the newest key.
    pub fn set_later_keys(&self, later: &[[u8; 32]], notice: Option<Bytes>) {
        let mut keys = self.keys.write();
        let mut all: Vec<_> = keys
            .all()
            .take(1)
            .chain(later.iter().map(ContentKey::new))
            .collect();
        *keys = Keys {
            newest: all.pop().unwrap_or(keys.newest),
            replaced: all,
            notice,
        };
    }

    /// The stored name for a real name.
    pub(crate) fn name(&self, real_name: &Path) -> Path {
        let hex = hex::encode(mac(&self.names, real_name.as_ref()));
        Path::from(format!("{SEALED}/{}/{}/{hex}", &hex[0..2], &hex[2..4]))
    }

    /// The header and the cipher for a new object, with the newest key.
    ///
    /// The nonce is random, even for an object that is named after its content. A large upload begins before its hash
    /// is checked, so the provider may get a damaged file first and the intact one later. With one nonce for both, it
    /// could read the intact bytes wherever the damaged file has zeros.
    pub(crate) fn begin(&self, real_name: &Path) -> (Bytes, Cipher) {
        let nonce: &[u8; NONCE_BYTES] = &random();
        let mut header = BytesMut::with_capacity(HEADER_BYTES as usize);
        let key = self.keys.read().newest;
        header.extend_from_slice(MAGIC);
        header.extend_from_slice(&key.id);
        header.extend_from_slice(nonce);
        assert_eq!(
            header.len() as u64,
            HEADER_BYTES,
            "readers find the first chunk at this offset"
        );
        (header.freeze(), key.cipher(real_name, nonce))
    }

    /// The cipher for a stored object, with the key and the nonce that its header names.
    pub(crate) fn cipher_for_header(
        &self,
        real_name: &Path,
        header: &[u8],
    ) -> Result<Cipher, SealError> {
        let rest = header.strip_prefix(MAGIC).ok_or(SealError::Altered)?;
        let (key_id, nonce) = rest
            .split_at_checked(KEY_ID_BYTES)
            .ok_or(SealError::Altered)?;
        // The id of a foreign key hardly ever shares half of its bytes with one of ours. So a similar id means a
        // damaged header, and one flipped bit is not reported as a wrong recovery key.
        let is_similar = |key: &ContentKey| {
            let same = key
                .id
                .iter()
                .zip(key_id)
                .filter(|(ours, theirs)| ours == theirs);
            same.count() >= KEY_ID_BYTES / 2
        };
        let key = self.keys.read().all().find(is_similar);
        let key = key.ok_or(SealError::WrongKey)?;
        if key.id != key_id {
            return Err(SealError::Altered);
        }
        let nonce = nonce.try_into().map_err(|_| SealError::Altered)?;
        Ok(key.cipher(real_name, nonce))
    }

    /// Encrypts a whole object with a random nonce.
    pub(crate) fn seal(&self, real_name: &Path, bytes: &[u8]) -> Result<Bytes, SealError> {
        let (header, cipher) = self.begin(real_name);
        let length = bytes.len() as u64;
        let mut sealed = BytesMut::with_capacity(sealed_length(length) as usize);
        sealed.extend_from_slice(&header);
        for chunk in 0..chunks(length) {
            let begin = (chunk * CHUNK_BYTES) as usize;
            let end = (begin + CHUNK_BYTES as usize).min(bytes.len());
            let is_last = chunk + 1 == chunks(length);
            sealed.extend_from_slice(&cipher.seal(chunk, is_last, &bytes[begin..end])?);
        }
        Ok(sealed.freeze())
    }

    /// Decrypts a whole object.
    pub(crate) fn open(&self, real_name: &Path, sealed: &[u8]) -> Result<Bytes, SealError> {
        let (header, rest) = sealed
            .split_at_checked(HEADER_BYTES as usize)
            .ok_or(SealError::Altered)?;
        let cipher = self.cipher_for_header(real_name, header)?;
        let pieces: Vec<_> = rest.chunks((CHUNK_BYTES + TAG_BYTES) as usize).collect();
        let mut bytes = BytesMut::with_capacity(rest.len());
        for (chunk, piece) in (0..).zip(&pieces) {
            let is_last = chunk as usize + 1 == pieces.len();
            bytes.extend_from_slice(&cipher.open(chunk, is_last, piece)?);
        }
        // Even empty content has one chunk, so an object that ends after its header was cut off.
        if pieces.is_empty() {
            return Err(SealError::Altered);
        }
        Ok(bytes.freeze())
    }
}

impl Cipher {
    /// Encrypts the chunk with the number `chunk`. One number must never be used for two different contents, because it
    /// is part of the nonce.
    pub(crate) fn seal(
        &self,
        chunk: u64,
        is_last: bool,
        bytes: &[u8],
    ) -> Result<Vec<u8>, SealError> {
        let payload = Payload {
            msg: bytes,
            aad: self.name.as_bytes(),
        };
        let chunk = u32::try_from(chunk).map_err(|_| SealError::CannotEncrypt)?;
        let sealed = self.stream.encrypt(chunk, is_last, payload);
        sealed.map_err(|_| SealError::CannotEncrypt)
    }

    /// Decrypts one chunk without verifying its tag, for an object whose real name is unknown (`rescue.rs`). A stream
    /// cipher decrypts by encrypting again.
    pub(crate) fn open_unchecked(
        &self,
        chunk: u64,
        is_last: bool,
        sealed: &[u8],
    ) -> Result<Vec<u8>, SealError> {
        let length = sealed.len().checked_sub(TAG_BYTES as usize);
        let length = length.ok_or(SealError::Altered)?;
        let mut bytes = self.seal(chunk, is_last, &sealed[..length])?;
        bytes.truncate(length);
        Ok(bytes)
    }

    /// Decrypts one chunk and verifies its tag.
    pub(crate) fn open(
        &self,
        chunk: u64,
        is_last: bool,
        sealed: &[u8],
    ) -> Result<Vec<u8>, SealError> {
        let payload = Payload {
            msg: sealed,
            aad: self.name.as_bytes(),
        };
        let chunk = u32::try_from(chunk).map_err(|_| SealError::Altered)?;
        let opened = self.stream.decrypt(chunk, is_last, payload);
        opened.map_err(|_| SealError::Altered)
    }
}

/// The number of chunks for content of this length. Empty content has one chunk.
pub(crate) fn chunks(length: u64) -> u64 {
    length.div_ceil(CHUNK_BYTES).max(1)
}

/// Length of an encrypted object whose content has this length.
pub(crate) fn sealed_length(length: u64) -> u64 {
    HEADER_BYTES + length + chunks(length) * TAG_BYTES
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sealed_once() -> (BackupKeys, Path) {
        let seal = BackupKeys::new(&[7; 32]);
        (seal, Path::from("ledger/00000000000000000000"))
    }

    /// Backups outlive versions: every encrypted object must be found and decrypted by all later versions.
    #[test]
    fn encrypted_names_and_contents_are_stable() {
        let (seal, real_name) = sealed_once();
        assert_eq!(
            seal.name(&real_name).as_ref(),
            "sealed/04/2c/042c2dbe0d6cb698e09909cd3880378753d07421bc4f2d2b83d2af1751dbc6d6"
        );
        let sealed = hex::decode("6b696e666f6c696ffae455f47b7f97235d0f18f7d9012ec5a185d7310b5f159eb744b44b90e4974c2cb604ed5b0971ecb33c9c1b60192ed3476710f1").unwrap();
        assert_eq!(seal.open(&real_name, &sealed).unwrap(), "a segment");
    }

    #[test]
    fn two_uploads_of_one_object_have_different_nonces() {
        let (seal, real_name) = sealed_once();
        assert_ne!(seal.begin(&real_name).0, seal.begin(&real_name).0);
    }

    #[test]
    fn an_object_is_encrypted_differently_each_time() {
        let (seal, real_name) = sealed_once();
        for length in [0, 1, CHUNK_BYTES - 1, CHUNK_BYTES, CHUNK_BYTES + 1] {
            let bytes = vec![1; length as usize];
            let one = seal.seal(&real_name, &bytes).unwrap();
            assert_eq!(one.len() as u64, sealed_length(length));
            assert_ne!(one, seal.seal(&real_name, &bytes).unwrap());
            assert_eq!(seal.open(&real_name, &one).unwrap(), bytes);
            for cut in [0, 8, 34, 35, one.len() - 1] {
                let opened = seal.open(&real_name, &one[..cut]);
                assert_eq!(opened.unwrap_err(), SealError::Altered, "{length} {cut}");
            }
            let other = Path::from("ledger/00000000000000000001");
            assert_eq!(seal.open(&other, &one).unwrap_err(), SealError::Altered);
            let another = BackupKeys::new(&[8; 32]);
            let wrong = another.open(&real_name, &one).unwrap_err();
            assert_eq!(wrong, SealError::WrongKey);
        }
    }
}
