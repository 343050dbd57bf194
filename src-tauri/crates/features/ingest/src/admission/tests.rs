//! Every way in, against every rule of admission. Each way calls what its protocol calls.

mod exports;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use bytes::Bytes;
use futures_util::stream;
use harness::disk::{Disk, fill};
use harness::library::flip;
use harness::pictures::small;
use harness::prng::Prng;
use kinfolio_catalog::settings::Scope;
use kinfolio_catalog::{FileHash, LibraryEdit, PhotoChange, PhotoFile, SenderId};
use kinfolio_core::Core;
use kinfolio_core::lifecycle::founding::{Founding, found};
use kinfolio_core::writing::submit::send;
use sha2::{Digest, Sha256};
use tempfile::TempDir;

use crate::import::{self, Download, Request};
use crate::upload::{self, Received, Upload, resumable};
use crate::{Guest, Ingest, Origin};

#[derive(Clone, Copy, Debug)]
enum Way {
    Import,
    Browser,
    MovingIn,
    WatchedFolder,
    Tus,
    WebDav,
    Immich,
    FamilyPhone,
    Program,
    Guest,
}

/// Each way, and whether it: can be undone, brings back what was deleted for good, changes others' photos,
/// reads sidecars.
const WAYS: [(Way, [bool; 4]); 10] = [
    (Way::Import, [true, true, true, true]),
    (Way::Browser, [true, true, true, true]),
    (Way::MovingIn, [true, true, true, true]),
    (Way::WatchedFolder, [false, false, true, true]),
    (Way::Tus, [false, false, false, false]),
    (Way::WebDav, [false, false, false, false]),
    (Way::Immich, [false, false, false, true]),
    (Way::FamilyPhone, [false, false, true, false]),
    (Way::Program, [true, false, false, true]),
    (Way::Guest, [false, false, false, false]),
];

const SIDECAR: &str = r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmp:Rating="4"/></rdf:RDF></x:xmpmeta>"#;

