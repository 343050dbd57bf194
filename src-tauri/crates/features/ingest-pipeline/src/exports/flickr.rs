//! Flickr's export. One archive has `photo_ID.json` for each photo and `albums.json`, and the others have the photos,
//! with that id in their names.

use std::path::Path;

use kinfolio_formats::details::LibraryEntry;
use serde_json::Value;

use super::{Descriptions, Files, Format, list, name, number};

pub(super) const FORMAT: Format = Format {
    may_describe,
    read,
    keys,
};

const ALBUMS: &str = "albums.json";
/// How the names of the files about the account begin.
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

fn is_id(text: &str) -> bool {
    text.len() >= 5 && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_about_photo(name: &str) -> bool {
    name.strip_prefix("photo_")
        .and_then(|rest| rest.strip_suffix(".json"))
        .is_some_and(is_id)
}

fn is_about_account(files: &dyn Files, path: &Path) -> bool {
    let name = name(path);
    ABOUT_ACCOUNT.iter().any(|start| name.starts_with(start))
        && files.has(&path.with_file_name("account_profile.json"))
}

fn may_describe(files: &dyn Files, path: &Path) -> bool {
    super::has_extension(path, "json")
        && (is_about_photo(&name(path)) || name(path) == ALBUMS || is_about_account(files, path))
}

/// Photos are called `TITLE_ID_o.jpg` or `ID_SECRET_o.jpg`, and videos `TITLE_ID.mp4`.
fn keys(_: &dyn Files, path: &Path) -> Vec<String> {
    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let is_in_download = || {
        path.parent()
            .is_some_and(|folder| name(folder).starts_with("data-download"))
    };
    let stem = stem
        .strip_suffix("_o")
        .or_else(|| is_in_download().then_some(&*stem));
    let parts = stem.into_iter().flat_map(|stem| stem.rsplit('_').take(2));
    parts
        .filter(|part| is_id(part))
        .map(str::to_owned)
        .collect()
}

fn read(files: &dyn Files, path: &Path, text: &str) -> Option<Descriptions> {
    let json: Value = match serde_json::from_str(text) {
        Ok(json) => json,
        Err(error) => return is_about_photo(&name(path)).then(|| Descriptions::failed(error)),
    };
    if json["date_taken"].is_string() {
        Some(Descriptions::of([(id(&json["id"])?, photo(&json))]))
    } else if name(path) == ALBUMS && json["albums"].is_array() {
        Some(Descriptions::of(list(&json["albums"]).flat_map(album)))
    } else {
        is_about_account(files, path).then(Descriptions::default)
    }
}

fn id(value: &Value) -> Option<String> {
    value
        .as_str()
        .map(str::to_owned)
        .or_else(|| Some(value.as_u64()?.to_string()))
}

fn album(json: &Value) -> impl Iterator<Item = (String, LibraryEntry)> {
    let albums = Vec::from_iter(
        json["title"]
            .as_str()
            .and_then(kinfolio_formats::details::words::name),
    );
    let entry = LibraryEntry {
        albums,
        ..LibraryEntry::default()
    };
    list(&json["photos"])
        .filter_map(id)
        .map(move |id| (id, entry.clone()))
}

fn photo(json: &Value) -> LibraryEntry {
    let text = |key: &str| {
        json[key]
            .as_str()
            .filter(|text| !text.trim().is_empty())
            .map(str::to_owned)
    };
    let texts = |key: &str, inner: &str| -> Vec<String> {
        list(&json[key])
            .filter_map(|one| one[inner].as_str())
            .map(str::to_owned)
            .collect()
    };
    // Without a title, Flickr shows the file's name: `IMG_1234`.
    let is_file_name =
        |title: &String| !title.contains(' ') && title.matches(char::is_numeric).count() > 2;
    let geo = list(&json["geo"]).next().unwrap_or(&json["geo"]);
    // Newer exports have millionths of a degree.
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
        caption: text("description").map(|html| plain(&html)),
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

/// A description without its HTML.
fn plain(html: &str) -> String {
    let mut parts = html.split('<');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part
            .split_once('>')
            .filter(|_| part.starts_with(|first: char| first == '/' || first.is_ascii_alphabetic()))
        {
            Some((tag, rest)) => text.extend([if tag.starts_with("br") { "\n" } else { "" }, rest]),
            None => text.extend(["<", part]),
        }
    }
    quick_xml::escape::unescape(&text)
        .map(String::from)
        .unwrap_or(text)
}
