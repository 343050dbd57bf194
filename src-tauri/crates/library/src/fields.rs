//! Custom fields and saved searches: how they are defined, and which values a field accepts.
//!
//! Both are settings of the household. [`edit`](crate::edit) sets the values on photos.

use std::collections::BTreeMap;

use kinfolio_catalog::{ChangeError, FieldType, PhotoChange, SettingsChange, SettingsError, field};
use kinfolio_core::error::{LibraryError, Result};
use kinfolio_core::household::settings::settings;
use kinfolio_core::reading::query;
use kinfolio_core::writing::submit::CommitState;
use kinfolio_search::{Query, Sort, folded};

use crate::Library;
use crate::error::EditError;
use crate::household::change_settings;

/// Most fields that are suggested.
const OFFERED_MAX: usize = 100;

/// Photos whose values are used to guess a field's type.
const LOOKED_AT_MAX: usize = 200;

/// A custom field of the household.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CustomField {
    /// Its name.
    pub name: String,
    /// Its type.
    pub of: FieldType,
    /// Number of photos with a value, without those in the trash.
    pub count: u64,
}

/// All fields that the household has defined, sorted by name.
///
/// # Errors
/// The index cannot be read.
pub async fn list(library: &Library) -> Result<Vec<CustomField>> {
    let mut fields = Vec::new();
    for (name, of) in settings(library.core()).fields {
        let count = query::count(library.searcher(), &format!("field.{name}:*")).await?;
        fields.push(CustomField { name, of, count });
    }
    Ok(fields)
}

/// Fields that the household has not defined, but that photos have values for because their files
/// contained them. Each has the type that its values suggest.
///
/// # Errors
/// The index cannot be read.
pub async fn offered(library: &Library) -> Result<Vec<CustomField>> {
    let defined = settings(library.core()).fields;
    library.core().projection().wait_until_indexed().await?;
    let here = library.clone();
    let look = move || {
        let view = here.core().view();
        let index = &here.core().projection().index;
        let names = index.own_names()?;
        let unknown = |name: &String| defined.keys().all(|one| folded(one) != *name);
        let mut offered = Vec::new();
        for folded_name in names.into_iter().filter(unknown).take(OFFERED_MAX) {
            let text = format!("field.{folded_name}:*");
            let query = Query::parse(&text).map_err(LibraryError::BadQuery)?;
            let page = index.search(&view, &query, Sort::Newest, None, LOOKED_AT_MAX)?;
            let photos = view.photos(&page.ids)?;
            let values = photos.iter().flat_map(|photo| &photo.fields);
            let mut values = values.filter(|(name, _)| folded(name) == folded_name);
            if let Some((name, first)) = values.next() {
                let rest = values.map(|(_, value)| value.as_str());
                let values: Vec<_> = [first.as_str()].into_iter().chain(rest).collect();
                offered.push(CustomField {
                    name: name.clone(),
                    of: type_of(&values),
                    count: page.total,
                });
            }
        }
        Ok(offered)
    };
    library.core().tasks().blocking(look).await
}

/// The type of a field with these values.
fn type_of(values: &[&str]) -> FieldType {
    if values.iter().all(|value| field::number(value).is_some()) {
        FieldType::Number
    } else if values.iter().all(|value| field::date(value).is_some()) {
        FieldType::Date
    } else {
        FieldType::Text
    }
}

/// Defines a field, or changes the type of an existing one. The photos keep their values.
///
/// # Errors
/// The name or the choices are invalid, another field's name differs only in case or accents, there
/// are too many fields, or the ledger cannot write.
pub async fn define(library: &Library, name: &str, of: FieldType) -> Result<CommitState> {
    let known = settings(library.core()).fields;
    let alike = known.keys().find(|one| folded(one) == folded(name));
    if let Some(alike) = alike.filter(|alike| *alike != name) {
        let name = name.to_owned();
        let alike = alike.clone();
        return Err(EditError::FieldAlike { name, alike }.into());
    }
    let many = kinfolio_catalog::settings::FIELDS_MAX;
    if alike.is_none() && known.len() >= many {
        return Err(LibraryError::TooMany {
            what: "fields",
            max: many,
        });
    }
    set(library, name, Some(of)).await
}

