//! Finds the tags and albums that a part of a name means.

use kinfolio_catalog::{CatalogError, LabelKind, View};

use crate::fold;
use crate::query::{Label, Query};

/// The names of the tags and albums, if a query needs them.
#[derive(Default)]
pub(crate) struct LabelNames {
    pub(crate) tags: Vec<String>,
    pub(crate) albums: Vec<String>,
}

impl LabelNames {
    pub(crate) fn needed_for(query: &Query, view: &View) -> Result<LabelNames, CatalogError> {
        let names = |kind| -> Result<Vec<String>, CatalogError> {
            Ok(view
                .labels(kind)?
                .into_iter()
                .map(|label| label.name)
                .collect())
        };
        if !query.has_label_parts() {
            return Ok(LabelNames::default());
        }
        Ok(LabelNames {
            tags: names(LabelKind::Tags)?,
            albums: names(LabelKind::Albums)?,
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

fn has_words(name: &[String], part: &[String]) -> bool {
    part.split_last().is_some_and(|(last, others)| {
        let mut rows = name.windows(part.len());
        rows.any(|row| row.starts_with(others) && row[others.len()].starts_with(last.as_str()))
    })
}
