//! Compiles the fields that take a name: tags, albums, people, folders, devices and senders.
//!
//! An [exact](crate::Query::exactly) query means the whole name as it was typed. A search prefers that name, and
//! otherwise takes similar ones. An exclusion takes every name that differs only by accents, because leaving out too
//! much is the safe mistake.

use tantivy::query::RegexQuery;
use tantivy::schema::Field;
use unicode_normalization::UnicodeNormalization;

use super::{Compiler, token};
use crate::as_typed::is_same_name;
use crate::filter::Filter;
use crate::query::{Label, Words};
use crate::{fold, label_parts};

/// A shorter beginning of a device's id could be meant as a name, such as `dad`.
const EXACT_ID_CHARS_MIN: usize = 8;

impl Compiler<'_> {
    pub(super) fn tag(&self, tag: &Label) -> Filter {
        let is_named = |name: &str| tag.is_or_contains(name);
        self.label(self.fields.tag, tag, &self.labels.tags, &is_named)
    }

    pub(super) fn album(&self, album: &Label) -> Filter {
        let names = &self.labels.albums;
        // Imports can bring both "Sea" and "sea", and each has its own page and links. The page quotes its name.
        let is_spelled_out = album.part.is_empty() && names.contains(&album.typed);
        let is_named = |name: &str| {
            if is_spelled_out {
                name == album.typed
            } else {
                is_same_name(name, &album.typed)
            }
        };
        self.label(self.fields.album, album, names, &is_named)
    }

    fn label(
        &self,
        field: Field,
        label: &Label,
        names: &[String],
        is_named: &dyn Fn(&str) -> bool,
    ) -> Filter {
        let terms = &self.vocabulary.labels;
        if self.is_exact() || !self.is_excluding && names.iter().any(|name| is_named(name)) {
            return Filter::Labelled(terms.named(terms.with_term(field, &label.path), is_named));
        }
        let meant = label_parts::meant(label, names);
        let labels = meant.iter().flat_map(|name| terms.with_term(field, name));
        Filter::Labelled(labels.collect())
    }

    pub(super) fn person(&self, words: &Words) -> Filter {
        let terms = &self.vocabulary.labels;
        let similar = terms.with_row(self.fields.person, &words.tokens);
        if self.is_exact() {
            return Filter::Labelled(terms.named(similar, |name| is_same_name(name, &words.typed)));
        }
        let others = terms.named(similar, |name| {
            !self.is_excluding && words.is_other_person(name, &self.labels.people)
        });
        let without_others = Compiler {
            other_people: &others,
            ..*self
        };
        without_others.unscored_words(self.fields.person, words)
    }

    /// Photos in or below a folder with this name, so that `folder:delete` does not take the folder "never delete". A
    /// date before or after the name is no part of it: `folder:Tuscany` takes "2008-10 Tuscany".
    pub(super) fn in_folder_named(&self, name: &str) -> Filter {
        const DATE: &str = "[0-9 ._-]*";
        let escape = |c: char| c.escape_unicode().to_string();
        // macOS stores the names of folders decomposed.
        let composed: String = name.nfc().map(escape).collect();
        let decomposed: String = name.nfd().map(escape).collect();
        let named = format!("(?i:{composed}|{decomposed})");
        // A name with a digit may be a date itself, and "Box 1" is not "Box 12".
        let pattern = if name.contains(|c: char| c.is_ascii_digit()) {
            format!("(.*/)?{named}")
        } else {
            format!("(.*/)?{DATE}{named}{DATE}")
        };
        // Only a name that is longer than any folder's makes the pattern too large.
        RegexQuery::from_pattern(&pattern, self.fields.folder_path)
            .map_or(Filter::NOTHING, |query| self.by_tantivy(&query))
    }

    /// Photos added by the devices with this name, or whose id starts with the text.
    pub(super) fn device(&self, wanted: &str) -> Filter {
        let beginning = fold::fold(wanted);
        let may_be_id = !self.is_exact() || beginning.len() >= EXACT_ID_CHARS_MIN;
        let devices = self.devices.iter().filter(|(id, name)| {
            may_be_id && id.to_string().starts_with(&beginning) || self.is_called(name, wanted)
        });
        let devices = devices.map(|(id, _)| token(self.fields.device, &id.to_string()));
        Filter::Any(devices.collect())
    }

    /// Photos from the senders with this name, or with this key.
    pub(super) fn sender(&self, wanted: &str) -> Filter {
        let by_key = u64::from_str_radix(wanted, 16).ok();
        let named = self.senders.iter();
        let keys = named
            .filter(|sender| self.is_called(&sender.name, wanted))
            .map(|sender| sender.key)
            .chain(by_key.filter(|_| wanted.len() == 16));
        Filter::Any(
            keys.map(|key| Filter::Range(self.fields.sender, key..=key))
                .collect(),
        )
    }

    /// For a search, it is enough that the name has all wanted words.
    fn is_called(&self, name: &str, wanted: &str) -> bool {
        if self.is_exact() {
            return is_same_name(name, wanted);
        }
        let (name, words) = (fold::tokens(name), fold::tokens(wanted));
        !words.is_empty() && words.iter().all(|word| name.contains(word))
    }
}
