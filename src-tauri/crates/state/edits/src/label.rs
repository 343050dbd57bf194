//! Labels of photos: tags, albums, and people.
//!
//! A tag consists of parts from general to specific, for example `holiday/greece`; albums and people have plain
//! names. Upper and lower case are preserved. This module does not know which photo has which label.

use kinfolio_common::limits::CHANGE_LABELS_MAX;
pub use kinfolio_common::limits::{LABEL_CHARS_MAX, TAG_PARTS_MAX};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// A list of labels; a photo can have any number of labels from each.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    derive_more::Display,
)]
#[display("{}", self.noun())]
pub enum LabelKind {
    /// Tags, which can be nested.
    Tags,
    /// Albums.
    Albums,
    /// People.
    People,
}

/// Why a text is not a valid label of a list.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the {} {why}", .list.noun())]
pub struct LabelError {
    /// The list.
    pub list: LabelKind,
    /// The reason.
    pub why: LabelFault,
}

/// Why a text is not a valid label.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LabelFault {
    /// Only white space.
    #[error("needs at least one letter")]
    Empty,
    /// Two consecutive slashes, or one at either end.
    #[error("`{0}` has an empty part beside a `/`: write a name on both sides")]
    EmptyPart(String),
    /// Longer than [`LABEL_CHARS_MAX`].
    #[error("`{start}…` is {chars} characters long; at most {LABEL_CHARS_MAX} are allowed")]
    TooLong {
        /// The start of the text.
        start: String,
        /// Its length.
        chars: usize,
    },
    /// More than [`TAG_PARTS_MAX`] parts.
    #[error("`{tag}` has {parts} parts; at most {TAG_PARTS_MAX} are allowed")]
    TooDeep {
        /// The tag.
        tag: String,
        /// Its number of parts.
        parts: usize,
    },
    /// One change has more labels than [`CHANGE_LABELS_MAX`].
    #[error("list has {0} names; at most {CHANGE_LABELS_MAX} are allowed in one change: split it")]
    TooMany(usize),
    /// A line break, tab or other character that cannot be displayed.
    #[error("`{}` contains a control character: remove it", .0.escape_debug())]
    ControlCharacter(String),
}

impl LabelKind {
    /// All of them.
    pub const ALL: [LabelKind; 3] = [LabelKind::Tags, LabelKind::Albums, LabelKind::People];

    /// The word for one of its labels.
    pub fn noun(self) -> &'static str {
        match self {
            LabelKind::Tags => "tag",
            LabelKind::Albums => "album",
            LabelKind::People => "person",
        }
    }

    /// Its number in table keys, which must never change.
    pub fn number(self) -> u8 {
        match self {
            LabelKind::Tags => 0,
            LabelKind::Albums => 1,
            LabelKind::People => 2,
        }
    }

    /// Normalises a label to Unicode form C, without white space around it or around the parts of a tag. The
    /// names `.` and `..` become `․` and `‥`, which look the same but can be part of an address.
    ///
    /// # Errors
    /// [`LabelError`] describes the violated limit.
    pub fn label(self, text: &str) -> Result<String, LabelError> {
        self.fit(text).map_err(|why| LabelError { list: self, why })
    }

    fn fit(self, text: &str) -> Result<String, LabelFault> {
        let text = text.trim();
        if text.is_empty() {
            return Err(LabelFault::Empty);
        }
        let chars = text.chars().count();
        if chars > LABEL_CHARS_MAX {
            let start = text.chars().take(20).collect();
            return Err(LabelFault::TooLong { start, chars });
        }
        if text.chars().any(char::is_control) {
            return Err(LabelFault::ControlCharacter(text.to_owned()));
        }
        if self != LabelKind::Tags {
            return Ok(composed(addressable(text).to_owned()));
        }
        let parts: Vec<&str> = text.split('/').map(str::trim).map(addressable).collect();
        if parts.iter().any(|part| part.is_empty()) {
            return Err(LabelFault::EmptyPart(text.to_owned()));
        }
        if parts.len() > TAG_PARTS_MAX {
            return Err(LabelFault::TooDeep {
                tag: text.to_owned(),
                parts: parts.len(),
            });
        }
        Ok(composed(parts.join("/")))
    }
}

/// Replaces `.` and `..` with Unicode's leaders of one and two dots. A browser sends `/albums/../photos` as `/photos`,
/// even if the dots are percent-encoded, so nobody could open, rename or remove such an album.
///
/// Refusing these names would lose the albums that imports bring and that ledgers have. Stored edits pass here too.
pub(crate) fn addressable(name: &str) -> &str {
    match name {
        "." => "\u{2024}",
        ".." => "\u{2025}",
        _ => name,
    }
}

/// The text in NFC. Each record's labels pass here whenever it is read, and most are ASCII.
fn composed(text: String) -> String {
    if text.is_ascii() {
        text
    } else {
        text.nfc().collect()
    }
}

/// Renames a label or merges it with another. For a tag, this includes all tags nested in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabelRename {
    /// The list.
    pub list: LabelKind,
    /// The old name.
    pub from: String,
    /// The new name; `None` removes the label from all photos.
    pub to: Option<String>,
}

