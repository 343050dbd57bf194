//! What commands printed with `--json`: every field is still there, with the same type of value.
//!
//! `answers.json` holds a session of version 0.5 with its library: each line as it
//! was typed, and what came back.

use harness::library::{kinfolio, ran};
use serde_json::Value;

use crate::release::FIFTH;

/// The commands to which a script has to add `--yes`, as the changelog says.
const CONFIRMED: [&str; 7] = [
    " purge ",
    " devices recover",
    " tags remove ",
    " albums remove ",
    " people remove ",
    " fields remove ",
    " password remove",
];

/// Fields of `released` that `today` lacks, or that hold something of another type.
fn lost(at: &str, released: &Value, today: &Value) -> Vec<String> {
    match (released, today) {
        (Value::Object(released), Value::Object(today)) => {
            let fields = released.iter().flat_map(|(name, value)| {
                let at = format!("{at}.{name}");
                match today.get(name) {
                    Some(now) => lost(&at, value, now),
                    None => vec![format!("{at}: is missing")],
                }
            });
            fields.collect()
        }
        (Value::Array(released), Value::Array(today)) => match (released.first(), today.first()) {
            (None, _) => Vec::new(),
            (Some(then), Some(now)) => lost(&format!("{at}[]"), then, now),
            (Some(_), None) => vec![format!("{at}: is empty")],
        },
        (Value::Null, _)
        | (Value::Bool(_), Value::Bool(_))
        | (Value::Number(_), Value::Number(_))
        | (Value::String(_), Value::String(_)) => Vec::new(),
        _ => vec![format!("{at}: was {released}, is {today}")],
    }
}

#[test]
fn system_command_output_keeps_all_released_fields() {
    let home = FIFTH.stored();
    // The session starts a backup there.
    std::fs::create_dir(home.folder("backup")).unwrap();
    let session: Value = serde_json::from_str(&FIFTH.text("answers.json")).unwrap();
    let mut faults = Vec::new();
    for step in session.as_array().unwrap() {
        let line = step["line"].as_str().unwrap();
        // Only a node invites.
        let _node = line.contains(" invite").then(|| home.serve());
        let mut command = kinfolio();
        command.current_dir(home.folder(""));
        command.env("XDG_STATE_HOME", home.folder("state"));
        command.args(line.split(' ')).arg("--json");
        if CONFIRMED.iter().any(|name| line.contains(name)) {
            command.arg("--yes");
        }
        let answer = ran(&mut command);
        if answer.code.map(Value::from) == Some(step["code"].clone()) {
            faults.extend(lost(line, &step["output"], &answer.json()));
        } else {
            faults.push(format!("{line}: {answer:?}"));
        }
    }
    // A change that is not shared yet is a difference, which has no time or author. A phone names only the links that
    // end with it, and those of 0.5 do not know who has made them.
    let emptied = [
        "held.changes[].at:",
        "held.changes[].device_name:",
        "phones[].linked_albums:",
    ];
    faults.retain(|fault| !emptied.iter().any(|field| fault.contains(field)));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
