//! Finds the project's crates and sources for the tests that read them.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

pub(crate) fn root() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    // Without a `tests/..`, which would make every file one of a test.
    tests.parent().unwrap().to_path_buf()
}

/// The folder of each crate in `src-tauri/crates`, by its name.
pub(crate) fn crates() -> BTreeMap<String, PathBuf> {
    let mut crates = BTreeMap::new();
    let mut paths = vec![root().join("src-tauri/crates")];
    while let Some(path) = paths.pop() {
        if path.join("Cargo.toml").exists() {
            let name = path.file_name().unwrap().to_string_lossy().into_owned();
            crates.insert(name, path);
        } else if path.is_dir() {
            paths.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
        }
    }
    crates
}

/// Every Rust source of the project.
pub(crate) fn sources() -> Vec<PathBuf> {
    let mut found = Vec::new();
    for folder in ["bench", "src-tauri", "tests"] {
        collect(&root().join(folder), &mut found);
    }
    found.sort();
    found
}

/// Adds the Rust sources in and below `folder`, without generated ones.
pub(super) fn collect(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        if path.is_dir() && !matches!(name.as_str(), "gen" | "target" | "node_modules") {
            collect(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
}
