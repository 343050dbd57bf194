//! Tests of the rules that say which files belong together.

use std::collections::BTreeMap;

use proptest::{prop_assert, prop_assert_eq, proptest};

use super::{Clues, Role, head_of};
use crate::ids::{FileHash, ImportId};
use crate::payload::PhotoAdded;
use kinfolio_metadata::{Kind, Metadata, Taken, TakenSource};

/// A file as `folder/name`, with its camera, its capture time and Apple's identifier; empty where it has none.
struct File(&'static str, &'static str, &'static str, &'static str);

impl File {
    fn added(&self) -> PhotoAdded {
        let File(path, camera, taken, content_id) = *self;
        let (folder, name) = path.split_once('/').unwrap();
        let extension = name.rsplit_once('.').unwrap().1.to_lowercase();
        let kind = match extension.as_str() {
            "jpg" | "heic" | "thm" => Kind::Photo,
            "dng" | "cr2" => Kind::Raw,
            "mov" | "mp4" | "mp" | "lrv" => Kind::Video,
            _ => Kind::File,
        };
        let recorded = if kind == Kind::Video {
            TakenSource::Video
        } else {
            TakenSource::ExifOriginal
        };
        let taken = match taken {
            "" => Taken {
                at: "2024-01-01T00:00:00".parse().unwrap(),
                source: TakenSource::FileTime,
            },
            taken => Taken {
                at: taken.parse().unwrap(),
                source: recorded,
            },
        };
        PhotoAdded {
            id: FileHash([0; 32]),
            import: ImportId([7; 8]),
            uploader: None,
            sender: None,
            name: name.to_owned(),
            folder: folder.to_owned(),
            size: 1,
            metadata: Metadata {
                kind,
                taken,
                camera_make: camera.split(' ').next().unwrap().to_owned(),
                camera_model: camera.to_owned(),
                content_id: content_id.to_owned(),
                ..Metadata::default()
            },
            tags: Vec::new(),
            albums: Vec::new(),
            people: Vec::new(),
            caption: String::new(),
            rating: 0,
            favorite: false,
            hidden: false,
            archived: false,
            sidecar: Vec::new(),
            change: None,
            fields: BTreeMap::new(),
        }
    }
}

/// The file to which each one belongs, as its place in the list.
fn heads(files: &[Clues]) -> Vec<Option<usize>> {
    let id = |at: usize| FileHash([u8::try_from(at).unwrap(); 32]);
    let others = |file: usize| {
        let files = files.iter().enumerate();
        files
            .filter(move |(at, _)| *at != file)
            .map(move |(at, clues)| (id(at), clues))
    };
    let head = |(at, clues)| head_of(clues, others(at)).map(|id| usize::from(id.0[0]));
    files.iter().enumerate().map(head).collect()
}

const PHONE: &str = "Apple iPhone 12";
const CAMERA: &str = "Canon EOS 5D";
const NOON: &str = "2021-05-01T12:00:00+02:00";

