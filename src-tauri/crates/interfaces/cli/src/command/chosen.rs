//! Selects the photos for `edit`, `export` and `purge`: by ids, by file names, or by one query.
//!
//! A file name selects the photos that were imported under exactly that name, never others that match its words.
//! Search syntax is always a query, even if a file has that name. `./` before a name always makes it a file name.

use std::collections::{BTreeSet, HashMap};
use std::fs::File;
use std::io;
use std::path::Path;

use kinfolio_api_types::names::{NameFound, NamedPhoto, NamesBody, NamesFound};
use kinfolio_api_types::record::PhotoRecord;
use kinfolio_api_types::search::SearchResults;
use kinfolio_library::catalog::FileHash;
use sha2::{Digest, Sha256};

use super::search::with_query;
use crate::api::{Api, with_parameters};
use crate::failure::{Failure, Result};
use crate::output::{Output, counted, print_error, safe};

/// The selected photos.
pub(super) enum PhotoSelection {
    /// Photos that the arguments name.
    Photos(Vec<FileHash>),
    /// Photos that a query finds.
    QueryWords(QueryWords),
}

/// A query made of plain words.
pub(super) struct QueryWords {
    pub(super) query: String,
    /// The argument that looks like a file name although no photo has it.
    unnamed: Option<Unnamed>,
}

struct Unnamed {
    name: String,
    similar: Option<String>,
}

/// Which photos to select if several share one name: the trashed ones or the others, unless all are in the same
/// state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NameMatch {
    Kept,
    /// As `Kept`, and not the hidden ones either. Cameras repeat names, so `IMG_1.JPG` does not ask for a hidden photo.
    Shown,
    Trashed,
}

/// Extensions of photos and their sidecar files. Query words seldom end in one.
const ENDINGS: [&str; 39] = [
    "3gp", "arw", "avi", "avif", "bmp", "cr2", "cr3", "crw", "dng", "dv", "gif", "heic", "heif",
    "jpe", "jpeg", "jpg", "jxl", "m4v", "mkv", "mov", "mp4", "mpeg", "mpg", "mts", "nef", "orf",
    "pdf", "pef", "png", "raf", "rw2", "srw", "svg", "tif", "tiff", "txt", "webm", "webp", "wmv",
];

/// The fields of the search language, and the prefix of custom fields.
const FIELDS: [&str; 20] = [
    "album", "camera", "device", "folder", "has", "in", "is", "iso", "lens", "match", "near",
    "person", "place", "rating", "tag", "taken", "text", "thing", "type", "field",
];

/// Resolves the arguments to photos. Reports a name that several photos share.
pub(super) async fn chosen(
    api: &Api,
    arguments: &[String],
    meant: NameMatch,
) -> Result<PhotoSelection> {
    let mut ids = BTreeSet::new();
    let mut others = Vec::new();
    for text in arguments {
        match text.parse::<FileHash>() {
            Ok(id) => drop(ids.insert(id)),
            Err(_) => others.push(text.as_str()),
        }
    }
    if others.is_empty() && !ids.is_empty() {
        return Ok(PhotoSelection::Photos(ids.into_iter().collect()));
    }
    let query = others.join(" ");
    if query.trim().is_empty() {
        return Err(if ids.is_empty() {
            Failure::NoPhotos
        } else {
            Failure::MixedPhotos
        });
    }
    let found = Found::look_up(api, &others, &query, meant).await?;
    if others.iter().all(|text| found.has(text)) {
        ids.extend(found.photos(&others));
        return Ok(PhotoSelection::Photos(ids.into_iter().collect()));
    }
    // A file name with spaces, where the shell has removed the quotation marks.
    if found.has(&query) {
        ids.extend(found.photos(&[&query]));
        return Ok(PhotoSelection::Photos(ids.into_iter().collect()));
    }
    // A word without an extension is a query word, even if a file has that name.
    let is_name = |text: &&str| text.contains('.') && found.has(text);
    let (names, words): (Vec<_>, Vec<_>) = others.iter().copied().partition(is_name);
    let unnamed = words.iter().copied().find(|text| is_file_name(text));
    if names.is_empty() && ids.is_empty() {
        let unnamed = unnamed.map(|name| found.unnamed(name));
        return Ok(PhotoSelection::QueryWords(QueryWords { query, unnamed }));
    }
    if let Some(name) = unnamed {
        return Err(Failure::NoSuchName(found.unnamed(name).to_string()));
    }
    if words.iter().all(|word| *word == "OR") {
        ids.extend(found.photos(&names));
        return Ok(PhotoSelection::Photos(ids.into_iter().collect()));
    }
    if !ids.is_empty() || words.contains(&"OR") {
        return Err(Failure::MixedPhotos);
    }
    let words = words.join(" ");
    let found = Found::ask(api, &names, Some(&words), meant).await;
    let found = found.map_err(|failure| with_query(failure, &words))?;
    ids.extend(found.photos(&names));
    Ok(PhotoSelection::Photos(ids.into_iter().collect()))
}

