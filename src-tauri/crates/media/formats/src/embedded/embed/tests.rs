//! Tests that copies keep their pixels, and that other programs and Kinfolio read the new metadata.

use std::io::Cursor;
use std::process::Command;

use image::{DynamicImage, ImageFormat, RgbaImage};
use img_parts::png::{Png, PngChunk};

use super::container::PNG_HEAD;
use super::*;
use crate::details::{Account, Described, DetailSources};
use crate::embedded::{self, XMP_PREFIX};
use crate::hash::Hash;
use crate::sniff::sniff;
use crate::xmp::writer::xmp_sidecar;

const ID: FileHash = FileHash([7; 32]);

fn picture(format: ImageFormat) -> Vec<u8> {
    let pixel = |x: u32, y: u32| image::Rgba([(x * 5) as u8, (y * 9) as u8, 90, 255]);
    let image = DynamicImage::ImageRgba8(RgbaImage::from_fn(37, 21, pixel));
    let image = match format {
        ImageFormat::Jpeg => DynamicImage::ImageRgb8(image.to_rgb8()),
        _ => image,
    };
    let mut bytes = Cursor::new(Vec::new());
    image.write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

fn pixels(bytes: &[u8]) -> Vec<u8> {
    image::load_from_memory(bytes)
        .unwrap()
        .to_rgba8()
        .into_raw()
}

fn details(tag: &str) -> CurrentDetails {
    CurrentDetails {
        facts: Described {
            tags: vec![tag.to_owned()],
            rating: Some(4),
            ..Described::default()
        },
        ..CurrentDetails::default()
    }
}

fn read(bytes: &[u8]) -> Described {
    let (embedded, fault) = embedded::read(bytes, sniff(bytes).format, Account::default());
    assert_eq!(fault, None);
    let sources = DetailSources {
        embedded,
        ..DetailSources::default()
    };
    sources.united()
}

/// What exiftool reads, or warns about.
fn exiftool(bytes: &[u8]) -> serde_json::Value {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("copy");
    std::fs::write(&path, bytes).unwrap();
    let output = Command::new("exiftool")
        .args(["-j", "-G1", "-struct", "-validate", "-all"])
        .arg(&path)
        .output()
        .expect("exiftool is installed (Debian: libimage-exiftool-perl)");
    let all: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    all[0].clone()
}

#[test]
fn pixels_stay_and_details_change() {
    for format in [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP] {
        let original = picture(format);
        let sidecar = xmp_sidecar(&details("old").facts).replace(
            "</rdf:Description>",
            "<dc:title><rdf:Alt><rdf:li xml:lang='x-default'>Kept</rdf:li></rdf:Alt></dc:title></rdf:Description>",
        );
        let sidecar = Some(sidecar.as_bytes());
        let copy = with_details(&original, &ID, sidecar, &details("a/b")).unwrap();
        assert_eq!(pixels(&copy), pixels(&original), "{format:?}");
        let described = read(&copy);
        assert_eq!(
            (described.tags, described.rating),
            (vec!["a/b".to_owned()], Some(4))
        );
        let told = exiftool(&copy);
        assert_eq!(
            told["XMP-digiKam:TagsList"],
            serde_json::json!(["a/b"]),
            "{told}"
        );
        assert_eq!(told["XMP-dc:Title"], "Kept");
        assert_eq!(told["ExifTool:Validate"], "OK", "{told}");

        // The copy of a copy replaces the packet, and is recognised as long as nobody edits it.
        let again = with_details(&copy, &ID, None, &details("c")).unwrap();
        assert_eq!(read(&again).tags, ["c"]);
        assert_eq!(exiftool(&again)["XMP-dc:Title"], "Kept");
        for own in [&copy, &again] {
            assert!(unchanged_copy(own, &ID).is_some(), "{format:?}");
            assert!(unchanged_copy(own, &FileHash([8; 32])).is_none());
        }
        assert!(unchanged_copy(&original, &ID).is_none());
        let mut edited = copy.clone();
        let at = edited
            .windows(4)
            .rposition(|part| *part == original[60..64]);
        edited[at.unwrap()] ^= 1;
        assert!(unchanged_copy(&edited, &ID).is_none(), "{format:?}");
    }
}

#[test]
fn faces_in_a_file_are_found() {
    let regions = "<R:Regions xmlns:R='http://www.metadataworkinggroup.com/schemas/regions/' rdf:parseType='Resource'>\
        <R:RegionList><rdf:Bag><rdf:li R:Name='Anna' R:Type='Face'/></rdf:Bag></R:RegionList></R:Regions>";
    let with = |more: &str| {
        let packet = xmp_sidecar(&details("a").facts);
        let packet = packet.replace("</rdf:Description>", &format!("{more}</rdf:Description>"));
        let container = Container::of(&picture(ImageFormat::Jpeg)).unwrap();
        let file = container.with_packet(packet.as_bytes());
        embedded::faces(&file.unwrap(), sniff(&picture(ImageFormat::Jpeg)).format)
    };
    assert_eq!(with(""), None);
    let faces = with(regions).unwrap();
    assert!(
        faces.contains("Anna") && !faces.contains("TagsList"),
        "{faces}"
    );
}

#[test]
fn offsets_of_additional_pictures_in_a_jpeg_stay_correct() {
    let original = picture(ImageFormat::Jpeg);
    let segment = |marker: u8, body: &[u8]| {
        let length = u16::try_from(body.len() + 2).unwrap().to_be_bytes();
        [&[0xFF, marker], &length[..], body].concat()
    };
    let packet = |padding: usize| {
        let packet = xmp_sidecar(&Described::default()) + &" ".repeat(padding);
        segment(0xE1, &[XMP_PREFIX, packet.as_bytes()].concat())
    };
    let pictures = segment(0xE2, b"MPF\0II*\0");
    let with = |segments: &[&[u8]]| [&original[..2], &segments.concat(), &original[2..]].concat();
    // The packet is behind the list of pictures, so it keeps its length.
    let file = with(&[&pictures, &packet(4_000)]);
    let copy = with_details(&file, &ID, None, &details("a")).unwrap();
    assert_eq!(copy.len(), file.len());
    assert_eq!(read(&copy).tags, ["a"]);
    assert!(unchanged_copy(&copy, &ID).is_some());
    let file = with(&[&pictures, &packet(0)]);
    assert_eq!(with_details(&file, &ID, None, &details("a")), None);
    let file = with(&[&packet(0), &pictures]);
    assert!(with_details(&file, &ID, None, &details("a")).is_some());
}

#[test]
fn what_follows_the_picture_stays() {
    for format in [ImageFormat::Jpeg, ImageFormat::Png] {
        let trailer = b"\0\0\0\x18ftypmp42 a video \xff\xd9 SEFT";
        let file = [&picture(format), &trailer[..]].concat();
        let copy = with_corrected_exif(&file, &ID, None, &details("a")).unwrap();
        assert!(copy.ends_with(trailer), "{format:?}");
        assert!(unchanged_copy(&copy, &ID).is_some(), "{format:?}");

        // Copies that were exported earlier contain this hash.
        let mut hash = Hash::default();
        hash.update(&file);
        let copy = with_details(&file, &ID, None, &details("a")).unwrap();
        assert_eq!(
            Container::of(&copy).unwrap().hash_without_packet(),
            hash.id()
        );
    }
}

#[test]
fn fill_bytes_are_left_out_unless_further_pictures_would_move() {
    let original = picture(ImageFormat::Jpeg);
    let copy = |inserted: &[u8]| {
        let file = [&original[..2], inserted, &original[2..]].concat();
        with_corrected_exif(&file, &ID, None, &details("a"))
    };
    assert_eq!(pixels(&copy(b"\xff\xff").unwrap()), pixels(&original));
    assert!(copy(b"\xff\xe2\0\x06MPF\0").is_some());
    assert_eq!(copy(b"\xff\xe2\0\x06MPF\0\xff\xff"), None);
}

#[test]
fn a_wrong_checksum_or_countless_parts_leave_a_file_alone() {
    let mut png = picture(ImageFormat::Png);
    *png.last_mut().unwrap() ^= 1;
    let jpeg = picture(ImageFormat::Jpeg);
    let comments = b"\xff\xfe\0\x02".repeat(100_000);
    for file in [png, [&jpeg[..2], &comments, &jpeg[2..]].concat()] {
        assert_eq!(with_details(&file, &ID, None, &details("a")), None);
    }
}

#[test]
fn a_removed_caption_leaves_comments_in_any_character_set() {
    let mut captioned = details("a");
    captioned.facts.caption = Some("Jürgen sleeps".to_owned());
    let jpeg = with_details(&picture(ImageFormat::Jpeg), &ID, None, &captioned).unwrap();
    let comments = b"\xff\xfe\0\x0fJ\xfcrgen sleeps\xff\xfe\0\x09Scanned";
    let file = [&jpeg[..2], comments, &jpeg[2..]].concat();
    let mut removed = details("a");
    removed.removed.caption = true;
    let copy = with_corrected_exif(&file, &ID, None, &removed).unwrap();
    let has = |text: &[u8]| memchr::memmem::find(&copy, text).is_some();
    assert!(!has(b"sleeps") && has(b"Scanned"));
}

#[test]
fn a_removed_caption_leaves_compressed_and_japanese_texts() {
    let caption = "2019 病院でソファに座る SECRET";
    let mut captioned = details("a");
    captioned.facts.caption = Some(caption.to_owned());
    let mut removed = details("a");
    removed.removed.caption = true;
    let png = with_details(&picture(ImageFormat::Png), &ID, None, &captioned).unwrap();
    let mut packed = b"Description\0\0".to_vec();
    let mut packing =
        flate2::read::ZlibEncoder::new(caption.as_bytes(), flate2::Compression::best());
    std::io::copy(&mut packing, &mut packed).unwrap();
    let japanese = [b"Comment\0", &*encoding_rs::SHIFT_JIS.encode(caption).0].concat();
    for (kind, body) in [(*b"zTXt", packed), (*b"tEXt", japanese)] {
        let mut file = Png::from_bytes(png.clone().into()).unwrap();
        file.chunks_mut()
            .insert(1, PngChunk::new(kind, body.into()));
        let copy = with_corrected_exif(&file.encoder().bytes(), &ID, None, &removed).unwrap();
        assert!(
            Png::from_bytes(copy.into())
                .unwrap()
                .chunk_by_type(kind)
                .is_none()
        );
    }
}

#[test]
fn a_webp_with_a_wrong_length_gets_its_details() {
    let webp = picture(ImageFormat::WebP);
    let stating = |length: u32| [&webp[..4], &length.to_le_bytes(), &webp[8..]].concat();
    let padded = [&webp[..], &[0; 16]].concat();
    for file in [stating(4), stating(100_000), padded] {
        let copy = with_details(&file, &ID, None, &details("a")).unwrap();
        assert_eq!(read(&copy).tags, ["a"]);
        assert_eq!(pixels(&copy), pixels(&webp));
    }
}

#[test]
fn other_and_damaged_files_are_left_alone() {
    for bytes in [
        &b""[..],
        b"\xff\xd8\xff",
        b"RIFF\0\0\0\0WEBP",
        b"GIF89a",
        PNG_HEAD,
    ] {
        assert_eq!(with_details(bytes, &ID, None, &details("a")), None);
    }
    for format in [ImageFormat::Jpeg, ImageFormat::Png, ImageFormat::WebP] {
        let whole = picture(format);
        for length in (0..whole.len()).step_by(5) {
            let cut = &whole[..length];
            if let Some(copy) = with_details(cut, &ID, None, &details("a")) {
                assert!(copy.len() > cut.len());
            }
        }
    }
    let mut large = details("a");
    large.facts.caption = Some("x".repeat(70_000));
    assert_eq!(
        with_details(&picture(ImageFormat::Jpeg), &ID, None, &large),
        None
    );
    assert!(with_details(&picture(ImageFormat::Png), &ID, None, &large).is_some());
}

#[test]
fn a_comment_or_headline_is_read_and_leaves_the_copy_when_it_is_removed() {
    let with = |marker: u8, body: &[u8]| {
        let jpeg = picture(ImageFormat::Jpeg);
        [
            &jpeg[..2],
            &[0xFF, marker],
            &(body.len() as u16 + 2).to_be_bytes(),
            body,
            &jpeg[2..],
        ]
        .concat()
    };
    let xmp = r#"<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#"><rdf:Description
        xmlns:p="http://ns.adobe.com/photoshop/1.0/" p:Headline="Harvest"/></rdf:RDF>"#;
    let caption = |file: &[u8]| {
        let format = crate::sniff::Format::Jpeg;
        let (said, _) = crate::embedded::read(file, format, crate::exif::read(file, format).words);
        said.texts().0.cloned()
    };
    for file in [
        with(0xFE, b"Harvest\0"),
        with(
            0xED,
            b"Photoshop 3.0\x008BIM\x04\x04\0\0\0\0\0\x0c\x1c\x02\x69\0\x07Harvest",
        ),
        with(
            0xE1,
            &[crate::embedded::XMP_PREFIX, xmp.as_bytes()].concat(),
        ),
    ] {
        assert_eq!(caption(&file).as_deref(), Some("Harvest"));
        let mut now = details("a");
        now.facts.caption = caption(&file);
        assert_eq!(
            caption(&with_corrected_exif(&file, &ID, None, &now).unwrap()),
            now.facts.caption
        );
        (now.facts.caption, now.removed.caption) = (None, true);
        let copy = with_corrected_exif(&file, &ID, None, &now).unwrap();
        assert_eq!(memchr::memmem::find(&copy, b"Harvest"), None);
    }
}