#[test]
fn files_are_grouped_by_name_and_metadata() {
    let check = |what: &str, files: &[File], expect: &[Option<usize>]| {
        let files: Vec<_> = files.iter().map(|file| Clues::of(&file.added())).collect();
        assert_eq!(heads(&files), expect, "{what}");
    };
    check(
        "a Live Photo by its identifier, whatever the names are",
        &[
            File("a/IMG_1.HEIC", PHONE, NOON, "ABC"),
            File("b/clip.MOV", "", "", "abc"),
        ],
        &[None, Some(0)],
    );
    check(
        "two identifiers overrule equal names",
        &[
            File("a/IMG_1.HEIC", PHONE, NOON, "A"),
            File("a/IMG_1.MOV", PHONE, NOON, "B"),
        ],
        &[None, None],
    );
    check(
        "a Live Photo of an old library, which did not read identifiers",
        &[
            File("a/IMG_1.HEIC", PHONE, NOON, ""),
            File("a/IMG_1.MOV", PHONE, "2021-05-01T12:00:02+02:00", ""),
        ],
        &[None, Some(0)],
    );
    check(
        "a video in UTC",
        &[
            File("a/IMG_1.JPG", PHONE, NOON, ""),
            File("a/IMG_1.MOV", PHONE, "2021-05-01T10:00:00+00:00", ""),
        ],
        &[None, Some(0)],
    );
    check(
        "RAW and JPEG, also in two folders",
        &[
            File("a/IMG_1.JPG", CAMERA, NOON, ""),
            File("raw/IMG_1.CR2", CAMERA, NOON, ""),
        ],
        &[None, Some(0)],
    );
    check(
        "equal names at another time",
        &[
            File("a/IMG_1.JPG", CAMERA, NOON, ""),
            File("a/IMG_1.CR2", CAMERA, "2022-05-01T12:00:00", ""),
        ],
        &[None, None],
    );
    check(
        "equal names of another camera",
        &[
            File("a/IMG_1.JPG", CAMERA, NOON, ""),
            File("a/IMG_1.CR2", "Canon EOS R5", NOON, ""),
        ],
        &[None, None],
    );
    check(
        "equal names and nothing else",
        &[
            File("a/IMG_1.JPG", "", "", ""),
            File("a/IMG_1.CR2", "", "", ""),
            File("a/IMG_1.MOV", "", "", ""),
        ],
        &[None, None, None],
    );
    check(
        "two copies of a photo stay two photos",
        &[
            File("a/IMG_1.JPG", CAMERA, NOON, ""),
            File("web/IMG_1.JPG", CAMERA, NOON, ""),
        ],
        &[None, None],
    );
    check(
        "the photo in the same folder comes first",
        &[
            File("a/IMG_1.JPG", CAMERA, NOON, ""),
            File("b/IMG_1.JPG", CAMERA, NOON, ""),
            File("b/IMG_1.CR2", CAMERA, NOON, ""),
        ],
        &[None, None, Some(1)],
    );
    check(
        "an edited photo, the original, its video and Apple's notes",
        &[
            File("a/IMG_E1234.HEIC", PHONE, NOON, ""),
            File("a/IMG_1234.HEIC", PHONE, NOON, "X"),
            File("a/IMG_1234.MOV", PHONE, NOON, "X"),
            File("a/IMG_1234.AAE", "", "", ""),
        ],
        &[None, Some(0), Some(1), Some(0)],
    );
    check(
        "a motion photo of Google and its extracted video, which names no camera",
        &[
            File("a/PXL_20210501.MP.jpg", "Google Pixel 4", NOON, ""),
            File("a/PXL_20210501.MP", "", "2021-05-01T12:00:01+02:00", ""),
        ],
        &[None, Some(0)],
    );
    check(
        "such a video in another folder",
        &[
            File("a/PXL_20210501.MP.jpg", "Google Pixel 4", NOON, ""),
            File("b/PXL_20210501.MP", "", "2021-05-01T12:00:01+02:00", ""),
        ],
        &[None, None],
    );
    check(
        "a GoPro's video with its small copies",
        &[
            File("a/GX010001.MP4", "", NOON, ""),
            File("a/GL010001.LRV", "", NOON, ""),
            File("a/GX010001.THM", "", "", ""),
            File("b/GX010001.THM", "", "", ""),
        ],
        &[None, Some(0), Some(0), None],
    );
    check(
        "notes and other files",
        &[
            File("a/IMG_1.JPG", CAMERA, NOON, ""),
            File("a/IMG_1.JPG.xmp", "", "", ""),
            File("a/IMG_1.txt", "", "", ""),
        ],
        &[None, Some(0), None],
    );
}

#[test]
fn roles_follow_from_names_and_kinds() {
    for (path, expect) in [
        ("a/IMG_1.JPG", Role::Photo),
        ("a/IMG_E1234.JPG", Role::Edited),
        ("a/IMG_Ete.JPG", Role::Photo),
        ("a/IMG_1.CR2", Role::Raw),
        ("a/IMG_1.THM", Role::Companion),
        ("a/IMG_1.aae", Role::Notes),
        ("a/IMG_1.CR2.pp3", Role::Notes),
        ("a/IMG_1.CR2.dop", Role::Notes),
        ("a/IMG_1.jpg.json", Role::Notes),
        ("a/metadata.json", Role::Notes),
        ("a/recipe.json", Role::File),
        ("a/letter.pdf", Role::File),
    ] {
        let added = File(path, "", "", "").added();
        assert_eq!(Clues::of(&added).role, expect, "{path}");
    }
}

proptest! {
    #[test]
    fn the_order_of_arrival_does_not_matter(
        files in proptest::collection::vec((0..2usize, 0..2usize, 0..7usize, 0..3usize, 0..3usize), 2..7),
        turn in 0..7usize,
    ) {
        let paths = [["a", "b"], ["IMG_1", "IMG_E1"]];
        let extensions = ["JPG", "HEIC", "CR2", "MOV", "LRV", "AAE", "THM"];
        let clues = |&(folder, name, extension, time, content): &(usize, usize, usize, usize, usize)| {
            let path = format!("{}/{}.{}", paths[0][folder], paths[1][name], extensions[extension]);
            let taken = [NOON, "2021-05-01T12:00:01+02:00", ""][time];
            Clues::of(&File(path.leak(), PHONE, taken, ["", "X", "Y"][content]).added())
        };
        let files: Vec<Clues> = files.iter().map(clues).collect();
        let id = |at: usize| FileHash([u8::try_from(at).unwrap(); 32]);
        for (at, file) in files.iter().enumerate() {
            let mut others: Vec<_> = files.iter().enumerate().filter(|(other, _)| *other != at).collect();
            let expect = head_of(file, others.iter().map(|(at, clues)| (id(*at), *clues)));
            let turn = turn % others.len();
            others.rotate_left(turn);
            prop_assert_eq!(head_of(file, others.iter().map(|(at, clues)| (id(*at), *clues))), expect);
            if let Some(head) = expect {
                prop_assert!(files[usize::from(head.0[0])].role < file.role);
            }
        }
    }
}
