//! Reads camera RAW files that are no TIFFs: CRW (Canon), MRW (Minolta) and X3F (Sigma). Their metadata becomes an EXIF
//! block, so that it is read like that of other files.

use exif::experimental::Writer;
use exif::{Field, In, Tag, Value};

use super::{EXIF_PREFIX, jpeg};

/// Canon's file is a tree of heaps with a directory each.
const MAX_DEPTH: usize = 4;
const MAX_ENTRIES: usize = 512;
/// Tags of Canon: the kind of heap, and what is read from it.
const HEAPS: [u16; 2] = [0x2800, 0x3000];
const CAMERA: u16 = 0x080A;
const TIME: u16 = 0x180E;
const IMAGE: u16 = 0x1810;

/// What the file says about the photo.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct OldRaw {
    /// Dimensions as stored; 0 if unknown.
    pub size: (u32, u32),
    /// The EXIF block, beginning with the TIFF header.
    pub(crate) exif: Option<Vec<u8>>,
}

/// Reads what it can of such a file.
pub fn read(bytes: &[u8]) -> OldRaw {
    let found = match bytes {
        [0, b'M', b'R', b'M', ..] => minolta(bytes),
        [b'F', b'O', b'V', b'b', ..] => sigma(bytes),
        _ => canon(bytes),
    };
    found.unwrap_or_default()
}

/// Whether the end of the file is missing.
pub fn is_cut(bytes: &[u8]) -> bool {
    // The last four bytes of CRW and X3F say where the directory is.
    let directory = || Some(u32::from_le_bytes(*bytes.last_chunk()?) as usize);
    let is_whole = match bytes {
        [0, b'M', b'R', b'M', rest @ ..] => rest
            .split_first_chunk()
            .map(|(length, rest)| u32::from_be_bytes(*length) as usize <= rest.len()),
        [b'F', b'O', b'V', b'b', ..] => directory()
            .and_then(|at| bytes.get(at..))
            .map(|rest| rest.starts_with(b"SECd")),
        _ => u32_at(bytes, 2).and_then(|heap| {
            let rest = bytes.get(heap as usize..)?.get(directory()?..)?;
            let (count, entries) = rest.split_first_chunk()?;
            Some(entries.len() == usize::from(u16::from_le_bytes(*count)) * 10 + 4)
        }),
    };
    is_whole != Some(true)
}

/// Blocks with a name and a length each. One is the EXIF block.
fn minolta(bytes: &[u8]) -> Option<OldRaw> {
    let mut found = OldRaw::default();
    let mut rest = bytes.get(8..)?;
    while let Some((head, behind)) = rest.split_first_chunk::<8>() {
        let length = u32::from_be_bytes([head[4], head[5], head[6], head[7]]) as usize;
        let Some(body) = behind.get(..length) else {
            break;
        };
        match &head[..4] {
            b"\0PRD" => {
                let edge = |at: usize| Some(u16::from_be_bytes(*body.get(at..)?.first_chunk()?));
                found.size = (edge(14)?.into(), edge(12)?.into());
            }
            b"\0TTW" => found.exif = Some(body.to_vec()),
            _ => {}
        }
        if found.exif.is_some() {
            break;
        }
        rest = &behind[length..];
    }
    Some(found)
}

/// A header, and a JPEG that has its own EXIF block.
fn sigma(bytes: &[u8]) -> Option<OldRaw> {
    let start = memchr::memmem::find(bytes, b"\xff\xd8\xff");
    let mut segments = start
        .into_iter()
        .flat_map(|at| jpeg::segments(&bytes[at..]));
    let exif = segments.find_map(|(_, body)| body.strip_prefix(EXIF_PREFIX));
    let exif = exif.map(<[u8]>::to_vec).or_else(|| {
        let orientation = orientation(u32_at(bytes, 36)?);
        written(vec![(Tag::Orientation, orientation)])
    });
    Some(OldRaw {
        size: (u32_at(bytes, 28)?, u32_at(bytes, 32)?),
        exif,
    })
}

fn canon(bytes: &[u8]) -> Option<OldRaw> {
    let heap = bytes.get(u32_at(bytes, 2)? as usize..)?;
    let mut found = OldRaw::default();
    let mut fields = Vec::new();
    canon_heap(heap, 0, &mut |tag, value| {
        match tag {
            CAMERA => {
                let texts = value.split(|byte| *byte == 0).map(<[u8]>::to_vec);
                let tags = [Tag::Make, Tag::Model].into_iter();
                fields.extend(tags.zip(texts.map(|text| Value::Ascii(vec![text]))));
            }
            TIME => {
                // Seconds since 1970 by the clock of the camera.
                let time = jiff::Timestamp::from_second(u32_at(value, 0)?.into()).ok()?;
                let time = time.strftime("%Y:%m:%d %H:%M:%S").to_string();
                fields.push((Tag::DateTimeOriginal, Value::Ascii(vec![time.into_bytes()])));
            }
            IMAGE => {
                found.size = (u32_at(value, 0)?, u32_at(value, 4)?);
                fields.push((Tag::Orientation, orientation(u32_at(value, 12)?)));
            }
            _ => {}
        }
        Some(())
    });
    found.exif = written(fields);
    Some(found)
}

