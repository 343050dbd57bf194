//! Custom fields: their names, types and values.
//!
//! This module does not know which photo has which value, or who defined a field.

use jiff::civil::Date;
pub use kinfolio_common::limits::{FIELD_NAME_CHARS_MAX, FIELD_VALUE_CHARS_MAX};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// Maximum number of choices.
pub const CHOICES_MAX: usize = 100;

/// The type of a field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldType {
    /// Any text of one line.
    Text,
    /// A number, for example `12` or `-0.5`.
    Number,
    /// A date, for example `2019-07-12`.
    Date,
    /// One of these texts.
    Choice(Vec<String>),
}

/// Why a field or its value is invalid.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FieldError {
    /// A name that search queries could not contain.
    #[error(
        "{0:?} is not a valid field name: use 1 to {FIELD_NAME_CHARS_MAX} letters, digits, `-` and `_`"
    )]
    Name(String),
    /// A value is too long.
    #[error("the value is {0} characters long; at most {FIELD_VALUE_CHARS_MAX} are allowed")]
    TooLong(usize),
    /// A value is empty or has several lines.
    #[error("the value {0:?} is empty or contains a control character: use one line of text")]
    NotALine(String),
    /// A value does not match the field's type.
    #[error("{value:?} is not a valid value for the field `{name}`, which needs a {expected}")]
    Type {
        /// The field.
        name: String,
        /// The value.
        value: String,
        /// The expected type, with an example.
        expected: String,
    },
    /// The number of choices is out of range.
    #[error("a choice field needs 1 to {CHOICES_MAX} different choices; {0} were given")]
    Choices(usize),
}

/// Normalises a field name.
pub fn name(text: &str) -> Result<String, FieldError> {
    let name: String = text.trim().nfc().collect();
    let chars = name.chars().count();
    let fits = |c: char| c.is_alphanumeric() || c == '-' || c == '_';
    if chars == 0 || chars > FIELD_NAME_CHARS_MAX || !name.chars().all(fits) {
        return Err(FieldError::Name(text.chars().take(60).collect()));
    }
    Ok(name)
}

/// Normalises a value, independent of its type.
pub fn value(text: &str) -> Result<String, FieldError> {
    let value: String = text.trim().nfc().collect();
    let chars = value.chars().count();
    if chars > FIELD_VALUE_CHARS_MAX {
        return Err(FieldError::TooLong(chars));
    }
    if chars == 0 || value.chars().any(char::is_control) {
        return Err(FieldError::NotALine(value.chars().take(60).collect()));
    }
    Ok(value)
}

impl FieldType {
    /// Validates the type.
    ///
    /// # Errors
    /// [`FieldError`] describes the problem with its choices.
    pub fn checked(self) -> Result<FieldType, FieldError> {
        let FieldType::Choice(texts) = self else {
            return Ok(self);
        };
        let mut choices = Vec::with_capacity(texts.len());
        for text in &texts {
            let choice = value(text)?;
            if choices.contains(&choice) {
                return Err(FieldError::Choices(texts.len()));
            }
            choices.push(choice);
        }
        if choices.is_empty() || choices.len() > CHOICES_MAX {
            return Err(FieldError::Choices(choices.len()));
        }
        Ok(FieldType::Choice(choices))
    }

    /// Normalises a value of the field `name` for storage.
    ///
    /// # Errors
    /// [`FieldError::Type`] describes the expected value.
    pub fn value(&self, name: &str, text: &str) -> Result<String, FieldError> {
        let value = value(text)?;
        let (fits, expected) = match self {
            FieldType::Text => (true, String::new()),
            FieldType::Number => (
                number(&value).is_some(),
                "number (write it as 12 or -0.5)".to_owned(),
            ),
            FieldType::Date => (
                date(&value).is_some(),
                "date (write it as 2019-07-12)".to_owned(),
            ),
            FieldType::Choice(choices) => {
                let same = |choice: &&String| choice.to_lowercase() == value.to_lowercase();
                if let Some(choice) = choices.iter().find(same) {
                    return Ok(choice.clone());
                }
                (false, format!("choice ({})", choices.join(", ")))
            }
        };
        if fits {
            return Ok(value);
        }
        Err(FieldError::Type {
            name: name.to_owned(),
            value,
            expected,
        })
    }
}

/// Parses a value as a number.
pub fn number(value: &str) -> Option<f64> {
    let number: f64 = value.parse().ok()?;
    let digits = value
        .bytes()
        .all(|byte| byte.is_ascii_digit() || b"+-.".contains(&byte));
    (digits && number.is_finite()).then_some(number)
}

/// Parses a value as a date in the form `2019-07-12`.
pub fn date(value: &str) -> Option<Date> {
    let date: Date = value.parse().ok()?;
    (date.to_string() == value).then_some(date)
}

/// Number of days since 1970-01-01.
pub fn days(date: Date) -> i64 {
    let since = date - jiff::civil::date(1970, 1, 1);
    i64::from(since.get_days())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_must_match_the_field_type() {
        let check = |of: &FieldType, text: &str, expect: Result<&str, &str>| {
            let got = of.value("f", text).map_err(|error| error.to_string());
            match (got, expect) {
                (Ok(got), Ok(expect)) => assert_eq!(got, expect),
                (Err(got), Err(part)) => assert!(got.contains(part), "{got}"),
                (got, expect) => panic!("{text:?}: {got:?}, not {expect:?}"),
            }
        };
        check(&FieldType::Text, " Müller ", Ok("Müller"));
        check(&FieldType::Text, "", Err("one line"));
        check(&FieldType::Text, "a\nb", Err("one line"));
        check(&FieldType::Text, &"x".repeat(1_001), Err("1001 characters"));
        for number in ["12", "-0.5", "+3", ".5"] {
            check(&FieldType::Number, number, Ok(number));
        }
        for none in ["1e3", "inf", "NaN", "12 km", "--1"] {
            check(&FieldType::Number, none, Err("needs a number"));
        }
        check(&FieldType::Date, "2019-07-12", Ok("2019-07-12"));
        for none in ["2019-02-30", "12.7.2019", "2019-07", "20190712"] {
            check(&FieldType::Date, none, Err("needs a date"));
        }
        let choice = FieldType::Choice(vec!["Attic".to_owned(), "Cellar".to_owned()]);
        check(&choice, "attic", Ok("Attic"));
        check(&choice, "garage", Err("Attic, Cellar"));
    }

    #[test]
    fn names_can_be_searched_for() {
        for good in ["Inventory", "année", "box-2", "a_b"] {
            assert_eq!(name(good).as_deref(), Ok(good));
        }
        for bad in ["", "a b", "a:b", "a.b", "\"a\"", &"x".repeat(41)] {
            assert!(name(bad).is_err(), "{bad:?}");
        }
        assert!(FieldType::Choice(Vec::new()).checked().is_err());
        let twice = vec!["a".to_owned(), "a ".to_owned()];
        assert!(FieldType::Choice(twice).checked().is_err());
    }
}
