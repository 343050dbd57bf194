//! Messages with separate text and values, so that a page can translate them.

use std::collections::BTreeMap;

use kinfolio_library::messages::{Message, Trouble};
use serde::{Deserialize, Serialize};

/// A message and its values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SaidBody {
    /// The English text, with `{names}` as placeholders for values.
    #[cfg_attr(feature = "openapi", schema(schema_with = known))]
    pub sentence: String,
    /// The values by placeholder.
    pub values: BTreeMap<String, String>,
    /// The values that are messages themselves, by placeholder. `values` has them in English.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "openapi", schema(no_recursion))]
    pub parts: BTreeMap<String, SaidBody>,
}

/// All known messages, so that translations can be checked for completeness.
#[cfg(feature = "openapi")]
fn known() -> utoipa::openapi::Object {
    use utoipa::openapi::schema::{ObjectBuilder, Type};

    let all = kinfolio_library::messages::of_all_crates().map(|sentence| sentence.0);
    ObjectBuilder::new()
        .schema_type(Type::String)
        .description(Some(
            "The English text, with `{names}` as placeholders for values.",
        ))
        .enum_values(Some(all))
        .build()
}

impl From<&Message> for SaidBody {
    fn from(said: &Message) -> Self {
        let values = said.values();
        Self {
            sentence: said.sentence().to_owned(),
            values: values
                .map(|(name, value)| (name.to_owned(), value.to_owned()))
                .collect(),
            parts: said
                .parts()
                .map(|(name, part)| (name.to_owned(), part.into()))
                .collect(),
        }
    }
}

pub(crate) fn message_of(trouble: &Trouble) -> Option<SaidBody> {
    trouble.message.as_ref().map(SaidBody::from)
}

pub(crate) fn code_of(trouble: &Trouble) -> Option<String> {
    trouble.code.map(str::to_owned)
}
