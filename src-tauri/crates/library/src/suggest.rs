//! Suggestions for the beginning of a word: tags, albums, people, places, cameras and fields.

use kinfolio_catalog::LabelKind;
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::reading::query;
use kinfolio_search::{Named, Query, folded};

use crate::Library;

/// Most suggestions in one answer.
pub const SUGGESTIONS_MAX: usize = 10;

/// A suggestion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The field of the query language: `tag`, `album`, `person`, `place`, `camera`, or `field.NAME`.
    pub field: String,
    /// The value to search for. Empty for a custom field, whose value is still open.
    pub name: String,
    /// The query for it.
    pub query: String,
    /// Number of photos that it finds, without those that only have a tag below it. 0 if they were
    /// not counted.
    pub count: u64,
}

/// Suggestions for the beginning of a word. Those with the most photos come first.
///
/// # Errors
/// The catalogue or the index cannot be read.
pub async fn suggest(library: &Library, typed: &str) -> Result<Vec<Suggestion>> {
    let typed = folded(typed.trim());
    if typed.is_empty() {
        return Ok(Vec::new());
    }
    library.core().projection().wait_for_initial_index().await?;
    let here = library.clone();
    library
        .core()
        .tasks()
        .blocking(move || {
            let view = here.core().view();
            let index = &here.core().projection().index;
            let mut found = Vec::new();
            for (field, list) in [
                ("tag", LabelKind::Tags),
                ("album", LabelKind::Albums),
                ("person", LabelKind::People),
            ] {
                let labels = view.labels(list)?.into_iter();
                let labels = labels.filter(|label| begins(&label.name, &typed));
                found.extend(labels.map(|label| suggestion(field, label.name, label.count)));
            }
            let all = Query::parse("").map_err(LibraryError::BadQuery)?;
            for (field, of) in [("place", Named::Places), ("camera", Named::Cameras)] {
                let names = index.names(&view, &all, of)?.into_iter();
                let names = names.filter(|(name, _)| begins(name, &typed));
                found.extend(names.map(|(name, count)| suggestion(field, name, count)));
            }
            found.sort_by_key(|one| std::cmp::Reverse(one.count));
            let own = settings(here.core()).fields.into_keys();
            let own = own.filter(|name| begins(name, &typed)).map(|name| {
                let field = format!("field.{name}");
                Suggestion {
                    query: format!("{field}:"),
                    field,
                    name: String::new(),
                    count: 0,
                }
            });
            found.truncate(SUGGESTIONS_MAX);
            found.extend(own);
            found.truncate(SUGGESTIONS_MAX);
            Ok(found)
        })
        .await
}

/// Whether a word in `name` begins with `typed`.
fn begins(name: &str, typed: &str) -> bool {
    let name = folded(name);
    let starts = name.match_indices(typed).map(|(at, _)| at);
    let mut starts = starts.filter(|at| {
        let before = name[..*at].chars().next_back();
        before.is_none_or(|c| !c.is_alphanumeric())
    });
    starts.next().is_some()
}

fn suggestion(field: &str, name: String, count: u64) -> Suggestion {
    Suggestion {
        field: field.to_owned(),
        query: query::term(field, &name),
        name,
        count,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggestions_match_the_start_of_any_word_in_a_name() {
        assert!(begins("Holiday/Grèce", "gre"));
        assert!(begins("Chania, Crete, Greece", "crete"));
        assert!(!begins("Chania", "ania"));
        let one = suggestion("tag", "a \"b\" \\".to_owned(), 1);
        assert_eq!(one.query, "tag:\"a \\\"b\\\" \\\\\"");
        assert!(Query::parse(&one.query).is_ok());
    }
}
