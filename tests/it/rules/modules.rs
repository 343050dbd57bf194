//! The modules of a crate form no cycle, and every source file belongs to a module.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use super::project::{crates, root, sources};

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
