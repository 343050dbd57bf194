//! Reads Flickr's export. One archive has a `photo_ID.json` for each photo, and `albums.json`. The other archives have
//! the photos, whose file names contain the same id. That id is the key that connects a photo with its details.

use std::path::Path;

use kinfolio_formats::details::LibraryEntry;
use serde_json::Value;

use super::{Descriptions, Files, Format, array_items, folded_name, number};

pub(super) const FORMAT: Format = Format {
    may_describe,
    read,
    keys,
};

const ALBUMS: &str = "albums.json";
/// How the names of the JSON files about the account begin. These files describe no photos, and are only stored.
const ABOUT_ACCOUNT: [&str; 13] = [
    "account_",
    "apps_comments",
    "contacts_part",
    "faves_part",
    "followers_part",
    "galleries",
    "group_discussions",
    "groups",
    "photos_comments",
    "received_flickrmail",
    "sent_flickrmail",
    "sets_comments",
    "testimonials",
];

/// Whether a text looks like the id of a photo: a number of at least five digits.
fn is_id(text: &str) -> bool {
    text.len() >= 5 && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_about_photo(name: &str) -> bool {
    name.strip_prefix("photo_")
        .and_then(|rest| rest.strip_suffix(".json"))
        .is_some_and(is_id)
}

/// Whether a file is one of [`ABOUT_ACCOUNT`]. Such names are common, so `account_profile.json` must be beside it.
fn is_about_account(files: &dyn Files, path: &Path) -> bool {
    let name = folded_name(path);
    ABOUT_ACCOUNT.iter().any(|start| name.starts_with(start))
        && files.exists(&path.with_file_name("account_profile.json"))
}

fn may_describe(files: &dyn Files, path: &Path) -> bool {
    super::has_extension(path, "json")
        && (is_about_photo(&folded_name(path))
            || folded_name(path) == ALBUMS
            || is_about_account(files, path))
}

/// The ids that a file's name may contain. Photos are called `TITLE_ID_o.jpg` or `ID_SECRET_o.jpg`, and videos
/// `TITLE_ID.mp4`. A name without `_o` is too common, so it counts only in one of Flickr's `data-download` folders.
fn keys(_: &dyn Files, path: &Path) -> Vec<String> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let is_in_download = || {
        path.parent()
            .is_some_and(|folder| folded_name(folder).starts_with("data-download"))
    };
    let stem = stem
        .strip_suffix("_o")
        .or_else(|| is_in_download().then_some(&*stem));
    let words = stem.into_iter().flat_map(|stem| stem.rsplit('_').take(2));
    words
        .filter(|word| is_id(word))
        .map(str::to_owned)
        .collect()
}

/// Parses the JSON about a photo, the albums or the account. Returns `None` for any other file.
fn read(files: &dyn Files, path: &Path, text: &str) -> Option<Descriptions> {
    let json: Value = match serde_json::from_str(text) {
        Ok(json) => json,
        Err(error) => {
            return is_about_photo(&folded_name(path)).then(|| Descriptions::failed(error));
        }
    };
    if json["date_taken"].is_string() {
        Some(Descriptions::of([(id(&json["id"])?, photo_entry(&json))]))
    } else if folded_name(path) == ALBUMS && json["albums"].is_array() {
        Some(Descriptions::of(
            array_items(&json["albums"]).flat_map(album_entries),
        ))
    } else {
        is_about_account(files, path).then(Descriptions::default)
    }
}

/// The id in a JSON value, which can be a string or a number.
fn id(value: &Value) -> Option<String> {
    value
        .as_str()
        .map(str::to_owned)
        .or_else(|| Some(value.as_u64()?.to_string()))
}

/// For each photo of an album, its id and an entry that puts it into the album.
fn album_entries(json: &Value) -> impl Iterator<Item = (String, LibraryEntry)> {
    let albums = Vec::from_iter(
        json["title"]
            .as_str()
            .and_then(kinfolio_formats::details::words::name),
    );
    let entry = LibraryEntry {
        albums,
        ..LibraryEntry::default()
    };
    array_items(&json["photos"])
        .filter_map(id)
        .map(move |id| (id, entry.clone()))
}

/// The details in a `photo_ID.json`.
fn photo_entry(json: &Value) -> LibraryEntry {
    let text = |key: &str| {
        json[key]
            .as_str()
            .filter(|text| !text.trim().is_empty())
            .map(str::to_owned)
    };
    let texts = |key: &str, inner: &str| -> Vec<String> {
        array_items(&json[key])
            .filter_map(|item| item[inner].as_str())
            .map(str::to_owned)
            .collect()
    };
    // For a photo without a title, Flickr uses the file's name, such as `IMG_1234`. That is not imported as a title.
    let is_file_name =
        |title: &String| !title.contains(' ') && title.matches(char::is_numeric).count() > 2;
    // `geo` is either an object or an array of objects.
    let geo = array_items(&json["geo"]).next().unwrap_or(&json["geo"]);
    // Values above 180 cannot be degrees. They are millionths of a degree, as newer exports write them.
    let position = number(&geo["latitude"])
        .zip(number(&geo["longitude"]))
        .map(|(lat, lon)| {
            if lat.abs().max(lon.abs()) > 180.0 {
                (lat / 1e6, lon / 1e6)
            } else {
                (lat, lon)
            }
        });
    LibraryEntry {
        caption: text("description").map(|html| html_to_text(&html)),
        title: text("name").filter(|title| !is_file_name(title)),
        taken: text("date_taken"),
        tags: texts("tags", "tag")
            .into_iter()
            .map(|tag| vec![tag])
            .collect(),
        albums: texts("albums", "title"),
        position,
        ..LibraryEntry::default()
    }
}

/// Converts an HTML description to plain text. A `<br>` becomes a line break, and a `<` that starts no tag stays.
fn html_to_text(html: &str) -> String {
    let mut pieces = html.split('<');
    let mut text = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        match piece.split_once('>').filter(|_| {
            piece.starts_with(|first: char| first == '/' || first.is_ascii_alphabetic())
        }) {
            Some((tag, rest)) => text.extend([if tag.starts_with("br") { "\n" } else { "" }, rest]),
            None => text.extend(["<", piece]),
        }
    }
    quick_xml::escape::unescape(&text)
        .map(String::from)
        .unwrap_or(text)
}
