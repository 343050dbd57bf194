//! Public names follow the glossary: none contains a word from its column "do not use".

use std::collections::BTreeSet;
use std::fs;

use walkdir::WalkDir;

use crate::rules::project::{root, sources};

const GLOSSARY: &str = "docs/internals/glossary.md";

/// Names that were public before the glossary, or that are part of released JSON or flags. Each line has a crate, or
/// `ui`, and its names.
///
/// Add a name only if a released format or a real bucket of a cloud needs the word.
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
    for text in ui_sources() {
        let names = exported_names(&text).filter(|name| has_phrase(name, &rejected));
        found.extend(names.map(|name| format!("ui {name}")));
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
        pub fn list_buckets() {}
        pub use self::{
            Asset as Photo,
            Store as Vault,
        };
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
        "list_buckets",
        "Vault",
    ];
    assert_eq!(names, expected);
}

#[test]
fn a_rejected_word_is_found_in_an_export_of_the_ui() {
    let code = "
        export interface BucketState {}
        export async function loadThumbs() {}
        export const preview = asset;
        function wipe() {}
    ";
    let rejected = rejected_phrases();
    let names = exported_names(code).filter(|name| has_phrase(name, &rejected));
    assert_eq!(Vec::from_iter(names), ["BucketState", "loadThumbs"]);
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
    let mut is_in_reexport = false;
    for line in text.lines().filter(|line| !line.is_empty()) {
        let code = line.trim_start();
        let indent = line.len() - code.len();
        let mut identifiers = code.split(|c: char| !c.is_alphanumeric() && c != '_');
        variant_indent = variant_indent.filter(|&variants| indent >= variants);
        if is_in_reexport || code.starts_with("pub use ") {
            // Only an alias is a new name. The other names are checked where they are declared.
            let aliases = code.split(" as ").skip(1);
            names.extend(aliases.filter_map(|rest| rest.split([',', ';', '}']).next()));
            is_in_reexport = !code.ends_with(';');
        } else if code.starts_with("pub ") {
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

/// The texts of the UI's modules and components, except those that are generated from the released API.
fn ui_sources() -> impl Iterator<Item = String> {
    let entries = WalkDir::new(root().join("ui/src")).into_iter();
    entries
        .filter_entry(|entry| entry.file_name() != "generated")
        .map(|entry| entry.unwrap().into_path())
        .filter(|path| {
            path.extension()
                .is_some_and(|end| end == "ts" || end == "svelte")
        })
        .map(|path| fs::read_to_string(path).unwrap())
}

/// The names that a TypeScript module declares and exports.
fn exported_names(text: &str) -> impl Iterator<Item = &str> {
    const KEYWORDS: [&str; 8] = [
        "async",
        "class",
        "const",
        "default",
        "function",
        "interface",
        "let",
        "type",
    ];
    text.lines().filter_map(|line| {
        let declaration = line.trim_start().strip_prefix("export ")?;
        let mut identifiers = declaration.split(|c: char| !c.is_alphanumeric() && c != '_');
        identifiers.find(|word| !KEYWORDS.contains(word))
    })
}

/// Whether `name` has one of the phrases, also in the plural.
fn has_phrase(name: &str, phrases: &[Vec<String>]) -> bool {
    let name = format!(" {} ", words(name).join(" "));
    phrases.iter().any(|phrase| {
        let phrase = phrase.join(" ");
        name.contains(&format!(" {phrase} ")) || name.contains(&format!(" {phrase}s "))
    })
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