impl QueryWords {
    /// Confirms that the photos found by plain words are the intended ones. At a terminal it asks. Elsewhere it
    /// refuses if the words look like the name of a file that is not in the library.
    pub(super) async fn are_meant(&self, api: &Api, output: &Output, yes: bool) -> Result<()> {
        let asks = output.asks(yes);
        if yes || (!asks && self.unnamed.is_none()) {
            return Ok(());
        }
        let found = self.search(api).await?;
        let photos = counted(found.total, "photo", "photos");
        let said = match (&self.unnamed, found.total) {
            (None, 0 | 1) => return Ok(()),
            (None, _) => format!("“{}” finds {photos}.", safe(&self.query)),
            (Some(unnamed), 0) => {
                print_error(&format!("kinfolio: {unnamed}"));
                return Ok(());
            }
            (Some(unnamed), _) => format!("{unnamed}; as search words it finds {photos}"),
        };
        if !asks {
            return Err(Failure::NoSuchName(format!(
                "{said}: nothing was changed. To change these photos, add --yes"
            )));
        }
        let question = match &self.unnamed {
            None => format!("{said} Continue with all of them?"),
            Some(_) => format!("{said}. Continue with them?"),
        };
        output.agreed(&question).await
    }

    /// How many photos the query selects, and its near misses.
    pub(super) async fn search(&self, api: &Api) -> Result<SearchResults> {
        let parameters = [
            ("q", self.query.as_str()),
            ("limit", "1"),
            ("forms", "false"),
        ];
        let path = with_parameters("/api/v1/search", &parameters);
        let found = api.with_progress(api.get(&path)).await;
        found.map_err(|failure| with_query(failure, &self.query))
    }

    /// Reports that an argument that looks like a file name is used as search words.
    pub(super) fn tell(&self) {
        if let Some(unnamed) = &self.unnamed {
            print_error(&format!(
                "kinfolio: {unnamed}; searching for it as words instead"
            ));
        }
    }
}

impl std::fmt::Display for Unnamed {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "no photo has the name “{}”", safe(&self.name))?;
        match &self.similar {
            Some(similar) => write!(f, " (there is “{}”)", safe(similar)),
            None => Ok(()),
        }
    }
}

/// The photos found for each name.
struct Found(HashMap<String, NameFound>);

impl Found {
    /// Looks up each argument as a name, and all of them together as one name.
    async fn look_up(
        api: &Api,
        arguments: &[&str],
        joined: &str,
        meant: NameMatch,
    ) -> Result<Self> {
        let names = arguments.iter().copied().filter(|text| !is_query(text));
        let mut names: Vec<_> = names.collect();
        if arguments.len() > 1 && !is_query(joined) {
            names.push(joined);
        }
        let mut found = Self::ask(api, &names, None, meant).await?;
        for name in names {
            let Some(known) = found.0.get_mut(name) else {
                continue;
            };
            // The file's hash identifies the photo if several share the name, or if it was imported under another
            // name.
            let of_several = known.photos.len() > 1 && name.contains('/');
            let of_none = known.photos.is_empty() && name.contains('.');
            if !of_several && !of_none {
                continue;
            }
            let Some(id) = hashed(name).await else {
                continue;
            };
            if of_several {
                let same = |one: &NamedPhoto| one.id == id;
                if known.photos.iter().any(same) {
                    known.photos.retain(same);
                }
            } else if let Ok(photo) = api
                .get::<PhotoRecord>(&format!("/api/v1/photos/{id}"))
                .await
                && !photo.purged
            {
                known.photos.push(NamedPhoto {
                    id,
                    trashed: photo.trashed,
                    hidden: photo.hidden,
                });
            }
        }
        Ok(found)
    }

