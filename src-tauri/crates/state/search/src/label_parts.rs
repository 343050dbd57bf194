//! Finds the names that a person may have meant by a part or another spelling of a name.

use kinfolio_catalog::{CatalogError, LabelKind, View};

use crate::fold;
use crate::forms::{TYPO_CHARS_MIN, is_typo};
use crate::query::{Label, Query};

/// The names of the tags, albums and people, if a query needs them.
#[derive(Default)]
pub(crate) struct LabelNames {
    pub(crate) tags: Vec<String>,
    pub(crate) albums: Vec<String>,
    pub(crate) people: Vec<String>,
}

impl LabelNames {
    pub(crate) fn needed_for(query: &Query, view: &View) -> Result<LabelNames, CatalogError> {
        let names = |kind| -> Result<Vec<String>, CatalogError> {
            if !query.has_label(kind) {
                return Ok(Vec::new());
            }
            Ok(view
                .labels(kind)?
                .into_iter()
                .map(|label| label.name)
                .collect())
        };
        Ok(LabelNames {
            tags: names(LabelKind::Tags)?,
            albums: names(LabelKind::Albums)?,
            people: names(LabelKind::People)?,
        })
    }
}

/// The normalised names that `label` means. If one has exactly its name, only that. Otherwise also all that have its
/// words, of which the last may be incomplete.
pub(crate) fn meant(label: &Label, names: &[String]) -> Vec<String> {
    let mut meant = vec![label.path.clone()];
    let is_exact = |name: &String| fold::path_and_above(name).contains(&label.path);
    if label.part.is_empty() || names.iter().any(is_exact) {
        return meant;
    }
    let has_part = |name: &&String| {
        let spellings = fold::spellings(name);
        spellings
            .iter()
            .any(|name| label.part.iter().any(|part| has_words(name, part)))
    };
    meant.extend(names.iter().filter(has_part).map(|name| fold::path(name)));
    meant
}

/// Whether somebody who typed `typed` may have meant `name`: it is a part of that name, or differs from the name or one
/// of its words by accents or a typo.
pub fn resembles(name: &str, typed: &str) -> bool {
    let [name, typed] = [name, typed].map(fold::spellings);
    let fits = |name: &[String], typed: &[String]| {
        let (whole, wanted) = (name.concat(), typed.concat());
        let is_long = wanted.chars().count() >= TYPO_CHARS_MIN;
        let mut words = name.iter().chain([&whole]);
        has_words(name, typed)
            || is_long && (whole.contains(&wanted) || words.any(|word| is_typo(&wanted, word)))
    };
    name.iter()
        .any(|name| typed.iter().any(|typed| fits(name, typed)))
}

fn has_words(name: &[String], part: &[String]) -> bool {
    part.split_last().is_some_and(|(last, others)| {
        let mut rows = name.windows(part.len());
        rows.any(|row| row.starts_with(others) && row[others.len()].starts_with(last.as_str()))
    })
}