/// Changes the type of an existing field.
///
/// # Errors
/// [`EditError::FieldUnknown`], the choices are invalid, or the ledger cannot write.
pub async fn change(library: &Library, name: &str, of: FieldType) -> Result<CommitState> {
    let (name, _) = known(library, name)?;
    set(library, &name, Some(of)).await
}

/// Removes a field. The values of photos stay in the ledger and appear again if a field with this
/// name is defined.
///
/// # Errors
/// [`EditError::FieldUnknown`], or the ledger cannot write.
pub async fn remove(library: &Library, name: &str) -> Result<CommitState> {
    let (name, _) = known(library, name)?;
    set(library, &name, None).await
}

async fn set(library: &Library, name: &str, of: Option<FieldType>) -> Result<CommitState> {
    let change = SettingsChange {
        fields: BTreeMap::from([(name.to_owned(), of)]),
        ..SettingsChange::default()
    };
    change_settings(library, change).await
}

/// Finds a field by its name, ignoring case. Returns its name in the household's spelling and its
/// type.
fn known(library: &Library, name: &str) -> Result<(String, FieldType)> {
    let known = settings(library.core()).fields;
    let alike = known.iter().find(|(one, _)| folded(one) == folded(name));
    if let Some((name, of)) = known.get_key_value(name).or(alike) {
        return Ok((name.clone(), of.clone()));
    }
    let name = name.to_owned();
    let names = known.into_keys().collect::<Vec<_>>().join(", ");
    let known = match names.as_str() {
        "" => "it has no fields".to_owned(),
        names => format!("its fields are {names}"),
    };
    Err(EditError::FieldUnknown { name, known }.into())
}

/// The change with its values in the format of their fields.
///
/// # Errors
/// A field is not defined, or does not accept the value.
pub(crate) fn checked(library: &Library, mut change: PhotoChange) -> Result<PhotoChange> {
    let asked = std::mem::take(&mut change.fields);
    for (name, value) in asked {
        let found = known(library, &name);
        let (name, value) = match (value, found) {
            (Some(text), found) => {
                let (name, of) = found?;
                let kept = of.value(&name, &text);
                let kept =
                    kept.map_err(|error| LibraryError::BadChange(ChangeError::Field(error)))?;
                (name, Some(kept))
            }
            // Values of a field that is no longer defined can still be cleared.
            (None, found) => (found.map_or(name, |(name, _)| name), None),
        };
        change.fields.insert(name, value);
    }
    Ok(change)
}

/// The household's saved searches, sorted by name.
pub fn searches(library: &Library) -> BTreeMap<String, String> {
    settings(library.core()).searches
}

/// Saves a search under a name, and replaces an earlier one with that name.
///
/// # Errors
/// The query or the name is invalid, there are too many, or the ledger cannot write.
pub async fn save_search(library: &Library, name: &str, query: String) -> Result<CommitState> {
    query::parse(library.core(), &query)?;
    let known = searches(library);
    let many = kinfolio_catalog::settings::SEARCHES_MAX;
    if known.len() >= many && !known.contains_key(name) {
        return Err(LibraryError::TooMany {
            what: "saved searches",
            max: many,
        });
    }
    set_search(library, name, Some(query)).await
}

/// Deletes a saved search.
///
/// # Errors
/// There is none with this name, or the ledger cannot write.
pub async fn forget_search(library: &Library, name: &str) -> Result<CommitState> {
    if !searches(library).contains_key(name) {
        return Err(EditError::SearchUnknown {
            name: name.to_owned(),
        }
        .into());
    }
    set_search(library, name, None).await
}

async fn set_search(library: &Library, name: &str, query: Option<String>) -> Result<CommitState> {
    let name = name.trim().to_owned();
    if name.is_empty() {
        return Err(LibraryError::BadSetting(SettingsError::Search));
    }
    let change = SettingsChange {
        searches: BTreeMap::from([(name, query)]),
        ..SettingsChange::default()
    };
    change_settings(library, change).await
}
