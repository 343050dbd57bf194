//! Batches: edits of one author that were signed together and cannot be separated.

use ed25519_dalek::{Signature, Signer, SigningKey, VerifyingKey};

use crate::edit::{Edit, EditId, Payload, decode_owner, encode_owner, leaf};
use crate::hash::sha256;
use crate::id::{EpochId, Height, HouseholdId, Owner};
use crate::merkle;
use crate::note::Note;
use crate::wire::{Reader, WireError, Writer};

/// Maximum number of edits in one batch.
pub const BATCH_EDITS_MAX: usize = 1 << 16;

/// Fixed bytes of an encoded batch, without its payloads.
const BATCH_OVERHEAD_BYTES: usize = 16 + 8 + 8 + 4 + 8 + 8 + 64 + 4;

/// The branch of the ledger for which something is signed. The signature is valid in no other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The household.
    pub household: HouseholdId,
    /// Its epoch.
    pub epoch: EpochId,
    /// Number of epochs before it.
    pub number: u32,
}

/// Consecutive edits of one author with one signature.
///
/// A batch is included or dropped as a whole. Its edits have the sequence numbers
/// `first_seq..first_seq + payloads.len()`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batch {
    /// The author and its incarnation.
    pub author: Owner,
    /// The number of the branch for which it was signed.
    pub branch: u32,
    /// The sequence number of the first edit.
    pub first_seq: u64,
    /// The height that the author had seen.
    pub base: Height,
    /// The payloads in order; never empty.
    pub payloads: Vec<Payload>,
    /// Ed25519 signature of the branch, author, first sequence number, base and the edits' Merkle
    /// root.
    pub signature: Signature,
}

impl Batch {
    /// Signs edits together.
    #[must_use]
    pub fn sign(
        key: &SigningKey,
        branch: Branch,
        author: Owner,
        first_seq: u64,
        base: Height,
        payloads: Vec<Payload>,
    ) -> Self {
        let signature = Signature::from_bytes(&[0; 64]);
        let mut batch = Self {
            author,
            branch: branch.number,
            first_seq,
            base,
            payloads,
            signature,
        };
        let root = merkle::root(&batch.leaves());
        batch.signature = key.sign(&batch.statement(branch, &root));
        batch
    }

    /// Whether `key` signed exactly this batch for exactly this branch. `root` is the Merkle root
    /// of the batch's [`leaves`](Batch::leaves).
    pub fn is_signed_by(&self, key: &VerifyingKey, branch: Branch, root: &[u8; 32]) -> bool {
        key.verify_strict(&self.statement(branch, root), &self.signature)
            .is_ok()
    }

    /// The leaf hashes of the edits, in order.
    pub fn leaves(&self) -> Vec<[u8; 32]> {
        let edits = self.ids().zip(&self.payloads);
        edits
            .map(|(id, payload)| leaf(id, self.base, payload))
            .collect()
    }

    /// The edits, in order.
    pub fn edits(&self) -> impl Iterator<Item = Edit> + '_ {
        let edits = self.ids().zip(&self.payloads);
        edits.map(|(id, payload)| Edit {
            id,
            base: self.base,
            payload: payload.clone(),
        })
    }

    /// The sequence number after the last edit.
    pub fn next_seq(&self) -> u64 {
        self.first_seq.saturating_add(self.payloads.len() as u64)
    }

    /// The length of the canonical form in bytes.
    pub fn encoded_len(&self) -> usize {
        let payloads: usize = self.payloads.iter().map(Payload::encoded_len).sum();
        BATCH_OVERHEAD_BYTES + payloads
    }

    /// Writes the canonical form.
    pub fn encode(&self, to: &mut Writer) {
        encode_owner(&self.author, to);
        to.u32(self.branch);
        to.u64(self.first_seq);
        to.u64(self.base);
        to.raw(&self.signature.to_bytes());
        to.len(self.payloads.len());
        for payload in &self.payloads {
            payload.encode(to);
        }
    }

    /// Reads the canonical form. The signature is not checked.
    ///
    /// # Errors
    /// If the bytes are not a batch.
    pub fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let author = decode_owner(from)?;
        let branch = from.u32("a batch's line")?;
        let first_seq = from.u64("a batch's first sequence number")?;
        let base = from.u64("a batch's base")?;
        let signature = Signature::from_bytes(&from.raw("a batch's signature")?);
        let count = from.len("a batch", BATCH_EDITS_MAX, 5)?;
        let payloads: Result<_, _> = (0..count).map(|_| Payload::decode(from)).collect();
        Ok(Self {
            author,
            branch,
            first_seq,
            base,
            payloads: payloads?,
            signature,
        })
    }

    /// The id of the edit at `index`.
    pub fn id_at(&self, index: usize) -> EditId {
        EditId::new(self.author, self.first_seq.saturating_add(index as u64))
    }

    /// The note at its end, if it has one.
    pub fn note(&self) -> Option<Note> {
        Note::of(self.payloads.last()?)
    }

    fn ids(&self) -> impl Iterator<Item = EditId> + '_ {
        (0..self.payloads.len()).map(|index| self.id_at(index))
    }

    /// The bytes that are signed.
    fn statement(&self, branch: Branch, root: &[u8; 32]) -> [u8; 32] {
        let mut writer = Writer::new();
        writer.raw(&branch.household.0);
        writer.raw(&branch.epoch.0);
        encode_owner(&self.author, &mut writer);
        writer.u64(self.first_seq);
        writer.u64(self.base);
        writer.len(self.payloads.len());
        writer.raw(root);
        sha256(&[b"kinfolio batch v1\0", &writer.finish()])
    }
}
