//! Reads the JSON exports of Facebook and Instagram, which both belong to the company Meta.
//!
//! The files for albums, posts, stories and messages have different structures, which also change over the years. All
//! of them name a photo by an object with a `uri`, or with a `path` in the oldest exports. So this module searches the
//! whole JSON for such objects, and does not rely on one structure.

use std::path::Path;

use jiff::Timestamp;
use jiff::civil::DateTime;
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::taken::from_iso;
use serde_json::Value;

use super::{Descriptions, Files, Format, array_items, folded_name, has_extension, number};

pub(super) const FORMAT: Format = Format {
    may_describe,
    read,
    keys,
};

/// Folders that only these exports have.
const FOLDERS: [&str; 4] = [
    "your_facebook_activity",
    "your_instagram_activity",
    "your_activity_across_facebook",
    "photos_and_videos",
];
/// Instagram's older exports have none of the [`FOLDERS`], but one of these files.
const OLD_LISTS: [&str; 2] = ["content/posts_1.json", "content/stories.json"];
const OLDEST_LIST: &str = "media.json";
const OLDEST_FOLDERS: [&str; 3] = ["photos", "videos", "stories"];
/// The top of an export is searched for among this many folders above a file.
const LEVELS_MAX: usize = 8;

/// The folders above a file, the nearest first.
fn folders(path: &Path) -> impl Iterator<Item = &Path> {
    path.ancestors().skip(1).take(LEVELS_MAX)
}

/// Whether a folder is named like one of the archives: `facebook-NAME-DATE` or `instagram-NAME-DATE`.
fn is_named_like_export(folder: &Path) -> bool {
    let name = folded_name(folder);
    name.starts_with("facebook-") || name.starts_with("instagram-")
}

/// Whether `folder` contains one of the [`FOLDERS`] or [`OLD_LISTS`], and so is the top of an export.
fn has_known_folder(files: &dyn Files, folder: &Path) -> bool {
    let mut known = FOLDERS.iter().chain(&OLD_LISTS);
    known.any(|known| files.exists(&folder.join(known)))
}

/// Whether a file is certainly inside an export. A folder called `facebook-…` alone is not enough for that.
fn is_surely_in_export(files: &dyn Files, path: &Path) -> bool {
    let has_old_list = |top: &Path| OLD_LISTS.iter().any(|list| files.exists(&top.join(list)));
    folders(path).any(|folder| {
        FOLDERS.contains(&&*folded_name(folder))
            || is_named_like_export(folder) && has_known_folder(files, folder)
            || folder.ends_with("content") && folder.parent().is_some_and(has_old_list)
    })
}

/// Whether a file is the one `media.json` that Instagram wrote until 2020, beside folders such as `photos/201807`.
fn is_oldest_list(files: &dyn Files, path: &Path) -> bool {
    path.ends_with(OLDEST_LIST)
        && OLDEST_FOLDERS
            .iter()
            .any(|folder| files.exists(&path.with_file_name(folder)))
}

/// Whether a file has a path such as `photos/201807/a.jpg`, with a `media.json` beside `photos`.
fn is_in_oldest_export(files: &dyn Files, path: &Path) -> bool {
    path.ancestors().nth(2).is_some_and(|folder| {
        OLDEST_FOLDERS.iter().any(|known| folder.ends_with(known))
            && files.exists(&folder.with_file_name(OLDEST_LIST))
    })
}

fn may_describe(files: &dyn Files, path: &Path) -> bool {
    has_extension(path, "json")
        && (is_oldest_list(files, path)
            || is_surely_in_export(files, path)
            || folders(path).any(is_named_like_export))
}

/// The key of a photo that may belong to an export, or no key for other photos.
fn keys(files: &dyn Files, path: &Path) -> Vec<String> {
    // Instagram keeps the photos beside the folder that describes them.
    let is_top = |folder: &Path| has_known_folder(files, folder);
    let is_media = |folder: &Path| folder.ends_with("media") && folder.parent().is_some_and(is_top);
    let may_be_in_export = is_surely_in_export(files, path)
        || is_in_oldest_export(files, path)
        || folders(path).any(|folder| is_named_like_export(folder) || is_media(folder));
    Vec::from_iter(may_be_in_export.then(|| key(path)))
}

/// The key of a photo: its folder's name and its own name. The folders above differ between the parts of an export.
fn key(path: &Path) -> String {
    format!(
        "{}/{}",
        path.parent().map(folded_name).unwrap_or_default(),
        folded_name(path)
    )
}

