//! The frame of the command line: the options of all commands, and how its words are read.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{CommandFactory, FromArgMatches, Parser};

use super::{Command, help};

/// A household's photo library, kept in sync on all its devices.
#[derive(Debug, Parser)]
#[command(name = "kinfolio", version, arg_required_else_help = true)]
pub(crate) struct Usage {
    /// Library folder [default: the platform's data folder]
    #[arg(
        long,
        global = true,
        env = "KINFOLIO_DATA",
        value_name = "DIR",
        hide_env_values = true
    )]
    pub(crate) data: Option<PathBuf>,

    /// Print one JSON document
    #[arg(long, global = true)]
    pub(crate) json: bool,

    #[command(subcommand)]
    pub(crate) command: Command,
}

impl Usage {
    /// Parses the command line, program name first.
    pub(crate) fn read(words: impl IntoIterator<Item = OsString>) -> Result<Self, clap::Error> {
        let mut program = help::grouped_by_task(Self::command());
        let mut matches = program.try_get_matches_from_mut(shielded(words))?;
        Self::from_arg_matches_mut(&mut matches).map_err(|error| error.format(&mut program))
    }
}

/// Puts a space before each query that starts with a single hyphen (`-tag:x`), so that clap does not read it as an
/// option. `arguments::query` removes the space. Values of options stay as they are.
fn shielded(words: impl IntoIterator<Item = OsString>) -> Vec<OsString> {
    let mut shielded: Vec<OsString> = Vec::new();
    let mut asks = false;
    let mut is_value = false;
    for word in words {
        let text = word.to_string_lossy().into_owned();
        let is_query = text.len() > 1
            && text.starts_with('-')
            && !text.starts_with("--")
            && !matches!(text.as_str(), "-h" | "-V");
        let shield = asks && is_query && !is_value;
        asks |= !is_value && matches!(text.as_str(), "search" | "edit" | "export" | "purge");
        let is_switch = matches!(text.as_str(), "--json" | "--yes" | "--sidecars");
        is_value = text.starts_with("--") && !text.contains('=') && !is_switch;
        if shield {
            let mut blank = OsString::from(" ");
            blank.push(word);
            shielded.push(blank);
        } else {
            shielded.push(word);
        }
    }
    shielded
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_definition_is_valid() {
        Usage::command().debug_assert();
    }

    /// What the program answers instead of running a command.
    fn answer(words: &[&str]) -> String {
        let words = ["kinfolio"].iter().chain(words).map(OsString::from);
        Usage::read(words).unwrap_err().to_string()
    }

    #[test]
    fn the_help_lists_every_command_once_under_its_task_and_developers_come_last() {
        let page = answer(&["--help"]);
        let paragraphs = page.split("\n\n").filter_map(|text| text.split_once(":\n"));
        let (headings, rows): (Vec<_>, Vec<_>) = paragraphs
            .filter(|(heading, _)| *heading != "Options")
            .unzip();
        assert_eq!(headings, help::TASKS.map(|(heading, _)| heading));
        assert_eq!(headings.last(), Some(&"For developers"));

        let rows = rows.into_iter().flat_map(str::lines);
        let listed = Vec::from_iter(rows.filter_map(|row| row.split_whitespace().next()));
        let program = Usage::command();
        let defined = Vec::from_iter(program.get_subcommands().map(clap::Command::get_name));
        assert_eq!(listed, defined);
    }

    #[test]
    fn every_way_to_ask_for_help_gives_the_same_page() {
        for words in [&["-h"][..], &["help"]] {
            assert_eq!(answer(words), answer(&["--help"]), "{words:?}");
        }
        let of_command = answer(&["help", "albums"]);
        assert_eq!(of_command, answer(&["albums", "--help"]));
        assert!(of_command.contains("\nCommands:\n"), "{of_command}");
    }

    #[test]
    fn queries_may_begin_with_a_hyphen_and_options_still_count() {
        let parse = |args: &[&str]| Usage::read(args.iter().map(OsString::from)).unwrap();
        let Command::Search(search) =
            parse(&["kinfolio", "search", "-tag:x", "--limit", "3", "--json"]).command
        else {
            panic!("not a search");
        };
        assert_eq!(
            (search.query, search.limit),
            (vec!["-tag:x".to_owned()], Some(3))
        );
        let Command::Search(search) =
            parse(&["kinfolio", "search", "beach", "-tag:x", "--limit", "3"]).command
        else {
            panic!("not a search");
        };
        assert_eq!((search.query.len(), search.limit), (2, Some(3)));
        let Command::Edit(edit) =
            parse(&["kinfolio", "edit", "a", "--caption", "-x-", "--add-tag=t"]).command
        else {
            panic!("not an edit");
        };
        assert_eq!(edit.caption.as_deref(), Some("-x-"));
        assert_eq!(
            (edit.photos, edit.add_tags),
            (vec!["a".to_owned()], vec!["t".to_owned()])
        );
        let usage = parse(&["kinfolio", "search", "--json", "-is:video beach"]);
        assert!(usage.json);
        let Command::Edit(edit) = parse(&[
            "kinfolio",
            "edit",
            "-tag:x",
            "b",
            "-is:video",
            "--rating",
            "3",
            "--position",
            "-1,-2",
        ])
        .command
        else {
            panic!("not an edit");
        };
        assert_eq!(edit.photos, ["-tag:x", "b", "-is:video"]);
        assert_eq!((edit.rating, edit.position), (Some(3), Some([-1.0, -2.0])));
    }
}
