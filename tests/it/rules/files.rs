//! How long files and lines may be, and which names of files would clash on other systems.

use std::fs;

use super::project::{root, sources};

/// Lines of a source file.
const FILE_LINES_MAX: usize = 500;

/// Lines of a file of tests.
const TEST_FILE_LINES_MAX: usize = 700;

/// Characters of a line of code.
const LINE_CHARS_MAX: usize = 120;

/// Characters of a line in a test, where a line may be a row of a table.
const TEST_LINE_CHARS_MAX: usize = 160;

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
