//! The note at the end of a batch: which pending edits its author had seen, and which batch it adopts.
//!
//! A note is an opaque payload with a reserved prefix.

use bytes::Bytes;

use crate::config::MEMBERS_MAX;
use crate::edit::{EditId, Payload};
use crate::wire::{Reader, WireError, Writer};

const PREFIX: &[u8] = b"\0kinfolio note v1\0";

/// What a batch says about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Note {
    /// For each other device, the last pending edit that the author had seen. It had seen the earlier ones too.
    pub seen: Vec<EditId>,
    /// The first edit of the batch of which this one is a copy.
    pub adopts: Option<EditId>,
}

impl Note {
    /// The note in a payload, if it is one.
    pub fn of(payload: &Payload) -> Option<Self> {
        match payload {
            Payload::Opaque(bytes) if bytes.starts_with(PREFIX) => {
                Self::decode(&mut Reader::new(bytes.slice(PREFIX.len()..))).ok()
            }
            _ => None,
        }
    }

    /// The note as the last payload of a batch.
    pub fn to_payload(&self) -> Payload {
        let mut to = Writer::new();
        to.raw(PREFIX);
        EditId::encode_list(&self.seen, &mut to);
        EditId::encode_list(self.adopts.as_slice(), &mut to);
        Payload::Opaque(Bytes::from(to.finish()))
    }

    fn decode(from: &mut Reader) -> Result<Self, WireError> {
        Ok(Self {
            seen: EditId::decode_list(from, MEMBERS_MAX)?,
            adopts: EditId::decode_list(from, 1)?.pop(),
        })
    }
}
