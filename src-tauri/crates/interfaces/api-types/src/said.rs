//! Messages with separate text and values, so that a page can translate them.

use std::collections::BTreeMap;

use kinfolio_library::messages::Message;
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
        }
    }
}
