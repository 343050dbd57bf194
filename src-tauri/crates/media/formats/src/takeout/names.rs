//! The names that Google Takeout gives to the JSON files of photos. This module does not access files.
//!
//! `IMG.jpg` has `IMG.jpg.json`, and since 2024 `IMG.jpg.supplemental-metadata.json`. The part before `.json` has at
//! most 46 characters; the rest is cut off, even from the photo's own name. For `IMG(1).jpg`, the number is at the
//! end of the JSON's name. Edited photos have no JSON of their own. Photos that had no extension in Google Photos get
//! one in the Takeout, but their JSON does not. Names are compared in normalised form ([`folded`]).

use std::collections::BTreeSet;

use unicode_normalization::UnicodeNormalization;

use crate::variants::EDITED;

/// Maximum number of characters before `.json`.
const CHARS_MAX: usize = 46;
const SUPPLEMENT: &str = ".supplemental-metadata";
/// Photos whose names have this many UTF-16 units before the extension and the number may be cut. The limit is 47, or
/// one less for an extension of four letters.
const CUT_STEM_MIN: usize = 46;

/// Suffixes of the pictures that Google Photos makes of a photo by itself.
const CREATED: [&str; 3] = ["-effects", "-smile", "-mix"];

/// The words in the names of year folders: `Photos from 2019`, `Fotos von 2019`.
const PICTURES: [&str; 22] = [
    "photos",
    "photo",
    "fotos",
    "foto",
    "foto's",
    "foto’s",
    "fotografie",
    "fotografii",
    "fotografije",
    "fotografías",
    "fotografias",
    "zdjęcia",
    "bilder",
    "billeder",
    "bilete",
    "foton",
    "kuvat",
    "valokuvat",
    "fényképek",
    "fotky",
    "фото",
    "фотографии",
];
const FROM: [&str; 30] = [
    "from", "von", "aus", "de", "del", "de l'any", "da", "dal", "di", "do", "du", "des", "van",
    "uit", "z", "ze", "za", "fra", "från", "av", "vuodelta", "din", "iz", "od", "с", "за", "от",
    "roku", "año", "g.",
];

/// Normalises a name for comparison: to lower case and one Unicode normal form, because archives use different ones.
pub fn folded(name: &str) -> String {
    name.nfc().collect::<String>().to_lowercase()
}

/// Possible names of a photo's JSON without `.json`, most likely first. `photo` is the photo's normalised name.
pub fn candidates(photo: &str) -> Vec<String> {
    let mut all = Vec::new();
    spelled(photo, "", &mut all);
    let (stem, extension) = split(photo);
    let (plain, number) = numbered(stem).unwrap_or((stem, ""));
    if !number.is_empty() {
        spelled(&format!("{plain}{extension}"), number, &mut all);
    }
    let originals = originals(plain);
    for original in &originals {
        spelled(&format!("{original}{extension}"), number, &mut all);
    }
    if !number.is_empty() {
        // If two photos have the same name after cutting, the JSON of the second is sometimes missing.
        let photo = format!("{plain}{extension}");
        let cut = cut_units(&photo, CHARS_MAX);
        all.extend((cut.len() < photo.len()).then(|| cut.to_owned()));
        // The number of an edited photo can be its own.
        for original in &originals {
            spelled(&format!("{original}{extension}"), "", &mut all);
        }
    }
    if !extension.is_empty() {
        spelled(stem, "", &mut all);
        for plain in originals.into_iter().chain([plain]) {
            spelled(plain, number, &mut all);
        }
    }
    all
}

/// The stems that an edited photo can have had before, the longest suffix removed first. Suffixes are cut together with
/// long names.
fn originals(stem: &str) -> Vec<&str> {
    if let Some(original) = EDITED
        .iter()
        .chain(&CREATED)
        .find_map(|edited| stem.strip_suffix(edited))
    {
        return vec![original];
    }
    if stem.encode_utf16().count() < CUT_STEM_MIN {
        return Vec::new();
    }
    let cut = move |edited: &'static str| {
        let ends = edited.char_indices().skip(1).map(|(end, _)| end);
        ends.filter_map(move |end| stem.strip_suffix(&edited[..end]))
    };
    let all: BTreeSet<_> = EDITED.into_iter().chain(CREATED).flat_map(cut).collect();
    // All of them begin the same, so this order is by length.
    all.into_iter().filter(|one| !one.is_empty()).collect()
}

