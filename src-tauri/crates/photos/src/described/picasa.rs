//! Reads `.picasa.ini`, in which Picasa keeps stars, people and albums of the photos in a folder, and the captions and
//! keywords of photos that are no JPEGs. It has a section for each photo, for each album, and for the names of people.
//! This module does not access the folder.

use std::collections::HashMap;
use std::sync::Arc;

use super::takeout::names;
use super::{Account, words};

/// The names that Picasa has given to this file.
pub(super) const FILES: [&str; 2] = [".picasa.ini", "Picasa.ini"];

type Section = HashMap<String, String>;

/// The details of each photo, by its normalised name. Photos without details are left out.
pub(super) fn read(bytes: &[u8]) -> HashMap<String, Arc<Account>> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let sections = sections(&words::decoded(bytes, false));
    let photos = sections.iter().map(|(name, photo)| {
        let account = account(photo, &sections);
        (names::folded(name), Arc::new(account))
    });
    photos
        .filter(|(_, account)| **account != Account::default())
        .collect()
}

fn sections(text: &str) -> HashMap<String, Section> {
    let mut sections: HashMap<String, Section> = HashMap::new();
    let mut current = None;
    for line in text.lines().map(str::trim) {
        if let Some(name) = line
            .strip_prefix('[')
            .and_then(|rest| rest.strip_suffix(']'))
        {
            current = Some(sections.entry(name.to_owned()).or_default());
        } else if let (Some(section), Some((key, value))) = (&mut current, line.split_once('=')) {
            section.insert(key.to_lowercase(), value.to_owned());
        }
    }
    sections
}

fn account(photo: &Section, sections: &HashMap<String, Section>) -> Account {
    let text = |key: &str| photo.get(key).map(String::as_str);
    let keywords = text("keywords").unwrap_or_default().split(',');
    let keywords = keywords.filter_map(words::keyword);
    let albums = text("albums").unwrap_or_default().split(',');
    let albums = albums.filter_map(|id| {
        let album = sections.get(&format!(".album:{}", id.trim()))?;
        words::name(album.get("name")?)
    });
    // `rect64(3f845bcb59418507),8e62398ebda8c1a5;…` has a place and a person. The names of people are written as
    // `8e62398ebda8c1a5=Anna;;`.
    let contacts = sections.get("Contacts2");
    let faces = text("faces").unwrap_or_default().split(';');
    let people = faces.filter_map(|face| {
        let name = contacts?.get(&face.split_once(',')?.1.trim().to_lowercase())?;
        words::name(name.split(';').next()?)
    });
    Account {
        keywords: words::distinct(keywords.collect()),
        albums: words::distinct(albums.collect()),
        people: words::distinct(people.collect()),
        caption: text("caption").and_then(words::caption),
        favorite: text("star").is_some_and(|star| star.eq_ignore_ascii_case("yes")),
        ..Account::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_photo_has_its_section() {
        let notes = read(
            "\u{feff}[Picasa]\r\nname=Summer\r\n[Contacts2]\r\n8E62=Anna;;\r\nd04a=J\u{fc}rgen;j@example.org;\r\n\
            [.album:1f]\r\nname=Best of\r\ntoken=1f\r\n\
            [IMG_1.JPG]\r\nstar=yes\r\ncaption=at the pier = here\r\nkeywords=sea,sun, \r\nalbums=1f,2f\r\n\
            faces=rect64(3f84),8e62;rect64(9eb1),d04a;rect64(1),ffffffffffffffff;\r\n[b.jpg]\r\nbackuphash=1\r\n"
                .as_bytes(),
        );
        let names = |list: &[&str]| list.iter().map(|&name| name.to_owned()).collect();
        let expect = Account {
            keywords: names(&["sea", "sun"]),
            albums: names(&["Best of"]),
            people: names(&["Anna", "Jürgen"]),
            caption: Some("at the pier = here".to_owned()),
            favorite: true,
            ..Account::default()
        };
        assert_eq!(
            notes,
            HashMap::from([("img_1.jpg".to_owned(), Arc::new(expect))])
        );
    }

    #[test]
    fn unrelated_text_yields_no_notes() {
        for text in [
            "",
            "[",
            "star=yes",
            "[a.jpg]\nstar",
            "[a.jpg]\nstar=no\ncaption= \n",
            "\0\u{1}",
        ] {
            assert!(read(text.as_bytes()).is_empty(), "{text:?}");
        }
    }
}
