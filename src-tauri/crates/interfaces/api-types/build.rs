//! Embeds every file of `ui/src/i18n/desktop` for `words.rs`, so that a new language needs no change to the code.

// Build scripts send instructions to cargo on stdout.
#![allow(clippy::print_stdout)]

use std::path::Path;
use std::{env, fs, io};

const FOLDER: &str = "../../../../ui/src/i18n/desktop";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={FOLDER}");
    let mut languages = Vec::new();
    for entry in fs::read_dir(FOLDER)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if let Some(language) = name.strip_suffix(".json") {
            languages.push((language.to_owned(), fs::read_to_string(entry.path())?));
        }
    }
    // The order in which a folder is listed differs between machines.
    languages.sort();
    let out = env::var_os("OUT_DIR").ok_or_else(|| io::Error::other("OUT_DIR is not set"))?;
    // `Debug` writes the pairs of strings as a Rust expression.
    let code = format!("&{languages:?}");
    fs::write(Path::new(&out).join("languages.rs"), code)
}
