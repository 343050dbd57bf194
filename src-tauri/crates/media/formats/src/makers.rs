//! Tells from the names in a file's EXIF what has made it: a scanner, or a program that edits pictures.

use kinfolio_metadata::Metadata;

/// The name of a scanner, of a printer that scans, or of a scanning program has a word that begins with one of these.
/// Names that contain "scan" are recognised without this list. All lists here are in lower case.
const SCANNER_PREFIXES: &str = "perfection, fastfoto, opticfilm, plustek, reflecta, digitdia, noritsu, frontier, \
    sp-3000, silverfast, nikon ls-, pixma, canon mg, canon mp, canon mx, canon ts, canon tr, lide, officejet, deskjet, \
    laserjet, hp envy, brother mfc, brother dcp, epson xp-, epson et-, epson wf-, epson gt-, workforce, \
    epson expression";

/// The same for programs that write their name when they save new pixels. Those that also write it along with a tag,
/// such as Picasa and digiKam, are not among them.
const EDITOR_PREFIXES: &str = "photoshop, lightroom, gimp, affinity, pixelmator, paint, corel, capture one, darktable, \
    rawtherapee, dxo, luminar, topaz, gigapixel, upscayl, remini, snapseed, photoscape, photopea, krita, imagemagick";

/// Whether a file names a scanner as its camera, or a scanning program as its software.
pub fn is_from_scanner(metadata: &Metadata) -> bool {
    let is_scanner = |name: &str| {
        let name = name.to_lowercase();
        name.contains("scan") || has_word_of(&name, SCANNER_PREFIXES)
    };
    is_scanner(&metadata.camera_name())
        || is_scanner(tag(metadata, "Software")) && metadata.position.is_none()
}

/// Whether a file names a picture editor as its software.
pub fn is_from_editor(metadata: &Metadata) -> bool {
    has_word_of(&tag(metadata, "Software").to_lowercase(), EDITOR_PREFIXES)
}

/// The value of an EXIF tag, or an empty text.
pub fn tag<'m>(metadata: &'m Metadata, name: &str) -> &'m str {
    let found = metadata.exif.iter().find(|(tag, _)| tag == name);
    found.map_or("", |(_, value)| value)
}

fn has_word_of(name: &str, prefixes: &str) -> bool {
    prefixes.split(", ").any(|prefix| {
        name.match_indices(prefix)
            .any(|(at, _)| !name[..at].ends_with(char::is_alphabetic))
    })
}
