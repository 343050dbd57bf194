//! Draws a file that has a record already, and tells which previews of earlier versions need that.

use kinfolio_formats::containers::tiff;
use kinfolio_messages::Message;
use kinfolio_pixels::preview::{self, Rendered};
use kinfolio_pixels::source::Source;
use memchr::memmem;

use crate::metadata::{classify, movie};

/// Makes only the previews, for a file that already has a record with this orientation.
pub(crate) fn previews_again(
    mut source: Source,
    orientation: u8,
    renderer: &preview::Renderer,
) -> Rendered {
    let sniffed = classify(&mut source, &mut Vec::new());
    let duration_ms = movie(&source, sniffed.format).and_then(|movie| movie.duration_ms);
    renderer.render(&mut source, sniffed, orientation, duration_ms)
}

/// Draws a picture for zooming, as JPEG.
pub(crate) fn whole_picture(
    mut source: Source,
    how: preview::Rendering,
    renderer: &preview::Renderer,
) -> Result<Vec<u8>, Message> {
    let sniffed = classify(&mut source, &mut Vec::new());
    renderer.whole(&mut source, sniffed, how)
}

/// Whether a file has a larger picture than the one that versions before bbfd3aa drew.
pub(crate) fn has_better_picture(mime: &str, source: &mut Source) -> bool {
    let mut bytes = || source.load().ok().flatten();
    match mime {
        "image/tiff" => bytes().is_some_and(|bytes| preview::begins_with_small_copy(&bytes)),
        "image/x-adobe-dng" => bytes().is_some_and(|bytes| !tiff::survey(&bytes).jxls.is_empty()),
        _ => false,
    }
}

/// Whether a preview of this revision shows a file of this type smaller, in other colours, or turned otherwise.
pub(crate) fn is_drawn_differently(revision: u8, mime: &str, source: &mut Source) -> bool {
    match mime {
        "image/png"
            if source
                .head()
                .is_ok_and(|head| preview::has_code_points(&head)) =>
        {
            true
        }
        _ if revision > 2 => false,
        _ if has_better_picture(mime, source) => true,
        _ if revision > 1 => false,
        "image/avif" => true,
        // The first one took Adobe RGB without a profile for sRGB, and so every profile that names sRGB, such as
        // "Display P3 Gamut with sRGB Transfer".
        "image/jpeg" | "image/png" | "image/webp" => source.head().is_ok_and(|head| {
            let names = |name: &[u8]| memmem::find(&head, name).is_some();
            preview::is_adobe_rgb(&head)
                || (names(b"sRGB") && names(b"P3"))
                || (names(b"s\0R\0G\0B") && names(b"P\x003"))
        }),
        _ => false,
    }
}
