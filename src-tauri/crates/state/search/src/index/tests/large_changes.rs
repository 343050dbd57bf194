//! Changes of many photos, their undo, restarts, kills and failed writes, in any order. Searches then equal a scan of
//! the records.

use std::fs;
use std::path::{Path, PathBuf};

use kinfolio_catalog::{
    ActionId, ActionName, EditContext, FileHash, LabelKind, LabelRename, LibraryEdit, PhotoAdded,
    PhotoChange,
};
use kinfolio_chain::Payload;
use proptest::prelude::{Just, Strategy, any, prop, prop_oneof};
use proptest::{option, prop_assert_eq, proptest};

use super::copy_dir;
use super::library::{Library, photo, tags};
use super::pending::waiting;
use super::random::{ALBUMS, PEOPLE, TAGS, answer, ask, counts, library, pick, pictures, text};
use crate::index::Index;
use crate::index::follow::FOLLOW_PHOTOS;
use crate::index::stored::StoredIndex;
use crate::query::Sort;

#[derive(Clone, Debug)]
enum Step {
    /// A change of the photos whose bits are set.
    Change(u32, Box<PhotoChange>),
    /// The same, but it is dropped again before it reaches a block.
    Pending(u32, Box<PhotoChange>),
    Rename(&'static str, Option<&'static str>),
    Undo,
    Follow,
    /// The index stops as early as it can.
    FollowPartly,
    Restart,
    /// The process dies after this share of 256 of the new marks is on disk, and before their commit.
    Kill(u8),
    /// The marks cannot be written once.
    FailedWrite,
}

fn change() -> impl Strategy<Value = Box<PhotoChange>> {
    let some = |from| prop::collection::vec(pick(from).prop_map(str::to_owned), 0..2);
    let flag = || option::weighted(0.2, any::<bool>());
    let labels = [&TAGS[..], &TAGS, &ALBUMS, &ALBUMS, &PEOPLE, &PEOPLE].map(some);
    let values = (option::of(0..=5u8), option::weighted(0.1, text()));
    (labels, [flag(), flag(), flag()], values).prop_map(|(labels, flags, (rating, caption))| {
        let [
            add_tags,
            remove_tags,
            add_albums,
            remove_albums,
            add_people,
            remove_people,
        ] = labels;
        let [favorite, trash, hidden] = flags;
        Box::new(PhotoChange {
            add_tags,
            remove_tags,
            add_albums,
            remove_albums,
            add_people,
            remove_people,
            favorite,
            trash,
            hidden,
            rating,
            caption,
            ..PhotoChange::default()
        })
    })
}

fn step() -> impl Strategy<Value = Step> {
    let photos = || {
        prop_oneof![
            Just(u32::MAX),
            any::<u32>(),
            (0..24).prop_map(|n| 1_u32 << n)
        ]
    };
    prop_oneof![
        6 => (photos(), change()).prop_map(|(photos, change)| Step::Change(photos, change)),
        1 => (photos(), change()).prop_map(|(photos, change)| Step::Pending(photos, change)),
        1 => (pick(&TAGS), option::of(pick(&TAGS))).prop_map(|(from, to)| Step::Rename(from, to)),
        3 => Just(Step::Undo),
        3 => Just(Step::Follow),
        1 => Just(Step::FollowPartly),
        2 => Just(Step::Restart),
        2 => any::<u8>().prop_map(Step::Kill),
        1 => Just(Step::FailedWrite),
    ]
}

/// A library whose index moves to another folder with each restart.
struct Run {
    library: Library,
    folder: PathBuf,
    restarts: u32,
    actions: Vec<ActionId>,
}

impl Run {
    fn of(library: Library) -> Run {
        Run {
            folder: library.dir.path().join("index"),
            library,
            restarts: 0,
            actions: Vec::new(),
        }
    }

