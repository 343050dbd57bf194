//! Tests of where metadata is found, with small files.

use ::exif::experimental::Writer;
use ::exif::{Field, In, Tag, Value};

use super::*;

fn packet(rating: u8) -> String {
    format!(
        r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
        <rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmp:Rating="{rating}"/></rdf:RDF></x:xmpmeta>"#
    )
}

fn said(bytes: &[u8], format: Format) -> Account {
    let (account, warning) = super::read(bytes, format, Account::default());
    assert_eq!(warning, None);
    account
}

/// A PNG with one chunk and no picture.
fn png(name: &[u8], body: &[u8]) -> Vec<u8> {
    let length = (body.len() as u32).to_be_bytes();
    [b"\x89PNG\r\n\x1a\n", &length[..], name, body, &[0; 4]].concat()
}

/// A raw profile as ImageMagick writes it, with 36 bytes on a line.
fn profile(kind: &str, content: &[u8]) -> Vec<u8> {
    let digits = |line: &[u8]| line.iter().map(|byte| format!("{byte:02x}")).collect();
    let lines: Vec<String> = content.chunks(36).map(digits).collect();
    let length = content.len();
    let lines = lines.join("\n");
    format!("Raw profile type {kind}\0\n{kind}\n{length:8}\n{lines}\n").into_bytes()
}

fn exif_block(caption: &str) -> Vec<u8> {
    let mut writer = Writer::new();
    let field = Field {
        tag: Tag::ImageDescription,
        ifd_num: In::PRIMARY,
        value: Value::Ascii(vec![caption.as_bytes().to_vec()]),
    };
    writer.push_field(&field);
    let mut block = std::io::Cursor::new(Vec::new());
    writer.write(&mut block, true).unwrap();
    block.into_inner()
}

#[test]
fn raw_profiles_of_pngs_are_read() {
    let rated = Account {
        rating: Some(4),
        ..Account::default()
    };
    let captioned = Account {
        caption: Some("here".to_owned()),
        ..Account::default()
    };
    let xmp = packet(4).into_bytes();
    let exif = exif_block("here");
    let iptc = b"\x1c\x02\x78\0\x04here".to_vec();
    let photoshop = [b"8BIM\x04\x04\0\0\0\0\0\x09", &iptc[..], b"\0"].concat();
    for (kind, content, expect) in [
        ("xmp", xmp.clone(), &rated),
        ("APP1", [XMP_PREFIX, &xmp].concat(), &rated),
        ("exif", exif.clone(), &captioned),
        ("exif", [b"Exif\0\0", &exif[..]].concat(), &captioned),
        ("APP1", [b"Exif\0\0", &exif[..]].concat(), &captioned),
        ("iptc", iptc, &captioned),
        ("iptc", photoshop.clone(), &captioned),
        (
            "8bim",
            [b"Photoshop 3.0\0", &photoshop[..]].concat(),
            &captioned,
        ),
        ("icc", xmp, &Account::default()),
    ] {
        let text = profile(kind, &content);
        assert_eq!(said(&png(b"tEXt", &text), Format::Png), *expect, "{kind}");
        let keyword = text.iter().position(|byte| *byte == 0).unwrap();
        let mut packer =
            flate2::read::ZlibEncoder::new(&text[keyword + 1..], flate2::Compression::fast());
        let mut packed = [&text[..=keyword], b"\0"].concat();
        packer.read_to_end(&mut packed).unwrap();
        assert_eq!(
            said(&png(b"zTXt", &packed), Format::Png),
            *expect,
            "{kind}, packed"
        );
        for cut in 0..text.len() {
            said(&png(b"tEXt", &text[..cut]), Format::Png);
        }
    }
}

#[test]
fn all_packets_of_a_heic_are_read() {
    let brightness = r#"<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF/></x:xmpmeta>"#;
    let heic = [
        "ftypheic",
        brightness,
        " ",
        &packet(3),
        &packet(5),
        "<x:xmpmeta cut",
    ]
    .concat();
    assert_eq!(said(heic.as_bytes(), Format::Heic).rating, Some(3));
}

#[test]
fn packed_xmp_of_a_jpeg_xl_is_read() {
    let packet = packet(4);
    // Brotli's form for bytes that are not compressed: their number less one, then the end of the stream.
    let head = (packet.len() as u32 - 1) << 4 | 1 << 20;
    let packed = [
        b"xml ",
        &head.to_le_bytes()[..3],
        packet.as_bytes(),
        b"\x03",
    ]
    .concat();
    let boxed = |name: &[u8], body: &[u8]| {
        let size = (8 + body.len() as u32).to_be_bytes();
        [&size[..], name, body].concat()
    };
    let begin = [
        boxed(b"JXL ", b"\r\n\x87\n"),
        boxed(b"ftyp", b"jxl \0\0\0\0jxl "),
    ]
    .concat();
    let picture = boxed(b"jxlc", include_bytes!("quarters.jxl"));
    let packed = boxed(b"brob", &packed);
    for file in [
        [&begin[..], &packed, &picture].concat(),
        [&begin[..], &picture, &packed].concat(),
    ] {
        assert_eq!(said(&file, Format::Jxl).rating, Some(4));
    }
}
