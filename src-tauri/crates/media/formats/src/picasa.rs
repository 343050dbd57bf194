//! Reads `.picasa.ini`, in which Picasa keeps stars, people, albums and turns of the photos in a folder, and the
//! captions and keywords of photos that are no JPEGs. It has a section for each photo, for each album, and for the
//! names of people. This module does not access the folder.

mod hiding;

use std::cell::LazyCell;
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use kinfolio_common::budget::{Budget, Excess};
use kinfolio_common::limits::{
    EXPORT_FILE_DETAILS_BYTES_MAX, EXPORT_PARSING_BYTES_MAX, FILE_LABELS_MAX,
};
use kinfolio_metadata::Adjustments;
use quick_xml::events::Event;

use crate::details::{Account, words};
use crate::takeout::names;
use crate::text;

pub use hiding::Hiding;

/// The names that Picasa has given to this file.
pub const FILES: [&str; 2] = [".picasa.ini", "Picasa.ini"];

/// Where Picasa lists all people, from a user's folder.
const CONTACTS: [&str; 3] = [
    "AppData/Local/Google/Picasa2/contacts/contacts.xml",
    "Local Settings/Application Data/Google/Picasa2/contacts/contacts.xml",
    "Library/Application Support/Google/Picasa3/contacts/contacts.xml",
];

/// What a parsed line takes, however short it is.
const LINE_BYTES: usize = 256;

/// The names of people by their ids.
pub type Contacts = HashMap<String, String>;
type Section = HashMap<String, String>;

/// The details of each photo, by its normalised name. Photos without details are left out. `elsewhere` is asked for
/// people that the file itself does not name. `None` if they take too much memory: a short id can stand for a long
/// name.
pub fn read(
    bytes: &[u8],
    elsewhere: impl FnOnce() -> Contacts,
) -> Option<HashMap<String, Arc<Account>>> {
    let text = text::decode(bytes);
    let sections = sections(&text).ok()?;
    let own = contacts(bytes);
    let elsewhere = LazyCell::new(elsewhere);
    let person = |id: &str| own.get(id).or_else(|| (*elsewhere).get(id)).cloned();
    let mut photos = HashMap::new();
    let budget = Budget::of_bytes(EXPORT_FILE_DETAILS_BYTES_MAX);
    for (name, photo) in &sections {
        let account = account(photo, &sections, person);
        if account != Account::default() {
            let labels = [&account.keywords, &account.albums, &account.people];
            let labels = labels.into_iter().flatten();
            let bytes: usize = labels.map(|label| size_of::<String>() + label.len()).sum();
            budget
                .take_entry((size_of::<Account>() + bytes) as u64)
                .ok()?;
            photos.insert(names::folded(name), Arc::new(account));
        }
    }
    Some(photos)
}

/// Where that list may be, from a folder above the photos. People copy any part of its path.
pub fn contact_files() -> BTreeSet<&'static str> {
    let shorter = |path: &&'static str| path.split_once('/').map(|(_, rest)| rest);
    let endings = |path| std::iter::successors(Some(path), shorter);
    CONTACTS.into_iter().flat_map(endings).collect()
}

/// The people in one of [`FILES`], as `8e62398ebda8c1a5=Anna;;`, or in one of [`CONTACTS`].
pub fn contacts(bytes: &[u8]) -> Contacts {
    let text = text::decode(bytes);
    let sections = sections(&text).ok();
    let mut named = sections
        .and_then(|mut all| all.remove("Contacts2"))
        .unwrap_or_default();
    named
        .values_mut()
        .for_each(|name| name.truncate(name.find(';').unwrap_or(name.len())));
    let mut xml = quick_xml::Reader::from_str(&text);
    while let Some(event) = xml.read_event().ok().filter(|event| *event != Event::Eof) {
        if let Event::Empty(element) | Event::Start(element) = event {
            let value = |name: &str| {
                let value = element.try_get_attribute(name).ok()??.value;
                Some(
                    quick_xml::escape::unescape(&String::from_utf8_lossy(value.as_ref().as_ref()))
                        .ok()?
                        .into_owned(),
                )
            };
            named.extend(value("id").map(|id| id.to_lowercase()).zip(value("name")));
        }
    }
    named
        .into_iter()
        .filter_map(|(id, name)| Some((id, words::name(&name)?)))
        .collect()
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    let all = text.split(['\r', '\n']).map(str::trim);
    all.filter(|line| !line.is_empty())
}

fn sections(text: &str) -> Result<HashMap<String, Section>, Excess> {
    let bytes = lines(text).count() * LINE_BYTES;
    Budget::of_bytes(EXPORT_PARSING_BYTES_MAX).take_bytes(bytes as u64)?;
    let mut sections: HashMap<String, Section> = HashMap::new();
    let mut current = None;
    for line in lines(text) {
        if let Some(name) = line
            .strip_prefix('[')
            .and_then(|rest| rest.strip_suffix(']'))
        {
            current = Some(sections.entry(name.to_owned()).or_default());
        } else if let (Some(section), Some((key, value))) = (&mut current, line.split_once('=')) {
            section.insert(key.to_lowercase(), value.to_owned());
        }
    }
    Ok(sections)
}

fn account(
    photo: &Section,
    sections: &HashMap<String, Section>,
    person: impl Fn(&str) -> Option<String>,
) -> Account {
    let text = |key: &str| photo.get(key).map(String::as_str);
    let keywords = text("keywords").unwrap_or_default().split(',');
    let keywords = keywords.filter_map(words::keyword);
    let albums = text("albums").unwrap_or_default().split(',');
    let albums = albums.filter_map(|id| {
        let album = sections.get(&format!(".album:{}", id.trim()))?;
        words::name(album.get("name")?)
    });
    // `rect64(3f845bcb59418507),8e62398ebda8c1a5;…` has a place and a person.
    let faces = text("faces").unwrap_or_default().split(';');
    let people = faces.filter_map(|face| person(&face.split_once(',')?.1.trim().to_lowercase()));
    Account {
        keywords: words::distinct(keywords.take(FILE_LABELS_MAX).collect()),
        albums: words::distinct(albums.take(FILE_LABELS_MAX).collect()),
        people: words::distinct(people.take(FILE_LABELS_MAX).collect()),
        caption: text("caption").and_then(words::caption),
        favorite: text("star").is_some_and(|star| star.eq_ignore_ascii_case("yes")),
        // `rotate(1)` is a quarter turn clockwise.
        adjustments: (1..=3)
            .find(|turns| text("rotate") == Some(&format!("rotate({turns})")))
            .map(|turns| Adjustments {
                turns,
                ..Adjustments::default()
            }),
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
            Contacts::new,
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
            Some(HashMap::from([("img_1.jpg".to_owned(), Arc::new(expect))]))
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
            let notes = read(text.as_bytes(), Contacts::new);
            assert_eq!(notes, Some(HashMap::new()), "{text:?}");
        }
    }

    #[test]
    fn long_names_for_many_photos_are_refused() {
        let people = (0..200).map(|id| format!("{id}={id:x<200};\n"));
        let faces = String::from_iter((0..200).map(|id| format!(",{id};")));
        let photos = (0..2000).map(|number| format!("[{number}.jpg]\nfaces={faces}\n"));
        let text = format!("[Contacts2]\n{}", String::from_iter(people.chain(photos)));
        assert!(read(text.as_bytes(), Contacts::new).is_none());
    }
}
