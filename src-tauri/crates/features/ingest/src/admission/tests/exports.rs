//! Every kind of caller brings an export, as an archive and file by file. It has the rights of that caller.

use std::io::{Cursor, Write};

use bytes::Bytes;
use futures_util::stream;
use harness::pictures::small;
use harness::prng::Prng;
use kinfolio_catalog::settings::Scope;
use kinfolio_catalog::{FileHash, LibraryEdit, PhotoChange, SenderId};
use kinfolio_core::writing::submit::send;
use sha2::{Digest, Sha256};
use tempfile::TempDir;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::open;
use crate::import::UploadedArchives;
use crate::upload::dropped::DroppedLists;
use crate::upload::{self, Upload};
use crate::{Guest, Ingest, Origin};

/// Each origin, and whether its export: describes new photos, changes the household's photos, changes hidden ones, and
/// brings back what was deleted for good.
fn origins() -> [(Origin, [bool; 4]); 7] {
    let sender = SenderId([1; 8]);
    let guest = Guest {
        link: sender,
        album: "Party".to_owned(),
        bytes_max: u64::MAX,
    };
    [
        (Origin::Person, [true, true, true, true]),
        (Origin::PersonWithoutKey, [true, true, false, true]),
        (Origin::WatchedFolder, [true, true, true, false]),
        (
            Origin::Sender(sender, Scope::Family),
            [true, true, false, false],
        ),
        (
            Origin::Sender(sender, Scope::Phone),
            [true, false, false, false],
        ),
        (Origin::Program(sender), [true, false, false, false]),
        (Origin::Guest(guest), [false, false, false, false]),
    ]
}

/// The photos of the export. The library has the second to the fourth already.
const PHOTOS: [&str; 5] = ["new", "shown", "hidden", "purged", "private"];

const LIST: &str = "imgName,favorite,hidden
new.png,yes,no
shown.png,yes,no
hidden.png,yes,no
purged.png,no,no
private.png,no,yes
";

type Export = Vec<(String, Bytes)>;

#[tokio::test(flavor = "multi_thread")]
async fn archives_and_exports_have_the_rights_of_their_caller() {
    let mut prng = Prng::new(1);
    let mut export = Export::from(
        PHOTOS.map(|name| (format!("iCloud/Photos/{name}.png"), small(&mut prng).into())),
    );
    let ids = Vec::from_iter(
        export
            .iter()
            .map(|(_, bytes)| FileHash(Sha256::digest(bytes).into())),
    );
    export.push(("iCloud/Photos/Photo Details.csv".to_owned(), LIST.into()));
    let archive = zipped(&export);

    for (origin, expected) in origins() {
        for is_archive in [true, false] {
            let folder = TempDir::new().unwrap();
            let ingest = &open(folder.path()).await;
            prepare(ingest, &export, &ids).await;
            if is_archive {
                send_archive(ingest, &origin, archive.clone()).await;
            } else {
                send_files(ingest, &origin, &export).await;
            }
            let view = ingest.projection().view();
            let photo = |at: usize| view.photo(&ids[at]).unwrap().unwrap();
            let rights = [
                photo(0).favorite,
                photo(1).favorite,
                photo(2).favorite,
                !photo(3).purged,
            ];
            assert_eq!(rights, expected, "{origin:?}, {is_archive}");
            assert!(photo(2).hidden, "{origin:?}, {is_archive}");
            assert_eq!(photo(4).hidden, expected[0], "{origin:?}, {is_archive}");
            ingest.close().await;
        }
    }
}

fn zipped(export: &Export) -> Bytes {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in export {
        zip.start_file(path, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner().into()
}

async fn prepare(ingest: &Ingest, export: &Export, ids: &[FileHash]) {
    for (name, bytes) in &export[1..4] {
        let about = Upload::new(Origin::Person, name);
        upload::store(ingest, about, stream::iter([Ok(bytes.clone())]))
            .await
            .unwrap();
    }
    let change = |at: usize, change| LibraryEdit::Change {
        photos: vec![ids[at]],
        change,
    };
    for edit in [
        change(
            2,
            PhotoChange {
                hidden: Some(true),
                ..PhotoChange::default()
            },
        ),
        change(
            3,
            PhotoChange {
                trash: Some(true),
                ..PhotoChange::default()
            },
        ),
        LibraryEdit::Purged {
            photos: vec![ids[3]],
        },
    ] {
        send(ingest, vec![edit.encode()]).await.unwrap();
    }
}

async fn send_archive(ingest: &Ingest, origin: &Origin, archive: Bytes) {
    let mut archives = UploadedArchives::new(ingest);
    archives
        .receive(ingest, "a.zip", stream::iter([Ok(archive)]))
        .await
        .unwrap();
    let id = archives.start(ingest, origin.clone()).unwrap().id;
    ingest
        .state
        .imports
        .find(id)
        .unwrap()
        .ended()
        .await
        .unwrap();
}

/// As a browser does.
async fn send_files(ingest: &Ingest, origin: &Origin, export: &Export) {
    let content = |at: usize| stream::iter([Ok(export[at].1.clone())]);
    let paths = Vec::from_iter(export.iter().map(|(path, _)| path.clone()));
    let mut lists = DroppedLists::new(ingest).await.unwrap();
    for at in upload::plan(ingest, paths.clone())
        .await
        .unwrap()
        .lists
        .unwrap()
    {
        lists.receive(ingest, at, content(at)).await.unwrap();
    }
    for details in lists.details(ingest, paths).await.unwrap() {
        let about = Upload {
            beside: Vec::from_iter(details.sidecar.map(Bytes::from)),
            ..Upload::new(origin.clone(), &export[details.file].0)
        };
        upload::store(ingest, about, content(details.file))
            .await
            .unwrap();
    }
}
