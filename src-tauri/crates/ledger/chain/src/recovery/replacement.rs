//! The record that replaces the recovery key. It holds the new key, encrypted for each device that
//! is a member. So a device that has the block has the key, and there is no step in between.
//!
//! Author and recipient agree on a key by X25519 with their device keys, which also proves the
//! author to the recipient. The old recovery key has no part in that.

use std::collections::BTreeMap;

use bytes::Bytes;
use ed25519_dalek::{SigningKey, VerifyingKey};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, MAX_TAG_LEN, Nonce, UnboundKey};

use super::{RecoveryKey, SECRETS_MAX, derived};
use crate::config::{Configuration, MEMBERS_MAX, Member, Role, decode_key, device_id};
use crate::id::DeviceId;
use crate::wire::{Reader, WireError, Writer};

/// Replaces the household's recovery key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyReplacement {
    /// The public half of the old key.
    pub old: VerifyingKey,
    /// The public half of the new key.
    pub new: VerifyingKey,
    author: VerifyingKey,
    encrypted: BTreeMap<DeviceId, Bytes>,
}

impl KeyReplacement {
    /// The key that follows `key`, and the record that puts it in the place of `old`. `None` if `key`
    /// is too long for that.
    ///
    /// The new secret is derived from the author's private key and the devices that get it. So a key
    /// that a person has saved is offered again after a crash, but never after one of them has left.
    pub fn prepare(
        author: &SigningKey,
        old: VerifyingKey,
        key: &RecoveryKey,
        members: &Configuration,
    ) -> Option<(RecoveryKey, Self)> {
        let mut info = Writer::new();
        info.raw(b"next secret\0");
        info.blob(key.as_bytes());
        devices(members).for_each(|device| info.raw(&device.id.0));
        let key = key.with(&RecoveryKey::new(derived(
            author.as_bytes(),
            &info.finish(),
        )))?;
        let new = key.public_key();
        let encrypt = |device: &Member| {
            let (cipher, nonce) = cipher(author, &device.key, &new)?;
            let mut bytes = key.as_bytes().to_vec();
            cipher
                .seal_in_place_append_tag(nonce, Aad::empty(), &mut bytes)
                .ok()?;
            Some((device.id, Bytes::from(bytes)))
        };
        let record = Self {
            old,
            new,
            author: author.verifying_key(),
            encrypted: devices(members).map(encrypt).collect::<Option<_>>()?,
        };
        Some((key, record))
    }

    /// The device that wrote it.
    pub fn author(&self) -> DeviceId {
        device_id(&self.author)
    }

    /// The new key, if the author has encrypted it for this device.
    pub fn open(&self, device: &SigningKey) -> Option<RecoveryKey> {
        let mut bytes = self
            .encrypted
            .get(&device_id(&device.verifying_key()))?
            .to_vec();
        let (cipher, nonce) = cipher(device, &self.author, &self.new)?;
        let bytes = cipher.open_in_place(nonce, Aad::empty(), &mut bytes).ok()?;
        RecoveryKey::from_bytes(bytes).filter(|key| key.public_key() == self.new)
    }

    /// Whether all these devices get the key, and no other.
    pub(crate) fn is_for(&self, members: &Configuration) -> bool {
        devices(members).count() == self.encrypted.len() && self.leaves_out(members).is_none()
    }

    /// One of these devices that does not get the key.
    pub fn leaves_out<'a>(&self, members: &'a Configuration) -> Option<&'a Member> {
        devices(members).find(|device| !self.encrypted.contains_key(&device.id))
    }

    /// The canonical form.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut to = Writer::new();
        for key in [&self.old, &self.new, &self.author] {
            to.raw(key.as_bytes());
        }
        to.len(self.encrypted.len());
        for (device, bytes) in &self.encrypted {
            to.raw(&device.0);
            to.blob(bytes);
        }
        to.finish()
    }

    /// Reads the canonical form.
    ///
    /// # Errors
    /// If the bytes are not such a record.
    pub fn decode(from: &mut Reader) -> Result<Self, WireError> {
        let mut record = Self {
            old: decode_key("the old recovery key", from)?,
            new: decode_key("the new recovery key", from)?,
            author: decode_key("the key of a device", from)?,
            encrypted: BTreeMap::new(),
        };
        for _ in 0..from.len("the devices that get a recovery key", MEMBERS_MAX, 20)? {
            let device = DeviceId(from.raw("a device id")?);
            let bytes = from.blob("an encrypted recovery key", SECRETS_MAX * 32 + MAX_TAG_LEN)?;
            record.encrypted.insert(device, bytes);
        }
        Ok(record)
    }
}

/// Nobody has the private key of a bucket.
fn devices(members: &Configuration) -> impl Iterator<Item = &Member> {
    members.members().filter(|one| one.role != Role::Bucket)
}

/// The cipher of two devices for one recovery key. It encrypts nothing else, so its nonce is fixed.
fn cipher(
    own: &SigningKey,
    other: &VerifyingKey,
    new: &VerifyingKey,
) -> Option<(LessSafeKey, Nonce)> {
    // Everybody could compute the shared secret.
    if other.is_weak() {
        return None;
    }
    let shared = other.to_montgomery().mul_clamped(own.to_scalar_bytes());
    let info = [b"for a device\0".as_slice(), new.as_bytes()].concat();
    let key = UnboundKey::new(&CHACHA20_POLY1305, &derived(shared.as_bytes(), &info)).ok()?;
    Some((LessSafeKey::new(key), Nonce::assume_unique_for_key([0; 12])))
}