/// Calls `each` with the tag and the value of all entries. The directory is at the end of a heap.
fn canon_heap(heap: &[u8], depth: usize, each: &mut impl FnMut(u16, &[u8]) -> Option<()>) {
    let directory = heap.len().checked_sub(4).and_then(|end| u32_at(heap, end));
    let directory = directory.and_then(|at| heap.get(at as usize..));
    let Some((count, entries)) = directory.and_then(<[u8]>::split_first_chunk) else {
        return;
    };
    let count = usize::from(u16::from_le_bytes(*count)).min(MAX_ENTRIES);
    for entry in entries.chunks_exact(10).take(count) {
        let tag = u16::from_le_bytes([entry[0], entry[1]]);
        // Short values are in the entry itself.
        let value = if tag & 0xC000 == 0x4000 {
            Some(&entry[2..])
        } else {
            let range = u32_at(entry, 2).zip(u32_at(entry, 6));
            range.and_then(|(size, at)| heap.get(at as usize..)?.get(..size as usize))
        };
        let Some(value) = value else { continue };
        if !HEAPS.contains(&(tag & 0x3800)) {
            each(tag & 0x3FFF, value);
        } else if depth < MAX_DEPTH {
            canon_heap(value, depth + 1, each);
        }
    }
}

fn u32_at(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_le_bytes(*bytes.get(at..)?.first_chunk()?))
}

/// The EXIF orientation of an image that has to be turned clockwise by this angle.
fn orientation(degrees: u32) -> Value {
    let orientation = match degrees as i32 % 360 {
        90 | -270 => 6,
        180 | -180 => 3,
        270 | -90 => 8,
        _ => 1,
    };
    Value::Short(vec![orientation])
}

fn written(fields: Vec<(Tag, Value)>) -> Option<Vec<u8>> {
    if fields.is_empty() {
        return None;
    }
    let field = |(tag, value)| Field {
        tag,
        ifd_num: In::PRIMARY,
        value,
    };
    let fields: Vec<Field> = fields.into_iter().map(field).collect();
    let mut writer = Writer::new();
    for field in &fields {
        writer.push_field(field);
    }
    let mut block = std::io::Cursor::new(Vec::new());
    writer.write(&mut block, true).ok()?;
    Some(block.into_inner())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A heap with these values, some of them heaps themselves.
    fn heap(values: &[(u16, Vec<u8>)]) -> Vec<u8> {
        let mut out = Vec::new();
        let mut directory = (values.len() as u16).to_le_bytes().to_vec();
        for (tag, value) in values {
            directory.extend(tag.to_le_bytes());
            directory.extend((value.len() as u32).to_le_bytes());
            directory.extend((out.len() as u32).to_le_bytes());
            out.extend(value);
        }
        let at = out.len() as u32;
        out.extend(directory);
        out.extend(at.to_le_bytes());
        out
    }

    fn exif_texts(block: &[u8]) -> Vec<String> {
        let exif = exif::Reader::new().read_raw(block.to_vec()).unwrap();
        let tags = [
            Tag::Make,
            Tag::Model,
            Tag::DateTimeOriginal,
            Tag::Orientation,
        ];
        let fields = tags
            .iter()
            .filter_map(|tag| exif.get_field(*tag, In::PRIMARY));
        fields
            .map(|field| field.display_value().to_string())
            .collect()
    }

    #[test]
    fn canon_metadata_is_converted_to_exif() {
        let words = |words: [u32; 4]| words.iter().flat_map(|word| word.to_le_bytes()).collect();
        let properties = heap(&[
            (IMAGE, words([3072, 2048, 0, 270])),
            (TIME, 1_068_485_966u32.to_le_bytes().to_vec()),
            (
                0x2807,
                heap(&[(CAMERA, b"Canon\0Canon EOS 300D\0".to_vec())]),
            ),
        ]);
        let mut file = b"II\x1a\0\0\0HEAPCCDR".to_vec();
        file.resize(26, 0);
        file.extend(heap(&[(0x2005, vec![1; 99]), (0x300A, properties)]));
        let found = read(&file);
        assert_eq!(found.size, (3072, 2048));
        let texts = exif_texts(&found.exif.unwrap());
        let expect = ["\"Canon\"", "\"Canon EOS 300D\"", "2003-11-10 17:39:26"];
        assert_eq!(texts[..3], expect);
        assert!(texts[3].contains("left"), "{texts:?}");
        for length in 0..file.len() {
            read(&file[..length]);
        }
    }

    #[test]
    fn damaged_files_yield_no_metadata() {
        for bytes in [
            &b""[..],
            b"\0MRM",
            b"\0MRM\0\0\0\x08\0TTW\xff\xff\xff\xff",
            b"FOVb",
            b"II\x1a\0\0\0HEAPCCDR",
            b"II\xff\xff\xff\xffHEAPCCDR",
        ] {
            assert_eq!(read(bytes), OldRaw::default(), "{bytes:?}");
        }
        // A heap that contains itself.
        let mut heap = b"II\x0e\0\0\0HEAPCCDR\x01\0\x0a\x30\x10\0\0\0\0\0\0\0\0\0\0\0".to_vec();
        heap.truncate(30);
        assert_eq!(read(&heap).size, (0, 0));
    }
}
