//! Which crate may use which, and which features of their dependencies the programs and the tests turn on.

use std::collections::BTreeSet;
use std::process::Command;

use harness::library::ran;
use serde_json::Value;

use super::project::{crates, root};

/// The crates that each of our crates may use.
#[rustfmt::skip]
const DEPENDENCIES: [(&str, &str); 52] = [
    ("common", ""),
    ("power", ""),
    ("environment", "common power"),
    ("messages", ""),
    ("consensus", ""),
    ("chain", "common"),
    ("proof", ""),
    ("transport", "chain consensus environment"),
    ("node", "chain common consensus environment messages transport"),
    ("places", ""),
    ("resize", ""),
    ("metadata", "common messages"),
    ("formats", "common environment messages metadata places"),
    ("pixels", "common environment formats messages metadata resize"),
    ("stores", "common environment formats messages metadata pixels"),
    ("samples", "formats metadata pixels resize"),
    ("vision", "common metadata resize"),
    ("edits", "chain common messages metadata"),
    ("catalog", "chain common edits metadata"),
    ("search", "catalog common messages places"),
    ("device-store", "common environment"),
    ("folders", "catalog common device-store environment formats messages stores"),
    ("core", "catalog common device-store environment folders formats messages node places search stores"),
    ("backup-store", "common environment"),
    ("backup-branches", "backup-store catalog core environment messages node"),
    ("backup", "backup-branches backup-store catalog common core device-store environment messages node stores"),
    ("replication", "backup catalog common core environment folders formats messages node stores"),
    ("ingest-pipeline", "common environment formats messages metadata pixels stores"),
    ("ingest", "backup catalog common core environment folders formats ingest-pipeline messages node search stores"),
    ("access", "catalog common core environment node"),
    ("recognition", "catalog common core environment formats node pixels replication search stores vision"),
    ("export", "catalog common core environment formats messages pixels replication stores vision"),
    ("tidy", "catalog common core environment folders formats ingest pixels places recognition search stores"),
    ("sharing", "catalog core environment stores"),
    ("streets", "common core environment"),
    ("videos", "catalog common core environment node pixels replication stores"),
    ("phones", "access catalog common core formats ingest ingest-pipeline messages"),
    ("library", "access backup catalog common core environment export folders formats ingest ingest-pipeline messages node phones pixels places recognition replication samples search sharing stores streets tidy videos vision"),
    ("immich", "common environment http-server library"),
    ("api-types", "common environment library"),
    ("status", "api-types library"),
    ("doctor", "catalog common core environment ingest library node pixels recognition samples stores vision"),
    ("http-access", "api-types http-server library monitoring"),
    ("http-api", "api-types common environment http-access http-server immich library monitoring status webhooks"),
    ("http-server", "common environment library monitoring"),
    ("monitoring", "environment library"),
    ("web-ui", "api-types"),
    ("webdav", "api-types common environment http-access library"),
    ("webhooks", "api-types environment library monitoring"),
    ("http", "api-types common environment http-access http-api http-server immich library monitoring web-ui webdav"),
    ("cli", "api-types common doctor environment http http-server library monitoring webhooks"),
    ("desktop", "api-types common doctor environment http http-server library monitoring status webhooks"),
];

/// The folders of `src-tauri/crates`, from the bottom up.
const LAYERS: [&str; 7] = [
    "base",
    "ledger",
    "media",
    "state",
    "features",
    "library",
    "interfaces",
];

/// The features of a library. Each may use only those before it, whatever the list above says.
const FEATURES: [&str; 11] = [
    "access",
    "backup",
    "replication",
    "ingest",
    "recognition",
    "export",
    "sharing",
    "streets",
    "videos",
    "phones",
    "tidy",
];

/// Packages under `tests/` and `bench/`, which may use all crates.
const TESTS: [&str; 4] = [
    "kinfolio-tests",
    "kinfolio-sim",
    "kinfolio-bench",
    "kinfolio-fuzz",
];

