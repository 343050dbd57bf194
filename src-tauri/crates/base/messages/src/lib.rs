//! Messages for people: a text with a stable id, and its values kept apart so that the UI can translate it.
//!
//! Each crate lists its texts with [`messages!`]. The API sends the id, and the UI shows the text `message.ID` of the
//! user's language from `ui/src/i18n/library`. This crate knows only the English that commands print.
//!
//! A released id or sentence never changes. Ledgers store a message as its sentence and values, so a photo's warning
//! from last year would lose its id, and with it its translation, if the sentence were reworded here.

mod trouble;

use std::borrow::Cow;
use std::fmt;

pub use trouble::Trouble;

/// The text of a message, without values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageText {
    /// The name by which translations know the text, such as `file.empty`.
    pub id: &'static str,
    /// The English text, with `{names}` as placeholders for values.
    pub sentence: &'static str,
}

/// A text with its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    sentence: Cow<'static, str>,
    values: Vec<(Cow<'static, str>, String)>,
    /// The values that are messages themselves. `values` has them too, in English.
    parts: Vec<(&'static str, Message)>,
}

/// Defines texts as `NAME = "id", "English sentence";`, and the list `ALL` of them.
#[macro_export]
macro_rules! messages {
    ($($name:ident = $id:literal, $text:literal;)+) => {
        $(
            #[doc = concat!("`` ", $text, " ``")]
            pub const $name: $crate::MessageText = $crate::MessageText::new($id, $text);
        )+

        /// All messages of this list.
        pub const ALL: &[$crate::MessageText] = &[$($name),+];
    };
}

impl MessageText {
    /// Use [`messages!`] instead, which also lists the text. Only a listed text is translated.
    pub const fn new(id: &'static str, sentence: &'static str) -> Self {
        Self { id, sentence }
    }

    /// A message with `value` for the placeholder `{name}`.
    #[must_use]
    pub fn with(self, name: &'static str, value: impl fmt::Display) -> Message {
        Message::from(self).with(name, value)
    }

    /// See [`Message::with_part`].
    #[must_use]
    pub fn with_part(self, name: &'static str, part: impl Into<Message>) -> Message {
        Message::from(self).with_part(name, part)
    }
}

impl Message {
    /// A message that another program has stored. This program may not know its text.
    pub fn quoted(sentence: String, values: impl IntoIterator<Item = (String, String)>) -> Self {
        let values = values.into_iter();
        Self {
            sentence: sentence.into(),
            values: values.map(|(name, value)| (name.into(), value)).collect(),
            parts: Vec::new(),
        }
    }

    /// Adds `value` for the placeholder `{name}`.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl fmt::Display) -> Self {
        self.values.push((name.into(), value.to_string()));
        self
    }

    /// Adds a value that is translated too, such as the reason in `because {why}`.
    #[must_use]
    pub fn with_part(self, name: &'static str, part: impl Into<Self>) -> Self {
        let part = part.into();
        let mut whole = self.with(name, &part);
        whole.parts.push((name, part));
        whole
    }

    /// Whether this message has that text, whatever its values are.
    pub fn is(&self, text: MessageText) -> bool {
        self.sentence() == text.sentence
    }

    /// The values that are messages themselves, with the names of their placeholders.
    pub fn parts(&self) -> impl Iterator<Item = (&str, &Self)> {
        self.parts.iter().map(|(name, part)| (*name, part))
    }

    /// The English text without its values. Ledgers and files store it in place of the id.
    pub fn sentence(&self) -> &str {
        &self.sentence
    }

    /// The names of the placeholders with their values.
    pub fn values(&self) -> impl Iterator<Item = (&str, &str)> {
        let values = self.values.iter();
        values.map(|(name, value)| (&**name, value.as_str()))
    }
}

impl From<MessageText> for Message {
    fn from(text: MessageText) -> Self {
        Self {
            sentence: text.sentence.into(),
            values: Vec::new(),
            parts: Vec::new(),
        }
    }
}

/// Joins messages into one English text. `None` if there are none.
pub fn united(said: &[Message]) -> Option<String> {
    let texts: Vec<_> = said.iter().map(ToString::to_string).collect();
    (!texts.is_empty()).then(|| texts.join("; "))
}

/// Formats the message in English. A value is inserted unchanged, even if it looks like a
/// placeholder.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut rest = &*self.sentence;
        while let Some((before, after)) = rest.split_once('{') {
            f.write_str(before)?;
            let (name, after) = after.split_once('}').unwrap_or((after, ""));
            let value = self.values.iter().find(|(known, _)| *known == name);
            match value {
                Some((_, value)) => f.write_str(value)?,
                None => write!(f, "{{{name}}}")?,
            }
            rest = after;
        }
        f.write_str(rest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NO_SUCH: MessageText = MessageText::new("no_such", "`{given}` is no {what}");
    const FIXED: MessageText = MessageText::new("fixed", "as it is");

    #[test]
    fn placeholders_are_filled_by_name_and_values_are_not_expanded_again() {
        let said = NO_SUCH.with("given", "{what}");
        assert_eq!(
            said.clone().with("what", "date").to_string(),
            "`{what}` is no date"
        );
        assert_eq!(said.to_string(), "`{what}` is no {what}");
        assert_eq!(Message::from(FIXED).to_string(), "as it is");
        let values = [("given".to_owned(), "7".to_owned())];
        let quoted = Message::quoted("{given} and {more}".to_owned(), values);
        assert_eq!(quoted.to_string(), "7 and {more}");
        let both = [quoted, FIXED.into()];
        assert_eq!(united(&both).as_deref(), Some("7 and {more}; as it is"));
        assert_eq!(united(&[]), None);
    }
}
