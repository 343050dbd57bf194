//! Reads and corrects IPTC-IIM data: keywords and captions of older programs, news agencies and scanners.
//!
//! Source: IPTC-NAA Information Interchange Model 4.2. This module does not know where the data is in a file.

use std::ops::RangeInclusive;

use encoding_rs::{Encoding, UTF_8};
use kinfolio_common::limits::FILE_LABELS_MAX;

use crate::details::{Account, words};
use crate::exif::update::Corrections;
use crate::{taken, text};

/// Record 2 describes the image; record 1 contains the character set.
const CHARSET: (u8, u8) = (1, 90);
const TITLE: (u8, u8) = (2, 5);
const KEYWORD: (u8, u8) = (2, 25);
const HEADLINE: (u8, u8) = (2, 105);
const CAPTION: (u8, u8) = (2, 120);
/// The spot, the city, the region and the country.
const PLACE: [(u8, u8); 4] = [(2, 92), (2, 90), (2, 95), (2, 101)];
/// Date and time, each in its own data set: when the image was created, and when it was digitised.
const CREATED: [(u8, u8); 2] = [(2, 55), (2, 60)];
const DIGITISED: [(u8, u8); 2] = [(2, 62), (2, 63)];
/// The data sets that are text.
const TEXTS: RangeInclusive<(u8, u8)> = (2, 3)..=(2, 122);
/// The most bytes that the standard allows in its various texts.
const LENGTH_LIMITS: [usize; 5] = [32, 64, 128, 256, 2000];
/// Maximum number of data sets that are read.
const SETS_MAX: usize = 4096;

/// Reads the data sets up to the first damaged one.
pub(crate) fn read(bytes: &[u8]) -> Account {
    let sets = data_sets(bytes);
    let of = |name: (u8, u8)| {
        sets.iter()
            .filter(move |set| set.0 == name)
            .map(|set| set.1)
    };
    let encoding = encoding(&sets, describes_photo);
    let text = |bytes| encoding.decode(bytes).0;
    let caption = |name| of(name).find_map(|bytes| words::caption(&text(bytes)));
    let keywords = of(KEYWORD)
        .take(FILE_LABELS_MAX)
        .filter_map(|bytes| words::keyword(&text(bytes)));
    let date = |[date, time]: [(u8, u8); 2]| {
        let time = of(time).next().map(text);
        taken::from_iptc(&text(of(date).next()?), time.as_deref())
    };
    Account {
        original: date(CREATED),
        created: date(DIGITISED),
        keywords: words::distinct(keywords.collect()),
        caption: caption(CAPTION),
        title: caption(TITLE),
        headline: caption(HEADLINE),
        typed_place: words::place(PLACE.map(caption)),
        ..Account::default()
    }
}

/// The data sets with these corrections, in UTF-8. A corrected position removes the names of places.
pub(crate) fn corrected(bytes: &[u8], corrections: Corrections<'_>) -> Vec<u8> {
    let sets = data_sets(bytes);
    let of_description = encoding(&sets, describes_photo);
    let of_others = encoding(&sets, |name| {
        TEXTS.contains(&name) && !describes_photo(name)
    });
    let in_utf8 = |encoding: &'static Encoding, text| encoding.decode(text).0.as_bytes().to_vec();
    let kept = sets.into_iter().filter_map(|(name, value)| match name {
        CHARSET => None,
        CAPTION if corrections.caption.is_some() => None,
        TITLE if corrections.title.is_some() => None,
        HEADLINE if corrections.drops_headline => None,
        (2, 26 | 27 | 90 | 92 | 95 | 100 | 101) if corrections.position.is_some() => None,
        _ if CREATED.contains(&name) && corrections.taken.is_some() => None,
        _ if describes_photo(name) => Some((name, in_utf8(of_description, value))),
        _ if TEXTS.contains(&name) => Some((name, in_utf8(of_others, value))),
        _ => Some((name, value.to_vec())),
    });
    let mut sets: Vec<_> = kept.chain([(CHARSET, b"\x1b%G".to_vec())]).collect();
    for (name, text) in [(TITLE, corrections.title), (CAPTION, corrections.caption)] {
        sets.extend(text.flatten().map(|text| (name, text.into())));
    }
    if let Some(taken) = corrections.taken {
        let text = kinfolio_metadata::WallTime {
            wall_ms: taken.wall_ms.div_euclid(1000) * 1000,
            ..taken
        }
        .known_part();
        let (date, time) = text.split_once('T').unwrap_or((&text, ""));
        // Zeros stand for an unknown month or day.
        sets.push((CREATED[0], format!("{:0<8}", date.replace('-', "")).into()));
        sets.extend((!time.is_empty()).then(|| {
            (
                CREATED[1],
                time.trim_end_matches("-00:00").replace(':', "").into(),
            )
        }));
    }
    sets.sort_by_key(|set| set.0);
    let written = sets.into_iter().filter_map(|((record, number), value)| {
        let length = i16::try_from(value.len()).ok()?.to_be_bytes();
        Some([&[0x1C, record, number], &length[..], &value].concat())
    });
    written.flatten().collect()
}

/// Whether people type this data set for each photo. Others, such as a copyright with `©`, often come from another
/// program with another encoding.
fn describes_photo(name: (u8, u8)) -> bool {
    [TITLE, HEADLINE, KEYWORD, CAPTION].contains(&name) || PLACE.contains(&name)
}