    fn take(&mut self, step: Step) {
        let view = self.library.catalog.view().unwrap();
        match step {
            Step::Change(photos, change) => self.act(&self.change(photos, *change)),
            Step::Pending(photos, change) => {
                let batches = waiting(&self.library, &[self.change(photos, *change)]);
                let mut update = self.library.catalog.update().unwrap();
                update.pending(self.library.device(), &batches).unwrap();
                update.commit().unwrap();
                self.follow();
                self.library.catalog.apply(&[]).unwrap();
            }
            Step::Rename(from, to) => self.act(&LibraryEdit::LabelMoved(LabelRename {
                list: LabelKind::Tags,
                from: from.to_owned(),
                to: to.map(str::to_owned),
            })),
            Step::Undo => {
                let device = self.library.device();
                let undo = |action| LibraryEdit::Undo(ActionName { device, action });
                if let Some(undo) = self.actions.pop().map(undo) {
                    self.library.append([undo]);
                }
            }
            Step::Follow => self.follow(),
            Step::FollowPartly => _ = self.library.index.follow_until(&view, &|| true).unwrap(),
            Step::Restart => {
                let copy = self.copy();
                self.restart_in(copy);
            }
            Step::Kill(share) => self.kill(share),
            Step::FailedWrite => {
                let aside = self.library.dir.path().join("aside");
                let file = marks_file(&self.folder);
                fs::rename(&file, &aside).unwrap();
                let _ = self.library.index.follow(&view);
                fs::rename(&aside, &file).unwrap();
            }
        }
    }

    fn change(&self, bits: u32, change: PhotoChange) -> LibraryEdit {
        let photos = (0..24).filter(|n| bits >> n & 1 == 1);
        let mut photos = Vec::from_iter(photos.map(|n| FileHash([n + 1; 32])));
        photos.retain(|id| self.library.catalog.contains(id).unwrap());
        LibraryEdit::Change { photos, change }
    }

    fn act(&mut self, edit: &LibraryEdit) {
        let action = ActionId((self.library.blocks.len() as u64).to_be_bytes());
        let context = EditContext {
            action: Some(action),
            ..EditContext::default()
        };
        self.library
            .push(vec![Payload::Opaque(edit.encode_on(context))]);
        self.actions.push(action);
    }

    fn follow(&self) {
        let view = self.library.catalog.view().unwrap();
        self.library.index.follow(&view).unwrap();
    }

    fn copy(&mut self) -> PathBuf {
        self.restarts += 1;
        let copy = self
            .library
            .dir
            .path()
            .join(format!("index {}", self.restarts));
        copy_dir(&self.folder, &copy);
        copy
    }

    fn restart_in(&mut self, folder: PathBuf) {
        let has_blocks = self.library.index.height().is_some();
        self.library.index = Index::open(&folder).unwrap();
        assert_eq!(
            self.library.index.height().is_some(),
            has_blocks,
            "it was thrown away"
        );
        self.folder = folder;
    }

    fn kill(&mut self, share: u8) {
        let left = self.copy();
        self.follow();
        let written = marks_file(&self.folder);
        let partial = left.join(written.file_name().unwrap());
        let before = fs::read(&partial).map_or(0, |bytes| bytes.len());
        let bytes = fs::read(written).unwrap();
        let end = before + bytes.len().saturating_sub(before) * usize::from(share) / 256;
        fs::write(partial, &bytes[..end.min(bytes.len())]).unwrap();
        self.restart_in(left);
    }
}

/// The newest file of marks.
fn marks_file(folder: &Path) -> PathBuf {
    let number = |path: &PathBuf| {
        path.file_name()?
            .to_str()?
            .strip_prefix("marks.")?
            .parse::<u64>()
            .ok()
    };
    let files = fs::read_dir(folder)
        .unwrap()
        .map(|file| file.unwrap().path());
    files.max_by_key(number).unwrap()
}

proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(harness::size(16, 400)))]

    #[test]
    fn searches_equal_a_scan_after_large_changes_undos_restarts_and_kills(
        pictures in pictures(),
        rounds in prop::collection::vec(prop::collection::vec(step(), 1..10), 3),
        queries in prop::collection::vec((prop::collection::vec(ask(), 0..3), any::<bool>()), 20),
    ) {
        let mut run = Run::of(library(pictures));
        for steps in rounds {
            steps.into_iter().for_each(|step| run.take(step));
            run.follow();
            let library = &run.library;
            for (asks, space) in &queries {
                let (text, expected) = answer(library, asks, *space);
                let found = library.page(&text, Sort::Newest, None, 1000);
                prop_assert_eq!(&found.ids, &expected, "{}", text);
                let photos = library.catalog.photos(&expected).unwrap();
                let tags = counts(photos.iter().flat_map(|photo| photo.tags.clone()));
                prop_assert_eq!(found.facets.unwrap().tags, tags, "{}", text);
            }
            // This compares all marks, also those that no query has asked for.
            let stored = StoredIndex::read(&run.folder).unwrap().unwrap();
            prop_assert_eq!(stored.mismatches(&library.catalog.view().unwrap()).unwrap(), []);
        }
    }
}

