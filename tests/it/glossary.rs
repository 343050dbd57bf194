//! Public names follow the glossary: none contains a word from its column "do not use".

use std::collections::BTreeSet;
use std::fs;

use crate::structure::{root, sources};

const GLOSSARY: &str = "docs/internals/glossary.md";

/// Names that were public before the glossary, or that are part of released JSON or flags. Each line has a crate and
/// its names. Add a name only if a released format or a real bucket of a cloud needs the word.
const EXCEPTIONS: &str = include_str!("glossary/exceptions.txt");

/// A longer glossary would not be read.
const TERMS_MAX: usize = 40;

#[test]
fn no_public_name_has_a_word_that_the_glossary_rejects() {
    let rejected = rejected_phrases();
    let mut found = BTreeSet::new();
    for path in sources() {
        let Some(crate_name) = crate_of(path.to_str().unwrap()) else {
            continue;
        };
        let text = fs::read_to_string(&path).unwrap();
        for name in public_names(&text) {
            if has_phrase(name, &rejected) {
                found.insert(format!("{crate_name} {name}"));
            }
        }
    }

    let allowed = exceptions();
    let new = Vec::from_iter(found.difference(&allowed));
    assert!(new.is_empty(), "rename these, see {GLOSSARY}: {new:#?}");
    let unused = Vec::from_iter(allowed.difference(&found));
    assert!(unused.is_empty(), "remove these exceptions: {unused:#?}");
}

#[test]
fn a_rejected_word_is_found_in_every_kind_of_public_name() {
    let code = "
        pub struct BucketStatus {
            pub last_asset: u32,
            pub(crate) asset: u32,
            blob: u32,
        }
        pub enum Source {
            /// Blob is only a word of this comment.
            FromBlob(u32),
            Device { name: String },
        }
        pub const fn peer_link_count() {}
        pub async fn open_link() {}
        pub fn stop() {}
        pub const BLOB_BYTES_MAX: usize = 1;
    ";
    let rejected = rejected_phrases();
    let mut names = public_names(code);
    names.retain(|name| has_phrase(name, &rejected));
    let expected = [
        "BucketStatus",
        "last_asset",
        "FromBlob",
        "peer_link_count",
        "BLOB_BYTES_MAX",
    ];
    assert_eq!(names, expected);
}

#[test]
fn the_glossary_is_short() {
    let terms = last_columns().len();
    assert!((1..=TERMS_MAX).contains(&terms), "{terms} terms");
}

/// The cell "do not use" of each term.
fn last_columns() -> Vec<String> {
    let page = fs::read_to_string(root().join(GLOSSARY)).unwrap();
    let (terms, _) = page.split_once("\n## Older names").unwrap();
    terms
        .lines()
        .filter(|line| line.starts_with("| ") && !line.starts_with("| term |"))
        .map(|row| row.rsplit('|').nth(1).unwrap().to_owned())
        .collect()
}

/// The words and phrases that names must not contain, each as its words.
fn rejected_phrases() -> Vec<Vec<String>> {
    let cells = last_columns().concat();
    let quoted = cells.split('`').skip(1).step_by(2);
    quoted.map(words).collect()
}

fn exceptions() -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for line in EXCEPTIONS.lines() {
        let (crate_name, names) = line.split_once(": ").unwrap();
        all.extend(names.split(' ').map(|name| format!("{crate_name} {name}")));
    }
    all
}

/// The folder name of the product's crate whose `src` has this file. `None` for tests and benchmarks.
fn crate_of(path: &str) -> Option<&str> {
    let inside = &path[path.find("/src-tauri/")?..];
    let (folder, _) = inside.split_once("/src/")?;
    folder.rsplit('/').next()
}

/// The items, fields and variants that other crates can name. The text must be formatted by rustfmt.
fn public_names(text: &str) -> Vec<&str> {
    const KEYWORDS: [&str; 11] = [
        "async", "const", "enum", "fn", "mod", "static", "struct", "trait", "type", "unsafe", "",
    ];
    let mut names = Vec::new();
    // The indentation of the variants, while the lines are inside a public enum.
    let mut variant_indent = None;
    for line in text.lines().filter(|line| !line.is_empty()) {
        let code = line.trim_start();
        let indent = line.len() - code.len();
        let mut identifiers = code.split(|c: char| !c.is_alphanumeric() && c != '_');
        variant_indent = variant_indent.filter(|&variants| indent >= variants);
        if code.starts_with("pub ") && !code.starts_with("pub use ") {
            names.extend(identifiers.skip(1).find(|word| !KEYWORDS.contains(word)));
            if code.starts_with("pub enum ") {
                variant_indent = Some(indent + 4);
            }
        } else if variant_indent == Some(indent) && code.starts_with(char::is_uppercase) {
            names.extend(identifiers.next());
        }
    }
    names
}

fn has_phrase(name: &str, phrases: &[Vec<String>]) -> bool {
    let words = words(name);
    let contains = |phrase: &Vec<String>| words.windows(phrase.len()).any(|some| some == phrase);
    phrases.iter().any(contains)
}

/// Splits `snake_case`, `CamelCase`, `UPPER_CASE` or a phrase into words in lower case.
fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut previous = ' ';
    for letter in name.chars() {
        if letter.is_uppercase() && previous.is_lowercase() {
            spaced.push(' ');
        }
        spaced.extend(letter.to_lowercase());
        previous = letter;
    }
    let words = spaced.split([' ', '_']);
    words.map(str::to_owned).collect()
}