/// The encoding of the chosen texts. `ESC % G` declares UTF-8, but most programs declare nothing.
///
/// The texts in EXIF are no evidence, because ExifTool writes UTF-8 there and Windows-1252 here.
fn encoding(sets: &[((u8, u8), &[u8])], is_chosen: fn((u8, u8)) -> bool) -> &'static Encoding {
    if sets.contains(&(CHARSET, b"\x1b%G")) {
        return UTF_8;
    }
    let texts = sets.iter().filter(|(name, _)| is_chosen(*name));
    text::guess(texts.map(|(_, text)| whole_words(text)))
}

/// Programs cut a text at the limit of its data set, even within a letter. Half a letter at the end of a long Russian
/// keyword would count against UTF-8, and garble the caption too.
fn whole_words(text: &[u8]) -> &[u8] {
    if !LENGTH_LIMITS.contains(&text.len()) {
        return text;
    }
    &text[..text.iter().rposition(u8::is_ascii).unwrap_or(0)]
}

/// The number and content of each data set.
fn data_sets(mut bytes: &[u8]) -> Vec<((u8, u8), &[u8])> {
    let mut sets = Vec::new();
    while let [0x1C, record, number, high, low, rest @ ..] = bytes {
        let length = usize::from(*high) << 8 | usize::from(*low);
        // Extended data sets, with a longer length field, are not relevant here.
        let Some((set, rest)) = rest.split_at_checked(length).filter(|_| length < 0x8000) else {
            break;
        };
        if sets.len() >= SETS_MAX {
            break;
        }
        sets.push(((*record, *number), set));
        bytes = rest;
    }
    sets
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(name: (u8, u8), bytes: &[u8]) -> Vec<u8> {
        let length = (bytes.len() as u16).to_be_bytes();
        [&[0x1C, name.0, name.1][..], &length, bytes].concat()
    }

    #[test]
    fn keywords_and_captions_in_their_character_set() {
        fn check(sets: &[Vec<u8>], keywords: &[&str], caption: Option<&str>) {
            let account = read(&sets.concat());
            assert_eq!(account.keywords, keywords);
            assert_eq!(account.texts().0.map(String::as_str), caption);
        }
        let utf8 = set(CHARSET, b"\x1b%G");
        let cafe = "Café".as_bytes();
        check(
            &[utf8, set(KEYWORD, cafe), set(CAPTION, b"two\r\nlines")],
            &["Café"],
            Some("two\nlines"),
        );
        check(
            &[set(KEYWORD, b"Caf\xe9"), set(TITLE, b"T")],
            &["Café"],
            Some("T"),
        );
        check(&[set(KEYWORD, cafe)], &["Café"], None);
        // Declared UTF-8 that is cut within its last letter.
        let cut = [set(CHARSET, b"\x1b%G"), set(KEYWORD, b"Gr\xc3\xbc\xc3")];
        check(&cut, &["Grü\u{fffd}"], None);
        check(&[set(TITLE, b"T"), set(CAPTION, b"C")], &[], Some("C"));
        check(&[set(CAPTION, b" \0")], &[], None);
    }

    #[test]
    fn a_copyright_in_a_code_page_leaves_the_caption_readable() {
        let sets = [
            set((2, 116), b"\xa9 Foto"),
            set(CAPTION, "Jürgen".as_bytes()),
        ];
        assert_eq!(read(&sets.concat()).caption.as_deref(), Some("Jürgen"));
    }

    #[test]
    fn a_keyword_that_is_cut_at_its_limit_leaves_the_caption_readable() {
        let keyword = "Бабушка с внуками собирает яблоки на даче";
        assert!(!keyword.is_char_boundary(64));
        let cut = set(KEYWORD, &keyword.as_bytes()[..64]);
        let account = read(&[cut, set(CAPTION, "Лето".as_bytes())].concat());
        assert_eq!(account.caption.as_deref(), Some("Лето"));
    }

    #[test]
    fn a_caption_tells_the_code_page_of_short_keywords() {
        let caption = "Бабушка с внуками собирает яблоки на даче";
        let russian = |name, text| set(name, &encoding_rs::WINDOWS_1251.encode(text).0);
        let old = [
            russian(KEYWORD, "семья"),
            russian(KEYWORD, "дача"),
            russian(CAPTION, caption),
        ]
        .concat();
        let nothing = Corrections {
            taken: None,
            position: None,
            caption: None,
            title: None,
            drops_headline: false,
        };
        for sets in [corrected(&old, nothing), old] {
            let account = read(&sets);
            assert_eq!(account.keywords, ["семья", "дача"]);
            assert_eq!(account.caption.as_deref(), Some(caption));
        }
    }

    #[test]
    fn dates_with_and_without_a_time() {
        let date = set(CREATED[0], b"19780812");
        let iso = |text| taken::from_iso(text);
        assert_eq!(read(&date).original, iso("1978-08-12"));
        let timed = [date, set(CREATED[1], b"153000+0100")].concat();
        assert_eq!(read(&timed).original, iso("1978-08-12T15:30:00+01:00"));
        let scan = set(DIGITISED[0], b"20150308");
        assert_eq!(read(&scan).created, iso("2015-03-08"));
    }

    #[test]
    fn parsing_stops_at_a_broken_data_set() {
        let whole = [set(KEYWORD, b"one"), set(KEYWORD, b"two")].concat();
        for length in 0..whole.len() {
            let keywords = read(&whole[..length]).keywords;
            assert!(keywords.len() < 2, "{length}");
        }
        assert_eq!(read(b"\x1c\x02\x19\x80\x04\0\0\0\x01x").keywords.len(), 0);
    }
}
