//! Tests of searches in which files that belong together count as one.

use kinfolio_catalog::{Kind, LibraryEdit, PhotoAdded, PhotoChange};

use super::library::{Library, photo};
use crate::query::{Query, Sort};

fn file(name: &str, kind: Kind) -> PhotoAdded {
    let mut photo = photo(name, "2019-07-14T10:00:00");
    photo.metadata.kind = kind;
    photo.metadata.camera_model = "D70".to_owned();
    photo.metadata.likeness = Some(0x1234_5678_9abc_def0);
    photo
}

/// The names of what a search for whole photos finds.
fn found(library: &Library, query: &str) -> Vec<String> {
    let query = Query::parse(query).unwrap().of_whole_photos();
    let view = library.catalog.view().unwrap();
    let page = library.index.search(&view, &query, Sort::Newest, None, 10);
    let photos = view.photos(&page.unwrap().ids).unwrap();
    photos.into_iter().map(|photo| photo.name).collect()
}

#[test]
fn a_file_is_found_with_the_photo_to_which_it_belongs() {
    let raw = "IMG_1.DNG";
    let jpeg = "IMG_1.JPG";
    let mut library = Library::of([file(raw, Kind::Raw)]);
    assert_eq!(found(&library, ""), [raw]);
    library.edit([LibraryEdit::PhotoAdded(Box::new(file(jpeg, Kind::Photo)))]);
    for (query, expect) in [
        ("", &[jpeg][..]),
        ("type:raw", &[jpeg]),
        ("type:photo", &[jpeg]),
        ("type:video", &[]),
        ("-type:raw", &[]),
    ] {
        assert_eq!(found(&library, query), expect, "{query}");
    }
    let ids = |query| library.page(query, Sort::Newest, None, 10).ids;
    // Programs see the files themselves.
    assert_eq!((ids("").len(), ids("type:raw").len()), (2, 1));
    let view = library.catalog.view().unwrap();
    let alike = |of_whole_photos| {
        library
            .index
            .alike(&view, of_whole_photos)
            .unwrap()
            .groups
            .len()
    };
    assert_eq!(
        (alike(false), alike(true)),
        (1, 0),
        "a RAW file is no copy of its JPEG"
    );
    let photo = ids("type:photo");
    let trash = |trash| PhotoChange {
        trash: Some(trash),
        ..PhotoChange::default()
    };
    library.change(&photo, trash(true));
    assert_eq!(found(&library, ""), [raw]);
    library.change(&photo, trash(false));
    assert_eq!(found(&library, ""), [jpeg]);
}