#[test]
fn a_crate_uses_only_its_own_layer_and_those_below() {
    let crates = crates();
    let layer = |name: &str| {
        let folder = crates.get(name)?;
        let is_in = |layer: &&str| folder.starts_with(root().join("src-tauri/crates").join(layer));
        Some(LAYERS.iter().position(is_in).expect("a known layer"))
    };
    for (name, used) in DEPENDENCIES {
        let own = layer(name).unwrap_or(LAYERS.len());
        for other in used.split_whitespace() {
            assert!(layer(other).unwrap() <= own, "{name} uses {other}");
        }
    }
}

#[test]
fn a_feature_uses_only_the_features_before_it() {
    let crates = crates();
    let position = |name: &str| {
        let is_feature = crates.get(name)?.parent()?.ends_with("features");
        // `backup-store` is a part of `backup`.
        let feature = name.split('-').next().filter(|_| is_feature)?;
        let position = FEATURES.iter().position(|listed| *listed == feature);
        Some(position.unwrap_or_else(|| panic!("{feature} is not in the list of features")))
    };
    for (name, used) in DEPENDENCIES {
        let Some(own) = position(name) else {
            continue;
        };
        for other in used.split_whitespace() {
            assert!(
                position(other) <= Some(own),
                "{name} uses {other}, which comes later: declare a trait in {name} for what it needs"
            );
        }
    }
}

#[test]
fn dependencies_point_one_way() {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let output = Command::new(cargo)
        .args([
            "metadata",
            "--format-version",
            "1",
            "--no-deps",
            "--offline",
        ])
        .current_dir(root())
        .output()
        .unwrap();
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    let mut met = BTreeSet::new();
    for package in packages {
        let name = package["name"].as_str().unwrap();
        if TESTS.contains(&name) {
            continue;
        }
        let name = name.trim_start_matches("kinfolio-");
        let listed = DEPENDENCIES.iter().find(|(listed, _)| *listed == name);
        let (_, allowed) = listed.unwrap_or_else(|| panic!("{name} is not in the list"));
        met.insert(name);
        for dependency in package["dependencies"].as_array().unwrap() {
            let used = dependency["name"].as_str().unwrap();
            let in_test = dependency["kind"] == "dev";
            if let Some(ours) = used.strip_prefix("kinfolio-") {
                assert!(
                    in_test || allowed.split(' ').any(|one| one == ours),
                    "{name} may not use {ours}"
                );
            }
            let shell = used == "tauri" || used.starts_with("tauri-");
            assert!(!shell || name == "desktop", "{name} knows {used}");
        }
    }
    assert_eq!(met.len(), DEPENDENCIES.len(), "a crate is gone: {met:?}");
}

/// Holding workers, the simulated clock and seeded random numbers are all behind that feature.
#[test]
fn the_programs_in_packages_lack_the_feature_for_tests() {
    let features = |packages: &[&str]| {
        let mut tree = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        tree.args([
            "tree",
            "--offline",
            "--edges",
            "normal,build",
            "--depth",
            "0",
        ]);
        tree.args(["--invert", "kinfolio-environment", "--format", "{f}"]);
        for package in packages {
            tree.args(["--package", package]);
        }
        ran(tree.current_dir(root())).succeeded().stdout
    };
    assert_eq!(features(&["kinfolio-cli", "kinfolio-desktop"]).trim(), "");
    assert_eq!(features(&["kinfolio-tests"]).trim(), "testing");
}

/// With another feature, `make test` would compile that crate and all its users again after `make run`.
#[test]
fn tests_add_no_feature_to_a_dependency_of_the_programs() {
    let dependencies = |edges: &str| -> BTreeSet<String> {
        let mut tree = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        tree.args(["tree", "--offline", "--prefix=none", "--format={p} {f}"]);
        tree.args(["--workspace", "--no-default-features", "--edges", edges]);
        tree.args(["--exclude=kinfolio-bench", "--exclude=kinfolio-fuzz"]);
        let listed = ran(tree.current_dir(root())).succeeded().stdout;
        listed
            .lines()
            .map(|line| line.replace(" (*)", ""))
            .collect()
    };
    let of_programs = dependencies("normal,build");
    let of_tests = dependencies("normal,build,dev");
    assert!(of_programs.len() > 100, "{of_programs:?}");
    let changed = &of_programs - &of_tests;
    assert!(
        changed.is_empty(),
        "add the features that tests need to the workspace's Cargo.toml: {changed:#?}"
    );
}
