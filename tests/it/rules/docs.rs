//! README and the pages in `docs/`: their links lead somewhere, each can be reached, and their commands exist.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use harness::library::{kinfolio, ran};

fn root() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    tests.parent().expect("a folder above").to_path_buf()
}

/// README and all pages, with their texts.
pub fn pages() -> Vec<(PathBuf, String)> {
    let folders = ["docs", "docs/guide", "docs/reference", "docs/internals"];
    let docs = folders
        .into_iter()
        .flat_map(|folder| fs::read_dir(root().join(folder)).expect("listed"))
        .map(|entry| entry.expect("read").path())
        .filter(|path| path.is_file());
    let top = [
        "README.md",
        "ARCHITECTURE.md",
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "SECURITY.md",
        "scripts/README.md",
    ]
    .map(|name| root().join(name));
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).expect("a text");
        (path, text)
    };
    top.into_iter().chain(docs).map(read).collect()
}

/// What a heading is called in a link.
fn anchor(heading: &str) -> String {
    let kept = heading.trim_start_matches('#').trim().to_lowercase();
    let kept = kept.replace(' ', "-");
    let is_kept = |c: &char| c.is_alphanumeric() || ['-', '_'].contains(c);
    kept.chars().filter(is_kept).collect()
}

/// The links of a page within the project: the file that each leads to, and the heading if it names one.
fn links<'a>(page: &Path, text: &'a str) -> Vec<(PathBuf, &'a str)> {
    let links = text.split("](").skip(1);
    let links = links.map(|link| link.split(')').next().unwrap_or_default());
    let resolve = |link: &'a str| match link.split_once('#').unwrap_or((link, "")) {
        ("", heading) => (page.to_path_buf(), heading),
        (path, heading) => (page.parent().expect("a folder").join(path), heading),
    };
    let is_local = |link: &&str| !link.contains("://");
    links.filter(is_local).map(resolve).collect()
}

#[test]
fn links_in_the_docs_resolve() {
    let mut count = 0;
    for (page, text) in pages() {
        for (target, heading) in links(&page, &text) {
            count += 1;
            let place = format!("{}: {}#{heading}", page.display(), target.display());
            assert!(target.exists(), "{place}");
            if !heading.is_empty() {
                let there = fs::read_to_string(&target).expect("a text");
                let mut headings = there.lines().filter(|line| line.starts_with('#'));
                assert!(headings.any(|line| anchor(line) == heading), "{place}");
            }
        }
    }
    assert!(count > 30, "{count} links");
}

#[test]
fn every_page_can_be_reached_from_the_readme() {
    let mut reached = BTreeSet::new();
    let mut waiting = vec![root().join("README.md")];
    while let Some(path) = waiting.pop() {
        // The test above reports broken links.
        let Ok(page) = path.canonicalize() else {
            continue;
        };
        let is_page = page.extension().is_some_and(|ending| ending == "md");
        if is_page && reached.insert(page.clone()) {
            let text = fs::read_to_string(&page).expect("a text");
            waiting.extend(links(&page, &text).into_iter().map(|(target, _)| target));
        }
    }
    for (page, _) in pages() {
        let is_reached = reached.contains(&page.canonicalize().expect("it exists"));
        assert!(is_reached, "no link leads to {}", page.display());
    }
}

/// A path is relative to the project or to `src-tauri`, or starts with the name of a crate.
#[test]
fn code_mentioned_in_the_docs_exists() {
    let crates = crate::rules::project::crates();
    let mut files = 0;
    for (page, text) in pages() {
        let quoted = text.split('`').skip(1).step_by(2);
        for path in quoted.filter(|text| text.contains('/') && text.ends_with(".rs")) {
            files += 1;
            let (first, rest) = path.split_once('/').expect("a folder");
            let mut places = vec![root().join(path), root().join("src-tauri").join(path)];
            if let Some(folder) = crates.get(first) {
                places.extend([folder.join(rest), folder.join("src").join(rest)]);
            }
            let exists = places.iter().any(|place| place.exists());
            assert!(exists, "{}: {path}", page.display());
        }
    }
    assert!(files > 50, "{files} files");
}

/// The words of a command, as a shell takes them.
fn words(line: &str) -> Vec<String> {
    let script = format!("kinfolio() {{ printf '%s\\n' \"$@\"; }}; {line}");
    let said = ran(Command::new("bash").arg("-c").arg(script)).succeeded();
    said.stdout.lines().map(str::to_owned).collect()
}

fn help(of: &[&str]) -> Option<String> {
    let ran = ran(kinfolio().args(of).arg("--help"));
    (ran.code == Some(0)).then_some(ran.stdout)
}

#[test]
fn commands_in_the_docs_exist_with_their_options() {
    let mut commands = 0;
    for (page, text) in pages() {
        let shell = text.split("```sh\n").skip(1);
        let lines = shell.flat_map(|block| block.split("```").next().unwrap_or_default().lines());
        for line in lines.filter(|line| line.starts_with("kinfolio ")) {
            commands += 1;
            let place = format!("{}: {line}", page.display());
            let words = words(line.split(" | ").next().unwrap_or_default());
            let [command, rest @ ..] = words.as_slice() else {
                panic!("{place}");
            };
            let mut said = help(&[command]).unwrap_or_else(|| panic!("{place}"));
            if said.contains("\nCommands:")
                && let Some(one) = rest.first().filter(|word| !word.starts_with('-'))
            {
                said = help(&[command, one]).unwrap_or_else(|| panic!("{place}"));
            }
            for option in rest.iter().filter(|word| word.starts_with("--")) {
                let option = option.split('=').next().unwrap_or_default();
                assert!(said.contains(option), "{place}: {option}");
            }
        }
    }
    assert!(commands > 30, "{commands} commands");
}
