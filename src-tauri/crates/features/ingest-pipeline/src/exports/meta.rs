//! The exports of Facebook and Instagram in JSON. Albums, posts, stories and messages differ and change, but all name a
//! photo by an object with its `uri`, or in the oldest ones its `path`.

use std::path::Path;

use jiff::Timestamp;
use jiff::civil::DateTime;
use kinfolio_formats::details::LibraryEntry;
use kinfolio_formats::taken::from_iso;
use serde_json::Value;

use super::{Descriptions, Files, Format, has_extension, list, name, number};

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
/// Instagram's older exports have none of those, but one of these files.
const OLD_LISTS: [&str; 2] = ["content/posts_1.json", "content/stories.json"];
const OLDEST_LIST: &str = "media.json";
const OLDEST_FOLDERS: [&str; 3] = ["photos", "videos", "stories"];
/// How far a file is below the top of its export.
const LEVELS_MAX: usize = 8;

fn folders(path: &Path) -> impl Iterator<Item = &Path> {
    path.ancestors().skip(1).take(LEVELS_MAX)
}

/// The archives are called `facebook-NAME-DATE`.
fn is_named_like_export(folder: &Path) -> bool {
    let name = name(folder);
    name.starts_with("facebook-") || name.starts_with("instagram-")
}

fn has_known_folder(files: &dyn Files, folder: &Path) -> bool {
    let mut known = FOLDERS.iter().chain(&OLD_LISTS);
    known.any(|known| files.has(&folder.join(known)))
}

fn is_surely_in_export(files: &dyn Files, path: &Path) -> bool {
    let has_old_list = |top: &Path| OLD_LISTS.iter().any(|list| files.has(&top.join(list)));
    folders(path).any(|folder| {
        FOLDERS.contains(&&*name(folder))
            || is_named_like_export(folder) && has_known_folder(files, folder)
            || folder.ends_with("content") && folder.parent().is_some_and(has_old_list)
    })
}

/// Until 2020, Instagram wrote one `media.json` beside folders such as `photos/201807`.
fn is_oldest_list(files: &dyn Files, path: &Path) -> bool {
    path.ends_with(OLDEST_LIST)
        && OLDEST_FOLDERS
            .iter()
            .any(|folder| files.has(&path.with_file_name(folder)))
}

fn is_in_oldest_export(files: &dyn Files, path: &Path) -> bool {
    path.ancestors().nth(2).is_some_and(|folder| {
        OLDEST_FOLDERS.iter().any(|known| folder.ends_with(known))
            && files.has(&folder.with_file_name(OLDEST_LIST))
    })
}

fn may_describe(files: &dyn Files, path: &Path) -> bool {
    has_extension(path, "json")
        && (is_oldest_list(files, path)
            || is_surely_in_export(files, path)
            || folders(path).any(is_named_like_export))
}

fn keys(files: &dyn Files, path: &Path) -> Vec<String> {
    // Instagram keeps the photos beside the folder that describes them.
    let is_top = |folder: &Path| has_known_folder(files, folder);
    let is_media = |folder: &Path| folder.ends_with("media") && folder.parent().is_some_and(is_top);
    let is_near = is_surely_in_export(files, path)
        || is_in_oldest_export(files, path)
        || folders(path).any(|one| is_named_like_export(one) || is_media(one));
    Vec::from_iter(is_near.then(|| key(path)))
}

/// The parts of an export have the same folders below different ones.
fn key(path: &Path) -> String {
    format!(
        "{}/{}",
        path.parent().map(name).unwrap_or_default(),
        name(path)
    )
}

fn read(files: &dyn Files, path: &Path, text: &str) -> Option<Descriptions> {
    let mut found = Descriptions::default();
    match serde_json::from_str::<Value>(text) {
        Ok(json) => {
            let album = self::text(&json["name"]).filter(|_| json["photos"].is_array());
            collect(&json, album.as_deref(), None, &mut found);
        }
        Err(error) => found = Descriptions::failed(error),
    }
    (!found.by_key.is_empty() || is_surely_in_export(files, path)).then_some(found)
}

/// Finds the photos in a value. `post` is the text of the post that it belongs to.
fn collect(value: &Value, album: Option<&str>, post: Option<&str>, found: &mut Descriptions) {
    if found.is_cut {
        return;
    }
    if let Some(uri) = value["uri"].as_str() {
        // At Facebook, the title is that of the album.
        let title = text(&value["title"]).filter(|_| uri.starts_with("media/"));
        let camera = ["photo_metadata", "video_metadata"]
            .map(|kind| &value["media_metadata"][kind]["exif_data"]);
        let of_camera = |key: &str| {
            camera
                .iter()
                .flat_map(|all| list(all))
                .find_map(|one| number(&one[key]))
        };
        let mut times = camera.iter().flat_map(|all| list(all));
        let taken = times.find_map(|one| camera_time(one["date_time_original"].as_str()?));
        let seconds = [
            of_camera("taken_timestamp"),
            number(&value["creation_timestamp"]),
        ];
        let entry = LibraryEntry {
            albums: Vec::from_iter(album.map(str::to_owned)),
            caption: text(&value["description"])
                .or(title)
                .or_else(|| post.map(str::to_owned)),
            dated_ms: seconds
                .into_iter()
                .flatten()
                .find(|seconds| *seconds > 0.0)
                .map(|seconds| (seconds * 1000.0) as i64),
            taken,
            position: of_camera("latitude").zip(of_camera("longitude")),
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
            caption: text(&value["caption"]),
            dated_ms: moment.map(Timestamp::as_millisecond),
            ..LibraryEntry::default()
        };
        found.push(key(Path::new(path)), entry);
        return;
    }
    let of_instagram = text(&value["title"]).filter(|_| value["media"].is_array());
    let own = of_instagram.or_else(|| list(&value["data"]).find_map(|part| text(&part["post"])));
    let inner = list(value).chain(
        value
            .as_object()
            .into_iter()
            .flat_map(|object| object.values()),
    );
    for inner in inner {
        collect(inner, album, own.as_deref().or(post), found);
    }
}

/// Instagram removes EXIF from its files, and keeps its time: `2015:08:09 10:11:12`, or `20150809T101112.000Z` for a
/// video.
fn camera_time(text: &str) -> Option<String> {
    let iso = match DateTime::strptime("%Y%m%dT%H%M%S%.fZ", text) {
        Ok(utc) => format!("{utc}Z"),
        Err(_) => text.to_owned(),
    };
    from_iso(&iso).map(|_| iso)
}

/// Both services write each byte of UTF-8 as a character of its own: `Ã¤` for `ä`.
fn text(value: &Value) -> Option<String> {
    let text = value.as_str().filter(|text| !text.is_empty())?;
    let bytes: Option<Vec<u8>> = text.chars().map(|one| u8::try_from(one).ok()).collect();
    let repaired = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
    // A post can have many photos, and each gets a copy.
    kinfolio_formats::details::words::caption(&with_plain_names(
        repaired.as_deref().unwrap_or(text),
    ))
}

/// Facebook writes a person in a text as `@[1234:2048:Anna]`.
fn with_plain_names(text: &str) -> String {
    let mut parts = text.split("@[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let named = part
            .split_once(']')
            .and_then(|(person, rest)| Some([person.splitn(3, ':').nth(2)?, rest]));
        plain.extend(named.unwrap_or(["@[", part]));
    }
    plain
}
