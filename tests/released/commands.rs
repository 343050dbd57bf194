//! The command line of version 0.5: whatever could be typed is still accepted.
//!
//! Names that are no longer shown in a help text count as long as they are accepted. So each is typed,
//! with `--help` behind it: `kinfolio` reads what stands before that first.

use std::collections::BTreeMap;

use harness::library::{kinfolio, ran};

use crate::release::FIFTH;

/// What the release says of a command.
#[derive(Debug, Default)]
struct Help {
    /// What follows the command in its usage, in order.
    usage: Vec<String>,
    commands: Vec<String>,
    flags: Vec<Flag>,
}

/// A flag with all its names, and what it takes.
#[derive(Debug)]
struct Flag {
    names: Vec<String>,
    value: Option<String>,
    possible: Vec<String>,
    is_repeated: bool,
}

impl Help {
    fn read(command: &str, text: &str) -> Self {
        let mut help = Self::default();
        let mut section = "";
        for line in text.lines() {
            match line.strip_prefix("  ") {
                Some(row) if section == "Commands:" => {
                    let name = row.split_whitespace().next();
                    help.commands.extend(name.map(str::to_owned));
                }
                Some(row) if row.trim_start().starts_with('-') => help.flags.push(Flag::read(row)),
                Some(_) => {}
                None => section = line,
            }
            if let Some(usage) = line.strip_prefix("Usage: ") {
                let before = 1 + command.split_whitespace().count();
                let words = usage.split_whitespace().skip(before);
                help.usage = words.map(str::to_owned).collect();
            }
        }
        help
    }

    /// The least that has to be typed behind the command; nothing, if that is another command.
    fn least(&self) -> Option<Vec<String>> {
        let needed = self.usage.iter().filter(|word| !word.starts_with('['));
        let needed: Vec<_> = needed.map(String::as_str).collect();
        (!needed.contains(&"<COMMAND>")).then(|| typed(&needed))
    }

    /// Everything that its usage names, arguments that may be repeated twice.
    fn most(&self) -> Vec<String> {
        let words = self.usage.iter().map(String::as_str);
        let words = words.filter(|word| !["[OPTIONS]", "[COMMAND]", "<COMMAND>"].contains(word));
        let twice = words.flat_map(|word| match word.strip_suffix("...") {
            Some(once) => vec![once, once],
            None => vec![word],
        });
        typed(&twice.collect::<Vec<_>>())
    }
}

/// The words of a usage with examples in place of `<VALUE>` and `[VALUE]`.
fn typed(usage: &[&str]) -> Vec<String> {
    let mut flag = None;
    let words = usage.iter().map(|word| {
        if word.starts_with("--") {
            flag = Some(*word);
            return (*word).to_owned();
        }
        let mut value = word.trim_matches(['<', '>', '[', ']', '.']);
        // The ids behind a card are those of its proposals.
        if value == "ID" && usage.contains(&"[CARD]") {
            value = "PROPOSAL";
        }
        example(flag.take(), value)
    });
    words.collect()
}

impl Flag {
    /// `-h, --help  Print help`, or `--to <DIR>  The folder …`.
    fn read(row: &str) -> Self {
        let row = row.trim_start();
        let (typed, about) = row.split_once("  ").unwrap_or((row, ""));
        // A value that may be left out is shown as `[<DISK>]`.
        let typed = typed.replace(['[', ']'], "");
        let (names, value) = match typed.split_once(" <") {
            Some((names, value)) => (names, Some(value.trim_end_matches('>').to_owned())),
            None => (typed.as_str(), None),
        };
        let possible = about.split_once("[possible values: ");
        let possible = possible.and_then(|(_, rest)| rest.split_once(']'));
        let possible = possible.map_or("", |(values, _)| values).split(", ");
        Self {
            names: names.split(", ").map(str::to_owned).collect(),
            value,
            possible: possible
                .filter(|one| !one.is_empty())
                .map(str::to_owned)
                .collect(),
            is_repeated: about.contains("repeated"),
        }
    }

    /// Everything that can be typed of it.
    fn typed(&self) -> Vec<Vec<String>> {
        let mut all = Vec::new();
        for name in &self.names {
            match &self.value {
                None => all.push(vec![name.clone()]),
                Some(value) if self.possible.is_empty() => {
                    let once = vec![name.clone(), example(Some(name), value)];
                    if self.is_repeated {
                        all.push([once.clone(), once.clone()].concat());
                    }
                    all.push(once);
                }
                Some(_) => {
                    let each = self.possible.iter();
                    all.extend(each.map(|one| vec![name.clone(), one.clone()]));
                }
            }
        }
        all
    }
}