#[tokio::test(flavor = "multi_thread")]
async fn system_every_ingest_path_applies_every_admission_rule() {
    let files = TempDir::new().unwrap();
    let mut prng = Prng::new(1);
    let mut picture = |name: &str| {
        let path = files.path().join(name);
        fs::write(&path, small(&mut prng)).unwrap();
        path
    };
    let plain = picture("plain.png");
    let described = picture("described.png");
    let late = picture("late.png");
    let last = picture("last.png");
    fs::write(sidecar(&described), SIDECAR).unwrap();
    let (still, video) = live_photo(files.path());

    for (way, [is_undoable, restores_purged, may_edit, reads_sidecars]) in WAYS {
        let folder = TempDir::new().unwrap();
        let disk = Disk::mount(&folder.path().join("disk"), "32m");
        let ingest = &open(&folder.path().join("disk/library")).await;
        let bring = async |path: &Path| {
            way.bring(ingest, path).await.unwrap();
            photo(ingest, path).unwrap()
        };

        let id = bring(&plain).await.id;
        let action = ingest
            .projection()
            .view()
            .last_action(ingest.device())
            .unwrap();
        assert_eq!(action.is_some(), is_undoable, "{way:?}: undo");

        bring(&plain).await;
        assert_eq!(
            ingest.projection().view().history(&id).unwrap().len(),
            1,
            "{way:?}: duplicate"
        );

        let stored = ingest.stores().originals.path(&id);
        flip(&stored);
        bring(&plain).await;
        assert!(
            fs::read(&stored).unwrap() == fs::read(&plain).unwrap(),
            "{way:?}: damaged copy"
        );

        let change = PhotoChange {
            trash: Some(true),
            ..PhotoChange::default()
        };
        send(
            ingest,
            vec![
                LibraryEdit::Change {
                    photos: vec![id],
                    change,
                }
                .encode(),
            ],
        )
        .await
        .unwrap();
        assert!(bring(&plain).await.trashed, "{way:?}: trashed");

        send(
            ingest,
            vec![LibraryEdit::Purged { photos: vec![id] }.encode()],
        )
        .await
        .unwrap();
        ingest.stores().originals.remove(&id).unwrap();
        let is_back = [!bring(&plain).await.purged, stored.exists()];
        assert_eq!(is_back, [restores_purged; 2], "{way:?}: deleted for good");

        Way::Import.bring(ingest, &still).await.unwrap();
        let part = bring(&video).await;
        assert_eq!(
            ingest
                .projection()
                .view()
                .files_of_photo(&part.id)
                .unwrap()
                .len(),
            1 + usize::from(may_edit),
            "{way:?}: Live Photo"
        );
        assert_eq!(
            part.tags == ["holiday"],
            may_edit,
            "{way:?}: labels of a Live Photo"
        );
        assert_eq!(
            photo(ingest, &still).unwrap().albums,
            [""; 0],
            "{way:?}: a private photo must stay out of a guest's album"
        );

        bring(&still).await;
        fs::write(sidecar(&still), SIDECAR).unwrap();
        assert_eq!(
            bring(&still).await.rating == 4,
            may_edit && reads_sidecars,
            "{way:?}: sidecar of another's photo"
        );
        fs::remove_file(sidecar(&still)).unwrap();

        assert_eq!(
            bring(&described).await.rating == 4,
            reads_sidecars,
            "{way:?}: sidecar"
        );
        bring(&late).await;
        fs::write(sidecar(&late), SIDECAR).unwrap();
        assert_eq!(
            bring(&late).await.rating == 4,
            reads_sidecars,
            "{way:?}: sidecar of a duplicate"
        );
        fs::remove_file(sidecar(&late)).unwrap();

        if let Some(disk) = &disk {
            // The index would free some space when it has caught up.
            ingest.projection().wait_until_indexed().await.unwrap();
            fs::File::options()
                .append(true)
                .open(&last)
                .unwrap()
                .set_len(4 << 20)
                .unwrap();
            fill(&disk.at().join("films"), 1 << 20);
            assert_eq!(way.bring(ingest, &last).await, Err("disk_full"), "{way:?}");
            assert!(photo(ingest, &last).is_none(), "{way:?}: full disk");
            disk.grow("64m");
            bring(&last).await;
        }
        ingest.close().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_file_of_an_uploader_belongs_only_to_its_own_photos_that_come_later() {
    let files = TempDir::new().unwrap();
    let (still, video) = live_photo(files.path());
    for (first, later, count) in [
        (Way::Guest, Way::Import, 1),
        (Way::Guest, Way::Tus, 1),
        (Way::Guest, Way::Guest, 2),
        (Way::Tus, Way::Immich, 2),
    ] {
        let folder = TempDir::new().unwrap();
        let ingest = &open(folder.path()).await;
        first.bring(ingest, &video).await.unwrap();
        later.bring(ingest, &still).await.unwrap();
        let [still, video] = [&still, &video].map(|path| photo(ingest, path).unwrap());
        let whole_photo = ingest
            .projection()
            .view()
            .files_of_photo(&still.id)
            .unwrap();
        assert_eq!(
            (
                whole_photo.len(),
                still.albums == video.albums,
                still.tags == video.tags
            ),
            (count, count == 2, count == 2),
            "{first:?}, {later:?}"
        );
        ingest.close().await;
    }
}

impl Way {
    /// Brings a file in, with its sidecar if the protocol has a place for one. An error is its code.
    async fn bring(self, ingest: &Ingest, path: &Path) -> Result<(), &'static str> {
        let content = Bytes::from(fs::read(path).unwrap());
        let length = content.len() as u64;
        let bytes = stream::iter([Ok(content)]);
        let request = Request {
            paths: vec![path.to_owned()],
            ..Request::default()
        };
        let named = Upload::new(Origin::Person, path.file_name().unwrap().to_str().unwrap());
        let described = Upload {
            beside: fs::read(sidecar(path))
                .map(Bytes::from)
                .into_iter()
                .collect(),
            ..named.clone()
        };
        let origin = match self {
            Self::FamilyPhone => Origin::Sender(SenderId([1; 8]), Scope::Family),
            Self::Program => Origin::Program(SenderId([1; 8])),
            _ => Origin::Sender(SenderId([1; 8]), Scope::Phone),
        };
        let uploaded = match self {
            Self::Import => {
                let id = import::start(ingest, request).await.unwrap().id;
                let job = ingest
                    .state
                    .imports
                    .find(id)
                    .unwrap()
                    .ended()
                    .await
                    .unwrap();
                return job.error_code.map_or(Ok(()), Err);
            }
            Self::WatchedFolder => {
                return import::automatically(ingest, request)
                    .await
                    .error_code
                    .map_or(Ok(()), Err);
            }
            Self::Tus | Self::FamilyPhone => {
                let id = resumable::create(ingest, Upload { origin, ..named }, length, None)
                    .await
                    .map_err(|error| error.code().name())?;
                return resumable::append(ingest, id, 0, bytes)
                    .await
                    .map(drop)
                    .map_err(|error| error.code().name());
            }
            Self::MovingIn => Download::begin(ingest).add(described, bytes).await,
            Self::Browser => upload::store(ingest, described, bytes).await.map(drop),
            Self::Program => upload::store(
                ingest,
                Upload {
                    origin,
                    ..described
                },
                bytes,
            )
            .await
            .map(drop),
            Self::WebDav => {
                let inbox_path = Some(named.name.clone());
                upload::store(
                    ingest,
                    Upload {
                        origin,
                        inbox_path,
                        ..named
                    },
                    bytes,
                )
                .await
                .map(drop)
            }
            Self::Immich => {
                let received = Received::from_sender(ingest, bytes)
                    .await
                    .map_err(|error| error.code().name())?;
                upload::record(
                    ingest,
                    Upload {
                        origin,
                        ..described
                    },
                    received,
                )
                .await
                .map(drop)
            }
            Self::Guest => {
                let origin = Origin::Guest(Guest {
                    link: SenderId([2; 8]),
                    album: "Party".to_owned(),
                    bytes_max: u64::MAX,
                });
                upload::store(
                    ingest,
                    Upload {
                        origin,
                        ..described
                    },
                    bytes,
                )
                .await
                .map(drop)
            }
        };
        uploaded.map_err(|error| error.code().name())
    }
}

async fn open(root: &Path) -> Ingest {
    let household = "Test".to_owned();
    let device = "Here".to_owned();
    found(root, &Founding { household, device }).unwrap();
    Ingest::start(Core::open(root).await.unwrap(), false, Arc::new(drop))
}

fn photo(ingest: &Ingest, path: &Path) -> Option<PhotoFile> {
    let id = FileHash(Sha256::digest(fs::read(path).unwrap()).into());
    ingest.projection().view().photo(&id).unwrap()
}

fn sidecar(path: &Path) -> PathBuf {
    path.with_added_extension("xmp")
}

/// The two files of a Live Photo. The still picture has the tag "holiday".
fn live_photo(folder: &Path) -> (PathBuf, PathBuf) {
    let still = folder.join("IMG_0001.JPG");
    let video = folder.join("IMG_0001.MOV");
    // ffmpeg's test picture, with the tag and with the make, model and time of the video.
    fs::write(&still, include_bytes!("still.jpg")).unwrap();
    let options = "-nostdin -f lavfi -i testsrc=size=64x48:duration=1 -movflags use_metadata_tags
        -metadata com.apple.quicktime.make=Apple -metadata com.apple.quicktime.model=iPhone
        -metadata com.apple.quicktime.creationdate=2023-07-14T10:00:01+0200";
    // Under Wine, a pipe for its output can stay open after it has ended.
    let status = Command::new("ffmpeg")
        .args(["-loglevel", "error"])
        .args(options.split_whitespace())
        .arg(&video)
        .status()
        .unwrap();
    assert!(status.success());
    (still, video)
}