/// Parses a JSON file. Returns `None` if it describes no photo and may be unrelated to an export.
fn read(files: &dyn Files, path: &Path, text: &str) -> Option<Descriptions> {
    let mut found = Descriptions::default();
    match serde_json::from_str::<Value>(text) {
        Ok(json) => {
            let album = repaired_text(&json["name"]).filter(|_| json["photos"].is_array());
            collect(&json, album.as_deref(), None, &mut found);
        }
        Err(error) => found = Descriptions::failed(error),
    }
    (!found.by_key.is_empty() || is_surely_in_export(files, path)).then_some(found)
}

/// Searches `value` recursively, and adds each photo in it to `found`. `album` is the title of the album that the file
/// describes. `post` is the text of the enclosing post, which becomes the caption of photos without one.
fn collect(value: &Value, album: Option<&str>, post: Option<&str>, found: &mut Descriptions) {
    if found.is_truncated {
        return;
    }
    if let Some(uri) = value["uri"].as_str() {
        // Only Instagram, whose `uri` starts with `media/`, has the caption in the title. Facebook has the album's name
        // there.
        let title = repaired_text(&value["title"]).filter(|_| uri.starts_with("media/"));
        let camera = ["photo_metadata", "video_metadata"]
            .map(|kind| &value["media_metadata"][kind]["exif_data"]);
        let exif_number = |key: &str| {
            camera
                .iter()
                .flat_map(|exif_list| array_items(exif_list))
                .find_map(|exif| number(&exif[key]))
        };
        let mut times = camera.iter().flat_map(|exif_list| array_items(exif_list));
        let taken = times.find_map(|exif| camera_time(exif["date_time_original"].as_str()?));
        let seconds = [
            exif_number("taken_timestamp"),
            number(&value["creation_timestamp"]),
        ];
        let entry = LibraryEntry {
            albums: Vec::from_iter(album.map(str::to_owned)),
            caption: repaired_text(&value["description"])
                .or(title)
                .or_else(|| post.map(str::to_owned)),
            dated_ms: seconds
                .into_iter()
                .flatten()
                .find(|seconds| *seconds > 0.0)
                .map(|seconds| (seconds * 1000.0) as i64),
            taken,
            position: exif_number("latitude").zip(exif_number("longitude")),
            ..LibraryEntry::default()
        };
        found.push(key(Path::new(uri)), entry);
        return;
    }
    if let (Some(path), Some(posted)) = (value["path"].as_str(), value["taken_at"].as_str()) {
        // The first exports have no offset, and the time is that of the post anyway.
        let moment = [posted.to_owned(), format!("{posted}Z")]
            .into_iter()
            .find_map(|text| text.parse::<Timestamp>().ok());
        let entry = LibraryEntry {
            caption: repaired_text(&value["caption"]),
            dated_ms: moment.map(Timestamp::as_millisecond),
            ..LibraryEntry::default()
        };
        found.push(key(Path::new(path)), entry);
        return;
    }
    // This value is no photo. If it is a post, its text applies to the photos inside it.
    let instagram_post = repaired_text(&value["title"]).filter(|_| value["media"].is_array());
    let own_post = instagram_post
        .or_else(|| array_items(&value["data"]).find_map(|item| repaired_text(&item["post"])));
    let inner = array_items(value).chain(
        value
            .as_object()
            .into_iter()
            .flat_map(|object| object.values()),
    );
    for inner in inner {
        collect(inner, album, own_post.as_deref().or(post), found);
    }
}

/// Parses the capture time that Instagram keeps in the JSON after it has removed EXIF from the file. The format is
/// `2015:08:09 10:11:12`, or `20150809T101112.000Z` for a video. Returns `None` for an invalid time.
fn camera_time(text: &str) -> Option<String> {
    let iso = match DateTime::strptime("%Y%m%dT%H%M%S%.fZ", text) {
        Ok(utc) => format!("{utc}Z"),
        Err(_) => text.to_owned(),
    };
    from_iso(&iso).map(|_| iso)
}

/// The text in a JSON value, repaired and cleaned for use as a caption. Both services write each byte of UTF-8 as a
/// character of its own, such as `Ã¤` for `ä`.
fn repaired_text(value: &Value) -> Option<String> {
    let text = value.as_str().filter(|text| !text.is_empty())?;
    let bytes: Option<Vec<u8>> = text
        .chars()
        .map(|character| u8::try_from(character).ok())
        .collect();
    let repaired = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
    // The length is limited already here, because a post can have many photos, and each gets a copy of the text.
    kinfolio_formats::details::words::caption(&with_plain_names(
        repaired.as_deref().unwrap_or(text),
    ))
}

/// Replaces each of Facebook's mentions, such as `@[1234:2048:Anna]`, with the person's name.
fn with_plain_names(text: &str) -> String {
    let mut pieces = text.split("@[");
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let named = piece
            .split_once(']')
            .and_then(|(person, rest)| Some([person.splitn(3, ':').nth(2)?, rest]));
        plain.extend(named.unwrap_or(["@[", piece]));
    }
    plain
}