impl LabelRename {
    /// The part of `label` after the old name; `None` if the label is not affected.
    fn rest<'l>(&self, label: &'l str) -> Option<&'l str> {
        let rest = label.strip_prefix(self.from.as_str())?;
        let below = self.list == LabelKind::Tags && rest.starts_with('/');
        (rest.is_empty() || below).then_some(rest)
    }

    /// Checks that the new name of `label` is valid.
    ///
    /// # Errors
    /// [`LabelError`] describes the reason.
    pub fn check_new_name(&self, label: &str) -> Result<(), LabelError> {
        match (&self.to, self.rest(label)) {
            (Some(to), Some(rest)) => self.list.label(&format!("{to}{rest}")).map(drop),
            _ => Ok(()),
        }
    }

    /// Whether the new name of a tag is nested in the old one.
    pub fn moves_below_itself(&self) -> bool {
        self.to.as_ref().is_some_and(|to| self.affects(to))
    }

    /// Whether `label` is renamed or removed.
    pub fn affects(&self, label: &str) -> bool {
        self.rest(label).is_some()
    }

    /// The new name of `label`; `None` if it does not change, because it is not affected, is removed, or its new name
    /// would be too long.
    pub fn renamed(&self, label: &str) -> Option<String> {
        let to = self.to.as_ref()?;
        let rest = self.rest(label)?;
        let renamed = self.list.label(&format!("{to}{rest}")).ok()?;
        (renamed != label).then_some(renamed)
    }

    /// Whether `label` can be the result of this rename.
    pub fn can_produce(&self, label: &str) -> bool {
        let to = self.to.as_deref();
        let Some(rest) = to.and_then(|to| label.strip_prefix(to)) else {
            return false;
        };
        rest.is_empty() || (self.list == LabelKind::Tags && rest.starts_with('/'))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expect: Result<&str, &str>) {
        let got = LabelKind::Tags
            .label(text)
            .map_err(|error| error.to_string());
        assert_eq!(got.as_deref().map_err(String::as_str), expect, "{text:?}");
    }

    #[test]
    fn each_part_of_a_tag_is_trimmed() {
        check("beach", Ok("beach"));
        check("  Holiday / Greece ", Ok("Holiday/Greece"));
        check("a \"quoted\" tag", Ok("a \"quoted\" tag"));
        check("🎂/חתונה", Ok("🎂/חתונה"));
        check("cafe\u{301}", Ok("caf\u{e9}"));
        check("", Err("the tag needs at least one letter"));
        check(" \t", Err("the tag needs at least one letter"));
        check(
            "a//b",
            Err("the tag `a//b` has an empty part beside a `/`: write a name on both sides"),
        );
        check(
            "/a",
            Err("the tag `/a` has an empty part beside a `/`: write a name on both sides"),
        );
        check(
            "a\nb",
            Err("the tag `a\\nb` contains a control character: remove it"),
        );
    }

    #[test]
    fn no_name_is_a_dot_segment_of_an_address() {
        for list in LabelKind::ALL {
            for (text, name) in [(".", "․"), (" .. ", "‥"), ("‥", "‥"), ("...", "...")] {
                assert_eq!(list.label(text).as_deref(), Ok(name));
            }
        }
        check("../a/.", Ok("‥/a/․"));
    }

    #[test]
    fn tags_are_bounded() {
        assert!(LabelKind::Tags.label(&"x".repeat(200)).is_ok());
        check(
            &"x".repeat(10_000),
            Err(
                "the tag `xxxxxxxxxxxxxxxxxxxx…` is 10000 characters long; at most 200 are allowed",
            ),
        );
        assert!(LabelKind::Tags.label(&["a"; 16].join("/")).is_ok());
        let deep = ["a"; 17].join("/");
        let why = LabelKind::Tags.label(&deep).map_err(|error| error.why);
        assert!(matches!(why, Err(LabelFault::TooDeep { parts: 17, .. })));
    }

    #[test]
    fn albums_and_people_have_plain_names() {
        assert_eq!(LabelKind::Albums.label(" a/b/ ").as_deref(), Ok("a/b/"));
        let error = LabelKind::People.label("\t").unwrap_err().to_string();
        assert_eq!(error, "the person needs at least one letter");
    }

    #[test]
    fn moving_a_tag_also_moves_its_children() {
        let moved = |list, from: &str, to: &str, label: &str| {
            let from = from.to_owned();
            let to = Some(to.to_owned());
            LabelRename { list, from, to }.renamed(label)
        };
        let tag = |from, to, label| moved(LabelKind::Tags, from, to, label);
        assert_eq!(tag("a", "b", "a").as_deref(), Some("b"));
        assert_eq!(tag("a", "x/y", "a/b/c").as_deref(), Some("x/y/b/c"));
        assert_eq!(tag("a", "a/b", "a/c").as_deref(), Some("a/b/c"));
        assert_eq!(tag("a", "b", "ab"), None);
        assert_eq!(tag("a", "a", "a"), None);
        assert_eq!(tag("a", &"x".repeat(199), "a/bc"), None);
        assert_eq!(moved(LabelKind::Albums, "a", "b", "a/c"), None);
    }
}
