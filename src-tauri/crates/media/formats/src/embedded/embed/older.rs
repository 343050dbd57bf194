//! Corrects EXIF and IPTC in a copy of a JPEG, PNG or WebP. Most programs read these before XMP.

use img_parts::ImageEXIF;
use img_parts::jpeg::{Jpeg, markers};
use img_parts::png::{Png, PngChunk};
use img_parts::riff::RiffContent;
use img_parts::webp::{self, WebP};

use super::container::{Container, jpeg_segment, lists_pictures};
use crate::containers::photoshop::{IPTC_RESOURCE, resources};
use crate::containers::{EXIF_PREFIX, chunks, jpeg};
use crate::embedded;
use crate::exif::update::{Corrections, EMPTY, corrected};
use crate::iptc;
use crate::sniff::{Format, sniff};
use crate::xmp::writer::CurrentDetails;
use crate::xmp::writer::is_same_place;

const PHOTOSHOP_PREFIX: &[u8] = b"Photoshop 3.0\0";
/// The Photoshop resource with a hash of the IPTC data.
const DIGEST_RESOURCE: u16 = 0x0425;
/// This much of a PNG's text is searched for a caption, whose own limit is far lower.
const TEXT_BYTES_MAX: usize = 128 << 10;
/// Each text is unpacked, which would take minutes for a file that has nothing else.
const TEXTS_MAX: usize = 256;
const PICTURES_MAX: usize = 16;
/// The names under which a video has its position.
const VIDEO_POSITIONS: [&[u8]; 3] = [b"\xa9xyz", b"loci", b"location.ISO6709"];

/// The corrected file, and whether the names of places in it are outdated. `None` if an old value could stay.
pub(super) fn updated(file: &[u8], now: &CurrentDetails) -> Option<(Container, bool)> {
    let mut container = Container::of(file)?;
    let format = sniff(file).format;
    let facts = &now.facts;
    let exif = crate::exif::read(file, format);
    let (said, _) = embedded::read(file, format, exif.words);
    let (caption, title) = said.texts();
    let is_gone = |old: &&String| {
        ![&facts.caption, &facts.title]
            .iter()
            .any(|now| now.as_ref() == Some(*old))
    };
    let old_caption = caption.filter(|_| caption != facts.caption.as_ref());
    let has_new_title = facts.title.is_some() || now.removed.title;
    let old_title = title.filter(is_gone).filter(|_| has_new_title);
    let outdated = Vec::from_iter(old_caption.into_iter().chain(old_title));
    let corrections = Corrections {
        taken: facts.taken.map(|taken| taken.at),
        position: (!is_same_place(exif.metadata.position, facts.position))
            .then_some(facts.position),
        title: has_new_title.then_some(facts.title.as_deref()),
        // Windows also writes the title into the fields for a caption.
        caption: (caption != facts.caption.as_ref() || old_title.is_some())
            .then_some(facts.caption.as_deref()),
        drops_headline: said.headline.iter().any(|text| outdated.contains(&text)),
    };
    let before = exif.metadata.position.or(said.position);
    let has_moved =
        now.removed.position || before.is_some() && !is_same_place(before, facts.position);
    // Some programs also write these texts into a comment of the file.
    let is_outdated = |comment: &[u8]| outdated.iter().any(|old| may_contain(comment, old));
    match &mut container {
        Container::Jpeg(jpeg) => {
            if has_moved && has_position_behind(jpeg, jpeg::scans(file)?) {
                return None;
            }
            correct_jpeg(jpeg, corrections, has_moved, is_outdated)?;
        }
        Container::Png { png, .. } => correct_png(png, corrections, is_outdated)?,
        Container::Webp(webp) => correct_webp(webp, corrections)?,
    }
    Some((container, has_moved))
}

/// Whether the caption is in the comment, in any character set. A comment does not name its own, and the caption's may
/// be guessed wrongly, so `Jürgen` is looked for as `Jrgen`.
fn may_contain(comment: &[u8], caption: &str) -> bool {
    let ascii_of = |text: &[u8]| Vec::from_iter(text.iter().copied().filter(u8::is_ascii_graphic));
    let has_its_ascii = (caption.is_ascii() || !comment.is_ascii())
        && memchr::memmem::find(&ascii_of(comment), &ascii_of(caption.as_bytes())).is_some();
    // In Shift JIS, the second byte of a character can look like ASCII.
    has_its_ascii || crate::text::decode(comment).contains(caption)
}

