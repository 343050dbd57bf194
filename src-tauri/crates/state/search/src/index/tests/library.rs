//! A test library made of blocks, with its catalogue and index in a temporary folder.

use std::collections::BTreeMap;

use ed25519_dalek::{Signature, SigningKey};
use kinfolio_catalog::{
    Catalog, FileHash, ImportId, Kind, LibraryEdit, Metadata, PhotoAdded, PhotoChange, Position,
    Taken, TakenSource,
};
use kinfolio_chain::block::Draft;
use kinfolio_chain::{
    Batch, Block, BlockHash, ConfigHash, DeviceId, Founding, HistoryRoot, Incarnation, Member,
    Owner, Payload, RecoveryKey, Role,
};
use tempfile::TempDir;

use crate::index::Index;
use crate::page::Page;
use crate::query::{Query, Sort};

const TODAY: jiff::civil::Date = jiff::civil::date(2021, 1, 6);

pub(super) struct Library {
    pub(super) dir: TempDir,
    pub(super) blocks: Vec<Block>,
    pub(super) catalog: Catalog,
    pub(super) index: Index,
    author: Owner,
    seq: u64,
}

impl Library {
    /// A household with one device, named `Anna's laptop`.
    pub(super) fn founded() -> Library {
        let dir = tempfile::tempdir().unwrap();
        let key = SigningKey::from_bytes(&[1; 32]).verifying_key();
        let member = Member::new("Anna's laptop".to_owned(), key, Role::Voter);
        let incarnation = Incarnation {
            counter: 1,
            nonce: 0,
        };
        let mut library = Library {
            catalog: Catalog::open(&dir.path().join("catalog")).unwrap(),
            index: Index::open(&dir.path().join("index")).unwrap(),
            dir,
            blocks: Vec::new(),
            author: Owner {
                device: member.id,
                incarnation,
            },
            seq: 0,
        };
        library.push(vec![Payload::Founding(Founding {
            household: "Test".to_owned(),
            nonce: [0; 32],
            recovery: RecoveryKey::new([0; 32]).public_key(),
            members: vec![member],
        })]);
        library
    }

    /// An indexed library with these photos.
    pub(super) fn of(photos: impl IntoIterator<Item = PhotoAdded>) -> Library {
        let mut library = Library::founded();
        library.edit(
            photos
                .into_iter()
                .map(|photo| LibraryEdit::PhotoAdded(Box::new(photo))),
        );
        library
    }

    /// Adds a block of edits by the first device, which has seen everything, and updates the index.
    pub(super) fn edit(&mut self, edits: impl IntoIterator<Item = LibraryEdit>) {
        self.append(edits);
        self.index.follow(&self.catalog.view().unwrap()).unwrap();
    }

    /// Checks what each query finds, in any order. The names are separated by spaces.
    #[track_caller]
    pub(super) fn finds(&self, table: &[(&str, &str)]) {
        let wrong = table.iter().filter_map(|(query, names)| {
            let mut found = self.find(query);
            found.sort();
            (found.join(" ") != *names).then(|| format!("{query}: {found:?}, not {names}"))
        });
        assert_eq!(Vec::from_iter(wrong), [""; 0]);
    }

    /// Adds a block without updating the index.
    pub(super) fn append(&mut self, edits: impl IntoIterator<Item = LibraryEdit>) {
        self.push(
            edits
                .into_iter()
                .map(|edit| Payload::Opaque(edit.encode()))
                .collect(),
        );
    }

    pub(super) fn change(&mut self, ids: &[FileHash], change: PhotoChange) {
        let photos = ids.to_vec();
        self.edit([LibraryEdit::Change { photos, change }]);
    }

    /// Creates a conflict: another device changes photos without having seen anything.
    pub(super) fn contradict(&mut self, ids: &[FileHash], change: PhotoChange) {
        let author = self.author;
        self.author.device = DeviceId([0xee; 16]);
        let photos = ids.to_vec();
        let edit = LibraryEdit::Change { photos, change };
        self.push_from(0, vec![Payload::Opaque(edit.encode())]);
        self.author = author;
        self.index.follow(&self.catalog.view().unwrap()).unwrap();
    }