/// Something that may stand where a help text has `<VALUE>`.
fn example(flag: Option<&str>, value: &str) -> String {
    let example = match (flag, value) {
        (Some("--taken"), _) => "2019-07-12T10:20:30+02:00",
        (Some("--trusted-proxy" | "--advertise" | "--tls-name"), _) => "127.0.0.1",
        (Some("--otlp" | "--from-immich"), _) => "http://localhost",
        (Some("--choice"), _) => "attic",
        (_, "N" | "S" | "E" | "H" | "C" | "MBIT") => "3",
        (_, "BYTES" | "PX") => "64",
        (_, "ID") => "1481ee562d1eed80c5bcbaf2b0b25e9e72aa0376b9049b58849ae84ce33a6806",
        (_, "ADDRESS") => "127.0.0.1",
        (_, "CARD") => "copies",
        (_, "PROPOSAL" | "ID|--all") => "903427f26335af16",
        (_, "DAY") => "2024-07-03",
        (_, "ADDR") => "127.0.0.1:0",
        (_, "TIME") => "30d",
        (_, "LAT,LON") => "48.8583,2.2945",
        (_, "K=V") => "Box=4",
        (_, "DEVICE=WHICH") => "Attic=all",
        (_, "URL" | "BUCKET_URL") => "file:///srv/bucket",
        (_, "SHELL") => "bash",
        (_, choices) if let Some((first, _)) = choices.split_once('|') => first,
        _ => "something",
    };
    example.to_owned()
}

/// What `help.txt` says of each command; the program itself is the one without a name.
fn released() -> BTreeMap<String, Help> {
    let text = format!("\n== \n{}", FIFTH.text("help.txt"));
    let parts = text.split("\n== ").skip(1);
    let parts = parts.map(|part| part.split_once('\n').unwrap());
    let all: BTreeMap<_, _> = parts
        .map(|(command, text)| (command.to_owned(), Help::read(command, text)))
        .collect();
    assert!(all.len() > 40, "{:?}", all.keys());
    all
}

#[test]
fn every_command_flag_and_value_is_still_accepted() {
    let mut lines = Vec::new();
    for (command, help) in released() {
        let mut typed = vec![help.most()];
        typed.extend(help.flags.iter().flat_map(Flag::typed));
        typed.extend(help.commands.iter().map(|name| vec![name.clone()]));
        let with_command = typed.into_iter().map(|rest| {
            let words = command.split_whitespace().map(str::to_owned);
            words.chain(rest).collect::<Vec<_>>()
        });
        lines.extend(with_command);
    }
    assert!(lines.len() > 200, "only {} were found", lines.len());
    let refused = lines.iter().filter_map(|line| {
        let is_help = line.last().is_some_and(|word| word == "help");
        let behind = if is_help { None } else { Some("--help") };
        let answer = ran(kinfolio().args(line).args(behind));
        let why = format!("kinfolio {}: {}", line.join(" "), answer.stderr.trim());
        (answer.code != Some(0)).then_some(why)
    });
    let refused: Vec<_> = refused.collect();
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

/// No flag or argument is needed now that was not before.
#[test]
fn system_no_command_has_a_new_required_argument() {
    let dir = tempfile::tempdir().unwrap();
    for (number, (command, help)) in released().into_iter().enumerate() {
        // It would measure for a while.
        let is_slow = command == "bench ledger";
        // A usage does not show that one of several is needed: a path or `--watch`, `--count` or `--mess`.
        let needs_path = command == "import" && help.least() == Some(Vec::new());
        let needs_count = command == "sample" && !help.usage.iter().any(|word| word == "--count");
        if is_slow || needs_path || needs_count {
            continue;
        }
        let Some(rest) = help.least() else { continue };
        let mut line = kinfolio();
        line.current_dir(&dir).arg("--data").arg(number.to_string());
        line.args(command.split_whitespace()).args(&rest);
        let answer = ran(&mut line);
        // There is no library, which is another complaint.
        let is_usage = answer.stderr.starts_with("error:") || answer.stderr.contains("Usage:");
        assert!(
            !is_usage,
            "kinfolio {command} {}: {}",
            rest.join(" "),
            answer.stderr
        );
    }
}
