//! Names what a person may have meant by an exact query that finds nothing, such as the tag "never delete" for
//! `tag:delete`.

use kinfolio_catalog::{LabelKind, PhotoFile, View};
use kinfolio_search::{Alternative, Query, TypedName, folded, is_same_name, resembles};

use crate::error::Result;
use crate::reading::query::{self, Searcher, Wanted};

/// Most names that an answer offers.
const OFFERED_MAX: usize = 5;

/// Similar names are looked for in this many results of a search.
const LOOKED_AT_MAX: usize = 50;

/// For each term of the query `text` that no photo matches: the query with a similar name in its place.
///
/// # Errors
/// The query is invalid, or the catalogue or the index cannot be read.
pub async fn of(searcher: &Searcher, text: &str) -> Result<Vec<Alternative>> {
    let (text, is_as_shown) = query::split_as_shown(text);
    let mut offered = Vec::new();
    if is_as_shown {
        return Ok(offered);
    }
    let parsed = query::parse(searcher, text)?;
    let scope = if parsed.mentions_trash() {
        "(is:trashed OR -is:trashed) "
    } else {
        ""
    };
    let chars: Vec<char> = text.chars().collect();
    for typed in parsed.typed_names() {
        let [before, term, after] = [
            &chars[..typed.at.start],
            &chars[typed.at.clone()],
            &chars[typed.at.end..],
        ]
        .map(String::from_iter);
        let alone = format!("{scope}{term}");
        // A word can be invalid by itself, as the OR of "Portland, OR" is.
        let is_valid = query::parse(searcher, &alone).is_ok();
        if offered.len() >= OFFERED_MAX || !is_valid || query::count(searcher, &alone).await? > 0 {
            continue;
        }
        // A search knows parts of names only for labels outside the trash, but it knows the words of all labels.
        let is_label = |field: &String| ["tag", "album"].contains(&field.to_lowercase().as_str());
        let words = as_words(&typed.text).filter(|_| typed.field.iter().any(is_label));
        let search = words.map_or(alone, |words| format!("{scope}{words}"));
        for (field, name) in similar(searcher, typed, search).await? {
            let term = match field {
                Some(field) => query::term(&field, &name),
                None => name.clone(),
            };
            let query = format!("{before}{term}{after}");
            offered.push(Alternative { word: name, query });
        }
    }
    offered.truncate(OFFERED_MAX);
    Ok(offered)
}

/// The query for the words of a name. `None` if it has no letter or digit.
fn as_words(name: &str) -> Option<String> {
    let words = format!("\"{}\"", name.replace(['"', '“', '”', '„', '\\'], " "));
    Query::parse(&words).is_ok().then_some(words)
}

/// The labels of a list that resemble a name, the shortest first.
///
/// # Errors
/// The catalogue cannot be read.
pub fn labels(view: &View, list: LabelKind, typed: &str) -> Result<Vec<String>> {
    let names = view.labels(list)?.into_iter().map(|label| label.name);
    let mut names: Vec<_> = names.filter(|name| resembles(name, typed)).collect();
    names.sort_by_key(String::len);
    names.truncate(OFFERED_MAX);
    Ok(names)
}

/// The names that resemble a term, each with its field. A word has no field. `search` finds photos that may have such
/// a name.
async fn similar(
    searcher: &Searcher,
    typed: &TypedName,
    search: String,
) -> Result<Vec<(Option<String>, String)>> {
    let wanted = Wanted {
        query: search,
        limit: LOOKED_AT_MAX,
        cursor: None,
        sort: None,
        of_whole_photos: false,
        forms: true,
        without_archive: false,
    };
    let found = query::search(searcher, wanted).await?;
    let places = found.facets.map(|facets| facets.places).unwrap_or_default();
    let typed = typed.clone();
    let read = move |view: &View| {
        let fields = match &typed.field {
            Some(field) => vec![field.to_lowercase()],
            None => Vec::from(["tag", "album", "person", "place", ""].map(str::to_owned)),
        };
        let mut similar: Vec<(Option<String>, String)> = Vec::new();
        for field in fields {
            let mut names = match field.as_str() {
                "tag" => labels(view, LabelKind::Tags, &typed.text)?,
                "album" => labels(view, LabelKind::Albums, &typed.text)?,
                "person" => labels(view, LabelKind::People, &typed.text)?,
                "device" => view.devices()?.into_iter().map(|(_, name)| name).collect(),
                "sender" => view.senders()?.into_iter().map(|one| one.name).collect(),
                "place" => {
                    let areas = places.iter().flat_map(|(place, _)| place.split(", "));
                    areas.map(str::to_owned).collect()
                }
                _ => Vec::new(),
            };
            // The lists lack the labels that only photos in the trash have.
            names.extend(found.photos.iter().flat_map(|photo| values(photo, &field)));
            for name in names {
                let is_new = similar.iter().all(|(_, known)| *known != name);
                if is_new && resembles(&name, &typed.text) && !is_same_name(&name, &typed.text) {
                    similar.push(((!field.is_empty()).then(|| field.clone()), name));
                }
            }
        }
        Ok(similar)
    };
    searcher.read(read).await
}

/// What a photo has in a field of the query language. For the empty field, these are the words of its texts.
fn values(photo: &PhotoFile, field: &str) -> Vec<String> {
    let camera = photo.metadata.camera_name();
    match field {
        "tag" => photo.tags.clone(),
        "album" => photo.albums.clone(),
        "person" => photo.people.clone(),
        "camera" => vec![camera],
        "lens" => vec![photo.metadata.lens.clone()],
        "folder" => vec![photo.folder.clone()],
        "" => {
            let texts = [&photo.name, &photo.title, &photo.caption, &camera];
            let ends_word = |c: char| c.is_whitespace() || c.is_ascii_punctuation();
            let words = texts.into_iter().flat_map(|text| text.split(ends_word));
            words.map(str::to_owned).collect()
        }
        _ => {
            let wanted = field.strip_prefix("field.").map(folded);
            let own = photo.fields.iter();
            let own = own.filter(|(name, _)| Some(folded(name)) == wanted);
            own.map(|(_, value)| value.clone()).collect()
        }
    }
}
