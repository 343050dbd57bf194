//! Bundles: pending batches on their way to other devices, in a backup or over a link.
//!
//! A bundle is `"KFBUNDLE" · version u32 · key · predecessor · batches · CRC-32C of all that`. The checksum tells
//! damage from a later version. Only the signatures of the batches prove who wrote them.

use bytes::Bytes;
use ed25519_dalek::VerifyingKey;

use crate::FORMAT_VERSION;
use crate::batch::Batch;
use crate::block::BLOCK_BYTES_MAX;
use crate::config::{decode_key, device_id};
use crate::edit::{EditId, Payload};
use crate::summary::{EditRange, Summary};
use crate::wire::{Reader, WireError, Writer};

const MAGIC: &[u8; 8] = b"KFBUNDLE";

/// Most bytes of a bundle. Each of its batches fits into a block, also as an adopted copy.
pub const BUNDLE_BYTES_MAX: usize = BLOCK_BYTES_MAX - (1 << 20);

/// Most batches in a bundle.
pub const BUNDLE_BATCHES_MAX: usize = 1024;

/// Consecutive batches of one author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bundle {
    /// The author's key, from which its id follows. The chain forgets the keys of removed devices.
    pub key: VerifyingKey,
    /// The pending edit of the same device before the first batch, which may be of an earlier incarnation.
    pub follows: Option<EditId>,
    /// The batches in order.
    pub batches: Vec<Batch>,
}

/// Why a bundle cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BundleError {
    /// It is cut off, changed, or not what its name says.
    #[error("it is damaged")]
    Damaged,
    /// Its format is unknown.
    #[error("a later version of Kinfolio wrote it")]
    Newer,
    /// Its signatures are wrong.
    #[error("no device of this household signed it")]
    Forged,
    /// Its author or its branch is not in this chain, so the signatures cannot be checked yet.
    #[error("it builds on changes of the household that this device does not have")]
    Unknown,
}

impl From<WireError> for BundleError {
    fn from(_: WireError) -> Self {
        Self::Damaged
    }
}

impl Bundle {
    /// The bytes of the bundle.
    pub fn encode(&self) -> Bytes {
        let mut to = Writer::new();
        to.raw(MAGIC);
        to.u32(FORMAT_VERSION.into());
        to.raw(self.key.as_bytes());
        EditId::encode_list(self.follows.as_slice(), &mut to);
        to.len(self.batches.len());
        for batch in &self.batches {
            batch.encode(&mut to);
        }
        let mut bytes = to.finish();
        bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
        bytes.into()
    }

    /// Reads a bundle that must hold exactly the edits of `range`. The signatures are not checked.
    ///
    /// # Errors
    /// If the bytes are not such a bundle.
    pub fn decode(bytes: &Bytes, range: EditRange) -> Result<Self, BundleError> {
        let (body, checksum) = bytes.split_last_chunk().ok_or(BundleError::Damaged)?;
        if !body.starts_with(MAGIC) || crc32c::crc32c(body).to_le_bytes() != *checksum {
            return Err(BundleError::Damaged);
        }
        let mut from = Reader::new(bytes.slice(MAGIC.len()..body.len()));
        if from.u32("a bundle's version")? > FORMAT_VERSION.into() {
            return Err(BundleError::Newer);
        }
        let key = decode_key("a bundle's key", &mut from)?;
        let follows = EditId::decode_list(&mut from, 1)?.pop();
        let batches =
            (0..from.len("a bundle", BUNDLE_BATCHES_MAX, 64)?).map(|_| Batch::decode(&mut from));
        let batches = batches.collect::<Result<Vec<_>, _>>()?;
        from.end("a bundle")?;
        let end = batches.iter().try_fold(range.start, |next, batch| {
            (batch.id_at(0) == EditId::new(range.author, next) && can_be_pending(batch))
                .then(|| batch.next_seq())
        });
        if end != Some(range.end) || bytes.len() > BUNDLE_BYTES_MAX {
            return Err(BundleError::Damaged);
        }
        if device_id(&key) != range.author.device {
            return Err(BundleError::Forged);
        }
        Ok(Self {
            key,
            follows,
            batches,
        })
    }
}

/// A batch that no block accepts would hold up all edits behind it.
fn can_be_pending(batch: &Batch) -> bool {
    let is_allowed = |payload: &Payload| match payload {
        Payload::Founding(_) | Payload::Epoch(_) => false,
        Payload::Membership(_) => batch.payloads.len() == 1,
        Payload::Opaque(_) | Payload::Task(_) | Payload::Newer { .. } => true,
    };
    !batch.payloads.is_empty()
        && batch.payloads.iter().all(is_allowed)
        && !Summary::of(batch).is_copy
}
