//! Decisions that only a few named files may make: the version, what is published, and which rules an edit follows.

use std::collections::BTreeSet;
use std::fs;

use serde_json::Value;

use super::project::{collect, root, sources};

/// A second number is forgotten at the next release. Without its own, Tauri takes that of the crate.
#[test]
fn only_the_workspace_sets_the_version() {
    let read = |path: &str| fs::read_to_string(root().join(path)).unwrap();
    for path in [
        "src-tauri/tauri.conf.json",
        "deploy/desktop/tauri.bundle.json",
        "ui/package.json",
    ] {
        let settings: Value = serde_json::from_str(&read(path)).unwrap();
        assert_eq!(settings.get("version"), None, "{path}");
    }
    // People apply this file as it is, so it has to name the image.
    let image = format!("image: kinfolio:{}\n", env!("CARGO_PKG_VERSION"));
    assert!(
        read("deploy/kubernetes/statefulset.yaml").contains(&image),
        "statefulset.yaml lacks {image}"
    );
}

/// No edit adds to a link, except those of `core/writing/publishing.rs`. So a new feature cannot show more to visitors
/// unless it is listed here.
#[test]
fn only_what_a_person_has_asked_for_is_published() {
    let writers = [
        // A person shares an import, or a guest adds a photo.
        "features/ingest/src/admission/writing.rs",
        // It only withdraws.
        "features/sharing/src/lists.rs",
        // A person answers changes that are not shared yet, or makes an edit with `share=yes`.
        "features/sharing/src/unshared.rs",
        "library/src/action.rs",
        // A person makes a link, or had made one.
        "library/src/cloud_links/upload.rs",
        "library/src/links.rs",
        "library/src/migrations/published_lists.rs",
    ];
    let crates = root().join("src-tauri/crates");
    let mut files = Vec::new();
    collect(&crates, &mut files);
    files.retain(|path| {
        let text = fs::read_to_string(path).unwrap_or_default();
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        let code = String::from_iter(code.split_whitespace());
        let is_test = path
            .iter()
            .any(|part| part == "tests" || part == "tests.rs");
        let calls = [
            "publishing::write(",
            "share_edits(",
            "share_photos(",
            "LibraryEdit::Publication(Box",
        ];
        let is_below = path.starts_with(crates.join("state"));
        calls.iter().any(|call| code.contains(call)) && !is_test && !is_below
    });
    assert_eq!(
        BTreeSet::from_iter(files),
        BTreeSet::from(writers.map(|file| crates.join(file)))
    );
}

/// Edits name their rules, so no feature has to ask what other devices understand.
#[test]
fn only_replay_compares_feature_levels() {
    let mut files = sources();
    files.retain(|path| {
        let is_test = path
            .iter()
            .any(|part| part == "tests" || part == "tests.rs");
        let text = fs::read_to_string(path).unwrap();
        !is_test && (text.contains("FeatureLevel") || text.contains("Supports(level"))
    });
    // The second one only converts the announcements in older ledgers.
    let expected = [
        "state/catalog/src/replay/levels.rs",
        "state/edits/src/payload/wire.rs",
    ];
    assert_eq!(
        BTreeSet::from_iter(files),
        BTreeSet::from(expected.map(|file| root().join("src-tauri/crates").join(file)))
    );
}