    async fn ask(api: &Api, names: &[&str], query: Option<&str>, meant: NameMatch) -> Result<Self> {
        if names.is_empty() {
            return Ok(Self(HashMap::new()));
        }
        let owned = || names.iter().map(|name| (*name).to_owned());
        let body = NamesBody {
            names: owned().collect(),
            query: query.map(str::to_owned),
        };
        let answer: NamesFound = api.post("/api/v1/names", &body).await?;
        let mut found: HashMap<_, _> = owned().zip(answer.names).collect();
        for one in found.values_mut() {
            let is_meant = |photo: &NamedPhoto| photo.trashed == (meant == NameMatch::Trashed);
            if one.photos.iter().any(is_meant) {
                one.photos.retain(is_meant);
            }
            if meant == NameMatch::Shown && one.photos.iter().any(|photo| !photo.hidden) {
                one.photos.retain(|photo| !photo.hidden);
            }
        }
        Ok(Self(found))
    }

    fn has(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|one| !one.photos.is_empty())
    }

    /// The photos with these names. Reports a name that several photos share.
    fn photos(&self, names: &[&str]) -> BTreeSet<FileHash> {
        let mut ids = BTreeSet::new();
        for name in names.iter().collect::<BTreeSet<_>>() {
            let photos = self.0.get(*name).map(|one| one.photos.as_slice());
            let photos = photos.unwrap_or_default();
            if photos.len() > 1 {
                let photos = counted(photos.len() as u64, "photo has", "photos have");
                print_error(&format!(
                    "kinfolio: {photos} the name “{}”; all of them are selected",
                    safe(name)
                ));
            }
            ids.extend(
                photos
                    .iter()
                    .filter_map(|one| one.id.parse::<FileHash>().ok()),
            );
        }
        ids
    }

    fn unnamed(&self, name: &str) -> Unnamed {
        let known = self.0.get(name);
        Unnamed {
            name: name.to_owned(),
            similar: known.and_then(|one| one.similar.clone()),
        }
    }
}

/// The photo id of the file at `path`; `None` if the file cannot be read.
async fn hashed(path: &str) -> Option<String> {
    let path = path.to_owned();
    let hash = move || {
        let mut file = File::open(&path).ok()?;
        if !file.metadata().ok()?.is_file() {
            return None;
        }
        let mut hasher = Sha256::new();
        io::copy(&mut file, &mut hasher).ok()?;
        Some(hex::encode(hasher.finalize()))
    };
    tokio::task::spawn_blocking(hash).await.ok()?
}

/// Whether the text uses search syntax, so that it is not a name.
fn is_query(text: &str) -> bool {
    let quoted = text.len() > 1 && text.starts_with('"') && text.ends_with('"');
    quoted || text == "OR" || text.split_whitespace().any(is_field)
}

/// Whether this is `field:value`.
fn is_field(word: &str) -> bool {
    let Some((field, value)) = word.trim_start_matches(['-', '(']).split_once(':') else {
        return false;
    };
    let field = field.to_ascii_lowercase();
    let field = field.split('.').next().unwrap_or_default();
    !value.is_empty() && FIELDS.contains(&field)
}

/// Whether the text looks like a file name.
fn is_file_name(text: &str) -> bool {
    !is_query(text) && (ends_as_file(text) || text.contains('.') && Path::new(text).is_file())
}

/// Whether the text ends in the extension of a photo or a sidecar file.
pub(crate) fn ends_as_file(text: &str) -> bool {
    let ending = text
        .rsplit_once('.')
        .map(|(_, ending)| ending.to_ascii_lowercase());
    ending.is_some_and(|ending| ENDINGS.contains(&ending.as_str()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_query_is_not_treated_as_a_file_name() {
        let check = |text: &str, expect: (bool, bool)| {
            assert_eq!((is_query(text), is_file_name(text)), expect, "{text}");
        };
        check("is:trashed", (true, false));
        check("-tag:a.jpg", (true, false));
        check("(tag:x", (true, false));
        check("field.box:4", (true, false));
        check("beach taken:2019 a.jpg", (true, false));
        check("OR", (true, false));
        check("\"Canon.jpg\"", (true, false));
        check("./is:trashed.jpg", (false, true));
        check("Canon.jpg", (false, true));
        check("-Canon.JPG", (false, true));
        check("Foto: Strand.jpg", (false, true));
        check("the \"best\" of 2019.heic", (false, true));
        check("beach", (false, false));
        check("mr.smith", (false, false));
        check("v1.2", (false, false));
    }
}