fn numbered(number: usize) -> PhotoAdded {
    photo(&format!("{number}.jpg"), "2019-01-01")
}

#[test]
fn labels_stars_and_flags_change_no_document() {
    let mut library = Library::of((0..20).map(numbered));
    let segments = |library: &Library| {
        let documents = library.index.documents();
        let segments = documents.segments.iter();
        Vec::from_iter(segments.map(|one| (one.segment_id(), one.num_deleted_docs())))
    };
    let before = segments(&library);
    let all = Vec::from_iter((0..20).map(|number| numbered(number).id));
    let change = PhotoChange {
        add_tags: tags(&["Old town"]),
        add_albums: tags(&["Summer"]),
        add_people: tags(&["Anna"]),
        rating: Some(4),
        favorite: Some(true),
        trash: Some(true),
        ..PhotoChange::default()
    };
    library.change(&all, change);
    let query = "\"old town\" album:summer person:anna rating:4 is:favorite is:trashed";
    assert_eq!(library.find(query).len(), 20);
    assert_eq!(segments(&library), before);
}

#[test]
fn marks_that_are_damaged_or_deleted_are_built_again() {
    let tagged = PhotoAdded {
        tags: tags(&["sea"]),
        ..numbered(1)
    };
    let mut run = Run::of(Library::of([tagged, numbered(2)]));
    let copy = run.copy();
    let mut bytes = fs::read(marks_file(&copy)).unwrap();
    bytes[20] ^= 1;
    fs::write(marks_file(&copy), bytes).unwrap();
    assert!(StoredIndex::read(&copy).is_err());
    assert_eq!(Index::open(&copy).unwrap().height(), None);

    fs::remove_file(marks_file(&run.folder)).unwrap();
    let change = PhotoChange {
        add_tags: tags(&["sea"]),
        ..PhotoChange::default()
    };
    let photos = vec![numbered(2).id];
    run.library.append([LibraryEdit::Change { photos, change }]);
    assert!(
        run.library
            .index
            .follow(&run.library.catalog.view().unwrap())
            .is_err()
    );
    run.follow();
    run.library.finds(&[("tag:sea", "1 2")]);
}

#[test]
fn a_file_is_shown_again_if_its_edited_version_is_purged_before_the_index_has_seen_it() {
    let added = |photo| LibraryEdit::PhotoAdded(Box::new(photo));
    let from_phone = |name| {
        let mut photo = photo(name, "2020-05-01T10:00:00");
        photo.metadata.camera_model = "iPhone 11".to_owned();
        photo
    };
    let original = PhotoAdded {
        tags: tags(&["original"]),
        ..from_phone("IMG_98765.JPG")
    };
    let edited = from_phone("IMG_E98765.JPG");
    let photos = vec![edited.id];
    let mut library = Library::founded();
    let first = (0..FOLLOW_PHOTOS).map(numbered).chain([original]);
    library.append(first.map(added));
    library.append([added(edited)]);
    let shown = |library: &Library| {
        let query = library.query("tag:original").of_whole_photos();
        let view = library.catalog.view().unwrap();
        let found = library.index.search(&view, &query, Sort::Newest, None, 1);
        found.unwrap().total
    };
    let view = library.catalog.view().unwrap();
    library.index.follow_until(&view, &|| true).unwrap();
    assert_eq!(shown(&library), 0);

    let trash = LibraryEdit::Change {
        photos: photos.clone(),
        change: PhotoChange {
            trash: Some(true),
            ..PhotoChange::default()
        },
    };
    library.append([trash]);
    library.edit([LibraryEdit::Purged { photos }]);
    assert_eq!(shown(&library), 1);
}

#[test]
fn fifty_thousand_different_tags_are_found_and_counted() {
    const PHOTOS: usize = 500;
    const TAGS_PER_PHOTO: usize = 100;
    let tagged = |number| PhotoAdded {
        tags: Vec::from_iter((0..TAGS_PER_PHOTO).map(|n| format!("kind{n}/sort {number}"))),
        ..numbered(number)
    };
    let mut run = Run::of(Library::of((0..PHOTOS).map(tagged)));
    run.take(Step::Restart);
    let library = &run.library;
    library.finds(&[("tag:\"kind99/sort 499\"", "499"), ("\"sort 7\"", "7")]);
    let all = library.page("tag:kind42", Sort::Newest, None, 1);
    assert_eq!(all.total, PHOTOS as u64);
    assert_eq!(all.facets.unwrap().tags[0], ("kind0/sort 0".to_owned(), 1));
}
