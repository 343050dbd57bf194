//! A test chain without consensus: blocks as devices could have written them.

use std::collections::BTreeMap;

use ed25519_dalek::SigningKey;
use kinfolio_chain::block::Draft;
use kinfolio_chain::{
    Batch, Block, BlockHash, ConfigHash, DeviceId, Founding, HistoryRoot, Incarnation, Member,
    Owner, Payload, RecoveryKey, Role,
};
use kinfolio_edits::ids::{ActionId, FileHash, ImportId};
use kinfolio_edits::payload::{ActionName, EditContext, LibraryEdit, PhotoAdded};
use kinfolio_edits::rules::RulesVersion;
use kinfolio_metadata::{Kind, Metadata, Position, Taken, TakenSource, WallTime};

/// Blocks, starting with the founding one.
pub(super) struct Chain {
    blocks: Vec<Block>,
    /// The next sequence number of each device.
    seq: [u64; 8],
    /// The rules that the next edits name.
    pub(super) rules: RulesVersion,
}

/// The format of today's version. The formats below it are feature levels.
pub(super) const TODAY: u32 = RulesVersion::TODAY.0;

/// The first edit of a device with this format: an older one announces its level.
pub(super) fn first_edit(format: u32) -> LibraryEdit {
    if format == TODAY {
        LibraryEdit::Nothing
    } else {
        LibraryEdit::Supports(format)
    }
}

impl Chain {
    pub(super) fn founded() -> Chain {
        Chain::founded_by(&[1])
    }

    /// A household of devices with this format. Older ones are at level 1 until they write their [`first_edit`].
    pub(super) fn founded_in(format: u32, devices: &[u8]) -> Chain {
        let mut chain = Chain::founded_by(devices);
        if format != TODAY {
            chain.rules = RulesVersion::UNNAMED;
        }
        chain
    }

    /// A household of these devices.
    pub(super) fn founded_by(devices: &[u8]) -> Chain {
        let member = |&n: &u8| {
            let key = SigningKey::from_bytes(&[n; 32]).verifying_key();
            let mut member = Member::new(format!("PC {n}"), key, Role::Voter);
            member.id = DeviceId([n; 16]);
            member
        };
        let founding = Founding {
            household: "Test".to_owned(),
            nonce: [0; 32],
            recovery: RecoveryKey::new([0; 32]).public_key(),
            members: devices.iter().map(member).collect(),
        };
        let mut chain = Chain {
            blocks: Vec::new(),
            seq: [0; 8],
            rules: RulesVersion::TODAY,
        };
        chain.push(1, 0, vec![Payload::Founding(founding)]);
        chain
    }

    pub(super) fn device(&self, n: u8) -> DeviceId {
        DeviceId([n; 16])
    }

    pub(super) fn blocks(&self) -> &[Block] {
        &self.blocks
    }

    /// Adds a block with one batch of a device that had seen `base`.
    pub(super) fn block(&mut self, device: u8, base: u64, edits: &[LibraryEdit]) {
        let context = EditContext {
            rules: self.rules,
            ..EditContext::default()
        };
        let payloads = edits
            .iter()
            .map(|edit| Payload::Opaque(edit.encode_on(context)));
        self.push(device, base, payloads.collect());
    }

    /// The same, with each edit in an action of its device.
    pub(super) fn acts(&mut self, device: u8, base: u64, edits: &[(u8, LibraryEdit)]) {
        let rules = self.rules;
        let payload = |(action, edit): &(u8, LibraryEdit)| {
            Payload::Opaque(edit.encode_on(EditContext {
                rules,
                ..context(*action)
            }))
        };
        self.push(device, base, edits.iter().map(payload).collect());
    }

    pub(super) fn raw_block(&mut self, device: u8, base: u64, payloads: Vec<Vec<u8>>) {
        let payloads = payloads
            .into_iter()
            .map(|bytes| Payload::Opaque(bytes.into()));
        self.push(device, base, payloads.collect());
    }

    fn push(&mut self, device: u8, base: u64, payloads: Vec<Payload>) {
        let author = Owner {
            device: DeviceId([device; 16]),
            incarnation: Incarnation {
                counter: 1,
                nonce: 0,
            },
        };
        let seq = &mut self.seq[usize::from(device)];
        let batch = Batch {
            branch: 0,
            author,
            first_seq: *seq,
            base,
            payloads,
            signature: ed25519_dalek::Signature::from_bytes(&[0; 64]),
        };
        *seq = batch.next_seq();
        self.decide(vec![batch]);
    }

    /// Adds a block with these batches.
    pub(super) fn decide(&mut self, batches: Vec<Batch>) {
        let author = batches[0].author;
        let height = self.blocks.len() as u64;
        let draft = Draft {
            height,
            prev: self.blocks.last().map_or(BlockHash::NONE, Block::hash),
            config_hash: ConfigHash([0; 32]),
            config_hash_next: ConfigHash([0; 32]),
            history_root: HistoryRoot::EMPTY,
            state_root: None,
            timestamp_ms: 1_000 * i64::try_from(height).unwrap(),
            proposer: author,
            next_owner: author,
        };
        self.blocks.push(Block::build(draft, batches));
    }
}

/// An edit that undoes an action.
pub(super) fn undo(device: u8, action: u8) -> LibraryEdit {
    LibraryEdit::Undo(ActionName {
        device: DeviceId([device; 16]),
        action: ActionId([action; 8]),
    })
}

pub(super) fn photo(n: u8, taken: &str) -> LibraryEdit {
    tagged(n, taken, &[])
}

pub(super) fn tagged(n: u8, taken: &str, tags: &[&str]) -> LibraryEdit {
    let at: WallTime = taken.parse().unwrap();
    LibraryEdit::PhotoAdded(Box::new(PhotoAdded {
        id: FileHash([n; 32]),
        import: ImportId([n; 8]),
        uploader: None,
        sender: None,
        name: format!("{n}.jpg"),
        folder: "holiday".to_owned(),
        size: 1_000,
        tags: tags.iter().map(|&tag| tag.to_owned()).collect(),
        albums: Vec::new(),
        people: Vec::new(),
        caption: String::new(),
        rating: 0,
        favorite: false,
        hidden: false,
        archived: false,
        fields: BTreeMap::new(),
        sidecar: Vec::new(),
        change: None,
        metadata: Metadata {
            mime: "image/jpeg".to_owned(),
            kind: Kind::Photo,
            width: 6,
            height: 4,
            taken: Taken {
                at,
                source: TakenSource::ExifOriginal,
            },
            camera_make: "NIKON".to_owned(),
            camera_model: "D70".to_owned(),
            position: Some(Position { lat: 1.0, lon: 2.0 }),
            orientation: 1,
            exif: vec![("Make".to_owned(), "NIKON".to_owned())],
            thumbhash: vec![1, 2, 3],
            ..Metadata::default()
        },
    }))
}

/// The context of an action, with a time derived from its number.
pub(super) fn context(action: u8) -> EditContext {
    EditContext {
        action: Some(ActionId([action; 8])),
        written_ms: Some(i64::from(action) * 1000),
        ..EditContext::default()
    }
}
