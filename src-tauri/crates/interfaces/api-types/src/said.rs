//! Messages with their id, text and values apart, so that a page can translate them.

use std::collections::BTreeMap;

use kinfolio_library::messages::{self, Message, Trouble};
use serde::{Deserialize, Serialize};

/// A message and its values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct SaidBody {
    /// The stable name of the message. Missing if this version does not know the sentence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(schema_with = known_ids))]
    pub id: Option<String>,
    /// The English text, with `{names}` as placeholders for values.
    #[cfg_attr(feature = "openapi", schema(schema_with = known_sentences))]
    pub sentence: String,
    /// The values by placeholder.
    pub values: BTreeMap<String, String>,
    /// The values that are messages themselves, by placeholder. `values` has them in English.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "openapi", schema(no_recursion))]
    pub parts: BTreeMap<String, SaidBody>,
}

/// All ids. A test of the UI reads them from the description, and checks that each has its text.
#[cfg(feature = "openapi")]
fn known_ids() -> utoipa::openapi::Object {
    one_of(
        "The stable name of the message. Missing if this version does not know the sentence.",
        messages::of_all_crates().map(|text| text.id),
    )
}

/// All sentences, in the order of [`known_ids`].
#[cfg(feature = "openapi")]
fn known_sentences() -> utoipa::openapi::Object {
    one_of(
        "The English text, with `{names}` as placeholders for values.",
        messages::of_all_crates().map(|text| text.sentence),
    )
}

#[cfg(feature = "openapi")]
fn one_of(description: &str, all: impl Iterator<Item = &'static str>) -> utoipa::openapi::Object {
    use utoipa::openapi::schema::{ObjectBuilder, Type};

    ObjectBuilder::new()
        .schema_type(Type::String)
        .description(Some(description))
        .enum_values(Some(all))
        .build()
}

impl From<&Message> for SaidBody {
    fn from(said: &Message) -> Self {
        let values = said.values();
        Self {
            id: messages::id_of(said).map(str::to_owned),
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
