//! Turns the bytes of captions, sidecars and lists into text.
//!
//! The result depends only on the bytes, and not on the language of the system, because all devices must read a file
//! alike.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use quick_xml::Reader;
use quick_xml::events::Event;

/// The detector takes the domain of a web page as a hint. This one makes Windows-1252 win where a text fits several
/// Latin alphabets. Without it, `Hélène` would become `Hélčne`, and `Le château de Chambord` would count as Latvian.
/// The price is that Polish and Czech in Windows-1250 are read as Windows-1252.
const WESTERN_DOMAIN: &[u8] = b"fr";

/// Decodes a text whose format names no encoding. A byte order mark is respected and left out.
pub fn decode(bytes: &[u8]) -> Cow<'_, str> {
    guess([bytes]).decode(bytes).0
}

/// The most likely encoding of texts that were written together. One word is often too short to tell: `дача` alone
/// looks like `äà÷à`.
pub(crate) fn guess<'a>(texts: impl IntoIterator<Item = &'a [u8]>) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    // The detector takes a millisecond for 10 kB, and the markup around the words tells it nothing.
    let phrases = texts
        .into_iter()
        .flat_map(|text| text.split(|byte| b"\n\"<".contains(byte)));
    for phrase in phrases.filter(|phrase| !phrase.is_ascii()) {
        detector.feed(phrase, false);
        detector.feed(b"\n", false);
    }
    detector.guess(Some(WESTERN_DOMAIN), Utf8Detection::Allow)
}

/// Decodes an XML file.
pub(crate) fn decode_xml(bytes: &[u8]) -> Cow<'_, str> {
    let encoding = named_in_xml(bytes).unwrap_or_else(|| guess([bytes]));
    encoding.decode(bytes).0
}

/// The encoding that XML names by the width of its first character, or in its declaration. A declaration of UTF-8 says
/// no more than a missing one: it is the default, and stays in a file that an editor saves in a code page.
pub(crate) fn named_in_xml(bytes: &[u8]) -> Option<&'static Encoding> {
    match bytes {
        [0, b'<', ..] => Some(UTF_16BE),
        [b'<', 0, ..] => Some(UTF_16LE),
        _ => match Reader::from_reader(bytes.trim_ascii_start()).read_event() {
            Ok(Event::Decl(declaration)) => {
                Encoding::for_label(declaration.encoding()?.ok()?.as_bytes())
                    .filter(|encoding| encoding.output_encoding() != UTF_8)
            }
            _ => None,
        },
    }
}

#[cfg(test)]
mod tests {
    use encoding_rs::{SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};

    use super::*;

    fn check(encoding: &'static Encoding, texts: &[&str]) {
        for text in texts {
            assert_eq!(decode(&encoding.encode(text).0), *text);
            assert_eq!(decode(text.as_bytes()), *text);
        }
    }

    #[test]
    fn text_from_windows_programs_is_decoded_correctly() {
        check(WINDOWS_1252, &["Oma’s 70. – für 5 €", "Škoda „Café“"]);
        check(WINDOWS_1252, &["Müller", "Köln", "Grüße", "Öl", "Tromsø"]);
        check(WINDOWS_1252, &["café", "Fête", "Château", "Hélène", "£5"]);
        check(WINDOWS_1251, &["семья", "Море", "Бабушка на даче"]);
        check(SHIFT_JIS, &["家族", "東京", "家族と京都へ旅行しました"]);
        check(WINDOWS_1250, &["Kraków"]);
    }

    /// This is the price of [`WESTERN_DOMAIN`].
    #[test]
    fn polish_is_only_read_correctly_where_it_is_declared() {
        let (city, ..) = WINDOWS_1250.encode("Łódź");
        assert_eq!(decode(&city), "£ódŸ");
        let xml = [b"<?xml version='1.0' encoding='windows-1250'?>", &*city].concat();
        assert!(decode_xml(&xml).ends_with("Łódź"));
    }

    #[test]
    fn a_byte_order_mark_names_the_encoding() {
        assert_eq!(decode(b"\xff\xfeZ\0o\0\xeb\0"), "Zoë");
        assert_eq!(decode(b"\xfe\xff\0Z\0o\0\xeb"), "Zoë");
        assert_eq!(decode(b"\xef\xbb\xbfZo\xc3\xab"), "Zoë");
    }
}