/// All variants of `photo`, with its number at the end.
fn spelled(photo: &str, number: &str, all: &mut Vec<String>) {
    all.push(format!("{photo}{number}"));
    let ends = (1..=SUPPLEMENT.len()).rev();
    all.extend(ends.map(|end| format!("{photo}{}{number}", &SUPPLEMENT[..end])));
    let whole = format!("{photo}{SUPPLEMENT}");
    // Takeout has changed whether the number is included in the limit, and how it counts characters.
    let cuts: BTreeSet<&str> = [CHARS_MAX, CHARS_MAX.saturating_sub(number.len())]
        .into_iter()
        .flat_map(|limit| [cut_chars(&whole, limit), cut_units(&whole, limit)])
        .filter(|cut| cut.len() < whole.len())
        .collect();
    all.extend(cuts.into_iter().rev().map(|cut| format!("{cut}{number}")));
}

fn cut_chars(text: &str, limit: usize) -> &str {
    let end = text.char_indices().nth(limit).map(|(at, _)| at);
    &text[..end.unwrap_or(text.len())]
}

/// Cuts a text to a number of UTF-16 units.
fn cut_units(text: &str, limit: usize) -> &str {
    let mut units = 0;
    let end = text.char_indices().find(|(_, c)| {
        units += c.len_utf16();
        units > limit
    });
    &text[..end.map_or(text.len(), |(at, _)| at)]
}

/// Splits a name into stem and extension, which includes the dot.
pub fn split(name: &str) -> (&str, &str) {
    match name.rfind('.') {
        Some(at) if at > 0 => name.split_at(at),
        _ => (name, ""),
    }
}

/// Splits `IMG(1)` into `IMG` and `(1)`.
pub fn numbered(stem: &str) -> Option<(&str, &str)> {
    let at = stem.rfind('(')?;
    let (plain, number) = stem.split_at(at);
    let digits = number.strip_prefix('(')?.strip_suffix(')')?;
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    (is_number && !plain.is_empty()).then_some((plain, number))
}

/// Whether Takeout uses this name for an album's JSON (normalised, without `.json`).
pub fn is_album(json: &str) -> bool {
    let plain = numbered(json).map_or(json, |(plain, _)| plain);
    kinfolio_metadata::ALBUM_JSONS.contains(&plain)
}

