//! Localisable messages for users: an English text, with its values kept separately so that the UI
//! can translate it.
//!
//! Each crate lists its messages in one place ([`messages!`]), so that a test can check that the
//! UI's translations are complete. This crate knows only English, and not what the messages are
//! about.

mod trouble;

use std::borrow::Cow;
use std::fmt;

pub use trouble::Trouble;

/// An English text with `{names}` as placeholders for values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageText(pub &'static str);

/// A text with its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    sentence: Cow<'static, str>,
    values: Vec<(Cow<'static, str>, String)>,
    /// The values that are messages themselves. `values` has them too, in English.
    parts: Vec<(&'static str, Message)>,
}

/// Defines message texts, and the list `ALL` of them.
#[macro_export]
macro_rules! messages {
    ($($name:ident = $text:literal;)+) => {
        $(
            #[doc = concat!("`` ", $text, " ``")]
            pub const $name: $crate::MessageText = $crate::MessageText($text);
        )+

        /// All messages of this list.
        pub const ALL: &[$crate::MessageText] = &[$($name),+];
    };
}

impl MessageText {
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

    /// The message with this text that reads `english`, if there is one. A value that has one of the texts in `parts`
    /// becomes a part.
    ///
    /// This is only for sentences that a file or another device has as plain text.
    pub fn parse(self, english: &str, parts: &[Self]) -> Option<Message> {
        let mut pieces = self.0.split('{').peekable();
        let mut rest = english.strip_prefix(pieces.next()?)?;
        let mut message = Message::from(self);
        while let Some(piece) = pieces.next() {
            let (name, after) = piece.split_once('}')?;
            let value;
            (value, rest) = match pieces.peek() {
                Some(_) => rest.split_once(after)?,
                None => (rest.strip_suffix(after)?, ""),
            };
            message = message.with_text(name, value, parts);
        }
        rest.is_empty().then_some(message)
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

    /// Adds `text` as a part if it is one of `ours`. Any other, such as a name or the system's error, stays a value.
    #[must_use]
    pub fn with_text(self, name: &'static str, text: &str, ours: &[MessageText]) -> Self {
        match ours.iter().find_map(|one| one.parse(text, &[])) {
            Some(part) => self.with_part(name, part),
            None => self.with(name, text),
        }
    }

    /// The values that are messages themselves, with the names of their placeholders.
    pub fn parts(&self) -> impl Iterator<Item = (&str, &Self)> {
        self.parts.iter().map(|(name, part)| (*name, part))
    }

    /// The English text without its values. Translations use it as their key.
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
    fn from(sentence: MessageText) -> Self {
        Self {
            sentence: sentence.0.into(),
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

    const REFUSES: MessageText = MessageText("{name} refuses: {why}");
    const FULL: MessageText = MessageText("the disk {path} is full");

    #[test]
    fn a_message_is_parsed_from_its_english_text_with_its_parts() {
        let english = "NAS refuses: the disk /{ä} is full is full";
        let why = FULL.with("path", "/{ä} is full");
        let message = REFUSES.with("name", "NAS").with_part("why", why);
        assert_eq!(message.to_string(), english);
        assert_eq!(REFUSES.parse(english, &[FULL]), Some(message));
    }

    #[test]
    fn another_text_is_not_parsed() {
        for other in [
            "",
            "the disk ",
            "the disk /a is full again",
            "so the disk /a is full",
        ] {
            assert_eq!(FULL.parse(other, &[]), None, "{other}");
        }
        assert_eq!(MessageText("it is").parse("it is not", &[]), None);
    }

    #[test]
    fn placeholders_are_filled_by_name_and_values_are_not_expanded_again() {
        let said = MessageText("`{given}` is no {what}").with("given", "{what}");
        assert_eq!(
            said.clone().with("what", "date").to_string(),
            "`{what}` is no date"
        );
        assert_eq!(said.to_string(), "`{what}` is no {what}");
        assert_eq!(
            Message::from(MessageText("as it is")).to_string(),
            "as it is"
        );
        let values = [("given".to_owned(), "7".to_owned())];
        let quoted = Message::quoted("{given} and {more}".to_owned(), values);
        assert_eq!(quoted.to_string(), "7 and {more}");
        let both = [quoted, MessageText("as it is").into()];
        assert_eq!(united(&both).as_deref(), Some("7 and {more}; as it is"));
        assert_eq!(united(&[]), None);
    }
}
