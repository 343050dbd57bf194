//! How tests may wait: few of them poll, and only system tests wait on the real clock.

use std::fs;
use std::path::Path;

use super::project::{root, sources};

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

/// A test that polls does not say when something must have happened, and in real time it is slow. This keeps tests
/// from growing a habit of it. A helper that waits for one fixed thing counts once, however many tests call it.
#[test]
fn few_tests_wait_for_a_condition() {
    let mut count = 0;
    // The examples in this file do not count.
    let this_file = root().join("tests/it/rules/waiting.rs");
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
