//! A problem that a status shows for as long as it lasts.

use std::fmt;

use crate::{Message, MessageText};

/// What is wrong and what to do. As with an error, the UI shows the text `message.ID`, or else `error.CODE`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// In English.
    pub text: String,
    /// The stable name of its kind, if it has one.
    pub code: Option<&'static str>,
    /// The message for translation, if it has one.
    pub message: Option<Message>,
}

impl Trouble {
    /// A problem that is translated by its code.
    pub fn coded(code: &'static str, text: String) -> Self {
        Self {
            text,
            code: Some(code),
            message: None,
        }
    }
}

impl From<Message> for Trouble {
    fn from(message: Message) -> Self {
        Self {
            text: message.to_string(),
            code: None,
            message: Some(message),
        }
    }
}

impl From<MessageText> for Trouble {
    fn from(text: MessageText) -> Self {
        Message::from(text).into()
    }
}

impl fmt::Display for Trouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}
