//! Tags, albums, people and places with their counts; custom fields; saved searches.

use kinfolio_library::catalog::FieldType;
use kinfolio_library::fields::CustomField;
use serde::{Deserialize, Serialize};

use super::State;

/// A name and its number of photos.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Counted {
    /// The name.
    pub name: String,
    /// Number of photos, not counting the trash.
    pub count: u64,
}

/// The household's tags.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Tags {
    /// By name. The counts include only photos with exactly this tag.
    pub tags: Vec<Counted>,
}

/// People in photos.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct People {
    /// By name.
    pub people: Vec<Counted>,
}

/// Places where photos were taken.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Places {
    /// Town, region and country, most frequent first.
    pub places: Vec<Counted>,
}

/// Cameras that took photos.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Cameras {
    /// Brand and model, most frequent first.
    pub cameras: Vec<Counted>,
}

/// A label to create.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewLabel {
    /// Its name; `/` separates the parts of a nested tag.
    pub name: String,
}

/// A new name for a label.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct LabelChange {
    /// The new name. If it exists already, the two labels are merged.
    pub name: String,
}

/// The household's custom fields.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Fields {
    /// By name.
    pub fields: Vec<FieldBody>,
    /// Fields that the household has not defined but that imported files have values for. Each can be defined as it
    /// is listed here.
    #[serde(default)]
    pub offered: Vec<FieldBody>,
}

/// A custom field.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FieldBody {
    /// Its name, as in `field.NAME:`.
    pub name: String,
    /// The type of its values.
    #[serde(rename = "type")]
    pub of: FieldKind,
    /// With `choice`: the options.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
    /// Number of photos with a value; ignored in requests.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(read_only))]
    pub count: u64,
}

/// A new type for a field.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct FieldChange {
    /// The type of its values.
    #[serde(rename = "type")]
    pub of: FieldKind,
    /// With `choice`: the options.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<String>,
}

/// The type of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "lowercase")]
pub enum FieldKind {
    /// One line of text.
    Text,
    /// A number.
    Number,
    /// A date, `yyyy-mm-dd`.
    Date,
    /// One of several texts.
    Choice,
}

impl FieldKind {
    /// Converts to the library's type.
    pub fn with(self, choices: Vec<String>) -> FieldType {
        match self {
            Self::Text => FieldType::Text,
            Self::Number => FieldType::Number,
            Self::Date => FieldType::Date,
            Self::Choice => FieldType::Choice(choices),
        }
    }
}

impl From<CustomField> for FieldBody {
    fn from(field: CustomField) -> Self {
        let (of, choices) = match field.of {
            FieldType::Text => (FieldKind::Text, Vec::new()),
            FieldType::Number => (FieldKind::Number, Vec::new()),
            FieldType::Date => (FieldKind::Date, Vec::new()),
            FieldType::Choice(choices) => (FieldKind::Choice, choices),
        };
        Self {
            name: field.name,
            of,
            choices,
            count: field.count,
        }
    }
}

/// The household's saved searches.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Searches {
    /// By name.
    pub searches: Vec<SavedSearch>,
}

/// A search with a name.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct SavedSearch {
    /// Its name.
    pub name: String,
    /// The query.
    pub query: String,
}

/// The result of defining a field or search.
#[derive(Clone, Debug, Serialize, Deserialize, derive_more::From)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[from(kinfolio_library::edit::CommitState)]
pub struct Defined {
    /// Whether the definition is in the chain.
    pub state: State,
}
