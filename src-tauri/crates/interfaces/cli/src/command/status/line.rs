//! The app's status line, in English, and the lines about sharing.

use kinfolio_api_types::ledger::LedgerStatus;
use kinfolio_api_types::ledger::summary::Summary;
use kinfolio_api_types::words::Words;

use crate::output::{counted, push_line, safe};

pub(super) fn describe(summary: &Summary) -> String {
    format!(
        "status     {}\n",
        safe(&Words::new(["en"]).status_line(summary))
    )
}

/// The lines about what other people see, or would see.
pub(super) fn describe_sharing(status: &LedgerStatus) -> String {
    let mut text = String::new();
    if let Some(theft) = &status.theft {
        let step = if theft.removing.is_some() {
            "start the other devices, so that the stolen one can be removed"
        } else if theft.needs_key && theft.needs_password {
            "run `kinfolio recovery-key --replace` and `kinfolio password set`"
        } else if theft.needs_key {
            "run `kinfolio recovery-key --replace`"
        } else {
            "run `kinfolio password set`"
        };
        push_line!(text, "theft      {step}");
    }
    if status.access_paused {
        push_line!(
            text,
            "access     links, tokens and phones are off since a restore: run `kinfolio resume-access`, which lists \
            them with --list"
        );
    }
    if status.held_changes > 0 {
        let count = counted(status.held_changes, "change waits", "changes wait");
        push_line!(text, "held       {count} for a person: run `kinfolio held`");
    }
    if status.links_to_clean > 0 {
        let count = counted(status.links_to_clean, "link has", "links have");
        push_line!(
            text,
            "links      {count} files that are still to be deleted: run `kinfolio links`"
        );
    }
    text
}
