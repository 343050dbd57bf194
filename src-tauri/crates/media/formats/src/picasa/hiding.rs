//! Reads which photos Picasa has hidden. This does not need the other details, so it also works for a file that has too
//! many of them.

use std::collections::HashSet;

use super::lines;
use crate::takeout::names::folded;
use crate::text;

/// How the word "hidden" begins in the languages of Picasa.
///
/// Picasa hides a folder by moving it into the collection "Hidden Folders", and records only the name of that
/// collection. People make and name collections themselves, so nothing but the name tells a hidden folder from others.
#[rustfmt::skip]
const HIDDEN: [&str; 40] = [
    "hidden", "ausgeblendet", "versteckt", "verborgen", "masqué", "caché", "ocult", "amaga", "nascost", "ascuns",
    "dold", "skjult", "piilo", "rejtett", "gizli", "ukryt", "skryt", "skriv", "skrit", "slēpt", "paslėpt",
    "скрыт", "скрит", "скрив", "сакрив", "прихован", "κρυφ", "מוסתר", "مخفي", "छिप", "छुप", "ซ่อน", "ẩn",
    "tersembunyi", "nakatago", "隐藏", "隱藏", "非表示", "隠し", "숨",
];

/// The hidden photos of one folder.
#[derive(Debug, Default)]
pub struct Hiding {
    is_folder_hidden: bool,
    /// The normalised names of the photos that are hidden one by one.
    photos: HashSet<String>,
    /// The [`outline`]s of the hidden names that are in a code page of Windows. The file does not say in which, and
    /// a wrong guess must not show `Фото.jpg`. So all names that it could stand for are hidden.
    outlines: HashSet<String>,
}

impl Hiding {
    /// Adds the marks in one of [`FILES`](super::FILES).
    pub fn add(&mut self, bytes: &[u8]) {
        let text = text::decode(bytes);
        let is_in_code_page = kinfolio_common::text::decode(bytes).is_err();
        let mut section = "";
        for line in lines(&text) {
            if let Some(name) = line
                .strip_prefix('[')
                .and_then(|rest| rest.strip_suffix(']'))
            {
                section = name;
            } else if let Some((key, value)) = line.split_once('=')
                && key.trim().eq_ignore_ascii_case("hidden")
                && value.trim().eq_ignore_ascii_case("yes")
            {
                self.photos.insert(folded(section));
                if !section.is_ascii() && is_in_code_page {
                    self.outlines.insert(outline(section));
                }
            }
        }
        // One stray byte in a caption makes the whole file look like a code page, which must not show the folder. So
        // each line is also decoded by itself.
        let mut alone = bytes.split(|byte| b"\r\n".contains(byte)).map(text::decode);
        self.is_folder_hidden |=
            lines(&text).any(hides_folder) || alone.any(|line| hides_folder(&line));
    }

    /// Whether the file with this name is hidden, by itself or with its folder.
    pub fn hides(&self, name: &str) -> bool {
        self.is_folder_hidden
            || !self.photos.is_empty() && self.photos.contains(&folded(name))
            || !name.is_ascii() && self.outlines.contains(&outline(name))
    }
}

/// Whether this line puts the folder into the collection of hidden ones.
fn hides_folder(line: &str) -> bool {
    let Some((key, value)) = line.split_once('=') else {
        return false;
    };
    let is = |name: &str| key.trim().eq_ignore_ascii_case(name);
    if !is("P2category") && !is("category") {
        return false;
    }
    let collection = folded(value);
    HIDDEN.iter().any(|word| collection.contains(word))
}

/// What every code page keeps of a name: its digits and dots. Letters do not count, because the second byte of a
/// Japanese character can look like one.
fn outline(name: &str) -> String {
    name.chars()
        .filter(|c| c.is_ascii_digit() || *c == '.')
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_in_a_code_page_is_hidden() {
        let mut hiding = Hiding::default();
        hiding.add(b"[\xd4\xee\xf2\xee 1.jpg]\r\nhidden=yes\r\n");
        let hidden = ["Фото 1.jpg", "Фото 2.jpg", "photo 1.jpg"].map(|name| hiding.hides(name));
        assert_eq!(hidden, [true, false, false]);
    }

    #[test]
    fn a_stray_byte_does_not_show_a_hidden_folder() {
        for collection in ["Dossiers masqués", "Скрытые папки", "非表示フォルダ"]
        {
            let head = format!("[Picasa]\r\nP2category={collection}\r\n");
            let mut hiding = Hiding::default();
            hiding.add(&[head.as_bytes(), b"[x.jpg]\r\ncaption=f\xeate\r\n"].concat());
            assert!(hiding.hides("a.jpg"), "{collection}");
        }
    }

    #[test]
    fn photos_and_folders_are_hidden_in_any_language() {
        for (text, expected) in [
            (
                "[A.JPG]\r\nhidden=yes\r\n[b.jpg]\r\nhidden=no",
                [true, false],
            ),
            ("[Picasa]\nP2category=Hidden Folders", [true, true]),
            ("[Picasa]\nP2category=Dossiers masqués", [true, true]),
            ("[Picasa]\ncategory=Скрытые папки", [true, true]),
            (
                "[Picasa]\nP2category=Ordner auf Datenträger",
                [false, false],
            ),
            (
                "[Picasa]\nname=Hidden valley\n[a.jpg]\ncaption=hidden=yes",
                [false, false],
            ),
        ] {
            let mut hiding = Hiding::default();
            hiding.add(text.as_bytes());
            let hidden = ["a.jpg", "b.jpg"].map(|name| hiding.hides(name));
            assert_eq!(hidden, expected, "{text}");
        }
    }
}
