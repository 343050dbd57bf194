//! The rules for the code that a machine can check: which crate may use which, how long files and lines may be,
//! and that no module is forgotten.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::library::ran;
use serde_json::Value;

/// The crates that each of our crates may use.
#[rustfmt::skip]
const DEPENDENCIES: [(&str, &str); 45] = [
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
    ("core", "catalog common environment formats messages node places search stores"),
    ("backup-store", "common environment"),
    ("backup-branches", "backup-store catalog core environment messages node"),
    ("backup", "backup-branches backup-store catalog common core environment messages node stores"),
    ("replication", "catalog common core environment formats messages node stores"),
    ("ingest-pipeline", "common environment formats messages metadata pixels stores"),
    ("ingest", "catalog common core environment formats ingest-pipeline messages node search stores"),
    ("access", "catalog common core environment node"),
    ("recognition", "catalog common core environment formats node pixels search stores vision"),
    ("export", "catalog common core environment formats messages pixels stores vision"),
    ("tidy", "catalog common core environment formats pixels places search stores"),
    ("sharing", "catalog core environment stores"),
    ("library", "access backup catalog common core environment export formats ingest ingest-pipeline messages node pixels places recognition replication samples search sharing stores tidy vision"),
    ("immich", "common environment http-server library"),
    ("api-types", "common environment library"),
    ("http-access", "api-types http-server library monitoring"),
    ("http-api", "api-types common environment http-access http-server immich library monitoring webhooks"),
    ("http-server", "common environment library monitoring"),
    ("monitoring", "environment library"),
    ("web-ui", "api-types"),
    ("webdav", "api-types common environment http-access library"),
    ("webhooks", "api-types environment library monitoring"),
    ("http", "api-types common environment http-access http-api http-server immich library monitoring web-ui webdav"),
    ("cli", "api-types common environment http http-server library monitoring webhooks"),
    ("desktop", "api-types common environment http http-server library monitoring webhooks"),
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

/// The features of a library. None of them may use another one, whatever the list above says.
const FEATURES: [&str; 8] = [
    "access",
    "backup",
    "export",
    "ingest",
    "recognition",
    "replication",
    "sharing",
    "tidy",
];

/// Packages under `tests/` and `bench/`, which may use all crates.
const TESTS: [&str; 4] = [
    "kinfolio-tests",
    "kinfolio-sim",
    "kinfolio-bench",
    "kinfolio-fuzz",
];

/// How often the Rust tests of the whole project poll, as `count_polls` counts it.
const POLLS_MAX: usize = 352;

/// The functions of the tests that ask again and again until a condition holds.
const POLLING_HELPERS: [&str; 7] = [
    "eventually",
    "expect_after",
    "once_settled",
    "poll",
    "until",
    "wait_for",
    "wait_until",
];

/// The functions that let real or simulated time pass.
const PAUSES: [&str; 4] = ["advance", "pass", "sleep", "yield_now"];

/// Lines of a source file.
const FILE_LINES_MAX: usize = 500;

/// Lines of a file of tests.
const TEST_FILE_LINES_MAX: usize = 700;

/// Characters of a line of code.
const LINE_CHARS_MAX: usize = 120;

/// Characters of a line in a test, where a line may be a row of a table.
const TEST_LINE_CHARS_MAX: usize = 160;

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
                assert!(
                    !FEATURES.contains(&name) || !FEATURES.contains(&ours),
                    "{name} uses the feature {ours}: declare what it needs in core/services.rs"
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

/// With another feature, `make test` would compile that dependency and all its users again after `make run`.
#[test]
fn tests_add_no_feature_to_a_dependency_of_the_programs() {
    let dependencies = |selection: &str| -> BTreeSet<String> {
        let mut tree = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        tree.args(["tree", "--offline", "--prefix=none", "--format={p} {f}"]);
        let listed = ran(tree.args(selection.split(' ')).current_dir(root())).succeeded();
        let others = listed
            .stdout
            .lines()
            .filter(|line| !line.starts_with("kinfolio-"));
        others.map(|line| line.replace(" (*)", "")).collect()
    };
    let of_programs =
        dependencies("--edges=normal,build --package=kinfolio-cli --package=kinfolio-desktop");
    let of_tests = dependencies("--workspace --exclude=kinfolio-bench --exclude=kinfolio-fuzz");
    assert!(of_programs.len() > 100, "{of_programs:?}");
    let changed = &of_programs - &of_tests;
    assert!(
        changed.is_empty(),
        "add the features that tests need to the workspace's Cargo.toml: {changed:#?}"
    );
}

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

#[test]
fn the_modules_of_a_crate_form_no_cycle() {
    let desktop = ("desktop".to_owned(), root().join("src-tauri"));
    for (name, folder) in crates().into_iter().chain([desktop]) {
        if ["base", "ledger"]
            .iter()
            .any(|layer| folder.parent().unwrap().ends_with(layer))
        {
            continue;
        }
        let in_cycles = in_cycles(&modules(&folder.join("src")));
        assert_eq!(in_cycles, [""; 0], "these modules of {name} use each other");
    }
}

#[test]
fn a_cycle_is_found_however_the_import_is_written() {
    let cycle = |of_b: &str| {
        let modules = [
            ("a", "use crate::b::B;"),
            ("b", of_b),
            ("c", "use crate::a::A;"),
            ("lib", "pub use a::{A,\n Exported};"),
        ];
        in_cycles(
            &modules
                .into_iter()
                .map(|(name, code)| (name.to_owned(), code.to_owned()))
                .collect(),
        )
    };
    for code in [
        "use crate::a::A;",
        "use crate::{Handle,\n a};",
        "fn f() { crate::a::g() }",
        "use crate::Exported;",
    ] {
        assert_eq!(cycle(code), ["a", "b"], "{code}");
    }
    assert_eq!(cycle("use crate::Handle;\n/// See crate::a."), [""; 0]);
}

/// The code of each top-level module in `folder`, without tests.
fn modules(folder: &Path) -> BTreeMap<String, String> {
    let mut modules = BTreeMap::<_, String>::new();
    for path in sources() {
        let Ok(inside) = path
            .strip_prefix(folder)
            .map(|inside| inside.with_extension(""))
        else {
            continue;
        };
        if inside.iter().any(|name| name == "tests") {
            continue;
        }
        let text = fs::read_to_string(&path).unwrap();
        let code = text.split("#[cfg(test)]\nmod tests").next().unwrap();
        let to_root = "super::".repeat(inside.iter().count());
        let top = inside.iter().next().unwrap().to_string_lossy().into_owned();
        *modules.entry(top).or_default() += &code.replace(&to_root, "crate::");
    }
    modules
}

/// The names that the crate's root takes from its modules, each with its module.
fn exported_by_root(modules: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let root = modules.get("lib").map_or("", String::as_str);
    let mut exported = BTreeMap::new();
    for statement in root.split("pub use ").skip(1) {
        let path = statement.split(';').next().unwrap();
        let mut names = path
            .trim_start_matches("crate::")
            .split(|one: char| !one.is_alphanumeric() && one != '_');
        let module = names.next().unwrap();
        for name in names.filter(|name| !name.is_empty() && !modules.contains_key(*name)) {
            exported.insert(name.to_owned(), module.to_owned());
        }
    }
    exported
}

/// The modules that are part of a cycle. The crate's root puts their state together, so it does not count.
fn in_cycles(modules: &BTreeMap<String, String>) -> Vec<String> {
    let exported = exported_by_root(modules);
    let used_by = |code: &str| -> BTreeSet<String> {
        let code: String = code
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"))
            .collect();
        let paths = code
            .split("crate::")
            .skip(1)
            .flat_map(|after| match after.strip_prefix('{') {
                Some(list) => list.split(';').next().unwrap().split(',').collect(),
                None => vec![after],
            });
        paths
            .map(|path| {
                path.trim()
                    .chars()
                    .take_while(|one| one.is_alphanumeric() || *one == '_')
                    .collect()
            })
            .map(|name: String| exported.get(&name).cloned().unwrap_or(name))
            .collect()
    };
    let mut uses: BTreeMap<_, _> = modules
        .iter()
        .map(|(name, code)| (name.clone(), &used_by(code) - &[name.clone()].into()))
        .collect();
    loop {
        let before = uses.clone();
        uses.retain(|name, used| {
            used.iter().any(|one| before.contains_key(one))
                && before.values().any(|used| used.contains(name))
        });
        if uses == before {
            return uses.into_keys().collect();
        }
    }
}

#[test]
fn files_and_lines_are_not_too_long() {
    let mut faults = Vec::new();
    for path in sources() {
        let text = fs::read_to_string(&path).unwrap();
        // Comments do not count, so that the limit is never a reason to leave out an explanation.
        let is_code = |line: &&str| !line.trim_start().starts_with("//");
        let lines = text.lines().filter(is_code).count();
        let is_test = path.components().any(|part| {
            matches!(
                part.as_os_str().to_str(),
                Some("tests" | "examples" | "tests.rs")
            )
        });
        let (lines_max, chars_max) = if is_test {
            (TEST_FILE_LINES_MAX, TEST_LINE_CHARS_MAX)
        } else {
            (FILE_LINES_MAX, LINE_CHARS_MAX)
        };
        if lines > lines_max {
            faults.push(format!(
                "{}: {lines} lines of code, {lines_max} at most",
                path.display()
            ));
        }
        for (number, line) in text.lines().enumerate() {
            let chars = line.chars().count();
            // What is one literal or one address cannot be broken.
            let breakable = !line.contains("://") && line.matches('"').count() < 2;
            if chars > chars_max && breakable {
                faults.push(format!(
                    "{}:{}: {chars} characters",
                    path.display(),
                    number + 1
                ));
            }
        }
        if !text.starts_with("//!") && !text.starts_with("#!") {
            faults.push(format!("{}: does not say what it is (//!)", path.display()));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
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

/// A test that polls does not say when something must have happened, and in real time it is slow. This keeps tests
/// from growing a habit of it. A helper that waits for one fixed thing counts once, however many tests call it.
#[test]
fn few_tests_wait_for_a_condition() {
    let mut count = 0;
    // The examples in this file do not count.
    let this_file = root().join("tests/it/structure.rs");
    for path in sources().iter().filter(|path| **path != this_file) {
        let text = fs::read_to_string(path).unwrap();
        let mut parts = path.strip_prefix(root()).unwrap().iter();
        if parts.any(|part| part == "tests" || part == "tests.rs") {
            count += count_polls(&text);
        } else if let Some((_, tests)) = text.split_once("#[cfg(test)]\nmod tests {") {
            count += count_polls(tests);
        }
    }
    assert!(
        count <= POLLS_MAX,
        "tests poll {count} times, {POLLS_MAX} at most: use house::settle or house::advance"
    );
}

#[test]
fn polling_is_found_in_helpers_and_in_loops() {
    for (code, count) in [
        ("library::eventually(what, look);", 1),
        ("page.until(what, look)?;", 1),
        ("while !done() {\n    house::pass(time);\n}", 1),
        ("let seen = loop {\n    pass(time).await;\n};", 1),
        ("for _ in 0..9 {\n    pass(time);\n    break;\n}", 1),
        ("while !done() {\n    work();\n}\npass(time);", 0),
        ("fn until() {}\nsleep_until(end);\ntip.wait_for(is_new);", 0),
    ] {
        assert_eq!(count_polls(code), count, "{code}");
    }
}

/// Counts the lines of formatted code that call one of `POLLING_HELPERS` or the `until` of a page, or that begin a
/// loop which polls by hand.
fn count_polls(code: &str) -> usize {
    let is_code = |line: &&str| !line.trim_start().starts_with("//");
    let lines: Vec<_> = code.lines().filter(is_code).collect();
    let polls = |&index: &usize| {
        calls_any(lines[index], &POLLING_HELPERS)
            || lines[index].contains(".until(")
            || begins_polling_loop(&lines[index..])
    };
    (0..lines.len()).filter(polls).count()
}

/// Whether the first line begins a loop that pauses, and that a condition can end.
fn begins_polling_loop(lines: &[&str]) -> bool {
    let head = lines[0].trim_start();
    let end = [&lines[0][..lines[0].len() - head.len()], "}"].concat();
    let body = || lines.iter().take_while(|line| !line.starts_with(&end));
    let is_break = |line: &&str| line.trim_start().starts_with("break");
    let has_condition = head.starts_with("while ")
        || head.ends_with("loop {")
        || (head.starts_with("for _ in ") && body().any(is_break));
    has_condition && body().any(|line| calls_any(line, &PAUSES))
}

/// Whether `line` calls a function with one of these names. Methods do not count.
fn calls_any(line: &str, names: &[&str]) -> bool {
    let is_in_name = |one: char| one.is_alphanumeric() || one == '_' || one == '.';
    line.match_indices('(').any(|(at, _)| {
        let before = line[..at].trim_end_matches(is_in_name);
        names.contains(&&line[before.len()..at]) && !before.ends_with("fn ")
    })
}

/// Clippy forbids the system's clock in the product's crates. This covers tokio's clock, and the stories.
#[test]
fn only_system_tests_wait_on_the_real_clock() {
    let mut faults = Vec::new();
    for path in sources().iter().filter(|path| !has_only_system_tests(path)) {
        let text = fs::read_to_string(path).unwrap();
        for (head, body) in tests_in(&text) {
            let is_exempt = [
                "fn system_",
                "fn smoke_",
                "fn soak",
                "start_paused",
                "#[ignore",
            ];
            let waits = ["sleep", "timeout", "timeout_at"].map(|name| format!("{name}("));
            if waits.iter().any(|call| body.contains(call))
                && !is_exempt.iter().any(|mark| head.contains(mark))
            {
                faults.push(format!("{}: {head}", path.display()));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// The groups that `SYSTEM_TESTS` in `scripts/env` names.
fn has_only_system_tests(path: &Path) -> bool {
    let groups = [
        "tests/desktop",
        "tests/journeys",
        "src-tauri/crates/ledger/transport/src/tests",
        "src-tauri/crates/features/backup-store/tests/it/clouds",
        "src-tauri/crates/media/vision/tests",
    ];
    let module = path.with_extension("");
    groups
        .iter()
        .any(|group| module.starts_with(root().join(group)))
}

/// The attributes and signature of each test in a formatted file, and its body.
fn tests_in(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let starts = text
        .match_indices("#[test]\n")
        .chain(text.match_indices("#[tokio::test"));
    starts.filter_map(|(start, _)| {
        let indent = &text[text[..start].rfind('\n')? + 1..start];
        let (head, rest) = text[start..].split_once("{\n")?;
        Some((head, rest.split_once(&format!("\n{indent}}}\n"))?.0))
    })
}

/// On Windows and macOS, the import of `grid.svelte` would find `Grid.svelte` before `grid.svelte.ts`.
#[test]
fn no_names_in_the_ui_differ_only_in_case() {
    let mut paths = vec![root().join("ui/src")];
    let mut seen = std::collections::HashSet::new();
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
        } else {
            assert!(
                seen.insert(
                    path.to_string_lossy()
                        .trim_end_matches(".ts")
                        .to_lowercase()
                ),
                "{path:?}"
            );
        }
    }
}

#[test]
fn no_module_is_forgotten() {
    let sources = sources();
    for path in &sources {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let folder = path.parent().unwrap();
        let is_root = matches!(name, "main" | "lib" | "build" | "mod")
            || folder.ends_with("examples")
            || folder.ends_with("src/bin")
            || (folder.ends_with("tests") && folder.parent().unwrap().join("Cargo.toml").exists());
        if is_root {
            continue;
        }
        let beside = folder.with_extension("rs");
        let parents = [
            folder.join("main.rs"),
            folder.join("lib.rs"),
            folder.join("mod.rs"),
            beside,
        ];
        let named = parents.iter().any(|parent| {
            let text = fs::read_to_string(parent).unwrap_or_default();
            text.lines().any(|line| {
                let line = line.trim().trim_end_matches([';', '{', ' ']);
                line.strip_suffix(name).is_some_and(|before| {
                    before == "mod " || (before.starts_with("pub") && before.ends_with(" mod "))
                })
            })
        });
        assert!(named, "{} belongs to no module", path.display());
    }
    assert!(
        sources.len() > 50,
        "the walk found only {} files",
        sources.len()
    );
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

fn collect(folder: &Path, found: &mut Vec<PathBuf>) {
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
