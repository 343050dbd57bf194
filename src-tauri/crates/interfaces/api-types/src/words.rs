//! The app's texts for the programs that show them without the page: the tray, notifications and `kinfolio status`.
//!
//! They come from the files in `ui/src/i18n/desktop`, which the page uses too, so each text is written once.

use serde_json::{Map, Value};

use crate::ledger::summary::{Advice, Sentence, Summary};

/// The code and the JSON of each language. `build.rs` lists the files.
pub const LANGUAGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/languages.rs"));

/// The texts of one language.
#[derive(Debug)]
pub struct Words(Map<String, Value>);

impl Words {
    /// The texts of the first of these languages that the app has, such as `de-AT`, or else those in English.
    pub fn new<'a>(wanted: impl IntoIterator<Item = &'a str>) -> Self {
        Self::choose(LANGUAGES, wanted)
    }

    /// A generated language for tests: English with `ж` for each letter. A Latin letter in a text that is made from
    /// these words is built into the code, or comes from a name.
    pub fn pseudo() -> Self {
        let mut texts = Value::Object(Self::new(["en"]).0);
        replace_letters(&mut texts);
        Self::choose(&[("uk", texts.to_string().as_str())], ["uk-UA"])
    }

    fn choose<'a>(languages: &[(&str, &str)], wanted: impl IntoIterator<Item = &'a str>) -> Self {
        let find = |tag: &str| {
            let language = tag.split(['-', '_']).next()?;
            languages
                .iter()
                .find(|(known, _)| known.eq_ignore_ascii_case(language))
        };
        let chosen = wanted.into_iter().find_map(find).or_else(|| find("en"));
        let texts = chosen.and_then(|(_, json)| serde_json::from_str(json).ok());
        Self(texts.unwrap_or_default())
    }

    /// A text without values.
    pub fn text(&self, key: &str) -> String {
        self.filled(key, 0, &[])
    }

    /// A text in the form for `count`, with that number and these values in it.
    pub fn filled(&self, key: &str, count: u64, values: &[(&str, &str)]) -> String {
        let entry = self.0.get(key).unwrap_or(&Value::Null);
        let form = if count == 1 { "one" } else { "other" };
        let template = entry.as_str().or(entry[form].as_str()).unwrap_or_default();
        // One pass through the template, so that braces in a device's name stay as they are.
        let mut parts = template.split('{');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for (name, rest) in parts.filter_map(|part| part.split_once('}')) {
            match values.iter().find(|(known, _)| *known == name) {
                Some((_, value)) => text.push_str(value),
                None if name == "count" => text.push_str(&self.number(count)),
                None => {}
            }
            text.push_str(rest);
        }
        text
    }

    /// A number with its thousands separated.
    pub fn number(&self, number: u64) -> String {
        match number / 1000 {
            0 => number.to_string(),
            thousands => format!(
                "{}{}{:03}",
                self.number(thousands),
                self.text("format.thousands"),
                number % 1000
            ),
        }
    }

    /// For example "2019, 2021 and 2024".
    pub fn list(&self, items: &[String]) -> String {
        match items.split_last() {
            Some((last, first @ [_, ..])) => self.filled(
                "format.and",
                0,
                &[("first", &first.join(", ")), ("last", last)],
            ),
            _ => items.concat(),
        }
    }

    /// The whole status line.
    pub fn status_line(&self, summary: &Summary) -> String {
        Vec::from_iter(
            summary
                .sentences
                .iter()
                .map(|sentence| self.sentence(sentence)),
        )
        .join(" · ")
    }

    /// One sentence of the status line.
    pub fn sentence(&self, sentence: &Sentence) -> String {
        let what = self.list(&Vec::from_iter(
            sentence.what.iter().map(|part| self.sentence(part)),
        ));
        let name = sentence.name.as_deref().unwrap_or_default();
        self.filled(
            &key("status", sentence.id),
            sentence.count.unwrap_or(0),
            &[("name", name), ("what", &what)],
        )
    }

    /// What to do about a status.
    pub fn advice(&self, advice: &Advice) -> String {
        self.filled(
            &key("advice", advice.id),
            0,
            &[("name", advice.name.as_deref().unwrap_or_default())],
        )
    }
}

/// Replaces the letters of all texts in `value`, except those of placeholders.
fn replace_letters(value: &mut Value) {
    match value {
        Value::Object(texts) => texts.values_mut().for_each(replace_letters),
        Value::String(text) => {
            let mut is_placeholder = false;
            let replace = |character: char| {
                is_placeholder = character == '{' || (is_placeholder && character != '}');
                if character.is_ascii_alphabetic() && !is_placeholder {
                    'ж'
                } else {
                    character
                }
            };
            *text = text.chars().map(replace).collect();
        }
        _ => {}
    }
}

fn key(area: &str, id: impl serde::Serialize) -> String {
    let id = serde_json::to_value(id).unwrap_or_default();
    format!("{area}.{}", id.as_str().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_status_line_has_the_words_and_numbers_of_its_language() {
        let what = json!([{ "id": "photos", "count": 1200 }, { "id": "other_files", "count": 1 }]);
        let sentences = json!([{ "id": "only_on", "count": 1201, "name": "{count}", "what": what }, { "id": "saving" }]);
        let summary = Summary {
            sentences: serde_json::from_value(sentences).unwrap(),
            ..Summary::default()
        };
        assert_eq!(
            Words::new(["xx"]).status_line(&summary),
            "1,200 photos and 1 other file are only on {count} · Saving changes…"
        );
        assert_eq!(
            Words::new(["xx", "de-AT"]).status_line(&summary),
            "1.200 Fotos und 1 andere Datei sind nur auf {count} · Änderungen werden gespeichert …"
        );
        assert_eq!(
            Words::pseudo().status_line(&summary),
            "1,200 жжжжжж жжж 1 жжжжж жжжж жжж жжжж жж {count} · жжжжжж жжжжжжж…"
        );
    }
}