/// Whether a folder is for a year: Takeout creates these automatically, so they are not albums. `Summer 2019` is an
/// album, because a user named it.
pub fn is_year(folder: &str) -> bool {
    let folder = folded(folder);
    let is_year = |word: &str| {
        word.len() == 4
            && (word.starts_with("19") || word.starts_with("20"))
            && word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let words: Vec<&str> = folder.split([' ', '\u{a0}', '_']).collect();
    if let [picture, from @ .., year] = words.as_slice()
        && is_year(year)
        && PICTURES.contains(picture)
    {
        return from.iter().all(|word| FROM.contains(word));
    }
    // `2019年の写真`, `2019 年的照片`, `2019년의 사진`.
    let behind = folder.get(4..).unwrap_or_default();
    folder.get(..4).is_some_and(is_year)
        && behind.trim_start().starts_with(['年', '년'])
        && ["写真", "照片", "相片", "사진"]
            .iter()
            .any(|picture| behind.ends_with(picture))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_json_of_a_photo_is_found_by_its_name() {
        fn check(photo: &str, json: &str) {
            assert!(json.len() - ".json".len() <= 46 + 3, "{json}");
            let json = folded(json);
            let found = candidates(&folded(photo));
            assert!(
                found.contains(&json[..json.len() - 5].to_owned()),
                "{photo} {json}: {found:?}"
            );
        }
        check("IMG.jpg", "IMG.jpg.json");
        check("IMG.jpg", "IMG.jpg.supplemental-metadata.json");
        check("IMG.JPG", "IMG.jpg.supplemental-me.json");
        check("IMG.jpg", "IMG.jpg.supp.json");
        check("IMG.jpg", "IMG.jpg..json");
        check("IMG(1).jpg", "IMG.jpg(1).json");
        check("IMG(1).jpg", "IMG(1).jpg.json");
        check("IMG(12).jpg", "IMG.jpg.supplemental-metadata(12).json");
        check("IMG-edited.jpg", "IMG.jpg.supplemental-metadata.json");
        check("IMG-edited(1).jpg", "IMG.jpg(1).json");
        check("IMG-bearbeitet.jpg", "IMG.jpg.json");
        check("IMG-modifie\u{301}.jpg", "IMG.jpg.json");
        check("IMG-edited(1).jpg", "IMG.jpg.supplemental-metadata.json");
        check("2013 at home.jpg", "2013 at home.json");
        check(
            "2013 at home.jpg",
            "2013 at home.supplemental-metadata.json",
        );
        check(
            "2013 at home(1).jpg",
            "2013 at home.supplemental-metadata(1).json",
        );
        check("2013 at home-edited.jpg", "2013 at home.json");
        check(
            "PXL_20240101_120000000.PORTRAIT.ORIGINAL.jpg",
            "PXL_20240101_120000000.PORTRAIT.ORIGINAL.jpg.s.json",
        );
        // Names of photos have at most 47 characters before the extension.
        check(
            "original_1d4caa6f-16c6-4c3d-901b-9387de10e528_P.jpg",
            "original_1d4caa6f-16c6-4c3d-901b-9387de10e528_.json",
        );
        check(
            "original_1d4caa6f-16c6-4c3d-901b-9387de10e528_P(1).jpg",
            "original_1d4caa6f-16c6-4c3d-901b-9387de10e528_(1).json",
        );
        check(
            "original_1d4caa6f-16c6-4c3d-901b-9387de10e528_P(1).jpg",
            "original_1d4caa6f-16c6-4c3d-901b-9387de10e528_.json",
        );
        let long = "0123456789012345678901234567890123456789abcd";
        check(&format!("{long}.jpg"), &format!("{long}.j.json"));
        check(&format!("{long}(3).jpg"), &format!("{long}.j(3).json"));
        // Characters are counted in UTF-16 units.
        let suns = "🌞".repeat(23);
        assert!(candidates(&format!("{suns}🌞.jpg")).contains(&suns));
    }

    #[test]
    fn the_suffix_of_an_edited_photo_is_cut_with_its_name() {
        for edited in EDITED {
            let edited = folded(edited);
            for kept in edited.char_indices().skip(1).map(|(end, _)| end) {
                let kept = &edited[..kept];
                let stem = "x".repeat(47 - kept.encode_utf16().count());
                let json = cut_units(&format!("{stem}.jpg{SUPPLEMENT}"), CHARS_MAX).to_owned();
                for number in ["", "(1)"] {
                    let photo = format!("{stem}{kept}{number}.jpg");
                    assert!(candidates(&photo).contains(&json), "{photo} {json}");
                }
            }
        }
    }

    #[test]
    fn the_json_of_another_photo_is_not_matched() {
        fn check(photo: &str, json: &str) {
            let found = candidates(photo);
            assert!(!found.iter().any(|name| name == json), "{photo} {json}");
        }
        check("img(1).jpg", "img.jpg");
        check("img.jpg", "img.jpg(1)");
        check("img(1).jpg", "img");
        check("img-ed.jpg", "img.jpg");
        check("img_1.jpg", "img_10.jpg");
        check("img-x.jpg", "img.jpg");
        check("(1).jpg", ".jpg(1)");
    }

    #[test]
    fn year_folders_are_not_albums() {
        for folder in [
            "Photos from 2019",
            "Fotos von 2019",
            "Photos de 1998",
            "Zdjęcia z 2019",
            "Foto's uit 2019",
            "Foto dal 2019",
            "2019年の写真",
            "Fotos de 2019",
        ] {
            assert!(is_year(folder), "{folder}");
        }
        for folder in [
            "Summer 2019",
            "2019",
            "Photos",
            "Photos de Paris 2019",
            "Photos from 20199",
            "",
            "Über",
        ] {
            assert!(!is_year(folder), "{folder}");
        }
        for name in ["metadata", "metadaten", "métadonnées", "metadata(1)"] {
            assert!(is_album(name), "{name}");
        }
        assert!(!is_album("img.jpg"));
    }
}