    pub(super) fn device(&self) -> DeviceId {
        self.author.device
    }

    pub(super) fn push(&mut self, payloads: Vec<Payload>) {
        self.push_from((self.blocks.len() as u64).saturating_sub(1), payloads);
    }

    fn push_from(&mut self, base: u64, payloads: Vec<Payload>) {
        let batch = Batch {
            branch: 0,
            author: self.author,
            first_seq: self.seq,
            base,
            payloads,
            signature: Signature::from_bytes(&[0; 64]),
        };
        self.seq = batch.next_seq();
        let draft = Draft {
            height: self.blocks.len() as u64,
            prev: self.blocks.last().map_or(BlockHash::NONE, Block::hash),
            config_hash: ConfigHash([0; 32]),
            config_hash_next: ConfigHash([0; 32]),
            history_root: HistoryRoot::EMPTY,
            state_root: None,
            timestamp_ms: 0,
            proposer: self.author,
            next_owner: self.author,
        };
        let block = Block::build(draft, vec![batch]);
        self.catalog.apply(std::slice::from_ref(&block)).unwrap();
        self.blocks.push(block);
    }

    pub(super) fn page(&self, query: &str, sort: Sort, cursor: Option<&str>, limit: usize) -> Page {
        let query = Query::typed(query, TODAY).unwrap();
        self.index
            .search(&self.catalog.view().unwrap(), &query, sort, cursor, limit)
            .unwrap()
    }

    /// A query as the library prepares it.
    pub(super) fn query(&self, text: &str) -> Query {
        self.understood(Query::typed(text, TODAY).unwrap(), text)
    }

    /// The same as in the search box.
    pub(super) fn sentence(&self, text: &str) -> Query {
        self.understood(Query::typed(text, TODAY).unwrap().with_forms(), text)
    }

    fn understood(&self, query: Query, text: &str) -> Query {
        let is_thing = |word: &str| ["essen", "hund"].contains(&word);
        let view = self.catalog.view().unwrap();
        self.index
            .know_words(&view, query, text, &is_thing)
            .unwrap()
    }

    /// The matches of a query in the default order, as file names without extensions.
    pub(super) fn find(&self, query: &str) -> Vec<String> {
        let parsed = self.query(query);
        let view = self.catalog.view().unwrap();
        let page = self
            .index
            .search(&view, &parsed, parsed.default_sort(), None, 10_000)
            .unwrap();
        assert_eq!(
            (page.total, page.next),
            (page.ids.len() as u64, None),
            "{query}"
        );
        let photos = self.catalog.photos(&page.ids).unwrap();
        let name = |name: &str| {
            name.rsplit_once('.')
                .map_or(name, |(stem, _)| stem)
                .to_owned()
        };
        photos.iter().map(|photo| name(&photo.name)).collect()
    }
}

/// A simple photo, whose id starts with its name.
pub(super) fn photo(name: &str, taken: &str) -> PhotoAdded {
    let mut id = [0; 32];
    for (byte, letter) in id.iter_mut().zip(name.bytes()) {
        *byte = letter;
    }
    PhotoAdded {
        change: None,
        id: FileHash(id),
        import: ImportId::default(),
        uploader: None,
        sender: None,
        name: name.to_owned(),
        folder: String::new(),
        size: 1,
        tags: Vec::new(),
        albums: Vec::new(),
        people: Vec::new(),
        caption: String::new(),
        rating: 0,
        favorite: false,
        hidden: false,
        archived: false,
        fields: BTreeMap::new(),
        sidecar: Vec::new(),
        metadata: Metadata {
            mime: "image/jpeg".to_owned(),
            kind: Kind::Photo,
            width: 3,
            height: 2,
            taken: Taken {
                at: taken.parse().unwrap(),
                source: TakenSource::ExifOriginal,
            },
            orientation: 1,
            ..Metadata::default()
        },
    }
}

pub(super) fn at(lat: f64, lon: f64) -> Option<Position> {
    Some(Position { lat, lon })
}

pub(super) fn tags(tags: &[&str]) -> Vec<String> {
    tags.iter().map(|&tag| tag.to_owned()).collect()
}