fn correct_jpeg(
    jpeg: &mut Jpeg,
    corrections: Corrections<'_>,
    has_moved: bool,
    is_outdated: impl Fn(&[u8]) -> bool,
) -> Option<()> {
    let mut head = Vec::new();
    let mut others = Vec::new();
    let mut photoshop = Vec::new();
    let mut exif = None;
    let mut is_fixed = false;
    for segment in jpeg.segments() {
        is_fixed |= lists_pictures(segment);
        let body = segment.contents();
        match (
            segment.marker(),
            body.strip_prefix(EXIF_PREFIX),
            body.strip_prefix(PHOTOSHOP_PREFIX),
        ) {
            (markers::APP1, Some(_), _) if exif.is_some() => return None,
            (markers::APP1, Some(block), _) => exif = Some(block),
            (markers::APP13, _, Some(part)) => photoshop.extend(part),
            (markers::COM, ..) if is_outdated(body) => {}
            (markers::APP0, ..) if !is_fixed => {
                head.push(segment.clone());
                continue;
            }
            _ => {
                others.push(segment.clone());
                continue;
            }
        }
        if is_fixed {
            others.push(jpeg_segment(markers::COM, vec![0; body.len()])?);
        }
    }
    let exif = corrected(exif.unwrap_or(EMPTY), corrections)?;
    if exif != EMPTY {
        head.push(jpeg_segment(markers::APP1, [EXIF_PREFIX, &exif].concat())?);
    }
    let corrections = Corrections {
        position: has_moved.then_some(None),
        ..corrections
    };
    for part in of_photoshop(&photoshop, corrections).chunks(65_000) {
        head.push(jpeg_segment(
            markers::APP13,
            [PHOTOSHOP_PREFIX, part].concat(),
        )?);
    }
    head.append(&mut others);
    *jpeg.segments_mut() = head;
    Some(())
}

/// Whether a further picture or a video names a position. They have their own metadata, which cannot grow.
fn has_position_behind(jpeg: &Jpeg, picture_and_rest: &[u8]) -> bool {
    let has_position = |at: usize| {
        let exif = crate::exif::read(&picture_and_rest[at..], Format::Jpeg);
        exif.metadata.position.is_some()
    };
    let starts = memchr::memmem::find_iter(picture_and_rest, b"\xff\xd8\xff");
    jpeg.segments().iter().any(lists_pictures) && starts.take(PICTURES_MAX).any(has_position)
        || has_video_with_position(picture_and_rest)
}

/// Whether the video that a motion photo has behind its picture names a position.
fn has_video_with_position(picture_and_rest: &[u8]) -> bool {
    let find = memchr::memmem::find;
    find(picture_and_rest, b"ftyp").is_some_and(|start| {
        let has = |name: &&[u8]| find(&picture_and_rest[start..], name).is_some();
        VIDEO_POSITIONS.iter().any(has)
    })
}

fn of_photoshop(bytes: &[u8], corrections: Corrections<'_>) -> Vec<u8> {
    let mut new = Vec::new();
    for resource in resources(bytes) {
        match resource.number {
            DIGEST_RESOURCE => {}
            IPTC_RESOURCE => {
                let sets = iptc::corrected(resource.body, corrections);
                new.extend(
                    [
                        &resource.whole[..6],
                        &[0, 0],
                        &(sets.len() as u32).to_be_bytes(),
                        &sets,
                    ]
                    .concat(),
                );
                new.resize(new.len().next_multiple_of(2), 0);
            }
            _ => new.extend(resource.whole),
        }
    }
    new
}

fn correct_png(
    png: &mut Png,
    corrections: Corrections<'_>,
    is_outdated: impl Fn(&[u8]) -> bool,
) -> Option<()> {
    // ImageMagick keeps EXIF and IPTC in texts.
    let is_profile = |chunk: &PngChunk| chunk.contents().starts_with(b"Raw profile type ");
    let texts = png
        .chunks()
        .iter()
        .filter(|chunk| chunk.kind().ends_with(b"Xt"));
    if png.chunks().iter().any(is_profile) || texts.count() > TEXTS_MAX {
        return None;
    }
    let old = png.exif();
    let exif = of_chunk(old.as_deref().unwrap_or(EMPTY), corrections)?;
    png.chunks_mut().retain(|chunk| {
        let body = chunk.contents();
        let is_text = chunk.kind().ends_with(b"Xt") && !body.starts_with(b"XML:com.adobe.xmp");
        let text = || chunks::png_text(chunk.kind(), body, TEXT_BYTES_MAX);
        !(is_text && (body.starts_with(b"exif:") || is_outdated(text().as_deref().unwrap_or(body))))
    });
    png.set_exif((exif != EMPTY).then(|| exif.into()));
    Some(())
}

/// The chunk stays in its place, and a file without EXIF gets none.
fn correct_webp(webp: &mut WebP, corrections: Corrections<'_>) -> Option<()> {
    for chunk in webp.chunks_mut() {
        if chunk.id() == webp::CHUNK_EXIF {
            let exif = of_chunk(chunk.content().data()?, corrections)?;
            *chunk.content_mut() = RiffContent::Data(exif.into());
        }
    }
    Some(())
}

fn of_chunk(body: &[u8], corrections: Corrections<'_>) -> Option<Vec<u8>> {
    corrected(body.strip_prefix(EXIF_PREFIX).unwrap_or(body), corrections)
}
