//! Compatibility with devices and files that supply a message only as finished English text.
//!
//! A laptop of any version refuses a connection with the words "it belongs to household ab12", and a released state
//! file holds the text about a forged segment. Neither format has a field for an id, so this module matches the text
//! against known sentences. Otherwise the UI could not translate it. New code passes a [`Message`] instead.

use crate::{Message, MessageText};

/// The message that reads `english`, if one of `texts` fits. A value that fits one of `parts` becomes a part.
pub fn parse(english: &str, texts: &[MessageText], parts: &[MessageText]) -> Option<Message> {
    texts
        .iter()
        .find_map(|text| parse_as(english, *text, parts))
}

fn parse_as(english: &str, text: MessageText, parts: &[MessageText]) -> Option<Message> {
    let mut pieces = text.sentence.split('{').peekable();
    let mut rest = english.strip_prefix(pieces.next()?)?;
    let mut message = Message::from(text);
    while let Some(piece) = pieces.next() {
        let (name, after) = piece.split_once('}')?;
        let value;
        // The last value reaches to the sentence's closing words, even if it contains those words itself.
        (value, rest) = match pieces.peek() {
            Some(_) => rest.split_once(after)?,
            None => (rest.strip_suffix(after)?, ""),
        };
        message = match parse(value, parts, &[]) {
            Some(part) => message.with_part(name, part),
            None => message.with(name, value),
        };
    }
    rest.is_empty().then_some(message)
}

#[cfg(test)]
mod tests {
    use super::*;

    const REFUSES: MessageText = MessageText::new("refuses", "{name} refuses: {why}");
    const FULL: MessageText = MessageText::new("full", "the disk {path} is full");
    const FIXED: MessageText = MessageText::new("fixed", "it is");

    #[test]
    fn a_message_is_parsed_from_its_english_text_with_its_parts() {
        let english = "NAS refuses: the disk /{ä} is full is full";
        let why = FULL.with("path", "/{ä} is full");
        let message = REFUSES.with("name", "NAS").with_part("why", why);
        assert_eq!(message.to_string(), english);
        assert_eq!(parse(english, &[FULL, REFUSES], &[FULL]), Some(message));
    }

    #[test]
    fn another_text_is_not_parsed() {
        for other in [
            "",
            "the disk ",
            "the disk /a is full again",
            "so the disk /a is full",
            "it is not",
        ] {
            assert_eq!(parse(other, &[FULL, FIXED], &[]), None, "{other}");
        }
    }
}
