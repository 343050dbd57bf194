//! What the commands print for people.

use std::ffi::OsStr;
use std::io::Read;
use std::process::Stdio;

use harness::library::{Household, Ran};
use insta::assert_snapshot;

/// The exit code and all that a command has printed, in a form that is the same in every run. A snapshot of this also
/// shows a line that was added by mistake, which a search for some words would miss.
pub(crate) fn transcript(home: &Household, ran: &Ran) -> String {
    let code = ran.code.unwrap_or(-1);
    let printed = format!("exit {code}\n{}{}", ran.stdout, ran.stderr);
    masked(&printed.replace(&*home.folder("").to_string_lossy(), "…/"))
}

#[test]
fn human_readable_output_matches_the_snapshots() {
    let home = Household::found();
    let folder = home.large_sample("photos", 4);
    let shown = |args: &[&OsStr]| transcript(&home, &home.run(args));
    let shows = |args: &[&str]| shown(&args.iter().map(OsStr::new).collect::<Vec<_>>());
    assert_snapshot!("import", shown(&["import".as_ref(), folder.as_os_str()]));
    assert_snapshot!(
        "import_again",
        shown(&["import".as_ref(), folder.as_os_str()])
    );
    assert_snapshot!(
        "edit",
        shows(&[
            "edit",
            "-is:trashed",
            "--add-tag",
            "summer/lake",
            "--rating",
            "4"
        ])
    );
    assert_snapshot!("search", shows(&["search", "tag:summer"]));
    assert_snapshot!("search_nothing", shows(&["search", "tag:winter"]));
    assert_snapshot!("search_wrong", shows(&["search", "beach taken:2019-13"]));
    let newest = home.json(["search", "", "--limit", "1"])["photos"][0]["id"].clone();
    assert_snapshot!("show", shows(&["show", newest.as_str().unwrap()]));
    assert_snapshot!("status", shows(&["status"]));
    assert_snapshot!("verify", shows(&["verify", "--deep"]));
    assert_snapshot!("help", shows(&["--help"]));
}

#[test]
fn smoke_a_slow_reader_of_the_output_does_not_keep_the_library_open() {
    let home = Household::found();
    home.json(["import".as_ref(), home.sample("photos", 8).as_os_str()]);
    // The results are longer than a pipe can hold.
    let tags = (0..150).map(|n| format!("--add-tag={n:a<60}"));
    home.run(
        ["edit".to_owned(), "-is:trashed".to_owned()]
            .into_iter()
            .chain(tags),
    )
    .succeeded();
    let mut search = home
        .command(["search"])
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    search
        .stdout
        .as_mut()
        .unwrap()
        .read_exact(&mut [0])
        .unwrap();

    home.run(["status"]).succeeded();
    assert!(search.wait_with_output().unwrap().stdout.len() > 64 << 10);
}

/// `text` without what differs from run to run: ids, hashes, seconds, today, and how many blocks
/// and edits there are. A worker adds its own if a command runs long enough.
fn masked(text: &str) -> String {
    let mut masked = String::new();
    for line in text.split_inclusive('\n') {
        let line = if line.starts_with("added ") {
            "added     (when and where)\n"
        } else if line.starts_with("The import needs about ") {
            "(the room that it needs, and the free space)\n"
        } else {
            line
        };
        let mut before = "";
        for word in line.split_inclusive(' ') {
            let bare = word.trim_matches(|c: char| !c.is_ascii_alphanumeric());
            let is_hash = bare.len() >= 12 && bare.bytes().all(|byte| byte.is_ascii_hexdigit());
            let is_seconds =
                bare.contains('.') && bare.parse::<f64>().is_ok() && line.contains(" s");
            let is_height = before == "block" || word.trim() == "blocks,";
            let hidden = if is_hash {
                "<hash>"
            } else if is_seconds {
                "<n>"
            } else if bare.ends_with('Z') && bare.contains("T") {
                "<time>"
            } else if is_height && bare.parse::<u64>().is_ok() {
                "<height>"
            } else {
                bare
            };
            masked.push_str(&word.replacen(bare, hidden, usize::from(!bare.is_empty())));
            before = bare;
        }
    }
    for unit in [" GB free", " blocks, ", " edits: "] {
        if let Some(end) = masked.find(unit) {
            let begin = masked[..end].rfind(['\n', ' ']).map_or(0, |at| at + 1);
            masked.replace_range(begin..end, "<n>");
        }
    }
    masked
}
